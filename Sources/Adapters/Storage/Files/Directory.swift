import FoundationEssentials
import Glibc
import SystemPackage

/// Directory operations for a store.
package enum Directory {
    /// Foundation's attributes are far slower, because they include the name of the file's owner.
    package static func size(ofEntry path: String) -> UInt64? {
        var status = stat()
        return lstat(path, &status) == 0 ? UInt64(status.st_size) : nil
    }

    /// The size of all files in a directory and below. Foundation's `subpathsOfDirectory` takes twenty times as long, and
    /// finds nothing if `path` is a symbolic link.
    package static func size(ofTree path: String) -> UInt64? {
        try? names(in: path).reduce(0) { sum, name in
            var status = stat()
            guard lstat(path + "/" + name, &status) == 0 else { return sum }
            return sum
                + (status.st_mode & S_IFMT == S_IFDIR ? size(ofTree: path + "/" + name) ?? 0 : UInt64(status.st_size))
        }
    }

    /// Syncs a directory, so that a file that was created or renamed in it survives a crash (safety rule 25).
    package static func sync(_ path: String) throws(StoreError) {
        let directory = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard directory >= 0 else { throw .system(path, "open the directory") }
        defer { _ = close(directory) }
        guard fsync(directory) == 0 else { throw .system(path, "sync the directory") }
    }

    /// Creates the directory and its parents, accessible only to the owner, and syncs each new entry.
    static func create(_ path: String) throws(StoreError) {
        if exists(path) { return }
        let parent = parent(of: path)
        if parent != path { try create(parent) }
        guard mkdir(path, 0o700) == 0 || errno == EEXIST else {
            throw .system(path, "create the directory")
        }
        try sync(parent)
    }

    static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    /// Returns the name of an arbitrary entry in the directory, or `nil` if the directory is empty. Ignores
    /// `lost+found`.
    static func firstEntry(_ path: String) throws(StoreError) -> String? {
        try names(in: path).first { $0 != "lost+found" }
    }

    /// The total size of a directory's files with this suffix, or 0 if the directory can't be read.
    static func bytes(in path: String, suffix: String) -> UInt64 {
        ((try? names(in: path)) ?? []).reduce(0) { $0 + ($1.hasSuffix(suffix) ? size(of: path + "/" + $1) : 0) }
    }

    /// The size of a file, or 0 if it does not exist.
    static func size(of path: String) -> UInt64 {
        var status = stat()
        return stat(path, &status) == 0 ? UInt64(status.st_size) : 0
    }

    static func names(in path: String) throws(StoreError) -> [String] {
        do { return try FileManager.default.contentsOfDirectory(atPath: path) } catch {
            let cause: POSIXError? = (error as? CocoaError)?.underlying as? POSIXError
            throw .system(path, "list the directory", cause.map { Errno(rawValue: $0.code.rawValue) } ?? error)
        }
    }

    /// Removes a file, or a directory with its contents, if it exists.
    static func remove(_ path: String) throws(StoreError) {
        if unlink(path) == 0 || errno == ENOENT { return }
        guard errno == EISDIR else { throw .system(path, "remove the file") }
        try empty(path)
        guard rmdir(path) == 0 else { throw .system(path, "remove the directory") }
    }

    static func empty(_ path: String) throws(StoreError) {
        for name in try names(in: path) { try remove(path + "/" + name) }
    }

    package static func parent(of path: String) -> String {
        let parent: FilePath = FilePath(path).removingLastComponent()
        return parent.isEmpty ? "." : parent.string
    }
}
