//! Colours of the banner with a result, which is dark in every theme.

use egui::Color32;

use super::{ColorPair, colors::rgb};

pub const GROUND: Color32 = rgb(0x18_24_52);
/// Secondary text, and its labels.
pub const STEP: ColorPair = ColorPair { fill: rgb(0x26_35_70), ink: rgb(0xcd_d6_f7) };
pub const CRITICAL: ColorPair = ColorPair { fill: rgb(0x52_30_56), ink: rgb(0xff_d5_d2) };
