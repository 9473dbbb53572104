extension Array where Element: Sendable {
    /// Transforms all elements at the same time, and keeps their order. The caller must limit their count.
    func concurrentMap<Value: Sendable>(_ transform: @escaping @Sendable (Element) async -> Value) async -> [Value] {
        if count == 1 { return [await transform(self[0])] }
        return await withTaskGroup(of: (Int, Value).self) { group in
            for (index, element) in enumerated() { group.addTask { (index, await transform(element)) } }
            var values = [Value?](repeating: nil, count: count)
            for await (index, value) in group { values[index] = value }
            return values.compactMap { $0 }
        }
    }
}
