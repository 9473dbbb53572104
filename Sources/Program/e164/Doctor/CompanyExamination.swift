import RegistryClient
import RegistryContract
import Server

/// Names the companies that can't warn their carriers, and the credentials that will end once every node is upgraded.
enum CompanyExamination {
    static func findings(_ client: RegistryClient) async -> [Finding] {
        // Only a company's own system administrators are told, and a key may lack the scope to ask.
        let companies: [Model<API.Company>] = (try? await client.v1.companies.list().items) ?? []
        let silent: [Finding] = companies.filter {
            companies.count > 1 && $0.warnsCarriers == false && !$0.carriers.isEmpty
        }.map {
            .wrong(
                "notices",
                "no node of \($0.name) can send email, so its carriers hear of ports only if another company's node tells them",
                "Set 'messages.smtp' or 'messages.mandrill' in the node.yaml of \($0.name)'s nodes."
            )
        }
        return silent
            + companies.flatMap { $0.endingCredentials ?? [] }.map { name in
                .wrong(
                    "credential",
                    "\(name) ends once every node is upgraded, because another company may have it",
                    "Replace it with one that your own administrators make."
                )
            }
    }
}
