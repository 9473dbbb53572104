import Numbering

extension ProtobufWriter {
    mutating func write(_ succession: BlockSuccession) {
        ocn(1, succession.route.holder)
        varint(2, succession.route.routingNumber?.value ?? 0)
        for successor in succession.successors {
            message(3) {
                $0.varint(1, successor.block.numbers.lowerBound.value)
                $0.varint(2, successor.block.numbers.upperBound.value)
                $0.varint(3, successor.version)
            }
        }
    }
}

extension ProtobufReader {
    mutating func succession() throws(WireError) -> BlockSuccession {
        var reader = try message()
        var (holder, lrn, successors): (OCN?, TelephoneNumber?, [BlockSuccession.Successor]) = (nil, nil, [])
        while let tag = try reader.tag() {
            switch tag {
            case .fixed32(1): holder = try reader.ocn("succession.holder")
            case .varint(2): lrn = try reader.telephoneNumber("succession.routing_number")
            case .bytes(3): successors.append(try reader.successor())
            default: try reader.skip(tag)
            }
        }
        return BlockSuccession(route: BlockRoute(holder: holder, routingNumber: lrn), successors: successors)
    }

    private mutating func successor() throws(WireError) -> BlockSuccession.Successor {
        var reader = try message()
        var (first, last, version): (TelephoneNumber?, TelephoneNumber?, UInt64) = (nil, nil, 0)
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): first = try reader.telephoneNumber("successors.first")
            case .varint(2): last = try reader.telephoneNumber("successors.last")
            case .varint(3): version = try reader.varint()
            default: try reader.skip(tag)
            }
        }
        guard let first, let last, let block = BlockPrefix(from: first, through: last) else {
            throw .invalid("successors")
        }
        return BlockSuccession.Successor(block, version: version)
    }
}
