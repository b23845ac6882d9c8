//! Fuzz target: a pasted ticket, an address, and the messages with which a device joins.

#![no_main]

use muster_sync::{
    format::{
        address::DeviceAddress,
        join_request::JoinRequest,
        ticket::{Questionnaire, Ticket},
    },
    replica::JoinAnswer,
};

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    if let Ok(text) = str::from_utf8(bytes) {
        if let Ok(ticket) = text.parse::<Ticket>() {
            assert_eq!(ticket.to_string().parse::<Ticket>().as_ref(), Ok(&ticket));
        }
        let _address = text.parse::<DeviceAddress>();
    }
    if let Ok(questionnaire) = postcard::from_bytes::<Questionnaire>(bytes) {
        let _questions =
            questionnaire.read_framework().map(|it| questionnaire.asked_questions(&it));
    }
    let _request = JoinRequest::parse(bytes);
    let _answer = JoinAnswer::parse(bytes);
});
