# shellcheck shell=sh
# Downloads Eclipse Temurin into the user's cache. java.sh loads this file if it finds no installed Java.
# The addresses are those of https://adoptium.net/installation/ci-scripts and of the cookbook of Adoptium's API.

readonly ADOPTIUM=https://api.adoptium.net
readonly STALL_SECONDS=60

# --- this system ----------------------------------------------------------------------------------------------------

temurin_platform() { # prints SYSTEM/PROCESSOR as Adoptium names them, or nothing if it has no JDK for them
  processor=$(uname -m)
  case $(uname -s) in
    Linux)
      system=linux
      ! ldd --version 2>&1 | grep -q musl || system=alpine-linux
      # Raspberry Pi OS runs 32-bit programs on a 64-bit kernel.
      [ "$(getconf LONG_BIT 2>/dev/null)" != 32 ] || return 0
      ;;
    Darwin)
      system=mac
      # Under Rosetta, uname reports an Intel processor.
      [ "$(PATH=$PATH:/usr/sbin sysctl -n hw.optional.arm64 2>/dev/null)" != 1 ] || processor=arm64
      ;;
    *) return 0 ;;
  esac
  case $processor in
    x86_64) echo "$system/x64" ;;
    aarch64 | arm64) echo "$system/aarch64" ;;
    ppc64le | riscv64 | s390x) echo "$system/$processor" ;;
  esac
}

usual_installation() { # prints how this system usually gets the JDK
  sudo=$(sudo_prefix)
  if has apt-get && grep -qsE '^(VERSION|DEBIAN)_CODENAME=(bullseye|bookworm)' /etc/os-release; then
    # Debian has no JDK 25 before version 13.
    echo "\"${sudo}apt-get install temurin-$JAVA_NEEDED-jdk\" after adding Adoptium's repository"
  elif has apt-get; then
    echo "\"${sudo}apt-get update; ${sudo}apt-get install openjdk-$JAVA_NEEDED-jdk\""
  elif has dnf; then
    echo "\"${sudo}dnf install java-$JAVA_NEEDED-openjdk-devel\""
  elif has zypper; then
    echo "\"${sudo}zypper install java-$JAVA_NEEDED-openjdk-devel\""
  elif has pacman; then
    echo "\"${sudo}pacman -S jdk-openjdk\""
  elif has apk; then
    echo "\"${sudo}apk add openjdk$JAVA_NEEDED-jdk\""
  elif has brew; then
    echo "\"brew install openjdk@$JAVA_NEEDED\""
  elif [ "$(uname -s)" = Darwin ]; then
    echo "Adoptium's .pkg installer"
  else
    echo "your package manager"
  fi
}

# --- curl or wget ---------------------------------------------------------------------------------------------------

has_gnu_wget() { wget --version >/dev/null 2>&1; } # BusyBox's lacks this option, and most others

transfer() { # OPTIONS... ADDRESS: writes to standard output, because the curl of a snap cannot open hidden folders
  if has curl; then
    case $mirror in
      https:*) set -- --proto '=https' "$@" ;;
    esac
    curl --fail --globoff --connect-timeout "$STALL_SECONDS" --speed-limit 1 --speed-time "$STALL_SECONDS" "$@" &
  else
    # BusyBox keeps its default timeout, because Debian's build crashes if it is given one.
    ! has_gnu_wget || set -- --quiet --tries=1 --timeout="$STALL_SECONDS" "$@"
    wget -O - "$@" &
  fi
  # The shell would delay its traps until a command in the foreground has ended.
  transfer_pid=$!
  transfer_code=0
  wait "$transfer_pid" || transfer_code=$?
  transfer_pid=
  return "$transfer_code"
}

fetch_quietly() { # ADDRESS
  if has curl; then
    transfer --location --silent --show-error "$1"
  else
    transfer -q "$1"
  fi
}

fetch_with_progress() { # ADDRESS
  if has curl; then
    transfer --location --progress-bar "$1"
  elif has_gnu_wget; then
    transfer --show-progress --progress=bar:force "$1"
  else
    transfer "$1"
  fi
}

