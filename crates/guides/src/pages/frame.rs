//! What every page has around its content: the head, the header, and the icons.

use orrery::internal::PLACES;
use orrery::paint::svg::escape;

use super::Assets;

const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self'; base-uri 'none'; form-action 'none'";

/// An icon of 16 by 16 px.
pub fn icon(name: &str) -> String {
    let path = match name {
        "play" => "M4.5 2.5v11l9-5.5z",
        "pause" => "M4.5 3h2v10h-2zM9.5 3h2v10h-2z",
        "left" => "M10 3 5 8l5 5",
        "right" => "M6 3l5 5-5 5",
        "bolt" => "M9 1.5 3.5 9H8l-1 5.5L12.5 7H8z",
        "expand" => "M9.5 2.5h4v4M13.5 2.5 9.5 6.5M6.5 13.5h-4v-4M2.5 13.5l4-4",
        "search" => "M11.5 7a4.5 4.5 0 1 1-9 0 4.5 4.5 0 0 1 9 0M10.5 10.5 14 14",
        "print" => "M4.5 5.5v-3h7v3M4.5 11.5H2v-6h12v6h-2.5M4.5 9.5h7V14h-7z",
        "orrery" => {
            "M14 8A6 6 0 1 1 2 8a6 6 0 0 1 12 0M9.5 8a1.5 1.5 0 1 1-3 0 1.5 1.5 0 0 1 3 0M13.2 3.8a1 1 0 1 1-2 0 1 1 0 0 1 2 0"
        }
        _ => "M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2v12M8 5h5M8 8h6M8 11h5",
    };
    format!("<svg class=\"icon {name}\" viewBox=\"0 0 16 16\" aria-hidden=\"true\"><path d=\"{path}\"/></svg>")
}

/// A page whose way to the app is `root`.
pub struct Frame<'a> {
    pub assets: &'a Assets,
    pub root: &'a str,
    pub title: &'a str,
    pub description: &'a str,
}

impl Frame<'_> {
    /// The page with the header.
    pub fn page(&self, content: &str) -> String {
        self.bare(&format!("<a class=\"skip\" href=\"#content\">Skip to the text</a>{}{content}", self.header()))
    }

    /// The page without the header.
    pub fn bare(&self, body: &str) -> String {
        let (root, version) = (self.root, &self.assets.version);
        format!(
            "<!doctype html>\n<html lang=\"en\"><head><meta charset=\"utf-8\">\
             <meta http-equiv=\"Content-Security-Policy\" content=\"{POLICY}\">\
             <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\
             <meta name=\"referrer\" content=\"no-referrer\"><meta name=\"description\" content=\"{}\">\
             <title>{} · Orrery</title><link rel=\"icon\" href=\"{root}guides/icon.svg\">\
             <script src=\"{root}guides/guides.js?v={version}\"></script>\
             <link rel=\"stylesheet\" href=\"{root}guides/guides.css?v={version}\"></head>\n\
             <body><div class=\"guide\" data-root=\"{root}\">{body}</div></body></html>\n",
            escape(self.description),
            escape(self.title),
        )
    }

    fn header(&self) -> String {
        let root = self.root;
        let link = |(name, address): (&str, &str)| {
            let current = if address == "guides/" { " aria-current=\"true\"" } else { "" };
            format!("<a{current} href=\"{root}{address}\">{name}</a>")
        };
        let places = PLACES.map(link).concat();
        format!(
            "<header class=\"top\"><a class=\"brand\" href=\"{root}\">{}Orrery</a>\
             <nav aria-label=\"Main navigation\">{places}</nav>\
             <a class=\"search\" href=\"{root}?open=search\">{}<span>Search</span><kbd aria-hidden=\"true\">/</kbd></a>\
             <button data-do=\"print\">{}<span>Print</span></button>\
             <button data-do=\"theme\" aria-label=\"Change the theme\" title=\"Change the theme\">{}</button></header>\n",
            icon("orrery"),
            icon("search"),
            icon("print"),
            icon("theme"),
        )
    }
}
