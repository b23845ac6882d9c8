# C2M2 2.1: 10 domains, 43 objectives, 356 practices. Identifiers, levels and domain names come from the model. Titles,
# questions and guidance are our own wording; the official wording can be attached by import.
muster_pack: 1
id: c2m2-2
version: "2.1"
title: {en: "C2M2 2.1: Cybersecurity Capability Maturity Model"}
purpose:
  en: "For operators of energy and other critical infrastructure, and for any organisation with IT and operational technology (OT). Assess one part of your operations at a time, such as power distribution; C2M2 calls it the function. 356 practices in 10 domains give each domain a maturity indicator level (MIL) from 0 to 3. A domain reaches a level once all practices of that level and the levels below are implemented; there is no overall level. The questions need no second document, and the official wording can be attached by import. A full assessment takes a group about a day, one domain about an hour."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Identifiers, levels, domains and the subject of each practice: Cybersecurity Capability Maturity Model (C2M2), version 2.1, US Department of Energy, June 2022. Titles, questions and guidance are our own; the text of the model is not part of this pack."
languages: [en]

scales:
  # Largely and fully implemented practices count as implemented. “Not applicable” isn't available.
  implementation:
    na: deny
    range: ["0", "3"]
    options:
      - {id: NI, label: {en: "Not implemented"}, value: "0", met: false}
      - {id: PI, label: {en: "Partially implemented"}, value: "1", met: false}
      - {id: LI, label: {en: "Largely implemented"}, value: "2", met: true}
      - {id: FI, label: {en: "Fully implemented"}, value: "3", met: true}

respondents:
  combine: median
  by: person
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

measures:
  # Unanswered practices count as not implemented.
  - id: progress
    title: {en: "MIL and progress to the next"}
    at: dimension
    of: items
    op: stack
    count: met
    weight: none
    blank: worst
  - id: objective
    title: {en: "Percent of practices implemented"}
    at: objective
    of: items
    op: share
    count: met
    weight: none
    blank: worst
    times: "100"

ladders:
  # Unanswered practices count as not implemented. A baseline without the practices of a level can't reach that level.
  - id: mil
    title: {en: "Maturity indicator level"}
    at: dimension
    mode: cumulative
    empty: fail
    rungs:
      - id: mil0
        name: {en: "MIL0"}
        text: {en: "At least one MIL1 practice is not implemented."}
      - id: mil1
        name: {en: "MIL1"}
        text: {en: "Initial practices are implemented, though they may be ad hoc."}
        require:
          - all_met: {where: {level: 1}, blank: worst}
      - id: mil2
        name: {en: "MIL2"}
        text: {en: "Practices are more complete, documented and adequately resourced."}
        require:
          - all_met: {where: {level: 2}, blank: worst}
      - id: mil3
        name: {en: "MIL3"}
        text: {en: "Practices are governed by policy, assigned to qualified people and evaluated for effectiveness."}
        require:
          - all_met: {where: {level: 3}, blank: worst}

baselines:
  mil1:
    title: {en: "MIL1 practices only"}
    tags: [mil1]
  mil2:
    title: {en: "Practices up to MIL2"}
    tags: [mil1, mil2]

