/// One way to reach a number, in the form of an ENUM NAPTR record (field `reachability`).
///
/// Source: RFC 6116, section 3.
package struct ReachabilityEntry: Hashable, Sendable {
    /// The ENUM service, such as `sip`: 1 to 32 characters from `a`-`z`, `0`-`9`, `:`, `+` and `-`.
    package var service: String
    /// An absolute URI of 3 to 200 printable ASCII characters, without spaces or `|`. Records written by older releases
    /// may contain any other such text, so a URI must pass `SwitchURI` on its way to a switch.
    package var uri: String
    /// The NAPTR order value. Clients try entries with a lower order value first.
    package var order: UInt16
    /// The NAPTR preference value. Among entries with the same order value, clients try those with a lower preference
    /// value first.
    package var preference: UInt16

    /// Creates an entry without validating its values. `FieldEdit` validates external input.
    package init(service: String, uri: String, order: UInt16 = 100, preference: UInt16 = 10) {
        self.service = service
        self.uri = uri
        self.order = order
        self.preference = preference
    }

    /// Whether the URI is a SIP address. Only those are served to switches.
    var isSIP: Bool { ["sip", "sips"].contains(uri.prefix { $0 != ":" }.lowercased()) }
}

extension ReachabilityEntry: CustomStringConvertible {
    /// The order, preference, service and URI, such as `"100 10 sip sip:+12125550123@carrier-a.example"`.
    package var description: String {
        "\(order) \(preference) \(service) \(uri)"
    }
}
