//! Content of Home: the dates and the workspaces that can't be opened.

use std::{path::PathBuf, sync::Arc};

use muster_base::{ids::WorkspaceId, time::Date};
use muster_core::{
    plan::dates::{DatedItem, calendar_dates},
    text::i18n::{self, Locale, tr},
};
use muster_model::snapshot::Workspace;
use muster_sync::node::state::{NodeState, SyncedWorkspace, UnopenedWorkspace};
use muster_system::local_time;

use super::HomeState;
use crate::page::PageContext;

/// Everything that the user has to attend to, in all workspaces.
#[derive(Debug)]
pub struct Agenda {
    /// All open dates, the earliest first.
    pub dates: Vec<DatedItem>,
    /// Dates that the calendar file cancels.
    pub closed: Vec<DatedItem>,
    /// The snapshots, the day and the language from which it was made.
    source: (Vec<Arc<Workspace>>, Date, Locale),
}

impl Agenda {
    /// Returns the agenda. It is collected again only if one of its inputs has changed.
    pub fn current(cx: &mut PageContext<'_, HomeState>) -> Arc<Self> {
        let all = cx.node_state.workspaces.values().filter(|it| needs_attention(cx, it));
        let workspaces: Vec<_> = all.map(|it| Arc::clone(&it.workspace)).collect();
        let (today, locale) = (local_time::local_day(cx.now), i18n::current_locale());
        cx.page_state.agenda.take_if(|it| {
            let (known, day, language) = &it.source;
            (*day, *language) != (today, locale)
                || !known.iter().map(Arc::as_ptr).eq(workspaces.iter().map(Arc::as_ptr))
        });
        Arc::clone(cx.page_state.agenda.get_or_insert_with(|| {
            let items = calendar_dates(workspaces.iter().map(Arc::as_ref), today);
            let (closed, dates) = items.into_iter().partition(|it| it.is_closed);
            Arc::new(Self { dates, closed, source: (workspaces, today, locale) })
        }))
    }

    /// Counts the rows of Home that are overdue, as Plan does. If there are none, counts those that
    /// are due.
    pub fn describe_due(&self) -> Option<String> {
        let overdue = self.dates.iter().filter(|it| it.days < 0).count();
        if overdue > 0 {
            return Some(tr!("home-overdue-count", n = overdue));
        }
        let due = self.dates.iter().filter(|it| it.is_due()).count();
        (due > 0).then(|| tr!("home-due-count", n = due))
    }
}

/// Returns whether the steps and dates of a workspace count. The example's do only while it is
/// shown, or alone on this device.
pub(super) fn needs_attention<D>(cx: &PageContext<'_, D>, synced: &SyncedWorkspace) -> bool {
    !synced.sync.is_example
        || cx.node_state.workspaces.len() == 1
        || cx.state.workspace == Some(synced.workspace.id)
}

/// The workspaces that aren't open.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HomePage {
    /// Workspaces that can't be opened.
    pub damaged: Vec<UnopenedWorkspace>,
    /// Workspaces with a key file that is protected by a passphrase, with their folders.
    pub locked: Vec<(WorkspaceId, PathBuf)>,
    /// Folders of the workspaces that the keychain didn't open.
    pub in_keychain: Vec<PathBuf>,
    /// Number of workspaces that are still being read.
    pub reading: usize,
}

impl HomePage {
    /// Collects what Home shows of `node_state`.
    pub fn new(node_state: &NodeState) -> Self {
        let damaged = node_state.unopened.iter().filter(|it| it.locked.is_none());
        let damaged = damaged.cloned().collect();
        let (in_keychain, others): (Vec<_>, Vec<_>) =
            node_state.unopened.iter().partition(|it| it.needs_keychain);
        let in_keychain = in_keychain.iter().map(|it| it.path.clone()).collect();
        let locked = others.iter().filter_map(|it| Some((it.locked?, it.path.clone()))).collect();
        Self { damaged, locked, in_keychain, reading: node_state.loading_count }
    }
}
