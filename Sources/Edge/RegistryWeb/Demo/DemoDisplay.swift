import HTTPTypes
import Hummingbird
import Numbering
import Registry
import RegistryHTTP
import Replication

/// The words of the demo's bar, checklist and login buttons.
struct DemoDisplay {
    let story: DemoStory
    let request: PageRequest

    private var losing: String { story.demo.cast?.losing.label ?? "one carrier" }
    private var gaining: String { story.demo.cast?.gaining.label ?? "another carrier" }
    private var number: String { story.record.map { request.site.configuration.national($0.number) } ?? "the number" }
    private var pin: String { story.plan?.pinWord ?? "PIN" }
    private var path: String { request.http.uri.path.percentDecoded ?? "" }
    private var isOnExperiment: Bool { path.hasPrefix("/experiment") }

    // MARK: - Personas

    static func persona(_ persona: DemoConfiguration.Persona) -> Display {
        ["name": persona.name, "label": persona.label, "summary": summary(of: persona.role)]
    }

    /// The checklist's own roles are always in sight, and the others are in a menu.
    private func personas(inMenu: Bool) -> [Display] {
        story.demo.personas.filter { [.customer, .ocnManager, .auditor].contains($0.role) == inMenu }.map { persona in
            var display = Self.persona(persona)
            display["isCurrent"] = request.isLoggedIn(as: story.login(of: persona))
            return display
        }
    }

    private static func summary(of role: Role) -> String {
        switch role {
        case .subscriber: "Has one number and its porting PIN."
        case .customer: "A business with many numbers."
        case .carrier: "Manages the carrier's numbers and ports."
        case .ocnManager: "Also manages the carrier's users."
        case .systemAdministrator: "Runs the registry and its nodes."
        case .auditor: "Reads everything and changes nothing."
        }
    }

    // MARK: - The checklist

    var checklist: Display {
        let steps = DemoStory.Step.allCases.map { step -> Display in
            let obstacle = story.obstacle(to: step)
            let isDone = story.isDone(step)
            // The last two steps don't depend on the others.
            let isOpen = obstacle == nil && (step == story.next || [.node, .race].contains(step))
            return [
                "step": step.rawValue, "position": position(of: step), "title": title(of: step),
                "text": obstacle ?? summary(of: step), "isDone": isDone, "isNext": step == story.next,
                "action": isOpen || step == .route && isDone ? action(of: step) : "",
            ]
        }
        let changedPlan = story.plan.flatMap { !$0.has(.builtIn) && $0.hasOpenPool ? $0.title : nil }
        return ["steps": steps, "canStartOver": story.record != nil, "changedPlan": changedPlan ?? ""]
    }

    private func position(of step: DemoStory.Step) -> String {
        "\((DemoStory.Step.allCases.firstIndex(of: step) ?? 0) + 1)"
    }

    private func title(of step: DemoStory.Step) -> String {
        switch step {
        case .number: "Get a number"
        case .pin: "Get a \(pin)"
        case .port: "Port it to \(gaining)"
        case .route: "See the route change"
        case .node: "Stop a node"
        case .race: "Race two carriers"
        }
    }

    private func summary(of step: DemoStory.Step) -> String {
        switch step {
        case .number: story.record == nil ? "Sign up as a subscriber of \(losing)." : "Your number is \(number)."
        case .pin: "The \(pin) proves that the number is yours."
        case .port: "Hand over the \(pin). \(losing) doesn't have to approve."
        case .route: "Calls follow the number at once."
        case .node: "There is no central server, so the others carry on."
        case .race: "Both ask for the same number, and exactly one gets it."
        }
    }

    /// The label of the button that leads to a step's page.
    private func action(of step: DemoStory.Step) -> String {
        switch step {
        case .number: "Pick a number"
        case .pin: "Open your number"
        case .port: "Continue as \(story.persona(for: step)?.label ?? gaining)"
        case .route: "Show the route"
        case .node, .race: "Open the experiment"
        }
    }

