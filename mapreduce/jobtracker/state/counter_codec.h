// Packs the counters of a job's tasks. All tasks have the same few names, and a map of them for each task would take more memory
// than everything else that the JobTracker knows of it.
//
// Thread: a value.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "mapreduce/jobtracker/state/job_spec.h"

namespace tusk::mr::jobtracker {

class CounterCodec {
 public:
  // The result is only for Unpack of this object, and is never stored.
  std::string Pack(const Counters& counters);
  Counters Unpack(std::string_view packed) const;

 private:
  std::map<std::string, size_t> numbers_;
  std::vector<std::string> names_;
};

}  // namespace tusk::mr::jobtracker
