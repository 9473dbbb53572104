import Numbering

extension API {
    public struct PINRequest: RequestBody {
        @nonexhaustive(warn)
        public enum Mode: String, CaseIterable, Sendable {
            case generate, set
        }

        public static let shape = Shape(Self())
        public let mode = Member("mode", .choice(Mode.self), default: .generate)
        public let pin = Member("pin", optional: .pin, "The PIN of your choice, in set mode.")
    }

    public struct PIN: ResponseBody {
        public static let shape = Shape(Self())
        public let pin = Member("pin", nullable: .text, "Returned only once.")
        public let kind = Member("kind", .openChoice(PortingPIN.Kind.self))
        public let expiresAt = Member("expires_at", .time)
        public let warning = Member("warning", nullable: .text)
        public let coolingHours = Member("coolingHours", .count, "The hold period of a port with this PIN.")
    }

    public struct PINStatus: ResponseBody {
        public static let shape = Shape(Self())
        public let isSet = Member("isSet", .boolean)
        public let kind = Member("kind", nullableChoice: PortingPIN.Kind.self)
        public let setAt = Member("set_at", nullable: .time)
        public let expiresAt = Member("expires_at", nullable: .time)
        public let failedAttempts = Member("failedAttempts", .count)
        public let lockedUntil = Member("lockedUntil", nullable: .time)
        public let mayChoose = Member("mayChoose", .boolean)
    }
}
