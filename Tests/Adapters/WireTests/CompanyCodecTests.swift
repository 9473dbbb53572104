import Numbering
import Testing
import Wire

@Suite("The records of a shared cluster")
struct CompanyCodecTests {
    @Test("They round-trip and match the proto encoding", arguments: 0..<20 as Range<UInt64>)
    func records(seed: UInt64) throws {
        var maker = Maker(seed: seed)
        let key = maker.apiKeyRecord()
        let (provenance, requests) = (key.provenance, key.requests)
        let companies = [
            MemberCompany(name: "alpha", carriers: [maker.ocn(), maker.ocn()]),
            MemberCompany(name: "beta", carriers: []),
        ]
        let charter = Charter(founder: "gone", companies: companies, provenance: provenance, requests: requests)
        #expect(
            try Charter(decoding: rewrittenByTwin(WireCharter.self, RecordCodec.encode(charter))) == charter
        )

        let author = MembershipAuthor(provenance: provenance, requests: requests)
        let authorBytes = try rewrittenByTwin(WireMembershipAuthor.self, RecordCodec.encode(author))
        #expect(try MembershipAuthor(decoding: authorBytes) == author)

        let preview: [Proposal.Difference] = [.init("role", new: "auditor"), .init("name", old: "", new: nil)]
        var proposal = Proposal(
            id: key.id,
            request: .init(
                action: "addKey",
                arguments: ["name": key.name, "ocn": ""],
                summary: "Add",
                preview: preview
            ),
            author: provenance.actor,
            company: "alpha",
            requestID: provenance.requestID,
            createdAt: key.createdAt,
            provenance: provenance,
            requests: requests
        )
        (proposal.approvals, proposal.rejections) = (["alpha", "gamma"], ["beta"])
        (proposal.state, proposal.failure) = (maker.element(ProposalState.allCases), maker.element([nil, "Refused."]))
        #expect(
            try Proposal(decoding: rewrittenByTwin(WireProposal.self, RecordCodec.encode(proposal))) == proposal
        )

        var node = maker.nodeRecord()
        node.file?.publicKey = "00ff"
        #expect(try RecordCodec.decodeNode(rewrittenByTwin(WireNode.self, RecordCodec.encode(node))) == node)
    }
}
