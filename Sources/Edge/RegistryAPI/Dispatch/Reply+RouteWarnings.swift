import Formats
import Registry
import RegistryContract
import RegistryHTTP

extension Reply {
    /// Adds what the route guard has found to a finished body, so that no handler can forget it.
    static func addRouteWarnings(to writer: inout JSONWriter) {
        guard let found = RouteWatch.current?.warnings, !found.isEmpty else { return }
        writer.add(warnings: found.map { Model<API.Warning>($0).json })
    }
}

extension JSONWriter {
    /// Adds warnings to the object that was written.
    mutating func add(warnings: [JSONValue]) {
        guard let body = try? JSONValue(parsing: Array(output)) else { return }
        self = JSONWriter()
        value(body.setting("warnings", .array((body["warnings"]?.elements ?? []) + warnings)))
    }
}

extension Model<API.Warning> {
    init(_ warning: RouteWarning) { self.init(code: warning.kind.rawValue, warning.detail()) }
}
