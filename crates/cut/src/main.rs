//! Cuts the page's program into what a first visit needs and the tools, which are loaded after the first picture.
//!
//! Trunk calls this after each build (`[[hooks]]` in Trunk.toml), but only the published page is cut: while you edit,
//! the program stays whole. A program to be cut must have been linked with `--emit-relocs`, because its relocations
//! tell what belongs to which part. The cut itself is [`wasm_split_cli_support`], and `src/ui/tools.rs` says where it
//! goes.

mod texts;

use std::error::Error;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::{env, fs};

use wasm_split_cli_support::{Options, transform};

/// How the names of the program's files begin, after its name in Cargo.toml.
const PROGRAM: &str = "orrery-page";

/// The environment variable that `cargo xtask build` sets when it has compiled the program with the feature `parts`.
const CUT_VARIABLE: &str = "ORRERY_CUT";

/// The environment variable that `cargo xtask serve` sets. Its page has no file with all texts, which every edit to a
/// text would outdate.
const SERVE_VARIABLE: &str = "ORRERY_SERVE";

/// The page is small before it is fast. Functions in order of their names stand beside others that are made of the same
/// generic one, where compression finds what repeats.
const SMALL: &[&str] = &["--low-memory-unused", "--flatten", "--rereloop", "-Oz", "--reorder-functions-by-name"];

/// What rustc's programs use beyond the first version of WebAssembly. A part does not say so itself.
const FEATURES: &[&str] = &[
    "--enable-bulk-memory",
    "--enable-bulk-memory-opt",
    "--enable-call-indirect-overlong",
    "--enable-multivalue",
    "--enable-mutable-globals",
    "--enable-nontrapping-float-to-int",
    "--enable-reference-types",
    "--enable-sign-ext",
];

/// How the script of [`transform`] loads a part: it refuses one from a server that does not know the type of
/// WebAssembly.
const STREAMING: &str = "WebAssembly.instantiateStreaming(src, imports)";
const ANY_TYPE: &str =
    "src.then((answer) => answer.arrayBuffer()).then((bytes) => WebAssembly.instantiate(bytes, imports))";

type Done<T = ()> = Result<T, Box<dyn Error>>;

fn main() -> Done {
    if let Some(folder) = env::args_os().skip_while(|argument| argument != "--texts").nth(1) {
        // `cargo xtask serve` asks for this after every edit.
        let (source, folder) = (env::current_dir()?, PathBuf::from(folder));
        texts::write_embedded(&source, &folder)?;
        return texts::write(&source, &folder).map(drop);
    }
    let folder =
        |name: &str| env::var_os(name).map(PathBuf::from).ok_or(format!("{name} is not set: Trunk calls this program"));
    let (source, staging) = (folder("TRUNK_SOURCE_DIR")?, folder("TRUNK_STAGING_DIR")?);
    let release = env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release");
    let script = script(&staging)?;
    let mut programs = vec![staging.join(format!("{script}_bg.wasm"))];
    if env::var_os(CUT_VARIABLE).is_some() {
        programs.extend(cut(&source, &staging, &script, release)?);
    } else {
        texts::write_embedded(&source, &staging)?;
    }
    if release {
        optimize(&programs)?;
    }
    let texts = texts::write(&source, &staging)?;
    if env::var_os(SERVE_VARIABLE).is_none() {
        name_in_page(&staging, "texts", &texts::write_bundle(&texts, &staging)?)?;
    }
    Ok(())
}

