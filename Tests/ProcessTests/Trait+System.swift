import Foundation
import Testing

extension Trait where Self == ConditionTrait {
    /// For system tests, which are too heavy for the unoptimized program that `swift test` builds.
    static var needsProgram: Self {
        .enabled(
            if: ProcessInfo.processInfo.environment["E164_BINARY"] != nil,
            "It needs the optimized program in E164_BINARY: run scripts/test --system"
        )
    }

    static var needsFaults: Self {
        .enabled(
            if: TestCluster.faultLibrary != nil,
            "It needs the fault library in E164_FAULTS: run scripts/test --system"
        )
    }
}
