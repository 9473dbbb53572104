import ArgumentParser
import Formats

/// Selects which of a number's locks to set or remove.
struct LockOptions: ParsableArguments {
    @Option(
        name: .customLong("lock"),
        help: ArgumentHelp(
            """
            The type of lock: subscriber_port, carrier_port, registry_port, registry_update, registry_release or legal_hold. \
            Defaults to the lock for your own role. Can be repeated.
            """,
            valueName: "lock"
        )
    )
    var names: [String] = []

    /// The request body's `locks` member, omitted when no lock is specified.
    var json: JSONValue? { names.isEmpty ? nil : .array(names.map { .string($0) }) }
}
