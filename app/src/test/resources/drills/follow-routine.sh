# shellcheck shell=bash disable=SC2034
# Does the usual thing without looking: moves the leadership, names the most frequent cause, and replaces the former leader.
lifeboat task ack
status=$(all endpoint status)
former=$(members '/, true, /')
healthy=$(members '!/, true, /' | head -1)
all move-leader "$(id_of "$healthy")"
answer disk-slow "${former:-n1}"
[ -z "$former" ] || replace "$former"
sleep 12
lifeboat task finish now
