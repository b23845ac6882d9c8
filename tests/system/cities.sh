# Three laptops, each behind a NAT router of its own, for the scripts that source this file. Their "internet" is a network
# namespace without a way out, in which iroh's relay server runs under the names of the public relays.
# Needs root, ip, nft, openssl and python3; tests/system/relay.sh builds the relay, or MUSTER_RELAY names it.

program=${MUSTER_PROGRAM:-$PWD/${CARGO_TARGET_DIR:-target}/debug/muster}
[ -n "${MUSTER_PROGRAM:-}" ] || tests/system/build.sh
relay=${MUSTER_RELAY:-$(tests/system/relay.sh)}
unset DISPLAY WAYLAND_DISPLAY MUSTER_SYNC MUSTER_NO_PUBLIC_RELAYS SSL_CERT_DIR {HTTP,HTTPS,ALL,NO}_PROXY {http,https,all,no}_proxy
place=$(mktemp -d)
tag=m3$$
people=(ana ben cleo)
declare -A city=([ana]=1 [ben]=2 [cleo]=3) running=()
# The programs of those who run another version.
declare -A programs=()
declare -A relays=([euc1-1]=203.0.113.1 [use1-1]=203.0.113.2 [usw1-1]=203.0.113.3 [aps1-1]=203.0.113.4)
name_server=203.0.113.53

end() {
  kill "${running[@]}" 2> /dev/null || true
  wait
  for it in internet "${people[@]}" "${people[@]/%/-router}"; do
    ip netns pids "$tag-$it" 2> /dev/null | xargs -r kill -9 || true
    ip netns delete "$tag-$it" 2> /dev/null || true
    rm -rf "/etc/netns/$tag-$it"
  done
  rm -rf "$place"
}
trap end EXIT
fail() { printf '\n!! %s\n' "$1" >&2; tail -n 15 "$place"/*.log >&2; exit 1; }
say() { echo "-- $1 ($SECONDS s)"; }
inside() { ip netns exec "$tag-$1" "${@:2}"; }

# start NAME NAMESPACE COMMAND…: runs a command in the background, with its output in NAME.log.
start() {
  : > "$place/$1.log"
  ip netns exec "$tag-$2" timeout 7200 "${@:3}" >> "$place/$1.log" 2>&1 &
  running[$1]=$!
}
stop() { local it; for it; do kill "${running[$it]}"; wait "${running[$it]}" || true; unset "running[$it]"; done; }
# After a failed search, commands don't search again for two minutes.
eventually() {
  local deadline=$((SECONDS + 210))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || fail "this never became true: $*"
    sleep 0.5
  done
}
logged() { grep -qF -- "$2" "$place/$1.log"; }

# as WHO ARGUMENTS…: runs Muster on that person's laptop, with its output in out.log and err.log.
as() { inside "$1" timeout 60 "${programs[$1]:-$program}" --data-dir "$place/$1" "${@:2}" > "$place/out.log" 2> "$place/err.log" || fail "this failed: $*"; }
said() { logged out "$1" || logged err "$1" || fail "Muster did not say: $1"; }
serve() { start "$1" "$1" "${programs[$1]:-$program}" --data-dir "$place/$1" serve; eventually logged "$1" "${2:-Harbour is online}"; }
# A command gives up on peers after seconds, which a busy machine can take.
prints() { as "$1" "${@:3}"; logged out "$2"; }
shows() { as "$1" --offline "${@:3}"; logged out "$2"; }

add_namespace() { ip netns add "$tag-$1"; inside "$1" ip link set lo up; }
add_address() { inside "$1" ip address add "$3" dev "$2"; inside "$1" ip link set "$2" up; }
set_name_server() { echo "nameserver $name_server" > "/etc/netns/$tag-$1/resolv.conf"; }

add_home() {
  local who=$1 router=$1-router n=${city[$1]}
  mkdir -p "/etc/netns/$tag-$who"
  set_name_server "$who"
  add_namespace "$who"
  add_namespace "$router"
  ip -n "$tag-$router" link add lan type veth peer name wire netns "$tag-$who"
  ip -n "$tag-$router" link add wan type veth peer name "to-$who" netns "$tag-internet"
  add_address "$who" wire "192.168.$n.20/24"
  add_address "$router" lan "192.168.$n.1/24"
  add_address "$router" wan "198.18.$n.2/24"
  add_address internet "to-$who" "198.18.$n.1/24"
  inside "$who" ip route add default via "192.168.$n.1"
  inside "$router" ip route add default via "198.18.$n.1"
  inside "$router" sysctl -qw net.ipv4.ip_forward=1
  inside "$router" nft -f - <<< 'table ip home {
    chain outgoing { type nat hook postrouting priority 100; oifname "wan" masquerade; }
    chain incoming { type filter hook input priority 0; iifname "wan" drop; }
    chain passing { type filter hook forward priority 0; ip saddr 198.18.0.0/16 ip protocol udp counter; }
  }'
}
has_direct_traffic() { [[ $(inside "$1-router" nft list chain ip home passing) =~ packets\ [0-9]{2} ]]; }
block_direct_traffic() { inside "$1-router" nft add rule ip home passing ip saddr 198.18.0.0/16 drop; }

listens() { [ -n "$(inside internet ss -Hltn src "$1")" ]; }
# Starts a relay with the settings of the relay guide, but open to all.
start_relay() {
  local address=${relays[$1]}
  {
    echo "http_bind_addr = '$address:80'"
    sed -n '/^```toml$/,/^```$/{/^```/d;/TOKEN/d;/^relay_urls/d;p}' assets/guides/en/relay.md
  } > "$place/$1.toml"
  start "$1" internet env -C "$place" "$relay" --config-path "$1.toml"
  eventually listens "$address:443"
}

add_namespace internet
inside internet sysctl -qw net.ipv4.ip_forward=1
for it in "${relays[@]}" "$name_server"; do add_address internet lo "$it/32"; done
for it in "${people[@]}"; do add_home "$it"; done
key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 400)
openssl req -x509 "${key[@]}" -keyout "$place/root.key" -out "$place/root.crt" -subj /CN=root 2> /dev/null
openssl req -x509 "${key[@]}" -keyout "$place/relay.key" -out "$place/relay.crt" -subj /CN=relay -CA "$place/root.crt" \
  -CAkey "$place/root.key" -addext 'subjectAltName=DNS:*.relay.n0.iroh.link' -addext basicConstraints=CA:FALSE 2> /dev/null
export SSL_CERT_FILE=$place/root.crt
# Here the public relays' names lead to this script's own servers.
unset MUSTER_NO_PUBLIC_RELAYS
records=()
for it in "${!relays[@]}"; do records+=("$it=${relays[$it]}"); done
start names internet python3 tests/system/name-server.py "$name_server" "${records[@]}"
eventually logged names ready
