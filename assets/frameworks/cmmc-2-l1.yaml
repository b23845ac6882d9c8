# CMMC 2.0 Level 1: the 15 requirements of 32 CFR 170. Identifiers and family names come from the sources named below.
# All other texts are original.
#
# The id of a question is the number of its counterpart in NIST SP 800-171 revision 2. Requirement (ix) has three.
muster_pack: 1
id: cmmc-2-l1
version: "2"
title: {en: "CMMC 2.0 Level 1"}
purpose:
  en: "For suppliers of the US Department of Defense that handle federal contract information (FCI): information created or received under a government contract and not meant for the public. The assessment has one question for each of the 15 basic safeguarding requirements of FAR 52.204-21. All requirements must be met; there is no score, no partial credit and no plan of action. Allow one to two hours. The result prepares the yearly self-assessment, which a senior official affirms."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Questions, guidance and advice are original. Requirements: FAR 52.204-21 (b)(1)(i) to (xv), cited in the guidance of each question, as adopted by 32 CFR 170.14(c)(2). Identifiers, and their counterparts in NIST SP 800-171 revision 2: 32 CFR 170.15(c)(1). Rules: 32 CFR 170.15, 170.21(a)(1) and 170.24(c)(1)."
languages: [en]

headline:
  text:
    en: "{met} of {applicable} CMMC Level 1 requirements are met"

scales:
  requirement:
    na: allow
    range: ["0", "1"]
    options:
      - {id: not-met, label: {en: "Not met"}, value: "0", met: false, credit: "0"}
      - {id: met, label: {en: "Met"}, value: "1", met: true, credit: "1"}

# The lowest answer counts until the group agrees on a result. A gap that one person reports is never averaged away.
respondents:
  combine: min
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "1"

measures:
  - id: family-met
    title: {en: "Percent met"}
    at: dimension
    of: items
    op: share
    count: met
    weight: none
    blank: worst
    na: exclude
    times: "100"
  - id: practices-met
    title: {en: "Requirements met"}
    at: root
    of: items
    op: count
    count: met
    weight: none
    blank: worst
    na: exclude

ladders:
  - id: status
    title: {en: "Status"}
    at: root
    mode: cumulative
    na: exclude
    rungs:
      - id: not-met
        name: {en: "Not met"}
        text: {en: "At least one requirement isn't met. Level 1 doesn't allow a plan of action, so every requirement must be met before the result is affirmed."}
      - id: met
        name: {en: "Level 1 met"}
        text: {en: "Every requirement is met or not applicable. A senior official affirms the result in the Supplier Performance Risk System (SPRS) every year."}
        require:
          - all_met: {}
  - id: family
    title: {en: "Family"}
    at: dimension
    mode: cumulative
    na: exclude
    empty: pass
    rungs:
      - id: open
        name: {en: "Open"}
        text: {en: "At least one requirement in this family isn't met."}
      - id: met
        name: {en: "Met"}
        text: {en: "Every requirement in this family is met or not applicable."}
        require:
          - all_met: {}

# The same requirements in Level 2, where they protect controlled unclassified information (CUI).
mappings:
  - {node: "3.1.1", framework: cmmc-2-l2, other: "3.1.1", relation: equal}
  - {node: "3.1.2", framework: cmmc-2-l2, other: "3.1.2", relation: equal}
  - {node: "3.1.20", framework: cmmc-2-l2, other: "3.1.20", relation: equal}
  - {node: "3.1.22", framework: cmmc-2-l2, other: "3.1.22", relation: equal}
  - {node: "3.5.1", framework: cmmc-2-l2, other: "3.5.1", relation: equal}
  - {node: "3.5.2", framework: cmmc-2-l2, other: "3.5.2", relation: equal}
  - {node: "3.8.3", framework: cmmc-2-l2, other: "3.8.3", relation: equal}
  - {node: "3.10.1", framework: cmmc-2-l2, other: "3.10.1", relation: equal}
  - {node: b.1.ix, framework: cmmc-2-l2, other: "3.10.3", relation: superset}
  - {node: b.1.ix, framework: cmmc-2-l2, other: "3.10.4", relation: superset}
  - {node: b.1.ix, framework: cmmc-2-l2, other: "3.10.5", relation: superset}
  - {node: "3.13.1", framework: cmmc-2-l2, other: "3.13.1", relation: equal}
  - {node: "3.13.5", framework: cmmc-2-l2, other: "3.13.5", relation: equal}
  - {node: "3.14.1", framework: cmmc-2-l2, other: "3.14.1", relation: equal}
  - {node: "3.14.2", framework: cmmc-2-l2, other: "3.14.2", relation: equal}
  - {node: "3.14.4", framework: cmmc-2-l2, other: "3.14.4", relation: equal}
  - {node: "3.14.5", framework: cmmc-2-l2, other: "3.14.5", relation: equal}
  # Edition 1 has three questions for this requirement.
  - {node: b.1.ix, framework: cmmc-2-l1, other: "3.10.3", relation: superset}
  - {node: b.1.ix, framework: cmmc-2-l1, other: "3.10.4", relation: superset}
  - {node: b.1.ix, framework: cmmc-2-l1, other: "3.10.5", relation: superset}

