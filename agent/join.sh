#!/bin/sh
# Joins this server to the Understudy console it came from: installs the agent's package, hands it the token in
# UNDERSTUDY_TOKEN, starts it. The console fills in its own address and public key.
set -eu
console='@CONSOLE@'
pinned='@PINNED_KEY@'
node=/usr/bin/node
own_node=/usr/lib/understudy/node/bin/node
interpreters=/usr/lib/ocf/lib/understudy/bin

fail() {
  echo "understudy: $*" >&2
  exit 1
}

main() {
  [ "$(id -u)" = 0 ] || fail "joining needs root. Run the line again as root (sudo -i). Nothing was changed."
  for tool in systemctl curl; do
    have "$tool" || fail "this server has no $tool. The agent needs systemd and curl. Nothing was changed."
  done
  choose_format
  [ -n "${UNDERSTUDY_TOKEN:-}" ] || fail "no token was given. Copy the whole line from the console's screen."
  # Before the installation, which would replace and restart a working agent.
  [ -n "${UNDERSTUDY_AGAIN:-}" ] || [ ! -e /etc/understudy/identity.json ] ||
    fail "this server has already joined a console. Nothing was changed. To join it again, stop its agent and run the line with UNDERSTUDY_AGAIN=1 before sh."

  directory=$(mktemp -d) || fail "no temporary directory could be made."
  trap 'rm -rf "$directory"' EXIT
  trap 'exit 1' HUP INT TERM
  chmod 755 "$directory" # apt reads the package as its own user

  package=$directory/understudy-agent.$format
  download "agent.$format" "$package" "the agent's package"

  # The token stays out of the package manager's environment.
  token=$UNDERSTUDY_TOKEN
  unset UNDERSTUDY_TOKEN
  install_with_node || tell_log
  is_recent "$interpreters/node" || fail "the installed Node does not run the agent. The token has not been used. $node_cure"
  /usr/lib/understudy/split-package >"$directory/log" 2>&1 || tell_log
  if [ "$format" = rpm ] && ! have zypper; then install_python; fi

  UNDERSTUDY_TOKEN=$token understudy-agent join --console "$console" ${UNDERSTUDY_AGAIN:+--again} || exit 1
  systemctl enable --quiet understudy-agent.service 2>/dev/null
  systemctl restart understudy-agent.service ||
    fail "the agent did not start; 'journalctl -u understudy-agent' says why. The server has joined, though."
  echo "The agent is installed, enabled and running. $(uname -n) appears in the console now."
}

have() {
  command -v "$1" >/dev/null 2>&1
}

# A server may also have the other format's tools, so dpkg counts only if it manages itself.
choose_format() {
  if have apt-get && dpkg --status dpkg >/dev/null 2>&1; then
    format=deb
    node_cure="You can install the package nodejs in version 18 or newer instead. Debian has it from 12 on, Ubuntu from 24.04 on."
  elif have zypper; then
    format=rpm
    node_cure="You can find Node 18 or newer with 'zypper search nodejs' and install it instead, for example with 'zypper install nodejs22'."
  elif have dnf; then
    format=rpm
    node_cure="You can install Node 18 or newer from 'dnf module list nodejs' instead, for example with 'dnf module reset nodejs && dnf module install nodejs:20'. Without streams, enable a repository that has such a version."
  else
    fail "this server has no apt, dnf or zypper. The agent needs one of them. Nothing was changed."
  fi
}

is_recent() {
  [ "$("$1" --version 2>/dev/null | sed 's/^v//; s/\..*//')" -ge 18 ] 2>/dev/null
}

