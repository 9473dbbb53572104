import Commands
import RegistryClient
import RegistryContract

extension RegistryClient {
    /// Has every member verify its files, prints the results, and returns the reports of those that are damaged.
    func checkFiles() async -> [Model<API.FileCheck>] {
        let views = await clusterViews()
        let former = FormerNodes(views)
        let addresses = views.filter { (try? $0.answer.get()) != nil && !former.contains($0.node) }.map(\.node)
        let reports = await asking(addresses) { await $0.finishedFileChecks() } ?? []
        var damaged: [Model<API.FileCheck>] = []
        var intact: [String] = []
        for member in FormerNodes.members(in: views) {
            let report = reports.first { $0.node == member.id }
            if let report, let damage = report.damage {
                Terminal.complain("the store of node \(member.id) is damaged: \(damage)")
                damaged.append(report)
            } else if report?.state == .done {
                intact.append("\(member.id)")
            } else if member.api == nil, let company = member.company {
                Terminal.say("The files of node \(member.id) were not checked, because \(company) runs it.")
            } else {
                let reason = report?.problem ?? "it didn't respond, or refused the request"
                Terminal.say("The files of node \(member.id) were not checked: \(reason).")
            }
        }
        if !intact.isEmpty { Terminal.say("Nodes with intact files: \(intact.joined(separator: ", ")).") }
        return damaged
    }

    private func finishedFileChecks() async -> [Model<API.FileCheck>] {
        var bar = ProgressBar(noun: "files")
        defer { bar.end() }
        var reports = await v1.cluster.startFileCheck.answers().compactMap { try? $0.answer.get() }
        var heard = reports.map { _ in ContinuousClock.now }
        // A lost poll must neither end the wait nor forget damage that the node has reported.
        while zip(reports, heard).contains(where: { $0.state == .running && $1.duration(to: .now) < .seconds(15) }),
            (try? await Task.sleep(for: .milliseconds(100))) != nil
        {
            for case (_, .success(let report)) in await v1.cluster.fileCheck.answers() {
                guard let place = reports.firstIndex(where: { $0.node == report.node }) else { continue }
                (reports[place], heard[place]) = (report, .now)
            }
            let (checked, files) = (reports.reduce(0) { $0 + $1.checked }, reports.reduce(0) { $0 + $1.files })
            bar.show(count: checked, fraction: Double(checked) / Double(max(1, files)))
        }
        return reports
    }
}
