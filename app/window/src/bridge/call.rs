//! Carries a request of any type to the node's thread, and its reply back to the [`Task`] that
//! waits for it.

use std::{any::Any, fmt, pin::Pin};

use muster_core::{text::advice::Advice, use_case::app_node::AppNode};

use crate::task::{Responder, Task};

/// A request to the node, as plain data. [`requests`](super::requests) lists all of them.
pub trait Request: fmt::Debug + Send + 'static {
    /// Result of the request if it succeeds.
    type Reply: Send + 'static;

    /// Whether the request changes a workspace. Changes are made one after the other, in the order
    /// of their requests, and are finished before the window closes.
    const IS_CHANGE: bool = false;

    /// Carries out the request, on the thread of the node.
    fn run(self, node: AppNode) -> impl Future<Output = Result<Self::Reply, Advice>> + Send;
}

/// A request with the responder of its task.
pub struct Call<R: Request> {
    /// The request.
    pub request: R,
    /// Receives the reply.
    pub responder: Responder<R::Reply>,
}

impl<R: Request> Call<R> {
    /// Returns the call to send to the node, and the task that waits for its reply.
    pub fn start(request: R) -> (Box<dyn AnyCall>, Task<R::Reply>) {
        let (task, responder) = Task::start();
        (Box::new(Self { request, responder }), task)
    }
}

impl<R: Request> fmt::Debug for Call<R> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.request.fmt(f)
    }
}

/// Hands a reply to its task. It is called on the thread of the window, between two frames.
pub type Delivery = Box<dyn FnOnce() + Send>;

/// A request that is being carried out.
pub type RunningCall = Pin<Box<dyn Future<Output = Delivery> + Send>>;

/// A [`Call`] with any type of request. A fake node can downcast it.
pub trait AnyCall: Any + fmt::Debug + Send {
    /// Returns [`Request::IS_CHANGE`].
    fn is_change(&self) -> bool;
    /// Carries out the request.
    fn run(self: Box<Self>, node: AppNode) -> RunningCall;
    /// Ends the task with an error, without carrying out the request.
    fn refuse(self: Box<Self>, advice: Advice);
}

impl<R: Request> AnyCall for Call<R> {
    fn is_change(&self) -> bool {
        R::IS_CHANGE
    }

    fn run(self: Box<Self>, node: AppNode) -> RunningCall {
        let Self { request, responder } = *self;
        Box::pin(async move {
            let result = request.run(node).await;
            let delivery: Delivery = Box::new(move || {
                responder.respond(result);
            });
            delivery
        })
    }

    fn refuse(self: Box<Self>, advice: Advice) {
        self.responder.respond(Err(advice));
    }
}
