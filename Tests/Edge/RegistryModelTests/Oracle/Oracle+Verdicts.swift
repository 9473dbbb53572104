import Numbering

/// Which requests silence must not approve.
extension Oracle {
    /// A node that works at least this often is awake before a port's deadline, and again before its second one.
    static let longestNap = 6 * Time.hour

    func learnAccounts(_ exchange: Exchange) {
        let request = exchange.request
        if request.route == "POST /v1/customers", let id = exchange.reply["id"] {
            customerAccounts[id] = request["reference"]
        } else if request.route == "PATCH /v1/customers/{id}", let account = request["reference"] {
            customerAccounts[exchange.subject] = account
        } else if request.route == "POST /v1/customers/{id}/erase" {
            customerAccounts[exchange.subject] = nil
        } else if let account = request["accountNumber"] {
            for (number, model) in numbers where exchange.changed(number) || model.port?.order == exchange.subject {
                numbers[number]?.port?.accounts.insert(String(account.drop { $0 == "0" }))
            }
        }
    }

    func learnSleep(until time: Timestamp) {
        guard time > now.adding(milliseconds: Self.longestNap) else { return }
        for number in numbers.keys { numbers[number]?.port?.missedVerdict = true }
    }

    func isAgainstVerdict(_ port: PortModel, of facts: NumberFacts) -> Bool {
        guard !port.missedVerdict, let account = facts.customer.flatMap({ customerAccounts[$0] }) else { return false }
        return port.accounts.isDisjoint(with: [account] + facts.fields.compactMap(\.self))
    }
}
