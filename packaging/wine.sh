#!/bin/sh
# Tries the portable archive with a Windows JDK under Wine, which refuses to delete open files as Windows does.
#
#   sh packaging/wine.sh WINDOWS-JDK ARCHIVE [ARGUMENTS...]
#
# Without arguments: "new" into a file, the terminal commands, a drill in the PowerShell on WINEPATH, every shipped
# scenario on both algorithms, some with processes, lifeboat.cmd of the sources, and the window if DISPLAY is set.
# With arguments: only that command. See docs/packaging.md.
set -eu

root=$(CDPATH='' cd "$(dirname "$0")/.." && pwd -P)
# shellcheck source=launcher/java.sh
. "$root/launcher/java.sh"
[ $# -ge 2 ] || stop 2 "usage: sh packaging/wine.sh WINDOWS-JDK ARCHIVE [ARGUMENTS...]"
command -v wine >/dev/null || stop "$EXIT_MISSING" "needs wine: apt-get install --no-install-recommends wine wine64"
jdk=$(CDPATH='' cd "$1" && pwd -P)
archive=$2
shift 2
find_java javac "$root"
jar=$JAVA_HOME/bin/jar

work=$(mktemp -d)
trap 'wineserver -k 2>/dev/null; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
export WINEPREFIX="$work/wine" WINEDEBUG=-all
folder="$work/救生艇 (1) [usb]"
unzip -q "$archive" -d "$work/unpacked"
mv "$work"/unpacked/* "$folder"
# Keeps Wine from offering to download Mono and Gecko. Only here, because PowerShell does not start without mscoree.
WINEDLLOVERRIDES='mscoree,mshtml=' wineboot --init >/dev/null 2>&1
wineserver --persistent 2>/dev/null || true

windows() { printf 'Z:%s' "$1" | tr / '\134'; }

mark_classes_as_24() { # JAR: byte 7 of a class file is its version
  rm -rf "$work/classes"
  unzip -q "$1" -d "$work/classes"
  find "$work/classes" -name '*.class' -exec sh -c \
    'for file; do printf "\104" | dd of="$file" bs=1 seek=7 conv=notrunc 2>/dev/null; done' sh {} +
  "$jar" --create --no-compress --no-manifest --file "$1" -C "$work/classes" .
}

stand_in_for_25() { # lets a JDK 24 run this copy of the archive
  mkdir "$work/jdk"
  ln -s "$jdk/bin" "$jdk/conf" "$jdk/lib" "$work/jdk"
  sed 's/^JAVA_VERSION=.*/JAVA_VERSION="25"/' "$jdk/release" >"$work/jdk/release"
  jdk=$work/jdk
  for name in app cluster-core; do
    mark_classes_as_24 "$folder"/lib/"$name"-[0-9]*.jar
  done
  sed -i 's/-XX:+UseCompactObjectHeaders//' "$folder/lib/lifeboat.args"
}

avoid_network_interfaces() { # Wine 8 crashes when Java lists them
  unzip -q "$jdk/lib/src.zip" java.base/java/net/NetworkInterface.java -d "$work/source"
  source=$work/source/java.base/java/net/NetworkInterface.java
  sed -i -E -e '/ native .* getAll\(/{N;s/native //;s/;/ { return null; }/}' \
    -e '/ native .* boundInetAddress0\(/{N;s/native //;s/;/ { return true; }/}' "$source"
  wine "$jdk/bin/javac.exe" -J-XX:-PrintWarnings -nowarn --patch-module "java.base=$(windows "$work/source/java.base")" \
    -d "$(windows "$work/patch")" "$(windows "$source")"
}

! grep -q '^JAVA_VERSION="24' "$jdk/release" || stand_in_for_25
avoid_network_interfaces
JAVA_HOME=$(windows "$jdk")
# Also the processes of nodes read these.
JDK_JAVA_OPTIONS="-XX:-PrintWarnings -XX:+IgnoreUnrecognizedVMOptions --patch-module=java.base=$(windows "$work/patch")"
export JAVA_HOME JDK_JAVA_OPTIONS
chmod -R a-w "$folder/lib"
trap 'wineserver -k 2>/dev/null; chmod -R u+w "$folder"; rm -rf "$work"' EXIT

