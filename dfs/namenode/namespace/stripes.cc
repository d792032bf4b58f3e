#include "dfs/namenode/namespace/stripes.h"

#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/namespace/xattrs.h"

namespace tusk::dfs::namenode {
namespace {

void PutStripeTotals(Transaction& tx, const StripeTotals& totals) {
  if (totals == StripeTotals()) return tx.Delete(kStripeTotalsKey);
  tx.Put(kStripeTotalsKey, Encode(totals));
}

// Returns the counter of the policy with this name, or null if it is none that encodes.
uint64_t* PolicyCounter(StripeTotals& totals, std::string_view name) {
  const Result<ErasureCode> code = ParseErasurePolicy(name);
  if (!code.ok() || !code->encodes()) return nullptr;
  return &totals.policies[static_cast<size_t>(std::ranges::find(kErasureCodes, *code) - kErasureCodes.begin())];
}

}  // namespace

std::optional<Stripe> FindStripe(const View& view, BlockId id) {
  const auto bytes = view.Look(StripeKey(id));
  if (!bytes) return std::nullopt;
  std::optional<Stripe> stripe = DecodeStripe(id, *bytes);
  CHECK(stripe) << "the record of stripe " << id << " is broken; remove the NameNode's state folder: it is rebuilt";
  return stripe;
}

std::optional<Stripe> StripeOf(const View& view, const BlockRecord& block) {
  if (block.stripe == BlockId()) return std::nullopt;
  return FindStripe(view, block.stripe);
}

StripeTotals FindStripeTotals(const View& view) {
  const auto bytes = view.Look(kStripeTotalsKey);
  if (!bytes) return {};
  const std::optional<StripeTotals> totals = DecodeStripeTotals(*bytes);
  CHECK(totals) << "the totals of stripes are broken; remove the NameNode's state folder: it is rebuilt";
  return *totals;
}

void PutStripe(Transaction& tx, const Stripe& stripe) {
  StripeTotals totals = FindStripeTotals(tx);
  if (const std::optional<Stripe> before = FindStripe(tx, stripe.id())) totals.Add(*before, -1);
  totals.Add(stripe, 1);
  PutStripeTotals(tx, totals);
  tx.Put(StripeKey(stripe.id()), Encode(stripe));
  tx.effects.stripes.push_back({stripe, false});
}

void DropStripe(Transaction& tx, const Stripe& stripe) {
  StripeTotals totals = FindStripeTotals(tx);
  totals.Add(FindStripe(tx, stripe.id()).value(), -1);
  PutStripeTotals(tx, totals);
  tx.Delete(StripeKey(stripe.id()));
  tx.effects.stripes.push_back({stripe, true});
}

void NoteMemberReplication(Transaction& tx, const BlockRecord& block) {
  std::optional<Stripe> stripe = StripeOf(tx, block);
  if (!stripe) return;
  stripe->members[stripe->IndexOf(block.id).value()].replication = std::max<uint16_t>(block.replication, 1);
  PutStripe(tx, *stripe);
}

bool ReleaseMember(Transaction& tx, const BlockRecord& block) {
  std::optional<Stripe> stripe = StripeOf(tx, block);
  if (!stripe) return false;
  stripe->members[stripe->IndexOf(block.id).value()].replication = 0;
  if (stripe->deleted_ms == 0) stripe->deleted_ms = std::max<int64_t>(tx.meta.last_time_ms, 1);
  if (std::ranges::any_of(stripe->members, &StripeMember::is_owned)) {
    PutStripe(tx, *stripe);
  } else {
    DropStripe(tx, *stripe);
  }
  return true;
}

InheritedPolicy ErasurePolicyOf(const View& view, InodeId id) {
  while (id != InodeId()) {
    const std::optional<Inode> inode = FindInode(view, id);
    if (!inode) break;
    const Xattrs xattrs = inode->is_directory ? FindXattrs(view, id, *inode) : Xattrs();
    const auto own = std::ranges::find(xattrs, kErasurePolicyAttribute, &Xattr::name);
    if (own != xattrs.end()) {
      if (const Result<ErasureCode> code = ParseErasurePolicy(own->value); code.ok()) return {*code, id};
    }
    id = inode->parent;
  }
  return {};
}

void IndexErasurePolicy(Transaction& tx, InodeId directory, std::string_view name) {
  const std::string key = ErasurePolicyKey(directory);
  const std::string before = tx.Find(key).value_or("");
  if (before == name) return;
  StripeTotals totals = FindStripeTotals(tx);
  if (uint64_t* const counter = PolicyCounter(totals, before)) --*counter;
  if (uint64_t* const counter = PolicyCounter(totals, name)) ++*counter;
  PutStripeTotals(tx, totals);
  name.empty() ? tx.Delete(key) : tx.Put(key, name);
  tx.effects.has_policy_change = true;
}

}  // namespace tusk::dfs::namenode
