# ISO/IEC 27001:2022, Statement of Applicability: the 93 controls of Annex A in four themes. Control numbers and theme
# names come from the standard. Titles, questions and guidance are our own wording; the official wording can be attached
# by import.
muster_pack: 1
id: iso-27001-2022
version: "1"
title: {en: "ISO/IEC 27001:2022, Statement of Applicability"}
purpose:
  en: "Keeps the Statement of Applicability: whether each of the 93 controls in Annex A applies, and how far it is implemented. A control that doesn't apply needs a reason; without one it counts as open. The questions can be answered without a copy of the standard, and owners of the standard can attach its wording by import. Plan one to two minutes per control, about two and a half hours in all, and share the work by theme. The result is the percentage of applicable controls that are implemented. It is not a certificate and doesn't cover clauses 4 to 10 of the standard."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Control numbers, their subjects and the four themes: ISO/IEC 27001:2022, Annex A. The text of the standard is protected by copyright and is not part of this pack. Titles, questions, guidance, advice and thresholds are our own."
languages: [en]

scales:
  implementation:
    na: allow
    range: ["0", "3"]
    options:
      - {id: not-implemented, label: {en: "Not implemented"}, value: "0", met: false, credit: "0"}
      - {id: planned, label: {en: "Planned"}, value: "1", met: false, credit: "0"}
      - {id: partly, label: {en: "Partly implemented"}, value: "2", met: false, credit: "0.5"}
      - {id: implemented, label: {en: "Implemented"}, value: "3", met: true, credit: "1"}

respondents:
  combine: median
  by: person
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

measures:
  # Unanswered controls count as not implemented. Controls that don't apply, with a reason, are excluded. If no control
  # applies, there is no percentage.
  - id: theme-percent
    title: {en: "Percent of the theme implemented"}
    at: theme
    of: items
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude
  - id: theme-progress
    title: {en: "Theme progress in percent (partly implemented counts half)"}
    at: theme
    of: items
    op: share
    count: credit
    times: "100"
    blank: worst
    na: exclude
  - id: percent
    title: {en: "Percent implemented"}
    at: root
    of: items
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude
  - id: progress
    title: {en: "Progress in percent (partly implemented counts half)"}
    at: root
    of: items
    op: share
    count: credit
    times: "100"
    blank: worst
    na: exclude

ladders:
  # The steps and their thresholds are our own; the standard has none.
  - id: statement
    title: {en: "Status of the statement"}
    at: root
    mode: cumulative
    na: exclude
    rungs:
      - id: draft
        name: {en: "Draft"}
        text: {en: "Some controls have not been assessed yet."}
      - id: complete
        name: {en: "Complete"}
        text: {en: "Every control is assessed. It has a status, or a recorded reason why it doesn't apply."}
        require:
          - answered: {share: "1"}
      - id: largely-implemented
        name: {en: "Largely implemented"}
        text: {en: "At least 80 percent of applicable controls are implemented, and at least half in every theme."}
        require:
          - share_met: {min: "0.8"}
          - each: {measure: theme-percent, min: "50"}
      - id: implemented
        name: {en: "Implemented"}
        text: {en: "Every applicable control is implemented."}
        require:
          - all_met: {}
  - id: theme-state
    title: {en: "Status of the theme"}
    at: theme
    mode: cumulative
    na: exclude
    rungs:
      - id: draft
        name: {en: "Draft"}
        text: {en: "Some controls in this theme have not been assessed yet."}
      - id: complete
        name: {en: "Complete"}
        text: {en: "Every control in this theme is assessed."}
        require:
          - answered: {share: "1"}
      - id: nothing-open
        name: {en: "Implemented"}
        text: {en: "Every applicable control in this theme is implemented."}
        require:
          - all_met: {}

cadence:
  - nodes: [A.5.1, A.6.1, A.7.1, A.8.1]
    every_days: 365
    text: {en: "Review the statement theme by theme, and confirm or update each control"}

