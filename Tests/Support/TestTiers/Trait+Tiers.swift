import Foundation
import Testing

/// The manifest must list a test's target in the tier that its trait names.
extension Trait where Self == ConditionTrait {
    /// For a test that needs the optimized program in `E164_BINARY`, or tools that the system tier installs.
    package static var system: Self {
        .enabled(if: ProcessInfo.processInfo.environment["E164_BINARY"] != nil, "Run scripts/test --system")
    }

    /// For a long search that has no brief form.
    package static var deep: Self { .enabled(if: Budget.isDeep, "Run scripts/test --deep") }
}
