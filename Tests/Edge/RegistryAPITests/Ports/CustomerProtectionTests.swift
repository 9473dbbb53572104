import Formats
import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("A customer's stop and lock over HTTP")
struct CustomerProtectionTests {
    @Test("Pending ports are listed, stopped and prevented without revealing the rest of the order")
    func stopAndLock() async throws {
        let api = try await APIFixture()
        let world = try await CustomerWorld(api.core)
        let own = try await world.allocate(3, to: world.acme)
        let other = try await world.allocate(1, to: world.bolt)
        let order = try await world.order(own[1...] + other)
        let token = try await world.logIn(to: world.acme)
        let path = "/v1/customers/\(world.acme)"

        let list = try await api.ask(.get, path + "/ports", as: token)
        let port = try #require(list["items"]?.elements?.first)
        #expect(port["count"]?.integer == 2 && port["company"]?.string == "Telnyx LLC")
        #expect(list["numberCount"]?.integer == 3 && list["lockedCount"]?.integer == 0)
        let body = #"{"port": "\#(port["id"]?.string ?? "")"}"#
        let stopped = try await api.ask(.post, path + "/ports/stop", as: token, body, key: "stop")
        #expect(stopped.status == 200 && stopped["counts"]?["done"]?.integer == 2, "\(stopped.text)")
        let again = try await api.ask(.post, path + "/ports/stop", as: token, body, key: "stop")
        #expect(again.status == 200 && again["failures"]?.elements?.isEmpty == true)
        let locked = try await api.ask(.post, path + "/lock", as: token)
        #expect(locked["counts"]?["done"]?.integer == 3)
        for text in [list.text, stopped.text, again.text, locked.text] {
            for hidden in [CustomerWorld.secret, other[0].digits, order.uuid] { #expect(!text.contains(hidden)) }
        }

        #expect(try await api.ask(.post, path + "/ports/stop", as: token, #"{"port": "x"}"#).status == 404)
        #expect(try await api.ask(.post, path + "/ports/stop", as: token, #"{"remarks": "x"}"#).code == "unknown-field")
        #expect(try await api.ask(.post, path + "/unlock", as: token, #"{"numbers": []}"#).code == "unknown-field")
        #expect(try await api.ask(.post, "/v1/customers/\(world.bolt)/ports/stop", as: token).status == 403)
        #expect(try await api.ask(.post, path + "/unlock", as: api.core.verizonToken).status == 403)
        #expect(try await api.ask(.post, path + "/unlock", as: token).status == 200)
        #expect(try await api.ask(.get, path + "/ports", as: token)["lockedCount"]?.integer == 0)
        #expect(try await world.portOrder(order).numbers == other)

        api.core.registers.setQuorumReachable(false)
        #expect(try await api.ask(.post, path + "/lock", as: token).code == "no-quorum")
    }

    @Test("A dry run returns the report of the real action and writes nothing")
    func dryRun() async throws {
        let api = try await APIFixture()
        let world = try await CustomerWorld(api.core)
        let own = try await world.allocate(3, to: world.acme)
        let token = try await world.logIn(to: world.acme)
        let path = "/v1/customers/\(world.acme)"

        for (action, count) in [("/ports/stop", 2), ("/lock", 3), ("/unlock", 3)] {
            if action != "/unlock" { _ = try await world.order(Array(own[1...])) }
            let before = try await api.ask(.get, path + "/ports", as: token)
            let dryRun = try await api.ask(.post, path + action + "?dryRun=true", as: token, key: action)
            #expect(dryRun.headers[.dryRun] == "true" && dryRun["counts"]?["done"]?.integer == count, "\(dryRun.text)")
            #expect(try await api.ask(.get, path + "/ports", as: token).text == before.text)
            #expect(try await api.ask(.post, path + action, as: token, key: action).text == dryRun.text)
            #expect(try await api.ask(.get, path + "/ports", as: token).text != before.text)
        }
        #expect(try await api.ask(.post, "/v1/customers/\(world.bolt)/lock?dryRun=true", as: token).status == 403)
    }
}
