#define _GNU_SOURCE
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>

// Runs at most two tests per CPU at a time. Without a limit, thousands start together, and those that compute starve
// those that have timeouts. Swift Testing reads the limit before any test runs, and a manifest can't pass it.
__attribute__((constructor)) static void limit_width(void) {
    cpu_set_t cpus;
    if (sched_getaffinity(0, sizeof cpus, &cpus) != 0) return;
    char width[24];
    snprintf(width, sizeof width, "%d", 2 * CPU_COUNT(&cpus));
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", width, 0);
}
