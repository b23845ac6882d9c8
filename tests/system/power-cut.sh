#!/usr/bin/env bash
# Power cuts: an ext4 image on a loop device is copied while people create a workspace, join it and answer. Each copy is
# what a disk holds after its machine lost power at that moment. Everything that the program had reported as done by then
# must be there when the copy is opened. MUSTER_CUTS says how many copies are made. Needs root and loop devices.
set -euo pipefail
cd "$(dirname "$0")/../.."

tests/system/build.sh
# The mounts stay in a namespace of their own. Otherwise a process that another check starts with `ip netns exec` would
# keep a copy mounted, and the next mount would show that older copy.
if [ -z "${MUSTER_OWN_MOUNTS:-}" ]; then
  if ! refusal=$(unshare --mount true 2>&1); then
    printf '\n!! NOT RUN: power cuts: no mount namespace can be made here: %s\n' "$refusal"
    exit 0
  fi
  MUSTER_OWN_MOUNTS=1 MUSTER_BUILT=1 exec unshare --mount tests/system/power-cut.sh
fi
program=${MUSTER_PROGRAM:-$PWD/${CARGO_TARGET_DIR:-target}/debug/muster}
cuts=${MUSTER_CUTS:-12}
each=6
place=$(mktemp -d)
story=
end() {
  if [ -n "$story" ]; then kill -KILL -- "-$story" 2>/dev/null || true; wait "$story" 2>/dev/null || true; fi
  for it in disk cut; do
    if mountpoint -q "$place/$it"; then umount "$place/$it" || umount -l "$place/$it"; fi
  done
  rm -rf "$place"
}
trap end EXIT
fail() { printf '\n!! %s\n' "$1" >&2; exit 1; }
muster() { env -u DISPLAY -u WAYLAND_DISPLAY timeout 60 "$program" --offline "$@"; }

mkdir "$place/disk" "$place/cut"
truncate -s 48M "$place/empty.img"
mkfs.ext4 -q -E lazy_itable_init=0,lazy_journal_init=0 "$place/empty.img"
if ! mount -o loop "$place/empty.img" "$place/disk" 2> "$place/err"; then
  printf '\n!! NOT RUN: power cuts: no loop device can be mounted here: %s\n' "$(cat "$place/err")"
  exit 0
fi
umount "$place/disk"

# What happens on the disk. After each command that succeeded, a line in `done` says what is promised from then on.
cat > "$place/story" <<'STORY'
set -euo pipefail
program=$1 disk=$2 place=$3
on() { local device=$1; shift; timeout --foreground 60 "$program" --data-dir "$disk/$device" --bind 127.0.0.1 "$@"; }
promised() { echo "$*" >> "$place/done"; }
on ana init Harbour --me Ana --review "2026 H2" > /dev/null; promised ana opens
for n in 1 2 3; do on ana answer staffing.capacity 2 --note "ana-$n" > /dev/null; promised ana "ana-$n"; done
on ana invite Ben --dimensions leadership --out "$place/ticket" > /dev/null
"$program" --data-dir "$disk/ana" --bind 127.0.0.1 serve > "$place/serve.log" 2>&1 &
for _ in $(seq 100); do grep -q '@127.0.0.1:' "$place/serve.log" && break; sleep 0.1; done
on ben join "$place/ticket" --me Ben > /dev/null; promised ben opens
n=1
while :; do
  on ben answer staffing.capacity 3 --note "ben-$n" > /dev/null; promised ben "ben-$n"
  [ $((n % 3)) != 0 ] || on ben send > /dev/null
  n=$((n + 1))
done
STORY

# check NUMBER: opens the copy and looks for everything that was promised.
check() {
  local device what
  mount -o loop "$place/cut.img" "$place/cut"
  while read -r device what; do
    if [ "$what" = opens ]; then
      muster --data-dir "$place/cut/$device" verify > "$place/out" 2>&1 \
        || fail "cut $1: $device's workspace does not open: $(cat "$place/out")"
    elif [ "$device" = ben ]; then
      # Each of his drafts replaces the one before.
      muster --data-dir "$place/cut/ben" answer staffing.capacity > "$place/out" 2>&1 < /dev/null || true
      [ "$(sed -n 's/.*ben-\([0-9]*\).*/\1/p' "$place/out")" -ge "${what#ben-}" ] || fail "cut $1: ben lost “$what”: $(cat "$place/out")"
    else
      muster --data-dir "$place/cut/$device" discuss staffing.capacity --early > "$place/out" 2>&1 || true
      grep -qw -- "$what" "$place/out" || fail "cut $1: $device lost “$what”: $(cat "$place/out")"
    fi
  done < "$place/promised"
  umount "$place/cut"
}

number=0 promises=0
while [ "$number" -lt "$cuts" ]; do
  cp --sparse=always "$place/empty.img" "$place/disk.img"
  mount -o loop "$place/disk.img" "$place/disk"
  rm -f "$place/ticket"
  : > "$place/done"
  setsid env -u DISPLAY -u WAYLAND_DISPLAY bash "$place/story" "$program" "$place/disk" "$place" 2> "$place/story.log" &
  story=$!
  for _ in $(seq "$each"); do
    [ "$number" -lt "$cuts" ] || break
    sleep "0.$((RANDOM % 9 + 1))"
    kill -0 "$story" 2>/dev/null || fail "the story ended: $(cat "$place/story.log")"
    # Nothing is written while the copy is made; two equal ones show that nothing was on its way either.
    kill -STOP -- "-$story"
    cp "$place/done" "$place/promised"
    cp --sparse=always "$place/disk.img" "$place/cut.img"
    until cmp -s "$place/disk.img" "$place/cut.img"; do cp --sparse=always "$place/disk.img" "$place/cut.img"; done
    number=$((number + 1))
    promises=$((promises + $(wc -l < "$place/promised")))
    check "$number"
    kill -CONT -- "-$story"
  done
  kill -KILL -- "-$story" 2>/dev/null || true
  wait "$story" 2>/dev/null || true
  story=
  # The killed processes let go of their files one after the other.
  until umount "$place/disk" 2> /dev/null; do sleep 0.1; done
done
echo "$number power cuts: $promises things reported as done were there"
