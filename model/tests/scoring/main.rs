//! Tests of the package `muster-scoring`. They belong to `muster-model`, which is compiled without optimisation. Each
//! module has `#[cfg(test)]` because Clippy allows `unwrap` in helper functions only there.

#[cfg(test)]
mod check;
#[cfg(test)]
mod disagreement;
#[cfg(test)]
mod evidence;
#[cfg(test)]
mod exact;
#[cfg(test)]
mod figure;
#[cfg(test)]
mod gaps;
#[cfg(test)]
mod ids;
#[cfg(test)]
mod level;
#[cfg(test)]
mod map_diff;
#[cfg(test)]
mod packs;
#[cfg(test)]
mod reviews;
#[cfg(test)]
mod shipped;
#[cfg(test)]
mod time;
