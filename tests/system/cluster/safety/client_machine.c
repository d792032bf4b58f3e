// For LD_PRELOAD: a machine whose resolver asks no server, and one of whose directories is like NFS over its quota.
//
// The only known name is master.test, which has the addresses in MASTER_ADDRESSES, in this order. Each close of a written file
// below FULL_DIRECTORY fails.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

int getaddrinfo(const char* name, const char* port, const struct addrinfo* hints, struct addrinfo** found) {
  __typeof__(&getaddrinfo) real = dlsym(RTLD_NEXT, "getaddrinfo");
  const char* list = getenv("MASTER_ADDRESSES");
  if (name == NULL || list == NULL || strcmp(name, "master.test") != 0) return EAI_NONAME;
  char address[16];
  for (int length = 0; sscanf(list, "%15s%n", address, &length) == 1; list += length) {
    const int error = real(address, port, hints, found);
    if (error != 0) return error;
    while (*found != NULL) found = &(*found)->ai_next;
  }
  return 0;
}

static bool IsOverQuota(int fd) {
  const char* const directory = getenv("FULL_DIRECTORY");
  char link[32], path[PATH_MAX] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return directory != NULL && readlink(link, path, sizeof path - 1) > 0 && strncmp(path, directory, strlen(directory)) == 0 &&
         (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY;
}

int close(int fd) {
  const bool fails = IsOverQuota(fd);
  const int result = syscall(SYS_close, fd);
  if (fails) errno = EDQUOT;
  return fails ? -1 : result;
}
