//! Pictures of a moment, the same for the screen, for a file and for paper.

use orrery_scene::internal::{incident_heading, legend_rows};

use crate::document::full_title;
use crate::scene::arena::arena;
use crate::scene::draw::display_list::{DisplayList, Stroke};
use crate::scene::draw::path::pt;
use crate::scene::draw::theme::{Theme, Tone};
use crate::scene::overview::legend::LegendMark;
use crate::scene::overview::page_frame;
use crate::scene::words::sentence;
use crate::session::field::{FieldView, TWO_DECIMALS, choice_field, number_field, parse_decimal, to_strings};
use crate::session::lookup::messages_in_flight;
use crate::session::message::{ExportField, FieldId};
use crate::session::run::stage::Stage;
use crate::session::shown::Shown;
use crate::session::view::legend::colored_legend;

/// Options of an exported picture.
#[derive(Clone, Debug, PartialEq)]
pub struct ExportOptions {
    pub views: ExportViews,
    /// Colours of the picture.
    pub ink: ExportColours,
    /// Width in logical pixels, like the height.
    pub width: u32,
    pub height: u32,
    /// Device pixels for each logical pixel. An SVG ignores it.
    pub sharpness: u32,
    /// Whether the title and the sentence of the step are drawn.
    pub words: bool,
    pub legend: bool,
    /// Whether the background is transparent.
    pub clear: bool,
    /// First step of a film; `to` is its last. `None`: the start or the end of the recording.
    pub from: Option<u32>,
    pub to: Option<u32>,
    /// Speed of a film, in hundredths of an event a second.
    pub pace: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportViews {
    Both,
    Diagram,
    Arena,
}

/// Colours of an exported picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExportColours {
    Theme(Theme),
    Greys,
}

const VIEW_LABELS: [&str; 3] = ["network and diagram", "diagram", "network"];

/// First choice while the calm view is shown.
const AS_SHOWN_LABEL: &str = "as shown";
const COLOUR_LABELS: [&str; 4] = ["light", "dark", "projector", "grayscale, for print"];

const SHARPNESS_LABELS: [&str; 3] = ["1×", "2×", "3×"];

/// Preset sizes: label, width and height in px.
const SIZE_PRESETS: [(&str, u32, u32); 5] = [
    ("text column", 1046, 640),
    ("slide (16:9)", 1280, 720),
    ("slide (4:3)", 1024, 768),
    ("full screen", 1920, 1080),
    ("landscape page", 1120, 760),
];

/// Range of width and height, px. Smaller pictures show nothing; larger ones exceed a canvas at the highest sharpness.
pub const EXPORT_SIZE_RANGE: std::ops::RangeInclusive<u32> = 200..=4000;

/// Range of a film's speed, in hundredths of an event a second.
const FILM_SPEED_RANGE: std::ops::RangeInclusive<u32> = 10..=6000;

impl Default for ExportOptions {
    fn default() -> ExportOptions {
        let (_, width, height) = SIZE_PRESETS[1];
        let ink = ExportColours::Theme(Theme::Light);
        let (words, legend, clear) = (true, true, false);
        ExportOptions {
            views: ExportViews::Both,
            ink,
            width,
            height,
            sharpness: 2,
            words,
            legend,
            clear,
            from: None,
            to: None,
            pace: 200,
        }
    }
}

impl ExportOptions {
    pub fn colours(&self) -> Theme {
        match self.ink {
            ExportColours::Theme(theme) => theme,
            ExportColours::Greys => Theme::Light,
        }
    }
}

/// The exported picture at this moment.
pub(crate) fn figure(shown: &Shown, options: &ExportOptions, moment: f32) -> DisplayList {
    figure_with(shown, options, moment, |diagram| diagram)
}

