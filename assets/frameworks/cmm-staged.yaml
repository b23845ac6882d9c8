# Staged process maturity, based on the CMM: five levels with their process areas. All texts are original.
muster_pack: 1
id: cmm-staged
version: "1.1"
title: {en: "Staged process maturity (CMM)"}
purpose:
  en: "Determines which of five maturity levels an organisation has reached: Initial, Managed, Defined, Quantitatively managed or Optimizing. A level is reached when every process area of that level and of all levels below it is satisfied. A single gap at level 2 therefore keeps an organisation at level 1. The process areas are general and suit security work as well as other work. To use your own list, export this framework, edit it and import it again. Answers should describe actual practice in recent projects and services, not written procedures."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Questions, guidance and advice are original. The five levels and the staged rule come from the Capability Maturity Model of the Software Engineering Institute (CMU/SEI-93-TR-24, 1993). Level names and the grouping of process areas follow its successors. This isn't an appraisal under any trademarked method."
languages: [en]

headline:
  text:
    en: "The processes are at maturity level “{tier}”"

scales:
  # These process areas exist in every organisation, so “not applicable” isn't available.
  goal:
    na: deny
    range: ["0", "2"]
    options:
      - {id: "no", label: {en: "Not satisfied"}, value: "0", met: false, credit: "0"}
      - {id: partly, label: {en: "Partially satisfied"}, value: "1", met: false, credit: "0.5"}
      - {id: "yes", label: {en: "Satisfied"}, value: "2", met: true, credit: "1"}
  # For organisations without suppliers or without solution development.
  goal-if-any:
    na: allow
    range: ["0", "2"]
    options:
      - {id: "no", label: {en: "Not satisfied"}, value: "0", met: false, credit: "0"}
      - {id: partly, label: {en: "Partially satisfied"}, value: "1", met: false, credit: "0.5"}
      - {id: "yes", label: {en: "Satisfied"}, value: "2", met: true, credit: "1"}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

measures:
  # For information only. The maturity level depends on which goals are satisfied, not on percentages.
  - id: satisfied
    title: {en: "Percent satisfied, with half credit for partially satisfied goals"}
    at: dimension
    of: items
    op: share
    count: credit
    weight: none
    blank: skip
    na: exclude
    times: "100"
  - id: area-satisfied
    title: {en: "Percent of goals satisfied"}
    at: area
    of: items
    op: share
    count: met
    weight: none
    blank: worst
    na: exclude
    times: "100"

ladders:
  - id: level
    title: {en: "Maturity level"}
    at: root
    mode: cumulative
    na: exclude
    rungs:
      - id: level-1
        name: {en: "1 Initial"}
        text: {en: "Results depend on individuals and their effort. Successes can't be repeated reliably."}
      - id: level-2
        name: {en: "2 Managed"}
        text: {en: "Each project or service is planned, monitored and controlled."}
        require:
          - all_met: {where: {level_max: 2}}
      - id: level-3
        name: {en: "3 Defined"}
        text: {en: "The organisation has standard processes. Teams tailor them, and they are improved according to a plan."}
        require:
          - all_met: {where: {level_max: 3}}
      - id: level-4
        name: {en: "4 Quantitatively managed"}
        text: {en: "Process performance is measured and predictable within limits."}
        require:
          - all_met: {where: {level_max: 4}}
      - id: level-5
        name: {en: "5 Optimizing"}
        text: {en: "Root causes are removed, and improvements are selected and confirmed by data."}
        require:
          - all_met: {where: {level_max: 5}}
  - id: area
    title: {en: "Process area"}
    at: area
    mode: cumulative
    na: exclude
    empty: pass
    rungs:
      - id: open
        name: {en: "Open"}
        text: {en: "At least one goal of this process area isn't satisfied."}
      - id: satisfied
        name: {en: "Satisfied"}
        text: {en: "Every goal of this process area is satisfied or not applicable."}
        require:
          - all_met: {}

baselines:
  level-2:
    title: {en: "Only the requirements of level 2"}
    tags: [to-2]
  level-3:
    title: {en: "Only the requirements of levels 2 and 3"}
    tags: [to-2, to-3]

