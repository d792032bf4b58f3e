// For LD_PRELOAD in a test cluster: before a call to the DFS, the resolver or a local file, asks injector.py what shall become of the call.
//
// SWEEP_ROOT is the directory with the injector's socket, and only files below it are intercepted. A question is one message on a
// connection of its own, which is safe across threads and forks: the program, the call and its subject, with a NUL between them.
// The answer is an int.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <netdb.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

// These are the values of Verdict in calls.py.
enum { kPass, kFail, kLoseReply, kSwallow };
enum { kNameNodePort = 8020, kDataPort = 9866, kShortPauseNs = 5 * 1000 * 1000 };

// The C library's function of that name.
#define REAL(name)                                      \
  ({                                                    \
    static _Atomic(void*) found;                        \
    if (found == NULL) found = dlsym(RTLD_NEXT, #name); \
    (__typeof__(&name))(void*)found;                    \
  })

// The root stays empty in a process that is left alone.
static char root[80];
static char program[NAME_MAX + 1];
static __thread bool has_transfer_failed;

__attribute__((constructor)) static void Initialize(int argc, char** argv) {
  const bool has_verb = strcmp(program_invocation_short_name, "tusk") == 0 && argc > 1;
  snprintf(program, sizeof program, "%s", has_verb ? argv[1] : program_invocation_short_name);
  const char* const spared[] = {"cluster", "namenode", "datanode", "coordinator", "sh"};
  for (size_t i = 0; i < sizeof spared / sizeof *spared; ++i) {
    if (strcmp(program, spared[i]) == 0) return;
  }
  if (getenv("SWEEP_ROOT") != NULL) snprintf(root, sizeof root, "%s", getenv("SWEEP_ROOT"));
}

static int Ask(const char* call, const void* subject, size_t bytes) {
  const int saved_errno = errno;
  struct sockaddr_un address = {.sun_family = AF_UNIX};
  snprintf(address.sun_path, sizeof address.sun_path, "%s/injector", root);
  struct iovec parts[] = {{program, strlen(program) + 1}, {(void*)call, strlen(call) + 1}, {(void*)subject, bytes}};
  const struct msghdr question = {.msg_iov = parts, .msg_iovlen = 3};
  const int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
  int answer = kPass;
  if (syscall(SYS_connect, fd, &address, sizeof address) == 0 && syscall(SYS_sendmsg, fd, &question, MSG_NOSIGNAL) > 0) {
    TEMP_FAILURE_RETRY(recv(fd, &answer, sizeof answer, 0));
  }
  syscall(SYS_close, fd);
  errno = saved_errno;
  return answer;
}

static int FailWith(int error) {
  errno = error;
  return -1;
}

// A connection to the NameNode goes to the port of the injector's proxy.
int connect(int fd, __CONST_SOCKADDR_ARG address, socklen_t length) {
  const struct sockaddr_in* peer = address.__sockaddr_in__;
  if (!*root || peer->sin_family != AF_INET || ntohs(peer->sin_port) != kNameNodePort) return REAL(connect)(fd, address, length);
  struct sockaddr_in proxy = *peer;
  proxy.sin_port = htons(Ask("proxy", "", 0));
  return REAL(connect)(fd, &proxy, length);
}

// The name ROLE.ADDRESS.test has that address, also for the programs that are left alone. No server is asked about it.
int getaddrinfo(const char* name, const char* port, const struct addrinfo* hints, struct addrinfo** found) {
  char address[INET_ADDRSTRLEN + 1];
  int end = 0;
  if (name == NULL || sscanf(name, "%*[a-z].%16[0-9.]test%n", address, &end) != 1 || end == 0 || name[end] != '\0') {
    return REAL(getaddrinfo)(name, port, hints, found);
  }
  if (*root && Ask("name_lookup", name, strlen(name)) != kPass) return EAI_NONAME;
  address[strlen(address) - 1] = '\0';
  return REAL(getaddrinfo)(address, port, hints, found);
}

static bool LeadsToDataNode(int fd) {
  struct sockaddr_in peer = {0};
  socklen_t length = sizeof peer;
  return *root && getpeername(fd, &peer, &length) == 0 && peer.sin_family == AF_INET && ntohs(peer.sin_port) == kDataPort;
}

static ssize_t SendToDataNode(int verdict, int fd, const struct msghdr* message, int flags) {
  has_transfer_failed = verdict != kPass;
  if (verdict == kPass) return REAL(sendmsg)(fd, message, flags);
  if (verdict == kLoseReply) REAL(sendmsg)(fd, message, flags);
  shutdown(fd, SHUT_RDWR);
  return FailWith(ECONNRESET);
}

// WriteMessage of common/net/message_stream.cc sends a request in several parts, of which the second is its first segment.
ssize_t sendmsg(int fd, const struct msghdr* message, int flags) {
  if (message->msg_iovlen < 2 || !LeadsToDataNode(fd)) return REAL(sendmsg)(fd, message, flags);
  return SendToDataNode(Ask("block_request", message->msg_iov[1].iov_base, message->msg_iov[1].iov_len), fd, message, flags);
}

ssize_t send(int fd, const void* data, size_t bytes, int flags) {
  if (!LeadsToDataNode(fd)) return REAL(send)(fd, data, bytes, flags);
  struct iovec part = {(void*)data, bytes};
  return SendToDataNode(Ask("block_packet", "", 0), fd, &(struct msghdr){.msg_iov = &part, .msg_iovlen = 1}, flags);
}

// The client pauses for seconds between its attempts at a block. The first pause after an injected failure is cut short.
int nanosleep(const struct timespec* duration, struct timespec* left) {
  const struct timespec short_pause = {.tv_nsec = kShortPauseNs};
  if (has_transfer_failed) duration = &short_pause;
  has_transfer_failed = false;
  return REAL(nanosleep)(duration, left);
}

static int AskAboutPath(const char* call, const char* path) {
  if (!*root || strncmp(path, root, strlen(root)) != 0) return kPass;
  return Ask(call, path + strlen(root), strlen(path) - strlen(root));
}

static int AskAboutDescriptor(const char* call, int fd) {
  if (!*root || fd <= STDERR_FILENO) return kPass;
  char link[32], path[PATH_MAX] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
  return readlink(link, path, sizeof path - 1) > 0 ? AskAboutPath(call, path) : kPass;
}

// Defines a function that returns `failure` with EIO if it fails, and `pretence` if its failure is swallowed.
#define INTERCEPT(type, name, parameters, arguments, question, failure, pretence) \
  type name parameters {                                                          \
    const int verdict = question;                                                 \
    if (verdict == kPass) return REAL(name) arguments;                            \
    if (verdict == kSwallow) return pretence;                                     \
    errno = EIO;                                                                  \
    return failure;                                                               \
  }
#define READS(name, parameters, arguments) INTERCEPT(ssize_t, name, parameters, arguments, AskAboutDescriptor("disk_read", fd), -1, 0)
#define WRITES(name, parameters, arguments, bytes) \
  INTERCEPT(ssize_t, name, parameters, arguments, AskAboutDescriptor("disk_write", fd), -1, bytes)
#define USES_PATH(name, parameters, arguments) INTERCEPT(int, name, parameters, arguments, AskAboutPath("disk_" #name, path), -1, 0)

READS(read, (int fd, void* to, size_t bytes), (fd, to, bytes))
READS(pread, (int fd, void* to, size_t bytes, off_t at), (fd, to, bytes, at))
READS(pread64, (int fd, void* to, size_t bytes, off64_t at), (fd, to, bytes, at))
WRITES(write, (int fd, const void* from, size_t bytes), (fd, from, bytes), bytes)
WRITES(pwrite, (int fd, const void* from, size_t bytes, off_t at), (fd, from, bytes, at), bytes)
WRITES(pwrite64, (int fd, const void* from, size_t bytes, off64_t at), (fd, from, bytes, at), bytes)
WRITES(writev, (int fd, const struct iovec* parts, int count), (fd, parts, count), parts->iov_len)
WRITES(pwritev, (int fd, const struct iovec* parts, int count, off_t at), (fd, parts, count, at), parts->iov_len)
USES_PATH(stat, (const char* path, struct stat* status), (path, status))
USES_PATH(lstat, (const char* path, struct stat* status), (path, status))
USES_PATH(mkdir, (const char* path, mode_t mode), (path, mode))
USES_PATH(rename, (const char* from, const char* path), (from, path))
USES_PATH(unlink, (const char* path), (path))
INTERCEPT(int, fstat, (int fd, struct stat* status), (fd, status), AskAboutDescriptor("disk_stat", fd), -1, 0)
INTERCEPT(int, ftruncate, (int fd, off_t bytes), (fd, bytes), AskAboutDescriptor("disk_truncate", fd), -1, 0)
INTERCEPT(DIR*, opendir, (const char* path), (path), AskAboutPath("disk_open", path), NULL, NULL)
INTERCEPT(FILE*, fopen, (const char* path, const char* mode), (path, mode), AskAboutPath("disk_open", path), NULL, NULL)
INTERCEPT(FILE*, fopen64, (const char* path, const char* mode), (path, mode), AskAboutPath("disk_open", path), NULL, NULL)
INTERCEPT(struct dirent*, readdir, (DIR* directory), (directory), AskAboutDescriptor("disk_list", dirfd(directory)), NULL, NULL)

int open(const char* path, int flags, ...) {
  va_list rest;
  va_start(rest, flags);
  const mode_t mode = (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0;
  va_end(rest);
  return AskAboutPath("disk_open", path) == kPass ? REAL(open)(path, flags, mode) : FailWith(EIO);
}
int open64(const char* path, int flags, ...) __attribute__((alias("open")));

// Only the close of a file with unsynced bytes can fail, and the injector then takes these bytes away.
static bool FailsToClose(int fd) {
  return *root && (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY && AskAboutDescriptor("disk_close", fd) == kFail;
}

int close(int fd) {
  const bool fails = FailsToClose(fd);
  const int result = syscall(SYS_close, fd);
  return fails ? FailWith(EIO) : result;
}

// The file streams of C++ write with write, but close with this.
int fclose(FILE* file) {
  const bool fails = FailsToClose(fileno(file));
  const int result = REAL(fclose)(file);
  return fails ? FailWith(EIO) : result;
}

// No machine loses power in this test, so a sync that passes need not wait for the disk.
int fsync(int fd) { return AskAboutDescriptor("disk_sync", fd) == kFail ? FailWith(EIO) : 0; }
int fdatasync(int fd) __attribute__((alias("fsync")));
