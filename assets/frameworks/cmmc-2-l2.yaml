# CMMC 2.0 Level 2: 110 requirements, the score for the Supplier Performance Risk System (SPRS), and the rules for a
# conditional status. Identifiers, family names, points and limits come from the sources named below. All other texts are
# original.
muster_pack: 1
id: cmmc-2-l2
version: "1"
title: {en: "CMMC 2.0 Level 2"}
purpose:
  en: "For suppliers of the US Department of Defense that handle controlled unclassified information (CUI). The assessment has one question for each of the 110 requirements of NIST SP 800-171 revision 2. It calculates the score for the Supplier Performance Risk System (SPRS) and shows whether the status would be not met, conditional or final. A requirement is met only if it is fully implemented in every system in scope, works today and can be demonstrated. The result helps to prepare an official assessment but doesn't replace it."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Questions, guidance and advice are original. Identifiers and families: NIST SP 800-171 revision 2. Practice identifiers and status rules: 32 CFR part 170 (sections 170.14, 170.21, 170.24). Points: NIST SP 800-171 DoD Assessment Methodology 1.2.1. The official requirements and their 320 assessment objectives (NIST SP 800-171A) are public and should be consulted alongside this assessment."
languages: [en]

headline:
  text:
    en: "The SPRS score is {score} of {max}, and the CMMC Level 2 status is “{tier}”"
  note:
    en: "SPRS is the system in which US defence contractors report this score."

scales:
  requirement:
    na: allow
    range: ["0", "1"]
    options:
      - {id: not-met, label: {en: "Not met"}, value: "0", met: false, credit: "0"}
      - {id: met, label: {en: "Met"}, value: "1", met: true, credit: "1"}
  # Only 3.5.3 and 3.13.11 can be partially met.
  partly:
    na: allow
    range: ["0", "1"]
    options:
      - {id: not-met, label: {en: "Not met"}, value: "0", met: false, credit: "0"}
      - {id: partly, label: {en: "Partially met"}, value: "0.5", met: false, credit: "0.5"}
      - {id: met, label: {en: "Met"}, value: "1", met: true, credit: "1"}
  # The system security plan can't be “not applicable”.
  plan:
    na: deny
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
  # An unanswered requirement costs as many points as one that isn't met. One that isn't applicable costs none.
  - id: sprs
    title: {en: "SPRS score"}
    at: root
    of: items
    op: deduct
    start: "110"
    partial_option: partly
    blank: worst
    na: as_met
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
  - id: family-points
    title: {en: "Points lost"}
    at: dimension
    of: items
    op: deduct
    start: "0"
    partial_option: partly
    blank: worst
    na: as_met
  - id: implemented
    title: {en: "Requirements met"}
    at: root
    of: items
    op: count
    count: met
    weight: none
    blank: worst
    na: exclude
  - id: percent-met
    title: {en: "Percent of applicable requirements met"}
    at: root
    of: items
    op: share
    count: met
    weight: none
    blank: worst
    na: exclude
    times: "100"
  - id: percent-credit
    title: {en: "Percent met, with half credit for partially met requirements"}
    at: root
    of: items
    op: share
    count: credit
    weight: none
    blank: worst
    na: exclude
    times: "100"
  # Whether a system security plan exists. The conditional status and a valid score require it.
  - id: plan
    title: {en: "System security plan (3.12.4)"}
    at: root
    of: items
    where: {ids: ["3.12.4"]}
    op: count
    count: met
    weight: none
    blank: block

ladders:
  - id: status
    title: {en: "Status"}
    at: root
    mode: cumulative
    na: exclude
    rungs:
      - id: not-met
        name: {en: "Not met"}
        text: {en: "The score is below 88 points, or an open requirement rules out a conditional status."}
      - id: conditional
        name: {en: "Conditional"}
        text: {en: "The score is at least 88 of 110 points, and a plan of action may cover all open requirements. They must be closed out within 180 days of the conditional status date, or the status expires."}
        require:
          - {measure: plan, min: "1"}
          - {measure: sprs, min: "88"}
          # Open requirements may cost 1 point at most. The exception is 3.13.11, which may be open if CUI is encrypted
          # with modules that aren't validated. Six requirements may never be open.
          - open:
              points_max: "1"
              but: [{node: "3.13.11", at_least: partly}]
              never: ["3.1.20", "3.1.22", "3.10.3", "3.10.4", "3.10.5", "3.12.4"]
      - id: final
        name: {en: "Final"}
        text: {en: "Every requirement is met or not applicable."}
        require:
          - all_met: {}
  - id: score-valid
    title: {en: "Validity of the score"}
    at: root
    mode: cumulative
    rungs:
      - id: no-score
        name: {en: "Not valid"}
        text: {en: "There is no system security plan (3.12.4), so an assessment isn't possible. The score shown is only a calculation and must not be reported."}
      - id: score
        name: {en: "Valid"}
        text: {en: "A system security plan exists. The score can be reported together with the date by which all requirements will be met."}
        require:
          - {measure: plan, min: "1"}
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

baselines:
  level-1:
    title: {en: "Only the 17 practices of Level 1"}
    tags: [level-1]

