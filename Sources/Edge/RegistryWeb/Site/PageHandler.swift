import HTTPTypes
import Hummingbird
import Numbering
import RegistryHTTP

/// A page or form in the console, with its access requirement.
package struct PageHandler: Sendable {
    /// Who can reach the handler. The registry makes the more detailed permission checks.
    package enum Access: Hashable, Sendable {
        case anybody
        /// Any logged-in user.
        case person
        /// A logged-in user whose role permits the operation.
        case operation(Numbering.Operation)
    }

    package let method: HTTPRequest.Method
    /// The path pattern, such as `/numbers/{number}`.
    package let path: String
    package let access: Access
    /// The maximum form size in bytes.
    let formLimit: Int
    let handle: @Sendable (PageRequest) async throws -> Response

    /// The default maximum form size in bytes.
    static let ordinaryFormLimit = 64 << 10

    init(
        _ method: HTTPRequest.Method,
        _ path: String,
        _ access: Access,
        formLimit: Int = PageHandler.ordinaryFormLimit,
        handle: @escaping @Sendable (PageRequest) async throws -> Response
    ) {
        self.method = method
        self.path = path
        self.access = access
        self.formLimit = formLimit
        self.handle = handle
    }

    /// A form whose errors are shown on `page`.
    init(
        _ method: HTTPRequest.Method,
        _ path: String,
        _ access: Access,
        failingOn page: @escaping @Sendable (PageRequest, Explanation) async throws -> Response,
        handle: @escaping @Sendable (PageRequest) async throws -> Response
    ) {
        self.init(method, path, access) { request in try await request.failing(on: page) { try await handle(request) } }
    }

    /// Whether a request belongs in `Uploads`. A table does at any size, because a small one can expand.
    func isUpload(_ request: Request) -> Bool {
        formLimit >= TableForm.sizeLimit
            || (formLimit > Self.ordinaryFormLimit && Uploads.isLong(request, limit: Self.ordinaryFormLimit))
    }

    /// Whether the page lists ports, so that a carrier that relies on an old copy of it could miss a deadline.
    var listsDeadlines: Bool { method == .get && access == .operation(.listPorts) && !path.contains("{") }

    /// Whether the caller can reach the handler.
    package static func admits(_ caller: Caller?, _ access: Access) -> Bool {
        switch access {
        case .anybody: true
        case .person: caller != nil
        case .operation(let operation):
            caller.map {
                AuthorizationTable.permission(for: operation, role: $0.role) != .denied
                    && $0.readingCustomers.hasScope(operation)
            } ?? false
        }
    }
}
