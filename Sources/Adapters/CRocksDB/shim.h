#include <fcntl.h>
#include <rocksdb/c.h>
#include <sys/syscall.h>
#include <unistd.h>

// Swaps two paths atomically. The C library declares `renameat2` only for GNU sources, so Swift doesn't see it.
static inline int e164_exchange(const char *one, const char *other) {
    const unsigned exchange = 2;  // RENAME_EXCHANGE
    return (int)syscall(SYS_renameat2, AT_FDCWD, one, AT_FDCWD, other, exchange);
}
