//! Execution: strongly connected components of the dependency graph, dependencies first, and by sequence number inside
//! each.

use super::*;

impl EPaxos {
    /// Executes every command whose dependencies, direct or not, are all committed.
    pub(super) fn execute(&mut self, indications: &mut Vec<Indication>, ctx: &mut Ctx<'_>) {
        let options = ctx.options();
        while let Some(mut component) = self.next_component(options) {
            ctx.step(if component.len() > 1 { label::CYCLE } else { label::EXECUTE });
            while let Some((instance, command)) = self.first_to_execute(&component, options) {
                component.remove(&instance);
                self.executed.push(instance);
                self.record_mut(instance).executed = true;
                self.index_as_executed(instance);
                indications.push(Indication::Executed { instance, command });
            }
        }
    }

    /// Strongly connected component that depends on nothing but itself and executed commands.
    ///
    /// The smallest closure is one: a member that did not reach all others would have a smaller closure still.
    fn next_component(&self, options: &Options) -> Option<Set<Instance>> {
        let mut waiting = self.unexecuted().filter(|&instance| self.committed_proposal(instance).is_some());
        if options.execute_at_commit {
            return waiting.next().map(|instance| Set::from([instance]));
        }
        waiting.filter_map(|instance| self.dependency_closure(instance).ok()).min_by_key(Set::len)
    }

    /// Unexecuted instances that `start` reaches, itself included; or else one of them that is not committed.
    pub(super) fn dependency_closure(&self, start: Instance) -> Result<Set<Instance>, Instance> {
        let (mut reached, mut unvisited) = (Set::from([start]), vec![start]);
        while let Some(instance) = unvisited.pop() {
            // Every dependency of a committed command has a record, and usually only a few of those aren't executed.
            let proposal = self.committed_proposal(instance).ok_or(instance)?;
            for dependency in self.unexecuted() {
                if self.must_follow(proposal, dependency) && reached.insert(dependency) {
                    unvisited.push(dependency);
                }
            }
        }
        Ok(reached)
    }

    /// Whether the graph has an edge to `other`. An unlisted instance may turn out to conflict until it's committed.
    fn must_follow(&self, proposal: &Proposal, other: Instance) -> bool {
        let conflicts = |committed: &Proposal| committed.command.conflicts_with(proposal.command);
        let is_implied = other.number < proposal.implied_up_to(other.leader);
        proposal.deps.contains(&other) || is_implied && self.committed_proposal(other).is_none_or(conflicts)
    }

    /// Member of a component with the lowest sequence number; of several, the first by name.
    fn first_to_execute(&self, component: &Set<Instance>, options: &Options) -> Option<(Instance, Command)> {
        let members = component.iter().filter_map(|&instance| Some((instance, self.committed_proposal(instance)?)));
        let (instance, proposal) =
            members.min_by_key(|(_, proposal)| if options.cycle_by_name { 0 } else { proposal.seq })?;
        Some((instance, proposal.command))
    }
}
