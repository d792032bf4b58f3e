#include "dfs/client/agreed_length.h"

#include <thread>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/client/input_stream.h"
#include "dfs/client/visible_length.h"

namespace tusk::dfs {

Result<uint64_t> AgreedLength(const InputStream& file) {
  constexpr std::chrono::milliseconds kPause{50};
  const auto* const stream = dynamic_cast<const DfsInputStream*>(&file);
  if (stream == nullptr || !file.file().under_construction) return file.length();
  ClientContext& context = stream->context();
  const std::string& path = file.file().path;
  for (const TimePoint deadline = Clock::System().Now() + context.options().data_timeout;; std::this_thread::sleep_for(kPause)) {
    TUSK_ASSIGN(const LocatedFile located, FetchLocations(context.namenode(), path, 0, UINT64_MAX));
    if (located.blocks.empty() || !located.blocks.back().under_construction) return located.status.length;
    if (const auto length = LeastVisibleLength(context, located)) return located.blocks.back().offset + *length;
    if (Clock::System().Now() > deadline)
      return Unavailable("cannot learn how long " + path +
                         " is: no DataNode has an intact replica of its last block; see `tusk doctor`");
  }
}

}  // namespace tusk::dfs
