//! Steps of rumour mongering in words, for somebody who watches a run.

use super::*;
use crate::algorithms::words::{join_with_and, names};

/// Sentence for a step; `None` where the generic sentence is enough.
pub fn tell(step: &StepView<'_, RumorMongering>) -> Option<String> {
    let me = step.me;
    Some(match &step.cause {
        StepCause::Timer { .. } => tell_round(step)?,
        StepCause::Message { from, message } => tell_message(step, *from, message)?,
        StepCause::Request(Request::Learn(rumor)) => {
            format!("{me} hears r{rumor} from its client: {me} keeps r{rumor}, and wants others to know it too.")
        }
        StepCause::Request(Request::Delete(rumor)) => match step.after.known.get(rumor) {
            Some(_) => format!("{me} deletes r{rumor}: from now on {me} spreads that r{rumor} is deleted."),
            None => format!("{me} deletes r{rumor} and keeps nothing: to {me}, r{rumor} would be new again."),
        },
        StepCause::Start | StepCause::Recovery => return None,
    })
}

/// “r1 and r2”; where they are many, “4 rumours”.
fn items_text(items: &[Item]) -> String {
    if items.len() > 3 {
        return format!("{} rumours", items.len());
    }
    join_with_and(&items.iter().map(Item::to_string).collect::<Vec<_>>())
}

/// Rumours that the process stops spreading in this step.
fn dropped_items(step: &StepView<'_, RumorMongering>) -> Vec<Item> {
    let known = &step.after.known;
    let dropped = step.indications().filter_map(|indication| match indication {
        Indication::LoseInterest(rumor) => Some(known.get(rumor)?.item(*rumor)),
        _ => None,
    });
    dropped.collect()
}

/// Sentence for the start of a round: the process evaluates the last one, pushes and pulls.
fn tell_round(step: &StepView<'_, RumorMongering>) -> Option<String> {
    let (me, before) = (step.me, step.before?);
    let (has_pushed, has_pulled) = (step.ran_line(label::PUSH), step.ran_line(label::PULL));
    let receivers: Set<ProcessId> = step.sent().map(|(to, _)| to).collect();
    let partner = match step.after.fixed_partners.is_empty() {
        true => format!("{}, chosen at random", names(&receivers)),
        false => format!("{}, as always", names(&receivers)),
    };
    let news = step.sent().find_map(|(_, message)| match message {
        Message::Push(items) => Some(items_text(items)),
        _ => None,
    });
    let (dropped, to) = (dropped_items(step), names(&receivers));
    let round_flags = |rumor: &u32| before.known.get(rumor).map(|state| *state.this_round);
    Some(match news {
        Some(news) if !dropped.is_empty() && !step.ran_line(label::REMOVE) => {
            format!("{me} tells {to} of {news}, and stops at once, whatever comes of it.")
        }
        Some(_) if step.ran_line(label::REMOVE) && step.ran_line(label::BLIND) => {
            format!("{me} tells {to} of {}, for the last time: {me} stops telling others.", items_text(&dropped))
        }
        _ if step.ran_line(label::REMOVE) => {
            let needed = dropped.iter().any(|item| round_flags(&item.rumor).is_some_and(|round| round.needed));
            let dropped = items_text(&dropped);
            match needed {
                true => format!("{me} has been asked for {dropped} often enough: {me} stops giving it out."),
                false => format!("All who asked {me} knew of {dropped} already: {me} stops giving it out."),
            }
        }
        Some(news) if has_pushed && has_pulled => {
            format!("The next round begins: {me} tells {partner}, of {news}, and asks for news.")
        }
        Some(news) if step.ran_line(label::BLIND) => {
            format!("The next round begins: {me} tells {partner}, of {news}. Nobody answers here.")
        }
        Some(news) => format!("The next round begins: {me} tells {partner}, of {news}."),
        None if has_pulled => format!("The next round begins: {me} asks {partner}, for news."),
        None => format!("{me} has nothing to tell any more."),
    })
}

fn tell_message(step: &StepView<'_, RumorMongering>, from: ProcessId, message: &Message) -> Option<String> {
    let (me, before) = (step.me, step.before?);
    let (Message::Push(items)
    | Message::Fresh(items)
    | Message::Stale(items)
    | Message::PullRequest(items)
    | Message::PullResponse(items)) = message;
    let item_names = items_text(items);
    match step.ignore_reason() {
        Some(reason::HEARD_BEFORE) => {
            return Some(format!("{me} knows of {item_names} already, but does not tell {from} so: nothing changes."));
        }
        Some(reason::LOST_INTEREST) => {
            return Some(format!(
                "{from} knew of {item_names} already, but {me} has stopped telling others: nothing changes."
            ));
        }
        Some(reason::NOTHING_NEW) => return Some(format!("{from} has nothing new for {me}.")),
        _ => {}
    }
    let sent_items_text = |items_of: fn(&Message) -> Option<&Vec<Item>>| {
        let items = step.sent().find_map(|(_, message)| items_of(message));
        items.map_or(String::new(), |items| items_text(items))
    };
    let new_items: Vec<Item> = items.iter().copied().filter(|item| before.is_news(*item)).collect();
    let deleted_rumor = new_items.iter().find(|item| item.dead).map(|item| item.rumor);
    Some(match message {
        Message::PullRequest(_) if step.ran_line(label::WAKE) => {
            format!("{from} asks {me} for news, but knows more than {me} itself: {me} goes on asking others.")
        }
        Message::PullRequest(_) => {
            let news = sent_items_text(|message| match message {
                Message::PullResponse(items) => Some(items),
                _ => None,
            });
            match news.is_empty() {
                true => format!("{from} asks {me} for news, but {me} has none for {from}."),
                false => format!("{from} asks {me} for news: {me} tells {from} of {news}."),
            }
        }
        Message::Fresh(_) if before.infective_items().any(|item| items.contains(&item)) => {
            format!("{from} did not know of {item_names} yet: {me} goes on telling others.")
        }
        Message::Fresh(_) => {
            format!("{from} did not know of {item_names} yet, but {me} has stopped telling others: nothing changes.")
        }
        Message::Stale(_) if step.ran_line(label::REMOVE) => {
            format!("{from} knew of {} already: {me} stops telling others.", items_text(&dropped_items(step)))
        }
        Message::Stale(_) => {
            format!("{from} knew of {item_names} already. {me} does not stop yet, and goes on telling others.")
        }
        Message::Push(_) | Message::PullResponse(_) => match deleted_rumor {
            _ if new_items.iter().any(|item| !item.dead) => {
                format!(
                    "{from} has news for {me}: {me} keeps {}, and from now on tells others too.",
                    items_text(&new_items)
                )
            }
            Some(rumor) if before.known.contains_key(&rumor) => {
                format!("{me} hears that r{rumor} is deleted: {me} deletes r{rumor} too, and spreads the news.")
            }
            Some(rumor) => {
                format!("{me} hears that r{rumor} is deleted: {me} will take no old copy, and spreads the news.")
            }
            None if step.ran_line(label::AGAIN) => {
                format!("{me} has only just heard of {item_names}: {me} still tells {from} that it was news.")
            }
            None => format!("{me} knew of {item_names} already: {me} tells {from} so."),
        },
    })
}
