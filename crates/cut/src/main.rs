//! Finishes what Trunk has built: it adds the texts and the guides, and cuts the published program into parts.
//!
//! Trunk calls this after each build (`[[hooks]]` in Trunk.toml), but only the published page is cut: while you edit,
//! the program stays whole. A program to be cut must have been linked with `--emit-relocs`, because its relocations
//! tell what belongs to which part. The cut itself is [`wasm_split_cli_support`], `src/ui/parts.rs` says where it goes,
//! and `xtask/site/parts.js` makes the published files from the pieces.

mod guides;
mod language;
mod texts;

use std::error::Error;
use std::hash::{DefaultHasher, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use orrery_gather::Atlas;
use serde_json::{Value, json};
use wasm_split_cli_support::{Options, transform};

use guides::served::{Guides, UPDATE_OPTION};

/// How the names of the program's files begin, after its name in Cargo.toml.
const PROGRAM: &str = "orrery-page";

/// The environment variable that `cargo xtask build` sets when it has compiled the program with the feature `parts`.
const CUT_VARIABLE: &str = "ORRERY_CUT";

/// The environment variable that `cargo xtask serve` sets. Its page has no file with all texts, which every edit to a
/// text would outdate.
const SERVE_VARIABLE: &str = "ORRERY_SERVE";

/// A placeholder in the script that `trunk serve` adds to the page, and `trunk build` doesn't.
const IN_RELOAD_SCRIPT: &str = "{{__TRUNK_ADDRESS__}}";

type Done<T = ()> = Result<T, Box<dyn Error>>;

fn main() -> Done {
    let option = |name: &str| env::args_os().skip_while(|argument| argument != name).nth(1).map(PathBuf::from);
    if let Some(page) = option(UPDATE_OPTION) {
        return Guides::of(&env::current_dir()?).update(&page);
    }
    if let Some(page) = option("--texts") {
        // `cargo xtask serve` asks for this after every edit.
        let source = env::current_dir()?;
        texts::write_embedded(&source, &page)?;
        texts::write(&source, &page)?;
        return Guides::of(&source).add(&page, &page);
    }
    let folder =
        |name: &str| env::var_os(name).map(PathBuf::from).ok_or(format!("{name} is not set: Trunk calls this program"));
    let (source, staging) = (folder("TRUNK_SOURCE_DIR")?, folder("TRUNK_STAGING_DIR")?);
    let (trunk_serves, xtask_serves) = (remove_reload_script(&staging)?, env::var_os(SERVE_VARIABLE).is_some());
    if env::var_os(CUT_VARIABLE).is_some() {
        cut(&source, &staging)?;
    } else {
        texts::write_embedded(&source, &staging)?;
    }
    language::write(&source, &staging)?;
    let texts = texts::write(&source, &staging)?;
    if !xtask_serves {
        name_in_page(&staging, "texts", &texts::write_bundle(&texts, &staging)?)?;
    }
    if trunk_serves || xtask_serves {
        Guides::of(&source).add(&staging, &folder("TRUNK_DIST_DIR")?)
    } else {
        guides::write(&source, &staging)
    }
}

/// Takes out the script with which `trunk serve` reloads the page, and returns whether it was there. The page's content
/// security policy forbids inline scripts, so `static/reload.js` does that work.
fn remove_reload_script(staging: &Path) -> Done<bool> {
    let page = staging.join("index.html");
    let html = fs::read_to_string(&page)?;
    let around = html
        .split_once(IN_RELOAD_SCRIPT)
        .and_then(|(before, after)| Some((before.rsplit_once("<script")?.0, after.split_once("</script>")?.1)));
    let Some((before, after)) = around else { return Ok(false) };
    fs::write(page, format!("{before}{after}"))?;
    Ok(true)
}

/// The folder that Cargo builds into.
fn target_folder(source: &Path) -> PathBuf {
    source.join(env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "target".into()))
}

/// Replaces the staged program with its first download and its parts.
fn cut(source: &Path, staging: &Path) -> Done {
    let target = target_folder(source);
    let program = target.join("wasm32-unknown-unknown/page").join(PROGRAM).with_extension("wasm");
    let whole = fs::read(&program).map_err(|error| format!("{} cannot be read: {error}", program.display()))?;

    let out = target.join("cut/pieces");
    // Pieces of another build must not be left beside these.
    let _ = fs::remove_dir_all(&out);
    let main = out.join("main.wasm");
    let mut options = Options::new(&whole);
    (options.output_dir, options.main_out_path, options.link_name) = (&out, &main, "./parts.js");
    let pieces = transform(options)?.prefetch_map;

    let mut bindgen = Command::new("wasm-bindgen");
    bindgen.args(["--target", "web", "--no-typescript", "--keep-lld-exports", "--no-demangle"]);
    run(bindgen.arg("--out-dir").arg(&out).arg(&main))?;

    let description = json!({ "script": script(staging)?, "pieces": pieces, "algorithms": algorithms(source)? });
    fs::write(out.join("cut.json"), description.to_string())?;
    run(Command::new("node").arg(source.join("xtask/site/parts.js")).arg(&out).arg(staging))
}

/// Each algorithm's id, the name of its split point, and whether it needs the interpreter.
fn algorithms(source: &Path) -> Done<Vec<Value>> {
    let atlas = Atlas::read(source)?;
    Ok(atlas.algorithms().map(|it| json!({ "id": it.id, "split": it.module, "isProgram": it.is_program })).collect())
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

fn run(command: &mut Command) -> Done {
    let name = command.get_program().to_string_lossy().into_owned();
    let status =
        command.status().map_err(|error| format!("{name} cannot be started ({error}); use `cargo xtask build`"))?;
    if status.success() { Ok(()) } else { Err(format!("{name} failed; the reason stands above").into()) }
}
