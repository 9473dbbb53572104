import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryHTTP

extension PageRequest {
    /// The demo's settings, if this is a demo's node and the request seems to come from a browser on this machine.
    ///
    /// The node listens on loopback only. Checking the host also keeps out a site whose name was made to resolve to
    /// this machine. The headers catch only the proxies that give themselves away: a tunnel, a quiet proxy or another
    /// user of this machine looks like the demo's owner, and can log in.
    var demo: DemoConfiguration? {
        guard let demo = site.configuration.demo else { return nil }
        let isProxied = http.headers.contains { field in
            let name = field.name.canonicalName
            return name.hasPrefix("x-forwarded-") || ["forwarded", "via", "x-real-ip"].contains(name)
        }
        // A bare nginx `proxy_pass` adds none of those. It speaks HTTP/1.0 and asks to close the connection, which no
        // browser does. The version itself doesn't reach a handler.
        guard !isProxied, http.headers[.connection]?.lowercased() != "close" else { return nil }
        let loopback = /(localhost|127(\.[0-9]{1,3}){3}|\[::1\])(:[0-9]+)?/
        return http.head.authority?.wholeMatch(of: loopback) != nil ? demo : nil
    }

    /// In a demo, notes the step that this request took, and adds the bar to a page.
    ///
    /// The bar is added afterward, so it shows the effect of the request and no other page has to know about it.
    func addingDemoBar(to response: Response) async -> Response {
        let isPage = response.headers[.contentType]?.hasPrefix("text/html") ?? false
        guard isPage || http.method == .post, var story = await DemoStory(self) else { return response }
        var response = response
        let before = story.progress
        if let step = step(endingIn: response.status, story) { story.progress.seen.insert(step) }
        if response.status == .seeOther { note(in: &story) }
        // A visitor can also stop a node by ending its process.
        if isPage, story.next == .node, !story.stopped.isEmpty { story.progress.seen.insert(.node) }
        if story.progress != before { save(story.progress, in: &response) }
        guard isPage else { return response }
        let bar = site.templates.render("demo-bar", DemoDisplay(story: story, request: self).bar)
        let styles =
            "<link rel=\"stylesheet\" href=\"\(site.assets.base)/demo.css\">\n<script src=\"\(site.assets.base)/demo.js\" defer></script>\n"
        response.body = response.body.map { page in
            ByteBuffer(
                string: String(buffer: page).replacing("</head>", with: styles + "</head>", maxReplacements: 1)
                    .replacing("<header", with: bar + "\n<header", maxReplacements: 1)
            )
        }
        return response
    }

    func isLoggedIn(as name: LogInName) -> Bool {
        switch name {
        case .account(let mail): caller?.account == mail
        case .number(let number): caller?.role == .subscriber && caller?.number == number
        }
    }

    func save(_ progress: DemoProgress, in response: inout Response) {
        set(&response, DemoProgress.cookie, progress.text(site), seconds: DemoProgress.lifetime)
    }

    /// Notes a form that opens or closes the bar, or that signs up without it.
    private func note(in story: inout DemoStory) {
        let path = http.uri.path
        if ["/demo/step", "/demo/close"].contains(path) { story.progress.isClosed = path == "/demo/close" }
        guard path.hasSuffix("/subscribe"), story.record == nil, let registrar = site.configuration.registrar,
            registrar == story.demo.cast?.registrar, let number = try? number()
        else { return }
        (story.progress.number, story.progress.firstLRN) = (number, site.routes.route(of: number).lrn)
    }

    private func step(endingIn status: HTTPResponse.Status, _ story: DemoStory) -> DemoStory.Step? {
        guard status.code < 400 else { return nil }
        return switch http.uri.path {
        case "/demo/route" where story.isPorted: .route
        case "/experiment/cut": .node
        case "/experiment/race": .race
        default: nil
        }
    }
}
