# OWASP SAMM 2: identifiers, names and scoring follow the model. Questions, guidance, levels and advice are our own.
muster_pack: 1
id: owasp-samm-2
version: "1.1"
title: {en: "OWASP SAMM 2 (unofficial wording)"}
purpose:
  en: "Shows how well security is built into software development, from governance to operations. For organisations with several development teams. Five business functions contain fifteen practices, each with two streams. Each stream asks three questions, one per maturity level, and each answer is worth 0, 0.25, 0.5 or 1. The stream score is the sum of its three questions. Practice, function and overall scores are averages, from 0 to 3. SAMM has no tiers. Each question takes about a minute, or an hour and a half in total."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Questions, guidance, levels and advice are our own work. Structure, identifiers, scoring, and the names of functions, practices and streams follow OWASP SAMM v2 (owaspsamm.org), a project of the OWASP Foundation, whose texts are published under CC BY-SA 4.0. This pack contains none of those texts, and OWASP has neither reviewed nor endorsed it. The official wording can be attached by identifier."
languages: [en]

headline:
  text:
    en: "Software assurance scores {score} of {max}"

# Seven scales with the same four values. SAMM has no “not applicable”.
scales:
  apps:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "None"}, value: "0"}
      - {id: some, label: {en: "Some"}, value: "0.25"}
      - {id: most, label: {en: "At least half"}, value: "0.5"}
      - {id: all, label: {en: "All or nearly all"}, value: "1"}
  teams:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "None"}, value: "0"}
      - {id: some, label: {en: "Some"}, value: "0.25"}
      - {id: most, label: {en: "At least half"}, value: "0.5"}
      - {id: all, label: {en: "All or nearly all"}, value: "1"}
  people:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "None"}, value: "0"}
      - {id: some, label: {en: "Some"}, value: "0.25"}
      - {id: most, label: {en: "At least half"}, value: "0.5"}
      - {id: all, label: {en: "All or nearly all"}, value: "1"}
  suppliers:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "None"}, value: "0"}
      - {id: some, label: {en: "Some"}, value: "0.25"}
      - {id: most, label: {en: "At least half"}, value: "0.5"}
      - {id: all, label: {en: "All or nearly all"}, value: "1"}
  systems:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "None"}, value: "0"}
      - {id: some, label: {en: "Some"}, value: "0.25"}
      - {id: most, label: {en: "At least half"}, value: "0.5"}
      - {id: all, label: {en: "All or nearly all"}, value: "1"}
  review:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "Never"}, value: "0"}
      - {id: some, label: {en: "Ad hoc"}, value: "0.25"}
      - {id: most, label: {en: "Yearly"}, value: "0.5"}
      - {id: all, label: {en: "Yearly and on change"}, value: "1"}
  depth:
    na: deny
    range: ["0", "1"]
    options:
      - {id: none, label: {en: "Not in place"}, value: "0"}
      - {id: some, label: {en: "Partly in place"}, value: "0.25"}
      - {id: most, label: {en: "Largely in place"}, value: "0.5"}
      - {id: all, label: {en: "Fully in place"}, value: "1"}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "0.5"

measures:
  # An unanswered question counts as 0, as in the official spreadsheet. A part without any answers shows no score of its
  # own and counts as 0 in the level above.
  - id: stream
    title: {en: "Stream score"}
    at: stream
    of: items
    op: sum
    weight: none
    blank: worst_once_begun
  - id: practice
    title: {en: "Practice score"}
    at: practice
    of: stream
    op: mean
    weight: none
    blank: worst_once_begun
  - id: function
    title: {en: "Business function score"}
    at: function
    of: practice
    op: mean
    weight: none
    blank: worst_once_begun
  - id: overall
    title: {en: "Overall score"}
    at: root
    of: function
    op: mean
    weight: none
    blank: worst_once_begun

cadence:
  - nodes: [G-SM-A-3]
    every_days: 365
    text: {en: "Review the application security plan"}
  - nodes: [D-TA-A-3]
    every_days: 365
    text: {en: "Review application risk profiles"}
  - nodes: [D-TA-B-3]
    every_days: 365
    text: {en: "Review the threat modelling method"}
  - nodes: [O-IM-A-3]
    every_days: 365
    text: {en: "Review incident detection"}
  - nodes: [O-OM-A-3]
    every_days: 365
    text: {en: "Review the data catalogue and handling rules"}

baselines:
  level-one:
    title: {en: "Maturity level 1 only (thirty questions)"}
    tags: [level-1]

