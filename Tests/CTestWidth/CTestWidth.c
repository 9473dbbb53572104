#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

// Runs at most two tests per CPU at a time. Without a limit, thousands start together, and those that compute starve
// those that have timeouts. Swift Testing reads the limit before any test runs, and a manifest can't pass it.
__attribute__((constructor)) static void limit_width(void) {
    char width[24];
    snprintf(width, sizeof width, "%ld", 2 * sysconf(_SC_NPROCESSORS_ONLN));
    setenv("SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH", width, 0);
}
