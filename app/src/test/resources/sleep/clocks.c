/* Shifts the clocks of a process by the seconds in the file CLOCK_OFFSETS: wall, then monotonic. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <time.h>

static volatile int64_t *offsets;

__attribute__((constructor)) static void map_offsets(void) {
  offsets = mmap(0, 16, PROT_READ, MAP_SHARED, open(getenv("CLOCK_OFFSETS"), O_RDONLY), 0);
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  static int (*real)(clockid_t, struct timespec *);
  if (!real) real = dlsym(RTLD_NEXT, "clock_gettime");
  int result = real(clock, time);
  if (offsets && (clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC)) time->tv_sec += offsets[clock];
  return result;
}

/* Java waits on the monotonic clock. Spurious wake-ups let a waiting thread notice a shift. */
int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *until) {
  static int (*real)(pthread_cond_t *, pthread_mutex_t *, const struct timespec *);
  if (!real) real = dlsym(RTLD_NEXT, "pthread_cond_timedwait");
  struct timespec now, end = *until;
  clock_gettime(CLOCK_MONOTONIC, &now);
  int is_far = until->tv_sec > now.tv_sec + 1
      || (until->tv_sec - now.tv_sec) * 1000000000 + until->tv_nsec - now.tv_nsec > 1000000000;
  if (is_far) {
    end = now;
    end.tv_sec++;
  }
  end.tv_sec -= offsets[CLOCK_MONOTONIC];
  if (end.tv_sec < 0) end.tv_sec = 0;
  int result = real(condition, mutex, &end);
  return is_far ? 0 : result;
}
