//! The parameters that a run is about, such as N, R, and W, for its title line.

use crate::player::labels::labels;
use crate::player::shown::Shown;

/// An algorithm can list this name among its parameters to show the number of processes.
const PROCESS_COUNT: &str = "processes";

/// The parameters with their values, such as "N = 3, R = 2".
pub fn parameters_text(shown: &Shown) -> String {
    let spec = shown.recording().algorithm().view_spec();
    let of_scenario = shown.run.shipped.as_ref().and_then(|shipped| spec.scenario(shipped.id).parameters);
    let text = |&(name, symbol): &(&str, &str)| {
        let is_declared = shown.card().parameters.iter().any(|parameter| parameter.name == name);
        let value = match name {
            _ if is_declared => shown.parameter(name),
            PROCESS_COUNT => shown.recording().plan().processes.into(),
            _ => return None,
        };
        let is_time = labels(shown).any(|label| label.id == name && label.is_time());
        Some(format!("{symbol} = {value}{}", if is_time { " ms" } else { "" }))
    };
    of_scenario.unwrap_or(spec.parameters).iter().filter_map(text).collect::<Vec<_>>().join(", ")
}
