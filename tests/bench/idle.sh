#!/usr/bin/env bash
# Measures idle sync in the background with one organisation and with ten, beside the previous release and Debian's Syncthing.
# Each organisation, and Syncthing's one folder, has five colleagues who are offline. Fails if one organisation needs more bytes,
# processor time or wake-ups than Syncthing, or ten need more than 3 MB an hour.
# Needs all that tests/system/cities.sh needs. MUSTER_PROGRAM and MUSTER_PREVIOUS should name release builds.
#
# usage: tests/bench/idle.sh [MINUTES]     The default is 60. Only a run of five hours includes the calls to absent colleagues.
set -euo pipefail
cd "$(dirname "$0")/../.."
seconds=$((${1:-60} * 60))
.ci/packages.sh iproute2 nftables openssl procps syncthing
previous=$(tests/system/previous-release.sh release)
. tests/system/cities.sh
people+=(dan) city[dan]=4 programs[dan]=$previous
add_home dan
for it in "${!relays[@]}"; do start_relay "$it"; done

# found WHO NAME: founds an organisation with five colleagues, who join by file.
found() {
  as "$1" init "$2" --me Lead
  for n in 1 2 3 4 5; do
    local colleague=$place/$1-$2-$n
    as "$1" --org "$2" --offline invite "Colleague $n" --dimensions leadership --yes --out "$colleague.ticket"
    inside "$1" "${programs[$1]:-$program}" --data-dir "$colleague" --offline join "$colleague.ticket" > /dev/null 2>&1
    inside "$1" "${programs[$1]:-$program}" --data-dir "$colleague" --offline export "$colleague.request" > /dev/null 2>&1
    as "$1" --org "$2" --offline import "$colleague.request"
  done
}
found ana Harbour
found dan Harbour
for it in Harbour Client{2..10}; do found ben "$it"; done

# Syncthing has no server here to discover or relay through, so it only dials its colleagues and searches the local network.
export STNOUPGRADE=1 HOME=$place
devices=
for n in 1 2 3 4 5; do
  syncthing generate --home "$place/peer-$n" --no-default-folder --skip-port-probing > /dev/null
  devices+="<device id='$(syncthing --home "$place/peer-$n" --device-id)'><address>tcp://198.18.9.$n:22000</address></device>"
done
mkdir "$place/syncthing" "$place/folder"
cat > "$place/syncthing/config.xml" <<END
<configuration version="35">
  <folder id="review" path="$place/folder" rescanIntervalS="3600" fsWatcherEnabled="true">$devices</folder>
  $devices
  <gui enabled="false"/>
  <options>
    <globalAnnounceEnabled>false</globalAnnounceEnabled><relaysEnabled>false</relaysEnabled><natEnabled>false</natEnabled>
    <urAccepted>-1</urAccepted><crashReportingEnabled>false</crashReportingEnabled>
  </options>
</configuration>
END
start cleo cleo syncthing --home "$place/syncthing" --no-browser
eventually logged cleo "Ready to synchronize"
# Only a user's own data folder has sync in the background.
for it in ana ben dan; do
  home=$place/$it-home
  mkdir -p "$home/.local/share"
  mv "$place/$it" "$home/.local/share/muster"
  inside "$it" env -u XDG_DATA_HOME -u XDG_CONFIG_HOME HOME="$home" "${programs[$it]:-$program}" config background on > /dev/null
done

# counters WHO: prints bytes in both directions, processor seconds, wake-ups, and private memory in kB.
counters() {
  local folders threads
  mapfile -t folders < <(ip netns pids "$tag-$1" | grep -vFxf <(pgrep -x timeout) | sed 's|^|/proc/|')
  mapfile -t threads < <(find "${folders[@]/%//task}" -mindepth 1 -maxdepth 1)
  inside "$1" awk '/wire:/ { printf "%d ", $2 + $10 }' /proc/net/dev
  awk -v hertz="$(getconf CLK_TCK)" '{ ticks += $14 + $15 } END { printf "%.2f ", ticks / hertz }' "${folders[@]/%//stat}"
  awk '/^voluntary_ctxt/ { all += $2 } END { printf "%d ", all }' "${threads[@]/%//status}"
  awk '/^RssAnon/ { own += $2 } END { print own }' "${folders[@]/%//status}"
}
sleep 180
declare -A before names=([ana]="Muster, one organisation" [ben]="Muster, ten" [cleo]=Syncthing [dan]="The previous release, one")
for it in "${people[@]}"; do before[$it]=$(counters "$it"); done
sleep "$seconds"
for it in cleo ana dan ben; do echo "$it|${names[$it]}|${before[$it]// /|}|$(counters "$it" | tr ' ' '|')"; done | awk -F'|' -v s="$seconds" '
  BEGIN {
    print "| | MB at the start | MB an hour | Of a core | Wake-ups a second | Private MB |"
    print "|---|---|---|---|---|---|"
  }
  {
    bytes[$1] = ($7 - $3) / 1e6 * 3600 / s; time[$1] = ($8 - $4) * 100 / s; wakes[$1] = ($9 - $5) / s
    printf "| %s | %.2f | %.2f | %.3f %% | %.1f | %.0f |\n", $2, $3 / 1e6, bytes[$1], time[$1], wakes[$1], $10 / 1e3
  }
  END { exit bytes["ana"] > bytes["cleo"] || time["ana"] > time["cleo"] || wakes["ana"] > wakes["cleo"] || bytes["ben"] > 3 }'
