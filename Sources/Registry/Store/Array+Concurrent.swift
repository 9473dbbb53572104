extension Array where Element: Sendable {
    /// Transforms all elements at the same time, and keeps their order. The caller must limit their count.
    package func concurrentMap<Value: Sendable, Failure>(
        _ transform: @escaping @Sendable (Element) async throws(Failure) -> Value
    ) async throws(Failure) -> [Value] {
        if count == 1 { return [try await transform(self[0])] }
        let results = await withTaskGroup(of: (Int, Result<Value, Failure>).self) { group in
            for (index, element) in enumerated() {
                group.addTask {
                    do throws(Failure) { return (index, .success(try await transform(element))) } catch {
                        return (index, .failure(error))
                    }
                }
            }
            var results = [Result<Value, Failure>?](repeating: nil, count: count)
            for await (index, result) in group { results[index] = result }
            return results
        }
        var values: [Value] = []
        for case let result? in results { values.append(try result.get()) }
        return values
    }
}
