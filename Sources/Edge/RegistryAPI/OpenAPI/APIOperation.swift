import Numbering
import Registry
import Formats
import HTTPTypes

/// What the document says of one route beyond its method, path and summary.
struct APIOperation: Sendable {
    /// A value beside the body.
    struct Parameter: Sendable {
        enum Place: String, Sendable {
            case query
            case header
        }

        let name: String
        let place: Place
        /// JSON Schema.
        let schema: String
        let description: String
        var isRequired = false
    }

    /// What is sent with a request.
    struct Body: Sendable {
        /// Name of a schema; text where `nil`.
        let schema: String?
        let type: String
        let isRequired: Bool

        static func json(_ schema: String, isRequired: Bool = true) -> Body {
            Body(schema: schema, type: "application/json", isRequired: isRequired)
        }

        static let csv = Body(schema: nil, type: "text/csv", isRequired: true)
    }

    /// An answer that is no problem.
    struct DocumentedResponse: Sendable {
        let status: HTTPResponse.Status
        /// By media type: the name of a schema; text where `nil`.
        let contents: [(type: String, schema: String?)]

        static func json(_ schema: String, _ status: HTTPResponse.Status = .ok) -> DocumentedResponse {
            DocumentedResponse(status: status, contents: [("application/json", schema)])
        }

        static func text(_ type: String = "text/plain") -> DocumentedResponse {
            DocumentedResponse(status: .ok, contents: [(type, nil)])
        }
    }

    var query: [Parameter] = []
    var body: Body?
    var answers: [DocumentedResponse]
    /// Beyond those that every route of its kind can have.
    var problems: [ProblemCode] = []
    /// Whether it honours `If-Match`.
    var takesVersion = false
    /// Whether the answer has a secret that was made for it, or tells about one.
    var answersSecret = false
    /// Whether it can be tried without writing: a change of one record, whose answer is that record.
    var takesDryRun: Bool { takesVersion && !answersSecret }
    /// Whether the answer carries the record's version as `ETag`.
    var hasVersion = false
}

extension APIOperation.Parameter {
    static func query(_ name: String, _ schema: String, _ description: String) -> Self {
        Self(name: name, place: .query, schema: schema, description: description)
    }

    /// The same, for one that can't be left out.
    var required: Self {
        var parameter = self
        parameter.isRequired = true
        return parameter
    }

    /// One of a type's values.
    static func choice<Choice>(_ name: String, _ type: Choice.Type, _ description: String) -> Self
    where Choice: RawRepresentable<String> & CaseIterable {
        query(name, APISchemas.choice(type), description)
    }

    static let cursor = query(
        "cursor",
        #"{"type": "string", "minLength": 1}"#,
        "`next` of the page before."
    )

    static func limit(_ maximum: Int, standard: Int = 100) -> Self {
        query(
            "limit",
            #"{"type": "integer", "minimum": 1, "maximum": \#(maximum), "default": \#(standard)}"#,
            "The most entries of the page."
        )
    }

    static let dryRun = query(
        "dryRun",
        #"{"type": "boolean", "default": false}"#,
        "Answer as if, and write nothing. The answer has a header `Dry-Run: true` and no ETag."
    )

    static let firstLine = query(
        "firstLine",
        #"{"type": "integer", "minimum": 1, "maximum": 1000000000, "default": 1}"#,
        "The chunk's first line in the whole file, for the answer's line numbers."
    )
    static let format = query(
        "format",
        #"{"type": "string", "enum": ["json", "csv"], "default": "json"}"#,
        "A page of JSON, or all of it as CSV."
    )
    static let ocn = query("ocn", APISchemas.ocnText, "Of this carrier.")
    static let areaCode = query("areaCode", APISchemas.text(1...20), "In this area code, as 212.")
    static let block = query("block", APISchemas.blockText, "In this block, as 1212555 or 1212555-1.")
    static let verify = query(
        "verify",
        #"{"type": "boolean", "default": false}"#,
        "Recompute the chain of hashes and say whether it holds."
    )
    static let asOf = query(
        "asOf",
        APISchemas.text(10...30),
        "As it was at this time, as 2026-01-31T12:00:00Z, or at the end of a day, as 2026-01-31."
    )
}

extension [APIOperation.Parameter] {
    /// Of every history.
    static let historyPage: Self = [
        .verify,
        .query(
            "cursor",
            #"{"type": "string", "pattern": "^[0-9]{1,18}$"}"#,
            "`next` of the page before: the version after which this page begins."
        ),
        .limit(1_000, standard: 1_000),
    ]

    /// Which of the numbers that somebody has.
    static let holdings: Self = [
        .ocn, .areaCode, .block,
        .choice("state", NumberState.self, "In this state."),
        .choice("type", LineType.self, "Of this type."),
        .query(
            "q",
            APISchemas.text(1...100),
            "Digits that the number contains, or words that caller name, location or tags have words beginning with."
        ),
        .query("reference", APISchemas.text(1...64), "With this reference of the carrier's own."),
        .query("customer", APISchemas.text(1...64), "Of this customer of the carrier, by id or reference."),
        .asOf,
    ]

    /// Of reports on use.
    static let report: Self = [
        .choice("by", ReportGrouping.self, "What a row stands for."),
        .ocn, .areaCode, .cursor, .limit(100, standard: 20), .format,
    ]
}
