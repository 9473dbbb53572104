import Hummingbird
import Numbering
import Registry

/// The sidebar: a few entries in order of importance, each with its rarer pages folded under it.
///
/// An entry leads to the first of its pages that the visitor may open, and is left out if there is none.
enum Navigation {
    private typealias Condition = @Sendable (PageRequest) -> Bool

    private struct Entry: Sendable {
        let text: String
        let icon: String
        var isShown: Condition = { _ in true }
        let pages: [Page]
    }

    private struct Page: Sendable {
        let text: String
        /// `{ocn}` stands for the visitor's carrier.
        let address: String
        let isShown: Condition
        /// The paths of the pages that belong to this one, and are not below its address.
        var details: [String] = []
        /// How many things on the page await the visitor, or an empty string if none do.
        var badge: @Sendable (PageRequest) -> String = { _ in "" }
    }

    private static func may(_ operation: Numbering.Operation) -> Condition {
        { PageHandler.admits($0.caller, .operation(operation)) }
    }

    /// A carrier's staff rarely need such a page, and reach it from another.
    private static func oversees(_ operation: Numbering.Operation) -> Condition {
        { $0.caller?.carrier == nil && may(operation)($0) }
    }

    private static let entries: [Entry] = [
        Entry(
            text: "Home",
            icon: "house",
            pages: [Page(text: "Home", address: "/home", isShown: { $0.caller?.role.home == "/home" })]
        ),
        Entry(
            text: "My number",
            icon: "phone",
            pages: [Page(text: "My number", address: "/my-number", isShown: { $0.caller?.role == .subscriber })]
        ),
        Entry(
            text: "My numbers",
            icon: "phone",
            pages: [Page(text: "My numbers", address: "/my-numbers", isShown: may(.listOwnNumbers))]
        ),
        Entry(
            text: "Ports",
            icon: "arrow-left-right",
            isShown: may(.listPorts),
            pages: [
                Page(
                    text: "Ports",
                    address: "/ports",
                    isShown: may(.listPorts),
                    details: ["/port-orders", "/port-reversals"],
                    badge: portsToReview
                ),
                Page(text: "Port in", address: PortInPages.path, isShown: may(.requestPort)),
            ]
        ),
        Entry(
            text: "Numbers",
            icon: "telephone",
            isShown: may(.listHoldings),
            pages: [
                Page(text: "Numbers", address: "/numbers", isShown: may(.listHoldings)),
                Page(text: "Find a number", address: "/find", isShown: { _ in true }),
                Page(text: "Look up", address: "/lookup", isShown: may(.listHoldings)),
                Page(text: "Import", address: "/import", isShown: may(.importNumbers)),
                Page(text: "Jobs", address: "/jobs", isShown: may(.importNumbers), details: ["/orders"]),
            ]
        ),
        Entry(
            text: "Customers",
            icon: "people",
            pages: [Page(text: "Customers", address: "/customers", isShown: may(.manageCustomers))]
        ),
        Entry(
            text: "Carriers",
            icon: "building",
            pages: [
                Page(text: "Carriers", address: "/ocns", isShown: may(.manageOCNs)),
                Page(text: "Mergers", address: "/mergers", isShown: may(.mergeCarriers)),
            ]
        ),
        Entry(
            text: "Blocks",
            icon: "grid-3x3-gap",
            pages: [
                Page(text: "Blocks", address: "/blocks", isShown: may(.listHoldings)),
                Page(
                    text: "Block requests",
                    address: "/block-requests",
                    isShown: may(.requestBlock),
                    badge: { $0.pendingBlockRequests }
                ),
                Page(text: "Area codes", address: "/area-codes", isShown: may(.manageAreaCodes)),
                Page(
                    text: "Countries",
                    address: "/countries",
                    isShown: { $0.country.hasSeveral && oversees(.listHoldings)($0) }
                ),
            ]
        ),
        Entry(
            text: "Reports",
            icon: "bar-chart",
            pages: [
                Page(text: "Utilization", address: "/reports", isShown: may(.listHoldings)),
                Page(text: "Disconnections", address: "/reports/disconnected", isShown: may(.listHoldings)),
                Page(text: "Activity", address: "/activity", isShown: may(.listHoldings)),
            ]
        ),
        Entry(
            text: "Experiment",
            icon: "lightning",
            isShown: { $0.site.configuration.experiment != nil },
            pages: [Page(text: "Experiment", address: "/experiment", isShown: may(.manageBlocks))]
        ),
        Entry(
            text: "Settings",
            icon: "gear",
            pages: [
                Page(
                    text: "Your company",
                    address: "/ocns/{ocn}",
                    isShown: { $0.caller?.carrier != nil },
                    details: ["/fields", "/erase", "/countries", "/policy", "/cluster", "/companies"]
                ),
                Page(text: "Cluster", address: "/cluster", isShown: oversees(.showCluster)),
                Page(text: "Policy", address: "/policy", isShown: oversees(.showCluster)),
                Page(
                    text: "Companies",
                    address: "/companies",
                    isShown: { $0.records.knownCharter != nil && oversees(.showCluster)($0) },
                    badge: CompanyPages.badge
                ),
                Page(text: "Administration log", address: "/administration", isShown: oversees(.showCluster)),
                Page(text: "People", address: "/people", isShown: may(.manageAccounts)),
                Page(text: "Custom fields", address: "/fields", isShown: oversees(.importNumbers)),
                Page(text: "API keys", address: "/keys", isShown: may(.manageAPIKeys)),
                Page(text: "Webhooks", address: "/hooks", isShown: may(.manageHooks)),
                Page(text: "Messages", address: "/messages", isShown: may(.readOutbox)),
                Page(
                    text: "Outbox",
                    address: "/outbox",
                    isShown: { $0.site.configuration.hasOutbox && may(.readOutbox)($0) }
                ),
                Page(text: "Erase data", address: "/erase", isShown: oversees(.eraseData)),
            ]
        ),
    ]

