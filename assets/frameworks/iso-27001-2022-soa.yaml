# ISO/IEC 27001:2022 with its amendment of 2024: 25 requirements of clauses 4 to 10, and the 93 controls of Annex A in
# four themes. Numbers and theme names come from the standard. Titles, questions and guidance are our own wording; the
# official wording of the controls can be attached by import.
#
# Clauses and controls share numbers, so clause 5.1 has the reference Cl.5.1, and the control A.5.1.
#
# Each question has two pieces of advice: the first step while nothing is in place, and the next step once it is partly
# implemented. Both name the evidence that an auditor asks for, and fit the title of an action (200 characters).
muster_pack: 1
id: iso-27001-2022
version: "2"
title: {en: "ISO/IEC 27001:2022"}
purpose:
  en: "Shows readiness for a certification audit, and keeps the Statement of Applicability. 25 questions cover the management system of clauses 4 to 10, and none can be excluded. The others ask whether each of the 93 controls in Annex A applies, and how far it is implemented. A control that doesn't apply needs a reason; without one it counts as open. The questions can be answered without a copy of the standard, and owners of the standard can attach the wording of its controls by import. Plan one to two minutes per question, about three hours in all, and share the work by theme. Clauses and controls are scored separately. The result is not a certificate."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Numbers and subjects of clauses and controls, and the four themes: ISO/IEC 27001:2022, clauses 4 to 10 and Annex A, with Amendment 1:2024 on climate change. The text of the standard is protected by copyright and is not part of this pack. Titles, questions, guidance, advice and thresholds are our own."
languages: [en]

headline:
  text:
    en: "{score} % of the applicable controls are implemented, and the status is “{tier}”"
  note:
    en: "The percentage covers the controls of Annex A, and not clauses 4 to 10."
statement_of_applicability: true

scales:
  implementation:
    na: allow
    range: ["0", "3"]
    options: &levels
      - {id: not-implemented, label: {en: "Not implemented"}, value: "0", met: false, credit: "0"}
      - {id: planned, label: {en: "Planned"}, value: "1", met: false, credit: "0"}
      - {id: partly, label: {en: "Partly implemented"}, value: "2", met: false, credit: "0.5"}
      - {id: implemented, label: {en: "Implemented"}, value: "3", met: true, credit: "1"}
  # An organisation that claims conformity can't exclude a clause.
  mandatory:
    na: deny
    range: ["0", "3"]
    options: *levels

respondents:
  combine: median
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
    title: {en: "Percent of Annex A implemented"}
    at: root
    of: items
    where: {not_tag: clause}
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude
  - id: progress
    title: {en: "Annex A progress in percent (partly implemented counts half)"}
    at: root
    of: items
    where: {not_tag: clause}
    op: share
    count: credit
    times: "100"
    blank: worst
    na: exclude
  # A count, because a share would overlook clauses that an imported table marks as out of scope.
  - id: clauses-met
    title: {en: "Count of implemented clauses"}
    at: root
    of: items
    where: {tag: clause}
    op: count
    count: met
    blank: worst
  # The clauses have no score until one is answered, so that an assessment of Annex A alone doesn't show 0 percent.
  - id: system-percent
    title: {en: "Percent of clauses 4 to 10 implemented"}
    at: system
    of: items
    op: share
    count: met
    times: "100"
    blank: worst_once_begun
  - id: system-progress
    title: {en: "Progress of clauses 4 to 10 in percent (partly implemented counts half)"}
    at: system
    of: items
    op: share
    count: credit
    times: "100"
    blank: worst_once_begun
  - id: section-percent
    title: {en: "Percent of the clause implemented"}
    at: section
    of: items
    op: share
    count: met
    times: "100"
    blank: worst_once_begun

# The steps and their thresholds are our own; the standard has none.
ladders:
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
        name: {en: "Assessed"}
        text: {en: "Every control in this theme is assessed."}
        require:
          - answered: {share: "1"}
      - id: nothing-open
        name: {en: "Implemented"}
        text: {en: "Every applicable control in this theme is implemented."}
        require:
          - all_met: {}
  - id: system-state
    title: {en: "Status of the management system"}
    at: system
    mode: cumulative
    rungs:
      - id: draft
        name: {en: "Draft"}
        text: {en: "Some requirements of clauses 4 to 10 have not been assessed yet."}
      - id: complete
        name: {en: "Assessed"}
        text: {en: "Every requirement of clauses 4 to 10 is assessed."}
        require:
          - answered: {share: "1"}
      - id: nothing-open
        name: {en: "Implemented"}
        text: {en: "Every requirement of clauses 4 to 10 is implemented."}
        require:
          - all_met: {}
  # Only the last step depends on the clauses, so that a team that has assessed Annex A alone keeps its status.
  - id: statement
    title: {en: "Status"}
    at: root
    mode: cumulative
    empty: fail
    rungs:
      - id: draft
        name: {en: "Draft"}
        text: {en: "Some controls have not been assessed yet."}
      - id: complete
        name: {en: "Annex A assessed"}
        text: {en: "Every control is assessed. It has a status, or a recorded reason why it doesn't apply."}
        require:
          - each_ladder: {ladder: theme-state, min: complete}
      - id: largely-implemented
        name: {en: "Annex A largely implemented"}
        text: {en: "At least 80 percent of applicable controls are implemented, and at least half in every theme."}
        require:
          - {measure: percent, min: "80"}
          - each: {measure: theme-percent, min: "50"}
      - id: implemented
        name: {en: "Annex A implemented"}
        text: {en: "Every applicable control is implemented. Some requirements of clauses 4 to 10 are open or have not been assessed."}
        require:
          - {measure: percent, min: "100"}
      - id: ready
        name: {en: "Ready for audit"}
        text: {en: "Every requirement of clauses 4 to 10 and every applicable control is implemented. Only a certification body can confirm that."}
        require:
          - {measure: clauses-met, min: "25"}

cadence:
  - nodes: [A.5.1, A.6.1, A.7.1, A.8.1]
    every_days: 365
    text: {en: "Review the statement theme by theme, and confirm or update each control"}
  - nodes: [clause-8.2]
    every_days: 365
    text: {en: "Repeat the risk assessment, and update the treatment plan"}
  - nodes: [clause-9.2]
    every_days: 365
    text: {en: "Carry out the internal audit"}
  - nodes: [clause-9.3]
    every_days: 365
    text: {en: "Hold the management review"}

