//! Finds an object by the name or id that the user typed (`wanted`), or fails with a list of the
//! available ones.
//!
//! `matching` compares names. Commands that remove or end something use `exact`, which accepts no
//! abbreviations.

mod devices;
mod exact;
mod matching;

use std::sync::Arc;

use itertools::Itertools as _;
use muster_base::ids::{Name, NodeId, WorkspaceId};
use muster_formats::answers::sheet;
use muster_model::{
    content::action::{Action, ActionPlan},
    control::{Assessment, Member},
    people::area::Area,
    snapshot::{Review, Workspace},
};
use muster_scoring::{
    answer::setting::{TargetLevel, supported::AvailableTarget},
    framework::{Baseline, Framework, LocalizedText, Node, ScaleOption},
};
use muster_sync::{
    format::keys::identity::IdentityError,
    node::state::{NodeState, SyncedWorkspace},
};

pub(crate) use self::{
    devices::{device, request},
    exact::{check_full_name, device_to_revoke, member_to_remove, review_for_step},
};
use muster_core::{
    people::assignment::area_name,
    text::{i18n::tr, labels},
};

use self::matching::{
    MatchQuality, list_names, match_any_word, match_ending, match_name, match_name_or_id,
    match_printed, pick_match,
};
use crate::output::failure::Failure;

/// Finds the given workspace, or the only one. Locked workspaces are counted, so that a command
/// never changes another one by mistake.
pub(crate) fn workspace(
    node_state: &NodeState,
    wanted: Option<&str>,
) -> Result<Arc<SyncedWorkspace>, Failure> {
    match wanted {
        Some(wanted) => named_workspace(node_state, wanted),
        None => only_workspace(node_state),
    }
}

/// Returns the one workspace among `names` that `wanted` means, before any of them is open.
pub(crate) fn workspace_id(
    names: impl IntoIterator<Item = (WorkspaceId, String)>,
    wanted: &str,
) -> Option<WorkspaceId> {
    let found = pick_match(
        "organisation",
        wanted,
        names.into_iter().collect(),
        |(id, name)| match_name_or_id(name, id, wanted),
        |(id, name)| format!("{name} ({})", id.short()),
    );
    Some(found.ok()?.0)
}

/// Returns the ids of locked workspaces. Their names aren't known.
fn locked_workspaces(node_state: &NodeState) -> Vec<WorkspaceId> {
    node_state.unopened.iter().filter_map(|it| it.locked).collect()
}

/// Returns an unambiguous name of a workspace: name and id.
fn workspace_name(it: &Arc<SyncedWorkspace>) -> String {
    format!("{} ({})", it.workspace.name, it.workspace.id.short())
}

fn named_workspace(node_state: &NodeState, wanted: &str) -> Result<Arc<SyncedWorkspace>, Failure> {
    let locked = locked_workspaces(node_state);
    if let Some(id) = locked.iter().find(|it| match_name(&it.to_string(), wanted).is_some()) {
        let remedy = unlock_remedy(node_state, &[*id]);
        return Err(Failure::failed(format!("Organisation {} is locked", id.short()), remedy));
    }
    // While a workspace is locked, one word of a name isn't enough: it may refer to the locked one.
    let by_name = |synced: &Arc<SyncedWorkspace>| {
        match_any_word(&synced.workspace.name, wanted)
            .filter(|it| locked.is_empty() || *it < MatchQuality::Word)
    };
    let fits = |it: &Arc<SyncedWorkspace>| {
        by_name(it).or_else(|| match_name(&it.workspace.id.to_string(), wanted))
    };
    let all = node_state.workspaces.values().cloned().collect();
    match pick_match("organisation", wanted, all, fits, workspace_name) {
        Err(Failure::Usage(advice)) if !locked.is_empty() => {
            let mut remedy = describe_locked(node_state);
            // It lists the other organisations, and there may be none.
            if !advice.remedy.is_empty() {
                remedy = format!("{remedy}. {}", advice.remedy);
            }
            Err(Failure::usage(advice.headline, remedy))
        }
        found => found,
    }
}

fn no_workspace(node_state: &NodeState) -> Failure {
    match node_state.other_formats.first() {
        Some((_, format)) => {
            Failure::failed(muster_core::text::versions::describe_other_workspace(*format), "")
        }
        None => Failure::failed(
            "There is no organisation here yet",
            "Create one with `muster init NAME --me NAME`, or `muster join INVITATION`",
        ),
    }
}

