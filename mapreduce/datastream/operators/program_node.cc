#include "mapreduce/datastream/operators/program_node.h"

#include <algorithm>
#include <cstdio>
#include <stdexcept>

#include "mapreduce/hadoop_streaming/filter_process.h"

namespace tusk::stream {
namespace {

constexpr size_t kShownBytes = 200;      // of a line, in messages
constexpr size_t kKeptBytes = 64 << 10;  // of lines that were answered, before they are dropped

[[noreturn]] void Fail(const std::string& message) { throw std::runtime_error(message); }

void FailUnlessOk(const Status& status) {
  if (!status.ok()) Fail(status.message());
}

}  // namespace

ProgramNode::ProgramNode(Graph* graph, Program program) : graph_(*graph), program_(std::move(program)) {
  auto words = mr::SplitCommand(program_.command);
  if (words.ok() && words->empty()) words = InvalidArgument("a program beside the stream has no command");
  graph_.Refuse(words.status());
  if (words.ok()) words_ = std::move(*words);
  graph_.files.insert(graph_.files.end(), program_.files.begin(), program_.files.end());
}

ProgramNode::~ProgramNode() = default;

void ProgramNode::Start() {
  process_.reset();
  mr::FilterProcess::Options options;
  options.what = "operator";
  options.words = words_;
  // An answer that waits for others would be waited for; who is asked knows when to give them out.
  if (!program_.ask) options.environment = {"PYTHONUNBUFFERED=1"};
  options.directory = graph_.directory;
  options.silence = program_.silence;
  options.on_line = [this](std::string_view line) { return TakeLine(line); };
  options.on_report = [](std::string_view) {};
  options.on_exchange = [] {};
  auto started = mr::FilterProcess::Start(std::move(options));
  FailUnlessOk(started.status());
  process_ = std::move(*started);
  has_answered_ = false;
}

void ProgramNode::Send(std::string_view line, Time time) {
  if (line.ends_with('\n')) line.remove_suffix(1);
  if (line.find('\n') != line.npos)
    Fail("a record for " + words_[0] + " has more than one line; send it as JSON: Through(program, AsJson{...})");
  if (!process_) Start();
  if (answered_ > kKeptBytes) lines_.erase(0, std::exchange(answered_, 0));
  lines_.append(line).push_back('\n');
  sent_.push_back({time, graph_.split, line.size() + 1});
  FailUnlessOk(process_->Write(std::string_view(lines_).substr(lines_.size() - line.size() - 1)));
}

void ProgramNode::Pass(Mark mark) {
  if (sent_.empty()) return out.Advance(mark);
  sent_.push_back({.mark = mark});
}

Status ProgramNode::TakeLine(std::string_view line) {
  if (sent_.empty())
    return FailedPrecondition("the operator " + words_[0] + " has written more lines than it was asked for, the last one: " +
                              std::string(line.substr(0, kShownBytes)));
  if (program_.answers == Answers::kOneEach) {
    TakeAnswers(line);
  } else if (!line.empty()) {
    // Given on together: a program that ends amid them answers once more.
    answers_.append(line).push_back('\n');
  } else {
    TakeAnswers(answers_);
    answers_.clear();
  }
  return OkStatus();
}

void ProgramNode::TakeAnswers(std::string_view lines) {
  const Sent record = sent_.front();
  const uint32_t present = std::exchange(graph_.split, record.split);
  if (program_.answers == Answers::kOneEach) {
    out(lines, record.time);
  } else {
    for (size_t end; (end = lines.find('\n')) != lines.npos; lines.remove_prefix(end + 1)) out(lines.substr(0, end), record.time);
  }
  graph_.split = present;
  has_answered_ = true;
  answered_ += record.bytes;
  sent_.pop_front();
  for (; !sent_.empty() && sent_.front().mark; sent_.pop_front()) out.Advance(*sent_.front().mark);
}

void ProgramNode::AwaitAnswers() {
  while (!sent_.empty()) {
    if (program_.ask) FailUnlessOk(process_->Write(*program_.ask + "\n"));
    const Status status = process_->Await([this] { return sent_.empty(); });
    if (status.ok()) return;
    if (status.code() == Code::kDeadlineExceeded)
      Fail(status.message() + ", and has not answered to all lines; does it write each answer at once (flush, stdbuf -oL)?");
    const std::string_view lines = Unanswered();
    if (status.code() != Code::kAborted || !has_answered_)
      Fail(status.message() +
           "; it was to answer to the line: " + std::string(lines.substr(0, std::min(lines.find('\n'), kShownBytes))));
    std::fprintf(stderr, "%s; it is started again\n", status.message().c_str());
    answers_.clear();
    Start();
    FailUnlessOk(process_->Write(lines));
  }
}

}  // namespace tusk::stream