nodes:
  - id: level-2
    kind: dimension
    text: {en: "Level 2: Managed"}
    guidance: {en: "Each project or service is planned, monitored and controlled, even if every team works in its own way."}
    children:
      - id: level-2.requirements
        kind: area
        level: 2
        text: {en: "Requirements management"}
        guidance: {en: "Everyone knows what has to be delivered, and changes are agreed."}
        children:
          - id: level-2.requirements.1
            kind: question
            ref: requirements-1
            assessable: true
            essential: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Documented project scope"}
            text: {en: "Before a project starts, does a document say what it has to deliver?"}
            guidance: {en: "Take a current project, such as a new warehouse system. Ask the person in charge and a team member what it has to deliver, and compare the answers."}
            anchors: &goal
              "no": {en: "No, or only a few people or teams do this."}
              partly: {en: "Many teams do this but not all, or recent work doesn't show it."}
              "yes": {en: "Yes, this is normal in all teams, and recent work shows it."}
            recommendation:
              "no": {en: "Write half a page per project on what it has to deliver and for whom, and discuss it with the team."}
              partly: {en: "Write this down for the remaining projects and services, too, starting with the largest."}
          - id: level-2.requirements.2
            kind: question
            ref: requirements-2
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Client approval of project scope"}
            text: {en: "Does the client agree to what a project has to deliver, and to every change?"}
            guidance: {en: "The client may be another department. Look for a written agreement to what was planned at the start, and to the latest change. An e-mail is enough."}
            anchors: *goal
            recommendation:
              "no": {en: "Have both sides confirm in writing what will be delivered, and confirm every change in the same way."}
              partly: {en: "Find changes that were agreed verbally, and require written confirmation before work on them begins."}
          - id: level-2.requirements.3
            kind: question
            ref: requirements-3
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Checks against the agreed scope"}
            text: {en: "During a project, does someone regularly check whether it will deliver what was agreed?"}
            guidance: {en: "Take three things that were agreed. Are they in the plan and in the result? Ask for a difference that was noticed and corrected."}
            anchors: *goal
            recommendation:
              "no": {en: "For each thing that was agreed, note who does it and how you will check that it is done."}
              partly: {en: "Set fixed dates for this check, for example at the end of each project phase."}
      - id: level-2.planning
        kind: area
        level: 2
        text: {en: "Planning"}
        guidance: {en: "Work is estimated, planned and agreed before it begins."}
        children:
          - id: level-2.planning.1
            kind: question
            ref: planning-1
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Estimates before commitments"}
            text: {en: "Is the work estimated before a date or price is promised?"}
            guidance: {en: "Ask how the last estimate was made, and whether figures from earlier projects were used."}
            anchors: *goal
            recommendation:
              "no": {en: "Divide the next project into parts, estimate each part, and note what each estimate is based on."}
              partly: {en: "Compare earlier estimates with the time that was really needed, and correct the next estimate accordingly."}
          - id: level-2.planning.2
            kind: question
            ref: planning-2
            assessable: true
            essential: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Project plans"}
            text: {en: "Does each project have a plan that says who does what by when?"}
            guidance: {en: "Read a current plan. It should also say what could go wrong, and what people and money are needed. An outsider should understand it."}
            anchors: *goal
            recommendation:
              "no": {en: "Start with a table of tasks, names, dates and costs, and add the three things that are most likely to go wrong."}
              partly: {en: "Add what is missing most often, usually costs and what could go wrong."}
          - id: level-2.planning.3
            kind: question
            ref: planning-3
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Staff capacity for projects"}
            text: {en: "Do the people named in a project plan have time for their tasks?"}
            guidance: {en: "Ask two of them whether they know their tasks, agreed to them and have the hours."}
            anchors: *goal
            recommendation:
              "no": {en: "Review the plan with everyone named in it before it is approved, and remove work that can't be done."}
              partly: {en: "Also ask people outside the team who have tasks in the plan, such as other departments and suppliers."}
      - id: level-2.tracking
        kind: area
        level: 2
        text: {en: "Monitoring and control"}
        guidance: {en: "Someone regularly checks how a project is going, and acts if it is late."}
        children:
          - id: level-2.tracking.1
            kind: question
            ref: tracking-1
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Tracking of project schedules"}
            text: {en: "Does someone regularly check whether each project is on schedule?"}
            guidance: {en: "Look at the last three checks. They should cover dates, hours and results, not only “80 percent done”."}
            anchors: *goal
            recommendation:
              "no": {en: "Review the plan and actual progress once a week for an hour."}
              partly: {en: "Also check what has been left out so far, such as costs, risks or work that other teams have promised."}
          - id: level-2.tracking.2
            kind: question
            ref: tracking-2
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Action on delays and overruns"}
            text: {en: "If a project is late or too expensive, is something done about it?"}
            guidance: {en: "Take a delay from the last quarter. Ask what was decided, by whom, and whether it helped."}
            anchors: *goal
            recommendation:
              "no": {en: "Keep a list of delays and extra costs. For each, note what was decided, who does it and by when."}
              partly: {en: "Go through old entries, and decide for each whether to act or to accept the delay or cost."}
          - id: level-2.tracking.3
            kind: question
            ref: tracking-3
            assessable: true
            essential: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Early escalation of project problems"}
            text: {en: "Do clients and management hear of problems early enough to act?"}
            guidance: {en: "Ask them when they last heard of a delay, and whether it was in time."}
            anchors: *goal
            recommendation:
              "no": {en: "Send a one-page status report on fixed dates, with open problems first."}
              partly: {en: "Agree which problems must be reported at once instead of in the next report."}
      - id: level-2.suppliers
        kind: area
        level: 2
        text: {en: "Supplier management"}
        guidance: {en: "Suppliers are chosen carefully, and their deliveries are checked."}
        children:
          - id: level-2.suppliers.1
            kind: question
            ref: suppliers-1
            assessable: true
            scale: goal-if-any
            level: 2
            na_needs: reason
            tags: [to-2]
            title: {en: "Supplier selection criteria"}
            text: {en: "Are selection criteria set before a supplier is chosen?"}
            guidance: {en: "Look at the last choice. What was compared, and why did this supplier win? For important deliveries, the price alone isn't enough."}
            anchors: *goal
            recommendation:
              "no": {en: "Write down the five points that matter most for important deliveries, and use them for the next choice."}
              partly: {en: "Use the same points when you renew a contract, not only for new suppliers."}
          - id: level-2.suppliers.2
            kind: question
            ref: suppliers-2
            assessable: true
            scale: goal-if-any
            level: 2
            na_needs: reason
            tags: [to-2]
            title: {en: "Written supplier agreements"}
            text: {en: "Does a written agreement state what each supplier has to deliver?"}
            guidance: {en: "Read the contract with an important supplier. It should say what is delivered when, how it is checked, and what happens if it fails."}
            anchors: *goal
            recommendation:
              "no": {en: "Start with the three most important suppliers, and add in writing what their contracts don't cover."}
              partly: {en: "Bring older agreements up to the same standard when they are renewed."}
          - id: level-2.suppliers.3
            kind: question
            ref: suppliers-3
            assessable: true
            scale: goal-if-any
            level: 2
            na_needs: reason
            tags: [to-2]
            title: {en: "Acceptance checks on deliveries"}
            text: {en: "Are deliveries checked before they are accepted?"}
            guidance: {en: "This includes work such as software or advice. Ask for the last delivery that was rejected, or for a signed acceptance."}
            anchors: *goal
            recommendation:
              "no": {en: "Name one person per supplier who monitors and accepts deliveries with a short checklist."}
              partly: {en: "Include recurring services in the checks, not only goods and projects."}
      - id: level-2.configuration
        kind: area
        level: 2
        text: {en: "Configuration management"}
        guidance: {en: "It is always clear which version of a document, a setting or software is the valid one."}
        children:
          - id: level-2.configuration.1
            kind: question
            ref: configuration-1
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Version control"}
            text: {en: "Is it clear which version of important documents and software is the current one?"}
            guidance: {en: "Pick a price list, the settings of a machine and software that others depend on. Ask for the current version of each, and where it is."}
            anchors: *goal
            recommendation:
              "no": {en: "List the documents, settings and software others rely on, and give each a version and a single location."}
              partly: {en: "Add what is still missing from the list, such as data and tools."}
          - id: level-2.configuration.2
            kind: question
            ref: configuration-2
            assessable: true
            essential: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Change approval"}
            text: {en: "Must changes to important documents and software be approved?"}
            guidance: {en: "Take two recent changes, and find out who wanted them and who approved them."}
            anchors: *goal
            recommendation:
              "no": {en: "Have one person or a short meeting approve changes to the listed items, and record each decision."}
              partly: {en: "Include urgent changes. They may be approved afterwards, but must be recorded."}
          - id: level-2.configuration.3
            kind: question
            ref: configuration-3
            assessable: true
            essential: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Recovery of earlier versions"}
            text: {en: "Can you go back to an earlier version of important documents and software?"}
            guidance: {en: "Have a team member open last month's version of a document, and show what has changed since."}
            anchors: *goal
            recommendation:
              "no": {en: "Use software that keeps old versions, or store copies with a date that no one can change."}
              partly: {en: "Test once a year whether you can go back to an old version, for documents, settings and software."}
      - id: level-2.assurance
        kind: area
        level: 2
        text: {en: "Quality assurance"}
        guidance: {en: "People from outside the team check the work."}
        children:
          - id: level-2.assurance.1
            kind: question
            ref: assurance-1
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Independent quality checks"}
            text: {en: "Does someone from outside the team check whether work is done as agreed?"}
            guidance: {en: "Ask who did this last, what was checked, and whom this person reports to. It shouldn't be the head of the team."}
            anchors: *goal
            recommendation:
              "no": {en: "Have teams review each other twice a year with a short checklist."}
              partly: {en: "Schedule reviews of all teams, not only of those with known problems."}
          - id: level-2.assurance.2
            kind: question
            ref: assurance-2
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Resolution of quality findings"}
            text: {en: "When someone from outside the team finds a problem in the work, is it solved?"}
            guidance: {en: "Take the last two problems that such a check found, and ask what became of them. Ask for one that management had to decide."}
            anchors: *goal
            recommendation:
              "no": {en: "Keep a list of these problems with a responsible person and a deadline. Decide who steps in if a problem isn't solved."}
              partly: {en: "Tell management every quarter which problems should have been solved by now."}
          - id: level-2.assurance.3
            kind: question
            ref: assurance-3
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Detection of recurring quality problems"}
            text: {en: "Does someone notice if the same problem is found in the work again and again?"}
            guidance: {en: "Ask which problem was found most often in the last 12 months, and what was changed because of it."}
            anchors: *goal
            recommendation:
              "no": {en: "Sort last year's problems by kind, and remove the cause of the most frequent one."}
              partly: {en: "Use the most frequent problems to improve instructions and training."}
      - id: level-2.measuring
        kind: area
        level: 2
        text: {en: "Measurement and analysis"}
        guidance: {en: "A few reliable figures help management to decide."}
        children:
          - id: level-2.measuring.1
            kind: question
            ref: measuring-1
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Relevance of metrics"}
            text: {en: "Does each figure that you collect help someone to make a decision?"}
            guidance: {en: "An example is the number of late deliveries. Ask for each figure who uses it, and for which decision."}
            anchors: *goal
            recommendation:
              "no": {en: "Ask the people who decide for their three most important questions, and collect only figures that answer them."}
              partly: {en: "Drop figures that no one uses, and add figures for questions that are still open."}
          - id: level-2.measuring.2
            kind: question
            ref: measuring-2
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Documented metric definitions"}
            text: {en: "Does a document say how each figure is calculated?"}
            guidance: {en: "An example is the number of late deliveries. Ask two people to calculate it from the same data. They should get the same result."}
            anchors: *goal
            recommendation:
              "no": {en: "Write down in two lines where each figure comes from and how it is calculated."}
              partly: {en: "Have figures collected automatically where people still copy them by hand."}
          - id: level-2.measuring.3
            kind: question
            ref: measuring-3
            assessable: true
            scale: goal
            level: 2
            tags: [to-2]
            title: {en: "Use of metrics in decisions"}
            text: {en: "Do managers use figures when they decide?"}
            guidance: {en: "An example is the number of late deliveries. Ask for a decision from the last six months that was based on a figure."}
            anchors: *goal
            recommendation:
              "no": {en: "Show the figures in the meeting where decisions are made."}
              partly: {en: "Note for each decision which figure it was based on."}
  - id: level-3
    kind: dimension
    text: {en: "Level 3: Defined"}
    guidance: {en: "The organisation has standard processes that teams tailor to their work."}
    children:
      - id: level-3.standards
        kind: area
        level: 3
        text: {en: "Standard processes"}
        guidance: {en: "The common way of working (the standard processes) is written down, and teams adapt it."}
        children:
          - id: level-3.standards.1
            kind: question
            ref: standards-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Written standard procedures"}
            text: {en: "Do people work according to written descriptions of typical tasks?"}
            guidance: {en: "Examples are handling an order or starting a project. Ask a team member to show the description of what they are doing now, and when they last looked at it."}
            anchors: *goal
            recommendation:
              "no": {en: "Describe how the best team works in a few pages, and publish it where everyone will find it."}
              partly: {en: "Write descriptions for tasks that people still learn only by word of mouth."}
          - id: level-3.standards.2
            kind: question
            ref: standards-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Rules for adapting standard procedures"}
            text: {en: "Is it clear how far a team may depart from the common way of working?"}
            guidance: {en: "A small project needs less paperwork than a large one. Compare two, and look for written reasons for the differences."}
            anchors: *goal
            recommendation:
              "no": {en: "Mark each step as always required, required for large projects, or optional. Have teams note what they chose."}
              partly: {en: "Look at where teams departed from the common way last year, and decide whether to change it for all."}
          - id: level-3.standards.3
            kind: question
            ref: standards-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Lessons from earlier projects"}
            text: {en: "Do new projects use what earlier ones have learned?"}
            guidance: {en: "Examples are templates, figures and mistakes to avoid. Ask a team that is just starting what it has taken over."}
            anchors: *goal
            recommendation:
              "no": {en: "Keep the plans, estimates and experiences of finished projects in one place, sorted by kind of project."}
              partly: {en: "Require each new project to state what it reused."}
      - id: level-3.process-improvement
        kind: area
        level: 3
        text: {en: "Process improvement"}
        guidance: {en: "The way of working is examined and improved according to a plan."}
        children:
          - id: level-3.process-improvement.1
            kind: question
            ref: process-improvement-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Regular process reviews"}
            text: {en: "Do you regularly examine what works well in the way you work, and what doesn't?"}
            guidance: {en: "Ask when this was last done, and whether the people who do the work took part."}
            anchors: *goal
            recommendation:
              "no": {en: "Choose one kind of work. With the people who do it, write down five things that go well and five that don't."}
              partly: {en: "Every year, write down what goes well and what doesn't, and include kinds of work that were left out."}
          - id: level-3.process-improvement.2
            kind: question
            ref: process-improvement-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Delivery of process improvements"}
            text: {en: "Are improvements to the way you work planned and completed?"}
            guidance: {en: "Each improvement needs a responsible person and time. Look at last year's list. How many are done?"}
            anchors: *goal
            recommendation:
              "no": {en: "Choose three weaknesses, and assign a responsible person and working hours to each."}
              partly: {en: "Reduce the list to what is achievable, and complete it."}
          - id: level-3.process-improvement.3
            kind: question
            ref: process-improvement-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Communication of process changes"}
            text: {en: "When a way of working changes, do the people concerned know what is different?"}
            guidance: {en: "Take the last change, and ask three people about it."}
            anchors: *goal
            recommendation:
              "no": {en: "Announce each change with its reason, start date and a contact for questions, and ask after a month how well it works."}
              partly: {en: "Help the teams that still work in the old way."}
      - id: level-3.training
        kind: area
        level: 3
        text: {en: "Training"}
        guidance: {en: "People have the skills that their job requires."}
        children:
          - id: level-3.training.1
            kind: question
            ref: training-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Identification of skills gaps"}
            text: {en: "Do you know which skills people still lack for their jobs?"}
            guidance: {en: "Look for a list of the skills that each job requires. Ask for a missing one, and what was done about it."}
            anchors: *goal
            recommendation:
              "no": {en: "List the skills each role requires, and have employees and their managers identify the gaps."}
              partly: {en: "Add the skills that upcoming projects will require."}
          - id: level-3.training.2
            kind: question
            ref: training-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Training to close skills gaps"}
            text: {en: "Do people get training for the skills they lack?"}
            guidance: {en: "Ask for last year's list of courses, and who didn't attend."}
            anchors: *goal
            recommendation:
              "no": {en: "Choose training for the three largest gaps, and reserve the time for it."}
              partly: {en: "Find out why people miss training, and remove the cause."}
          - id: level-3.training.3
            kind: question
            ref: training-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Effectiveness of training"}
            text: {en: "Does someone check whether training helps people in their work?"}
            guidance: {en: "Ask for a course that was changed or dropped because it didn't."}
            anchors: *goal
            recommendation:
              "no": {en: "Ask participants and their managers after three months what they do differently."}
              partly: {en: "Judge training by results at work, not by satisfaction alone."}
      - id: level-3.coordination
        kind: area
        level: 3
        text: {en: "Coordination"}
        guidance: {en: "Teams that need each other plan together and settle disputes."}
        children:
          - id: level-3.coordination.1
            kind: question
            ref: coordination-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Joint planning across teams"}
            text: {en: "Do teams that need each other plan their work together?"}
            guidance: {en: "For example, sales and the warehouse should plan a large order together. Ask a team whom it depends on, then ask those teams the same."}
            anchors: *goal
            recommendation:
              "no": {en: "Draw which teams need each other's work, and invite them to the next planning meeting."}
              partly: {en: "Include partners outside the organisation."}
          - id: level-3.coordination.2
            kind: question
            ref: coordination-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Written commitments between teams"}
            text: {en: "Do teams write down what they have promised each other?"}
            guidance: {en: "Take one promise, such as a delivery date. Look for it in writing, and ask whether it will be kept."}
            anchors: *goal
            recommendation:
              "no": {en: "Keep one list of what teams have promised each other, with dates."}
              partly: {en: "Review the list with all teams on fixed dates."}
          - id: level-3.coordination.3
            kind: question
            ref: coordination-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Resolution of disputes between teams"}
            text: {en: "If teams disagree, is it clear who decides?"}
            guidance: {en: "Ask about the last dispute, who settled it, and how long it took."}
            anchors: *goal
            recommendation:
              "no": {en: "Define who decides if two teams can't agree, and within how many days."}
              partly: {en: "Find out which disputes keep coming back, and remove their cause."}
      - id: level-3.risks
        kind: area
        level: 3
        text: {en: "Risk management"}
        guidance: {en: "People think about what could go wrong before it happens."}
        children:
          - id: level-3.risks.1
            kind: question
            ref: risks-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Risk criteria and acceptance"}
            text: {en: "Have you defined how to judge what could go wrong, and who may accept a risk?"}
            guidance: {en: "An example is that the only supplier of a part might fail. Ask how such a risk is rated, and from which point a manager has to decide."}
            anchors: *goal
            recommendation:
              "no": {en: "Agree on a simple scale, such as low, medium and high, and decide who may accept which risks."}
              partly: {en: "Introduce the same scale in all departments."}
          - id: level-3.risks.2
            kind: question
            ref: risks-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Regular risk assessment"}
            text: {en: "Do the people who know the work regularly consider what could go wrong?"}
            guidance: {en: "Look at the dates and names in the list of risks. Entries older than 12 months are out of date."}
            anchors: *goal
            recommendation:
              "no": {en: "In each department, spend two hours with the people who do the work, and list what could go wrong."}
              partly: {en: "Also ask suppliers, and look at what went wrong in the past."}
          - id: level-3.risks.3
            kind: question
            ref: risks-3
            assessable: true
            essential: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Action on major risks"}
            text: {en: "Is something done about the largest risks?"}
            guidance: {en: "Take the three largest. Ask what was decided, and check whether it has been done."}
            anchors: *goal
            recommendation:
              "no": {en: "For each large risk, decide what to do, who does it and by when."}
              partly: {en: "Check whether what was done has made the risk smaller."}
      - id: level-3.decisions
        kind: area
        level: 3
        text: {en: "Decision analysis"}
        guidance: {en: "Before important decisions, the alternatives are compared, and the reasons are written down."}
        children:
          - id: level-3.decisions.1
            kind: question
            ref: decisions-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Rules for formal decision-making"}
            text: {en: "Is there a rule for which decisions you must compare several alternatives first?"}
            guidance: {en: "The rule may apply to everything above a certain price, for example. Ask for it, and for a decision to which it applied."}
            anchors: *goal
            recommendation:
              "no": {en: "Name three kinds of decision for which alternatives must always be compared."}
              partly: {en: "Make the rule known to everyone who prepares decisions."}
          - id: level-3.decisions.2
            kind: question
            ref: decisions-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Criteria for comparing options"}
            text: {en: "Before you compare alternatives, do you write down what matters?"}
            guidance: {en: "If you don't, people choose reasons that suit their favourite. Take one decision. Look at what was compared, how each alternative did, and whether the criteria are older than the result."}
            anchors: *goal
            recommendation:
              "no": {en: "Before you look at the alternatives, write on one page what matters and how much."}
              partly: {en: "Always include the alternative of doing nothing."}
          - id: level-3.decisions.3
            kind: question
            ref: decisions-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Records of important decisions"}
            text: {en: "Can you look up later why an important decision was made?"}
            guidance: {en: "If the reasons no longer hold, the decision should be reviewed. Take one that is two years old, and ask for the reasons."}
            anchors: *goal
            recommendation:
              "no": {en: "Write one page on each decision: the reasons, and what you took for granted."}
              partly: {en: "Set a review date for decisions with long-term effects."}
      - id: level-3.building
        kind: area
        level: 3
        text: {en: "Solution development"}
        guidance: {en: "New products, services and systems are planned from what users need."}
        children:
          - id: level-3.building.1
            kind: question
            ref: building-1
            assessable: true
            scale: goal-if-any
            level: 3
            na_needs: reason
            tags: [to-3]
            title: {en: "Testable user requirements"}
            text: {en: "Is what users want written down so clearly that it can be tested?"}
            guidance: {en: "“Fast” can't be tested, “in less than three seconds” can. Take a wish that users expressed, and look for the text and the test."}
            anchors: *goal
            recommendation:
              "no": {en: "For each thing that users want, write down how you will test it."}
              partly: {en: "Add what users take for granted, such as that it is secure, fast and easy to repair."}
          - id: level-3.building.2
            kind: question
            ref: building-2
            assessable: true
            scale: goal-if-any
            level: 3
            na_needs: reason
            tags: [to-3]
            title: {en: "Up-front solution design"}
            text: {en: "Is a new solution planned before it is built?"}
            guidance: {en: "The plan should compare alternatives and consider security. Take a recent one, such as new software, and ask for both."}
            anchors: *goal
            recommendation:
              "no": {en: "Before work begins, require one page that compares two alternatives and names the main security risks."}
              partly: {en: "Have a person from outside the team check the plan."}
          - id: level-3.building.3
            kind: question
            ref: building-3
            assessable: true
            scale: goal-if-any
            level: 3
            na_needs: reason
            tags: [to-3]
            title: {en: "Step-by-step integration testing"}
            text: {en: "When a solution consists of several parts, are they put together and tested step by step?"}
            guidance: {en: "Teams need to agree how the parts fit together, for example how the order system and the warehouse system exchange data. Ask for the last problem that appeared when they were combined."}
            anchors: *goal
            recommendation:
              "no": {en: "List all points where parts have to fit together, name a responsible person on each side, and test them early."}
              partly: {en: "Have the parts put together and tested automatically, so that you can do it often."}
      - id: level-3.verification
        kind: area
        level: 3
        text: {en: "Verification"}
        guidance: {en: "Finished work is compared with what was agreed."}
        children:
          - id: level-3.verification.1
            kind: question
            ref: verification-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Test planning"}
            text: {en: "Before work begins, do you plan how the finished work will be checked?"}
            guidance: {en: "For new software, for example, the plan should say what is tested, how, and what counts as good enough. It should be older than the finished work."}
            anchors: *goal
            recommendation:
              "no": {en: "Decide for each piece of work who checks it, how, and what counts as good enough."}
              partly: {en: "Check more thoroughly where a mistake would do more harm."}
          - id: level-3.verification.2
            kind: question
            ref: verification-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Peer review of finished work"}
            text: {en: "Does a colleague check finished work before it is passed on?"}
            guidance: {en: "Take three examples, such as an offer or a drawing. Ask who checked them, and what was found."}
            anchors: *goal
            recommendation:
              "no": {en: "Have a second person review everything that leaves the team."}
              partly: {en: "Write down which mistakes are found, and look for those that keep coming back."}
          - id: level-3.verification.3
            kind: question
            ref: verification-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Testing and defect correction"}
            text: {en: "Is finished work tested, and are mistakes corrected?"}
            guidance: {en: "Take something that was tested lately, such as new software or a new machine. What failed, was it corrected, and was it tested again?"}
            anchors: *goal
            recommendation:
              "no": {en: "Choose the most important things that the work must do, test them, and keep the results."}
              partly: {en: "Repeat the tests after each change, and have them run automatically where this saves work."}
      - id: level-3.validation
        kind: area
        level: 3
        text: {en: "Validation"}
        guidance: {en: "Users try new things before they are introduced."}
        children:
          - id: level-3.validation.1
            kind: question
            ref: validation-1
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "User trials before rollout"}
            text: {en: "Do some users try new software or equipment before everyone has to use it?"}
            guidance: {en: "These users should try it in their real work. Take the last example. Ask who tried it, where, and with which data."}
            anchors: *goal
            recommendation:
              "no": {en: "Have two real users try the next new thing before it is introduced."}
              partly: {en: "Also test it with many users at once, with beginners, and when something fails."}
          - id: level-3.validation.2
            kind: question
            ref: validation-2
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Fixes from user trials"}
            text: {en: "If these users find problems in new software or equipment, are they solved before everyone has to use it?"}
            guidance: {en: "Look at what users found the last time something new was tried out. For each problem, someone must have solved it or decided that it is acceptable."}
            anchors: *goal
            recommendation:
              "no": {en: "List all problems, and decide on each before everyone has to use it."}
              partly: {en: "Tell users what was decided about the problems they found."}
          - id: level-3.validation.3
            kind: question
            ref: validation-3
            assessable: true
            scale: goal
            level: 3
            tags: [to-3]
            title: {en: "Review of benefits after rollout"}
            text: {en: "Some months after you have introduced something new, do you check whether it is useful?"}
            guidance: {en: "Take the last new software or way of working. Ask whether people use it, and what they say about it after three months."}
            anchors: *goal
            recommendation:
              "no": {en: "Set a date for this check three months after each introduction."}
              partly: {en: "Compare what was achieved with the original goal."}
  - id: level-4
    kind: dimension
    text: {en: "Level 4: Quantitatively managed"}
    guidance: {en: "Process performance is measured, statistically understood and predictable within limits."}
    children:
      - id: level-4.performance
        kind: area
        level: 4
        text: {en: "Process performance"}
        guidance: {en: "You know from figures how well your work usually goes."}
        children:
          - id: level-4.performance.1
            kind: question
            ref: performance-1
            assessable: true
            scale: goal
            level: 4
            tags: [to-4]
            title: {en: "Measurable quality and speed targets"}
            text: {en: "Are there measurable goals for quality and speed that support the business goals?"}
            guidance: {en: "An example is that 98 percent of orders leave on the same day. Ask which business goal each one supports."}
            anchors: *goal
            recommendation:
              "no": {en: "Choose two or three business goals, and set one measurable target for each."}
              partly: {en: "Work out what each department has to achieve so that the targets are met."}
          - id: level-4.performance.2
            kind: question
            ref: performance-2
            assessable: true
            scale: goal
            level: 4
            tags: [to-4]
            title: {en: "Process performance baselines"}
            text: {en: "Do you know how much the time or quality of your most important work normally varies?"}
            guidance: {en: "For example, packing an order may take between four and seven minutes. Ask for a chart with such calculated limits, and what happened when one was exceeded."}
            anchors: *goal
            recommendation:
              "no": {en: "Choose one kind of work, collect its figures for a year, and calculate between which limits they normally lie."}
              partly: {en: "Calculate the limits again whenever the way of working changes."}
          - id: level-4.performance.3
            kind: question
            ref: performance-3
            assessable: true
            scale: goal
            level: 4
            tags: [to-4]
            title: {en: "Forecasts of process performance"}
            text: {en: "Can you tell early from figures whether a goal will be reached?"}
            guidance: {en: "For example, the number of orders on Monday may show whether Friday's deliveries will be late. Ask for such a prediction from the last quarter, and compare it with what happened."}
            anchors: *goal
            recommendation:
              "no": {en: "Find a figure that shows early how the result will turn out, and watch both for some months."}
              partly: {en: "Compare your predictions with what really happens, and say how far off they usually are."}
      - id: level-4.quantitative-management
        kind: area
        level: 4
        text: {en: "Quantitative management"}
        guidance: {en: "Important projects are led with the help of statistics."}
        children:
          - id: level-4.quantitative-management.1
            kind: question
            ref: quantitative-management-1
            assessable: true
            scale: goal
            level: 4
            tags: [to-4]
            title: {en: "Data-backed project targets"}
            text: {en: "Do figures show that the goals of important projects can be reached?"}
            guidance: {en: "If an order has never taken less than four minutes, a goal of three needs a better way of working. Compare one goal with what was achieved so far."}
            anchors: *goal
            recommendation:
              "no": {en: "Before you set targets for the next important project, look at what was achieved in earlier ones."}
              partly: {en: "Find targets that can't be reached with today's way of working, and decide what to change."}
          - id: level-4.quantitative-management.2
            kind: question
            ref: quantitative-management-2
            assessable: true
            scale: goal
            level: 4
            tags: [to-4]
            title: {en: "Statistical monitoring of ongoing work"}
            text: {en: "While important work is going on, do you check whether its figures stay within normal limits?"}
            guidance: {en: "For example, packing an order may suddenly take longer than usual. Look for a chart that people used during the work, not one that was made afterwards."}
            anchors: *goal
            recommendation:
              "no": {en: "Choose one important step in each kind of work, and draw its figures in a chart every week."}
              partly: {en: "Teach teams to tell normal ups and downs from real problems."}
          - id: level-4.quantitative-management.3
            kind: question
            ref: quantitative-management-3
            assessable: true
            scale: goal
            level: 4
            tags: [to-4]
            title: {en: "Action on targets at risk"}
            text: {en: "If figures show that a goal will be missed, do you act at once?"}
            guidance: {en: "Ask for an example: what did the figures show, what was done, and did it help?"}
            anchors: *goal
            recommendation:
              "no": {en: "Decide in advance at which figure you will act, and what you will do."}
              partly: {en: "Check each time whether what you did brought the figures back to normal."}
  - id: level-5
    kind: dimension
    text: {en: "Level 5: Optimizing"}
    guidance: {en: "Root causes are removed, and improvements are selected and confirmed by data."}
    children:
      - id: level-5.causes
        kind: area
        level: 5
        text: {en: "Causal analysis"}
        guidance: {en: "You look for the cause of a problem and remove it."}
        children:
          - id: level-5.causes.1
            kind: question
            ref: causes-1
            assessable: true
            scale: goal
            level: 5
            tags: [to-5]
            title: {en: "Root cause analysis"}
            text: {en: "Do you look for the real causes of important problems?"}
            guidance: {en: "The same applies to unusual successes. Ask for the last case, why it was chosen, and which data was used."}
            anchors: *goal
            recommendation:
              "no": {en: "Take last year's most expensive problem, and look for its cause with the people involved."}
              partly: {en: "Choose problems by how much harm they do, not by how many people complain."}
          - id: level-5.causes.2
            kind: question
            ref: causes-2
            assessable: true
            scale: goal
            level: 5
            tags: [to-5]
            title: {en: "Organisation-wide removal of root causes"}
            text: {en: "When you have found the cause of a problem, do you remove it in all teams?"}
            guidance: {en: "Ask which other teams could have the same problem, and who checked."}
            anchors: *goal
            recommendation:
              "no": {en: "Whenever you find a cause, tell all teams that might have the same problem."}
              partly: {en: "Change the common way of working so that the cause can't come back."}
          - id: level-5.causes.3
            kind: question
            ref: causes-3
            assessable: true
            scale: goal
            level: 5
            tags: [to-5]
            title: {en: "Measured effect of corrective action"}
            text: {en: "After you have removed the cause of a problem, do you measure whether it helped?"}
            guidance: {en: "Take the last example, and ask for the figures before and after."}
            anchors: *goal
            recommendation:
              "no": {en: "Measure before each change and again three months later."}
              partly: {en: "Use statistics to find out whether an improvement is real or just chance."}
      - id: level-5.innovation
        kind: area
        level: 5
        text: {en: "Innovation and improvement"}
        guidance: {en: "Ideas are collected, tried out, and introduced if they help."}
        children:
          - id: level-5.innovation.1
            kind: question
            ref: innovation-1
            assessable: true
            scale: goal
            level: 5
            tags: [to-5]
            title: {en: "Selection of improvement ideas"}
            text: {en: "Do you collect ideas for improvement and choose the most promising ones?"}
            guidance: {en: "Ideas can come from employees or from outside. Ask how an employee's idea reaches the person who decides, and how many ideas there were last year."}
            anchors: *goal
            recommendation:
              "no": {en: "Open one channel for ideas, and respond to each within a month."}
              partly: {en: "Estimate in figures how much each idea would help to reach a business goal."}
          - id: level-5.innovation.2
            kind: question
            ref: innovation-2
            assessable: true
            scale: goal
            level: 5
            tags: [to-5]
            title: {en: "Pilots of new ideas"}
            text: {en: "Are new ideas tried out on a small scale first?"}
            guidance: {en: "It should be defined beforehand what counts as a success. Ask about the last trial, and whether an idea has ever been dropped."}
            anchors: *goal
            recommendation:
              "no": {en: "Test the next idea in one team, for a fixed time, and decide beforehand what counts as a success."}
              partly: {en: "Drop ideas that didn't work, and explain the reason to everyone."}
          - id: level-5.innovation.3
            kind: question
            ref: innovation-3
            assessable: true
            scale: goal
            level: 5
            tags: [to-5]
            title: {en: "Rollout of proven improvements"}
            text: {en: "If an idea has proved useful, do all teams adopt it?"}
            guidance: {en: "Take one useful idea from last year. Ask how many teams use it, and what it has achieved, in figures."}
            anchors: *goal
            recommendation:
              "no": {en: "Plan the introduction of the next proven improvement: which teams, when and with what support."}
              partly: {en: "Add up the effects of all improvements, and report them alongside the business goals."}