nodes:
  - id: AC
    kind: dimension
    ref: AC
    text: {en: "Access Control"}
    guidance: {en: "Who can get into the systems that contain information from US government contracts, and what they may do there."}
    children:
      - id: "3.1.1"
        kind: question
        ref: AC.L1-b.1.i
        assessable: true
        essential: true
        scale: requirement
        na_needs: reason
        tags: [b.1.i]
        title: {en: "Approved users and devices"}
        text: {en: "Can only approved people, applications and devices use the systems that contain information from US government contracts?"}
        guidance: {en: "Compare the user accounts and devices that can sign in with the approved list. Look for accounts of former employees and for some that no one can explain. Source: FAR 52.204-21 (b)(1)(i)."}
        anchors: &requirement
          not-met: {en: "No, only in part, or we can't prove it."}
          met: {en: "Yes, wherever this applies, and we can prove it today."}
        recommendation:
          not-met: {en: "List all people, applications and devices that may use these systems, and block all others. Name a person who approves new ones."}
      - id: "3.1.2"
        kind: question
        ref: AC.L1-b.1.ii
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.ii]
        title: {en: "Job-based permissions"}
        text: {en: "In systems with information from US government contracts, can employees do only what their job requires?"}
        guidance: {en: "Ask a person from sales and one from the workshop to open something that only the other needs. Ask who has administrator rights, and why. Source: FAR 52.204-21 (b)(1)(ii)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Give people access rights according to their job, remove administrator rights that no one can explain, and review all rights twice a year."}
      - id: "3.1.20"
        kind: question
        ref: AC.L1-b.1.iii
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.iii]
        title: {en: "Approval of outside systems"}
        text: {en: "Are private devices, online services and partners' networks allowed for contract work only after a check?"}
        guidance: {en: "Examples are private phones, private email and online storage. Ask which of them are permitted for work on US government contracts, and what blocks all others. Source: FAR 52.204-21 (b)(1)(iii)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List the private devices, online services and partners' networks in use, approve trustworthy ones in writing, and block or forbid the rest."}
      - id: "3.1.22"
        kind: question
        ref: AC.L1-b.1.iv
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.iv]
        title: {en: "Checks before publication"}
        text: {en: "Before something is published, does someone check that it contains no information from US government contracts?"}
        guidance: {en: "Ask who may publish on the website and on social media, and who looks at it first. Search both for contract names and drawings. Source: FAR 52.204-21 (b)(1)(iv)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide who may publish, have a second person check the content first, and remove contract information that is already public."}
  - id: IA
    kind: dimension
    ref: IA
    text: {en: "Identification and Authentication"}
    guidance: {en: "People, applications and devices prove who they are before they get in."}
    children:
      - id: "3.5.1"
        kind: question
        ref: IA.L1-b.1.v
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.v]
        title: {en: "Individual accounts"}
        text: {en: "Does each person, application and device have a user account of its own?"}
        guidance: {en: "If several people share an account such as “office” or “workshop”, no one can tell later who did what. Look for such accounts, and for devices that no one is responsible for. Source: FAR 52.204-21 (b)(1)(v)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Replace shared accounts with personal ones. Give every device and application an account of its own, with a responsible person."}
      - id: "3.5.2"
        kind: question
        ref: IA.L1-b.1.vi
        assessable: true
        essential: true
        scale: requirement
        na_needs: reason
        tags: [b.1.vi]
        title: {en: "Mandatory sign-in"}
        text: {en: "Must everyone sign in, for example with a password, before they can use your systems?"}
        guidance: {en: "This also applies to software and devices that connect on their own. Look for folders that are open to all, unchanged default passwords, and devices that only need to be plugged in. Source: FAR 52.204-21 (b)(1)(vi)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Require a sign-in for every system, and change all default passwords."}
  - id: MP
    kind: dimension
    ref: MP
    text: {en: "Media Protection"}
    guidance: {en: "Paper and devices are erased or destroyed before they are thrown away or passed on."}
    children:
      - id: "3.8.3"
        kind: question
        ref: MP.L1-b.1.vii
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.vii]
        title: {en: "Data destruction before disposal"}
        text: {en: "Is information from US government contracts destroyed before paper and devices are thrown away or passed on?"}
        guidance: {en: "Ask what happened to the last computer, phone, copier and box of paper, and look for a record. Source: FAR 52.204-21 (b)(1)(vii)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Provide a locked bin for paper and a locked place for old devices, decide how each is destroyed, and keep a record."}
  - id: PE
    kind: dimension
    ref: PE
    text: {en: "Physical Protection"}
    guidance: {en: "Unauthorised people can't get to computers and other equipment."}
    children:
      - id: "3.10.1"
        kind: question
        ref: PE.L1-b.1.viii
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.viii]
        title: {en: "Restricted entry to equipment rooms"}
        text: {en: "Can only approved people enter the rooms with your computers and other equipment?"}
        guidance: {en: "Try to enter as an outsider would. Compare the list of approved people with the keys and badges that have been handed out. Source: FAR 52.204-21 (b)(1)(viii)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List who may enter which room, lock rooms that need protection, and collect keys that are no longer needed."}
      - id: b.1.ix
        kind: question
        ref: PE.L1-b.1.ix
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.ix]
        title: {en: "Visitors, entry logs and keys"}
        text: {en: "Do you escort and supervise visitors, record who enters the rooms with your equipment, and keep track of every key, badge and door code?"}
        guidance: {en: "All three parts must be met. Ask who was with the last three visitors, including technicians and cleaners. Ask who entered yesterday; a complete list on paper is enough. Compare the keys and badges with their list, and ask when the door code was last changed. Source: FAR 52.204-21 (b)(1)(ix)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have every visitor sign in and stay with their host, record who enters protected rooms, and list who has which key, badge and door code."}
  - id: SC
    kind: dimension
    ref: SC
    text: {en: "System and Communications Protection"}
    guidance: {en: "Your network is protected against attacks from the internet."}
    children:
      - id: "3.13.1"
        kind: question
        ref: SC.L1-b.1.x
        assessable: true
        essential: true
        scale: requirement
        na_needs: reason
        tags: [b.1.x]
        title: {en: "Network perimeter protection"}
        text: {en: "Is your network protected against attacks from the internet?"}
        guidance: {en: "Every internet connection needs a firewall, a device that watches and filters what passes. Ask who looks after it, and what it blocks and records. Important parts inside the network need the same protection. Source: FAR 52.204-21 (b)(1)(x)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Install a firewall at every internet connection, permit only what is needed, and have its records read regularly."}
      - id: "3.13.5"
        kind: question
        ref: SC.L1-b.1.xi
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.xi]
        title: {en: "Isolation of public-facing systems"}
        text: {en: "Are systems that the public can reach, such as your website, separated from your internal network?"}
        guidance: {en: "If they aren't, an attacker who hacks the website is in your network. Ask where the website, the mail server and the guest Wi-Fi run. If another company runs them all, check that nothing inside can be reached from the internet. Source: FAR 52.204-21 (b)(1)(xi)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Move systems that the public can reach to a separate part of the network or to a provider. Make sure that no other system can be reached from the internet."}
  - id: SI
    kind: dimension
    ref: SI
    text: {en: "System and Information Integrity"}
    guidance: {en: "Security flaws are fixed quickly, and computers are protected against viruses."}
    children:
      - id: "3.14.1"
        kind: question
        ref: SI.L1-b.1.xii
        assessable: true
        essential: true
        scale: requirement
        na_needs: reason
        tags: [b.1.xii]
        title: {en: "Timely security patching"}
        text: {en: "Are security flaws in computers and software fixed by a set deadline?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Usually, an update from the manufacturer corrects it. Look for missing updates on several computers and network devices, and note how old they are. Ask who set the deadline. Source: FAR 52.204-21 (b)(1)(xii)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set deadlines, shorter ones for serious flaws, switch on automatic updates, and go through overdue ones every week."}
      - id: "3.14.2"
        kind: question
        ref: SI.L1-b.1.xiii
        assessable: true
        essential: true
        scale: requirement
        na_needs: reason
        tags: [b.1.xiii]
        title: {en: "Malware protection"}
        text: {en: "Are all computers and your email protected against viruses?"}
        guidance: {en: "Compare the list of protected devices with the list of all devices. Ask whether websites and downloads are checked as well. Source: FAR 52.204-21 (b)(1)(xiii)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Install virus protection on every device and for your email, and check every week whether any device lacks it."}
      - id: "3.14.4"
        kind: question
        ref: SI.L1-b.1.xiv
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.xiv]
        title: {en: "Malware protection updates"}
        text: {en: "Is the virus protection always up to date?"}
        guidance: {en: "Pick the computer that is used least, and look at the date of its last update. Source: FAR 52.204-21 (b)(1)(xiv)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Switch on automatic updates, and have an alarm raised for devices that fall behind."}
      - id: "3.14.5"
        kind: question
        ref: SI.L1-b.1.xv
        assessable: true
        scale: requirement
        na_needs: reason
        tags: [b.1.xv]
        title: {en: "Regular and real-time virus scans"}
        text: {en: "Are computers regularly scanned for viruses, and are new files checked immediately?"}
        guidance: {en: "New files must be checked when they are downloaded, opened or started. Ask IT to show you both settings. A harmless test file shows whether it works. Source: FAR 52.204-21 (b)(1)(xv)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have every new file checked at once, and all files once a week."}