/// Like [`figure`], with a diagram that was changed by `finish`.
pub(crate) fn figure_with(
    shown: &Shown,
    options: &ExportOptions,
    moment: f32,
    finish: impl FnOnce(DisplayList) -> DisplayList,
) -> DisplayList {
    let (width, height) = (options.width as f32, options.height as f32);
    let input = shown.scene_input(moment, None, options.colours().enlargement());
    let mut list = DisplayList::new(width, height);
    let [header, footer] = header_and_footer(shown, options, input.event);
    let available_height = (height - header.height - footer.height).max(80.0);
    let (top, arena_origin, footer_origin) = (header.height, pt(0.0, header.height), pt(0.0, height - footer.height));
    let arena_fraction = match options.views {
        ExportViews::Both => 0.37,
        ExportViews::Diagram => 0.0,
        ExportViews::Arena => 1.0,
    };
    list.place(header, pt(0.0, 0.0));
    let divider_y = top + available_height * arena_fraction;
    if arena_fraction > 0.0 {
        list.place(arena(&input, width, available_height * arena_fraction), arena_origin);
    }
    if arena_fraction < 1.0 {
        let size = (width, available_height * (1.0 - arena_fraction));
        let diagram = shown.diagram(&input, shown.viewport(&input, size.0, size.1), size.0, size.1);
        list.place(finish(diagram), pt(0.0, divider_y));
    }
    if options.views == ExportViews::Both {
        list.line(pt(0.0, divider_y), pt(width, divider_y), Stroke::new(Tone::Hairline, 1.0));
    }
    list.place(footer, footer_origin);
    list
}

/// The title of a picture, and the sentence under it. At the end of a counterexample, the title is the violation.
pub(crate) fn figure_heading(shown: &Shown, event: u32, has_diagram: bool) -> (String, String) {
    let Some(incident) = shown.incident().filter(|incident| incident.end == event) else {
        let sentence = format!("Step {event}. {}", sentence::event(shown.recording(), event));
        return (full_title(shown.card().name, &shown.subject()), sentence);
    };
    let (headline, detail) = incident_heading(shown.recording(), &incident);
    let sentence = format!("Counterexample in {}. {detail}", shown.card().name);
    if !has_diagram {
        return (headline, sentence);
    }
    let bars = if incident.calls.is_empty() { "" } else { " Each bar is a client operation." };
    // The messages in flight are part of an endless loop, if there is one, so they aren't faded.
    let is_in_flight =
        incident.loop_start.is_none() && messages_in_flight(&shown.recording().world_at(event)).next().is_some();
    let faded = match (incident.idle.is_empty(), is_in_flight) {
        (true, false) => "",
        (true, true) => " The faded messages haven't arrived yet.",
        (false, false) => " The faded messages change nothing.",
        (false, true) => " The faded messages change nothing or haven't arrived yet.",
    };
    (headline, sentence + bars + faded)
}

/// The header with title and sentence, and the footer with the legend.
fn header_and_footer(shown: &Shown, options: &ExportOptions, event: u32) -> [DisplayList; 2] {
    let (width, scale) = (options.width as f32, options.colours().enlargement());
    let header = if options.words {
        let (title, sentence) = figure_heading(shown, event, options.views != ExportViews::Arena);
        page_frame::head(&title, &sentence, width, scale)
    } else {
        page_frame::head("", "", width, scale)
    };
    let mut marks = if options.legend { colored_legend(shown) } else { Vec::new() };
    // An exported picture does not show the status of properties.
    marks.retain(|entry| entry.mark < LegendMark::Holds);
    [header, legend_rows(&marks, width, scale)]
}

/// Height of the title, the sentence and the legend of a picture, px.
pub(crate) fn figure_frame_height(shown: &Shown, options: &ExportOptions) -> f32 {
    header_and_footer(shown, options, shown.playback.event).iter().map(|part| part.height).sum()
}

/// The name of a file with this picture, without its ending.
pub(crate) fn figure_name(shown: &Shown, options: &ExportOptions) -> String {
    export_file_name(shown, options, &shown.playback.event.to_string())
}

/// The name of a file with a film of these steps.
pub(crate) fn film_name(shown: &Shown, options: &ExportOptions, (from, to): (u32, u32)) -> String {
    export_file_name(shown, options, &format!("{from}-to-{to}"))
}

fn export_file_name(shown: &Shown, options: &ExportOptions, steps: &str) -> String {
    let origin = shown.run.shipped.as_ref().map_or("run", |shipped| shipped.id);
    let view = match options.views {
        _ if exports_calm_view(shown) => "",
        ExportViews::Both => "",
        ExportViews::Diagram => "-diagram",
        ExportViews::Arena => "-arena",
    };
    format!("{}-{origin}-step-{steps}{view}", shown.run.entry.card.id)
}

/// The steps from which and to which a film goes.
pub(crate) fn film_range(shown: &Shown) -> (u32, u32) {
    let last = shown.recording().last();
    let to = shown.view.picture.to.unwrap_or(last).min(last);
    (shown.view.picture.from.unwrap_or(0).min(to), to)
}

