// What `tusk fsck` says of erasure coded blocks. Without stripes it adds nothing to HDFS's words.
//
// Thread: pure functions.
#pragma once

#include <string>

#include "dfs/shell/fsck/report.h"

namespace tusk::dfs::shell {

// Returns "replicated: " or "erasure-coded: policy=RS-6-3, ", for the line of a file.
std::string EncodingWords(const LocatedFile& file);
// Returns "stripe=blk_17 policy=RS-6-3 margin=3", for the line of a block.
std::string StripeWords(const StripeStatus& stripe);
std::string DegradedLine(const LocatedBlock& block, const BlockVerdict& verdict);
std::string EncodedBlocksText(const FsckTally& tally);
std::string StripeMembersText(const BlockReport& report);

// These add to the object that is open.
void AddStripe(const StripeStatus& stripe, JsonWriter& json);
void AddEncodedBlocks(const FsckTally& tally, JsonWriter& json);
void AddStripeMembers(const BlockReport& report, JsonWriter& json);

}  // namespace tusk::dfs::shell
