/// One state of the whole model, stored in 64 bytes as one number for each component of the model.
///
/// The components are interned, so two states are equal exactly when all of their numbers are equal. The slots hold the
/// voters, the operations, the requests in the network, the set of chosen proposals, the newest version returned to a
/// client, and the number of crashes left.
typealias ModelState = SIMD16<UInt32>

/// The position of each part in a `ModelState`.
struct ModelLayout {
    let voters: Int
    let operations: Int

    init(voters: Int, operations: Int) {
        precondition(voters + operations + 4 <= ModelState.scalarCount, "a state has 16 words")
        self.voters = voters
        self.operations = operations
    }

    func operation(_ index: Int) -> Int { voters + index }

    /// The slot that holds the set of requests in the network.
    var wire: Int { voters + operations }
    /// The slot that holds the set of chosen proposals.
    var ledger: Int { voters + operations + 1 }
    /// The slot that holds the newest version returned to a client.
    var answered: Int { voters + operations + 2 }
    var crashesLeft: Int { voters + operations + 3 }
}
