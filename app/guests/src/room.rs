//! The room: a web server with which people in a meeting answer on their phones. It shows phones in the local network
//! the page with the questions of a review and receives the encrypted answers.
//!
//! The page can only be opened with its complete address. The path is random, so other users of the network and other
//! web sites in the visitor's browser can't guess it.
//!
//! **Invariant:** a phone is told that its answers have arrived only after they are recorded.

pub mod intake;

use std::{
    convert::Infallible,
    io,
    net::{IpAddr, SocketAddr},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread,
    time::Duration,
};

use data_encoding::BASE32_NOPAD;
use http_body_util::{BodyExt as _, Full, Limited};
use hyper::{
    Method, Request, Response, StatusCode,
    body::{Bytes, Incoming},
    header::{ALLOW, CACHE_CONTROL, CONTENT_TYPE, HeaderValue, X_CONTENT_TYPE_OPTIONS},
    server::conn::http1,
    service::service_fn,
};
use hyper_util::rt::{TokioIo, TokioTimer};
use muster_sync::{
    answer_opener::AnswerOpener,
    node::{command::DeviceAddress, randomness},
};
use muster_system::network;
use tokio::{
    net::{TcpListener, TcpStream},
    sync::{Notify, mpsc, oneshot},
    task::JoinSet,
    time::timeout,
};

use crate::intake::{
    page::{DELIVER_TO, PageRequest},
    page_answers::{self, PageAnswers},
};

/// Maximum number of phones that are connected at the same time. Others wait.
const MAX_CONNECTIONS: usize = 64;
/// Time limit for a request and its response.
const REQUEST_TIMEOUT: Duration = Duration::from_mins(1);
/// Time limit for the headers of a request.
const HEADER_TIMEOUT: Duration = Duration::from_secs(10);
/// Time limit for recording delivered answers.
const RECORD_TIMEOUT: Duration = Duration::from_secs(40);
/// Time after which a full server closes the connections that haven't asked for the page's path.
const CROWDED_TIMEOUT: Duration = Duration::from_millis(500);
/// Maximum size of delivered answers, in bytes.
const MAX_DELIVERY_SIZE: usize = 1 << 20;
/// Maximum number of deliveries that the program has not read yet. A delivery is one upload of a phone's answers.
const MAX_WAITING: usize = 64;

/// Reads delivered answers; `None` if they are refused.
pub type DeliveryReader<T> = dyn Fn(&str) -> Option<T> + Send + Sync;

/// Confirmation for a phone that waits. Dropping it tells the phone that its answers aren't recorded.
#[derive(Debug, Default)]
pub struct DeliveryReceipt(Option<oneshot::Sender<()>>);

impl DeliveryReceipt {
    /// Tells the phone that its answers are recorded.
    pub fn confirm(self) {
        if self.0.is_some_and(|it| it.send(()).is_err()) {
            tracing::debug!("a phone didn't wait for its confirmation");
        }
    }

    /// Returns whether the phone still waits.
    pub fn is_awaited(&self) -> bool {
        self.0.as_ref().is_some_and(|it| !it.is_closed())
    }
}

/// The page that the server shows, and the channel for the answers. `T` is the form in which answers are passed on.
struct RoomSite<T> {
    /// Path of the page, with a slash at both ends.
    path: String,
    page: Bytes,
    read_delivery: Box<DeliveryReader<T>>,
    deliveries: mpsc::Sender<(T, DeliveryReceipt)>,
    /// Signal that the server is full.
    crowded: Notify,
}

/// A running server. Dropping it stops the server.
#[derive(Debug)]
pub struct RoomServer<T> {
    /// Address for the browsers of phones.
    pub url: String,
    /// Answers that arrived.
    pub deliveries: mpsc::Receiver<(T, DeliveryReceipt)>,
    /// Ends the server when it is dropped.
    _end: oneshot::Sender<()>,
}

impl<T: Send + 'static> RoomServer<T> {
    /// Serves `page` at a free port of `address`.
    pub fn start(
        address: SocketAddr,
        page: String,
        read_delivery: Box<DeliveryReader<T>>,
    ) -> io::Result<Self> {
        let mut secret = [0; 10];
        randomness::fill_random(&mut secret).map_err(io::Error::other)?;
        let path = format!("/{}/", BASE32_NOPAD.encode(&secret).to_lowercase());
        let listener = std::net::TcpListener::bind(address)?;
        listener.set_nonblocking(true)?;
        let url = format!("http://{}{path}", listener.local_addr()?);
        let (deliver, deliveries) = mpsc::channel(MAX_WAITING);
        let (end, ended) = oneshot::channel();
        let site = Arc::new(RoomSite {
            path,
            page: page.into(),
            read_delivery,
            deliveries: deliver,
            crowded: Notify::new(),
        });
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let serve = async move {
            let listener = TcpListener::from_std(listener)?;
            tokio::select! {
                never = accept_connections(&listener, &site) => match never {},
                _dropped = ended => Ok::<(), io::Error>(()),
            }
        };
        let run = move || {
            if let Err(err) = runtime.block_on(serve) {
                tracing::warn!(%err, "the server of the room ended");
            }
        };
        thread::Builder::new().name("room".to_owned()).spawn(run)?;
        Ok(Self { url, deliveries, _end: end })
    }
}

