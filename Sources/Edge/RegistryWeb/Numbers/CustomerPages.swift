import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/customers`: a carrier's customers, each with its numbers and users.
struct CustomerPages: Sendable {
    let customers: Customers
    let numbers: Numbers
    let ports: Ports
    let people: CustomerPeoplePages

    /// The most numbers that are counted for one customer in the list. Downloads count all of them.
    private static let countedNumbers = 1_000
    /// The maximum number of rows on a customer's page. The customer's remaining numbers appear in the full number
    /// list.
    private static let shownNumbers = 25

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/customers", .operation(.manageCustomers)) { request in try await list(request) },
            PageHandler(.post, "/customers", .operation(.manageCustomers), failingOn: list, handle: add),
            PageHandler(.get, "/customers/{id}", .operation(.manageCustomers)) { request in try await show(request) },
            PageHandler(.post, "/customers/{id}", .operation(.manageCustomers), handle: change),
            PageHandler(.post, "/customers/{id}/remove", .operation(.manageCustomers), handle: remove),
            PageHandler(.post, "/customers/{id}/pin", .operation(.manageCustomers)) { request in
                let id = try await Self.id(request, customers)
                return try await request.failing(on: show) {
                    let issued = try await ports.setPIN(ofCustomer: id, nil, request.command())
                    return CustomerPINPage.make(issued, request, back: "/customers/\(id)")
                }
            },
        ] + people.handlers { request, problem in try await show(request, problem: problem) }
    }

    /// The customer ID from the URL path.
    static func id(_ request: PageRequest, _ customers: Customers) async throws -> CustomerID {
        let name = CustomerName(try request.parameter("id"))
        try request.requireKey(toFind: name)
        guard let id = await customers.find(name, caller: try request.person()) else { throw Explanation.notFound }
        return id
    }

    // MARK: - The list

    private func list(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let query = request.query
        let caller = try request.person()
        let read: Table.Reader = { cursor, limit, _ in
            let after = cursor.flatMap { CustomerID($0) }
            guard (cursor == nil) == (after == nil) else { throw Explanation.invalidCursor }
            let page = try await customers.list(containing: query["q"], after: after, limit: limit, caller: caller)
            return (page.items.map(\.record), page.next?.description)
        }
        if Self.table.isDownload(request) { return try await download(request, read) }
        let (records, list) = try await Self.table.page(request, read: read) {
            await customers.count(containing: query["q"], caller: caller)
        } likely: { shown in
            await customers.likely(for: query["q"] ?? "", caller: caller).filter { !shown.map(\.id).contains($0.id) }
        }
        let counts = await customers.numberCounts(of: records.map(\.id), upTo: Self.countedNumbers, caller: caller)
        var display = Self.formDisplay(request, nil)
        display["q"] = query["q"] ?? ""
        display["hasNamesake"] = problem?.code == "namesake"
        display["isFiltered"] = query["q"] != nil
        display["list"] = list
        if let id = query["removed"].flatMap({ CustomerID($0) }), request.may(.eraseData, .init(ocn: id.ocn)),
            let removed = customers.known(id, caller: caller), removed.isRemoved, !removed.isErased
        {
            display["removed"] = ["id": id.description, "name": removed.name] as Display
        }
        display["rows"] = zip(records, counts).map { record, count -> Display in
            [
                "path": "/customers/\(record.id)", "name": record.name, "reference": record.reference ?? "",
                "contact": record.contact?.name ?? "", "numbers": "/numbers?customer=\(record.id)",
                "count": (count.isExact ? "" : "More than ") + CountWords.counted(count.count, "number"),
                "updated": request.site.timeDisplay(record.updatedAt),
            ]
        }
        return request.page("customers", title: "Customers", display, problem: problem)
    }

    private typealias Table = SortedList<CustomerRecord>

    private static let table = Table(
        path: "/customers",
        noun: "customer",
        natural: "name",
        columns: [
            .init(key: "name", title: "Customer") { $0.name },
            .init(key: "reference", title: "Account number") { $0.reference ?? "" },
            .init(key: "contact", title: "Contact") { $0.contact?.name ?? "" },
            .init(key: "email", title: "") { $0.contact?.mail ?? "" },
            .init(key: "phone", title: "") { $0.contact?.telephone?.description ?? "" },
            .init(key: "id", title: "") { $0.id.description },
            .init(key: "updated", title: "Updated") { $0.updatedAt.description },
            .init(title: "Numbers", style: "right"),
        ]
    )

    private func download(_ request: PageRequest, _ read: @escaping Table.Reader) async throws -> Response {
        let caller = try request.person()
        // Report a refusal as a page, before the download starts.
        _ = try await read(nil, 1, false)
        return Self.table.file(request, adding: ["numbers"]).response(from: String?.none) { cursor in
            let (records, next) = try await read(cursor, Table.sortLimit, false)
            let counts = await customers.numberCounts(of: records.map(\.id), upTo: .max, caller: caller)
            return (zip(records, counts).map { Self.table.cells($0) + ["\($1.count)"] }, next.map { .some($0) })
        }
    }

    // MARK: - One customer

    private func show(_ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let id = try await Self.id(request, customers)
        let caller = try request.person()
        let entry = try await customers.show(id, caller: caller)
        var query = HoldingsQuery(limit: Self.shownNumbers)
        query.customer = .id(id)
        let held = try await numbers.list(query, caller: caller)
        var display = Self.formDisplay(request, entry.record)
        display["path"] = "/customers/\(id)"
        display["id"] = id.description
        display["title"] = entry.record.name
        (display["version"], display["customerID"]) = ("\(entry.version)", "\(entry.record.id)")
        display["updated"] = request.site.timeDisplay(entry.record.updatedAt)
        display["rows"] = held.items.map { request.site.rowDisplay($0, now: held.asOf, caller: caller) }
        display["hasNumbers"] = !held.items.isEmpty
        display["hasMore"] = held.next != nil
        display["total"] = try await numbers.count(query, caller: caller).words("number")
        display["numbers"] = "/numbers?customer=\(id)"
        if request.may(.listPorts, .init(ocn: id.ocn)) {
            var rows = PortQueueDisplay(request, of: id.ocn)
            let ports: [PortEntry] = try await request.site.portQueue.ports(
                of: id,
                limit: Self.shownNumbers,
                caller: caller
            )
            if !ports.isEmpty {
                display["ports"] =
                    ["rows": rows.rows(ports), "zoneNote": PortQueueDisplay.zoneNote(request.site)] as Display
            }
        }
        display["people"] = people.displays(of: id, request)
        // The invitation form also has an email field, so do not refill it with values submitted from the customer
        // form.
        if request.form.raw("reference") != nil { display["typed"] = Display() }
        return request.page("customer", title: entry.record.name, display, problem: problem)
    }

    /// The fields of the form that edits a customer or, without a record, adds one.
    private static func formDisplay(_ request: PageRequest, _ record: CustomerRecord?) -> Display {
        var request = request
        // The invitation form on the same page has fields of the same names, for a user.
        if request.form.raw("reference") == nil { request.form = FormValues() }
        // A customer that can't be read goes by its ID, and needs a name.
        let name = SealedPlaceholder.occurs(in: record?.name ?? "") ? nil : record?.name
        let fields = [
            ("name", name), ("reference", record?.reference), ("contact", record?.contact?.name),
            ("mail", record?.contact?.mail), ("telephone", record?.contact?.telephone?.description),
        ]
        let edit = EditForm(request, fields.map { ($0, $1 ?? "") })
        var display: Display = ["edit": edit.display]
        for (name, _) in fields { display[name] = record == nil ? request.form[name] ?? "" : edit[name] }
        return display
    }

    // MARK: - Changing

    private func add(_ request: PageRequest) async throws -> Response {
        if !request.form.flag("namesake") { try await refuseNamesake(request) }
        let entry = try await customers.add(try Self.draft(request), request.command())
        return request.redirect("/customers/\(entry.record.id)", notice: "The customer was added.")
    }

    /// Two customers can have the same name, but a second one is more often a mistake.
    private func refuseNamesake(_ request: PageRequest) async throws {
        let words = PickerText.words(request.form["name"] ?? "")
        guard let start = words.first else { return }
        let caller = try request.person()
        let similar =
            await customers.named(startingWith: request.form["name"] ?? "", caller: caller)
            + customers.named(startingWith: String(start), caller: caller)
        guard let other = similar.first(where: { PickerText.words($0.name) == words }) else { return }
        throw Explanation(
            .conflict,
            "namesake",
            "You already have a customer with this name.",
            detail: other.choice + ".",
            advice: "Nothing was changed. To add another one, select “Add a second customer with this name”."
        )
    }

    private func change(_ request: PageRequest) async throws -> Response {
        let id = try await Self.id(request, customers)
        return try await request.failing(on: show) {
            _ = try await customers.change(id, try Self.draft(request), request.command())
            return request.redirect("/customers/\(id)", notice: "Your changes were saved.")
        }
    }

    private func remove(_ request: PageRequest) async throws -> Response {
        let id = try await Self.id(request, customers)
        return try await request.failing(on: show) {
            let entry = try await customers.remove(id, request.command())
            return request.redirect("/customers?removed=\(id)", notice: "\(entry.record.name) was removed.")
        }
    }

    /// Reads the fields that the user edited. An emptied field clears the stored value.
    private static func draft(_ request: PageRequest) throws -> CustomerDraft {
        let form = request.form
        var draft = CustomerDraft()
        if form.isEdited("name") { draft.name = form["name"] ?? "" }
        if form.isEdited("reference") { draft.reference = .some(form["reference"]) }
        guard ["contact", "mail", "telephone"].contains(where: form.isEdited) else { return draft }
        guard let name = form["contact"] else {
            guard form["mail"] == nil, form["telephone"] == nil else {
                throw Explanation.field("contact", "must be a person's name if you enter an email or phone")
            }
            draft.contact = .some(nil)
            return draft
        }
        var contact = OCNRecord.Contact(name: name, mail: form["mail"] ?? "")
        if let text = form["telephone"] {
            do {
                contact.telephone = try request.site.configuration.api.number(text)
            } catch {
                throw Explanation.field("telephone", "must be a telephone number")
            }
        }
        draft.contact = contact
        return draft
    }
}
