#!/usr/bin/env bash
# Installs Debian packages that are missing; fails where that can't be done.
set -euo pipefail
missing=()
for package in "$@"; do
  dpkg-query -W -f='${Status}' "$package" 2>/dev/null | grep -q 'ok installed' || missing+=("$package")
done
[ "${#missing[@]}" -eq 0 ] && exit 0
[ "$(id -u)" = 0 ] || exit 1
export DEBIAN_FRONTEND=noninteractive
# Checks run side by side, but only one apt can.
exec 9> /var/lock/muster-packages
flock 9
apt-get update -qq >&2
apt-get install -y -qq --no-install-recommends "${missing[@]}" >&2
