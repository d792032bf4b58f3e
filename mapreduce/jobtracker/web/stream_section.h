// What the page of a job shows when the job is a stream: its operators as a graph with their rates, the splits, how busy the tasks are.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "mapreduce/datastream/status/stream_status.h"

namespace tusk::mr::jobtracker {

std::string StreamSection(const stream::StreamStatus& status);
// Of one whose driver does not answer.
std::string StreamSection(const Status& why);

// Where an operator stands in the picture: behind all that it gets records from.
struct OperatorSpot {
  size_t column = 0, row = 0;
};
std::vector<OperatorSpot> LayOutOperators(const std::vector<stream::StreamStatus::Operator>& operators);

}  // namespace tusk::mr::jobtracker