fn only_workspace(node_state: &NodeState) -> Result<Arc<SyncedWorkspace>, Failure> {
    let all: Vec<&Arc<SyncedWorkspace>> = node_state.workspaces.values().collect();
    let locked = locked_workspaces(node_state);
    match (all.as_slice(), locked.as_slice()) {
        ([], _) => Err(match node_state.unopened.first() {
            Some(unopened) if unopened.needs_keychain => {
                let advice = muster_core::text::advice::on_identity(&IdentityError::InKeychain);
                Failure::failed(advice.headline, crate::output::remedies::keychain_remedy())
            }
            Some(unopened) if unopened.locked.is_some() => {
                let advice = muster_core::text::advice::on_identity(&IdentityError::Locked);
                let forgotten = "If you have forgotten it, an owner runs `muster restore`";
                Failure::failed(advice.headline, format!("{}. {forgotten}", advice.remedy))
            }
            Some(unopened) => Failure::failed(
                format!("The only organisation here can't be opened: {}", unopened.sentence),
                "`muster doctor` has details",
            ),
            None => no_workspace(node_state),
        }),
        ([only], []) => Ok(Arc::clone(only)),
        _ => {
            let names: Vec<String> = all.iter().map(|it| workspace_name(it)).collect();
            let mut remedy = format!("Choose one with --org: {}", list_names(&names));
            if !locked.is_empty() {
                remedy = format!("{remedy}. {}", describe_locked(node_state));
            }
            Err(Failure::usage("There are several organisations here", remedy))
        }
    }
}

/// Returns advice on opening the workspaces in `locked`.
fn unlock_remedy(node_state: &NodeState, locked: &[WorkspaceId]) -> &'static str {
    let mut meant =
        node_state.unopened.iter().filter(|it| it.locked.is_some_and(|id| locked.contains(&id)));
    if meant.all(|it| it.needs_keychain) {
        "Unlock this computer's keychain; `muster doctor` has details"
    } else {
        "Open it with `--unlock -`, which reads its passphrase from standard input"
    }
}

fn describe_locked(node_state: &NodeState) -> String {
    let locked = locked_workspaces(node_state);
    let ids: Vec<String> = locked.iter().map(WorkspaceId::short).collect();
    let verb = if locked.len() == 1 { "is" } else { "are" };
    let n = labels::count(locked.len(), "organisation", "organisations");
    format!("{n} {verb} locked ({}). {}", ids.join(", "), unlock_remedy(node_state, &locked))
}

/// Finds the given review, or the last opened one that isn't closed. Fails if several assessments
/// have open reviews, so that a command never changes another one by mistake.
pub(crate) fn review(workspace: &Workspace, wanted: Option<&str>) -> Result<Arc<Review>, Failure> {
    let Some(wanted) = wanted else {
        let current = workspace.current_reviews();
        return match current.as_slice() {
            [] => Err(no_review()),
            [only] => Ok(Arc::clone(only)),
            [_, _, ..] => Err(several_reviews(workspace, "Several sites have a review", &current)),
        };
    };
    let all: Vec<Arc<Review>> = workspace.reviews.values().cloned().collect();
    let fits = |it: &Arc<Review>| match_name_or_id(&it.title, &it.id, wanted);
    pick_match("review", wanted, all, fits, |it| review_name(workspace, it))
}

/// Finds one of `candidates` by a word of its name, or by the beginning of its key.
pub(crate) fn by_name_or_key<T>(
    kind: &str,
    wanted: &str,
    candidates: Vec<T>,
    name_and_key: impl Fn(&T) -> (String, String),
) -> Result<T, Failure> {
    let fits = |it: &T| {
        let (name, key) = name_and_key(it);
        match_name_or_id(&name, &key, wanted)
    };
    pick_match(kind, wanted, candidates, fits, |it| {
        let (name, key) = name_and_key(it);
        format!("{name} ({key})")
    })
}

fn no_review() -> Failure {
    let remedy =
        "A facilitator opens one with `muster review open TITLE`; if you joined, sync first";
    Failure::failed("There is no review yet", remedy)
}

fn several_reviews(workspace: &Workspace, headline: &str, reviews: &[&Arc<Review>]) -> Failure {
    let names: Vec<String> = reviews.iter().map(|it| review_name(workspace, it)).collect();
    Failure::usage(headline, format!("Choose one with --review: {}", list_names(&names)))
}

