# shellcheck shell=bash disable=SC2046,SC2154
# Follows docs/teaching/planned-changes.md. The test sets $drill, and calls one of the last three.
members() { lifeboat status | awk '/^  n[1-9]  / && '"$1"' {print $1}'; }

# A node that does not follow the leader closely.
find_straggler() {
  lifeboat status | awk '/^  n[1-9]  / {
      if ($2 != "Leader" && $2 != "Follower") print $1
      else {at[$1] = $4; if ($4 > top) top = $4}
    } END {for (node in at) if (at[node] < top - 100) print node}'
}

find_weakness() {
  straggler=$(find_straggler)
  if [ -n "$straggler" ]; then
    echo node-behind "$straggler"
  else
    for node in n1 n2 n3; do
      lifeboat do scrub $node | grep -q 'no damage' || echo file-damage $node
    done
  fi
}

verify() { while [ -n "$(find_straggler)" ]; do sleep 1; done; }

change() { # NODE...
  if [ "$drill" = move-a-node ]; then
    lifeboat do add-node n4 && $verify
    lifeboat do transfer-leadership n2
    lifeboat do remove-node n3
  else
    for node in "$@"; do lifeboat do restart "$node" && $verify; done
  fi
}

follow_procedure() {
  set -- $(find_weakness)
  case ${1:-} in
    node-*) lifeboat task answer "$@" ;;
    file-damage) lifeboat do rebuild "$2" ;;
  esac
  verify=verify
  verify
  change $(members '!/Leader/') $(members '/Leader/')
}

postpone() { lifeboat task postpone $(find_weakness); }

change_blindly() {
  verify=:
  change n1 n2 n3
  sleep 6
  lifeboat task finish now
}
