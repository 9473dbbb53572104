import Numbering

extension API {
    /// A company that shares the cluster.
    public struct Company: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text)
        public let carriers = Member(
            "carriers", .list(.ocn), "The carriers whose accounts and API keys are the company's.")
        public let nodes = Member("nodes", .list(.count))
        public let administrators = Member(
            "administrators", optional: .list(.text),
            "The accounts and API keys that can act for the company. Only system administrators see them."
        )
        public let isSealed = Member(
            "isSealed", optional: .boolean, "Whether new private data is sealed under the company's key.")
        public let privateData = Member(
            "privateData", optional: .text, "The same in words, with anything that the company must do.")
        package let warnsCarriers: Member<Bool?> = Member(
            "warnsCarriers", optional: .boolean,
            "Whether one of the company's own nodes can email its carriers about ports.")
        package let endingCredentials: Member<[String]?> = Member(
            "endingCredentials", optional: .list(.text),
            "Your company's credentials that another may have. They end once every node is upgraded from 0.6.0.")
    }

    public struct CompanyDraft: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text, "1 to 40 letters, digits and hyphens.")
        public let carriers = Member("carriers", optional: .list(.ocn))
    }

    public struct CompanyChange: RequestBody {
        public static let shape = Shape(Self())
        public let carriers = Member("carriers", .list(.ocn), "All of the company's carriers.")
    }

    public struct AdmissionDraft: RequestBody {
        public static let shape = Shape(Self())
        public let request = Member("request", .text, "The file that `e164 cluster join` wrote.")
        public let fingerprint = Member(
            "fingerprint", .text, "The request's fingerprint, as the joining company told it.")
        public let replacing = Member(
            "replacing", optional: .nodeID, "A node to remove when the new one becomes a voter."
        )
    }

    /// What a new node needs to know to start.
    public struct Admission: ResponseBody {
        public static let shape = Shape(Self())
        public let cluster = Member("cluster", .text, "The cluster's ID.")
        public let membership = Membership()
        public let restoredTo = Member(
            "restoredTo", optional: .time, "If a restore created the cluster, the time of that backup.")
        public let restoredFrom = Member(
            "restoredFrom", optional: .list(.text),
            "After a restore, the IDs of the shared clusters that the data comes from.")
        public let companyKeys = Member(
            "companyKeys", optional: .list(.text), "The names of the keys that the node needs in its `company.key`.")
    }
}
