# shellcheck shell=bash disable=SC2086,SC2046
# Follows docs/operating/etcd-runbook.md, and reads only what a trainee can.
state() { p | grep " $1$" | cut -c1; }
metric() { c "$(url "$1")/metrics" | grep "$2"; }
move_leader() { retry all move-leader "$(id_of "$1")"; }
is_named() { lifeboat task | grep -q 'back to health'; }

look() {
  status=$(all endpoint status)
  leader=$(members '/, true, /')
  silent=$({ tr , '\n' <<<"$ENDPOINTS" | sed 's/.*\(.\)/n\1/'; members NF; } | sort | uniq -u)
}

# Each check prints a cause with its members, or nothing.

# A member that only needs a start comes first.
check_answers() {
  [ -n "$silent" ] || return
  cd "$DATA" || return
  if [ -n "$CERT" ] && ! openssl x509 -checkend 0 -in pki/n1.crt >&2; then
    echo certificate-expiry && return
  fi
  for member in $silent; do
    if [ "$(state $member)" = T ]; then
      echo 1 node-frozen $member
    elif [ -n "$(state $member)" ]; then
      continue
    elif grep -q 'failed to open database' $member.log; then
      echo 2 file-damage $member
    elif grep -q 'already been bootstrapped' $member.log || ! ls $member/member/wal/*.wal >&2; then
      echo 2 disk-wiped $(for each in $silent; do [ -n "$(state $each)" ] || echo $each; done)
    else
      echo 1 node-killed $member
    fi
  done | sort | head -1 | cut -c3-
}

check_leader() {
  [ -n "$(members '/no leader/')" ] && sleep 5 && look
  leaderless=$(members '/no leader/')
  [ -n "$leaderless" ] && [ -n "$leader" ] || return
  lost=$(tail -n +"$(grep -n 'elected leader' "$DATA/$leaderless.log" | tail -1 | cut -d: -f1)" "$DATA/$leaderless.log" |
    grep 'lost TCP streaming connection' | grep -o '"remote-peer-id":"[0-9a-f]*"' | sort -u | wc -l)
  if [ "$lost" -gt 1 ]; then echo node-isolated $leaderless; else echo link-cut $leader $leaderless; fi
}

check_space() {
  if all alarm list | grep -q NOSPACE; then
    echo quota-exceeded
  elif lifeboat status | sed -n '/^Alarms:/,$p' | grep -v Cleared | grep -q DatabaseGrowth; then
    echo store-growth
  fi
}

check_processors() {
  for member in $(members NF); do
    for _ in 1 2 3 4 5; do state $member; sleep 0.1; done | grep -q T && echo host-starved $member && return
  done
}

check_disks() {
  fsyncs() { for member in $(members NF); do echo $member $(metric $member '^etcd_disk_wal_fsync.*\("0.128"\|count\)' | cut -d' ' -f2); done; }
  { fsyncs; sleep 3; fsyncs; } | awk '$1 in quick && $2 == quick[$1] && $3 > count[$1] {print "disk-slow", $1; exit} {quick[$1] = $2; count[$1] = $3}'
}

check_hashes() {
  status=$(all endpoint hashkv --rev "$(revision)")
  odd=$(cut -d, -f2 <<<"$status" | sort | uniq -u)
  [ "$(wc -l <<<"$status") $(wc -w <<<"$odd")" = '3 1' ] && echo file-damage "$(members "/$odd/")"
}

is_quick() { for _ in 1 2 3; do on "$1" endpoint health 2>&1; done | grep -qE 'took = ([0-9]{1,2}|1[0-4][0-9])\.[0-9]*ms|µs'; }

# Both other members must see it far away, and its reads must still be slow. A slow leader slows all reads.
check_links() {
  for member in $(if is_quick "$leader"; then members '!/, true, /'; else echo $leader; fi); do
    is_quick $member && continue
    id=$(id_of $member)
    for peer in $(members NF); do metric $peer "round_trip_time_seconds_sum.*$id"; done |
      awk -v member=$member '$2 > 0.15 {far++} END {if (far > 1) print "link-slow", member}'
  done | head -1
}

find_cause() {
  look
  healthy=${leader:-$(members NF | head -1)}
  for check in answers leader space processors disks hashes links; do
    found=$(check_$check)
    [ -n "$found" ] && ! grep -qx "$found" <<<"$named" && return
  done
  false
}

mitigate() { # CAUSE MEMBER...
  healthy=$(members NF | grep -vx -e "${2:-}" -e "${3:-}" | head -1)
  case $1 in host-starved | disk-slow | link-slow | link-cut) [ "$2" != "$leader" ] || move_leader "$healthy" ;; esac
}

lasts() {
  case $1 in node-frozen | host-starved | disk-slow) sleep 15 && find_cause && [ "$found" = "$*" ] ;; esac
}

repair() { # CAUSE MEMBER...
  healthy=$(members NF | grep -vx -e "${2:-}" -e "${3:-}" | head -1)
  case "$1 $#" in
    certificate-expiry*) renew_certificates ;;
    node-frozen*) member kill "$2" && member start "$2" ;;
    node-killed*) member start "$2" ;;
    'disk-wiped 3')
      on "$healthy" snapshot save "$DATA/survivor.db"
      member stop "$healthy"
      for each in n1 n2 n3; do restore $each "$DATA/survivor.db"; done
      ;;
    host-starved* | disk-* | file-damage*)
      [ "$2" != "$leader" ] || move_leader "$healthy"
      replace "$2"
      eval "$(lifeboat env --plain)"
      ;;
    quota-exceeded* | store-growth*)
      busiest=$(all get '' --prefix --keys-only --sort-by=VERSION --order=DESCEND --limit=1)
      [ "$1" != store-growth ] || all put drill/stop "${busiest%/*}/"
      all compact --physical "$(revision)"
      for each in n1 n2 n3; do on $each defrag; done
      all alarm disarm
      ;;
  esac
  case $1 in node-frozen | node-killed) retry on "$2" endpoint health ;; esac
}

named=
until is_named || [ $SECONDS -gt 200 ]; do
  lifeboat task ack
  if find_cause || { sleep 32; lifeboat task ack; find_cause; }; then
    cause=$found
    mitigate $cause
    lasts $cause || continue
    lifeboat task ack
    answer $cause
    named+=$cause$'\n'
    repair $cause
  elif [ -z "$named" ]; then
    answer nothing-lasting
  fi
done
