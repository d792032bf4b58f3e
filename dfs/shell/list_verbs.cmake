# Writes OUT: kVerbs, the functions "Verb NameVerb() {" of the sources in FOLDER, by name as the overview has them.
file(GLOB sources ${FOLDER}/*.cc)
set(names "")
foreach(source ${sources})
  file(STRINGS ${source} found REGEX "^Verb [A-Za-z0-9]+Verb\\(\\) {")
  string(REGEX MATCHALL "Verb [A-Za-z0-9]+Verb" found "${found}")
  list(TRANSFORM found REPLACE "^Verb (.+)Verb$" "\\1")
  list(APPEND names ${found})
endforeach()
list(SORT names)
list(JOIN names "Verb();\nVerb " declared)
list(JOIN names "Verb, " listed)
file(WRITE ${OUT} "#pragma once
#include \"dfs/shell/verb.h\"
namespace tusk::dfs::shell {
Verb ${declared}Verb();
using MakeVerb = Verb (*)();
inline constexpr MakeVerb kVerbs[] = {${listed}Verb};
}
")