    // MARK: - The bar

    var bar: Display {
        var display: Display = [
            "personas": personas(inMenu: false), "others": personas(inMenu: true),
            "page": request.http.method == .get ? request.ownAddress : "/", "token": request.formToken,
            // A number's page is worth comparing between roles. Most other pages belong to one role.
            "next": path.wholeMatch(of: /\/numbers\/\+[0-9]+/) == nil ? "" : path,
        ]
        // The first page has the whole checklist.
        if path != "/", !story.progress.isClosed, let guide { display["guide"] = guide }
        return display
    }

    private var guide: Display? {
        guard request.records.status.isQuorumReachable else {
            return [
                "title": "No majority", "step": DemoStory.Step.node.rawValue,
                "text": "This node can't make changes until it reaches most nodes again. Reconnect or restart them.",
                "action": isOnExperiment ? "" : action(of: .node),
            ]
        }
        guard let step = story.next else { return ending }
        let isLoggedIn = story.persona(for: step).map { request.isLoggedIn(as: story.login(of: $0)) } ?? true
        let isThere = isLoggedIn && path == story.address(of: step).prefix { $0 != "?" }
        // Nobody can hurry a port that waits for its due date.
        let isWaiting = step == .port && story.pendingPort.map { $0.state != .requested } == true
        return [
            "title": "Step \(position(of: step)) of \(DemoStory.Step.allCases.count): \(title(of: step))",
            "step": step.rawValue, "text": isThere ? instruction(for: step) : invitation(to: step),
            "action": isThere || isWaiting ? "" : action(of: step), "canStartOver": step == .port,
        ]
    }

    /// What the bar says on the way to a step's page.
    private func invitation(to step: DemoStory.Step) -> String {
        switch step {
        case .port where story.pendingPort != nil: instruction(for: step)
        case .port: "Hand the \(pin) to \(gaining)."
        case .route: "\(number) has a new carrier. Where do its calls go now?"
        case .number, .pin, .node, .race: summary(of: step)
        }
    }

    /// What the bar says on a step's page.
    private func instruction(for step: DemoStory.Step) -> String {
        switch step {
        case .number: "Pick any of the numbers below."
        case .pin: "You are the subscriber of \(number). Select Generate \(pin), under Porting."
        case .port where story.pendingPort?.state == .requested:
            "This port has no \(pin), so it waits for \(losing) to approve it."
        case .port where story.pendingPort != nil:
            "This port has to wait for its due date. To see one complete at once, start over."
        case .port: "You now work for \(gaining). Port the number with the subscriber's \(pin)."
        case .route: summary(of: step)
        case .node: "Disconnect node n\(story.nodes.last { $0 != request.records.node } ?? 0) from the others."
        case .race:
            "Select Start race." + (story.stopped.isEmpty ? "" : " A majority of the nodes is enough to decide.")
        }
    }

    /// Returns `nil` once there is nothing left to say.
    private var ending: Display? {
        guard story.demo.cast != nil else {
            return ["title": "No sample data", "text": "To port a number, start a new demo with --fresh."]
        }
        guard isOnExperiment || !story.stopped.isEmpty else { return nil }
        // Peers need a few seconds to notice that a node has left or returned, so these two pages don't ask them.
        let (isRace, isRecovery) = (path == "/experiment/race", isOnExperiment && request.query["number"] != nil)
        let text =
            if isRace {
                "The result is below. Reconnect any disconnected node, and watch it learn who won."
            } else if !isRecovery, let node = story.stopped.first {
                "Reconnect node n\(node) and it catches up by itself."
            } else { "Switch roles above to explore the sample data." }
        return [
            "title": "Checklist complete", "text": text, "step": DemoStory.Step.node.rawValue,
            "action": isOnExperiment ? "" : action(of: .node), "canStartOver": true,
        ]
    }
}
