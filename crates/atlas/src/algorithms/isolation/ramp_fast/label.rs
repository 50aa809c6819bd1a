//! The labels that connect the lines of the pseudocode with the handlers and their narration.

pub const PREPARE: &str = "prepare";
pub const COMMIT: &str = "commit";
pub const GET_LATEST: &str = "get-latest";
pub const GET_EXACT: &str = "get-exact";
pub const PUT_ALL: &str = "put-all";
pub const PREPARED: &str = "prepared";
pub const COMMITTED: &str = "committed";
pub const GET_ALL: &str = "get-all";
pub const VERSION: &str = "version";
pub const REPAIR: &str = "repair";
pub const RETURN: &str = "return";
