import CJemalloc

/// The program links jemalloc, which then takes the place of the C library's `malloc`, also in Swift's runtime and RocksDB.
///
/// A request allocates on one thread what another frees. The C library takes a heap's lock for most of that, and with a
/// heap for each thread, it keeps what a brief reader has freed.
enum Allocator {
    /// Returns freed memory to the system within seconds, even if the thread that freed it never runs again.
    static func releaseInBackground() {
        var isOn: Bool = true
        _ = mallctl("background_thread", nil, nil, &isOn, MemoryLayout<Bool>.size)
    }
}
