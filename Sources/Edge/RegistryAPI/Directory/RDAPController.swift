import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry

/// `/rdap`: the public directory in the form of RDAP, which reads a number as its domain in the DNS.
///
/// Source: RFC 9082 for the paths, RFC 9083 for the answers, RFC 7480 for the headers.
struct RDAPController: Sendable {
    let directory: NumberDirectory
    let configuration: APIConfiguration

    private static let answer = APIOperation.DocumentedResponse(
        status: .ok,
        contents: [("application/rdap+json", "DirectoryObject")]
    )

    var routes: [Route] {
        [
            Route(
                .get,
                "/rdap/number/{number}",
                .anybody,
                "Say which carrier has a number, as RDAP does",
                APIOperation(answers: [Self.answer], problems: [.number, .notAssigned, .rateLimited])
            ) {
                (call) throws(Problem) in try show(try call.parameter("number"), call)
            },
            Route(
                .get,
                "/rdap/domain/{name}",
                .anybody,
                "The same by the number's name in the DNS",
                APIOperation(answers: [Self.answer], problems: [.number, .notAssigned, .rateLimited])
            ) {
                (call) throws(Problem) in try show(try call.parameter("name"), call)
            },
            Route(
                .get,
                "/rdap/help",
                .anybody,
                "Say what can be asked by RDAP",
                APIOperation(answers: [Self.answer])
            ) { _ in Self.response { Self.writeHelp(to: &$0) } },
        ]
    }

    private func show(_ text: String, _ call: APIRequest) throws(Problem) -> Response {
        _ = try call.query([])
        let number = try DirectoryQuestion.number(text, configuration)
        guard directory.isReady else { throw Problem(.notReady, "another node may answer") }
        switch directory.entry(of: number, from: call.origin.address) {
        case .done(let entry, _): return Self.response { Self.write(entry, to: &$0) }
        case .rejected(let refusal): throw Problem(refused: refusal)
        case .unknown, .unavailable, .unreadable: throw Problem(.notReady, "another node may answer")
        }
    }

    private static func response(_ write: (inout JSONWriter) -> Void) -> Response {
        var response = Response.json { writer in
            writer.beginObject()
            writer.member("rdapConformance", ["rdap_level_0"])
            write(&writer)
            writer.endObject()
        }
        response.headers[.contentType] = "application/rdap+json"
        // Pages of others may ask, too.
        response.headers[.accessControlAllowOrigin] = "*"
        return response
    }

    private static func write(_ entry: DirectoryEntry, to writer: inout JSONWriter) {
        writer.member("objectClassName", "domain")
        writer.member("handle", entry.number.description)
        writer.member("ldhName", DirectoryQuestion.name(of: entry.number))
        writer.member("status", [entry.state == .assigned ? "active" : "inactive"])
        writer.name("entities")
        writer.value([
            [
                "objectClassName": "entity", "handle": .string(entry.ocn.description), "roles": ["registrar"],
                "vcardArray": [
                    "vcard",
                    [
                        ["version", .object([]), "text", "4.0"], ["kind", .object([]), "text", "org"],
                        ["fn", .object([]), "text", .string(entry.company ?? entry.ocn.description)],
                    ],
                ],
            ]
        ])
        writer.name("events")
        writer.value([
            ["eventAction": "registration", "eventDate": .string(entry.since.description)],
            ["eventAction": "last changed", "eventDate": .string(entry.changedAt.description)],
        ])
    }

    private static func writeHelp(to writer: inout JSONWriter) {
        writer.name("notices")
        writer.value([
            [
                "title": "What can be asked",
                "description": [
                    "/rdap/number/ with a telephone number, as +12125550123.",
                    "/rdap/domain/ with its name in the DNS, as 3.2.1.0.5.5.5.2.1.2.1.e164.arpa.",
                ],
            ]
        ])
    }
}
