//! Lectures and runs as pages: what is on them, and what is said about whatever isn't.

use super::Deck;
use super::page::{PAGE_SIZE, Page};
use super::slide::{Extent, Materials, SlideJob, SlidePages};
use super::text::TextSlide;
use crate::catalog;
use crate::lab::LabTexts;
use crate::lesson::{Lecture, LectureItem, LectureStep, Lessons, RunExcerpt};
use crate::model::Set;
use crate::paint::colours::Colours;
use crate::player::Shown;
use crate::question::Questions;
use crate::scene::draw::display_list::{DrawItem, ItemGroup, Text};
use crate::scene::draw::glyph::GlyphKind;
use crate::scene::draw::path::pt;
use crate::scene::draw::text::{FontTable, TextMeasure};
use crate::scene::draw::theme::Theme;
use crate::session::Session;

/// The texts of a page, at their places on it.
fn texts(page: &Page) -> Vec<Text> {
    let mut origins = vec![pt(0.0, 0.0)];
    let mut texts = Vec::new();
    for item in &page.list.items {
        let origin = origins[origins.len() - 1];
        match item {
            DrawItem::Push(ItemGroup::Shift(by)) => origins.push(origin + *by),
            DrawItem::Push(_) => origins.push(origin),
            DrawItem::Pop => _ = origins.pop(),
            DrawItem::Text(text) => texts.push(Text { at: text.at + origin, ..text.clone() }),
            _ => {}
        }
    }
    texts
}

fn words(page: &Page) -> String {
    texts(page).iter().map(|text| text.text.trim()).collect::<Vec<_>>().join(" ")
}

fn draw(step: &LectureStep) -> SlidePages {
    let lab_texts = LabTexts::new(include_str!("../../../teaching/src/lab/shipped/words.txt"));
    let materials = Materials {
        questions: &Questions::shipped().into(),
        lessons: &Lessons::shipped().into(),
        lab_texts: Some(&lab_texts),
    };
    let mut job = SlideJob::start(step, "Its name", materials, Extent::Whole);
    loop {
        match job.advance() {
            Ok(pages) => return pages,
            Err(unfinished) => job = unfinished,
        }
    }
}

fn deck(lecture: &Lecture) -> Deck {
    Deck::of_lecture(lecture, lecture.steps.iter().map(draw).collect())
}

fn own(link: &str) -> LectureStep {
    LectureStep::new(LectureItem::SharedLink { title: "Own".to_owned(), link: link.to_owned() }, 0)
}

#[test]
fn every_shipped_lecture_becomes_numbered_pages_with_nothing_missing() {
    for lecture in Lecture::read_all(crate::lesson::lecture::LECTURES) {
        let deck = deck(&lecture);
        assert_eq!(deck.remarks, [""; 0], "{}", lecture.title);
        let count = deck.pages.len();
        assert!(count >= lecture.steps.len() + 2, "{}", lecture.title);
        assert!(
            words(&deck.pages[0]).contains(&lecture.ask) && words(&deck.pages[count - 1]).contains(&lecture.remember)
        );
        for (page, number) in deck.pages.iter().zip(1..) {
            assert!(words(page).ends_with(&format!("{number} / {count}")));
            assert!(texts(page).iter().all(|text| text.text != "More"), "{}, page {number}", lecture.title);
            let mut sizes: Vec<f32> = texts(page).iter().map(|text| text.face.size).collect();
            sizes.sort_by(f32::total_cmp);
            assert!(sizes[sizes.len() / 2] >= 18.0, "{}, page {number}: {sizes:?}", lecture.title);
        }
    }
}

