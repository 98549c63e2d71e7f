# shellcheck shell=bash disable=SC2154
# For the scripts that follow the runbook. They set $status and $healthy, and the test puts the runbook's own functions first.
all() { e --endpoints="$ENDPOINTS" "$@"; }
url() { printenv "N${1#n}_CLIENT"; }
on() { e --endpoints="$(url "$1")" "${@:2}"; }
retry() { for _ in $(seq 20); do "$@" && return; sleep 1; done; }
members() { awk -F', ' "$1"' {print "n" substr($1, length($1))}' <<<"$status"; }
id_of() { on "$healthy" member list | grep ", $1," | cut -d, -f1; }
revision() { all get any -w fields | awk '/"Revision"/ {print $3}'; }
answer() { lifeboat task answer "$@"; }
peer() { printenv "N${1#n}_PEER"; }
add() {
  retry on "$healthy" member add "$1" --learner --peer-urls="$(peer "$1")"
  member start "$1" --initial-cluster-state=existing
  retry on "$healthy" member promote "$(id_of "$1")"
}
# The runbook says what to do on etcd 3.4. Its last two flags of a restore are three words.
if etcdctl version | grep -q 'version: 3\.4\.'; then
  etcdutl() { if [ "$2" = restore ]; then etcdctl "${@:1:$#-3}"; else etcdctl "$@"; fi; }
fi
replace() { retry on "$healthy" member remove "$(id_of "$1")"; if [ -d "$DATA/n4" ]; then add n5; else add n4; fi; }
