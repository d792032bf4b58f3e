// Turns rows into the chunks of ReadRows. A row of more than a megabyte spans replies, because some clients accept only four.
// It encodes them itself, because a message for each cell would cost more than reading the cell.
//
// Thread: one.
#pragma once

#include <algorithm>
#include <functional>

#include "tablets/model/row_page.h"
#include "tablets/protocol/messages.h"

namespace tusk::tablets {

// Two of Google's libraries expect more of a row that spans replies than the API promises.
enum class ClientLibrary {
  kOther,
  // It fails unless each reply ends with a row, so it gets every row in one reply.
  kGo,
  // It takes the first chunk of each reply for the start of a row. Without the key there, it fails or forgets where to resume.
  // All clients accept the key again at the start of a cell, but others refuse it inside a value.
  kPythonData,
};

// Takes a call's headers user-agent and x-goog-api-client.
ClientLibrary IdentifyClient(std::string_view user_agent, std::string_view api_client);

class ChunkWriter {
 public:
  // A row begins a new reply after this many bytes. The system tests of Google's Python client need five replies for 512 KiB.
  static constexpr size_t kReplyBytes = 128 << 10;
  // Longer rows and values are cut into pieces of about this size.
  static constexpr size_t kPieceBytes = 1 << 20;

  // `send` gets each encoded ReadRowsResponse.
  explicit ChunkWriter(std::function<void(std::string_view)> send, ClientLibrary client = ClientLibrary::kOther)
      : send_(std::move(send)), client_(client) {}

  void Reserve(size_t page_bytes) { reply_.reserve(std::min(page_bytes + page_bytes / 4, kReplyBytes)); }
  void Add(const RowView& row);
  // Tells the client that a retry need not look at this row or earlier ones again. The row was not returned.
  void SkipTo(std::string_view row);
  void Flush();

 private:
  const std::function<void(std::string_view)> send_;
  const ClientLibrary client_;
  std::string reply_;
  size_t bytes_ = 0;
};

}  // namespace tusk::tablets
