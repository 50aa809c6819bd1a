//! The command's allocator, for the test programs too. With the system's, they spend an eighth of their time allocating.

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
