//! Headlines and remedies for reports that can't be made, and for report files that fail their
//! verification.

use muster_core::text::{
    advice::{self, Advice},
    i18n::tr,
    versions::with_download_address,
};
use muster_model::snapshot::reports::ReportVersion;

use super::{ReportError, ReportKind, signed_file::ReportCheckError};

impl ReportError {
    /// Explains the error. Nothing was written.
    pub fn advice(&self) -> Advice {
        let remedy = match self {
            Self::NoVersion(_) => tr!("correct-no-version-remedy"),
            Self::NoResult => tr!("package-no-result-remedy"),
            Self::WrongFormat(kind, _) => {
                let all: Vec<&str> = kind.formats().iter().map(|it| it.extension()).collect();
                return Advice::new(
                    self.headline(),
                    tr!("advice-report-formats", formats = all.join(", ")),
                );
            }
            Self::Format { .. } => {
                return Advice::for_bug(self.headline(), tr!("advice-report-other"));
            }
            Self::Template(_) => tr!("advice-report-template"),
            Self::SigningRefused(err) => return advice::on_command(err),
            Self::NotSigned => return Advice::for_bug(self.headline(), tr!("advice-bug-remedy")),
        };
        Advice::new(self.headline(), remedy)
    }

    /// Describes the error. The sentence has no full stop.
    fn headline(&self) -> String {
        match self {
            Self::NoVersion(ReportVersion::Signed(n)) => tr!("correct-no-version", n = *n),
            Self::NoVersion(ReportVersion::Update(n)) => tr!("report-no-update", n = *n),
            Self::NoVersion(ReportVersion::Today | ReportVersion::RatingsAlone)
            | Self::NoResult => tr!("package-no-result").to_owned(),
            Self::WrongFormat(kind, format) => {
                // Not translated: selectors of the message.
                let kind = match kind {
                    ReportKind::Page => "page",
                    ReportKind::Report | ReportKind::ReportWithSites | ReportKind::Package => {
                        "report"
                    }
                    ReportKind::Slides => "slides",
                    ReportKind::Record => "record",
                };
                tr!("advice-headline-report-wrong-format", kind = kind, format = format.extension())
            }
            Self::Format { format, why } => {
                tr!("advice-headline-report-form", form = *format, why = why)
            }
            Self::Template(why) => tr!("advice-headline-report-template", why = why),
            Self::SigningRefused(_) | Self::NotSigned => {
                tr!("advice-headline-report-not-signed").to_owned()
            }
        }
    }
}

impl ReportCheckError {
    /// Explains why the file isn't accepted.
    pub fn advice(&self) -> Advice {
        let ask_again = tr!("report-check-ask-again");
        match self {
            Self::Unsigned => {
                Advice::new(tr!("report-check-unsigned"), tr!("report-check-unsigned-remedy"))
            }
            Self::Newer => Advice::new(
                tr!("report-check-newer"),
                with_download_address(tr!("report-check-newer-remedy")),
            ),
            Self::NoCode => {
                Advice::new(tr!("report-check-no-code"), tr!("report-check-no-code-remedy"))
            }
            Self::OtherIssuer => {
                Advice::new(tr!("report-check-other"), tr!("report-check-other-remedy"))
            }
            Self::Changed => Advice::new(tr!("report-check-changed"), ask_again),
            Self::ChangedParts(parts) => {
                Advice::new(tr!("report-check-changed-parts", parts = parts.join(", ")), ask_again)
            }
        }
    }
}
