import Formats

extension Member where Value == String? {
    package static let idempotencyKey = header(
        "Idempotency-Key", pattern: "^[!-~]{1,64}$",
        "Identifies the request, so that it takes effect only once when retried on any node."
    )

    // The schema lists `*` as a value of its own. Schemathesis can't derive a valid header from a pattern that requires
    // punctuation, and would then send `If-Match: 0` as if the document allowed it.
    package static let ifMatch = Member(
        "If-Match",
        optional: ValueType(
            schema: [
                "anyOf": [["type": "string", "pattern": #"^(W/)?"[0-9]{1,18}"$"#], ["type": "string", "enum": ["*"]]]
            ],
            read: ValueType<String>.text.read,
            write: ValueType<String>.text.write
        ),
        #"The version that you last read, in quotes, such as "3". The write fails if the record has another version."#
    )

    package static let expectedCluster = header(
        "E164-Cluster", pattern: "^[!-~]{1,64}$",
        "The cluster that the version in If-Match is from. The write fails if that cluster has been restored since."
    )

    /// Describes a request header for the OpenAPI document. The handler parses the header.
    package static func header(_ name: String, pattern: String, _ about: String) -> Member {
        Member(name, optional: .string("", schema: ["pattern": .string(pattern)], parse: { $0 }), about)
    }
}
