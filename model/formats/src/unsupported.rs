//! Recognition of formats that Muster doesn't import, so that they are refused by name. A survey form would otherwise
//! pass for a list, with its groups and calculations as questions.

use muster_model::framework::parse::tree::LocatedValue;

use super::table::SourceTable;

/// Returns whether a table is the main sheet of an `XLSForm`. A CSV file has no sheet name, so its rows decide.
pub(super) fn is_xlsform(table: &SourceTable) -> bool {
    let (Some(kind), Some(_)) = (table.find_column(&["type"]), table.find_column(&["name"])) else {
        return false;
    };
    let keywords = ["select_one ", "select_multiple ", "begin_group", "begin group"];
    let has_keyword = |cell: &str| keywords.iter().any(|it| cell.starts_with(it));
    table.name.trim().eq_ignore_ascii_case("survey")
        || table.rows.iter().any(|it| has_keyword(it.cell(kind)))
}

/// Returns whether a tree holds the criteria of the `OpenSSF` Best Practices Badge.
pub(super) fn is_openssf_criteria(tree: &LocatedValue) -> bool {
    // The file has ordered maps, which are lists of tables with one entry each.
    fn first_value(map: &LocatedValue) -> Option<&LocatedValue> {
        let table = map.items().and_then(<[LocatedValue]>::first).unwrap_or(map);
        table.entries()?.first().map(|it| &it.value)
    }
    // Level, section, subsection and criterion.
    let criterion = (0..4).try_fold(tree, |it, _| first_value(it));
    criterion.is_some_and(|it| ["MUST", "SHOULD", "SUGGESTED"].contains(&it.text_at("category")))
}