/// Length of the film in milliseconds: the steps at their speed. A film of a single step lasts a second.
pub(crate) fn film_length(shown: &Shown) -> u32 {
    let (from, to) = film_range(shown);
    match u64::from(to - from) * 100_000 / u64::from(shown.view.picture.pace.max(1)) {
        0 => 1_000,
        length => u32::try_from(length).unwrap_or(u32::MAX),
    }
}

/// Fields for the picture itself.
pub(crate) fn figure_fields(shown: &Shown) -> Vec<FieldView> {
    let options = &shown.view.picture;
    let format = SIZE_PRESETS.iter().position(|format| (format.1, format.2) == (options.width, options.height));
    let mut formats: Vec<String> = SIZE_PRESETS.iter().map(|format| format.0.to_owned()).collect();
    formats.push("other".to_owned());
    let field_id = FieldId::Figure;
    let ink = match options.ink {
        ExportColours::Theme(theme) => theme as usize,
        ExportColours::Greys => 3,
    };
    let no_yes = ["no", "yes"];
    let is_calm = shown.is_narrated();
    let views: Vec<&str> = is_calm.then_some(AS_SHOWN_LABEL).into_iter().chain(VIEW_LABELS).collect();
    let view = if exports_calm_view(shown) { 0 } else { options.views as usize + usize::from(is_calm) };
    let mut fields = vec![
        choice_field("content", "the view to export", field_id(ExportField::Views), to_strings(&views), view),
        choice_field(
            "colors",
            "every color also has its own shape",
            field_id(ExportField::Ink),
            to_strings(&COLOUR_LABELS),
            ink,
        ),
        choice_field(
            "size",
            "where you'll use the image",
            field_id(ExportField::Format),
            formats,
            format.unwrap_or(SIZE_PRESETS.len()),
        ),
        number_field("width", "in pixels (200 to 4000)", field_id(ExportField::Width), i64::from(options.width), 0),
        number_field("height", "in pixels (200 to 4000)", field_id(ExportField::Height), i64::from(options.height), 0),
        choice_field(
            "resolution",
            "for PNG and video",
            field_id(ExportField::Sharpness),
            to_strings(&SHARPNESS_LABELS),
            options.sharpness as usize - 1,
        ),
        choice_field(
            "title and step",
            "above the image",
            field_id(ExportField::Words),
            to_strings(&no_yes),
            options.words.into(),
        ),
        choice_field(
            "background",
            "behind the image",
            field_id(ExportField::Ground),
            to_strings(&["filled", "transparent"]),
            options.clear.into(),
        ),
    ];
    // The calm picture labels its marks, so it needs no legend.
    if !exports_calm_view(shown) {
        let legend = choice_field(
            "legend",
            "below the image",
            field_id(ExportField::Legend),
            to_strings(&no_yes),
            options.legend.into(),
        );
        fields.insert(fields.len() - 1, legend);
    }
    fields
}

/// Fields for a film.
pub(crate) fn film_fields(shown: &Shown) -> Vec<FieldView> {
    let (from, to) = film_range(shown);
    let field_id = FieldId::Figure;
    vec![
        number_field("from step", "the first step of the video", field_id(ExportField::From), i64::from(from), 0),
        number_field("to step", "the last step of the video", field_id(ExportField::To), i64::from(to), 0),
        number_field(
            "speed",
            "events per second (0.1 to 60)",
            field_id(ExportField::Pace),
            i64::from(shown.view.picture.pace),
            TWO_DECIMALS,
        ),
    ]
}

/// Whether exports show the calm view.
pub(crate) fn exports_calm_view(shown: &Shown) -> bool {
    shown.is_narrated() && !shown.view.exports_tools_view
}

