// Lets a Swift program run under Debian 12's Valgrind, which writes to the mask that sigsuspend gets. libdispatch keeps
// that mask in read-only memory.
#define _GNU_SOURCE
#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

int sigsuspend(const sigset_t *mask) {
    sigset_t copy = *mask;
    return (int)syscall(SYS_rt_sigsuspend, &copy, _NSIG / 8);
}
