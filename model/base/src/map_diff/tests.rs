//! Tests of the comparison of two maps.

use proptest::prelude::*;

use super::*;

proptest! {
    #[test]
    fn exactly_the_differing_keys_are_found(
        one in prop::collection::btree_map(0..30_u8, 0..3_u8, 0..20),
        other in prop::collection::btree_map(0..30_u8, 0..3_u8, 0..20),
    ) {
        let keys: Vec<u8> = differing_keys(&one, &other, |value, other| value != other).copied().collect();
        let differs = |it: &u8| one.get(it) != other.get(it);
        prop_assert_eq!(keys, (0..30).filter(differs).collect::<Vec<u8>>());
    }
}
