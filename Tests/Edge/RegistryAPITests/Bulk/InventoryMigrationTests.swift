import Formats
import HTTPTypes
import RegistryTestSupport
import Testing

@Suite("Inventory migration over HTTP")
struct InventoryMigrationTests {
    private static let path = "/v1/numbers/take-over?source=old.csv&ocn=9104"
    private static let table = """
        TN;Status;Since;Switch
        212 220 0001;active;2019-03-05;A
        212 220 0002;spare;;A
        212 220 0003;asleep;;A
        """

    @Test("A table is accepted as another system wrote it, and every row is accounted for")
    func table() async throws {
        let api = try await APIFixture()
        let csv: HTTPFields = [.contentType: "text/csv"]
        let token = api.core.administratorToken
        let dry = try await api.ask(.post, Self.path + "&dryRun=true", as: token, Self.table, headers: csv)
        #expect(dry.headers[.dryRun] == "true" && dry["changed"]?.integer == 1)
        #expect(try await api.ask(.get, "/v1/numbers/+12122200001")["state"]?.string == "available")
        let real = try await api.ask(.post, Self.path, as: token, Self.table, headers: csv)
        #expect(real["changed"]?.integer == 1 && real["noHolder"]?.integer == 1 && real["rejected"]?.integer == 1)
        #expect(real["unusedColumns"]?.elements?.first?.string == "switch")
        #expect(real["problems"]?.elements?.first?["line"]?.integer == 4)
        #expect(real["standing"]?.elements?.first?["count"]?.integer == 1)
        let number = try await api.ask(.get, "/v1/numbers/+12122200001")
        #expect(number["ocn"]?.string == "9104" && number["created_at"]?.string == "2019-03-05T00:00:00.000Z")
        let history = try await api.ask(.get, "/v1/numbers/+12122200001/history", as: token)
        #expect(history["versions"]?.elements?.first?["source"]?.string == "old.csv")
    }

    @Test("Only system administrators can migrate an inventory")
    func rights() async throws {
        let api = try await APIFixture()
        let csv: HTTPFields = [.contentType: "text/csv"]
        let reply = try await api.ask(.post, Self.path, as: api.core.verizonToken, Self.table, headers: csv)
        #expect(reply.status == 403 && reply.code == "forbidden")
    }
}
