#include "tablets/hbase/filter.h"

#include <algorithm>
#include <optional>

namespace tusk::tablets::hbase {
namespace {

class FilterList : public Filter {
 public:
  explicit FilterList(Filters filters) : filters_(std::move(filters)) {}

  void BeginRow() override {
    for (const auto& filter : filters_) filter->BeginRow();
  }
  void RemoveCells(std::vector<Cell>* cells) override {
    for (const auto& filter : filters_) filter->RemoveCells(cells);
  }
  bool NeedsWholeRow() const override { return std::ranges::any_of(filters_, &Filter::NeedsWholeRow); }
  bool RemembersCells() const override { return std::ranges::any_of(filters_, &Filter::RemembersCells); }
  bool CanRepeatRow() const override { return std::ranges::all_of(filters_, &Filter::CanRepeatRow); }

 protected:
  // Each filter must see the key, even if the result is known before.
  size_t CountRejections(std::string_view key) {
    size_t count = 0;
    for (const auto& filter : filters_) count += filter->IsDone() || filter->RejectsKey(key) ? 1 : 0;
    return count;
  }

  const Filters filters_;
};

class AndFilter final : public FilterList {
 public:
  AndFilter(Filters filters, bool takes_later_hints) : FilterList(std::move(filters)), takes_later_hints_(takes_later_hints) {}

  bool RejectsKey(std::string_view key) override { return CountRejections(key) > 0; }
  Verdict Judge(const Cell& cell) override {
    Verdict merged{true};
    auto filter = filters_.begin();
    for (; filter != filters_.end() && merged.includes; ++filter) {
      if ((*filter)->IsDone()) return {false, Skip::kFamily};
      const Verdict verdict = (*filter)->Judge(cell);
      merged = {verdict.includes, std::max(merged.skip, verdict.skip), verdict.qualifier};
      // The filters before this one would miss the cells of a shortcut.
      if (filter <= first_that_remembers_) merged.shortcut = verdict.shortcut;
    }
    for (; takes_later_hints_ && filter != filters_.end(); ++filter) {
      const Verdict hint = (*filter)->GivesHints() ? (*filter)->Judge(cell) : Verdict();
      if (hint.skip != Skip::kToQualifier) continue;
      if (merged.skip != Skip::kToQualifier || merged.qualifier < hint.qualifier) merged.qualifier = hint.qualifier;
      merged.skip = Skip::kToQualifier;
    }
    return merged;
  }
  void Transform(Cell* cell, MadeValues* made) override {
    for (const auto& filter : filters_) filter->Transform(cell, made);
  }
  bool RejectsRow() override { return std::ranges::any_of(filters_, &Filter::RejectsRow); }
  bool IsDone() const override { return std::ranges::any_of(filters_, &Filter::IsDone); }
  KeyRange Rows() const override {
    KeyRange rows;
    for (const auto& filter : filters_) rows = rows.Intersect(filter->Rows());
    return rows;
  }

 private:
  const bool takes_later_hints_;
  const Filters::const_iterator first_that_remembers_ = std::ranges::find_if(filters_, &Filter::RemembersCells);
};

class OrFilter final : public FilterList {
 public:
  using FilterList::FilterList;

  void BeginRow() override {
    FilterList::BeginRow();
    last_.assign(filters_.size(), {});
  }
  bool RejectsKey(std::string_view key) override { return CountRejections(key) == filters_.size(); }
  Verdict Judge(const Cell& cell) override {
    std::optional<Verdict> merged;
    for (size_t i = 0; i < filters_.size(); ++i) {
      Judgement& last = last_[i];
      last.verdict.includes = false;
      if (filters_[i]->IsDone()) continue;
      if (!last.skipped.Covers(cell)) {
        last.verdict = filters_[i]->Judge(cell);
        last.skipped.Set(cell, last.verdict.step());
      }
      merged = merged ? Merge(*merged, last.verdict) : last.verdict;
    }
    return merged.value_or(Verdict{});
  }
  void Transform(Cell* cell, MadeValues* made) override {
    for (size_t i = 0; i < filters_.size(); ++i) {
      if (last_[i].verdict.includes) filters_[i]->Transform(cell, made);
    }
  }
  bool RejectsRow() override { return std::ranges::all_of(filters_, &Filter::RejectsRow); }
  bool IsDone() const override { return std::ranges::all_of(filters_, &Filter::IsDone); }

 private:
  struct Judgement {
    Verdict verdict;
    PendingSkip skipped;
  };

  static Verdict Merge(const Verdict& a, const Verdict& b) {
    const bool are_comparable = (a.skip == Skip::kToQualifier) == (b.skip == Skip::kToQualifier);
    Verdict merged{a.includes || b.includes, are_comparable ? std::min(a.skip, b.skip) : Skip::kNothing,
                   std::min(a.qualifier, b.qualifier)};
    if (!merged.includes) merged.shortcut = a.LongestStep().IsShorterThan(b.LongestStep()) ? a.LongestStep() : b.LongestStep();
    return merged;
  }

  std::vector<Judgement> last_;
};

// What SKIP and WHILE share: they note whether their filter has done anything but include a cell.
class WatchingFilter : public Filter {
 public:
  explicit WatchingFilter(std::unique_ptr<Filter> filter) : filter_(std::move(filter)) {}

  Verdict Judge(const Cell& cell) override {
    const Verdict verdict = filter_->Judge(cell);
    Note(!verdict.includes || verdict.skip != Skip::kNothing);
    return verdict;
  }
  void Transform(Cell* cell, MadeValues* made) override { filter_->Transform(cell, made); }
  bool NeedsWholeRow() const override { return true; }
  bool RemembersCells() const override { return true; }

 protected:
  bool Note(bool is_rejected) {
    has_rejected_ = has_rejected_ || is_rejected;
    return is_rejected;
  }

  const std::unique_ptr<Filter> filter_;
  bool has_rejected_ = false;
};

class SkipFilter final : public WatchingFilter {
 public:
  using WatchingFilter::WatchingFilter;

  void BeginRow() override {
    filter_->BeginRow();
    has_rejected_ = false;
  }
  bool RejectsRow() override { return has_rejected_; }
  bool CanRepeatRow() const override { return filter_->CanRepeatRow(); }
};

class WhileFilter final : public WatchingFilter {
 public:
  using WatchingFilter::WatchingFilter;

  void BeginRow() override { filter_->BeginRow(); }
  bool RejectsKey(std::string_view key) override { return IsDone() || Note(filter_->RejectsKey(key)); }
  bool RejectsRow() override { return Note(filter_->RejectsRow()); }
  bool IsDone() const override { return has_rejected_ || filter_->IsDone(); }
  bool CanRepeatRow() const override { return false; }
};

}  // namespace

std::unique_ptr<Filter> AllOf(Filters filters, bool takes_later_hints) {
  return std::make_unique<AndFilter>(std::move(filters), takes_later_hints);
}
std::unique_ptr<Filter> AnyOf(Filters filters) { return std::make_unique<OrFilter>(std::move(filters)); }
std::unique_ptr<Filter> SkipRowUnless(std::unique_ptr<Filter> filter) { return std::make_unique<SkipFilter>(std::move(filter)); }
std::unique_ptr<Filter> ScanWhile(std::unique_ptr<Filter> filter) { return std::make_unique<WhileFilter>(std::move(filter)); }

}  // namespace tusk::tablets::hbase