fetch_headers() { # ADDRESS: prints those of its response first
  if has curl; then
    transfer --silent --show-error --dump-header - --output /dev/null "$1"
  elif has_gnu_wget; then
    { transfer -S --max-redirect=0 "$1" >/dev/null; } 2>&1
  else
    transfer -S --spider "$1" 2>&1
  fi
}

# --- the download ---------------------------------------------------------------------------------------------------

give_up() { stop "$EXIT_MISSING" "$1; $by_hand"; } # REASON

server_of() { # ADDRESS: messages name only the server, because the address may hold a password
  printf '%s\n' "$1" | sed -nE 's|^https?://([^/]*@)?([^/]+).*|\2|p'
}

download_obstacle() { # prints why this machine cannot download a JDK, or nothing
  if [ -z "$jdk_platform" ]; then
    echo "there is no download for this system ($(uname -s), $(uname -m))"
  elif [ -z "$user_cache" ]; then
    echo "a download needs HOME to be set"
  elif ! has curl && ! has wget; then
    echo "a download needs curl or wget"
  elif ! has sha256sum && ! has shasum; then
    echo "a download needs sha256sum or shasum"
  elif ! has tar || ! has gzip; then
    echo "a download needs tar and gzip"
  elif [ -z "$server" ]; then
    echo "LIFEBOAT_JDK_MIRROR must start with https:// or http://"
  fi
}

need_consent() { # PROBLEM
  case ${LIFEBOAT_DOWNLOAD_JDK:-} in
    [Yy][Ee][Ss]) say "$1" ;;
    [Nn][Oo]) give_up "$1" ;;
    '')
      at_terminal || stop "$EXIT_MISSING" \
        "$1; start Lifeboat in a terminal or with LIFEBOAT_DOWNLOAD_JDK=yes to download one, or $by_hand"
      say "$1"
      agrees "download Temurin $JAVA_NEEDED (about 140 MB) from $server into $jdks?" || give_up "nothing was downloaded"
      ;;
    *) stop "$EXIT_MISSING" "$1; LIFEBOAT_DOWNLOAD_JDK must be yes or no, not \"$LIFEBOAT_DOWNLOAD_JDK\"" ;;
  esac
}

create_staging() { # sets "staging" to a folder of this process, in which no launcher looks for Java
  staging=$jdks/.part-$(uname -n)-$$
  # A killed launcher leaves its folder behind. The host's name keeps apart the machines that share a home.
  for leftover in "${staging%-*}"-*; do
    [ "${leftover%-*}" != "${staging%-*}" ] || kill -0 "${leftover##*-}" 2>/dev/null || rm -rf "$leftover" || true
  done
  transfer_pid=
  trap remove_staging EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM HUP
  { rm -rf "$staging" && mkdir -p "$staging/unpacked"; } 2>/dev/null || give_up "cannot write to $jdks"
}

remove_staging() {
  [ -z "$transfer_pid" ] || { kill "$transfer_pid" && wait "$transfer_pid"; } 2>/dev/null || true
  rm -rf "$staging" 2>/dev/null || true
}

