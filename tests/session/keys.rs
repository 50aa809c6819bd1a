//! Keys and the list of commands are two ways to the same messages.

use orrery::session::{commands, message_for_key};

#[test]
fn every_key_sends_the_message_of_its_command() {
    for command in commands() {
        for key in command.keys {
            let sent = message_for_key(&key.replace("Shift+", ""), key.contains("Shift+"));
            assert_eq!(sent.as_ref(), Some(&command.message), "{key}: {}", command.name);
        }
    }
}
