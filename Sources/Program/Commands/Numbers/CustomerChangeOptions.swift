import ArgumentParser
import Formats
import Numbering

/// Says what it means when a number's customer changes.
struct CustomerChangeOptions: ParsableArguments {
    @Flag(help: "Keep the SIP addresses and other reachability entries of a number that moves to another customer.")
    var keepReachability: Bool = false

    @Flag(help: "A change of customer corrects the record, and is no disconnection.")
    var correctCustomer: Bool = false

    var members: [JSONValue.Member] {
        [(NumberChanges.keepingName, keepReachability), (NumberChanges.correctingName, correctCustomer)]
            .filter(\.1).map { .init($0.0, .bool(true)) }
    }
}
