//! The shipped fonts, and fonts of this computer for characters that the shipped ones lack.

use std::collections::BTreeSet;

use muster_pdf_call::FontSource;
use resvg::usvg::fontdb::{Database, FaceInfo, ID, Style};
use typst::{
    foundations::Bytes,
    text::{Font, FontInfo},
};

/// Fonts of PDF files and charts, the same as in the window.
pub(crate) const SHIPPED_FILES: [&[u8]; 2] = [
    include_bytes!("../../../assets/fonts/Inter-Regular.ttf"),
    include_bytes!("../../../assets/fonts/Inter-SemiBold.ttf"),
];

pub(crate) fn shipped_fonts() -> Vec<Font> {
    SHIPPED_FILES.into_iter().filter_map(|it| Font::new(Bytes::new(it), 0)).collect()
}

/// Returns fonts of this computer that show `characters`, as far as there are any.
pub(crate) fn installed_fonts(characters: BTreeSet<char>) -> Vec<Font> {
    if characters.is_empty() {
        return Vec::new();
    }
    let mut installed = Database::new();
    installed.load_system_fonts();
    covering_fonts(characters, &installed)
}

/// Returns those of `characters` that the fonts of `source` can show.
pub(crate) fn find_glyphs(mut characters: BTreeSet<char>, source: FontSource) -> BTreeSet<char> {
    let covers = |font: &Font, character: char| font.info().coverage.contains(character.into());
    match source {
        // A character may be set in either weight.
        FontSource::Shipped => {
            let fonts = shipped_fonts();
            characters.retain(|it| fonts.iter().all(|font| covers(font, *it)));
        }
        FontSource::Installed => {
            let fonts = installed_fonts(characters.clone());
            characters.retain(|it| fonts.iter().any(|font| covers(font, *it)));
        }
    }
    characters
}

/// Returns a small set of `installed` fonts that covers the characters in `missing`, as far as any
/// font has them.
fn covering_fonts(mut missing: BTreeSet<char>, installed: &Database) -> Vec<Font> {
    let mut faces: Vec<&FaceInfo> = installed.faces().collect();
    // Plain text fonts first. Sorting by name gives the same choice each time.
    faces.sort_by_key(|it| {
        let is_plain = it.style == Style::Normal && it.weight.0 == 400 && !it.monospaced;
        (!is_plain, &it.post_script_name)
    });
    let covers = |id: ID| {
        let info = installed.with_face_data(id, FontInfo::new).flatten()?;
        let has = |it: &&char| info.coverage.contains(u32::from(**it));
        let covered: BTreeSet<char> = missing.iter().filter(has).copied().collect();
        (!covered.is_empty()).then_some((id, covered))
    };
    let mut useful: Vec<(ID, BTreeSet<char>)> =
        faces.into_iter().filter_map(|it| covers(it.id)).collect();
    let mut chosen = Vec::new();
    while !missing.is_empty() {
        let newly_covered =
            |(_, covered): &(ID, BTreeSet<char>)| covered.intersection(&missing).count();
        // `max_by_key` returns the last maximum, so `rev` makes it the first of equally good fonts.
        let best = useful.iter().enumerate().rev().max_by_key(|(_, it)| newly_covered(it));
        let Some((index, _)) = best.filter(|(_, it)| newly_covered(it) > 0) else { break };
        let (id, covered) = useful.remove(index);
        let font = installed
            .with_face_data(id, |data, index| Font::new(Bytes::new(data.to_vec()), index))
            .flatten();
        missing.retain(|it| !covered.contains(it));
        chosen.extend(font);
    }
    chosen
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_installed_font_is_chosen_for_a_missing_character() {
        let missing = BTreeSet::from(['ł', '\u{10FFFD}']);
        assert!(covering_fonts(missing.clone(), &Database::new()).is_empty());
        let mut installed = Database::new();
        for font in SHIPPED_FILES {
            installed.load_font_data(font.to_vec());
        }
        let chosen = covering_fonts(missing, &installed);
        assert_eq!(chosen.len(), 1, "one is enough, and nothing helps the other character");
        assert!(chosen[0].info().coverage.contains(u32::from('ł')));
    }
}
