// A worker of a sweep or a search: the same program as the page, without the page. First it is told what to load and what to run,
// then which seeds, or for how long. Each time it answers with text, for a sweep also with the milliseconds that it worked; no text
// means that something is wrong here, and the page does the work itself.

/** @type {Promise<any>} */
let ready;

/**
 * Loads the program and hands the job to its function `name`. Gives the program, or false if it cannot read the job.
 * @param {"sweepPrepare" | "checkPrepare"} name @param {[string, WebAssembly.Module, ...unknown[]]} message
 */
async function prepare(name, [address, module, ...job]) {
  // In the single file, the program's script is part of this one.
  const program = globalThis.orreryProgram ?? (await import(address));
  await program.default({ module_or_path: module });
  await program.loadTools();
  return program[name](...job) && program;
}

onmessage = async ({ data }) => {
  try {
    if (data.length === 4) {
      ready = prepare("sweepPrepare", data);
    } else if (data.length === 3) {
      ready = prepare("checkPrepare", data);
    } else if (data.length === 1) {
      postMessage([(await ready).checkWork(...data)]);
    } else {
      const program = await ready;
      const began = performance.now();
      const answer = program.sweepRun(...data);
      postMessage([answer, performance.now() - began]);
    }
  } catch {
    postMessage([]);
  }
};
