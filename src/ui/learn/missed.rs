//! The tables above the grades that show which questions and stages the class missed.

use yew::prelude::*;

use crate::lesson::missed::{ClassSummary, PartSummary, WorkSummary};

pub fn class_summary(summary: &ClassSummary) -> Html {
    if summary.works.is_empty() {
        return html! {};
    }
    html! {
        <>
            <section class="missed" aria-label="What the class missed">
                { for summary.works.iter().map(work_table) }
                if !summary.notes.is_empty() { <p>{ summary.notes.join(" ") }</p> }
            </section>
            <h2>{ "Students" }</h2>
        </>
    }
}

fn work_table(work: &WorkSummary) -> Html {
    let slip_heading = work.slip_heading();
    let row = |(number, part): (usize, &PartSummary)| {
        html! {
            <tr class={classes!(part.is_most_missed.then_some("is-most-missed"))}>
                <th scope="row">
                    { format!("{number}. {} ", part.title) }
                    if part.is_most_missed { <strong>{ "Most missed" }</strong> }
                    if !part.situation.is_empty() { <small>{ part.situation.clone() }</small> }
                </th>
                for (count, heading) in part.counts(work).into_iter().zip(work.count_headings()) {
                    <td class={classes!("missed-count", (count == 0).then_some("is-zero"))}>
                        <span aria-hidden="true">{ *heading }</span>{ count.to_string() }{ bar(count, work.students) }
                    </td>
                }
                if let Some(heading) = slip_heading {
                    <td class="missed-slip">
                        if !part.common_slip.is_empty() { <span aria-hidden="true">{ format!("{heading}:") }</span>{ part.common_slip.clone() } }
                    </td>
                }
            </tr>
        }
    };
    html! {
        <>
            <h2>{ format!("What the class missed: {}", work.title) }</h2>
            <p>{ work.notes.join(" ") }</p>
            <table>
                <thead><tr>
                    <th scope="col">{ work.part_heading() }</th>
                    for heading in work.count_headings() { <th scope="col">{ *heading }</th> }
                    if let Some(heading) = slip_heading { <th scope="col">{ heading }</th> }
                </tr></thead>
                <tbody>{ for (1..).zip(&work.parts).map(row) }</tbody>
            </table>
        </>
    }
}

/// The share of the class that a count stands for.
fn bar(count: usize, students: usize) -> Html {
    let width = format!("{}%", (100 * count).div_ceil(students));
    html! { <svg aria-hidden="true"><rect {width} height="100%" /></svg> }
}