nodes:
  - id: ASSET
    kind: dimension
    ref: ASSET
    text: {en: "Asset, Change, and Configuration Management"}
    guidance: {en: "Lists of computers, control systems and information, their settings, and changes to them."}
    children:
      - id: ASSET-1
        kind: objective
        ref: ASSET-1
        text: {en: "IT and OT asset inventory"}
        guidance: {en: "Which computers and control systems your operations depend on, and whether they are all listed. Control systems (OT) steer machines, such as pumps, switches or conveyor belts."}
        children:
          - id: ASSET-1a
            kind: practice
            ref: ASSET-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Critical asset list: is there a list of the computers and control systems that your operations can't do without?"}
            guidance: {en: "Control systems steer machines, such as pumps or conveyor belts. Ask for the list, and check that it names the systems whose failure would stop work. An informal list is enough."}
            anchors: &degree
              NI: {en: "We don't do this. We may have plans or ideas for it."}
              PI: {en: "We do part of this. Important parts are still missing."}
              LI: {en: "We do this, but know what we could do better."}
              FI: {en: "We do this, and know of nothing to improve."}
          - id: ASSET-1b
            kind: practice
            ref: ASSET-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Exploitable assets: does your list of systems also include those that an attacker could use as a way in?"}
            guidance: {en: "Examples are systems for remote access, test systems and laptops for programming machines. Ask IT which systems would help an attacker most, and look for them in the list."}
            anchors: *degree
          - id: ASSET-1c
            kind: practice
            ref: ASSET-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Asset priorities: have you defined which computers and control systems matter most?"}
            guidance: {en: "One criterion is how badly your operations need the system. Pick five systems, and ask how important each one is and for what reason."}
            anchors: *degree
          - id: ASSET-1d
            kind: practice
            ref: ASSET-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Attack value in priorities: when you decide which systems matter most, do you consider how useful each one would be to an attacker?"}
            guidance: {en: "A system for remote access may be used by few people, but opens the door to everything else."}
            anchors: *degree
          - id: ASSET-1e
            kind: practice
            ref: ASSET-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security details per asset: does your list of systems say where each one is, who is responsible for it and which software version it has?"}
            guidance: {en: "When a manufacturer warns of a security flaw, the list should show which systems are affected and whom to call. Check five entries."}
            anchors: *degree
          - id: ASSET-1f
            kind: practice
            ref: ASSET-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Complete asset inventory: does your list of systems include every computer and every control system of a machine?"}
            guidance: {en: "Walk through one site, and look for five devices in the list. IT can also compare it with an automatic search of the network."}
            anchors: *degree
          - id: ASSET-1g
            kind: practice
            ref: ASSET-1g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Up-to-date asset inventory: is your list of computers and control systems updated regularly and after each change?"}
            guidance: {en: "Take the last three devices that were installed or removed, and look for them in the list."}
            anchors: *degree
          - id: ASSET-1h
            kind: practice
            ref: ASSET-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Data removal from equipment: is all data erased from devices before they are passed on or scrapped?"}
            guidance: {en: "Ask for proof for the last three devices. Include printers, leased equipment and the controllers of machines."}
            anchors: *degree
      - id: ASSET-2
        kind: objective
        ref: ASSET-2
        text: {en: "Information asset inventory"}
        guidance: {en: "Which information your operations depend on, where it is stored, how confidential it is, and how it is destroyed."}
        children:
          - id: ASSET-2a
            kind: practice
            ref: ASSET-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Critical information list: is there a list of the information that your operations can't do without?"}
            guidance: {en: "Examples are customer data and the settings of machines. Check that the list names the data whose loss would stop work. An informal list is enough."}
            anchors: *degree
          - id: ASSET-2b
            kind: practice
            ref: ASSET-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Information useful to attackers: does your list of important information also include what would help an attacker?"}
            guidance: {en: "Examples are plans of the network or the site, and copies of system settings."}
            anchors: *degree
          - id: ASSET-2c
            kind: practice
            ref: ASSET-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Information categories: have you defined how important each kind of information is to your operations?"}
            guidance: {en: "Many organisations use classes such as normal, important and critical. Pick five kinds of information, and ask for the class and the reason."}
            anchors: *degree
          - id: ASSET-2d
            kind: practice
            ref: ASSET-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Attack value in categories: when you classify information, do you consider how useful it would be to an attacker?"}
            guidance: {en: "You could work without a plan of the network, but an attacker could do a lot with it."}
            anchors: *degree
          - id: ASSET-2e
            kind: practice
            ref: ASSET-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security details per information asset: does your list of important information say where it is stored, who is responsible for it and where its backup is?"}
            guidance: {en: "If data is lost, the list should show where the copy is and who decides what to do. Check five entries."}
            anchors: *degree
          - id: ASSET-2f
            kind: practice
            ref: ASSET-2f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Complete information inventory: does your list of important information include everything that your operations need?"}
            guidance: {en: "Ask two departments which data they couldn't work without, and look for it in the list. Include data in cloud services."}
            anchors: *degree
          - id: ASSET-2g
            kind: practice
            ref: ASSET-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Up-to-date information inventory: is your list of important information updated regularly and after each change?"}
            guidance: {en: "Take the software that was introduced last, and check that its data is in the list."}
            anchors: *degree
          - id: ASSET-2h
            kind: practice
            ref: ASSET-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Information disposal: is information that is no longer needed destroyed safely?"}
            guidance: {en: "The more confidential it is, the more thorough the method, such as shredding. Ask for a recent example. Include paper and backup copies."}
            anchors: *degree
      - id: ASSET-3
        kind: objective
        ref: ASSET-3
        text: {en: "IT and OT asset configuration"}
        guidance: {en: "Standard settings for computers and control systems, and whether systems keep to them."}
        children:
          - id: ASSET-3a
            kind: practice
            ref: ASSET-3a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Configuration baselines: are there standard settings for computers and control systems?"}
            guidance: {en: "Standard settings say, for example, which software is installed and which functions are switched off. Look for a guide or template. It is enough to have them for some systems."}
            anchors: *degree
          - id: ASSET-3b
            kind: practice
            ref: ASSET-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Baselines for setup and recovery: are new and repaired systems set up with the standard settings?"}
            guidance: {en: "Take one new system and one that was restored after a failure, and compare them with the standard settings."}
            anchors: *degree
          - id: ASSET-3c
            kind: practice
            ref: ASSET-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Architecture requirements in baselines: do the standard settings include all your security requirements?"}
            guidance: {en: "An example is that each laptop must be encrypted. Pick two such requirements, and look for them in the standard settings."}
            anchors: *degree
          - id: ASSET-3d
            kind: practice
            ref: ASSET-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Baseline reviews: are the standard settings reviewed regularly and after major changes?"}
            guidance: {en: "Ask when these settings were last reviewed, and what was changed."}
            anchors: *degree
          - id: ASSET-3e
            kind: practice
            ref: ASSET-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Configuration monitoring: would someone notice if the settings of a system were changed?"}
            guidance: {en: "An example is that protection against viruses was switched off. Ask for the last such case, and what was done about it."}
            anchors: *degree
      - id: ASSET-4
        kind: objective
        ref: ASSET-4
        text: {en: "Changes to IT and OT assets"}
        guidance: {en: "How changes to computers and control systems are checked, approved, tested and recorded."}
        children:
          - id: ASSET-4a
            kind: practice
            ref: ASSET-4a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Change approval: must changes to computers and control systems be approved first?"}
            guidance: {en: "Take three recent changes, such as updates. Ask who considered the risks and approved them. A quick word with the person responsible is enough."}
            anchors: *degree
          - id: ASSET-4b
            kind: practice
            ref: ASSET-4b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Change records: can you look up later what was changed in a system?"}
            guidance: {en: "Take three recent changes, and ask where they are recorded. Informal notes are enough."}
            anchors: *degree
          - id: ASSET-4c
            kind: practice
            ref: ASSET-4c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Content of change records: have you defined what must be recorded about each change?"}
            guidance: {en: "Look for a form with fixed fields, such as reason, risk, approval and result."}
            anchors: *degree
          - id: ASSET-4d
            kind: practice
            ref: ASSET-4d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Change testing: are changes to your most important systems tested first?"}
            guidance: {en: "Take the last two changes to such systems, and ask how they were tested."}
            anchors: *degree
          - id: ASSET-4e
            kind: practice
            ref: ASSET-4e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Secure rollout of changes: are updates installed in a way that attackers can't misuse?"}
            guidance: {en: "Attackers sometimes hide harmful software in updates. Ask who may install them, where the files come from, and how you know they are genuine."}
            anchors: *degree
          - id: ASSET-4f
            kind: practice
            ref: ASSET-4f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Rollback of changes: can you undo a change to an important system if it causes problems?"}
            guidance: {en: "Ask how the last change would have been undone, and when this was last tried."}
            anchors: *degree
          - id: ASSET-4g
            kind: practice
            ref: ASSET-4g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Lifecycle change management: do the same rules for changes apply from the purchase of a system until it is scrapped?"}
            guidance: {en: "Take one purchase and one system that was switched off for good. Were they checked and approved like other changes?"}
            anchors: *degree
          - id: ASSET-4h
            kind: practice
            ref: ASSET-4h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Security testing of changes: when you test a change to an important system, do you also check that it is still protected?"}
            guidance: {en: "A change can open a way in for attackers by mistake. Ask what was checked in the last test, such as access rights."}
            anchors: *degree
          - id: ASSET-4i
            kind: practice
            ref: ASSET-4i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Security effects in change logs: do you record when a change means that a system needs more protection?"}
            guidance: {en: "Examples are a system that now stores personal data, or that can now be reached from the internet."}
            anchors: *degree
      - id: ASSET-5
        kind: objective
        ref: ASSET-5
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: ASSET-5a
            kind: practice
            ref: ASSET-5a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Asset management procedures: do people follow written instructions for keeping track of systems and changing them?"}
            guidance: &procedures {en: "Ask for the instructions and their date. Then watch one task, and see whether it is done as written."}
            anchors: *degree
          - id: ASSET-5b
            kind: practice
            ref: ASSET-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Asset management resources: are there enough people, money and tools for keeping track of systems and changing them?"}
            guidance: &resources {en: "Ask which of these tasks were postponed or dropped in the last year because something was missing."}
            anchors: *degree
          - id: ASSET-5c
            kind: practice
            ref: ASSET-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Asset management policy: has management approved binding rules for keeping track of systems and for changing them?"}
            guidance: &policy {en: "Such rules are called a policy. They say what must be done; instructions say how. Ask who approved them, and when they were last reviewed."}
            anchors: *degree
          - id: ASSET-5d
            kind: practice
            ref: ASSET-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Asset management responsibilities: is it clear who is responsible for keeping track of systems and changing them?"}
            guidance: &responsibilities {en: "Look for names in job descriptions. Ask these people what their part is, and what they may decide alone."}
            anchors: *degree
          - id: ASSET-5e
            kind: practice
            ref: ASSET-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Asset management skills: do the people responsible for keeping track of systems and changing them have the skills they need?"}
            guidance: &skills {en: "Ask which skills the work requires. Look for training, certificates or experience that match."}
            anchors: *degree
          - id: ASSET-5f
            kind: practice
            ref: ASSET-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Asset management effectiveness: do you regularly check how successful you are at keeping track of systems and changing them?"}
            guidance: &effectiveness {en: "Ask for the last check, whether things have improved since the one before, and what was changed."}
            anchors: *degree
  - id: THREAT
    kind: dimension
    ref: THREAT
    text: {en: "Threat and Vulnerability Management"}
    guidance: {en: "How security flaws are found and fixed, and what is known about possible attackers."}
    children:
      - id: THREAT-1
        kind: objective
        ref: THREAT-1
        text: {en: "Reducing vulnerabilities"}
        guidance: {en: "How you learn of security flaws in software and devices (vulnerabilities), and how you fix them."}
        children:
          - id: THREAT-1a
            kind: practice
            ref: THREAT-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Vulnerability information sources: do you know where to find warnings of security flaws in your software and devices?"}
            guidance: {en: "Manufacturers and authorities publish such warnings. Ask where the team would first read of one. An informal choice of sources is enough."}
            anchors: *degree
          - id: THREAT-1b
            kind: practice
            ref: THREAT-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Vulnerability information: when there is a warning of a security flaw in some software, does someone check whether you are affected?"}
            guidance: {en: "Take a security flaw that was in the news, and ask who checked whether you have that software. Doing it informally is enough."}
            anchors: *degree
          - id: THREAT-1c
            kind: practice
            ref: THREAT-1c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Vulnerability assessments: do you scan your own systems for security flaws?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Scanning tools can find them. Ask when it was last done, and what was found. Doing it now and then is enough."}
            anchors: *degree
          - id: THREAT-1d
            kind: practice
            ref: THREAT-1d
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Vulnerability mitigation: are dangerous security flaws fixed?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Usually, an update corrects it. If there is none, the system can be protected in another way. Take two known flaws, and ask what was done. Doing it informally is enough."}
            anchors: *degree
          - id: THREAT-1e
            kind: practice
            ref: THREAT-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Sources for high-priority assets: do you receive warnings of security flaws for all your most important systems?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Pick three of these systems, including one that controls machines. Ask who would warn you of a flaw in each."}
            anchors: *degree
          - id: THREAT-1f
            kind: practice
            ref: THREAT-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Scheduled vulnerability assessments: do you scan your systems for security flaws regularly and after changes?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask for the schedule, for the last two results, and for one search that followed a change."}
            anchors: *degree
          - id: THREAT-1g
            kind: practice
            ref: THREAT-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Vulnerability prioritisation: are the most dangerous security flaws fixed first?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Look at the list of open flaws. The most dangerous ones should have the earliest dates."}
            anchors: *degree
          - id: THREAT-1h
            kind: practice
            ref: THREAT-1h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Operational impact of patches: before you install a security update, do you check whether it could disturb your operations?"}
            guidance: {en: "Some updates need a restart or stop a machine. Ask for an update that was tested first or postponed for this reason."}
            anchors: *degree
          - id: THREAT-1i
            kind: practice
            ref: THREAT-1i
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Sharing vulnerability information: have you defined who must be told about a security flaw?"}
            guidance: {en: "Examples are the people who run the system and partners who use it. Look for a recent message."}
            anchors: *degree
          - id: THREAT-1j
            kind: practice
            ref: THREAT-1j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Sources for all assets: do you receive warnings of security flaws for every computer and control system?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Pick five systems at random. Ask who would warn you of a flaw in each of them."}
            anchors: *degree
          - id: THREAT-1k
            kind: practice
            ref: THREAT-1k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Independent vulnerability assessments: do independent specialists also test your systems for security flaws?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. People who run a system overlook their own mistakes. Look for a report by another company or another department."}
            anchors: *degree
          - id: THREAT-1l
            kind: practice
            ref: THREAT-1l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Checks on fixes: do you check whether a security flaw is really fixed?"}
            guidance: {en: "Ask for a flaw that was tested again after the update."}
            anchors: *degree
          - id: THREAT-1m
            kind: practice
            ref: THREAT-1m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Vulnerability reports from outside: can outsiders tell you about a security flaw they have found?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Look on your website for an address for such reports. Ask what happened to the last report."}
            anchors: *degree
      - id: THREAT-2
        kind: objective
        ref: THREAT-2
        text: {en: "Threat response and information sharing"}
        guidance: {en: "What you know about possible attacks, what they mean for your operations, and with whom you share this."}
        children:
          - id: THREAT-2a
            kind: practice
            ref: THREAT-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Threat information sources: do you know where to learn of current cyber attacks?"}
            guidance: {en: "Examples are authorities, trade associations and your own past incidents. An informal choice of sources is enough."}
            anchors: *degree
          - id: THREAT-2b
            kind: practice
            ref: THREAT-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Threat information: does someone follow the news of cyber attacks and consider what it means for you?"}
            guidance: {en: "Take a recent attack on a similar organisation, and ask what was concluded from it. Doing it informally is enough."}
            anchors: *degree
          - id: THREAT-2c
            kind: practice
            ref: THREAT-2c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Attacker goals: do you know what attackers might want from your organisation?"}
            guidance: {en: "Examples are ransom, customer data, or to stop your operations. An informal list is enough."}
            anchors: *degree
          - id: THREAT-2d
            kind: practice
            ref: THREAT-2d
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Threat response: when a new kind of attack could hit you, do you do something about it?"}
            guidance: {en: "Ask for one thing that was changed because of a specific warning. Doing it informally is enough."}
            anchors: *degree
          - id: THREAT-2e
            kind: practice
            ref: THREAT-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat profile: does a document say who might attack you, what they want and what they can do?"}
            guidance: {en: "Such a document is called a threat profile. It may describe, for example, criminals who want ransom, and angry former employees."}
            anchors: *degree
          - id: THREAT-2f
            kind: practice
            ref: THREAT-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat source monitoring: do you regularly read news about every kind of attacker that you expect?"}
            guidance: {en: "You may expect, for example, blackmailers and spies. Pick one kind, and ask which source would report news about it. Ask which sources are read first."}
            anchors: *degree
          - id: THREAT-2g
            kind: practice
            ref: THREAT-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat prioritisation: do you deal with the most dangerous kinds of attack first?"}
            guidance: {en: "Ask which three are the most dangerous to you and why, and what is done against them."}
            anchors: *degree
          - id: THREAT-2h
            kind: practice
            ref: THREAT-2h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat information exchange: do you exchange warnings of attacks with others?"}
            guidance: {en: "This includes your own departments, suppliers, authorities and trade associations. Look for one warning that was sent and one that was received."}
            anchors: *degree
          - id: THREAT-2i
            kind: practice
            ref: THREAT-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threat profile updates: is the description of possible attackers updated regularly and after major events?"}
            guidance: {en: "An example is an attack on a similar organisation. Ask when the description was last changed, and why."}
            anchors: *degree
          - id: THREAT-2j
            kind: practice
            ref: THREAT-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threats and operating states: have you defined which threats would make you switch to an emergency mode?"}
            guidance: {en: "An emergency mode is, for example, running machines by hand or cutting off the internet. Ask which warning would lead to it, and who decides."}
            anchors: *degree
          - id: THREAT-2k
            kind: practice
            ref: THREAT-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Rapid threat sharing: do urgent warnings of attacks reach you, and your partners, within minutes?"}
            guidance: {en: "This usually needs an automatic, protected connection. Ask how long the last urgent warning took."}
            anchors: *degree
      - id: THREAT-3
        kind: objective
        ref: THREAT-3
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: THREAT-3a
            kind: practice
            ref: THREAT-3a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat management procedures: do people follow written instructions for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask for the instructions and their date. Then watch one task, and see whether it is done as written."}
            anchors: *degree
          - id: THREAT-3b
            kind: practice
            ref: THREAT-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat management resources: are there enough people, money and tools for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask which of these tasks were postponed or dropped in the last year because something was missing."}
            anchors: *degree
          - id: THREAT-3c
            kind: practice
            ref: THREAT-3c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threat management policy: has management approved binding rules for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Such rules are called a policy. They say what must be done; instructions say how. Ask who approved them, and when they were last reviewed."}
            anchors: *degree
          - id: THREAT-3d
            kind: practice
            ref: THREAT-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threat management responsibilities: is it clear who is responsible for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Look for names in job descriptions. Ask these people what their part is, and what they may decide alone."}
            anchors: *degree
          - id: THREAT-3e
            kind: practice
            ref: THREAT-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threat management skills: do the people responsible for fixing security flaws and following news of attacks have the skills they need?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask which skills the work requires. Look for training, certificates or experience that match."}
            anchors: *degree
          - id: THREAT-3f
            kind: practice
            ref: THREAT-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threat management effectiveness: do you regularly check how successful you are at fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask for the last check, whether things have improved since the one before, and what was changed."}
            anchors: *degree
  - id: RISK
    kind: dimension
    ref: RISK
    text: {en: "Risk Management"}
    guidance: {en: "How cyber risks are found, judged, reduced and reviewed. A cyber risk is, for example, that hackers stop your operations."}
    children:
      - id: RISK-1
        kind: objective
        ref: RISK-1
        text: {en: "Risk strategy and programme"}
        guidance: {en: "How the organisation wants to deal with cyber risks, who decides, and how this fits in with its other risks."}
        children:
          - id: RISK-1a
            kind: practice
            ref: RISK-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Cyber risk strategy: has management decided how to deal with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask management which such risks it would accept, and which not. An informal answer is enough."}
            anchors: *degree
          - id: RISK-1b
            kind: practice
            ref: RISK-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Aligned risk strategy: does the way you deal with cyber risks fit your other plans for security and IT?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for the written strategy for cyber risks and its date. Compare it with the plans for cybersecurity and for the organisation's IT systems."}
            anchors: *degree
          - id: RISK-1c
            kind: practice
            ref: RISK-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Cyber risk programme: is there a plan of what to do about cyber risks, with dates and names?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask how each item in the plan follows from management's decisions on cyber risks."}
            anchors: *degree
          - id: RISK-1d
            kind: practice
            ref: RISK-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk communication: do department heads learn which cyber risks affect their area?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask two of them when they last heard about this, and what it was."}
            anchors: *degree
          - id: RISK-1e
            kind: practice
            ref: RISK-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Cyber risk governance: have you defined who oversees the work on cyber risks and who decides?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. A committee or one person can be in charge. Ask for their last decision."}
            anchors: *degree
          - id: RISK-1f
            kind: practice
            ref: RISK-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Sponsorship of risk management: does top management visibly support the work on cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask what a member of top management did for this work in the last six months."}
            anchors: *degree
          - id: RISK-1g
            kind: practice
            ref: RISK-1g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk programme and mission: does the work on cyber risks protect what matters most to the organisation?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask which business goals the three largest cyber risks endanger."}
            anchors: *degree
          - id: RISK-1h
            kind: practice
            ref: RISK-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Coordination with enterprise risk: are cyber risks managed together with the organisation's other risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Look at the report on all major risks. Cyber risks should be in it, and rated in the same way as, for example, financial risks."}
            anchors: *degree
      - id: RISK-2
        kind: objective
        ref: RISK-2
        text: {en: "Identifying cyber risk"}
        guidance: {en: "How cyber risks are found, who helps, and where they are recorded."}
        children:
          - id: RISK-2a
            kind: practice
            ref: RISK-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Risk identification: do you know your organisation's cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers steal customer data. Ask for three that were found in the last year. Doing this informally is enough."}
            anchors: *degree
          - id: RISK-2b
            kind: practice
            ref: RISK-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk identification method: do you have a defined method for identifying cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. You could identify such risks in an annual workshop with a list of questions. Ask how it is done, and what was found last time."}
            anchors: *degree
          - id: RISK-2c
            kind: practice
            ref: RISK-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Business input on risks: do departments outside IT help to find cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Only the departments know what would happen if their systems failed. Ask which of them took part last time."}
            anchors: *degree
          - id: RISK-2d
            kind: practice
            ref: RISK-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk categories: do you manage similar cyber risks together?"}
            guidance: {en: "Examples of such groups are blackmail and stolen data. Ask for a decision that was made for a whole group."}
            anchors: *degree
          - id: RISK-2e
            kind: practice
            ref: RISK-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk register: are all known cyber risks written down in one place?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Such a list is often called a risk register. Look in it for a risk that everyone talks about."}
            anchors: *degree
          - id: RISK-2f
            kind: practice
            ref: RISK-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk owners: is a person responsible for each cyber risk?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Pick three risks from the list, and ask the people named about them."}
            anchors: *degree
          - id: RISK-2g
            kind: practice
            ref: RISK-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Scheduled risk identification: do you identify cyber risks regularly and after major changes?"}
            guidance: {en: "Examples are a new system, or an attack on a similar organisation. Ask when the last new risk was added to the list."}
            anchors: *degree
          - id: RISK-2h
            kind: practice
            ref: RISK-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Asset data for risk identification: do you use your list of systems to find cyber risks?"}
            guidance: {en: "The list can show, for example, which systems are too old to get updates, or which have no replacement. Ask for a risk that was found in this way."}
            anchors: *degree
          - id: RISK-2i
            kind: practice
            ref: RISK-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Vulnerability data for risks: if a security flaw can't be fixed soon, is it recorded as a cyber risk?"}
            guidance: {en: "An example is an old machine that gets no more updates. Look for it in the list of risks."}
            anchors: *degree
          - id: RISK-2j
            kind: practice
            ref: RISK-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threat data for risks: when a new kind of attack becomes known, do you update your list of cyber risks?"}
            guidance: {en: "Ask which entry was last changed for this reason."}
            anchors: *degree
          - id: RISK-2k
            kind: practice
            ref: RISK-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Third-party data for risks: when a supplier has a security problem, do you consider what it means for your own risks?"}
            guidance: {en: "Ask which entry in the list of risks came from a supplier's problem."}
            anchors: *degree
          - id: RISK-2l
            kind: practice
            ref: RISK-2l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Architecture data for risks: if a system doesn't meet your security requirements, do you record it as a cyber risk?"}
            guidance: {en: "An example is a machine that is still connected to the office network. Look for such a system in the list of risks."}
            anchors: *degree
          - id: RISK-2m
            kind: practice
            ref: RISK-2m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risks between organisations: do you consider that a cyber attack could spread between you and other organisations?"}
            guidance: {en: "Ask whom your failure would hit, such as hospitals or customers, and whose failure would stop you. Both should be in the list of risks."}
            anchors: *degree
      - id: RISK-3
        kind: objective
        ref: RISK-3
        text: {en: "Analysing cyber risk"}
        guidance: {en: "How you judge which cyber risks are the most serious."}
        children:
          - id: RISK-3a
            kind: practice
            ref: RISK-3a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Risk ranking by impact: do you know which cyber risks would do the most damage?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for the three most serious ones, and why. An informal ranking is enough."}
            anchors: *degree
          - id: RISK-3b
            kind: practice
            ref: RISK-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk ranking criteria: do you have criteria for deciding which cyber risks are the most serious?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Usual criteria are how likely something is and how much damage it would do. Apply them to two risks, and see whether you get the same result."}
            anchors: *degree
          - id: RISK-3c
            kind: practice
            ref: RISK-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Impact estimates: do you estimate the possible damage of serious cyber risks in a defined way?"}
            guidance: {en: "An example is days of downtime times the cost of a day. Ask for one such estimate."}
            anchors: *degree
          - id: RISK-3d
            kind: practice
            ref: RISK-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk analysis methods: do you estimate in a defined way how likely serious cyber risks are?"}
            guidance: {en: "The estimate may use figures on real attacks, or tests of your own protection. Ask how it was done for one risk."}
            anchors: *degree
          - id: RISK-3e
            kind: practice
            ref: RISK-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Business input on risk analysis: do the departments affected help to judge serious cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask who estimated the cost of a failure. It should be the people who would have to deal with it."}
            anchors: *degree
          - id: RISK-3f
            kind: practice
            ref: RISK-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Closing of risks: are cyber risks taken off the list once they no longer matter?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask which risk was last removed from the list, and why."}
            anchors: *degree
          - id: RISK-3g
            kind: practice
            ref: RISK-3g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk analysis updates: do you judge cyber risks again regularly and after major changes?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Compare the dates of the largest risks with the last major change, such as a new system."}
            anchors: *degree
      - id: RISK-4
        kind: objective
        ref: RISK-4
        text: {en: "Responding to cyber risk"}
        guidance: {en: "What is done about cyber risks, and whether it helps."}
        children:
          - id: RISK-4a
            kind: practice
            ref: RISK-4a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Risk response: do you do something about your cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. You can reduce a risk, insure it, avoid it or accept it knowingly. Ask what was done about the two largest ones. Doing it informally is enough."}
            anchors: *degree
          - id: RISK-4b
            kind: practice
            ref: RISK-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk response method: do you have a defined method for deciding what to do about a cyber risk?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask who may accept which risk. Look for a recent decision and its reason."}
            anchors: *degree
          - id: RISK-4c
            kind: practice
            ref: RISK-4c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Control evaluation: do you test whether your protective measures really reduce the cyber risks?"}
            guidance: {en: "An example is to test whether the backup works. Ask for the last test, and for a measure that was changed because of it."}
            anchors: *degree
          - id: RISK-4d
            kind: practice
            ref: RISK-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Leadership review of risk: does top management decide whether the remaining cyber risks are acceptable?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. To decide, top management has to know how much damage is possible and how well the protection works. Look for such a decision in the minutes."}
            anchors: *degree
          - id: RISK-4e
            kind: practice
            ref: RISK-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk response reviews: does management regularly reconsider earlier decisions on cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for a risk that was accepted some time ago, and when it was discussed again."}
            anchors: *degree
      - id: RISK-5
        kind: objective
        ref: RISK-5
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: RISK-5a
            kind: practice
            ref: RISK-5a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk management procedures: do people follow written instructions for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask for the instructions and their date. Then watch one task, and see whether it is done as written."}
            anchors: *degree
          - id: RISK-5b
            kind: practice
            ref: RISK-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Risk management resources: are there enough people, money and tools for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask which of these tasks were postponed or dropped in the last year because something was missing."}
            anchors: *degree
          - id: RISK-5c
            kind: practice
            ref: RISK-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk management policy: has management approved binding rules for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Such rules are called a policy. They say what must be done; instructions say how. Ask who approved them, and when they were last reviewed."}
            anchors: *degree
          - id: RISK-5d
            kind: practice
            ref: RISK-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk management responsibilities: is it clear who is responsible for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Look for names in job descriptions. Ask these people what their part is, and what they may decide alone."}
            anchors: *degree
          - id: RISK-5e
            kind: practice
            ref: RISK-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk management skills: do the people responsible for dealing with cyber risks have the skills they need?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask which skills the work requires. Look for training, certificates or experience that match."}
            anchors: *degree
          - id: RISK-5f
            kind: practice
            ref: RISK-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk management effectiveness: do you regularly check how successful you are at dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for the last check, whether things have improved since the one before, and what was changed."}
            anchors: *degree
  - id: ACCESS
    kind: dimension
    ref: ACCESS
    text: {en: "Identity and Access Management"}
    guidance: {en: "Who can get into systems, data and buildings, and how people prove who they are."}
    children:
      - id: ACCESS-1
        kind: objective
        ref: ACCESS-1
        text: {en: "Identities and authentication"}
        guidance: {en: "How people and devices get an account, prove who they are, and lose the account when it is no longer needed."}
        children:
          - id: ACCESS-1a
            kind: practice
            ref: ACCESS-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Identities for people and devices: does everyone who uses your systems have a user account?"}
            guidance: {en: "Devices that connect need an account, too. Ask how the last new employee and the last new device got theirs. Shared accounts are acceptable here, and informal rules are enough."}
            anchors: *degree
          - id: ACCESS-1b
            kind: practice
            ref: ACCESS-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Issue of credentials: do people have to prove who they are before they can use a system?"}
            guidance: {en: "People can use, for example, a password or a smart card. Ask who hands these out, and how they reach the right person. Informal rules are enough."}
            anchors: *degree
          - id: ACCESS-1c
            kind: practice
            ref: ACCESS-1c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Removal of identities: are accounts closed when a person leaves or a device is scrapped?"}
            guidance: {en: "Take the last person who left, and look for their accounts. Doing it informally is enough."}
            anchors: *degree
          - id: ACCESS-1d
            kind: practice
            ref: ACCESS-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Password rules: do your systems refuse weak passwords?"}
            guidance: {en: "Try to set a very short password, or one that you used before, on two systems."}
            anchors: *degree
          - id: ACCESS-1e
            kind: practice
            ref: ACCESS-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Identity directory reviews: does someone regularly check whether all user accounts are still needed?"}
            guidance: {en: "This should also happen after events such as a reorganisation. Ask when it was last done, and which accounts were closed."}
            anchors: *degree
          - id: ACCESS-1f
            kind: practice
            ref: ACCESS-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Deadlines for removing identities: is there a deadline for closing accounts when a person leaves?"}
            guidance: {en: "Ask for the deadline, and compare it with the last three people who left. The same applies to devices that are scrapped."}
            anchors: *degree
          - id: ACCESS-1g
            kind: practice
            ref: ACCESS-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Use of privileged credentials: do administrators use their privileged access only when a task needs them?"}
            guidance: {en: "Administrators can change everything in a system. Ask one of them which account they use for e-mail. It should be a separate one with ordinary rights."}
            anchors: *degree
          - id: ACCESS-1h
            kind: practice
            ref: ACCESS-1h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Strong authentication for risky access: does risky access need more than a password?"}
            guidance: {en: "A second factor, such as a code from an app, stops people who have stolen a password. Look at remote access, administrators and accounts that several people share."}
            anchors: *degree
          - id: ACCESS-1i
            kind: practice
            ref: ACCESS-1i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Multi-factor authentication everywhere: does every sign-in need a second factor as well as the password?"}
            guidance: {en: "This can be a code from an app, or a smart card. Ask which systems can't do this, and why."}
            anchors: *degree
          - id: ACCESS-1j
            kind: practice
            ref: ACCESS-1j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Inactive identities: are accounts blocked if no one has used them for a while?"}
            guidance: {en: "Ask after how many days. Look for accounts that have been unused for longer."}
            anchors: *degree
      - id: ACCESS-2
        kind: objective
        ref: ACCESS-2
        text: {en: "Logical access"}
        guidance: {en: "Who may use which systems and data, and how this is approved and checked."}
        children:
          - id: ACCESS-2a
            kind: practice
            ref: ACCESS-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Access control in systems: do your important systems let in only people who have permission?"}
            guidance: {en: "Look at two of them. Is there a sign-in, and does it keep others out? Simple protection is enough."}
            anchors: *degree
          - id: ACCESS-2b
            kind: practice
            ref: ACCESS-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Removal of system access: do people lose access that they no longer need for their work?"}
            guidance: {en: "Take a person who changed jobs, and look at what they can still open. Doing it informally is enough."}
            anchors: *degree
          - id: ACCESS-2c
            kind: practice
            ref: ACCESS-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "System access requirements: are there written rules on who may use which system?"}
            guidance: {en: "Ask for the rules for one important system. They should also cover remote access."}
            anchors: *degree
          - id: ACCESS-2d
            kind: practice
            ref: ACCESS-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Least privilege in systems: do the rules give people only the access rights that their work requires?"}
            guidance: {en: "Take one job, such as warehouse clerk, and compare its rights with its tasks."}
            anchors: *degree
          - id: ACCESS-2e
            kind: practice
            ref: ACCESS-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Separation of duties in systems: do the rules prevent one person from doing two things that together invite fraud?"}
            guidance: {en: "For example, no one should be able to enter a new supplier and also pay its invoices."}
            anchors: *degree
          - id: ACCESS-2f
            kind: practice
            ref: ACCESS-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Approval of system access: does the person responsible for a system approve who may use it?"}
            guidance: {en: "Take three recent requests for access, and ask who approved them."}
            anchors: *degree
          - id: ACCESS-2g
            kind: practice
            ref: ACCESS-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "High-risk system access: are access rights that could do great damage watched more closely than others?"}
            guidance: {en: "Examples are administrator rights and controlling machines from a distance. Ask what is done differently for them."}
            anchors: *degree
          - id: ACCESS-2h
            kind: practice
            ref: ACCESS-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "System access reviews: does someone regularly check who has access to which system?"}
            guidance: {en: "This should also happen after a reorganisation, and when someone had more rights for a short time. Ask which rights were removed last time."}
            anchors: *degree
          - id: ACCESS-2i
            kind: practice
            ref: ACCESS-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Unusual access attempts: does anyone notice strange attempts to sign in?"}
            guidance: {en: "Examples are many wrong passwords in a row, or a sign-in from an unexpected country. Ask what happens then."}
            anchors: *degree
      - id: ACCESS-3
        kind: objective
        ref: ACCESS-3
        text: {en: "Physical access"}
        guidance: {en: "Who may enter which areas, and how this is approved, recorded and checked."}
        children:
          - id: ACCESS-3a
            kind: practice
            ref: ACCESS-3a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Physical access controls: do locked doors and fences keep unauthorised people away from important equipment?"}
            guidance: {en: "Walk to the server room, and to a cabinet with the controls of a machine. Simple protection is enough."}
            anchors: *degree
          - id: ACCESS-3b
            kind: practice
            ref: ACCESS-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Removal of physical access: do people hand in badges and keys when they no longer need them?"}
            guidance: {en: "Take the last person who left, and ask for their badge and keys. Doing it informally is enough."}
            anchors: *degree
          - id: ACCESS-3c
            kind: practice
            ref: ACCESS-3c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Physical access logs: can you find out who was in a protected area, and when?"}
            guidance: {en: "Ask who was in the server room last week. A list on paper is enough."}
            anchors: *degree
          - id: ACCESS-3d
            kind: practice
            ref: ACCESS-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Physical access requirements: are there written rules on who may enter which area?"}
            guidance: {en: "Ask for the rules for one protected area. They should also cover visitors and external staff."}
            anchors: *degree
          - id: ACCESS-3e
            kind: practice
            ref: ACCESS-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Least privilege on site: may people enter only the areas that they need for their work?"}
            guidance: {en: "Take a protected area, such as a control room. Compare the list of people who may enter with those who work there."}
            anchors: *degree
          - id: ACCESS-3f
            kind: practice
            ref: ACCESS-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Separation of duties on site: do the rules prevent people from giving themselves access to protected areas?"}
            guidance: {en: "The person who hands out badges or keys shouldn't also approve who gets one."}
            anchors: *degree
          - id: ACCESS-3g
            kind: practice
            ref: ACCESS-3g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Approval of physical access: does the person responsible for an area approve who may enter it?"}
            guidance: {en: "Take the last three badges or keys that were issued, and ask who approved them."}
            anchors: *degree
          - id: ACCESS-3h
            kind: practice
            ref: ACCESS-3h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "High-risk physical access: are the most sensitive areas guarded more closely than others?"}
            guidance: {en: "Examples are control rooms and server rooms. Ask what is done differently there, such as cameras or an escort."}
            anchors: *degree
          - id: ACCESS-3i
            kind: practice
            ref: ACCESS-3i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Physical access reviews: does someone regularly check who has which badges and keys?"}
            guidance: {en: "Ask when this was last done, and which badges or keys were taken back."}
            anchors: *degree
          - id: ACCESS-3j
            kind: practice
            ref: ACCESS-3j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Physical access monitoring: would someone notice a break-in, or a person in the wrong place?"}
            guidance: {en: "Ask who would notice a forced door, or a badge that is used at 3 a.m. Ask whether the IT security team would hear of it."}
            anchors: *degree
      - id: ACCESS-4
        kind: objective
        ref: ACCESS-4
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: ACCESS-4a
            kind: practice
            ref: ACCESS-4a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Access management procedures: do people follow written instructions for giving people access to systems and rooms?"}
            guidance: *procedures
            anchors: *degree
          - id: ACCESS-4b
            kind: practice
            ref: ACCESS-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Access management resources: are there enough people, money and tools for giving people access to systems and rooms?"}
            guidance: *resources
            anchors: *degree
          - id: ACCESS-4c
            kind: practice
            ref: ACCESS-4c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Access management policy: has management approved binding rules for giving people access to systems and rooms?"}
            guidance: *policy
            anchors: *degree
          - id: ACCESS-4d
            kind: practice
            ref: ACCESS-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Access management responsibilities: is it clear who is responsible for giving people access to systems and rooms?"}
            guidance: *responsibilities
            anchors: *degree
          - id: ACCESS-4e
            kind: practice
            ref: ACCESS-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Access management skills: do the people responsible for giving people access to systems and rooms have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: ACCESS-4f
            kind: practice
            ref: ACCESS-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Access management effectiveness: do you regularly check how successful you are at giving people access to systems and rooms?"}
            guidance: *effectiveness
            anchors: *degree
  - id: SITUATION
    kind: dimension
    ref: SITUATION
    text: {en: "Situational Awareness"}
    guidance: {en: "What systems record, who watches it, and whether you know at any time how secure your operations are."}
    children:
      - id: SITUATION-1
        kind: objective
        ref: SITUATION-1
        text: {en: "Logging"}
        guidance: {en: "Systems can record who did what and when, in files called logs. This section asks which systems do so, and where the logs are kept."}
        children:
          - id: SITUATION-1a
            kind: practice
            ref: SITUATION-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Logging on critical assets: do your most important systems record what happens in them?"}
            guidance: {en: "Such records are called logs. They show, for example, who signed in and when. Ask to see yesterday's log of two systems. It is enough if only some have one."}
            anchors: *degree
          - id: SITUATION-1b
            kind: practice
            ref: SITUATION-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Logging on exploitable assets: do systems that attackers could use as a way in also record what happens in them?"}
            guidance: {en: "Examples are remote access and laptops for programming machines. Some old devices can't do this; that is acceptable."}
            anchors: *degree
          - id: SITUATION-1c
            kind: practice
            ref: SITUATION-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Logging requirements: have you defined what important systems must log?"}
            guidance: {en: "An example is that every failed sign-in is recorded. Ask for the rules, and compare one system with them."}
            anchors: *degree
          - id: SITUATION-1d
            kind: practice
            ref: SITUATION-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Logging by monitoring tools: have you defined what your security software must log?"}
            guidance: {en: "Examples are virus protection and the firewall, which filters traffic from the internet. Ask for the rules."}
            anchors: *degree
          - id: SITUATION-1e
            kind: practice
            ref: SITUATION-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Log aggregation: are the records of all systems collected in one place?"}
            guidance: {en: "Attackers often delete the records on a system they have broken into. Ask whether a copy would still exist elsewhere."}
            anchors: *degree
          - id: SITUATION-1f
            kind: practice
            ref: SITUATION-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Detailed logging for priority assets: do your most important systems record more than others?"}
            guidance: {en: "Compare one very important system with an ordinary one."}
            anchors: *degree
      - id: SITUATION-2
        kind: objective
        ref: SITUATION-2
        text: {en: "Monitoring"}
        guidance: {en: "Who looks at records and alarms, and which signs point to an attack."}
        children:
          - id: SITUATION-2a
            kind: practice
            ref: SITUATION-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Log reviews: does someone look for signs of an attack in your systems?"}
            guidance: {en: "Systems record, for example, who signed in and when. Ask who last looked at such records, and what they found. Now and then is enough."}
            anchors: *degree
          - id: SITUATION-2b
            kind: practice
            ref: SITUATION-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Alert reviews: does someone read the warnings of your security software?"}
            guidance: {en: "Examples are virus protection and the firewall. Ask what happened after the last three warnings. Now and then is enough."}
            anchors: *degree
          - id: SITUATION-2c
            kind: practice
            ref: SITUATION-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Monitoring requirements: have you defined what must be monitored, and how quickly someone must respond?"}
            guidance: {en: "Ask for the rules. Then check how long it took until someone looked at the last alarm."}
            anchors: *degree
          - id: SITUATION-2d
            kind: practice
            ref: SITUATION-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Indicators of unusual activity: have you defined which signs in your systems point to an attack?"}
            guidance: {en: "An example is a large amount of data leaving at night. Ask for three such signs, and whether control systems for machines are watched, too."}
            anchors: *degree
          - id: SITUATION-2e
            kind: practice
            ref: SITUATION-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Alarms and alerts: do your systems raise an alarm when something looks like an attack?"}
            guidance: {en: "Ask which alarm was last added or changed, and why."}
            anchors: *degree
          - id: SITUATION-2f
            kind: practice
            ref: SITUATION-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat-based monitoring: would you notice the kinds of attack that you expect most?"}
            guidance: {en: "An example is blackmail with encrypted data. Ask what would raise an alarm before it is too late."}
            anchors: *degree
          - id: SITUATION-2g
            kind: practice
            ref: SITUATION-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Closer monitoring of priority assets: are your most important systems watched more closely than others?"}
            guidance: {en: "Ask what is different, such as more alarms or faster reactions."}
            anchors: *degree
          - id: SITUATION-2h
            kind: practice
            ref: SITUATION-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk-based indicators: do you look for warning signs of your largest cyber risks?"}
            guidance: {en: "If the largest risk is that hackers stop production, a sign could be unknown software on a control system. Take one risk, and ask for its sign."}
            anchors: *degree
          - id: SITUATION-2i
            kind: practice
            ref: SITUATION-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Indicator reviews: do you regularly review which signs point to an attack?"}
            guidance: {en: "This should also happen after changes to systems. Ask which sign was last added or dropped."}
            anchors: *degree
      - id: SITUATION-3
        kind: objective
        ref: SITUATION-3
        text: {en: "Overall security picture"}
        guidance: {en: "How information from many sources is put together, and how you switch to an emergency mode."}
        children:
          - id: SITUATION-3a
            kind: practice
            ref: SITUATION-3a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security status reports: do the right people learn how secure your operations are at the moment?"}
            guidance: {en: "This can be a short report, a screen or a regular meeting. Ask who gets the information."}
            anchors: *degree
          - id: SITUATION-3b
            kind: practice
            ref: SITUATION-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Operational picture: can you see in one place whether your operations are running normally?"}
            guidance: {en: "The data comes from monitoring the systems. Ask where you can see it right now."}
            anchors: *degree
          - id: SITUATION-3c
            kind: practice
            ref: SITUATION-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Information from within the organisation: do other departments tell the security team about unusual events?"}
            guidance: {en: "Examples are a break-in, planned repairs or many calls to the help desk. Without this, the team may misread an alarm. Ask for the last case."}
            anchors: *degree
          - id: SITUATION-3d
            kind: practice
            ref: SITUATION-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Status reporting requirements: have you defined who is told what about the state of security, and how quickly?"}
            guidance: {en: "Ask for the list of recipients and the deadlines."}
            anchors: *degree
          - id: SITUATION-3e
            kind: practice
            ref: SITUATION-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Information from outside: do warnings from outside reach everyone who needs them?"}
            guidance: {en: "Such warnings come, for example, from authorities and suppliers. Ask two departments when they last received one."}
            anchors: *degree
          - id: SITUATION-3f
            kind: practice
            ref: SITUATION-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Near-real-time security picture: can you see within minutes if something looks like an attack anywhere in your systems?"}
            guidance: {en: "This needs central software that compares the data of all systems, including those that control machines. Ask how old its data is."}
            anchors: *degree
          - id: SITUATION-3g
            kind: practice
            ref: SITUATION-3g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Predefined operating states: have you planned emergency modes for times of danger?"}
            guidance: {en: "Examples are running machines by hand, or cutting off the internet. Ask where this is written down, who may order it, and how it works."}
            anchors: *degree
      - id: SITUATION-4
        kind: objective
        ref: SITUATION-4
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: SITUATION-4a
            kind: practice
            ref: SITUATION-4a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Monitoring procedures: do people follow written instructions for watching your systems for signs of an attack?"}
            guidance: *procedures
            anchors: *degree
          - id: SITUATION-4b
            kind: practice
            ref: SITUATION-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Monitoring resources: are there enough people, money and tools for watching your systems for signs of an attack?"}
            guidance: *resources
            anchors: *degree
          - id: SITUATION-4c
            kind: practice
            ref: SITUATION-4c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Monitoring policy: has management approved binding rules for watching your systems for signs of an attack?"}
            guidance: *policy
            anchors: *degree
          - id: SITUATION-4d
            kind: practice
            ref: SITUATION-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Monitoring responsibilities: is it clear who is responsible for watching your systems for signs of an attack?"}
            guidance: *responsibilities
            anchors: *degree
          - id: SITUATION-4e
            kind: practice
            ref: SITUATION-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Monitoring skills: do the people responsible for watching your systems for signs of an attack have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: SITUATION-4f
            kind: practice
            ref: SITUATION-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Monitoring effectiveness: do you regularly check how successful you are at watching your systems for signs of an attack?"}
            guidance: *effectiveness
            anchors: *degree
  - id: RESPONSE
    kind: dimension
    ref: RESPONSE
    text: {en: "Event and Incident Response, Continuity of Operations"}
    guidance: {en: "How cyber attacks and other security incidents are noticed and handled, and how your operations keep running."}
    children:
      - id: RESPONSE-1
        kind: objective
        ref: RESPONSE-1
        text: {en: "Detecting events"}
        guidance: {en: "How suspicious events are noticed, reported and compared."}
        children:
          - id: RESPONSE-1a
            kind: practice
            ref: RESPONSE-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Event reporting: do employees report suspicious events to a fixed contact?"}
            guidance: {en: "An example is a computer that suddenly behaves strangely. Ask three employees whom they would tell, and whether such reports are written down. Informal rules are enough."}
            anchors: *degree
          - id: RESPONSE-1b
            kind: practice
            ref: RESPONSE-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Event detection criteria: have you defined what counts as suspicious in your systems?"}
            guidance: {en: "For example, one wrong password is normal, but a hundred are not. Ask for the rules."}
            anchors: *degree
          - id: RESPONSE-1c
            kind: practice
            ref: RESPONSE-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Event records: is everything that counts as suspicious written down?"}
            guidance: {en: "Take three recent cases, such as an unusual sign-in, and look for the records."}
            anchors: *degree
          - id: RESPONSE-1d
            kind: practice
            ref: RESPONSE-1d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Event correlation: do you check whether suspicious events are connected?"}
            guidance: {en: "A strange e-mail and an unusual sign-in may be parts of one attack. Ask for a case in which a connection was found."}
            anchors: *degree
          - id: RESPONSE-1e
            kind: practice
            ref: RESPONSE-1e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk-based event detection: when new dangers become known, do you change what you watch for?"}
            guidance: {en: "Ask which alarm was last added because of a new kind of attack."}
            anchors: *degree
          - id: RESPONSE-1f
            kind: practice
            ref: RESPONSE-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Detection from the overall picture: do the people who look for attacks also know what else is going on?"}
            guidance: {en: "These people should hear of planned repairs, break-ins and warnings from outside. Ask how they learn of these."}
            anchors: *degree
      - id: RESPONSE-2
        kind: objective
        ref: RESPONSE-2
        text: {en: "Analysing events and declaring incidents"}
        guidance: {en: "How you decide whether something suspicious is a security incident, and who is told."}
        children:
          - id: RESPONSE-2a
            kind: practice
            ref: RESPONSE-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Incident criteria: have you agreed when something suspicious counts as a security incident?"}
            guidance: {en: "An example is unauthorised people seeing customer data. Ask two people who handle such cases; they should give the same answer. Informal rules are enough."}
            anchors: *degree
          - id: RESPONSE-2b
            kind: practice
            ref: RESPONSE-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Event analysis: does someone examine suspicious events to find out whether they are an attack?"}
            guidance: {en: "Take two recent cases, and ask who decided, and why. Doing it informally is enough."}
            anchors: *degree
          - id: RESPONSE-2c
            kind: practice
            ref: RESPONSE-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Formal incident criteria: does a document say how much harm makes something a security incident?"}
            guidance: {en: "An example is that more than ten employees can't work. Ask for the approved document."}
            anchors: *degree
          - id: RESPONSE-2d
            kind: practice
            ref: RESPONSE-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Recognising incidents: when something suspicious meets your own criteria for a security incident, is it always officially treated as one?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Otherwise the plan for such incidents isn't used. Take three recent cases, and check whether the decisions follow the criteria."}
            anchors: *degree
          - id: RESPONSE-2e
            kind: practice
            ref: RESPONSE-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Incident criteria updates: do you regularly review what counts as a security incident?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. This should also happen when you have learned something from an incident. Ask what was last changed, and why."}
            anchors: *degree
          - id: RESPONSE-2f
            kind: practice
            ref: RESPONSE-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Event and incident register: are all security incidents recorded in one place until they are resolved?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Suspicious events belong there, too. Ask how many cases are open, and how old the oldest is."}
            anchors: *degree
          - id: RESPONSE-2g
            kind: practice
            ref: RESPONSE-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Incident notification: after a security incident, is everyone informed who must know?"}
            guidance: {en: "Examples are top management, authorities, customers and suppliers. Ask for the list, and who was informed last time."}
            anchors: *degree
          - id: RESPONSE-2h
            kind: practice
            ref: RESPONSE-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Incident and risk criteria: do you treat an event as a security incident if it touches one of your largest cyber risks?"}
            guidance: {en: "If stolen customer data is a top risk, even a small leak should count. Compare the two sets of rules."}
            anchors: *degree
          - id: RESPONSE-2i
            kind: practice
            ref: RESPONSE-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Incident correlation: do you compare past security incidents to find what they have in common?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Ask for a cause that several incidents shared, and what was done about it."}
            anchors: *degree
      - id: RESPONSE-3
        kind: objective
        ref: RESPONSE-3
        text: {en: "Responding to incidents"}
        guidance: {en: "Who does what in a security incident, such as a cyber attack, and how you practise and learn from it."}
        children:
          - id: RESPONSE-3a
            kind: practice
            ref: RESPONSE-3a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Incident responders: have you agreed who does what in a cyber attack?"}
            guidance: {en: "Ask who leads, and who may shut down a system. An informal agreement is enough."}
            anchors: *degree
          - id: RESPONSE-3b
            kind: practice
            ref: RESPONSE-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Incident response: in a cyber attack, do you limit the damage and get back to normal work?"}
            guidance: {en: "Take the last security incident, and ask what was done in the first hours. Doing it informally is enough."}
            anchors: *degree
          - id: RESPONSE-3c
            kind: practice
            ref: RESPONSE-3c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Incident reporting: are security incidents reported to management and the authorities?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Many countries require this by law. Ask who was told last time, and when. Doing it informally is enough."}
            anchors: *degree
          - id: RESPONSE-3d
            kind: practice
            ref: RESPONSE-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Incident response plans: is there a written plan for cyber attacks?"}
            guidance: {en: "It should cover everything from preparation to what was learned. Ask for its date, and whether it can be read when all computers are down."}
            anchors: *degree
          - id: RESPONSE-3e
            kind: practice
            ref: RESPONSE-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Response according to plan: in a cyber attack, do people follow the written plan?"}
            guidance: {en: "Take the last incident or exercise, and compare what was done with the plan."}
            anchors: *degree
          - id: RESPONSE-3f
            kind: practice
            ref: RESPONSE-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Incident communications plan: does a plan set out who informs whom during a cyber attack?"}
            guidance: {en: "Look for phone numbers, a person who speaks to the press, and a way to reach people without e-mail."}
            anchors: *degree
          - id: RESPONSE-3g
            kind: practice
            ref: RESPONSE-3g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Incident response exercises: do you regularly practise what to do in a cyber attack?"}
            guidance: {en: "It is enough to talk through an example around a table. Ask when this was last done, who took part, and what was changed afterwards."}
            anchors: *degree
          - id: RESPONSE-3h
            kind: practice
            ref: RESPONSE-3h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Lessons learned: after a security incident, do you write down what to do better next time, and then do it?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Ask for the notes on the last incident, and for what has been done since."}
            anchors: *degree
          - id: RESPONSE-3i
            kind: practice
            ref: RESPONSE-3i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Root cause analysis: after a security incident, do you find and remove its cause?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Ask what made the last one possible, and why it can't happen again."}
            anchors: *degree
          - id: RESPONSE-3j
            kind: practice
            ref: RESPONSE-3j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "External coordination: have you agreed with suppliers and the police how you would work together in a cyber attack?"}
            guidance: {en: "Ask for phone numbers and contracts that are ready to use. Ask who would secure evidence."}
            anchors: *degree
          - id: RESPONSE-3k
            kind: practice
            ref: RESPONSE-3k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Joint exercises: do you practise for cyber attacks together with other organisations?"}
            guidance: {en: "Examples are authorities and neighbouring companies. Ask for the last exercise, and what was changed afterwards."}
            anchors: *degree
          - id: RESPONSE-3l
            kind: practice
            ref: RESPONSE-3l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Incidents and operating states: have you defined when a cyber attack makes you switch to an emergency mode?"}
            guidance: {en: "An emergency mode is, for example, running machines by hand or cutting off the internet. Ask who decides."}
            anchors: *degree
      - id: RESPONSE-4
        kind: objective
        ref: RESPONSE-4
        text: {en: "Continuity of operations"}
        guidance: {en: "How your operations keep running after a cyber attack: plans, backup copies, spare parts and exercises."}
        children:
          - id: RESPONSE-4a
            kind: practice
            ref: RESPONSE-4a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Continuity plans: do you know how to keep working after a cyber attack?"}
            guidance: {en: "Ask how you would work tomorrow without your main system, and how it would be restored. Informal plans are enough."}
            anchors: *degree
          - id: RESPONSE-4b
            kind: practice
            ref: RESPONSE-4b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Tested backups: can lost data be restored from backup copies?"}
            guidance: {en: "Ask which file or system was last restored, and when. Trying it now and then is enough."}
            anchors: *degree
          - id: RESPONSE-4c
            kind: practice
            ref: RESPONSE-4c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Need for spares: do you know for which devices you need a spare?"}
            guidance: {en: "Ask which computer or controller would take weeks to replace. An informal list is enough."}
            anchors: *degree
          - id: RESPONSE-4d
            kind: practice
            ref: RESPONSE-4d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Cyber incidents in continuity plans: do your emergency plans also cover cyber attacks?"}
            guidance: {en: "Many plans only cover fire or flood. Ask whether they would work if all data were unreadable."}
            anchors: *degree
          - id: RESPONSE-4e
            kind: practice
            ref: RESPONSE-4e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Minimum operations: do your emergency plans say what must keep running at all costs?"}
            guidance: {en: "Ask which work must go on in the first 24 hours, who does it, and which systems it needs."}
            anchors: *degree
          - id: RESPONSE-4f
            kind: practice
            ref: RESPONSE-4f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Critical assets in continuity plans: do your emergency plans say how to replace important equipment and data?"}
            guidance: {en: "Pick a device, an application and a set of data. The plan should say where to get a replacement."}
            anchors: *degree
          - id: RESPONSE-4g
            kind: practice
            ref: RESPONSE-4g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Recovery objectives: have you defined how quickly important systems must be restored after a failure?"}
            guidance: {en: "An example is four hours for the control room. It should also be defined how much data may be lost, such as the last hour's."}
            anchors: *degree
          - id: RESPONSE-4h
            kind: practice
            ref: RESPONSE-4h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Activation of continuity plans: is it clear when the emergency plans come into force?"}
            guidance: {en: "Ask a person who handles cyber attacks and one who keeps operations running. They should give the same answer."}
            anchors: *degree
          - id: RESPONSE-4i
            kind: practice
            ref: RESPONSE-4i
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Continuity exercises: do you regularly practise your emergency plans?"}
            guidance: {en: "An example is to work without the main system for a day. Ask when this was last done, and what came of it."}
            anchors: *degree
          - id: RESPONSE-4j
            kind: practice
            ref: RESPONSE-4j
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Backup protection: are backup copies protected as well as the original data?"}
            guidance: {en: "Compare who can read, change or delete the copies with who can do this with the originals."}
            anchors: *degree
          - id: RESPONSE-4k
            kind: practice
            ref: RESPONSE-4k
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Backup separation: are backup copies kept where an attacker can't reach them?"}
            guidance: {en: "Ask whether someone with a stolen administrator password could delete the copies as well."}
            anchors: *degree
          - id: RESPONSE-4l
            kind: practice
            ref: RESPONSE-4l
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Available spares: do you have a spare for each device that needs one?"}
            guidance: {en: "Look at two of them in the store. Would they fit and work?"}
            anchors: *degree
          - id: RESPONSE-4m
            kind: practice
            ref: RESPONSE-4m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Threats in continuity plans: is there an emergency plan for each kind of danger that you expect?"}
            guidance: {en: "Examples are blackmail by hackers and the loss of a supplier. Pick two dangers from your list of risks, and ask for the plans."}
            anchors: *degree
          - id: RESPONSE-4n
            kind: practice
            ref: RESPONSE-4n
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Priority risks in exercises: do you practise for your most serious cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Compare what the last exercises were about with the top of your list of risks."}
            anchors: *degree
          - id: RESPONSE-4o
            kind: practice
            ref: RESPONSE-4o
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Recovery results: after a failure or a test, do you check whether systems were restored quickly enough?"}
            guidance: {en: "Ask how long it took last time, how long it was allowed to take, and what was changed."}
            anchors: *degree
          - id: RESPONSE-4p
            kind: practice
            ref: RESPONSE-4p
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Continuity plan reviews: are the emergency plans reviewed regularly?"}
            guidance: {en: "Ask when this was last done. Then call two of the phone numbers in the plan."}
            anchors: *degree
      - id: RESPONSE-5
        kind: objective
        ref: RESPONSE-5
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: RESPONSE-5a
            kind: practice
            ref: RESPONSE-5a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Response and continuity procedures: do people follow written instructions for dealing with cyber attacks and keeping operations running?"}
            guidance: *procedures
            anchors: *degree
          - id: RESPONSE-5b
            kind: practice
            ref: RESPONSE-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Response and continuity resources: are there enough people, money and tools for dealing with cyber attacks and keeping operations running?"}
            guidance: *resources
            anchors: *degree
          - id: RESPONSE-5c
            kind: practice
            ref: RESPONSE-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Response and continuity policy: has management approved binding rules for dealing with cyber attacks and keeping operations running?"}
            guidance: *policy
            anchors: *degree
          - id: RESPONSE-5d
            kind: practice
            ref: RESPONSE-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Response and continuity responsibilities: is it clear who is responsible for dealing with cyber attacks and keeping operations running?"}
            guidance: *responsibilities
            anchors: *degree
          - id: RESPONSE-5e
            kind: practice
            ref: RESPONSE-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Response and continuity skills: do the people responsible for dealing with cyber attacks and keeping operations running have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: RESPONSE-5f
            kind: practice
            ref: RESPONSE-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Response and continuity effectiveness: do you regularly check how successful you are at dealing with cyber attacks and keeping operations running?"}
            guidance: *effectiveness
            anchors: *degree
  - id: THIRD-PARTIES
    kind: dimension
    ref: THIRD-PARTIES
    text: {en: "Third-Party Risk Management"}
    guidance: {en: "Which suppliers and partners your operations depend on, and which risks they bring."}
    children:
      - id: THIRD-PARTIES-1
        kind: objective
        ref: THIRD-PARTIES-1
        text: {en: "Identifying and prioritising third parties"}
        guidance: {en: "Which suppliers and partners you have, what they can get into, and which of them matter most."}
        children:
          - id: THIRD-PARTIES-1a
            kind: practice
            ref: THIRD-PARTIES-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "IT and OT dependencies: do you know which other companies your computers and control systems depend on?"}
            guidance: {en: "Include cloud providers, and departments that run systems for you. An informal list is enough."}
            anchors: *degree
          - id: THIRD-PARTIES-1b
            kind: practice
            ref: THIRD-PARTIES-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Third parties with access: do you know which other companies can get into your systems or have your data?"}
            guidance: {en: "Examples are firms that maintain machines over the internet. An informal list is enough."}
            anchors: *degree
          - id: THIRD-PARTIES-1c
            kind: practice
            ref: THIRD-PARTIES-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Third-party risk identification: do you have a defined method for identifying the risks a supplier poses?"}
            guidance: {en: "An example is a list of questions that each supplier must answer. Ask for the answers of two suppliers."}
            anchors: *degree
          - id: THIRD-PARTIES-1d
            kind: practice
            ref: THIRD-PARTIES-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Third-party priorities: have you identified which suppliers and partners matter most to you?"}
            guidance: {en: "Ask for the first five and the reasons."}
            anchors: *degree
          - id: THIRD-PARTIES-1e
            kind: practice
            ref: THIRD-PARTIES-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "High-impact third parties: are suppliers treated as more important if their failure would hurt you badly?"}
            guidance: {en: "Examples are a supplier you can't replace, and one that can change everything in your systems."}
            anchors: *degree
          - id: THIRD-PARTIES-1f
            kind: practice
            ref: THIRD-PARTIES-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Updated third-party priorities: do you regularly review which suppliers matter most?"}
            guidance: {en: "This should also happen after major changes. Look for your newest supplier in the list."}
            anchors: *degree
      - id: THIRD-PARTIES-2
        kind: objective
        ref: THIRD-PARTIES-2
        text: {en: "Managing third-party risk"}
        guidance: {en: "How you check the security of suppliers and products, and what contracts say about it."}
        children:
          - id: THIRD-PARTIES-2a
            kind: practice
            ref: THIRD-PARTIES-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Supplier security: before you choose a supplier, do you check how well it is protected against attacks?"}
            guidance: {en: "Ask what was checked before the last contract. An informal check is enough."}
            anchors: *degree
          - id: THIRD-PARTIES-2b
            kind: practice
            ref: THIRD-PARTIES-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Product security: before you buy a product, do you check how secure it is?"}
            guidance: {en: "An example is whether a machine's default password can be changed. Ask what was checked at the last purchase. An informal check is enough."}
            anchors: *degree
          - id: THIRD-PARTIES-2c
            kind: practice
            ref: THIRD-PARTIES-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Third-party security requirements: have you defined what you require of a supplier, depending on the risk it poses?"}
            guidance: {en: "A company that can get into your systems should meet stricter rules than one that delivers paper. Ask for the rules for one supplier."}
            anchors: *degree
          - id: THIRD-PARTIES-2d
            kind: practice
            ref: THIRD-PARTIES-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Third-party selection: do you choose suppliers in a defined way that includes their security?"}
            guidance: {en: "An example is a list of points to compare. Ask for it for the last two choices."}
            anchors: *degree
          - id: THIRD-PARTIES-2e
            kind: practice
            ref: THIRD-PARTIES-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Stricter controls by priority: do your most important suppliers have to meet stricter security rules than others?"}
            guidance: {en: "For example, a supplier that can get into your systems may need more than a password to sign in. Compare the rules for a very important supplier with those for an ordinary one."}
            anchors: *degree
          - id: THIRD-PARTIES-2f
            kind: practice
            ref: THIRD-PARTIES-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security in contracts: do contracts say what suppliers must do for security?"}
            guidance: {en: "Look in two contracts. Must the supplier tell you of a cyber attack, and how quickly?"}
            anchors: *degree
          - id: THIRD-PARTIES-2g
            kind: practice
            ref: THIRD-PARTIES-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Supplier attestations: do suppliers regularly prove that they meet your security requirements?"}
            guidance: {en: "Proof can be a certificate, an audit report or a signed list of questions. Check the date."}
            anchors: *degree
          - id: THIRD-PARTIES-2h
            kind: practice
            ref: THIRD-PARTIES-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Secure development by suppliers: must suppliers of software prevent security flaws while they develop it?"}
            guidance: {en: "This also concerns machines that contain software. Ask for the clause in a contract."}
            anchors: *degree
          - id: THIRD-PARTIES-2i
            kind: practice
            ref: THIRD-PARTIES-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Product support periods: before you buy a product, do you check how long it will get security updates?"}
            guidance: {en: "A machine may run for 20 years, but get updates for only five. Ask what was checked at the last purchase."}
            anchors: *degree
          - id: THIRD-PARTIES-2j
            kind: practice
            ref: THIRD-PARTIES-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Counterfeits and tampering: when you buy equipment or software, do you make sure that it is genuine?"}
            guidance: {en: "Counterfeits can contain a back door for attackers. Ask whether you buy from authorised dealers and check deliveries."}
            anchors: *degree
          - id: THIRD-PARTIES-2k
            kind: practice
            ref: THIRD-PARTIES-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Bills of materials: before you choose an important system, do you check which components from other companies it contains?"}
            guidance: {en: "A security flaw in one component endangers the whole system. Ask the supplier for the list of components, and what was checked in it."}
            anchors: *degree
          - id: THIRD-PARTIES-2l
            kind: practice
            ref: THIRD-PARTIES-2l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Hosting and data sources: before you choose an important online system, do you check who runs it and where its data comes from?"}
            guidance: {en: "Ask in which country the data is stored, and which other companies are involved."}
            anchors: *degree
          - id: THIRD-PARTIES-2m
            kind: practice
            ref: THIRD-PARTIES-2m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Acceptance testing: is the security of new equipment checked before you accept it?"}
            guidance: {en: "Ask for the last acceptance report. It should say, for example, that default passwords were changed."}
            anchors: *degree
      - id: THIRD-PARTIES-3
        kind: objective
        ref: THIRD-PARTIES-3
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: THIRD-PARTIES-3a
            kind: practice
            ref: THIRD-PARTIES-3a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Third-party risk procedures: do people follow written instructions for checking how secure suppliers are?"}
            guidance: *procedures
            anchors: *degree
          - id: THIRD-PARTIES-3b
            kind: practice
            ref: THIRD-PARTIES-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Third-party risk resources: are there enough people, money and tools for checking how secure suppliers are?"}
            guidance: *resources
            anchors: *degree
          - id: THIRD-PARTIES-3c
            kind: practice
            ref: THIRD-PARTIES-3c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Third-party risk policy: has management approved binding rules for checking how secure suppliers are?"}
            guidance: *policy
            anchors: *degree
          - id: THIRD-PARTIES-3d
            kind: practice
            ref: THIRD-PARTIES-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Third-party risk responsibilities: is it clear who is responsible for checking how secure suppliers are?"}
            guidance: *responsibilities
            anchors: *degree
          - id: THIRD-PARTIES-3e
            kind: practice
            ref: THIRD-PARTIES-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Third-party risk skills: do the people who check suppliers' security have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: THIRD-PARTIES-3f
            kind: practice
            ref: THIRD-PARTIES-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Third-party risk effectiveness: do you regularly check whether your checks of suppliers' security are good enough?"}
            guidance: *effectiveness
            anchors: *degree
  - id: WORKFORCE
    kind: dimension
    ref: WORKFORCE
    text: {en: "Workforce Management"}
    guidance: {en: "Checks before hiring, security rules for staff, training, and who has which security task."}
    children:
      - id: WORKFORCE-1
        kind: objective
        ref: WORKFORCE-1
        text: {en: "Workforce controls"}
        guidance: {en: "Checks before hiring, rules for using computers, and what happens when people leave or change jobs."}
        children:
          - id: WORKFORCE-1a
            kind: practice
            ref: WORKFORCE-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Background checks: do you check new employees before you hire them?"}
            guidance: {en: "Examples are references and certificates. Ask what was checked for the last person hired. An informal check is enough."}
            anchors: *degree
          - id: WORKFORCE-1b
            kind: practice
            ref: WORKFORCE-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Security when people leave: when people leave, are their accounts and keys taken back?"}
            guidance: {en: "Take the last person who left, and check their accounts, keys and devices. Doing it informally is enough."}
            anchors: *degree
          - id: WORKFORCE-1c
            kind: practice
            ref: WORKFORCE-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Repeated checks for critical positions: are people who can get into your most important systems checked again from time to time?"}
            guidance: {en: "An example is a new criminal record check every five years, where the law allows it. Ask which jobs this applies to."}
            anchors: *degree
          - id: WORKFORCE-1d
            kind: practice
            ref: WORKFORCE-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Leavers and transfers: have you defined the security steps to take when people leave or change jobs?"}
            guidance: {en: "Take a person who changed jobs. Are the old access rights gone, and was a new background check needed?"}
            anchors: *degree
          - id: WORKFORCE-1e
            kind: practice
            ref: WORKFORCE-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Acceptable use: do employees know the rules for using your computers and data?"}
            guidance: {en: "One such rule is that employees mustn't share passwords. Ask three employees for two rules that apply to them."}
            anchors: *degree
          - id: WORKFORCE-1f
            kind: practice
            ref: WORKFORCE-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk-based background checks: are people checked more thoroughly the more damage they could do?"}
            guidance: {en: "This includes external staff. Ask what is checked for an office clerk, and what for an administrator who can change every system."}
            anchors: *degree
          - id: WORKFORCE-1g
            kind: practice
            ref: WORKFORCE-1g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Disciplinary process: have you defined what happens to people who break security rules?"}
            guidance: {en: "Ask for the steps, such as a warning, and whether employees know them."}
            anchors: *degree
      - id: WORKFORCE-2
        kind: objective
        ref: WORKFORCE-2
        text: {en: "Security awareness"}
        guidance: {en: "How employees learn about attacks, and whether it changes what they do."}
        children:
          - id: WORKFORCE-2a
            kind: practice
            ref: WORKFORCE-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Security awareness activities: do employees learn how to recognise cyber attacks?"}
            guidance: {en: "Examples are short talks, posters and harmless fake e-mails as a test. Now and then is enough."}
            anchors: *degree
          - id: WORKFORCE-2b
            kind: practice
            ref: WORKFORCE-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security awareness objectives: have you defined what employees should know and do about cybersecurity?"}
            guidance: {en: "An example is that everyone reports suspicious e-mails. Ask for this year's goals."}
            anchors: *degree
          - id: WORKFORCE-2c
            kind: practice
            ref: WORKFORCE-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Threat-based awareness objectives: do employees learn about the attacks that are most likely to hit you?"}
            guidance: {en: "If you expect fake invoices, accounting must know about them. Pick a likely attack, and ask who has learned about it."}
            anchors: *degree
          - id: WORKFORCE-2d
            kind: practice
            ref: WORKFORCE-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Regular awareness activities: are employees regularly reminded of cyber attacks?"}
            guidance: {en: "Ask for the dates of the last three talks, e-mails or posters, and for the next one."}
            anchors: *degree
          - id: WORKFORCE-2e
            kind: practice
            ref: WORKFORCE-2e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Role-based awareness activities: do employees learn what matters for cybersecurity in their particular job?"}
            guidance: {en: "Ask what accounting learns, what machine operators learn, and what top management learns."}
            anchors: *degree
          - id: WORKFORCE-2f
            kind: practice
            ref: WORKFORCE-2f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Awareness of operating states: do employees know what they have to do in an emergency mode?"}
            guidance: {en: "An emergency mode is, for example, running machines by hand during a cyber attack. Ask an employee what would change for them."}
            anchors: *degree
          - id: WORKFORCE-2g
            kind: practice
            ref: WORKFORCE-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Awareness effectiveness: do you check whether employees really behave more securely?"}
            guidance: {en: "An example is to count how many report a harmless fake e-mail. Ask for the figures, and what was changed because of them."}
            anchors: *degree
      - id: WORKFORCE-3
        kind: objective
        ref: WORKFORCE-3
        text: {en: "Security responsibilities"}
        guidance: {en: "Which security tasks there are, who does them, and who can stand in."}
        children:
          - id: WORKFORCE-3a
            kind: practice
            ref: WORKFORCE-3a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Security tasks: do you know which security tasks have to be done?"}
            guidance: {en: "Examples are installing updates and approving access. An informal list is enough."}
            anchors: *degree
          - id: WORKFORCE-3b
            kind: practice
            ref: WORKFORCE-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Responsibilities by person: does each security task have a person who does it?"}
            guidance: {en: "Ask who installs updates, and who deals with a cyber attack. An informal agreement is enough."}
            anchors: *degree
          - id: WORKFORCE-3c
            kind: practice
            ref: WORKFORCE-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Responsibilities by role: do security tasks belong to a job rather than to a certain person?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access to systems. If a task belongs to a job, the successor takes it over. Include tasks that other companies do for you. Ask who would do a task if the usual person left."}
            anchors: *degree
          - id: WORKFORCE-3d
            kind: practice
            ref: WORKFORCE-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Documented responsibilities: does a document say who does which security task?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access. Look in job descriptions and contracts."}
            anchors: *degree
          - id: WORKFORCE-3e
            kind: practice
            ref: WORKFORCE-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Responsibility reviews: do you regularly review who does which security task?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access. The review should also happen after a reorganisation. Ask what was last changed."}
            anchors: *degree
          - id: WORKFORCE-3f
            kind: practice
            ref: WORKFORCE-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Cover and succession: would security tasks still be done if a key person were away?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access to systems. Pick one person, and ask what would stop if they left tomorrow."}
            anchors: *degree
      - id: WORKFORCE-4
        kind: objective
        ref: WORKFORCE-4
        text: {en: "Developing the workforce"}
        guidance: {en: "Which skills for cybersecurity you need, which are missing, and what you do about it."}
        children:
          - id: WORKFORCE-4a
            kind: practice
            ref: WORKFORCE-4a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Security training: can people with security tasks get training for them?"}
            guidance: {en: "Examples of such tasks are installing updates and watching alarms. Ask two people when they were last trained. An informal offer is enough."}
            anchors: *degree
          - id: WORKFORCE-4b
            kind: practice
            ref: WORKFORCE-4b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Skill needs and gaps: do you know which cybersecurity skills your organisation lacks?"}
            guidance: {en: "Think of today and the next few years. Ask for the most important missing skill. An informal answer is enough."}
            anchors: *degree
          - id: WORKFORCE-4c
            kind: practice
            ref: WORKFORCE-4c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Closing skill gaps: does the organisation train or hire people for the cybersecurity skills it lacks?"}
            guidance: {en: "Take two missing skills, and ask what was done about each. It also helps to keep good people."}
            anchors: *degree
          - id: WORKFORCE-4d
            kind: practice
            ref: WORKFORCE-4d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Training before access: must people complete security training before they may use your most important systems?"}
            guidance: {en: "Take three people, and compare the date of the training with the date of their access."}
            anchors: *degree
          - id: WORKFORCE-4e
            kind: practice
            ref: WORKFORCE-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Training effectiveness: do you regularly check whether security training helps?"}
            guidance: {en: "Ask how this was checked, and which course was changed because of it."}
            anchors: *degree
          - id: WORKFORCE-4f
            kind: practice
            ref: WORKFORCE-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Professional development: can people with important security tasks keep learning?"}
            guidance: {en: "Examples are courses, conferences and certificates. Ask who did what in the last year."}
            anchors: *degree
      - id: WORKFORCE-5
        kind: objective
        ref: WORKFORCE-5
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: WORKFORCE-5a
            kind: practice
            ref: WORKFORCE-5a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Workforce security procedures: do people follow written instructions for checking new staff and training them in security?"}
            guidance: *procedures
            anchors: *degree
          - id: WORKFORCE-5b
            kind: practice
            ref: WORKFORCE-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Workforce security resources: are there enough people, money and tools for checking new staff and training them in security?"}
            guidance: *resources
            anchors: *degree
          - id: WORKFORCE-5c
            kind: practice
            ref: WORKFORCE-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Workforce security policy: has management approved binding rules for checking new staff and training them in security?"}
            guidance: *policy
            anchors: *degree
          - id: WORKFORCE-5d
            kind: practice
            ref: WORKFORCE-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Workforce security responsibilities: is it clear who is responsible for checking new staff and training them in security?"}
            guidance: *responsibilities
            anchors: *degree
          - id: WORKFORCE-5e
            kind: practice
            ref: WORKFORCE-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Workforce security skills: do the people responsible for checking new staff and training them in security have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: WORKFORCE-5f
            kind: practice
            ref: WORKFORCE-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Workforce security effectiveness: do you regularly check how successful you are at checking new staff and training them in security?"}
            guidance: *effectiveness
            anchors: *degree
  - id: ARCHITECTURE
    kind: dimension
    ref: ARCHITECTURE
    text: {en: "Cybersecurity Architecture"}
    guidance: {en: "How networks, systems, software and data are planned and protected."}
    children:
      - id: ARCHITECTURE-1
        kind: objective
        ref: ARCHITECTURE-1
        text: {en: "Architecture strategy and programme"}
        guidance: {en: "The master plan for protecting networks and systems (the security architecture), who decides on it, and whether systems follow it."}
        children:
          - id: ARCHITECTURE-1a
            kind: practice
            ref: ARCHITECTURE-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Security architecture strategy: do you have an idea of how networks and systems should be built to keep attackers out?"}
            guidance: {en: "An example is to keep machines and offices in separate networks. Ask what should be different in three years. An informal idea is enough."}
            anchors: *degree
          - id: ARCHITECTURE-1b
            kind: practice
            ref: ARCHITECTURE-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Aligned architecture strategy: does the strategy for building secure networks and systems fit your other plans for IT and security?"}
            guidance: {en: "Ask for the written strategy and its date. Compare it with the plans for cybersecurity and for the organisation's IT systems."}
            anchors: *degree
          - id: ARCHITECTURE-1c
            kind: practice
            ref: ARCHITECTURE-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Documented security architecture: does an up-to-date document show how your systems are protected?"}
            guidance: {en: "It is often a drawing of the networks. Ask for it, and look for two important systems, including one that controls machines."}
            anchors: *degree
          - id: ARCHITECTURE-1d
            kind: practice
            ref: ARCHITECTURE-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Architecture governance: must exceptions from your security rules for networks and systems be approved?"}
            guidance: {en: "An example is a machine that is connected to the internet after all. Ask for one such exception and its end date. Ask when the design of the networks was last reviewed."}
            anchors: *degree
          - id: ARCHITECTURE-1e
            kind: practice
            ref: ARCHITECTURE-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Sponsorship of security architecture: does top management visibly support building secure networks and systems?"}
            guidance: {en: "Ask for a decision or a budget from the last year that shows it."}
            anchors: *degree
          - id: ARCHITECTURE-1f
            kind: practice
            ref: ARCHITECTURE-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security requirements for assets: have you defined how well each kind of system must be protected?"}
            guidance: {en: "Ask what applies to a new server and to the controller of a new machine."}
            anchors: *degree
          - id: ARCHITECTURE-1g
            kind: practice
            ref: ARCHITECTURE-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Controls that meet requirements: do you have a suitable measure for each of your security requirements?"}
            guidance: {en: "If data must survive a fire, the measure could be a backup copy at another site. Pick three requirements, and ask for the measures."}
            anchors: *degree
          - id: ARCHITECTURE-1h
            kind: practice
            ref: ARCHITECTURE-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Link to enterprise architecture: is security part of the planning of your IT systems?"}
            guidance: {en: "Ask whether the people who plan IT and those who plan security work together, and for one decision they made together."}
            anchors: *degree
          - id: ARCHITECTURE-1i
            kind: practice
            ref: ARCHITECTURE-1i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Architecture conformance: do you regularly check whether systems and networks are built as planned?"}
            guidance: {en: "Over time, people add connections that no one planned. Ask for the last check, and what it found."}
            anchors: *degree
          - id: ARCHITECTURE-1j
            kind: practice
            ref: ARCHITECTURE-1j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Risk-based architecture: are networks and systems built to withstand the attacks that you expect most?"}
            guidance: {en: "Take one of your largest cyber risks, and ask what in the design of the network protects you against it."}
            anchors: *degree
          - id: ARCHITECTURE-1k
            kind: practice
            ref: ARCHITECTURE-1k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Operating states in the architecture: are your systems built so that you can switch to an emergency mode?"}
            guidance: {en: "An example is that machines keep running when the office network is cut off. Ask how this would be done."}
            anchors: *degree
      - id: ARCHITECTURE-2
        kind: objective
        ref: ARCHITECTURE-2
        text: {en: "Network protections"}
        guidance: {en: "How networks are divided and watched, and which devices may connect."}
        children:
          - id: ARCHITECTURE-2a
            kind: practice
            ref: ARCHITECTURE-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Network protections: is your network protected against attacks from the internet?"}
            guidance: {en: "Ask what stands between your network and the internet. Usually it is a firewall, a device that filters traffic. Simple protection is enough."}
            anchors: *degree
          - id: ARCHITECTURE-2b
            kind: practice
            ref: ARCHITECTURE-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Separation of IT and OT: are the office network and the control systems of machines separated from each other?"}
            guidance: {en: "If they aren't, a virus from an office computer can stop machines. Ask how an office computer could reach a machine. Simple separation is enough."}
            anchors: *degree
          - id: ARCHITECTURE-2c
            kind: practice
            ref: ARCHITECTURE-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Network protections by asset type: are there special network rules for risky connections?"}
            guidance: {en: "Examples are Wi-Fi, remote access, cloud services and devices of other companies. Ask for the rules for three of them."}
            anchors: *degree
          - id: ARCHITECTURE-2d
            kind: practice
            ref: ARCHITECTURE-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Zones for critical assets: are your most important systems in separate parts of the network?"}
            guidance: {en: "If one part is attacked, the others are still safe. Ask for a plan of the network, and look for three important systems."}
            anchors: *degree
          - id: ARCHITECTURE-2e
            kind: practice
            ref: ARCHITECTURE-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Least privilege in networks: does your network allow only the connections that are needed?"}
            guidance: {en: "Every open connection is a possible way in for attackers. Ask when unused ones were last closed."}
            anchors: *degree
          - id: ARCHITECTURE-2f
            kind: practice
            ref: ARCHITECTURE-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Network traffic control: does a firewall check what passes between sensitive parts of your network?"}
            guidance: {en: "A firewall lets only certain traffic through. Ask which parts are protected in this way."}
            anchors: *degree
          - id: ARCHITECTURE-2g
            kind: practice
            ref: ARCHITECTURE-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Web and e-mail protection: are harmful websites and e-mails blocked?"}
            guidance: {en: "Ask what happens to e-mails with dangerous links or a forged sender."}
            anchors: *degree
          - id: ARCHITECTURE-2h
            kind: practice
            ref: ARCHITECTURE-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Zones for all assets: is every system in a part of the network that protects it well enough?"}
            guidance: {en: "Pick five systems at random. Ask in which part each one is, and why."}
            anchors: *degree
          - id: ARCHITECTURE-2i
            kind: practice
            ref: ARCHITECTURE-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Separate networks: do very sensitive systems have a network of their own, with separate passwords?"}
            guidance: {en: "Ask whether someone with a stolen office password could get in."}
            anchors: *degree
          - id: ARCHITECTURE-2j
            kind: practice
            ref: ARCHITECTURE-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "OT independence from IT: would your machines keep running if the office IT failed?"}
            guidance: {en: "Ask for a test or a real case. Sometimes machines stop because their operators can't sign in."}
            anchors: *degree
          - id: ARCHITECTURE-2k
            kind: practice
            ref: ARCHITECTURE-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Control of connected devices: does your network reject devices that you don't know?"}
            guidance: {en: "With permission, plug a private laptop into a free network socket, and see what happens."}
            anchors: *degree
          - id: ARCHITECTURE-2l
            kind: practice
            ref: ARCHITECTURE-2l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Isolation of compromised assets: can you quickly cut off a hacked computer from the rest of the network?"}
            guidance: {en: "Ask who can do it, how long it takes, and whether it also works for a whole site."}
            anchors: *degree
      - id: ARCHITECTURE-3
        kind: objective
        ref: ARCHITECTURE-3
        text: {en: "IT and OT asset security"}
        guidance: {en: "How each computer and control system is protected."}
        children:
          - id: ARCHITECTURE-3a
            kind: practice
            ref: ARCHITECTURE-3a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Access protection for critical assets: are your most important systems protected by both a locked door and a password?"}
            guidance: {en: "Take two of them. Ask who can touch them, and who can sign in. Simple protection is enough."}
            anchors: *degree
          - id: ARCHITECTURE-3b
            kind: practice
            ref: ARCHITECTURE-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Endpoint protection: are your most important computers protected against viruses and other attacks?"}
            guidance: {en: "Check a server, and a computer that controls a machine. Some old devices can't run virus protection and need to be protected in another way. Simple protection is enough."}
            anchors: *degree
          - id: ARCHITECTURE-3c
            kind: practice
            ref: ARCHITECTURE-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Least privilege on assets: can users change only what they need to on their computer?"}
            guidance: {en: "Ask who can install software on an ordinary office computer, and why."}
            anchors: *degree
          - id: ARCHITECTURE-3d
            kind: practice
            ref: ARCHITECTURE-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Least functionality: is software that no one needs removed, and are unused functions switched off?"}
            guidance: {en: "Everything that is installed is a possible way in for attackers. Take one system, and ask what each piece of software on it is for."}
            anchors: *degree
          - id: ARCHITECTURE-3e
            kind: practice
            ref: ARCHITECTURE-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Secure settings at deployment: are new devices set up securely before they are used?"}
            guidance: {en: "An example is to change the default password. Take the newest device, and ask for the checklist or template that was used."}
            anchors: *degree
          - id: ARCHITECTURE-3f
            kind: practice
            ref: ARCHITECTURE-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Required security software: must every device have security software, such as virus protection?"}
            guidance: {en: "Ask which devices don't have it, and why. Some machines can't run it."}
            anchors: *degree
          - id: ARCHITECTURE-3g
            kind: practice
            ref: ARCHITECTURE-3g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Removable media: do you control which USB sticks and external drives may be connected?"}
            guidance: {en: "USB sticks can carry viruses. Ask how a technician's USB stick gets to a machine."}
            anchors: *degree
          - id: ARCHITECTURE-3h
            kind: practice
            ref: ARCHITECTURE-3h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Controls for every asset: is every system protected in some way, even if it is too old for updates?"}
            guidance: {en: "An old machine can be cut off from the network, for example. Pick an old system, and ask what protects it."}
            anchors: *degree
          - id: ARCHITECTURE-3i
            kind: practice
            ref: ARCHITECTURE-3i
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Maintenance and capacity: are all computers and control systems maintained before they fail or fill up?"}
            guidance: {en: "Ask for the maintenance plan, and for the system that will run out of space first."}
            anchors: *degree
          - id: ARCHITECTURE-3j
            kind: practice
            ref: ARCHITECTURE-3j
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Physical operating environment: is IT equipment protected from heat, damp, fire and power cuts?"}
            guidance: {en: "Look at the server room. Is there cooling, a fire alarm and emergency power?"}
            anchors: *degree
          - id: ARCHITECTURE-3k
            kind: practice
            ref: ARCHITECTURE-3k
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Stricter controls for priority assets: are your most important systems better protected than ordinary ones?"}
            guidance: {en: "Compare one of them with an ordinary office computer."}
            anchors: *degree
          - id: ARCHITECTURE-3l
            kind: practice
            ref: ARCHITECTURE-3l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Firmware control: do you control who may change the built-in software of devices?"}
            guidance: {en: "This software is called firmware. An attacker who changes it controls the device. Ask who may update it on a machine, and which version is installed."}
            anchors: *degree
          - id: ARCHITECTURE-3m
            kind: practice
            ref: ARCHITECTURE-3m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Blocking unauthorised code: do computers refuse to run software that you haven't approved?"}
            guidance: {en: "With permission, try to start unknown software on an office computer, and see what happens."}
            anchors: *degree
      - id: ARCHITECTURE-4
        kind: objective
        ref: ARCHITECTURE-4
        text: {en: "Software security"}
        guidance: {en: "Security of software that you buy or develop yourself."}
        children:
          - id: ARCHITECTURE-4a
            kind: practice
            ref: ARCHITECTURE-4a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Secure development for priority assets: if you develop software for your most important systems, do you prevent security flaws?"}
            guidance: {en: "Ask whether a second person checks the program code, and whether it is tested for security flaws."}
            anchors: *degree
          - id: ARCHITECTURE-4b
            kind: practice
            ref: ARCHITECTURE-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Vendor development for priority assets: before you buy software for your most important systems, do you check how carefully it is developed?"}
            guidance: {en: "A careful company tests its software for security flaws. Ask what proof it gave at the last purchase."}
            anchors: *degree
          - id: ARCHITECTURE-4c
            kind: practice
            ref: ARCHITECTURE-4c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Secure software configuration: must new software be set up securely, whether bought or developed in-house?"}
            guidance: {en: "An example is to change default passwords. Ask what was done for the software that was introduced last."}
            anchors: *degree
          - id: ARCHITECTURE-4d
            kind: practice
            ref: ARCHITECTURE-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Secure development of all software: do you prevent security flaws in all software that you develop?"}
            guidance: {en: "Small tools and spreadsheets with built-in programs (macros) count, too. Pick one, and ask who checked and tested it."}
            anchors: *degree
          - id: ARCHITECTURE-4e
            kind: practice
            ref: ARCHITECTURE-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Vendor development of all software: before you buy any software, do you check how carefully it is developed?"}
            guidance: {en: "Pick a small purchase, and ask what proof the company gave that it tests for security flaws."}
            anchors: *degree
          - id: ARCHITECTURE-4f
            kind: practice
            ref: ARCHITECTURE-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Application security reviews: does a security specialist look at all new software before it is used?"}
            guidance: {en: "This also applies to major changes. Ask for the last review, and for something that had to be changed."}
            anchors: *degree
          - id: ARCHITECTURE-4g
            kind: practice
            ref: ARCHITECTURE-4g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Software authenticity: before you install software, do you check that it is genuine?"}
            guidance: {en: "Attackers spread fake updates. Manufacturers sign theirs electronically. Ask how this signature is checked, also for the software of machines."}
            anchors: *degree
          - id: ARCHITECTURE-4h
            kind: practice
            ref: ARCHITECTURE-4h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Application security testing: if software was made specially for you, do specialists regularly test it for security flaws?"}
            guidance: {en: "This should also happen after changes. Ask for the last test and its results."}
            anchors: *degree
      - id: ARCHITECTURE-5
        kind: objective
        ref: ARCHITECTURE-5
        text: {en: "Data security"}
        guidance: {en: "How data is protected when it is stored and sent."}
        children:
          - id: ARCHITECTURE-5a
            kind: practice
            ref: ARCHITECTURE-5a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Protection of stored sensitive data: is confidential data protected so that only authorised people can read it?"}
            guidance: {en: "Ask where customer or personnel data is stored, and who can open it. Simple protection is enough."}
            anchors: *degree
          - id: ARCHITECTURE-5b
            kind: practice
            ref: ARCHITECTURE-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Stored data by category: is confidential data protected wherever it is stored?"}
            guidance: {en: "You need to define which data this applies to, such as personnel files. Check the copies as well, such as exported lists and backups."}
            anchors: *degree
          - id: ARCHITECTURE-5c
            kind: practice
            ref: ARCHITECTURE-5c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Data in transit by category: is confidential data protected whenever it is sent?"}
            guidance: {en: "You need to define which data this applies to, such as customer data. Follow it from one system to a partner."}
            anchors: *degree
          - id: ARCHITECTURE-5d
            kind: practice
            ref: ARCHITECTURE-5d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Encryption by category: is very confidential data always encrypted?"}
            guidance: {en: "Encrypted data is unreadable without the right key. You need to define which data this applies to. Check it where it is stored and when it is sent."}
            anchors: *degree
          - id: ARCHITECTURE-5e
            kind: practice
            ref: ARCHITECTURE-5e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Key management: are the electronic keys for encrypted data managed safely?"}
            guidance: {en: "If a key is stolen, others can read the data. If it is lost, no one can. Ask who can get at the keys, and when they are replaced."}
            anchors: *degree
          - id: ARCHITECTURE-5f
            kind: practice
            ref: ARCHITECTURE-5f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Data leakage prevention: would something stop a person from taking confidential data out of the organisation?"}
            guidance: {en: "Ask what would happen if someone copied the customer file to a private cloud account."}
            anchors: *degree
          - id: ARCHITECTURE-5g
            kind: practice
            ref: ARCHITECTURE-5g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Data on lost devices: if a laptop or phone is stolen, does its data stay unreadable?"}
            guidance: {en: "This is the case if the device is encrypted. Check three devices, including one that technicians use."}
            anchors: *degree
          - id: ARCHITECTURE-5h
            kind: practice
            ref: ARCHITECTURE-5h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Protection against unauthorised changes: would you notice if someone secretly changed data or software?"}
            guidance: {en: "An example is a changed setting of a machine. Ask who would notice, and how."}
            anchors: *degree
      - id: ARCHITECTURE-6
        kind: objective
        ref: ARCHITECTURE-6
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: ARCHITECTURE-6a
            kind: practice
            ref: ARCHITECTURE-6a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security architecture procedures: do people follow written instructions for planning how networks and systems are protected?"}
            guidance: *procedures
            anchors: *degree
          - id: ARCHITECTURE-6b
            kind: practice
            ref: ARCHITECTURE-6b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Security architecture resources: are there enough people, money and tools for planning how networks and systems are protected?"}
            guidance: *resources
            anchors: *degree
          - id: ARCHITECTURE-6c
            kind: practice
            ref: ARCHITECTURE-6c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Security architecture policy: has management approved binding rules for planning how networks and systems are protected?"}
            guidance: *policy
            anchors: *degree
          - id: ARCHITECTURE-6d
            kind: practice
            ref: ARCHITECTURE-6d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Security architecture responsibilities: is it clear who is responsible for planning how networks and systems are protected?"}
            guidance: *responsibilities
            anchors: *degree
          - id: ARCHITECTURE-6e
            kind: practice
            ref: ARCHITECTURE-6e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Security architecture skills: do the people responsible for planning how networks and systems are protected have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: ARCHITECTURE-6f
            kind: practice
            ref: ARCHITECTURE-6f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Security architecture effectiveness: do you regularly check how successful you are at planning how networks and systems are protected?"}
            guidance: *effectiveness
            anchors: *degree
  - id: PROGRAM
    kind: dimension
    ref: PROGRAM
    text: {en: "Cybersecurity Program Management"}
    guidance: {en: "How cybersecurity is planned and led in the whole organisation."}
    children:
      - id: PROGRAM-1
        kind: objective
        ref: PROGRAM-1
        text: {en: "Programme strategy"}
        guidance: {en: "What the organisation wants to achieve with its work on cybersecurity, and whether this supports its goals."}
        children:
          - id: PROGRAM-1a
            kind: practice
            ref: PROGRAM-1a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Cybersecurity programme strategy: has management decided what it wants to achieve in cybersecurity?"}
            guidance: {en: "An example is that operations never stop for more than a day. Ask management. An informal answer is enough."}
            anchors: *degree
          - id: PROGRAM-1b
            kind: practice
            ref: PROGRAM-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Goals and objectives: are there written goals for cybersecurity?"}
            guidance: {en: "An example is to install urgent updates within five days. Ask how you will know that a goal has been reached."}
            anchors: *degree
          - id: PROGRAM-1c
            kind: practice
            ref: PROGRAM-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Strategy and mission: do the goals for cybersecurity follow from what matters most to the organisation?"}
            guidance: {en: "Compare them with the business goals, and with what customers and the public depend on."}
            anchors: *degree
          - id: PROGRAM-1d
            kind: practice
            ref: PROGRAM-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Programme oversight: does a document say who oversees cybersecurity and how decisions are made?"}
            guidance: {en: "Ask who checks the progress, how often, and with which reports."}
            anchors: *degree
          - id: PROGRAM-1e
            kind: practice
            ref: PROGRAM-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Programme structure: does a document say which teams and people work on cybersecurity?"}
            guidance: {en: "Ask for a chart, and compare it with who really does the work."}
            anchors: *degree
          - id: PROGRAM-1f
            kind: practice
            ref: PROGRAM-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Standards and guidelines: does a document say which security standards you follow?"}
            guidance: {en: "An example is ISO 27001. Ask for the list, and why each was chosen."}
            anchors: *degree
          - id: PROGRAM-1g
            kind: practice
            ref: PROGRAM-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Compliance requirements: does a document say which laws and contracts require cybersecurity from you?"}
            guidance: {en: "Include rules for your sector and certificates that customers demand."}
            anchors: *degree
          - id: PROGRAM-1h
            kind: practice
            ref: PROGRAM-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Strategy updates: are the goals and plans for cybersecurity reviewed regularly and after major changes?"}
            guidance: {en: "Ask what was last changed, and why."}
            anchors: *degree
      - id: PROGRAM-2
        kind: objective
        ref: PROGRAM-2
        text: {en: "Running the programme"}
        guidance: {en: "Who leads the work on cybersecurity, who supports it, and whether it is checked."}
        children:
          - id: PROGRAM-2a
            kind: practice
            ref: PROGRAM-2a
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            text: {en: "Senior management support: does someone in top management support the work on cybersecurity?"}
            guidance: {en: "Ask who last helped, and how, for example with money or a decision. Informal support is enough."}
            anchors: *degree
          - id: PROGRAM-2b
            kind: practice
            ref: PROGRAM-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Programme according to strategy: is the work on cybersecurity organised as planned?"}
            guidance: {en: "Compare the teams and tasks with what the written strategy says."}
            anchors: *degree
          - id: PROGRAM-2c
            kind: practice
            ref: PROGRAM-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Sponsorship of the programme: do employees notice that top management supports cybersecurity?"}
            guidance: {en: "Ask two department heads how they notice it."}
            anchors: *degree
          - id: PROGRAM-2d
            kind: practice
            ref: PROGRAM-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Sponsorship of policies: does top management stand behind the security rules?"}
            guidance: {en: "One such rule is that employees mustn't share passwords. Look for top management's signature under the rules. Ask for a case in which a rule was enforced although someone important objected."}
            anchors: *degree
          - id: PROGRAM-2e
            kind: practice
            ref: PROGRAM-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Programme leadership: is one person in charge of cybersecurity, with enough power to get things done?"}
            guidance: {en: "Ask whom this person reports to, and what they may decide alone."}
            anchors: *degree
          - id: PROGRAM-2f
            kind: practice
            ref: PROGRAM-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Stakeholder involvement: do all departments concerned have a say in cybersecurity?"}
            guidance: {en: "Examples are production, the legal department, HR and purchasing. Ask who came to the last meetings."}
            anchors: *degree
          - id: PROGRAM-2g
            kind: practice
            ref: PROGRAM-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Programme reviews: do you regularly check whether the work on cybersecurity brings you closer to your goals?"}
            guidance: {en: "Ask for the last check, and for something that was started or stopped because of it."}
            anchors: *degree
          - id: PROGRAM-2h
            kind: practice
            ref: PROGRAM-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Independent reviews: do independent people regularly check whether your security rules are followed?"}
            guidance: {en: "The people who check can come from internal audit or from another company. Ask for their last report, and which problems are still open."}
            anchors: *degree
          - id: PROGRAM-2i
            kind: practice
            ref: PROGRAM-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Legal and regulatory compliance: do you meet the laws on cybersecurity?"}
            guidance: {en: "An example is the duty to report attacks to the authorities. Take two such duties, and ask who takes care of them."}
            anchors: *degree
          - id: PROGRAM-2j
            kind: practice
            ref: PROGRAM-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Contribution to the field: do you share what you learn about cybersecurity with other organisations?"}
            guidance: {en: "An example is a working group that writes guidelines for your sector. Ask for something that you contributed."}
            anchors: *degree
      - id: PROGRAM-3
        kind: objective
        ref: PROGRAM-3
        text: {en: "Management activities"}
        guidance: {en: "Written instructions, enough people and money, binding rules, clear responsibilities, skills, and a regular check of how well it works."}
        children:
          - id: PROGRAM-3a
            kind: practice
            ref: PROGRAM-3a
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Programme management procedures: do people follow written instructions for planning and leading the work on cybersecurity?"}
            guidance: *procedures
            anchors: *degree
          - id: PROGRAM-3b
            kind: practice
            ref: PROGRAM-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            text: {en: "Programme management resources: are there enough people, money and tools for planning and leading the work on cybersecurity?"}
            guidance: *resources
            anchors: *degree
          - id: PROGRAM-3c
            kind: practice
            ref: PROGRAM-3c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Programme management policy: has management approved binding rules for planning and leading the work on cybersecurity?"}
            guidance: *policy
            anchors: *degree
          - id: PROGRAM-3d
            kind: practice
            ref: PROGRAM-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Programme management responsibilities: is it clear who is responsible for planning and leading the work on cybersecurity?"}
            guidance: *responsibilities
            anchors: *degree
          - id: PROGRAM-3e
            kind: practice
            ref: PROGRAM-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Programme management skills: do the people responsible for planning and leading the work on cybersecurity have the skills they need?"}
            guidance: *skills
            anchors: *degree
          - id: PROGRAM-3f
            kind: practice
            ref: PROGRAM-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            text: {en: "Programme management effectiveness: do you regularly check how successful you are at planning and leading the work on cybersecurity?"}
            guidance: *effectiveness
            anchors: *degree
