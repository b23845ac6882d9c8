"""Turns a copy of the source into a test build of the next version. It adds what model/base/src/version.rs allows within a format.

usage: next-version.py FOLDER

If the built program finds the variable OTHER_RULES, it also rates, scores and hashes differently.
"""

import os
import re
import sys
from pathlib import Path

os.chdir(sys.argv[1])


def replace(path, old, new):
    text = Path(path).read_text("utf-8")
    if text.count(old) != 1:
        sys.exit(f"next-version.py is out of date: {path} has {old!r} {text.count(old)} times")
    Path(path).write_text(text.replace(old, new), "utf-8")


def insert_before(path, anchor, code):
    replace(path, anchor, f"{code}\n{anchor}")


for path, before in [("Cargo.toml", r"\[workspace.package\]"), ("Cargo.lock", r'name = "muster[^"]*"')]:
    text = Path(path).read_text("utf-8")
    Path(path).write_text(re.sub(rf'({before}\nversion = )".*"', r'\1"999.0.0"', text), "utf-8")

# A new fact about actions: each new one has an effort, which is shown as its description.
WRITING = "if entries.insert(key.to_text(), entry_text(edit)).is_some() {"
insert_before(
    "model/workspace/src/document/dossier.rs",
    WRITING,
    """if let DossierEdit::Plan { action, entry: ActionEntry::Title(_) } = edit {
        entries.insert(DossierKey::Action(*action, "effort".into()).to_text(), r#"{"effort":"large"}"#.into());
    }""",
)
insert_before(
    "model/workspace/src/document/dossier/plan.rs",
    "        plan\n    }",
    """for (id, action) in &mut plan.actions {
        for effort in self.0.values(&DossierKey::Action(*id, "effort".into()).to_text(), None) {
            action.description = effort.value;
        }
    }""",
)

# A new kind of entry, which a facilitator writes with each agreement.
insert_before(
    "model/workspace/src/document/dossier.rs",
    WRITING,
    """if let DossierEdit::Agree { review, .. } = edit {
        entries.insert(format!(r#"{{"venue":"{review}"}}"#), r#""online""#.into());
    }""",
)
insert_before(
    "model/workspace/src/document/dossier/known.rs",
    "match DossierKey::parse(key) {",
    """if key.starts_with(r#"{"venue":"#) { return true; }""",
)

# A new operation, which any member writes before they send their answers.
replace("model/workspace/src/control/op.rs", "#[serde(skip)]\n    Newer,", "Newer,")
replace("model/workspace/src/control/fold/rules.rs", "author.and(Err(RejectReason::Newer))", "author.map(drop)")
insert_before(
    "sync/node/src/replica/write.rs",
    "envelopes.extend(replica.write_with_similar(",
    "if matches!(first, Edit::Submit(_)) && !replica.is_joining() { replica.write_op(Op::Newer, now)?; }",
)

# A reworded framework.
replace("assets/frameworks/five-dimensions.yaml", "Is it clear to everyone", "Is it known to everyone")

# Other rules: checks don't count, every score is half a point lower, and both hashes have other labels.
OTHER = 'std::env::var_os("OTHER_RULES").is_some()'
insert_before(
    "model/scoring/src/score/respondents.rs",
    "let level = self.inputs.checks.get(&self.node.id)?",
    f"if {OTHER} {{ return None; }}",
)
insert_before(
    "model/scoring/src/score/measure.rs",
    "let number = round_value(measure, number);",
    f"let number = if {OTHER} {{ &number - &Exact::zero().midpoint(&Exact::whole(1)) }} else {{ number }};",
)
for path, label in [("signing.rs", '"muster result v1"'), ("views/fingerprint.rs", '"muster inputs v1"')]:
    replace(f"model/workspace/src/snapshot/{path}", label, f'if {OTHER} {{ "other" }} else {{ {label} }}')