locate_archive() { # sets "address". It names one release, so a newer one cannot come between checksum and archive.
  address=$mirror
  [ "${mirror%.tar.gz}" = "$mirror" ] || return 0
  # wget reports a redirect that it may not follow as a failure.
  fetch_headers "${mirror%/}/v3/binary/latest/$JAVA_NEEDED/ga/$jdk_platform/jdk/hotspot/normal/eclipse" \
    >"$staging/headers" || true
  address=$(LC_ALL=C sed -n 's/^ *[Ll]ocation: *\([[:graph:]]*\).*/\1/p' "$staging/headers" | head -n 1)
  case $address in
    https://* | "${mirror%%:*}"://*) ;;
    /*) address=$(printf '%s\n' "$mirror" | cut -d / -f 1-3)$address ;;
    *)
      hint=${LIFEBOAT_JDK_MIRROR:+" (on a plain web server, LIFEBOAT_JDK_MIRROR must name the .tar.gz file)"}
      give_up "cannot get the address of Temurin $JAVA_NEEDED for $jdk_platform from $server$hint"
      ;;
  esac
}

sha256() { if has sha256sum; then sha256sum; else shasum -a 256; fi | cut -c 1-64; } # of standard input

fetch_archive() {
  fetch_quietly "$address.sha256.txt" >"$staging/checksum" ||
    give_up "cannot download the JDK's checksum ${address##*/}.sha256.txt from $server"
  published=$(LC_ALL=C sed -nE '1{y/ABCDEF/abcdef/;s/^([0-9a-f]{64})([[:space:]].*)?$/\1/p;}' "$staging/checksum")
  [ -n "$published" ] || give_up "the response from $server is not a checksum (the network may require a login)"
  fetch_with_progress "$address" >"$staging/archive" ||
    give_up "the download from $server failed (check the network, and that $jdks has 500 MB free)"
  [ "$(sha256 <"$staging/archive")" = "$published" ] ||
    give_up "the download does not match its published SHA-256 and was deleted"
}

unpack_archive() { # sets "unpacked" to the JDK's folder
  # Without -o, root would give the files to the user who made the archive.
  (cd "$staging/unpacked" && tar -xzof ../archive) >"$staging/tar.log" 2>&1 || {
    head -n 3 "$staging/tar.log" >&2 || true
    give_up "cannot unpack the download (check that $jdks has 500 MB free)"
  }
  unpacked=$(java_in_folder javac "$staging/unpacked")
  if [ -z "$unpacked" ] || ! "$unpacked/bin/java" -version </dev/null >/dev/null 2>&1; then
    give_up "the download holds no JDK $JAVA_NEEDED that runs from $jdks on this machine"
  fi
  unpacked=${unpacked%/Contents/Home}
}

move_into_cache() { # by one rename, which fails if another launcher was faster. Its JDK may already be in use.
  if [ -e "$jdks/$jdk_name" ] && [ -z "$(cached_temurin)" ]; then
    mv "$jdks/$jdk_name" "$staging/damaged"
  fi
  sync 2>/dev/null || true # after a power cut, the name must not stand for files that never reached the disk
  mv "$unpacked" "$staging/$jdk_name" && mv -f "$staging/$jdk_name" "$jdks/"
}

cached_temurin() { [ -z "$user_cache" ] || java_in_folder javac "$jdks/$jdk_name"; } # prints its home

need_temurin() { # PROGRAM BUNDLED-FOLDER: sets "found" to the JDK in the cache, downloading it if allowed; or stops
  jdk_platform=$(temurin_platform)
  user_cache=$(cache_folder)
  jdks=$user_cache/jdk
  jdk_name=temurin-$JAVA_NEEDED-${jdk_platform%/*}-${jdk_platform#*/}
  found=$(cached_temurin)
  [ -z "$found" ] || return 0

  mirror=${LIFEBOAT_JDK_MIRROR:-$ADOPTIUM}
  server=$(server_of "$mirror")
  by_hand="install JDK $JAVA_NEEDED with $(usual_installation), or unpack one from https://adoptium.net into $2"
  problem=$(java_problem "$1" "$2")
  obstacle=$(download_obstacle)
  [ -z "$obstacle" ] || give_up "$problem, and $obstacle"
  need_consent "$problem"

  create_staging
  say "downloading Temurin $JAVA_NEEDED for $jdk_platform from $server"
  locate_archive
  # Adoptium redirects to GitHub, which a network may block by itself.
  server=$(server_of "$address")
  fetch_archive
  unpack_archive
  move_into_cache 2>/dev/null || true
  remove_staging
  trap - EXIT INT TERM HUP
  found=$(cached_temurin)
  [ -n "$found" ] || give_up "cannot write to $jdks/$jdk_name"
  say "verified Temurin $JAVA_NEEDED and saved it in $jdks/$jdk_name"
}
