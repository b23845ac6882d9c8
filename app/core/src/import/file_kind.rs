//! The kinds of files that only Muster reads, and their extensions.

use std::path::Path;

/// Beginning of each extension. Without it, the extensions belong to other programs too: macOS and
/// Git use `.bundle`.
const PREFIX: &str = "muster-";

/// A kind of file that only Muster reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FileKind {
    /// An invitation.
    Ticket,
    /// A request to join.
    Request,
    /// Changes for other devices.
    Bundle,
}

impl FileKind {
    /// Returns the kind that the extension of `path` names. Case and the prefix don't matter, so a
    /// file that the user named `ben.ticket` is a ticket too.
    pub fn of(path: &Path) -> Option<Self> {
        let found = path.extension()?.to_str()?.to_lowercase();
        let all = [Self::Ticket, Self::Request, Self::Bundle];
        all.into_iter().find(|it| {
            it.extension().trim_start_matches(PREFIX) == found.trim_start_matches(PREFIX)
        })
    }

    /// Returns the kind of the file that carries the changes of `workspace` to others.
    pub fn for_changes_of(workspace: &muster_model::snapshot::Workspace) -> Self {
        if workspace.is_provisional { Self::Request } else { Self::Bundle }
    }

    /// Returns the extension that Muster writes and that its installers register, without the dot.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Ticket => "muster-ticket",
            Self::Request => "muster-request",
            Self::Bundle => "muster-bundle",
        }
    }

    /// Returns `stem` with the extension of this kind.
    pub fn file_name(self, stem: &str) -> String {
        format!("{stem}.{}", self.extension())
    }
}

/// Returns a file name that is valid on every system, such as `northwind-report-2026-h2.pdf`. The
/// `parts` should name the organisation or the recipient.
pub fn client_file_name(parts: &[&str], extension: &str) -> String {
    /// Maximum length of a part, in bytes. Four parts stay within the limit of file systems.
    const MAX_PART: usize = 50;
    let mut words = Vec::new();
    for part in parts {
        let mut part = part.to_lowercase();
        while part.len() > MAX_PART {
            part.pop();
        }
        words.extend(part.split(|it: char| !it.is_alphanumeric()).map(str::to_owned));
    }
    words.retain(|it| !it.is_empty());
    format!("{}.{extension}", words.join("-"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_extension_names_the_kind_with_or_without_its_prefix() {
        let kind = |name: &str| FileKind::of(Path::new(name));
        assert_eq!(kind(&FileKind::Bundle.file_name("v1.2")), Some(FileKind::Bundle));
        assert_eq!(kind("BEN.MUSTER-TICKET"), Some(FileKind::Ticket));
        assert_eq!(kind("ben.request"), Some(FileKind::Request));
        assert_eq!([kind("bundle"), kind("a.muster-"), kind("a.muster-bundle.exe")], [None; 3]);
    }

    #[test]
    fn the_installers_register_each_extension() {
        let installers = [
            include_str!("../../../../assets/desktop/muster.nsi"),
            include_str!("../../../../assets/desktop/muster-mime.xml"),
            include_str!("../../../../app/packaging/macos-package.sh"),
        ];
        for kind in [FileKind::Ticket, FileKind::Request, FileKind::Bundle] {
            assert!(installers.iter().all(|it| it.contains(kind.extension())), "{kind:?}");
        }
    }
}
