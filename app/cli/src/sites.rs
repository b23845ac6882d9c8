//! `muster sites`: results of many sites side by side, from the card of each.
//!
//! The *code* of headquarters is the public key for which a site encrypts its card.

use std::path::PathBuf;

use clap::Subcommand;
use muster_model::{
    names::is_same_name,
    site_card::{CardBuildError, SiteCard, latest_finished},
};
use muster_sync::{answer_opener::AnswerOpener, node::clock};
use muster_view::{
    file_kind::FileKind,
    library::site_cards::{self, ImportedCards, ReceivedCard},
    review::{
        site_comparison::SiteComparison,
        sites::{EditionOverview, summarize_sites},
    },
    text::labels,
};

use super::{failure::Failure, files, find, json, out::CliOutput, session::CliSession};

/// Remedy for cards of one site that different devices signed.
const RIVALS_REMEDY: &str = "Ask the site for its words, and delete the other card: `muster sites remove SITE --words \"WORDS\"`";

#[derive(Debug, Subcommand)]
pub(super) enum SitesCommand {
    /// Compare the sites that are assessed here, and those with imported cards
    List,
    /// Print the code that other sites need to write a card for this device
    Code,
    Export(ExportCard),
    /// Import cards of sites
    ///
    /// A card never replaces a newer one, nor one by another device. If two devices signed cards for one site, both are
    /// kept until you delete one. Then the exit code is 3, as it is if only some cards are refused.
    Import {
        /// Cards, or folders with cards
        #[arg(required = true)]
        files: Vec<PathBuf>,
    },
    /// Delete the cards of a site from this device
    Remove {
        /// Name of the site
        site: String,
        /// Delete only the card with these words to compare
        #[arg(long, value_name = "WORDS")]
        words: Option<String>,
    },
}

/// Write the result as a card for headquarters
///
/// A card has the tier, the score of each dimension, the share of answered questions, and the same figures of the
/// previous review. It has no answers, notes or names of people. This device signs it, and only the device whose code
/// you give can open it. The result is that of the last review in which collecting has ended, unless `--review` names
/// another.
#[derive(Debug, clap::Args)]
pub(super) struct ExportCard {
    /// File to write, or - for standard output
    file: PathBuf,
    /// Headquarters' code, as printed there by `muster sites code`
    #[arg(long = "for", value_name = "CODE")]
    code: String,
    /// Name of the site; a later card with another name renames the site [default: the name of the organisation]
    #[arg(long, value_name = "NAME")]
    site: Option<String>,
    /// Overwrite the file if it exists
    #[arg(long)]
    force: bool,
}

impl SitesCommand {
    pub(super) async fn run(
        self,
        session: &CliSession,
        out: &mut CliOutput,
    ) -> Result<(), Failure> {
        match self {
            Self::List => list_sites(session, out).await,
            Self::Code => print_code(session, out),
            Self::Export(export) => export.run(session, out).await,
            Self::Import { files } => import_cards(session, &files, out).await,
            Self::Remove { site, words } => {
                remove_site(session, &site, words.as_deref(), out).await
            }
        }
    }
}

impl ExportCard {
    async fn run(self, session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
        let to_stdout = self.file.as_os_str() == "-";
        if !to_stdout {
            if FileKind::of(&self.file) != Some(FileKind::Card) {
                files::format_of(&self.file, &[(FileKind::Card.extension(), ())])?;
            }
            files::check_can_write(&self.file, self.force.into())?;
        }
        let context = session.context()?;
        let workspace = context.workspace();
        let site = self.site.as_ref().unwrap_or(&workspace.name);
        // The result of a review that is still open must not replace the last one at headquarters.
        let finished = match session.review_name() {
            Some(_) => None,
            None => latest_finished(workspace, &context.review),
        };
        let review = finished.unwrap_or(&context.review);
        let card = SiteCard::from_review(workspace, review, site, clock::now());
        let card = card.map_err(|err| match err {
            CardBuildError::NoResult => Failure::failed(
                format!("“{}” has no result to share yet", review.title),
                "End collecting first, and sync until nothing is sealed here",
            ),
            CardBuildError::SiteName => {
                Failure::usage("The name of the site is empty or too long", "Use --site NAME")
            }
        })?;
        let statement = session.node().sign(workspace.id, card.to_bytes()).await?;
        let file = site_cards::seal_card(&card, &statement, &self.code).map_err(|_err| {
            let remedy = "Headquarters gets it with `muster sites code`; it begins with “age1”";
            Failure::usage("This is not the code of a device", remedy)
        })?;
        if to_stdout {
            return out.raw(&file);
        }
        files::write_file(&self.file, &file, self.force.into())?;
        // The card as headquarters will receive it.
        let received = ReceivedCard { card, author: statement.author };
        let (site, title, path) = (&received.card.site, &review.title, self.file.display());
        out.line(format!("The card of “{site}” with the result of “{title}” is in {path}"))?;
        out.line(format!("Words to compare with headquarters: {}", received.verification_words()))?;
        out.json(json::CardExported {
            file: self.file.display().to_string(),
            site: card_json(&received),
        })
    }
}

/// Returns the keys that open the cards sent to this device, and the folder of the workspace in which cards are kept.
async fn card_opener_and_folder(session: &CliSession) -> Result<(AnswerOpener, PathBuf), Failure> {
    let workspace = session.synced_workspace()?.workspace.id;
    let opener = session.node().answer_opener(workspace).await?;
    Ok((opener, session.folder_of(workspace)))
}

fn print_code(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let synced = session.synced_workspace()?;
    let code = site_cards::card_code(&synced.workspace).ok_or_else(|| {
        Failure::failed("This device is not a member of the organisation", "Join it first")
    })?;
    out.line(code)?;
    out.json(json::CardCode { code })
}

