#!/usr/bin/env bash
# Muster for Windows under Wine, which is not Windows: the unit tests; then the installer, a first review in the window up
# to its PDF, a review with two Linux devices, files that are open elsewhere, background sync, and the uninstaller. Needs root.
# Screenshots land in .ci/out.
# tests/system/windows.sh [SETUP.exe]     tries this installer, instead of building and testing the development build
set -euo pipefail
setup=${1:+$(realpath "$1")}
cd "$(dirname "$0")/../.."
target=$(realpath -m "${CARGO_TARGET_DIR:-target}")
export WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' LC_ALL=C.UTF-8

fail() { printf '!! %s\n' "$1" >&2; exit 1; }

# Makes an empty Windows in $WINEPREFIX.
make_prefix() {
  wineboot --init 2> /dev/null
  # Wine 8 lacks the library from which Rust takes random numbers. Without it every program ends silently.
  local library=$WINEPREFIX/drive_c/windows/system32/bcryptprimitives.dll
  [ -e "$library" ] || x86_64-w64-mingw32-gcc -shared -o "$library" -x c - -ladvapi32 <<'END'
#include <windows.h>
BOOLEAN NTAPI SystemFunction036(PVOID, ULONG);
__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE to, SIZE_T n) { return SystemFunction036(to, (ULONG)n); }
END
}

if [ -z "${MUSTER_ISOLATED:-}" ]; then
  .ci/packages.sh wine wine64 gcc-mingw-w64-x86-64-win32 xvfb xdotool imagemagick libgl1 libgl1-mesa-dri iproute2 procps poppler-utils
  if [ -z "$setup" ]; then
    tests/system/build.sh
    app/packaging/windows-package.sh "$target/windows" dev
    setup=$(ls -t "$target"/windows/*-setup.exe | head -n 1)
    echo "unit tests, except two: Wine's appends aren't atomic, and it reports no changes in existing subfolders"
    export WINEPREFIX=$target/windows/wine
    make_prefix
    # Some network tests have time limits. Under Wine, they miss them when they share the cores with other tests.
    app/packaging/windows-build.sh test --workspace --lib --quiet --no-fail-fast -- --test-threads=1 \
      --skip log_file::tests::concurrent_writers --skip pace::tests::writing_a_file_quickens
  fi
  MUSTER_ISOLATED=1 exec unshare --net timeout --kill-after=30 1200 tests/system/windows.sh "$setup"
fi

ip link set lo up
out=$PWD/.ci/out linux=${MUSTER_LINUX:-$target/debug/muster} work=$(mktemp -d)
mkdir -p "$out"
cd "$work"
export WINEPREFIX=$work/wine
Xvfb -displayfd 3 -screen 0 1280x900x24 -nolisten tcp -noreset 3> display 2> /dev/null &
xvfb=$!
trap 'wineserver -k || true; kill $xvfb; rm -rf "$work"' EXIT

# wait_for WHAT COMMAND…: waits two minutes for the command to succeed.
wait_for() {
  for _ in $(seq 240); do "${@:2}" > /dev/null 2>&1 && return; sleep 0.5; done
  picture failure
  find . -name '*.log' -exec tail -n 20 {} +
  fail "waited in vain: $1"
}
picture() { sleep 2; import -window root "$out/windows-$1.png"; }
has_window() { xdotool search --onlyvisible --name "$1"; }
not() { ! "$@"; }
# works COMMAND… and fails COMMAND… keep the output, which `said TEXT` checks.
works() { "$@" > said 2>&1 || { cat said; fail "failed: $*"; }; }
fails() { ! "$@" > said 2>&1 || fail "succeeded: $*"; }
said() { grep -qF -- "$1" said || { cat said; fail "not said: $1"; }; }

wait_for "a display" test -s display
DISPLAY=:$(cat display)
export DISPLAY
make_prefix
user=$WINEPREFIX/drive_c/users/$(id -un)
programs=$user/AppData/Local/Programs/Muster
ana() { wine "$programs/muster.exe" "$@"; }
ben() { "$linux" --data-dir ben "$@"; }
cleo() { "$linux" --data-dir cleo "$@"; }

echo "the installer"
wine "$setup" /S
shortcut=$(find "$user" -name Muster.lnk)
[ -n "$shortcut" ] || fail "there is no entry in the Start menu"
works wine reg query 'HKCU\Software\Classes\Muster.File\shell\open\command'; said muster-launcher.exe

echo "alone, in the window"
wine start /unix "$shortcut"
wait_for "the window" has_window '^Muster$'
window=$(has_window '^Muster$' | tail -n 1)
xdotool windowmove "$window" 0 30 windowfocus "$window"
picture first-start
[ "$(xdotool search --onlyvisible --name . | wc -l)" = 1 ] || fail "a second window is open, such as a console"
xdotool key Return
wait_for "the review" ana status
picture question
for _ in $(seq 16); do xdotool key --delay 400 3 Return; done
picture result
fails wine "$programs/uninstall.exe" /S "_?=$(winepath -w "$programs")"
[ -e "$programs/README.md" ] || fail "a running Muster was half removed"
xdotool key ctrl+q
wait_for "the end of the window" not has_window 'Muster'
data=$user/AppData/Local/muster/data
wait_for "an orderly end" test ! -e "$data/window.open"
[ ! -e "$user/AppData/Roaming/muster" ] || fail "data lies in the roaming profile"
works ana report board.pdf
works pdftotext board.pdf -; said Strategic
pdftoppm -png -r 60 -singlefile board.pdf "$out/windows-board"

echo "an error before the window"
wine "$programs/muster-launcher.exe" missing.muster-ticket &
wait_for "a message box" has_window '^Muster$'
picture error
xdotool windowfocus "$(has_window '^Muster$' | tail -n 1)" key Return
fails wait $!

echo "a review with Linux, through a folder"
ana() { wine "$programs/muster.exe" --data-dir ana "$@"; }
mkdir "shared ü"
works ana init "Harbour Logistics" --me Ana
works ana folder add "shared ü"
works ana invite Ben --dimensions leadership --out ticket
# As Windows PowerShell would write it.
iconv -t UTF-16 ticket > ticket-16
works ben join ticket-16 --me Ben --folder "shared ü"
works ana invite Cleo --dimensions staffing --out second-ticket
works cleo join second-ticket --me Cleo --folder "shared ü"
works ana status
works cleo answer L1 3
works cleo send --yes
echo "a policy" > 'Policy, 10:30?.txt'
works ben answer L1 2 --note "Überstunden"
works ben answer L1 --evidence 'Policy, 10:30?.txt'
works ben send --yes
works ana answer L1 3
works ana send --yes
works ana review end --yes
works ana review finish --yes
fingerprint() { "$1" result --json | grep -o '"fingerprint": *"[^"]*"' | head -n 1; }
for it in ben cleo; do
  [ "$(fingerprint ana)" = "$(fingerprint $it)" ] && fingerprint $it || fail "the fingerprints differ"
done
for it in pdf docx md; do works ana report "review.$it" --full; done
works ana report review.pptx
works ana export review.xlsx --record
works ana verify

echo "files that are open elsewhere"
x86_64-w64-mingw32-gcc -o hold.exe -x c - <<'END'
#include <windows.h>
int main(int n, char **v) {
  CreateFileA(v[1], GENERIC_READ, FILE_SHARE_READ | FILE_SHARE_WRITE * (n > 2), 0, OPEN_EXISTING, 0, 0);
  CloseHandle(CreateFileA("held", GENERIC_WRITE, 0, 0, CREATE_ALWAYS, 0, 0));
  while (GetFileAttributesA("held") != INVALID_FILE_ATTRIBUTES) Sleep(100);
}
END
# hold FILE [writable]: opens the file as Word would, until `release`.
hold() { wine hold.exe "$@" & holder=$!; wait_for "the other program" test -e held; }
release() { rm held; wait $holder; }
hold review.docx
fails ana report review.docx --full --force; said "open in another program"
release
alone() { wine "$programs/muster.exe" "$@"; }
hold "$(winepath -w "$data"/workspaces/*/log.sqlite)" writable
fails alone org delete "My organisation" --yes; said "open in another program"
release
works alone verify
works ana review open
works ana member add Con --dimensions leadership
works ana ask
hold "$(find ana -name 'Con*.eml')"
works ana ask
release

