//! A removed device learns of its removal, from a bundle or over the network.

use crate::support::devices::Team;

#[test]
fn a_revoked_device_learns_of_its_revocation_from_a_bundle_for_other_devices() {
    let team = Team::new(&[]);
    let Team { ana, ben, cleo, .. } = &team;
    let file = ana.dir.join("for-all.bundle");
    let file = file.to_str().unwrap();
    let bens_device = ana.laptop_id("Ben");
    ana.ok(&["--offline", "member", "remove", "--device", &bens_device, "--yes"]);
    ana.ok(&["--offline", "export", file]);
    // Ben gets the revocation from Cleo, because any member can pass on what Ana signed.
    cleo.ok(&["--offline", "import", file]);
    cleo.ok(&["--offline", "export", file, "--force"]);

    let import = ["--offline", "import", file];
    for args in
        [&import[..], &["member", "list"], &["status"], &["answer", "staffing.capacity", "2"]]
    {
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
    ana.ok(&["--offline", "member", "remove", "Ben", "--yes"]);
    let online = ana.serve();
    let to = ["--bind", "127.0.0.1", "sync", "--for", "20s", "--to", &online.address];
    let output = ben.run(&to);
    assert_eq!(output.code, 1, "{output:?}");
    assert!(output.err.contains("Ana's device reports that this device was removed"), "{output:?}");
    assert!(output.err.contains("stays readable"), "{output:?}");
    // The refusal is printed each time, also without an address.
    let without_address = ben.run(&["--bind", "127.0.0.1", "sync"]);
    assert!(
        without_address.err.contains("Ana's device reports that this device was removed"),
        "{without_address:?}"
    );
    let again = ben.run(&to);
    assert!(again.err.contains("Ana's device reports that this device was removed"), "{again:?}");
    // Existing data is kept, and each further command repeats the warning.
    for args in
        [&["verify"][..], &["answer", "staffing.capacity", "2"], &["result"], &["org", "list"]]
    {
        let output = ben.run(&[&["--offline"], args].concat());
        assert_eq!(output.code, 0, "{output:?}");
        assert!(
            output.err.contains("Ana's device said that this device was removed"),
            "{output:?}"
        );
    }
    assert_eq!(ben.run(&["doctor"]).code, 1);
}