/// Returns an unambiguous name of a review: title and id, and the assessment if there are several.
fn review_name(workspace: &Workspace, review: &Review) -> String {
    let assessment = workspace.assessments.get(&review.assessment);
    let assessment = assessment.filter(|_| workspace.assessments.len() > 1);
    let of = assessment.map_or_else(String::new, |it| format!("{}, ", it.title));
    format!("{} ({of}{})", review.title, review.id.short())
}

/// Finds the framework of a review.
pub(crate) fn framework_of<'a>(
    workspace: &'a Workspace,
    review: &Review,
) -> Result<&'a Arc<Framework>, Failure> {
    if let Some(advice) = muster_core::text::versions::describe_newer_review(workspace, review) {
        return Err(Failure::Failed(advice));
    }
    workspace.framework_of(review).ok_or_else(|| {
        Failure::failed(
            "The framework of this review has not arrived here yet",
            "Sync with someone who has it",
        )
    })
}

/// Returns the assessment with the id that messages print, alone or after its title.
pub(crate) fn assessment_by_id<'a>(
    workspace: &'a Workspace,
    wanted: &str,
) -> Option<&'a Assessment> {
    workspace.assessments.values().find(|site| {
        let id = site.id.short();
        wanted == id || wanted.ends_with(&format!("({id})"))
    })
}

/// Finds the given assessment, or the only one. Of an assessment that was migrated to newer
/// framework versions, it returns the latest successor, unless the id of an earlier one is given.
pub(crate) fn assessment<'a>(
    workspace: &'a Workspace,
    wanted: Option<&str>,
) -> Result<&'a Assessment, Failure> {
    let all: Vec<&Assessment> = workspace.assessments.values().collect();
    let mut latest = workspace.latest_assessments();
    let name = |it: &&Assessment| format!("{} ({})", it.title, it.id.short());
    if let Some(wanted) = wanted {
        // The title alone isn't enough: a migrated assessment and its successor share it.
        let has_id = |it: &&Assessment| {
            match_name(&it.id.to_string(), wanted).is_some()
                || match_printed(&name(it), wanted) == Some(MatchQuality::Exact)
        };
        let mut with_id = all.iter().copied().filter(has_id);
        if let (Some(only), None) = (with_id.next(), with_id.next()) {
            return Ok(only);
        }
        return pick_match("site", wanted, latest, |it| match_any_word(&it.title, wanted), name);
    }
    if latest.iter().any(|it| !workspace.is_abandoned(it.id)) {
        latest.retain(|it| !workspace.is_abandoned(it.id));
    }
    match latest.as_slice() {
        [] => Err(Failure::failed("There is no review yet", "`muster review open` starts one")),
        [only] => Ok(only),
        [_, _, ..] => {
            let names: Vec<String> = latest.iter().map(name).collect();
            let remedy = format!("Choose one with --site: {}", list_names(&names));
            Err(Failure::usage("There are several sites", remedy))
        }
    }
}

/// Finds a member by name or id. If a current and a removed member match equally well, the current
/// one wins.
pub(crate) fn member<'a>(workspace: &'a Workspace, wanted: &str) -> Result<&'a Member, Failure> {
    if muster_base::names::is_reserved_name(wanted)
        && let Some(me) = workspace.own_member()
    {
        return Ok(me);
    }
    let fits = |it: &&Member| match_name_or_id(&it.name, &it.id, wanted);
    let mut all: Vec<&Member> = workspace.members.values().collect();
    let best = all.iter().filter_map(fits).min();
    if all.iter().any(|it| it.removed.is_none() && best.is_some() && fits(it) == best) {
        all.retain(|it| it.removed.is_none());
    }
    pick_match("member", wanted, all, fits, |it| format!("{} ({})", it.name, it.id.short()))
}

/// Returns the full name of the invited person who hasn't joined yet.
pub(crate) fn invitee(workspace: &Workspace, wanted: &str) -> Result<String, Failure> {
    let invited = workspace.invites.values().filter(|it| workspace.awaits_newcomer(it));
    let names: Vec<&str> = invited.map(|it| it.name.as_str()).collect();
    let fits = |name: &&str| match_any_word(name, wanted);
    pick_match("invited person", wanted, names, fits, |it| (*it).to_owned()).map(str::to_owned)
}