async fn import_cards(
    session: &CliSession,
    paths: &[PathBuf],
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (opener, folder) = card_opener_and_folder(session).await?;
    let cards = site_cards::import_cards(&folder, paths, &opener);
    let ImportedCards { imported, known, replaced, refused, rivals } = cards;
    if imported.is_empty() && known.is_empty() {
        let headline =
            if refused.is_empty() { "There is no card".to_owned() } else { refused.join("\n") };
        return Err(Failure::failed(headline, "Ask the site for a new card"));
    }
    for it in &imported {
        let (site, words) = (&it.card.site, it.verification_words());
        out.line(format!("{site}: imported. Words to compare with the site: {words}"))?;
    }
    known.iter().try_for_each(|it| out.line(it))?;
    replaced.iter().try_for_each(|it| out.note(it))?;
    let imported: Vec<_> = imported.iter().map(card_json).collect();
    out.json(json::CardsImported { imported, known: &known, refused: &refused, rivals: &rivals })?;
    if !rivals.is_empty() {
        return Err(Failure::decision([refused, rivals].concat().join("\n"), RIVALS_REMEDY));
    }
    if refused.is_empty() {
        return Ok(());
    }
    Err(Failure::decision(refused.join("\n"), "Ask these sites for new cards"))
}

async fn list_sites(session: &CliSession, out: &mut CliOutput) -> Result<(), Failure> {
    let (opener, folder) = card_opener_and_folder(session).await?;
    let synced = session.synced_workspace()?;
    let received = site_cards::read_cards(&folder, &opener);
    let review = session
        .context()
        .ok()
        .map(|it| it.review)
        .or_else(|| synced.workspace.current_review().cloned());
    let own = review.and_then(|it| SiteComparison::new(&synced.workspace, &it));
    if let Some(own) = &own {
        own.tables().iter().try_for_each(|it| out.table(it))?;
        own.left_out.iter().try_for_each(|it| out.line(it))?;
        out.line("`muster report --sites --out FILE` puts them into one report.\n")?;
    } else if received.all.is_empty() {
        out.line("There are no cards of sites here. `muster sites code` prints the code that sites need for one.")?;
    }
    let cards: Vec<&SiteCard> = received.shown.iter().collect();
    for (index, overview) in
        summarize_sites(&synced.workspace.frameworks, &cards).iter().enumerate()
    {
        if index > 0 {
            out.line("")?;
        }
        print_overview(overview, out)?;
    }
    received.problems.iter().try_for_each(|it| out.line(it))?;
    if !received.rivals.is_empty() {
        out.line(format!("\n{}\n{RIVALS_REMEDY}", received.rivals.join("\n")))?;
    }
    let sites: Vec<_> = received.all.iter().map(card_json).collect();
    out.json(json::SiteList { own, sites, problems: &received.problems, rivals: &received.rivals })
}

fn print_overview(overview: &EditionOverview, out: &mut CliOutput) -> Result<(), Failure> {
    let count = labels::count(overview.sites.len(), "site", "sites");
    out.line(format!("{} · {count}\n", overview.title))?;
    let mut header = vec![String::new(), "Tier".to_owned()];
    header.extend(overview.dimensions.iter().cloned());
    header.push(String::new());
    let mut rows = vec![header];
    for site in &overview.sites {
        let tier = site.tier.as_ref().map_or("–", |it| &it.name);
        let mut row = vec![site.site.clone(), tier.to_owned()];
        row.extend(site.scores.iter().map(|it| it.text.clone()));
        row.push(site.details.clone());
        rows.push(row);
    }
    out.table(&rows)?;
    if let Some(weakest) = &overview.weakest {
        out.line(format!("\n{weakest}"))?;
    }
    let changed: Vec<String> = overview.changed_sites().collect();
    if !changed.is_empty() {
        out.line("\nSince last time")?;
    }
    changed.iter().try_for_each(|it| out.line(format!("  {it}")))
}

async fn remove_site(
    session: &CliSession,
    wanted: &str,
    words: Option<&str>,
    out: &mut CliOutput,
) -> Result<(), Failure> {
    let (opener, folder) = card_opener_and_folder(session).await?;
    let all = site_cards::read_cards(&folder, &opener).all;
    let site = find::site(all.iter().map(|it| it.card.site.clone()).collect(), wanted)?;
    find::check_full_name("site", wanted, &site, &site)?;
    let mut cards: Vec<&ReceivedCard> = all.iter().filter(|it| it.card.site == site).collect();
    if let Some(words) = words {
        // Rivals may spell the name differently, so names are compared as a reader does.
        let is_meant = |it: &&ReceivedCard| {
            is_same_name(&it.card.site, &site) && is_same_name(&it.verification_words(), words)
        };
        cards = all.iter().filter(is_meant).collect();
    }
    if cards.is_empty() {
        let headline = format!("No card of “{site}” has these words");
        return Err(Failure::usage(headline, "`muster sites --json` lists the words of each card"));
    }
    for it in cards {
        site_cards::remove_card(&folder, it)
            .map_err(|err| Failure::file("deleted", &folder, &err))?;
    }
    let what = if words.is_some() {
        format!("This card of “{site}”")
    } else {
        format!("“{site}”")
    };
    out.line(format!("{what} is deleted from this device"))?;
    out.json(json::SiteRemoved { removed: &site })
}

fn card_json(received: &ReceivedCard) -> json::SignedCard<'_> {
    json::SignedCard {
        card: &received.card,
        author: received.author,
        verification_words: received.verification_words(),
    }
}
