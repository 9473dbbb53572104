import Numbering
import Registry

/// Lets the model run against a registry that doesn't filter a webhook's events. The registry's own method wins.
protocol UnfilteredHooks {}

extension UnfilteredHooks {
    func admits(_ event: NumberEvent, to hook: HookRecord) -> Bool { true }
}

extension Hooks: UnfilteredHooks {}