# The category of the NIST Cybersecurity Framework 2.0 that is closest to each requirement, in our own assessment.
mappings:
  - {node: "3.1.1", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.2", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.3", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.1.4", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.5", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.6", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.7", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.8", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.9", framework: nist-csf-2.0, other: GV.PO, relation: intersects}
  - {node: "3.1.10", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.11", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.12", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.13", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.1.14", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.1.15", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.16", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.17", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.18", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.1.19", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.1.20", framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: "3.1.21", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.1.22", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.2.1", framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: "3.2.2", framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: "3.2.3", framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: "3.3.1", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.3.2", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.3.3", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.3.4", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.3.5", framework: nist-csf-2.0, other: DE.AE, relation: intersects}
  - {node: "3.3.6", framework: nist-csf-2.0, other: DE.AE, relation: intersects}
  - {node: "3.3.7", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.3.8", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.3.9", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.4.1", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.4.2", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.4.3", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.4.4", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.4.5", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.4.6", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.4.7", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.4.8", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.4.9", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.5.1", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.2", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.3", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.4", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.5", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.6", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.7", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.8", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.9", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.10", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.5.11", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.6.1", framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: "3.6.2", framework: nist-csf-2.0, other: RS.CO, relation: intersects}
  - {node: "3.6.3", framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: "3.7.1", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.7.2", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.7.3", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.7.4", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.7.5", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.7.6", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.8.1", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.2", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.3", framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: "3.8.4", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.5", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.6", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.7", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.8", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.8.9", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.9.1", framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: "3.9.2", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.10.1", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.10.2", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.10.3", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.10.4", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.10.5", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.10.6", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.11.1", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.11.2", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.11.3", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.12.1", framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: "3.12.2", framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: "3.12.3", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.12.4", framework: nist-csf-2.0, other: GV.PO, relation: intersects}
  - {node: "3.13.1", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.13.2", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.13.3", framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: "3.13.4", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.13.5", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.13.6", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.13.7", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.13.8", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.13.9", framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: "3.13.10", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.13.11", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.13.12", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.13.13", framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: "3.13.14", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.13.15", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.13.16", framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: "3.14.1", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.14.2", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.14.3", framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: "3.14.4", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.14.5", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.14.6", framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: "3.14.7", framework: nist-csf-2.0, other: DE.CM, relation: intersects}

nodes:
  - id: AC
    kind: dimension
    ref: AC
    text: {en: "Access Control"}
    guidance: {en: "Who can get into systems with protected information from US defence contracts (CUI, controlled unclassified information), and what they may do there."}
    children:
      - id: "3.1.1"
        kind: question
        ref: AC.L2-3.1.1
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Approved users and devices"}
        text: {en: "Can only approved people, applications and devices use the systems that contain protected information from US defence contracts (CUI)?"}
        guidance: {en: "Such information is called controlled unclassified information (CUI), for example technical drawings. Compare all user accounts and devices with the approved list. Look for accounts of former employees. Pick ten others, and ask who approved them."}
        anchors: &requirement
          not-met: {en: "No, only in part, or we can't prove it."}
          met: {en: "Yes, wherever this applies, and we can prove it today."}
        recommendation:
          not-met: {en: "List all people, applications and devices that may use these systems, and block all others. Require a written request for new access."}
      - id: "3.1.2"
        kind: question
        ref: AC.L2-3.1.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Job-based permissions"}
        text: {en: "In systems with protected contract information (CUI), can employees do only what their job requires?"}
        guidance: {en: "CUI is, for example, a technical drawing from a US defence contract. Have a person from purchasing and one from engineering try to open something that only the other needs."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide for each job what people may do in these systems, and give them rights according to their job instead of one by one."}
      - id: "3.1.3"
        kind: question
        ref: AC.L2-3.1.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Control of CUI flows"}
        text: {en: "Do you control where protected contract information (CUI) may be sent or copied?"}
        guidance: {en: "Ask for a drawing or table of the permitted ways, for example from engineering to a certain supplier. Then ask what blocks all other ways, such as the firewall or the e-mail filter."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Draw where CUI comes in, where it is stored and where it goes. Decide which ways are permitted, and block all others."}
      - id: "3.1.4"
        kind: question
        ref: AC.L2-3.1.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Separation of duties"}
        text: {en: "Are critical steps divided between two people, so that no single person can misuse a system?"}
        guidance: {en: "For example, one person shouldn't both request and approve access, or run a system and also its records. In small organisations, a second person can approve each step instead."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List steps that are risky if one person does them all, give them to different people, and have the system enforce this where possible."}
      - id: "3.1.5"
        kind: question
        ref: AC.L2-3.1.5
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Least privilege"}
        text: {en: "Do all people have only the access rights that they need, including administrators?"}
        guidance: {en: "Ask who can change everything in a system, and why. Within the last 12 months, someone should have checked this and removed rights."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List every privileged account and the reason for it. Remove rights without a reason, and repeat this on fixed dates."}
      - id: "3.1.6"
        kind: question
        ref: AC.L2-3.1.6
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Everyday accounts for administrators"}
        text: {en: "Do administrators use an ordinary account for e-mail and other everyday work?"}
        guidance: {en: "If a virus gets into a privileged account, it can do much more harm. Ask two administrators which account they are using right now. Their special accounts shouldn't have e-mail or web access."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Give every administrator a second account with ordinary rights, and block e-mail and web access for the privileged account."}
      - id: "3.1.7"
        kind: question
        ref: AC.L2-3.1.7
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Restriction of privileged functions"}
        text: {en: "Are ordinary users prevented from changing security settings?"}
        guidance: {en: "With an ordinary account, try to change a firewall rule or to switch off virus protection. When an administrator makes such a change, it must be recorded; ask to see one."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Remove administrator rights from ordinary users, and have every system record what administrators do."}
      - id: "3.1.8"
        kind: question
        ref: AC.L2-3.1.8
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Lockout after failed sign-ins"}
        text: {en: "Is an account blocked for a while after several wrong passwords?"}
        guidance: {en: "This stops attackers who try out many passwords. Ask after how many attempts and for how long. Try it on a computer, a server, remote access and an online service."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide after how many wrong passwords an account is blocked and for how long, and set this wherever people sign in."}
      - id: "3.1.9"
        kind: question
        ref: AC.L2-3.1.9
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Legal notice at sign-in"}
        text: {en: "Do users see the required notice on protected contract information (CUI) when they sign in?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. The notice says, for example, that use is monitored. Look at a computer, a server and an application, and compare the text with what the contract requires."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Agree the wording with the person responsible for the contract, and show it on every system before people sign in."}
      - id: "3.1.10"
        kind: question
        ref: AC.L2-3.1.10
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Automatic screen lock"}
        text: {en: "Does the screen lock on its own after a while?"}
        guidance: {en: "The lock must hide the whole screen and ask for a new sign-in. Check the central setting and several computers."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have IT set all screens to lock automatically, so that nothing of the work can be seen."}
      - id: "3.1.11"
        kind: question
        ref: AC.L2-3.1.11
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Automatic sign-out"}
        text: {en: "Are users signed out automatically, for example after a long break?"}
        guidance: {en: "A locked screen isn't enough, because the user is still signed in behind it. Ask for the written rule, and look at remote access and important applications."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide when users are signed out, and set this for remote access, servers and important software."}
      - id: "3.1.12"
        kind: question
        ref: AC.L2-3.1.12
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Control of remote access"}
        text: {en: "Do you control who connects to your systems from outside?"}
        guidance: {en: "Examples are employees at home and technicians from outside. Ask who may connect, in which way, and where you can see who is connected. If no one can connect from outside, this doesn't apply; give this as the reason."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List all ways to connect from outside, and switch off those that no one needs. Record and watch the others in one place."}
      - id: "3.1.13"
        kind: question
        ref: AC.L2-3.1.13
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Encryption of remote access"}
        text: {en: "Is every connection from outside encrypted, so that no one can read along?"}
        guidance: {en: "Ask IT to show the settings for remote access. If protected contract information (CUI) is involved, the encryption must be officially validated (FIPS, see 3.13.11)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Allow connections from outside only if they are encrypted with your own settings, and switch off outdated methods."}
      - id: "3.1.14"
        kind: question
        ref: AC.L2-3.1.14
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Managed remote access gateways"}
        text: {en: "Do all connections from outside come through a few controlled entrances?"}
        guidance: {en: "Compare the drawing of the network with what can be reached from the internet. Look for remote support software that gets around the official entrance."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide through which few points people may connect, and block all direct connections from outside to other systems."}
      - id: "3.1.15"
        kind: question
        ref: AC.L2-3.1.15
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Approval of remote administration"}
        text: {en: "Do people need special permission to change systems or see security data from outside?"}
        guidance: {en: "Ask for the list of people who have this permission, and why. Compare it with the records of who did so last month."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write down who may change systems from outside and why, and block this for everyone else."}
      - id: "3.1.16"
        kind: question
        ref: AC.L2-3.1.16
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Approval of Wi-Fi access"}
        text: {en: "Must every device be approved before it can use your Wi-Fi?"}
        guidance: {en: "Ask for the rules and the list of approved devices. Scan the building for unknown Wi-Fi networks with a phone. If there is no Wi-Fi, this doesn't apply."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide which Wi-Fi networks are permitted and who may use them, and remove all others."}
      - id: "3.1.17"
        kind: question
        ref: AC.L2-3.1.17
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Wi-Fi encryption and sign-in"}
        text: {en: "Is your Wi-Fi encrypted and protected with a personal sign-in?"}
        guidance: {en: "A password that everyone shares isn't enough. Ask IT to show the settings, and whether the encryption is up to date."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have every user sign in to the Wi-Fi personally, with up-to-date encryption, and switch off older methods."}
      - id: "3.1.18"
        kind: question
        ref: AC.L2-3.1.18
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Approval of mobile devices"}
        text: {en: "Can only approved phones, tablets and laptops connect to your systems?"}
        guidance: {en: "Ask how a device is approved, how an unknown one is blocked, and what happens if one is lost. If mobile devices can't connect, this doesn't apply."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List the permitted phones, tablets and laptops, have IT manage them in one place, and block all others."}
      - id: "3.1.19"
        kind: question
        ref: AC.L2-3.1.19
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Encryption on mobile devices"}
        text: {en: "Is protected contract information (CUI) encrypted on laptops, phones and tablets?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Encryption makes it unreadable on a stolen device. Ask for a list of how many devices are really encrypted, not for the rule. It is enough to encrypt only the business data."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Encrypt all phones, tablets and laptops that may contain CUI, and block access to CUI from devices that aren't encrypted."}
      - id: "3.1.20"
        kind: question
        ref: AC.L2-3.1.20
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        tags: [level-1, never-open]
        title: {en: "Approval of outside systems"}
        text: {en: "Are private devices, online services and partners' networks allowed for work only after a check?"}
        guidance: {en: "Ask which private devices, online services and networks are permitted, on which conditions, and what blocks all others. A conditional status isn't possible while this requirement is open."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List the private devices, online services and partners' networks in use, set conditions for each, and block those that aren't approved."}
      - id: "3.1.21"
        kind: question
        ref: AC.L2-3.1.21
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "USB use on outside computers"}
        text: {en: "Have you defined whether your USB sticks may be used in other people's computers?"}
        guidance: {en: "Think of a stick with protected contract information (CUI) in a private or a customer's computer. Ask for the rule and its exceptions, and how employees learn about them."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide when your USB sticks may be used in other people's computers. Hand out marked, encrypted sticks for this, and forbid all other use."}
      - id: "3.1.22"
        kind: question
        ref: AC.L2-3.1.22
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        tags: [level-1, never-open]
        title: {en: "Checks before publication"}
        text: {en: "Before something is published, does someone check that it contains no protected contract information (CUI)?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask who may publish, for example on the website, who looks at it first, and how a mistake is corrected. Ask when public pages were last checked. A conditional status isn't possible while this requirement is open."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide who may publish, have a second person check for CUI first, and search what is already public."}
  - id: AT
    kind: dimension
    ref: AT
    text: {en: "Awareness and Training"}
    guidance: {en: "People know the dangers of their work and what they have to do for security."}
    children:
      - id: "3.2.1"
        kind: question
        ref: AT.L2-3.2.1
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Staff security awareness"}
        text: {en: "Do all employees know the cyber risks of their work and the rules that apply?"}
        guidance: {en: "A cyber risk is, for example, that customer data is stolen. Ask a manager, an administrator and an ordinary user what could go wrong, and where the rules are. Look for records of who was trained and when, including new employees."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Prepare a short yearly talk on risks and rules for each group of employees, and record who took part."}
      - id: "3.2.2"
        kind: question
        ref: AT.L2-3.2.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Training for security roles"}
        text: {en: "Are people with security tasks trained for them?"}
        guidance: {en: "Examples are administrators, guards and those who deal with cyber attacks. Look for special training for each, and a record that it was completed."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List which security tasks each job includes, choose the training, and complete it before a person starts the task."}
      - id: "3.2.3"
        kind: question
        ref: AT.L2-3.2.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Insider threat awareness"}
        text: {en: "Do employees learn to recognise colleagues who might steal or destroy information?"}
        guidance: {en: "This is called an insider threat. A warning sign could be copying many files before leaving. Ask an employee what they would notice, and whom they would tell."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Add this topic to the yearly training, with examples and the name of a person to tell."}
  - id: AU
    kind: dimension
    ref: AU
    text: {en: "Audit and Accountability"}
    guidance: {en: "Systems record who did what and when, so that an attack can be investigated. Such records are called audit logs."}
    children:
      - id: "3.3.1"
        kind: question
        ref: AU.L2-3.3.1
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "System activity logs"}
        text: {en: "Do systems record enough to find out later what an attacker did?"}
        guidance: {en: "Such records are called audit logs. Ask what each system records, for how long it is kept, and who decided this. Have an event from three months ago looked up."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide what systems must record and how long this is kept. Switch on the recording everywhere, and collect the records in one place."}
      - id: "3.3.2"
        kind: question
        ref: AU.L2-3.3.2
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Traceability of user actions"}
        text: {en: "Can you find out later which person did what in a system?"}
        guidance: {en: "This is impossible if several people share an account. Look for such accounts, and ask who used one last."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Replace shared accounts with personal ones. Where that is impossible, record who used the account and when."}
      - id: "3.3.3"
        kind: question
        ref: AU.L2-3.3.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Review of logging scope"}
        text: {en: "Do you regularly review what systems should record?"}
        guidance: {en: "New systems and past incidents may show that something is missing. Ask for the last review and what was changed."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set a yearly date for reviewing what systems record, and repeat this after each attack."}
      - id: "3.3.4"
        kind: question
        ref: AU.L2-3.3.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Alerts on logging failures"}
        text: {en: "If a system stops recording what happens in it, is someone told?"}
        guidance: {en: "Attackers often switch off these records. Ask who gets the message. As a test, have the recording stopped on one system, and wait."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide who is told, have an alarm raised when a system stops recording, and test it."}
      - id: "3.3.5"
        kind: question
        ref: AU.L2-3.3.5
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Log correlation across systems"}
        text: {en: "Are the records of different systems compared to find suspicious activity?"}
        guidance: {en: "A fake e-mail and an unusual sign-in may be parts of one attack. Ask how someone would follow one user through several systems, and for a real case."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Collect the most important records in one place, and decide who compares them and how often."}
      - id: "3.3.6"
        kind: question
        ref: AU.L2-3.3.6
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Log search and reporting"}
        text: {en: "Can you quickly search the records of your systems?"}
        guidance: {en: "Ask for all wrong passwords of one user in the last week, and note how long it takes. The original records must stay as they are."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Choose a tool that searches the records of all systems, and prepare the searches that you would need first after an attack."}
      - id: "3.3.7"
        kind: question
        ref: AU.L2-3.3.7
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Synchronised system clocks"}
        text: {en: "Do the clocks of all systems show the same time?"}
        guidance: {en: "After an attack, this shows what happened first. Compare a computer, a server and a firewall. They should all get the time from the same official source."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Choose one or two official time sources, set all systems to use them, and have differences reported."}
      - id: "3.3.8"
        kind: question
        ref: AU.L2-3.3.8
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Protection of logs"}
        text: {en: "Are the records of your systems protected, so that no one can secretly read, change or delete them?"}
        guidance: {en: "Attackers delete them to cover their tracks. Ask who could do this today. Try it with an ordinary account, and with that of an administrator of another system."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have the records copied at once to a place where the administrators of the recorded system have no rights."}
      - id: "3.3.9"
        kind: question
        ref: AU.L2-3.3.9
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Restricted access to log settings"}
        text: {en: "Can only a few named administrators change what systems record?"}
        guidance: {en: "Compare these administrators with the list of all administrators. They should be approved by name and far fewer."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Give the right to change this to a few people, and take it away from everyone else."}
  - id: CM
    kind: dimension
    ref: CM
    text: {en: "Configuration Management"}
    guidance: {en: "Systems are listed, securely set up, limited to what they need, and changed only after approval."}
    children:
      - id: "3.4.1"
        kind: question
        ref: CM.L2-3.4.1
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Inventory and standard builds"}
        text: {en: "Is there an up-to-date list of all devices and software, and a standard way to set up each kind?"}
        guidance: {en: "Pick three devices, look for them in the list, and compare one of them with the standard settings. Both must be kept up to date for as long as the system is used."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Make a list of all devices and software, write down the standard settings for each kind of system, and decide who keeps both up to date."}
      - id: "3.4.2"
        kind: question
        ref: CM.L2-3.4.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Secure system settings"}
        text: {en: "Do all devices and applications have defined, secure settings?"}
        guidance: {en: "An example is a changed default password. Ask for the written settings for each product and what they are based on. Ask how differences are noticed, and check three settings by hand."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Choose a published guide to secure settings for each product, have IT apply it everywhere, and write down the reason for each difference."}
      - id: "3.4.3"
        kind: question
        ref: CM.L2-3.4.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Approval of system changes"}
        text: {en: "Is every change to a system recorded, and approved or rejected?"}
        guidance: {en: "Look at three systems for something that was changed recently. Then ask for the request and the approval."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Introduce a simple form with the request, the decision and the result, and allow no change without it."}
      - id: "3.4.4"
        kind: question
        ref: CM.L2-3.4.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Security checks before changes"}
        text: {en: "Before a system is changed, does someone check whether it will still be secure?"}
        guidance: {en: "Take the last major change, and ask who checked this and whether that person has the knowledge."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Add a question on security to the form for changes, and decide who answers it before a change is approved."}
      - id: "3.4.5"
        kind: question
        ref: CM.L2-3.4.5
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Restricted rights to change systems"}
        text: {en: "Have you defined who may change systems, and are others prevented from doing so?"}
        guidance: {en: "Ask who can enter the server room, and who can install something new on important systems. Compare both with the approved lists."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write down who may change which systems, have this approved, and set door access and user rights accordingly."}
      - id: "3.4.6"
        kind: question
        ref: CM.L2-3.4.6
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Minimal system functions"}
        text: {en: "Do systems contain only the functions that they need?"}
        guidance: {en: "Each additional function is a possible way in for attackers. Pick a server and a computer, and ask what each installed function is for."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write down what each kind of system is for, and remove all functions that it doesn't need."}
      - id: "3.4.7"
        kind: question
        ref: CM.L2-3.4.7
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Removal of unneeded services"}
        text: {en: "Is software that no one needs removed, and are unneeded connections blocked?"}
        guidance: {en: "Ask IT to scan a system for open connections (ports), and compare them with the list of what is needed. Look for outdated ones."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List what each kind of system needs, block everything else, and check regularly whether something has changed."}
      - id: "3.4.8"
        kind: question
        ref: CM.L2-3.4.8
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Application control"}
        text: {en: "Do you control which software can run on your computers?"}
        guidance: {en: "There are two ways: only listed software can start, or listed software is blocked. Ask which one applies where. Try to start something harmless that isn't permitted."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide for each kind of system whether to allow only listed software or to block listed software. Start where CUI is used."}
      - id: "3.4.9"
        kind: question
        ref: CM.L2-3.4.9
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Control of software installation"}
        text: {en: "Do you control which software users may install?"}
        guidance: {en: "Ask what they may install, and how anything else would be noticed. Compare the software on three computers."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Offer a list of approved software, stop users from installing anything else, and check every month what is installed."}
  - id: IA
    kind: dimension
    ref: IA
    text: {en: "Identification and Authentication"}
    guidance: {en: "People, applications and devices prove who they are before they get in."}
    children:
      - id: "3.5.1"
        kind: question
        ref: IA.L2-3.5.1
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Individual accounts"}
        text: {en: "Does each person, application and device have a user account of its own?"}
        guidance: {en: "If several people share an account, no one can tell later who did what. Look for shared accounts and for unknown ones. For each application's account, a person must be responsible."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Give each person, application and device its own account, and remove accounts that no one can explain."}
      - id: "3.5.2"
        kind: question
        ref: IA.L2-3.5.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Mandatory sign-in"}
        text: {en: "Must everyone sign in, for example with a password, before they can use your systems?"}
        guidance: {en: "Software and devices must prove who they are, too. Look for folders that are open to all, default passwords, and devices that only need to be plugged in."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List all ways to get into your systems, require a sign-in for each, and change all default passwords."}
      - id: "3.5.3"
        kind: question
        ref: IA.L2-3.5.3
        assessable: true
        essential: true
        scale: partly
        points: "5"
        points_partial: "3"
        na_needs: reason
        title: {en: "Multi-factor authentication"}
        text: {en: "Do people need more than a password to sign in over the network?"}
        guidance: {en: "A second factor is needed, such as a code from an app; a password and a PIN together aren't enough. Administrators need it at every sign-in, all others when they sign in over the network. Choose “Partially met” if it covers remote access and administrators, but not everyone else. This costs 3 points instead of 5."}
        anchors: &partly
          not-met: {en: "No, or we can't prove it."}
          partly: {en: "In part, exactly as the help for this question says."}
          met: {en: "Yes, wherever this applies, and we can prove it today."}
        recommendation:
          not-met: {en: "Require a second factor for remote access and administrators first, then for everyone who signs in over the network."}
          partly: {en: "Require the second factor not only for remote access and administrators, but for everyone who signs in over the network."}
      - id: "3.5.4"
        kind: question
        ref: IA.L2-3.5.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Replay-resistant sign-in"}
        text: {en: "If an attacker secretly records a sign-in, is the recording useless to them?"}
        guidance: {en: "This is called protection against replay attacks. Ask IT which methods are used. One-time codes and modern encryption (TLS) are secure; plain passwords and some old methods aren't."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have IT switch off sign-in methods that aren't protected against this, starting with those that administrators use."}
      - id: "3.5.5"
        kind: question
        ref: IA.L2-3.5.5
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Limits on reusing account names"}
        text: {en: "When a person leaves, is their account name kept free for some time?"}
        guidance: {en: "Otherwise, a new colleague with the same name could get the old access rights. Ask for how long names and device names may not be used again."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide how long a name stays blocked. Don't delete accounts at once but block them, and have the system refuse names that were used recently."}
      - id: "3.5.6"
        kind: question
        ref: IA.L2-3.5.6
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Blocking of dormant accounts"}
        text: {en: "Are accounts blocked if no one has used them for a while?"}
        guidance: {en: "Ask after how many days, and for a list that shows when each account was last used. Include the accounts of applications."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide after how many days an unused account is blocked, and have this done automatically or once a month."}
      - id: "3.5.7"
        kind: question
        ref: IA.L2-3.5.7
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Password strength rules"}
        text: {en: "Do your systems refuse weak passwords?"}
        guidance: {en: "Try to set a very short password, and one that differs from the old one in only one character. Compare the written rule with the settings."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write down what a password must look like, and set this in every system that has passwords."}
      - id: "3.5.8"
        kind: question
        ref: IA.L2-3.5.8
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Ban on password reuse"}
        text: {en: "Do your systems refuse passwords that a user had before?"}
        guidance: {en: "Ask how many old passwords are blocked, and whether this applies to every system that has passwords."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide how many old passwords are blocked, and set this in every system that has passwords."}
      - id: "3.5.9"
        kind: question
        ref: IA.L2-3.5.9
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Replacement of temporary passwords"}
        text: {en: "Must users change a temporary password when they first sign in?"}
        guidance: {en: "The help desk also knows the temporary password. Watch a new employee, or someone whose password was reset. The system itself should ask for a new one."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set every system to ask for a new password at the first sign-in and after a reset."}
      - id: "3.5.10"
        kind: question
        ref: IA.L2-3.5.10
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Encryption of passwords"}
        text: {en: "Are passwords always encrypted when they are stored or sent?"}
        guidance: {en: "Look for passwords in spreadsheets, notes and old applications. Ask IT how each application stores them."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Search files for passwords, move them to a protected password store, and replace software that sends them unencrypted."}
      - id: "3.5.11"
        kind: question
        ref: IA.L2-3.5.11
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Masked password entry"}
        text: {en: "Are passwords hidden while they are typed?"}
        guidance: {en: "Look at several systems and devices. Only dots should appear, and an error message shouldn't say whether the name or the password was wrong."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Correct sign-in screens that show passwords or reveal too much, starting with software that you developed yourselves."}
  - id: IR
    kind: dimension
    ref: IR
    text: {en: "Incident Response"}
    guidance: {en: "The organisation is prepared for cyber attacks, deals with them, reports them and practises."}
    children:
      - id: "3.6.1"
        kind: question
        ref: IR.L2-3.6.1
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Incident response capability"}
        text: {en: "Can the organisation deal with a cyber attack, from the first sign until everything works again?"}
        guidance: {en: "Ask for the plan, and who does what. Have the team explain how it dealt with the last attack, or with an invented one. Users must also know what to do."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write a short plan: who does what, the first steps for each kind of attack, and what users must do. Give it to everyone named in it."}
      - id: "3.6.2"
        kind: question
        ref: IR.L2-3.6.2
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Incident records and reporting"}
        text: {en: "Are cyber attacks recorded and reported to the authorities?"}
        guidance: {en: "Ask for the list of past cases, and for the duties to report with their deadlines. Contracts with protected information (CUI) often require a report within 72 hours."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Keep one list of all attacks, and write down who must be informed, how and by when."}
      - id: "3.6.3"
        kind: question
        ref: IR.L2-3.6.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Incident response exercises"}
        text: {en: "Do you regularly practise what to do in a cyber attack?"}
        guidance: {en: "It is enough to talk through an example around a table. Ask when this was last done, and what was changed afterwards."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Spend two hours talking through an example with the people named in the plan, write down what didn't work, and correct it."}
  - id: MA
    kind: dimension
    ref: MA
    text: {en: "Maintenance"}
    guidance: {en: "Computers are maintained, and technicians don't open a way in for attackers."}
    children:
      - id: "3.7.1"
        kind: question
        ref: MA.L2-3.7.1
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Timely equipment maintenance"}
        text: {en: "Are computers and other IT equipment maintained on time?"}
        guidance: {en: "Ask for the plan, and for records of work on servers, network devices and printers."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List the equipment that needs maintenance, decide how often, and record what was done and by whom."}
      - id: "3.7.2"
        kind: question
        ref: MA.L2-3.7.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Control of technicians and tools"}
        text: {en: "Do you control who maintains your IT equipment, and with which tools?"}
        guidance: {en: "Ask which technicians and tools are approved, how tools are checked first, and what is recorded about a visit."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Approve technicians and their tools by name, and forbid tools that haven't been checked."}
      - id: "3.7.3"
        kind: question
        ref: MA.L2-3.7.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Data erasure before repair"}
        text: {en: "Is protected contract information (CUI) erased from a device before it is sent away for repair?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask what happens to the disk of a broken laptop or printer, and look for the record of the last repair."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Erase or remove disks before a device leaves, and have this confirmed with a signature."}
      - id: "3.7.4"
        kind: question
        ref: MA.L2-3.7.4
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Virus checks on technicians' media"}
        text: {en: "Are technicians' USB sticks and disks checked for viruses before use?"}
        guidance: {en: "Ask a technician how test software from the manufacturer gets onto a server."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set up a computer that checks USB sticks and disks for viruses, and forbid those that haven't been checked there."}
      - id: "3.7.5"
        kind: question
        ref: MA.L2-3.7.5
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Second factor for remote maintenance"}
        text: {en: "When technicians maintain systems over the internet, do they need more than a password?"}
        guidance: {en: "A second factor is needed, such as a code from an app. The connection must be closed when the work is done. Ask who opens it, and who ends it."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Open the connection only for a specific task, require a second factor as well as the password, and have it closed automatically."}
      - id: "3.7.6"
        kind: question
        ref: MA.L2-3.7.6
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Supervision of technicians"}
        text: {en: "If a technician may not use your systems alone, does someone watch the work?"}
        guidance: {en: "Ask who was with the last technician. If technicians connect over the internet, someone must watch as well."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide who watches technicians from outside, and record each visit."}
  - id: MP
    kind: dimension
    ref: MP
    text: {en: "Media Protection"}
    guidance: {en: "Paper, disks and USB sticks with protected contract information (CUI) are stored, marked, transported and destroyed safely."}
    children:
      - id: "3.8.1"
        kind: question
        ref: MP.L2-3.8.1
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Locked storage for CUI media"}
        text: {en: "Are paper and disks with protected contract information (CUI) locked away?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Walk through the offices after working hours. Look at printers, desks and shelves with old disks."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Provide cabinets with locks, decide who has the keys, and collect papers and disks that are lying around."}
      - id: "3.8.2"
        kind: question
        ref: MP.L2-3.8.2
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Restricted access to CUI media"}
        text: {en: "Can only authorised people get at paper and disks with protected contract information (CUI)?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask who has the keys to cabinets and archives. Compare them with the people who may see what is inside."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write down who may open each cabinet and archive, and change locks or codes that too many people can open."}
      - id: "3.8.3"
        kind: question
        ref: MP.L2-3.8.3
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Data destruction before disposal"}
        text: {en: "Is protected contract information (CUI) destroyed before paper and devices are thrown away or passed on?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask how this is done for paper, disks and phones, and ask for the latest records. Copiers store data, too."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide how paper, disks and devices are each destroyed, collect them in a locked place, and keep proof each time."}
      - id: "3.8.4"
        kind: question
        ref: MP.L2-3.8.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Marking of CUI media"}
        text: {en: "Are paper and disks with protected contract information (CUI) marked as the rules require?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. The marking says who may receive them. Check five, and ask employees which marking they would use."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Provide templates and labels with the right markings, and mark older papers and disks the next time they are used."}
      - id: "3.8.5"
        kind: question
        ref: MP.L2-3.8.5
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Custody of media in transit"}
        text: {en: "When paper or disks with protected contract information (CUI) are transported, is a named person always responsible?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Take a parcel that was sent. Who handed it over, who transported it, who received it, and where is this recorded?"}
        anchors: *requirement
        recommendation:
          not-met: {en: "Keep a list of all papers and disks that leave the building, and send them in a way that can be tracked."}
      - id: "3.8.6"
        kind: question
        ref: MP.L2-3.8.6
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Encryption of media in transit"}
        text: {en: "Is protected contract information (CUI) encrypted on disks and USB sticks that are transported?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Encryption makes it unreadable if a stick is lost. A locked and guarded container can replace this. The encryption must be officially validated (FIPS, see 3.13.11)."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Hand out only encrypted disks and USB sticks, and use locked transport where encryption is impossible."}
      - id: "3.8.7"
        kind: question
        ref: MP.L2-3.8.7
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Control of removable media"}
        text: {en: "Do you control which USB sticks and external disks may be connected to your computers?"}
        guidance: {en: "With permission, plug an unknown USB stick into three computers, and see what happens. Ask for the rule and its exceptions."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Block all USB sticks and external disks at first, and then permit certain ones for certain people."}
      - id: "3.8.8"
        kind: question
        ref: MP.L2-3.8.8
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Ban on unknown USB sticks"}
        text: {en: "Is it forbidden to use USB sticks of unknown origin?"}
        guidance: {en: "Attackers leave such sticks lying around. Ask employees what they would do with one from the car park, and whether computers would block it."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Forbid them in writing, have computers block unknown sticks, and name a place to hand in any that are found."}
      - id: "3.8.9"
        kind: question
        ref: MP.L2-3.8.9
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Confidentiality of backups"}
        text: {en: "Are backup copies of protected contract information (CUI) protected against unauthorised access?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask where the copies are, including online storage, who can read them, and whether they are encrypted."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Encrypt backup copies before they leave the system, and let only a few people use the key."}
  - id: PS
    kind: dimension
    ref: PS
    text: {en: "Personnel Security"}
    guidance: {en: "People are checked before they get access, and lose it when they leave."}
    children:
      - id: "3.9.1"
        kind: question
        ref: PS.L2-3.9.1
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Background checks"}
        text: {en: "Are people checked before they get access to protected contract information (CUI)?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask what is checked for which jobs, also for external staff, and whether access depends on it. Look at the last three new employees."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide what is checked for each job, and give access only after HR has confirmed the result."}
      - id: "3.9.2"
        kind: question
        ref: PS.L2-3.9.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Offboarding and job transfers"}
        text: {en: "When people leave or change jobs, do they quickly lose the access that they no longer need?"}
        guidance: {en: "Take the last three people who left. Compare their last day with the day on which their accounts were closed and their devices returned."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write a checklist for people who leave or change jobs, have HR start it, and remove their access on the same day."}
  - id: PE
    kind: dimension
    ref: PE
    text: {en: "Physical Protection"}
    guidance: {en: "Unauthorised people can't enter areas that hold protected contract information (CUI)."}
    children:
      - id: "3.10.1"
        kind: question
        ref: PE.L2-3.10.1
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Restricted entry to equipment rooms"}
        text: {en: "Can only approved people enter the rooms with your computers and other equipment?"}
        guidance: {en: "Compare the list of approved people for each area with the badges and keys that have been handed out. Try a few doors."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List the rooms that need protection and who may enter each, and collect all other keys and badges."}
      - id: "3.10.2"
        kind: question
        ref: PE.L2-3.10.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Site protection and surveillance"}
        text: {en: "Would someone notice a break-in or damage to your building?"}
        guidance: {en: "Look at doors, windows, alarms, cameras and guards. Power supply and cables must be protected, too. Ask who reacts to an alarm at night."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Walk around the building with a security specialist, list the weak points, and first repair the one that is easiest to use."}
      - id: "3.10.3"
        kind: question
        ref: PE.L2-3.10.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        tags: [level-1, never-open]
        title: {en: "Visitor escorts"}
        text: {en: "Are visitors accompanied all the time?"}
        guidance: {en: "Ask reception, and look for visitors without a badge or on their own. A conditional status isn't possible while this requirement is open."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Give every visitor a badge and a person who stays with them in protected areas."}
      - id: "3.10.4"
        kind: question
        ref: PE.L2-3.10.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        tags: [level-1, never-open]
        title: {en: "Entry logs for protected rooms"}
        text: {en: "Can you show who entered the server room and other protected areas, and when?"}
        guidance: {en: "Ask who was there last Tuesday. A list on paper is enough if it is complete. A conditional status isn't possible while this requirement is open."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Keep a list for each protected area, on paper or electronically, and decide how long it is kept."}
      - id: "3.10.5"
        kind: question
        ref: PE.L2-3.10.5
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        tags: [level-1, never-open]
        title: {en: "Control of keys and badges"}
        text: {en: "Do you know who has which key, badge and door code?"}
        guidance: {en: "Compare the list with the keys and badges that exist. Ask when door codes were last changed. A conditional status isn't possible while this requirement is open."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Count all keys and badges, decide who hands them out, and change a code when a person who knows it leaves."}
      - id: "3.10.6"
        kind: question
        ref: PE.L2-3.10.6
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Safeguards for home working"}
        text: {en: "Is protected contract information (CUI) also safe when people work at home?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Ask for the rules. Have two people describe how they protect their screen, paper and Wi-Fi at home."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide which work with CUI is permitted at home and how it must be protected, and provide the equipment for it."}
  - id: RA
    kind: dimension
    ref: RA
    text: {en: "Risk Assessment"}
    guidance: {en: "The organisation knows what could happen to protected contract information (CUI), and fixes security flaws."}
    children:
      - id: "3.11.1"
        kind: question
        ref: RA.L2-3.11.1
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Regular risk assessments"}
        text: {en: "Do you regularly assess what could happen to protected contract information (CUI)?"}
        guidance: {en: "An example is that hackers steal drawings. Ask for the last assessment and what was decided. It should also cover harm to your operations, your reputation and people."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Assess once a year what could happen to CUI, how likely it is and how severe, and record the decisions."}
      - id: "3.11.2"
        kind: question
        ref: RA.L2-3.11.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Vulnerability scans"}
        text: {en: "Are your systems regularly scanned for security flaws?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Scanning tools can find them. It must also do so when a new flaw becomes known. Ask for the latest result, and whether any system was left out."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have all systems scanned every month, and again when a serious flaw becomes known. The software should sign in to the systems so that it sees everything."}
      - id: "3.11.3"
        kind: question
        ref: RA.L2-3.11.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Risk-based fixing of vulnerabilities"}
        text: {en: "Are the most dangerous security flaws fixed first?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Pick five serious flaws that were found three months ago. Are they fixed? Ask for the deadlines."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set deadlines, shorter ones for dangerous flaws, name a person for each flaw, and require approval for exceptions."}
  - id: CA
    kind: dimension
    ref: CA
    text: {en: "Security Assessment"}
    guidance: {en: "Security measures are written down, tested, watched and corrected."}
    children:
      - id: "3.12.1"
        kind: question
        ref: CA.L2-3.12.1
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Regular tests of security controls"}
        text: {en: "Do you regularly test whether your security measures work?"}
        guidance: {en: "An example is to restore data from a backup copy. Ask who tested what, how, and with what result. Reading documents isn't enough."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Plan tests for all security measures within a year, and spread them over the year if necessary."}
      - id: "3.12.2"
        kind: question
        ref: CA.L2-3.12.2
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Action plan for security gaps"}
        text: {en: "Is there a plan for correcting all known security problems?"}
        guidance: {en: "For each problem, it must say who does what by when. Take two overdue ones, and ask for the reason."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Enter every known problem in one plan with a responsible person, a date and the next step, and review it every month."}
      - id: "3.12.3"
        kind: question
        ref: CA.L2-3.12.3
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Continuous monitoring of controls"}
        text: {en: "Would you notice at once if a security measure stopped working?"}
        guidance: {en: "Suppose virus protection failed on ten computers yesterday. Ask who would learn of it, and how."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide for the most important measures how you would notice a failure and who watches for it, and set up alarms where possible."}
      - id: "3.12.4"
        kind: question
        ref: CA.L2-3.12.4
        assessable: true
        essential: true
        scale: plan
        points: "0"
        tags: [never-open]
        title: {en: "System security plan"}
        text: {en: "Does an up-to-date document describe how you protect your systems?"}
        guidance: {en: "It is called the system security plan. It must say which systems belong to it, how each requirement is met, and which other systems are connected. It costs no points, but without it no score is valid and no status is possible. It can't be marked as not applicable."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write this document first: which systems belong to it, how they are connected, and one paragraph on how each requirement is met."}
  - id: SC
    kind: dimension
    ref: SC
    text: {en: "System and Communications Protection"}
    guidance: {en: "Networks are separated and watched, and protected contract information (CUI) is encrypted when it is sent and stored."}
    children:
      - id: "3.13.1"
        kind: question
        ref: SC.L2-3.13.1
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Network perimeter protection"}
        text: {en: "Is your network protected against attacks from the internet?"}
        guidance: {en: "A firewall watches and filters what passes. Ask who reads its warnings. Important parts inside the network, and online services, need the same protection."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Draw where your network is connected to others, install a firewall at each of these points, and decide who reads its records."}
      - id: "3.13.2"
        kind: question
        ref: SC.L2-3.13.2
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Security by design"}
        text: {en: "Is security considered from the start when systems and software are planned?"}
        guidance: {en: "Written principles help, for example to give each user only the rights they need. Ask for them, and for a project that was planned differently because of them."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Agree on a short list of principles, for example that each user has only the rights they need, and compare new plans with it."}
      - id: "3.13.3"
        kind: question
        ref: SC.L2-3.13.3
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Separation of administrator functions"}
        text: {en: "Are functions for administrators hidden from ordinary users and blocked for them?"}
        guidance: {en: "Administrators should use separate accounts, computers or networks for this work. Look for software in which ordinary users can see such functions."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have administrators use separate accounts and networks for this work, starting with servers and network devices."}
      - id: "3.13.4"
        kind: question
        ref: SC.L2-3.13.4
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Data separation on shared devices"}
        text: {en: "If several people share a device, is each one's data hidden from the others?"}
        guidance: {en: "Examples are a printer that keeps old documents, and a shared computer. Ask what happens to the data before the next person uses it."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List all shared devices, switch on the functions that keep users' data apart, and erase what is stored before the next person uses them."}
      - id: "3.13.5"
        kind: question
        ref: SC.L2-3.13.5
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Isolation of public-facing systems"}
        text: {en: "Are systems that the public can reach, such as your website, separated from your internal network?"}
        guidance: {en: "If they aren't, an attacker who hacks the website is in your network. Look for the website and the mail server in the drawing of the network. If another company runs them all, ask where its part ends."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Move systems that can be reached from the internet to a separate part of the network, and permit only certain connections from there."}
      - id: "3.13.6"
        kind: question
        ref: SC.L2-3.13.6
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Network traffic blocked by default"}
        text: {en: "Does your network block every connection that you haven't approved?"}
        guidance: {en: "The firewall should do this in both directions. Ask IT to show the last rule of each firewall, and how old the exceptions are."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set every firewall to block whatever isn't expressly permitted, and write down the reason and a responsible person for each exception."}
      - id: "3.13.7"
        kind: question
        ref: SC.L2-3.13.7
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Ban on split tunnelling"}
        text: {en: "When a laptop is connected to your network from outside, is it cut off from all other networks?"}
        guidance: {en: "Otherwise, an attacker in the hotel Wi-Fi could get into your network through the laptop. IT calls this disabling split tunnelling. While connected, try to reach a printer at home."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have IT set up remote access so that a connected laptop can reach other networks only through yours."}
      - id: "3.13.8"
        kind: question
        ref: SC.L2-3.13.8
        assessable: true
        essential: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Encryption of CUI in transit"}
        text: {en: "Is protected contract information (CUI) encrypted when it is sent?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Encryption makes it unreadable on the way. Look at e-mail, websites and connections between sites. The encryption must be officially validated (FIPS, see 3.13.11). A cable that no unauthorised person can reach doesn't need it."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List all ways in which CUI is sent, encrypt each of them, and forbid those that can't be encrypted."}
      - id: "3.13.9"
        kind: question
        ref: SC.L2-3.13.9
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Timeout for idle connections"}
        text: {en: "Are connections to your systems closed when no one is using them any more?"}
        guidance: {en: "Ask after how many minutes, and have IT show the settings for remote access and servers."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Decide after how many minutes an unused connection is closed, and set this for all systems."}
      - id: "3.13.10"
        kind: question
        ref: SC.L2-3.13.10
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Encryption key management"}
        text: {en: "Are the electronic keys for encrypted data managed safely?"}
        guidance: {en: "If a key is stolen, others can read the data; if it is lost, no one can. Ask who has which keys, where they are kept, and what happens when a person with a key leaves."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List all keys with a responsible person and an expiry date, keep them in a protected place, and plan when each is replaced."}
      - id: "3.13.11"
        kind: question
        ref: SC.L2-3.13.11
        assessable: true
        scale: partly
        points: "5"
        points_partial: "3"
        na_needs: reason
        title: {en: "FIPS-validated encryption"}
        text: {en: "Is protected contract information (CUI) encrypted only with officially validated technology?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Encrypted data is unreadable without the right key. The US standard for this is called FIPS. Ask for the certificate numbers. Choose “Partially met” if everything is encrypted but some of the technology isn't validated. This costs 3 points instead of 5, and it is the only open item above 1 point that a conditional status permits."}
        anchors: *partly
        recommendation:
          not-met: {en: "List where CUI must be encrypted, encrypt what is still unprotected, and choose products with a FIPS certificate."}
          partly: {en: "Replace technology that has no certificate, or switch products to the mode that has one, and write down the certificate numbers."}
      - id: "3.13.12"
        kind: question
        ref: SC.L2-3.13.12
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Control of cameras and microphones"}
        text: {en: "Can cameras and microphones in meeting rooms only be switched on by people in the room?"}
        guidance: {en: "Otherwise, attackers could listen in. People must also see when a device is on. Look at systems that answer calls on their own."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Make sure that these devices can't be switched on from outside, and choose ones with a light that shows when they are on."}
      - id: "3.13.13"
        kind: question
        ref: SC.L2-3.13.13
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Control of macros and scripts"}
        text: {en: "Do you control whether documents and websites may run small built-in programs (macros) on your computers?"}
        guidance: {en: "Macros, for example in Office files, often carry viruses. As a test, open a document with a harmless macro from outside, and see what happens."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Block macros if they come from outside, permit only signed ones where they are needed, and record which ones are started."}
      - id: "3.13.14"
        kind: question
        ref: SC.L2-3.13.14
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Control of internet telephony"}
        text: {en: "Are phone calls over the internet controlled and monitored?"}
        guidance: {en: "Ask who uses them, who looks after the system and what is recorded. Include software for phone calls on computers."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Move internet telephony to a separate part of the network or to a provider, change default passwords, and have the records reviewed."}
      - id: "3.13.15"
        kind: question
        ref: SC.L2-3.13.15
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Protection against session hijacking"}
        text: {en: "Are connections protected against attackers who pretend to be someone else?"}
        guidance: {en: "An example is a fake copy of your website. Ask IT how both sides prove who they are, and how a connection is protected against takeover."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have IT set up connections so that both sides always prove who they are, and remove exceptions that skip this."}
      - id: "3.13.16"
        kind: question
        ref: SC.L2-3.13.16
        assessable: true
        scale: requirement
        points: "1"
        na_needs: reason
        title: {en: "Protection of stored CUI"}
        text: {en: "Is protected contract information (CUI) safe from unauthorised access where it is stored?"}
        guidance: {en: "CUI is information from US defence contracts that must be protected, such as drawings. Usually it is encrypted. Look at servers, computers and online storage. Other measures are possible if the system security plan describes them."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List where CUI is stored, and encrypt it there, starting with laptops and USB sticks."}
  - id: SI
    kind: dimension
    ref: SI
    text: {en: "System and Information Integrity"}
    guidance: {en: "Security flaws, viruses and misuse are noticed and dealt with quickly."}
    children:
      - id: "3.14.1"
        kind: question
        ref: SI.L2-3.14.1
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Timely security patching"}
        text: {en: "Are security flaws in computers and software fixed by a set deadline?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Usually, an update from the manufacturer corrects it. Ask for the deadlines and for a list of missing updates, including those for devices such as printers."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Set deadlines, shorter ones for serious flaws, have updates installed automatically where possible, and go through overdue ones every week."}
      - id: "3.14.2"
        kind: question
        ref: SI.L2-3.14.2
        assessable: true
        essential: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Malware protection"}
        text: {en: "Are all computers and your e-mail protected against viruses?"}
        guidance: {en: "Compare the list of protected devices with the list of all devices, including servers and phones. Ask about websites and downloads."}
        anchors: *requirement
        recommendation:
          not-met: {en: "List all devices that need virus protection, install it there, and check every week whether any are missing."}
      - id: "3.14.3"
        kind: question
        ref: SI.L2-3.14.3
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Action on security advisories"}
        text: {en: "Do you follow warnings of cyber attacks and act on them?"}
        guidance: {en: "Such warnings come, for example, from authorities and manufacturers. Ask who reads them, and which warning last led to a change."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Subscribe to the warnings for all products that you use, name a person who reads them and a deputy, and record what was decided."}
      - id: "3.14.4"
        kind: question
        ref: SI.L2-3.14.4
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        tags: [level-1]
        title: {en: "Malware protection updates"}
        text: {en: "Is the virus protection always up to date?"}
        guidance: {en: "Ask for the computer with the oldest version. Include devices that are rarely switched on."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Switch on automatic updates, and have an alarm raised for devices that fall behind."}
      - id: "3.14.5"
        kind: question
        ref: SI.L2-3.14.5
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        tags: [level-1]
        title: {en: "Regular and real-time virus scans"}
        text: {en: "Are computers regularly scanned for viruses, and are new files checked immediately?"}
        guidance: {en: "New files must be checked when they are downloaded, opened or started. Ask IT to show both settings, and try it with a harmless test file."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Have every new file checked at once on all systems, and all files once a week."}
      - id: "3.14.6"
        kind: question
        ref: SI.L2-3.14.6
        assessable: true
        scale: requirement
        points: "5"
        na_needs: reason
        title: {en: "Detection of cyber attacks"}
        text: {en: "Would you notice a cyber attack on your systems?"}
        guidance: {en: "Ask what is watched, by whom and at what times. Take the last alarm, and ask what was done."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Collect the records of networks and systems in one place, have suspicious events raise an alarm, and decide who reacts."}
      - id: "3.14.7"
        kind: question
        ref: SI.L2-3.14.7
        assessable: true
        scale: requirement
        points: "3"
        na_needs: reason
        title: {en: "Detection of system misuse"}
        text: {en: "Would you notice if someone used your systems for something forbidden?"}
        guidance: {en: "You need to define what is allowed. Ask how you would notice, for example, a sign-in at night or an unusual amount of copied data."}
        anchors: *requirement
        recommendation:
          not-met: {en: "Write down what is forbidden, decide which signs would reveal it, and have them raise an alarm."}
