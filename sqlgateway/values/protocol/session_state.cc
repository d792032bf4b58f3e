#include "sqlgateway/values/protocol/session_state.h"

#include "common/base/byte_codec.h"

namespace tusk::sql {

std::string Encode(const SessionState& state) {
  ByteWriter out;
  for (const std::string* text : {&state.user, &state.database, &state.client}) out.Text(*text);
  out.Signed(state.process);
  out.Number(state.settings.size());
  for (const auto& [name, value] : state.settings) out.Text(name), out.Text(value);
  out.Number(state.statements.size());
  for (const auto& [name, statement] : state.statements) {
    out.Text(name);
    out.Text(statement.sql);
    out.Number(statement.parameter_types.size());
    for (const uint32_t type : statement.parameter_types) out.Number(type);
  }
  out.Number(static_cast<uint8_t>(state.transaction));
  out.Text(state.changes);
  out.Number(state.savepoints.size());
  for (const auto& [name, changes] : state.savepoints) out.Text(name), out.Text(changes);
  out.Text(state.temporary);
  out.Number(state.sequences.size());
  for (const auto& [folder, value] : state.sequences) out.Text(folder), out.Signed(value);
  out.Text(state.last_sequence);
  return out.Take();
}

Result<SessionState> DecodeSessionState(std::string_view bytes) {
  ByteReader in(bytes);
  SessionState state;
  for (std::string* text : {&state.user, &state.database, &state.client}) *text = in.Text();
  state.process = static_cast<int32_t>(in.Signed());
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const std::string name(in.Text());
    state.settings[name] = in.Text();
  }
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    PreparedStatement& statement = state.statements[std::string(in.Text())];
    statement.sql = in.Text();
    for (uint64_t types = in.Number(); types > 0 && in.ok(); --types)
      statement.parameter_types.push_back(static_cast<uint32_t>(in.Number()));
  }
  state.transaction = static_cast<char>(in.Number());
  state.changes = in.Text();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    std::string name(in.Text());
    state.savepoints.emplace_back(std::move(name), in.Text());
  }
  state.temporary = in.Text();
  for (uint64_t left = in.Number(); left > 0 && in.ok(); --left) {
    const std::string folder(in.Text());
    state.sequences[folder] = in.Signed();
  }
  state.last_sequence = in.Text();
  if (!in.AtEnd()) return Corruption("the state of an SQL session cannot be read");
  return state;
}

}  // namespace tusk::sql
