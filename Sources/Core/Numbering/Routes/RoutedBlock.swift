/// What a route takes from a block, whether that comes from the store or from a table in memory.
package protocol RoutedBlock {
    var prefix: BlockPrefix { get }
    var route: BlockRoute { get }
    var keptLRNs: [KeptLRN] { get }
}

extension BlockRecord: RoutedBlock {
    package var route: BlockRoute { BlockRoute(self) }
}
