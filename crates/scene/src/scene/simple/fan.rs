//! Directions in which the messages of one event leave it: so far apart that a broadcast does not look like a chain.

use crate::model::Map;

/// Least angle between two messages of one event, in radians: 4° and a little.
const MIN_ANGLE: f32 = 0.075;
/// Rounds in which messages that leave too close to each other move apart.
const RELAXATION_ROUNDS: usize = 30;

/// Direction of one message, in radians.
#[derive(Clone, Copy, Debug)]
pub struct Departure {
    pub serial: u32,
    pub sent: u32,
    pub angle: f32,
    /// Whether it has arrived, so that its direction is given by two events.
    pub is_fixed: bool,
}

/// Rotation of each message in flight, in radians, by its serial. Those that are far enough from others have none.
pub fn fan_out(mut departures: Vec<Departure>) -> Map<u32, f32> {
    departures.sort_by(|a, b| {
        (a.sent, a.angle, a.serial).partial_cmp(&(b.sent, b.angle, b.serial)).unwrap_or(a.sent.cmp(&b.sent))
    });
    let mut rotations = Map::new();
    for siblings in departures.chunk_by(|a, b| a.sent == b.sent) {
        let mut adjusted = siblings.to_vec();
        for _ in 0..RELAXATION_ROUNDS {
            for next in 1..adjusted.len() {
                let missing_angle = MIN_ANGLE - (adjusted[next].angle - adjusted[next - 1].angle);
                let (previous_moves, next_moves) = (!adjusted[next - 1].is_fixed, !adjusted[next].is_fixed);
                if missing_angle <= 0.0 || !previous_moves && !next_moves {
                    continue;
                }
                let share = if previous_moves && next_moves { 0.5 } else { 1.0 };
                adjusted[next - 1].angle -= if previous_moves { share * missing_angle } else { 0.0 };
                adjusted[next].angle += if next_moves { share * missing_angle } else { 0.0 };
            }
        }
        for (was, is) in siblings.iter().zip(&adjusted).filter(|(was, is)| was.angle != is.angle) {
            rotations.insert(was.serial, is.angle - was.angle);
        }
    }
    rotations
}

#[cfg(test)]
mod tests {
    use super::*;

    fn departure(serial: u32, sent: u32, degrees: f32, is_fixed: bool) -> Departure {
        Departure { serial, sent, angle: degrees.to_radians(), is_fixed }
    }

    #[test]
    fn messages_of_one_event_leave_at_least_four_degrees_apart() {
        let departures = vec![
            departure(1, 7, 20.0, true),
            departure(2, 7, 20.5, false),
            departure(3, 7, 21.0, false),
            departure(4, 7, 60.0, false),
            // Of another event.
            departure(5, 8, 20.0, false),
        ];
        let rotations = fan_out(departures.clone());
        let mut after: Vec<f32> = departures[..4]
            .iter()
            .map(|one| (one.angle + rotations.get(&one.serial).copied().unwrap_or(0.0)).to_degrees())
            .collect();
        after.sort_by(f32::total_cmp);
        assert!(after.windows(2).all(|pair| pair[1] - pair[0] >= 4.0), "{after:?}");
        assert_eq!((rotations.get(&1), rotations.get(&4), rotations.get(&5)), (None, None, None));
    }
}
