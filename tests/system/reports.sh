#!/usr/bin/env bash
# Opens the demo's reports, in English and German, with poppler, LibreOffice and python-pptx, and validates them
# with openxml-audit and veraPDF. They land in .ci/out/reports.
set -euo pipefail
cd "$(dirname "$0")/../.."

tests/system/build.sh
.ci/packages.sh poppler-utils libreoffice-writer-nogui libreoffice-impress-nogui python3-venv
muster=${CARGO_TARGET_DIR:-target}/debug/muster
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
fail() { printf '\n!! %s\n' "$1" >&2; exit 1; }
pages() { pdfinfo "$1" | sed -n 's/^Pages: *//p'; }

# On its first sheet, type is 9 pt or more, down to the footnote, which has 8 pt.
check_page() {
  pdftohtml -xml -stdout -i -zoom 3 -l 1 "$1" | python3 -c '
import sys, xml.etree.ElementTree as xml
page = xml.parse(sys.stdin).getroot()
points = {it.get("id"): int(it.get("size")) / 3 for it in page.iter("fontspec")}
sizes = [points[it.get("font")] for it in sorted(page.iter("text"), key=lambda it: int(it.get("top")))]
while sizes[-1] == 8:
    sizes.pop()
sys.exit(min(sizes) < 9)' || fail "$1 has small print"
}

"$muster" demo --dir "$work/demo" --no-window > /dev/null
python3 -m venv "$work/python"
"$work/python/bin/pip" install --quiet python-pptx openxml-audit==0.8.0
tools=$(realpath -m "${CARGO_TARGET_DIR:-target}/verapdf")
PATH=$PATH:$tools/bin
if ! command -v verapdf > /dev/null && command -v micromamba > /dev/null; then
  micromamba create -q -y -p "$tools" -c conda-forge verapdf
fi

# The files that guests get, which the demo has no reason to write.
"$muster" --data-dir "$work/guests" --offline init Harbour --me Ana > /dev/null
"$muster" --data-dir "$work/guests" --offline member add Gus --dimensions all > /dev/null

for it in "en:Roadmap" "de:Fahrplan"; do
  language=${it%%:*} heading=${it#*:}
  out=.ci/out/reports/$language
  rm -rf "$out"
  mkdir -p "$out"
  report() { "$muster" --data-dir "$work/demo/mara" --offline report --language "$language" "$out/$1" "${@:2}" > /dev/null; }
  for format in pdf docx; do
    report "report.$format" --full
    report "page.$format"
  done
  report slides.pptx
  report package.zip
  python3 -m zipfile --extract "$out/package.zip" "$out/package"
  write() { "$muster" --data-dir "$work/$1" --offline "${@:2}" --language "$language" > /dev/null; }
  write demo/mara export "$out/record.xlsx" --record
  write demo/mara export "$out/plan.xlsx" --plan
  write demo/mara export "$out/answers.xlsx"
  mkdir "$out/guests"
  write guests ask --sheets "$out/guests"
  write guests ask --form microsoft --out "$out/guests/form.docx"
  for file in "$out"/{.,guests}/*.{docx,xlsx} "$out/slides.pptx" "$out"/package/*.xlsx; do
    "$work/python/bin/openxml-audit" "$file" > "$work/findings" || { cat "$work/findings"; fail "$file isn't valid Open XML"; }
  done
  if command -v verapdf > /dev/null; then
    verapdf --flavour ua1 --format text "$out"/{.,package}/*.pdf || fail "a PDF doesn't pass as PDF/UA"
  else
    printf '\n!! NOT RUN: PDF/UA: it needs verapdf, or micromamba to install that\n'
  fi
  HOME=$work timeout 300 soffice --headless --convert-to pdf --outdir "$out/office" "$out"/*.docx "$out/slides.pptx" > /dev/null

  for file in "$out"/{,office/}page.pdf; do
    check_page "$file"
    [ "$(pages "$file")" -le 2 ] || fail "$file has more than two pages"
    grep -q Saltmere <(pdftotext "$file" -) || fail "$file doesn't name the organisation"
  done
  for file in "$out"/{,office/}report.pdf; do
    [ "$(pages "$file")" -gt 5 ] || fail "$file has too few pages"
    [ "$(pdftotext "$file" - | grep -c "$heading")" -ge 2 ] || fail "$file lacks “$heading”, as a heading or in its contents"
  done
  grep -q '^Tagged: *yes' <(pdfinfo "$out/report.pdf") || fail "the PDF is not tagged"
  grep -q '^ *H2' <(pdfinfo -struct "$out/report.pdf") || fail "the PDF has no headings"
  grep -aq /Outlines "$out/report.pdf" || fail "the PDF has no outline"
  [ "$(pages "$out/office/slides.pdf")" -ge 6 ] || fail "LibreOffice shows fewer than six slides"
  "$work/python/bin/python" tests/system/slides.py "$out/slides.pptx"
done

# The pages of random series and of crowded reviews, for every framework.
mkdir "$work/pages"
MUSTER_PAGES=$work/pages cargo test --workspace --test laws
HOME=$work timeout 600 soffice --headless --convert-to pdf --outdir "$work/pages/office" "$work/pages"/*.docx > /dev/null
for file in "$work"/pages/{,office/}*.pdf; do check_page "$file"; done
echo "the reports open; see .ci/out/reports"
