/// The routing of a port order: one for the whole order, and numbers' own values that override it field by field.
///
/// It must fit into the order's record, so each field is a column that stores only where its value changes. That works
/// because no number ever joins an order. The result for a number that was never in the order is meaningless.
package struct PortOrderRouting: Hashable, Sendable {
    /// The numbers' own values of one field.
    package struct Column: Hashable, Sendable {
        /// The first number of each run of numbers with the same value, in ascending order.
        package let starts: [TelephoneNumber]
        /// For each run, the position of its value in `values` counted from 1, or 0 if the run has no value.
        package let choices: [UInt16]
        /// The distinct values, each with only the column's field.
        package fileprivate(set) var values: [PortRouting]

        /// Returns `nil` unless every run has a choice, and every choice a value.
        package init?(starts: [TelephoneNumber], choices: [UInt16], values: [PortRouting]) {
            guard !starts.isEmpty, starts.count == choices.count, choices.allSatisfy({ $0 <= values.count }) else {
                return nil
            }
            self.starts = starts
            self.choices = choices
            self.values = values
        }

        /// Returns `nil` if no number has a value. `rows` has one entry for each of `numbers`.
        fileprivate init?(_ numbers: [TelephoneNumber], _ rows: [PortRouting]) {
            var (starts, choices, values) = ([TelephoneNumber](), [UInt16](), [PortRouting]())
            var known: [PortRouting: UInt16] = [.none: 0]
            var last = PortRouting.none
            for (number, value) in zip(numbers, rows) where value != last {
                if known[value] == nil {
                    values.append(value)
                    known[value] = UInt16(values.count)
                }
                starts.append(number)
                choices.append(known[value] ?? 0)
                last = value
            }
            self.init(starts: starts, choices: choices, values: values)
        }

        fileprivate func value(of number: TelephoneNumber) -> PortRouting {
            let runs = starts.sortedCount(through: number)
            return runs == 0 || choices[runs - 1] == 0 ? .none : values[Int(choices[runs - 1]) - 1]
        }
    }

    /// The routing of the whole order.
    package var common: PortRouting
    package private(set) var columns: [Column]

    package static let none = PortOrderRouting()

    package init(common: PortRouting = .none, columns: [Column] = []) {
        self.common = common
        self.columns = columns
    }

    /// `numbers` are all of the order's numbers in ascending order, and `own` returns a number's own values.
    package init(common: PortRouting, numbers: [TelephoneNumber], own: (TelephoneNumber) -> PortRouting) {
        let rows = numbers.map { own($0).replacingInURIs(Self.digits(of: $0), with: Self.digitsMark) }
        let fields: [(PortRouting) -> PortRouting] = [
            { PortRouting(routingNumber: $0.routingNumber) }, { PortRouting(reachability: $0.reachability) },
            { PortRouting(cnam: $0.cnam) }, { PortRouting(customer: $0.customer) },
        ]
        self.init(common: common, columns: fields.compactMap { Column(numbers, rows.map($0)) })
    }

    /// Returns the routing that one of the order's numbers gets.
    package func routing(of number: TelephoneNumber) -> PortRouting { own(of: number).completed(from: common) }

    /// Returns the values that were given for one of the order's numbers alone.
    package func own(of number: TelephoneNumber) -> PortRouting {
        guard !columns.isEmpty else { return .none }
        return columns.reduce(PortRouting.none) { $0.completed(from: $1.value(of: number)) }
            .replacingInURIs(Self.digitsMark, with: Self.digits(of: number))
    }

    /// Every customer that is named, even if only for numbers that have left the order.
    package var customers: Set<CustomerID> { Set(([common] + columns.flatMap(\.values)).compactMap(\.customer)) }

    /// Changes every stored value, and drops the columns that are left without any.
    package mutating func updateValues(_ change: (inout PortRouting) -> Void) {
        change(&common)
        for column in columns.indices {
            for value in columns[column].values.indices { change(&columns[column].values[value]) }
        }
        columns.removeAll { $0.values.allSatisfy { $0 == .none } }
    }

    /// In a column, this stands for the number's digits, so that addresses such as `sip:+12125550123@sbc.example.net`
    /// are stored once. A URI can't contain the character.
    private static let digitsMark = Array("|".utf8)

    /// The last ten digits are part of both the national and the international form.
    private static func digits(of number: TelephoneNumber) -> [UInt8] { Array(number.digits.utf8.suffix(10)) }
}