nodes:
  - id: G
    kind: function
    ref: G
    text: {en: "Governance"}
    guidance: {en: "Who decides how secure your software must be, which rules apply, and what people learn."}
    children:
      - id: G-SM
        kind: practice
        ref: G-SM
        text: {en: "Strategy and Metrics"}
        guidance: {en: "Which risks are acceptable, a plan for more secure software, and figures that show whether it works."}
        children:
          - id: G-SM-A
            kind: stream
            ref: G-SM-A
            text: {en: "Create and Promote"}
            children:
                - id: G-SM-A-1
                  kind: question
                  ref: G-SM-A-1
                  assessable: true
                  scale: depth
                  level: 1
                  tags: [level-1]
                  title: {en: "Risk appetite for software"}
                  text: {en: "Has management decided which risks are acceptable in the software you develop?"}
                  guidance: {en: "An example is that an application may be down for an hour, but customer data must never leak. Ask for the written decision and its date. Then ask two people in charge of an application what it means for them."}
                  anchors:
                    none: {en: "Each project decides for itself how much risk is acceptable."}
                    some: {en: "There is a written decision, but it is so general that it would fit any company."}
                    most: {en: "Management has approved a statement that names your most important applications, the main threats and how much damage is acceptable."}
                    all: {en: "The approved text also says what may be gained by taking a risk. People in charge of an application can name a decision that was based on it."}
                  recommendation:
                    none: {en: "Agree with management on the three software failures that must never happen, and document the acceptable limits."}
                    some: {en: "Rewrite the decision so that it fits you: name your own applications, the main dangers and the largest acceptable damage. Have management approve it."}
                    most: {en: "Use the decision when you plan products, and record which risk was accepted for which benefit."}
                - id: G-SM-A-2
                  kind: question
                  ref: G-SM-A-2
                  assessable: true
                  scale: depth
                  level: 2
                  tags: [level-2]
                  title: {en: "Software security strategy"}
                  text: {en: "Is there a plan for several years to make your software more secure?"}
                  guidance: {en: "Ask for the plan with its goals, people, dates and budget. Ask what was started or stopped because of it in the last six months."}
                  anchors:
                    none: {en: "No, or there is only a list of ideas without names and dates."}
                    some: {en: "There is a plan for the coming months, but only the security team works with it."}
                    most: {en: "A plan for more than one year sets goals, names people and has a budget. Developers know their part in it."}
                    all: {en: "The plan decides what is done first and where money goes. Records show projects that changed because of it."}
                  recommendation:
                    none: {en: "Write one page: how secure should your software be in two years, and what are the first five steps?"}
                    some: {en: "Extend the plan beyond one year, say which business goal each step supports, and explain it to every team."}
                    most: {en: "Present the plan when budgets and projects are decided, and record what changes because of it."}
                - id: G-SM-A-3
                  kind: question
                  ref: G-SM-A-3
                  assessable: true
                  scale: review
                  level: 3
                  tags: [level-3]
                  title: {en: "Review of the security strategy"}
                  text: {en: "Is the plan for more secure software reviewed regularly?"}
                  guidance: {en: "Compare the first version with the current one. What was changed, and why? Ask developers whether anyone asked them."}
                  anchors:
                    none: {en: "No, or there is no plan."}
                    some: {en: "Only after a cyber attack, or when an auditor or a customer complains."}
                    most: {en: "At least once a year. Changes are recorded with their reasons."}
                    all: {en: "Every year, and also after major changes in the business or new dangers. Developers are told what has changed."}
                  recommendation:
                    none: {en: "Review the plan together with developers within the next three months."}
                    some: {en: "Set a yearly date for reviewing the plan, name a responsible person, and record each change with its reason."}
                    most: {en: "Decide which events lead to an extra review of the plan, and tell teams what has changed."}
          - id: G-SM-B
            kind: stream
            ref: G-SM-B
            text: {en: "Measure and Improve"}
            children:
                - id: G-SM-B-1
                  kind: question
                  ref: G-SM-B-1
                  assessable: true
                  scale: depth
                  level: 1
                  tags: [level-1]
                  title: {en: "Software security metrics"}
                  text: {en: "Do figures show whether your work on secure software pays off?"}
                  guidance: {en: "Examples are hours of training and the number of security flaws. Ask how each figure is calculated, and who reads it."}
                  anchors:
                    none: {en: "There are no figures, or only when someone asks for them."}
                    some: {en: "There are figures on one thing only, such as the number of known security flaws."}
                    most: {en: "There are figures on the work done and on its results. A document says how they are calculated."}
                    all: {en: "There are such figures for all applications, so that they can be compared."}
                  recommendation:
                    none: {en: "Choose three figures that you can get today, such as hours of training and the number of known security flaws."}
                    some: {en: "Add figures on what is missing, either the work done or its results, and write down how each is calculated."}
                    most: {en: "Collect the same figures for all applications, and show them in one overview."}
                - id: G-SM-B-2
                  kind: question
                  ref: G-SM-B-2
                  assessable: true
                  scale: depth
                  level: 2
                  tags: [level-2]
                  title: {en: "Software security targets"}
                  text: {en: "Are there targets for how secure your software should be?"}
                  guidance: {en: "An example is that serious security flaws are fixed within seven days. Ask for the targets and the reasons for them. Ask the head of a team how close the team is to reaching them."}
                  anchors:
                    none: {en: "There are no targets, and you haven't chosen what to measure."}
                    some: {en: "You have chosen what to measure, but targets are still missing or known only to the security team."}
                    most: {en: "There are targets, teams know their own results, and management looks at them at least twice a year."}
                    all: {en: "The targets are based on your own figures from the past. If one is missed, management records what is done about it."}
                  recommendation:
                    none: {en: "Choose the three figures on security that matter most to management."}
                    some: {en: "Set a target for each of these figures, and show the results to teams and management twice a year."}
                    most: {en: "Base the targets on your own past results, and decide what to do whenever one is missed."}
                - id: G-SM-B-3
                  kind: question
                  ref: G-SM-B-3
                  assessable: true
                  scale: depth
                  level: 3
                  tags: [level-3]
                  title: {en: "Use of metrics in strategy"}
                  text: {en: "Do figures on security change your plan for more secure software?"}
                  guidance: {en: "Ask for a change in the plan last year, and for the figure behind it."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Now and then, when a figure is far from normal."}
                    most: {en: "At least once a year, the plan is changed because of figures. The reasons are recorded."}
                    all: {en: "Whenever the plan is discussed, the figures are, too. You measure whether earlier changes helped, and tell the teams."}
                  recommendation:
                    none: {en: "Compare the figures of the last six months with your plan, and change one point because of them."}
                    some: {en: "Discuss the figures when you make the yearly plan, and record the reason for each change."}
                    most: {en: "Measure whether earlier changes to the plan helped, and tell the teams."}
      - id: G-PC
        kind: practice
        ref: G-PC
        text: {en: "Policy and Compliance"}
        guidance: {en: "Your own security rules, and what laws and contracts require, as clear tasks for developers."}
        children:
          - id: G-PC-A
            kind: stream
            ref: G-PC-A
            text: {en: "Policy and Standards"}
            children:
                - id: G-PC-A-1
                  kind: question
                  ref: G-PC-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Secure development policy"}
                  text: {en: "Do written security rules apply to all software that you develop?"}
                  guidance: {en: "An example is that passwords must always be stored encrypted. Ask a team which rules apply to its application, and where to find them."}
                  anchors:
                    none: {en: "There are no common rules, or no application follows them."}
                    some: {en: "Fewer than half your applications follow the common security rules."}
                    most: {en: "At least half your applications follow the common security rules."}
                    all: {en: "All or nearly all your applications follow the common security rules, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Write ten security rules for software together with two teams, and have them approved."}
                    some: {en: "List the applications that don't follow the rules, and start with those at the highest risk."}
                    most: {en: "Set a date by which each remaining application will follow the rules, or approve an exception."}
                - id: G-PC-A-2
                  kind: question
                  ref: G-PC-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Team self-checks against security policy"}
                  text: {en: "Can teams check for themselves whether their software follows your security rules?"}
                  guidance: {en: "One such rule is that passwords must always be stored encrypted. Teams need ready-made tests or checklists for this. Ask a team to show one, and its latest result."}
                  anchors:
                    none: {en: "The rules exist only as a document."}
                    some: {en: "Fewer than half your applications can be checked with ready-made tests or checklists."}
                    most: {en: "At least half your applications can be checked with ready-made tests or checklists."}
                    all: {en: "All or nearly all your applications can be checked with ready-made tests or checklists, and teams can show recent results."}
                  recommendation:
                    none: {en: "Choose the five rules that are broken most often, and have them checked automatically."}
                    some: {en: "Provide ready-made checks for the applications at the highest risk that have none."}
                    most: {en: "Provide checks for the remaining applications, or write down why they don't fit."}
                - id: G-PC-A-3
                  kind: question
                  ref: G-PC-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Reports on security policy compliance"}
                  text: {en: "Do managers get regular reports on which of your applications follow your security rules?"}
                  guidance: {en: "One such rule is that applications must store passwords encrypted. Read the last two reports. Which applications do they cover, who received them, and what was changed because of them?"}
                  anchors:
                    none: {en: "No, or only when an auditor asks."}
                    some: {en: "Fewer than half your applications appear in regular reports on this."}
                    most: {en: "At least half your applications appear in regular reports on this."}
                    all: {en: "All or nearly all your applications appear in regular reports on this, and each exception is listed with its end date."}
                  recommendation:
                    none: {en: "Write a first report on your three most important applications: which rules do they follow, and which not?"}
                    some: {en: "Add the missing applications to the report, starting with those at the highest risk."}
                    most: {en: "Add the remaining applications, and give every exception an end date."}
          - id: G-PC-B
            kind: stream
            ref: G-PC-B
            text: {en: "Compliance Management"}
            children:
                - id: G-PC-B-1
                  kind: question
                  ref: G-PC-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Legal and contractual obligations"}
                  text: {en: "Do you know which laws and contracts apply to each application that you develop?"}
                  guidance: {en: "Examples are data protection law, customer contracts and the rules of app stores. Ask the person in charge of an application for the list."}
                  anchors:
                    none: {en: "No application has such a list."}
                    some: {en: "Fewer than half your applications have such a list."}
                    most: {en: "At least half your applications have such a list."}
                    all: {en: "All or nearly all your applications have such a list, and a named person follows changes."}
                  recommendation:
                    none: {en: "Go through your most important applications with the legal department, and list the laws and contracts for each."}
                    some: {en: "Make such a list for the applications at the highest risk that have none."}
                    most: {en: "Complete the lists, and name a person who follows changes in laws and contracts."}
                - id: G-PC-B-2
                  kind: question
                  ref: G-PC-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Compliance requirements for developers"}
                  text: {en: "Are laws and contracts turned into clear tasks for developers?"}
                  guidance: {en: "“Protect personal data” isn't clear; “delete accounts after two years” is. Take one law or contract, and ask for the task and the test that belong to it."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have clear tasks and tests that come from laws and contracts."}
                    most: {en: "At least half your applications have clear tasks and tests that come from laws and contracts."}
                    all: {en: "All or nearly all your applications have clear tasks and tests that come from laws and contracts, and each one can be traced back to the law or contract."}
                  recommendation:
                    none: {en: "Take the three legal duties that affect most applications, and turn each into a clear task with a test."}
                    some: {en: "Give these tasks and tests to the teams whose applications are at the highest risk."}
                    most: {en: "Use the tasks and tests for the remaining applications, or write down why they don't apply."}
                - id: G-PC-B-3
                  kind: question
                  ref: G-PC-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Reports on legal compliance"}
                  text: {en: "Do managers get regular reports on which of your applications meet laws and contracts?"}
                  guidance: {en: "Ask how long it would take to answer an auditor. A good report names what is missing, what is done about it and by when."}
                  anchors:
                    none: {en: "Proof is collected when an auditor or customer asks."}
                    some: {en: "Fewer than half your applications appear in regular reports on this."}
                    most: {en: "At least half your applications appear in regular reports on this."}
                    all: {en: "All or nearly all your applications appear in regular reports on this, and for everything that is missing, a person and a date are named."}
                  recommendation:
                    none: {en: "Write a report on the application to which most laws and contracts apply: what does it meet, what is missing, and what is done about it?"}
                    some: {en: "Add the missing applications to the reports, starting with those at the highest risk."}
                    most: {en: "Add the remaining applications, and name a person and a date for everything that is missing."}
      - id: G-EG
        kind: practice
        ref: G-EG
        text: {en: "Education and Guidance"}
        guidance: {en: "What people who develop software learn about security, and who helps them."}
        children:
          - id: G-EG-A
            kind: stream
            ref: G-EG-A
            text: {en: "Training and Awareness"}
            children:
                - id: G-EG-A-1
                  kind: question
                  ref: G-EG-A-1
                  assessable: true
                  scale: people
                  level: 1
                  tags: [level-1]
                  title: {en: "Basic security training for developers"}
                  text: {en: "Have all people who develop software learned the basics of secure development?"}
                  guidance: {en: "This includes testers, managers and external staff. The training should be from the last two years."}
                  anchors:
                    none: {en: "No such training is offered, or hardly anyone has completed it."}
                    some: {en: "Fewer than half the people who develop software have completed such training."}
                    most: {en: "At least half the people who develop software have completed such training."}
                    all: {en: "All or nearly all the people who develop software have completed such training, and this includes new and external staff."}
                  recommendation:
                    none: {en: "Train one team in secure development for half a day, using mistakes from its own code."}
                    some: {en: "Find the largest group without this training, such as testers or external staff, and train it next."}
                    most: {en: "Train new employees when they start, and invite the remaining people personally."}
                - id: G-EG-A-2
                  kind: question
                  ref: G-EG-A-2
                  assessable: true
                  scale: people
                  level: 2
                  tags: [level-2]
                  title: {en: "Role-specific security training"}
                  text: {en: "Do developers and testers get security training for their own kind of work?"}
                  guidance: {en: "A tester needs to know other things than a programmer. Ask two people what they learned for their own work, and when the training was last updated."}
                  anchors:
                    none: {en: "The training is the same for everyone, or there is none."}
                    some: {en: "Fewer than half the people who develop software have completed training for their own work."}
                    most: {en: "At least half the people who develop software have completed training for their own work."}
                    all: {en: "All or nearly all the people who develop software have completed training for their own work, and this includes new and external staff."}
                  recommendation:
                    none: {en: "Ask testers, programmers and others which security task they find hardest, and prepare one lesson on it."}
                    some: {en: "Prepare training for the largest group that has none for its own kind of work."}
                    most: {en: "Include this training when new employees start, and invite the remaining people personally."}
                - id: G-EG-A-3
                  kind: question
                  ref: G-EG-A-3
                  assessable: true
                  scale: people
                  level: 3
                  tags: [level-3]
                  title: {en: "Tests of developers' security skills"}
                  text: {en: "Do you test whether developers know enough about security?"}
                  guidance: {en: "Ask which knowledge each job requires, and for the results of tests or certificates. What happens if a new employee lacks something?"}
                  anchors:
                    none: {en: "No, or you haven't defined what they need to know."}
                    some: {en: "Fewer than half the people who develop software have passed a test or hold a certificate."}
                    most: {en: "At least half the people who develop software have passed a test or hold a certificate."}
                    all: {en: "All or nearly all the people who develop software have passed a test or hold a certificate, and this includes new and external staff."}
                  recommendation:
                    none: {en: "Write down which security skills two kinds of job require, and who has them."}
                    some: {en: "Write down the security skills required of the largest group that is still missing, and test what people know."}
                    most: {en: "Test what new employees know when they start, and agree training with those who lack something."}
          - id: G-EG-B
            kind: stream
            ref: G-EG-B
            text: {en: "Organization and Culture"}
            children:
                - id: G-EG-B-1
                  kind: question
                  ref: G-EG-B-1
                  assessable: true
                  scale: teams
                  level: 1
                  tags: [level-1]
                  title: {en: "Security champions in development teams"}
                  text: {en: "Does each development team have a member who looks after security?"}
                  guidance: {en: "Such people are often called security champions. They need time for it. Ask a team for the name, the hours, and the last thing this person improved."}
                  anchors:
                    none: {en: "No, or no one has time for it."}
                    some: {en: "Fewer than half your teams have such a member with time for the task."}
                    most: {en: "At least half your teams have such a member with time for the task."}
                    all: {en: "All or nearly all your teams have such a member with time for the task, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Ask each team for a volunteer, and agree with the team's head on half a day per week for this task."}
                    some: {en: "Have experienced members help two new teams, and agree start dates with the others."}
                    most: {en: "Ask the remaining teams what keeps them from naming someone, and remove that obstacle."}
                - id: G-EG-B-2
                  kind: question
                  ref: G-EG-B-2
                  assessable: true
                  scale: depth
                  level: 2
                  tags: [level-2]
                  title: {en: "Expert security support for teams"}
                  text: {en: "Can development teams get help from security experts?"}
                  guidance: {en: "The experts may be few or work in different departments. Ask teams when they last used their help."}
                  anchors:
                    none: {en: "Teams ask colleagues whom they happen to know."}
                    some: {en: "Some experts help when asked, alongside their other work."}
                    most: {en: "A group of experts has this task and time for it. It advises teams and provides ready-made secure components. Most teams know how to reach it."}
                    all: {en: "The group supports all teams and decides together with them what to do first. It measures whether its work helps."}
                  recommendation:
                    none: {en: "Find out which experts teams already ask for help, and give these people one day per week for it."}
                    some: {en: "Give the experts a written task and fixed time, and have them provide a first ready-made solution."}
                    most: {en: "Ask all teams twice a year which support from the security experts helped, and let them vote on the next topics."}
                - id: G-EG-B-3
                  kind: question
                  ref: G-EG-B-3
                  assessable: true
                  scale: people
                  level: 3
                  tags: [level-3]
                  title: {en: "Sharing of security knowledge"}
                  text: {en: "Is there a common place where people share what they know about secure software?"}
                  guidance: {en: "It can be a website, a chat or a regular meeting. Look at the latest entries. Ask new employees whether they know it."}
                  anchors:
                    none: {en: "No, or hardly anyone uses it."}
                    some: {en: "Fewer than half the people who develop software use it."}
                    most: {en: "At least half the people who develop software use it."}
                    all: {en: "All or nearly all the people who develop software use it, and this includes new and external staff."}
                  recommendation:
                    none: {en: "Open one chat or page for secure software, and describe a real problem with its solution there each week."}
                    some: {en: "Find the teams that don't use it, and invite them with a topic from their own work."}
                    most: {en: "Show it to all new employees and external staff when they start."}
  - id: D
    kind: function
    ref: D
    text: {en: "Design"}
    guidance: {en: "Thinking about possible attacks before software is built."}
    children:
      - id: D-TA
        kind: practice
        ref: D-TA
        text: {en: "Threat Assessment"}
        guidance: {en: "How much harm an attack on each application could do, and how it could be attacked."}
        children:
          - id: D-TA-A
            kind: stream
            ref: D-TA-A
            text: {en: "Application Risk Profile"}
            children:
                - id: D-TA-A-1
                  kind: question
                  ref: D-TA-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Risk rating of applications"}
                  text: {en: "Do you know how much harm an attack on each of your applications could do?"}
                  guidance: {en: "A few questions are enough: which data does it contain, who can reach it, what does a failure cost? Many organisations then use classes such as low and high. Ask for the class of two applications, and the reasons."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have a class that is based on the same questions."}
                    most: {en: "At least half your applications have a class that is based on the same questions."}
                    all: {en: "All or nearly all your applications have a class that is based on the same questions, and the answers are recorded."}
                  recommendation:
                    none: {en: "Agree on five questions and the classes low, medium and high. Then rate your ten best-known applications."}
                    some: {en: "Rate the remaining applications, starting with those that can be reached from the internet."}
                    most: {en: "Rate each remaining application, or plan to switch it off."}
                - id: D-TA-A-2
                  kind: question
                  ref: D-TA-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Central register of application risks"}
                  text: {en: "Is there one list that shows which of your applications are at the highest risk?"}
                  guidance: {en: "Each must be rated in the same way. Ask which one is at the top, who is responsible for it, and how much damage is expected."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are in this list."}
                    most: {en: "At least half your applications are in this list."}
                    all: {en: "All or nearly all your applications are in this list, and it decides what is done first."}
                  recommendation:
                    none: {en: "List all applications with their class and a responsible person, and estimate the possible damage in money for the top five."}
                    some: {en: "Add the applications that are missing, starting with those at the highest risk."}
                    most: {en: "Add the remaining applications, and use the list to decide next year's work on security."}
                - id: D-TA-A-3
                  kind: question
                  ref: D-TA-A-3
                  assessable: true
                  scale: review
                  level: 3
                  tags: [level-3]
                  title: {en: "Review of application risk ratings"}
                  text: {en: "Do you regularly review how much harm an attack on your applications could do?"}
                  guidance: {en: "An application may have got new users or new data. Take one that changed recently, and ask whether it was rated again."}
                  anchors:
                    none: {en: "No, or they were never rated."}
                    some: {en: "Only after a cyber attack, or when an auditor or a customer complains."}
                    most: {en: "At least once a year. Changes are recorded."}
                    all: {en: "Every year, and also after major changes to an application. Its team is told the result."}
                  recommendation:
                    none: {en: "Rate the applications again that have changed most since the last time."}
                    some: {en: "Set a yearly date for this review, name a responsible person, and record each change with its reason."}
                    most: {en: "Decide which changes to an application lead to a new rating, and tell its team the result."}
          - id: D-TA-B
            kind: stream
            ref: D-TA-B
            text: {en: "Threat Modeling"}
            children:
                - id: D-TA-B-1
                  kind: question
                  ref: D-TA-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Threat models for applications"}
                  text: {en: "For each application, have you written down how it could be attacked?"}
                  guidance: {en: "Such a list is called a threat model. It also says what protects the application. Ask who helped to write one, and what was changed because of it."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have such a list."}
                    most: {en: "At least half your applications have such a list."}
                    all: {en: "All or nearly all your applications have such a list, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Spend two hours with the team of one important application, write down how it could be attacked, and plan what to do about it."}
                    some: {en: "Write down how each of the applications at the highest risk could be attacked, and plan what to do about it."}
                    most: {en: "Set a date for each remaining application, or write down why it isn't needed."}
                - id: D-TA-B-2
                  kind: question
                  ref: D-TA-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Common threat modelling method"}
                  text: {en: "Do all teams use the same method to find out how their application could be attacked?"}
                  guidance: {en: "Applications at high risk should be examined more thoroughly. Ask for the written steps, and compare two results."}
                  anchors:
                    none: {en: "There is no common method, or no one uses it."}
                    some: {en: "Fewer than half your applications have been examined with the common method."}
                    most: {en: "At least half your applications have been examined with the common method."}
                    all: {en: "All or nearly all your applications have been examined with the common method, and those at high risk were examined more thoroughly."}
                  recommendation:
                    none: {en: "Describe the method that has worked best, add a template, and train one person in each team."}
                    some: {en: "Use the common method for the applications at the highest risk that were examined differently."}
                    most: {en: "Use the common method for the remaining applications the next time their design changes."}
                - id: D-TA-B-3
                  kind: question
                  ref: D-TA-B-3
                  assessable: true
                  scale: review
                  level: 3
                  tags: [level-3]
                  title: {en: "Improvement of threat modelling"}
                  text: {en: "Do you improve the method with which you find possible attacks on your applications?"}
                  guidance: {en: "Take a security flaw that was found late. Had anyone thought of it? If not, was the method changed?"}
                  anchors:
                    none: {en: "No, or there is no common method."}
                    some: {en: "Only after a cyber attack, or when an auditor or a customer complains."}
                    most: {en: "It is reviewed at least once a year and changed if necessary."}
                    all: {en: "It is reviewed every year and after serious flaws. Teams are told what has changed."}
                  recommendation:
                    none: {en: "Take the last three serious flaws. Which question would have revealed them early? Add it to the method."}
                    some: {en: "Set a yearly date for reviewing the method, name a responsible person, and record each change with its reason."}
                    most: {en: "Decide which events lead to an extra review of the method, and tell teams what has changed."}
      - id: D-SR
        kind: practice
        ref: D-SR
        text: {en: "Security Requirements"}
        guidance: {en: "What software must do for security, also if others develop it."}
        children:
          - id: D-SR-A
            kind: stream
            ref: D-SR-A
            text: {en: "Software Requirements"}
            children:
                - id: D-SR-A-1
                  kind: question
                  ref: D-SR-A-1
                  assessable: true
                  scale: teams
                  level: 1
                  tags: [level-1]
                  title: {en: "Written security requirements"}
                  text: {en: "Before software is built, do teams write down how it must be protected?"}
                  guidance: {en: "“Must be secure” isn't enough; “customers see only their own orders” can be tested. Look at three larger tasks."}
                  anchors:
                    none: {en: "No team does this."}
                    some: {en: "Fewer than half your teams write down requirements that can be tested."}
                    most: {en: "At least half your teams write down requirements that can be tested."}
                    all: {en: "All or nearly all your teams write down requirements that can be tested, and recent tasks show this."}
                  recommendation:
                    none: {en: "Add one question to the form for new tasks: how must this be protected, and how is that tested?"}
                    some: {en: "Have a team that does this well show two other teams how it works."}
                    most: {en: "Ask the remaining teams what keeps them from writing this down, and remove that obstacle."}
                - id: D-SR-A-2
                  kind: question
                  ref: D-SR-A-2
                  assessable: true
                  scale: teams
                  level: 2
                  tags: [level-2]
                  title: {en: "Prioritisation of security requirements"}
                  text: {en: "Do teams decide which security requirements are the most important?"}
                  guidance: {en: "They should also know where each one comes from, for example a law or a past attack. Take two requirements, and ask."}
                  anchors:
                    none: {en: "It depends on who has an idea."}
                    some: {en: "Fewer than half your teams record the source of each requirement and how important it is."}
                    most: {en: "At least half your teams record the source of each requirement and how important it is."}
                    all: {en: "All or nearly all your teams record the source of each requirement and how important it is, and the sources are laws, risks and possible attacks."}
                  recommendation:
                    none: {en: "Note where each open security requirement comes from, and sort them by importance."}
                    some: {en: "Help two more teams to note the source and importance of their requirements."}
                    most: {en: "Agree with each remaining team when it will start doing this."}
                - id: D-SR-A-3
                  kind: question
                  ref: D-SR-A-3
                  assessable: true
                  scale: teams
                  level: 3
                  tags: [level-3]
                  title: {en: "Catalogue of security requirements"}
                  text: {en: "Is there a ready-made list of security requirements that teams can choose from?"}
                  guidance: {en: "One such requirement is that confidential data must be encrypted. The list saves work, and nothing is forgotten. Ask who looks after it, and when a team last added something."}
                  anchors:
                    none: {en: "No, or no team uses it."}
                    some: {en: "Fewer than half your teams choose from such a list."}
                    most: {en: "At least half your teams choose from such a list."}
                    all: {en: "All or nearly all your teams choose from such a list, and a named person keeps it up to date."}
                  recommendation:
                    none: {en: "Collect the best security requirements of three teams in one list, each with its test."}
                    some: {en: "Ask teams that don't use the list what is missing in it, and add that."}
                    most: {en: "Show the list to the remaining teams, and link it in the form for new tasks."}
          - id: D-SR-B
            kind: stream
            ref: D-SR-B
            text: {en: "Supplier Security"}
            children:
                - id: D-SR-B-1
                  kind: question
                  ref: D-SR-B-1
                  assessable: true
                  scale: suppliers
                  level: 1
                  tags: [level-1]
                  title: {en: "Vetting of software suppliers"}
                  text: {en: "Before you buy software or have it developed, do you check how secure the supplier is?"}
                  guidance: {en: "Include small companies and single developers. Ask what the last supplier answered, and who read it. Free components from the internet are covered by another question."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your software suppliers were checked before the contract was signed."}
                    most: {en: "At least half your software suppliers were checked before the contract was signed."}
                    all: {en: "All or nearly all your software suppliers were checked before the contract was signed, and the results are recorded."}
                  recommendation:
                    none: {en: "Write ten security questions for suppliers, and ask them before the next contract is signed."}
                    some: {en: "Find out which suppliers could cause the most damage, and check those that have never been checked."}
                    most: {en: "Check the remaining suppliers before their contracts are renewed, or write down why this isn't needed."}
                - id: D-SR-B-2
                  kind: question
                  ref: D-SR-B-2
                  assessable: true
                  scale: suppliers
                  level: 2
                  tags: [level-2]
                  title: {en: "Security terms in supplier contracts"}
                  text: {en: "Do contracts with software suppliers say exactly what they must do for security?"}
                  guidance: {en: "An example is that serious security flaws must be fixed within seven days. Look at two contracts, and ask whether anyone checks."}
                  anchors:
                    none: {en: "No, or only in general words."}
                    some: {en: "Fewer than half these contracts contain exact duties."}
                    most: {en: "At least half these contracts contain exact duties."}
                    all: {en: "All or nearly all these contracts contain exact duties, and someone checks whether they are met."}
                  recommendation:
                    none: {en: "Add three duties to your standard contract: fix flaws by a deadline, report attacks, and prove that the software was tested."}
                    some: {en: "Add exact duties to the contracts with your most important suppliers that lack them."}
                    most: {en: "Add exact duties to the remaining contracts when they are renewed, or record the exception."}
                - id: D-SR-B-3
                  kind: question
                  ref: D-SR-B-3
                  assessable: true
                  scale: suppliers
                  level: 3
                  tags: [level-3]
                  title: {en: "Security checks of supplied software"}
                  text: {en: "Is software from suppliers checked as strictly as your own?"}
                  guidance: {en: "The supplier can also prove that it does the same checks itself. Ask for the last application that was delivered."}
                  anchors:
                    none: {en: "It is accepted without these checks."}
                    some: {en: "Fewer than half your software suppliers deliver software that has passed the same or equal checks."}
                    most: {en: "At least half your software suppliers deliver software that has passed the same or equal checks."}
                    all: {en: "All or nearly all your software suppliers deliver software that has passed the same or equal checks, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Have the software of your largest supplier go through the same security checks as your own."}
                    some: {en: "Have the software of other important suppliers go through the same security checks as your own."}
                    most: {en: "Agree on equal checks with the remaining suppliers when their contracts are renewed."}
      - id: D-SA
        kind: practice
        ref: D-SA
        text: {en: "Secure Architecture"}
        guidance: {en: "Common principles, ready-made secure components and recommended technology."}
        children:
          - id: D-SA-A
            kind: stream
            ref: D-SA-A
            text: {en: "Architecture Design"}
            children:
                - id: D-SA-A-1
                  kind: question
                  ref: D-SA-A-1
                  assessable: true
                  scale: teams
                  level: 1
                  tags: [level-1]
                  title: {en: "Secure design principles"}
                  text: {en: "Do teams follow common principles when they design secure software?"}
                  guidance: {en: "An example is to give each user only the rights they need. Ask for something that was designed differently because of a principle."}
                  anchors:
                    none: {en: "There are no such principles, or teams don't know them."}
                    some: {en: "Fewer than half your teams follow them."}
                    most: {en: "At least half your teams follow them."}
                    all: {en: "All or nearly all your teams follow them, and they can name an example."}
                  recommendation:
                    none: {en: "Put the eight most important principles on one page, and use them when you plan the next application."}
                    some: {en: "Invite two more teams when a design is checked against the principles."}
                    most: {en: "Have the remaining teams check their designs against the principles, too."}
                - id: D-SA-A-2
                  kind: question
                  ref: D-SA-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Shared security services"}
                  text: {en: "Do your applications share ready-made security functions, such as one common sign-in?"}
                  guidance: {en: "If each team builds its own, there are more mistakes. Ask how many applications still check passwords themselves."}
                  anchors:
                    none: {en: "Each application has its own solution."}
                    some: {en: "Fewer than half your applications use shared functions that are well looked after."}
                    most: {en: "At least half your applications use shared functions that are well looked after."}
                    all: {en: "All or nearly all your applications use shared functions that are well looked after, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Choose one shared function, such as a common sign-in, describe how to use it, and move two applications to it."}
                    some: {en: "Move the applications at the highest risk that still have their own solution."}
                    most: {en: "Set a date for moving each remaining application, or record the exception."}
                - id: D-SA-A-3
                  kind: question
                  ref: D-SA-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Secure reference architectures"}
                  text: {en: "Are new applications based on a proven, secure model?"}
                  guidance: {en: "Such a model (a reference architecture) shows how a typical application is put together. Ask a team what it took over, and what it had to change."}
                  anchors:
                    none: {en: "There is no model, or no one uses it."}
                    some: {en: "Fewer than half your applications are based on one."}
                    most: {en: "At least half your applications are based on one."}
                    all: {en: "All or nearly all your applications are based on one, and differences are recorded."}
                  recommendation:
                    none: {en: "Describe how your best application is put together and protected, so that other teams can copy it."}
                    some: {en: "Make such a model for the most common kind of application that has none."}
                    most: {en: "Base the remaining applications on a model the next time they are redesigned, or record the exception."}
          - id: D-SA-B
            kind: stream
            ref: D-SA-B
            text: {en: "Technology Management"}
            children:
                - id: D-SA-B-1
                  kind: question
                  ref: D-SA-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Vetting of third-party technology"}
                  text: {en: "Before you build on other companies' technology, do you check how secure it is?"}
                  guidance: {en: "Examples are programming languages and ready-made building blocks. Ask for a list that says whether each one still gets updates and has known security flaws."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are based on technology that has been checked."}
                    most: {en: "At least half your applications are based on technology that has been checked."}
                    all: {en: "All or nearly all your applications are based on technology that has been checked, and the results are written down."}
                  recommendation:
                    none: {en: "List what your three most important applications are built on. Does it still get updates, and does it have known flaws?"}
                    some: {en: "Check the technology behind the applications at the highest risk that haven't been checked yet."}
                    most: {en: "Check the remaining technology, and plan to replace what no longer gets updates."}
                - id: D-SA-B-2
                  kind: question
                  ref: D-SA-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "List of recommended technologies"}
                  text: {en: "Is there a list of recommended technology that your teams use to build software?"}
                  guidance: {en: "If each team chooses freely, no one can keep track of security flaws. Ask how something gets onto the list."}
                  anchors:
                    none: {en: "No, or teams don't use it."}
                    some: {en: "Fewer than half your applications are based on recommended technology."}
                    most: {en: "At least half your applications are based on recommended technology."}
                    all: {en: "All or nearly all your applications are based on recommended technology, and the list explains how to use it securely."}
                  recommendation:
                    none: {en: "Agree on recommended technology for signing in, for storing data and for what users see, each with one page on how to use it securely."}
                    some: {en: "Find out which applications at the highest risk use other technology, and plan to replace it."}
                    most: {en: "Decide for each other technology in use whether to recommend it or replace it."}
                - id: D-SA-B-3
                  kind: question
                  ref: D-SA-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Detection of unapproved technologies"}
                  text: {en: "Would someone notice if a team built software with technology that isn't recommended?"}
                  guidance: {en: "Software can check this automatically. Exceptions should have an end date. Ask for the oldest technology in use."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are checked for this, and exceptions need approval."}
                    most: {en: "At least half your applications are checked for this, and exceptions need approval."}
                    all: {en: "All or nearly all your applications are checked for this, and exceptions need approval. Also, each exception has an end date."}
                  recommendation:
                    none: {en: "Compare the technology in all applications with the recommended list, and report the differences."}
                    some: {en: "Have this checked automatically for the applications at the highest risk."}
                    most: {en: "Have it checked for the remaining applications, and set an end date for every exception."}
  - id: I
    kind: function
    ref: I
    text: {en: "Implementation"}
    guidance: {en: "Building and deploying applications, and fixing security flaws."}
    children:
      - id: I-SB
        kind: practice
        ref: I-SB
        text: {en: "Secure Build"}
        guidance: {en: "How finished software is made from code, and which ready-made components it contains."}
        children:
          - id: I-SB-A
            kind: stream
            ref: I-SB-A
            text: {en: "Build Process"}
            children:
                - id: I-SB-A-1
                  kind: question
                  ref: I-SB-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Documented software builds"}
                  text: {en: "Are there written instructions for turning the code of each application into finished software?"}
                  guidance: {en: "This step is called a build. Ask a colleague who has never done it for this application to try it with the instructions."}
                  anchors:
                    none: {en: "It depends on what single people know."}
                    some: {en: "Fewer than half your applications have instructions that others can follow."}
                    most: {en: "At least half your applications have instructions that others can follow."}
                    all: {en: "All or nearly all your applications have instructions that others can follow, and they are kept up to date."}
                  recommendation:
                    none: {en: "Write down each step for your most important application, and have a colleague try the instructions."}
                    some: {en: "Write instructions for the applications at the highest risk that still depend on what single people know."}
                    most: {en: "Write instructions for each remaining application, or plan to switch it off."}
                - id: I-SB-A-2
                  kind: question
                  ref: I-SB-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Automated, protected software builds"}
                  text: {en: "Is program code turned into finished software automatically, on a protected system?"}
                  guidance: {en: "If someone does this on a laptop, a virus could slip in. Ask for steps that are still done by hand, and who can use the system."}
                  anchors:
                    none: {en: "This is done by hand or on personal computers."}
                    some: {en: "Fewer than half your applications are made automatically on a protected system."}
                    most: {en: "At least half your applications are made automatically on a protected system."}
                    all: {en: "All or nearly all your applications are made automatically on a protected system, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Move this work for one application to a protected system, and remove the steps that are done by hand."}
                    some: {en: "Have the applications at the highest risk made automatically on a protected system, with no steps by hand."}
                    most: {en: "Set a date for each remaining application, or record the exception."}
                - id: I-SB-A-3
                  kind: question
                  ref: I-SB-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Security gates in software builds"}
                  text: {en: "Is a new version stopped automatically if a serious security flaw is found in it?"}
                  guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask when this last happened, and who may decide to go on anyway."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications must pass security checks before each new version."}
                    most: {en: "At least half your applications must pass security checks before each new version."}
                    all: {en: "All or nearly all your applications must pass security checks before each new version, and you record who approved each exception."}
                  recommendation:
                    none: {en: "Have all new versions checked, and only warn at first. Set a date from which a serious flaw stops the new version."}
                    some: {en: "Let serious flaws stop new versions of the applications at the highest risk."}
                    most: {en: "Let serious flaws stop new versions of the remaining applications, and record who allowed an exception."}
          - id: I-SB-B
            kind: stream
            ref: I-SB-B
            text: {en: "Software Dependencies"}
            children:
                - id: I-SB-B-1
                  kind: question
                  ref: I-SB-B-1
                  assessable: true
                  essential: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Software bill of materials"}
                  text: {en: "Is there an up-to-date list of the ready-made components in each of your applications?"}
                  guidance: {en: "Most software contains free components from other developers. If one of them has a security flaw, the list (called an SBOM) shows which applications are affected. Ask for one."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have such a list."}
                    most: {en: "At least half your applications have such a list."}
                    all: {en: "All or nearly all your applications have such a list, and it is made automatically."}
                  recommendation:
                    none: {en: "Have the list made automatically for one application, and keep it with each version."}
                    some: {en: "Have it made for the applications at the highest risk that lack one."}
                    most: {en: "Have it made for the remaining applications, or record the exception."}
                - id: I-SB-B-2
                  kind: question
                  ref: I-SB-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Handling of vulnerable components"}
                  text: {en: "Have you defined what to do when a ready-made component in your software has a security flaw?"}
                  guidance: {en: "Most software contains free components from other developers. Rules should also say who may add a new one. Take the latest flaw that was in the news. Who heard of it, who decided what to do, and how quickly?"}
                  anchors:
                    none: {en: "Developers choose components freely and react as they see fit."}
                    some: {en: "Fewer than half your applications are covered by such rules."}
                    most: {en: "At least half your applications are covered by such rules."}
                    all: {en: "All or nearly all your applications are covered by such rules, and recent decisions are recorded."}
                  recommendation:
                    none: {en: "Name a person who decides about components with flaws, and set deadlines, shorter ones for serious flaws."}
                    some: {en: "Use these rules for the applications at the highest risk that aren't covered yet."}
                    most: {en: "Use them for the remaining applications, or record the exception."}
                - id: I-SB-B-3
                  kind: question
                  ref: I-SB-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Blocking of vulnerable components"}
                  text: {en: "Is a new version stopped if it contains a ready-made component with a known, serious security flaw?"}
                  guidance: {en: "Have a developer try it with an old component. Ask who can allow an exception, and for how long."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are protected in this way."}
                    most: {en: "At least half your applications are protected in this way."}
                    all: {en: "All or nearly all your applications are protected in this way, and each exception has an end date."}
                  recommendation:
                    none: {en: "Let one team try this first: stop new versions that contain a component with a serious flaw. Then include all teams."}
                    some: {en: "Stop new versions of the applications at the highest risk if they contain a component with a serious flaw."}
                    most: {en: "Stop new versions of any application that contain a component with a serious flaw. Set an end date for every exception."}
      - id: I-SD
        kind: practice
        ref: I-SD
        text: {en: "Secure Deployment"}
        guidance: {en: "How new versions are deployed, and how the passwords of applications are protected."}
        children:
          - id: I-SD-A
            kind: stream
            ref: I-SD-A
            text: {en: "Deployment Process"}
            children:
                - id: I-SD-A-1
                  kind: question
                  ref: I-SD-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Documented software deployment"}
                  text: {en: "Are there written steps for deploying a new version of your software?"}
                  guidance: {en: "A new version should be deployed in the same way each time. Ask who may do it, what is checked, and how to go back to the old version."}
                  anchors:
                    none: {en: "It is done differently each time."}
                    some: {en: "Fewer than half your applications have such written steps."}
                    most: {en: "At least half your applications have such written steps."}
                    all: {en: "All or nearly all your applications have such written steps, and they also say how to go back."}
                  recommendation:
                    none: {en: "Write a checklist for one application that also says how to go back to the old version. Have a second person follow it."}
                    some: {en: "Write down the steps for the applications at the highest risk that have none."}
                    most: {en: "Write down the steps for each remaining application, and how to go back."}
                - id: I-SD-A-2
                  kind: question
                  ref: I-SD-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Automated, secure deployment"}
                  text: {en: "Are new versions deployed automatically, after security checks?"}
                  guidance: {en: "People forget steps; computers don't. Ask what is checked, and whether someone could skip it."}
                  anchors:
                    none: {en: "It is done by hand, or without security checks."}
                    some: {en: "Fewer than half your applications are deployed automatically, with security checks."}
                    most: {en: "At least half your applications are deployed automatically, with security checks."}
                    all: {en: "All or nearly all your applications are deployed automatically, with security checks, in both test and production."}
                  recommendation:
                    none: {en: "Automate the deployment of one application, and add one security check before it."}
                    some: {en: "Automate the deployment of the applications at the highest risk, with a security check before it."}
                    most: {en: "Set a date for each remaining application, or record the exception."}
                - id: I-SD-A-3
                  kind: question
                  ref: I-SD-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Integrity of software releases"}
                  text: {en: "Can you be sure that only approved software reaches your customers, unchanged?"}
                  guidance: {en: "An electronic signature shows whether an application was changed on the way. Ask what happens if it doesn't match. Settings count, too."}
                  anchors:
                    none: {en: "This isn't checked."}
                    some: {en: "Fewer than half your applications are checked for changes and stopped if there are any."}
                    most: {en: "At least half your applications are checked for changes and stopped if there are any."}
                    all: {en: "All or nearly all your applications are checked for changes and stopped if there are any, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Sign one application electronically when it is finished, and check the signature before it is deployed."}
                    some: {en: "Add this check for the applications at the highest risk that lack it."}
                    most: {en: "Add it for the remaining applications, and include their settings."}
          - id: I-SD-B
            kind: stream
            ref: I-SD-B
            text: {en: "Secret Management"}
            children:
                - id: I-SD-B-1
                  kind: question
                  ref: I-SD-B-1
                  assessable: true
                  essential: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Restricted access to application secrets"}
                  text: {en: "Are the passwords that your applications use hidden from all but a few people?"}
                  guidance: {en: "An application needs, for example, a password to open the customer database. Ask how many people can read it. Search the program code and notes for one."}
                  anchors:
                    none: {en: "Such passwords can be found in code, notes or shared documents."}
                    some: {en: "Fewer than half your applications have passwords that only a few people can read."}
                    most: {en: "At least half your applications have passwords that only a few people can read."}
                    all: {en: "All or nearly all your applications have passwords that only a few people can read, and you record who they are."}
                  recommendation:
                    none: {en: "Remove such passwords from code and notes, replace them with new ones, and let only a few people read these."}
                    some: {en: "Limit who can read the passwords of the applications at the highest risk."}
                    most: {en: "Limit who can read the passwords of the remaining applications, and replace passwords that many people have seen."}
                - id: I-SD-B-2
                  kind: question
                  ref: I-SD-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Protected store for application secrets"}
                  text: {en: "Do your applications get their passwords automatically from a protected store?"}
                  guidance: {en: "This way, no one has to copy passwords by hand. Follow one password, and look for other places where it can be read. Test systems should have their own."}
                  anchors:
                    none: {en: "Passwords are copied by hand or stored in files."}
                    some: {en: "Fewer than half your applications get them from a protected store."}
                    most: {en: "At least half your applications get them from a protected store."}
                    all: {en: "All or nearly all your applications get them from a protected store, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Connect one application to a protected store for passwords, and remove its passwords from files."}
                    some: {en: "Connect the applications at the highest risk that still use copied passwords."}
                    most: {en: "Set a date for connecting each remaining application, or record the exception."}
                - id: I-SD-B-3
                  kind: question
                  ref: I-SD-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Rotation of application secrets"}
                  text: {en: "Are the passwords that your applications use changed regularly?"}
                  guidance: {en: "If a password is exposed, it must be revoked at once. Ask for the oldest password in use, and whether you can see who used it."}
                  anchors:
                    none: {en: "No, or only after an attack."}
                    some: {en: "Fewer than half your applications have passwords that are changed on fixed dates and blocked if they leak."}
                    most: {en: "At least half your applications have passwords that are changed on fixed dates and blocked if they leak."}
                    all: {en: "All or nearly all your applications have passwords that are changed on fixed dates and blocked if they leak, and the age of each is known."}
                  recommendation:
                    none: {en: "Decide how old each kind of password may get, and have one kind changed automatically."}
                    some: {en: "Have the passwords of the applications at the highest risk changed automatically."}
                    most: {en: "Set dates for changing the remaining passwords, starting with the oldest."}
      - id: I-DM
        kind: practice
        ref: I-DM
        text: {en: "Defect Management"}
        guidance: {en: "Recording and fixing security flaws, and learning from them."}
        children:
          - id: I-DM-A
            kind: stream
            ref: I-DM-A
            text: {en: "Defect Tracking"}
            children:
                - id: I-DM-A-1
                  kind: question
                  ref: I-DM-A-1
                  assessable: true
                  essential: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Central record of security flaws"}
                  text: {en: "Are all known security flaws in your software recorded in one place?"}
                  guidance: {en: "Reports of flaws may come from tests, customers or attacks. Look for one in an e-mail that was never recorded."}
                  anchors:
                    none: {en: "They are mentioned in e-mails or documents and forgotten."}
                    some: {en: "Fewer than half your applications have all known flaws recorded."}
                    most: {en: "At least half your applications have all known flaws recorded."}
                    all: {en: "All or nearly all your applications have all known flaws recorded, and this includes flaws that customers found."}
                  recommendation:
                    none: {en: "Take the flaws from the latest security test that are still open, and enter them in the list where your team plans its work."}
                    some: {en: "Record the known flaws of the applications at the highest risk that are missing."}
                    most: {en: "Record all flaws of the remaining applications, whether they come from tools, tests or users."}
                - id: I-DM-A-2
                  kind: question
                  ref: I-DM-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Severity rating of security flaws"}
                  text: {en: "Do all teams use the same scale for how serious a security flaw is?"}
                  guidance: {en: "Only then can management see which application has the most serious ones. Compare two “serious” flaws from different teams."}
                  anchors:
                    none: {en: "Each team uses its own, or none."}
                    some: {en: "Fewer than half your applications use the same scale and appear in one overview."}
                    most: {en: "At least half your applications use the same scale and appear in one overview."}
                    all: {en: "All or nearly all your applications use the same scale and appear in one overview, and management receives it."}
                  recommendation:
                    none: {en: "Agree on one scale with examples, and make a first overview of the flaws that are still open."}
                    some: {en: "Add the missing applications to the overview, starting with those at the highest risk."}
                    most: {en: "Add the remaining applications, rated on the common scale."}
                - id: I-DM-A-3
                  kind: question
                  ref: I-DM-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Deadlines for fixing security flaws"}
                  text: {en: "Are security flaws in your software fixed by a set deadline?"}
                  guidance: {en: "Serious ones need a shorter deadline. Look at the three oldest. For each, someone must have decided that the risk is acceptable, and until when."}
                  anchors:
                    none: {en: "There are no deadlines."}
                    some: {en: "Fewer than half your applications have deadlines, and management hears of overdue flaws."}
                    most: {en: "At least half your applications have deadlines, and management hears of overdue flaws."}
                    all: {en: "All or nearly all your applications have deadlines, and management hears of overdue flaws. You also record who accepted a delay."}
                  recommendation:
                    none: {en: "Agree deadlines, shorter ones for serious flaws, and report overdue flaws every week."}
                    some: {en: "Set deadlines for the applications at the highest risk that have none."}
                    most: {en: "Set deadlines for the remaining applications, and tell management about every overdue flaw."}
          - id: I-DM-B
            kind: stream
            ref: I-DM-B
            text: {en: "Metrics and Feedback"}
            children:
                - id: I-DM-B-1
                  kind: question
                  ref: I-DM-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Analysis of common security flaws"}
                  text: {en: "At least once a year, do you look at which kinds of security flaw occur most often?"}
                  guidance: {en: "A security flaw is a mistake in software that attackers can use. Simple numbers are enough. Ask for the last result, and what was concluded from it."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are included in this yearly review."}
                    most: {en: "At least half your applications are included in this yearly review."}
                    all: {en: "All or nearly all your applications are included in this yearly review, and the conclusions are written down."}
                  recommendation:
                    none: {en: "Count last year's security flaws by kind and age for your three most important applications."}
                    some: {en: "Include the applications at the highest risk that are missing."}
                    most: {en: "Include the remaining applications in the yearly review."}
                - id: I-DM-B-2
                  kind: question
                  ref: I-DM-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Prevention of recurring security flaws"}
                  text: {en: "If the same kind of security flaw occurs often, do you prevent it in all applications?"}
                  guidance: {en: "Training, ready-made components or automatic checks can help. Ask for the most frequent kind, and what was done."}
                  anchors:
                    none: {en: "Each flaw is fixed on its own."}
                    some: {en: "Fewer than half your applications have benefited from such measures."}
                    most: {en: "At least half your applications have benefited from such measures."}
                    all: {en: "All or nearly all your applications have benefited from such measures, and the measures are written down."}
                  recommendation:
                    none: {en: "Choose the most frequent kind of flaw, and prevent it with a ready-made component or an automatic check."}
                    some: {en: "Protect the applications at the highest risk against the most frequent kind of flaw."}
                    most: {en: "Protect the remaining applications against the most frequent kind of flaw."}
                - id: I-DM-B-3
                  kind: question
                  ref: I-DM-B-3
                  assessable: true
                  scale: review
                  level: 3
                  tags: [level-3]
                  title: {en: "Review of vulnerability metrics"}
                  text: {en: "Do you review whether your figures on security flaws are useful?"}
                  guidance: {en: "Ask which figure was dropped or added, and what changed in your plan for more secure software because of them."}
                  anchors:
                    none: {en: "No, or there are no figures."}
                    some: {en: "Only after a cyber attack, or when an auditor or a customer complains."}
                    most: {en: "At least once a year. Figures are changed if necessary."}
                    all: {en: "Every year and after major changes. The results become part of the plan for more secure software."}
                  recommendation:
                    none: {en: "Ask who has used each figure in the last six months, and drop those that no one used."}
                    some: {en: "Set a yearly date for reviewing the figures, name a responsible person, and record each change with its reason."}
                    most: {en: "Decide which events lead to an extra review, and use the results in your plan for more secure software."}
  - id: V
    kind: function
    ref: V
    text: {en: "Verification"}
    guidance: {en: "Checking whether software is as secure as it should be."}
    children:
      - id: V-AA
        kind: practice
        ref: V-AA
        text: {en: "Architecture Assessment"}
        guidance: {en: "Checking whether the design of an application protects it against attacks."}
        children:
          - id: V-AA-A
            kind: stream
            ref: V-AA-A
            text: {en: "Architecture Validation"}
            children:
                - id: V-AA-A-1
                  kind: question
                  ref: V-AA-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Peer review of security design"}
                  text: {en: "Has a second person checked how each application is protected?"}
                  guidance: {en: "Examples are sign-in, access rights and checks of what users enter. Ask for a drawing that shows the parts of the application, and who checked it."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have been checked in this way."}
                    most: {en: "At least half your applications have been checked in this way."}
                    all: {en: "All or nearly all your applications have been checked in this way, and the result is recorded."}
                  recommendation:
                    none: {en: "Draw the parts of one application, and go through with its team what protects each of them."}
                    some: {en: "Draw the parts of the applications at the highest risk, and check what protects each of them."}
                    most: {en: "Set a date for each remaining application, or write down why no check is needed."}
                - id: V-AA-A-2
                  kind: question
                  ref: V-AA-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Security review of system interfaces"}
                  text: {en: "Have you checked every point at which your applications exchange data with other systems?"}
                  guidance: {en: "Attackers often get in there. Ask for a list of these points, and what protects each one. The check must be repeated after major changes."}
                  anchors:
                    none: {en: "No, or there are no written steps for such checks."}
                    some: {en: "Fewer than half your applications have been checked point by point."}
                    most: {en: "At least half your applications have been checked point by point."}
                    all: {en: "All or nearly all your applications have been checked point by point, and this is repeated after major changes."}
                  recommendation:
                    none: {en: "List all points at which one application exchanges data with other systems, what protects each, and what is missing."}
                    some: {en: "Check the applications at the highest risk point by point."}
                    most: {en: "Set a date for each remaining application, and repeat the check after major changes."}
                - id: V-AA-A-3
                  kind: question
                  ref: V-AA-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Effectiveness of security controls"}
                  text: {en: "Can you prove that the protection built into your applications really works?"}
                  guidance: {en: "Ask for a test or a real attack in which it did. Ask which protection isn't worth its price."}
                  anchors:
                    none: {en: "Everyone assumes that it works."}
                    some: {en: "Fewer than half your applications have such proof from the last year."}
                    most: {en: "At least half your applications have such proof from the last year."}
                    all: {en: "All or nearly all your applications have such proof from the last year, and future applications are designed accordingly."}
                  recommendation:
                    none: {en: "Choose three kinds of protection, and find out from tests and past attacks whether they worked."}
                    some: {en: "Test the main protection of the applications at the highest risk that have no recent proof."}
                    most: {en: "Test the remaining applications, and use the results when you design new ones."}
          - id: V-AA-B
            kind: stream
            ref: V-AA-B
            text: {en: "Architecture Mitigation"}
            children:
                - id: V-AA-B-1
                  kind: question
                  ref: V-AA-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Design review against common attacks"}
                  text: {en: "Has each application been checked for the most common attacks?"}
                  guidance: {en: "A short list is enough, such as trying out passwords. Ask for which attacks there was no protection, and what was done."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have been checked."}
                    most: {en: "At least half your applications have been checked."}
                    all: {en: "All or nearly all your applications have been checked, and missing protection is planned."}
                  recommendation:
                    none: {en: "Check one application against a list of ten common attacks, and note what protects it against each."}
                    some: {en: "Check the applications at the highest risk that haven't been checked yet."}
                    most: {en: "Check the remaining applications, or write down why this isn't needed."}
                - id: V-AA-B-2
                  kind: question
                  ref: V-AA-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Coverage of identified threats"}
                  text: {en: "Is each application protected against every attack that you have thought of?"}
                  guidance: {en: "Many teams keep a list of possible attacks (a threat model). Pick three from it, and ask what protects the application against each. Someone from outside the team should check this."}
                  anchors:
                    none: {en: "No, or there is no such list."}
                    some: {en: "Fewer than half your applications have recorded protection against every attack on their list."}
                    most: {en: "At least half your applications have recorded protection against every attack on their list."}
                    all: {en: "All or nearly all your applications have recorded protection against every attack on their list, and it works, or there is a date for it."}
                  recommendation:
                    none: {en: "Take the list of possible attacks on one application. Note what protects it against each, and plan what is missing."}
                    some: {en: "Note what protects the applications at the highest risk against each possible attack."}
                    most: {en: "Note what protects the remaining applications against each possible attack, and set a date for everything that is missing."}
                - id: V-AA-B-3
                  kind: question
                  ref: V-AA-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Lessons from design reviews"}
                  text: {en: "If a check finds a weakness in how an application is designed, do other applications benefit?"}
                  guidance: {en: "New applications often start from a common model. Ask for a model that was improved because of such a check, and whether teams were told."}
                  anchors:
                    none: {en: "Only the application concerned is changed."}
                    some: {en: "Checks of fewer than half your applications have led to better common models."}
                    most: {en: "Checks of at least half your applications have led to better common models."}
                    all: {en: "Checks of all or nearly all your applications have led to better common models, and teams are told about changes."}
                  recommendation:
                    none: {en: "Compare the results of recent checks, and correct the most frequent weakness in the common model."}
                    some: {en: "Compare the results for the applications at the highest risk with the common models, and improve these."}
                    most: {en: "Make it the last step of every check to improve the common model."}
      - id: V-RT
        kind: practice
        ref: V-RT
        text: {en: "Requirements-driven Testing"}
        guidance: {en: "Testing that protection works and that misuse fails."}
        children:
          - id: V-RT-A
            kind: stream
            ref: V-RT-A
            text: {en: "Control Verification"}
            children:
                - id: V-RT-A-1
                  kind: question
                  ref: V-RT-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Testing of security controls"}
                  text: {en: "Do you test whether sign-in and the other security controls in your software work?"}
                  guidance: {en: "A good test tries something forbidden, such as opening another person's data. Ask for one, and when it was last run."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have such tests."}
                    most: {en: "At least half your applications have such tests."}
                    all: {en: "All or nearly all your applications have such tests, and the latest results are recorded."}
                  recommendation:
                    none: {en: "Write tests for one application that try something forbidden, such as opening another person's data."}
                    some: {en: "Write such tests for the applications at the highest risk that have none."}
                    most: {en: "Write such tests for the remaining applications."}
                - id: V-RT-A-2
                  kind: question
                  ref: V-RT-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Test coverage of security requirements"}
                  text: {en: "Is there a test for each security requirement?"}
                  guidance: {en: "A requirement could be that accounts are blocked after ten wrong passwords. Take three requirements, and ask for the tests and results. Tests by hand count if the steps are written down."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have such tests, which are run before each new version."}
                    most: {en: "At least half your applications have such tests, which are run before each new version."}
                    all: {en: "All or nearly all your applications have such tests, which are run before each new version, and the results are kept."}
                  recommendation:
                    none: {en: "Write a test for each security requirement of the next version before development starts."}
                    some: {en: "Write the missing tests for the applications at the highest risk."}
                    most: {en: "Write the missing tests for the remaining applications, and run them before each new version."}
                - id: V-RT-A-3
                  kind: question
                  ref: V-RT-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Regression tests for security fixes"}
                  text: {en: "After a security flaw has been fixed, does a test make sure that it doesn't come back?"}
                  guidance: {en: "A security flaw is a mistake in software that attackers can use. Such flaws often return with a later change. Take three that were fixed, and ask for the tests."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have automated tests for this."}
                    most: {en: "At least half your applications have automated tests for this."}
                    all: {en: "All or nearly all your applications have automated tests for this, and they are run with every change."}
                  recommendation:
                    none: {en: "Write a test for each of the last five flaws that were fixed, and from now on for every new one."}
                    some: {en: "Write tests for past flaws in the applications at the highest risk."}
                    most: {en: "Require such a test whenever a flaw is fixed in the remaining applications."}
          - id: V-RT-B
            kind: stream
            ref: V-RT-B
            text: {en: "Misuse/Abuse Testing"}
            children:
                - id: V-RT-B-1
                  kind: question
                  ref: V-RT-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Testing with invalid input"}
                  text: {en: "Do you test how your applications handle random or invalid input?"}
                  guidance: {en: "Attackers send unexpected data to make an application fail. Special tools do the same as a test, which is called fuzzing. Ask what was tested, and what was found."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have been tested with such a tool."}
                    most: {en: "At least half your applications have been tested with such a tool."}
                    all: {en: "All or nearly all your applications have been tested with such a tool, and every failure is investigated."}
                  recommendation:
                    none: {en: "Have a tool send meaningless data to one important function overnight, and see whether it fails."}
                    some: {en: "Have a tool send meaningless data to the main functions of the applications at the highest risk."}
                    most: {en: "Have a tool send meaningless data to the remaining applications, or record the exception."}
                - id: V-RT-B-2
                  kind: question
                  ref: V-RT-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Testing for fraud and misuse"}
                  text: {en: "Do you test whether someone could misuse your applications to cheat?"}
                  guidance: {en: "An example is to skip the payment in an online order. Take a function that handles money or data, and ask how someone could misuse it."}
                  anchors:
                    none: {en: "Only normal use is tested."}
                    some: {en: "Fewer than half your applications have been tested for misuse."}
                    most: {en: "At least half your applications have been tested for misuse."}
                    all: {en: "All or nearly all your applications have been tested for misuse, and the results are recorded."}
                  recommendation:
                    none: {en: "Write down three ways to cheat with your most valuable function, and try them."}
                    some: {en: "Try ways to cheat with the applications at the highest risk that haven't been tested for misuse."}
                    most: {en: "Try ways to cheat with the main functions of the remaining applications."}
                - id: V-RT-B-3
                  kind: question
                  ref: V-RT-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Security testing under overload"}
                  text: {en: "Do you test whether your applications stay secure when they are overloaded?"}
                  guidance: {en: "Attackers send so many requests that an application stops. Ask at what point this happens, and whether attackers could then get in."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have been tested for this."}
                    most: {en: "At least half your applications have been tested for this."}
                    all: {en: "All or nearly all your applications have been tested for this, and the limits are known."}
                  recommendation:
                    none: {en: "Find the request that takes one application the longest, and measure how many of them make it stop."}
                    some: {en: "Test the applications at the highest risk that haven't been tested yet."}
                    most: {en: "Test the remaining applications, or write down why this isn't needed."}
      - id: V-ST
        kind: practice
        ref: V-ST
        text: {en: "Security Testing"}
        guidance: {en: "Automated scans for security flaws, and tests by specialists."}
        children:
          - id: V-ST-A
            kind: stream
            ref: V-ST-A
            text: {en: "Scalable Baseline"}
            children:
                - id: V-ST-A-1
                  kind: question
                  ref: V-ST-A-1
                  assessable: true
                  essential: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Automated vulnerability scanning"}
                  text: {en: "Are your applications scanned for security flaws automatically?"}
                  guidance: {en: "Special tools do this. Ask when they were last used, and what was done about the results."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are scanned in this way."}
                    most: {en: "At least half your applications are scanned in this way."}
                    all: {en: "All or nearly all your applications are scanned in this way, and the findings are followed up."}
                  recommendation:
                    none: {en: "Have a tool search your three most important applications, and go through the results with their teams."}
                    some: {en: "Have a tool search for flaws in the highest-risk applications that aren't scanned yet."}
                    most: {en: "Have a tool search for flaws in the remaining applications, or record the exception."}
                - id: V-ST-A-2
                  kind: question
                  ref: V-ST-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Tuning of vulnerability scanners"}
                  text: {en: "Are the tools that scan your applications for security flaws tuned so that they rarely raise false alarms?"}
                  guidance: {en: "If there are too many, developers stop reading the alarms. The settings should fit each application. Ask how many alarms are false."}
                  anchors:
                    none: {en: "They run with standard settings."}
                    some: {en: "Fewer than half your applications are scanned with tuned tools."}
                    most: {en: "At least half your applications are scanned with tuned tools."}
                    all: {en: "All or nearly all your applications are scanned with tuned tools, and each ignored alarm has a written reason."}
                  recommendation:
                    none: {en: "Adjust the tool for one application: let it sign in like a user, and have it look for two mistakes that your developers often make."}
                    some: {en: "Adjust the tools for the applications at the highest risk that still use standard settings."}
                    most: {en: "Adjust them for the remaining applications, and write down why an alarm is ignored."}
                - id: V-ST-A-3
                  kind: question
                  ref: V-ST-A-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Security tests on every change"}
                  text: {en: "Is each change to your software automatically tested for security flaws?"}
                  guidance: {en: "Developers should see the result at once. Ask who decides what to do about it."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are tested with each change."}
                    most: {en: "At least half your applications are tested with each change."}
                    all: {en: "All or nearly all your applications are tested with each change, and someone acts on the results."}
                  recommendation:
                    none: {en: "Have each change to one application tested automatically, and show developers the results at once."}
                    some: {en: "Have each change to the applications at the highest risk tested automatically."}
                    most: {en: "Have each change to the remaining applications tested automatically, and decide who acts on the results."}
          - id: V-ST-B
            kind: stream
            ref: V-ST-B
            text: {en: "Deep Understanding"}
            children:
                - id: V-ST-B-1
                  kind: question
                  ref: V-ST-B-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Expert review of sensitive code"}
                  text: {en: "Do experts read the most sensitive parts of your program code?"}
                  guidance: {en: "Experts find mistakes that no tool notices. Sensitive parts are, for example, sign-in and payment. Ask who did this last, and what was found."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications have been checked by experts in this way."}
                    most: {en: "At least half your applications have been checked by experts in this way."}
                    all: {en: "All or nearly all your applications have been checked by experts in this way, and the results are recorded."}
                  recommendation:
                    none: {en: "Choose two sensitive parts, such as sign-in and payment, and have an experienced colleague read each for half a day."}
                    some: {en: "Set dates for this in the applications at the highest risk that haven't been checked yet."}
                    most: {en: "Set dates for the sensitive parts of the remaining applications."}
                - id: V-ST-B-2
                  kind: question
                  ref: V-ST-B-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Penetration tests"}
                  text: {en: "Do specialists regularly try to break into your applications, on your behalf?"}
                  guidance: {en: "This is called a penetration test. Applications at high risk need it more often. Ask what was tested last, and whether what they found was fixed and tested again."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are tested regularly."}
                    most: {en: "At least half your applications are tested regularly."}
                    all: {en: "All or nearly all your applications are tested regularly, and flaws are tested again after they have been fixed."}
                  recommendation:
                    none: {en: "Have specialists test the application at the highest risk, and plan time for corrections and a second test."}
                    some: {en: "Plan a test this year for the other applications at high risk that have had none."}
                    most: {en: "Decide how often each remaining application is tested, or record the exception."}
                - id: V-ST-B-3
                  kind: question
                  ref: V-ST-B-3
                  assessable: true
                  scale: apps
                  level: 3
                  tags: [level-3]
                  title: {en: "Lessons from security tests"}
                  text: {en: "Do you change the way you develop software when security tests find something?"}
                  guidance: {en: "It is better to avoid a mistake than to correct it each time. Ask for new training or new rules that followed a test."}
                  anchors:
                    none: {en: "Flaws are fixed, but everything else stays the same."}
                    some: {en: "Fewer than half your applications are developed differently because of test results."}
                    most: {en: "At least half your applications are developed differently because of test results."}
                    all: {en: "All or nearly all your applications are developed differently because of test results, and testers help from the planning stage."}
                  recommendation:
                    none: {en: "Go through the latest test report with the team. At which step could each flaw have been avoided?"}
                    some: {en: "Go through test reports with the teams whose applications are at the highest risk. Agree with each on one change in how it works."}
                    most: {en: "Go through test reports with the remaining teams, and have testers help from the planning stage."}
  - id: O
    kind: function
    ref: O
    text: {en: "Operations"}
    guidance: {en: "Noticing attacks, keeping systems up to date, and looking after data."}
    children:
      - id: O-IM
        kind: practice
        ref: O-IM
        text: {en: "Incident Management"}
        guidance: {en: "Noticing attacks on your applications, and reacting to them."}
        children:
          - id: O-IM-A
            kind: stream
            ref: O-IM-A
            text: {en: "Incident Detection"}
            children:
                - id: O-IM-A-1
                  kind: question
                  ref: O-IM-A-1
                  assessable: true
                  essential: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Monitoring of applications for attacks"}
                  text: {en: "Does someone check whether your applications are being attacked?"}
                  guidance: {en: "Applications record, for example, who signed in or was refused. Ask who last looked at these records, and what they looked for."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are checked for signs of an attack."}
                    most: {en: "At least half your applications are checked for signs of an attack."}
                    all: {en: "All or nearly all your applications are checked for signs of an attack, and each check is recorded."}
                  recommendation:
                    none: {en: "Name a person who checks the records of your most important application every week, and list what to look for."}
                    some: {en: "Include the applications at the highest risk that are missing."}
                    most: {en: "Include the remaining applications, or record the exception."}
                - id: O-IM-A-2
                  kind: question
                  ref: O-IM-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Handling of security alerts"}
                  text: {en: "If an application raises an alarm, is it clear who looks into it?"}
                  guidance: {en: "Written rules should say what raises an alarm, and how quickly someone must react. Take the last alarm, and ask what happened."}
                  anchors:
                    none: {en: "No, or there are no alarms."}
                    some: {en: "Fewer than half your applications have alarms and written rules for them."}
                    most: {en: "At least half your applications have alarms and written rules for them."}
                    all: {en: "All or nearly all your applications have alarms and written rules for them, and recent alarms were looked into in time."}
                  recommendation:
                    none: {en: "Choose five events that raise an alarm. Decide who receives it, and what this person checks first."}
                    some: {en: "Set up alarms for the applications at the highest risk that have none."}
                    most: {en: "Set up alarms for the remaining applications, or record the exception."}
                - id: O-IM-A-3
                  kind: question
                  ref: O-IM-A-3
                  assessable: true
                  scale: review
                  level: 3
                  tags: [level-3]
                  title: {en: "Improvement of attack detection"}
                  text: {en: "Do you get better at noticing attacks on your applications?"}
                  guidance: {en: "Ask for an attack or a test that was noticed late, and what has changed since."}
                  anchors:
                    none: {en: "Alarms and responsibilities were never reviewed, or there are none."}
                    some: {en: "Only after a cyber attack, or when an auditor or a customer complains."}
                    most: {en: "This is reviewed at least once a year and changed if necessary."}
                    all: {en: "This is reviewed every year and after major changes. The people on duty are told what has changed."}
                  recommendation:
                    none: {en: "Imitate one step of an attack, and see whether an alarm is raised and someone reacts."}
                    some: {en: "Set a yearly date for reviewing alarms and responsibilities, name a person, and record each change with its reason."}
                    most: {en: "Decide which events lead to an extra review, and tell the people on duty what has changed."}
          - id: O-IM-B
            kind: stream
            ref: O-IM-B
            text: {en: "Incident Response"}
            children:
                - id: O-IM-B-1
                  kind: question
                  ref: O-IM-B-1
                  assessable: true
                  essential: true
                  scale: depth
                  level: 1
                  tags: [level-1]
                  title: {en: "Named lead for security incidents"}
                  text: {en: "When one of your applications is attacked, is a named person in charge?"}
                  guidance: {en: "Ask about the last attack, however small. Who led, and what was written down?"}
                  anchors:
                    none: {en: "No, and nothing is written down."}
                    some: {en: "Whoever is available takes care of it. Notes are incomplete."}
                    most: {en: "A named person is in charge. Usually, there are notes on what happened and what was decided."}
                    all: {en: "This person or a deputy can be reached at any time. Everything is written down, from the first report to the end."}
                  recommendation:
                    none: {en: "Name a person who leads in an attack and a deputy, and prepare a form for notes."}
                    some: {en: "Keep notes on every attack, however small: what happened when, what was decided, and how it ended."}
                    most: {en: "Make sure that the person or the deputy can be reached at any time, and check every month whether the notes are complete."}
                - id: O-IM-B-2
                  kind: question
                  ref: O-IM-B-2
                  assessable: true
                  essential: true
                  scale: depth
                  level: 2
                  tags: [level-2]
                  title: {en: "Incident response plan"}
                  text: {en: "Do people know what to do when one of your applications is attacked?"}
                  guidance: {en: "Ask a person on call for the first step. Look for written instructions, phone numbers, and notes on what was learned last time."}
                  anchors:
                    none: {en: "People improvise."}
                    some: {en: "There is a rough plan, and people know parts of it."}
                    most: {en: "There is a written plan that says who does what. People are trained and usually follow it. Afterwards, they write down what to do better."}
                    all: {en: "There are also instructions for the most likely attacks. People practise regularly, and the causes of past attacks have been removed."}
                  recommendation:
                    none: {en: "Write one page, based on the last attack: who does what, which cases are serious, and what are the first steps?"}
                    some: {en: "Train everyone involved in the plan, and discuss each serious attack afterwards."}
                    most: {en: "Practise twice a year, and write step-by-step instructions for the three most likely attacks."}
                - id: O-IM-B-3
                  kind: question
                  ref: O-IM-B-3
                  assessable: true
                  scale: depth
                  level: 3
                  tags: [level-3]
                  title: {en: "Incident response team"}
                  text: {en: "Can a trained team help quickly when one of your applications is attacked?"}
                  guidance: {en: "It may come from several departments or another company. Ask who belongs to it, when it can be reached, and when it last practised."}
                  anchors:
                    none: {en: "Help has to be found during the attack."}
                    some: {en: "Team members are named, but they lack time or tools, or may not decide anything."}
                    most: {en: "A team with tools and the power to decide can be reached at agreed hours. Outside help comes if needed."}
                    all: {en: "The team also practises regularly, helps to prevent attacks, and measures how well it does."}
                  recommendation:
                    none: {en: "Name five people from development, operations and communications as the team, and hold a first meeting."}
                    some: {en: "Give the team tools, the power to decide and a plan of who is on call. Sign a contract with outside experts."}
                    most: {en: "Train the team every quarter, measure how quickly it reacts, and let it work on preventing attacks in between."}
      - id: O-EM
        kind: practice
        ref: O-EM
        text: {en: "Environment Management"}
        guidance: {en: "Secure settings and security updates for the systems that your applications run on."}
        children:
          - id: O-EM-A
            kind: stream
            ref: O-EM-A
            text: {en: "Configuration Hardening"}
            children:
                - id: O-EM-A-1
                  kind: question
                  ref: O-EM-A-1
                  assessable: true
                  scale: systems
                  level: 1
                  tags: [level-1]
                  title: {en: "Secure server configuration"}
                  text: {en: "Are the servers that your applications run on configured securely?"}
                  guidance: {en: "An example is to change default passwords and switch off functions that no one needs. Pick a server, and ask what was changed."}
                  anchors:
                    none: {en: "They run with standard settings."}
                    some: {en: "Fewer than half your systems are set up securely."}
                    most: {en: "At least half your systems are set up securely."}
                    all: {en: "All or nearly all your systems are set up securely, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Use a recognised guide to set up the servers of the application that is easiest to reach from the internet, and note what you changed."}
                    some: {en: "Use a recognised guide to set up the systems that can be reached from the internet and still have standard settings."}
                    most: {en: "Use a recognised guide to set up the remaining systems, or write down what protects them instead."}
                - id: O-EM-A-2
                  kind: question
                  ref: O-EM-A-2
                  assessable: true
                  scale: systems
                  level: 2
                  tags: [level-2]
                  title: {en: "Secure configuration standards"}
                  text: {en: "Do written rules say which settings are secure for each kind of system?"}
                  guidance: {en: "With such rules, new servers are secure from the start. Ask who looks after these rules, and how a new server gets its settings."}
                  anchors:
                    none: {en: "It depends on the administrator."}
                    some: {en: "Fewer than half your systems follow such written rules."}
                    most: {en: "At least half your systems follow such written rules."}
                    all: {en: "All or nearly all your systems follow such written rules, and there is a reason for each difference."}
                  recommendation:
                    none: {en: "Write down the settings of one secure server, and use them for all new ones."}
                    some: {en: "Use these settings for systems that can be reached from the internet and don't have them yet."}
                    most: {en: "Use them for the remaining systems, or write down what protects these instead."}
                - id: O-EM-A-3
                  kind: question
                  ref: O-EM-A-3
                  assessable: true
                  scale: systems
                  level: 3
                  tags: [level-3]
                  title: {en: "Detection of insecure settings"}
                  text: {en: "Would someone notice if the settings of a system were no longer secure?"}
                  guidance: {en: "People change settings in a hurry and forget to change them back. Ask for the last check, and how quickly mistakes were corrected."}
                  anchors:
                    none: {en: "This isn't checked."}
                    some: {en: "Fewer than half your systems are checked regularly, and mistakes are corrected."}
                    most: {en: "At least half your systems are checked regularly, and mistakes are corrected."}
                    all: {en: "All or nearly all your systems are checked regularly, and mistakes are corrected. Also, this is done within a set time."}
                  recommendation:
                    none: {en: "Choose one kind of system, have its settings checked automatically every week, and correct the differences."}
                    some: {en: "Include all systems that can be reached from the internet."}
                    most: {en: "Include the remaining systems, or write down what protects them instead."}
          - id: O-EM-B
            kind: stream
            ref: O-EM-B
            text: {en: "Patching and Updating"}
            children:
                - id: O-EM-B-1
                  kind: question
                  ref: O-EM-B-1
                  assessable: true
                  essential: true
                  scale: systems
                  level: 1
                  tags: [level-1]
                  title: {en: "Installation of security updates"}
                  text: {en: "Do the systems that your applications run on get security updates?"}
                  guidance: {en: "These updates correct mistakes in software that attackers could use. Ask who follows the warnings, and when the last three updates were installed."}
                  anchors:
                    none: {en: "Only after something has gone wrong."}
                    some: {en: "Fewer than half your systems get an update when a security flaw becomes known."}
                    most: {en: "At least half your systems get an update when a security flaw becomes known."}
                    all: {en: "All or nearly all your systems get an update when a security flaw becomes known, and exceptions are recorded."}
                  recommendation:
                    none: {en: "List the software on the system that is easiest to reach from the internet, and subscribe to the manufacturers' warnings."}
                    some: {en: "Install the missing updates on all systems that can be reached from the internet."}
                    most: {en: "Install them on the remaining systems, or write down what protects these instead."}
                - id: O-EM-B-2
                  kind: question
                  ref: O-EM-B-2
                  assessable: true
                  scale: systems
                  level: 2
                  tags: [level-2]
                  title: {en: "Deadlines for security updates"}
                  text: {en: "Are there deadlines for installing security updates?"}
                  guidance: {en: "Urgent ones need a shorter deadline. Updates should be tested first. Ask for which systems there are no rules."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your systems have deadlines and tests for updates."}
                    most: {en: "At least half your systems have deadlines and tests for updates."}
                    all: {en: "All or nearly all your systems have deadlines and tests for updates, and exceptions are recorded."}
                  recommendation:
                    none: {en: "Set deadlines, shorter ones for urgent updates, reserve a fixed time each week, and record what was installed."}
                    some: {en: "Use these rules for all systems that can be reached from the internet."}
                    most: {en: "Use them for the remaining systems, or write down what protects these instead."}
                - id: O-EM-B-3
                  kind: question
                  ref: O-EM-B-3
                  assessable: true
                  scale: systems
                  level: 3
                  tags: [level-3]
                  title: {en: "Overview of missing security updates"}
                  text: {en: "Can you see which systems are missing security updates?"}
                  guidance: {en: "Look for an up-to-date overview. It should say who takes care of the oldest missing updates, and which software will soon get no more updates."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your systems are in such an overview, and someone acts if an update is late."}
                    most: {en: "At least half your systems are in such an overview, and someone acts if an update is late."}
                    all: {en: "All or nearly all your systems are in such an overview, and someone acts if an update is late. Also, each late update has a new date."}
                  recommendation:
                    none: {en: "Make an automatic overview of missing updates, and discuss the five oldest ones with the people responsible."}
                    some: {en: "Add all systems that can be reached from the internet to the overview."}
                    most: {en: "Add the remaining systems, and follow up every missed deadline."}
      - id: O-OM
        kind: practice
        ref: O-OM
        text: {en: "Operational Management"}
        guidance: {en: "Protecting data, and switching off what no one needs any more."}
        children:
          - id: O-OM-A
            kind: stream
            ref: O-OM-A
            text: {en: "Data Protection"}
            children:
                - id: O-OM-A-1
                  kind: question
                  ref: O-OM-A-1
                  assessable: true
                  scale: apps
                  level: 1
                  tags: [level-1]
                  title: {en: "Identification of confidential data"}
                  text: {en: "Do you know which of your applications contain confidential data?"}
                  guidance: {en: "This data needs more protection, also in tests and backup copies. Ask a team which of its data is confidential, and what it does differently."}
                  anchors:
                    none: {en: "This isn't written down."}
                    some: {en: "For fewer than half your applications, confidential data is documented and protected accordingly."}
                    most: {en: "For at least half your applications, confidential data is documented and protected accordingly."}
                    all: {en: "For all or nearly all your applications, confidential data is documented and protected accordingly. This includes copies for tests and backups."}
                  recommendation:
                    none: {en: "Find out which data of your most important application is confidential, and search for copies where they don't belong."}
                    some: {en: "Find the confidential data of the applications at the highest risk, and search for copies where they don't belong."}
                    most: {en: "Find the confidential data of the remaining applications, including copies for tests and backups."}
                - id: O-OM-A-2
                  kind: question
                  ref: O-OM-A-2
                  assessable: true
                  scale: apps
                  level: 2
                  tags: [level-2]
                  title: {en: "Inventory of application data"}
                  text: {en: "Is there a list of which data your applications store, and where?"}
                  guidance: {en: "Take one kind of personal data, such as addresses. Compare the list with the real systems. It should also say when data is deleted."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your applications are in such a list."}
                    most: {en: "At least half your applications are in such a list."}
                    all: {en: "All or nearly all your applications are in such a list, and a check showed that it is right."}
                  recommendation:
                    none: {en: "Start a list with the five most sensitive kinds of data, where each is stored, and who is responsible."}
                    some: {en: "Add the applications at the highest risk that are missing."}
                    most: {en: "Add the remaining applications, and compare some entries with the real systems."}
                - id: O-OM-A-3
                  kind: question
                  ref: O-OM-A-3
                  assessable: true
                  scale: review
                  level: 3
                  tags: [level-3]
                  title: {en: "Regular review of stored data"}
                  text: {en: "Do you regularly review which data your applications store and how it is protected?"}
                  guidance: {en: "Ask what was last changed, and why. Ask whether someone searches for data in the wrong place, and tests whether it can be restored and deleted."}
                  anchors:
                    none: {en: "No, or there are no rules and no list."}
                    some: {en: "Only after a cyber attack, or when an auditor or a customer complains."}
                    most: {en: "At least once a year. The list and the rules are changed if necessary."}
                    all: {en: "Every year and after major changes. Teams are told what has changed."}
                  recommendation:
                    none: {en: "Search one system for data that isn't in the list, and correct the system or the list."}
                    some: {en: "Set a yearly date for reviewing the list and the rules, name a responsible person, and record each change."}
                    most: {en: "Decide which events lead to an extra review, and tell teams what has changed."}
          - id: O-OM-B
            kind: stream
            ref: O-OM-B
            text: {en: "System Decommissioning / Legacy Management"}
            children:
                - id: O-OM-B-1
                  kind: question
                  ref: O-OM-B-1
                  assessable: true
                  scale: systems
                  level: 1
                  tags: [level-1]
                  title: {en: "Removal of unused applications"}
                  text: {en: "Are applications and accounts removed when no one uses them any more?"}
                  guidance: {en: "Forgotten systems get no updates and are an easy target. Ask which ones were removed last, and search for old test systems."}
                  anchors:
                    none: {en: "They keep running."}
                    some: {en: "Fewer than half the unused ones are found and switched off."}
                    most: {en: "At least half the unused ones are found and switched off."}
                    all: {en: "All or nearly all the unused ones are found and switched off, and exceptions are recorded."}
                  recommendation:
                    none: {en: "List systems that hardly anyone has used in the last 90 days, ask the people responsible, and switch off the first three."}
                    some: {en: "Switch off unused systems that can be reached from the internet."}
                    most: {en: "Set a date for switching off each remaining one, or write down why it must stay."}
                - id: O-OM-B-2
                  kind: question
                  ref: O-OM-B-2
                  assessable: true
                  scale: systems
                  level: 2
                  tags: [level-2]
                  title: {en: "Procedure for retiring systems"}
                  text: {en: "When an old system is switched off, is it clear what must be done?"}
                  guidance: {en: "Data must be saved or deleted, and access removed. Other systems may still need it. Include customers who use old versions."}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half the old systems were switched off following written steps."}
                    most: {en: "At least half the old systems were switched off following written steps."}
                    all: {en: "All or nearly all the old systems were switched off following written steps, and there is a record for each."}
                  recommendation:
                    none: {en: "Write a checklist based on the last system you switched off: data, access, and other systems that need it."}
                    some: {en: "Use the checklist for every system that can be reached from the internet."}
                    most: {en: "Use the checklist for every system that is switched off, and keep a record of each."}
                - id: O-OM-B-3
                  kind: question
                  ref: O-OM-B-3
                  assessable: true
                  scale: systems
                  level: 3
                  tags: [level-3]
                  title: {en: "Tracking of end-of-support dates"}
                  text: {en: "Do you know until when the software you depend on will get security updates?"}
                  guidance: {en: "After that date, new security flaws stay open. Take one application, and ask for the date of each of its components. Is the replacement planned and paid for?"}
                  anchors:
                    none: {en: "No."}
                    some: {en: "Fewer than half your systems have a known end date and a planned replacement."}
                    most: {en: "At least half your systems have a known end date and a planned replacement."}
                    all: {en: "All or nearly all your systems have a known end date and a planned replacement, and the replacement is budgeted."}
                  recommendation:
                    none: {en: "List until when each component of your most important system gets updates, and plan the first replacement."}
                    some: {en: "For systems that can be reached from the internet, list until when each component gets updates."}
                    most: {en: "List until when the components of the remaining systems get updates, and include the replacements in the budget."}
