#ifndef E164_TABLE_CHECK_H
#define E164_TABLE_CHECK_H

#ifdef __cplusplus
extern "C" {
#endif

// Verifies every checksum in a table file, which RocksDB's C interface has no function for. Like that interface, it
// reports a failure by setting `error` to a text that the caller must free.
void e164_check_table(const char *path, char **error);

#ifdef __cplusplus
}
#endif

#endif
