// ZooKeeper's C library against a server: create, get, set, watch, multi, ephemeral, sequential, ACL, session expiry.
// usage: c_client HOST:PORT
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

#define EXPECT(what, expected)                                                                   \
  do {                                                                                           \
    const long found = (long)(what);                                                             \
    if (found != (long)(expected)) {                                                             \
      fprintf(stdout, "c: line %d: %s is %ld, not %ld\n", __LINE__, #what, found, (long)(expected)); \
      exit(1);                                                                                   \
    }                                                                                            \
  } while (0)

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static pthread_cond_t changed = PTHREAD_COND_INITIALIZER;
static int connected, events, last_type;
static char last_path[256];

static void Watch(zhandle_t* handle, int type, int state, const char* path, void* context) {
  (void)handle;
  (void)context;
  pthread_mutex_lock(&mutex);
  if (type == ZOO_SESSION_EVENT) {
    connected = state;
  } else {
    ++events;
    last_type = type;
    snprintf(last_path, sizeof last_path, "%s", path);
  }
  pthread_cond_broadcast(&changed);
  pthread_mutex_unlock(&mutex);
}

static void WaitFor(const int* value, int expected) {
  struct timespec until;
  clock_gettime(CLOCK_REALTIME, &until);
  until.tv_sec += 30;
  pthread_mutex_lock(&mutex);
  while (*value != expected) {
    if (pthread_cond_timedwait(&changed, &mutex, &until) != 0) {
      fprintf(stdout, "c: nothing came for 30 seconds; expected %d, found %d\n", expected, *value);
      exit(1);
    }
  }
  pthread_mutex_unlock(&mutex);
}

static zhandle_t* Connect(const char* server, int timeout, const clientid_t* id) {
  connected = 0;
  zhandle_t* const handle = zookeeper_init(server, Watch, timeout, id, NULL, 0);
  EXPECT(handle != NULL, 1);
  return handle;
}

int main(int argc, char** argv) {
  if (argc != 2) return 2;
  zoo_set_debug_level(ZOO_LOG_LEVEL_WARN);
  zhandle_t* handle = Connect(argv[1], 10000, NULL);
  WaitFor(&connected, ZOO_CONNECTED_STATE);

  char text[256];
  int length = sizeof text;
  struct Stat stat;
  EXPECT(zoo_create(handle, "/c", "one", 3, &ZOO_OPEN_ACL_UNSAFE, 0, text, sizeof text), ZOK);
  EXPECT(zoo_create(handle, "/c", "one", 3, &ZOO_OPEN_ACL_UNSAFE, 0, text, sizeof text), ZNODEEXISTS);
  EXPECT(zoo_wget(handle, "/c", Watch, NULL, text, &length, &stat), ZOK);
  EXPECT(length, 3);
  EXPECT(memcmp(text, "one", 3), 0);
  EXPECT(zoo_set2(handle, "/c", "three", 5, 0, &stat), ZOK);
  EXPECT(stat.version, 1);
  EXPECT(zoo_set(handle, "/c", "x", 1, 0), ZBADVERSION);
  WaitFor(&events, 1);
  EXPECT(last_type, ZOO_CHANGED_EVENT);
  EXPECT(strcmp(last_path, "/c"), 0);

  EXPECT(zoo_create(handle, "/c/n-", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_SEQUENCE, text, sizeof text), ZOK);
  EXPECT(strcmp(text, "/c/n-0000000000"), 0);
  EXPECT(zoo_create(handle, "/c/e", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0), ZOK);
  EXPECT(zoo_create(handle, "/c/e/x", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0), ZNOCHILDRENFOREPHEMERALS);
  struct String_vector children;
  EXPECT(zoo_get_children2(handle, "/c", 0, &children, &stat), ZOK);
  EXPECT(children.count, 2);
  EXPECT(stat.numChildren, 2);
  deallocate_String_vector(&children);

  zoo_op_t ops[3];
  zoo_op_result_t results[3];
  zoo_create_op_init(&ops[0], "/c/m", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, text, sizeof text);
  zoo_set_op_init(&ops[1], "/c/m", "y", 1, 0, &stat);
  zoo_check_op_init(&ops[2], "/c", 7);
  EXPECT(zoo_multi(handle, 3, ops, results), ZBADVERSION);
  EXPECT(results[0].err, ZOK);
  EXPECT(results[2].err, ZBADVERSION);
  EXPECT(zoo_exists(handle, "/c/m", 0, NULL), ZNONODE);
  zoo_check_op_init(&ops[2], "/c", 1);
  EXPECT(zoo_multi(handle, 3, ops, results), ZOK);
  EXPECT(stat.version, 1);

  EXPECT(zoo_add_auth(handle, "digest", "ann:secret", 10, NULL, NULL), ZOK);
  EXPECT(zoo_create(handle, "/c/mine", "", 0, &ZOO_CREATOR_ALL_ACL, 0, NULL, 0), ZOK);
  struct ACL_vector acl;
  EXPECT(zoo_get_acl(handle, "/c/mine", &acl, &stat), ZOK);
  EXPECT(acl.count, 1);
  EXPECT(strcmp(acl.data[0].id.scheme, "digest"), 0);
  deallocate_ACL_vector(&acl);

  // Another session sees the ephemeral node, may not read what is Ann's, and hears when the first one ends.
  const clientid_t first = *zoo_client_id(handle);
  zhandle_t* const other = Connect(argv[1], 10000, NULL);
  WaitFor(&connected, ZOO_CONNECTED_STATE);
  length = sizeof text;
  EXPECT(zoo_get(other, "/c/mine", 0, text, &length, NULL), ZNOAUTH);
  events = 0;
  EXPECT(zoo_wexists(other, "/c/e", Watch, NULL, &stat), ZOK);
  EXPECT(stat.ephemeralOwner == first.client_id, 1);
  EXPECT(zookeeper_close(handle), ZOK);
  WaitFor(&events, 1);
  EXPECT(last_type, ZOO_DELETED_EVENT);
  handle = Connect(argv[1], 10000, &first);
  WaitFor(&connected, ZOO_EXPIRED_SESSION_STATE);
  zookeeper_close(handle);

  zoo_add_auth(other, "digest", "ann:secret", 10, NULL, NULL);
  const char* const rest[] = {"/c/mine", "/c/m", "/c/n-0000000000", "/c"};
  for (int i = 0; i < 4; ++i) EXPECT(zoo_delete(other, rest[i], -1), ZOK);
  zookeeper_close(other);
  puts("c: create, get, set, watch, multi, ephemeral, sequential, ACL, session expiry");
  return 0;
}