/// Returns the members that an unknown name may refer to: it is part of their name, or a
/// misspelling.
pub(crate) fn members_like<'a>(workspace: &'a Workspace, wanted: &str) -> Vec<&'a Member> {
    let wanted = wanted.trim().to_lowercase();
    // Number of letters that may be wrong, missing or swapped.
    let max_errors = if wanted.chars().count() > 4 { 2 } else { 1 };
    let is_near = |name: &str| strsim::osa_distance(&name.to_lowercase(), &wanted) <= max_errors;
    let is_similar = |candidate: &&Member| {
        let mut long_words = candidate.name.split_whitespace().filter(|it| it.chars().count() > 2);
        match_any_word(&candidate.name, &wanted).is_some()
            || is_near(&candidate.name)
            || long_words.any(is_near)
    };
    workspace.members.values().filter(|it| it.removed.is_none()).filter(is_similar).collect()
}

/// Finds a question by id, reference, or a suffix of either.
pub(crate) fn question<'a>(framework: &'a Framework, wanted: &str) -> Result<&'a Node, Failure> {
    pick_match(
        "question",
        wanted,
        framework.questions(),
        |it| match_node(it, wanted),
        |it| labels::short_name(it),
    )
}

/// Compares `wanted` with the id and the reference of a node: in full, or the end of either.
fn match_node(node: &Node, wanted: &str) -> Option<MatchQuality> {
    let match_full_name =
        |name: &str| match_name(name, wanted).filter(|it| *it < MatchQuality::Beginning);
    match_full_name(node.id.as_str())
        .or_else(|| match_full_name(&node.reference))
        .or_else(|| match_ending(node.id.as_str(), wanted))
        .or_else(|| match_ending(&node.reference, wanted))
}

/// Finds a dimension by id, or by the beginning of id or title.
pub(crate) fn dimension<'a>(framework: &'a Framework, wanted: &str) -> Result<&'a Node, Failure> {
    let all: Vec<&Node> = framework.dimensions().iter().collect();
    let fits = |it: &&Node| {
        let by_name = match_name(framework.pack().in_english(&it.text), wanted)
            .or_else(|| match_name(it.id.as_str(), wanted));
        by_name.or_else(|| match_node(it, wanted))
    };
    pick_match("dimension", wanted, all, fits, |it| {
        framework.pack().in_english(&it.text).to_owned()
    })
}

/// Finds a dimension or a question.
pub(crate) fn place<'a>(framework: &'a Framework, wanted: &str) -> Result<&'a Node, Failure> {
    dimension(framework, wanted)
        .or_else(|failure| question(framework, wanted).map_err(|_not_a_question| failure))
}

/// Resolves the argument of an assignment: every dimension for `all`, else the node that `find_one`
/// finds.
pub(crate) fn answered_parts(
    framework: &Framework,
    wanted: &str,
    find_one: for<'a> fn(&'a Framework, &str) -> Result<&'a Node, Failure>,
) -> Result<Vec<NodeId>, Failure> {
    if is_all(wanted) {
        return Ok(framework.dimensions().iter().map(|it| it.id.clone()).collect());
    }
    let area = Area::ALL.into_iter().find(|it| area_name(*it).eq_ignore_ascii_case(wanted.trim()));
    let of_area = area.map_or_default(|it| it.nodes(framework));
    match find_one(framework, wanted) {
        Ok(node) => Ok(vec![node.id.clone()]),
        Err(_) if !of_area.is_empty() => Ok(Vec::from_iter(of_area)),
        Err(Failure::Usage(advice)) => {
            let remedy = advice.remedy.replacen("Available: ", "Available: all, ", 1);
            Err(Failure::usage(advice.headline, remedy))
        }
        Err(failure) => Err(failure),
    }
}

/// Returns whether the text is `all`, which stands for every dimension.
pub(crate) fn is_all(wanted: &str) -> bool {
    wanted.trim().eq_ignore_ascii_case("all")
}

/// Finds a node of the framework: a dimension, a question, or a group between them.
pub(crate) fn node<'a>(framework: &'a Framework, wanted: &str) -> Result<&'a Node, Failure> {
    place(framework, wanted).or_else(|failure| {
        let mut all = framework.nodes();
        all.retain(|it| it.status.is_live());
        let fits = |it: &&Node| {
            match_node(it, wanted)
                .or_else(|| match_name(framework.pack().in_english(&it.text), wanted))
        };
        let found = pick_match("place", wanted, all, fits, |it| labels::node_name(framework, it));
        // Keeps the error of `place`, which lists only the dimensions instead of every node.
        found.map_err(|_no_node| failure)
    })
}

