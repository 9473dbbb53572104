import Formats
import Numbering

extension API {
    /// An available number, or a held number with the fields that the caller may see.
    ///
    /// A node writes this shape by hand for speed, in `NumberJSON.swift`. A test checks that the two agree.
    public struct Number: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .number)
        public let state = Member("state", .openChoice(NumberState.self))
        public let stateUntil = Member("state_until", nullable: .time, "When the reservation or aging period ends.")
        public let ocn = Member("ocn", nullable: .ocn)
        public let assignee = Member("assignee", nullable: .text, "The name of the carrier that holds the number.")
        public let cnam = Member("cnam", nullable: .text, "The caller name.")
        public let type = Member("type", nullableChoice: LineType.self)
        public let altSPID = Member("alt_spid", nullable: .ocn)
        public let locks = Member("lock", .list(.text), default: [])
        public let routingNumber = Member("routingNumber", nullable: .number, "The location routing number (LRN).")
        public let locationZIP = Member("location_zip", nullable: .text)
        public let location = Member("location", nullable: .text)
        public let locationUnresolved = Member(
            "location_unresolved", .boolean, default: false, "Whether the postal code matches no known place."
        )
        public let latitude = Member("latitude", nullable: .decimal)
        public let longitude = Member("longitude", nullable: .decimal)
        public let otc = Member("otc", nullable: .text)
        public let rao = Member("rao", nullable: .text)
        public let bsp = Member("bsp", nullable: .text)
        public let collect = Member("collect", nullableChoice: CollectCalls.self)
        public let serviceIndicator = Member("service_indicator", nullable: .text)
        public let reachability = Member("reachability", .list(.object(Reachability.self)), default: [])
        public let gusi = Member("gusi", optional: .text)
        public let businessClass = Member("business_class", nullableChoice: BusinessClass.self)
        public let notes = Member(
            "notes", nullable: .text,
            "In a shared cluster, a note, tag, reference or custom value that this node can't read is `\(SealedPlaceholder.text)`. Sending that back leaves the value as it is."
        )
        public let tags = Member("tags", .list(.text), default: [])
        public let reference = Member("reference", nullable: .text)
        public let customer = Member("customer", nullable: .text)
        public let custom = Member("custom", optional: .customValues, "The custom fields that have a value, by name.")
        public let certificate = Member("certificate", nullable: .object(NumberCertificateDetails.self))
        public let port = Member("port", optional: .object(Port.self))
        public let portedFrom = Member("ported_from", nullable: .ocn)
        public let originalOCN = Member("original_ocn", nullable: .ocn)
        public let id = Member("id", optional: .text.stating("format", "uuid"))
        public let blockHolder = Member("block_holder", nullable: .ocn, "The holder of an available number's block.")
        public let version = Member("version", .version)
        public let createdAt = Member("created_at", optional: .time)
        public let updatedAt = Member("updated_at", optional: .time)
        public let warnings = Member.warnings
    }

    /// An address at which a number can be reached, as published in ENUM.
    public struct Reachability: ResponseBody {
        public static let shape = Shape(Self())
        public let service = Member("service", .text)
        public let uri = Member("uri", .text)
        public let order = Member("order", .count)
        public let preference = Member("preference", .count)
    }

    /// The certificate that proves the right to use a number.
    public struct NumberCertificateDetails: ResponseBody {
        public static let shape = Shape(Self(), named: "NumberCertificate")
        public let pem = Member("pem", .text)
        public let fingerprint = Member("fingerprint", .text)
        public let serial = Member("serial", .text)
        public let notBefore = Member("not_before", .time)
        public let notAfter = Member("not_after", .time)
        public let status = Member("status", .openChoice(NumberCertificate.Status.self))
        public let url = Member("url", optional: .text, "The public URL, used as the x5u of signed calls.")
    }

    public struct NumberQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let consistency = NumberFieldQuery().consistency
        public let asOf = Member.asOfFilter
        public let version = Member(
            "version", optional: .integer(1...Int.max),
            "Return this version of the record. Cannot be combined with asOf or consistency."
        )
    }

    public struct NumberFieldQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let consistency = Member(
            "consistency", optional: .choice(Consistency.self), "Whether to read from a quorum or only this node."
        )
    }
}
