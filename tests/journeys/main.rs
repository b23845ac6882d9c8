//! The journeys by which Muster is judged, and mistakes that are put right, played in the window
//! over real nodes.
//!
//! Each begins with an empty data folder, keeps the defaults, and presses only what a page offers.
//! [`User`] counts the clicks. A file dialog counts as one click; choosing a level and typing count
//! as none. Played without a mistake, each ends with [`assert_no_warnings`].
//!
//! People close the window when their part is done, shut down at night, and come back months later:
//! see [`Team`].

mod alone;
mod areas;
mod background;
mod board;
mod by_email;
mod company_emails;
mod consultant;
mod distributed_team;
mod few_questions;
mod founder_leaves;
mod invited_colleague;
mod laptops;
mod latecomer;
mod later_replies;
mod leader;
mod lost_laptop;
mod many_guests;
mod mistakes;
mod more_questions;
mod new_workspace;
mod several_clients;
mod signed_report;
mod team;
mod three_cities;
mod three_months_later;
mod ticks;
mod user;
mod words_in_view;
mod wrong_person;

use user::{User, assert_no_warnings};
