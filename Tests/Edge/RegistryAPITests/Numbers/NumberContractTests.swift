import Formats
import HTTPTypes
import Numbering
import RegistryContract
import RegistryTestSupport
import Testing

@Suite("Number records and their fields agree with the contract")
struct NumberContractTests {
    let path = "/v1/numbers/+12122200123"

    @Test("The request shapes declare exactly the settable fields and the edits to tags")
    func settableFields() {
        let names =
            NumberField.settableNames + TagEdit.allCases.map(\.rawValue) + [
                NumberChanges.keepingName, NumberChanges.correctingName, "custom",
            ]
        #expect(API.NumberFields.shape.layout.slots.map(\.name) == names)
        #expect(API.NumberUpdate.shape.layout.slots.map(\.name) == names)
        #expect(API.Allocation.shape.layout.slots.map(\.name) == ["ocn"] + names)
    }

    @Test("A body with every field in its declared type is accepted, and the record matches API.Number")
    func records() async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        _ = try await api.ask(.post, "/v1/customers", as: token, #"{"name": "Acme", "reference": "acme"}"#)
        try await api.must(.post, "/v1/fields", as: token, #"{"name": "site"}"#)
        let available = try await api.ask(.get, path)
        let allocation = Model<API.Allocation> {
            $0.cnam = "JANE DOE"
            $0.locationZIP = "10025"
            $0.type = "mobile"
            $0.collect = "deny"
            $0.altSPID = "073H"
            $0.businessClass = "business"
            $0.customer = "acme"
            $0.custom = ["site": "A"]
            $0.tags = .set(["lobby", "fax"])
            $0.reachability = .set([Model { $0.uri = "sip:jane@example.com" }])
        }
        let body = String(decoding: allocation.json.bytes, as: UTF8.self)
        let allocated = try await api.ask(.post, path + "/allocate", as: token, body)
        try #require(allocated.status == 201, "\(allocated.text)")
        let certified = try await api.ask(.patch, path, as: token, #"{"certificate": "+12122200123"}"#)
        let requested = try await api.ask(.post, path + "/port", as: api.core.telnyxToken, "{}")
        try #require(requested.status / 100 == 2, "\(requested.text)")
        let porting = try await api.ask(.get, path, as: token)
        let anonymous = try await api.ask(.get, path)

        let records = try [available, allocated, certified, porting, anonymous].map { try #require($0.json) }
        let numbers = try records.map { try Model<API.Number>(checking: $0) }
        #expect(numbers[1].tags.sorted() == ["fax", "lobby"])
        #expect(numbers[1].reachability.map(\.service) == ["sip"])
        #expect(numbers[1].type == .mobile)
        // Checking ignores undeclared members and absent optional members, so compare the names too.
        // Only the response to a write that harms calls has warnings.
        expectNames(of: records + [["warnings": .null]], API.Number.self)
        // The fixture's node has no public address, so its certificates have no URL.
        let certificates = numbers.compactMap { $0.certificate?.json } + [["url": .null]]
        expectNames(of: certificates, API.NumberCertificateDetails.self)
        expectNames(of: numbers.flatMap(\.reachability).map(\.json), API.Reachability.self)
    }

    private func expectNames<Body: APIShape>(of objects: [JSONValue], _: Body.Type) {
        let written = Set(objects.flatMap { $0.members ?? [] }.map(\.name))
        #expect(written == Set(Body.shape.layout.slots.map(\.name)))
    }

    @Test("A field's name works in both spellings, in bodies and in paths")
    func spellings() async throws {
        let api = try await APIFixture()
        let token = api.core.verizonToken
        let allocated = try await api.ask(.post, path + "/allocate", as: token, #"{"locationZip": "10025"}"#)
        #expect(allocated["location_zip"] == "10025")
        let updated = try await api.ask(
            .patch,
            path,
            as: token,
            #"{"businessClass": "business", "routing_number": null}"#
        )
        #expect(updated["business_class"] == "business")
        for name in ["location_zip", "locationZip"] {
            #expect(try await api.ask(.get, path + "/" + name, as: token).text == "10025")
        }
        #expect(try await api.ask(.get, path + "/routing_number", as: token).status == 200)
        let twice = try await api.ask(.patch, path, as: token, #"{"location_zip": "10025", "locationZip": "10001"}"#)
        #expect(twice.code == "field")
        #expect(twice["field"] == "location_zip")
        let fixed = try await api.ask(.patch, path, as: token, #"{"createdAt": "2020-01-01T00:00:00Z"}"#)
        #expect(fixed.code == "field")
        #expect(fixed["field"] == "created_at")
    }
}
