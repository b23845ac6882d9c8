//! The log of synchronisations, and the reasons why a peer refused one.

use serde_json::{Value, json};

use crate::devices::{Device, Team};

fn last_exchange(device: &Device) -> Value {
    device.json(&["--offline", "log"])["exchanges"][0].clone()
}

#[test]
fn both_devices_log_a_synchronisation_with_its_route_and_counts() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ben.ok(&["--offline", "answer", "staffing.capacity", "2", "--note", "by hand"]);
    {
        let online = ana.serve();
        ben.sync_to(&online);
    }
    let output = last_exchange(ben);
    assert_eq!(output["peer"], json!("Ana"));
    assert_eq!(output["transport"], json!("this-machine"));
    assert_eq!(output["outcome"], json!("equal"));
    assert!(output["sent"].as_u64().is_some_and(|it| it > 0), "{output}");
    let text = ben.ok(&["--offline", "log", "--with", "Ana"]);
    assert!(text.contains("both are up to date"), "{text}");
    let all = ben.json(&["--offline", "log", "--with", "Cleo"]);
    let is_cleo = |it: &Value| it["peer"] == json!("Cleo");
    assert!(all["exchanges"].as_array().is_some_and(|it| it.iter().all(is_cleo)), "{all}");
}

#[test]
fn bundles_are_logged_too() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["--offline", "answer", "staffing.capacity", "2", "--note", "by stick"]);
    let file = ana.dir.join("for-all.bundle");
    let file = file.to_str().unwrap();
    ana.ok(&["--offline", "bundle", "export", file]);
    ben.ok(&["--offline", "bundle", "import", file]);
    let (export, import) = (last_exchange(ana), last_exchange(ben));
    for exchange in [&export, &import] {
        assert_eq!(
            (&exchange["transport"], &exchange["peer"]),
            (&json!("bundle"), &json!("a bundle"))
        );
    }
    assert!(export["sent"].as_u64().is_some_and(|it| it > 0), "{export}");
    assert!(import["received"].as_u64().is_some_and(|it| it > 0), "{import}");
}

#[test]
fn a_revoked_device_learns_of_its_revocation_from_a_bundle_for_other_devices() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    let file = ana.dir.join("for-all.bundle");
    let file = file.to_str().unwrap();
    let bens_device = ana.laptop_id("Ben");
    ana.ok(&["--offline", "members", "revoke-device", &bens_device, "--yes"]);
    ana.ok(&["--offline", "bundle", "export", file]);
    // Ben gets the revocation from Cleo, because any member can pass on what Ana signed.
    cleo.ok(&["--offline", "bundle", "import", file]);
    cleo.ok(&["--offline", "bundle", "export", file, "--force"]);

    let import = ["--offline", "bundle", "import", file];
    for args in [
        &import[..],
        &["members", "list"],
        &["review", "status"],
        &["answer", "staffing.capacity", "2"],
    ] {
        let output = ben.run(args);
        assert!(
            output.err.contains("Ana's device said that this device was removed from “Harbour”")
                && output.err.contains("no longer reaches others"),
            "{output:?}"
        );
    }
    let refused = ben.run(&import);
    assert!(refused.code == 1 && refused.err.contains("This device was removed"), "{refused:?}");
}

#[test]
fn a_removed_member_gets_an_explanation_and_advice() {
    let team = Team::new(&[]);
    let Team { ana, ben, .. } = &team;
    ana.ok(&["--offline", "members", "remove", "Ben", "--yes"]);
    let online = ana.serve();
    let to = ["--bind", "127.0.0.1", "sync", "--for", "20s", "--to", &online.address];
    let output = ben.run(&to);
    assert_eq!(output.code, 1, "{output:?}");
    assert!(output.err.contains("Ana's device reports that this device was removed"), "{output:?}");
    assert!(output.err.contains("stays readable"), "{output:?}");
    // Earlier exchanges may be listed with the same time.
    let log = ben.json(&["--offline", "log"]);
    let exchanges = log["exchanges"].as_array().unwrap();
    let refused = exchanges.iter().find(|it| it["outcome"] == "turned-away");
    assert_eq!(refused.map(|it| &it["reason"]), Some(&json!("removed")), "{log}");
    // The refusal is printed each time, also without an address.
    let without_address = ben.run(&["--bind", "127.0.0.1", "sync"]);
    assert!(
        without_address.err.contains("Ana's device reports that this device was removed"),
        "{without_address:?}"
    );
    let again = ben.run(&to);
    assert!(again.err.contains("Ana's device reports that this device was removed"), "{again:?}");
    // Existing data is kept, and each further command repeats the warning.
    for args in [
        &["verify"][..],
        &["answer", "staffing.capacity", "2"],
        &["result"],
        &["workspace", "list"],
    ] {
        let output = ben.run(&[&["--offline"], args].concat());
        assert_eq!(output.code, 0, "{output:?}");
        assert!(
            output.err.contains("Ana's device said that this device was removed"),
            "{output:?}"
        );
    }
    assert_eq!(ben.run(&["doctor"]).code, 1);
}
