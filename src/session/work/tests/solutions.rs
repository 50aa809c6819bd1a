//! Saved solutions of programming assignments.

use crate::assignment::BUILT_IN;
use crate::session::Session;
use crate::session::message::AssignmentMessage;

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
