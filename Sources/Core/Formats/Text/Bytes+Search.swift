extension [UInt8] {
    /// The standard library's `contains` is ten times slower.
    package func contains(run: [UInt8]) -> Bool {
        guard let first = run.first else { return true }
        guard count >= run.count else { return false }
        return withUnsafeBufferPointer { bytes in
            for start in 0...(bytes.count - run.count) where bytes[start] == first {
                var length = 1
                while length < run.count, bytes[start + length] == run[length] { length += 1 }
                if length == run.count { return true }
            }
            return false
        }
    }
}
