import HTTPTypes
import Hummingbird
import Registry
import RegistryContract
import RegistryHTTP

extension Handler {
    /// A preview has a status of its own, so that each status of an endpoint has one kind of body.
    static let previewStatus = HTTPResponse.Status.nonAuthoritativeInformation

    /// Whether a request asks for a preview. Refuses the parameter where it would be ignored, because the request would
    /// then make a real change.
    func isPreviewed(by request: Request) throws(Problem) -> Bool {
        guard endpoint.isWrite, request.uri.query != nil, let value = request.uri.queryParameters["preview"] else {
            return false
        }
        guard endpoint.takesPreview else { throw .field("preview", "is not supported by this endpoint") }
        guard value != "false" else { return false }
        guard value == "true" else { throw .field("preview", "must be true or false") }
        guard request.uri.queryParameters["dryRun"] == "true" else { throw .field("preview", "requires dryRun=true") }
        return true
    }

    /// Handles a request, and responds with its losses. This handler must be the dry-run version.
    func preview(_ call: APIRequest, _ routes: Routes) async throws -> Response {
        let preview = ChangePreview(for: try call.identifiedCaller())
        _ = try await preview.observing { try await handle(call) }
        let entries = preview.entries.filter { !$0.losses.isEmpty }
        let warnings = await routes.warnings(beyondLossesOf: preview)
        let reply = Reply<API.Preview> {
            $0.count = entries.count
            $0.fields = entries.lossCounts.map { total in Model { ($0.field, $0.count) = (total.field, total.count) } }
            $0.records = entries.prefix(API.Preview.maximumListed).map(Self.model)
            $0.warnings = warnings.isEmpty ? nil : warnings
            $0.routes = Model(preview.routes.impact)
        }
        return reply.response(defaultStatus: Self.previewStatus)
    }

    private static func model(_ entry: ChangePreview.Entry) -> Model<API.PreviewRecord> {
        let losses = entry.losses.map { loss in
            Model<API.HistoryChange> {
                $0.field = loss.field
                $0.old = loss.old
                $0.new = loss.new
            }
        }
        return Model {
            $0.record = entry.record
            $0.losses = losses
        }
    }
}
