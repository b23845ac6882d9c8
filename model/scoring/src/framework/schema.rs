//! The JSON Schema of packs, for editors. It is derived from the types, whose comments become its descriptions.
//!
//! The schema of the command line's output also uses those of names and numbers.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use crate::{ids::Name, scoring::Exact};

impl JsonSchema for Name {
    fn schema_name() -> Cow<'static, str> {
        "Name".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "string", "minLength": 1, "maxLength": Self::MAX})
    }
}

impl JsonSchema for Exact {
    fn schema_name() -> Cow<'static, str> {
        "Exact".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let (description, types): (_, &[_]) = if generator.contract().is_serialize() {
            (
                "An exact number as text: a decimal such as 2.6, or else a fraction such as 7/3.",
                &["string"],
            )
        } else {
            ("A whole number, or a decimal or fraction in quotes.", &["string", "integer"])
        };
        json_schema!({
            "description": description,
            "type": types,
            "pattern": "^-?[0-9]+([./][0-9]+)?$",
        })
    }
}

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