extension PortOrderRouting {
    /// Edits to an order's routing.
    package struct Changes: Hashable, Sendable {
        /// The edits to the routing of the whole order.
        package var common: PortRouting.Changes
        /// The edits to numbers' own values. A number whose field is cleared gets the order's value again.
        package var numbers: [TelephoneNumber: PortRouting.Changes]
        /// Whether all earlier routing is discarded first.
        package var replacesAll: Bool

        package static let none = Changes()

        package init(
            common: PortRouting.Changes = .none,
            numbers: [TelephoneNumber: PortRouting.Changes] = [:],
            replacesAll: Bool = false
        ) {
            self.common = common
            self.numbers = numbers
            self.replacesAll = replacesAll
        }

        package var ignoredFields: [NumberField] {
            PortRouting.Changes.fields.filter { field in numbers.values.contains { $0.ignores(field) } }
        }

        /// The LRNs that the changes set, in ascending order.
        package var routingNumbers: [TelephoneNumber] {
            .sortedOnce(([common] + numbers.values).compactMap(\.routingNumber))
        }

        /// Returns the reason that the caller can't make these changes to an order of the numbers that `contains`.
        func refusal(for caller: Caller, gaining: OCN, contains: (TelephoneNumber) -> Bool) -> Refusal? {
            if let stranger = numbers.keys.filter({ !contains($0) }).min() {
                let rule = "must name only numbers of the port order"
                return .invalid("numberRouting", "\(stranger)", rule)
            }
            return ([common] + numbers.values).lazy.compactMap { $0.refusal(for: caller, gaining: gaining) }.first
        }

        /// `all` are all of the order's numbers, in ascending order.
        package func applied(to former: PortOrderRouting, of all: @autoclosure () -> [TelephoneNumber])
            -> PortOrderRouting
        {
            let former = replacesAll ? .none : former
            let common = common.applied(to: former.common)
            guard !numbers.isEmpty else { return PortOrderRouting(common: common, columns: former.columns) }
            return PortOrderRouting(common: common, numbers: all()) {
                (numbers[$0] ?? .none).applied(to: former.own(of: $0))
            }
        }

        /// Adds the edits to a request's digest. A request without edits has the same digest as in older releases.
        func combine(into digest: inout RequestDigest) {
            common.combine(into: &digest)
            if replacesAll { digest.combine("replace") }
            for number in [TelephoneNumber].sortedOnce(numbers.keys) {
                digest.combine(number.digits)
                numbers[number]?.combine(into: &digest)
            }
        }
    }
}

extension PortRecord {
    /// The numbers that are or were in the order, in ascending order.
    package var allNumbers: [TelephoneNumber] { numbers.merged(with: .sortedOnce(removals.flatMap(\.numbers))) }

    /// Returns the routing that an order of `numbers` starts from if it corrects this one.
    package func routing(forCorrecting numbers: [TelephoneNumber]) -> PortOrderRouting {
        guard !routing.columns.isEmpty else { return routing }
        let known = allNumbers
        return PortOrderRouting(common: routing.common, numbers: numbers) {
            known.isSortedAndContains($0) ? routing.own(of: $0) : .none
        }
    }
}

extension PortRouting {
    fileprivate func replacingInURIs(_ old: @autoclosure () -> [UInt8], with new: @autoclosure () -> [UInt8]) -> Self {
        guard !reachability.isEmpty else { return self }
        let (old, new) = (old(), new())
        var routing = self
        for index in reachability.indices {
            var bytes: [UInt8] = []
            var rest = Array(reachability[index].uri.utf8)[...]
            while let first = rest.first {
                let isMatch = first == old.first && rest.starts(with: old)
                if isMatch { bytes += new } else { bytes.append(first) }
                rest = rest.dropFirst(isMatch ? old.count : 1)
            }
            routing.reachability[index].uri = String(decoding: bytes, as: UTF8.self)
        }
        return routing
    }
}
