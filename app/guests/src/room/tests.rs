//! Requests of phones, of other users of the network and of attackers.

use std::{
    io::{Read as _, Write as _},
    net::TcpStream,
};

use super::*;

fn start_server() -> RoomServer<String> {
    let read = |text: &str| text.starts_with("answers").then(|| text.to_owned());
    RoomServer::start(([127, 0, 0, 1], 0).into(), "<p>Questions</p>".to_owned(), Box::new(read))
        .unwrap()
}

/// Splits an address into its authority (host and port) and path.
fn authority_and_path(server: &RoomServer<String>) -> (&str, &str) {
    let rest = server.url.strip_prefix("http://").unwrap();
    rest.split_at(rest.find('/').unwrap())
}

/// Sends a request and returns the status line and the body.
fn send_request(
    server: &RoomServer<String>,
    method: &str,
    path: &str,
    body: &str,
) -> (String, String) {
    read_response(begin_request(server, method, path, body))
}

fn begin_request(server: &RoomServer<String>, method: &str, path: &str, body: &str) -> TcpStream {
    let mut stream = TcpStream::connect(authority_and_path(server).0).unwrap();
    let length = body.len();
    let request =
        format!("{method} {path} HTTP/1.1\r\nhost: x\r\ncontent-length: {length}\r\n\r\n{body}");
    stream.write_all(request.as_bytes()).unwrap();
    stream
}

fn read_response(mut stream: TcpStream) -> (String, String) {
    let mut response = String::new();
    stream.read_to_string(&mut response).unwrap();
    let (head, body) = response.split_once("\r\n\r\n").unwrap();
    (head.lines().next().unwrap().to_owned(), body.to_owned())
}

#[test]
fn phones_get_the_page_and_deliver_answers() {
    let mut server = start_server();
    let path = authority_and_path(&server).1.to_owned();
    assert_eq!(path.len(), 18);
    assert_eq!(
        send_request(&server, "GET", &path, ""),
        ("HTTP/1.1 200 OK".to_owned(), "<p>Questions</p>".to_owned())
    );
    let to = format!("{path}{DELIVER_TO}");
    let phone = begin_request(&server, "POST", &to, "answers of Ben");
    let (answers, receipt) = server.deliveries.blocking_recv().unwrap();
    assert_eq!(answers, "answers of Ben");
    receipt.confirm();
    assert_eq!(read_response(phone).0, "HTTP/1.1 200 OK");
    let phone = begin_request(&server, "POST", &to, "answers that aren't recorded");
    drop(server.deliveries.blocking_recv());
    assert_eq!(read_response(phone).0, "HTTP/1.1 409 Conflict");
    assert_eq!(send_request(&server, "POST", &to, "something else").0, "HTTP/1.1 400 Bad Request");
    server.deliveries.try_recv().unwrap_err();
}

#[test]
fn the_page_needs_its_complete_address() {
    let server = start_server();
    let path = authority_and_path(&server).1.to_owned();
    for wrong in [
        "/",
        "/answers",
        "/index.html",
        &path.to_uppercase(),
        &format!("{path}/"),
        &format!("{path}.."),
    ] {
        assert_eq!(send_request(&server, "GET", wrong, "").0, "HTTP/1.1 404 Not Found", "{wrong}");
    }
    assert_eq!(send_request(&server, "DELETE", &path, "").0, "HTTP/1.1 405 Method Not Allowed");
    assert_ne!(start_server().url.split('/').nth(3), server.url.split('/').nth(3));
}

#[test]
fn a_flood_of_answers_is_refused_until_the_program_has_read_some() {
    let mut server = start_server();
    let to = format!("{}{DELIVER_TO}", authority_and_path(&server).1);
    let deliver_and_leave = |server: &RoomServer<String>| {
        let waiting = server.deliveries.len();
        let _phone = begin_request(server, "POST", &to, "answers");
        assert!((0..5000).any(|_| {
            thread::sleep(Duration::from_millis(1));
            server.deliveries.len() > waiting
        }));
    };
    (0..MAX_WAITING).for_each(|_| deliver_and_leave(&server));
    assert_eq!(send_request(&server, "POST", &to, "answers").0, "HTTP/1.1 503 Service Unavailable");
    server.deliveries.try_recv().unwrap();
    deliver_and_leave(&server);
}

#[test]
fn silent_connections_do_not_keep_others_out() {
    let server = start_server();
    let authority = authority_and_path(&server).0;
    let silent: Vec<TcpStream> =
        (0..MAX_CONNECTIONS + 30).map(|_| TcpStream::connect(authority).unwrap()).collect();
    let path = authority_and_path(&server).1.to_owned();
    let phone = begin_request(&server, "GET", &path, "");
    phone.set_read_timeout(Some(HEADER_TIMEOUT / 2)).unwrap();
    assert_eq!(read_response(phone).0, "HTTP/1.1 200 OK");
    drop(silent);
}

#[test]
fn the_server_ends_with_the_room() {
    let server = start_server();
    let authority = authority_and_path(&server).0.to_owned();
    drop(server);
    let is_closed = || TcpStream::connect(&authority).is_err();
    assert!((0..100).any(|_| is_closed() || {
        thread::sleep(Duration::from_millis(20));
        false
    }));
}
