# C2M2 2.1: 10 domains, 43 objectives, 356 practices. Identifiers, levels and domain names come from the model. Titles,
# questions, guidance and advice are our own wording; the official wording can be attached by import.
#
# Each practice has its own advice: a concrete step and the evidence that an assessor asks for. A largely implemented
# practice already counts, so its advice names only the evidence. Each piece fits the title of an action (200 characters).
muster_pack: 1
id: c2m2-2
version: "2.1"
title: {en: "C2M2 2.1: Cybersecurity Capability Maturity Model"}
purpose:
  en: "For operators of energy and other critical infrastructure, and for any organisation with IT and operational technology (OT). Assess one part of your operations at a time, such as power distribution; C2M2 calls it the function. 356 practices in 10 domains give each domain a maturity indicator level (MIL) from 0 to 3. A domain reaches a level once all practices of that level and the levels below are implemented; there is no overall level. The questions need no second document, and the official wording can be attached by import. A full assessment takes a group about a day, one domain about an hour."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Identifiers, levels, domains and the subject of each practice: Cybersecurity Capability Maturity Model (C2M2), version 2.1, US Department of Energy, June 2022. Titles, questions, guidance and advice are our own; the text of the model is not part of this pack."
languages: [en]

headline:
  text:
    en: "Of the security domains, {levels}"
  note:
    en: "MIL stands for maturity indicator level. It runs from MIL0 to MIL3."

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
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "List of critical systems"}
            text: {en: "Is there a list of the computers and control systems that your operations can't do without?"}
            guidance: {en: "Control systems steer machines, such as pumps or conveyor belts. Ask for the list, and check that it names the systems whose failure would stop work. An informal list is enough."}
            anchors: &degree
              NI: {en: "We don't do this. We may have plans or ideas for it."}
              PI: {en: "We do part of this. Important parts are still missing."}
              LI: {en: "We do this, but know what we could do better."}
              FI: {en: "We do this, and know of nothing to improve."}
            recommendation:
              NI: &asset-1a {en: "Ask shift leaders which computers and controllers would halt operations if they failed, and write them down. Evidence: a list of critical IT and OT assets."}
              PI: *asset-1a
              LI: {en: "Have the evidence ready: a list of critical IT and OT assets."}
          - id: ASSET-1b
            kind: practice
            ref: ASSET-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Inventory of likely entry points"}
            text: {en: "Does your list of systems also include those that an attacker could use as a way in?"}
            guidance: {en: "Examples are systems for remote access, test systems and laptops for programming machines. Ask IT which systems would help an attacker most, and look for them in the list."}
            anchors: *degree
            recommendation:
              NI: &asset-1b {en: "Trace the routes into the plant, and add jump hosts, modems and engineering laptops to the inventory. Evidence: inventory entries for jump hosts, modems and engineering laptops."}
              PI: *asset-1b
              LI: {en: "Have the evidence ready: inventory entries for jump hosts, modems and engineering laptops."}
          - id: ASSET-1c
            kind: practice
            ref: ASSET-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Ranking of systems by importance"}
            text: {en: "Have you defined which computers and control systems matter most?"}
            guidance: {en: "One criterion is how badly your operations need the system. Pick five systems, and ask how important each one is and for what reason."}
            anchors: *degree
            recommendation:
              NI: &asset-1c {en: "Rank systems by how soon their loss would interrupt service. Evidence: the criteria for ranking systems and a priority beside each asset."}
              PI: *asset-1c
              LI: {en: "Have the evidence ready: the criteria for ranking systems and a priority beside each asset."}
          - id: ASSET-1d
            kind: practice
            ref: ASSET-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Ranking systems by attack value"}
            text: {en: "When you decide which systems matter most, do you consider how useful each one would be to an attacker?"}
            guidance: {en: "A system for remote access may be used by few people, but opens the door to everything else."}
            anchors: *degree
            recommendation:
              NI: &asset-1d {en: "Raise the priority of systems that give control over others, such as directory and update servers. Evidence: asset priority criteria that include value to an attacker."}
              PI: *asset-1d
              LI: {en: "Have the evidence ready: asset priority criteria that include value to an attacker."}
          - id: ASSET-1e
            kind: practice
            ref: ASSET-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Detail in the asset inventory"}
            text: {en: "Does your list of systems say where each one is, who is responsible for it and which software version it has?"}
            guidance: {en: "When a manufacturer warns of a security flaw, the list should show which systems are affected and whom to call. Check five entries."}
            anchors: *degree
            recommendation:
              NI: &asset-1e {en: "Add location, owner, and software and firmware version to each inventory entry. Evidence: an inventory query that finds every device affected by one advisory."}
              PI: *asset-1e
              LI: {en: "Have the evidence ready: an inventory query that finds every device affected by one advisory."}
          - id: ASSET-1f
            kind: practice
            ref: ASSET-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Complete asset inventory"}
            text: {en: "Does your list of systems include every computer and every control system?"}
            guidance: {en: "Walk through one site, and look for five devices in the list. IT can also compare it with an automatic search of the network."}
            anchors: *degree
            recommendation:
              NI: &asset-1f {en: "Walk down each site and listen passively on the OT network to find unlisted devices. Evidence: discovery results reconciled with the asset inventory."}
              PI: *asset-1f
              LI: {en: "Have the evidence ready: discovery results reconciled with the asset inventory."}
          - id: ASSET-1g
            kind: practice
            ref: ASSET-1g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Up-to-date asset inventory"}
            text: {en: "Is your list of computers and control systems updated regularly and after each change?"}
            guidance: {en: "Take the last three devices that were installed or removed, and look for them in the list."}
            anchors: *degree
            recommendation:
              NI: &asset-1g {en: "Make an inventory update part of closing every installation or removal job. Evidence: inventory entries for the last three devices installed or removed."}
              PI: *asset-1g
              LI: {en: "Have the evidence ready: inventory entries for the last three devices installed or removed."}
          - id: ASSET-1h
            kind: practice
            ref: ASSET-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Wiping of retired equipment"}
            text: {en: "Is all data erased from devices before they are passed on or scrapped?"}
            guidance: {en: "Ask for proof for the last three devices. Include printers, leased equipment and the controllers of machines."}
            anchors: *degree
            recommendation:
              NI: &asset-1h {en: "Add a wiping step to decommissioning, including the memory cards of controllers and relays. Evidence: wiping records for retired equipment, by serial number."}
              PI: *asset-1h
              LI: {en: "Have the evidence ready: wiping records for retired equipment, by serial number."}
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
            title: {en: "List of critical information"}
            text: {en: "Is there a list of the information that your operations can't do without?"}
            guidance: {en: "Examples are customer data and the settings of machines. Check that the list names the data whose loss would stop work. An informal list is enough."}
            anchors: *degree
            recommendation:
              NI: &asset-2a {en: "Write down the data you could not operate without, such as set points, control logic and customer records. Evidence: a list of critical information."}
              PI: *asset-2a
              LI: {en: "Have the evidence ready: a list of critical information."}
          - id: ASSET-2b
            kind: practice
            ref: ASSET-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Inventory of data attackers want"}
            text: {en: "Does your list of important information also include what would help an attacker?"}
            guidance: {en: "Examples are plans of the network or the site, and copies of system settings."}
            anchors: *degree
            recommendation:
              NI: &asset-2b {en: "Add network diagrams, password stores and protection settings to the information inventory. Evidence: inventory entries for data that would help to plan an attack."}
              PI: *asset-2b
              LI: {en: "Have the evidence ready: inventory entries for data that would help to plan an attack."}
          - id: ASSET-2c
            kind: practice
            ref: ASSET-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Information classification"}
            text: {en: "Have you defined how important each kind of information is to your operations?"}
            guidance: {en: "Many organisations use classes such as normal, important and critical. Pick five kinds of information, and ask for the class and the reason."}
            anchors: *degree
            recommendation:
              NI: &asset-2c {en: "Sort information into a few categories by the harm its loss, change or disclosure would do. Evidence: the definitions of information categories and the data in each."}
              PI: *asset-2c
              LI: {en: "Have the evidence ready: the definitions of information categories and the data in each."}
          - id: ASSET-2d
            kind: practice
            ref: ASSET-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Classifying data by attack value"}
            text: {en: "When you classify information, do you consider how useful it would be to an attacker?"}
            guidance: {en: "You could work without a plan of the network, but an attacker could do a lot with it."}
            anchors: *degree
            recommendation:
              NI: &asset-2d {en: "Ask what an intruder could do with each kind of data, and move the dangerous kinds up a category. Evidence: classification criteria that cover misuse by an attacker."}
              PI: *asset-2d
              LI: {en: "Have the evidence ready: classification criteria that cover misuse by an attacker."}
          - id: ASSET-2e
            kind: practice
            ref: ASSET-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Detail in the information inventory"}
            text: {en: "Does your list of important information say where it is stored, who is responsible for it and where its backup is?"}
            guidance: {en: "If data is lost, the list should show where the copy is and who decides what to do. Check five entries."}
            anchors: *degree
            recommendation:
              NI: &asset-2e {en: "Note the owner, storage place and backup location of each important data set. Evidence: information inventory entries with owner, location and backup."}
              PI: *asset-2e
              LI: {en: "Have the evidence ready: information inventory entries with owner, location and backup."}
          - id: ASSET-2f
            kind: practice
            ref: ASSET-2f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Complete information inventory"}
            text: {en: "Does your list of important information include everything that your operations need?"}
            guidance: {en: "Ask two departments which data they couldn't work without, and look for it in the list. Include data in cloud services."}
            anchors: *degree
            recommendation:
              NI: &asset-2f {en: "Follow each operating process from start to finish, and list the data it uses that is not yet recorded. Evidence: process maps checked against the information inventory."}
              PI: *asset-2f
              LI: {en: "Have the evidence ready: process maps checked against the information inventory."}
          - id: ASSET-2g
            kind: practice
            ref: ASSET-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Up-to-date information inventory"}
            text: {en: "Is your list of important information updated regularly and after each change?"}
            guidance: {en: "Take the software that was introduced last, and check that its data is in the list."}
            anchors: *degree
            recommendation:
              NI: &asset-2g {en: "Have data owners confirm their entries yearly and whenever an application is added or moved. Evidence: the change history of the information inventory."}
              PI: *asset-2g
              LI: {en: "Have the evidence ready: the change history of the information inventory."}
          - id: ASSET-2h
            kind: practice
            ref: ASSET-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Secure disposal of information"}
            text: {en: "Is information that is no longer needed destroyed safely?"}
            guidance: {en: "The more confidential it is, the more thorough the method, such as shredding. Ask for a recent example. Include paper and backup copies."}
            anchors: *degree
            recommendation:
              NI: &asset-2h {en: "Set a destruction method for each data category, covering paper, files and cloud copies. Evidence: shredding certificates and deletion logs for each category of information."}
              PI: *asset-2h
              LI: {en: "Have the evidence ready: shredding certificates and deletion logs for each category of information."}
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
            title: {en: "Configuration baselines"}
            text: {en: "Are there standard settings for computers and control systems?"}
            guidance: {en: "Standard settings say, for example, which software is installed and which functions are switched off. Look for a guide or template. It is enough to have them for some systems."}
            anchors: *degree
            recommendation:
              NI: &asset-3a {en: "Save the known good settings of each type of server, workstation and controller as its standard. Evidence: the saved standard settings for each type of system."}
              PI: *asset-3a
              LI: {en: "Have the evidence ready: the saved standard settings for each type of system."}
          - id: ASSET-3b
            kind: practice
            ref: ASSET-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "System builds from standard settings"}
            text: {en: "Are new and repaired systems set up with your standard settings?"}
            guidance: {en: "Take one new system and one that was restored after a failure, and compare them with the standard settings."}
            anchors: *degree
            recommendation:
              NI: &asset-3b {en: "Build new and repaired systems from the stored baseline image or settings file. Evidence: build and restore records that name the configuration baseline used."}
              PI: *asset-3b
              LI: {en: "Have the evidence ready: build and restore records that name the configuration baseline used."}
          - id: ASSET-3c
            kind: practice
            ref: ASSET-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security requirements in baselines"}
            text: {en: "Do the standard settings for your systems include all your security requirements?"}
            guidance: {en: "An example is that each laptop must be encrypted. Pick two such requirements, and look for them in the standard settings."}
            anchors: *degree
            recommendation:
              NI: &asset-3c {en: "Compare each baseline with the security architecture's requirements, and add the missing settings. Evidence: a table that links requirements to baseline settings."}
              PI: *asset-3c
              LI: {en: "Have the evidence ready: a table that links requirements to baseline settings."}
          - id: ASSET-3d
            kind: practice
            ref: ASSET-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Reviews of configuration baselines"}
            text: {en: "Are the standard settings for your systems reviewed regularly and after major changes?"}
            guidance: {en: "Ask when these settings were last reviewed, and what was changed."}
            anchors: *degree
            recommendation:
              NI: &asset-3d {en: "Reopen each baseline yearly and after a major vendor release. Evidence: configuration baselines with review dates and approvals."}
              PI: *asset-3d
              LI: {en: "Have the evidence ready: configuration baselines with review dates and approvals."}
          - id: ASSET-3e
            kind: practice
            ref: ASSET-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Configuration monitoring"}
            text: {en: "Would someone notice if the settings of a system were changed?"}
            guidance: {en: "An example is that protection against viruses was switched off. Ask for the last such case, and what was done about it."}
            anchors: *degree
            recommendation:
              NI: &asset-3e {en: "Compare running configurations with their baselines automatically, and investigate differences. Evidence: configuration drift reports and their resolution."}
              PI: *asset-3e
              LI: {en: "Have the evidence ready: configuration drift reports and their resolution."}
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
            title: {en: "Approval of system changes"}
            text: {en: "Must changes to computers and control systems be approved first?"}
            guidance: {en: "Take three recent changes, such as updates. Ask who considered the risks and approved them. A quick word with the person responsible is enough."}
            anchors: *degree
            recommendation:
              NI: &asset-4a {en: "Require the system owner's consent before anyone alters a live system. Evidence: system owners' approvals for a sample of recent changes."}
              PI: *asset-4a
              LI: {en: "Have the evidence ready: system owners' approvals for a sample of recent changes."}
          - id: ASSET-4b
            kind: practice
            ref: ASSET-4b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Log of system changes"}
            text: {en: "Can you look up later what was changed in a system?"}
            guidance: {en: "Take three recent changes, and ask where they are recorded. Informal notes are enough."}
            anchors: *degree
            recommendation:
              NI: &asset-4b {en: "Start a change log that says what was altered, when and by whom. Evidence: change log entries for last month's maintenance work."}
              PI: *asset-4b
              LI: {en: "Have the evidence ready: change log entries for last month's maintenance work."}
          - id: ASSET-4c
            kind: practice
            ref: ASSET-4c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Standard for change records"}
            text: {en: "Have you defined what must be recorded about each change to a system?"}
            guidance: {en: "Look for a form with fixed fields, such as reason, risk, approval and result."}
            anchors: *degree
            recommendation:
              NI: &asset-4c {en: "Create a change form with mandatory fields for reason, affected assets, test and approval. Evidence: the rule on what a change record contains, and completed forms."}
              PI: *asset-4c
              LI: {en: "Have the evidence ready: the rule on what a change record contains, and completed forms."}
          - id: ASSET-4d
            kind: practice
            ref: ASSET-4d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Testing of system changes"}
            text: {en: "Are changes to your most important systems tested first?"}
            guidance: {en: "Take the last two changes to such systems, and ask how they were tested."}
            anchors: *degree
            recommendation:
              NI: &asset-4d {en: "Try changes to critical systems on a spare unit or test bench first. Evidence: test results for changes to critical systems, dated before they went live."}
              PI: *asset-4d
              LI: {en: "Have the evidence ready: test results for changes to critical systems, dated before they went live."}
          - id: ASSET-4e
            kind: practice
            ref: ASSET-4e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Secure rollout of updates"}
            text: {en: "Are updates installed in a way that attackers can't misuse?"}
            guidance: {en: "Attackers sometimes hide harmful software in updates. Ask who may install them, where the files come from, and how you know they are genuine."}
            anchors: *degree
            recommendation:
              NI: &asset-4e {en: "Deliver updates through one protected route, with verified files and temporary installer access. Evidence: the procedure that protects updates from tampering, and the log of a recent rollout."}
              PI: *asset-4e
              LI: {en: "Have the evidence ready: the procedure that protects updates from tampering, and the log of a recent rollout."}
          - id: ASSET-4f
            kind: practice
            ref: ASSET-4f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Rollback of system changes"}
            text: {en: "Can you undo a change to an important system if it causes problems?"}
            guidance: {en: "Ask how the last change would have been undone, and when this was last tried."}
            anchors: *degree
            recommendation:
              NI: &asset-4f {en: "Save the previous state before changing a critical system, and write down how to return to it. Evidence: rollback plans and one that was tried."}
              PI: *asset-4f
              LI: {en: "Have the evidence ready: rollback plans and one that was tried."}
          - id: ASSET-4g
            kind: practice
            ref: ASSET-4g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Change control throughout asset life"}
            text: {en: "Do the same rules for changes apply from the purchase of a system until it is scrapped?"}
            guidance: {en: "Take one purchase and one system that was switched off for good. Were they checked and approved like other changes?"}
            anchors: *degree
            recommendation:
              NI: &asset-4g {en: "Extend change control to commissioning, relocation and retirement. Evidence: change records from the first and last days of an asset's service."}
              PI: *asset-4g
              LI: {en: "Have the evidence ready: change records from the first and last days of an asset's service."}
          - id: ASSET-4h
            kind: practice
            ref: ASSET-4h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security testing of changes"}
            text: {en: "When you test a change to an important system, do you also check that it is still protected?"}
            guidance: {en: "A change can open a way in for attackers by mistake. Ask what was checked in the last test, such as access rights."}
            anchors: *degree
            recommendation:
              NI: &asset-4h {en: "After a trial change to a critical system, check open ports, permissions and logging before release. Evidence: security checks in the change test report."}
              PI: *asset-4h
              LI: {en: "Have the evidence ready: security checks in the change test report."}
          - id: ASSET-4i
            kind: practice
            ref: ASSET-4i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security impact in change logs"}
            text: {en: "Do you record when a change means that a system needs more protection?"}
            guidance: {en: "Examples are a system that now stores personal data, or that can now be reached from the internet."}
            anchors: *degree
            recommendation:
              NI: &asset-4i {en: "Add a field to the change log for effects on confidentiality, integrity and availability needs. Evidence: change entries that led to revised security requirements."}
              PI: *asset-4i
              LI: {en: "Have the evidence ready: change entries that led to revised security requirements."}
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
            title: {en: "Asset management procedures"}
            text: {en: "Do people follow written instructions for keeping track of systems and changing them?"}
            guidance: &procedures {en: "Ask for the instructions and their date. Then watch one task, and see whether it is done as written."}
            anchors: *degree
            recommendation:
              NI: &asset-5a {en: "Describe how an asset is registered, configured, changed and retired, and train technicians on it. Evidence: asset and change procedures, and work orders that follow them."}
              PI: *asset-5a
              LI: {en: "Have the evidence ready: asset and change procedures, and work orders that follow them."}
          - id: ASSET-5b
            kind: practice
            ref: ASSET-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Asset management resources"}
            text: {en: "Are there enough people, money and tools for keeping track of systems and changing them?"}
            guidance: &resources {en: "Ask which of these tasks were postponed or dropped in the last year because something was missing."}
            anchors: *degree
            recommendation:
              NI: &asset-5b {en: "Estimate the backlog of unlisted devices and pending changes, and fund the hours and tools to clear it. Evidence: the budget for inventory and change tools and staff."}
              PI: *asset-5b
              LI: {en: "Have the evidence ready: the budget for inventory and change tools and staff."}
          - id: ASSET-5c
            kind: practice
            ref: ASSET-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Asset management policy"}
            text: {en: "Has management approved binding rules for keeping track of systems and for changing them?"}
            guidance: &policy {en: "Such rules are called a policy. They say what must be done; instructions say how. Ask who approved them, and when they were last reviewed."}
            anchors: *degree
            recommendation:
              NI: &asset-5c {en: "Have management rule that no device runs unregistered and no change goes unapproved. Evidence: the signed asset and change policy."}
              PI: *asset-5c
              LI: {en: "Have the evidence ready: the signed asset and change policy."}
          - id: ASSET-5d
            kind: practice
            ref: ASSET-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Asset management responsibilities"}
            text: {en: "Is it clear who is responsible for keeping track of systems and changing them?"}
            guidance: &responsibilities {en: "Look for names in job descriptions. Ask these people what their part is, and what they may decide alone."}
            anchors: *degree
            recommendation:
              NI: &asset-5d {en: "Appoint an inventory keeper and a change authority for both IT and OT, with the power to refuse a change. Evidence: the mandates of those who keep the inventory and approve changes."}
              PI: *asset-5d
              LI: {en: "Have the evidence ready: the mandates of those who keep the inventory and approve changes."}
          - id: ASSET-5e
            kind: practice
            ref: ASSET-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Asset management skills"}
            text: {en: "Do the people responsible for keeping track of systems and changing them have the skills they need?"}
            guidance: &skills {en: "Ask which skills the work requires. Look for training, certificates or experience that match."}
            anchors: *degree
            recommendation:
              NI: &asset-5e {en: "Train technicians on the discovery and configuration tools, including their safe use on control networks. Evidence: course records for those who maintain assets and baselines."}
              PI: *asset-5e
              LI: {en: "Have the evidence ready: course records for those who maintain assets and baselines."}
          - id: ASSET-5f
            kind: practice
            ref: ASSET-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Asset management effectiveness"}
            text: {en: "Do you regularly check how successful you are at keeping track of systems and changing them?"}
            guidance: &effectiveness {en: "Ask for the last check, whether things have improved since the one before, and what was changed."}
            anchors: *degree
            recommendation:
              NI: &asset-5f {en: "Measure inventory accuracy and the share of failed or unapproved changes each quarter. Evidence: trends in inventory errors and failed changes, and the corrections made."}
              PI: *asset-5f
              LI: {en: "Have the evidence ready: trends in inventory errors and failed changes, and the corrections made."}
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
            title: {en: "Sources of vulnerability warnings"}
            text: {en: "Do you know where to find warnings of security flaws in your software and devices?"}
            guidance: {en: "Manufacturers and authorities publish such warnings. Ask where the team would first read of one. An informal choice of sources is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-1a {en: "Sign up for security advisories from your main vendors and your national CERT. Evidence: a list of vulnerability sources and recent advisories received."}
              PI: *threat-1a
              LI: {en: "Have the evidence ready: a list of vulnerability sources and recent advisories received."}
          - id: THREAT-1b
            kind: practice
            ref: THREAT-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Review of vulnerability warnings"}
            text: {en: "When there is a warning of a security flaw in some software, does someone check whether you are affected?"}
            guidance: {en: "Take a security flaw that was in the news, and ask who checked whether you have that software. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-1b {en: "Have one person check each new advisory against the products and versions you run. Evidence: advisories marked as affecting you or not."}
              PI: *threat-1b
              LI: {en: "Have the evidence ready: advisories marked as affecting you or not."}
          - id: THREAT-1c
            kind: practice
            ref: THREAT-1c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Vulnerability scans"}
            text: {en: "Do you scan your own systems for security flaws?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Scanning tools can find them. Ask when it was last done, and what was found. Doing it now and then is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-1c {en: "Run a first vulnerability scan of IT, and use passive methods or a configuration review for OT. Evidence: the report of at least one vulnerability scan of your own systems."}
              PI: *threat-1c
              LI: {en: "Have the evidence ready: the report of at least one vulnerability scan of your own systems."}
          - id: THREAT-1d
            kind: practice
            ref: THREAT-1d
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Fixing of dangerous vulnerabilities"}
            text: {en: "Are dangerous security flaws fixed?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Usually, an update corrects it. If there is none, the system can be protected in another way. Take two known flaws, and ask what was done. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-1d {en: "Patch the most dangerous known flaws, and shield systems that can't be patched. Evidence: patch records, or the firewall rules that shield unpatched systems."}
              PI: *threat-1d
              LI: {en: "Have the evidence ready: patch records, or the firewall rules that shield unpatched systems."}
          - id: THREAT-1e
            kind: practice
            ref: THREAT-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Advisories for critical systems"}
            text: {en: "Do you receive warnings of security flaws for all your most important systems?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Pick three of these systems, including one that controls machines. Ask who would warn you of a flaw in each."}
            anchors: *degree
            recommendation:
              NI: &threat-1e {en: "Check that every high-priority asset has an advisory source, and ask silent vendors to notify you directly. Evidence: the priority asset list with an advisory source beside each entry."}
              PI: *threat-1e
              LI: {en: "Have the evidence ready: the priority asset list with an advisory source beside each entry."}
          - id: THREAT-1f
            kind: practice
            ref: THREAT-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Scheduled vulnerability scans"}
            text: {en: "Do you scan your systems for security flaws regularly and after changes?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask for the schedule, for the last two results, and for one search that followed a change."}
            anchors: *degree
            recommendation:
              NI: &threat-1f {en: "Put vulnerability assessments on a calendar, and add one after each major system change. Evidence: the vulnerability scan schedule and the consecutive reports it produced."}
              PI: *threat-1f
              LI: {en: "Have the evidence ready: the vulnerability scan schedule and the consecutive reports it produced."}
          - id: THREAT-1g
            kind: practice
            ref: THREAT-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Vulnerability prioritisation"}
            text: {en: "Are the most dangerous security flaws fixed first?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Look at the list of open flaws. The most dangerous ones should have the earliest dates."}
            anchors: *degree
            recommendation:
              NI: &threat-1g {en: "Rank flaws by exploitation, exposure and the asset's importance, and set a fix date for each rank. Evidence: the ranked vulnerability backlog with due dates."}
              PI: *threat-1g
              LI: {en: "Have the evidence ready: the ranked vulnerability backlog with due dates."}
          - id: THREAT-1h
            kind: practice
            ref: THREAT-1h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Impact checks before patching"}
            text: {en: "Before you install a security update, do you check whether it could disturb your operations?"}
            guidance: {en: "Some updates need a restart or stop a machine. Ask for an update that was tested first or postponed for this reason."}
            anchors: *degree
            recommendation:
              NI: &threat-1h {en: "Ask the vendor and the operators what a patch could disrupt before scheduling it. Evidence: patch impact notes and agreed outage windows."}
              PI: *threat-1h
              LI: {en: "Have the evidence ready: patch impact notes and agreed outage windows."}
          - id: THREAT-1i
            kind: practice
            ref: THREAT-1i
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Notification of vulnerabilities found"}
            text: {en: "Have you defined who must be told about a security flaw?"}
            guidance: {en: "Examples are the people who run the system and partners who use it. Look for a recent message."}
            anchors: *degree
            recommendation:
              NI: &threat-1i {en: "Agree who hears about a newly found flaw, such as the system owner, the vendor and your sector's CERT. Evidence: the distribution list for vulnerability notices and one that was sent."}
              PI: *threat-1i
              LI: {en: "Have the evidence ready: the distribution list for vulnerability notices and one that was sent."}
          - id: THREAT-1j
            kind: practice
            ref: THREAT-1j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Advisories for all systems"}
            text: {en: "Do you receive warnings of security flaws for every computer and control system?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Pick five systems at random. Ask who would warn you of a flaw in each of them."}
            anchors: *degree
            recommendation:
              NI: &threat-1j {en: "Extend advisory coverage to the rest of the inventory, including firmware and embedded components. Evidence: a table that gives every product in the inventory a source of security advisories."}
              PI: *threat-1j
              LI: {en: "Have the evidence ready: a table that gives every product in the inventory a source of security advisories."}
          - id: THREAT-1k
            kind: practice
            ref: THREAT-1k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Independent vulnerability assessments"}
            text: {en: "Do independent specialists also test your systems for security flaws?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. People who run a system overlook their own mistakes. Look for a report by another company or another department."}
            anchors: *degree
            recommendation:
              NI: &threat-1k {en: "Hire testers who neither built nor run your systems to look for flaws. Evidence: an independent vulnerability assessment and its scope."}
              PI: *threat-1k
              LI: {en: "Have the evidence ready: an independent vulnerability assessment and its scope."}
          - id: THREAT-1l
            kind: practice
            ref: THREAT-1l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Verification of security fixes"}
            text: {en: "Do you check whether a security flaw is really fixed?"}
            guidance: {en: "Ask for a flaw that was tested again after the update."}
            anchors: *degree
            recommendation:
              NI: &threat-1l {en: "Keep each vulnerability ticket open until a rescan or manual test confirms the fix. Evidence: closed vulnerability tickets with verification results."}
              PI: *threat-1l
              LI: {en: "Have the evidence ready: closed vulnerability tickets with verification results."}
          - id: THREAT-1m
            kind: practice
            ref: THREAT-1m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Vulnerability disclosure channel"}
            text: {en: "Can outsiders tell you about a security flaw they have found?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Look on your website for an address for such reports. Ask what happened to the last report."}
            anchors: *degree
            recommendation:
              NI: &threat-1m {en: "Publish a contact for security researchers, and decide who answers and how fast. Evidence: the disclosure page and the handling of a real or test report."}
              PI: *threat-1m
              LI: {en: "Have the evidence ready: the disclosure page and the handling of a real or test report."}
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
            title: {en: "Sources of threat intelligence"}
            text: {en: "Do you know where to learn of current cyber attacks?"}
            guidance: {en: "Examples are authorities, trade associations and your own past incidents. An informal choice of sources is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-2a {en: "Pick a few reliable sources on attacks in your sector, such as its information sharing centre. Evidence: subscriptions to threat bulletins."}
              PI: *threat-2a
              LI: {en: "Have the evidence ready: subscriptions to threat bulletins."}
          - id: THREAT-2b
            kind: practice
            ref: THREAT-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Review of threat intelligence"}
            text: {en: "Does someone follow the news of cyber attacks and consider what it means for you?"}
            guidance: {en: "Take a recent attack on a similar organisation, and ask what was concluded from it. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-2b {en: "Set aside time each week to read threat bulletins and note what applies to your operations. Evidence: annotated threat bulletins or briefing notes."}
              PI: *threat-2b
              LI: {en: "Have the evidence ready: annotated threat bulletins or briefing notes."}
          - id: THREAT-2c
            kind: practice
            ref: THREAT-2c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Knowledge of attackers' goals"}
            text: {en: "Do you know what attackers might want from your organisation?"}
            guidance: {en: "Examples are ransom, customer data, or to stop your operations. An informal list is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-2c {en: "Discuss with operations what an attacker would want from you: ransom, an outage or data. Evidence: a written list of likely attacker goals."}
              PI: *threat-2c
              LI: {en: "Have the evidence ready: a written list of likely attacker goals."}
          - id: THREAT-2d
            kind: practice
            ref: THREAT-2d
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Action on new threats"}
            text: {en: "When a new kind of attack could hit you, do you do something about it?"}
            guidance: {en: "Ask for one thing that was changed because of a specific warning. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &threat-2d {en: "Take the latest relevant attack warning, and apply the countermeasures it recommends. Evidence: a recent attack warning and the resulting blocks or setting changes."}
              PI: *threat-2d
              LI: {en: "Have the evidence ready: a recent attack warning and the resulting blocks or setting changes."}
          - id: THREAT-2e
            kind: practice
            ref: THREAT-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Threat profile"}
            text: {en: "Does a document say who might attack you, what they want and what they can do?"}
            guidance: {en: "Such a document is called a threat profile. It may describe, for example, criminals who want ransom, and angry former employees."}
            anchors: *degree
            recommendation:
              NI: &threat-2e {en: "Describe the attackers you expect, with their motives, capabilities and likely targets. Evidence: the documented threat profile."}
              PI: *threat-2e
              LI: {en: "Have the evidence ready: the documented threat profile."}
          - id: THREAT-2f
            kind: practice
            ref: THREAT-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Tracking of expected attackers"}
            text: {en: "Do you regularly read news about every kind of attacker that you expect?"}
            guidance: {en: "You may expect, for example, blackmailers and spies. Pick one kind, and ask which source would report news about it. Ask which sources are read first."}
            anchors: *degree
            recommendation:
              NI: &threat-2f {en: "Match each attacker type in the threat profile to a source, and read the most valuable sources first. Evidence: the ranked threat sources and a reading routine."}
              PI: *threat-2f
              LI: {en: "Have the evidence ready: the ranked threat sources and a reading routine."}
          - id: THREAT-2g
            kind: practice
            ref: THREAT-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Threat prioritisation"}
            text: {en: "Do you deal with the most dangerous kinds of attack first?"}
            guidance: {en: "Ask which three are the most dangerous to you and why, and what is done against them."}
            anchors: *degree
            recommendation:
              NI: &threat-2g {en: "Score current threats by likelihood and harm, and assign countermeasures from the top down. Evidence: the ranked threat list with actions."}
              PI: *threat-2g
              LI: {en: "Have the evidence ready: the ranked threat list with actions."}
          - id: THREAT-2h
            kind: practice
            ref: THREAT-2h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Exchange of threat intelligence"}
            text: {en: "Do you exchange warnings of attacks with other organisations?"}
            guidance: {en: "This includes your own departments, suppliers, authorities and trade associations. Look for one warning that was sent and one that was received."}
            anchors: *degree
            recommendation:
              NI: &threat-2h {en: "Agree with peers and authorities what attack information you will exchange, and send a first report. Evidence: threat sharing arrangements and messages in both directions."}
              PI: *threat-2h
              LI: {en: "Have the evidence ready: threat sharing arrangements and messages in both directions."}
          - id: THREAT-2i
            kind: practice
            ref: THREAT-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat profile updates"}
            text: {en: "Is your description of possible attackers updated regularly and after major events?"}
            guidance: {en: "An example is an attack on a similar organisation. Ask when the description was last changed, and why."}
            anchors: *degree
            recommendation:
              NI: &threat-2i {en: "Revise the threat profile every year and after a major attack on your sector. Evidence: successive versions of the threat profile with reasons for changes."}
              PI: *threat-2i
              LI: {en: "Have the evidence ready: successive versions of the threat profile with reasons for changes."}
          - id: THREAT-2j
            kind: practice
            ref: THREAT-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat triggers for emergency mode"}
            text: {en: "Have you defined which threats would make you switch to an emergency mode?"}
            guidance: {en: "An emergency mode is, for example, running machines by hand or cutting off the internet. Ask which warning would lead to it, and who decides."}
            anchors: *degree
            recommendation:
              NI: &threat-2j {en: "Define which threat warnings move you to a heightened operating state, and who orders it. Evidence: a table of threat levels and the states they trigger."}
              PI: *threat-2j
              LI: {en: "Have the evidence ready: a table of threat levels and the states they trigger."}
          - id: THREAT-2k
            kind: practice
            ref: THREAT-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Rapid sharing of attack warnings"}
            text: {en: "Do urgent warnings of attacks reach you, and your partners, within minutes?"}
            guidance: {en: "This usually needs an automatic, protected connection. Ask how long the last urgent warning took."}
            anchors: *degree
            recommendation:
              NI: &threat-2k {en: "Connect to a secure, automated feed that exchanges attack indicators with partners. Evidence: timestamps from a threat indicator's arrival to its use."}
              PI: *threat-2k
              LI: {en: "Have the evidence ready: timestamps from a threat indicator's arrival to its use."}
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
            title: {en: "Threat and vulnerability procedures"}
            text: {en: "Do people follow written instructions for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask for the instructions and their date. Then watch one task, and see whether it is done as written."}
            anchors: *degree
            recommendation:
              NI: &threat-3a {en: "Write down the path of an advisory or threat warning from receipt through triage to closure. Evidence: the vulnerability and threat procedure, and tickets that followed it."}
              PI: *threat-3a
              LI: {en: "Have the evidence ready: the vulnerability and threat procedure, and tickets that followed it."}
          - id: THREAT-3b
            kind: practice
            ref: THREAT-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Threat and vulnerability resources"}
            text: {en: "Are there enough people, money and tools for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask which of these tasks were postponed or dropped in the last year because something was missing."}
            anchors: *degree
            recommendation:
              NI: &threat-3b {en: "Compare the monthly inflow of vulnerabilities with what the team can fix, and fund the difference. Evidence: budgeted scanners, threat feeds and patching hours."}
              PI: *threat-3b
              LI: {en: "Have the evidence ready: budgeted scanners, threat feeds and patching hours."}
          - id: THREAT-3c
            kind: practice
            ref: THREAT-3c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat and vulnerability policy"}
            text: {en: "Has management approved binding rules for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Such rules are called a policy. They say what must be done; instructions say how. Ask who approved them, and when they were last reviewed."}
            anchors: *degree
            recommendation:
              NI: &threat-3c {en: "Have management set binding limits for how long flaws may stay open and what threat data may be shared. Evidence: the approved threat and vulnerability policy."}
              PI: *threat-3c
              LI: {en: "Have the evidence ready: the approved threat and vulnerability policy."}
          - id: THREAT-3d
            kind: practice
            ref: THREAT-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat and vulnerability roles"}
            text: {en: "Is it clear who is responsible for fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Look for names in job descriptions. Ask these people what their part is, and what they may decide alone."}
            anchors: *degree
            recommendation:
              NI: &threat-3d {en: "Name who triages advisories, who patches each platform and who may defer a patch. Evidence: the assignment of vulnerability and threat duties."}
              PI: *threat-3d
              LI: {en: "Have the evidence ready: the assignment of vulnerability and threat duties."}
          - id: THREAT-3e
            kind: practice
            ref: THREAT-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat and vulnerability skills"}
            text: {en: "Do the people responsible for fixing security flaws and following news of attacks have the skills they need?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask which skills the work requires. Look for training, certificates or experience that match."}
            anchors: *degree
            recommendation:
              NI: &threat-3e {en: "Train analysts to judge exploitability and read threat reports, including for control systems. Evidence: threat analysts' training records and a sample analysis."}
              PI: *threat-3e
              LI: {en: "Have the evidence ready: threat analysts' training records and a sample analysis."}
          - id: THREAT-3f
            kind: practice
            ref: THREAT-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat and vulnerability metrics"}
            text: {en: "Do you regularly check how successful you are at fixing security flaws and following news of attacks?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask for the last check, whether things have improved since the one before, and what was changed."}
            anchors: *degree
            recommendation:
              NI: &threat-3f {en: "Track time to fix, and how many threat warnings led to action. Evidence: trends in the time taken to fix vulnerabilities, and the process changes they prompted."}
              PI: *threat-3f
              LI: {en: "Have the evidence ready: trends in the time taken to fix vulnerabilities, and the process changes they prompted."}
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
            title: {en: "Cyber risk strategy"}
            text: {en: "Has management decided how to deal with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask management which such risks it would accept, and which not. An informal answer is enough."}
            anchors: *degree
            recommendation:
              NI: &risk-1a {en: "Have management state which cyber risks it will tolerate and how it wants the rest handled. Evidence: a note or minutes that record management's approach to cyber risk."}
              PI: *risk-1a
              LI: {en: "Have the evidence ready: a note or minutes that record management's approach to cyber risk."}
          - id: RISK-1b
            kind: practice
            ref: RISK-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Alignment of the risk strategy"}
            text: {en: "Does the way you deal with cyber risks fit your other plans for security and IT?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for the written strategy for cyber risks and its date. Compare it with the plans for cybersecurity and for the organisation's IT systems."}
            anchors: *degree
            recommendation:
              NI: &risk-1b {en: "Revise the cyber risk strategy so that it supports the security programme and the enterprise architecture. Evidence: a current risk strategy that cites programme and architecture goals."}
              PI: *risk-1b
              LI: {en: "Have the evidence ready: a current risk strategy that cites programme and architecture goals."}
          - id: RISK-1c
            kind: practice
            ref: RISK-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Cyber risk programme"}
            text: {en: "Is there a plan of what to do about cyber risks, with dates and names?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask how each item in the plan follows from management's decisions on cyber risks."}
            anchors: *degree
            recommendation:
              NI: &risk-1c {en: "Turn the risk strategy into a yearly plan of assessments and reviews, with names and dates. Evidence: the yearly plan of risk assessments and reviews, with its progress."}
              PI: *risk-1c
              LI: {en: "Have the evidence ready: the yearly plan of risk assessments and reviews, with its progress."}
          - id: RISK-1d
            kind: practice
            ref: RISK-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Risk briefings for department heads"}
            text: {en: "Do department heads learn which cyber risks affect their area?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask two of them when they last heard about this, and what it was."}
            anchors: *degree
            recommendation:
              NI: &risk-1d {en: "Send each department head a regular summary of the cyber risks in their area. Evidence: departmental risk summaries and their recipients."}
              PI: *risk-1d
              LI: {en: "Have the evidence ready: departmental risk summaries and their recipients."}
          - id: RISK-1e
            kind: practice
            ref: RISK-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Cyber risk governance"}
            text: {en: "Have you defined who oversees the work on cyber risks and who decides?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. A committee or one person can be in charge. Ask for their last decision."}
            anchors: *degree
            recommendation:
              NI: &risk-1e {en: "Set up a committee that oversees cyber risk, and define what it decides. Evidence: the risk committee's terms of reference and minutes."}
              PI: *risk-1e
              LI: {en: "Have the evidence ready: the risk committee's terms of reference and minutes."}
          - id: RISK-1f
            kind: practice
            ref: RISK-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Sponsorship of risk management"}
            text: {en: "Does top management visibly support the work on cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask what a member of top management did for this work in the last six months."}
            anchors: *degree
            recommendation:
              NI: &risk-1f {en: "Ask an executive to sponsor cyber risk management and attend its reviews. Evidence: risk reviews that the executive sponsor attended, and messages in their name."}
              PI: *risk-1f
              LI: {en: "Have the evidence ready: risk reviews that the executive sponsor attended, and messages in their name."}
          - id: RISK-1g
            kind: practice
            ref: RISK-1g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Business focus of risk management"}
            text: {en: "Does the work on cyber risks protect what matters most to the organisation?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask which business goals the three largest cyber risks endanger."}
            anchors: *degree
            recommendation:
              NI: &risk-1g {en: "Link each activity of the risk programme to a service or objective that it protects. Evidence: a mapping from the risk programme to the mission."}
              PI: *risk-1g
              LI: {en: "Have the evidence ready: a mapping from the risk programme to the mission."}
          - id: RISK-1h
            kind: practice
            ref: RISK-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Link to enterprise risk management"}
            text: {en: "Are cyber risks managed together with the organisation's other risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Look at the report on all major risks. Cyber risks should be in it, and rated in the same way as, for example, financial risks."}
            anchors: *degree
            recommendation:
              NI: &risk-1h {en: "Report cyber risks on the same scale and cycle as financial and safety risks. Evidence: cyber entries in the enterprise risk report."}
              PI: *risk-1h
              LI: {en: "Have the evidence ready: cyber entries in the enterprise risk report."}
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
            title: {en: "Identification of cyber risks"}
            text: {en: "Do you know your organisation's cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers steal customer data. Ask for three that were found in the last year. Doing this informally is enough."}
            anchors: *degree
            recommendation:
              NI: &risk-2a {en: "Spend two hours with IT and operations listing what a cyber attack could do to the service. Evidence: a first list of cyber risks."}
              PI: *risk-2a
              LI: {en: "Have the evidence ready: a first list of cyber risks."}
          - id: RISK-2b
            kind: practice
            ref: RISK-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Risk identification method"}
            text: {en: "Do you have a defined method for identifying cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. You could identify such risks in an annual workshop with a list of questions. Ask how it is done, and what was found last time."}
            anchors: *degree
            recommendation:
              NI: &risk-2b {en: "Choose one way to find risks, such as scenario workshops for each process, and document it. Evidence: the risk identification method and an assessment that used it."}
              PI: *risk-2b
              LI: {en: "Have the evidence ready: the risk identification method and an assessment that used it."}
          - id: RISK-2c
            kind: practice
            ref: RISK-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Business input on risk identification"}
            text: {en: "Do departments outside IT help to find cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Only the departments know what would happen if their systems failed. Ask which of them took part last time."}
            anchors: *degree
            recommendation:
              NI: &risk-2c {en: "Invite engineering, finance, legal and customer service to the next risk workshop. Evidence: risk workshop attendance from outside IT, and the risks those people raised."}
              PI: *risk-2c
              LI: {en: "Have the evidence ready: risk workshop attendance from outside IT, and the risks those people raised."}
          - id: RISK-2d
            kind: practice
            ref: RISK-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Grouping of related risks"}
            text: {en: "Do you manage similar cyber risks together?"}
            guidance: {en: "Examples of such groups are blackmail and stolen data. Ask for a decision that was made for a whole group."}
            anchors: *degree
            recommendation:
              NI: &risk-2d {en: "Group related risks under headings such as remote access, suppliers and obsolete systems. Evidence: risk categories and the risks filed under each."}
              PI: *risk-2d
              LI: {en: "Have the evidence ready: risk categories and the risks filed under each."}
          - id: RISK-2e
            kind: practice
            ref: RISK-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Cyber risk register"}
            text: {en: "Are all known cyber risks written down in one place?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Such a list is often called a risk register. Look in it for a risk that everyone talks about."}
            anchors: *degree
            recommendation:
              NI: &risk-2e {en: "Move risks out of slides and e-mails into a single register. Evidence: the risk register with description, category and status."}
              PI: *risk-2e
              LI: {en: "Have the evidence ready: the risk register with description, category and status."}
          - id: RISK-2f
            kind: practice
            ref: RISK-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Named risk owners"}
            text: {en: "Does each cyber risk have a person who is responsible for it?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Pick three risks from the list, and ask the people named about them."}
            anchors: *degree
            recommendation:
              NI: &risk-2f {en: "Assign each risk to a manager who has the authority and budget to act on it. Evidence: owners in the risk register who confirm their role."}
              PI: *risk-2f
              LI: {en: "Have the evidence ready: owners in the risk register who confirm their role."}
          - id: RISK-2g
            kind: practice
            ref: RISK-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Scheduled risk identification"}
            text: {en: "Do you identify cyber risks regularly and after major changes?"}
            guidance: {en: "Examples are a new system, or an attack on a similar organisation. Ask when the last new risk was added to the list."}
            anchors: *degree
            recommendation:
              NI: &risk-2g {en: "Schedule a yearly search for new risks, and repeat it after an acquisition or a new system. Evidence: the schedule of risk workshops and dated additions to the register."}
              PI: *risk-2g
              LI: {en: "Have the evidence ready: the schedule of risk workshops and dated additions to the register."}
          - id: RISK-2h
            kind: practice
            ref: RISK-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Asset-based risk identification"}
            text: {en: "Do you use your list of systems to find cyber risks?"}
            guidance: {en: "The list can show, for example, which systems are too old to get updates, or which have no replacement. Ask for a risk that was found in this way."}
            anchors: *degree
            recommendation:
              NI: &risk-2h {en: "Go through the asset inventory by priority, and ask what could go wrong with each item. Evidence: risks that cite inventory entries."}
              PI: *risk-2h
              LI: {en: "Have the evidence ready: risks that cite inventory entries."}
          - id: RISK-2i
            kind: practice
            ref: RISK-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Unfixed flaws recorded as risks"}
            text: {en: "If a security flaw can't be fixed soon, is it recorded as a cyber risk?"}
            guidance: {en: "An example is an old machine that gets no more updates. Look for it in the list of risks."}
            anchors: *degree
            recommendation:
              NI: &risk-2i {en: "Enter every serious flaw that misses its fix date in the risk register. Evidence: risks that trace back to vulnerability findings."}
              PI: *risk-2i
              LI: {en: "Have the evidence ready: risks that trace back to vulnerability findings."}
          - id: RISK-2j
            kind: practice
            ref: RISK-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Threat-based risk identification"}
            text: {en: "When a new kind of attack becomes known, do you update your list of cyber risks?"}
            guidance: {en: "Ask which entry was last changed for this reason."}
            anchors: *degree
            recommendation:
              NI: &risk-2j {en: "Check the risk register whenever the threat profile changes or a new attack method appears. Evidence: risks that cite the threat report behind them."}
              PI: *risk-2j
              LI: {en: "Have the evidence ready: risks that cite the threat report behind them."}
          - id: RISK-2k
            kind: practice
            ref: RISK-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Supplier problems recorded as risks"}
            text: {en: "When a supplier has a security problem, do you consider what it means for your own risks?"}
            guidance: {en: "Ask which entry in the list of risks came from a supplier's problem."}
            anchors: *degree
            recommendation:
              NI: &risk-2k {en: "Pass supplier assessment findings and breach notices to whoever keeps the risk register. Evidence: risks raised from third-party information."}
              PI: *risk-2k
              LI: {en: "Have the evidence ready: risks raised from third-party information."}
          - id: RISK-2l
            kind: practice
            ref: RISK-2l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Architecture gaps recorded as risks"}
            text: {en: "If a system doesn't meet your security requirements, do you record it as a cyber risk?"}
            guidance: {en: "An example is a machine that is still connected to the office network. Look for such a system in the list of risks."}
            anchors: *degree
            recommendation:
              NI: &risk-2l {en: "Record each system that departs from the security architecture as a risk. Evidence: architecture exceptions with matching risk entries."}
              PI: *risk-2l
              LI: {en: "Have the evidence ready: architecture exceptions with matching risk entries."}
          - id: RISK-2m
            kind: practice
            ref: RISK-2m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Analysis of interdependency risks"}
            text: {en: "Do you consider that a cyber attack could spread between you and other organisations?"}
            guidance: {en: "Ask whom your failure would hit, such as hospitals or customers, and whose failure would stop you. Both should be in the list of risks."}
            anchors: *degree
            recommendation:
              NI: &risk-2m {en: "Map how an attack on power, telecoms or a connected partner would reach you, and how one on you would reach them. Evidence: the interdependency analysis and resulting risks."}
              PI: *risk-2m
              LI: {en: "Have the evidence ready: the interdependency analysis and resulting risks."}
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
            title: {en: "Risk ranking by impact"}
            text: {en: "Do you know which cyber risks would do the most damage?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for the three most serious ones, and why. An informal ranking is enough."}
            anchors: *degree
            recommendation:
              NI: &risk-3a {en: "Sort the known risks by the damage each would do, worst first. Evidence: a risk list in order of impact."}
              PI: *risk-3a
              LI: {en: "Have the evidence ready: a risk list in order of impact."}
          - id: RISK-3b
            kind: practice
            ref: RISK-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Risk ranking criteria"}
            text: {en: "Do you have criteria for deciding which cyber risks are the most serious?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Usual criteria are how likely something is and how much damage it would do. Apply them to two risks, and see whether you get the same result."}
            anchors: *degree
            recommendation:
              NI: &risk-3b {en: "Agree scales for impact and likelihood, and the score at which a risk becomes a priority. Evidence: the approved rating scales and risks ranked by them."}
              PI: *risk-3b
              LI: {en: "Have the evidence ready: the approved rating scales and risks ranked by them."}
          - id: RISK-3c
            kind: practice
            ref: RISK-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Estimates of risk impact"}
            text: {en: "Do you estimate the possible damage of serious cyber risks in a defined way?"}
            guidance: {en: "An example is days of downtime times the cost of a day. Ask for one such estimate."}
            anchors: *degree
            recommendation:
              NI: &risk-3c {en: "Estimate outage time, safety effects and cost for each top risk with one common worksheet. Evidence: worksheets that estimate the damage from each top risk, with their assumptions."}
              PI: *risk-3c
              LI: {en: "Have the evidence ready: worksheets that estimate the damage from each top risk, with their assumptions."}
          - id: RISK-3d
            kind: practice
            ref: RISK-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Estimates of risk likelihood"}
            text: {en: "Do you estimate in a defined way how likely serious cyber risks are?"}
            guidance: {en: "The estimate may use figures on real attacks, or tests of your own protection. Ask how it was done for one risk."}
            anchors: *degree
            recommendation:
              NI: &risk-3d {en: "Analyse how each top risk could come about and how likely that is, for example with attack trees. Evidence: the risk analysis method and worked likelihood estimates."}
              PI: *risk-3d
              LI: {en: "Have the evidence ready: the risk analysis method and worked likelihood estimates."}
          - id: RISK-3e
            kind: practice
            ref: RISK-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Business input on risk analysis"}
            text: {en: "Do the departments affected help to judge serious cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask who estimated the cost of a failure. It should be the people who would have to deal with it."}
            anchors: *degree
            recommendation:
              NI: &risk-3e {en: "Have the managers whose operations would suffer check the ratings of the top risks. Evidence: business managers' comments in the risk analysis."}
              PI: *risk-3e
              LI: {en: "Have the evidence ready: business managers' comments in the risk analysis."}
          - id: RISK-3f
            kind: practice
            ref: RISK-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Closure of obsolete risks"}
            text: {en: "Are cyber risks taken off the risk register once they no longer matter?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask which risk was last removed from the list, and why."}
            anchors: *degree
            recommendation:
              NI: &risk-3f {en: "Set conditions for retiring a risk, and close the entries that meet them. Evidence: closed risks with a reason and a date."}
              PI: *risk-3f
              LI: {en: "Have the evidence ready: closed risks with a reason and a date."}
          - id: RISK-3g
            kind: practice
            ref: RISK-3g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Regular reassessment of risks"}
            text: {en: "Do you reassess cyber risks regularly and after major changes?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Compare the dates of the largest risks with the last major change, such as a new system."}
            anchors: *degree
            recommendation:
              NI: &risk-3g {en: "Rate risks again on a fixed cycle and when an incident or system change alters the facts. Evidence: the rating history of the top risks."}
              PI: *risk-3g
              LI: {en: "Have the evidence ready: the rating history of the top risks."}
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
            title: {en: "Action on cyber risks"}
            text: {en: "Do you do something about your cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. You can reduce a risk, insure it, avoid it or accept it knowingly. Ask what was done about the two largest ones. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &risk-4a {en: "Decide for each top risk whether to reduce, transfer, avoid or accept it, and start the work. Evidence: the response chosen for each top risk, and the work under way."}
              PI: *risk-4a
              LI: {en: "Have the evidence ready: the response chosen for each top risk, and the work under way."}
          - id: RISK-4b
            kind: practice
            ref: RISK-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Method for choosing risk responses"}
            text: {en: "Do you have a defined method for deciding what to do about a cyber risk?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask who may accept which risk. Look for a recent decision and its reason."}
            anchors: *degree
            recommendation:
              NI: &risk-4b {en: "Define how a response is chosen, weighing its cost against the risk it removes. Evidence: the method for choosing risk responses and treatment plans based on it."}
              PI: *risk-4b
              LI: {en: "Have the evidence ready: the method for choosing risk responses and treatment plans based on it."}
          - id: RISK-4c
            kind: practice
            ref: RISK-4c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Testing of security controls"}
            text: {en: "Do you test whether your protective measures really reduce the cyber risks?"}
            guidance: {en: "An example is to test whether the backup works. Ask for the last test, and for a measure that was changed because of it."}
            anchors: *degree
            recommendation:
              NI: &risk-4c {en: "Test whether the controls credited with reducing your top risks are well designed and work in practice. Evidence: control test results linked to risks."}
              PI: *risk-4c
              LI: {en: "Have the evidence ready: control test results linked to risks."}
          - id: RISK-4d
            kind: practice
            ref: RISK-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Executive review of residual risk"}
            text: {en: "Does top management decide whether the remaining cyber risks are acceptable?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. To decide, top management has to know how much damage is possible and how well the protection works. Look for such a decision in the minutes."}
            anchors: *degree
            recommendation:
              NI: &risk-4d {en: "Put impact analyses and control test results before executives, and ask whether the remaining risk is tolerable. Evidence: executives' recorded decision on residual risk."}
              PI: *risk-4d
              LI: {en: "Have the evidence ready: executives' recorded decision on residual risk."}
          - id: RISK-4e
            kind: practice
            ref: RISK-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Review of earlier risk decisions"}
            text: {en: "Does management regularly reconsider earlier decisions on cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for a risk that was accepted some time ago, and when it was discussed again."}
            anchors: *degree
            recommendation:
              NI: &risk-4e {en: "Give every risk acceptance and treatment a date on which leadership reconsiders it. Evidence: minutes that confirm or change earlier risk responses."}
              PI: *risk-4e
              LI: {en: "Have the evidence ready: minutes that confirm or change earlier risk responses."}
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
            title: {en: "Risk management procedures"}
            text: {en: "Do people follow written instructions for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask for the instructions and their date. Then watch one task, and see whether it is done as written."}
            anchors: *degree
            recommendation:
              NI: &risk-5a {en: "Write a short handbook on raising, rating, treating and closing a cyber risk. Evidence: the risk handbook and register entries that follow it."}
              PI: *risk-5a
              LI: {en: "Have the evidence ready: the risk handbook and register entries that follow it."}
          - id: RISK-5b
            kind: practice
            ref: RISK-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Risk management resources"}
            text: {en: "Are there enough people, money and tools for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask which of these tasks were postponed or dropped in the last year because something was missing."}
            anchors: *degree
            recommendation:
              NI: &risk-5b {en: "Reserve workshop time for risk owners, and fund a coordinator and a register tool. Evidence: the risk management budget and assessments finished on time."}
              PI: *risk-5b
              LI: {en: "Have the evidence ready: the risk management budget and assessments finished on time."}
          - id: RISK-5c
            kind: practice
            ref: RISK-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk management policy"}
            text: {en: "Has management approved binding rules for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Such rules are called a policy. They say what must be done; instructions say how. Ask who approved them, and when they were last reviewed."}
            anchors: *degree
            recommendation:
              NI: &risk-5c {en: "Have the board set when a risk assessment is mandatory and which risks must be escalated. Evidence: the approved cyber risk policy."}
              PI: *risk-5c
              LI: {en: "Have the evidence ready: the approved cyber risk policy."}
          - id: RISK-5d
            kind: practice
            ref: RISK-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk management responsibilities"}
            text: {en: "Is it clear who is responsible for dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Look for names in job descriptions. Ask these people what their part is, and what they may decide alone."}
            anchors: *degree
            recommendation:
              NI: &risk-5d {en: "Appoint a cyber risk manager, and set who may accept a risk of which size. Evidence: the cyber risk manager's appointment and the limits for accepting risks."}
              PI: *risk-5d
              LI: {en: "Have the evidence ready: the cyber risk manager's appointment and the limits for accepting risks."}
          - id: RISK-5e
            kind: practice
            ref: RISK-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk management skills"}
            text: {en: "Do the people responsible for dealing with cyber risks have the skills they need?"}
            guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask which skills the work requires. Look for training, certificates or experience that match."}
            anchors: *degree
            recommendation:
              NI: &risk-5e {en: "Train facilitators and risk owners in your rating method, using a real case. Evidence: risk training records and consistent ratings across teams."}
              PI: *risk-5e
              LI: {en: "Have the evidence ready: risk training records and consistent ratings across teams."}
          - id: RISK-5f
            kind: practice
            ref: RISK-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk management effectiveness"}
            text: {en: "Do you regularly check how successful you are at dealing with cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Ask for the last check, whether things have improved since the one before, and what was changed."}
            anchors: *degree
            recommendation:
              NI: &risk-5f {en: "Compare last year's incidents with what the risk register predicted, and count overdue treatments. Evidence: a review of how well risks were foreseen, and changes to the method."}
              PI: *risk-5f
              LI: {en: "Have the evidence ready: a review of how well risks were foreseen, and changes to the method."}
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
            title: {en: "Accounts for people and devices"}
            text: {en: "Does every person and device that uses your systems have an account?"}
            guidance: {en: "Devices that connect need an account, too. Ask how the last new employee and the last new device got theirs. Shared accounts are acceptable here, and informal rules are enough."}
            anchors: *degree
            recommendation:
              NI: &access-1a {en: "Create accounts for the people, services and devices that need access, and note who uses any shared one. Evidence: account lists from IT and OT that cover people, services and devices."}
              PI: *access-1a
              LI: {en: "Have the evidence ready: account lists from IT and OT that cover people, services and devices."}
          - id: ACCESS-1b
            kind: practice
            ref: ACCESS-1b
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Sign-in with credentials"}
            text: {en: "Do people have to prove who they are before they can use a system?"}
            guidance: {en: "People can use, for example, a password or a smart card. Ask who hands these out, and how they reach the right person. Informal rules are enough."}
            anchors: *degree
            recommendation:
              NI: &access-1b {en: "Issue a password, card or key before anyone gets access, and replace blank passwords. Evidence: records of issued credentials and a demonstration of signing in."}
              PI: *access-1b
              LI: {en: "Have the evidence ready: records of issued credentials and a demonstration of signing in."}
          - id: ACCESS-1c
            kind: practice
            ref: ACCESS-1c
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Closure of obsolete accounts"}
            text: {en: "Are accounts closed when a person leaves or a device is scrapped?"}
            guidance: {en: "Take the last person who left, and look for their accounts. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &access-1c {en: "Close the accounts of each leaver and each scrapped device, starting with any that are still open. Evidence: disabled accounts for a sample of leavers."}
              PI: *access-1c
              LI: {en: "Have the evidence ready: disabled accounts for a sample of leavers."}
          - id: ACCESS-1d
            kind: practice
            ref: ACCESS-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Password rules"}
            text: {en: "Do your systems refuse weak passwords?"}
            guidance: {en: "Try to set a very short password, or one that you used before, on two systems."}
            anchors: *degree
            recommendation:
              NI: &access-1d {en: "Set systems to reject short, common and reused passwords, and note the devices that can't. Evidence: the enforced password rules and the list of devices that can't apply them."}
              PI: *access-1d
              LI: {en: "Have the evidence ready: the enforced password rules and the list of devices that can't apply them."}
          - id: ACCESS-1e
            kind: practice
            ref: ACCESS-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "User account reviews"}
            text: {en: "Does someone regularly check whether all user accounts are still needed?"}
            guidance: {en: "This should also happen after events such as a reorganisation. Ask when it was last done, and which accounts were closed."}
            anchors: *degree
            recommendation:
              NI: &access-1e {en: "Check directories and local account lists against HR data twice a year and after reorganisations. Evidence: the results of successive account reviews against HR data."}
              PI: *access-1e
              LI: {en: "Have the evidence ready: the results of successive account reviews against HR data."}
          - id: ACCESS-1f
            kind: practice
            ref: ACCESS-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Deadline for closing accounts"}
            text: {en: "Is there a deadline for closing accounts when a person leaves?"}
            guidance: {en: "Ask for the deadline, and compare it with the last three people who left. The same applies to devices that are scrapped."}
            anchors: *degree
            recommendation:
              NI: &access-1f {en: "Set a time limit for closing a leaver's accounts, with a shorter one for dismissals. Evidence: the time limit for closing accounts, and leaving dates compared with deactivation times."}
              PI: *access-1f
              LI: {en: "Have the evidence ready: the time limit for closing accounts, and leaving dates compared with deactivation times."}
          - id: ACCESS-1g
            kind: practice
            ref: ACCESS-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Restricted use of admin accounts"}
            text: {en: "Do administrators use their privileged access only when a task needs it?"}
            guidance: {en: "Administrators can change everything in a system. Ask one of them which account they use for e-mail. It should be a separate one with ordinary rights."}
            anchors: *degree
            recommendation:
              NI: &access-1g {en: "Give administrators an ordinary account for e-mail and daily work. Evidence: sign-in logs that show privileged accounts used only for administration."}
              PI: *access-1g
              LI: {en: "Have the evidence ready: sign-in logs that show privileged accounts used only for administration."}
          - id: ACCESS-1h
            kind: practice
            ref: ACCESS-1h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Second factor for risky access"}
            text: {en: "Does risky access, such as remote or administrator access, need more than a password?"}
            guidance: {en: "A second factor, such as a code from an app, stops people who have stolen a password. Look at remote access, administrators and accounts that several people share."}
            anchors: *degree
            recommendation:
              NI: &access-1h {en: "Require a second factor for remote, vendor and administrator access. Evidence: settings that enforce a second factor for remote, vendor and administrator access."}
              PI: *access-1h
              LI: {en: "Have the evidence ready: settings that enforce a second factor for remote, vendor and administrator access."}
          - id: ACCESS-1i
            kind: practice
            ref: ACCESS-1i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Multi-factor authentication everywhere"}
            text: {en: "Does every sign-in need a second factor as well as the password?"}
            guidance: {en: "This can be a code from an app, or a smart card. Ask which systems can't do this, and why."}
            anchors: *degree
            recommendation:
              NI: &access-1i {en: "Roll out multi-factor authentication to all remaining sign-ins, and record where it isn't feasible. Evidence: multi-factor coverage for every system, with reasons for the gaps."}
              PI: *access-1i
              LI: {en: "Have the evidence ready: multi-factor coverage for every system, with reasons for the gaps."}
          - id: ACCESS-1j
            kind: practice
            ref: ACCESS-1j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Blocking of dormant accounts"}
            text: {en: "Are user accounts blocked if no one has used them for a while?"}
            guidance: {en: "Ask after how many days. Look for accounts that have been unused for longer."}
            anchors: *degree
            recommendation:
              NI: &access-1j {en: "Disable accounts automatically after a set period without use. Evidence: the rule that disables dormant accounts and a report of last sign-ins."}
              PI: *access-1j
              LI: {en: "Have the evidence ready: the rule that disables dormant accounts and a report of last sign-ins."}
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
            title: {en: "Access control in systems"}
            text: {en: "Do your important systems let in only people who have permission?"}
            guidance: {en: "Look at two of them. Is there a sign-in, and does it keep others out? Simple protection is enough."}
            anchors: *degree
            recommendation:
              NI: &access-2a {en: "Turn on permissions in each important system, so that only approved users get in. Evidence: each important system's list of permitted users, and a refused attempt by another user."}
              PI: *access-2a
              LI: {en: "Have the evidence ready: each important system's list of permitted users, and a refused attempt by another user."}
          - id: ACCESS-2b
            kind: practice
            ref: ACCESS-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Removal of system access"}
            text: {en: "Do people lose access to systems that they no longer need for their work?"}
            guidance: {en: "Take a person who changed jobs, and look at what they can still open. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &access-2b {en: "Have supervisors tell IT when a task or contract ends, and withdraw the rights that went with it. Evidence: tickets for revoked system rights."}
              PI: *access-2b
              LI: {en: "Have the evidence ready: tickets for revoked system rights."}
          - id: ACCESS-2c
            kind: practice
            ref: ACCESS-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Rules for system access"}
            text: {en: "Are there written rules on who may use which system?"}
            guidance: {en: "Ask for the rules for one important system. They should also cover remote access."}
            anchors: *degree
            recommendation:
              NI: &access-2c {en: "Write down who may connect to each system, from where and under which conditions. Evidence: access requirements that cover remote and vendor use."}
              PI: *access-2c
              LI: {en: "Have the evidence ready: access requirements that cover remote and vendor use."}
          - id: ACCESS-2d
            kind: practice
            ref: ACCESS-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Least privilege in systems"}
            text: {en: "Do your rules for system access give people only the rights that their work requires?"}
            guidance: {en: "Take one job, such as warehouse clerk, and compare its rights with its tasks."}
            anchors: *degree
            recommendation:
              NI: &access-2d {en: "Define roles such as viewer, operator and engineer, each with only the rights its job needs. Evidence: system roles cut to what each job needs, compared with actual permissions."}
              PI: *access-2d
              LI: {en: "Have the evidence ready: system roles cut to what each job needs, compared with actual permissions."}
          - id: ACCESS-2e
            kind: practice
            ref: ACCESS-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Separation of duties in systems"}
            text: {en: "Do your rules for system access prevent one person from doing two things that together invite fraud?"}
            guidance: {en: "For example, no one should be able to enter a new supplier and also pay its invoices."}
            anchors: *degree
            recommendation:
              NI: &access-2e {en: "Split rights that are dangerous together, such as requesting and granting access. Evidence: the table of incompatible system roles and a check against it."}
              PI: *access-2e
              LI: {en: "Have the evidence ready: the table of incompatible system roles and a check against it."}
          - id: ACCESS-2f
            kind: practice
            ref: ACCESS-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Approval of system access"}
            text: {en: "Does the person responsible for a system approve who may use it?"}
            guidance: {en: "Take three recent requests for access, and ask who approved them."}
            anchors: *degree
            recommendation:
              NI: &access-2f {en: "Route every access request to the system's owner before IT acts on it. Evidence: system owners' approvals for recently granted access rights."}
              PI: *access-2f
              LI: {en: "Have the evidence ready: system owners' approvals for recently granted access rights."}
          - id: ACCESS-2g
            kind: practice
            ref: ACCESS-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Oversight of high-risk access rights"}
            text: {en: "Are access rights that could do great damage watched more closely than others?"}
            guidance: {en: "Examples are administrator rights and controlling machines from a distance. Ask what is done differently for them."}
            anchors: *degree
            recommendation:
              NI: &access-2g {en: "Require a second approval for administrator and remote control rights, and record their sessions. Evidence: second approvals and reviewed recordings of privileged sessions."}
              PI: *access-2g
              LI: {en: "Have the evidence ready: second approvals and reviewed recordings of privileged sessions."}
          - id: ACCESS-2h
            kind: practice
            ref: ACCESS-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "System access reviews"}
            text: {en: "Does someone regularly check who has access to which system?"}
            guidance: {en: "This should also happen after a reorganisation, and when someone had more rights for a short time. Ask which rights were removed last time."}
            anchors: *degree
            recommendation:
              NI: &access-2h {en: "Send owners a list of their system's users and rights at fixed intervals, and act on their answers. Evidence: lists of users and rights that system owners have reviewed and signed."}
              PI: *access-2h
              LI: {en: "Have the evidence ready: lists of users and rights that system owners have reviewed and signed."}
          - id: ACCESS-2i
            kind: practice
            ref: ACCESS-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Detection of suspicious sign-ins"}
            text: {en: "Does anyone notice strange attempts to sign in?"}
            guidance: {en: "Examples are many wrong passwords in a row, or a sign-in from an unexpected country. Ask what happens then."}
            anchors: *degree
            recommendation:
              NI: &access-2i {en: "Alert on repeated failures and on sign-ins at odd hours or from unexpected places. Evidence: sign-in alerts and their follow-up."}
              PI: *access-2i
              LI: {en: "Have the evidence ready: sign-in alerts and their follow-up."}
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
            title: {en: "Physical access controls"}
            text: {en: "Do locked doors and fences keep unauthorised people away from important equipment?"}
            guidance: {en: "Walk to the server room, and to a cabinet with the controls of a machine. Simple protection is enough."}
            anchors: *degree
            recommendation:
              NI: &access-3a {en: "Lock control rooms, cabinets and remote stations, and repair broken fences. Evidence: working locks and barriers on a site tour."}
              PI: *access-3a
              LI: {en: "Have the evidence ready: working locks and barriers on a site tour."}
          - id: ACCESS-3b
            kind: practice
            ref: ACCESS-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Removal of physical access"}
            text: {en: "Do people hand in badges and keys when they no longer need them?"}
            guidance: {en: "Take the last person who left, and ask for their badge and keys. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &access-3b {en: "Collect keys and cancel badges as soon as they are no longer needed, and change shared door codes. Evidence: key returns and badge cancellations."}
              PI: *access-3b
              LI: {en: "Have the evidence ready: key returns and badge cancellations."}
          - id: ACCESS-3c
            kind: practice
            ref: ACCESS-3c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Physical access logs"}
            text: {en: "Can you find out who was in a protected area, and when?"}
            guidance: {en: "Ask who was in the server room last week. A list on paper is enough."}
            anchors: *degree
            recommendation:
              NI: &access-3c {en: "Keep a sign-in book or badge log at each protected area. Evidence: the sign-in book or badge log of a protected area for a day the assessor picks."}
              PI: *access-3c
              LI: {en: "Have the evidence ready: the sign-in book or badge log of a protected area for a day the assessor picks."}
          - id: ACCESS-3d
            kind: practice
            ref: ACCESS-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Rules for site access"}
            text: {en: "Are there written rules on who may enter which area of your sites?"}
            guidance: {en: "Ask for the rules for one protected area. They should also cover visitors and external staff."}
            anchors: *degree
            recommendation:
              NI: &access-3d {en: "Write down who may enter each area, and the rules for visitors and escorts. Evidence: the site access requirements."}
              PI: *access-3d
              LI: {en: "Have the evidence ready: the site access requirements."}
          - id: ACCESS-3e
            kind: practice
            ref: ACCESS-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Least privilege on site"}
            text: {en: "May people enter only the rooms and areas that they need for their work?"}
            guidance: {en: "Take a protected area, such as a control room. Compare the list of people who may enter with those who work there."}
            anchors: *degree
            recommendation:
              NI: &access-3e {en: "Replace master keys and all-area badges with access to the zones each job needs. Evidence: badge profiles compared with duties."}
              PI: *access-3e
              LI: {en: "Have the evidence ready: badge profiles compared with duties."}
          - id: ACCESS-3f
            kind: practice
            ref: ACCESS-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Separation of duties on site"}
            text: {en: "Do your rules prevent people from giving themselves access to protected areas?"}
            guidance: {en: "The person who hands out badges or keys shouldn't also approve who gets one."}
            anchors: *degree
            recommendation:
              NI: &access-3f {en: "Have different people approve and issue badges, so that neither can admit themselves. Evidence: badge records that show different people as approver and issuer."}
              PI: *access-3f
              LI: {en: "Have the evidence ready: badge records that show different people as approver and issuer."}
          - id: ACCESS-3g
            kind: practice
            ref: ACCESS-3g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Approval of physical access"}
            text: {en: "Does the person responsible for a protected area approve who may enter it?"}
            guidance: {en: "Take the last three badges or keys that were issued, and ask who approved them."}
            anchors: *degree
            recommendation:
              NI: &access-3g {en: "Name an owner for each protected area, and require their consent for a new key or badge. Evidence: site access requests signed by the area owner."}
              PI: *access-3g
              LI: {en: "Have the evidence ready: site access requests signed by the area owner."}
          - id: ACCESS-3h
            kind: practice
            ref: ACCESS-3h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Extra protection for sensitive areas"}
            text: {en: "Are the most sensitive areas of your sites guarded more closely than others?"}
            guidance: {en: "Examples are control rooms and server rooms. Ask what is done differently there, such as cameras or an escort."}
            anchors: *degree
            recommendation:
              NI: &access-3h {en: "Add a second check, such as a PIN or an escort, at the control centre and other sensitive rooms. Evidence: stricter entry checks at sensitive rooms and reviewed entry lists."}
              PI: *access-3h
              LI: {en: "Have the evidence ready: stricter entry checks at sensitive rooms and reviewed entry lists."}
          - id: ACCESS-3i
            kind: practice
            ref: ACCESS-3i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Key and badge reviews"}
            text: {en: "Does someone regularly check who has which badges and keys?"}
            guidance: {en: "Ask when this was last done, and which badges or keys were taken back."}
            anchors: *degree
            recommendation:
              NI: &access-3i {en: "Count keys and review badge holders with each area owner once a year. Evidence: the key audit and the corrected badge list."}
              PI: *access-3i
              LI: {en: "Have the evidence ready: the key audit and the corrected badge list."}
          - id: ACCESS-3j
            kind: practice
            ref: ACCESS-3j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Detection of intruders on site"}
            text: {en: "Would someone notice a break-in, or a person in the wrong place?"}
            guidance: {en: "Ask who would notice a forced door, or a badge that is used at 3 a.m. Ask whether the IT security team would hear of it."}
            anchors: *degree
            recommendation:
              NI: &access-3j {en: "Send forced-door and out-of-hours alarms to a staffed desk, including from remote stations. Evidence: door alarm logs and the responses."}
              PI: *access-3j
              LI: {en: "Have the evidence ready: door alarm logs and the responses."}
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
            title: {en: "Access management procedures"}
            text: {en: "Do people follow written instructions for giving people access to systems and rooms?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &access-4a {en: "Document the steps for accounts, rights and badges when people join, move or leave. Evidence: the access procedure and cases that followed it."}
              PI: *access-4a
              LI: {en: "Have the evidence ready: the access procedure and cases that followed it."}
          - id: ACCESS-4b
            kind: practice
            ref: ACCESS-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Access management resources"}
            text: {en: "Are there enough people, money and tools for giving people access to systems and rooms?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &access-4b {en: "Measure how long access requests and removals wait, and fund staff or automation to shorten that. Evidence: the budget for identity and badge systems and their operators."}
              PI: *access-4b
              LI: {en: "Have the evidence ready: the budget for identity and badge systems and their operators."}
          - id: ACCESS-4c
            kind: practice
            ref: ACCESS-4c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Access management policy"}
            text: {en: "Has management approved binding rules for giving people access to systems and rooms?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &access-4c {en: "Have management approve one policy for access to systems and sites, binding on contractors too. Evidence: the signed access policy and its exceptions."}
              PI: *access-4c
              LI: {en: "Have the evidence ready: the signed access policy and its exceptions."}
          - id: ACCESS-4d
            kind: practice
            ref: ACCESS-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Access management responsibilities"}
            text: {en: "Is it clear who is responsible for giving people access to systems and rooms?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &access-4d {en: "Settle who in HR, IT, OT and site security grants and revokes which access. Evidence: a responsibility chart for accounts, keys and badges."}
              PI: *access-4d
              LI: {en: "Have the evidence ready: a responsibility chart for accounts, keys and badges."}
          - id: ACCESS-4e
            kind: practice
            ref: ACCESS-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Access management skills"}
            text: {en: "Do the people responsible for giving people access to systems and rooms have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &access-4e {en: "Train account and badge administrators on their systems and on spotting fraudulent requests. Evidence: training records of everyone who grants access."}
              PI: *access-4e
              LI: {en: "Have the evidence ready: training records of everyone who grants access."}
          - id: ACCESS-4f
            kind: practice
            ref: ACCESS-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Access management effectiveness"}
            text: {en: "Do you regularly check how successful you are at giving people access to systems and rooms?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &access-4f {en: "Track orphaned accounts, late removals and lost badges, and fix their causes. Evidence: access metrics over several periods and the resulting changes."}
              PI: *access-4f
              LI: {en: "Have the evidence ready: access metrics over several periods and the resulting changes."}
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
            title: {en: "Logging on critical systems"}
            text: {en: "Do your most important systems record what happens in them?"}
            guidance: {en: "Such records are called logs. They show, for example, who signed in and when. Ask to see yesterday's log of two systems. It is enough if only some have one."}
            anchors: *degree
            recommendation:
              NI: &situation-1a {en: "Switch on event logging in the systems that operations depend on, wherever they support it. Evidence: recent log samples from critical IT and OT assets."}
              PI: *situation-1a
              LI: {en: "Have the evidence ready: recent log samples from critical IT and OT assets."}
          - id: SITUATION-1b
            kind: practice
            ref: SITUATION-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Logging on likely entry points"}
            text: {en: "Do systems that attackers could use as a way in also record what happens in them?"}
            guidance: {en: "Examples are remote access and laptops for programming machines. Some old devices can't do this; that is acceptable."}
            anchors: *degree
            recommendation:
              NI: &situation-1b {en: "Enable logs on remote access gateways, engineering laptops and other likely footholds. Evidence: log samples from gateways and other entry points."}
              PI: *situation-1b
              LI: {en: "Have the evidence ready: log samples from gateways and other entry points."}
          - id: SITUATION-1c
            kind: practice
            ref: SITUATION-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Logging requirements"}
            text: {en: "Have you defined what important systems must log?"}
            guidance: {en: "An example is that every failed sign-in is recorded. Ask for the rules, and compare one system with them."}
            anchors: *degree
            recommendation:
              NI: &situation-1c {en: "Specify which events important systems must record and how long logs are kept. Evidence: the list of events that important systems must log, and settings that match."}
              PI: *situation-1c
              LI: {en: "Have the evidence ready: the list of events that important systems must log, and settings that match."}
          - id: SITUATION-1d
            kind: practice
            ref: SITUATION-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Logging rules for security tools"}
            text: {en: "Have you defined what your security software must log?"}
            guidance: {en: "Examples are virus protection and the firewall, which filters traffic from the internet. Ask for the rules."}
            anchors: *degree
            recommendation:
              NI: &situation-1d {en: "Specify what firewalls, intrusion sensors and endpoint agents must record. Evidence: logging requirements for security tools and their output."}
              PI: *situation-1d
              LI: {en: "Have the evidence ready: logging requirements for security tools and their output."}
          - id: SITUATION-1e
            kind: practice
            ref: SITUATION-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Central log collection"}
            text: {en: "Are the logs of all systems collected in one place?"}
            guidance: {en: "Attackers often delete the records on a system they have broken into. Ask whether a copy would still exist elsewhere."}
            anchors: *degree
            recommendation:
              NI: &situation-1e {en: "Forward IT and OT logs to a central collector, without opening a path back into the plant. Evidence: the sources connected to the log collector and a search across them."}
              PI: *situation-1e
              LI: {en: "Have the evidence ready: the sources connected to the log collector and a search across them."}
          - id: SITUATION-1f
            kind: practice
            ref: SITUATION-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Detailed logging on priority systems"}
            text: {en: "Do your most important systems keep more detailed logs than others?"}
            guidance: {en: "Compare one very important system with an ordinary one."}
            anchors: *degree
            recommendation:
              NI: &situation-1f {en: "Record commands and configuration changes on the highest-priority systems, beyond the standard events. Evidence: logging profiles that differ by asset priority."}
              PI: *situation-1f
              LI: {en: "Have the evidence ready: logging profiles that differ by asset priority."}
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
            title: {en: "Log reviews"}
            text: {en: "Does someone look through the logs of your systems for signs of an attack?"}
            guidance: {en: "Systems record, for example, who signed in and when. Ask who last looked at such records, and what they found. Now and then is enough."}
            anchors: *degree
            recommendation:
              NI: &situation-2a {en: "Have someone look through firewall and sign-in logs each week for signs of intrusion. Evidence: notes of log reviews and what was found."}
              PI: *situation-2a
              LI: {en: "Have the evidence ready: notes of log reviews and what was found."}
          - id: SITUATION-2b
            kind: practice
            ref: SITUATION-2b
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Review of security alerts"}
            text: {en: "Does someone read the warnings of your security software?"}
            guidance: {en: "Examples are virus protection and the firewall. Ask what happened after the last three warnings. Now and then is enough."}
            anchors: *degree
            recommendation:
              NI: &situation-2b {en: "Send warnings from antivirus and network sensors to a person who reads them. Evidence: last month's antivirus and sensor alerts, each marked as read."}
              PI: *situation-2b
              LI: {en: "Have the evidence ready: last month's antivirus and sensor alerts, each marked as read."}
          - id: SITUATION-2c
            kind: practice
            ref: SITUATION-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security monitoring requirements"}
            text: {en: "Have you defined what must be monitored for attacks, and how quickly someone must respond?"}
            guidance: {en: "Ask for the rules. Then check how long it took until someone looked at the last alarm."}
            anchors: *degree
            recommendation:
              NI: &situation-2c {en: "Define what is monitored, during which hours, and how soon an alert must be examined. Evidence: the monitoring requirements and actual response times."}
              PI: *situation-2c
              LI: {en: "Have the evidence ready: the monitoring requirements and actual response times."}
          - id: SITUATION-2d
            kind: practice
            ref: SITUATION-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Defined signs of attack"}
            text: {en: "Have you defined which signs in your systems point to an attack?"}
            guidance: {en: "An example is a large amount of data leaving at night. Ask for three such signs, and whether control systems for machines are watched, too."}
            anchors: *degree
            recommendation:
              NI: &situation-2d {en: "Record normal network traffic and user behaviour, and list the deviations that suggest an attack. Evidence: documented signs of attack and the baseline of normal activity."}
              PI: *situation-2d
              LI: {en: "Have the evidence ready: documented signs of attack and the baseline of normal activity."}
          - id: SITUATION-2e
            kind: practice
            ref: SITUATION-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Automatic security alarms"}
            text: {en: "Do your systems raise an alarm when something looks like an attack?"}
            guidance: {en: "Ask which alarm was last added or changed, and why."}
            anchors: *degree
            recommendation:
              NI: &situation-2e {en: "Configure an automatic alarm for each sign of attack you have defined, and trigger it once. Evidence: alarm rules and the test notifications."}
              PI: *situation-2e
              LI: {en: "Have the evidence ready: alarm rules and the test notifications."}
          - id: SITUATION-2f
            kind: practice
            ref: SITUATION-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Threat-based monitoring"}
            text: {en: "Would you notice the kinds of attack that you expect most?"}
            guidance: {en: "An example is blackmail with encrypted data. Ask what would raise an alarm before it is too late."}
            anchors: *degree
            recommendation:
              NI: &situation-2f {en: "Check each attack method in your threat profile against your detection rules, and fill the gaps. Evidence: a map of detection coverage by threat."}
              PI: *situation-2f
              LI: {en: "Have the evidence ready: a map of detection coverage by threat."}
          - id: SITUATION-2g
            kind: practice
            ref: SITUATION-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Closer monitoring of priority systems"}
            text: {en: "Are your most important systems watched more closely than others?"}
            guidance: {en: "Ask what is different, such as more alarms or faster reactions."}
            anchors: *degree
            recommendation:
              NI: &situation-2g {en: "Give the highest-priority systems extra sensors, lower alert thresholds and faster review. Evidence: monitoring settings that differ by asset priority."}
              PI: *situation-2g
              LI: {en: "Have the evidence ready: monitoring settings that differ by asset priority."}
          - id: SITUATION-2h
            kind: practice
            ref: SITUATION-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Monitoring for top risks"}
            text: {en: "Do you look for warning signs of your largest cyber risks?"}
            guidance: {en: "If the largest risk is that hackers stop production, a sign could be unknown software on a control system. Take one risk, and ask for its sign."}
            anchors: *degree
            recommendation:
              NI: &situation-2h {en: "Work out the early signs of each top risk in the register, and watch for them. Evidence: monitored warning signs, each traced to a top risk in the register."}
              PI: *situation-2h
              LI: {en: "Have the evidence ready: monitored warning signs, each traced to a top risk in the register."}
          - id: SITUATION-2i
            kind: practice
            ref: SITUATION-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Review of detection rules"}
            text: {en: "Do you regularly review which signs point to an attack?"}
            guidance: {en: "This should also happen after changes to systems. Ask which sign was last added or dropped."}
            anchors: *degree
            recommendation:
              NI: &situation-2i {en: "Review detection rules each quarter, retiring noisy ones and adding what incidents have taught. Evidence: the change history of detection rules."}
              PI: *situation-2i
              LI: {en: "Have the evidence ready: the change history of detection rules."}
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
            title: {en: "Security status reports"}
            text: {en: "Do the right people learn how secure your operations are at the moment?"}
            guidance: {en: "This can be a short report, a screen or a regular meeting. Ask who gets the information."}
            anchors: *degree
            recommendation:
              NI: &situation-3a {en: "Start a short, regular security status report for operations and management. Evidence: recent security status reports and their distribution list."}
              PI: *situation-3a
              LI: {en: "Have the evidence ready: recent security status reports and their distribution list."}
          - id: SITUATION-3b
            kind: practice
            ref: SITUATION-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Single view of operations"}
            text: {en: "Can you see in one place whether your operations are running normally?"}
            guidance: {en: "The data comes from monitoring the systems. Ask where you can see it right now."}
            anchors: *degree
            recommendation:
              NI: &situation-3b {en: "Bring security alerts, network health and process status together on one display. Evidence: a demonstration of the combined operational view."}
              PI: *situation-3b
              LI: {en: "Have the evidence ready: a demonstration of the combined operational view."}
          - id: SITUATION-3c
            kind: practice
            ref: SITUATION-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security input from other departments"}
            text: {en: "Do other departments tell the security team about unusual events?"}
            guidance: {en: "Examples are a break-in, planned repairs or many calls to the help desk. Without this, the team may misread an alarm. Ask for the last case."}
            anchors: *degree
            recommendation:
              NI: &situation-3c {en: "Ask the help desk, site security and HR to pass unusual observations to the security team. Evidence: observations from other departments in the security picture."}
              PI: *situation-3c
              LI: {en: "Have the evidence ready: observations from other departments in the security picture."}
          - id: SITUATION-3d
            kind: practice
            ref: SITUATION-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Rules for security status reports"}
            text: {en: "Have you defined who is told what about the state of security, and how quickly?"}
            guidance: {en: "Ask for the list of recipients and the deadlines."}
            anchors: *degree
            recommendation:
              NI: &situation-3d {en: "Agree with each audience which security status information it needs, and how quickly. Evidence: requirements for security status reports, by recipient."}
              PI: *situation-3d
              LI: {en: "Have the evidence ready: requirements for security status reports, by recipient."}
          - id: SITUATION-3e
            kind: practice
            ref: SITUATION-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Distribution of outside warnings"}
            text: {en: "Do security warnings from outside the organisation reach everyone who needs them?"}
            guidance: {en: "Such warnings come, for example, from authorities and suppliers. Ask two departments when they last received one."}
            anchors: *degree
            recommendation:
              NI: &situation-3e {en: "Add government alerts, peer reports and supplier notices to the security picture, and pass them on. Evidence: status briefings that include outside information."}
              PI: *situation-3e
              LI: {en: "Have the evidence ready: status briefings that include outside information."}
          - id: SITUATION-3f
            kind: practice
            ref: SITUATION-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Near-real-time security picture"}
            text: {en: "Can you see within minutes if something looks like an attack anywhere in your systems?"}
            guidance: {en: "This needs central software that compares the data of all systems, including those that control machines. Ask how old its data is."}
            anchors: *degree
            recommendation:
              NI: &situation-3f {en: "Correlate IT, OT and physical monitoring data as it arrives. Evidence: a live view of correlated events and the delay until they appear."}
              PI: *situation-3f
              LI: {en: "Have the evidence ready: a live view of correlated events and the delay until they appear."}
          - id: SITUATION-3g
            kind: practice
            ref: SITUATION-3g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Predefined emergency modes"}
            text: {en: "Have you planned emergency modes of operation for times of heightened cyber threat?"}
            guidance: {en: "Examples are running machines by hand, or cutting off the internet. Ask where this is written down, who may order it, and how it works."}
            anchors: *degree
            recommendation:
              NI: &situation-3g {en: "Define operating states such as normal, heightened and isolated, and what changes in each. Evidence: descriptions of the operating states and a record of switching."}
              PI: *situation-3g
              LI: {en: "Have the evidence ready: descriptions of the operating states and a record of switching."}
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
            title: {en: "Security monitoring procedures"}
            text: {en: "Do people follow written instructions for watching your systems for signs of an attack?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &situation-4a {en: "Write a shift guide for checking log sources, handling alerts and handing over. Evidence: the monitoring guide and shift notes that follow it."}
              PI: *situation-4a
              LI: {en: "Have the evidence ready: the monitoring guide and shift notes that follow it."}
          - id: SITUATION-4b
            kind: practice
            ref: SITUATION-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security monitoring resources"}
            text: {en: "Are there enough people, money and tools for watching your systems for signs of an attack?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &situation-4b {en: "Size log storage and analyst hours to the actual alert volume, or contract a monitoring service. Evidence: the budget for log storage and analysts, set against the alert volume."}
              PI: *situation-4b
              LI: {en: "Have the evidence ready: the budget for log storage and analysts, set against the alert volume."}
          - id: SITUATION-4c
            kind: practice
            ref: SITUATION-4c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security monitoring policy"}
            text: {en: "Has management approved binding rules for watching your systems for signs of an attack?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &situation-4c {en: "Have management make logging and monitoring mandatory, with limits that protect staff privacy. Evidence: the approved monitoring policy."}
              PI: *situation-4c
              LI: {en: "Have the evidence ready: the approved monitoring policy."}
          - id: SITUATION-4d
            kind: practice
            ref: SITUATION-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security monitoring responsibilities"}
            text: {en: "Is it clear who is responsible for watching your systems for signs of an attack?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &situation-4d {en: "Name who keeps each log source running and who watches alerts at every hour. Evidence: the monitoring duty roster and any provider's agreed duties."}
              PI: *situation-4d
              LI: {en: "Have the evidence ready: the monitoring duty roster and any provider's agreed duties."}
          - id: SITUATION-4e
            kind: practice
            ref: SITUATION-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security monitoring skills"}
            text: {en: "Do the people responsible for watching your systems for signs of an attack have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &situation-4e {en: "Train analysts in log queries and in what normal traffic looks like on your control network. Evidence: monitoring analysts' training in log queries, and their practice investigations."}
              PI: *situation-4e
              LI: {en: "Have the evidence ready: monitoring analysts' training in log queries, and their practice investigations."}
          - id: SITUATION-4f
            kind: practice
            ref: SITUATION-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security monitoring effectiveness"}
            text: {en: "Do you regularly check how successful you are at watching your systems for signs of an attack?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &situation-4f {en: "Simulate attacks to measure what monitoring catches, how fast, and with how many false alarms. Evidence: detection rates from simulated attacks, and the tuning that followed."}
              PI: *situation-4f
              LI: {en: "Have the evidence ready: detection rates from simulated attacks, and the tuning that followed."}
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
            title: {en: "Staff reporting of suspicious events"}
            text: {en: "Do employees report suspicious events to a fixed contact?"}
            guidance: {en: "An example is a computer that suddenly behaves strangely. Ask three employees whom they would tell, and whether such reports are written down. Informal rules are enough."}
            anchors: *degree
            recommendation:
              NI: &response-1a {en: "Give staff and control room operators one number to call about anything suspicious. Evidence: the published contact for suspicious events and the reports it received."}
              PI: *response-1a
              LI: {en: "Have the evidence ready: the published contact for suspicious events and the reports it received."}
          - id: RESPONSE-1b
            kind: practice
            ref: RESPONSE-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Criteria for suspicious events"}
            text: {en: "Have you defined what counts as suspicious in your systems?"}
            guidance: {en: "For example, one wrong password is normal, but a hundred are not. Ask for the rules."}
            anchors: *degree
            recommendation:
              NI: &response-1b {en: "Define which observations count as a cyber event, with examples from the office and the plant. Evidence: the written criteria for what counts as a cyber event."}
              PI: *response-1b
              LI: {en: "Have the evidence ready: the written criteria for what counts as a cyber event."}
          - id: RESPONSE-1c
            kind: practice
            ref: RESPONSE-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Records of suspicious events"}
            text: {en: "Is every suspicious event in your systems recorded?"}
            guidance: {en: "Take three recent cases, such as an unusual sign-in, and look for the records."}
            anchors: *degree
            recommendation:
              NI: &response-1c {en: "Log every event that meets your detection criteria, even if it proves harmless. Evidence: event records with time, source and affected system."}
              PI: *response-1c
              LI: {en: "Have the evidence ready: event records with time, source and affected system."}
          - id: RESPONSE-1d
            kind: practice
            ref: RESPONSE-1d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Correlation of suspicious events"}
            text: {en: "Do you check whether suspicious events are connected?"}
            guidance: {en: "A strange e-mail and an unusual sign-in may be parts of one attack. Ask for a case in which a connection was found."}
            anchors: *degree
            recommendation:
              NI: &response-1d {en: "Compare new events with others from the same time, account or device. Evidence: separate suspicious events that were linked by time, account or device."}
              PI: *response-1d
              LI: {en: "Have the evidence ready: separate suspicious events that were linked by time, account or device."}
          - id: RESPONSE-1e
            kind: practice
            ref: RESPONSE-1e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk-based event detection"}
            text: {en: "When new cyber risks or threats become known, do you change which events you watch for?"}
            guidance: {en: "Ask which alarm was last added because of a new kind of attack."}
            anchors: *degree
            recommendation:
              NI: &response-1e {en: "Update what you treat as a reportable event whenever the risk register or threat profile changes. Evidence: changes to what counts as a reportable event, each citing a new risk or threat."}
              PI: *response-1e
              LI: {en: "Have the evidence ready: changes to what counts as a reportable event, each citing a new risk or threat."}
          - id: RESPONSE-1f
            kind: practice
            ref: RESPONSE-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Operational context for detection"}
            text: {en: "Do the people who look for attacks also know what else is going on in your operations?"}
            guidance: {en: "These people should hear of planned repairs, break-ins and warnings from outside. Ask how they learn of these."}
            anchors: *degree
            recommendation:
              NI: &response-1f {en: "Give those who screen events the maintenance calendar and the current security picture. Evidence: event assessments that cite planned work or the security picture."}
              PI: *response-1f
              LI: {en: "Have the evidence ready: event assessments that cite planned work or the security picture."}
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
            title: {en: "Shared definition of an incident"}
            text: {en: "Have you agreed when something suspicious counts as a security incident?"}
            guidance: {en: "An example is unauthorised people seeing customer data. Ask two people who handle such cases; they should give the same answer. Informal rules are enough."}
            anchors: *degree
            recommendation:
              NI: &response-2a {en: "Agree a few situations that always count as an incident, such as ransomware or an unexplained control command. Evidence: a note of what counts as an incident, known to duty staff."}
              PI: *response-2a
              LI: {en: "Have the evidence ready: a note of what counts as an incident, known to duty staff."}
          - id: RESPONSE-2b
            kind: practice
            ref: RESPONSE-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Analysis of suspicious events"}
            text: {en: "Does someone examine suspicious events to find out whether they are an attack?"}
            guidance: {en: "Take two recent cases, and ask who decided, and why. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &response-2b {en: "Have a knowledgeable person examine each reported event and say whether it is an attack. Evidence: notes on examined events, each with a conclusion."}
              PI: *response-2b
              LI: {en: "Have the evidence ready: notes on examined events, each with a conclusion."}
          - id: RESPONSE-2c
            kind: practice
            ref: RESPONSE-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Formal incident criteria"}
            text: {en: "Does a document say how much harm makes something a security incident?"}
            guidance: {en: "An example is that more than ten employees can't work. Ask for the approved document."}
            anchors: *degree
            recommendation:
              NI: &response-2c {en: "Set incident severity levels by effect on safety, service and data, and get them approved. Evidence: approved severity levels that say how much harm makes an incident."}
              PI: *response-2c
              LI: {en: "Have the evidence ready: approved severity levels that say how much harm makes an incident."}
          - id: RESPONSE-2d
            kind: practice
            ref: RESPONSE-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Declaration of incidents"}
            text: {en: "When something suspicious meets your own criteria for a security incident, is it always officially treated as one?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Otherwise the plan for such incidents isn't used. Take three recent cases, and check whether the decisions follow the criteria."}
            anchors: *degree
            recommendation:
              NI: &response-2d {en: "Authorise the duty manager to declare an incident as soon as the criteria are met. Evidence: past events compared with the incidents declared."}
              PI: *response-2d
              LI: {en: "Have the evidence ready: past events compared with the incidents declared."}
          - id: RESPONSE-2e
            kind: practice
            ref: RESPONSE-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Incident criteria updates"}
            text: {en: "Do you regularly review what counts as a security incident?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. This should also happen when you have learned something from an incident. Ask what was last changed, and why."}
            anchors: *degree
            recommendation:
              NI: &response-2e {en: "Revisit the declaration thresholds yearly and when reporting laws or systems change. Evidence: dated revisions of the incident criteria."}
              PI: *response-2e
              LI: {en: "Have the evidence ready: dated revisions of the incident criteria."}
          - id: RESPONSE-2f
            kind: practice
            ref: RESPONSE-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security incident register"}
            text: {en: "Are all security incidents recorded in one place until they are resolved?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Suspicious events belong there, too. Ask how many cases are open, and how old the oldest is."}
            anchors: *degree
            recommendation:
              NI: &response-2f {en: "Track events and incidents in one case system until they are closed. Evidence: the incident register with status and closing dates."}
              PI: *response-2f
              LI: {en: "Have the evidence ready: the incident register with status and closing dates."}
          - id: RESPONSE-2g
            kind: practice
            ref: RESPONSE-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Incident notices to stakeholders"}
            text: {en: "After a security incident, is everyone informed who must know?"}
            guidance: {en: "Examples are top management, authorities, customers and suppliers. Ask for the list, and who was informed last time."}
            anchors: *degree
            recommendation:
              NI: &response-2g {en: "List who must be told of each kind of incident, inside and outside, and by when. Evidence: the table of who is told of which incident, and timestamps of notices sent."}
              PI: *response-2g
              LI: {en: "Have the evidence ready: the table of who is told of which incident, and timestamps of notices sent."}
          - id: RESPONSE-2h
            kind: practice
            ref: RESPONSE-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk-based incident criteria"}
            text: {en: "Do you treat an event as a security incident if it touches one of your largest cyber risks?"}
            guidance: {en: "If stolen customer data is a top risk, even a small leak should count. Compare the two sets of rules."}
            anchors: *degree
            recommendation:
              NI: &response-2h {en: "Align incident severity levels with the impact scale of the risk register. Evidence: a comparison of incident and risk criteria."}
              PI: *response-2h
              LI: {en: "Have the evidence ready: a comparison of incident and risk criteria."}
          - id: RESPONSE-2i
            kind: practice
            ref: RESPONSE-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Analysis of incident patterns"}
            text: {en: "Do you compare past security incidents to find what they have in common?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Ask for a cause that several incidents shared, and what was done about it."}
            anchors: *degree
            recommendation:
              NI: &response-2i {en: "Review past incidents side by side for shared entry points, targets and timing. Evidence: an analysis of patterns across incidents."}
              PI: *response-2i
              LI: {en: "Have the evidence ready: an analysis of patterns across incidents."}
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
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Incident response team"}
            text: {en: "Have you agreed who does what in a cyber attack?"}
            guidance: {en: "Ask who leads, and who may shut down a system. An informal agreement is enough."}
            anchors: *degree
            recommendation:
              NI: &response-3a {en: "Pick an incident lead and responders from IT and operations, each with a deputy. Evidence: the response team's roles and phone numbers."}
              PI: *response-3a
              LI: {en: "Have the evidence ready: the response team's roles and phone numbers."}
          - id: RESPONSE-3b
            kind: practice
            ref: RESPONSE-3b
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Incident containment and recovery"}
            text: {en: "In a cyber attack, do you limit the damage and get back to normal work?"}
            guidance: {en: "Take the last security incident, and ask what was done in the first hours. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &response-3b {en: "When an attack is confirmed, isolate the affected systems with the operators, then bring the service back. Evidence: notes of containment and recovery from a real case or a drill."}
              PI: *response-3b
              LI: {en: "Have the evidence ready: notes of containment and recovery from a real case or a drill."}
          - id: RESPONSE-3c
            kind: practice
            ref: RESPONSE-3c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Management and regulator notification"}
            text: {en: "Are security incidents reported to management and the authorities?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Many countries require this by law. Ask who was told last time, and when. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &response-3c {en: "Find out which incidents you must report to management and regulators, and keep the forms at hand. Evidence: incident reports to management and regulators, or the prepared forms."}
              PI: *response-3c
              LI: {en: "Have the evidence ready: incident reports to management and regulators, or the prepared forms."}
          - id: RESPONSE-3d
            kind: practice
            ref: RESPONSE-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Incident response plan"}
            text: {en: "Is there a written plan for cyber attacks?"}
            guidance: {en: "It should cover everything from preparation to what was learned. Ask for its date, and whether it can be read when all computers are down."}
            anchors: *degree
            recommendation:
              NI: &response-3d {en: "Write a response plan that runs from triage to closure for IT and OT, and keep a printed copy. Evidence: the current incident response plan."}
              PI: *response-3d
              LI: {en: "Have the evidence ready: the current incident response plan."}
          - id: RESPONSE-3e
            kind: practice
            ref: RESPONSE-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Use of the incident plan"}
            text: {en: "In a cyber attack, do people follow the written response plan?"}
            guidance: {en: "Take the last incident or exercise, and compare what was done with the plan."}
            anchors: *degree
            recommendation:
              NI: &response-3e {en: "Turn the response plan into a checklist that the incident lead fills in as the case unfolds. Evidence: response plan checklists completed during recent incidents."}
              PI: *response-3e
              LI: {en: "Have the evidence ready: response plan checklists completed during recent incidents."}
          - id: RESPONSE-3f
            kind: practice
            ref: RESPONSE-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Incident communications plan"}
            text: {en: "Does a plan set out who informs whom during a cyber attack?"}
            guidance: {en: "Look for phone numbers, a person who speaks to the press, and a way to reach people without e-mail."}
            anchors: *degree
            recommendation:
              NI: &response-3f {en: "Plan who speaks to staff, customers and the press during an attack, and how if e-mail is down. Evidence: the plan for communicating during an attack, and prepared statements."}
              PI: *response-3f
              LI: {en: "Have the evidence ready: the plan for communicating during an attack, and prepared statements."}
          - id: RESPONSE-3g
            kind: practice
            ref: RESPONSE-3g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Incident response exercises"}
            text: {en: "Do you regularly practise what to do in a cyber attack?"}
            guidance: {en: "It is enough to talk through an example around a table. Ask when this was last done, who took part, and what was changed afterwards."}
            anchors: *degree
            recommendation:
              NI: &response-3g {en: "Run a tabletop exercise on a cyber attack, and set the date of the next. Evidence: scenarios, attendance and findings of incident exercises."}
              PI: *response-3g
              LI: {en: "Have the evidence ready: scenarios, attendance and findings of incident exercises."}
          - id: RESPONSE-3h
            kind: practice
            ref: RESPONSE-3h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Lessons learned from incidents"}
            text: {en: "After a security incident, do you write down what to do better next time, and then do it?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Ask for the notes on the last incident, and for what has been done since."}
            anchors: *degree
            recommendation:
              NI: &response-3h {en: "Debrief after every incident and exercise, and amend the response plan accordingly. Evidence: lessons from debriefs, with owners, and the revised response plan."}
              PI: *response-3h
              LI: {en: "Have the evidence ready: lessons from debriefs, with owners, and the revised response plan."}
          - id: RESPONSE-3i
            kind: practice
            ref: RESPONSE-3i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Root cause analysis of incidents"}
            text: {en: "After a security incident, do you find and remove its cause?"}
            guidance: {en: "Examples of a security incident are a cyber attack and a data leak. Ask what made the last one possible, and why it can't happen again."}
            anchors: *degree
            recommendation:
              NI: &response-3i {en: "Trace each significant incident back to the weakness that allowed it, and remove that weakness. Evidence: root cause reports and completed corrective actions."}
              PI: *response-3i
              LI: {en: "Have the evidence ready: root cause reports and completed corrective actions."}
          - id: RESPONSE-3j
            kind: practice
            ref: RESPONSE-3j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Coordination with suppliers and police"}
            text: {en: "Have you agreed with suppliers and the police how you would work together in a cyber attack?"}
            guidance: {en: "Ask for phone numbers and contracts that are ready to use. Ask who would secure evidence."}
            anchors: *degree
            recommendation:
              NI: &response-3j {en: "Agree with key vendors, a forensic firm and the police how they would help and how to preserve evidence. Evidence: incident support agreements and joint case records."}
              PI: *response-3j
              LI: {en: "Have the evidence ready: incident support agreements and joint case records."}
          - id: RESPONSE-3k
            kind: practice
            ref: RESPONSE-3k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Exercises with other organisations"}
            text: {en: "Do you practise for cyber attacks together with other organisations?"}
            guidance: {en: "Examples are authorities and neighbouring companies. Ask for the last exercise, and what was changed afterwards."}
            anchors: *degree
            recommendation:
              NI: &response-3k {en: "Send your responders to a sector exercise, or hold one with a neighbouring operator. Evidence: the joint exercise report and your own actions from it."}
              PI: *response-3k
              LI: {en: "Have the evidence ready: the joint exercise report and your own actions from it."}
          - id: RESPONSE-3l
            kind: practice
            ref: RESPONSE-3l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Incident triggers for emergency mode"}
            text: {en: "Have you defined when a cyber attack makes you switch to an emergency mode?"}
            guidance: {en: "An emergency mode is, for example, running machines by hand or cutting off the internet. Ask who decides."}
            anchors: *degree
            recommendation:
              NI: &response-3l {en: "State in the response plan which incidents call for isolated or manual operation. Evidence: the plan's triggers for emergency operation and a drill that used them."}
              PI: *response-3l
              LI: {en: "Have the evidence ready: the plan's triggers for emergency operation and a drill that used them."}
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
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Continuity plans"}
            text: {en: "Do you know how to keep working after a cyber attack?"}
            guidance: {en: "Ask how you would work tomorrow without your main system, and how it would be restored. Informal plans are enough."}
            anchors: *degree
            recommendation:
              NI: &response-4a {en: "Write down how you would keep the service going if its computers were unavailable. Evidence: a continuity plan with manual workarounds."}
              PI: *response-4a
              LI: {en: "Have the evidence ready: a continuity plan with manual workarounds."}
          - id: RESPONSE-4b
            kind: practice
            ref: RESPONSE-4b
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Tested backups"}
            text: {en: "Can lost data be restored from backup copies?"}
            guidance: {en: "Ask which file or system was last restored, and when. Trying it now and then is enough."}
            anchors: *degree
            recommendation:
              NI: &response-4b {en: "Back up servers and controller programs, and restore one of each as a trial. Evidence: backup logs and the result of a test restore."}
              PI: *response-4b
              LI: {en: "Have the evidence ready: backup logs and the result of a test restore."}
          - id: RESPONSE-4c
            kind: practice
            ref: RESPONSE-4c
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "List of required spares"}
            text: {en: "Do you know for which devices you need a spare?"}
            guidance: {en: "Ask which computer or controller would take weeks to replace. An informal list is enough."}
            anchors: *degree
            recommendation:
              NI: &response-4c {en: "Identify equipment that is critical and slow to replace. Evidence: a list of required spares with delivery times."}
              PI: *response-4c
              LI: {en: "Have the evidence ready: a list of required spares with delivery times."}
          - id: RESPONSE-4d
            kind: practice
            ref: RESPONSE-4d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Cyber incidents in continuity plans"}
            text: {en: "Do your continuity plans also cover cyber attacks?"}
            guidance: {en: "Many plans only cover fire or flood. Ask whether they would work if all data were unreadable."}
            anchors: *degree
            recommendation:
              NI: &response-4d {en: "Add a cyber attack to the impact analysis, assuming that standby systems are infected too. Evidence: continuity plans with a cyber attack scenario."}
              PI: *response-4d
              LI: {en: "Have the evidence ready: continuity plans with a cyber attack scenario."}
          - id: RESPONSE-4e
            kind: practice
            ref: RESPONSE-4e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Defined minimum level of service"}
            text: {en: "Do your continuity plans say what must keep running at all costs?"}
            guidance: {en: "Ask which work must go on in the first 24 hours, who does it, and which systems it needs."}
            anchors: *degree
            recommendation:
              NI: &response-4e {en: "Define the minimum service you must deliver, and the people, systems and data it takes. Evidence: minimum operating requirements in the continuity plan."}
              PI: *response-4e
              LI: {en: "Have the evidence ready: minimum operating requirements in the continuity plan."}
          - id: RESPONSE-4f
            kind: practice
            ref: RESPONSE-4f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Critical assets in continuity plans"}
            text: {en: "Do your continuity plans say how to replace important equipment and data?"}
            guidance: {en: "Pick a device, an application and a set of data. The plan should say where to get a replacement."}
            anchors: *degree
            recommendation:
              NI: &response-4f {en: "Add replacement and rebuild steps for each critical asset and data set to the continuity plan. Evidence: a continuity plan that covers the critical entries of the inventories."}
              PI: *response-4f
              LI: {en: "Have the evidence ready: a continuity plan that covers the critical entries of the inventories."}
          - id: RESPONSE-4g
            kind: practice
            ref: RESPONSE-4g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Recovery objectives"}
            text: {en: "Have you defined how quickly important systems must be restored after a failure?"}
            guidance: {en: "An example is four hours for the control room. It should also be defined how much data may be lost, such as the last hour's."}
            anchors: *degree
            recommendation:
              NI: &response-4g {en: "Agree with operations the longest tolerable outage and data loss for each critical system. Evidence: approved recovery time and recovery point objectives."}
              PI: *response-4g
              LI: {en: "Have the evidence ready: approved recovery time and recovery point objectives."}
          - id: RESPONSE-4h
            kind: practice
            ref: RESPONSE-4h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Activation of continuity plans"}
            text: {en: "Is it clear when your continuity plans come into force?"}
            guidance: {en: "Ask a person who handles cyber attacks and one who keeps operations running. They should give the same answer."}
            anchors: *degree
            recommendation:
              NI: &response-4h {en: "Set the conditions under which an incident activates the continuity plan, and tell both teams. Evidence: the criteria for activating continuity plans and who may invoke them."}
              PI: *response-4h
              LI: {en: "Have the evidence ready: the criteria for activating continuity plans and who may invoke them."}
          - id: RESPONSE-4i
            kind: practice
            ref: RESPONSE-4i
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Continuity exercises"}
            text: {en: "Do you regularly exercise your continuity plans?"}
            guidance: {en: "An example is to work without the main system for a day. Ask when this was last done, and what came of it."}
            anchors: *degree
            recommendation:
              NI: &response-4i {en: "Schedule a yearly drill of running on workarounds and recovering systems. Evidence: continuity test reports from successive years."}
              PI: *response-4i
              LI: {en: "Have the evidence ready: continuity test reports from successive years."}
          - id: RESPONSE-4j
            kind: practice
            ref: RESPONSE-4j
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Backup protection"}
            text: {en: "Are backup copies protected as well as the original data?"}
            guidance: {en: "Compare who can read, change or delete the copies with who can do this with the originals."}
            anchors: *degree
            recommendation:
              NI: &response-4j {en: "Encrypt backups, and restrict access to them as tightly as to the live data. Evidence: permissions and encryption settings of the backup store."}
              PI: *response-4j
              LI: {en: "Have the evidence ready: permissions and encryption settings of the backup store."}
          - id: RESPONSE-4k
            kind: practice
            ref: RESPONSE-4k
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Isolated backups"}
            text: {en: "Are backup copies kept where an attacker can't reach them?"}
            guidance: {en: "Ask whether someone with a stolen administrator password could delete the copies as well."}
            anchors: *degree
            recommendation:
              NI: &response-4k {en: "Keep one backup offline or immutable, beyond the reach of everyday administrator accounts. Evidence: the backup design and a look at the offline or immutable copy."}
              PI: *response-4k
              LI: {en: "Have the evidence ready: the backup design and a look at the offline or immutable copy."}
          - id: RESPONSE-4l
            kind: practice
            ref: RESPONSE-4l
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Stock of spare equipment"}
            text: {en: "Do you have a spare for each device that needs one?"}
            guidance: {en: "Look at two of them in the store. Would they fit and work?"}
            anchors: *degree
            recommendation:
              NI: &response-4l {en: "Buy the spares you have identified, or contract their fast delivery, and check that they work. Evidence: the stock of spares and its test dates."}
              PI: *response-4l
              LI: {en: "Have the evidence ready: the stock of spares and its test dates."}
          - id: RESPONSE-4m
            kind: practice
            ref: RESPONSE-4m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Continuity plans for expected threats"}
            text: {en: "Is there a continuity plan for each kind of threat that you expect?"}
            guidance: {en: "Examples are blackmail by hackers and the loss of a supplier. Pick two dangers from your list of risks, and ask for the plans."}
            anchors: *degree
            recommendation:
              NI: &response-4m {en: "Check the continuity plans against the risk register and threat profile, and cover missing scenarios. Evidence: a map from risks and threats to continuity plans."}
              PI: *response-4m
              LI: {en: "Have the evidence ready: a map from risks and threats to continuity plans."}
          - id: RESPONSE-4n
            kind: practice
            ref: RESPONSE-4n
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Continuity exercises for top risks"}
            text: {en: "Do your continuity exercises cover your most serious cyber risks?"}
            guidance: {en: "A cyber risk is, for example, that hackers stop your operations. Compare what the last exercises were about with the top of your list of risks."}
            anchors: *degree
            recommendation:
              NI: &response-4n {en: "Base the next continuity exercise on the highest risk in your register. Evidence: exercise scenarios that cite priority risks."}
              PI: *response-4n
              LI: {en: "Have the evidence ready: exercise scenarios that cite priority risks."}
          - id: RESPONSE-4o
            kind: practice
            ref: RESPONSE-4o
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Measurement of recovery times"}
            text: {en: "After a failure or a test, do you check whether systems were restored quickly enough?"}
            guidance: {en: "Ask how long it took last time, how long it was allowed to take, and what was changed."}
            anchors: *degree
            recommendation:
              NI: &response-4o {en: "Time each recovery, real or rehearsed, and compare it with the objective. Evidence: achieved and target recovery times, with actions for misses."}
              PI: *response-4o
              LI: {en: "Have the evidence ready: achieved and target recovery times, with actions for misses."}
          - id: RESPONSE-4p
            kind: practice
            ref: RESPONSE-4p
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Continuity plan reviews"}
            text: {en: "Are your continuity plans reviewed regularly?"}
            guidance: {en: "Ask when this was last done. Then call two of the phone numbers in the plan."}
            anchors: *degree
            recommendation:
              NI: &response-4p {en: "Have owners recheck continuity plans every year for outdated contacts, systems and suppliers. Evidence: each continuity plan's review date and revisions."}
              PI: *response-4p
              LI: {en: "Have the evidence ready: each continuity plan's review date and revisions."}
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
            title: {en: "Response and continuity procedures"}
            text: {en: "Do people follow written instructions for dealing with cyber attacks and keeping operations running?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &response-5a {en: "Document the routine behind readiness: updating call lists, keeping case records and scheduling drills. Evidence: routines for call lists, case records and drills, and signs that they are followed."}
              PI: *response-5a
              LI: {en: "Have the evidence ready: routines for call lists, case records and drills, and signs that they are followed."}
          - id: RESPONSE-5b
            kind: practice
            ref: RESPONSE-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Response and continuity resources"}
            text: {en: "Are there enough people, money and tools for dealing with cyber attacks and keeping operations running?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &response-5b {en: "Fund on-call cover, recovery equipment and outside incident support before you need them. Evidence: the response budget, rota and any retainer."}
              PI: *response-5b
              LI: {en: "Have the evidence ready: the response budget, rota and any retainer."}
          - id: RESPONSE-5c
            kind: practice
            ref: RESPONSE-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Response and continuity policy"}
            text: {en: "Has management approved binding rules for dealing with cyber attacks and keeping operations running?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &response-5c {en: "Have management mandate incident reporting, continuity planning and a minimum number of exercises. Evidence: the approved response and continuity policy."}
              PI: *response-5c
              LI: {en: "Have the evidence ready: the approved response and continuity policy."}
          - id: RESPONSE-5d
            kind: practice
            ref: RESPONSE-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Response and continuity responsibilities"}
            text: {en: "Is it clear who is responsible for dealing with cyber attacks and keeping operations running?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &response-5d {en: "Appoint owners for the response and continuity plans, and say who may shut down operations. Evidence: written emergency authority and plan ownership."}
              PI: *response-5d
              LI: {en: "Have the evidence ready: written emergency authority and plan ownership."}
          - id: RESPONSE-5e
            kind: practice
            ref: RESPONSE-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Response and continuity skills"}
            text: {en: "Do the people responsible for dealing with cyber attacks and keeping operations running have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &response-5e {en: "Train responders in incident command and forensics, and operators in running the plant manually. Evidence: responders' training in incident command, and operators' in manual running."}
              PI: *response-5e
              LI: {en: "Have the evidence ready: responders' training in incident command, and operators' in manual running."}
          - id: RESPONSE-5f
            kind: practice
            ref: RESPONSE-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Response and continuity effectiveness"}
            text: {en: "Do you regularly check how successful you are at dealing with cyber attacks and keeping operations running?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &response-5f {en: "Track the time to declare, contain and recover across incidents and drills. Evidence: trends in the time to contain and recover from incidents, and the improvements decided."}
              PI: *response-5f
              LI: {en: "Have the evidence ready: trends in the time to contain and recover from incidents, and the improvements decided."}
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
            title: {en: "Overview of supplier dependencies"}
            text: {en: "Do you know which other companies your computers and control systems depend on?"}
            guidance: {en: "Include cloud providers, and departments that run systems for you. An informal list is enough."}
            anchors: *degree
            recommendation:
              NI: &third-parties-1a {en: "List the outside services your systems can't run without, and the parties that rely on you. Evidence: a list of the outside parties that your systems depend on."}
              PI: *third-parties-1a
              LI: {en: "Have the evidence ready: a list of the outside parties that your systems depend on."}
          - id: THIRD-PARTIES-1b
            kind: practice
            ref: THIRD-PARTIES-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Overview of third-party access"}
            text: {en: "Do you know which other companies can get into your systems or have your data?"}
            guidance: {en: "Examples are firms that maintain machines over the internet. An informal list is enough."}
            anchors: *degree
            recommendation:
              NI: &third-parties-1b {en: "Find every company that has a login, a remote connection or a copy of your data. Evidence: a list of third parties and what each can reach."}
              PI: *third-parties-1b
              LI: {en: "Have the evidence ready: a list of third parties and what each can reach."}
          - id: THIRD-PARTIES-1c
            kind: practice
            ref: THIRD-PARTIES-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Third-party risk identification"}
            text: {en: "Do you have a defined method for identifying the risks a supplier poses?"}
            guidance: {en: "An example is a list of questions that each supplier must answer. Ask for the answers of two suppliers."}
            anchors: *degree
            recommendation:
              NI: &third-parties-1c {en: "Use one short questionnaire to identify the risks that each supplier brings. Evidence: the supplier risk method and completed examples."}
              PI: *third-parties-1c
              LI: {en: "Have the evidence ready: the supplier risk method and completed examples."}
          - id: THIRD-PARTIES-1d
            kind: practice
            ref: THIRD-PARTIES-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Ranking of suppliers"}
            text: {en: "Have you identified which suppliers and partners matter most to you?"}
            guidance: {en: "Ask for the first five and the reasons."}
            anchors: *degree
            recommendation:
              NI: &third-parties-1d {en: "Sort suppliers into tiers by their access and their importance to operations. Evidence: the criteria for supplier tiers and the sorted supplier list."}
              PI: *third-parties-1d
              LI: {en: "Have the evidence ready: the criteria for supplier tiers and the sorted supplier list."}
          - id: THIRD-PARTIES-1e
            kind: practice
            ref: THIRD-PARTIES-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Priority for high-impact suppliers"}
            text: {en: "Are suppliers treated as more important if their failure would hurt you badly?"}
            guidance: {en: "Examples are a supplier you can't replace, and one that can change everything in your systems."}
            anchors: *degree
            recommendation:
              NI: &third-parties-1e {en: "Move sole sources and suppliers with privileged access into the top tier. Evidence: supplier ratings that reflect the effect of their failure or compromise."}
              PI: *third-parties-1e
              LI: {en: "Have the evidence ready: supplier ratings that reflect the effect of their failure or compromise."}
          - id: THIRD-PARTIES-1f
            kind: practice
            ref: THIRD-PARTIES-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Review of supplier rankings"}
            text: {en: "Do you regularly review which suppliers matter most?"}
            guidance: {en: "This should also happen after major changes. Look for your newest supplier in the list."}
            anchors: *degree
            recommendation:
              NI: &third-parties-1f {en: "Recheck supplier tiers every year and when a contract or an owner changes. Evidence: dated changes to supplier priorities."}
              PI: *third-parties-1f
              LI: {en: "Have the evidence ready: dated changes to supplier priorities."}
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
            title: {en: "Security checks on new suppliers"}
            text: {en: "Before you choose a supplier, do you check how well it is protected against attacks?"}
            guidance: {en: "Ask what was checked before the last contract. An informal check is enough."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2a {en: "Ask bidders about their security certifications and past breaches before you choose. Evidence: bidders' security credentials in the purchasing file."}
              PI: *third-parties-2a
              LI: {en: "Have the evidence ready: bidders' security credentials in the purchasing file."}
          - id: THIRD-PARTIES-2b
            kind: practice
            ref: THIRD-PARTIES-2b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Security checks on new products"}
            text: {en: "Before you buy a product, do you check how secure it is?"}
            guidance: {en: "An example is whether a machine's default password can be changed. Ask what was checked at the last purchase. An informal check is enough."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2b {en: "Ask whether a product supports individual logins, logging and updates before you buy it. Evidence: a product comparison that includes security features."}
              PI: *third-parties-2b
              LI: {en: "Have the evidence ready: a product comparison that includes security features."}
          - id: THIRD-PARTIES-2c
            kind: practice
            ref: THIRD-PARTIES-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Third-party security requirements"}
            text: {en: "Have you defined what security you require of a supplier, depending on the risk it poses?"}
            guidance: {en: "A company that can get into your systems should meet stricter rules than one that delivers paper. Ask for the rules for one supplier."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2c {en: "Derive security requirements for suppliers from the risk that each kind of service poses. Evidence: supplier security requirements and how they were derived."}
              PI: *third-parties-2c
              LI: {en: "Have the evidence ready: supplier security requirements and how they were derived."}
          - id: THIRD-PARTIES-2d
            kind: practice
            ref: THIRD-PARTIES-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security criteria in tenders"}
            text: {en: "Do you choose suppliers in a defined way that includes their security?"}
            guidance: {en: "An example is a list of points to compare. Ask for it for the last two choices."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2d {en: "Give security a fixed weight and a pass mark in tender evaluations. Evidence: bids scored for security in a recent procurement."}
              PI: *third-parties-2d
              LI: {en: "Have the evidence ready: bids scored for security in a recent procurement."}
          - id: THIRD-PARTIES-2e
            kind: practice
            ref: THIRD-PARTIES-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Stricter rules for key suppliers"}
            text: {en: "Do your most important suppliers have to meet stricter security rules than others?"}
            guidance: {en: "For example, a supplier that can get into your systems may need more than a password to sign in. Compare the rules for a very important supplier with those for an ordinary one."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2e {en: "Impose extra controls on top-tier suppliers, such as supervised remote sessions and site audits. Evidence: controls by supplier tier and proof of their use."}
              PI: *third-parties-2e
              LI: {en: "Have the evidence ready: controls by supplier tier and proof of their use."}
          - id: THIRD-PARTIES-2f
            kind: practice
            ref: THIRD-PARTIES-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security in supplier contracts"}
            text: {en: "Do contracts say what suppliers must do for security?"}
            guidance: {en: "Look in two contracts. Must the supplier tell you of a cyber attack, and how quickly?"}
            anchors: *degree
            recommendation:
              NI: &third-parties-2f {en: "Write incident notification, access rules and vulnerability disclosure into supplier agreements. Evidence: signed supplier contracts with security clauses."}
              PI: *third-parties-2f
              LI: {en: "Have the evidence ready: signed supplier contracts with security clauses."}
          - id: THIRD-PARTIES-2g
            kind: practice
            ref: THIRD-PARTIES-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Proof of security from suppliers"}
            text: {en: "Do suppliers regularly prove that they meet your security requirements?"}
            guidance: {en: "Proof can be a certificate, an audit report or a signed list of questions. Check the date."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2g {en: "Ask suppliers for a yearly declaration or audit report showing that they meet your requirements. Evidence: current supplier attestations and your review of them."}
              PI: *third-parties-2g
              LI: {en: "Have the evidence ready: current supplier attestations and your review of them."}
          - id: THIRD-PARTIES-2h
            kind: practice
            ref: THIRD-PARTIES-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Secure development by suppliers"}
            text: {en: "Must suppliers of software prevent security flaws while they develop it?"}
            guidance: {en: "This also concerns machines that contain software. Ask for the clause in a contract."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2h {en: "Require suppliers of critical products to follow a secure development standard, such as IEC 62443-4-1. Evidence: contract clauses that bind product suppliers to a secure development standard."}
              PI: *third-parties-2h
              LI: {en: "Have the evidence ready: contract clauses that bind product suppliers to a secure development standard."}
          - id: THIRD-PARTIES-2i
            kind: practice
            ref: THIRD-PARTIES-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Checks on product support periods"}
            text: {en: "Before you buy a product, do you check how long it will get security updates?"}
            guidance: {en: "A machine may run for 20 years, but get updates for only five. Ask what was checked at the last purchase."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2i {en: "Get the end date of security support in writing, and compare it with the planned service life. Evidence: vendors' end-of-support dates in the purchase decision."}
              PI: *third-parties-2i
              LI: {en: "Have the evidence ready: vendors' end-of-support dates in the purchase decision."}
          - id: THIRD-PARTIES-2j
            kind: practice
            ref: THIRD-PARTIES-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Checks for counterfeits and tampering"}
            text: {en: "When you buy equipment or software, do you make sure that it is genuine?"}
            guidance: {en: "Counterfeits can contain a back door for attackers. Ask whether you buy from authorised dealers and check deliveries."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2j {en: "Buy through authorised channels, and ask how goods are protected against counterfeiting and tampering. Evidence: the list of authorised sellers, and checks of deliveries for fakes and tampering."}
              PI: *third-parties-2j
              LI: {en: "Have the evidence ready: the list of authorised sellers, and checks of deliveries for fakes and tampering."}
          - id: THIRD-PARTIES-2k
            kind: practice
            ref: THIRD-PARTIES-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Checks on product components"}
            text: {en: "Before you choose an important system, do you check which components from other companies it contains?"}
            guidance: {en: "A security flaw in one component endangers the whole system. Ask the supplier for the list of components, and what was checked in it."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2k {en: "Request a hardware and software bill of materials with each bid for a critical system. Evidence: bills of materials and your evaluation of them."}
              PI: *third-parties-2k
              LI: {en: "Have the evidence ready: bills of materials and your evaluation of them."}
          - id: THIRD-PARTIES-2l
            kind: practice
            ref: THIRD-PARTIES-2l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Vetting of online services"}
            text: {en: "Before you choose an important online system, do you check who runs it and where its data comes from?"}
            guidance: {en: "Ask in which country the data is stored, and which other companies are involved."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2l {en: "Ask bidders for critical online services who hosts them, where, and where their data originates. Evidence: hosting and data source checks in the selection file."}
              PI: *third-parties-2l
              LI: {en: "Have the evidence ready: hosting and data source checks in the selection file."}
          - id: THIRD-PARTIES-2m
            kind: practice
            ref: THIRD-PARTIES-2m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security tests before acceptance"}
            text: {en: "Is the security of new equipment checked before you accept it?"}
            guidance: {en: "Ask for the last acceptance report. It should say, for example, that default passwords were changed."}
            anchors: *degree
            recommendation:
              NI: &third-parties-2m {en: "Add security tests to factory and site acceptance, and sign off only when they pass. Evidence: factory and site acceptance reports with the results of security tests."}
              PI: *third-parties-2m
              LI: {en: "Have the evidence ready: factory and site acceptance reports with the results of security tests."}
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
            title: {en: "Third-party risk procedures"}
            text: {en: "Do people follow written instructions for checking how secure suppliers are?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &third-parties-3a {en: "Build the security steps into the purchasing procedure, from tender to the end of the contract. Evidence: the purchasing procedure and supplier files that show its security steps."}
              PI: *third-parties-3a
              LI: {en: "Have the evidence ready: the purchasing procedure and supplier files that show its security steps."}
          - id: THIRD-PARTIES-3b
            kind: practice
            ref: THIRD-PARTIES-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Third-party risk resources"}
            text: {en: "Are there enough people, money and tools for checking how secure suppliers are?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &third-parties-3b {en: "Count the supplier assessments due each year, and allocate reviewer time and audit money to match. Evidence: the supplier assurance budget and backlog."}
              PI: *third-parties-3b
              LI: {en: "Have the evidence ready: the supplier assurance budget and backlog."}
          - id: THIRD-PARTIES-3c
            kind: practice
            ref: THIRD-PARTIES-3c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Third-party risk policy"}
            text: {en: "Has management approved binding rules for checking how secure suppliers are?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &third-parties-3c {en: "Have management rule that no supplier gets access or data before a security review. Evidence: the approved third-party policy."}
              PI: *third-parties-3c
              LI: {en: "Have the evidence ready: the approved third-party policy."}
          - id: THIRD-PARTIES-3d
            kind: practice
            ref: THIRD-PARTIES-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Third-party risk responsibilities"}
            text: {en: "Is it clear who is responsible for checking how secure suppliers are?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &third-parties-3d {en: "Give each critical supplier an internal owner, and say who may veto a purchase on security grounds. Evidence: the duties of purchasing, legal and supplier owners."}
              PI: *third-parties-3d
              LI: {en: "Have the evidence ready: the duties of purchasing, legal and supplier owners."}
          - id: THIRD-PARTIES-3e
            kind: practice
            ref: THIRD-PARTIES-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Third-party risk skills"}
            text: {en: "Do the people who check suppliers' security have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &third-parties-3e {en: "Teach buyers and contract managers to read audit reports and negotiate security clauses. Evidence: buyers' training in audit reports and security clauses."}
              PI: *third-parties-3e
              LI: {en: "Have the evidence ready: buyers' training in audit reports and security clauses."}
          - id: THIRD-PARTIES-3f
            kind: practice
            ref: THIRD-PARTIES-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Effectiveness of supplier oversight"}
            text: {en: "Do you regularly evaluate how well your checks of suppliers' security work?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &third-parties-3f {en: "Check whether your assessments foresaw the supplier incidents you had, and how many findings were fixed. Evidence: the yearly evaluation of supplier oversight."}
              PI: *third-parties-3f
              LI: {en: "Have the evidence ready: the yearly evaluation of supplier oversight."}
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
            title: {en: "Background checks"}
            text: {en: "Do you check the background of new employees before you hire them?"}
            guidance: {en: "Examples are references and certificates. Ask what was checked for the last person hired. An informal check is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-1a {en: "Verify identity and references before a new employee starts, within what the law allows. Evidence: vetting notes for recent hires."}
              PI: *workforce-1a
              LI: {en: "Have the evidence ready: vetting notes for recent hires."}
          - id: WORKFORCE-1b
            kind: practice
            ref: WORKFORCE-1b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Security steps for leavers"}
            text: {en: "When people leave, are their accounts and keys taken back?"}
            guidance: {en: "Take the last person who left, and check their accounts, keys and devices. Doing it informally is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-1b {en: "Add a security step to every departure: tell IT and site security, and take back equipment. Evidence: exit checklists that show the security step for recent leavers."}
              PI: *workforce-1b
              LI: {en: "Have the evidence ready: exit checklists that show the security step for recent leavers."}
          - id: WORKFORCE-1c
            kind: practice
            ref: WORKFORCE-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Repeat vetting for critical posts"}
            text: {en: "Are people with access to your most important systems vetted again from time to time?"}
            guidance: {en: "An example is a new criminal record check every five years, where the law allows it. Ask which jobs this applies to."}
            anchors: *degree
            recommendation:
              NI: &workforce-1c {en: "List the posts with access to critical systems, and repeat their holders' vetting at a lawful interval. Evidence: re-screening dates for holders of critical posts."}
              PI: *workforce-1c
              LI: {en: "Have the evidence ready: re-screening dates for holders of critical posts."}
          - id: WORKFORCE-1d
            kind: practice
            ref: WORKFORCE-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Leaver and transfer procedures"}
            text: {en: "Have you defined the security steps to take when people leave or change jobs?"}
            guidance: {en: "Take a person who changed jobs. Are the old access rights gone, and was a new background check needed?"}
            anchors: *degree
            recommendation:
              NI: &workforce-1d {en: "Write HR procedures for transfers and departures that cover handover, old rights and remaining duties. Evidence: the leaver and transfer procedures and the file of a recent case."}
              PI: *workforce-1d
              LI: {en: "Have the evidence ready: the leaver and transfer procedures and the file of a recent case."}
          - id: WORKFORCE-1e
            kind: practice
            ref: WORKFORCE-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Acceptable use rules"}
            text: {en: "Do employees know the rules for using your computers and data?"}
            guidance: {en: "One such rule is that employees mustn't share passwords. Ask three employees for two rules that apply to them."}
            anchors: *degree
            recommendation:
              NI: &workforce-1e {en: "Explain to employees and contractors what they may do with IT, control systems and data. Evidence: signed acceptable use statements."}
              PI: *workforce-1e
              LI: {en: "Have the evidence ready: signed acceptable use statements."}
          - id: WORKFORCE-1f
            kind: practice
            ref: WORKFORCE-1f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk-based background checks"}
            text: {en: "Are background checks more thorough for people who could do more damage?"}
            guidance: {en: "This includes external staff. Ask what is checked for an office clerk, and what for an administrator who can change every system."}
            anchors: *degree
            recommendation:
              NI: &workforce-1f {en: "Grade positions by the harm their holder could do, and deepen vetting accordingly, also for vendor staff. Evidence: risk grades of positions and background checks that match."}
              PI: *workforce-1f
              LI: {en: "Have the evidence ready: risk grades of positions and background checks that match."}
          - id: WORKFORCE-1g
            kind: practice
            ref: WORKFORCE-1g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Sanctions for security violations"}
            text: {en: "Have you defined what happens to people who break security rules?"}
            guidance: {en: "Ask for the steps, such as a warning, and whether employees know them."}
            anchors: *degree
            recommendation:
              NI: &workforce-1g {en: "Agree with HR a formal, graded process for breaches of security rules. Evidence: the disciplinary process and proof that staff were told."}
              PI: *workforce-1g
              LI: {en: "Have the evidence ready: the disciplinary process and proof that staff were told."}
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
            title: {en: "Security awareness activities"}
            text: {en: "Do employees learn how to recognise cyber attacks?"}
            guidance: {en: "Examples are short talks, posters and harmless fake e-mails as a test. Now and then is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-2a {en: "Hold a short talk on phishing and unknown USB sticks at the next staff or safety meeting. Evidence: the material from a security talk for staff, and the date it was given."}
              PI: *workforce-2a
              LI: {en: "Have the evidence ready: the material from a security talk for staff, and the date it was given."}
          - id: WORKFORCE-2b
            kind: practice
            ref: WORKFORCE-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security awareness objectives"}
            text: {en: "Have you defined what employees should know and do about cybersecurity?"}
            guidance: {en: "An example is that everyone reports suspicious e-mails. Ask for this year's goals."}
            anchors: *degree
            recommendation:
              NI: &workforce-2b {en: "Pick three to five behaviours that awareness work should change this year. Evidence: written awareness objectives."}
              PI: *workforce-2b
              LI: {en: "Have the evidence ready: written awareness objectives."}
          - id: WORKFORCE-2c
            kind: practice
            ref: WORKFORCE-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Threat-based awareness objectives"}
            text: {en: "Do employees learn about the attacks that are most likely to hit you?"}
            guidance: {en: "If you expect fake invoices, accounting must know about them. Pick a likely attack, and ask who has learned about it."}
            anchors: *degree
            recommendation:
              NI: &workforce-2c {en: "Choose awareness topics from the attacks in your threat profile. Evidence: awareness objectives traced to threats."}
              PI: *workforce-2c
              LI: {en: "Have the evidence ready: awareness objectives traced to threats."}
          - id: WORKFORCE-2d
            kind: practice
            ref: WORKFORCE-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Regular security reminders"}
            text: {en: "Are employees regularly reminded how to guard against cyber attacks?"}
            guidance: {en: "Ask for the dates of the last three talks, e-mails or posters, and for the next one."}
            anchors: *degree
            recommendation:
              NI: &workforce-2d {en: "Plan a year of short security reminders that also reach shift and field staff. Evidence: the awareness calendar and what was delivered."}
              PI: *workforce-2d
              LI: {en: "Have the evidence ready: the awareness calendar and what was delivered."}
          - id: WORKFORCE-2e
            kind: practice
            ref: WORKFORCE-2e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Role-based security awareness"}
            text: {en: "Do employees learn what matters for cybersecurity in their particular job?"}
            guidance: {en: "Ask what accounting learns, what machine operators learn, and what top management learns."}
            anchors: *degree
            recommendation:
              NI: &workforce-2e {en: "Prepare separate awareness sessions for operators, finance staff and executives. Evidence: awareness material and attendance for each role."}
              PI: *workforce-2e
              LI: {en: "Have the evidence ready: awareness material and attendance for each role."}
          - id: WORKFORCE-2f
            kind: practice
            ref: WORKFORCE-2f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Staff briefings on emergency modes"}
            text: {en: "Do employees know what they have to do when operations switch to an emergency mode?"}
            guidance: {en: "An emergency mode is, for example, running machines by hand during a cyber attack. Ask an employee what would change for them."}
            anchors: *degree
            recommendation:
              NI: &workforce-2f {en: "Tell each team what changes for them in a heightened or emergency operating state. Evidence: instruction cards for each operating state and staff who can explain them."}
              PI: *workforce-2f
              LI: {en: "Have the evidence ready: instruction cards for each operating state and staff who can explain them."}
          - id: WORKFORCE-2g
            kind: practice
            ref: WORKFORCE-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Effectiveness of awareness campaigns"}
            text: {en: "Do you check whether awareness activities make employees behave more securely?"}
            guidance: {en: "An example is to count how many report a harmless fake e-mail. Ask for the figures, and what was changed because of them."}
            anchors: *degree
            recommendation:
              NI: &workforce-2g {en: "Measure behaviour, such as how many people report a simulated phishing message, and adjust the campaign. Evidence: measurements of staff behaviour across awareness campaigns."}
              PI: *workforce-2g
              LI: {en: "Have the evidence ready: measurements of staff behaviour across awareness campaigns."}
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
            title: {en: "List of security tasks"}
            text: {en: "Do you know which security tasks have to be done?"}
            guidance: {en: "Examples are installing updates and approving access. An informal list is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-3a {en: "List the security jobs that must be done, from patching to answering alarms. Evidence: a list of security tasks for IT and OT."}
              PI: *workforce-3a
              LI: {en: "Have the evidence ready: a list of security tasks for IT and OT."}
          - id: WORKFORCE-3b
            kind: practice
            ref: WORKFORCE-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Named owners for security tasks"}
            text: {en: "Does each security task have a person who does it?"}
            guidance: {en: "Ask who installs updates, and who deals with a cyber attack. An informal agreement is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-3b {en: "Put a person's name beside each security task, and tell them. Evidence: a name beside each security task, confirmed by that person in interview."}
              PI: *workforce-3b
              LI: {en: "Have the evidence ready: a name beside each security task, confirmed by that person in interview."}
          - id: WORKFORCE-3c
            kind: practice
            ref: WORKFORCE-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security tasks assigned to roles"}
            text: {en: "Do security tasks belong to a job rather than to a certain person?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access to systems. If a task belongs to a job, the successor takes it over. Include tasks that other companies do for you. Ask who would do a task if the usual person left."}
            anchors: *degree
            recommendation:
              NI: &workforce-3c {en: "Attach security tasks to positions, including those at service providers, so that they survive staff changes. Evidence: a matrix of security tasks by role."}
              PI: *workforce-3c
              LI: {en: "Have the evidence ready: a matrix of security tasks by role."}
          - id: WORKFORCE-3d
            kind: practice
            ref: WORKFORCE-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Documented security responsibilities"}
            text: {en: "Does a document say who does which security task?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access. Look in job descriptions and contracts."}
            anchors: *degree
            recommendation:
              NI: &workforce-3d {en: "Write security duties into job descriptions, and publish who does what. Evidence: current job descriptions that state security duties."}
              PI: *workforce-3d
              LI: {en: "Have the evidence ready: current job descriptions that state security duties."}
          - id: WORKFORCE-3e
            kind: practice
            ref: WORKFORCE-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Review of security responsibilities"}
            text: {en: "Do you regularly review who does which security task?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access. The review should also happen after a reorganisation. Ask what was last changed."}
            anchors: *degree
            recommendation:
              NI: &workforce-3e {en: "Review the allocation of security duties yearly and after each reorganisation. Evidence: dated revisions of the responsibility matrix."}
              PI: *workforce-3e
              LI: {en: "Have the evidence ready: dated revisions of the responsibility matrix."}
          - id: WORKFORCE-3f
            kind: practice
            ref: WORKFORCE-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Cover for key security staff"}
            text: {en: "Would security tasks still be done if a key person were away?"}
            guidance: {en: "Examples of such tasks are installing updates and approving access to systems. Pick one person, and ask what would stop if they left tomorrow."}
            anchors: *degree
            recommendation:
              NI: &workforce-3f {en: "Find the security tasks that only one person can do, and train a deputy for each. Evidence: the cover and succession plan."}
              PI: *workforce-3f
              LI: {en: "Have the evidence ready: the cover and succession plan."}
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
            title: {en: "Training for security staff"}
            text: {en: "Can people with security tasks get training for them?"}
            guidance: {en: "Examples of such tasks are installing updates and watching alarms. Ask two people when they were last trained. An informal offer is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-4a {en: "Offer each person with security duties a course that fits those duties. Evidence: security staff's course bookings or certificates."}
              PI: *workforce-4a
              LI: {en: "Have the evidence ready: security staff's course bookings or certificates."}
          - id: WORKFORCE-4b
            kind: practice
            ref: WORKFORCE-4b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Analysis of security skill gaps"}
            text: {en: "Do you know which cybersecurity skills your organisation lacks?"}
            guidance: {en: "Think of today and the next few years. Ask for the most important missing skill. An informal answer is enough."}
            anchors: *degree
            recommendation:
              NI: &workforce-4b {en: "Compare the security skills you need now and in two years with those your people have. Evidence: a list of skill gaps."}
              PI: *workforce-4b
              LI: {en: "Have the evidence ready: a list of skill gaps."}
          - id: WORKFORCE-4c
            kind: practice
            ref: WORKFORCE-4c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Action on security skill gaps"}
            text: {en: "Does the organisation train or hire people for the cybersecurity skills it lacks?"}
            guidance: {en: "Take two missing skills, and ask what was done about each. It also helps to keep good people."}
            anchors: *degree
            recommendation:
              NI: &workforce-4c {en: "Decide for each skill gap whether to train, hire or contract, and set a date. Evidence: a decision to train, hire or contract for each skill gap, and the gaps closed."}
              PI: *workforce-4c
              LI: {en: "Have the evidence ready: a decision to train, hire or contract for each skill gap, and the gaps closed."}
          - id: WORKFORCE-4d
            kind: practice
            ref: WORKFORCE-4d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security training before access"}
            text: {en: "Must people complete security training before they may use your most important systems?"}
            guidance: {en: "Take three people, and compare the date of the training with the date of their access."}
            anchors: *degree
            recommendation:
              NI: &workforce-4d {en: "Make completed security training a condition for getting an account on critical systems. Evidence: training dates that precede access dates."}
              PI: *workforce-4d
              LI: {en: "Have the evidence ready: training dates that precede access dates."}
          - id: WORKFORCE-4e
            kind: practice
            ref: WORKFORCE-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Effectiveness of security training"}
            text: {en: "Do you regularly check whether security training helps?"}
            guidance: {en: "Ask how this was checked, and which course was changed because of it."}
            anchors: *degree
            recommendation:
              NI: &workforce-4e {en: "Check a few months after each course whether participants can apply it, and replace weak courses. Evidence: training evaluations and changes to the curriculum."}
              PI: *workforce-4e
              LI: {en: "Have the evidence ready: training evaluations and changes to the curriculum."}
          - id: WORKFORCE-4f
            kind: practice
            ref: WORKFORCE-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Continuing education for security staff"}
            text: {en: "Can people with important security tasks keep learning?"}
            guidance: {en: "Examples are courses, conferences and certificates. Ask who did what in the last year."}
            anchors: *degree
            recommendation:
              NI: &workforce-4f {en: "Give key security staff yearly time and money for certifications and conferences. Evidence: individual development plans and continuing education records."}
              PI: *workforce-4f
              LI: {en: "Have the evidence ready: individual development plans and continuing education records."}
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
            title: {en: "Workforce security procedures"}
            text: {en: "Do people follow written instructions for checking new staff and training them in security?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &workforce-5a {en: "Add vetting, security induction and refresher training to HR's written routines. Evidence: written vetting and training routines, and personnel files that follow them."}
              PI: *workforce-5a
              LI: {en: "Have the evidence ready: written vetting and training routines, and personnel files that follow them."}
          - id: WORKFORCE-5b
            kind: practice
            ref: WORKFORCE-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Workforce security resources"}
            text: {en: "Are there enough people, money and tools for checking new staff and training them in security?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &workforce-5b {en: "Budget for background checks and courses, including shift cover while people attend. Evidence: planned and actual spending on vetting and training."}
              PI: *workforce-5b
              LI: {en: "Have the evidence ready: planned and actual spending on vetting and training."}
          - id: WORKFORCE-5c
            kind: practice
            ref: WORKFORCE-5c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Workforce security policy"}
            text: {en: "Has management approved binding rules for checking new staff and training them in security?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &workforce-5c {en: "Have management make vetting and security training conditions of working for you. Evidence: the approved personnel security policy."}
              PI: *workforce-5c
              LI: {en: "Have the evidence ready: the approved personnel security policy."}
          - id: WORKFORCE-5d
            kind: practice
            ref: WORKFORCE-5d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Workforce security responsibilities"}
            text: {en: "Is it clear who is responsible for checking new staff and training them in security?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &workforce-5d {en: "Divide vetting, awareness and training between HR, security and line managers, with one lead for each. Evidence: the agreed split of vetting and training duties."}
              PI: *workforce-5d
              LI: {en: "Have the evidence ready: the agreed split of vetting and training duties."}
          - id: WORKFORCE-5e
            kind: practice
            ref: WORKFORCE-5e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Workforce security skills"}
            text: {en: "Do the people responsible for checking new staff and training them in security have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &workforce-5e {en: "Train HR staff in lawful vetting, and awareness leads in how to teach adults. Evidence: the qualifications of those who screen and train staff."}
              PI: *workforce-5e
              LI: {en: "Have the evidence ready: the qualifications of those who screen and train staff."}
          - id: WORKFORCE-5f
            kind: practice
            ref: WORKFORCE-5f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Workforce security effectiveness"}
            text: {en: "Do you regularly check how successful you are at checking new staff and training them in security?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &workforce-5f {en: "Review vetting completed before start dates, unfilled security posts and turnover each year. Evidence: yearly figures on late vetting and unfilled security posts, and the decisions taken."}
              PI: *workforce-5f
              LI: {en: "Have the evidence ready: yearly figures on late vetting and unfilled security posts, and the decisions taken."}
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
            title: {en: "Security architecture strategy"}
            text: {en: "Do you have an idea of how networks and systems should be built to keep attackers out?"}
            guidance: {en: "An example is to keep machines and offices in separate networks. Ask what should be different in three years. An informal idea is enough."}
            anchors: *degree
            recommendation:
              NI: &architecture-1a {en: "Sketch how IT and OT should be laid out to keep attackers from the process, and agree on it. Evidence: a sketch or note of how IT and OT should be laid out to resist attack."}
              PI: *architecture-1a
              LI: {en: "Have the evidence ready: a sketch or note of how IT and OT should be laid out to resist attack."}
          - id: ARCHITECTURE-1b
            kind: practice
            ref: ARCHITECTURE-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Alignment of the architecture strategy"}
            text: {en: "Does the strategy for building secure networks and systems fit your other plans for IT and security?"}
            guidance: {en: "Ask for the written strategy and its date. Compare it with the plans for cybersecurity and for the organisation's IT systems."}
            anchors: *degree
            recommendation:
              NI: &architecture-1b {en: "Align the security architecture strategy with the IT roadmap and the security programme's goals. Evidence: a current architecture strategy that cites the IT roadmap and programme goals."}
              PI: *architecture-1b
              LI: {en: "Have the evidence ready: a current architecture strategy that cites the IT roadmap and programme goals."}
          - id: ARCHITECTURE-1c
            kind: practice
            ref: ARCHITECTURE-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Documented security architecture"}
            text: {en: "Does an up-to-date document show how your systems are protected?"}
            guidance: {en: "It is often a drawing of the networks. Ask for it, and look for two important systems, including one that controls machines."}
            anchors: *degree
            recommendation:
              NI: &architecture-1c {en: "Document zones, data flows and safeguards for IT and OT in one place. Evidence: architecture documents that match the installed systems."}
              PI: *architecture-1c
              LI: {en: "Have the evidence ready: architecture documents that match the installed systems."}
          - id: ARCHITECTURE-1d
            kind: practice
            ref: ARCHITECTURE-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security architecture governance"}
            text: {en: "Must exceptions from your security rules for networks and systems be approved?"}
            guidance: {en: "An example is a machine that is connected to the internet after all. Ask for one such exception and its end date. Ask when the design of the networks was last reviewed."}
            anchors: *degree
            recommendation:
              NI: &architecture-1d {en: "Set up a design review that approves new systems and exceptions to the architecture. Evidence: the design review board's remit and decisions."}
              PI: *architecture-1d
              LI: {en: "Have the evidence ready: the design review board's remit and decisions."}
          - id: ARCHITECTURE-1e
            kind: practice
            ref: ARCHITECTURE-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Sponsorship of security architecture"}
            text: {en: "Does top management visibly support building secure networks and systems?"}
            guidance: {en: "Ask for a decision or a budget from the last year that shows it."}
            anchors: *degree
            recommendation:
              NI: &architecture-1e {en: "Have an executive endorse the target architecture and back it when projects want shortcuts. Evidence: an executive's endorsement of the architecture and funded work on it."}
              PI: *architecture-1e
              LI: {en: "Have the evidence ready: an executive's endorsement of the architecture and funded work on it."}
          - id: ARCHITECTURE-1f
            kind: practice
            ref: ARCHITECTURE-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Protection requirements by system type"}
            text: {en: "Have you defined how well each kind of system must be protected?"}
            guidance: {en: "Ask what applies to a new server and to the controller of a new machine."}
            anchors: *degree
            recommendation:
              NI: &architecture-1f {en: "State the protection that each class of asset needs, from field device to cloud service. Evidence: security requirements by asset class."}
              PI: *architecture-1f
              LI: {en: "Have the evidence ready: security requirements by asset class."}
          - id: ARCHITECTURE-1g
            kind: practice
            ref: ARCHITECTURE-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Controls for each security requirement"}
            text: {en: "Do you have a suitable measure for each of your security requirements?"}
            guidance: {en: "If data must survive a fire, the measure could be a backup copy at another site. Pick three requirements, and ask for the measures."}
            anchors: *degree
            recommendation:
              NI: &architecture-1g {en: "Choose and install a control for each architecture requirement that has none. Evidence: a table of requirements and the controls that meet them."}
              PI: *architecture-1g
              LI: {en: "Have the evidence ready: a table of requirements and the controls that meet them."}
          - id: ARCHITECTURE-1h
            kind: practice
            ref: ARCHITECTURE-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security in IT planning"}
            text: {en: "Is security part of the planning of your IT systems?"}
            guidance: {en: "Ask whether the people who plan IT and those who plan security work together, and for one decision they made together."}
            anchors: *degree
            recommendation:
              NI: &architecture-1h {en: "Give the security architect a seat in enterprise architecture planning. Evidence: IT roadmaps and reference designs that include security."}
              PI: *architecture-1h
              LI: {en: "Have the evidence ready: IT roadmaps and reference designs that include security."}
          - id: ARCHITECTURE-1i
            kind: practice
            ref: ARCHITECTURE-1i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Architecture conformance checks"}
            text: {en: "Do you regularly check whether systems and networks are built as your security architecture requires?"}
            guidance: {en: "Over time, people add connections that no one planned. Ask for the last check, and what it found."}
            anchors: *degree
            recommendation:
              NI: &architecture-1i {en: "Compare a sample of installed systems and networks with the architecture every year. Evidence: architecture conformance reports and the deviations corrected."}
              PI: *architecture-1i
              LI: {en: "Have the evidence ready: architecture conformance reports and the deviations corrected."}
          - id: ARCHITECTURE-1j
            kind: practice
            ref: ARCHITECTURE-1j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Risk-based security architecture"}
            text: {en: "Are networks and systems built to withstand the attacks that you expect most?"}
            guidance: {en: "Take one of your largest cyber risks, and ask what in the design of the network protects you against it."}
            anchors: *degree
            recommendation:
              NI: &architecture-1j {en: "Walk your top risks and expected attackers through the design, and strengthen it where they get through. Evidence: design decisions that cite risks and threats."}
              PI: *architecture-1j
              LI: {en: "Have the evidence ready: design decisions that cite risks and threats."}
          - id: ARCHITECTURE-1k
            kind: practice
            ref: ARCHITECTURE-1k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "System design for emergency modes"}
            text: {en: "Are your systems built so that you can switch to an emergency mode?"}
            guidance: {en: "An example is that machines keep running when the office network is cut off. Ask how this would be done."}
            anchors: *degree
            recommendation:
              NI: &architecture-1k {en: "Design in the disconnection points and local controls that emergency operating states need. Evidence: drawings of the architecture in each operating state."}
              PI: *architecture-1k
              LI: {en: "Have the evidence ready: drawings of the architecture in each operating state."}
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
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Network perimeter protection"}
            text: {en: "Is your network protected against attacks from the internet?"}
            guidance: {en: "Ask what stands between your network and the internet. Usually it is a firewall, a device that filters traffic. Simple protection is enough."}
            anchors: *degree
            recommendation:
              NI: &architecture-2a {en: "Put a firewall at every internet connection, and take control devices off the public internet. Evidence: the firewall rules at each internet connection, and a scan from outside."}
              PI: *architecture-2a
              LI: {en: "Have the evidence ready: the firewall rules at each internet connection, and a scan from outside."}
          - id: ARCHITECTURE-2b
            kind: practice
            ref: ARCHITECTURE-2b
            assessable: true
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Separation of IT and OT"}
            text: {en: "Are the office network and the control systems of machines separated from each other?"}
            guidance: {en: "If they aren't, a virus from an office computer can stop machines. Ask how an office computer could reach a machine. Simple separation is enough."}
            anchors: *degree
            recommendation:
              NI: &architecture-2b {en: "Separate office and control networks with a firewall, and remove computers connected to both. Evidence: the network diagram and the rules between IT and OT."}
              PI: *architecture-2b
              LI: {en: "Have the evidence ready: the network diagram and the rules between IT and OT."}
          - id: ARCHITECTURE-2c
            kind: practice
            ref: ARCHITECTURE-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Network rules for risky connections"}
            text: {en: "Are there special network rules for risky connections, such as remote access and Wi-Fi?"}
            guidance: {en: "Examples are Wi-Fi, remote access, cloud services and devices of other companies. Ask for the rules for three of them."}
            anchors: *degree
            recommendation:
              NI: &architecture-2c {en: "Set and enforce specific network rules for remote access, wireless and vendor-owned devices. Evidence: the network rules for remote, wireless and vendor-owned connections."}
              PI: *architecture-2c
              LI: {en: "Have the evidence ready: the network rules for remote, wireless and vendor-owned connections."}
          - id: ARCHITECTURE-2d
            kind: practice
            ref: ARCHITECTURE-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Network zones for critical systems"}
            text: {en: "Are your most important systems in separate parts of the network?"}
            guidance: {en: "If one part is attacked, the others are still safe. Ask for a plan of the network, and look for three important systems."}
            anchors: *degree
            recommendation:
              NI: &architecture-2d {en: "Move the highest-priority systems into security zones of their own. Evidence: the plan and firewall settings of the zones that hold priority systems."}
              PI: *architecture-2d
              LI: {en: "Have the evidence ready: the plan and firewall settings of the zones that hold priority systems."}
          - id: ARCHITECTURE-2e
            kind: practice
            ref: ARCHITECTURE-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Least privilege in networks"}
            text: {en: "Does your network allow only the connections that are needed?"}
            guidance: {en: "Every open connection is a possible way in for attackers. Ask when unused ones were last closed."}
            anchors: *degree
            recommendation:
              NI: &architecture-2e {en: "Deny network traffic by default, and allow only the connections that have a documented purpose. Evidence: firewall rules with a justification for each."}
              PI: *architecture-2e
              LI: {en: "Have the evidence ready: firewall rules with a justification for each."}
          - id: ARCHITECTURE-2f
            kind: practice
            ref: ARCHITECTURE-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Traffic inspection between zones"}
            text: {en: "Does a firewall check what passes between sensitive parts of your network?"}
            guidance: {en: "A firewall lets only certain traffic through. Ask which parts are protected in this way."}
            anchors: *degree
            recommendation:
              NI: &architecture-2f {en: "Inspect traffic at zone boundaries with a firewall or intrusion sensor that understands your protocols. Evidence: traffic inspection logs from the boundaries between network zones."}
              PI: *architecture-2f
              LI: {en: "Have the evidence ready: traffic inspection logs from the boundaries between network zones."}
          - id: ARCHITECTURE-2g
            kind: practice
            ref: ARCHITECTURE-2g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Web and e-mail protection"}
            text: {en: "Are harmful websites and e-mails blocked?"}
            guidance: {en: "Ask what happens to e-mails with dangerous links or a forged sender."}
            anchors: *degree
            recommendation:
              NI: &architecture-2g {en: "Filter malicious links, attachments and websites, and block browsing from control systems. Evidence: mail and web gateway settings and block statistics."}
              PI: *architecture-2g
              LI: {en: "Have the evidence ready: mail and web gateway settings and block statistics."}
          - id: ARCHITECTURE-2h
            kind: practice
            ref: ARCHITECTURE-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Network zones for all systems"}
            text: {en: "Is every system in a part of the network that protects it well enough?"}
            guidance: {en: "Pick five systems at random. Ask in which part each one is, and why."}
            anchors: *degree
            recommendation:
              NI: &architecture-2h {en: "Assign every remaining asset to a zone according to its security requirements. Evidence: an inventory with an enforced zone for each asset."}
              PI: *architecture-2h
              LI: {en: "Have the evidence ready: an inventory with an enforced zone for each asset."}
          - id: ARCHITECTURE-2i
            kind: practice
            ref: ARCHITECTURE-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Separate networks for sensitive systems"}
            text: {en: "Do very sensitive systems have a network of their own, with separate passwords?"}
            guidance: {en: "Ask whether someone with a stolen office password could get in."}
            anchors: *degree
            recommendation:
              NI: &architecture-2i {en: "Give the most sensitive systems a separate network with its own authentication service. Evidence: proof that office credentials don't work on the separate network."}
              PI: *architecture-2i
              LI: {en: "Have the evidence ready: proof that office credentials don't work on the separate network."}
          - id: ARCHITECTURE-2j
            kind: practice
            ref: ARCHITECTURE-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "OT independence from IT"}
            text: {en: "Would your machines keep running if the office IT failed?"}
            guidance: {en: "Ask for a test or a real case. Sometimes machines stop because their operators can't sign in."}
            anchors: *degree
            recommendation:
              NI: &architecture-2j {en: "Find what the plant needs from office IT, such as name or time services, and provide it locally. Evidence: a test of OT running with IT disconnected."}
              PI: *architecture-2j
              LI: {en: "Have the evidence ready: a test of OT running with IT disconnected."}
          - id: ARCHITECTURE-2k
            kind: practice
            ref: ARCHITECTURE-2k
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Blocking of unknown devices"}
            text: {en: "Does your network reject devices that you don't know?"}
            guidance: {en: "With permission, plug a private laptop into a free network socket, and see what happens."}
            anchors: *degree
            recommendation:
              NI: &architecture-2k {en: "Enable port security or network access control, starting where outsiders can reach a socket. Evidence: an unknown test device being refused."}
              PI: *architecture-2k
              LI: {en: "Have the evidence ready: an unknown test device being refused."}
          - id: ARCHITECTURE-2l
            kind: practice
            ref: ARCHITECTURE-2l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Isolation of compromised systems"}
            text: {en: "Can you quickly cut off a hacked computer from the rest of the network?"}
            guidance: {en: "Ask who can do it, how long it takes, and whether it also works for a whole site."}
            anchors: *degree
            recommendation:
              NI: &architecture-2l {en: "Prepare quarantine rules that cut off a single device or zone without endangering the process. Evidence: a timed test of quarantining one device or zone."}
              PI: *architecture-2l
              LI: {en: "Have the evidence ready: a timed test of quarantining one device or zone."}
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
            title: {en: "Access protection for critical systems"}
            text: {en: "Are your most important systems protected by both a locked door and a password?"}
            guidance: {en: "Take two of them. Ask who can touch them, and who can sign in. Simple protection is enough."}
            anchors: *degree
            recommendation:
              NI: &architecture-3a {en: "Check that each critical system is behind both a lock and a login, where it can support one. Evidence: physical and logical protection seen on sample assets."}
              PI: *architecture-3a
              LI: {en: "Have the evidence ready: physical and logical protection seen on sample assets."}
          - id: ARCHITECTURE-3b
            kind: practice
            ref: ARCHITECTURE-3b
            assessable: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Endpoint protection"}
            text: {en: "Are your most important computers protected against viruses and other attacks?"}
            guidance: {en: "Check a server, and a computer that controls a machine. Some old devices can't run virus protection and need to be protected in another way. Simple protection is enough."}
            anchors: *degree
            recommendation:
              NI: &architecture-3b {en: "Install vendor-approved malware protection or allowlisting on critical computers. Evidence: the malware protection status of each critical computer."}
              PI: *architecture-3b
              LI: {en: "Have the evidence ready: the malware protection status of each critical computer."}
          - id: ARCHITECTURE-3c
            kind: practice
            ref: ARCHITECTURE-3c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Least privilege on computers"}
            text: {en: "Can users change only what they need to on their computer?"}
            guidance: {en: "Ask who can install software on an ordinary office computer, and why."}
            anchors: *degree
            recommendation:
              NI: &architecture-3c {en: "Remove local administrator rights from operator, user and service accounts. Evidence: sample machines on which ordinary accounts have no administrator rights."}
              PI: *architecture-3c
              LI: {en: "Have the evidence ready: sample machines on which ordinary accounts have no administrator rights."}
          - id: ARCHITECTURE-3d
            kind: practice
            ref: ARCHITECTURE-3d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Removal of unneeded functions"}
            text: {en: "Is software that no one needs removed, and are unused functions switched off?"}
            guidance: {en: "Everything that is installed is a possible way in for attackers. Take one system, and ask what each piece of software on it is for."}
            anchors: *degree
            recommendation:
              NI: &architecture-3d {en: "Uninstall unused software and turn off unneeded services and ports. Evidence: a device's running services compared with what it needs."}
              PI: *architecture-3d
              LI: {en: "Have the evidence ready: a device's running services compared with what it needs."}
          - id: ARCHITECTURE-3e
            kind: practice
            ref: ARCHITECTURE-3e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Hardening of new devices"}
            text: {en: "Are new devices set up securely before they are used?"}
            guidance: {en: "An example is to change the default password. Take the newest device, and ask for the checklist or template that was used."}
            anchors: *degree
            recommendation:
              NI: &architecture-3e {en: "Harden each device before it is connected, starting with its default passwords. Evidence: completed hardening checklists from commissioning."}
              PI: *architecture-3e
              LI: {en: "Have the evidence ready: completed hardening checklists from commissioning."}
          - id: ARCHITECTURE-3f
            kind: practice
            ref: ARCHITECTURE-3f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Required security software"}
            text: {en: "Must every device have security software, such as virus protection?"}
            guidance: {en: "Ask which devices don't have it, and why. Some machines can't run it."}
            anchors: *degree
            recommendation:
              NI: &architecture-3f {en: "Specify the security software each device type must carry, and install it in the standard build. Evidence: the list of required security software and its coverage report."}
              PI: *architecture-3f
              LI: {en: "Have the evidence ready: the list of required security software and its coverage report."}
          - id: ARCHITECTURE-3g
            kind: practice
            ref: ARCHITECTURE-3g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Control of removable media"}
            text: {en: "Do you control which USB sticks and external drives may be connected?"}
            guidance: {en: "USB sticks can carry viruses. Ask how a technician's USB stick gets to a machine."}
            anchors: *degree
            recommendation:
              NI: &architecture-3g {en: "Block unapproved USB media, and scan approved ones before they enter the plant. Evidence: USB port settings and media scanning logs."}
              PI: *architecture-3g
              LI: {en: "Have the evidence ready: USB port settings and media scanning logs."}
          - id: ARCHITECTURE-3h
            kind: practice
            ref: ARCHITECTURE-3h
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Safeguards for every system"}
            text: {en: "Is every system protected in some way, even if it is too old for updates?"}
            guidance: {en: "An old machine can be cut off from the network, for example. Pick an old system, and ask what protects it."}
            anchors: *degree
            recommendation:
              NI: &architecture-3h {en: "Find assets that can't be updated or protected directly, and give each a compensating control. Evidence: the list of legacy assets with their safeguards."}
              PI: *architecture-3h
              LI: {en: "Have the evidence ready: the list of legacy assets with their safeguards."}
          - id: ARCHITECTURE-3i
            kind: practice
            ref: ARCHITECTURE-3i
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "System maintenance and capacity"}
            text: {en: "Are all computers and control systems maintained before they fail or fill up?"}
            guidance: {en: "Ask for the maintenance plan, and for the system that will run out of space first."}
            anchors: *degree
            recommendation:
              NI: &architecture-3i {en: "Plan servicing for IT and OT equipment, and watch disk, memory and network headroom. Evidence: maintenance records and capacity trends."}
              PI: *architecture-3i
              LI: {en: "Have the evidence ready: maintenance records and capacity trends."}
          - id: ARCHITECTURE-3j
            kind: practice
            ref: ARCHITECTURE-3j
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Protection from environmental hazards"}
            text: {en: "Is IT equipment protected from heat, damp, fire and power cuts?"}
            guidance: {en: "Look at the server room. Is there cooling, a fire alarm and emergency power?"}
            anchors: *degree
            recommendation:
              NI: &architecture-3j {en: "Check cooling, fire protection, damp and backup power wherever systems are housed. Evidence: environmental inspections and power tests."}
              PI: *architecture-3j
              LI: {en: "Have the evidence ready: environmental inspections and power tests."}
          - id: ARCHITECTURE-3k
            kind: practice
            ref: ARCHITECTURE-3k
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Stricter controls for priority systems"}
            text: {en: "Are your most important systems better protected than ordinary ones?"}
            guidance: {en: "Compare one of them with an ordinary office computer."}
            anchors: *degree
            recommendation:
              NI: &architecture-3k {en: "Define additional safeguards for the highest-priority assets, such as two-person changes. Evidence: a comparison of controls on priority and ordinary assets."}
              PI: *architecture-3k
              LI: {en: "Have the evidence ready: a comparison of controls on priority and ordinary assets."}
          - id: ARCHITECTURE-3l
            kind: practice
            ref: ARCHITECTURE-3l
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Firmware control"}
            text: {en: "Do you control who may change the built-in software of devices?"}
            guidance: {en: "This software is called firmware. An attacker who changes it controls the device. Ask who may update it on a machine, and which version is installed."}
            anchors: *degree
            recommendation:
              NI: &architecture-3l {en: "Record approved firmware versions, and lock devices against unauthorised updates. Evidence: installed firmware compared with the approved list."}
              PI: *architecture-3l
              LI: {en: "Have the evidence ready: installed firmware compared with the approved list."}
          - id: ARCHITECTURE-3m
            kind: practice
            ref: ARCHITECTURE-3m
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Blocking of unapproved software"}
            text: {en: "Do computers refuse to run software that you haven't approved?"}
            guidance: {en: "With permission, try to start unknown software on an office computer, and see what happens."}
            anchors: *degree
            recommendation:
              NI: &architecture-3m {en: "Run application allowlisting in audit mode, then enforce it, starting with operator stations. Evidence: the enforced allowlist and a blocked test program."}
              PI: *architecture-3m
              LI: {en: "Have the evidence ready: the enforced allowlist and a blocked test program."}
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
            title: {en: "Secure development for priority systems"}
            text: {en: "If you develop software for your most important systems, do you prevent security flaws?"}
            guidance: {en: "Ask whether a second person checks the program code, and whether it is tested for security flaws."}
            anchors: *degree
            recommendation:
              NI: &architecture-4a {en: "Require coding rules and peer review for in-house software and scripts on priority systems. Evidence: code reviews from a recent release for a priority system."}
              PI: *architecture-4a
              LI: {en: "Have the evidence ready: code reviews from a recent release for a priority system."}
          - id: ARCHITECTURE-4b
            kind: practice
            ref: ARCHITECTURE-4b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Vendor checks for priority software"}
            text: {en: "Before you buy software for your most important systems, do you check how carefully it is developed?"}
            guidance: {en: "A careful company tests its software for security flaws. Ask what proof it gave at the last purchase."}
            anchors: *degree
            recommendation:
              NI: &architecture-4b {en: "Ask vendors of software for priority systems how they design, test and patch it. Evidence: development questionnaires from the vendors of priority software, dated before the purchase."}
              PI: *architecture-4b
              LI: {en: "Have the evidence ready: development questionnaires from the vendors of priority software, dated before the purchase."}
          - id: ARCHITECTURE-4c
            kind: practice
            ref: ARCHITECTURE-4c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Secure software configuration"}
            text: {en: "Must new software be set up securely, whether bought or developed in-house?"}
            guidance: {en: "An example is to change default passwords. Ask what was done for the software that was introduced last."}
            anchors: *degree
            recommendation:
              NI: &architecture-4c {en: "Require a secure configuration guide for each application, and apply it before go-live. Evidence: application settings checked against a secure configuration guide."}
              PI: *architecture-4c
              LI: {en: "Have the evidence ready: application settings checked against a secure configuration guide."}
          - id: ARCHITECTURE-4d
            kind: practice
            ref: ARCHITECTURE-4d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Secure development of all software"}
            text: {en: "Do you prevent security flaws in all software that you develop?"}
            guidance: {en: "Small tools and spreadsheets with built-in programs (macros) count, too. Pick one, and ask who checked and tested it."}
            anchors: *degree
            recommendation:
              NI: &architecture-4d {en: "Extend secure development rules to all in-house code, including small tools and macros. Evidence: a list of in-house software with the checks applied to each."}
              PI: *architecture-4d
              LI: {en: "Have the evidence ready: a list of in-house software with the checks applied to each."}
          - id: ARCHITECTURE-4e
            kind: practice
            ref: ARCHITECTURE-4e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Vendor checks for all software"}
            text: {en: "Before you buy any software, do you check how carefully it is developed?"}
            guidance: {en: "Pick a small purchase, and ask what proof the company gave that it tests for security flaws."}
            anchors: *degree
            recommendation:
              NI: &architecture-4e {en: "Add questions on secure development to every software purchase, including those by departments. Evidence: answers on secure development from vendors of minor applications too."}
              PI: *architecture-4e
              LI: {en: "Have the evidence ready: answers on secure development from vendors of minor applications too."}
          - id: ARCHITECTURE-4f
            kind: practice
            ref: ARCHITECTURE-4f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Application security reviews"}
            text: {en: "Does a security specialist look at all new software before it is used?"}
            guidance: {en: "This also applies to major changes. Ask for the last review, and for something that had to be changed."}
            anchors: *degree
            recommendation:
              NI: &architecture-4f {en: "Have a security specialist review the design of each new or revised application before deployment. Evidence: application design reviews and resolved findings."}
              PI: *architecture-4f
              LI: {en: "Have the evidence ready: application design reviews and resolved findings."}
          - id: ARCHITECTURE-4g
            kind: practice
            ref: ARCHITECTURE-4g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Software authenticity checks"}
            text: {en: "Before you install software, do you check that it is genuine?"}
            guidance: {en: "Attackers spread fake updates. Manufacturers sign theirs electronically. Ask how this signature is checked, also for the software of machines."}
            anchors: *degree
            recommendation:
              NI: &architecture-4g {en: "Verify the publisher's signature or checksum before installing software or firmware. Evidence: signature or checksum results in installation records."}
              PI: *architecture-4g
              LI: {en: "Have the evidence ready: signature or checksum results in installation records."}
          - id: ARCHITECTURE-4h
            kind: practice
            ref: ARCHITECTURE-4h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Application security testing"}
            text: {en: "If software was made specially for you, do specialists regularly test it for security flaws?"}
            guidance: {en: "This should also happen after changes. Ask for the last test and its results."}
            anchors: *degree
            recommendation:
              NI: &architecture-4h {en: "Test custom and customised applications for flaws on a schedule and after major changes. Evidence: code analysis and penetration test reports."}
              PI: *architecture-4h
              LI: {en: "Have the evidence ready: code analysis and penetration test reports."}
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
            title: {en: "Restricted access to sensitive data"}
            text: {en: "Is confidential data protected so that only authorised people can read it?"}
            guidance: {en: "Ask where customer or personnel data is stored, and who can open it. Simple protection is enough."}
            anchors: *degree
            recommendation:
              NI: &architecture-5a {en: "Find where your most sensitive files are stored, and restrict who can open them. Evidence: permissions on sensitive folders and databases."}
              PI: *architecture-5a
              LI: {en: "Have the evidence ready: permissions on sensitive folders and databases."}
          - id: ARCHITECTURE-5b
            kind: practice
            ref: ARCHITECTURE-5b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Protection of stored data"}
            text: {en: "Is confidential data protected wherever it is stored?"}
            guidance: {en: "You need to define which data this applies to, such as personnel files. Check the copies as well, such as exported lists and backups."}
            anchors: *degree
            recommendation:
              NI: &architecture-5b {en: "Set storage protection for each data category, and apply it to copies in archives and the cloud. Evidence: the protection set for each category of stored data, checked on archive and cloud copies."}
              PI: *architecture-5b
              LI: {en: "Have the evidence ready: the protection set for each category of stored data, checked on archive and cloud copies."}
          - id: ARCHITECTURE-5c
            kind: practice
            ref: ARCHITECTURE-5c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Protection of data in transit"}
            text: {en: "Is confidential data protected whenever it is sent?"}
            guidance: {en: "You need to define which data this applies to, such as customer data. Follow it from one system to a partner."}
            anchors: *degree
            recommendation:
              NI: &architecture-5c {en: "Map where sensitive data travels, and replace unprotected transfers such as FTP. Evidence: a data flow list with the protection of each route."}
              PI: *architecture-5c
              LI: {en: "Have the evidence ready: a data flow list with the protection of each route."}
          - id: ARCHITECTURE-5d
            kind: practice
            ref: ARCHITECTURE-5d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Encryption of sensitive data"}
            text: {en: "Is very confidential data always encrypted?"}
            guidance: {en: "Encrypted data is unreadable without the right key. You need to define which data this applies to. Check it where it is stored and when it is sent."}
            anchors: *degree
            recommendation:
              NI: &architecture-5d {en: "Encrypt the most sensitive data categories in storage and in transit with current algorithms. Evidence: encryption settings for the most sensitive data, both stored and in transit."}
              PI: *architecture-5d
              LI: {en: "Have the evidence ready: encryption settings for the most sensitive data, both stored and in transit."}
          - id: ARCHITECTURE-5e
            kind: practice
            ref: ARCHITECTURE-5e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Encryption key management"}
            text: {en: "Are the electronic keys for encrypted data managed safely?"}
            guidance: {en: "If a key is stolen, others can read the data. If it is lost, no one can. Ask who can get at the keys, and when they are replaced."}
            anchors: *degree
            recommendation:
              NI: &architecture-5e {en: "Keep cryptographic keys in a managed store, with rules for creating, renewing and revoking them. Evidence: the inventory of cryptographic keys and their renewal records."}
              PI: *architecture-5e
              LI: {en: "Have the evidence ready: the inventory of cryptographic keys and their renewal records."}
          - id: ARCHITECTURE-5f
            kind: practice
            ref: ARCHITECTURE-5f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Data loss prevention"}
            text: {en: "Would something stop a person from taking confidential data out of the organisation?"}
            guidance: {en: "Ask what would happen if someone copied the customer file to a private cloud account."}
            anchors: *degree
            recommendation:
              NI: &architecture-5f {en: "Restrict outbound transfers from sensitive data stores, and stop bulk exports. Evidence: data loss prevention rules and a blocked trial upload."}
              PI: *architecture-5f
              LI: {en: "Have the evidence ready: data loss prevention rules and a blocked trial upload."}
          - id: ARCHITECTURE-5g
            kind: practice
            ref: ARCHITECTURE-5g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Data protection on lost devices"}
            text: {en: "If a laptop or phone is stolen, does its data stay unreadable?"}
            guidance: {en: "This is the case if the device is encrypted. Check three devices, including one that technicians use."}
            anchors: *degree
            recommendation:
              NI: &architecture-5g {en: "Turn on full-disk encryption and remote wiping for laptops, tablets and phones. Evidence: disk encryption reports for laptops and phones, and the handling of a lost device."}
              PI: *architecture-5g
              LI: {en: "Have the evidence ready: disk encryption reports for laptops and phones, and the handling of a lost device."}
          - id: ARCHITECTURE-5h
            kind: practice
            ref: ARCHITECTURE-5h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Data and software integrity checks"}
            text: {en: "Would you notice if someone secretly changed data or software?"}
            guidance: {en: "An example is a changed setting of a machine. Ask who would notice, and how."}
            anchors: *degree
            recommendation:
              NI: &architecture-5h {en: "Monitor the integrity of control logic, software and critical data with checksums or signatures. Evidence: an integrity alert raised by a test modification."}
              PI: *architecture-5h
              LI: {en: "Have the evidence ready: an integrity alert raised by a test modification."}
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
            title: {en: "Security architecture procedures"}
            text: {en: "Do people follow written instructions for planning how networks and systems are protected?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &architecture-6a {en: "Write down how designs are submitted, reviewed and added to the architecture documents. Evidence: the procedure for submitting and reviewing designs, and a project that followed it."}
              PI: *architecture-6a
              LI: {en: "Have the evidence ready: the procedure for submitting and reviewing designs, and a project that followed it."}
          - id: ARCHITECTURE-6b
            kind: practice
            ref: ARCHITECTURE-6b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security architecture resources"}
            text: {en: "Are there enough people, money and tools for planning how networks and systems are protected?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &architecture-6b {en: "Give an architect dedicated time, and budget for segmentation and a test environment. Evidence: the architect's allotted time and the budget for segmentation and testing."}
              PI: *architecture-6b
              LI: {en: "Have the evidence ready: the architect's allotted time and the budget for segmentation and testing."}
          - id: ARCHITECTURE-6c
            kind: practice
            ref: ARCHITECTURE-6c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security architecture policy"}
            text: {en: "Has management approved binding rules for planning how networks and systems are protected?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &architecture-6c {en: "Have management make the security architecture binding for all IT and OT projects. Evidence: the approved architecture policy with its exception rules."}
              PI: *architecture-6c
              LI: {en: "Have the evidence ready: the approved architecture policy with its exception rules."}
          - id: ARCHITECTURE-6d
            kind: practice
            ref: ARCHITECTURE-6d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security architecture responsibilities"}
            text: {en: "Is it clear who is responsible for planning how networks and systems are protected?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &architecture-6d {en: "Appoint a security architect with authority over designs in both IT and engineering. Evidence: the architect's mandate and design sign-offs."}
              PI: *architecture-6d
              LI: {en: "Have the evidence ready: the architect's mandate and design sign-offs."}
          - id: ARCHITECTURE-6e
            kind: practice
            ref: ARCHITECTURE-6e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security architecture skills"}
            text: {en: "Do the people responsible for planning how networks and systems are protected have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &architecture-6e {en: "Train architects and control engineers in zoning, cryptography and secure system design. Evidence: designers' qualifications, such as IEC 62443 courses."}
              PI: *architecture-6e
              LI: {en: "Have the evidence ready: designers' qualifications, such as IEC 62443 courses."}
          - id: ARCHITECTURE-6f
            kind: practice
            ref: ARCHITECTURE-6f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security architecture effectiveness"}
            text: {en: "Do you regularly check how successful you are at planning how networks and systems are protected?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &architecture-6f {en: "Use penetration tests and the number of design exceptions to judge whether the architecture holds. Evidence: an evaluation of the architecture and the redesigns it led to."}
              PI: *architecture-6f
              LI: {en: "Have the evidence ready: an evaluation of the architecture and the redesigns it led to."}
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
            title: {en: "Cybersecurity strategy"}
            text: {en: "Has management decided what it wants to achieve in cybersecurity?"}
            guidance: {en: "An example is that operations never stop for more than a day. Ask management. An informal answer is enough."}
            anchors: *degree
            recommendation:
              NI: &program-1a {en: "Have management agree what cybersecurity must achieve over the next few years. Evidence: a strategy note or minutes that state management's security aims."}
              PI: *program-1a
              LI: {en: "Have the evidence ready: a strategy note or minutes that state management's security aims."}
          - id: PROGRAM-1b
            kind: practice
            ref: PROGRAM-1b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Written cybersecurity goals"}
            text: {en: "Are there written goals for cybersecurity?"}
            guidance: {en: "An example is to install urgent updates within five days. Ask how you will know that a goal has been reached."}
            anchors: *degree
            recommendation:
              NI: &program-1b {en: "Break the security strategy into measurable objectives with target dates. Evidence: the written goals of the programme."}
              PI: *program-1b
              LI: {en: "Have the evidence ready: the written goals of the programme."}
          - id: PROGRAM-1c
            kind: practice
            ref: PROGRAM-1c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Business focus of security goals"}
            text: {en: "Do the goals for cybersecurity follow from what matters most to the organisation?"}
            guidance: {en: "Compare them with the business goals, and with what customers and the public depend on."}
            anchors: *degree
            recommendation:
              NI: &program-1c {en: "Show for each security priority which part of the mission or public service it protects. Evidence: a security strategy that links each priority to a business objective."}
              PI: *program-1c
              LI: {en: "Have the evidence ready: a security strategy that links each priority to a business objective."}
          - id: PROGRAM-1d
            kind: practice
            ref: PROGRAM-1d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Oversight of the security programme"}
            text: {en: "Does a document say who oversees cybersecurity and how decisions are made?"}
            guidance: {en: "Ask who checks the progress, how often, and with which reports."}
            anchors: *degree
            recommendation:
              NI: &program-1d {en: "Describe in the strategy which body oversees cybersecurity, how often it meets and what it decides. Evidence: the section of the security strategy that names the oversight body."}
              PI: *program-1d
              LI: {en: "Have the evidence ready: the section of the security strategy that names the oversight body."}
          - id: PROGRAM-1e
            kind: practice
            ref: PROGRAM-1e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Structure of the security programme"}
            text: {en: "Does a document say which teams and people work on cybersecurity?"}
            guidance: {en: "Ask for a chart, and compare it with who really does the work."}
            anchors: *degree
            recommendation:
              NI: &program-1e {en: "Add an organisation chart of security teams and reporting lines to the strategy. Evidence: the documented structure of the programme."}
              PI: *program-1e
              LI: {en: "Have the evidence ready: the documented structure of the programme."}
          - id: PROGRAM-1f
            kind: practice
            ref: PROGRAM-1f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Choice of security standards"}
            text: {en: "Does a document say which security standards you follow?"}
            guidance: {en: "An example is ISO 27001. Ask for the list, and why each was chosen."}
            anchors: *degree
            recommendation:
              NI: &program-1f {en: "Choose the standards that your IT and OT security will follow, and name them in the strategy. Evidence: the list of adopted standards and their scope."}
              PI: *program-1f
              LI: {en: "Have the evidence ready: the list of adopted standards and their scope."}
          - id: PROGRAM-1g
            kind: practice
            ref: PROGRAM-1g
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "List of compliance obligations"}
            text: {en: "Does a document say which laws and contracts require cybersecurity from you?"}
            guidance: {en: "Include rules for your sector and certificates that customers demand."}
            anchors: *degree
            recommendation:
              NI: &program-1g {en: "Have legal counsel identify the cyber regulations, permits and contract terms that bind you. Evidence: the compliance requirements listed in the strategy."}
              PI: *program-1g
              LI: {en: "Have the evidence ready: the compliance requirements listed in the strategy."}
          - id: PROGRAM-1h
            kind: practice
            ref: PROGRAM-1h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Cybersecurity strategy updates"}
            text: {en: "Are the goals and plans for cybersecurity reviewed regularly and after major changes?"}
            guidance: {en: "Ask what was last changed, and why."}
            anchors: *degree
            recommendation:
              NI: &program-1h {en: "Revisit the security strategy each year and when the business or the threats shift. Evidence: approved revisions of the cybersecurity strategy."}
              PI: *program-1h
              LI: {en: "Have the evidence ready: approved revisions of the cybersecurity strategy."}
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
            essential: true
            scale: implementation
            level: 1
            tags: [mil1]
            title: {en: "Senior management support for security"}
            text: {en: "Does someone in top management support the work on cybersecurity?"}
            guidance: {en: "Ask who last helped, and how, for example with money or a decision. Informal support is enough."}
            anchors: *degree
            recommendation:
              NI: &program-2a {en: "Ask a senior manager to champion cybersecurity and free up time and money for it. Evidence: a security budget or decision that a senior manager backed."}
              PI: *program-2a
              LI: {en: "Have the evidence ready: a security budget or decision that a senior manager backed."}
          - id: PROGRAM-2b
            kind: practice
            ref: PROGRAM-2b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Delivery of the security strategy"}
            text: {en: "Is the work on cybersecurity organised as your strategy sets out?"}
            guidance: {en: "Compare the teams and tasks with what the written strategy says."}
            anchors: *degree
            recommendation:
              NI: &program-2b {en: "Turn the security strategy into staffed projects and standing activities. Evidence: a programme plan that traces back to the strategy."}
              PI: *program-2b
              LI: {en: "Have the evidence ready: a programme plan that traces back to the strategy."}
          - id: PROGRAM-2c
            kind: practice
            ref: PROGRAM-2c
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Visible executive backing for security"}
            text: {en: "Do employees notice that top management supports cybersecurity?"}
            guidance: {en: "Ask two department heads how they notice it."}
            anchors: *degree
            recommendation:
              NI: &program-2c {en: "Have executives speak about cybersecurity to staff and keep it on their own agenda. Evidence: executives' messages to staff on cybersecurity, and their own meeting agendas."}
              PI: *program-2c
              LI: {en: "Have the evidence ready: executives' messages to staff on cybersecurity, and their own meeting agendas."}
          - id: PROGRAM-2d
            kind: practice
            ref: PROGRAM-2d
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Executive backing for security policies"}
            text: {en: "Does top management stand behind the security rules?"}
            guidance: {en: "One such rule is that employees mustn't share passwords. Look for top management's signature under the rules. Ask for a case in which a rule was enforced although someone important objected."}
            anchors: *degree
            recommendation:
              NI: &program-2d {en: "Have top management commission and sign the security policies, and follow them itself. Evidence: security policies that top management commissioned and signed."}
              PI: *program-2d
              LI: {en: "Have the evidence ready: security policies that top management commissioned and signed."}
          - id: PROGRAM-2e
            kind: practice
            ref: PROGRAM-2e
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Head of cybersecurity"}
            text: {en: "Is one person in charge of cybersecurity, with enough power to get things done?"}
            guidance: {en: "Ask whom this person reports to, and what they may decide alone."}
            anchors: *degree
            recommendation:
              NI: &program-2e {en: "Appoint a head of cybersecurity with a budget and direct access to top management. Evidence: the programme leader's mandate and reporting line."}
              PI: *program-2e
              LI: {en: "Have the evidence ready: the programme leader's mandate and reporting line."}
          - id: PROGRAM-2f
            kind: practice
            ref: PROGRAM-2f
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Stakeholder involvement in security"}
            text: {en: "Do all departments concerned have a say in cybersecurity?"}
            guidance: {en: "Examples are production, the legal department, HR and purchasing. Ask who came to the last meetings."}
            anchors: *degree
            recommendation:
              NI: &program-2f {en: "Identify the departments and partners that the programme affects, and involve them in planning. Evidence: the stakeholder list and steering group attendance."}
              PI: *program-2f
              LI: {en: "Have the evidence ready: the stakeholder list and steering group attendance."}
          - id: PROGRAM-2g
            kind: practice
            ref: PROGRAM-2g
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Progress reviews against security goals"}
            text: {en: "Do you regularly check whether the work on cybersecurity brings you closer to your goals?"}
            guidance: {en: "Ask for the last check, and for something that was started or stopped because of it."}
            anchors: *degree
            recommendation:
              NI: &program-2g {en: "Compare the programme's activities with its strategic goals twice a year, and stop those that serve none. Evidence: reviews of the programme against its strategic goals, and the priorities changed."}
              PI: *program-2g
              LI: {en: "Have the evidence ready: reviews of the programme against its strategic goals, and the priorities changed."}
          - id: PROGRAM-2h
            kind: practice
            ref: PROGRAM-2h
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Independent security audits"}
            text: {en: "Do independent people regularly check whether your security rules are followed?"}
            guidance: {en: "The people who check can come from internal audit or from another company. Ask for their last report, and which problems are still open."}
            anchors: *degree
            recommendation:
              NI: &program-2h {en: "Have internal audit or an outside firm check that security policies and procedures are followed. Evidence: independent audits of compliance with security policies, and management's responses."}
              PI: *program-2h
              LI: {en: "Have the evidence ready: independent audits of compliance with security policies, and management's responses."}
          - id: PROGRAM-2i
            kind: practice
            ref: PROGRAM-2i
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Compliance with cybersecurity law"}
            text: {en: "Do you comply with the laws and regulations on cybersecurity that apply to you?"}
            guidance: {en: "An example is the duty to report attacks to the authorities. Take two such duties, and ask who takes care of them."}
            anchors: *degree
            recommendation:
              NI: &program-2i {en: "Check each legal and regulatory cyber requirement against practice, and close the gaps. Evidence: the compliance assessment and filings with regulators."}
              PI: *program-2i
              LI: {en: "Have the evidence ready: the compliance assessment and filings with regulators."}
          - id: PROGRAM-2j
            kind: practice
            ref: PROGRAM-2j
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Contribution to the security community"}
            text: {en: "Do you share what you learn about cybersecurity with other organisations?"}
            guidance: {en: "An example is a working group that writes guidelines for your sector. Ask for something that you contributed."}
            anchors: *degree
            recommendation:
              NI: &program-2j {en: "Join a sector working group, and contribute your experience to its guidance or standards. Evidence: talks, papers or comments that you contributed to your sector's security work."}
              PI: *program-2j
              LI: {en: "Have the evidence ready: talks, papers or comments that you contributed to your sector's security work."}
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
            title: {en: "Security programme procedures"}
            text: {en: "Do people follow written instructions for planning and leading the work on cybersecurity?"}
            guidance: *procedures
            anchors: *degree
            recommendation:
              NI: &program-3a {en: "Document the programme's yearly cycle of planning, budgeting, policy updates and reporting. Evidence: the programme's yearly calendar and what each step produced."}
              PI: *program-3a
              LI: {en: "Have the evidence ready: the programme's yearly calendar and what each step produced."}
          - id: PROGRAM-3b
            kind: practice
            ref: PROGRAM-3b
            assessable: true
            scale: implementation
            level: 2
            tags: [mil2]
            title: {en: "Security programme resources"}
            text: {en: "Are there enough people, money and tools for planning and leading the work on cybersecurity?"}
            guidance: *resources
            anchors: *degree
            recommendation:
              NI: &program-3b {en: "Cost the security strategy, and have management fund it or explicitly defer parts. Evidence: a multi-year programme budget compared with the plan."}
              PI: *program-3b
              LI: {en: "Have the evidence ready: a multi-year programme budget compared with the plan."}
          - id: PROGRAM-3c
            kind: practice
            ref: PROGRAM-3c
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security programme charter"}
            text: {en: "Has management approved binding rules for planning and leading the work on cybersecurity?"}
            guidance: *policy
            anchors: *degree
            recommendation:
              NI: &program-3c {en: "Have the board adopt a charter that sets the security programme's scope and obligations. Evidence: the signed programme charter."}
              PI: *program-3c
              LI: {en: "Have the evidence ready: the signed programme charter."}
          - id: PROGRAM-3d
            kind: practice
            ref: PROGRAM-3d
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security programme responsibilities"}
            text: {en: "Is it clear who is responsible for planning and leading the work on cybersecurity?"}
            guidance: *responsibilities
            anchors: *degree
            recommendation:
              NI: &program-3d {en: "Name who maintains the strategy, controls the security budget and reports to the board. Evidence: written accountability for running the programme."}
              PI: *program-3d
              LI: {en: "Have the evidence ready: written accountability for running the programme."}
          - id: PROGRAM-3e
            kind: practice
            ref: PROGRAM-3e
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security leadership skills"}
            text: {en: "Do the people responsible for planning and leading the work on cybersecurity have the skills they need?"}
            guidance: *skills
            anchors: *degree
            recommendation:
              NI: &program-3e {en: "Develop programme leaders in budgeting, regulation and briefing a board. Evidence: programme leaders' experience and training compared with their roles."}
              PI: *program-3e
              LI: {en: "Have the evidence ready: programme leaders' experience and training compared with their roles."}
          - id: PROGRAM-3f
            kind: practice
            ref: PROGRAM-3f
            assessable: true
            scale: implementation
            level: 3
            tags: [mil3]
            title: {en: "Security programme effectiveness"}
            text: {en: "Do you regularly check how successful you are at planning and leading the work on cybersecurity?"}
            guidance: *effectiveness
            anchors: *degree
            recommendation:
              NI: &program-3f {en: "Agree a few outcome measures for the whole programme, and repeat this assessment yearly. Evidence: the board's scorecard for the whole security programme, and the decisions based on it."}
              PI: *program-3f
              LI: {en: "Have the evidence ready: the board's scorecard for the whole security programme, and the decisions based on it."}
