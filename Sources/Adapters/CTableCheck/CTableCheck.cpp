#include "CTableCheck.h"

#include <rocksdb/filter_policy.h>
#include <rocksdb/sst_file_reader.h>
#include <rocksdb/table.h>

#include <cstring>

static rocksdb::Status check(const char *path, bool isDirect) {
    // Without a filter policy, the reader would skip the partitions of a Bloom filter.
    rocksdb::BlockBasedTableOptions table;
    table.filter_policy.reset(rocksdb::NewBloomFilterPolicy(10));
    rocksdb::Options options;
    options.table_factory.reset(rocksdb::NewBlockBasedTableFactory(table));
    options.use_direct_reads = isDirect;
    rocksdb::SstFileReader reader(options);
    rocksdb::Status status = reader.Open(path);
    return status.ok() ? reader.VerifyChecksum() : status;
}

void e164_check_table(const char *path, char **error) {
    // The operating system's cache can hide damage on the disk, but not every file system can bypass it.
    rocksdb::Status status = check(path, true);
    if (status.ToString().find("Invalid argument") != std::string::npos) status = check(path, false);
    if (!status.ok()) *error = strdup(status.ToString().c_str());
}
