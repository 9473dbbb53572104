/// The first bytes of each kind of index row, with the layout of the rest of the row.
///
/// No prefix may be the start of another, or a scan for one kind would return rows of both. The compiler rejects equal
/// prefixes, and `IndexPrefixTests` rejects the others. A `NotePrefix` counts too.
/// Any change to the rows needs a new `RegistryIndex.version`. A downgrade hands them to the previous release, which reads
/// `A`, `eB` and `eK` as its own. Without `eB`, it derives its `A` rows again.
///
/// A `time` is 15 digits of milliseconds since 1970. In a list that is sorted newest first, it is subtracted from
/// 999,999,999,999,999. The `id` of a port order, reversal or merger is in base 32.
package enum IndexPrefix: String, CaseIterable, Sendable {
    // MARK: Numbers

    /// `OCN digits "." state type`: a number and the carrier responsible for it, including while it ages.
    case holding = "h"
    /// `OCN state digits`: a carrier's number in a state other than assigned.
    case holdingByState = "s"
    /// `state digits`: any carrier's number in a state other than assigned.
    case numberByState = "r"
    /// `OCN digits`: a number and a carrier that once was responsible for it. The row is never removed.
    case pastHolding = "p"
    /// `OCN word "." digits`: a number by a word of its caller name, location or tags, uppercased. See `WordIndex` for
    /// the word `*`.
    case numberByWord = "w"
    /// `OCN reference "\n" digits`: a number by its carrier's own ID.
    case numberByReference = "i"
    /// `OCN code digits`: a number by its carrier's customer, whose ID has the code.
    case numberByCustomer = "f"
    /// `OCN code digits`: the same for every version of the number, until an erasure removes its customer.
    case customerHistory = "F"
    /// `hash digits`: a number with a shared PIN, by the last part of the PIN's hash.
    case numberByPIN = "ep"
    /// `hash digits`: a number by its subscriber's verified email address.
    case numberByContact = "es"
    /// `time digits`: a reserved or aging number that becomes available at that time.
    case expiration = "el"
    /// `time fingerprint digits`: a number's current certificate, by expiration time.
    case certificate = "x"
    /// `time fingerprint digits`: a certificate from an earlier version, whichever node wrote the next one.
    case pastCertificate = "y"

    // MARK: Blocks

    /// `OCN block`: a block and its holder, as in `b91041212555-1`.
    case blockByHolder = "b"
    /// `center "\n" block`: a block by its rate center.
    case blockByRateCenter = "ec"
    /// `block`: a block whose holder is changing.
    case changingBlock = "c"
    /// `time id`: a block request, newest first.
    case blockRequest = "ea"
    /// `OCN time id`: a carrier's block request, newest first.
    case blockRequestByCarrier = "ew"
    /// `time id`: an open block request, oldest first.
    case openBlockRequest = "eo"

    // MARK: Customers

    /// `OCN name "\n" reference "\n" code`: a customer by name, with name and reference uppercased.
    case customerByName = "en"
    /// `OCN reference "\n" code`: a customer by its carrier's own reference, as entered.
    case customerByReference = "er"
    /// `time id`: a customer that its carrier has removed.
    case removedCustomer = "eX"
    /// `OCN time id`: a removed customer that is not erased, newest first. A second row has `----` as its OCN.
    case erasableCustomer = "eY"

    // MARK: Ports

    /// `phase OCN time digits`: a number's port, by its gaining carrier.
    case portIn = "g"
    /// `phase OCN time digits`: a number's port, by its losing carrier.
    case portOut = "l"
    /// `time digits`: a number whose port has its next timed transition at that time.
    case timedPort = "t"
    /// `OCN time digits`: a failed port that its gaining carrier has not dismissed, newest failure first.
    case failedPort = "ez"
    /// `side phase OCN time id`: a port order, by its gaining (`g`) or losing (`l`) carrier.
    case portOrder = "o"
    /// `time id`: a port order that nodes must process at that time.
    case duePortOrder = "q"
    /// `OCN time id`: a failed port order that its gaining carrier has not dismissed, newest failure first.
    case failedPortOrder = "eZ"
    /// `id id`: a port order, by the order that it corrects.
    case correction = "ek"
    /// `customer " " subject`: a pending port (`digits`) or a port order (`id`) with routing, by each customer that
    /// the routing names.
    case routedPort = "eR"
    /// `digits`: a number with the lock `legal_hold`.
    case legalHold = "eH"
    /// `digits`: a number that is held by the registry's update lock alone.
    case updateLock = "eU"
    /// `digits`: a number with an earlier version that had one of those locks. The row is never removed.
    case pastHold = "eh"

    // MARK: Port reversals

    /// `time id`: a reversal, newest first.
    case reversal = "Va"
    /// `OCN time id`: a reversal by either carrier, newest first.
    case reversalByCarrier = "Vc"
    /// `subject " " time id`: a reversal by the number or port order that it was requested for, newest first.
    case reversalBySubject = "Vs"
    /// `OCN time id`: an unanswered request by either carrier, earliest deadline first.
    case openReversal = "Vw"
    /// `id`: an approved reversal whose numbers are being returned.
    case approvedReversal = "Vr"

    // MARK: Notices

    /// `time digits "." version`: a version of a number that requires notifications.
    case numberNotice = "m"
    /// `time id "." version`: a version of a port order that requires notifications.
    case orderNotice = "em"
    /// `time version id`: a version of a reversal that requires notifications.
    case reversalNotice = "Vn"

    // MARK: Jobs, mergers, erasures and forks

    /// `owner start key`: a job, newest first. The owner's hash and the inverted start time have 16 hex digits each.
    case job = "ej"
    /// `key`: a job that is not done.
    case unfinishedJob = "j"
    /// `time id`: a merger, newest first.
    case merger = "Ma"
    /// `id`: a merger that is running, or whose fence is not complete.
    case unfinishedMerger = "Mr"
    /// `key " " version`: a record with a pending erasure, and the version that ordered it.
    case erasure = "z"
    /// `label "@" name 0 key`: a record by an email address that any of its versions has. See `forEachAddressRow`.
    case address = "u"

    // MARK: The log

    /// See `LogRow`: a change, or a whole job.
    case logEntry = "L"
    /// See `JobRecords`: a record that a job changed.
    case jobRecord = "J"
}

extension IndexPrefix {
    /// The prefixes by their first byte, because a scan identifies every row that it reads.
    private static let byFirstByte: [[IndexPrefix]] = (UInt8.min...UInt8.max).map { byte in
        allCases.filter { $0.rawValue.utf8.first == byte }
    }

    /// Identifies the kind of a row.
    package init?(of row: [UInt8]) {
        guard let first = row.first,
            let prefix = Self.byFirstByte[Int(first)].first(where: { row.starts(with: $0.rawValue.utf8) })
        else { return nil }
        self = prefix
    }

    /// The kinds that the previous release doesn't know, and so would never erase.
    package static let added: Set<IndexPrefix?> = [.address, .customerHistory, .logEntry, .jobRecord]

    package var bytes: [UInt8] { Array(rawValue.utf8) }

    /// Returns the prefix followed by `text`.
    func row(_ text: String) -> [UInt8] { bytes + text.utf8 }
}
