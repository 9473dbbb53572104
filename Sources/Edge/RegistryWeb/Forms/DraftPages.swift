import Formats
import FoundationEssentials
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/draft-key`: the key with which `node-watch.js` encrypts a form's draft on its way to another node.
///
/// Only this user gets the key, and every node derives the same one. Nobody else can read a draft, or make a link that
/// fills in this user's form.
struct DraftPages: Sendable {
    var handlers: [PageHandler] { [PageHandler(.get, "/draft-key", .anybody, handle: key)] }

    private func key(_ request: PageRequest) async -> Response {
        let sessions = request.site.sessions
        var key: [UInt8]?
        if let token = request.sessionToken, let holder = sessions.holder(ofToken: token[...]) {
            key = await sessions.draftKey(for: holder)
        }
        return request.json { writer in
            writer.beginObject()
            if let key { writer.member("key", Data(key).base64EncodedString()) }
            writer.endObject()
        }
    }
}
