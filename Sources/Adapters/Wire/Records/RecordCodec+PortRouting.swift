import Numbering

extension ProtobufWriter {
    mutating func write(_ routing: PortRouting) {
        varint(1, routing.routingNumber?.value ?? 0)
        for entry in routing.reachability { message(2) { $0.write(entry) } }
        optionalString(3, routing.cnam)
        optionalString(4, routing.customer?.description)
    }

    mutating func write(_ column: PortOrderRouting.Column) {
        numbers(1, column.starts)
        packed(2, column.choices)
        for value in column.values { message(3) { $0.write(value) } }
    }
}

extension ProtobufReader {
    mutating func portRouting() throws(WireError) -> PortRouting {
        var reader = try message()
        var routing = PortRouting.none
        while let tag = try reader.tag() {
            switch tag {
            case .varint(1): routing.routingNumber = try reader.telephoneNumber("routing.routing_number")
            case .bytes(2): routing.reachability.append(try reader.reachabilityEntry())
            case .bytes(3): routing.cnam = try reader.string()
            case .bytes(4): routing.customer = try reader.customerID("routing.customer")
            default: try reader.skip(tag)
            }
        }
        return routing
    }

    mutating func portRoutingColumn() throws(WireError) -> PortOrderRouting.Column {
        var reader = try message()
        var (starts, choices, values) = ([TelephoneNumber](), [UInt16](), [PortRouting]())
        while let tag = try reader.tag() {
            switch tag {
            case .bytes(1): starts = try reader.numbers("routing_columns.starts")
            case .bytes(2):
                var packed = try reader.message()
                while packed.position < packed.byteCount {
                    choices.append(try packed.number("routing_columns.choices"))
                }
            case .bytes(3): values.append(try reader.portRouting())
            default: try reader.skip(tag)
            }
        }
        guard let column = PortOrderRouting.Column(starts: starts, choices: choices, values: values) else {
            throw .invalid("routing_columns")
        }
        return column
    }
}
