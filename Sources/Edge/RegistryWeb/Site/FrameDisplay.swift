import Hummingbird
import Numbering
import Paxos
import Registry
import RegistryHTTP
import Replication

/// A template's data: strings, Booleans, and nested lists and dictionaries.
typealias Display = [String: Any]

/// The data for the layout around every page.
enum FrameDisplay {
    static func make(_ request: PageRequest, title: String) -> Display {
        let site = request.site
        let status = site.records.status
        var display: Display = [
            "title": title,
            "assets": site.assets.base,
            "largestFile": "\(TableForm.sizeLimit)",
            "node": "n\(status.node.rawValue)",
            "quorumClass": status.isQuorumReachable ? "ok" : "warn",
            "quorumText": status.isQuorumReachable
                ? "This node has a quorum."
                : "This node has no quorum, so data may be out of date.",
            "isDegraded": !status.isQuorumReachable || LocalFallback.wasUsed,
            "warnings": warnings(request),
            "now": request.now.description,
            "typed": request.typed,
            "token": request.formToken,
            "request": site.records.identifiers.requestID().text,
            "next": PageRequest.isOwnPath(request.ownAddress) ? request.ownAddress : "/",
            "theme": theme(request),
            "local": request.country.display(porting: site.ports.policy, chosen: request.query["country"]),
            "missing": site.assets.missing.map { ["name": $0.name, "package": $0.package] as Display },
            "hasMissing": !site.assets.missing.isEmpty,
            "search": request.query["q"] ?? "",
        ]
        if let text = request.cookies[Cookies.notice]?.percentDecoded, !text.isEmpty, text.utf8.count <= 600 {
            let parts = text.split(separator: "|", maxSplits: 1).map(String.init)
            // Subscribers and customers have no use for the details of the consensus round.
            let hasDetail = parts.count > 1 && request.caller?.role.isServed != true
            display["notice"] = ["text": parts[0], "decided": hasDetail ? parts[1] : ""] as Display
        }
        if let caller = request.caller { display["me"] = person(caller, site) }
        let others = otherNodes(request)
        display["otherNodes"] = others
        display["hasOtherNodes"] = !others.isEmpty
        display["navigation"] = Navigation.display(for: request)
        display["hasNavigation"] = request.caller != nil
        return display
    }

    /// Links to the same page on the other nodes. The query stays behind, because it can hold a one-time code.
    private static func otherNodes(_ request: PageRequest) -> [Display] {
        let path =
            request.http.method == .get
            ? request.http.uri.path : request.referringPage?.prefix { $0 != "?" }.description
        let others = request.site.configuration.api.members().filter {
            $0.id.rawValue != request.records.node && $0.api != nil
        }
        return others.map { member in
            [
                "name": "node n\(member.id.rawValue)" + (member.name.map { " (\($0))" } ?? ""),
                "address": (member.api ?? "") + (path ?? "/"), "isLast": member.id == others.last?.id,
            ]
        }
    }

    /// Banners for lost routes, and for conditions that block all changes or that need an administrator's attention.
    private static func warnings(_ request: PageRequest) -> [Display] {
        let readiness = request.records.readiness
        var texts = request.carriedRouteWarnings + request.routeWarnings
        if readiness.reads, !readiness.changes, let problem = readiness.problem {
            let caveat: String = readiness.isCurrent ? "" : " What you see may be out of date."
            texts.append("Changes are unavailable: \(problem)." + caveat)
        }
        if request.caller?.role == .systemAdministrator {
            texts += request.site.configuration.api.certificates().compactMap { $0.banner(request) }
            texts += request.records.status.clocks.sorted { $0.key < $1.key }.filter(\.value.isOff).map { node, clock in
                "Node \(node.rawValue) can't process expirations. Fix its clock: \(TimeWords.offset(of: clock))."
            }
        }
        if let ocn = request.caller?.ocn, request.may(.manageCertificates, .init(ocn: ocn)),
            let warning = CertificateTerm(callsOf: ocn, request.records.tables)?.banner(request)
        {
            texts.append(warning)
        }
        return texts.map { ["text": $0] }
    }

    private static func theme(_ request: PageRequest) -> Display {
        let chosen = request.cookies[Cookies.theme].flatMap { ["light", "dark"].contains($0) ? $0 : nil } ?? "auto"
        return [
            "name": chosen, "is-light": chosen == "light", "is-dark": chosen == "dark", "is-auto": chosen == "auto",
        ]
    }

    private static func person(_ caller: Caller, _ site: Site) -> Display {
        let name = caller.account.flatMap { site.records.tables.account($0)?.record.name.unlessSealed }
        let number = caller.number.map { site.configuration.national($0) }
        return [
            "name": name ?? number ?? caller.actor,
            "role": caller.isReadOnly ? AccountRecord.readOnlyLabel : caller.role.label,
            "isReadOnly": caller.isReadOnly,
            "ocn": caller.ocn?.description ?? "",
            "company": caller.ocn.flatMap { site.records.tables.company(of: $0) } ?? "",
            "isSubscriber": caller.role == .subscriber, "home": caller.role.home,
        ]
    }
}

extension CertificateTerm {
    /// The console's expiration warning. Unlike `warning(now:)`, this text does not mention shell commands or
    /// configuration keys.
    fileprivate func banner(_ request: PageRequest) -> String? {
        let now = request.now
        guard !isPrevious, warning(now: now) != nil else { return nil }
        let subject =
            switch use {
            case .node: "This node's certificate"
            case .authority: "The cluster's CA certificate"
            case .api: "This node's HTTPS certificate"
            case .carrier: "Your company's last call signing certificate"
            }
        let remedy =
            use == .carrier ? "Add a new certificate on your carrier page." : "Ask the node's operator to renew it."
        return
            "\(subject) \(end < now ? "expired" : "expires") on \(TimeWords.date(end, request.site.pageZone)). \(remedy)"
    }
}

extension Role {
    /// The role's home page.
    var home: String {
        switch self {
        case .customer: "/my-numbers"
        case .subscriber: "/my-number"
        case .carrier, .ocnManager, .systemAdministrator, .auditor: "/home"
        }
    }
}
