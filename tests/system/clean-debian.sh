#!/usr/bin/env bash
# The package in a Debian that never saw Rust: it installs, the demo plays, a report is written as PDF, a second person
# joins by double-clicking a ticket, and after its removal only the user's data is left. Needs root.
# tests/system/clean-debian.sh PACKAGE.deb [PREVIOUS.deb]
#
# With the package of the previous release, that is installed first, and begins a review that the new one finishes.
set -euo pipefail
package=$(realpath "$1")
previous=${2:+$(realpath "$2")}
cd "$(dirname "$0")/../.."
.ci/packages.sh debootstrap iproute2
mkdir -p .ci/out
out=$PWD/.ci/out
root=$(mktemp -d)
chmod 755 "$root"
cleanup() {
  local code=$?
  trap - EXIT
  for it in dev/shm dev proc; do umount -l "$root/$it" 2> /dev/null || true; done
  # A folder that is still mounted would be emptied with the rest.
  if grep -q " $root/" /proc/mounts; then echo "!! still mounted: $root" >&2; else rm -rf "$root"; fi
  exit "$code"
}
trap cleanup EXIT
trap 'exit 130' INT TERM
fail() { printf '!! %s\n' "$1" >&2; exit 1; }

echo "a clean Debian"
mirror=${MUSTER_MIRROR:-$(grep -rhoE 'https?://[^ ]+/debian/?( |$)' /etc/apt/sources.list /etc/apt/sources.list.d 2> /dev/null | head -n 1 || true)}
debootstrap --variant=minbase "${MUSTER_DEBIAN:-$(. /etc/os-release; echo "$VERSION_CODENAME")}" "$root" \
  ${mirror:-http://deb.debian.org/debian} > "$out/debootstrap.txt" || fail "debootstrap: see $out/debootstrap.txt"
mount -t proc proc "$root/proc"
mount -t tmpfs dev "$root/dev"
mkdir "$root/dev/shm"
for it in null zero random urandom; do
  cp -a "/dev/$it" "$root/dev/$it"
done
cp /etc/resolv.conf "$root/etc/" 2> /dev/null || true
cp -r /etc/apt/apt.conf.d/. "$root/etc/apt/apt.conf.d/"

inside() { env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 DEBIAN_FRONTEND=noninteractive ${http_proxy:+http_proxy="$http_proxy"} chroot "$root" "$@"; }
# The user's commands run in a network namespace that has only loopback.
as_user() {
  unshare --net sh -c 'ip link set lo up && exec "$@"' - env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 chroot "$root" \
    setpriv --reuid=1000 --regid=1000 --clear-groups env HOME=/home/ana USER=ana DISPLAY=:77 "$@"
}
inside apt-get update -qq
inside apt-get install -y -qq --no-install-recommends xvfb xdotool imagemagick xdg-utils libfile-mimeinfo-perl \
  shared-mime-info desktop-file-utils > "$out/apt.txt"
inside useradd --create-home --uid 1000 ana
# Directories that the package manager itself keeps change with every package.
files() { (cd "$root" && find etc opt usr var home \( -path var/lib/dpkg -o -path var/lib/apt -o -path var/cache -o -path var/log \) -prune -o -print | sort); }

lead() { as_user muster --offline "$@"; }
colleague() { as_user muster --offline --data-dir /home/ana/colleague "$@"; }
fingerprint() { "$1" result --json | grep -m 1 '"fingerprint"'; }

begin_review() {
  as_user mkdir /home/ana/shared
  lead init Dairy --me Ana --review First
  lead folder add /home/ana/shared
  lead invite Cem --dimensions staffing --out /home/ana/cem.muster-ticket
  colleague join /home/ana/cem.muster-ticket --folder /home/ana/shared
  lead sync
  colleague sync
  for question in L{1..9} P{1..10} T{1..10} M{1..8} S{1..9}; do
    lead answer "$question" 3
  done
  for question in S{1..8}; do
    colleague answer "$question" 3 --note "Before the update"
  done
}

finish_review() {
  colleague answer S9 3
  colleague send
  lead sync
  lead send
  lead review end --yes
  lead review finish
  lead sync
  colleague sync
  lead verify
  colleague verify
}

echo "installed"
cp "$package" "$root/tmp/muster.deb"
# Its libraries come first, so that what is left at the end is the package's own.
read -ra depends <<< "$(dpkg-deb -f "$package" Depends | sed 's/([^)]*)//g; s/,//g')"
inside apt-get install -y -qq --no-install-recommends "${depends[@]}" >> "$out/apt.txt"
files > "$out/before.txt"
if [ -n "$previous" ]; then
  cp "$previous" "$root/tmp/previous.deb"
  inside apt-get install -y -qq --no-install-recommends /tmp/previous.deb >> "$out/apt.txt"
  echo "a review begins in $(as_user muster --version)"
  begin_review > "$out/update.txt"
fi
inside apt-get install -y -qq --no-install-recommends /tmp/muster.deb >> "$out/apt.txt"
as_user muster --version
if [ -n "$previous" ]; then
  echo "the review is finished"
  finish_review >> "$out/update.txt"
  signed=$(fingerprint lead)
  [ "$signed" = "$(fingerprint colleague)" ] || fail "the two have different results: see $out/update.txt"
  lead discuss S1 | grep 'Before the update' > /dev/null || fail "a note from before the update is gone"
fi

echo "the demo"
as_user env -u DISPLAY timeout 300 muster demo --dir /home/ana/demo > "$out/demo.txt" 2>&1 || fail "the demo: see $out/demo.txt"

echo "a report as PDF"
as_user muster --data-dir /home/ana/demo/mara report /home/ana/review.pdf --full
[ "$(head -c 5 "$root/home/ana/review.pdf")" = %PDF- ] || fail "the report is no PDF"

echo "a ticket, double-clicked"
as_user muster --data-dir /home/ana/ana init Harbour --me Ana > /dev/null
as_user muster --data-dir /home/ana/ana --bind 127.0.0.1 invite Ben --role observer --out /home/ana/ben.muster-ticket > /dev/null
[ "$(as_user xdg-mime query filetype /home/ana/ben.muster-ticket)" = application/x-muster-ticket ] || fail "the ticket has no type"
[ "$(as_user xdg-mime query default application/x-muster-ticket)" = muster.desktop ] || fail "Muster doesn't open tickets"
as_user sh -c '
  Xvfb :77 -screen 0 1280x800x24 -nolisten tcp & screen=$!
  muster --data-dir /home/ana/ana --bind 127.0.0.1 serve & host=$!
  sleep 3
  export MUSTER_DATA_DIR=/home/ana/ben
  xdg-open /home/ana/ben.muster-ticket & opened=$!
  timeout 60 xdotool search --sync --onlyvisible --name "^Muster$" > /tmp/window
  xdotool windowfocus "$(head -n 1 /tmp/window)" sleep 5 key Return sleep 13
  import -window root /tmp/ticket.png
  kill "$(xdotool getwindowpid "$(head -n 1 /tmp/window)")"
  wait $opened
  kill $screen $host
  wait
' > "$out/window.txt" 2>&1 || true
[ -s "$root/tmp/ticket.png" ] || fail "no window: see $out/window.txt"
cp "$root/tmp/ticket.png" "$out/clean-debian-ticket.png"
as_user muster --data-dir /home/ana/ana member list > "$out/members.txt"
grep -q '^Ben ' "$out/members.txt" || fail "Ben has not joined: see $out/clean-debian-ticket.png"

echo "removed"
inside apt-get purge -y -qq muster >> "$out/apt.txt"
files > "$out/after.txt"
left=$(comm -13 "$out/before.txt" "$out/after.txt" | grep -vE '^home/ana/' || true)
[ -z "$left" ] || fail "left behind: $left"
[ -d "$root/home/ana/ana" ] || fail "the user's data is gone"
echo "nothing is left but the user's data; look at $out/clean-debian-ticket.png"