#[test]
fn a_question_has_a_page_with_its_choices_and_then_one_with_the_answer() {
    let item = LectureItem::Question("two-phase-commit/both-voted-yes/1".to_owned());
    let pages = draw(&LectureStep { title: "In doubt".to_owned(), ..LectureStep::new(item, 0) }).pages;
    let is_tick =
        |item: &&DrawItem| matches!(item, DrawItem::Glyph(it) if it.kind == GlyphKind::IconTick && it.size > 40.0);
    assert_eq!(pages.iter().map(|page| page.list.items.iter().filter(is_tick).count()).collect::<Vec<_>>(), [0, 1]);
    assert_eq!(pages[0].headline, "What can B do now?");
    assert!(texts(&pages[0]).iter().all(|text| text.text != "a"), "the choices have shapes instead of letters");
    let session = Session::landing();
    let question = session.view.questions.of_scenario("two-phase-commit", "both-voted-yes").next().unwrap();
    for page in &pages {
        assert!(words(page).starts_with("In doubt") && !words(page).contains("you answered"));
        assert!(question.answers.iter().all(|answer| words(page).contains(&answer.text)), "{}", words(page));
    }
}

#[test]
fn an_experiment_goes_from_its_question_to_its_ending() {
    let raft = catalog::find("raft").unwrap();
    let section = Shown::shipped(raft, (raft.scenarios)().remove(0)).playground_section();
    let id = &section.experiments[0].scenario;
    let scenario = &catalog::listing::listed_scenario("raft", id).unwrap().declared;
    let slide = draw(&own(&format!("#experiment=raft/{id}")));
    assert_eq!(slide.remark, None);
    assert!(slide.pages.len() > 2);
    assert!(words(&slide.pages[0]).contains(&section.question));
    assert!(scenario.situation.starts_with(&slide.pages[0].headline));
    assert_eq!(slide.pages[slide.pages.len() - 1].headline, scenario.ending);
}

#[test]
fn comparisons_and_labs_have_their_own_words() {
    for builtin in crate::side_by_side::builtin::all() {
        let slide = draw(&own(&format!("?compare={}", builtin.id)));
        assert_eq!((slide.pages.len(), slide.remark), (1, None), "{}", builtin.id);
        assert_eq!(words(&slide.pages[0]).matches("Messages: ").count(), 2, "{}", builtin.id);
        assert!(texts(&slide.pages[0]).iter().all(|text| text.text != "More"), "{}", builtin.id);
    }
    let lab = draw(&own("#lab=partition")).pages;
    assert!(words(&lab[0]).contains("What a partition costs") && words(&lab[0]).contains("The value 0"));
    assert_ne!(lab[0].headline, lab[1].headline);
}

#[test]
fn every_part_of_a_lesson_is_drawn_and_its_blanks_are_filled_in_on_the_next_page() {
    let session = Session::blank();
    let mut with_blanks = 0;
    for id in ["clocks", "raft", "snapshots", "byzantine"] {
        for step in Lecture::of_lesson(session.workspace.learning.lessons().get(id).unwrap()).steps {
            let slide = draw(&step);
            assert_eq!(slide.remark, None, "{:?}", step.show);
            let has_blanks: Vec<bool> = slide.pages.iter().map(|page| words(page).contains("____")).collect();
            with_blanks += usize::from(has_blanks[0]);
            assert!(!has_blanks[has_blanks.len() - 1], "{:?}", step.show);
        }
    }
    assert!(with_blanks >= 6, "{with_blanks}");
}

#[test]
fn the_page_with_a_scenarios_question_shows_nothing_of_what_comes_next() {
    let excerpt = |to| LectureItem::Run(RunExcerpt { of: "raft/two-crowns".to_owned(), from: 0, to });
    let shapes = |to| {
        let pages = draw(&LectureStep { ask: "Who wins?".to_owned(), ..LectureStep::new(excerpt(to), 0) }).pages;
        assert_eq!(pages[0].headline, "Who wins?");
        pages[0].list.items.iter().filter(|item| matches!(item, DrawItem::Glyph(_))).count()
    };
    assert_eq!(shapes(None), shapes(Some(0)));
}

