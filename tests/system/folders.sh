#!/usr/bin/env bash
# The distributed team of tests/acceptance/sync/folders/distributed_team.rs over real folders: two Syncthing instances,
# `rclone bisync`, and a file system that ignores case. Then a folder that is mounted read-only. All traffic stays on
# 127.0.0.1.
#
# usage: tests/system/folders.sh [syncthing] [rclone] [exfat] [readonly]     Without arguments, all of them.
set -euo pipefail
cd "$(dirname "$0")/../.."

tests/system/build.sh
program=$(realpath "${CARGO_TARGET_DIR:-target}/debug/muster")
place=$(mktemp -d)
export place
running=() mounts=() loop=
end() {
  for it in "${running[@]}"; do kill "$it" 2>/dev/null && wait "$it" || true; done
  for it in "${mounts[@]}"; do umount "$it" || true; done
  [ -z "$loop" ] || losetup --detach "$loop"
  rm -rf "$place"
}
trap end EXIT
loud() { printf '\n!! NOT RUN: %s\n' "$1"; }
fail() { printf '\n!! %s\n' "$1" >&2; exit 1; }

# play FOLDER[:FOLDER] [CARRY]: plays the story. The function CARRY makes the two folders equal.
play() {
  MUSTER_FOLDERS=$1 MUSTER_CARRY=${2:-} timeout 900 cargo test --workspace --locked --quiet --test acceptance \
    sync::folders::distributed_team | tee "$place/played"
  grep -q '^test result: ok\. 1 passed' "$place/played" || fail "the story was not played"
  echo "$(find "${1##*:}" -name '*.muster' | wc -l) files, $(du -sk --apparent-size "${1##*:}" | cut -f1) KiB ($SECONDS s)"
}

# configure_syncthing SIDE: shares one folder between both sides. Everything that would contact a server is off.
configure_syncthing() {
  local side devices='' shared_with=''
  for side in a b; do
    devices+="<device id='${id[$side]}'><address>tcp://127.0.0.1:${port[$side]}</address></device>"
    shared_with+="<device id='${id[$side]}'/>"
  done
  cat > "$place/syncthing/$1.home/config.xml" <<XML
<configuration version="36">
  <folder id="team" path="$place/syncthing/$1" type="sendreceive" fsWatcherEnabled="false" rescanIntervalS="3600">
    $shared_with<minDiskFree unit="%">0</minDiskFree>
  </folder>
  $devices
  <gui enabled="true" tls="false"><address>$place/syncthing/$1.socket</address><apikey>test</apikey></gui>
  <options>
    <listenAddress>tcp://127.0.0.1:${port[$1]}</listenAddress><reconnectionIntervalS>5</reconnectionIntervalS>
    <globalAnnounceEnabled>false</globalAnnounceEnabled><localAnnounceEnabled>false</localAnnounceEnabled>
    <relaysEnabled>false</relaysEnabled><natEnabled>false</natEnabled><stunKeepaliveStartS>0</stunKeepaliveStartS>
    <urAccepted>-1</urAccepted><crashReportingEnabled>false</crashReportingEnabled>
    <autoUpgradeIntervalH>0</autoUpgradeIntervalH><startBrowser>false</startBrowser>
  </options>
</configuration>
XML
}

carry_with_syncthing() {
  local folders=$place/syncthing side
  for _ in $(seq 60); do
    for side in a b; do
      curl --silent --noproxy '*' --unix-socket "$folders/$side.socket" --header 'X-API-Key: test' --request POST \
        'http://localhost/rest/db/scan?folder=team' > /dev/null
    done
    for _ in $(seq 20); do
      diff --recursive --brief "$folders/a" "$folders/b" > "$folders/differences" 2>&1 && return
      sleep 0.1
    done
  done
  cat "$folders/differences" "$folders"/*.log >&2
  return 1
}

over_syncthing() {
  .ci/packages.sh syncthing curl || { loud "Syncthing: its package can't be installed here"; return; }
  # The ports lie below those that the system hands out.
  local side first=$((20000 + RANDOM % 10000))
  local -A id port=([a]=$first [b]=$((first + 1)))
  for side in a b; do
    mkdir -p "$place/syncthing/$side/.stfolder"
    syncthing generate --home "$place/syncthing/$side.home" --no-default-folder --skip-port-probing > /dev/null
    id[$side]=$(syncthing serve --home "$place/syncthing/$side.home" --device-id)
  done
  for side in a b; do
    configure_syncthing "$side"
    syncthing serve --home "$place/syncthing/$side.home" --no-browser --no-restart --no-upgrade \
      > "$place/syncthing/$side.log" 2>&1 &
    running+=($!)
  done
  export -f carry_with_syncthing
  play "$place/syncthing/a:$place/syncthing/b" carry_with_syncthing
  [ -z "$(find "$place"/syncthing/[ab] -name '*.sync-conflict-*')" ] || fail "two devices wrote the same file"
}

carry_with_rclone() {
  rclone bisync "$place/rclone/a" "$place/rclone/b" --config /dev/null --workdir "$place/rclone/state" --quiet "$@"
}

over_rclone() {
  .ci/packages.sh rclone || { loud "rclone bisync: its package can't be installed here"; return; }
  mkdir -p "$place"/rclone/{a,b}
  # bisync refuses folders that are empty.
  echo "a colleague's file" > "$place/rclone/a/notes.txt"
  carry_with_rclone --resync
  export -f carry_with_rclone
  play "$place/rclone/a:$place/rclone/b" carry_with_rclone
  [ -z "$(find "$place"/rclone/[ab] -name '*..path[12]' -o -name '*.conflict[0-9]*')" ] \
    || fail "two devices wrote the same file"
}

mount_exfat() {
  [ "$(id -u)" = 0 ] && .ci/packages.sh exfat-fuse exfatprogs \
    && truncate --size 64M "$place/stick.img" && mkfs.exfat "$place/stick.img" > /dev/null \
    && loop=$(losetup --find --show "$place/stick.img") \
    && mkdir "$place/stick" && mount.exfat-fuse "$loop" "$place/stick" > /dev/null
}

over_exfat() {
  mount_exfat || { loud "a file system that ignores case: it needs root, a loop device and FUSE"; return; }
  mounts+=("$place/stick")
  mkdir "$place/stick/Team"
  [ -d "$place/stick/TEAM" ] || fail "this file system tells upper from lower case"
  play "$place/stick/Team"
}

over_readonly() {
  local drive=$place/drive ana=(timeout 60 "$program" --data-dir "$place/ana")
  mkdir "$drive"
  if ! { [ "$(id -u)" = 0 ] && mount -t tmpfs tmpfs "$drive"; }; then
    loud "a read-only folder: it needs the right to mount one"
    return
  fi
  mounts+=("$drive")
  "${ana[@]}" init Harbour --me Ana > /dev/null 2>&1
  "${ana[@]}" folder add "$drive" > /dev/null 2>&1
  mount -o remount,ro "$drive"
  "${ana[@]}" review edit --title Spring 2> "$place/warning" || fail "a read-only folder stops the work"
  grep 'read-only' "$place/warning" || fail "a read-only folder is told as: $(cat "$place/warning")"
  mount -o remount,rw "$drive"
  "${ana[@]}" folder list --json | grep -q '"is_current": true' || fail "the folder did not catch up"
}

[ $# -gt 0 ] || set -- syncthing rclone exfat readonly
for way in "$@"; do
  echo "-- $way"
  "over_$way"
done
