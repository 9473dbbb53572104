import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/numbers/{number}/cnam?format=text`: answers a PBX, which displays the body whatever the status is.
///
/// Source: FreeSWITCH, `mod_cidlookup.c`; Asterisk, `func_curl.c`; FreePBX, the `cidlookup` module.
struct CallerNameLookUp: Controller {
    let registry: Registry

    /// Returns the name to display, which is empty for an unknown caller.
    func name(for call: APIRequest) throws -> String {
        guard let number = Self.number(call) else { return "" }
        let name = try numbers.callerName(of: number, caller: call.identifiedCaller())
        guard routes.isReady else { throw Problem.notServing(routes) }
        // Subscribers write names. PBXs paste them into dialplans and SIP headers, and FreeSWITCH into a printf format.
        let words = (name ?? "").split { !($0.isASCII && ($0.isLetter || $0.isNumber) || "&',-./#+!".contains($0)) }
        return words.joined(separator: " ")
    }

    private static func number(_ call: APIRequest) -> TelephoneNumber? {
        if let number = try? call.number() { return number }
        // FreeSWITCH removes the plus sign, which a number outside +1 needs. Shorter caller IDs can be local numbers.
        return (try? call.parameter("number")).flatMap { $0.utf8.count > 10 ? TelephoneNumber(digits: $0) : nil }
    }

    /// Whether a request is a PBX's lookup.
    static func matches(_ request: Request) -> Bool {
        let (uri, isRead) = (request.uri, request.method == .get || request.method == .head)
        return isRead && uri.path.hasPrefix("/v1/numbers/") && uri.path.hasSuffix("/cnam")
            && uri.queryParameters["format"] == "text"
    }

    /// Removes the body of a lookup's error. `endpoint` is the path pattern that was matched.
    static func silence(_ error: inout Response, endpoint: String) {
        var silent = Response.text("")
        // A caller ID that is empty or contains a slash leads to another endpoint or to none. That caller is unknown.
        if endpoint == API.v1.numbers.callerName.details.path {
            silent.status = error.status
            for name in [HTTPField.Name.retryAfter, .wwwAuthenticate] { silent.headers[name] = error.headers[name] }
        }
        error = silent
    }
}