nodes:
  - id: organizational
    kind: theme
    ref: "5"
    text: {en: "Organizational"}
    guidance: {en: "Controls 5.1 to 5.37: rules, responsibilities, access, suppliers, incidents and legal requirements. Involve the person responsible for information security, purchasing, the legal department and the people who handle incidents."}
    children:
      - id: A.5.1
        kind: control
        ref: "5.1"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security policies: does the organisation have written security rules that employees know?"}
        guidance: {en: "Security here means protecting information and IT. Examples are rules on passwords, private devices and visitors. Ask for three of them. Check who approved them, when they were last reviewed, and whether employees can find them."}
        anchors: &status
          not-implemented: {en: "We don't do this. It may have been discussed, but no one has been asked to do it by a certain date."}
          planned: {en: "An owner and a deadline have been agreed, but nothing is in place yet."}
          partly: {en: "We do part of this, or do it only in some departments, sites or systems. Also choose this if it works but you can't prove it."}
          implemented: {en: "We do this wherever it is needed, and can prove it, for example with a record or a document."}
        recommendation: &next
          not-implemented: {en: "Decide whether your organisation needs this. If it does, agree who does it, by when and with what money. If not, write down the reason."}
          planned: {en: "Start with the department or system at the highest risk, and check progress every month."}
          partly: {en: "List what is missing and complete it step by step. Collect proof of what already works."}
          implemented: {en: "Keep the proof up to date, and have an independent person check it once a year."}
      - id: A.5.2
        kind: control
        ref: "5.2"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security roles: does every security task have a responsible person who knows about it?"}
        guidance: {en: "Examples are approving access to a system, installing updates and reporting a data leak. Ask who does each of them."}
        anchors: *status
        recommendation: *next
      - id: A.5.3
        kind: control
        ref: "5.3"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Separation of duties: are critical steps divided between two people, so that no one can commit and hide a fraud alone?"}
        guidance: {en: "For example, the person who enters a new supplier shouldn't also pay its invoices. Look at payments, access rights and changes to IT systems. In small teams, a second person can check instead."}
        anchors: *status
        recommendation: *next
      - id: A.5.4
        kind: control
        ref: "5.4"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Management commitment: do managers make sure that their staff follow the security rules?"}
        guidance: {en: "Examples are locking the screen and not sharing passwords. Ask two department heads how they explain the rules to new staff, and what they do when a rule is ignored."}
        anchors: *status
        recommendation: *next
      - id: A.5.5
        kind: control
        ref: "5.5"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Links to authorities: is it clear who informs which authority after a cyber attack or a data leak?"}
        guidance: {en: "Many countries require a report within days or hours. Look for a list with phone numbers and deadlines, for example of the data protection authority and the police."}
        anchors: *status
        recommendation: *next
      - id: A.5.6
        kind: control
        ref: "5.6"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Professional security networks: do the people responsible for security exchange experience with colleagues in other organisations?"}
        guidance: {en: "This can happen in a trade association or at regular meetings. Ask what useful thing they learned there in the last year."}
        anchors: *status
        recommendation: *next
      - id: A.5.7
        kind: control
        ref: "5.7"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Threat information: does the organisation follow which attacks are common at the moment, and protect itself accordingly?"}
        guidance: {en: "An example is a wave of fake invoices in your sector. Ask where such warnings come from, and for something that was changed because of one."}
        anchors: *status
        recommendation: *next
      - id: A.5.8
        kind: control
        ref: "5.8"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security in projects: does each project consider how to protect information, from planning to completion?"}
        guidance: {en: "This includes projects outside IT, such as an office move. Take the last two projects, and ask which risks were found and what was done about them."}
        anchors: *status
        recommendation: *next
      - id: A.5.9
        kind: control
        ref: "5.9"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Asset inventory: is there a list of the organisation's information, systems and devices that names who is responsible for each?"}
        guidance: {en: "Pick three systems and two sets of data, such as the customer file, and look for them in the list."}
        anchors: *status
        recommendation: *next
      - id: A.5.10
        kind: control
        ref: "5.10"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Rules for acceptable use: do written rules tell employees what they may do with the organisation's data and devices?"}
        guidance: {en: "Ask two employees what they may install on their laptop, and where they may store files. Compare the answers with the rules."}
        anchors: *status
        recommendation: *next
      - id: A.5.11
        kind: control
        ref: "5.11"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Return of equipment: do people who leave or change jobs hand back laptops, keys, documents and other property?"}
        guidance: {en: "Take the last three people who left, including temporary and external staff. Compare what they had with what they returned."}
        anchors: *status
        recommendation: *next
      - id: A.5.12
        kind: control
        ref: "5.12"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Information classification: have you defined which information is confidential and which isn't?"}
        guidance: {en: "Many organisations use classes such as public, internal and confidential. Give the same document to two departments, and see whether they choose the same class."}
        anchors: *status
        recommendation: *next
      - id: A.5.13
        kind: control
        ref: "5.13"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Classification labels: can people see on a document or e-mail how confidential it is?"}
        guidance: {en: "Open five confidential documents and e-mails, and look for a label such as “Confidential”."}
        anchors: *status
        recommendation: *next
      - id: A.5.14
        kind: control
        ref: "5.14"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Secure information exchange: are there rules for sending confidential information safely?"}
        guidance: {en: "Ask how a contract or a personnel file is sent to another site or to a partner: by e-mail, by link, on paper? Ask what has been agreed with a regular partner."}
        anchors: *status
        recommendation: *next
      - id: A.5.15
        kind: control
        ref: "5.15"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Access rules: have you defined who may use which information, systems and rooms?"}
        guidance: {en: "Ask for the rules. Then take one system and one room, and check whether only the permitted people can get in."}
        anchors: *status
        recommendation: *next
      - id: A.5.16
        kind: control
        ref: "5.16"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Identity lifecycle: does every user account belong to a person or device that still needs it?"}
        guidance: {en: "Look for accounts of people who have left, accounts that several people share, and accounts that no one can explain."}
        anchors: *status
        recommendation: *next
      - id: A.5.17
        kind: control
        ref: "5.17"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Passwords and other credentials: do new passwords reach only the right person?"}
        guidance: {en: "Follow how a new employee gets the first password, and how a forgotten one is replaced. Ask whether users are told how to choose and protect a password. The same applies to PINs and access cards."}
        anchors: *status
        recommendation: *next
      - id: A.5.18
        kind: control
        ref: "5.18"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Granting and reviewing access: do people have only the access rights that they need for their current job?"}
        guidance: {en: "Take one person who joined, one who changed jobs and one who left, and look at what they can open today. Ask when a manager last checked the list of rights."}
        anchors: *status
        recommendation: *next
      - id: A.5.19
        kind: control
        ref: "5.19"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Supplier security risk: does the organisation know which suppliers could endanger its information, and act on it?"}
        guidance: {en: "An example is an IT provider that can read customer data. Ask for the list of such suppliers, and for what was checked at the most important one."}
        anchors: *status
        recommendation: *next
      - id: A.5.20
        kind: control
        ref: "5.20"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security in supplier contracts: do contracts say how suppliers must protect the organisation's information?"}
        guidance: {en: "Look in two contracts for what they say about confidentiality, reporting of incidents, and the return of data at the end."}
        anchors: *status
        recommendation: *next
      - id: A.5.21
        kind: control
        ref: "5.21"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Technology supply chain risk: does the organisation know who stands behind its suppliers of hardware, software and IT services?"}
        guidance: {en: "Software often contains ready-made components from other companies, and providers often use subcontractors. Take one important product. Ask what it depends on, and how you know that its updates are genuine."}
        anchors: *status
        recommendation: *next
      - id: A.5.22
        kind: control
        ref: "5.22"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Supplier reviews and changes: does someone regularly check whether suppliers still protect information as agreed?"}
        guidance: {en: "Ask when an important supplier was last checked. Ask whether anyone looks at the risks when a supplier changes its service, for example by moving data to another country."}
        anchors: *status
        recommendation: *next
      - id: A.5.23
        kind: control
        ref: "5.23"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Cloud service security: are there rules for choosing, using and leaving cloud services?"}
        guidance: {en: "Cloud services store your data with a provider, such as online e-mail or file storage. Ask which ones are in use, who looks after security in them, and how you would get the data back."}
        anchors: *status
        recommendation: *next
      - id: A.5.24
        kind: control
        ref: "5.24"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Incident response planning: is the organisation prepared for a cyber attack or a data leak?"}
        guidance: {en: "Ask for the plan, for who has which task in it, and for the last exercise."}
        anchors: *status
        recommendation: *next
      - id: A.5.25
        kind: control
        ref: "5.25"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Assessment of security events: when something suspicious happens, is it clear who decides whether it is a security incident?"}
        guidance: {en: "An example is an unknown sign-in at night: a colleague abroad, or a hacker? Ask which criteria are used. Take two recent cases, and ask who decided what."}
        anchors: *status
        recommendation: *next
      - id: A.5.26
        kind: control
        ref: "5.26"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Incident response: in a cyber attack or data leak, do people follow the written plan?"}
        guidance: {en: "Take the last incident. Compare what was done with what the plan says."}
        anchors: *status
        recommendation: *next
      - id: A.5.27
        kind: control
        ref: "5.27"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Lessons from incidents: after a serious security incident, does the organisation change something so that it doesn't happen again?"}
        guidance: {en: "Ask what caused the last incident, such as a data leak or a virus, and what has been changed since."}
        anchors: *status
        recommendation: *next
      - id: A.5.28
        kind: control
        ref: "5.28"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Evidence preservation: after an attack, can evidence be secured so that it is accepted in court?"}
        guidance: {en: "Evidence is easily destroyed, for example by restarting the computer. Ask who may secure a device, how this is recorded, and which specialists would be called."}
        anchors: *status
        recommendation: *next
      - id: A.5.29
        kind: control
        ref: "5.29"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security in emergency operation: does information stay protected even while an emergency disrupts normal work?"}
        guidance: {en: "In an emergency, people may share passwords or work with open paper lists. Ask what the emergency plans say about this."}
        anchors: *status
        recommendation: *next
      - id: A.5.30
        kind: control
        ref: "5.30"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "IT continuity: has a test shown that IT systems can be restored as quickly as departments need them?"}
        guidance: {en: "Ask for how long two important systems may be down. Compare this with how long the last test took."}
        anchors: *status
        recommendation: *next
      - id: A.5.31
        kind: control
        ref: "5.31"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Legal and contractual obligations: does the organisation know which laws and contracts require it to protect information?"}
        guidance: {en: "Examples are data protection law and contracts with large customers. Ask for the list, who is responsible for each requirement, and whether it is met."}
        anchors: *status
        recommendation: *next
      - id: A.5.32
        kind: control
        ref: "5.32"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Copyright and licences: does the organisation use only software and content that it has a licence for?"}
        guidance: {en: "Take two kinds of paid software. Compare the number of licences with the number of computers that have it. Also ask how the organisation protects its own designs and inventions."}
        anchors: *status
        recommendation: *next
      - id: A.5.33
        kind: control
        ref: "5.33"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Safekeeping of records: can important records be found unchanged for as long as they must be kept?"}
        guidance: {en: "Examples are contracts and tax records. Pick one of each, and have it brought to you. Ask how long it must be kept, and who can read or change it."}
        anchors: *status
        recommendation: *next
      - id: A.5.34
        kind: control
        ref: "5.34"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Personal data protection: does the organisation handle personal data as data protection law requires?"}
        guidance: {en: "Personal data is anything about a person, such as addresses or sick notes. Ask for the list of what is stored and why, for the person responsible, and how the last request from a person about their own data was answered."}
        anchors: *status
        recommendation: *next
      - id: A.5.35
        kind: control
        ref: "5.35"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Independent security reviews: do people from outside the security team regularly examine how information is protected?"}
        guidance: {en: "These people can come from internal audit or from another company. Ask for their last report, and whether there was also a review after a major change."}
        anchors: *status
        recommendation: *next
      - id: A.5.36
        kind: control
        ref: "5.36"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Compliance with security rules: do managers regularly check that their own department follows the security rules?"}
        guidance: {en: "Ask a manager what they last checked, such as locked screens or old access rights, and what was corrected."}
        anchors: *status
        recommendation: *next
      - id: A.5.37
        kind: control
        ref: "5.37"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Written operating instructions: could a deputy run the important IT systems with the help of written instructions?"}
        guidance: {en: "Ask for the instructions for restarting a system and for making a backup copy. Ask whether the deputy knows where to find them."}
        anchors: *status
        recommendation: *next
  - id: people
    kind: theme
    ref: "6"
    text: {en: "People"}
    guidance: {en: "Controls 6.1 to 6.8: security from hiring to leaving. Involve HR and department heads."}
    children:
      - id: A.6.1
        kind: control
        ref: "6.1"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Background checks: are applicants checked before they start, as far as the job requires and the law allows?"}
        guidance: {en: "Examples are references and certificates. Ask what is checked for which jobs, also for external staff."}
        anchors: *status
        recommendation: *next
      - id: A.6.2
        kind: control
        ref: "6.2"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security in employment contracts: do employment contracts say how employees must protect information?"}
        guidance: {en: "Look at the current template and at one older contract. Both should mention confidentiality and the security rules."}
        anchors: *status
        recommendation: *next
      - id: A.6.3
        kind: control
        ref: "6.3"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security awareness and training: do employees regularly learn how to protect information in their own job?"}
        guidance: {en: "Examples are recognising fraudulent e-mails and handling customer data. Ask how many took part this year, and ask two employees what they remember."}
        anchors: *status
        recommendation: *next
      - id: A.6.4
        kind: control
        ref: "6.4"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Consequences of violations: have you defined what happens to employees who break the security rules on purpose?"}
        guidance: {en: "An example is copying customer data for a competitor. Ask HR for the steps, from a warning to dismissal, and whether employees know them."}
        anchors: *status
        recommendation: *next
      - id: A.6.5
        kind: control
        ref: "6.5"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Duties after leaving: do people who leave know what they must still keep confidential?"}
        guidance: {en: "Look for this in the contract and in the last conversation before leaving. The same applies to people who change jobs within the organisation."}
        anchors: *status
        recommendation: *next
      - id: A.6.6
        kind: control
        ref: "6.6"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Confidentiality agreements: has everyone who sees confidential information signed that they will keep it secret?"}
        guidance: {en: "Pick two employees and two external partners, and ask for the signed agreements."}
        anchors: *status
        recommendation: *next
      - id: A.6.7
        kind: control
        ref: "6.7"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Remote work security: is information protected when people work at home or while travelling?"}
        guidance: {en: "Look for rules, such as not working on confidential papers on a train, and for technical protection, such as encrypted laptops."}
        anchors: *status
        recommendation: *next
      - id: A.6.8
        kind: control
        ref: "6.8"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Reporting security events: do employees know where to report a suspicious e-mail or a lost phone?"}
        guidance: {en: "Ask three employees what they would do, and how long it would take them."}
        anchors: *status
        recommendation: *next
  - id: physical
    kind: theme
    ref: "7"
    text: {en: "Physical"}
    guidance: {en: "Controls 7.1 to 7.14: sites, rooms, equipment and storage media. Involve facilities, and assess sites separately where they differ."}
    children:
      - id: A.7.1
        kind: control
        ref: "7.1"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Boundaries of secure areas: are rooms with confidential information or important IT separated from the rest of the building?"}
        guidance: {en: "Walk around a server room or an archive, and look for weak points, such as thin walls, windows and side doors."}
        anchors: *status
        recommendation: *next
      - id: A.7.2
        kind: control
        ref: "7.2"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Entry control: do locked doors, badges or reception staff keep unauthorised people out of protected areas?"}
        guidance: {en: "Try the doors, including the delivery entrance. Ask whether visitors are recorded."}
        anchors: *status
        recommendation: *next
      - id: A.7.3
        kind: control
        ref: "7.3"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Protected offices and rooms: are offices and meeting rooms arranged so that outsiders can't see, hear or take anything confidential?"}
        guidance: {en: "Look for screens that can be seen from outside, walls that let voices through, and signs that point to sensitive rooms."}
        anchors: *status
        recommendation: *next
      - id: A.7.4
        kind: control
        ref: "7.4"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Site surveillance: would an intruder on the premises be noticed at any hour?"}
        guidance: {en: "Look for guards, alarms or cameras, and ask who responds at night. Check that recording is lawful."}
        anchors: *status
        recommendation: *next
      - id: A.7.5
        kind: control
        ref: "7.5"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Fire, flood and other hazards: are buildings and IT equipment protected against fire, water and storms?"}
        guidance: {en: "Ask which of these dangers were considered for the site, and when the fire or water alarm was last tested."}
        anchors: *status
        recommendation: *next
      - id: A.7.6
        kind: control
        ref: "7.6"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Conduct in secure areas: do people follow special rules in protected rooms, such as the server room?"}
        guidance: {en: "Examples are no photos and no visitors on their own. Ask a person who works there."}
        anchors: *status
        recommendation: *next
      - id: A.7.7
        kind: control
        ref: "7.7"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Tidy desks and locked screens: do employees lock away confidential papers and lock their screen when they leave the desk?"}
        guidance: {en: "Walk through an office after hours. Look at desks, printers and screens."}
        anchors: *status
        recommendation: *next
      - id: A.7.8
        kind: control
        ref: "7.8"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Equipment placement: is IT equipment placed where heat, water, dust and unauthorised people can't harm it?"}
        guidance: {en: "Look for servers, network devices and printers in corridors, under water pipes or in hot rooms."}
        anchors: *status
        recommendation: *next
      - id: A.7.9
        kind: control
        ref: "7.9"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Equipment off site: are laptops, phones and other devices protected when they leave the building?"}
        guidance: {en: "Ask how a laptop is protected against theft and what happens if it is lost. Include devices installed outdoors or at customers."}
        anchors: *status
        recommendation: *next
      - id: A.7.10
        kind: control
        ref: "7.10"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Handling of storage media: does the organisation control what happens to USB sticks, external drives and backup tapes?"}
        guidance: {en: "Ask which of them may be used, how they are sent to another site, and how the last one was destroyed."}
        anchors: *status
        recommendation: *next
      - id: A.7.11
        kind: control
        ref: "7.11"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Power and other utilities: would the important IT systems keep running if power, cooling or a phone line failed?"}
        guidance: {en: "Ask when the emergency power supply was last tested, and whether there is a second line."}
        anchors: *status
        recommendation: *next
      - id: A.7.12
        kind: control
        ref: "7.12"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Cable protection: are power and data cables protected against damage and eavesdropping?"}
        guidance: {en: "Look for cables that anyone can reach, unlocked network cabinets and free network sockets in public areas."}
        anchors: *status
        recommendation: *next
      - id: A.7.13
        kind: control
        ref: "7.13"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Equipment servicing: is IT equipment serviced regularly, without technicians seeing confidential data?"}
        guidance: {en: "Ask when a server or an emergency power supply was last serviced. Ask what happens to the data on a computer that is sent for repair."}
        anchors: *status
        recommendation: *next
      - id: A.7.14
        kind: control
        ref: "7.14"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Data erasure before disposal: is all data erased from devices before they are sold, scrapped or passed on?"}
        guidance: {en: "Ask for proof for the last three devices. Include printers and leased equipment, which also store data."}
        anchors: *status
        recommendation: *next
  - id: technological
    kind: theme
    ref: "8"
    text: {en: "Technological"}
    guidance: {en: "Controls 8.1 to 8.34: devices, systems, networks, software and data. Involve the IT department and software developers."}
    children:
      - id: A.8.1
        kind: control
        ref: "8.1"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Laptops, phones and workstations: is the data safe if a laptop or phone is lost or stolen?"}
        guidance: {en: "Take two devices. Are they encrypted, do they lock on their own, and can they be erased from a distance? Include private devices that are used for work."}
        anchors: *status
        recommendation: *next
      - id: A.8.2
        kind: control
        ref: "8.2"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Administrator rights: can only a few named people change everything in an IT system?"}
        guidance: {en: "Such people are called administrators. Ask who they are in the main systems, who approved this, and whether they use another account for everyday work."}
        anchors: *status
        recommendation: *next
      - id: A.8.3
        kind: control
        ref: "8.3"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Need-to-know access: can people open only the information that they need for their work?"}
        guidance: {en: "Pick a folder and an application with confidential data. Compare who can open them with who should."}
        anchors: *status
        recommendation: *next
      - id: A.8.4
        kind: control
        ref: "8.4"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Source code protection: if you develop software, can only authorised people see and change the program code?"}
        guidance: {en: "A person who can change the code can also hide something harmful in it. Ask who can do this for an important application. If you don't develop software, this doesn't apply."}
        anchors: *status
        recommendation: *next
      - id: A.8.5
        kind: control
        ref: "8.5"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Sign-in security: do important systems ask for more than a password?"}
        guidance: {en: "A second factor, such as a code from an app, stops people who have stolen a password. Look at e-mail, remote access and administrator accounts."}
        anchors: *status
        recommendation: *next
      - id: A.8.6
        kind: control
        ref: "8.6"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Capacity planning: do you notice in time when an IT system is running out of space or slowing down?"}
        guidance: {en: "Examples are storage space and the internet connection. Ask which system will reach its limit next, and what is planned."}
        anchors: *status
        recommendation: *next
      - id: A.8.7
        kind: control
        ref: "8.7"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Malware protection: are all computers protected against viruses and other harmful software?"}
        guidance: {en: "Ask which devices have no up-to-date protection, what happened after the last virus was found, and whether users know the warning signs."}
        anchors: *status
        recommendation: *next
      - id: A.8.8
        kind: control
        ref: "8.8"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Vulnerability management: are known security flaws in software fixed in time?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Manufacturers warn of them and provide updates. Take a recent serious one, and ask when it was noticed and when it was fixed."}
        anchors: *status
        recommendation: *next
      - id: A.8.9
        kind: control
        ref: "8.9"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Secure configurations: are computers and network devices set up with approved, secure settings?"}
        guidance: {en: "Examples are changed default passwords and switched-off functions that no one needs. Compare one device with the approved settings. Ask whether later changes would be noticed."}
        anchors: *status
        recommendation: *next
      - id: A.8.10
        kind: control
        ref: "8.10"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Deletion of old data: is data deleted once it is no longer needed?"}
        guidance: {en: "Take two kinds of data, such as job applications and customer files. Ask how long they may be kept, and look for older ones. Include cloud services."}
        anchors: *status
        recommendation: *next
      - id: A.8.11
        kind: control
        ref: "8.11"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Masking of sensitive data: are personal details hidden from people who don't need to see them?"}
        guidance: {en: "For example, customer service sees only the last four digits of a bank account. Look at reports, customer service screens and test systems."}
        anchors: *status
        recommendation: *next
      - id: A.8.12
        kind: control
        ref: "8.12"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Data loss prevention: would it be noticed if someone copied confidential data to take it away?"}
        guidance: {en: "Ask what would stop or report a copy to a USB stick, or to a private e-mail or cloud account."}
        anchors: *status
        recommendation: *next
      - id: A.8.13
        kind: control
        ref: "8.13"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Backup and restore: has a test shown that lost data can be restored from backup copies?"}
        guidance: {en: "Ask when something was last restored, how much it was, and how long it took."}
        anchors: *status
        recommendation: *next
      - id: A.8.14
        kind: control
        ref: "8.14"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Redundant systems: if an important IT system fails, does a second one take over?"}
        guidance: {en: "Ask how long each important system may be down. Where that is very short, ask for the second system and when the switch was last tested."}
        anchors: *status
        recommendation: *next
      - id: A.8.15
        kind: control
        ref: "8.15"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Event logs: can it be found out later who did what in an IT system?"}
        guidance: {en: "Systems record this in files called logs. Ask for last month's log of an important system, who looks at it, and who could change it."}
        anchors: *status
        recommendation: *next
      - id: A.8.16
        kind: control
        ref: "8.16"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Detection of unusual activity: would someone notice if a hacker were active in the network?"}
        guidance: {en: "An example is a large amount of data leaving at night. Ask for the last alarm, who examined it, and the result."}
        anchors: *status
        recommendation: *next
      - id: A.8.17
        kind: control
        ref: "8.17"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Consistent system time: do the clocks of all IT systems show the same time?"}
        guidance: {en: "After an attack, this shows what happened first. Compare the time on a server, a door system and a camera."}
        anchors: *status
        recommendation: *next
      - id: A.8.18
        kind: control
        ref: "8.18"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Powerful system tools: can only a few authorised people use tools that get around security settings?"}
        guidance: {en: "Examples are tools that reset passwords or open protected files. Ask who has them, and whether their use is recorded."}
        anchors: *status
        recommendation: *next
      - id: A.8.19
        kind: control
        ref: "8.19"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Software installation: can only approved software be installed, and only by authorised people?"}
        guidance: {en: "Ask what happens when an employee tries to install something, and who approved the last software on a server."}
        anchors: *status
        recommendation: *next
      - id: A.8.20
        kind: control
        ref: "8.20"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Network security: is the network protected against intruders?"}
        guidance: {en: "Ask who is responsible and for an up-to-date plan of the network. Ask when the firewall, the device that filters traffic from the internet, was last updated."}
        anchors: *status
        recommendation: *next
      - id: A.8.21
        kind: control
        ref: "8.21"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Network service requirements: have you agreed with providers how secure and reliable internet and site connections must be?"}
        guidance: {en: "Look at the contracts, and ask whether someone checks that providers keep to them. Include networks that the organisation runs itself."}
        anchors: *status
        recommendation: *next
      - id: A.8.22
        kind: control
        ref: "8.22"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Network segmentation: is the network divided so that a virus in one part can't spread to the others?"}
        guidance: {en: "Ask whether a guest's laptop or an infected office computer could reach the servers."}
        anchors: *status
        recommendation: *next
      - id: A.8.23
        kind: control
        ref: "8.23"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Blocking of harmful websites: are dangerous websites blocked before an employee can open them?"}
        guidance: {en: "Ask what is blocked, and whether this also works on a laptop outside the office."}
        anchors: *status
        recommendation: *next
      - id: A.8.24
        kind: control
        ref: "8.24"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Encryption and keys: have you defined which data must be encrypted?"}
        guidance: {en: "Encrypted data is unreadable without the right key. Check one laptop, one connection and one backup copy against the rules. Ask who keeps the keys, so that they are neither stolen nor lost."}
        anchors: *status
        recommendation: *next
      - id: A.8.25
        kind: control
        ref: "8.25"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Secure development process: if you develop software, is security part of every step?"}
        guidance: {en: "Ask a development team what it did for security in its last version, from planning to launch. If you don't develop software, this doesn't apply."}
        anchors: *status
        recommendation: *next
      - id: A.8.26
        kind: control
        ref: "8.26"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security requirements for applications: before software is built or bought, does a document say how it must protect data?"}
        guidance: {en: "An example is that customers see only their own orders. Look for such requirements for the software that was built or bought last, and ask who approved them."}
        anchors: *status
        recommendation: *next
      - id: A.8.27
        kind: control
        ref: "8.27"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Secure design principles: do the people who plan IT systems follow written security principles?"}
        guidance: {en: "One such principle is that each user has only the rights they need. Ask for the list, and for a recent system that was planned differently because of it."}
        anchors: *status
        recommendation: *next
      - id: A.8.28
        kind: control
        ref: "8.28"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Secure programming: do your programmers follow rules that prevent security flaws?"}
        guidance: {en: "Ask for the rules, and whether a second person checks each change. Ask how ready-made components from other developers are checked. If you don't develop software, this doesn't apply."}
        anchors: *status
        recommendation: *next
      - id: A.8.29
        kind: control
        ref: "8.29"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Security testing: is the security of new or changed software tested before people use it?"}
        guidance: {en: "Take the last software that was developed or bought. Ask what was tested, and what had to be corrected."}
        anchors: *status
        recommendation: *next
      - id: A.8.30
        kind: control
        ref: "8.30"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "External software development: if others develop software for you, do you check how secure it is?"}
        guidance: {en: "Look for security requirements in the contract, and ask who checked what was delivered. If no one develops software for you, this doesn't apply."}
        anchors: *status
        recommendation: *next
      - id: A.8.31
        kind: control
        ref: "8.31"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Separation of development and production: is new software developed and tested away from the systems that people work with?"}
        guidance: {en: "Otherwise a test can destroy real data. Ask whether a programmer can change the real system directly, and whether the same passwords work in both."}
        anchors: *status
        recommendation: *next
      - id: A.8.32
        kind: control
        ref: "8.32"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Change control: is every change to IT systems checked and approved before it is made?"}
        guidance: {en: "Take three recent changes, including an urgent one. Ask who approved them, how they were tested, and how they could have been undone."}
        anchors: *status
        recommendation: *next
      - id: A.8.33
        kind: control
        ref: "8.33"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Test data: when software is tested, is real data avoided, or at least protected as well as in daily use?"}
        guidance: {en: "An example is a copy of the customer file. Ask whether it is used in tests, who approved this, and when it is deleted."}
        anchors: *status
        recommendation: *next
      - id: A.8.34
        kind: control
        ref: "8.34"
        assessable: true
        scale: implementation
        na_needs: reason
        text: {en: "Audits of live systems: do you agree in advance what auditors and testers may do on them?"}
        guidance: {en: "Otherwise a test can stop daily work. Ask what was agreed before the last audit or test: when, on which systems, and whom to call if something breaks."}
        anchors: *status
        recommendation: *next
