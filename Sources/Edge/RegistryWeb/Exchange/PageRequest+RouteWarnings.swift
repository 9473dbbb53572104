import Hummingbird
import Registry
import RegistryHTTP

extension PageRequest {
    /// What the form that is being handled has done to calls.
    var routeWarnings: [String] {
        (RouteWatch.current?.warnings ?? []).map { PageCountry.terms($0.detail(site.configuration.national)) }
    }

    /// The same for the form that has redirected to this page.
    var carriedRouteWarnings: [String] {
        (cookies[Cookies.warning]?.percentDecoded ?? "").prefix(1_000).split(separator: "|").map(String.init)
    }

    func carryRouteWarnings(in redirect: inout Response, and others: [String]) {
        let text = (routeWarnings + others).joined(separator: "|")
        if !text.isEmpty { set(&redirect, Cookies.warning, text.percentEncoded, seconds: 30) }
    }
}
