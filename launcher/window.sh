# shellcheck shell=sh
# Whether a command opens a window, and what Linux needs for one. Needs java.sh.

wants_window() { # ARGUMENTS...: no subcommand, or one that opens windows; and not only asking for help
  for argument in "$@"; do
    case $argument in
      -h | --help | -V | --version | --list) return 1 ;;
    esac
  done
  while [ $# -gt 0 ]; do
    case $1 in
      --verbose | --processes | --flush-on-commit | --no-recording | --*=*) shift ;;
      -*) shift && [ $# -gt 0 ] && shift || return 0 ;; # an option and its value
      drill) [ "${2:-}" != check ] && return 0 || return 1 ;;
      open | present | instruct | join | smoke | bench | gallery) return 0 ;;
      *.lifeboat | *.drill.json) return 0 ;; # dropped on the launcher
      *) return 1 ;;
    esac
  done
  return 0
}

has_library() { # FILE NAME
  for ldconfig in ldconfig /sbin/ldconfig /usr/sbin/ldconfig; do
    if known=$("$ldconfig" -p 2>/dev/null) && [ -n "$known" ]; then
      case $known in
        *"$1"*) return 0 ;;
      esac
      break
    fi
  done
  for directory in /lib /usr/lib /lib64 /usr/lib64 /usr/local/lib /lib/*-linux-* /usr/lib/*-linux-*; do
    [ ! -e "$directory/$1" ] || return 0
  done
  return 1
}

install_command() { # PACKAGES...: how this machine installs them, by hand
  sudo=$(sudo_prefix)
  if has apt-get; then
    printf '%sapt-get install -y --no-install-recommends %s' "$sudo" "$*"
  elif has dnf; then
    printf '%sdnf install -y pango gtk3 libXtst' "$sudo"
  elif has zypper; then
    printf '%szypper install -y libpango-1_0-0 libgtk-3-0 libXtst6' "$sudo"
  elif has pacman; then
    printf '%spacman -S --needed pango gtk3 libxtst' "$sudo"
  elif has apk; then
    printf '%sapk add pango gtk+3.0 libxtst' "$sudo"
  else
    return 1
  fi
}

missing_packages() { # headless | window: prints the Debian packages whose library is not there
  has_library libpangoft2-1.0.so.0 || printf 'libpangoft2-1.0-0 '
  if [ "$1" = window ]; then
    has_library libgtk-3.so.0 || printf 'libgtk-3-0 '
    has_library libXtst.so.6 || printf 'libxtst6 '
  fi
}

may_install() { # PACKAGES: root is asked at a terminal; without one, as in a container's build, it installs
  [ "$(id -u)" = 0 ] && has apt-get || return 1
  [ -t 0 ] || return 0
  agrees "JavaFX needs the system packages $1- install them now?"
}

need_libraries() { # headless | window, [LOG]: only with a file for its log may it install them
  [ "$(uname -s)" = Linux ] || return 0
  packages=$(missing_packages "$1")
  [ -n "$packages" ] || return 0
  if [ -n "${2:-}" ] && may_install "$packages"; then
    say "installing what JavaFX needs: $packages"
    mkdir -p "$(dirname "$2")"
    export DEBIAN_FRONTEND=noninteractive
    # shellcheck disable=SC2086 # the packages are words
    {
      apt-get install -y --no-install-recommends $packages ||
        { apt-get update && apt-get install -y --no-install-recommends $packages; }
    } </dev/null >"$2" 2>&1 || true
    packages=$(missing_packages "$1")
    [ -n "$packages" ] || return 0
  fi
  # shellcheck disable=SC2086 # the packages are words
  if command=$(install_command $packages); then
    stop "$EXIT_MISSING" "JavaFX needs native libraries that are not here; install them with: $command"
  fi
  stop "$EXIT_MISSING" "JavaFX needs native libraries that are not here; install what Debian calls: $packages"
}

need_display() {
  [ "$(uname -s)" = Linux ] || return 0
  [ -z "${DISPLAY:-}" ] || return 0
  stop "$EXIT_MISSING" "the console needs a display and DISPLAY is not set; without one:" \
    "./lifeboat run SCENARIO.json, ./lifeboat --help"
}

includes_javafx() { [ -f "$JAVA_HOME/lib/javafx.properties" ]; }

javafx_flags() { # prints what the JavaFX of such a JDK needs: its modules take the place of our jars
  ! includes_javafx || echo --enable-native-access=javafx.graphics \
    --add-opens=javafx.graphics/com.sun.glass.ui=ALL-UNNAMED --add-opens=javafx.graphics/com.sun.javafx.tk=ALL-UNNAMED \
    --add-opens=javafx.graphics/com.sun.javafx.tk.quantum=ALL-UNNAMED
}

need_glibc() { # JavaFX for ARM is linked against a newer one than JavaFX for x64
  [ "$(uname -s)" = Linux ] && [ "$(uname -m)" = aarch64 ] && ! includes_javafx || return 0
  glibc=$(getconf GNU_LIBC_VERSION 2>/dev/null | sed -n 's/^glibc 2\.\([0-9]*\).*/\1/p')
  [ "${glibc:-38}" -lt 38 ] || return 0
  stop "$EXIT_MISSING" "on ARM, the window needs glibc 2.38 and this system has 2.$glibc; upgrade to Debian 13 or" \
    "Ubuntu 24.04, or set JAVA_HOME to a JDK $JAVA_NEEDED that includes JavaFX (\"lifeboat run\" works as it is)"
}

need_window_system() { # LOG ARGUMENTS...: all that these arguments need; LOG as for need_libraries, or empty
  install_log=$1
  shift
  case "${LIFEBOAT_JAVA_OPTS:-} ${JAVA_TOOL_OPTIONS:-}" in
    *glass.platform=*) need_libraries headless "$install_log" ;;
    *)
      if wants_window "$@"; then
        need_display
        need_glibc
        need_libraries window "$install_log"
      fi
      ;;
  esac
}
