// How the client of LOAD DATA LOCAL sends files. The server answers the statement as it answers COPY FROM STDIN, and each CopyData
// message then begins with one of these bytes. The client chooses the files, from the statement that it has sent.
//
// Thread: constants.
#pragma once

namespace tusk::sql::hive {

// The rest of the message is the name of the next file, without a directory.
inline constexpr char kUploadName = 'F';
// The rest of the message is the next part of that file.
inline constexpr char kUploadBytes = 'D';

}  // namespace tusk::sql::hive
