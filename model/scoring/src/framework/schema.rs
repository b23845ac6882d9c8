//! The JSON Schema of packs, for editors. It is derived from the types, whose comments become its
//! descriptions.

#[test]
fn the_published_schema_matches_the_types() {
    use expect_test::expect_file;
    use schemars::generate::SchemaSettings;

    use super::{Pack, parse::FORMAT};

    // Draft 7 has the widest support in editors.
    let generator = SchemaSettings::draft07().into_generator();
    let mut schema = generator.into_root_schema_for::<Pack>().to_value();
    schema["title"] = "Muster framework pack".into();
    schema["properties"]["muster_pack"]["const"] = FORMAT.into();
    // These keys are optional in the types, so that the checks can explain why they are needed.
    for (part, key) in [("", "languages"), ("", "scales"), ("/definitions/Measure", "blank")] {
        let required = &mut schema.pointer_mut(part).unwrap()["required"];
        required.as_array_mut().unwrap().push(key.into());
    }
    schema.sort_all_objects();
    expect_file!["../../../../assets/frameworks/pack.schema.json"]
        .assert_eq(&format!("{schema:#}\n"));
}
