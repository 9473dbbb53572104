import FileImport
import RegistryClient

extension RegistryClient {
    /// The CA's certificate is an input of every command.
    func refuse(replacingCAWith output: String?, option: String) throws {
        guard let output, let ca = configuration.authorityFile, PrivateFile.would(output, replace: ca) else { return }
        throw UsageProblem("\(option) would replace \(output), which is the CA's certificate. Choose another name.")
    }
}
