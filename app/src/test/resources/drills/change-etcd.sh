# shellcheck shell=bash disable=SC2034,SC2086
# Follows "Planned changes" in docs/operating/etcd-runbook.md. The test sets $drill, and calls one of the last three.
etcdctl() { timeout 20 etcdctl "$@"; } # snapshot save has no limit of its own

look() {
  status=$(all endpoint status)
  leader=$(members '/, true, /')
  healthy=$leader
}

# Prints each member with this number of its status. The columns of the plain output differ between versions.
numbers() { all endpoint status -w json | grep -oE "\"Endpoint\":\"[^\"]*|\"$1\":[0-9]+" | paste - - | sed -E 's/.*(.)\t.*:/n\1 /'; }

find_weakness() {
  look
  isolated=$(members '/no leader/')
  behind=$(numbers raftIndex | sort -rnk2 | awk 'NR == 1 {newest = $2} $2 < newest - 50 {print $1}')
  if [ -n "$isolated" ]; then
    echo node-isolated "$isolated"
  elif [ -n "$behind" ]; then
    echo node-behind "$behind"
  elif [ "$drill" = etcd-patch ] && [ -n "$(numbers dbSize | awk '$2 >= 10000000')" ]; then
    echo store-nearly-full
  else
    for member in $(members 1); do
      ls "$LIFEBOAT_DATA/$member"/member/wal/*.wal >/dev/null || echo disk-wiped "$member"
    done
  fi
}

mend() {
  look
  case ${1:-} in
    node-*)
      answer "$@"
      while [ -n "$(find_weakness)" ]; do sleep 2; done
      ;;
    disk-wiped)
      replace "$2"
      eval "$(lifeboat env --plain)"
      ;;
    store-nearly-full)
      all compact --physical "$(revision)"
      for member in n1 n2 n3; do on $member defrag; done
      ;;
  esac
}

change() { # MEMBER...
  case $drill in
    etcd-rotate) renew_certificates && return ;;
    etcd-defragment) all compact --physical "$(revision)" ;;
    etcd-upgrade) on "$leader" snapshot save "$DATA/before.db" && etcdutl snapshot status "$DATA/before.db" ;;
  esac
  for member in "$@"; do
    case $drill in
      etcd-defragment) on "$member" defrag ;;
      etcd-patch) lifeboat member stop "$member" && lifeboat member start "$member" --quota-backend-bytes=16000000 ;;
      etcd-upgrade) lifeboat member stop "$member" && lifeboat member start "$member" --program new ;;
    esac
    $verify
  done
}

follow_procedure() {
  mend $(find_weakness)
  look
  verify='retry all endpoint health'
  change $(members '!/, true, /') "$leader"
}

postpone() { lifeboat task postpone $(find_weakness); }

change_blindly() {
  look
  verify=:
  if [ "$drill" = etcd-rotate ]; then
    for member in n1 n2 n3; do lifeboat member stop $member && lifeboat member start $member; done
  fi
  change n1 n2 n3
  sleep 6
  lifeboat task finish now
}
