//! Saved solutions of programming assignments.

use crate::assignment::{BUILT_IN, StageFailure, StageOutcome};
use crate::session::Session;
use crate::session::message::{AssignmentMessage, StageNews};

#[test]
fn adapting_an_assignment_never_takes_over_the_link_to_a_solution() {
    let open = |session: &Session| {
        let desk = session.workspace.assignments.open.as_ref().unwrap();
        (desk.address.clone(), desk.solution.clone())
    };
    for text in [format!("# Week 3\n{}", BUILT_IN[0].source), BUILT_IN[0].source.to_owned()] {
        let (mut session, mut solved) = (Session::blank(), Vec::new());
        session.handle(AssignmentMessage::Open(text).into());
        for attempt in 0..3 {
            session.handle(AssignmentMessage::SetProgram(format!("# Attempt {attempt}")).into());
            solved.push(open(&session));
            session.handle(AssignmentMessage::Open(solved[0].0.clone()).into());
            session.handle(AssignmentMessage::Adapt.into());
            assert!(open(&session).1.is_author);
        }
        for (link, solution) in solved {
            session.handle(AssignmentMessage::Open(link).into());
            assert_eq!(open(&session).1.program, solution.program);
        }
    }
}

/// A student who works on an assignment with four stages.
struct Student(Session);

impl Student {
    fn new() -> Student {
        let mut session = Session::blank();
        session.handle(AssignmentMessage::Open("#assignment=reliable-broadcast".to_owned()).into());
        Student(session)
    }

    fn program(&self) -> &str {
        &self.0.workspace.assignments.open.as_ref().unwrap().solution.program
    }

    /// Writes the starter with this comment, and returns the program.
    fn write(&mut self, comment: usize) -> String {
        let starter = &self.0.workspace.assignments.open.as_ref().unwrap().assignment.as_ref().unwrap().starter;
        let program = format!("{starter}# Attempt {comment}\n");
        self.0.handle(AssignmentMessage::SetProgram(program.clone()).into());
        program
    }

    /// Starts a check, in which each stage ends with the given news.
    fn check(&mut self, news: impl Fn(usize) -> StageNews) {
        self.0.handle(AssignmentMessage::Check.into());
        for task in self.0.workspace.assignments.tasks().collect::<Vec<_>>() {
            let news = news(task.stage);
            self.0.handle(AssignmentMessage::News(Box::new((task, news))).into());
        }
    }

    fn pass(&mut self, count: usize) {
        self.check(|stage| {
            let failure = (stage >= count).then(StageFailure::default);
            StageNews::Done(Box::new(StageOutcome { failure, ..StageOutcome::default() }))
        });
    }

    fn listed_status(&self) -> String {
        let listed = self.0.workspace.assignments.listed();
        listed.iter().find(|it| it.source.key() == "reliable-broadcast").unwrap().status.clone()
    }
}

#[test]
fn no_order_of_results_loses_the_best_one_or_the_latest_program() {
    for number in 0..5_usize.pow(3) {
        let results = [number % 5, number / 5 % 5, number / 25];
        let mut student = Student::new();
        let mut programs = Vec::new();
        for (attempt, passed) in results.into_iter().enumerate() {
            programs.push(student.write(attempt));
            student.pass(passed);
        }
        let latest = student.write(results.len());
        let best = results.into_iter().max().unwrap();
        if best == 0 {
            assert_eq!(student.listed_status(), "started");
            continue;
        }
        assert_eq!(student.listed_status(), format!("{best} of 4 stages passed by an earlier version"));

        student.0.handle(AssignmentMessage::RestoreBest.into());
        let restored = programs.iter().position(|program| program == student.program()).unwrap();
        assert_eq!(results[restored], best, "{results:?}");
        assert_eq!(student.listed_status(), format!("{best} of 4 stages passed"));

        // Going on from there loses neither of the two.
        student.write(results.len() + 1);
        let saved = student.0.workspace.assignments.saved.items();
        assert!(saved.iter().any(|it| it.program == latest), "{results:?}");
        assert!(saved.iter().any(|it| it.score == Some((best as u32, 4))), "{results:?}");
    }
}

#[test]
fn attempts_that_are_no_better_do_not_pile_up() {
    let mut student = Student::new();
    for attempt in 0..10 {
        student.write(attempt);
        student.pass(2);
    }
    assert_eq!(student.0.workspace.assignments.saved.items().len(), 2);
}

#[test]
fn a_check_that_the_browser_ends_leaves_the_earlier_result() {
    let mut student = Student::new();
    student.write(0);
    student.pass(4);
    student.check(|_| StageNews::Interrupted);
    assert_eq!(student.listed_status(), "4 of 4 stages passed");
}
