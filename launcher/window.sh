# shellcheck shell=sh
# Whether a command opens a window, and what Linux needs for one. Needs java.sh.

wants_window() { # ARGUMENTS...: no subcommand, or one that opens windows; and not asking for help or for a shell
  for argument in "$@"; do
    case $argument in
      -h | --help | -V | --version | --list | --shell | --rehearse | --export | --export=*) return 1 ;;
    esac
  done
  while [ $# -gt 0 ]; do
    case $1 in
      --verbose | --processes | --flush-on-commit | --no-flush | --no-recording | --*=*) shift ;;
      -*) shift && [ $# -gt 0 ] && shift || return 0 ;; # an option and its value
      drill) [ "${2:-}" != check ] && [ "${2:-}" != rehearse ] && return 0 || return 1 ;;
      open | present | instruct | join | smoke | bench | gallery) return 0 ;;
      *.lifeboat | *.drill.json) return 0 ;; # dropped on the launcher
      *) return 1 ;;
    esac
  done
  return 0
}

exports_talk() { # ARGUMENTS...: it draws the stage without a display; and not asking for help
  case " $* " in
    *" -h "* | *" --help "*) return 1 ;;
    *" present "*"--export "* | *" present "*"--export="*) return 0 ;;
  esac
  return 1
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

install_command() { # PACKAGES...: how this machine installs them
  sudo=$(sudo_prefix)
  if has apt-get; then
    # The package lists may be empty, or name files that are no longer on the server.
    printf '%sapt-get update; %sapt-get install -y --no-install-recommends %s' "$sudo" "$sudo" "$*"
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

offer_libraries() { # COMMAND that installs them
  [ "$(id -u)" = 0 ] || has sudo || return 0
  agrees "JavaFX needs native libraries; install them now with \"$1\"?" || return 0
  # Standard output belongs to the command that was asked for.
  sh -c "$1" >&2 || true
}

install_unattended() { # LOG PACKAGES...
  apt_log=$1
  shift
  say "installing what JavaFX needs: $*"
  mkdir -p "$(dirname "$apt_log")"
  export DEBIAN_FRONTEND=noninteractive
  {
    apt-get install -y --no-install-recommends "$@" ||
      { apt-get update && apt-get install -y --no-install-recommends "$@"; }
  } </dev/null >"$apt_log" 2>&1 || true
}

# shellcheck disable=SC2086 # the packages are words
need_libraries() { # headless | window, [LOG]: asks at a terminal. With a LOG, root needs none, as in a container's build.
  [ "$(uname -s)" = Linux ] || return 0
  packages=$(missing_packages "$1")
  [ -n "$packages" ] || return 0
  problem="JavaFX needs native libraries that are not here"
  command=$(install_command $packages) || stop "$EXIT_MISSING" "$problem; install what Debian calls: $packages"
  if at_terminal; then
    offer_libraries "$command"
  elif [ ! -t 0 ] && [ -n "${2:-}" ] && [ "$(id -u)" = 0 ] && has apt-get; then
    install_unattended "$2" $packages
  fi
  [ -z "$(missing_packages "$1")" ] || stop "$EXIT_MISSING" "$problem; install them with: $command"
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
      elif exports_talk "$@"; then
        need_libraries headless "$install_log"
      fi
      ;;
  esac
}
