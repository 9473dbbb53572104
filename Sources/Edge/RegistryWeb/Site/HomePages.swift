import Formats
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryHTTP
import ServiceLifecycle

/// The public home page, with live activity.
struct HomePages: Sendable {
    let changes: Changes

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/", .anybody) { request in
                let pulse = await changes.pulse(limit: 8)
                var display: Display = ["pulse": Self.display(pulse, request.site), "isHome": true]
                if let story = await DemoStory(request) {
                    display["checklist"] = DemoDisplay(story: story, request: request).checklist
                }
                return request.page("home", title: "e164.space", display)
            },
            PageHandler(.get, "/pulse", .anybody, handle: pulse),
            PageHandler(.post, "/theme", .anybody) { request in
                var response = request.redirect(request.form["next"] ?? "/")
                let theme = request.form["theme"].flatMap { ["light", "dark"].contains($0) ? $0 : nil }
                request.set(&response, Cookies.theme, theme ?? "", seconds: theme == nil ? 0 : 31_536_000)
                return response
            },
        ]
    }

    private static func display(_ pulse: Pulse, _ site: Site) -> Display {
        [
            "nodes": pulse.nodes.map { node -> Display in
                [
                    "id": "n\(node.id)", "class": node.isReachable ? "ok" : "warn",
                    "text": node.isReachable ? "reachable" : "unreachable",
                ]
            },
            "latest": site.latestDisplays(pulse),
            "decided": "\(pulse.decided)",
        ]
    }

    /// Streams live activity as one server-sent event per second.
    private func pulse(_ request: PageRequest) async throws -> Response {
        EventStream.response { output in
            var writer = JSONWriter()
            let pulse = await changes.pulse(limit: 8)
            writer.beginObject()
            writer.member("decided", pulse.decided)
            writer.member("asOf", pulse.asOf)
            writer.member("isQuorumReachable", pulse.isQuorumReachable)
            writer.member("isCurrent", pulse.isCurrent)
            writer.name("nodes")
            writer.beginArray()
            for node in pulse.nodes {
                writer.beginObject()
                writer.member("id", node.id)
                writer.member("isReachable", node.isReachable)
                writer.endObject()
            }
            writer.endArray()
            writer.latest(pulse)
            writer.endObject()
            try await output.write(EventStream.event(writer.buffer))
        }
    }
}
