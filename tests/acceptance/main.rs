//! Tests of the whole program, with one module per promise to the user. All modules are compiled into one binary. Each
//! has `#[cfg(test)]` because Clippy allows `unwrap` in helper functions only there.

#[cfg(test)]
mod amendments;
#[cfg(test)]
mod answering;
#[cfg(test)]
mod architecture;
#[cfg(test)]
mod asking;
#[cfg(test)]
mod attackers;
#[cfg(test)]
mod backup;
#[cfg(test)]
mod blind;
#[cfg(test)]
mod brief;
#[cfg(test)]
mod bundles;
#[cfg(test)]
mod clients;
#[cfg(test)]
mod clocks;
#[cfg(test)]
mod closed_reviews;
#[cfg(test)]
mod command_errors;
#[cfg(test)]
mod command_input;
#[cfg(test)]
mod command_output;
#[cfg(test)]
mod confidentiality;
#[cfg(test)]
mod continuation;
#[cfg(test)]
mod convergence;
#[cfg(test)]
mod corrections;
#[cfg(test)]
mod crash;
#[cfg(test)]
mod crosswalks;
#[cfg(test)]
mod delivery;
#[cfg(test)]
mod devices;
#[cfg(test)]
mod diagnostics;
#[cfg(test)]
mod evidence;
#[cfg(test)]
#[cfg(test)]
#[cfg(test)]
mod export;
#[cfg(test)]
mod fixtures;
#[cfg(test)]
mod folders;
mod follow_up;
#[cfg(test)]
mod formats;
#[cfg(test)]
mod framework_imports;
#[cfg(test)]
mod framework_versions;
#[cfg(test)]
mod frameworks;
#[cfg(test)]
mod front_ends;
#[cfg(test)]
mod golden;
#[cfg(test)]
mod guests;
#[cfg(test)]
mod hostile_replies;
#[cfg(test)]
mod impersonation;
#[cfg(test)]
mod interrupted_start;
#[cfg(test)]
mod join_file;
#[cfg(test)]
mod languages;
#[cfg(test)]
mod malformed_input;
#[cfg(test)]
mod mapped_tables;
#[cfg(test)]
mod membership;
#[cfg(test)]
mod mistakes;
#[cfg(test)]
mod names;
#[cfg(test)]
mod network;
#[cfg(test)]
mod network_proxy;
#[cfg(test)]
mod next_steps;
#[cfg(test)]
mod plan;
#[cfg(test)]
mod portable;
#[cfg(test)]
mod question_sets;
#[cfg(test)]
mod queued_commands;
#[cfg(test)]
mod random_histories;
#[cfg(test)]
mod removal_notices;
mod removals;
#[cfg(test)]
mod replies;
#[cfg(test)]
mod reply_senders;
#[cfg(test)]
mod report_templates;
#[cfg(test)]
mod reports;
#[cfg(test)]
mod restore;
#[cfg(test)]
mod results;
#[cfg(test)]
mod retention;
#[cfg(test)]
mod separate_workspaces;
#[cfg(test)]
mod several_devices;
#[cfg(test)]
mod sheets;
#[cfg(test)]
mod sign_off;
#[cfg(test)]
#[cfg(test)]
mod status_requests;
#[cfg(test)]
mod successive_reviews;
#[cfg(test)]
mod synchronisation;
#[cfg(test)]
mod tables;
#[cfg(test)]
mod targets;
#[cfg(test)]
mod typesetting;
mod unfinished_steps;
#[cfg(test)]
mod unseen_parts;