#[test]
fn a_slide_that_cannot_be_drawn_gets_a_page_and_a_remark() {
    let links =
        ["?compare=missing", "?charts=time#run=é", "#s=AAAA", "#lab=none", "#experiment=raft/none", "#experiment=x/y"];
    let mut steps: Vec<LectureStep> = links.map(own).into();
    let items = [LectureItem::Question("raft/none/1".to_owned()), LectureItem::Lesson("none/1".to_owned())];
    steps.extend(items.map(|item| LectureStep::new(item, 0)));
    let deck = deck(&Lecture { title: "Broken".to_owned(), steps, ..Lecture::default() });
    assert_eq!((deck.pages.len(), deck.remarks.len()), (9, 8), "{:?}", deck.remarks);
    for (page, remark) in deck.pages[1..].iter().zip(&deck.remarks) {
        assert!(words(page).starts_with("Its name This slide couldn't be drawn."), "{remark}");
    }
    assert!(deck.remarks[4].starts_with("Slide 5 (page 6)") && deck.remarks[4].contains("raft/none"));
}

#[test]
fn bold_text_loses_its_asterisks_and_stays_in_its_line() {
    let drawn = texts(&TextSlide { lead: "", title: "", body: "- If **R + W > N**, reads are fresh" }.page());
    assert_eq!(drawn.iter().map(|it| it.text.as_str()).collect::<Vec<_>>(), ["If ", "R + W > N", ", reads are fresh"]);
    assert!(drawn[0].face == drawn[2].face && drawn[0].face != drawn[1].face);
    for pair in drawn.windows(2) {
        let end = pair[0].at + pt(FontTable.width(&pair[0].text, pair[0].face), 0.0);
        assert!(end.distance(pair[1].at) < 0.1);
    }
}

#[test]
fn long_text_shrinks_and_stays_on_the_page() {
    let short = TextSlide { lead: "", title: "Agenda", body: "Today:\n\n- Terms\n  - Votes" };
    assert_eq!(short.body_lines().iter().map(|line| line.depth).collect::<Vec<_>>(), [0, 1, 2]);
    assert_eq!(short.sizes().body, 40.0);
    for text in ["word ".repeat(200), "W".repeat(1_000), "- a\n".repeat(250)] {
        let slide = TextSlide { lead: "", title: &text, body: &text };
        assert!(slide.sizes().body < 40.0);
        let drawn = texts(&slide.page());
        let letters = |text: &str| text.chars().filter(char::is_ascii_alphabetic).count();
        assert_eq!(drawn.iter().map(|it| letters(&it.text)).sum::<usize>(), 2 * letters(&text));
        for Text { text, at, face, .. } in drawn {
            assert!(at.x + FontTable.width(&text, face) < PAGE_SIZE.0 && (0.0..PAGE_SIZE.1).contains(&at.y), "{text}");
        }
    }
}

#[test]
fn the_file_has_every_page_and_missing_characters_are_reported() {
    let steps = vec![LectureStep::new(LectureItem::of_text("Łódź, φ, and Ж", "共识"), 0)];
    let deck = deck(&Lecture { title: "Größe (1)".to_owned(), steps, ..Lecture::default() });
    assert_eq!(deck.remarks.len(), 1);
    assert!(deck.remarks[0].starts_with("Page 2: ") && deck.remarks[0].ends_with("共 识"), "{:?}", deck.remarks);

    // The table at the end gives the position of each object.
    let file = deck.pdf(&Colours::of(Theme::Projector));
    let text = String::from_utf8_lossy(&file);
    assert_eq!(text.matches("/MediaBox [0 0 960 540]").count(), 2);
    assert!(text.contains("/Count 2") && text.contains(&format!("<{:04X}>", u32::from('Ж'))));
    let table = text.rsplit_once("65535 f \n").unwrap().1.lines().take_while(|line| *line != "trailer");
    for (entry, number) in table.zip(1..) {
        assert!(file[entry[..10].parse().unwrap()..].starts_with(format!("{number} 0 obj").as_bytes()));
    }
}

