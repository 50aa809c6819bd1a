//! Records with extreme numbers, or with words that their format uses itself.

use orrery::recorded::{EventDetails, Language, RecordedRun, Source, read, write_lines, write_sequence, write_text};

fn one(text: &str) -> RecordedRun {
    read(&[Source { name: "", text }]).unwrap().remove(0)
}

#[test]
fn logged_fields_do_not_replace_the_keys_of_json_lines() {
    let mut run = one("A -> B: cas");
    let fields = ["event", "process", "text", "time", "to_", "to"].map(|name| (name.to_owned(), "4".to_owned()));
    run.events[0].details = Some(Box::new(EventDetails { fields: fields.to_vec(), ..EventDetails::default() }));
    let again = one(&write_lines(&run).iter().map(|line| format!("{line}\n")).collect::<String>());
    assert_eq!((again.processes.len(), &*again.messages[0].text, again.events[0].time), (2, "cas", None));
    assert_eq!(again.events[0].details.as_ref().unwrap().fields.len(), fields.len());
}

#[test]
fn a_coloured_note_may_have_several_lines() {
    let run = one("@startuml\nA -> B: ask\nnote over A #red\nwaits\nend note\n@enduml");
    assert!(run.events.iter().any(|event| &*event.words == "waits"));
}

#[test]
fn a_diagram_that_mentions_orrery_comes_back_exactly() {
    let mut run = one("A: a1 a2\nB: b1 b2\na1 -> b2\na2 -> b1");
    run.title = "an orrery of two".to_owned();
    for language in [Language::Mermaid, Language::PlantUml] {
        assert_eq!(write_text(&one(&write_sequence(&run, language))), write_text(&run));
    }
}

#[test]
fn the_time_of_an_event_in_a_span_does_not_overflow() {
    let times = |seconds: i64| {
        let span = "{\n  resource: { attributes: {} },\n  traceId: 'a1',\n  id: 'b2',\n  timestamp: 5,\n  duration: 9,";
        let run = one(&format!("{span}\n  events: [ {{ name: 'late', time: [ {seconds}, 0 ] }} ]\n}}\n"));
        run.events.iter().map(|event| event.time).collect::<Vec<_>>()
    };
    assert_eq!(times(i64::MAX), times(i64::MAX / 1_000));
}
