#!/bin/sh
# Runs a scenario with an application image on an emulated processor without AVX. A start cache that holds machine code
# of a newer processor makes it crash. Needs qemu-user:
#
#   sh packaging/linux/try-old-processor.sh packaging/target/image/lifeboat
set -eu

fail() {
  printf 'try-old-processor: %s\n' "$*" >&2
  exit 1
}

[ -x "${1:-}/bin/lifeboat" ] || fail "usage: sh packaging/linux/try-old-processor.sh IMAGE"
qemu=$(command -v qemu-x86_64) || fail "needs qemu-x86_64: apt-get install qemu-user"
launcher=$(CDPATH='' cd "$1" && pwd -P)/bin/lifeboat-console
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
trap 'exit 130' INT TERM
cd "$scratch"

# Emulation is many times slower, so the load is light and the timeouts are long.
cat >old-processor.json <<'END'
{
  "name": "old-processor",
  "nodes": 3,
  "electionTimeoutMs": 3000,
  "durationMs": 40000,
  "workload": {"operationsPerSecond": 5, "writePercent": 50},
  "steps": [{"atMs": 10000, "do": "kill", "target": "leader", "durationMs": 15000}],
  "checks": [{"name": "one-leader-per-term"}, {"name": "acknowledged-writes-readable"}, {"name": "digests-agree"}]
}
END

# With AOTMode=on, Java does not start unless it uses the cache.
env -i HOME="$scratch" XDG_CONFIG_HOME="$scratch/config" XDG_DATA_HOME="$scratch/data" XDG_STATE_HOME="$scratch/state" \
  XDG_CACHE_HOME="$scratch/cache" LANG=C.UTF-8 JAVA_TOOL_OPTIONS='-XX:AOTMode=on -Xlog:os+cpu:file=processor.log' \
  "$qemu" -cpu Nehalem "$launcher" run old-processor.json --lang en || fail "exit code $?"
# A program that qemu's guest starts runs on the real processor.
grep 'CPU: total' processor.log | grep -v avx || fail "Java did not run on the emulated processor"
