//! A film as a WebM file: encoded pictures, each with its time (RFC 9559; the subset at
//! webmproject.org/docs/container).

/// Encoded picture.
pub struct Frame {
    /// Milliseconds since the beginning.
    pub at: u32,
    /// Whether this is a keyframe, which can be decoded without the frames before it.
    pub key: bool,
    pub data: Vec<u8>,
}

/// Longest span of a cluster, ms. A frame's time is stored relative to its cluster, in 16 bits with a sign.
const MAX_CLUSTER_MS: u32 = 30_000;

/// WebM file of a VP8 film of this size in pixels. `frames` are in the order of their times, and the first is a
/// keyframe.
pub fn webm((width, height): (u32, u32), duration_ms: u32, frames: &[Frame]) -> Vec<u8> {
    let ebml_header = [
        uint_element(&[0x42, 0x86], 1),
        uint_element(&[0x42, 0xF7], 1),
        uint_element(&[0x42, 0xF2], 4),
        uint_element(&[0x42, 0xF3], 8),
        element(&[0x42, 0x82], b"webm"),
        uint_element(&[0x42, 0x87], 4),
        uint_element(&[0x42, 0x85], 2),
    ];
    let segment_info = [
        // Times are in milliseconds.
        uint_element(&[0x2A, 0xD7, 0xB1], 1_000_000),
        element(&[0x44, 0x89], &f64::from(duration_ms).to_be_bytes()),
        element(&[0x4D, 0x80], b"Orrery"),
        element(&[0x57, 0x41], b"Orrery"),
    ];
    let video_size = [uint_element(&[0xB0], width), uint_element(&[0xBA], height)];
    let track = [
        uint_element(&[0xD7], 1),
        uint_element(&[0x73, 0xC5], 1),
        uint_element(&[0x83], 1),
        element(&[0x86], b"V_VP8"),
        element(&[0xE0], &video_size.concat()),
    ];
    let mut segment = element(&[0x15, 0x49, 0xA9, 0x66], &segment_info.concat());
    segment.extend(element(&[0x16, 0x54, 0xAE, 0x6B], &element(&[0xAE], &track.concat())));
    let mut rest = frames;
    while let Some(first) = rest.first() {
        let starts_new_cluster = |frame: &Frame| frame.key || frame.at - first.at > MAX_CLUSTER_MS;
        let frame_count = 1 + rest[1..].iter().position(starts_new_cluster).unwrap_or(rest.len() - 1);
        let (in_cluster, later) = rest.split_at(frame_count);
        let mut cluster = uint_element(&[0xE7], first.at);
        for frame in in_cluster {
            let [high, low] = ((frame.at - first.at) as u16).to_be_bytes();
            let flags = if frame.key { 0x80 } else { 0 };
            cluster.extend(element(&[0xA3], &[&[0x81, high, low, flags], frame.data.as_slice()].concat()));
        }
        segment.extend(element(&[0x1F, 0x43, 0xB6, 0x75], &cluster));
        rest = later;
    }
    [element(&[0x1A, 0x45, 0xDF, 0xA3], &ebml_header.concat()), element(&[0x18, 0x53, 0x80, 0x67], &segment)].concat()
}

/// EBML element: its id, its length in eight bytes, and its content.
fn element(id: &[u8], content: &[u8]) -> Vec<u8> {
    let length = (content.len() as u64 | 1 << 56).to_be_bytes();
    [id, length.as_slice(), content].concat()
}

fn uint_element(id: &[u8], number: u32) -> Vec<u8> {
    element(id, &number.to_be_bytes())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Splits bytes into EBML elements, each an id and its content.
    fn read_elements(mut bytes: &[u8]) -> Vec<(u32, &[u8])> {
        let mut elements = Vec::new();
        while let Some(first) = bytes.first() {
            let (id, rest) = bytes.split_at(first.leading_zeros() as usize + 1);
            let (length, rest) = rest.split_at(8);
            let length = u64::from_be_bytes(length.try_into().expect("eight")) & !(1 << 56);
            let (content, rest) = rest.split_at(length as usize);
            elements.push((id.iter().fold(0, |id, byte| id << 8 | u32::from(*byte)), content));
            bytes = rest;
        }
        elements
    }

    #[test]
    fn every_picture_keeps_its_time_and_the_film_its_length() {
        let frames: Vec<Frame> =
            (0..3_000).map(|n| Frame { at: n * 33, key: n % 2_000 == 0, data: vec![n as u8; 3] }).collect();
        let file = webm((640, 361), 99_000, &frames);
        let [(0x1A45_DFA3, _), (0x1853_8067, segment)] = read_elements(&file)[..] else {
            panic!("a head and a segment")
        };
        let parts = read_elements(segment);
        let duration = read_elements(parts[0].1).into_iter().find(|(id, _)| *id == 0x4489).expect("a length").1;
        assert_eq!(f64::from_be_bytes(duration.try_into().expect("eight")), 99_000.0);
        let mut times = Vec::new();
        for (id, cluster) in &parts[2..] {
            assert_eq!(*id, 0x1F43_B675);
            let blocks = read_elements(cluster);
            let cluster_start = u32::from_be_bytes(blocks[0].1.try_into().expect("four"));
            for (_, block) in &blocks[1..] {
                times.push((
                    cluster_start + u32::from(u16::from_be_bytes([block[1], block[2]])),
                    block[3] == 0x80,
                    block[4],
                ));
            }
        }
        assert_eq!(times, frames.iter().map(|frame| (frame.at, frame.key, frame.data[0])).collect::<Vec<_>>());
    }
}
