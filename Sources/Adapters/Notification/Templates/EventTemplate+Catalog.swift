import Numbering

extension EventTemplate {
    /// Returns the English templates for an event.
    static func english(_ event: NotificationEvent) -> EventTemplate {
        switch event {
        case .invitation: invitation
        case .addressInUse: addressInUse
        case .passwordReset: passwordReset
        case .passwordChanged: passwordChanged
        case .subscriberPasswordReset: subscriberPasswordReset
        case .wrongPasswords: wrongPasswords
        case .accessCode: accessCode
        case .pinChanged(_, let isSet): isSet ? pinSet : pinCleared
        case .customerPINSet: customerPINSet
        case .customerContactChanged: customerContactChanged
        case .blockRequested: blockRequested
        case .blockRequestAnswered: blockRequestAnswered
        case .contactChanged(_, let isSet): isSet ? contactSet : contactRemoved
        case .port(let kind, let subject): port(kind, isInNumber: subject.isInNumber)
        case .portReversal(let notice, _): portReversal(notice.kind)
        case .wrongPINs: wrongPINs
        case .portLockChanged(_, let isLocked): isLocked ? portLocked : portUnlocked
        case .released: released
        case .certificateEnding: certificateEnding
        case .mergerCompleted: mergerCompleted
        case .mergerStopped: mergerStopped
        case .test: test
        }
    }

    private static let test = EventTemplate(
        subject: "Test message from {service}",
        mail: ["An administrator of {service} sent this message to test email delivery. No action is needed."],
        sms: "{service}: this is a test message. No action is needed.",
        voice: ["This is {service}.", "This is a test call. No action is needed."]
    )

    static let notYou = "If you did not request this, contact your carrier immediately."

    private static let oneOfMany = "If the same request changed more of your numbers, you get no further notice."

    private static let notYourPassword = "If this was not you, contact your carrier or administrator immediately."

    private static let holdAfterContactChange =
        "As a precaution, ports requested with a {pin} in the next few days have a hold period before they take effect."

    private static let invitation = EventTemplate(
        subject: "You are invited to {service}",
        mail: [
            "{inviter} invited you to {service} with the role of {role}.",
            "Use this code to set your password. It works once and expires at {expires}:",
            "{code}",
        ],
        sms: "{service}: your invitation code is {code}. It expires at {expires}.",
        voice: ["This is {service}. Your invitation code is", "{code}"]
    )

    private static let addressInUse = EventTemplate(
        subject: "An invitation to {service} needs another email address",
        mail: [
            "{carrier} tried to invite you to {service}. This email address already has an account, and each account belongs to one carrier.",
            "To accept, give them a different email address, such as an alias. Your existing account is unchanged, and they were not told which carrier it belongs to.",
        ],
        sms: "{service}: {carrier} tried to invite you. To accept, give them another email address.",
        voice: ["This is {service}. {carrier} tried to invite you.", "To accept, give them another email address."]
    )

    private static let passwordReset = EventTemplate(
        subject: "Reset your {service} password",
        mail: [
            "We received a request to reset your password. Use this code, which works once and expires at {expires}:",
            "{code}",
            "If you did not request this, ignore this email. Your password will not change.",
        ],
        sms: "{service}: your password reset code is {code}. It expires at {expires}. Do not share it.",
        voice: ["This is {service}. Your password reset code is", "{code}"]
    )

    private static let passwordChanged = EventTemplate(
        subject: "Your password was changed",
        mail: [
            "Your {service} password was changed, and you were logged out of all sessions.",
            notYourPassword,
        ],
        sms: "{service}: your password was changed. " + notYourPassword,
        voice: ["This is {service}. Your password was changed.", notYourPassword]
    )

    private static let subscriberPasswordReset = EventTemplate(
        subject: "The password for {number} was reset",
        mail: [
            "The subscriber password for {number} was reset with a one-time code, and all its sessions were ended.",
            "For the next few days, a {pin} port of this number has a hold period during which it can be stopped.",
            "If you did not expect this, lock the number against porting at {service} and contact its carrier.",
        ],
        sms: "{service}: the password for {number} was reset. If you did not expect this, contact your carrier.",
        voice: ["This is {service}. The password was reset for the number", "{number}", notYou]
    )

    private static let wrongPasswords = EventTemplate(
        subject: "Failed login attempts on your account",
        mail: [
            "An incorrect password was entered too many times for your {service} account. "
                + "Login is blocked until {until}.",
            "If this was you, try again after that time or reset your password.",
        ],
        sms: "{service}: too many incorrect passwords for your account. Login is blocked until {until}.",
        voice: ["This is {service}.", "An incorrect password was entered too many times for your account."]
    )

    private static let accessCode = EventTemplate(
        subject: "Your access code",
        mail: [
            "Here is your {service} access code. It works once and expires at {expires}:",
            "{code}",
            "Do not share this code. If you did not request it, ignore this email.",
        ],
        sms: "{service}: your access code is {code}. It expires at {expires}. Do not share it.",
        voice: ["This is {service}. Your access code is", "{code}"]
    )

    private static let pinSet = EventTemplate(
        subject: "A porting {pin} was set for {number}",
        mail: [
            "A porting {pin} was set for {number}. Anyone who has the {pin} can port the number to another carrier.",
            notYou,
        ],
        sms: "{service}: a porting {pin} was set for {number}. " + notYou,
        voice: ["This is {service}. A porting {pin} was set for the number", "{number}", notYou]
    )

