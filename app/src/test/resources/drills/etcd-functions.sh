# shellcheck shell=bash disable=SC2154
# For the scripts that follow the runbook. They set $status and $healthy, and the test puts the runbook's e, c and p first.
all() { e --endpoints="$ENDPOINTS" "$@"; }
url() { printenv "N${1#n}_CLIENT"; }
on() { e --endpoints="$(url "$1")" "${@:2}"; }
retry() { for _ in $(seq 20); do "$@" && return; sleep 1; done; }
members() { awk -F', ' "$1"' {print "n" substr($1, length($1))}' <<<"$status"; }
id_of() { on "$healthy" member list | grep ", $1," | cut -d, -f1; }
revision() { all get any -w fields | awk '/"Revision"/ {print $3}'; }
answer() { lifeboat task answer "$@"; }
add() { retry on "$healthy" member add "$1" --peer-urls="$(printenv "N${1#n}_PEER")"; lifeboat member start "$1"; }
replace() { retry on "$healthy" member remove "$(id_of "$1")"; add n4; }
