// The handlers of HBase's Thrift calls. Each serves all calls that differ only in which arguments they have, and returns the
// call's result, which is missing if the call has none.
//
// Thread: one for each connection.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "tablets/hbase/scanner.h"
#include "tablets/hbase/thrift_codec.h"
#include "tablets/server/router.h"
#include "tablets/server/table_admin.h"

namespace tusk::tablets::hbase {

// HBase's table default:NAME is the table NAME.
inline std::string WithoutDefaultNamespace(const std::string& name) {
  constexpr std::string_view kPrefix = "default:";
  return name.substr(name.starts_with(kPrefix) ? kPrefix.size() : 0);
}

// What the calls of one connection work with.
struct Session {
  Router& router;
  TableAdmin& tables;
  const IsCancelled is_cancelled;
  const ReserveReply reserve_reply;
  OpenScanners scanners;

  Result<std::shared_ptr<const Table>> FindTable(const std::string& name);
  Result<std::shared_ptr<const Table>> FindEnabledTable(const std::string& name);
  Status ReadRows(const Table& table, const std::set<std::string_view>& keys, const bt::RowFilter& filter,
                  const std::function<Status(const RowView&)>& visit, Repeated<bt::ColumnRange> columns = {});
};

// Returns the encoded reply to a call.
std::string AnswerCall(Session& session, ThriftMessage call);
std::string RefuseCall(MessageHeader call, const Status& reason);

using Handler = Result<ThriftValue>(Session& session, const ThriftValue& arguments);

// These are in admin_calls.cc.
Handler CreateTable, DeleteTable, EnableTable, DisableTable, IsTableEnabled, GetTableNames, GetColumnDescriptors, GetTableRegions,
    Compact, MajorCompact;
// These are in read_calls.cc.
Handler GetCells, GetRows, OpenScanner, GetFromScanner, CloseScanner;
// These are in write_calls.cc.
Handler MutateRows, DeleteAll, CheckAndPut, AtomicIncrement, Increment, IncrementRows, Append;

}  // namespace tusk::tablets::hbase
