import Numbering
import Testing

@Suite("Carrier certificates and revocation lists")
struct CertificateCommandTests {
    private static let certificate = NumberCertificate(
        pemChain: "chain",
        fingerprint: [1],
        serialNumber: "01",
        notBefore: Fixture.noon,
        notAfter: Fixture.noon.adding(days: 365)
    )

    private func add(_ id: RequestID, after current: CarrierCertificate?) -> Decision<CarrierCertificate> {
        let add = AddCertificate(context: Fixture.context(id), ocn: Fixture.verizon, certificate: Self.certificate)
        return add.decide(current: current, version: current == nil ? 0 : 1)
    }

    @Test("An existing certificate is not added twice, and a removed one cannot be added again")
    func removal() throws {
        guard case .write(let added) = add("a", after: nil), case .repeated(added, _) = add("b", after: added) else {
            Issue.record("it is not added once")
            return
        }
        let remove = RemoveCertificate(context: Fixture.context("c"), ocn: Fixture.verizon)
        guard case .write(let removed) = remove.decide(current: added, version: 1) else {
            Issue.record("it is not removed")
            return
        }
        #expect(removed.removedAt == removed.provenance.time && removed.certificate == added.certificate)
        #expect(add("d", after: removed) == .refuse(.revoked(since: removed.provenance.time)))
    }

    @Test("Later lists have higher numbers; the same time and certificates give the same list in any order")
    func lists() {
        let (day, minute) = (Int64(86_400_000), Int64(60_000))
        let start = Fixture.noon
        let certificates = (0..<4).map { place in
            RevokedCertificate(
                issuer: [UInt8(3 - place / 2)],
                serialNumber: [UInt8(place)],
                since: start.adding(milliseconds: Int64(place) * minute),
                notAfter: start.adding(days: 1),
                reason: .superseded
            )
        }
        var last: UInt64 = 0
        let times: [(Int64, [Int])] = [
            (2 * minute + 5_000, [0, 1]), (10 * minute, [2, 3, 0, 1]), (2 * day + 2 * minute, []),
        ]
        for (time, places) in times {
            let update = RevocationList.update(at: start.adding(milliseconds: time))
            let list = RevocationList(of: certificates, thisUpdate: update)
            #expect(list == RevocationList(of: certificates.reversed(), thisUpdate: update))
            #expect(list.entries.map { Int($0.serialNumber[0]) } == places)
            #expect(list.number > last && list.nextUpdate > list.replacedAt)
            last = list.number
        }
        // A certificate for a range ends once for each of its numbers, but is listed once.
        var again = certificates[0]
        again.since = again.since.adding(milliseconds: minute)
        let list = RevocationList(of: [again, certificates[0]], thisUpdate: start.adding(milliseconds: 5 * minute))
        #expect(list.entries == [certificates[0]])
    }
}
