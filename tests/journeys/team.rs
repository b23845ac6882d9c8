//! People with a laptop each. They never have two windows open at once, and shut down at night.

use std::{cell::RefCell, path::PathBuf, rc::Rc};

use muster_sync::node::clock;
use tempfile::TempDir;

use super::{User, laptops::Laptops};

pub(super) struct Team {
    /// `None` if they have neither a network nor background sync.
    laptops: Option<Rc<RefCell<Laptops>>>,
    homes: TempDir,
}

impl Team {
    /// Creates a team that syncs directly.
    pub(super) fn online() -> Self {
        Self { laptops: Some(Rc::default()), ..Self::offline() }
    }

    pub(super) fn offline() -> Self {
        Self { laptops: None, homes: tempfile::tempdir().unwrap() }
    }

    /// Returns a cloud folder that all laptops see.
    pub(super) fn shared_folder(&self) -> PathBuf {
        let folder = self.homes.path().join("OneDrive - Northwind").join("Security review");
        std::fs::create_dir_all(&folder).unwrap();
        folder
    }

    pub(super) fn data_dir(&self, name: &str) -> PathBuf {
        self.homes.path().join(name).join("data")
    }

    /// Opens the window of `name`. Dropping the user closes it.
    pub(super) fn start(&self, name: &str) -> User {
        let home = self.homes.path().join(name);
        let mut user = match &self.laptops {
            Some(laptops) => User::start_on_laptop(&home, laptops),
            None => User::start(&home),
        };
        let search = &mut user.window.state_mut().state_mut().location.cloud_search;
        search.home = Some(self.homes.path().to_owned());
        user
    }

    /// Shuts all laptops down, and lets `days` pass.
    pub(super) fn shut_down_for(&self, days: i64) {
        if let Some(laptops) = &self.laptops {
            laptops.borrow_mut().shut_down();
        }
        clock::set_thread_offset(clock::thread_offset() + days);
    }

    /// All log in and do other work, for as long as their laptops need to sync. Returns the number
    /// of login entries.
    pub(super) fn work_a_day(&self) -> usize {
        let mut laptops = self.laptops.as_ref().unwrap().borrow_mut();
        laptops.log_in();
        laptops.wait_until_synced();
        laptops.count_login_entries()
    }

    /// Accepts `invitation` as `name`, and closes Muster. Returns the number of clicks.
    pub(super) fn accept(&self, name: &str, invitation: &str) -> usize {
        let mut user = self.start(name);
        user.click("I was invited");
        user.paste(invitation);
        user.click(&format!("I am {name}"));
        user.sees("All questions");
        user.take_clicks()
    }
}
