// `tusk ingest` in memory, for tests of its clients. A row that has "bad" in it does not fit. Time passes only in pauses.
//
// Thread: one.
#pragma once

#include <deque>

#include "common/base/random.h"
#include "ingest/client/ingest_service.h"

namespace tusk::testing {

class FakeIngestService final : public sql::client::IngestService {
 public:
  using Outcome = sql::client::Outcome;
  struct Stream {
    std::vector<std::string> rows{};
    bool visible = false, finalized = false, expired = false;
  };

  explicit FakeIngestService(uint64_t seed = 1) : chance_(seed) {}

  // What readers see, in the order of the streams.
  std::vector<std::string> Rows() const {
    std::vector<std::string> rows;
    for (const Stream& stream : streams) {
      if (stream.visible) rows.insert(rows.end(), stream.rows.begin(), stream.rows.end());
    }
    return rows;
  }

  Outcome Create(const std::string& table_path, sql::WriteStream::Type type, sql::WriteStream* stream) override {
    return Perhaps([&] {
      *stream = {table_path + "/streams/" + std::to_string(streams.size())};
      stream->columns = columns;
      streams.push_back({.visible = type == sql::WriteStream::Type::kCommitted});
      return Outcome();
    });
  }
  Outcome Get(const std::string& name, sql::WriteStream* out) override {
    return On(name, [&](Stream& stream) {
      return *out = {name, std::ssize(stream.rows), 0, stream.finalized, columns}, Outcome();
    });
  }
  Outcome Finalize(const std::string& name, int64_t* rows) override {
    return On(name, [&](Stream& stream) { return stream.finalized = true, *rows = std::ssize(stream.rows), Outcome(); });
  }
  Outcome Commit(const std::string&, const std::vector<std::string>& names) override {
    return On(names.at(0), [](Stream& stream) {
      stream.visible = stream.finalized;
      return Outcome{stream.visible ? OkStatus() : FailedPrecondition("not finalized")};
    });
  }
  std::unique_ptr<sql::client::AppendCall> Append(const std::string& name, const std::vector<sql::RowField>&) override {
    return std::make_unique<Call>(*this, name);
  }
  TimePoint Now() const override { return clock.Now(); }
  void Pause(std::chrono::milliseconds time) override { clock.Advance(time); }

  std::deque<Stream> streams;
  std::vector<sql::StreamColumn> columns;
  uint64_t fails_one_in = 0;    // calls and requests, before or after they have their effect; 0: none
  std::deque<Outcome> answers;  // for the next requests, which then have no effect
  std::string misfit = "bad";
  size_t rows_sent = 0, max_in_flight = 0;
  SimulatedClock clock;

 private:
  class Call final : public sql::client::AppendCall {
   public:
    Call(FakeIngestService& service, std::string name) : service_(service), name_(std::move(name)) {}
    void Send(const sql::client::RowBatch& batch, int64_t offset) override {
      if (!outcomes_.empty() && outcomes_.back().ends_call) return;
      outcomes_.push_back(service_.On(name_, [&](Stream& stream) { return service_.Take(batch, offset, stream); }));
      service_.max_in_flight = std::max(service_.max_in_flight, outcomes_.size());
    }
    Outcome Receive() override {
      // A connection that breaks also takes the answers with it that were on their way.
      if (outcomes_.back().ends_call && service_.chance_.OneIn(2)) return outcomes_.back();
      const Outcome outcome = outcomes_.front();
      outcomes_.pop_front();
      return outcome;
    }

   private:
    FakeIngestService& service_;
    const std::string name_;
    std::deque<Outcome> outcomes_;
  };

  Outcome Take(const sql::client::RowBatch& batch, int64_t offset, Stream& stream) {
    rows_sent += batch.rows.size();
    Outcome outcome{InvalidArgument("rows do not fit")};
    if (!answers.empty()) return outcome = answers.front(), answers.pop_front(), outcome;
    for (size_t row = 0; row < batch.rows.size(); ++row) {
      if (batch[row].find(misfit) != std::string::npos) outcome.refused[row] = "it is " + misfit;
    }
    if (!outcome.refused.empty()) return outcome;
    if (stream.finalized) return {FailedPrecondition("finalized")};
    if (offset != std::ssize(stream.rows))
      return {offset < std::ssize(stream.rows) ? AlreadyExists("within") : Aborted("beyond")};
    for (size_t row = 0; row < batch.rows.size(); ++row) stream.rows.emplace_back(batch[row]);
    return {};
  }

  Outcome On(const std::string& name, const std::function<Outcome(Stream&)>& act) {
    Stream& stream = streams.at(std::stoul(name.substr(name.rfind('/') + 1)));
    return Perhaps([&] { return stream.expired ? Outcome{NotFound("no such stream")} : act(stream); });
  }

  Outcome Perhaps(const std::function<Outcome()>& act) {
    if (fails_one_in == 0 || !chance_.OneIn(fails_one_in)) return act();
    if (chance_.OneIn(2)) act();
    return {.status = Unavailable("away"), .ends_call = true};
  }

  Random chance_;
};

}  // namespace tusk::testing
