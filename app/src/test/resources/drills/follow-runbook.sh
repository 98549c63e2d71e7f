# shellcheck shell=bash
# Follows docs/operating/etcd-runbook.md, and knows nothing but the page.
state() { p | grep " $1$" | cut -c1; }
quick_flushes() { c "$(url "$1")/metrics" | grep '^etcd_disk_wal_fsync.*"0.128"'; }
has_slow_links() {
  c "$(url "$healthy")/metrics" | grep "round_trip_time_seconds_sum.*$(id_of "$1")" | awk '$2 > 0.15' | grep .
}
move_leader() { retry all move-leader "$(id_of "$healthy")"; }

slow_requests() {
  move_leader
  before=$(quick_flushes "$leader")
  sleep 3
  if for _ in 1 2 3 4 5; do state "$leader"; sleep 0.1; done | grep -q T; then
    answer host-starved "$leader" && replace "$leader"
  elif [ "$before" = "$(quick_flushes "$leader")" ]; then
    answer slow-disk "$leader" && replace "$leader"
  elif has_slow_links "$leader" || { sleep 32; has_slow_links "$leader"; }; then
    answer link-slow "$leader"
  else
    different_data
  fi
}

no_answer() {
  cd "$LIFEBOAT_DATA" || return
  if [ -n "$CERT" ] && ! openssl x509 -checkend 0 -in "pki/$1.crt"; then
    answer certificate-expiry
    renew_certificates
  elif [ "$(state "$1")" = T ]; then
    answer node-frozen "$1" && lifeboat member kill "$1" && lifeboat member start "$1"
  elif grep -q 'failed to open database' "$1.log"; then
    answer file-damage "$1" && replace "$1"
  elif [ $# = 1 ]; then
    answer disk-wiped "$1" && replace "$1"
  else
    answer disk-wiped "$@"
    healthy=$(members 1)
    on "$healthy" snapshot save "$DATA/survivor.db"
    member stop "$healthy"
    for member in n1 n2 n3; do restore $member "$DATA/survivor.db"; done
  fi
}

space() {
  if all alarm list | grep NOSPACE; then
    answer quota-exceeded
  else
    answer store-growth
    busiest=$(all get '' --prefix --keys-only --sort-by=VERSION --order=DESCEND --limit=1)
    all put drill/stop "${busiest%/*}/"
  fi
  all compact --physical "$(revision)"
  for member in n1 n2 n3; do on $member defrag; done
  all alarm disarm
}

different_data() {
  status=$(all endpoint hashkv --rev "$(revision)")
  odd=$(members "/$(cut -d, -f2 <<<"$status" | sort | uniq -u)/")
  healthy=$leader
  answer file-damage "$odd" && replace "$odd"
}

lifeboat task ack
status=$(all endpoint status)
console=$(lifeboat status)
echo "$console"
page=$(sed -n '/^Alarms:/,$p' <<<"$console" | grep -v Cleared)
leader=$(members '/, true, /')
leaderless=$(members '/no leader/')
healthy=$(members '!/, true, |no leader/' | head -1)
mapfile -t silent < <({ printf 'n%s\n' 1 2 3; members NF; } | sort | uniq -u)
if [ ${#silent[@]} -gt 0 ]; then
  no_answer "${silent[@]}"
elif [ -n "$leaderless" ]; then
  move_leader
  answer link-cut "$leader" "$leaderless"
else
  case $page$status in
    *Database* | *NOSPACE*) space ;;
    *Slow* | *Durations*) slow_requests ;;
    *) different_data ;;
  esac
fi