#[test]
fn mathematical_symbols_and_accents_are_not_missing() {
    let slides = [
        ("Quorums", "∀p ∈ Q, A ∩ B ≠ ∅, ⌈n/2⌉, x₁"),
        ("Nguyễn Thị Phương, Lǚ, and Jose\u{301}", "- □(req ⇒ ◇ack) ∧ **∃v ∉ {⊥, ⊤}**\n- ∑ᵢ wᵢ ≡ 2ⁿ ⇔ a ≺ b"),
    ];
    let steps = slides.map(|(title, body)| LectureStep::new(LectureItem::of_text(title, body), 0)).into();
    let deck = deck(&Lecture { title: "Notation".to_owned(), steps, ..Lecture::default() });
    assert!(deck.remarks.is_empty(), "{:?}", deck.remarks);
}

#[test]
fn every_key_event_has_a_page_and_the_table_stays_in_place() {
    for entry in catalog::loaded().iter().step_by(7) {
        let mut shown = Shown::shipped(entry, (entry.scenarios)().remove(0));
        shown.view.wants_narration = true;
        let pages = Deck::of_run(&shown).pages;
        let stops = crate::player::run_page::footer::stops::story_milestones(&shown);
        assert_eq!(pages.len(), stops.iter().filter(|stop| **stop > 0).count(), "{}", entry.card.id);
        let places = |page: &Page| -> Vec<_> {
            texts(page).iter().filter(|it| it.text == "now").map(|it| (it.at.x as i32, it.at.y as i32)).collect()
        };
        let now: Set<_> = pages.iter().map(places).collect();
        assert_eq!(now.len(), 1, "{}: {now:?}", entry.card.id);
    }
}

fn question_pages(path: &str) -> Vec<String> {
    draw(&LectureStep::new(LectureItem::Question(path.to_owned()), 0)).pages.iter().map(words).collect()
}

#[test]
fn a_question_in_a_lecture_is_not_numbered_among_those_of_its_scenario() {
    for path in ["two-phase-commit/both-voted-yes/1", "two-phase-commit/both-voted-yes/2"] {
        let page = &question_pages(path)[0];
        assert!(page.contains("· Question") && !page.contains("Question 1") && !page.contains("Question 2"), "{page}");
    }
}

#[test]
fn an_answer_that_is_a_statistic_is_shown_with_the_whole_run() {
    for (path, evidence) in [
        ("retry-amplification/three-layers/1", "calls received 27"),
        ("single-queue/near-capacity/1", "Response time"),
        ("retry-storm/storm/1", "Goodput per second"),
        ("cascading-failure/cascade/1", "Goodput per second"),
    ] {
        let pages = question_pages(path);
        assert!(pages.len() == 2 && !pages[0].contains(evidence) && pages[1].contains(evidence), "{pages:#?}");
    }
}

#[test]
fn a_link_to_a_problem_or_to_the_lab_about_a_run_has_its_own_pages() {
    let problem = draw(&own("#practice=bully/1/5"));
    assert_eq!((problem.pages.len(), problem.remark), (2, None));
    let lab = draw(&own(crate::lab::TOO_LATE_LINK));
    assert!(lab.pages.len() > 2 && lab.remark.is_some_and(|remark| remark.contains("not the curve")));
}

#[test]
fn a_slide_whose_questions_are_missing_says_so() {
    let materials = Materials { questions: &Default::default(), lessons: &Default::default(), lab_texts: None };
    let path = "raft/cold-start/1".to_owned();
    for item in
        [LectureItem::Question(path.clone()), LectureItem::QuestionTurn(path), LectureItem::Lesson("raft".into())]
    {
        let job = SlideJob::start(&LectureStep::new(item, 0), "Its name", materials, Extent::Whole);
        let remark = job.advance().ok().unwrap().remark.unwrap();
        assert!(remark.contains("couldn't be loaded"), "{remark}");
    }
}
