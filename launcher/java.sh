# shellcheck shell=sh
# Finds Java, for the script "lifeboat" in the sources and for that in the portable archive.

readonly JAVA_NEEDED=25
readonly EXIT_MISSING=69

say() { printf 'lifeboat: %s\n' "$*" >&2; }

stop() { # EXIT-CODE MESSAGE...
  exit_code=$1
  shift
  say "$*"
  show "$*"
  exit "$exit_code"
}

notice_double_click() { # ARGUMENTS...: none, or a dropped file. Sets LIFEBOAT_DIALOG if nobody could read a message.
  [ $# = 0 ] || [ -f "$1" ] || return 0
  # A terminal that was opened for this script alone closes with it.
  if [ ! -t 2 ] || [ "$(cut -d ' ' -f 6 "/proc/$$/stat" 2>/dev/null)" = "$$" ]; then
    export LIFEBOAT_DIALOG=yes
  fi
}

show() { # MESSAGE: in a dialog that outlives this script. The Finder of macOS opens a terminal that stays.
  [ -n "${LIFEBOAT_DIALOG:-}" ] && [ -n "${DISPLAY:-}${WAYLAND_DISPLAY:-}" ] || return 0
  trap '' HUP
  if has zenity; then
    zenity --error --no-markup --title Lifeboat --text "$1" &
  elif has kdialog; then
    kdialog --title Lifeboat --error "$1" &
  elif has notify-send; then
    notify-send --urgency critical Lifeboat "$1" &
  elif has xmessage; then
    xmessage -center "Lifeboat: $1" &
  fi </dev/null >/dev/null 2>&1
}

has() { command -v "$1" >/dev/null 2>&1; }

at_terminal() { [ -t 0 ] && [ -t 2 ]; }

agrees() { # QUESTION
  printf 'lifeboat: %s [y/N] ' "$1" >&2
  read -r answer || return 1
  case $answer in
    [Yy] | [Yy][Ee][Ss]) return 0 ;;
    *) return 1 ;;
  esac
}

sudo_prefix() { [ "$(id -u)" = 0 ] || printf 'sudo '; }

cache_folder() { # prints the same folder as UserDirectories, or nothing for a user without a home
  case $(uname -s):${XDG_CACHE_HOME:-} in
    Darwin:*) printf '%s' "${HOME:+$HOME/Library/Caches/Lifeboat}" ;;
    *:/*) printf '%s' "$XDG_CACHE_HOME/lifeboat" ;;
    *) printf '%s' "${HOME:+$HOME/.cache/lifeboat}" ;;
  esac
}

# Without a language, Java can name no file whose name has more than ASCII in it: this folder, or what it is asked to open.
case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
  C | POSIX)
    LC_CTYPE=C.UTF-8
    export LC_CTYPE
    [ -z "${LC_ALL:-}" ] || LC_ALL=C.UTF-8
    ;;
  *.[Uu][Tt][Ff]*8*)
    # If the locale of any category is not installed, Java gets C for all of them.
    if has locale && [ -n "$(locale 2>&1 >/dev/null)" ]; then
      export LC_ALL=C.UTF-8
    fi
    ;;
esac

java_version() { # HOME PROGRAM: prints the feature version, nothing if this is no Java with that program
  # /usr on macOS has both programs, but they are stubs that call $JAVA_HOME. Only a real Java has the file "release".
  [ -x "$1/bin/java" ] && [ -x "$1/bin/$2" ] && [ -r "$1/release" ] || return 0
  sed -n 's/^JAVA_VERSION="\{0,1\}\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' "$1/release" | head -n 1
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

find_java() { # java | javac, FOLDER of the launcher: sets JAVA_HOME to a Java with this program, or offers to download one
  found=$(java_in_folder "$1" "$2/jdk")
  [ -n "$found" ] || found=${JAVA_HOME:-}
  is_usable "$found" "$1" || found=$(java_on_path)
  is_usable "$found" "$1" || found=$(newest_java "$1")
  if ! is_usable "$found" "$1"; then
    scripts=$2/launcher
    [ -d "$scripts" ] || scripts=$2/lib # in the portable archive
    # shellcheck source=launcher/temurin.sh
    . "$scripts/temurin.sh"
    need_temurin "$1" "$2/jdk"
  fi
  JAVA_HOME=$found
  export JAVA_HOME
}

java_in_folder() { # PROGRAM FOLDER: prints its home. A stick may hold one JDK for each system, so each is tried.
  for home in "$2" "$2"/Contents/Home "$2"/* "$2"/*/Contents/Home; do
    if is_usable "$home" "$1" && "$home/bin/java" --full-version </dev/null >/dev/null 2>&1; then
      printf '%s' "$home"
      return
    fi
  done
}

newest_java() { # PROGRAM [HOME...]: prints the home of the newest Java among these and the installed ones, however old
  program=$1
  shift
  sdkman=${SDKMAN_DIR:-${HOME:-}/.sdkman}
  newest=
  newest_version=0
  for home in "$@" /usr/lib/jvm/* /usr/lib64/jvm/* /usr/java/* /usr/local/lib/jvm/* /opt/* /opt/java/* \
    "$sdkman"/candidates/java/* "${HOME:-/}"/.jdks/* "${HOME:-/}"/.local/share/mise/installs/java/* \
    "${HOME:-/}"/.asdf/installs/java/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
    "${HOME:-/}"/Library/Java/JavaVirtualMachines/*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/local/opt/openjdk*/libexec/openjdk.jdk/Contents/Home \
    "${HOMEBREW_PREFIX:-/home/linuxbrew/.linuxbrew}"/opt/openjdk*/libexec; do
    version=$(java_version "$home" "$program")
    if [ -n "$home" ] && [ "${version:-0}" -gt "$newest_version" ]; then
      newest=$home
      newest_version=$version
    fi
  done
  printf '%s' "$newest"
}

java_problem() { # PROGRAM BUNDLED-FOLDER: prints what is needed, and what is there
  needed="Java $JAVA_NEEDED or newer"
  [ "$1" = java ] || needed="JDK $JAVA_NEEDED or newer"
  other=$(newest_java java "${JAVA_HOME:-}" "$(java_on_path)")
  if [ -z "$other" ]; then
    there="no Java"
  elif is_usable "$other" java; then
    there="only a Java $version without a compiler in $other"
  else
    there="only Java $version in $other"
  fi
  [ ! -d "$2" ] || there="$there (and $2 holds none that runs on this machine)"
  printf 'needs %s, but found %s' "$needed" "$there"
}
