//! Tells whether the page's links work on other devices, which they don't if the page is a file or is served locally.

use crate::ui::run_page::panels::share;

/// A warning about the links that this page makes, unless they work everywhere.
pub fn link_warning() -> Option<&'static str> {
    let address = web_sys::Url::new(&share::base_url()).ok()?;
    let host = address.hostname();
    let is_loopback = ["localhost", "[::1]", "0.0.0.0"].contains(&host.as_str())
        || host.ends_with(".localhost")
        || host.parse::<std::net::Ipv4Addr>().is_ok_and(|address| address.is_loopback());
    if !matches!(address.protocol().as_str(), "http:" | "https:") {
        Some(
            "This link points to a file on your computer, so it won't open on another device. Other people can \
             still paste it under Share in their own copy of Orrery.",
        )
    } else if is_loopback {
        Some(
            "This link has a local address, so it won't open on another device. Other people can still paste it \
             under Share in their own copy of Orrery.",
        )
    } else {
        None
    }
}

/// The same warning for a text that is being copied, if it contains one of the page's links.
pub fn warning_for(text: &str) -> Option<&'static str> {
    link_warning().filter(|_| text.contains(&share::base_url()))
}