/// Sets an option of the exported picture. An invalid value is refused, and nothing changes.
pub(in crate::session) fn set_export_field(stage: &mut Stage<'_>, field_id: ExportField, text: &str) {
    let decimals = if field_id == ExportField::Pace { TWO_DECIMALS } else { 0 };
    let Some(mut value) = parse_decimal(text, decimals).and_then(|value| u32::try_from(value).ok()) else {
        return stage.refuse(format!("“{text}” isn't a valid number for this field."));
    };
    if field_id == ExportField::Views && stage.is_narrated() {
        stage.view.exports_tools_view = value > 0;
        let Some(index) = value.checked_sub(1) else { return };
        value = index;
    }
    let is_within = |range: &std::ops::RangeInclusive<u32>| range.contains(&value);
    let last = stage.recording().last();
    let (from, to) = film_range(stage);
    let options = &mut stage.view.picture;
    match field_id {
        ExportField::Views => {
            options.views = [ExportViews::Both, ExportViews::Diagram, ExportViews::Arena][value.min(2) as usize]
        }
        ExportField::Ink => {
            options.ink =
                Theme::ALL.get(value as usize).map_or(ExportColours::Greys, |theme| ExportColours::Theme(*theme));
        }
        ExportField::Format => {
            if let Some((_, width, height)) = SIZE_PRESETS.get(value as usize) {
                (options.width, options.height) = (*width, *height);
            }
        }
        ExportField::Width if is_within(&EXPORT_SIZE_RANGE) => options.width = value,
        ExportField::Height if is_within(&EXPORT_SIZE_RANGE) => options.height = value,
        ExportField::Sharpness => options.sharpness = value.min(2) + 1,
        ExportField::Words => options.words = value == 1,
        ExportField::Legend => options.legend = value == 1,
        ExportField::Ground => options.clear = value == 1,
        ExportField::From if value <= to => options.from = Some(value),
        ExportField::To if value >= from && value <= last => options.to = Some(value),
        ExportField::Pace if is_within(&FILM_SPEED_RANGE) => options.pace = value,
        ExportField::Width | ExportField::Height => {
            stage.refuse(format!(
                "The width and height must be between {} and {} pixels.",
                EXPORT_SIZE_RANGE.start(),
                EXPORT_SIZE_RANGE.end()
            ));
        }
        ExportField::From => stage.refuse(format!("The video ends at step {to}, so it can't start later than that.")),
        ExportField::To => {
            stage.refuse(format!(
                "The video can't end at step {value}. It starts at step {from}, and the last recorded step is \
                 {last}."
            ));
        }
        ExportField::Pace => stage.refuse("The video's speed must be between 0.1 and 60 events per second.".to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scene::draw::display_list::DrawItem;
    use crate::session::Session;
    use crate::session::SessionMessage;

    fn texts(list: &DisplayList) -> String {
        let text = |item: &DrawItem| match item {
            DrawItem::Text(text) => Some(text.text.clone()),
            _ => None,
        };
        list.items.iter().filter_map(text).collect::<Vec<_>>().join("|")
    }

    #[test]
    fn a_figure_holds_what_was_asked_for() {
        let session = Session::landing();
        let all = figure(&session, &ExportOptions::default(), session.playback.event as f32);
        assert!(texts(&all).contains(&session.run.title) && texts(&all).contains("stale leader"), "{}", texts(&all));
        let bare = ExportOptions { words: false, legend: false, ..ExportOptions::default() };
        let bare = figure(&session, &bare, session.playback.event as f32);
        assert!(!texts(&bare).contains(&session.run.title) && !texts(&bare).contains("stale leader"));
        assert_eq!((bare.width, bare.height), (1280.0, 720.0));
    }

    #[test]
    fn numbers_out_of_range_are_refused_and_nothing_changes() {
        let mut session = Session::landing();
        let before = session.view.picture.clone();
        for (field_id, text) in [
            (ExportField::Width, "10"),
            (ExportField::Height, "99999"),
            (ExportField::To, "4000000000"),
            (ExportField::Pace, "0"),
            (ExportField::From, "9999"),
            (ExportField::Width, "wide"),
        ] {
            session.update(SessionMessage::Field(FieldId::Figure(field_id), text.to_owned()));
            assert!(session.feedback.notice.as_ref().is_some_and(|notice| notice.bad), "{field_id:?} {text}");
            assert_eq!(session.view.picture, before);
        }
        session.update(SessionMessage::Field(FieldId::Figure(ExportField::Pace), "2.5".to_owned()));
        assert_eq!(session.view.picture.pace, 250);
        session.update(SessionMessage::Field(FieldId::Figure(ExportField::From), "3".to_owned()));
        session.update(SessionMessage::Field(FieldId::Figure(ExportField::To), "9".to_owned()));
        assert_eq!(film_range(&session), (3, 9));
    }
}
