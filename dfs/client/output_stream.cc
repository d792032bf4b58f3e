#include "dfs/client/output_stream.h"

#include "common/base/try.h"
#include "dfs/client/paced_writes.h"
#include "dfs/protocol/atomic_change_wire.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs {

DfsOutputStream::DfsOutputStream(std::shared_ptr<ClientContext> context, const FileStatus& file, bool durable,
                                 std::string placement)
    : context_(std::move(context)),
      file_(file),
      writer_(context_, file.path, file.inode,
              {.replication = file.replication, .durable = durable, .placement = std::move(placement)}),
      position_(file.length) {
  context_->Register(this);
}

std::unique_ptr<OutputStream> DfsOutputStream::Begin(std::shared_ptr<ClientContext> context, const FileStatus& file,
                                                     LocatedBlock first, bool durable, std::string placement) {
  auto stream = std::make_unique<DfsOutputStream>(std::move(context), file, durable, std::move(placement));
  if (first.block.id != BlockId()) stream->writer_.BeginWith(std::move(first));
  return PacedWrites::Apply(std::move(stream));
}

Result<std::unique_ptr<OutputStream>> DfsOutputStream::Continue(std::shared_ptr<ClientContext> context, const FileStatus& file,
                                                                const LocatedBlock& last, Generation generation) {
  auto stream = std::make_unique<DfsOutputStream>(context, file, context->options().durable_close);
  if (last.block.id != BlockId()) {
    stream->block_bytes_ = last.block.length;
    TUSK_TRY(stream->writer_.Continue(last, generation));
  }
  return std::unique_ptr<OutputStream>(std::move(stream));
}

DfsOutputStream::~DfsOutputStream() { context_->Unregister(this); }

Status DfsOutputStream::Keep(Status status) {
  if (!status.ok()) failed_ = status;
  return status;
}

Status DfsOutputStream::Write(std::span<const std::byte> data) {
  if (!failed_.ok()) return failed_;
  if (closed_) return FailedPrecondition(file_.path + " is closed; it cannot be written any more");
  return Keep(WriteBytes(data));
}

Status DfsOutputStream::WriteBytes(std::span<const std::byte> data) {
  while (!data.empty()) {
    if (!current_) BeginPacket();
    const size_t taken = current_->Append(data);
    data = data.subspan(taken);
    position_ += taken;
    block_bytes_ += taken;
    if (block_bytes_ == file_.block_size) {
      TUSK_TRY(ShipCurrent(kLastPacket));  // its finalisation overlaps with what the caller does next
      block_bytes_ = 0;
    } else if (current_->room() == 0) {
      TUSK_TRY(ShipCurrent(0));
    }
  }
  return OkStatus();
}

void DfsOutputStream::BeginPacket() {
  current_ = writer_.TakeBuffer();
  current_->Begin(block_bytes_, file_.block_size - block_bytes_);
}

Status DfsOutputStream::ShipCurrent(uint16_t flags) {
  if (!current_) BeginPacket();
  current_->set_flags(flags);
  return writer_.Ship(std::move(current_));
}

Status DfsOutputStream::SettleWith(uint16_t flags) {
  if (!failed_.ok()) return failed_;
  if (closed_) return FailedPrecondition(file_.path + " is closed; nothing is left to flush");
  writer_.Promise();
  const bool unsynced = (flags & kSyncPacket) != 0 && writer_.in_block();
  if (current_ || unsynced) TUSK_TRY(Keep(ShipCurrent(flags)));
  return Keep(writer_.Settle());
}

Status DfsOutputStream::Flush() { return SettleWith(0); }
Status DfsOutputStream::Sync() { return SettleWith(kSyncPacket); }

Status DfsOutputStream::CloseWith(const AtomicChange& change) {
  if (closed_) return failed_;
  closed_ = true;
  const Status status = failed_.ok() ? Keep(Complete(change)) : failed_;
  context_->Unregister(this);
  if (!status.ok()) context_->namenode().GiveUp(file_.inode);
  return status;
}

Status DfsOutputStream::Complete(const AtomicChange& change) {
  if (current_ || writer_.in_block()) TUSK_TRY(ShipCurrent(kLastPacket));
  TUSK_TRY(writer_.Settle());
  TUSK_TRY(writer_.GiveBackUnused());
  const Block last = writer_.previous();
  const bool is_atomic = !change.conditions.empty() || !change.attributes.empty();
  const Status completed = context_->namenode().Change(
      is_atomic ? kAtomicComplete : kComplete,
      [&](auto request) {
        request.setInode(file_.inode.value());
        ToWire(last, request.initLast());
        if (is_atomic) ToWire(change.conditions, change.attributes, request);
      },
      NameNodeLink::SafeMode::kWait);
  return completed.ok() ? completed : completed.WithContext("cannot close " + file_.path);
}

}  // namespace tusk::dfs
