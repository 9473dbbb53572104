extension API {
    public struct CallerNameQuery: RequestQuery {
        @nonexhaustive(warn)
        public enum Format: String, CaseIterable, Sendable {
            case text
        }

        public static let shape = Shape(Self())
        public let consistency = NumberFieldQuery().consistency
        public let format = Member(
            "format", optional: .choice(Format.self),
            """
            Answer a PBX, which displays any body that it gets. The name is in uppercase, comes from this node's own \
            copy, and has no ETag. An unknown caller gets 200 with an empty body, and errors have no body.
            """
        )
    }
}