    /// The pages that a carrier's own page links to in place of the sidebar.
    static func rarePages(for request: PageRequest) -> [Display] {
        let pages: [(text: String, path: String, isShown: Bool)] = [
            ("Custom fields", "/fields", may(.importNumbers)(request)),
            ("Erase data", "/erase", may(.eraseData)(request)),
            ("Countries", "/countries", request.country.hasSeveral), ("Policy", "/policy", may(.showCluster)(request)),
            ("Cluster", "/cluster", may(.showCluster)(request)),
            ("Companies", "/companies", request.records.knownCharter != nil && may(.showCluster)(request)),
        ]
        return pages.filter(\.isShown).map { ["text": $0.text, "href": $0.path] }
    }

    /// The display of the `sidebar` partial.
    static func display(for request: PageRequest) -> [Display] {
        let shown = entries.filter { $0.isShown(request) }.map { entry in
            (entry: entry, pages: entry.pages.filter { $0.isShown(request) })
        }
        let current = currentAddress(among: shown.flatMap(\.pages), request)
        return shown.compactMap { entry, pages -> Display? in
            guard let first = pages.first else { return nil }
            // The entry itself stands for the page that has its name.
            let folded = pages.filter { $0.text != entry.text }.map { page -> Display in
                [
                    "path": address(of: page, request), "text": page.text, "current": page.address == current,
                    "count": page.badge(request),
                ]
            }
            return [
                "path": address(of: first, request), "text": entry.text, "icon": entry.icon,
                "current": first.text == entry.text && first.address == current,
                "isOpen": pages.contains { $0.address == current }, "pages": folded, "hasPages": !folded.isEmpty,
                "count": pages.map { $0.badge(request) }.filter { !$0.isEmpty }.joined(separator: " + "),
            ]
        }
    }

    private static func address(of page: Page, _ request: PageRequest) -> String {
        page.address.replacing("{ocn}", with: request.caller?.ocn?.description ?? "")
    }

    /// The address of the page that the request is for or is below. The longest match wins.
    private static func currentAddress(among pages: [Page], _ request: PageRequest) -> String? {
        // A single port's page has an address below its number, but is part of the queue.
        let parts = request.http.uri.path.split(separator: "/")
        let isPort = parts.count > 2 && parts[0] == "numbers" && parts[2] == "port"
        let asked = (isPort ? "/ports" : request.ownAddress) + "/"
        let matches = pages.flatMap { page in
            ([address(of: page, request)] + page.details)
                .filter { start in ["/", "?"].contains { asked.hasPrefix(start + $0) } }
                .map { (address: page.address, length: $0.count) }
        }
        return matches.max { $0.length < $1.length }?.address
    }

    private static func portsToReview(_ request: PageRequest) -> String {
        guard let counts = request.portCounts, counts.attention > 0 else { return "" }
        return PortQueueDisplay.figure(counts.attention, counts)
    }
}