nodes:
  - id: management-system
    kind: system
    ref: ISMS
    text: {en: "Management system"}
    guidance: {en: "Clauses 4 to 10: how information security is directed, planned, checked and improved. Every requirement applies. Involve top management and the person responsible for information security."}
    children:
      - id: clause-4
        kind: section
        ref: Cl.4
        text: {en: "Context and scope"}
        guidance: {en: "Clause 4: what the management system has to deal with, and where it applies."}
        children:
          - id: clause-4.1
            kind: clause
            ref: Cl.4.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Business context and climate change"}
            text: {en: "Have you worked out which circumstances inside and outside the organisation affect its information security, and whether climate change is one of them?"}
            guidance: {en: "Examples of this context are new laws, growth and dependence on one provider. Since the amendment of 2024, you must decide whether climate change matters, for example through floods or heat. The answer may be no. Ask how this understanding was reached."}
            anchors: &clause-status
              not-implemented: {en: "We don't do this. It may have been discussed, but no one has been asked to do it by a certain date."}
              planned: {en: "An owner and a deadline have been agreed, but nothing is in place yet."}
              partly: {en: "We do part of this, or do it for only part of the scope. Also choose this if it works but you can't prove it."}
              implemented: {en: "We do all of this for the whole scope, and can prove it to an auditor."}
            recommendation:
              not-implemented: &start-clause-4-1 {en: "Hold a management workshop on what affects security, and decide whether climate change matters. Evidence: the dated list of issues and the decision on climate change."}
              planned: *start-clause-4-1
              partly: {en: "Update the list of issues, add the decision on climate change, and check that the risk assessment reflects both. Evidence: the revised list and the related risks."}
          - id: clause-4.2
            kind: clause
            ref: Cl.4.2
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Interested parties and their demands"}
            text: {en: "Do you know who has a stake in your information security, what they require, and which of their demands you will meet?"}
            guidance: {en: "Interested parties include customers, regulators, owners and employees. Their needs and expectations may also concern climate change. Take one customer contract and one law, and check your understanding of both against the list."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-4-2 {en: "List the parties with a stake in your security and what each requires, and mark what you will meet. Evidence: the list, with the contracts and laws behind it."}
              planned: *start-clause-4-2
              partly: {en: "Compare the list of interested parties with current contracts and laws, including any demands on climate change. Evidence: the updated list and its review date."}
          - id: clause-4.3
            kind: clause
            ref: Cl.4.3
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Scope of the management system"}
            text: {en: "Is it written down which sites, services and departments the management system covers, and where it ends?"}
            guidance: {en: "The scope appears on the certificate. Ask how it was determined. It has to follow from the context and the interested parties, and show where the work depends on other organisations or on departments outside the scope."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-4-3 {en: "Write one page on the sites, services and departments that the management system covers. Evidence: the approved scope statement."}
              planned: *start-clause-4-3
              partly: {en: "Add the links to suppliers and to excluded departments to the scope, and explain each boundary. Evidence: the revised scope and a diagram of its interfaces."}
          - id: clause-4.4
            kind: clause
            ref: Cl.4.4
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "A working management system"}
            text: {en: "Is information security run as a set of connected processes that are kept going and improved?"}
            guidance: {en: "This is the information security management system (ISMS). Follow one risk from its assessment to a control, an audit and a management decision. Documents that no one works with are not enough."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-4-4 {en: "Draw up the recurring security processes, each with an owner, a schedule and its links to the others. Evidence: the process overview and the annual calendar."}
              planned: *start-clause-4-4
              partly: {en: "Take the management system through one full cycle, from risk assessment to management review. Evidence: dated records from each process."}
      - id: clause-5
        kind: section
        ref: Cl.5
        text: {en: "Leadership"}
        guidance: {en: "Clause 5: what top management has to do itself."}
        children:
          - id: clause-5.1
            kind: clause
            ref: Cl.5.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Commitment of top management"}
            text: {en: "Does top management visibly lead on information security, fund it and make it part of everyday business?"}
            guidance: {en: "Auditors interview top management about its leadership. Ask an executive how security supports the strategy, what they last decided about it, and how they back the managers who do the work."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-5-1 {en: "Have top management sponsor the management system, approve its budget and tell staff why it matters. Evidence: the decision in the minutes and the message to staff."}
              planned: *start-clause-5-1
              partly: {en: "Make security a standing item in executive meetings and part of business decisions. Evidence: minutes that show decisions and their follow-up."}
          - id: clause-5.2
            kind: clause
            ref: Cl.5.2
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Top-level security policy"}
            text: {en: "Has top management issued an information security policy that sets the direction, and do employees know it?"}
            guidance: {en: "The policy has to suit the business, give a basis for objectives, and promise to meet requirements and keep improving. Outside parties get it where appropriate. Rules on single topics belong to control A.5.1."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-5-2 {en: "Have top management issue a policy that states its aims and promises compliance and improvement. Evidence: the approved policy and its announcement."}
              planned: *start-clause-5-2
              partly: {en: "Check that the overall policy covers objectives, compliance and improvement, and that staff can find it. Evidence: the current version and interviews with staff."}
          - id: clause-5.3
            kind: clause
            ref: Cl.5.3
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Authority for the management system"}
            text: {en: "Has top management said who runs the management system, and who reports to it on the results?"}
            guidance: {en: "Ask who keeps the system in line with the standard, what they may decide, and when they last reported. Check that others in the organisation know these roles and responsibilities. Daily security tasks belong to control A.5.2."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-5-3 {en: "Have top management appoint a person to run the management system and report on its results. Evidence: the appointment and its announcement."}
              planned: *start-clause-5-3
              partly: {en: "Record what each role in the management system may decide, and agree a reporting schedule. Evidence: role descriptions and the latest report to top management."}
      - id: clause-6
        kind: section
        ref: Cl.6
        text: {en: "Planning"}
        guidance: {en: "Clause 6: how risks are assessed and treated, and which objectives are set."}
        children:
          - id: clause-6.1.1
            kind: clause
            ref: Cl.6.1.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Risks and opportunities for the system"}
            text: {en: "Have you planned actions for what could make the management system itself fail or work better?"}
            guidance: {en: "This is about the system in general, such as losing its only expert or joining it with quality management. Ask which risks and opportunities came from the context, how they are addressed, and how you will know that it worked."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-6-1-1 {en: "List what could hinder or help the management system, and plan an action for each main point. Evidence: the list with owners and dates."}
              planned: *start-clause-6-1-1
              partly: {en: "Build the actions on the system's risks and opportunities into normal work, and check their effect. Evidence: completed actions and their evaluation."}
          - id: clause-6.1.2
            kind: clause
            ref: Cl.6.1.2
            assessable: true
            essential: true
            scale: mandatory
            tags: [clause]
            title: {en: "Risk assessment method"}
            text: {en: "Is there a documented method for finding, rating and ranking information security risks, with rules on which ones are acceptable?"}
            guidance: {en: "It has to cover loss of confidentiality, integrity and availability, rate likelihood and impact, give each risk an owner, and say when an assessment is due. Two people who use it should reach similar results."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-6-1-2 {en: "Write down how risks are found and rated, who owns them, and which level is acceptable. Evidence: the approved method with its criteria."}
              planned: *start-clause-6-1-2
              partly: {en: "Have two people rate the same risks, and tighten the criteria where their results differ. Evidence: the revised method and a register with an owner for each risk."}
          - id: clause-6.1.3
            kind: clause
            ref: Cl.6.1.3
            assessable: true
            essential: true
            scale: mandatory
            tags: [clause]
            title: {en: "Risk treatment plan and control selection"}
            text: {en: "Do your risks lead to chosen controls, a Statement of Applicability, and a treatment plan that the risk owners have approved?"}
            guidance: {en: "The procedure has to be documented. Chosen controls are compared with Annex A, so that none is overlooked. The statement gives each control's reason and status, and justifies exclusions. Risk owners also accept the risk that remains."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-6-1-3 {en: "Decide how to treat each risk, choose the controls, and compare them with Annex A. Evidence: the procedure, the treatment plan and the Statement of Applicability."}
              planned: *start-clause-6-1-3
              partly: {en: "Justify every included and excluded control, and have risk owners approve the plan and the remaining risk. Evidence: the completed statement and dated approvals."}
          - id: clause-6.2
            kind: clause
            ref: Cl.6.2
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Security objectives"}
            text: {en: "Are there written security objectives, each with a plan for achieving it and a way to tell whether it is reached?"}
            guidance: {en: "Objectives follow from the policy and the risks, and are measurable where possible. Planning covers the work, resources, owner and deadline. Ask who knows the objectives, and when progress was last checked."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-6-2 {en: "Agree three to five measurable security objectives, each with an owner, resources and a deadline. Evidence: the approved objectives and their plans."}
              planned: *start-clause-6-2
              partly: {en: "Track each security objective, tell the teams concerned, and update those that are out of date. Evidence: progress reports and revised objectives."}
          - id: clause-6.3
            kind: clause
            ref: Cl.6.3
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Planned changes to the system"}
            text: {en: "Are changes to the management system planned before they are made?"}
            guidance: {en: "Examples are a wider scope, a new risk method or a reorganisation. Take the last one, and ask to see its planning. Changes to IT systems belong to control A.8.32."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-6-3 {en: "Agree how changes to the management system are proposed, weighed and approved. Evidence: the agreed steps and the plan for one change."}
              planned: *start-clause-6-3
              partly: {en: "Review recent changes to scope, roles and methods, and plan the follow-up that was missed. Evidence: a change log with effects, owners and approvals."}
      - id: clause-7
        kind: section
        ref: Cl.7
        text: {en: "Support"}
        guidance: {en: "Clause 7: the people, knowledge and documents that the management system needs."}
        children:
          - id: clause-7.1
            kind: clause
            ref: Cl.7.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Resources for the system"}
            text: {en: "Does the management system get the people, time, money and tools that it needs?"}
            guidance: {en: "Ask how the need was estimated, and compare it with the budget. Audits or reviews that are postponed again and again point to missing resources."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-7-1 {en: "Estimate the time, money and tools that the management system needs, and have them approved. Evidence: the estimate and the budget decision."}
              planned: *start-clause-7-1
              partly: {en: "Compare overdue security work with the time and money available, and ask management to close the gap. Evidence: the comparison and the decision."}
          - id: clause-7.2
            kind: clause
            ref: Cl.7.2
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Proven competence"}
            text: {en: "Can you show that the people whose work affects security have the skills for it?"}
            guidance: {en: "This includes contractors. Take two roles, and compare the competence that they need with records of training or experience. Ask how a gap was closed, and how you checked the result."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-7-2 {en: "Define the skills that each security role needs, and compare them with those of its holder. Evidence: a skills matrix with certificates or records of experience."}
              planned: *start-clause-7-2
              partly: {en: "Close skill gaps by training, mentoring or hiring, and check that each step worked. Evidence: training records and the evaluation."}
          - id: clause-7.3
            kind: clause
            ref: Cl.7.3
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Awareness of policy and duties"}
            text: {en: "Do employees and contractors know the security policy, their own part in it, and what happens if they ignore it?"}
            guidance: {en: "Test awareness by asking three people outside IT. They needn't quote the policy, but should say what it means for their work. The training programme belongs to control A.6.3."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-7-3 {en: "Brief employees and contractors on the policy, their part in it and the consequences of ignoring it. Evidence: the briefing and its attendance list."}
              planned: *start-clause-7-3
              partly: {en: "Ask a sample of staff what the policy means for their work, and brief again where answers are weak. Evidence: interview notes and repeat briefings."}
          - id: clause-7.4
            kind: clause
            ref: Cl.7.4
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Communication about security"}
            text: {en: "Have you decided what is said about security inside and outside the organisation, to whom, when and how?"}
            guidance: {en: "Examples of such communication are policy updates for staff, reports to management and replies to customers. Pick two, and ask to see the last message of each kind."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-7-4 {en: "List the security messages that staff, customers and authorities need, with timing and channel. Evidence: the communication plan."}
              planned: *start-clause-7-4
              partly: {en: "Compare the communication plan with what was sent, and add the audiences that it misses. Evidence: the updated plan and sample messages."}
          - id: clause-7.5
            kind: clause
            ref: Cl.7.5
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Control of documents and records"}
            text: {en: "Do the required documents and records exist, and are they approved, current, protected and easy to find?"}
            guidance: {en: "The standard calls them documented information. Pick three, including one from outside. Check the title, version and approval, who can read and update them, and how long they are kept."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-7-5 {en: "List the required documents and records, and store them in one place with owners, versions and approvals. Evidence: the document register."}
              planned: *start-clause-7-5
              partly: {en: "Withdraw outdated copies, obtain missing approvals, and set access rights and retention periods. Evidence: version histories and the retention schedule."}
      - id: clause-8
        kind: section
        ref: Cl.8
        text: {en: "Operation"}
        guidance: {en: "Clause 8: carrying out what was planned."}
        children:
          - id: clause-8.1
            kind: clause
            ref: Cl.8.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Security processes in daily operation"}
            text: {en: "Are the security processes carried out as planned, including those that suppliers perform, and can you show it?"}
            guidance: {en: "Operational planning and control means that each process has criteria and leaves records. Take one internal and one outsourced process. Ask how planned changes are handled, and what was done after an unintended one."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-8-1 {en: "Set criteria for each security process, including outsourced ones, and say which records it must leave. Evidence: process descriptions and their first records."}
              planned: *start-clause-8-1
              partly: {en: "Sample internal and outsourced security processes against their criteria, and correct deviations. Evidence: the samples, supplier reports and corrections."}
          - id: clause-8.2
            kind: clause
            ref: Cl.8.2
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Current risk assessment"}
            text: {en: "Are risks assessed on schedule and around every major change, and are the results kept?"}
            guidance: {en: "Clause 6.1.2 asks for the method; this asks whether it is used. Look at the date of the last assessment. Take a recent change, such as a new site or provider, and look for its risks."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-8-2 {en: "Assess the risks of the whole scope with the agreed method, and set the date of the next round. Evidence: the dated risk register."}
              planned: *start-clause-8-2
              partly: {en: "Reassess overdue risks, and make every major change trigger an assessment. Evidence: the register's history and the assessment of a recent change."}
          - id: clause-8.3
            kind: clause
            ref: Cl.8.3
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Progress of risk treatment"}
            text: {en: "Is the risk treatment plan being carried out, and are the results recorded?"}
            guidance: {en: "Clause 6.1.3 asks for the plan; this asks whether it is followed. Take three measures that were due. Ask for proof that they are in place, and what was decided about late ones."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-8-3 {en: "Start the measures for the highest risks in the treatment plan, and track them monthly. Evidence: the plan with its status and proof of finished measures."}
              planned: *start-clause-8-3
              partly: {en: "Finish overdue treatment measures, or have the risk owner approve a new date. Evidence: completion records and the updated risk ratings."}
      - id: clause-9
        kind: section
        ref: Cl.9
        text: {en: "Performance evaluation"}
        guidance: {en: "Clause 9: checking whether the management system works."}
        children:
          - id: clause-9.1
            kind: clause
            ref: Cl.9.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Measurement of security performance"}
            text: {en: "Do you measure how well security and the management system work, and evaluate the results?"}
            guidance: {en: "For each figure, ask what is monitored, by which method, when and by whom, and who does the analysis. Results have to be kept, and be comparable from one period to the next."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-9-1 {en: "Choose a few security figures, and define who measures and evaluates each, how and when. Evidence: the measurement plan and its first results."}
              planned: *start-clause-9-1
              partly: {en: "Evaluate the security figures on schedule, and record what they say about effectiveness. Evidence: results for several periods with conclusions."}
          - id: clause-9.2
            kind: clause
            ref: Cl.9.2
            assessable: true
            essential: true
            scale: mandatory
            tags: [clause]
            title: {en: "Internal audit"}
            text: {en: "Do impartial auditors check the management system according to an audit programme, and report to management?"}
            guidance: {en: "The programme sets frequency, methods and responsibilities, and reflects earlier results. Each internal audit needs a scope and criteria. Auditors shouldn't check their own work. Certification bodies expect a completed audit."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-9-2 {en: "Plan an audit programme for the clauses and applicable controls, and have an impartial person do the first audit. Evidence: the programme and the audit report."}
              planned: *start-clause-9-2
              partly: {en: "Audit the parts of the scope that are still missing, and report the results to the managers concerned. Evidence: audit plans, reports and the updated programme."}
          - id: clause-9.3
            kind: clause
            ref: Cl.9.3
            assessable: true
            essential: true
            scale: mandatory
            tags: [clause]
            title: {en: "Management review"}
            text: {en: "Does top management review the management system on schedule, and record its decisions?"}
            guidance: {en: "The inputs are earlier actions, changes in context and in what interested parties need, their feedback, trends in nonconformities, figures, audits and objectives, risks and their treatment, and ideas for improvement. Certification bodies expect a completed review."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-9-3 {en: "Hold a management review of audits, figures, objectives, risks, feedback and changes. Evidence: the agenda and minutes with top management's decisions."}
              planned: *start-clause-9-3
              partly: {en: "Add the missing inputs to the management review, and follow up its earlier decisions. Evidence: minutes that cover every input, and the action list."}
      - id: clause-10
        kind: section
        ref: Cl.10
        text: {en: "Improvement"}
        guidance: {en: "Clause 10: correcting faults and getting better."}
        children:
          - id: clause-10.1
            kind: clause
            ref: Cl.10.1
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Continual improvement"}
            text: {en: "Can you show that the management system keeps getting better?"}
            guidance: {en: "Ask for two improvements from the last 12 months, where the ideas came from, and what they changed. Sources include audits, figures, incidents and suggestions from staff."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-10-1 {en: "Start a list of improvements to the management system, and pick the first ones to carry out. Evidence: the list with owners and dates."}
              planned: *start-clause-10-1
              partly: {en: "Go through the improvement list regularly, and record what each finished item achieved. Evidence: completed improvements and their effect."}
          - id: clause-10.2
            kind: clause
            ref: Cl.10.2
            assessable: true
            scale: mandatory
            tags: [clause]
            title: {en: "Nonconformities and corrective action"}
            text: {en: "When a requirement isn't met, do you correct the fault, remove its cause and check that this worked?"}
            guidance: {en: "Such a fault is a nonconformity. Take two from audits or incidents. Look for records of the immediate fix, the cause, a search for similar cases, the corrective action and its result."}
            anchors: *clause-status
            recommendation:
              not-implemented: &start-clause-10-2 {en: "Record each nonconformity with its immediate fix, cause, corrective action and owner. Evidence: the log and one completed case."}
              planned: *start-clause-10-2
              partly: {en: "Find the cause of each open nonconformity, look for similar cases, and verify the fix before closing it. Evidence: cause analyses and effectiveness checks."}
  - id: organizational
    kind: theme
    ref: "5"
    text: {en: "Organizational"}
    guidance: {en: "Controls A.5.1 to A.5.37: rules, responsibilities, access, suppliers, incidents and legal requirements. Involve the person responsible for information security, purchasing, the legal department and the people who handle incidents."}
    children:
      - id: A.5.1
        kind: control
        ref: A.5.1
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Written security policies"}
        text: {en: "Does the organisation have written security rules that employees know?"}
        guidance: {en: "Security here means protecting information and IT. Examples are rules on passwords, private devices and visitors. Ask for three of them. Check who approved them, when they were last reviewed, and whether employees can find them."}
        anchors: &status
          not-implemented: {en: "We don't do this. It may have been discussed, but no one has been asked to do it by a certain date."}
          planned: {en: "An owner and a deadline have been agreed, but nothing is in place yet."}
          partly: {en: "We do part of this, or do it only in some departments, sites or systems. Also choose this if it works but you can't prove it."}
          implemented: {en: "We do this wherever it is needed, and can prove it, for example with a record or a document."}
        recommendation:
          not-implemented: &start-5-1 {en: "Write a two-page security policy, have top management sign it, and send it to all staff. Evidence: the signed, dated policy and the message that announced it."}
          planned: *start-5-1
          partly: {en: "List the topics that still lack a policy, and give each existing one an owner and a review date. Evidence: approvals, review history and staff acknowledgements."}
      - id: A.5.2
        kind: control
        ref: A.5.2
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Named owners for security tasks"}
        text: {en: "Does every security task have a responsible person who knows about it?"}
        guidance: {en: "Examples are approving access to a system, installing updates and reporting a data leak. Ask who does each of them."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-2 {en: "Appoint a head of information security, and put a name beside each recurring security task. Evidence: the letter of appointment and the table of responsibilities."}
          planned: *start-5-2
          partly: {en: "Ask each person in the table of security roles to confirm their tasks, and fill the vacant ones. Evidence: job descriptions that match what the holders say in interview."}
      - id: A.5.3
        kind: control
        ref: A.5.3
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Separation of duties"}
        text: {en: "Are critical steps divided between two people, so that no one can commit and hide a fraud alone?"}
        guidance: {en: "For example, the person who enters a new supplier shouldn't also pay its invoices. Look at payments, access rights and changes to IT systems. In small teams, a second person can check instead."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-3 {en: "List the duties that one person must never combine, starting with creating a supplier and paying it. Evidence: the list of conflicts and a payment with two approvers."}
          planned: *start-5-3
          partly: {en: "Search system roles for people who hold conflicting duties. Split them, or add a second person's check. Evidence: the conflict report and the signed checks."}
      - id: A.5.4
        kind: control
        ref: A.5.4
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Managers' backing for security rules"}
        text: {en: "Do managers make sure that their staff follow the security rules?"}
        guidance: {en: "Examples are locking the screen and not sharing passwords. Ask two department heads how they explain the rules to new staff, and what they do when a rule is ignored."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-4 {en: "Have top management instruct every line manager to insist on the security rules in their team. Evidence: that instruction, and managers' notes of how they acted on it."}
          planned: *start-5-4
          partly: {en: "Add enforcing the security rules to the objectives of every line manager. Evidence: appraisal forms and a case in which a manager corrected a lapse."}
      - id: A.5.5
        kind: control
        ref: A.5.5
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Reporting lines to authorities"}
        text: {en: "Is it clear who informs which authority after a cyber attack or a data leak?"}
        guidance: {en: "Many countries require a report within days or hours. Look for a list with phone numbers and deadlines, for example of the data protection authority and the police."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-5 {en: "List the regulators and police units to contact after an attack, with the deadline and who calls. Evidence: the dated contact list and any reports made."}
          planned: *start-5-5
          partly: {en: "Verify each authority's number and reporting portal, and register in advance where that is required. Evidence: registration confirmations and the date of the last check."}
      - id: A.5.6
        kind: control
        ref: A.5.6
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Exchange with security peers"}
        text: {en: "Do the people responsible for security exchange experience with colleagues in other organisations?"}
        guidance: {en: "This can happen in a trade association or at regular meetings. Ask what useful thing they learned there in the last year."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-6 {en: "Join one security forum for your sector, and name the person who attends. Evidence: the membership confirmation and notes from a meeting."}
          planned: *start-5-6
          partly: {en: "Have those who attend security forums report back on what peers do differently. Evidence: attendance records and an idea that was adopted."}
      - id: A.5.7
        kind: control
        ref: A.5.7
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Tracking of current threats"}
        text: {en: "Does the organisation follow which attacks are common at the moment, and protect itself accordingly?"}
        guidance: {en: "An example is a wave of fake invoices in your sector. Ask where such warnings come from, and for something that was changed because of one."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-7 {en: "Subscribe to your national cyber agency's alerts, and have one person judge each week which ones concern you. Evidence: the list of sources and the weekly notes."}
          planned: *start-5-7
          partly: {en: "Feed relevant threat reports into the risk register and your detection rules. Evidence: one warning traced from its receipt to a changed defence."}
      - id: A.5.8
        kind: control
        ref: A.5.8
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security in projects"}
        text: {en: "Does each project consider how to protect information, from planning to completion?"}
        guidance: {en: "This includes projects outside IT, such as an office move. Take the last two projects, and ask which risks were found and what was done about them."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-8 {en: "Add security questions to the project proposal form, and release no budget until they are answered. Evidence: the form and the risk assessment of a current project."}
          planned: *start-5-8
          partly: {en: "Extend the security check to projects outside IT, and repeat it before handover. Evidence: sign-offs at the start and end of two finished projects."}
      - id: A.5.9
        kind: control
        ref: A.5.9
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Asset inventory"}
        text: {en: "Is there a list of the organisation's information, systems and devices that names who is responsible for each?"}
        guidance: {en: "Pick three systems and two sets of data, such as the customer file, and look for them in the list."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-9 {en: "Merge purchasing and IT records into one list of systems, devices and data, and give each entry an owner. Evidence: the inventory with owners and dates."}
          planned: *start-5-9
          partly: {en: "Compare the inventory with a network scan and with cloud invoices, and add what is missing. Evidence: the reconciliation and owners' confirmations."}
      - id: A.5.10
        kind: control
        ref: A.5.10
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Rules for acceptable use"}
        text: {en: "Do written rules tell employees what they may do with the organisation's data and devices?"}
        guidance: {en: "Ask two employees what they may install on their laptop, and where they may store files. Compare the answers with the rules."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-10 {en: "Set out on one page what staff may do with company devices and data, including private use and AI tools. Evidence: the acceptable use rules and signed acknowledgements."}
          planned: *start-5-10
          partly: {en: "Get the acceptable use rules accepted by those who were missed, such as contractors and long-serving staff. Evidence: acknowledgements matched to the staff list."}
      - id: A.5.11
        kind: control
        ref: A.5.11
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Return of equipment"}
        text: {en: "Do people who leave or change jobs hand back laptops, keys, documents and other property?"}
        guidance: {en: "Take the last three people who left, including temporary and external staff. Compare what they had with what they returned."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-11 {en: "Record who holds which laptop, key and badge, and collect them on the last working day. Evidence: issue records and signed return receipts for recent leavers."}
          planned: *start-5-11
          partly: {en: "Chase the items that last year's leavers still hold, including those of temporary staff. Evidence: the leaver list matched to returns or write-offs."}
      - id: A.5.12
        kind: control
        ref: A.5.12
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Information classification"}
        text: {en: "Have you defined which information is confidential and which isn't?"}
        guidance: {en: "Many organisations use classes such as public, internal and confidential. Give the same document to two departments, and see whether they choose the same class."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-12 {en: "Define three or four confidentiality classes, each with examples from your own business. Evidence: the approved scheme and the class of your main data sets."}
          planned: *start-5-12
          partly: {en: "Have data owners classify the remaining data sets, and settle cases where departments disagree. Evidence: a class and review date for each inventory entry."}
      - id: A.5.13
        kind: control
        ref: A.5.13
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Classification labels"}
        text: {en: "Can people see on a document or e-mail how confidential it is?"}
        guidance: {en: "Open five confidential documents and e-mails, and look for a label such as “Confidential”."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-13 {en: "Build the confidentiality label into document templates and the e-mail program. Evidence: the labelling instruction and a sample of marked documents."}
          planned: *start-5-13
          partly: {en: "Extend labels to system exports, printouts and older files that are still in use. Evidence: a spot check of marked reports and paper files."}
      - id: A.5.14
        kind: control
        ref: A.5.14
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Secure information exchange"}
        text: {en: "Are there rules for sending confidential information safely?"}
        guidance: {en: "Ask how a contract or a personnel file is sent to another site or to a partner: by e-mail, by link, on paper? Ask what has been agreed with a regular partner."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-14 {en: "Provide one encrypted way to send confidential files, and tell staff when to use it. Evidence: the transfer rules and the settings of that service."}
          planned: *start-5-14
          partly: {en: "Map regular data exchanges with partners, including post and interfaces, and agree protection for each. Evidence: transfer agreements and courier receipts."}
      - id: A.5.15
        kind: control
        ref: A.5.15
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Access policy"}
        text: {en: "Have you defined who may use which information, systems and rooms?"}
        guidance: {en: "Ask for the rules. Then take one system and one room, and check whether only the permitted people can get in."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-15 {en: "Have the business decide which roles may use which information and rooms, with everything else denied. Evidence: the approved access policy and role matrix."}
          planned: *start-5-15
          partly: {en: "Extend the access policy to the systems and sites that still follow local habits. Evidence: a role matrix for each, approved by its owner."}
      - id: A.5.16
        kind: control
        ref: A.5.16
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "User account lifecycle"}
        text: {en: "Does every user account belong to a person or device that still needs it?"}
        guidance: {en: "Look for accounts of people who have left, accounts that several people share, and accounts that no one can explain."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-16 {en: "Create and close user accounts only on notice from HR, with one account per person. Evidence: the account list matched to the current staff list."}
          planned: *start-5-16
          partly: {en: "Give every shared, guest and service account an owner and a review date, or close it. Evidence: the register of non-personal accounts and closure tickets."}
      - id: A.5.17
        kind: control
        ref: A.5.17
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Issue and reset of passwords"}
        text: {en: "Do new passwords reach only the right person?"}
        guidance: {en: "Follow how a new employee gets the first password, and how a forgotten one is replaced. Ask whether users are told how to choose and protect a password. The same applies to PINs and access cards."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-17 {en: "Verify identity before every password reset, and make first passwords expire on first use. Evidence: the help desk's reset procedure and sample tickets."}
          planned: *start-5-17
          partly: {en: "Move passwords out of spreadsheets and chats into a password manager, and replace factory defaults. Evidence: its usage report and the record of changed defaults."}
      - id: A.5.18
        kind: control
        ref: A.5.18
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Granting and review of access"}
        text: {en: "Do people have only the access rights that they need for their current job?"}
        guidance: {en: "Take one person who joined, one who changed jobs and one who left, and look at what they can open today. Ask when a manager last checked the list of rights."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-18 {en: "Grant access only on a request that the system's owner has approved, and withdraw it when the job ends. Evidence: tickets for a joiner, a mover and a leaver."}
          planned: *start-5-18
          partly: {en: "Have managers confirm their teams' rights twice a year, starting with people who changed jobs. Evidence: signed review lists and the rights removed."}
      - id: A.5.19
        kind: control
        ref: A.5.19
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Supplier risk assessment"}
        text: {en: "Does the organisation know which suppliers could endanger its information, and act on it?"}
        guidance: {en: "An example is an IT provider that can read customer data. Ask for the list of such suppliers, and for what was checked at the most important one."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-19 {en: "Go through accounts payable, mark the suppliers that touch your data or systems, and rate their risk. Evidence: the supplier register with ratings."}
          planned: *start-5-19
          partly: {en: "Make a security assessment a condition of every new order, and catch up on high-risk suppliers. Evidence: completed assessments and the decisions taken."}
      - id: A.5.20
        kind: control
        ref: A.5.20
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security in supplier contracts"}
        text: {en: "Do contracts say how suppliers must protect the organisation's information?"}
        guidance: {en: "Look in two contracts for what they say about confidentiality, reporting of incidents, and the return of data at the end."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-20 {en: "Draft standard supplier clauses on confidentiality, incident notice, audit rights and return of data. Evidence: the clauses in a signed contract."}
          planned: *start-5-20
          partly: {en: "Add your security clauses to older supplier contracts, in order of risk and renewal date. Evidence: the contract overview and signed amendments."}
      - id: A.5.21
        kind: control
        ref: A.5.21
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Visibility of IT supply chains"}
        text: {en: "Does the organisation know who stands behind its suppliers of hardware, software and IT services?"}
        guidance: {en: "Software often contains ready-made components from other companies, and providers often use subcontractors. Take one important product. Ask what it depends on, and how you know that its updates are genuine."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-21 {en: "Ask your main IT vendors which subcontractors and third-party components their products rely on. Evidence: their subcontractor lists and software bills of materials."}
          planned: *start-5-21
          partly: {en: "Require IT vendors to pass your security terms down their supply chain and to prove deliveries genuine. Evidence: flow-down clauses and signature checks."}
      - id: A.5.22
        kind: control
        ref: A.5.22
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Regular supplier reviews"}
        text: {en: "Does someone regularly check whether suppliers still protect information as agreed?"}
        guidance: {en: "Ask when an important supplier was last checked. Ask whether anyone looks at the risks when a supplier changes its service, for example by moving data to another country."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-22 {en: "Schedule a yearly review with each critical supplier, covering incidents, service levels and planned changes. Evidence: minutes and the audit reports you examined."}
          planned: *start-5-22
          partly: {en: "Follow supplier findings through to closure, and reassess when a service changes owner or location. Evidence: the action log and an assessed change notice."}
      - id: A.5.23
        kind: control
        ref: A.5.23
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Cloud service security"}
        text: {en: "Are there rules for choosing, using and leaving cloud services?"}
        guidance: {en: "Cloud services store your data with a provider, such as online e-mail or file storage. Ask which ones are in use, who looks after security in them, and how you would get the data back."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-23 {en: "List the cloud services in use, and note for each which security tasks are yours and which the provider's. Evidence: the cloud register and approval rules."}
          planned: *start-5-23
          partly: {en: "Write an exit plan for each critical cloud service, and try exporting your data. Evidence: the exit plans and the result of the trial export."}
      - id: A.5.24
        kind: control
        ref: A.5.24
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Incident response plan"}
        text: {en: "Does the organisation have a plan for dealing with a cyber attack or a data leak?"}
        guidance: {en: "Ask for the plan, for who has which task in it, and for the last exercise."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-24 {en: "Write a short incident plan that says who leads, who may shut systems down and how to reach them at night. Evidence: the approved plan and call list."}
          planned: *start-5-24
          partly: {en: "Add playbooks for ransomware and data leaks to the incident plan, and rehearse one. Evidence: the playbooks and the exercise report."}
      - id: A.5.25
        kind: control
        ref: A.5.25
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Triage of security events"}
        text: {en: "When something suspicious happens, is it clear who decides whether it is a security incident?"}
        guidance: {en: "An example is an unknown sign-in at night: a colleague abroad, or a hacker? Ask which criteria are used. Take two recent cases, and ask who decided what."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-25 {en: "Agree criteria that separate a harmless event from an incident, and name who makes the call. Evidence: the severity table and events graded with it."}
          planned: *start-5-25
          partly: {en: "Record the triage decision for every event, including false alarms, and compare how people grade them. Evidence: the event log with grade, reason and time."}
      - id: A.5.26
        kind: control
        ref: A.5.26
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Incident handling in practice"}
        text: {en: "In a cyber attack or data leak, do people follow the written incident plan?"}
        guidance: {en: "Take the last incident. Compare what was done with what the plan says."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-26 {en: "Open a record for every incident, and work through containment, removal and recovery as the plan sets out. Evidence: the timeline of a recent incident."}
          planned: *start-5-26
          partly: {en: "Have the incident lead tick off each step of the plan as a case unfolds, and close no case with a step open. Evidence: case files with escalation times and formal closure."}
      - id: A.5.27
        kind: control
        ref: A.5.27
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Lessons from incidents"}
        text: {en: "After a serious security incident, does the organisation change something so that it doesn't happen again?"}
        guidance: {en: "Ask what caused the last incident, such as a data leak or a virus, and what has been changed since."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-27 {en: "Hold a review within two weeks of each serious incident to find its cause and agree remedies. Evidence: the review notes with owners and deadlines."}
          planned: *start-5-27
          partly: {en: "Look for repeated causes in a year of incidents, and check that the agreed remedies were carried out. Evidence: the trend analysis and the changed controls."}
      - id: A.5.28
        kind: control
        ref: A.5.28
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Evidence preservation"}
        text: {en: "After an attack, can evidence be secured so that it is accepted in court?"}
        guidance: {en: "Evidence is easily destroyed, for example by restarting the computer. Ask who may secure a device, how this is recorded, and which specialists would be called."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-28 {en: "Tell IT staff to isolate an attacked device without wiping or restarting it, and choose a forensic firm. Evidence: the preservation procedure and a custody form."}
          planned: *start-5-28
          partly: {en: "Practise taking a forensic copy of a laptop and a cloud mailbox, recording every handover. Evidence: checksums and a completed chain of custody."}
      - id: A.5.29
        kind: control
        ref: A.5.29
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security during emergencies"}
        text: {en: "Does information stay protected even while an emergency disrupts normal work?"}
        guidance: {en: "In an emergency, people may share passwords or work with open paper lists. Ask what the emergency plans say about this."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-29 {en: "Decide which safeguards must hold during an emergency, and what replaces those that fail. Evidence: the security section of the continuity plans."}
          planned: *start-5-29
          partly: {en: "In the next continuity exercise, check that workarounds such as paper lists and emergency accounts stay protected. Evidence: the observer's findings."}
      - id: A.5.30
        kind: control
        ref: A.5.30
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "IT disaster recovery"}
        text: {en: "Has a test shown that IT systems can be restored as quickly as departments need them?"}
        guidance: {en: "Ask for how long two important systems may be down. Compare this with how long the last test took."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-30 {en: "Ask each department how long it can work without its systems, and plan to recover the most urgent first. Evidence: the impact analysis and agreed recovery objectives."}
          planned: *start-5-30
          partly: {en: "Time a full recovery of a critical service, and close any gap to its recovery objective. Evidence: the test report with target and actual times."}
      - id: A.5.31
        kind: control
        ref: A.5.31
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Register of legal obligations"}
        text: {en: "Does the organisation know which laws and contracts require it to protect information?"}
        guidance: {en: "Examples are data protection law and contracts with large customers. Ask for the list, who is responsible for each requirement, and whether it is met."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-31 {en: "Have legal counsel list the laws and customer contracts that impose security duties on you. Evidence: the register of obligations, with an owner for each."}
          planned: *start-5-31
          partly: {en: "Link each legal or contractual duty to the measure that meets it, and check yearly for changes in the law. Evidence: the mapped register and its last update."}
      - id: A.5.32
        kind: control
        ref: A.5.32
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Copyright and licence compliance"}
        text: {en: "Does the organisation use only software and content that it has a licence for?"}
        guidance: {en: "Take two kinds of paid software. Compare the number of licences with the number of computers that have it. Also ask how the organisation protects its own designs and inventions."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-32 {en: "Count installed software against the licences you own, and buy or remove the difference. Evidence: the licence balance and proofs of purchase."}
          planned: *start-5-32
          partly: {en: "Extend licence checks to open-source components, images and fonts. Evidence: the usage terms on file and the violations resolved."}
      - id: A.5.33
        kind: control
        ref: A.5.33
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Safekeeping of records"}
        text: {en: "Can important records be found unchanged for as long as they must be kept?"}
        guidance: {en: "Examples are contracts and tax records. Pick one of each, and have it brought to you. Ask how long it must be kept, and who can read or change it."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-33 {en: "Draw up a schedule of which records must be kept, where and for how long. Evidence: the retention schedule and the archive's write protection."}
          planned: *start-5-33
          partly: {en: "Retrieve some of your oldest records to see that they are readable and unaltered, and migrate ageing formats. Evidence: the retrieval test and archive access log."}
      - id: A.5.34
        kind: control
        ref: A.5.34
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Personal data protection"}
        text: {en: "Does the organisation handle personal data as data protection law requires?"}
        guidance: {en: "Personal data is anything about a person, such as addresses or sick notes. Ask for the list of what is stored and why, for the person responsible, and how the last request from a person about their own data was answered."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-34 {en: "Record which personal data you process, why and on what legal basis, and name a privacy lead. Evidence: the record of processing and your privacy notices."}
          planned: *start-5-34
          partly: {en: "Add missing processor agreements and privacy impact assessments, and time a request for personal data. Evidence: those documents and the log of requests."}
      - id: A.5.35
        kind: control
        ref: A.5.35
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Independent security reviews"}
        text: {en: "Do people from outside the security team regularly examine how information is protected?"}
        guidance: {en: "These people can come from internal audit or from another company. Ask for their last report, and whether there was also a review after a major change."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-35 {en: "Commission a review of your security management from a person who has no part in running it. Evidence: the engagement letter and the report to management."}
          planned: *start-5-35
          partly: {en: "Plan independent reviews so that they cover every area and follow major changes. Evidence: the audit programme and the status of earlier findings."}
      - id: A.5.36
        kind: control
        ref: A.5.36
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Departmental compliance checks"}
        text: {en: "Do managers regularly check that their own department follows the security rules?"}
        guidance: {en: "Ask a manager what they last checked, such as locked screens or old access rights, and what was corrected."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-36 {en: "Give each department head five security rules to spot-check in their own area every quarter. Evidence: the completed checklists and the deviations found."}
          planned: *start-5-36
          partly: {en: "Collect the departments' compliance checks centrally, and recheck each deviation after its deadline. Evidence: the overview with causes and corrections."}
      - id: A.5.37
        kind: control
        ref: A.5.37
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Written IT operating instructions"}
        text: {en: "Could a deputy run the important IT systems with the help of written instructions?"}
        guidance: {en: "Ask for the instructions for restarting a system and for making a backup copy. Ask whether the deputy knows where to find them."}
        anchors: *status
        recommendation:
          not-implemented: &start-5-37 {en: "Write down how to start, stop and recover the systems that only one person can run today. Evidence: dated runbooks that the deputy can find."}
          planned: *start-5-37
          partly: {en: "Have a deputy do routine IT jobs from the runbooks alone, and correct them wherever they get stuck. Evidence: the trial notes and the revised versions."}
  - id: people
    kind: theme
    ref: "6"
    text: {en: "People"}
    guidance: {en: "Controls A.6.1 to A.6.8: security from hiring to leaving. Involve HR and department heads."}
    children:
      - id: A.6.1
        kind: control
        ref: A.6.1
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Background checks"}
        text: {en: "Is the background of applicants checked before they start, as far as the job requires and the law allows?"}
        guidance: {en: "Examples are references and certificates. Ask what is checked for which jobs, also for external staff."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-1 {en: "Agree with HR which identity, reference and qualification checks each job needs and the law allows. Evidence: the screening rules and files of recent hires."}
          planned: *start-6-1
          partly: {en: "Extend screening to agency staff and to people promoted into sensitive posts. Evidence: agencies' confirmations and checks dated before the start."}
      - id: A.6.2
        kind: control
        ref: A.6.2
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security in employment contracts"}
        text: {en: "Do employment contracts say how employees must protect information?"}
        guidance: {en: "Look at the current template and at one older contract. Both should mention confidentiality and the security rules."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-2 {en: "Add a clause to the employment contract that binds staff to the security rules. Evidence: the template and signed contracts of recent hires."}
          planned: *start-6-2
          partly: {en: "Find employees whose contracts predate the security clause, and agree an addendum with them. Evidence: HR's list of contract versions and the signed addenda."}
      - id: A.6.3
        kind: control
        ref: A.6.3
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security training for staff"}
        text: {en: "Do employees regularly learn how to protect information in their own job?"}
        guidance: {en: "Examples are recognising fraudulent e-mails and handling customer data. Ask how many took part this year, and ask two employees what they remember."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-3 {en: "Give all staff a short course on phishing and handling data, and make it part of induction. Evidence: the course material and attendance records."}
          planned: *start-6-3
          partly: {en: "Follow up on staff who missed training, add sessions for finance and IT, and test what they remember. Evidence: completion rates by role and test results."}
      - id: A.6.4
        kind: control
        ref: A.6.4
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Sanctions for security violations"}
        text: {en: "Have you defined what happens to employees who break the security rules on purpose?"}
        guidance: {en: "An example is copying customer data for a competitor. Ask HR for the steps, from a warning to dismissal, and whether employees know them."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-4 {en: "Agree with HR and staff representatives on graded sanctions for security violations, and announce them. Evidence: the disciplinary procedure and the notice to staff."}
          planned: *start-6-4
          partly: {en: "Brief managers on how to establish the facts of a violation and treat like cases alike. Evidence: the briefing and an anonymised disciplinary case."}
      - id: A.6.5
        kind: control
        ref: A.6.5
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Confidentiality after leaving"}
        text: {en: "Do people who leave know what they must still keep confidential?"}
        guidance: {en: "Look for this in the contract and in the last conversation before leaving. The same applies to people who change jobs within the organisation."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-5 {en: "Give every leaver a letter that says which confidentiality duties continue and for how long. Evidence: the letter, countersigned by recent leavers."}
          planned: *start-6-5
          partly: {en: "Also remind departing contractors and internal movers of the duties that outlast their role. Evidence: exit interview notes and closing letters."}
      - id: A.6.6
        kind: control
        ref: A.6.6
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Signed secrecy undertakings"}
        text: {en: "Has everyone who sees confidential information signed that they will keep it secret?"}
        guidance: {en: "Pick two employees and two external partners, and ask for the signed agreements."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-6 {en: "Have a lawyer prepare a non-disclosure agreement, and get it signed before secrets are shared. Evidence: the template and signed copies for a sample of partners."}
          planned: *start-6-6
          partly: {en: "Check that everyone who sees confidential information has signed a non-disclosure agreement that is still valid. Evidence: the register of agreements and the last review of their wording."}
      - id: A.6.7
        kind: control
        ref: A.6.7
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Remote work security"}
        text: {en: "Is information protected when people work at home or while travelling?"}
        guidance: {en: "Look for rules, such as not working on confidential papers on a train, and for technical protection, such as encrypted laptops."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-7 {en: "Issue rules for working at home and on the move, covering connections, onlookers and paper. Evidence: the remote work policy and remote access settings."}
          planned: *start-6-7
          partly: {en: "Find remote workers who bypass the approved connection or use family computers, and equip them properly. Evidence: connection reports and home working agreements."}
      - id: A.6.8
        kind: control
        ref: A.6.8
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Staff reporting of suspicious events"}
        text: {en: "Do employees know where to report a suspicious e-mail or a lost phone?"}
        guidance: {en: "Ask three employees what they would do, and how long it would take them."}
        anchors: *status
        recommendation:
          not-implemented: &start-6-8 {en: "Set up one address and phone number for reporting anything suspicious, and publicise them. Evidence: the announcement and the first reports received."}
          planned: *start-6-8
          partly: {en: "Add a report button to e-mail, answer every report, and remind teams that never send one. Evidence: reporting figures and staff who can name the channel."}
  - id: physical
    kind: theme
    ref: "7"
    text: {en: "Physical"}
    guidance: {en: "Controls A.7.1 to A.7.14: sites, rooms, equipment and storage media. Involve facilities, and assess sites separately where they differ."}
    children:
      - id: A.7.1
        kind: control
        ref: A.7.1
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Boundaries of secure areas"}
        text: {en: "Are rooms with confidential information or important IT separated from the rest of the building?"}
        guidance: {en: "Walk around a server room or an archive, and look for weak points, such as thin walls, windows and side doors."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-1 {en: "Mark on a floor plan which areas are public, internal and restricted, and what separates them. Evidence: the zone plan and matching walls and doors on site."}
          planned: *start-7-1
          partly: {en: "Walk each zone boundary, and secure weak points such as windows, fire exits and suspended ceilings. Evidence: the inspection notes and repair orders."}
      - id: A.7.2
        kind: control
        ref: A.7.2
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Building entry control"}
        text: {en: "Do locked doors, badges or reception staff keep unauthorised people out of protected areas?"}
        guidance: {en: "Try the doors, including the delivery entrance. Ask whether visitors are recorded."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-2 {en: "Lock the entrances to non-public areas, issue personal badges or keys, and sign visitors in. Evidence: the key register, door logs and visitor book."}
          planned: *start-7-2
          partly: {en: "Bring loading bays and side doors under entry control, and cancel badges that are unaccounted for. Evidence: the badge audit and a test for tailgating."}
      - id: A.7.3
        kind: control
        ref: A.7.3
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Privacy of offices and rooms"}
        text: {en: "Are offices and meeting rooms arranged so that outsiders can't see, hear or take anything confidential?"}
        guidance: {en: "Look for screens that can be seen from outside, walls that let voices through, and signs that point to sensitive rooms."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-3 {en: "Check what outsiders can see or overhear in HR, finance and board rooms, and fit blinds or locks. Evidence: the room survey and the measures visible on a tour."}
          planned: *start-7-3
          partly: {en: "Remove signs and directories that point to sensitive rooms, and soundproof those used for confidential talks. Evidence: a completed checklist for each room."}
      - id: A.7.4
        kind: control
        ref: A.7.4
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Site surveillance"}
        text: {en: "Would an intruder on the premises be noticed at any hour?"}
        guidance: {en: "Look for guards, alarms or cameras, and ask who responds at night. Check that recording is lawful."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-4 {en: "Fit an intruder alarm to the areas that hold critical systems, and agree who attends at night. Evidence: the coverage plan and the call-out agreement."}
          planned: *start-7-4
          partly: {en: "Set off the intruder alarm out of hours, time the response, and cover camera blind spots. Evidence: the test record and the retention rules for footage."}
      - id: A.7.5
        kind: control
        ref: A.7.5
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Fire, flood and storm protection"}
        text: {en: "Are buildings and IT equipment protected against fire, water and storms?"}
        guidance: {en: "Ask which of these dangers were considered for the site, and when the fire or water alarm was last tested."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-5 {en: "Assess each site for fire, flood and storm, and put smoke and water detectors in the server room. Evidence: the hazard assessment and installation records."}
          planned: *start-7-5
          partly: {en: "Fix the defects from the last fire or insurance survey, and test detectors and extinguishing systems. Evidence: inspection certificates and repair invoices."}
      - id: A.7.6
        kind: control
        ref: A.7.6
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Conduct in secure areas"}
        text: {en: "Do people follow special rules in protected rooms, such as the server room?"}
        guidance: {en: "Examples are no photos and no visitors on their own. Ask a person who works there."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-6 {en: "Post rules at the server room door: no unescorted visitors, no photos, no unannounced work. Evidence: the posted rules and signed briefings."}
          planned: *start-7-6
          partly: {en: "Brief cleaners and outside technicians before they work in secure areas, and supervise them there. Evidence: work permits that name the escort."}
      - id: A.7.7
        kind: control
        ref: A.7.7
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Tidy desks and locked screens"}
        text: {en: "Do employees lock away confidential papers and lock their screen when they leave the desk?"}
        guidance: {en: "Walk through an office after hours. Look at desks, printers and screens."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-7 {en: "Make screens lock after a few idle minutes, and give everyone a lockable drawer. Evidence: the enforced lock setting and the clear desk rule."}
          planned: *start-7-7
          partly: {en: "Inspect desks, printers and whiteboards after hours, and tell each team what was left out. Evidence: dated inspection notes that show fewer findings."}
      - id: A.7.8
        kind: control
        ref: A.7.8
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Safe placement of IT equipment"}
        text: {en: "Is IT equipment placed where heat, water, dust and unauthorised people can't harm it?"}
        guidance: {en: "Look for servers, network devices and printers in corridors, under water pipes or in hot rooms."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-8 {en: "Move servers and network devices out of corridors and away from pipes, into locked, ventilated cabinets. Evidence: a list of locations, confirmed on a tour."}
          planned: *start-7-8
          partly: {en: "Check where equipment stands in branches and workshops, and shield it from heat, dust and passers-by. Evidence: photos and temperature readings."}
      - id: A.7.9
        kind: control
        ref: A.7.9
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Protection of off-site equipment"}
        text: {en: "Are laptops, phones and other devices protected when they leave the building?"}
        guidance: {en: "Ask how a laptop is protected against theft and what happens if it is lost. Include devices installed outdoors or at customers."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-9 {en: "Record which equipment leaves the premises, and tell its holders how to guard it and report a loss. Evidence: sign-out records and the travel instructions."}
          planned: *start-7-9
          partly: {en: "Protect devices installed outdoors or at customers against theft and tampering, and check on them. Evidence: the list of off-site devices and inspection records."}
      - id: A.7.10
        kind: control
        ref: A.7.10
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Handling of storage media"}
        text: {en: "Does the organisation control what happens to USB sticks, external drives and backup tapes?"}
        guidance: {en: "Ask which of them may be used, how they are sent to another site, and how the last one was destroyed."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-10 {en: "Allow only encrypted, company-issued USB drives, and lock away tapes and spare disks. Evidence: the media rules and the register of issued drives."}
          planned: *start-7-10
          partly: {en: "Track tapes and drives in transit and through to destruction, and count the stock yearly. Evidence: transport receipts and the stock count."}
      - id: A.7.11
        kind: control
        ref: A.7.11
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Standby power, cooling and lines"}
        text: {en: "Would the important IT systems keep running if power, cooling or a phone line failed?"}
        guidance: {en: "Ask when the emergency power supply was last tested, and whether there is a second line."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-11 {en: "Put critical systems on an uninterruptible power supply, and find out how long it lasts. Evidence: the load calculation and a battery test."}
          planned: *start-7-11
          partly: {en: "Test emergency power under load, and add cover for a failure of cooling or the data line. Evidence: the test log, fuel checks and the second line's contract."}
      - id: A.7.12
        kind: control
        ref: A.7.12
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Cable protection"}
        text: {en: "Are power and data cables protected against damage and eavesdropping?"}
        guidance: {en: "Look for cables that anyone can reach, unlocked network cabinets and free network sockets in public areas."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-12 {en: "Lock patch cabinets, and run exposed power and data cables through ducts. Evidence: the cabling plan and protected routes seen on site."}
          planned: *start-7-12
          partly: {en: "Label both ends of each cable, disconnect sockets in public areas, and look for unknown taps. Evidence: patch lists and the record of the inspection."}
      - id: A.7.13
        kind: control
        ref: A.7.13
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Equipment servicing"}
        text: {en: "Is IT equipment serviced regularly, without technicians seeing confidential data?"}
        guidance: {en: "Ask when a server or an emergency power supply was last serviced. Ask what happens to the data on a computer that is sent for repair."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-13 {en: "Put servers, cooling and batteries on the service intervals that their makers recommend. Evidence: the maintenance schedule and service reports."}
          planned: *start-7-13
          partly: {en: "Remove or encrypt disks before equipment goes for repair, and inspect it when it returns. Evidence: repair tickets that record both checks."}
      - id: A.7.14
        kind: control
        ref: A.7.14
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Data erasure before disposal"}
        text: {en: "Is all data erased from devices before they are sold, scrapped or passed on?"}
        guidance: {en: "Ask for proof for the last three devices. Include printers and leased equipment, which also store data."}
        anchors: *status
        recommendation:
          not-implemented: &start-7-14 {en: "Lock up retired devices, and let none leave until its storage is wiped or shredded. Evidence: erasure certificates with serial numbers."}
          planned: *start-7-14
          partly: {en: "Include printers, phones and lease returns in wiping, and test a sample of wiped devices. Evidence: the disposal list matched to certificates."}
  - id: technological
    kind: theme
    ref: "8"
    text: {en: "Technological"}
    guidance: {en: "Controls A.8.1 to A.8.34: devices, systems, networks, software and data. Involve the IT department and software developers."}
    children:
      - id: A.8.1
        kind: control
        ref: A.8.1
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Laptop and phone security"}
        text: {en: "Is the data safe if a laptop or phone is lost or stolen?"}
        guidance: {en: "Take two devices. Are they encrypted, do they lock on their own, and can they be erased from a distance? Include private devices that are used for work."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-1 {en: "Set one security standard for all laptops, phones and desktops, and enforce it through device management. Evidence: the device standard and the console's compliance report."}
          planned: *start-8-1
          partly: {en: "Block unmanaged devices from company data, and give private phones a separate work profile. Evidence: the access rule and a test of the remote wipe."}
      - id: A.8.2
        kind: control
        ref: A.8.2
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Control of administrator rights"}
        text: {en: "Can only a few named people change everything in an IT system?"}
        guidance: {en: "Such people are called administrators. Ask who they are in the main systems, who approved this, and whether they use another account for everyday work."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-2 {en: "List everyone with administrator rights, cut the list, and give the rest a separate admin account. Evidence: the approved list matched to the admin groups."}
          planned: *start-8-2
          partly: {en: "Grant administrator rights for a limited time, and review their use every quarter. Evidence: elevation logs and the record of emergency account use."}
      - id: A.8.3
        kind: control
        ref: A.8.3
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Need-to-know access"}
        text: {en: "Can people open only the information that they need for their work?"}
        guidance: {en: "Pick a folder and an application with confidential data. Compare who can open them with who should."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-3 {en: "Remove access for “everyone” from the folders and applications that hold HR, finance and customer data. Evidence: permission exports before and after."}
          planned: *start-8-3
          partly: {en: "Search for open sharing links and over-broad groups, and test what an ordinary account can read. Evidence: the sharing report and the test result."}
      - id: A.8.4
        kind: control
        ref: A.8.4
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Source code protection"}
        text: {en: "If you develop software, can only authorised people see and change the program code?"}
        guidance: {en: "A person who can change the code can also hide something harmful in it. Ask who can do this for an important application. If you don't develop software, this doesn't apply."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-4 {en: "Move all source code into one managed repository, and limit write access to each product's team. Evidence: the member list and branch protection settings."}
          planned: *start-8-4
          partly: {en: "Remove former developers and stale tokens from repositories, and restrict who can alter build scripts. Evidence: the repository's audit log."}
      - id: A.8.5
        kind: control
        ref: A.8.5
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Multi-factor authentication"}
        text: {en: "Do important systems ask for more than a password when people sign in?"}
        guidance: {en: "A second factor, such as a code from an app, stops people who have stolen a password. Look at e-mail, remote access and administrator accounts."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-5 {en: "Turn on multi-factor authentication for e-mail, remote access and administrators. Evidence: the enforced sign-in policy and the enrolment report."}
          planned: *start-8-5
          partly: {en: "Switch off old sign-in methods that bypass the second factor, and limit failed attempts. Evidence: sign-in logs and the list of approved exemptions."}
      - id: A.8.6
        kind: control
        ref: A.8.6
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "IT capacity planning"}
        text: {en: "Do you notice in time when an IT system is running out of space or slowing down?"}
        guidance: {en: "Examples are storage space and the internet connection. Ask which system will reach its limit next, and what is planned."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-6 {en: "Set alerts for storage, memory and bandwidth on critical systems, well before they run out. Evidence: the thresholds and recent utilisation charts."}
          planned: *start-8-6
          partly: {en: "Forecast next year's load from usage trends and business plans, and budget for the bottlenecks. Evidence: the capacity plan and resulting orders."}
      - id: A.8.7
        kind: control
        ref: A.8.7
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Malware protection"}
        text: {en: "Are all computers protected against viruses and other harmful software?"}
        guidance: {en: "Ask which devices have no up-to-date protection, what happened after the last virus was found, and whether users know the warning signs."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-7 {en: "Install centrally managed malware protection on every computer and server, with automatic updates. Evidence: the coverage report and a handled detection."}
          planned: *start-8-7
          partly: {en: "Track down machines whose malware protection is off or outdated, and review scan exclusions. Evidence: the console's device list matched to the inventory."}
      - id: A.8.8
        kind: control
        ref: A.8.8
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Vulnerability management"}
        text: {en: "Are known security flaws in software fixed in time?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Manufacturers warn of them and provide updates. Take a recent serious one, and ask when it was noticed and when it was fixed."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-8 {en: "Scan internet-facing systems for vulnerabilities, and patch those known to be exploited first. Evidence: the scan report and a clean rescan."}
          planned: *start-8-8
          partly: {en: "Set patch deadlines by severity, extend scans to internal systems, and escalate overdue flaws. Evidence: time-to-fix figures and approved exceptions."}
      - id: A.8.9
        kind: control
        ref: A.8.9
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Secure configurations"}
        text: {en: "Are computers and network devices set up with approved, secure settings?"}
        guidance: {en: "Examples are changed default passwords and switched-off functions that no one needs. Compare one device with the approved settings. Ask whether later changes would be noticed."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-9 {en: "Adopt a published hardening guide for your most common system, and build new machines from it. Evidence: the approved baseline and a device that matches it."}
          planned: *start-8-9
          partly: {en: "Add baselines for network devices and cloud services, and check automatically for drift. Evidence: deviation reports and the corrections made."}
      - id: A.8.10
        kind: control
        ref: A.8.10
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Deletion of old data"}
        text: {en: "Is data deleted once it is no longer needed?"}
        guidance: {en: "Take two kinds of data, such as job applications and customer files. Ask how long they may be kept, and look for older ones. Include cloud services."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-10 {en: "Pick data that is past its retention period, such as old job applications, and delete it. Evidence: the deletion rules and a log of what was removed."}
          planned: *start-8-10
          partly: {en: "Automate deletion, and extend it to mailboxes, backups and data held by providers. Evidence: the scheduled jobs and providers' confirmations."}
      - id: A.8.11
        kind: control
        ref: A.8.11
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Masking of sensitive data"}
        text: {en: "Are personal details hidden from people who don't need to see them?"}
        guidance: {en: "For example, customer service sees only the last four digits of a bank account. Look at reports, customer service screens and test systems."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-11 {en: "Find screens and reports that show full bank, health or ID details, and hide what users don't need. Evidence: the masking rules and screenshots by role."}
          planned: *start-8-11
          partly: {en: "Pseudonymise the extracts used for analysis, and check whether people can be identified again. Evidence: the documented method and the re-identification test."}
      - id: A.8.12
        kind: control
        ref: A.8.12
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Data loss prevention"}
        text: {en: "Would it be noticed if someone copied confidential data to take it away?"}
        guidance: {en: "Ask what would stop or report a copy to a USB stick, or to a private e-mail or cloud account."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-12 {en: "Choose the data whose leak would hurt most, and alert when it goes to private mail, cloud or USB. Evidence: the leak prevention rules and an investigated alert."}
          planned: *start-8-12
          partly: {en: "Tune the leak alerts, then block the clear cases on every outgoing channel. Evidence: a stopped test transfer and the approval for monitoring staff."}
      - id: A.8.13
        kind: control
        ref: A.8.13
        assessable: true
        essential: true
        scale: implementation
        na_needs: reason
        title: {en: "Backup and restore"}
        text: {en: "Has a test shown that lost data can be restored from backup copies?"}
        guidance: {en: "Ask when something was last restored, how much it was, and how long it took."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-13 {en: "Back up critical data daily, keep one copy out of an attacker's reach, and restore a sample. Evidence: the backup plan, job logs and the restore record."}
          planned: *start-8-13
          partly: {en: "Add what backups still miss, often cloud mail and device settings, and test restores every quarter. Evidence: the coverage list and dated restore results."}
      - id: A.8.14
        kind: control
        ref: A.8.14
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Redundant systems"}
        text: {en: "If an important IT system fails, does a second one take over?"}
        guidance: {en: "Ask how long each important system may be down. Where that is very short, ask for the second system and when the switch was last tested."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-14 {en: "Find the single components whose failure would stop a critical service, and duplicate the worst one. Evidence: availability requirements and the system diagram."}
          planned: *start-8-14
          partly: {en: "Switch over to the standby system under real load, and remove dependencies that both sides share. Evidence: the failover report."}
      - id: A.8.15
        kind: control
        ref: A.8.15
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "System activity logs"}
        text: {en: "Can it be found out later who did what in an IT system?"}
        guidance: {en: "Systems record this in files called logs. Ask for last month's log of an important system, who looks at it, and who could change it."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-15 {en: "Turn on logging of sign-ins and administrator actions, and send the logs to a separate store. Evidence: the logging standard and entries for a day the auditor picks."}
          planned: *start-8-15
          partly: {en: "Connect the missing log sources, and stop administrators from altering or deleting entries. Evidence: the source list, retention settings and store permissions."}
      - id: A.8.16
        kind: control
        ref: A.8.16
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Detection of unusual activity"}
        text: {en: "Would someone notice if a hacker were active in the network?"}
        guidance: {en: "An example is a large amount of data leaving at night. Ask for the last alarm, who examined it, and the result."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-16 {en: "Set alerts for a few clear signs of intrusion, such as a new administrator, and name who responds. Evidence: the alert rules and investigation tickets."}
          planned: *start-8-16
          partly: {en: "Extend alert handling to nights and weekends, and simulate an attack to see what is detected. Evidence: the on-call rota and detection times."}
      - id: A.8.17
        kind: control
        ref: A.8.17
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Consistent system time"}
        text: {en: "Do the clocks of all IT systems show the same time?"}
        guidance: {en: "After an attack, this shows what happened first. Compare the time on a server, a door system and a camera."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-17 {en: "Point all servers and network devices at one trusted time source. Evidence: the time server settings and a comparison of sample clocks."}
          planned: *start-8-17
          partly: {en: "Synchronise cameras, door systems and cloud services too, and alert when a clock drifts. Evidence: the offset report and matching timestamps across logs."}
      - id: A.8.18
        kind: control
        ref: A.8.18
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Control of powerful system tools"}
        text: {en: "Can only a few authorised people use tools that get around security settings?"}
        guidance: {en: "Examples are tools that reset passwords or open protected files. Ask who has them, and whether their use is recorded."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-18 {en: "List the tools that can override security, such as password resetters, and remove them where not needed. Evidence: the approved list of tools and users."}
          planned: *start-8-18
          partly: {en: "Require approval for each use of a tool that bypasses normal controls, and log it. Evidence: usage logs matched to the approvals."}
      - id: A.8.19
        kind: control
        ref: A.8.19
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Control of software installation"}
        text: {en: "Can only approved software be installed, and only by authorised people?"}
        guidance: {en: "Ask what happens when an employee tries to install something, and who approved the last software on a server."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-19 {en: "Stop users from installing software themselves, and offer approved programs from a catalogue. Evidence: the catalogue and a blocked installation attempt."}
          planned: *start-8-19
          partly: {en: "Compare installed software with the approved list, servers included, and remove the rest. Evidence: the software report and installation approvals."}
      - id: A.8.20
        kind: control
        ref: A.8.20
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Firewalls and network devices"}
        text: {en: "Is the network protected against intruders?"}
        guidance: {en: "Ask who is responsible and for an up-to-date plan of the network. Ask when the firewall, the device that filters traffic from the internet, was last updated."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-20 {en: "Draw the current network, and close every firewall opening that has no business reason. Evidence: the dated diagram and the reviewed rule set."}
          planned: *start-8-20
          partly: {en: "Take the admin pages of routers, switches and Wi-Fi off the general network, and update their firmware. Evidence: device configurations and an external port scan."}
      - id: A.8.21
        kind: control
        ref: A.8.21
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Agreed terms for network services"}
        text: {en: "Have you agreed with providers how secure and reliable internet and site connections must be?"}
        guidance: {en: "Look at the contracts, and ask whether someone checks that providers keep to them. Include networks that the organisation runs itself."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-21 {en: "Write down the availability and security you need from each internet, VPN and site link. Evidence: service agreements that contain those terms."}
          planned: *start-8-21
          partly: {en: "Check network providers' actual uptime and protection against their agreements, and raise shortfalls. Evidence: service reports and your follow-up."}
      - id: A.8.22
        kind: control
        ref: A.8.22
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Network segmentation"}
        text: {en: "Is the network divided so that a virus in one part can't spread to the others?"}
        guidance: {en: "Ask whether a guest's laptop or an infected office computer could reach the servers."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-22 {en: "Put guests, office computers and servers in separate networks with a filter between them. Evidence: the segment plan and the rules between segments."}
          planned: *start-8-22
          partly: {en: "Isolate production equipment and backup systems too, then try to reach them from an office PC. Evidence: the result of the segmentation test."}
      - id: A.8.23
        kind: control
        ref: A.8.23
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Blocking of harmful websites"}
        text: {en: "Are dangerous websites blocked before an employee can open them?"}
        guidance: {en: "Ask what is blocked, and whether this also works on a laptop outside the office."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-23 {en: "Turn on a DNS or web filter that blocks known phishing and malware sites. Evidence: the blocked categories and a test page that fails to load."}
          planned: *start-8-23
          partly: {en: "Make the web filter work on laptops outside the office, and put an end date on unblocked sites. Evidence: the filter's coverage report and exception list."}
      - id: A.8.24
        kind: control
        ref: A.8.24
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Encryption rules"}
        text: {en: "Have you defined which data must be encrypted?"}
        guidance: {en: "Encrypted data is unreadable without the right key. Check one laptop, one connection and one backup copy against the rules. Ask who keeps the keys, so that they are neither stolen nor lost."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-24 {en: "Decide which data must be encrypted, with which algorithms, and who holds the keys. Evidence: the cryptography policy and settings that follow it."}
          planned: *start-8-24
          partly: {en: "List all keys and certificates with expiry dates, replace weak ones, and practise recovering a key. Evidence: the key register and rotation records."}
      - id: A.8.25
        kind: control
        ref: A.8.25
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Secure development process"}
        text: {en: "If you develop software, is security part of every step?"}
        guidance: {en: "Ask a development team what it did for security in its last version, from planning to launch. If you don't develop software, this doesn't apply."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-25 {en: "Define one security checkpoint for each stage of development, from design to release. Evidence: the documented life cycle and one release that passed through it."}
          planned: *start-8-25
          partly: {en: "Bring every development team under the same security checkpoints, including for hotfixes. Evidence: checkpoint records from several teams' releases."}
      - id: A.8.26
        kind: control
        ref: A.8.26
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security requirements for applications"}
        text: {en: "Before software is built or bought, does a document say how it must protect data?"}
        guidance: {en: "An example is that customers see only their own orders. Look for such requirements for the software that was built or bought last, and ask who approved them."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-26 {en: "Write a standard list of application requirements for sign-in, permissions, logging and data protection. Evidence: the approved specification of a recent application."}
          planned: *start-8-26
          partly: {en: "Tailor security requirements to each application's risk, especially for payments and public interfaces. Evidence: requirements traced to acceptance criteria."}
      - id: A.8.27
        kind: control
        ref: A.8.27
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security by design"}
        text: {en: "Do the people who plan IT systems follow written security principles?"}
        guidance: {en: "One such principle is that each user has only the rights they need. Ask for the list, and for a recent system that was planned differently because of it."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-27 {en: "Agree a page of design principles, such as least privilege and failing safely, with your architects. Evidence: the principles and a design that cites them."}
          planned: *start-8-27
          partly: {en: "Review each major design against your security principles before it is built, and record departures. Evidence: review minutes and architecture decisions."}
      - id: A.8.28
        kind: control
        ref: A.8.28
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Secure programming"}
        text: {en: "Do your programmers follow rules that prevent security flaws?"}
        guidance: {en: "Ask for the rules, and whether a second person checks each change. Ask how ready-made components from other developers are checked. If you don't develop software, this doesn't apply."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-28 {en: "Adopt a secure coding guide for each language, and require peer review of every change. Evidence: the guide and review comments on merged code."}
          planned: *start-8-28
          partly: {en: "Check each commit automatically against the coding guide, vet third-party libraries, and coach developers on recurring mistakes. Evidence: the rule set and the code fixed as a result."}
      - id: A.8.29
        kind: control
        ref: A.8.29
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Security tests before release"}
        text: {en: "Is the security of new or changed software tested before people use it?"}
        guidance: {en: "Take the last software that was developed or bought. Ask what was tested, and what had to be corrected."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-29 {en: "Add security cases, such as opening another user's data, to the acceptance test of the next release. Evidence: the test plan, results and release decision."}
          planned: *start-8-29
          partly: {en: "Commission penetration tests for exposed applications, and hold releases until serious findings are fixed. Evidence: the test report and the retest."}
      - id: A.8.30
        kind: control
        ref: A.8.30
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Oversight of contract developers"}
        text: {en: "If others develop software for you, do you check how secure it is?"}
        guidance: {en: "Look for security requirements in the contract, and ask who checked what was delivered. If no one develops software for you, this doesn't apply."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-30 {en: "Put secure development duties, code ownership and your right to test into the development contract. Evidence: the signed contract and an acceptance record."}
          planned: *start-8-30
          partly: {en: "Ask your development contractor for test results with each delivery, and have a sample of the code reviewed. Evidence: the reports and defects sent back."}
      - id: A.8.31
        kind: control
        ref: A.8.31
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Separate test environments"}
        text: {en: "Is new software developed and tested away from the systems that people work with?"}
        guidance: {en: "Otherwise a test can destroy real data. Ask whether a programmer can change the real system directly, and whether the same passwords work in both."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-31 {en: "Set up a test environment with its own credentials, and move development off live systems. Evidence: the environment diagram and separate access lists."}
          planned: *start-8-31
          partly: {en: "Withdraw developers' standing access to production, and deploy only through the release process. Evidence: production permissions and deployment logs."}
      - id: A.8.32
        kind: control
        ref: A.8.32
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "IT change control"}
        text: {en: "Is every change to IT systems checked and approved before it is made?"}
        guidance: {en: "Take three recent changes, including an urgent one. Ask who approved them, how they were tested, and how they could have been undone."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-32 {en: "Require a ticket for each change to live systems, with its risk, test, approver and way back. Evidence: completed tickets for a sample of changes."}
          planned: *start-8-32
          partly: {en: "Match actual system changes to tickets, and review emergency changes afterwards. Evidence: the comparison and the retrospective approvals."}
      - id: A.8.33
        kind: control
        ref: A.8.33
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Safe test data"}
        text: {en: "When software is tested, is real data avoided, or at least protected as well as in daily use?"}
        guidance: {en: "An example is a copy of the customer file. Ask whether it is used in tests, who approved this, and when it is deleted."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-33 {en: "Use invented data for tests, and require the data owner's approval for any copy from production. Evidence: the test data rule and approved copy requests."}
          planned: *start-8-33
          partly: {en: "Search test systems for old copies of live data, and delete them or protect them like the original. Evidence: the log of copies with deletion dates."}
      - id: A.8.34
        kind: control
        ref: A.8.34
        assessable: true
        scale: implementation
        na_needs: reason
        title: {en: "Safeguards during system audits"}
        text: {en: "Do you agree in advance what auditors and testers may do on live systems?"}
        guidance: {en: "Otherwise a test can stop daily work. Ask what was agreed before the last audit or test: when, on which systems, and whom to call if something breaks."}
        anchors: *status
        recommendation:
          not-implemented: &start-8-34 {en: "Before any audit or penetration test, agree its scope, timing and emergency contact in writing. Evidence: the signed rules of engagement."}
          planned: *start-8-34
          partly: {en: "Give auditors read-only accounts that expire, and schedule intrusive tests outside business hours. Evidence: the account records and logs of their activity."}
