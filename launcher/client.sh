# shellcheck shell=sh
# Starts the commands that only talk to a running console from a start cache of their own (JEP 483). With the
# console's cache and class path, each of them would load the window's classes and open Python's jars.
# Only is_client works without java.sh. keep_cache and is_intact_cache also serve the console's cache.

readonly CLIENT_FLAGS='--enable-native-access=ALL-UNNAMED -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData'

is_client() { # ARGUMENTS...
  case ${1:-} in
    --lang) set -- "${3:-}" ;;
    --lang=*) shift ;;
  esac
  case ${1:-} in
    status | put | get | work | "do" | env | member | task) return 0 ;;
  esac
  return 1
}

select_client_jars() { # JARS...: sets "client_jars" to a class path without Python and the window. The help needs the engines.
  client_jars=
  for jar in "$@"; do
    case ${jar##*/} in
      python-* | truffle-* | polyglot-* | regex-* | icu4j-* | javafx-* | controlsfx-* | richtextfx-*) ;;
      *) client_jars=${client_jars:+$client_jars:}$jar ;;
    esac
  done
}

# shellcheck disable=SC2012,SC2086 # the listing is not parsed; the class path is split
client_fingerprint() ( # JDK 25 may run stale classes from a cache after a jar has changed (JDK-8377932).
  set -f
  IFS=:
  LC_ALL=C TZ=UTC0 ls -lncL "$JAVA_HOME/bin/java" $client_jars | cksum
)

keep_cache() { # NEW-FILE CACHE: it gets its name only when it is on the disk, and its checksum with it
  cksum <"$1" >"$2.sum" && sync "$1" "$2.sum" && mv -f "$1" "$2"
}

# Java crashes on a damaged cache, and even with -XX:+VerifySharedSpaces some damage keeps it from starting.
is_intact_cache() { # CACHE
  [ -r "$1" ] || return 1
  # An older cksum takes a tenth of a second, so a check holds for two minutes unless the cache is written to.
  [ -z "$(find "$1.sum" -newer "$1" -mmin -2 2>/dev/null)" ] || return 0
  { [ "$(cksum <"$1")" = "$(cat "$1.sum")" ]; } 2>/dev/null || return 1
  touch "$1.sum" 2>/dev/null || true
}

# shellcheck disable=SC2086 # the flags are words
make_client_cache() { # FILE
  work=$1.work
  mkdir -p "${1%/*}"
  # The work folder is the lock. It stays after a failure, so that not every command tries again.
  find "${1%/*}" -maxdepth 1 \( -name '*.aot.work' -mmin +10 -o -name '*.aot*' -mtime +30 \) -exec rm -rf {} +
  mkdir "$work" || return 0
  rm -f "$1" # a damaged one must not meet the new checksum
  # With a home of its own, the training finds none of the user's consoles.
  HOME=$work XDG_DATA_HOME=$work LIFEBOAT_CONSOLE='' "$JAVA_HOME/bin/java" -XX:AOTMode=record \
    -XX:AOTConfiguration="$work/conf" $CLIENT_FLAGS -classpath "$client_jars" io.lifeboat.console.ClientTraining &&
    # Without machine code, because machines with different processors may share a home.
    "$JAVA_HOME/bin/java" -XX:AOTMode=create -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching \
      -XX:AOTConfiguration="$work/conf" -XX:AOTCache="$work/cache" $CLIENT_FLAGS -classpath "$client_jars" &&
    keep_cache "$work/cache" "$1" && rm -rf "$work"
}

try_client() { # CACHE-FOLDER ARGUMENTS...: runs the command with "client_jars", or returns if it needs the usual start
  [ -n "$1" ] && has cksum || return 0
  # Java refuses to start with two collectors or two caches.
  case "${LIFEBOAT_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-XX:+Use*GC* | *-Xshare* | *-XX:Shared* | *-XX:AOT*) return 0 ;;
  esac
  fingerprint=$(client_fingerprint 2>/dev/null)
  client_cache=$1/client/${fingerprint%% *}.aot
  shift
  if ! is_intact_cache "$client_cache"; then
    (
      trap '' HUP
      make_client_cache "$client_cache"
    ) </dev/null >/dev/null 2>&1 &
    return 0
  fi
  # shellcheck disable=SC2086 # the flags are words
  exec "$JAVA_HOME/bin/java" -XX:AOTCache="$client_cache" "-Xlog:aot*=off" "-Xlog:cds*=off" $CLIENT_FLAGS \
    ${LIFEBOAT_JAVA_OPTS:-} -classpath "$client_jars" io.lifeboat.console.Launcher "$@"
}
