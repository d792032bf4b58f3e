// Runs command lines that users have written, such as a pager or an editor, with /bin/sh. Other programs are started with
// Spawn (spawn.h), which involves no shell.
//
// Thread: one, because RunShellCommand changes the process's signal dispositions while it waits.
#pragma once

#include <cstdio>
#include <string>
#include <string_view>

namespace tusk::process {

// Returns `text` as one word of a command line, in which the shell interprets no character.
std::string QuoteForShell(std::string_view text);

// Runs the command and returns whether it exited with code 0. Meanwhile, Ctrl-C reaches only the command.
bool RunShellCommand(const std::string& command);

enum class PipeDirection { kFromCommand, kToCommand };

// Starts the command with a pipe as its standard output or input. Like fopen, it returns null and sets errno if it fails.
FILE* OpenShellPipe(const std::string& command, PipeDirection direction);
// Closes the pipe, waits for the command, and returns whether it exited with code 0.
bool CloseShellPipe(FILE* pipe);

}  // namespace tusk::process
