//! How the pictures and the inspector show a process.

use super::*;

impl Appearance for RumorMongering {
    const TAKEAWAY: &'static str = "News told to random others spreads fast, but a few may never hear it.";
    const NEXT: &'static str = "plumtree";

    fn role(&self) -> Role {
        match self.known.values().any(|state| state.is_infective) {
            true => Role { name: "infective", style: RoleStyle::Informed },
            false if self.known.is_empty() => Role { name: "susceptible", style: RoleStyle::Plain },
            false => Role { name: "removed", style: RoleStyle::Retired },
        }
    }

    fn tell(step: &StepView<'_, Self>) -> Option<String> {
        super::words::tell(step)
    }

    fn group_role(&self) -> Role {
        match self.known.is_empty() {
            true => Role { name: "without it", style: RoleStyle::Plain },
            false => Role { name: "with the rumour", style: RoleStyle::Informed },
        }
    }

    fn holdings(&self, _: &LocalEnv, _: &Self::Options) -> Option<Holdings> {
        Some(match self.known.values().next() {
            None => Holdings::default(),
            Some(state) if state.is_infective => Holdings::state("tells others"),
            Some(_) => Holdings::settled("is silent"),
        })
    }

    fn summary(&self, _: u16) -> ProcessSummary {
        let cell = |(&rumor, state): (&u32, &RumorState)| LogCell {
            text: state.item(rumor).to_string(),
            tint: rumor,
            settled: !state.is_infective,
        };
        ProcessSummary { cells: self.known.iter().map(cell).collect(), ..ProcessSummary::default() }
    }
}

impl Variables for RumorMongering {
    fn variables(&self) -> Vec<Variable> {
        let Self { known, quiet_rounds, is_timer_armed, round_offset: _, fixed_partners: partners } = self;
        let counts = known.iter().filter(|(_, state)| state.is_infective).map(|(_, state)| state.count.into());
        vec![
            Variable::durable("known", self.known_items().to_value()),
            Variable::volatile("infective", self.infective_items().collect::<Vec<Item>>().to_value()),
            Variable::volatile("cnt", Value::List(counts.collect())),
            Variable::volatile("quiet rounds", *quiet_rounds),
            Variable::volatile("round timer", *is_timer_armed),
            Variable::volatile("fixed partners", Value::processes(partners)),
        ]
    }
}
