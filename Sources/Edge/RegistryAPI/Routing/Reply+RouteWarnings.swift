import Formats
import Registry
import RegistryContract
import RegistryHTTP

extension Reply {
    /// Adds what the route guard has found to a finished body, so that no handler can forget it.
    static func addRouteWarnings(to writer: inout JSONWriter) {
        guard let found = RouteWatch.current?.warnings, !found.isEmpty,
            let body = try? JSONValue(parsing: Array(writer.output))
        else { return }
        let added: [JSONValue] = found.map {
            Output.self == API.ImportReport.self ? .string($0.detail()) : Model<API.Warning>($0).json
        }
        writer = JSONWriter()
        writer.value(body.setting("warnings", .array((body["warnings"]?.elements ?? []) + added)))
    }
}

extension Model<API.Warning> {
    init(_ warning: RouteWarning) { self.init(code: warning.kind.rawValue, warning.detail()) }
}
