import CCurl

/// Sends one email with libcurl.
enum SMTPTransfer {
    // libcurl must be initialized once per process.
    private static let isReady = curl_global_init(Int(CURL_GLOBAL_DEFAULT)) == CURLE_OK

    /// Sends the message. The call blocks for no longer than the configured timeouts, and returns within a few seconds
    /// of a stop request.
    static func send(
        _ mail: String,
        to recipient: String,
        by configuration: SMTPConfiguration,
        stop: StopRequest
    ) -> Delivery {
        var conversation = SMTPConversation(
            mail,
            timeout: .seconds(configuration.timeout),
            decisionTimeout: .seconds(configuration.decisionTimeout),
            stop: stop
        )
        return withUnsafeMutablePointer(to: &conversation) { conversation in
            guard isReady, let handle = curl_easy_init() else { return .failed("libcurl could not be initialized") }
            defer { curl_easy_cleanup(handle) }
            let recipients: UnsafeMutablePointer<curl_slist>? = curl_slist_append(nil, "<\(recipient)>")
            defer { curl_slist_free_all(recipients) }
            guard recipients != nil else { return .failed("out of memory while preparing the email") }
            set(handle, configuration)
            _ = e164_curl_set_pointer(handle, CURLOPT_MAIL_RCPT, recipients)
            _ = e164_curl_set_pointer(handle, CURLOPT_READDATA, conversation)
            _ = e164_curl_set_reader(handle, SMTPConversation.read)
            _ = e164_curl_set_pointer(handle, CURLOPT_HEADERDATA, conversation)
            _ = e164_curl_set_listener(handle, SMTPConversation.listen)
            _ = e164_curl_set_pointer(handle, CURLOPT_XFERINFODATA, conversation)
            _ = e164_curl_set_watch(handle, SMTPConversation.watch)
            let (result, step): (CURLcode, String) = withUnsafeTemporaryAllocation(
                of: UInt8.self,
                capacity: Int(CURL_ERROR_SIZE)
            ) { error in
                error.initialize(repeating: 0)
                _ = e164_curl_set_pointer(handle, CURLOPT_ERRORBUFFER, error.baseAddress)
                defer { _ = e164_curl_set_pointer(handle, CURLOPT_ERRORBUFFER, nil) }
                // Only libcurl's message says which command failed, as in "RCPT failed: 550".
                return (curl_easy_perform(handle), String(decoding: error.prefix(4), as: UTF8.self))
            }
            var code = 0
            _ = e164_curl_response_code(handle, &code)
            return delivery(result, SMTPReply(code: code, line: conversation.pointee.refusal), to: step)
        }
    }

    private static func set(_ handle: UnsafeMutableRawPointer, _ configuration: SMTPConfiguration) {
        func set(_ option: CURLoption, _ value: Int) { _ = e164_curl_set_long(handle, option, value) }
        func set(_ option: CURLoption, _ value: String) { _ = e164_curl_set_text(handle, option, value) }
        set(CURLOPT_URL, configuration.url)
        set(CURLOPT_PROTOCOLS_STR, "smtp,smtps")
        set(CURLOPT_UPLOAD, 1)
        set(CURLOPT_NOSIGNAL, 1)
        set(CURLOPT_TIMEOUT, configuration.timeout + configuration.decisionTimeout)
        set(CURLOPT_SERVER_RESPONSE_TIMEOUT, max(configuration.timeout, configuration.decisionTimeout))
        set(CURLOPT_CONNECTTIMEOUT, min(30, configuration.timeout))
        // Enables the progress callback, which enforces deadlines and stop requests.
        set(CURLOPT_NOPROGRESS, 0)
        // Close the connection as part of this transfer. Otherwise libcurl would close the connection later, when the
        // progress callback can no longer abort a slow close.
        set(CURLOPT_FORBID_REUSE, 1)
        set(CURLOPT_MAIL_FROM, "<\(configuration.sender.address)>")
        // Ignore proxy settings in the environment.
        set(CURLOPT_PROXY, "")
        switch configuration.security {
        case .startTLS: set(CURLOPT_USE_SSL, e164_curl_require_tls())
        case .implicitTLS, .none: break
        }
        set(CURLOPT_SSLVERSION, Int(CURL_SSLVERSION_TLSv1_2))
        if let authorities = configuration.authorities { set(CURLOPT_CAINFO, authorities) }
        if let user = configuration.user { set(CURLOPT_USERNAME, user) }
        if let password = configuration.password { set(CURLOPT_PASSWORD, password) }
    }

    /// Converts libcurl's result code to a delivery outcome. `reply` is the server's last reply, with code 0 if there
    /// was none.
    private static func delivery(_ result: CURLcode, _ reply: SMTPReply, to step: String) -> Delivery {
        switch result {
        case CURLE_OK: return .accepted(reference: nil)
        case CURLE_LOGIN_DENIED: return .failed("the SMTP server rejected the username or password")
        case CURLE_PEER_FAILED_VERIFICATION: return .failed("the SMTP server's certificate is not trusted")
        case CURLE_USE_SSL_FAILED: return .failed("the SMTP server does not support STARTTLS")
        case CURLE_OPERATION_TIMEDOUT where reply.code > 0, CURLE_ABORTED_BY_CALLBACK:
            return .failed("the SMTP server timed out")
        default: break
        }
        if (500...599).contains(reply.code) {
            return step == "RCPT" && reply.isAboutRecipient
                ? .refused("the SMTP server rejected the recipient with \(reply.codes)")
                : .failed("the SMTP server rejected this node, the sender address or the message with \(reply.codes)")
        }
        if reply.code > 0 { return .failed("the SMTP server replied with \(reply.code)") }
        return .failed("the SMTP server can't be reached (\(String(cString: curl_easy_strerror(result))))")
    }
}
