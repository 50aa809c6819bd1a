//! Opens an address of the app without a browser, with the readers that the page uses, to find out whether it works.

use crate::session::address::{open_message, part_message};
use crate::session::route::Route;
use crate::session::{Input, OpenMessage, PlayMessage, RunMessage, Session};
use crate::{charts, side_by_side};

/// The parameters of the query that only change how the page presents what it has opened.
const PRESENTATION: [&str; 3] = ["view", "picture", "section"];

/// Opens an address such as `?charts=time#run=…` in this session. The error is what the page would say.
pub fn check_link(session: &mut Session, address: &str) -> Result<(), String> {
    let (query, fragment) = address.split_at(address.find('#').unwrap_or(address.len()));
    if let Some(route) = Route::read(query).filter(|_| fragment.is_empty()) {
        // Only a known algorithm has pages.
        let load = route.algorithm.map(|algorithm| RunMessage::Load { algorithm, scenario: None });
        return load.map_or(Ok(()), |load| deliver(session, load.into()));
    }
    let (mut part, mut algorithm) = (None, None);
    for parameter in query.trim_start_matches('?').split('&').filter(|parameter| !parameter.is_empty()) {
        match parameter.split_once('=').unwrap_or((parameter, "")) {
            ("charts", view) => {
                let opened = charts::link::read(view, fragment).and_then(charts::viewer::Viewer::new);
                return opened.map(drop).map_err(|error| error.to_string());
            }
            ("compare", id) => {
                return side_by_side::viewer::Viewer::open(id, fragment).map(drop).map_err(|error| error.to_string());
            }
            ("algorithm", id) => algorithm = Some(id.to_owned()),
            ("page", "playground") => {
                session.handle(Input::Play(PlayMessage::Open(algorithm)));
                return refusal(session);
            }
            ("open", name) => part = Some(name),
            (name, _) if PRESENTATION.contains(&name) => {}
            (name, _) => return Err(format!("unknown parameter “{name}”")),
        }
    }
    if let Some(algorithm) = algorithm {
        deliver(session, RunMessage::Load { algorithm, scenario: None }.into())?;
    }
    if !fragment.is_empty() {
        deliver(session, open_message(fragment.to_owned()))?;
    }
    match part {
        Some(name) => deliver(session, part_message(name)?),
        None => Ok(()),
    }
}

fn deliver(session: &mut Session, message: Input) -> Result<(), String> {
    session.feedback.notice = None;
    session.handle(message);
    while session.run.opening.is_some() {
        session.handle(RunMessage::Opening(OpenMessage::Go(0)));
    }
    refusal(session)
}

fn refusal(session: &mut Session) -> Result<(), String> {
    session.feedback.notice.take().filter(|notice| notice.bad).map_or(Ok(()), |notice| Err(notice.text))
}
