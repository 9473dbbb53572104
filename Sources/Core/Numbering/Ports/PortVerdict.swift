/// How a requested number compares with the losing carrier's own record.
@nonexhaustive(warn)
public enum PortMatch: String, CaseIterable, Sendable {
    case match
    /// The request fits one customer, and this number has another.
    case otherCustomer = "other-customer"
    case wrongAccount = "wrong-account"
    /// Only a hint, because names have many spellings and no carrier may require one (47 CFR 52.36).
    case wrongName = "wrong-name"
    /// The request and the record have no detail in common.
    case unchecked

    package var isMismatch: Bool { self == .otherCustomer || self == .wrongAccount }
}

/// Compares a port request with the losing carrier's customers. It is never stored and has no effect until that carrier
/// answers or its time is over, so the gaining carrier can't use it to guess account numbers.
package struct PortVerdict: Sendable {
    package typealias Line = (number: TelephoneNumber, customer: CustomerRecord?, reference: String?)

    package struct Group: Sendable {
        package let result: PortMatch
        package let customer: CustomerRecord?
        package fileprivate(set) var numbers: [TelephoneNumber]
    }

    /// Matching groups first, and larger ones before smaller ones.
    package let groups: [Group]
    /// The numbers that silence doesn't approve, in ascending order: the mismatched ones, and those of an account that the
    /// request doesn't name.
    package private(set) var unproven: [TelephoneNumber] = []
    /// Whether a customer whose account number fits has quite another name.
    private var hasOtherName: Bool = false

    /// `lines` are all requested numbers in ascending order. Those in `answered` only help to find the customer.
    package init(_ details: PortDetails, lines: [Line], answered: Set<TelephoneNumber> = []) {
        // A line with any value that this node can't read is left unchecked.
        let details = details.readable
        let lines = lines.map { line -> Line in
            line.customer?.name.isSealed == true || line.reference?.isSealed == true ? (line.number, nil, nil) : line
        }
        let (account, name) = (details.accountNumber.map(Self.account), details.name.flatMap(Self.name))
        let fits = { (reference: String?) in account != nil && reference.map(Self.account) == account }
        let customers = Dictionary(lines.compactMap(\.customer).map { ($0.id, $0) }) { first, _ in first }
        let named = customers.filter { name != nil && Self.name($0.value.name) == name }
        var meant = customers.filter { $0.value.reference != nil && $0.value.reference == details.accountNumber }
        if meant.isEmpty { meant = customers.filter { fits($0.value.reference) } }
        // A mistyped account number can be a neighbor's.
        if !named.isEmpty, !meant.keys.contains(where: named.keys.contains) { meant = named }
        // A migration keeps account numbers on the numbers themselves.
        let isAccountOnLines = lines.contains { fits($0.reference) }
        let strangers = customers.filter {
            name != nil && named[$0.key] == nil && !Self.areAlike(details.name ?? "", $0.value.name)
        }
        let isStranger = { (customer: CustomerRecord?) in customer.flatMap { strangers[$0.id] } != nil }
        let results = customers.mapValues { customer -> PortMatch in
            if !meant.isEmpty, meant[customer.id] == nil { return .otherCustomer }
            if account != nil, customer.reference != nil, !fits(customer.reference) { return .wrongAccount }
            if isStranger(customer), !fits(customer.reference) { return .wrongName }
            // If several customers fit, only the losing carrier can tell which one is meant.
            return meant.count == 1 ? .match : meant.isEmpty && name != nil ? .wrongName : .unchecked
        }
        var (groups, places) = ([Group](), [CustomerID?: [PortMatch: Int]]())
        for line in lines where !answered.contains(line.number) {
            var result = line.customer.flatMap { results[$0.id] } ?? .unchecked
            if isAccountOnLines, result != .otherCustomer, line.reference != nil, !fits(line.customer?.reference) {
                result = fits(line.reference) ? .match : .wrongAccount
            }
            if result.isMismatch
                || line.customer?.reference != nil && !fits(line.customer?.reference) && !fits(line.reference)
            {
                unproven.append(line.number)
            }
            if result == .match, isStranger(line.customer) { hasOtherName = true }
            if let place = places[line.customer?.id]?[result] {
                groups[place].numbers.append(line.number)
            } else {
                places[line.customer?.id, default: [:]][result] = groups.count
                groups.append(Group(result: result, customer: line.customer, numbers: [line.number]))
            }
        }
        self.groups = groups.sorted {
            ($0.result == .match ? 1 : 0, $0.numbers.count) > ($1.result == .match ? 1 : 0, $1.numbers.count)
        }
    }

    /// The worst result.
    package var result: PortMatch {
        groups.map(\.result).first(where: \.isMismatch)
            ?? [.wrongName, .unchecked].first(where: groups.map(\.result).contains) ?? .match
    }

    package func numbers(where test: (PortMatch) -> Bool) -> [TelephoneNumber] {
        groups.filter { test($0.result) }.flatMap(\.numbers).sorted()
    }

    package var summary: String {
        let count: Int = unproven.count
        let notes: [String?] = [
            hasOtherName ? "The name differs, which is no reason to reject the port." : nil,
            count == 0
                ? nil
                : "Without an answer, \(count == 1 ? "1 number is" : "\(count) numbers are") not ported, for lack of the right account number.",
        ]
        return (results + notes.compactMap(\.self)).joined(separator: " ")
    }

    /// One sentence for each result.
    private var results: [String] {
        PortMatch.allCases.compactMap { result -> String? in
            let found = groups.filter { $0.result == result }
            let (count, names) = (found.reduce(0) { $0 + $1.numbers.count }, found.compactMap(\.customer?.name))
            guard count > 0 else { return nil }
            let subject = count == 1 ? "1 number" : "\(count) numbers"
            let (belong, match) = count == 1 ? ("belongs", "matches") : ("belong", "match")
            let owner = names.count == 1 ? names[0] : "\(names.count) customers"
            let isOwned = names.count == found.count
            return switch result {
            case .match:
                isOwned ? "\(subject) \(belong) to \(owner) and \(match)." : "\(subject) \(match) the account number."
            case .otherCustomer:
                "\(subject) \(belong) to \(names.count == 1 ? "another customer" : "\(names.count) other customers")."
            case .wrongAccount where !isOwned: "\(subject) \(belong) to another account."
            case .wrongAccount: "\(subject) \(belong) to \(owner), and the account number differs."
            case .wrongName: "\(subject) \(belong) to \(owner), and the name differs."
            case .unchecked where isOwned: "\(subject) \(belong) to \(owner), which the request doesn't identify."
            case .unchecked: "\(subject) can't be compared with a customer's record."
            }
        }
    }

    /// Bills print an account number with other separators and leading zeros than billing systems keep.
    static func account(_ text: String) -> String {
        let key = String(text.listKey.drop { $0 == "0" })
        return key.isEmpty ? text : key
    }

    private static func name(_ text: String) -> String? { words(text).isEmpty ? nil : words(text).joined() }

    private static func words(_ name: String) -> [String] {
        let forms: Set<String> = ["", "the", "and", "inc", "llc", "ltd", "limited", "corp", "co", "plc", "gmbh"]
        return name.split(separator: " ").map { unaccented($0).listKey }.filter { !forms.contains($0) }
    }

    /// Clerks and billing systems leave accents out. Letters of other scripts stay.
    private static func unaccented(_ word: Substring) -> String {
        word.map { letter in
            let plain = PlainText.nearest(to: letter.unicodeScalars)
            return plain.isEmpty ? String(letter) : plain
        }.joined()
    }

    /// Whether one name has all words of the other. That is enough next to the right account number.
    static func areAlike(_ one: String, _ other: String) -> Bool {
        let (own, others) = (Set(words(one)), Set(words(other)))
        return !own.isDisjoint(with: others) && (own.isSubset(of: others) || others.isSubset(of: own))
    }
}
