//! A stopped process hashes its error, so saved runs depend on these digests. Never update them.

use super::support::Process;
use crate::model::digest_of;

/// Lines that fail at run time, each with the digest of its error.
const FAILING_LINES: &[(&str, u64)] = &[
    ("x = len(n)", 0xfae1_a455_5ecd_0191),
    ("x = sum([None])", 0xffa3_4d37_5912_e650),
    ("x = items[True]", 0x8263_2bd3_46b2_364c),
    ("x = items[me]", 0x8a8f_b9e0_c0ab_21ee),
    ("x = items[phase]", 0x8d79_f1cf_86fa_f927),
    ("x = items[{1}]", 0x9c52_c4e1_c4ca_a1df),
    ("x = items[{1: 2}]", 0x59dc_b0d1_8e1c_e138),
    ("x = items[items]", 0x5574_0edf_ba0e_5623),
    ("x = items[Pair(1, 2)]", 0xde9f_44ab_cc4c_62b1),
    ("x = n[0]", 0xf689_02d5_5cff_16ab),
    ("x = n[0:1]", 0x9126_c68f_4b90_db9a),
    ("x = n.keys()", 0x42d9_d64d_ba60_79e6),
    ("x = n.left", 0xa9f1_24c1_9bbe_5ad6),
    ("x = Pair(1, 2).only", 0xf3a1_4837_3f32_3f9e),
    ("x = 2 ** (0 - n)", 0x01b3_e2a6_01bd_212f),
    ("x = exponential(0 - n)", 0x1bfe_2201_12c5_d1f5),
    ("x = items + n", 0x04a3_ca26_5b59_3f4e),
    ("x = min(items)", 0xd553_73f4_b222_5cec),
    ("x = max(items)", 0x8fec_7e59_c568_6318),
    ("x = choose(items)", 0x943a_d714_93ec_1be7),
    ("x = items.pop()", 0x5035_7bf3_0ea4_d463),
    ("n.clear()", 0x78d8_57ca_e06d_a104),
    ("n.add(1)", 0xaf5e_b0ab_5e10_bd21),
    ("send PING to n", 0x4343_4276_04ea_bda9),
    ("send PING to [n]", 0xe8d0_ace6_2476_d84e),
    ("timer rest in items", 0x9634_ce6e_46dc_37ad),
    ("assert n == 2", 0x79bf_f2db_b5e2_b854),
    ("assert n == 2, \"n is {n}; why?\"", 0xfccf_4e12_ef7c_3182),
];

#[test]
fn the_digest_of_an_error_never_changes() {
    let mut changed = Vec::new();
    for &(line, expected) in FAILING_LINES {
        let text = format!(
            "language 2\nrecord Pair(left, right)\nrecord Single(only)\nstate:\n    phase: idle | held\n    n = 1\n    \
             items = []\non PING:\n    pass\non timer rest:\n    pass\non start:\n    {line}\n"
        );
        let problem = Process::start(&text).err().map(|error| error.problem);
        let digest = digest_of(&problem);
        if digest != expected {
            changed.push(format!("{line} has the digest {digest:#018x}: {problem:?}"));
        }
    }
    assert!(changed.is_empty(), "{}", changed.join("\n"));
}