/// Finds a target for a node: a level of its questions by number, label or id, or a rung by id or
/// name. Labels and names of all languages are accepted.
pub(crate) fn target_level(
    framework: &Framework,
    node: &Node,
    wanted: &str,
) -> Result<TargetLevel, Failure> {
    let levels = framework.available_targets(node);
    let requested = wanted.trim().to_lowercase();
    let number = wanted.trim().parse::<usize>().ok();
    let is_named = |id: &str, label: &LocalizedText| {
        let labels = label.values().map(String::as_str).filter(|it| !it.is_empty());
        labels.chain([id]).any(|it| it.to_lowercase() == requested)
    };
    let is_level = |target: &&AvailableTarget<'_>| match target {
        AvailableTarget::Option(it) if number.is_some() => {
            framework.level_number_at(node, &it.id) == number
        }
        AvailableTarget::Option(it) => is_named(it.id.as_str(), &it.label),
        AvailableTarget::Rung(_) => false,
    };
    let is_rung = |target: &&AvailableTarget<'_>| match target {
        AvailableTarget::Option(_) => false,
        AvailableTarget::Rung(it) => is_named(it.id.as_str(), &it.name),
    };
    let found = levels.iter().find(is_level).or_else(|| levels.iter().find(is_rung));
    found.map(AvailableTarget::as_target).ok_or_else(|| {
        let name = labels::node_name(framework, node);
        if levels.is_empty() {
            return Failure::usage(tr!("explain-setting-no-levels", place = name), "");
        }
        let label =
            |it: &AvailableTarget<'_>| labels::target_level(framework, &node.id, &it.as_target());
        let (options, tiers): (Vec<_>, Vec<_>) =
            levels.iter().partition(|it| matches!(it, AvailableTarget::Option(_)));
        // The name of a level has a comma after its number.
        let options = options.into_iter().map(label).unique().join("; ");
        let tiers = tiers.into_iter().map(label).unique().join(", ");
        let known = labels::join_filled(&[&options, &tiers], "; ");
        Failure::usage(
            format!("“{name}” has no level “{wanted}”"),
            format!("It can aim at {known}"),
        )
    })
}

/// Finds a baseline of a framework by name, or by the beginning of name or title.
pub(crate) fn baseline(framework: &Framework, wanted: &str) -> Result<Name, Failure> {
    let all: Vec<_> = framework.pack().baselines.iter().collect();
    let fits = |(name, baseline): &(&Name, &Baseline)| {
        match_name(name.as_str(), wanted)
            .or_else(|| match_name(framework.pack().in_english(&baseline.title), wanted))
    };
    let found = pick_match("baseline", wanted, all, fits, |(name, _)| name.to_string());
    found.map(|(name, _)| name.clone())
}

/// Finds a level by number, label or id.
pub(crate) fn level<'a>(
    framework: &'a Framework,
    question: &Node,
    wanted: &str,
) -> Result<&'a ScaleOption, Failure> {
    let name = labels::short_name(question);
    let Some(scale) = framework.scale_of(question) else {
        let takes = question.answer.as_ref().map_or("text", sheet::number_in_words);
        let remedy = format!("It takes {takes}");
        return Err(Failure::usage(format!("“{name}” has no levels"), remedy));
    };
    sheet::find_option(scale, wanted).ok_or_else(|| {
        let remedy = format!("Levels are {}", sheet::levels_in_words(framework, scale));
        Failure::usage(format!("“{name}” has no level “{wanted}”"), remedy)
    })
}

/// Finds an action by the beginning of its id or title.
pub(crate) fn action<'a>(
    plan: Option<&'a ActionPlan>,
    wanted: &str,
) -> Result<&'a Action, Failure> {
    let mut all = plan.map_or_default(ActionPlan::actions_as_added);
    all.extend(plan.into_iter().flat_map(ActionPlan::routines));
    if all.is_empty() {
        let remedy = "Add one with `muster action add TITLE`";
        return Err(Failure::failed("There are no actions yet", remedy));
    }
    let fits = |it: &&Action| match_name_or_id(&it.title, &it.id, wanted);
    pick_match("action", wanted, all, fits, |it| format!("{} ({})", it.title, it.id.short()))
}

