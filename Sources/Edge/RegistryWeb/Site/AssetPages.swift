import HTTPTypes
import Hummingbird
import NIOCore

/// `/assets/...`: static files. Browsers can cache the files indefinitely because the URL changes with the content.
struct AssetPages: Sendable {
    let site: Site

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/assets/{version}/{name}", .anybody) { request in
                try response(request, try request.parameter("name"), version: try request.parameter("version"))
            },
            PageHandler(.get, "/favicon.ico", .anybody) { request in
                try response(request, "favicon.svg", version: "")
            },
        ]
    }

    private func response(_ request: PageRequest, _ name: String, version: String) throws -> Response {
        guard let asset = site.assets[name] else { throw Explanation.notFound }
        let isPresent = site.assets.base == "/assets/" + version
        var headers: HTTPFields = [.contentType: asset.type, .vary: "Accept-Encoding"]
        headers[.cacheControl] = isPresent ? "public, max-age=31536000, immutable" : "public, max-age=300"
        var content = asset.content
        if request.http.headers[.acceptEncoding]?.contains("gzip") ?? false, let gzip = asset.gzip {
            headers[.contentEncoding] = "gzip"
            content = gzip
        }
        return Response(status: .ok, headers: headers, body: .init(byteBuffer: content))
    }
}
