// Preloaded into the nodes of Benchmarks/instructions. Callgrind slows a node's requests, so this slows its timers too.
//
// The file that SLOW_CLOCK names holds two 64-bit numbers: the monotonic time in nanoseconds at which to start, and the
// factor. Until the first is set, the clock runs as usual.
#define _GNU_SOURCE
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

static const int64_t SECOND = 1000000000;
static volatile struct { int64_t start, factor; } *slow;

__attribute__((constructor)) static void map_file(void) {
    slow = mmap(NULL, sizeof *slow, PROT_READ, MAP_SHARED, open(getenv("SLOW_CLOCK"), O_RDONLY | O_CLOEXEC), 0);
    if (slow == MAP_FAILED) abort();
}

static int64_t nanoseconds(struct timespec time) { return time.tv_sec * SECOND + time.tv_nsec; }

static struct timespec timespec(int64_t time) { return (struct timespec){time / SECOND, time % SECOND}; }

int clock_gettime(clockid_t clock, struct timespec *time) {
    int result = (int)syscall(SYS_clock_gettime, clock, time);
    int64_t start = slow ? slow->start : 0;
    if (result == 0 && start && (clock == CLOCK_MONOTONIC || clock == CLOCK_BOOTTIME) && nanoseconds(*time) > start)
        *time = timespec(start + (nanoseconds(*time) - start) / slow->factor);
    return result;
}

int timerfd_settime(int timer, int flags, const struct itimerspec *wanted, struct itimerspec *old) {
    struct itimerspec real = *wanted;
    int64_t start = slow->start, origin = flags & TFD_TIMER_ABSTIME ? start : 0;
    // A time that is years away is the wall clock's, or means "never".
    if (start && real.it_value.tv_sec < origin / SECOND + 100000000 / slow->factor && nanoseconds(real.it_value) > origin)
        real.it_value = timespec(origin + (nanoseconds(real.it_value) - origin) * slow->factor);
    return (int)syscall(SYS_timerfd_settime, timer, flags, &real, old);
}

// Debian 12's Valgrind crashes when it writes to this mask, which libdispatch keeps in read-only memory.
int sigsuspend(const sigset_t *mask) {
    sigset_t copy = *mask;
    return (int)syscall(SYS_rt_sigsuspend, &copy, _NSIG / 8);
}
