// For LD_PRELOAD: while the file SLOW_DISK_SWITCH exists, each sync takes five seconds longer.
#define _GNU_SOURCE
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

static int sync_slowly(long call, int fd) {
  const char* file = getenv("SLOW_DISK_SWITCH");
  for (int i = 0; i < 100 && file && access(file, F_OK) == 0; ++i) usleep(50000);
  return (int)syscall(call, fd);
}

int fsync(int fd) { return sync_slowly(SYS_fsync, fd); }
int fdatasync(int fd) { return sync_slowly(SYS_fdatasync, fd); }
