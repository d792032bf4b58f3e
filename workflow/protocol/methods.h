// The methods of the scheduler: numbers on the wire, and names in logs. They are only ever added.
#pragma once

#include "common/rpc/method.h"
#include "workflow/protocol/scheduler.capnp.h"

namespace tusk::flow {

inline constexpr rpc::Method<wire::AddRequest, wire::AddReply> kAddFlow{500, "add_flow", rpc::Repeat::kSafe};
// A rerun that is sent twice could execute twice.
inline constexpr rpc::Method<wire::ChangeRequest, wire::ChangeReply> kChangeFlow{501, "change_flow", rpc::Repeat::kUnsafe};
inline constexpr rpc::Method<wire::ListRequest, wire::ListReply> kListFlows{502, "list_flows", rpc::Repeat::kSafe};
inline constexpr rpc::Method<wire::StatusRequest, wire::StatusReply> kFlowStatus{503, "flow_status", rpc::Repeat::kSafe};
inline constexpr rpc::Method<wire::WhyRequest, wire::WhyReply> kExplainFlow{504, "explain_flow", rpc::Repeat::kSafe};
inline constexpr rpc::Method<wire::ChangedInputsRequest, wire::ChangedInputsReply> kChangedInputs{505, "changed_inputs",
                                                                                                  rpc::Repeat::kSafe};
inline constexpr rpc::Method<wire::ExportRequest, wire::ExportReply> kExportFlows{506, "export_flows", rpc::Repeat::kSafe};

}  // namespace tusk::flow
