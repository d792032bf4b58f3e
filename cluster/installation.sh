# Lets a demo use an installed Tusk instead of compiling one. Source it in the root of the repository.

# use_installation PROGRAM...: succeeds and sets `prefix` if nothing is built yet, and the `tusk` on the PATH belongs to an installation
# of this version that has all the programs. They are named relative to the prefix.
use_installation() {
  local tusk program
  [ ! -x build/release/bin/tusk ] || return
  tusk=$(command -v tusk) || return
  prefix=$(dirname "$(dirname "$(realpath "$tusk")")")
  for program in "$@"; do
    [ -x "$prefix/$program" ] || return
  done
  grep -qxF "version = \"$("$tusk" version | cut -d ' ' -f 2)\"" python/pyproject.toml || return
  echo "demo: using the installation in $prefix"
}