    private static let pinCleared = EventTemplate(
        subject: "The porting {pin} for {number} was cleared",
        mail: [
            "The porting {pin} for {number} was cleared and can no longer be used to port the number.",
            notYou,
        ],
        sms: "{service}: the porting {pin} for {number} was cleared. " + notYou,
        voice: ["This is {service}. The porting {pin} was cleared for the number", "{number}", notYou]
    )

    private static let customerContactChanged = EventTemplate(
        subject: "The contact address for {customer} was changed",
        mail: [
            "{carrier} changed the contact address for {customer}.",
            "This address is no longer the contact that is warned before its telephone numbers are ported.",
            notYou,
        ],
        sms: "{service}: the contact address for {customer} was changed. " + notYou,
        voice: ["This is {service}. The contact address for {customer} was changed.", notYou]
    )

    private static let customerPINSet = EventTemplate(
        subject: "A porting {pin} was set for {count} of {customer}'s numbers",
        mail: [
            "A single porting {pin} was set for {count} of {customer}'s numbers.",
            "Anyone who has the {pin} can port those numbers to another carrier.",
            notYou,
        ],
        sms: "{service}: a porting {pin} was set for {count} of {customer}'s numbers. " + notYou,
        voice: ["This is {service}. A porting {pin} was set for {count} of {customer}'s numbers.", notYou]
    )

    private static let blockRequested = EventTemplate(
        subject: "{carrier} requested a block in area code {areaCode}",
        mail: [
            "{carrier} requested a block of numbers in area code {areaCode}. Review the request at {service}.",
            "{purpose}",
        ],
        sms: "{service}: {carrier} requested a block in area code {areaCode}.",
        voice: ["This is {service}. {carrier} requested a block of numbers."]
    )

    private static let blockRequestAnswered = EventTemplate(
        subject: "Decision on your block request in area code {areaCode}",
        mail: ["Your request for a block in area code {areaCode} has been reviewed.", "{outcome}"],
        sms: "{service}: your request for a block in area code {areaCode} has been reviewed. {outcome}",
        voice: ["This is {service}. Your request for a block has been reviewed.", "{outcome}"]
    )

    private static let contactSet = EventTemplate(
        subject: "The contact information for {number} was changed",
        mail: ["The contact information for {number} was changed.", holdAfterContactChange, notYou],
        sms: "{service}: the contact information for {number} was changed. " + notYou,
        voice: ["This is {service}. The contact information was changed for the number", "{number}", notYou]
    )

    private static let contactRemoved = EventTemplate(
        subject: "A contact was removed from {number}",
        mail: [
            "A contact email address or phone number was removed from {number}.",
            holdAfterContactChange,
            notYou,
        ],
        sms: "{service}: a contact was removed from {number}. " + notYou,
        voice: ["This is {service}. A contact was removed from the number", "{number}", notYou]
    )

    private static let wrongPINs = EventTemplate(
        subject: "Incorrect porting {pin}s were entered for {number}",
        mail: [
            "Too many attempts were made to port {number} with an incorrect {pin}. {pin} ports are blocked until {until}.",
            "No action is needed. To block all ports, set a port lock on the number's page at {service}.",
        ],
        sms: "{service}: too many incorrect porting {pin}s for {number}. {pin} ports are blocked until {until}.",
        voice: ["This is {service}. Too many incorrect porting {pin}s were entered for the number", "{number}"]
    )

    private static let portLocked = EventTemplate(
        subject: "A port lock was set on {number}",
        mail: [
            "A port lock was set on {number}. It can't be ported to another carrier until the lock is removed.",
            oneOfMany,
            notYou,
        ],
        sms: "{service}: a port lock was set on {number}. " + notYou,
        voice: ["This is {service}. A port lock was set on the number", "{number}", notYou]
    )

    private static let portUnlocked = EventTemplate(
        subject: "The port lock on {number} was removed",
        mail: [
            "The port lock on {number} was removed. The number can now be ported to another carrier.",
            oneOfMany,
            notYou,
        ],
        sms: "{service}: the port lock on {number} was removed. " + notYou,
        voice: ["This is {service}. The port lock was removed from the number", "{number}", notYou]
    )

    private static let certificateEnding = EventTemplate(
        subject: "The call-signing certificate for {carrier} expires soon",
        mail: [
            "The last call-signing certificate for {carrier} expires on {ends}. "
                + "After that, its calls can't be verified.",
            "Get a new certificate from your certificate authority (CA), add it with this command, "
                + "and start signing with it:",
            "e164 ocn certificate add {ocn} FILE",
        ],
        sms: "{service}: the last call-signing certificate for {carrier} expires on {ends}. Add a new one.",
        voice: ["This is {service}.", "Your call-signing certificate expires soon. Please add a new one."]
    )

    private static let released = EventTemplate(
        subject: "{number} was released",
        mail: [
            "{number} was released and is no longer in service.",
            "The number is aging until {until}. Until then, its previous holder can reclaim it.",
            "If you have other numbers, check whether they were released with it.",
            notYou,
        ],
        sms: "{service}: {number} was released and can be reclaimed until {until}. " + notYou,
        voice: ["This is {service}. The following number was released", "{number}", notYou]
    )
}
