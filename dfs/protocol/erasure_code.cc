#include "dfs/protocol/erasure_code.h"

#include "common/text/ascii.h"

namespace tusk::dfs {

std::string Name(ErasureCode code) {
  return code.encodes() ? "RS-" + std::to_string(code.data) + "-" + std::to_string(code.parity) : "REPLICATION";
}

Result<ErasureCode> ParseErasurePolicy(std::string_view name) {
  const std::string given = text::ToLower(name);
  if (given == text::ToLower(Name(kReplicated))) return kReplicated;
  for (const ErasureCode code : kErasureCodes) {
    const std::string own = text::ToLower(Name(code));
    const std::string pair = "rs(" + std::to_string(code.data) + "," + std::to_string(code.parity) + ")";
    if (given == own || given == own + "-1024k" || given == pair) return code;
  }
  return InvalidArgument("there is no erasure coding policy \"" + std::string(name.substr(0, 80)) +
                         "\"; choose RS-3-2, RS-6-3 or REPLICATION");
}

}  // namespace tusk::dfs