# Prefers the distribution's Node, which gets its security updates. An older one stays, because applications may need it.
install_with_node() {
  if is_recent "$node" || is_recent "$own_node"; then
    install_files "$package"
    return
  fi
  if [ ! -e "$node" ]; then
    install_files "$package" && return
    [ ! -e "$node" ] || return 1
    tail -n 5 "$directory/log" >&2
  fi
  echo "This server has no Node 18 or newer. Fetching the agent's own Node from the console."
  libc=$(getconf GNU_LIBC_VERSION 2>/dev/null) || libc="another C library"
  [ "$(echo "$libc" | sed 's/^glibc 2\.\([0-9]*\).*/\1/')" -ge 28 ] 2>/dev/null ||
    fail "the console's Node needs glibc 2.28 or newer, but this server has $libc. Nothing was changed. $node_cure"
  download "$(uname -m)/node.$format" "$directory/understudy-node.$format" Node "$node_cure"
  install_files "$directory/understudy-node.$format" "$package"
}

# EL 8 has Python 3.6 and, depending on its minor release, these packages. A witness needs none, so the server joins anyway.
install_python() {
  for name in python3.12 python3.11 python39; do
    if "$interpreters/python3" --version || echo "$name" | install_missing; then return; fi >/dev/null 2>&1
  done
  echo "understudy: Python 3.9 or newer could not be installed. Before this server becomes a node, run 'dnf install python3.12'." >&2
}

install_files() {
  if [ "$format" = deb ]; then install_deb "$@"; else install_rpm "$@"; fi >"$directory/log" 2>&1 </dev/null
}

# Arguments: path, file, what it is, advice if the console lacks it.
download() {
  status=$(curl -sSk --pinnedpubkey "$pinned" -w '%{http_code}' -o "$2" "https://$console/$1") ||
    fail "$3 could not be fetched from https://$console. Nothing was changed."
  [ "$status" = 200 ] ||
    fail "the console did not send $3 (HTTP $status). Nothing was changed. $(sed -n 's/.*"message":"\([^"]*\)".*/\1/p' "$2") ${4:-}"
}

# Package sources are used only if something is missing.
install_deb() {
  # After apt, Ubuntu's needrestart would restart the server's services.
  export DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1
  if [ $# = 1 ] && { have_deb nodejs 18 || have_deb understudy-node 0; } && have_deb iputils-ping 0 && have_deb iproute2 0; then
    dpkg -i "$1"
  else
    set -- apt-get install -y --reinstall --allow-downgrades --no-remove --no-install-recommends "$@"
    "$@" || { apt-get update && "$@"; }
  fi
}

have_deb() {
  version=$(dpkg-query -W -f '${db:Status-Status} ${Version}' "$1" 2>/dev/null) || return 1
  case $version in
    "installed "*) dpkg --compare-versions "${version#installed }" ge "$2" ;;
    *) return 1 ;;
  esac
}

# The same options as in update-agent, which also needs the file for a rollback.
install_rpm() {
  set -- --upgrade --oldpackage --replacepkgs --replacefiles --define '_flush_io 1' --define '_minimize_writes 0' "$@"
  missing=$(LC_ALL=C rpm --test "$@" 2>&1 | sed -n 's/^\t\(.*\) is needed by understudy-.*/\1/p')
  # rpm decides whether it has worked: zypper also fails if it only skipped a repository.
  [ -z "$missing" ] || echo "$missing" | install_missing || true
  kept=/var/lib/understudy/update
  rpm "$@" && install -d -m 0700 "$kept" && cp "$package" "$kept/installed.rpm" && sync "$kept/installed.rpm"
}

# Reads one requirement per line.
install_missing() {
  if have zypper; then
    set -- zypper --non-interactive install --no-recommends --no-force-resolution --capability
  else
    set -- dnf --assumeyes --setopt=install_weak_deps=0 '--setopt=*.skip_if_unavailable=1' install
  fi
  # zypper does not understand "(A or B)".
  sed 's/^(\(.*\) or .*)$/\1/' | xargs -d '\n' "$@"
}

tell_log() {
  tail -n 25 "$directory/log" >&2
  fail "the agent's package could not be installed; the lines above say why. The token has not been used."
}

# Called last, so that half a download runs nothing.
main
