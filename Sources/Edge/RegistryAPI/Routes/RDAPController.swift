import Formats
import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/rdap`: serves the public directory over RDAP, treating each number as its ENUM domain.
///
/// Source: RFC 9082 for the paths, RFC 9083 for the responses, RFC 7480 for the headers.
struct RDAPController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] {
        let api = API.v1.rdap
        return [
            Handler(api.number) { call in try show(try call.parameter("number"), call) },
            Handler(api.domain, showDomain),
            Handler(api.help) { (_: APIRequest) in Self.reply { $0.notices = [Self.help] } },
        ]
    }

    private func showDomain(_ call: APIRequest) throws -> Reply<API.DirectoryObject> {
        let name = try call.parameter("name")
        guard !DirectoryQuestion.isOtherDomain(name) else {
            throw Problem(.noSuchResource, "This server knows only the domains of phone numbers, below e164.arpa.")
        }
        return try show(name, call)
    }

    private func show(_ text: String, _ call: APIRequest) throws -> Reply<API.DirectoryObject> {
        let number = try DirectoryQuestion.number(text, configuration)
        guard directory.isReady else { throw Problem.notServing(routes) }
        do throws(RequestFailure) {
            let entry = try directory.entry(of: number, from: call.origin.address)
            return Self.reply { Self.describe(entry, in: &$0) }
        } catch {
            guard error.refusal == nil else { throw error }
            throw Problem.notServing(routes)
        }
    }

    private static func reply(_ fill: (inout Model<API.DirectoryObject>) -> Void) -> Reply<API.DirectoryObject> {
        let reply = Reply<API.DirectoryObject> {
            $0.rdapConformance = conformance
            fill(&$0)
        }
        return Reply(raw: labeled(reply.response(defaultStatus: .ok)))
    }

    static let conformance = ["rdap_level_0"]

    /// Returns the response with RDAP's media type, readable from any web page.
    static func labeled(_ response: Response) -> Response {
        var response = response
        response.headers[.contentType] = RDAPEndpoints.mediaType.type
        response.headers[.accessControlAllowOrigin] = "*"
        return response
    }

    private static func describe(_ entry: DirectoryEntry, in domain: inout Model<API.DirectoryObject>) {
        let card: JSONValue = [
            ["version", [:], "text", "4.0"], ["kind", [:], "text", "org"],
            ["fn", [:], "text", .string(entry.company ?? entry.ocn.description)],
        ]
        let carrier = Model<API.DirectoryEntity> {
            $0.objectClassName = "entity"
            $0.handle = entry.ocn
            $0.roles = ["registrar"]
            $0.vcardArray = ["vcard", card]
        }
        domain.objectClassName = "domain"
        domain.handle = entry.number
        domain.ldhName = DirectoryQuestion.name(of: entry.number)
        domain.status = [entry.state == .assigned ? "active" : "inactive"]
        domain.entities = [carrier]
        domain.events = [("registration", entry.since), ("last changed", entry.changedAt)].map { action, time in
            Model {
                $0.eventAction = action
                $0.eventDate = time
            }
        }
    }

    private static let help = Model<API.DirectoryNotice> {
        $0.title = "Supported queries"
        $0.description = [
            "/rdap/number/ followed by a phone number, such as +12125550123.",
            "/rdap/domain/ followed by an ENUM domain name, such as 3.2.1.0.5.5.5.2.1.2.1.e164.arpa.",
        ]
    }
}