echo "background sync"
login='HKCU\Software\Microsoft\Windows\CurrentVersion\Run'
has_background() { [ "$(pgrep -fc 'muster[.]exe.? serve --background')" = "$1" ]; }
# Returns whether the background process has the organisation open.
is_syncing() { readlink "/proc/$(pgrep -f 'muster[.]exe.? serve --background')/fd/"* | grep log.sqlite; }
mkdir team
works alone folder add team
works alone config background on
wait_for "background sync" is_syncing
echo "the settings file"
settings="$WINEPREFIX/drive_c/Program Files/Muster/settings.toml"
mkdir -p "$(dirname "$settings")"
printf 'relays = []\r\nbackground = false\r\n' > "$settings"
wait_for "the end of background sync" has_background 0
fails wine reg query "$login" /v Muster
fails alone config background on; said "Your IT department doesn"
fails alone config sync public --yes; said "allow this relay"
rm "$settings"
works alone config background on
wait_for "background sync without the file" is_syncing
works wine reg query "$login" /v Muster; said 'muster-launcher.exe" serve --background'
entry=$(sed -n 's/.*REG_SZ *//p' said)
wine start /unix "$shortcut"
wait_for "the window" has_window '^Muster$'
wait_for "the pause" not is_syncing
picture beside-background
xdotool windowfocus "$(has_window '^Muster$' | tail -n 1)" key ctrl+q
wait_for "the end of the pause" is_syncing
wait_for "one process" has_background 1
wineserver -k
wait_for "the shutdown" has_background 0
echo "$entry" > login.cmd
works wine cmd /c login.cmd
wait_for "background sync after the login" is_syncing
not has_window . || fail "background sync shows a window"
works wine "$setup" /S
wait_for "background sync after the update" is_syncing

echo "the uninstaller"
wine "$programs/uninstall.exe" /S
wait_for "the removal" test ! -e "$programs"
[ ! -e "$shortcut" ] || fail "the entry in the Start menu is left"
wait_for "the removal of the file types" not wine reg query 'HKCU\Software\Classes\Muster.File'
[ -d "$data/workspaces" ] || fail "the user's data is gone"
has_background 0 || fail "background sync is still running"
fails wine reg query "$login" /v Muster
