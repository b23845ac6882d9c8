# Invite: for whom, the ticket, invitations that stand.

invite-title = Invite people
invite-subtitle = A ticket points to this device. Share it yourself: in person, by email or on a USB drive.
invite-saved = Ticket saved to { $path }
invite-saved-about = Anyone with this file can join
invite-another-place = Choose another location
invite-network-about =
    A ticket works while Muster is open here and the network is on. Members' devices then find each other on this
    network, without a server. With the network off, a ticket still works by file: the invited person sends you a
    request file.
invite-use-network = Use this network
invite-choose-whom = First choose who the ticket is for.
invite-whom = For whom
invite-answers = What they answer
invite-change-later = You can change this later under Assign.
invite-uses = Uses
invite-good-for = Valid for
invite-note-hint-member = The person or device that it is for
invite-note = Note (optional)
invite-being-made = Creating the ticket
invite-make = Make ticket
invite-qr = Ticket as a QR code
invite-too-long = The ticket is too long for a QR code. Use the text or the file.
invite-ticket = Ticket
invite-copy = Copy
invite-copy-name = Copy ticket
invite-save = Save as file
invite-another = Make another
invite-secret = Keep the ticket secret. Leave Muster open with the network on until it has been used.
invite-invitations = Invitations
invite-revoke-of = Revoke: { $whom }
invite-revoke = Revoke

invite-my-device = My other device
invite-my-device-means = Acts as you, with your role
invite-whom-first = First choose who it is for
invite-can-my-device =
    Anyone with this ticket can add a device for { $name } and act as { $name } until { $day }. Only open it on your own
    device.
invite-times =
    { $n ->
        [one] once
       *[other] { $n } times
    }
invite-at-once = No approval is needed.
invite-owner-first = An owner must approve each request.
invite-can = Anyone with this ticket can join as { $role }: { $times }, until { $day }. { $entry }
invite-further-device = Another device of { $name }
invite-revoked = revoked
invite-used = used
invite-expired = expired on { $day }
invite-uses-left =
    { $n ->
        [one] { $n } use left, until { $day }
       *[other] { $n } uses left, until { $day }
    }
invite-invited = { $whom }, by { $by }
invite-anybody = Anyone with this ticket can join.
invite-ticket-revoked = This ticket was revoked; nobody can join with it.
invite-ticket-used-up = This ticket is used up.
invite-ticket-expired = This ticket has expired.
invite-no-address =
    The ticket contains no address for this device, so it works by file only: the invited person sends you a request
    file, and you answer it here.
invite-days =
    { $n ->
        [one] { $n } day
       *[other] { $n } days
    }
invite-can-answer =
    Anyone with this ticket can join as { $role }, to answer { $dimensions }: { $times }, until { $day }. { $entry }
invite-as-observer = an observer
invite-as-respondent = a respondent
invite-as-facilitator = a facilitator
invite-as-owner = an owner
invite-invited-noted = { $whom }, for { $note }, by { $by }
