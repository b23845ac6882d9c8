#!/usr/bin/env bash
# Lints the shell scripts with shellcheck, and the Python scripts with ruff.
set -euo pipefail
cd "$(dirname "$0")/../.."
.ci/packages.sh shellcheck python3-venv

wanted=0.17.9
tools=${CARGO_TARGET_DIR:-target}/ruff-$wanted
if [ ! -x "$tools/bin/ruff" ]; then
  python3 -m venv --clear "$tools"
  "$tools/bin/pip" install --quiet "ruff==$wanted"
fi

# scripts PATH...: lists the shell scripts there.
scripts() { git grep -lz -e '^#!/usr/bin/env bash' -e '^# shellcheck shell=' -- "$@"; }
scripts .ci app | xargs -0 shellcheck --external-sources
# The checks call their functions indirectly, and look for messages with typographic quotes.
scripts tests | xargs -0 shellcheck --external-sources --severity=warning --exclude=SC1111
# Their closures run within their loop, they read exit codes themselves, and lists of words are shorter as one string.
git ls-files -z '*.py' | xargs -0 "$tools/bin/ruff" check --no-cache --line-length 160 --ignore B023,PLW1510,SIM905
