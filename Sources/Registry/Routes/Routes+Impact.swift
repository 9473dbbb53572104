import Numbering

extension Routes {
    /// Runs commands and, if they are a dry run, returns what they would do to calls.
    package func surveying<Value, Failure>(
        if isDryRun: Bool,
        for caller: Caller,
        _ commands: () async throws(Failure) -> Value
    ) async throws(Failure) -> (Value, RouteImpact?) {
        guard isDryRun else { return (try await commands(), nil) }
        let (value, impact) = try await RouteWatch.counting(commands)
        return (value, impact)
    }
}