impl RoomServer<PageAnswers> {
    /// Serves the page of `request` at `address`. Only answers to its review are received.
    pub fn for_review(
        request: &PageRequest<'_>,
        opener: AnswerOpener,
        address: IpAddr,
    ) -> io::Result<Self> {
        let review = request.review.id;
        let read = move |text: &str| {
            let file = page_answers::find(text).pop()?;
            let answers = PageAnswers::open(&file, &opener).ok()?;
            (answers.review == review).then_some(answers)
        };
        Self::start((address, 0).into(), request.write(), Box::new(read))
    }
}

/// Returns the address at which phones can reach the device: that of its default route, or else a private one.
pub fn local_address(device: &DeviceAddress) -> Option<IpAddr> {
    let addresses: Vec<IpAddr> = device.sockets.iter().map(SocketAddr::ip).collect();
    let routed = network::routed_address().filter(|it| addresses.contains(it));
    let is_private = |it: &&IpAddr| matches!(it, IpAddr::V4(it) if it.is_private());
    routed.or_else(|| addresses.iter().find(is_private).or(addresses.first()).copied())
}

async fn accept_connections<T: Send + 'static>(
    listener: &TcpListener,
    site: &Arc<RoomSite<T>>,
) -> Infallible {
    let mut connections = JoinSet::new();
    loop {
        tokio::select! {
            accepted = listener.accept(), if connections.len() < MAX_CONNECTIONS => match accepted {
                Ok((stream, _)) => {
                    connections.spawn(serve_connection(stream, Arc::clone(site)));
                }
                // The system has no more sockets for now.
                Err(_) => tokio::time::sleep(Duration::from_millis(100)).await,
            },
            Some(_) = connections.join_next() => {}
            () = tokio::time::sleep(CROWDED_TIMEOUT), if connections.len() >= MAX_CONNECTIONS => {
                site.crowded.notify_waiters();
            }
        }
    }
}

async fn serve_connection<T: Send + 'static>(stream: TcpStream, site: Arc<RoomSite<T>>) {
    let knows_path = AtomicBool::new(false);
    let service = service_fn(|request: Request<Incoming>| {
        knows_path.store(request.uri().path().starts_with(&site.path), Ordering::Relaxed);
        async { Ok::<_, Infallible>(site.respond(request).await) }
    });
    let displaced = async {
        site.crowded.notified().await;
        while knows_path.load(Ordering::Relaxed) {
            site.crowded.notified().await;
        }
    };
    let connection = http1::Builder::new()
        .timer(TokioTimer::new())
        .header_read_timeout(HEADER_TIMEOUT)
        .keep_alive(false)
        .serve_connection(TokioIo::new(stream), service);
    let served = tokio::select! {
        served = timeout(REQUEST_TIMEOUT, connection) => served,
        () = displaced => return,
    };
    match served {
        Ok(Ok(())) => {}
        Ok(Err(err)) => tracing::debug!(%err, "a connection of the room broke off"),
        Err(_) => tracing::debug!("a connection of the room took too long"),
    }
}

impl<T: Send> RoomSite<T> {
    async fn respond(&self, request: Request<Incoming>) -> Response<Full<Bytes>> {
        let subpath = request.uri().path().strip_prefix(&self.path);
        match (subpath, request.method()) {
            (Some(""), &Method::GET | &Method::HEAD) => {
                respond_with(StatusCode::OK, self.page.clone())
            }
            (Some(DELIVER_TO), &Method::POST) => {
                respond_with(self.receive_delivery(request.into_body()).await, Bytes::new())
            }
            (Some("" | DELIVER_TO), _) => {
                let mut response = respond_with(StatusCode::METHOD_NOT_ALLOWED, Bytes::new());
                response.headers_mut().insert(ALLOW, HeaderValue::from_static("GET, POST"));
                response
            }
            (Some(_) | None, _) => respond_with(StatusCode::NOT_FOUND, Bytes::new()),
        }
    }

    async fn receive_delivery(&self, body: Incoming) -> StatusCode {
        let Ok(body) = Limited::new(body, MAX_DELIVERY_SIZE).collect().await else {
            return StatusCode::PAYLOAD_TOO_LARGE;
        };
        let body = body.to_bytes();
        let Some(delivery) =
            std::str::from_utf8(&body).ok().and_then(|it| (self.read_delivery)(it))
        else {
            return StatusCode::BAD_REQUEST;
        };
        drop(body);
        let (confirm, confirmed) = oneshot::channel();
        if self.deliveries.try_send((delivery, DeliveryReceipt(Some(confirm)))).is_err() {
            return StatusCode::SERVICE_UNAVAILABLE;
        }
        match timeout(RECORD_TIMEOUT, confirmed).await {
            Ok(Ok(())) => StatusCode::OK,
            Ok(Err(_)) => StatusCode::CONFLICT,
            Err(_) => StatusCode::SERVICE_UNAVAILABLE,
        }
    }
}

fn respond_with(status: StatusCode, body: Bytes) -> Response<Full<Bytes>> {
    let mut response = Response::new(Full::new(body));
    *response.status_mut() = status;
    let headers = response.headers_mut();
    headers.insert(CONTENT_TYPE, HeaderValue::from_static("text/html; charset=utf-8"));
    headers.insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    response
}

#[cfg(test)]
mod tests;
