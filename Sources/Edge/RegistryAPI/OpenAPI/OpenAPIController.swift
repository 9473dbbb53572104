import Formats
import RegistryContract
import RegistryHTTP
import Synchronization

/// `/v1/openapi.json`: serves the OpenAPI document, for generating clients and tests.
enum OpenAPIController {
    /// Returns the handler that serves the document. The document includes that handler.
    static func handler(describing endpoints: [EndpointDetails]) -> Handler {
        let endpoint = API.v1.cluster.openAPIDocument
        let document = Document(endpoints + [endpoint.details])
        return Handler(endpoint) { _, _ in .written { $0 = document.written() } }
    }

    /// Writes the document at its first request, because that takes longer than building all the handlers.
    private final class Document: Sendable {
        private let endpoints: [EndpointDetails]
        private let cache = Mutex<JSONWriter?>(nil)

        init(_ endpoints: [EndpointDetails]) {
            self.endpoints = endpoints
        }

        func written() -> JSONWriter {
            cache.withLock { cache in
                if let cache { return cache }
                var writer = JSONWriter()
                writer.value(APIDocument(endpoints).json)
                cache = writer
                return writer
            }
        }
    }
}
