// A worker of a sweep or a search: the same program as the page, without the page. First it is told what to load and what to run,
// then which seeds, or for how long. Each time it answers with text, for a sweep also with the milliseconds that it worked; no text
// means that something is wrong here, and the page does the work itself.
//
// The workers of a plain check also get ports to each other. They share no memory, so they read their messages between slices of work.
// A number on such a port is the memory of all the workers at its other end, in bytes.

const SLICE_MS = 10;

/** @type {Promise<any>} */
let ready;
/** @type {WebAssembly.Memory} */
let memory;
/** @type {Map<MessagePort, number>} */
const bytesBehind = new Map();

/** The memory of all the workers of this task. */
const allBytes = () => [...bytesBehind.values()].reduce((sum, bytes) => sum + bytes, memory.buffer.byteLength);

/**
 * Loads the program and hands the job to its function `name`. Gives the program, or false if it cannot read the job.
 * @param {"sweepPrepare" | "taskPrepare"} name @param {[string, WebAssembly.Module, ...unknown[]]} message
 */
async function prepare(name, [address, module, ...job]) {
  // In the single file, the program's script is part of this one.
  const program = globalThis.orreryProgram ?? (await import(address));
  ({ memory } = await program.default({ module_or_path: module }));
  await program.loadTools();
  return program[name](...job) && program;
}

const pauses = new MessageChannel();

/** Lets waiting messages arrive. A timer would take at least 4 ms. */
function pause() {
  return new Promise((resume) => {
    pauses.port1.onmessage = resume;
    pauses.port2.postMessage(null);
  });
}

/** Works on the task for this long, and returns its progress. */
async function work(/** @type {number} */ millis) {
  const program = await ready;
  const deadline = performance.now() + millis;
  while (program.taskWork(SLICE_MS, allBytes()) && performance.now() < deadline) await pause();
  return program.taskNews();
}

/** Passes an assistant's messages to the check. */
async function lead(/** @type {MessagePort} */ port) {
  const program = await ready;
  const reply = (/** @type {string} */ order) => port.postMessage(order);
  if (!program) return;
  port.onmessage = ({ data }) => {
    if (data === "failed") bytesBehind.delete(port);
    if (typeof data !== "number") return program.taskReceive(data, reply);
    bytesBehind.set(port, data);
    port.postMessage(allBytes() - data);
  };
}

/** Gives the page a port for the check, and does the jobs that arrive through it. */
async function assist() {
  const program = await ready;
  if (!program) return;
  const { port1: port, port2 } = new MessageChannel();
  postMessage([port2], { transfer: [port2] });
  const reply = (/** @type {string} */ report) => port.postMessage(report);
  let isWorking = false;
  port.onmessage = async ({ data }) => {
    if (typeof data === "number") return void bytesBehind.set(port, data);
    try {
      program.taskReceive(data, reply);
      if (isWorking) return;
      isWorking = true;
      while (isWorking) {
        await pause();
        isWorking = program.taskWork(SLICE_MS, allBytes());
        const report = program.taskNews();
        if (report) reply(report);
        port.postMessage(memory.buffer.byteLength);
      }
    } catch {
      reply("failed");
      close();
    }
  };
  reply("ready");
}

onmessage = async ({ data, ports: [port] }) => {
  try {
    if (port) {
      await lead(port);
    } else if (data === "assist") {
      await assist();
    } else if (data.length === 4) {
      ready = prepare("sweepPrepare", data);
    } else if (data.length === 3) {
      ready = prepare("taskPrepare", data);
    } else if (data.length === 1) {
      postMessage([await work(data[0])]);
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
