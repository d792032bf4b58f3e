// The data port speaks Tusk's protocol, Hadoop's DataTransferProtocol and Hadoop RPC. The first bytes of a connection tell them
// apart.
//
// Invariant: a secured DataNode serves Hadoop's protocols only after a login, and transfers blocks only encrypted.
// Thread:    one per connection (net::DataServer).
#pragma once

#include "common/net/port_rules.h"
#include "dfs/datanode/pipeline/data_service.h"

namespace tusk::dfs::datanode {

void ServeDataPort(PipelineContext& context, net::Socket& socket, CountedConnection connection = nullptr);
// Hadoop RPC alone, on the port that HDFS has for it. A secured DataNode does not open that port.
void ServeIpcPort(PipelineContext& context, net::Socket& socket);

// Answers a client of either port that is not admitted, in its protocol. It is a net::RefusalWriter.
net::Refusal RefuseDataPortClient(std::string_view received, const Status& why);

}  // namespace tusk::dfs::datanode
