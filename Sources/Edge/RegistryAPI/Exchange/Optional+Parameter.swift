import RegistryHTTP

extension String? {
    /// Parses a request member that the contract declares as text, because its type belongs to the registry.
    func parsed<Value>(_ name: String, _ rule: String, _ parse: (String) -> Value?) throws(Problem) -> Value? {
        guard let self else { return nil }
        guard let value = parse(self) else { throw .field(name, rule, value: self) }
        return value
    }

    func parsedCursor<Cursor>(_ parse: (String) -> Cursor?) throws(Problem) -> Cursor? {
        try parsed("cursor", "must be the `next` value of a previous page", parse)
    }
}
