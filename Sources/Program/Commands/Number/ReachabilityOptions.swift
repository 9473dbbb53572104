import ArgumentParser
import Formats
import Numbering

/// Says what becomes of a number's SIP addresses when its customer changes.
struct ReachabilityOptions: ParsableArguments {
    @Flag(help: "Keep the SIP addresses and other reachability entries of a number that moves to another customer.")
    var keepReachability = false

    var members: [JSONValue.Member] { keepReachability ? [.init(NumberChanges.keepingName, .bool(true))] : [] }
}
