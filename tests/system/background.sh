#!/usr/bin/env bash
# Background sync with real windows, processes and login entries, behind NAT routers. background.py has the stories.
#
# usage: tests/system/background.sh [reviews | notifications | year]
#
# Needs all that tests/system/cities.sh needs. Screenshots land in .ci/out.
set -euo pipefail
cd "$(dirname "$0")/../.."
.ci/packages.sh iproute2 nftables openssl xvfb xauth xdotool imagemagick libgl1-mesa-dri libegl1 libxkbcommon-x11-0 dbus at-spi2-core libglib2.0-bin python3-pyatspi faketime dunst
. tests/system/cities.sh

for it in "${!relays[@]}"; do start_relay "$it"; done
mkdir -p .ci/out
XDG_RUNTIME_DIR=$place GSETTINGS_BACKEND=memory xvfb-run --auto-servernum --server-args='-screen 0 1200x800x24 -noreset' \
  dbus-run-session -- /usr/bin/python3 tests/system/background.py "$program" "$place" "$tag" "${1:-reviews}"
