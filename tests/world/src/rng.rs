//! Random numbers from a seed, so that a failure can be reproduced.

/// Random number generator. The same seed gives the same numbers.
#[derive(Debug, Clone)]
pub struct SeededRng(u64);

impl SeededRng {
    /// Creates a generator that starts at `seed`.
    pub fn new(seed: u64) -> Self {
        Self(seed)
    }

    /// Returns the next number (`SplitMix64`).
    pub fn next_number(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut it = self.0;
        it = (it ^ (it >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        it = (it ^ (it >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        it ^ (it >> 31)
    }

    /// Returns a number below `n`; zero if `n` is zero.
    pub fn below(&mut self, n: usize) -> usize {
        let n = u64::try_from(n).unwrap_or(u64::MAX);
        let below = self.next_number().checked_rem(n).unwrap_or(0);
        usize::try_from(below).unwrap_or(0)
    }

    /// Returns `true` with a probability of one in `n`.
    pub fn once_in(&mut self, n: usize) -> bool {
        self.below(n) == 0
    }

    /// Returns one of `all`.
    pub fn one_of<'a, T>(&mut self, all: &'a [T]) -> Option<&'a T> {
        all.get(self.below(all.len()))
    }

    /// Puts `all` into a random order.
    pub fn shuffle<T>(&mut self, all: &mut [T]) {
        for last in (1..all.len()).rev() {
            let other = self.below(last + 1);
            all.swap(last, other);
        }
    }

    /// Returns `n` bytes.
    pub fn bytes(&mut self, n: usize) -> Vec<u8> {
        let mut out = Vec::with_capacity(n + 8);
        while out.len() < n {
            out.extend(self.next_number().to_le_bytes());
        }
        out.truncate(n);
        out
    }

    /// Returns a corrupted copy of `bytes`: bits are flipped, or parts are removed, added, moved or
    /// repeated.
    pub fn corrupt(&mut self, bytes: &[u8]) -> Vec<u8> {
        let mut out = bytes.to_vec();
        for _ in 0..=self.below(4) {
            let position = self.below(out.len());
            let other = self.below(out.len());
            let from = position.min(other);
            let to = position.max(other);
            match self.below(7) {
                0 => self.flip_bit(&mut out, position),
                1 => out.truncate(position),
                2 => {
                    let len = self.below(64);
                    let inserted = self.bytes(len);
                    out.splice(position..position, inserted);
                }
                3 => drop(out.drain(from..to.min(from + 64))),
                4 => {
                    let piece: Vec<u8> = out.get(from..to.min(from + 64)).unwrap_or(&[]).to_vec();
                    out.splice(position..position, piece);
                }
                5 => self.write_large_number(&mut out, position),
                _ => {
                    for it in out.iter_mut().skip(position).take(8) {
                        *it = u8::try_from(self.next_number() & 0xff).unwrap_or(0);
                    }
                }
            }
        }
        out
    }

    fn flip_bit(&mut self, out: &mut [u8], position: usize) {
        let bit = 1_u8 << (self.next_number() & 7);
        if let Some(it) = out.get_mut(position) {
            *it ^= bit;
        }
    }

    /// Writes a large number, which may be read as a length.
    fn write_large_number(&mut self, out: &mut [u8], position: usize) {
        let large: &[&[u8]] =
            &[&[0xff; 8], &[0xff, 0xff, 0xff, 0x7f], &[0x80, 0x80, 0x80, 0x80, 8], &[0]];
        let Some(large) = self.one_of(large) else { return };
        for (it, byte) in out.iter_mut().skip(position).zip(large.iter()) {
            *it = *byte;
        }
    }
}
