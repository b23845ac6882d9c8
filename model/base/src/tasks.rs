//! Independent pieces of work, which the caller may run in parallel. The model itself has no
//! threads.

use crate::work::Meter;

/// A piece of work for a [`TaskRunner`].
pub type Task<'a> = Box<dyn FnMut() + Send + 'a>;

/// Runs each task once, in any order, and returns when all are done. The default runs one after the
/// other.
#[derive(Debug, Clone, Copy)]
pub struct TaskRunner(pub fn(&mut [Task<'_>]));

impl Default for TaskRunner {
    fn default() -> Self {
        Self(|tasks| tasks.iter_mut().for_each(|it| it()))
    }
}

impl TaskRunner {
    /// Returns the result of `work` for each of `items`, in their order.
    pub fn map<T: Send, R: Send>(
        self,
        items: impl IntoIterator<Item = T>,
        work: impl Fn(T) -> R + Sync,
    ) -> Vec<R> {
        let mut slots: Vec<_> = items.into_iter().map(|it| (Some(it), None)).collect();
        let meter = Meter::current();
        let mut tasks: Vec<Task<'_>> = Vec::new();
        for (item, result) in &mut slots {
            tasks.push(Box::new(|| *result = meter.run(|| item.take().map(&work))));
        }
        self.0(&mut tasks);
        drop(tasks);
        slots.into_iter().filter_map(|(_, result)| result).collect()
    }
}