/// Replaces the staged program with its first part, and returns the files of the other parts.
fn cut(source: &Path, staging: &Path, script: &str, release: bool) -> Done<Vec<PathBuf>> {
    let target = env::var_os("CARGO_TARGET_DIR").map_or(source.join("target"), PathBuf::from);
    let built = target.join("wasm32-unknown-unknown").join(if release { "page" } else { "debug" });
    let program = built.join(PROGRAM).with_extension("wasm");
    let whole = fs::read(&program).map_err(|error| format!("{} cannot be read: {error}", program.display()))?;

    let out = target.join("cut").join(if release { "release" } else { "debug" });
    // Parts of another build must not be left beside these.
    let _ = fs::remove_dir_all(&out);
    // A part fits only the program that it was cut from, so its name holds the digest of that.
    let digest = digest(&whole);
    let loader = format!("parts-{digest}.js");
    let (main, module, link) =
        (out.join(script).with_extension("wasm"), format!("./{script}.js"), format!("./{loader}"));
    let mut options = Options::new(&whole);
    (options.output_dir, options.main_out_path, options.main_module, options.link_name) = (&out, &main, &module, &link);
    let parts = transform(options)?.split_modules;

    let mut bindgen = Command::new("wasm-bindgen");
    bindgen.args(["--target", "web", "--no-typescript", "--keep-lld-exports", "--no-demangle", "--out-name", script]);
    run(bindgen.arg("--out-dir").arg(staging).arg(&main))?;
    let mut programs = Vec::new();
    let mut text = fs::read_to_string(out.join(&loader))?;
    if !text.contains(STREAMING) {
        return Err(
            "the script that loads parts does so in another way than expected; read what wasm_split_cli_support writes"
                .into(),
        );
    }
    text = text.replace(STREAMING, ANY_TYPE);
    for part in parts {
        let name = part.file_name().ok_or("a part has no name")?.to_string_lossy().into_owned();
        let named = format!("{}-{digest}.wasm", name.trim_start_matches("split_").trim_end_matches(".wasm"));
        text = text.replace(&format!("\"./{name}\""), &format!("\"./{named}\""));
        fs::copy(&part, staging.join(&named))?;
        // For `static/title.js`, which asks for it early.
        name_in_page(staging, "part", &named)?;
        programs.push(staging.join(named));
    }
    fs::write(staging.join(loader), text)?;
    Ok(programs)
}

/// Writes the name of a file into the page, as `<meta name="orrery:WHAT">`.
fn name_in_page(staging: &Path, what: &str, name: &str) -> Done {
    let page = staging.join("index.html");
    let html = fs::read_to_string(&page)?;
    let before = "<meta name=\"orrery:program\"";
    if !html.contains(before) {
        return Err(format!("{} does not name the program as Trunk.toml says", page.display()).into());
    }
    let named = format!("<meta name=\"orrery:{what}\" content=\"{name}\">\n    {before}");
    fs::write(page, html.replacen(before, &named, 1))?;
    Ok(())
}

/// Digest for the name of a file.
fn digest(bytes: &[u8]) -> String {
    let mut digest = DefaultHasher::new();
    digest.write(bytes);
    format!("{:016x}", digest.finish())
}

/// The name of the script that starts the program, without its ending.
fn script(staging: &Path) -> Done<String> {
    let names = fs::read_dir(staging)?.filter_map(|entry| entry.ok()?.file_name().into_string().ok());
    let mut scripts =
        names.filter_map(|name| name.strip_suffix(".js").filter(|name| name.starts_with(PROGRAM)).map(str::to_owned));
    scripts.next().ok_or_else(|| format!("there is no script of {PROGRAM} in {}", staging.display()).into())
}

/// Optimizes programs side by side: each takes one core for a minute or more.
fn optimize(programs: &[PathBuf]) -> Done {
    let begun = programs.iter().map(|program| {
        let mut command = Command::new("wasm-opt");
        begin(command.args(FEATURES).args(SMALL).arg(program).arg("-o").arg(program))
    });
    // All are begun before the first is waited for.
    begun.collect::<Done<Vec<_>>>()?.into_iter().try_for_each(|child| end("wasm-opt", child))
}

fn run(command: &mut Command) -> Done {
    let child = begin(command)?;
    end(&command.get_program().to_string_lossy(), child)
}

fn begin(command: &mut Command) -> Done<Child> {
    let name = command.get_program().to_string_lossy().into_owned();
    command
        .spawn()
        .map_err(|error| format!("{name} cannot be started ({error}): `cargo xtask` puts it on the path").into())
}

fn end(name: &str, mut child: Child) -> Done {
    if child.wait()?.success() { Ok(()) } else { Err(format!("{name} failed; the reason stands above").into()) }
}
