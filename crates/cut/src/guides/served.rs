//! Keeps the guides of a served page up to date, without making an edit wait for them.
//!
//! Trunk empties the page's folder after every edit, so the guides are kept in `target/guides/` and copied from there.
//! While they are outdated, a notice takes the place of each page, and a process in the background builds them.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;
use std::{env, thread};

use orrery_gather::Atlas;

use super::sources::{self, Versions};
use crate::texts::{self, Texts};
use crate::{Done, run, target_folder};

/// The option with which this program runs [`Guides::update`].
pub const UPDATE_OPTION: &str = "--update-guides";

const BUILDING: &str = "The guides are being built. That takes a few minutes the first time.";
const FAILED: &str = "The guides could not be built. Fix the error that the terminal shows, and save the file.";

/// Stands in for `static/guides/in-app.js`, through which a lesson shows the start of a guide.
const IN_APP: &str = "globalThis.orreryGuides = { followLink() {}, showPreview() {}, \
                      showOpening: async (element) => \
                      element.replaceChildren('The guides are being built. Reload the page in a few minutes.') };";

pub struct Guides<'a> {
    source: &'a Path,
    /// Holds the pages, and also the compiler's files. Cargo locks the folder that it compiles in, so in the usual one
    /// it would hold up the page.
    store: PathBuf,
}

impl Guides<'_> {
    pub fn of(source: &Path) -> Guides<'_> {
        Guides { source, store: target_folder(source).join("guides") }
    }

    /// Writes the guides or their notices into `staging`, which is `page` or is about to replace it, and starts the
    /// process that updates them in `page`.
    pub fn add(&self, staging: &Path, page: &Path) -> Done {
        if self.built_from() == sources::versions(self.source) {
            return self.copy_to(staging, None);
        }
        self.copy_to(staging, Some(BUILDING))?;
        let mut update = Command::new(env::current_exe()?);
        if cfg!(unix) {
            update = Command::new("nice");
            update.arg(env::current_exe()?);
        }
        // It outlives this process. Ctrl-C ends it together with the server.
        update.arg(UPDATE_OPTION).arg(page).current_dir(self.source).stdin(Stdio::null()).spawn()?;
        Ok(())
    }

    /// Builds the guides, and copies them into `page`. Every edit may start this, so the processes take turns.
    pub fn update(&self, page: &Path) -> Done {
        fs::create_dir_all(&self.store)?;
        let lock = File::create(self.store.join("lock"))?;
        lock.lock()?;
        let built = self.build();
        wait_for_trunk(page);
        self.copy_to(page, built.is_err().then_some(FAILED))?;
        built
    }

    fn build(&self) -> Done {
        loop {
            let (before, now) = (self.built_from(), sources::versions(self.source));
            if before == now {
                return Ok(());
            }
            println!("Building the guides in the background.");
            let mut program = super::program(self.source, &self.store)?;
            let edited = sources::edited_guides(&before, &now).unwrap_or_default();
            run(program.args(["--lenient", "--out"]).arg(self.store.join("pages")).args(edited))?;
            fs::write(self.store.join("sources.json"), serde_json::to_string(&now)?)?;
            println!("The guides are ready.");
        }
    }

    /// The versions of the files that the stored guides were made from.
    fn built_from(&self) -> Versions {
        let json = fs::read(self.store.join("sources.json")).unwrap_or_default();
        serde_json::from_slice(&json).unwrap_or_default()
    }

    /// Copies the stored guides. If there is a notice, it replaces each of their pages.
    fn copy_to(&self, page: &Path, notice: Option<&str>) -> Done {
        let mut files = Texts::from([("guides/in-app.js".to_owned(), IN_APP.to_owned())]);
        let stored = self.store.join("pages/guides");
        if stored.is_dir() {
            texts::read_into(&mut files, &stored, "guides", "")?;
        }
        if let Some(notice) = notice {
            let html = include_str!("notice.html").replace("NOTICE", notice);
            files.extend(self.addresses()?.into_iter().map(|address| (address + "index.html", html.clone())));
        }
        // A notice reloads as soon as its page has changed, so the styles and scripts have to be there first.
        let (pages, others): (BTreeMap<_, _>, BTreeMap<_, _>) =
            files.iter().partition(|(name, _)| name.ends_with(".html"));
        others.into_iter().chain(pages).try_for_each(|(name, text)| texts::write_if_changed(&page.join(name), text))
    }

    /// The address of each page, relative to the app.
    fn addresses(&self) -> Done<Vec<String>> {
        let index = Atlas::read(self.source)?.guide_index(self.source)?;
        let listed = index.lines().filter_map(|row| row.split('\t').nth(1)).filter(|address| address.ends_with('/'));
        Ok(listed.chain(["guides/", "guides/route/"]).map(str::to_owned).collect())
    }
}

/// Waits while Trunk is about to replace `page` with a folder that has notices in it. A build that has failed leaves
/// that folder behind, so this gives up after a minute.
fn wait_for_trunk(page: &Path) {
    for _ in (0..600).take_while(|_| page.join(".stage/guides").exists()) {
        thread::sleep(Duration::from_millis(100));
    }
}
