/// Values by register key, for the replica's two busiest tables.
///
/// Three things make it several times cheaper than a dictionary here: a value is changed where it lies instead of being
/// moved out and back in; a key's hash is one multiplication; and the order of the elements, that of their places, does not
/// depend on hashing. Linear probing, with gaps closed at each removal.
package struct RegisterTable<Value> {
    private struct Bucket {
        /// Of the element's key: spares a look at the keys of others.
        let hash: UInt32
        /// Where in `keys` and `values` the element lies.
        let place: Int32

        static var empty: Bucket { Bucket(hash: 0, place: -1) }
        var isEmpty: Bool { place < 0 }
    }

    /// Mixed into each hash, so that nobody outside can choose numbers that collide.
    private let seed: UInt64
    /// Their number is a power of two.
    private var buckets: [Bucket] = []
    /// Where there is no value, the key means nothing.
    private var keys: [RegisterKey] = []
    private var values: [Value?] = []
    /// Places of removed elements, taken again first.
    private var free: [Int32] = []
    package private(set) var count = 0

    /// - Parameter seed: Best drawn at random by each run of a node.
    package init(seed: UInt64) {
        self.seed = seed
    }

    package var isEmpty: Bool { count == 0 }

    package subscript(key: RegisterKey) -> Value? {
        get {
            guard let bucket = bucket(of: key) else { return nil }
            return values[Int(buckets[bucket].place)]
        }
        set {
            guard let bucket = bucket(of: key) else {
                if let newValue { insert(key, newValue) }
                return
            }
            values[Int(buckets[bucket].place)] = newValue
            if newValue == nil { remove(bucket) }
        }
        _modify {
            if let bucket = bucket(of: key) {
                let place = Int(buckets[bucket].place)
                defer { if values[place] == nil { remove(bucket) } }
                yield &values[place]
            } else {
                var new: Value?
                defer { if let new { insert(key, new) } }
                yield &new
            }
        }
    }

    /// Lends a value where it lies. The subscript copies all of it, even for a look at one part.
    ///
    /// - Returns: `nil` if there is none.
    @inline(__always)
    @discardableResult
    package mutating func with<Result>(_ key: RegisterKey, _ body: (inout Value) -> Result) -> Result? {
        guard let bucket = bucket(of: key) else { return nil }
        // A bucket always has a value, and any other way to unwrap it would copy it.
        // swift-format-ignore: NeverForceUnwrap
        return body(&values[Int(buckets[bucket].place)]!)
    }

    package mutating func remove(_ key: RegisterKey) {
        if let bucket = bucket(of: key) { remove(bucket) }
    }

    package mutating func removeAll() { self = RegisterTable(seed: seed) }

    package func contains(_ key: RegisterKey) -> Bool { bucket(of: key) != nil }

    /// The elements, in the order of their places.
    package var elements: [(key: RegisterKey, value: Value)] {
        zip(keys, values).compactMap { key, value in value.map { (key, $0) } }
    }

    /// The elements of a range, each with its place there. Looks at no more of the table than the range has registers.
    package func forEach(in range: RegisterRange, _ body: (_ place: Int, _ value: Value) -> Void) {
        if count > range.places.count {
            for place in range.places {
                if let value = self[range.key(at: place)] { body(place, value) }
            }
        } else {
            for (index, key) in keys.enumerated() {
                guard let place = key.place, place.range == range, let value = values[index] else { continue }
                body(place.index, value)
            }
        }
    }

    // MARK: - Buckets

    private var mask: Int { buckets.count - 1 }

    private func hash(_ key: RegisterKey) -> UInt32 { UInt32(truncatingIfNeeded: key.neighbourlyHash(seed: seed)) }

    private func bucket(of key: RegisterKey) -> Int? {
        guard count > 0 else { return nil }
        let hash = hash(key)
        var index = Int(hash) & mask
        while !buckets[index].isEmpty {
            if buckets[index].hash == hash, keys[Int(buckets[index].place)] == key { return index }
            index = (index + 1) & mask
        }
        return nil
    }

    private mutating func insert(_ key: RegisterKey, _ value: consuming Value) {
        // Sparse, for neighbours come in rows.
        if count * 4 >= buckets.count { grow() }
        let place = free.popLast() ?? Int32(keys.count)
        if place == keys.count {
            keys.append(key)
            values.append(nil)
        }
        keys[Int(place)] = key
        values[Int(place)] = consume value
        count += 1
        link(Bucket(hash: hash(key), place: place))
    }

    private mutating func link(_ bucket: Bucket) {
        var index = Int(bucket.hash) & mask
        while !buckets[index].isEmpty { index = (index + 1) & mask }
        buckets[index] = bucket
    }

    private mutating func grow() {
        let former = buckets
        buckets = [Bucket](repeating: .empty, count: max(16, buckets.count * 2))
        for bucket in former where !bucket.isEmpty { link(bucket) }
    }

    private mutating func remove(_ removed: Int) {
        let place = buckets[removed].place
        values[Int(place)] = nil
        free.append(place)
        count -= 1
        // Whoever was pushed on by the removed one, or by somebody that it had pushed on, moves back into the gap.
        var gap = removed
        var index = (gap + 1) & mask
        while !buckets[index].isEmpty {
            if (index - Int(buckets[index].hash)) & mask >= (index - gap) & mask {
                buckets[gap] = buckets[index]
                gap = index
            }
            index = (index + 1) & mask
        }
        buckets[gap] = .empty
    }
}
