extension TaskLocal {
    /// Like `withValue`, which would lose the type of the error.
    func binding<Output, Failure>(_ value: Value, _ body: () async throws(Failure) -> Output) async throws(Failure)
        -> Output
    {
        try await withValue(value) { () async -> Result<Output, Failure> in
            do throws(Failure) { return .success(try await body()) } catch { return .failure(error) }
        }.get()
    }
}
