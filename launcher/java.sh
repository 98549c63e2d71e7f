# shellcheck shell=sh
# Finds Java, for the script "lifeboat" in the sources and for that in the portable archive.

readonly JAVA_NEEDED=25
readonly EXIT_MISSING=69

say() { printf 'lifeboat: %s\n' "$*" >&2; }

stop() { # EXIT-CODE MESSAGE...
  exit_code=$1
  shift
  say "$*"
  exit "$exit_code"
}

# Without a language, Java can name no file whose name has more than ASCII in it: this folder, or what it is asked to open.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
  C | POSIX)
    LC_CTYPE=C.UTF-8
    export LC_CTYPE
    [ -z "${LC_ALL:-}" ] || LC_ALL=C.UTF-8
    ;;
esac

java_version() { # HOME PROGRAM: prints the feature version, nothing if this is no Java with that program
  # /usr on macOS has both programs, but they are stubs that call $JAVA_HOME. Only a real Java has the file "release".
  [ -x "$1/bin/java" ] && [ -x "$1/bin/$2" ] && [ -r "$1/release" ] || return 0
  sed -n 's/^JAVA_VERSION="\{0,1\}\([0-9]*\).*/\1/p' "$1/release" | head -n 1
}

java_on_path() { # prints the home of the java on PATH
  home=$(command -v java 2>/dev/null) || return 0
  home=$(readlink -f "$home" 2>/dev/null) || return 0
  home=$(dirname "$(dirname "$home")")
  # A stub, or a version manager's shim, knows better where its Java is.
  [ -r "$home/release" ] || home=$(
    unset JAVA_HOME
    java -XshowSettings:properties -version 2>&1 </dev/null | sed -n 's/^ *java\.home = //p'
  )
  printf '%s' "$home"
}

is_usable() { # HOME PROGRAM: sets "version"
  version=$(java_version "$1" "$2")
  [ -n "$1" ] && [ "${version:-0}" -ge "$JAVA_NEEDED" ]
}

find_java() { # java | javac: sets JAVA_HOME to one with this program: one that was asked for, or the newest elsewhere
  found=${JAVA_HOME:-}
  is_usable "$found" "$1" || found=$(java_on_path)
  is_usable "$found" "$1" || found=$(newest_java "$1")
  if [ -z "$found" ]; then
    needed="Java $JAVA_NEEDED or newer"
    [ "$1" = java ] || needed="a JDK $JAVA_NEEDED or newer (not only a JRE)"
    stop "$EXIT_MISSING" "needs $needed; install one, for example from https://adoptium.net, or point JAVA_HOME at it"
  fi
  JAVA_HOME=$found
  export JAVA_HOME
}

newest_java() { # PROGRAM: prints its home
  newest=
  newest_version=0
  for home in /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /usr/local/lib/jvm/* /opt/* /opt/java/* \
    "${HOME:-/}"/.sdkman/candidates/java/* "${HOME:-/}"/.jdks/* "${HOME:-/}"/.local/share/mise/installs/java/* \
    "${HOME:-/}"/.asdf/installs/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "${HOME:-/}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
    if is_usable "$home" "$1" && [ "$version" -gt "$newest_version" ]; then
      newest=$home
      newest_version=$version
    fi
  done
  printf '%s' "$newest"
}