# Through the PATH, because Wine's "call" turns every exit code above 0 into 1. From another folder than the
# checkout, whose lifeboat.cmd would come first.
lifeboat() { # ARGUMENTS...: the lifeboat.cmd in "folder"
  (cd "$work" && WINEPATH="$(windows "$folder");${WINEPATH:-}" wine cmd /c lifeboat.cmd "$@" <"${input:-/dev/null}")
}

if [ $# -gt 0 ]; then
  lifeboat "$@"
  exit
fi

failures=0
try() { # ARGUMENTS...: the command must hold, or be refused with its reason, and print no stack trace
  code=0
  lifeboat "$@" --lang en >"$work/output" 2>&1 || code=$?
  if grep -aq 'Exception\|^[[:space:]]*at .*(' "$work/output"; then
    code="$code, with a stack trace"
  fi
  if [ "$code" = 0 ]; then
    printf 'holds    %s\n' "$*"
  elif [ "$code" = 2 ] && reason=$(grep -a '^lifeboat: .*cannot' "$work/output"); then
    printf 'refused  %s: %s\n' "$*" "$reason"
  else
    printf 'FAILED   %s: exit code %s\n' "$*" "$code"
    tail -n 25 "$work/output"
    failures=$((failures + 1))
  fi
}

lifeboat new drill --lang zh >"$work/redirected.json" 2>/dev/null || true
try new drill --out saved.json
try check redirected.json saved.json

lifeboat serve --nodes 3 >"$work/serve.log" 2>&1 &
server=$!
for _ in $(seq 10); do
  ! lifeboat put price 100 >/dev/null 2>&1 || break
  sleep 3
done
kill -0 "$server" 2>/dev/null || { cat "$work/serve.log"; failures=$((failures + 1)); }
try status
try get price
try "do" kill leader
wine taskkill /f /im java.exe >/dev/null 2>&1 || true

cat >"$work/drill.ps1" <<'COMMANDS'
do { Start-Sleep 2; $status = lifeboat status --json | ConvertFrom-Json } until ($status.nodes.status -contains 'killed')
$dead = ($status.nodes | Where-Object status -eq 'killed').node
lifeboat task ack
lifeboat task answer node-killed $dead
lifeboat do start $dead
COMMANDS
input=$work/drill.ps1
try drill the-leader-dies --shell
input=

scenarios=$root/assets/src/main/resources/io/lifeboat/assets/scenarios
# Beside the shipped load, the Java of a killed node does not start again within the run on two cores.
sed 's/"operationsPerSecond": 200/"operationsPerSecond": 10/' "$scenarios/leader-loss.json" >"$work/light-load.json"
# Under Wine, the Java of a node needs longer to start than this scenario waits before its repair.
sed 's/"atMs": 12000/"atMs": 30000/; s/"durationMs": 15000/"durationMs": 60000/' "$scenarios/bit-flip-and-crash.json" \
  >"$work/late-repair.json"
for scenario in "$(windows "$work/light-load.json")" leader-frozen "$(windows "$work/late-repair.json")" paxos-bit-flip; do
  try run "$scenario" --processes
done
[ -z "${DISPLAY:-}" ] || try smoke

# The script of the sources, with the archive's jars in the place of a build: Maven's wrapper needs PowerShell.
sources="$work/lifeboat (1)"
mkdir -p "$sources/target/launcher/build-1"
cp -R "$root/lifeboat.cmd" "$root/launcher" "$sources"
echo build-1 >"$sources/target/launcher/built"
ln -s "$folder/lib" "$work/lib"
{
  cat "$work/lib/lifeboat.args"
  echo
  echo "-classpath \"$(find "$work/lib/" "$work/lib/win" "$work/lib/python" -maxdepth 1 -name '*.jar' -printf 'Z:%p;')\""
} >"$sources/target/launcher/build-1/lifeboat.args"
archived=$folder
folder=$sources
try run leader-loss --seed=7
folder=$archived

for file in "$scenarios"/*.json; do
  for algorithm in raft paxos; do
    try run "$(basename "$file" .json)" --algorithm "$algorithm"
  done
done

[ "$failures" = 0 ] || stop 1 "$failures commands failed under Wine"
