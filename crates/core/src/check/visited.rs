//! Visited states: their fingerprints, and the state from which each was first reached.

/// Number of entries that are allocated together. Growing never copies them, so memory is never held twice.
const CHUNK_LEN: usize = 1 << 16;

/// Set of visited states, numbered in the order of finding. It takes at most 28 bytes a state: 12 for fingerprint and
/// parent, and a table entry of 8 in a table that is half to three quarters full.
pub struct VisitedStates {
    /// Hash table. An entry's upper 32 bits are the fingerprint's lower half, its lower 32 bits the state's id plus
    /// one; 0 is a free slot.
    table: Vec<u64>,
    fingerprints: Vec<Box<[u64]>>,
    parents: Vec<Box<[u32]>>,
    len: u32,
}

/// Parent of an initial state.
pub const NO_PARENT: u32 = u32::MAX;

impl Default for VisitedStates {
    fn default() -> Self {
        VisitedStates { table: vec![0; 1 << 10], fingerprints: Vec::new(), parents: Vec::new(), len: 0 }
    }
}

impl VisitedStates {
    /// Adds a state that was reached from `parent`. Returns its new id, or as an error the id of the known state with
    /// the same fingerprint.
    pub fn insert(&mut self, fingerprint: u64, parent: u32) -> Result<u32, u32> {
        let free_slot = match self.find(fingerprint) {
            Ok(state_id) => return Err(state_id),
            Err(free_slot) => free_slot,
        };
        let state_id = self.len;
        if state_id.is_multiple_of(CHUNK_LEN as u32) {
            self.fingerprints.push(vec![0; CHUNK_LEN].into_boxed_slice());
            self.parents.push(vec![0; CHUNK_LEN].into_boxed_slice());
        }
        self.fingerprints[state_id as usize / CHUNK_LEN][state_id as usize % CHUNK_LEN] = fingerprint;
        self.set_parent(state_id, parent);
        self.len += 1;
        self.table[free_slot] = table_entry(fingerprint, state_id);
        if self.len as usize * 4 > self.table.len() * 3 {
            self.grow();
        }
        Ok(state_id)
    }

    pub fn len(&self) -> u32 {
        self.len
    }

    pub fn fingerprint(&self, state_id: u32) -> u64 {
        self.fingerprints[state_id as usize / CHUNK_LEN][state_id as usize % CHUNK_LEN]
    }

    /// State from which this one was first reached; [`NO_PARENT`] for an initial state.
    pub fn parent(&self, state_id: u32) -> u32 {
        self.parents[state_id as usize / CHUNK_LEN][state_id as usize % CHUNK_LEN]
    }

    pub fn set_parent(&mut self, state_id: u32, parent: u32) {
        self.parents[state_id as usize / CHUNK_LEN][state_id as usize % CHUNK_LEN] = parent;
    }

    /// Ids of the states on the path to this one, an initial state first.
    pub fn path_to(&self, mut state_id: u32) -> Vec<u32> {
        let mut path = vec![state_id];
        while self.parent(state_id) != NO_PARENT {
            state_id = self.parent(state_id);
            path.push(state_id);
        }
        path.reverse();
        path
    }

    /// Memory in use, in bytes.
    pub fn memory_bytes(&self) -> usize {
        self.table.len() * 8 + self.fingerprints.len() * CHUNK_LEN * 12
    }

    /// Id of the state with this fingerprint, or as an error the free slot where it belongs.
    fn find(&self, fingerprint: u64) -> Result<u32, usize> {
        let mut slot = self.home_slot(fingerprint);
        loop {
            match self.table[slot] {
                0 => return Err(slot),
                entry if entry >> 32 == fingerprint & 0xFFFF_FFFF => {
                    let state_id = entry as u32 - 1;
                    if self.fingerprint(state_id) == fingerprint {
                        return Ok(state_id);
                    }
                }
                _ => {}
            }
            slot += 1;
            if slot == self.table.len() {
                slot = 0;
            }
        }
    }

    /// Slot at which probing for a fingerprint begins. It is scaled from the upper 32 bits, so the table may have any
    /// length.
    fn home_slot(&self, fingerprint: u64) -> usize {
        (((fingerprint >> 32) * self.table.len() as u64) >> 32) as usize
    }

    /// Grows the table by a factor of 1.5; doubling would waste more memory.
    fn grow(&mut self) {
        let new_len = self.table.len() / 2 * 3;
        self.table = Vec::new();
        self.table = vec![0; new_len];
        for state_id in 0..self.len {
            let fingerprint = self.fingerprint(state_id);
            let mut slot = self.home_slot(fingerprint);
            while self.table[slot] != 0 {
                slot = if slot + 1 == self.table.len() { 0 } else { slot + 1 };
            }
            self.table[slot] = table_entry(fingerprint, state_id);
        }
    }
}

fn table_entry(fingerprint: u64, state_id: u32) -> u64 {
    fingerprint << 32 | u64::from(state_id + 1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::digest_of;

    #[test]
    fn every_state_is_found_again_with_its_path() {
        let mut visited = VisitedStates::default();
        for n in 0..200_000u32 {
            assert_eq!(visited.insert(digest_of(&n), n.checked_sub(1).unwrap_or(NO_PARENT)), Ok(n));
        }
        for n in 0..200_000u32 {
            assert_eq!(visited.insert(digest_of(&n), 7), Err(n));
        }
        assert_eq!(visited.path_to(99).len(), 100);
        assert!(visited.memory_bytes() <= 32 * 200_000, "{} bytes", visited.memory_bytes());
    }

    /// Fingerprints that share one half are different.
    #[test]
    fn fingerprints_that_share_a_half_are_told_apart() {
        let mut visited = VisitedStates::default();
        let fingerprints = [5, 1 << 32 | 5, 5 << 32, 5 << 32 | 5, u64::MAX, u64::MAX << 32];
        for (state_id, fingerprint) in (0..).zip(fingerprints) {
            assert_eq!(visited.insert(fingerprint, NO_PARENT), Ok(state_id));
        }
        assert!(
            (0..)
                .zip(fingerprints)
                .all(|(state_id, fingerprint)| visited.insert(fingerprint, NO_PARENT) == Err(state_id))
        );
    }
}
