// Collects the messages with which a driver's executemany runs one INSERT for row after row, so that the rows can be inserted by
// one statement. The protocol lets a server delay its replies until Sync or Flush, so nothing is acknowledged before it is checked.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/language/dialect/parameter_row.h"
#include "sqlgateway/server/worker/channel.h"
#include "sqlgateway/values/protocol/session_state.h"

namespace tusk::sql::worker {

class InsertBatch {
 public:
  struct Row {
    // Perhaps Parse, then Bind, perhaps Describe, and Execute.
    std::vector<Message> messages{};
    // What that Parse defines.
    std::optional<std::pair<std::string, PreparedStatement>> prepared{};
    // Binary integers have been widened to bigint.
    std::vector<std::optional<std::string>> values{};
  };
  // How all rows give one parameter.
  struct ParameterForm {
    // It is 0 if the client has left the type to the server.
    uint32_t type = 0;
    // It is empty as long as all values are NULL.
    std::optional<bool> binary{};
    bool operator==(const ParameterForm&) const = default;
  };

  // Keeps the message and returns true if it continues the batch, or begins one. `statements` are the session's.
  bool Take(const Message& message, const std::map<std::string, PreparedStatement>& statements);

  bool empty() const { return rows_.empty() && open_.messages.empty(); }
  const std::string& text() const { return text_; }
  const dialect::ParameterRow& insert() const { return insert_; }
  const std::vector<ParameterForm>& forms() const { return forms_; }
  const std::vector<Row>& rows() const { return rows_; }
  // The messages after the last Execute.
  const std::vector<Message>& unfinished() const { return open_.messages; }

 private:
  bool TakeParse(std::string_view body, const std::map<std::string, PreparedStatement>& statements);
  bool TakeBind(std::string_view body, const std::map<std::string, PreparedStatement>& statements);
  bool is_bound() const { return !open_.values.empty(); }

  std::string text_;
  dialect::ParameterRow insert_;
  std::vector<ParameterForm> forms_;
  std::vector<Row> rows_;
  Row open_;
  // What the batch's Parse messages have defined.
  std::map<std::string, PreparedStatement> prepared_;
  size_t bytes_ = 0;
};

// Returns the values of one parameter, from 0, as an array in PostgreSQL's binary form.
std::string BinaryArrayOf(std::span<const InsertBatch::Row> rows, size_t parameter, uint32_t element_type);

}  // namespace tusk::sql::worker
