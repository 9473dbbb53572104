import Numbering

extension APISchemas {
    static let erasureSchemas: [(name: String, schema: String)] = [
        (
            "Erasure",
            """
            {"type": "object", "required": ["erased", "versions", "remainingVersions", "accounts", "otherRecords"],
            "properties": {
                "erased": {"type": "array", "items": \(erasureSubject),
                    "description": "The kinds of data that were erased. Empty if nothing was left to erase."},
                "versions": {"type": "integer", "description": "The number of versions from which data was erased."},
                "remainingVersions": {"type": "integer",
                    "description": "How many versions still have erasable data that belongs to another carrier."},
                "accounts": {"type": "integer", "description": "How many accounts were erased along with a customer."},
                "otherRecords": {"type": "integer",
                    "description": "The number of other records from which the account's email address was erased."}}}
            """
        )
    ]

    /// The properties that erasure adds to a version in a history.
    static let erasureInHistory = """
        "erased": {"type": "array", "items": \(erasureSubject),
            "description": "What was erased from this version. It keeps its original hash."},
        "erases": {"type": "array", "description": "The erasures requested in this version.",
            "items": {"type": "object", "required": ["data", "throughVersion", "ocn"], "properties": {
                "data": \(erasureSubject), "throughVersion": \(version), "ocn": \(optionalText)}}}
        """

    private static let erasureSubject = choice(ErasureRule.Subject.self)
}
