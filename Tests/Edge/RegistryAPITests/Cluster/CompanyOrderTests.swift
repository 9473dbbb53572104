import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("Bulk orders in a shared cluster")
struct CompanyOrderTests {
    @Test("A client can list what a filter covers, and a dry run and a preview name the carriers")
    func preview() async throws {
        let api = try await APIFixture()
        let root = try await SharedCluster(api.core).alpha.token
        try await api.must(.post, "/v1/numbers/+12122200771/allocate", as: root, #"{"ocn": "9104"}"#)
        try await api.must(.post, "/v1/numbers/+12122200772/allocate", as: api.core.telnyxToken)
        try await api.must(.post, "/v1/ocns", as: root, #"{"ocn": "777B", "company": "Guest"}"#)
        try await api.must(.post, "/v1/numbers/+12122200773/allocate", as: root, #"{"ocn": "777B"}"#)
        let lists = ["": ["9104", "777B"], "?ownCarriers=true": ["9104"], "?ownCarriers=true&ocn=777B": ["777B"]]
        for (query, carriers) in lists {
            let items = try await api.must(.get, "/v1/numbers" + query, as: root)["items"]?.elements
            #expect(items?.compactMap { $0["ocn"]?.string } == carriers)
        }
        let order = #"{"operation": "release", "block": "1212220-0", "dryRun": true}"#
        let trial = try await api.must(.post, "/v1/orders", as: root, order)
        #expect(trial["carriers"]?.elements == [.string("9104")])
        let preview = try await api.must(.post, "/v1/orders?dryRun=true&preview=true", as: root, order).text
        #expect(preview.contains("(9104), which belongs to your company") && !preview.contains("+12122200772"))
    }
}
