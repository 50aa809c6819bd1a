//! The checksum of PNG chunks and gzip files.

pub fn crc32(bytes: &[u8]) -> u32 {
    let of_byte =
        |byte: u32| (0..8).fold(byte, |sum, _| if sum & 1 == 1 { (sum >> 1) ^ 0xEDB8_8320 } else { sum >> 1 });
    let table: Vec<u32> = (0..256).map(of_byte).collect();
    !bytes.iter().fold(!0, |sum: u32, byte| table[usize::from(sum as u8 ^ byte)] ^ (sum >> 8))
}