/// Finds a framework by its id, the end of its id, its title, its hash, or a name with the version.
pub(crate) fn framework(all: Vec<Arc<Framework>>, wanted: &str) -> Result<Arc<Framework>, Failure> {
    let title = |it: &Framework| it.pack().in_english(&it.pack().title).to_owned();
    let fits = |framework: &Arc<Framework>| {
        let id = framework.pack().id.as_str();
        let version = &framework.pack().version;
        let title_and_version = format!("{} {version}", title(framework));
        let id_and_hash = format!("{id} {}", framework.hash().short());
        let full_names = [full_name(framework), title_and_version, id_and_hash];
        (full_names.iter().any(|it| it == wanted).then_some(MatchQuality::Exact))
            .or_else(|| match_name(id, wanted))
            .or_else(|| match_name(&title(framework), wanted))
            .or_else(|| match_ending(id, wanted))
            .or_else(|| match_name(&framework.hash().to_string(), wanted))
    };
    let name = |it: &Arc<Framework>| {
        format!("{} {} ({})", it.pack().id, it.pack().version, it.hash().short())
    };
    pick_match("framework", wanted, all, fits, name)
}

/// Returns the name of a framework that no other framework has: its id with the beginning of its
/// hash.
pub(crate) fn full_name(framework: &Framework) -> String {
    format!("{}-{}", framework.pack().id, framework.hash().short())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the name that `wanted` finds, or the exit code.
    fn find_name(wanted: &str, names: &[&str]) -> Result<String, u8> {
        let all: Vec<String> = names.iter().map(ToString::to_string).collect();
        let fits = |it: &String| match_name(it, wanted).or_else(|| match_ending(it, wanted));
        pick_match("thing", wanted, all, fits, Clone::clone).map_err(|it| it.exit_code())
    }

    #[test]
    fn a_person_is_found_by_any_word_of_the_name_unless_several_have_it() {
        let find = |wanted: &str, names: &[&str]| {
            let all: Vec<String> = names.iter().map(ToString::to_string).collect();
            let found =
                pick_match("member", wanted, all, |it| match_any_word(it, wanted), Clone::clone);
            found.map_err(|it| it.advice().unwrap().remedy)
        };
        let names = ["Dr. Ines Bülow", "Jürgen Weiß", "Ana", "Anatol Ines-Marie Roth"];
        assert_eq!(find("bülow", &names), Ok("Dr. Ines Bülow".to_owned()));
        assert_eq!(find("Ines Bül", &names), Ok("Dr. Ines Bülow".to_owned()));
        assert_eq!(find("ana", &names), Ok("Ana".to_owned()));
        let several = "Choose one: Dr. Ines Bülow, Anatol Ines-Marie Roth".to_owned();
        assert_eq!(find("Ines", &names), Err(several));
        let nobody = find("ürgen", &names).unwrap_err();
        assert!(nobody.contains("Dr. Ines Bülow, Jürgen Weiß"), "{nobody}");
    }

    #[test]
    fn every_name_that_a_message_prints_is_accepted() {
        let names = ["kessler-check 2026 (0a1b2c3d)", "kessler-check 2027 (e4b83010)"];
        for wanted in ["kessler-check 2027", "e4b83010", names[1]] {
            assert_eq!(find_name(wanted, &names), Ok(names[1].to_owned()), "{wanted}");
        }
        assert_eq!(find_name("kessler-check", &names), Err(2), "two begin like this");
    }

    #[test]
    fn a_unique_prefix_or_suffix_of_a_name_is_enough() {
        let names = ["Ana", "Anatol", "Björn", "gov.risk-01", "ops.risk-02"];
        assert_eq!(find_name("Ana", &names), Ok("Ana".to_owned()));
        assert_eq!(find_name("anat", &names), Ok("Anatol".to_owned()));
        assert_eq!(find_name("BJÖRN", &names), Ok("Björn".to_owned()));
        assert_eq!(find_name("risk-02", &names), Ok("ops.risk-02".to_owned()));
        assert_eq!(find_name(" risk-02", &names), Ok("ops.risk-02".to_owned()));
        assert_eq!(find_name("an", &names), Err(2), "two begin like this");
        assert_eq!(find_name("k-02", &names), Err(2), "an ending begins at a separator");
        assert_eq!(find_name("", &names), Err(2));
    }
}
