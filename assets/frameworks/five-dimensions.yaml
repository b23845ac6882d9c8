# The default framework. All texts are our own wording.
muster_pack: 1
id: five-dimensions
version: "1"
title: {en: "Five dimensions, three tiers", de: "Fünf Dimensionen, drei Stufen"}
purpose:
  en: "Shows where a security programme stands and what to do next. It covers sites, people, information and technology, and is written for department heads as well as specialists. Each level describes an observable fact and builds on the level below; choose the highest one that fully applies. Five dimensions lead to one of three tiers: Early-Stage, Strategic or Optimized. Each question takes about a minute."
  de: "Zeigt, wie gut eine Organisation vor Angriffen, Diebstahl und Sabotage geschützt ist und was als Nächstes zu tun ist. Das Modell umfasst Standorte, Personal, Informationen und Technik und richtet sich an Abteilungsleitungen ebenso wie an Fachleute. Jeder Reifegrad beschreibt eine beobachtbare Tatsache und baut auf dem vorherigen auf; zu wählen ist der höchste, der vollständig zutrifft. Fünf Dimensionen führen zu einer von drei Stufen: Frühphase, Strategisch oder Optimiert. Jede Frage dauert etwa eine Minute."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Own work. The five dimensions are those of the model behind the Security Maturity Benchmark Report by AlertMedia (2026). Questions, levels, advice and limits are our own, so results cannot be compared with that report."
languages: [en, de]

scales:
  level:
    na: allow
    range: ["1", "5"]
    options:
      - {id: level1, label: {en: "Ad hoc", de: "Ad hoc"}, value: "1"}
      - {id: level2, label: {en: "Partial", de: "Teilweise"}, value: "2"}
      - {id: level3, label: {en: "Defined", de: "Definiert"}, value: "3"}
      - {id: level4, label: {en: "Managed", de: "Gesteuert"}, value: "4"}
      - {id: level5, label: {en: "Optimizing", de: "Optimiert"}, value: "5"}

respondents:
  combine: median
  by: person
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

measures:
  # Unanswered questions are excluded, and the result shows how they could still change the score. A dimension has no
  # score if fewer than three in ten of its questions are answered (the short form asks at least three) or if none of
  # them applies. The overall score and the tier need a score for every dimension.
  - id: dimension
    title: {en: "Dimension score", de: "Wert der Dimension"}
    at: dimension
    of: items
    where: {not_tag: open}
    op: mean
    weight: item
    blank: {skip_up_to: "0.7"}
    na: exclude
  - id: overall
    title: {en: "Overall score", de: "Gesamtwert"}
    at: root
    of: dimension
    op: mean
    weight: none
    blank: block
    na: block

ladders:
  - id: tier
    title: {en: "Tier", de: "Stufe"}
    at: root
    mode: cumulative
    rungs:
      - id: early-stage
        name: {en: "Early-Stage", de: "Frühphase"}
        text:
          en: "Security depends on individuals. Most things are done only after an incident."
          de: "Der Schutz vor Angriffen hängt von einzelnen Personen ab. Gehandelt wird meist erst nach einem Vorfall."
      - id: strategic
        name: {en: "Strategic", de: "Strategisch"}
        text:
          en: "Security is planned. Responsibilities, policies and resources are defined in nearly all areas; at most one dimension lags behind."
          de: "Der Schutz vor Angriffen ist geplant. Verantwortung, Regeln und Mittel sind in fast allen Bereichen festgelegt; höchstens eine Dimension liegt zurück."
        require:
          - {measure: overall, min: "2.6"}
          - each: {measure: dimension, min: "2.6", except: 1}
          - each: {measure: dimension, min: "1.6"}
      - id: optimized
        name: {en: "Optimized", de: "Optimiert"}
        text:
          en: "The organisation verifies that its controls work, exercises its response, and improves what falls short."
          de: "Die Organisation überprüft, ob ihre Schutzmaßnahmen wirken, übt den Ernstfall und verbessert, was nicht genügt."
        require:
          - {measure: overall, min: "4.0"}
          - each: {measure: dimension, min: "2.6"}
          - evidence: {kind: exercise-record, max_age_days: 365}
  - id: dimension-tier
    title: {en: "Dimension tier", de: "Stufe der Dimension"}
    at: dimension
    mode: cumulative
    rungs:
      - id: early-stage
        name: {en: "Early-Stage", de: "Frühphase"}
        text: {en: "Depends on individuals.", de: "Hängt von einzelnen Personen ab."}
      - id: strategic
        name: {en: "Strategic", de: "Strategisch"}
        text: {en: "Defined in nearly all areas.", de: "In fast allen Bereichen festgelegt."}
        require:
          - {measure: dimension, min: "2.6"}
      - id: optimized
        name: {en: "Optimized", de: "Optimiert"}
        text: {en: "Tested, exercised and improved.", de: "Getestet, geübt und verbessert."}
        require:
          - {measure: dimension, min: "4.0"}

cadence:
  - nodes: [processes.exercises]
    every_days: 365
    text: {en: "Run an incident exercise", de: "Eine Notfallübung durchführen"}
  - nodes: [technology.backup]
    every_days: 365
    text:
      en: "Restore an important system from backup"
      de: "Ein wichtiges System aus dem Backup wiederherstellen"
  - nodes: [processes.access-review]
    every_days: 365
    text: {en: "Review access rights", de: "Zugriffsrechte überprüfen"}
  - nodes: [processes.risks]
    every_days: 365
    text: {en: "Update the risk assessment", de: "Risikobewertung aktualisieren"}
  - nodes: [leadership.agenda]
    every_days: 183
    text: {en: "Discuss security with top management", de: "Unternehmenssicherheit mit der Geschäftsleitung besprechen"}

baselines:
  short:
    title: {en: "Short form: the essentials", de: "Kurzform: das Wesentliche"}
    tags: [short, open]

# Published figures for comparison. They show what is common, not what is sufficient. `n` is given where the source
# states it.
benchmarks:
  - text:
      en: "Organisations that suffered at least one direct consequence of gaps in security readiness"
      de: "Organisationen mit mindestens einer direkten Folge von Lücken in der Sicherheitsvorsorge"
    figure: "92"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: leadership.ownership
    text:
      en: "UK businesses with a board member responsible for cyber security"
      de: "Britische Unternehmen, in deren Leitungsgremium ein Mitglied für Cybersicherheit verantwortlich ist"
    figure: "31"
    unit: percent
    n: 2112
    source: "UK Government (DSIT, Home Office), Cyber Security Breaches Survey 2025/2026"
    date: "2026-04"
  - node: processes.incident-response
    text:
      en: "UK businesses with a formal incident response plan"
      de: "Britische Unternehmen mit einem formellen Plan für Sicherheitsvorfälle"
    figure: "25"
    unit: percent
    n: 2112
    source: "UK Government (DSIT, Home Office), Cyber Security Breaches Survey 2025/2026"
    date: "2026-04"
  - node: staffing.skills
    text:
      en: "Security professionals who report critical or significant skills needs in their team"
      de: "Sicherheitsfachleute, die in ihrem Team kritischen oder erheblichen Bedarf an Fähigkeiten sehen"
    figure: "59"
    unit: percent
    n: 16029
    source: "ISC2, Cybersecurity Workforce Study"
    date: "2025-12"
  - node: staffing.capacity
    text:
      en: "Security professionals who say their organisation lacks the resources to staff the team adequately"
      de: "Sicherheitsfachleute, nach deren Angaben die Mittel für ein ausreichend besetztes Team fehlen"
    figure: "33"
    unit: percent
    n: 16029
    source: "ISC2, Cybersecurity Workforce Study"
    date: "2025-12"
  - node: staffing.awareness
    text:
      en: "Data breaches in which human behaviour played a part"
      de: "Datenschutzverletzungen, bei denen menschliches Verhalten eine Rolle spielte"
    figure: "62"
    unit: percent
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: processes.suppliers
    text:
      en: "Data breaches that involved a third party"
      de: "Datenschutzverletzungen mit Beteiligung Dritter"
    figure: "48"
    unit: percent
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: technology.updates
    text:
      en: "Median time to fully fix vulnerabilities known to be exploited"
      de: "Zeit bis zur vollständigen Behebung bekanntermaßen ausgenutzter Schwachstellen (Median)"
    figure: "43"
    unit: days
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: processes.weaknesses
    text:
      en: "Vulnerabilities known to be exploited that organisations fixed fully"
      de: "Bekanntermaßen ausgenutzte Schwachstellen, die Organisationen vollständig behoben haben"
    figure: "26"
    unit: percent
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: technology.detection
    text:
      en: "Intrusions first detected by the organisation itself"
      de: "Angriffe auf Systeme, die die Organisation selbst zuerst erkannt hat"
    figure: "52"
    unit: percent
    source: "Mandiant (Google Cloud), M-Trends"
    date: "2026-03"
  - node: measurement.speed
    text: {en: "Median time from intrusion to detection", de: "Zeit vom Eindringen bis zur Erkennung (Median)"}
    figure: "14"
    unit: days
    source: "Mandiant (Google Cloud), M-Trends"
    date: "2026-03"
  - node: measurement.speed
    text:
      en: "Mean time to identify and contain a data breach"
      de: "Zeit bis zur Erkennung und Eindämmung einer Datenschutzverletzung (Mittelwert)"
    figure: "241"
    unit: days
    n: 600
    source: "IBM and Ponemon Institute, Cost of a Data Breach Report"
    date: "2025-07"

# The closest category of the NIST Cybersecurity Framework 2.0 for each question.
mappings:
  - {node: leadership.ownership, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: leadership.plan, framework: nist-csf-2.0, other: GV.OC, relation: intersects}
  - {node: leadership.budget, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: leadership.risk-acceptance, framework: nist-csf-2.0, other: GV.RM, relation: intersects}
  - {node: leadership.agenda, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: leadership.line-managers, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: leadership.speaking-up, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: leadership.crisis-decisions, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: leadership.outside-view, framework: nist-csf-2.0, other: GV.OC, relation: intersects}
  - {node: staffing.roles, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.capacity, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.skills, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.hiring-keeping, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.awareness, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: staffing.on-call, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: staffing.champions, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: staffing.joiners-leavers, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: staffing.contractors, framework: nist-csf-2.0, other: GV.SC, relation: intersects}
  - {node: processes.rules, framework: nist-csf-2.0, other: GV.PO, relation: intersects}
  - {node: processes.risks, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: processes.inventory, framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: processes.change, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: processes.weaknesses, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: processes.incident-response, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: processes.exercises, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: processes.suppliers, framework: nist-csf-2.0, other: GV.SC, relation: intersects}
  - {node: processes.access-review, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: processes.continuity, framework: nist-csf-2.0, other: RC.RP, relation: intersects}
  - {node: technology.sign-in, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: technology.devices, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: technology.network, framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: technology.detection, framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: technology.backup, framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: technology.updates, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: technology.configuration, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: technology.data, framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: technology.building, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: technology.premises, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: measurement.metrics, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: measurement.reporting, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: measurement.control-tests, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.findings, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.comparison, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.lessons, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.speed, framework: nist-csf-2.0, other: DE.AE, relation: intersects}
  - {node: measurement.goals, framework: nist-csf-2.0, other: GV.OV, relation: intersects}

nodes:
  - id: leadership
    kind: dimension
    text: {en: "Leadership", de: "Führung"}
    guidance:
      en: "Direction from top management: who is accountable for security, what it may cost, which risks are accepted, and who decides in a crisis."
      de: "Vorgaben der Geschäftsleitung: wer für Unternehmenssicherheit verantwortlich ist, was sie kosten darf, welche Risiken getragen werden und wer in einer Krise entscheidet. Gemeint ist der Schutz vor Angriffen, Diebstahl und Sabotage, nicht der Arbeitsschutz."
    children:
      - id: leadership.ownership
        kind: question
        ref: L1
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Is it clear to everyone who is accountable for security?"
          de: "Ist allen klar, wer für die Unternehmenssicherheit verantwortlich ist?"
        guidance:
          en: "Security means protecting people, buildings, data and IT against attacks, theft and sabotage. Ask three people from different departments who decides on it. Look for the name in the organisation chart and in a written mandate, a document in which top management says what this person may decide."
          de: "Gemeint ist der Schutz von Menschen, Gebäuden, Daten und IT vor Angriffen, Diebstahl und Sabotage, nicht der Arbeitsschutz. Drei Personen aus verschiedenen Abteilungen fragen, wer darüber entscheidet. Prüfen, ob der Name im Organigramm und in einem schriftlichen Auftrag der Geschäftsleitung steht."
        anchors:
          level1:
            en: "Asked who is accountable, employees name different people, say “IT”, or don't know."
            de: "Auf die Frage nach der Verantwortung nennen Beschäftigte verschiedene Namen, sagen „die IT“ oder wissen es nicht."
          level2:
            en: "One person covers security alongside another job. Their authority isn't documented."
            de: "Eine Person kümmert sich neben einer anderen Aufgabe um Sicherheit. Ihre Befugnisse sind nicht schriftlich festgelegt."
          level3:
            en: "A named person has a written mandate that says what they must do and may decide. They report to a member of top management."
            de: "Eine benannte Person hat einen schriftlichen Auftrag, der ihre Aufgaben und Befugnisse nennt. Sie berichtet an ein Mitglied der Geschäftsleitung."
          level4:
            en: "The accountable person has a named deputy. Within the last 12 months they have stopped or delayed at least one project for security reasons, or attached conditions to it."
            de: "Für die verantwortliche Person ist eine Stellvertretung benannt. In den letzten 12 Monaten hat sie mindestens ein Vorhaben aus Sicherheitsgründen gestoppt, verschoben oder mit Auflagen versehen."
          level5:
            en: "Every year, top management reviews what the accountable person may decide and to whom they report. It has made changes after a reorganisation, a new site or an incident."
            de: "Die Geschäftsleitung prüft jedes Jahr, was die verantwortliche Person entscheiden darf und an wen sie berichtet. Nach einer Umstrukturierung, einem neuen Standort oder einem Vorfall hat sie dies angepasst."
        recommendation:
          level1:
            en: "Appoint one person. Write half a page on what this person must do and may decide, have top management sign it, and inform every department."
            de: "Eine verantwortliche Person benennen. Aufgaben und Befugnisse auf einer halben Seite festhalten, von der Geschäftsleitung unterzeichnen lassen und alle Abteilungen informieren."
          level2:
            en: "Turn the informal role into a written one: say what the person may decide, how much time they have, and whom in top management they report to."
            de: "Aus der informellen Rolle einen schriftlichen Auftrag machen, der festhält, was die Person entscheiden darf, wie viel Zeit sie hat und an wen in der Geschäftsleitung sie berichtet."
          level3:
            en: "Appoint a deputy. Agree when security may stop or delay a project, and use that right the next time such a case arises."
            de: "Eine Stellvertretung benennen. Festlegen, wann die verantwortliche Person ein Vorhaben stoppen oder verschieben darf, und dieses Recht im nächsten solchen Fall nutzen."
          level4:
            en: "Once a year, discuss with top management what this person may decide and to whom they report. Look at last year's disputes and reorganisations."
            de: "Einmal im Jahr mit der Geschäftsleitung besprechen, was diese Person entscheiden darf und an wen sie berichtet. Dabei Streitfälle und Umstrukturierungen des Vorjahres betrachten."
      - id: leadership.plan
        kind: question
        ref: L2
        assessable: true
        scale: level
        text:
          en: "Does the organisation have a security plan that supports its business goals?"
          de: "Gibt es einen Plan für die Unternehmenssicherheit, der zu den Geschäftszielen passt?"
        guidance:
          en: "Ask for the security plan and compare it with the business plan. Does it contain dates, names and costs? Ask department heads whether it reflects their goals."
          de: "Gemeint ist der Schutz vor Angriffen, Diebstahl und Sabotage, nicht der Arbeitsschutz. Den Plan mit der Geschäftsplanung vergleichen: Stehen Termine, zuständige Personen und Kosten darin? Abteilungsleitungen fragen, ob sie ihre Ziele darin wiederfinden."
        anchors:
          level1:
            en: "There is no plan. Security work follows the most recent problem or request."
            de: "Es gibt keinen Plan. Die Sicherheitsarbeit richtet sich nach dem letzten Problem oder der letzten Anfrage."
          level2:
            en: "One person keeps a list of ideas or projects, without dates or a budget."
            de: "Eine Person führt eine Liste mit Ideen oder Projekten, ohne Termine und Budget."
          level3:
            en: "A written plan covers at least the coming year. It says who does what by when and what it costs, and top management has approved it."
            de: "Ein schriftlicher Plan deckt mindestens das kommende Jahr ab. Er nennt zuständige Personen, Termine und Kosten und ist von der Geschäftsleitung genehmigt."
          level4:
            en: "Each item in the plan says which business goal it supports or which risk it reduces. Progress is reviewed at least quarterly, and missed dates lead to a decision."
            de: "Zu jedem Vorhaben im Plan ist das Geschäftsziel oder Risiko genannt, dem es dient. Der Fortschritt wird mindestens vierteljährlich geprüft, und über verpasste Termine wird entschieden."
          level5:
            en: "Department heads help to write the plan. Within the last 12 months, items have been dropped or brought forward because the business or the threats changed."
            de: "Die Abteilungsleitungen arbeiten am Plan mit. In den letzten 12 Monaten wurden Vorhaben gestrichen oder vorgezogen, weil sich das Geschäft oder die Bedrohungen geändert haben."
        recommendation:
          level1:
            en: "List the ten most important security tasks for the coming year, each with a name and a date."
            de: "Die zehn wichtigsten Sicherheitsaufgaben für das kommende Jahr auflisten, jeweils mit Zuständigkeit und Termin."
          level2:
            en: "Estimate the cost of each item, remove what can't be funded, and have top management approve the rest."
            de: "Die Kosten jedes Vorhabens schätzen, nicht Finanzierbares streichen und den Rest von der Geschäftsleitung genehmigen lassen."
          level3:
            en: "Note the business goal or risk behind each item, and review progress every quarter in a meeting that can take decisions."
            de: "Zu jedem Vorhaben das Geschäftsziel oder Risiko notieren und den Fortschritt vierteljährlich in einer Runde prüfen, die entscheiden darf."
          level4:
            en: "Write the next plan together with the department heads, and ask at every quarterly review what to drop or bring forward."
            de: "Den nächsten Plan gemeinsam mit den Abteilungsleitungen aufstellen und in jeder Quartalsprüfung fragen, was entfallen oder früher kommen soll."
      - id: leadership.budget
        kind: question
        ref: L3
        assessable: true
        scale: level
        text: {en: "Does security have a budget of its own?", de: "Hat die Unternehmenssicherheit ein eigenes Budget?"}
        guidance:
          en: "Include IT security, guards, locks and training. Ask finance what the organisation spends on them in a year. Ask what happened to the last request that wasn't in the budget."
          de: "Dazu gehören IT-Sicherheit, Wachdienst, Schließanlagen und Schulungen, nicht der Arbeitsschutz. Im Finanzbereich fragen, was das im Jahr kostet und was aus der letzten Anforderung außerhalb des Budgets geworden ist."
        anchors:
          level1:
            en: "Security is funded only after an incident, or with money left over from other budgets."
            de: "Geld für Sicherheit gibt es nur nach einem Vorfall oder wenn in anderen Budgets etwas übrig ist."
          level2:
            en: "Some tools and services are paid for every year, but the total cost of security isn't known."
            de: "Einige Werkzeuge und Dienstleistungen werden jedes Jahr bezahlt, die Gesamtkosten für Sicherheit sind aber nicht bekannt."
          level3:
            en: "Security has its own budget for people, tools and services. It is set before the year begins and managed by the person accountable for security."
            de: "Sicherheit hat ein eigenes Budget für Personal, Werkzeuge und Dienstleistungen. Es steht vor Jahresbeginn fest und wird von der für Sicherheit verantwortlichen Person verwaltet."
          level4:
            en: "Every funding request states which risk it reduces. Spending is compared with the budget at least twice a year."
            de: "Jeder Budgetantrag nennt das Risiko, das damit verringert wird. Die Ausgaben werden mindestens zweimal im Jahr mit dem Budget verglichen."
          level5:
            en: "The organisation reviews what its security spending has achieved, and has moved money from less effective measures to better ones. It also holds a reserve for emergencies."
            de: "Die Organisation prüft, was die Sicherheitsausgaben bewirkt haben, und hat Mittel von weniger wirksamen zu besseren Maßnahmen verschoben. Für Notfälle gibt es eine Reserve."
        recommendation:
          level1:
            en: "Add up last year's security spending across all departments, and report the total to top management."
            de: "Die Sicherheitsausgaben des letzten Jahres über alle Abteilungen zusammenrechnen und der Geschäftsleitung die Summe nennen."
          level2:
            en: "Agree a single security budget for the coming year with one budget holder, however small the amount."
            de: "Für das kommende Jahr ein gemeinsames Sicherheitsbudget mit einer verantwortlichen Person vereinbaren, auch wenn es klein ist."
          level3:
            en: "Require every larger request to state which risk it reduces and by how much. Review spending at least twice a year."
            de: "Für jede größere Ausgabe angeben lassen, welches Risiko sie um wie viel verringert. Die Ausgaben mindestens zweimal im Jahr prüfen."
          level4:
            en: "Review the three largest items once a year, and decide whether to keep, change or stop each one. Set aside a reserve that can be released within a day."
            de: "Einmal im Jahr für die drei größten Posten entscheiden, ob sie bleiben, sich ändern oder entfallen. Eine Reserve bilden, die innerhalb eines Tages verfügbar ist."
      - id: leadership.risk-acceptance
        kind: question
        ref: L4
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Has the organisation defined who may accept a security risk?"
          de: "Ist festgelegt, wer Risiken durch Angriffe, Diebstahl oder Ausfälle in Kauf nehmen darf?"
        guidance:
          en: "Accepting a risk means knowing about it and living with it, for example keeping an old machine that no longer gets security updates. Ask for the last three such decisions: who made them, and until when do they apply?"
          de: "Beispiel: eine alte Maschine weiter nutzen, die keine Sicherheitsupdates mehr erhält. Nach den letzten drei solchen Entscheidungen fragen: Wer hat sie getroffen, und bis wann gelten sie?"
        anchors:
          level1:
            en: "Risks are taken without a decision and noticed only afterwards."
            de: "Risiken werden ohne Entscheidung eingegangen und erst im Nachhinein bemerkt."
          level2:
            en: "Major risks are discussed, but it is unclear who may accept them, and decisions aren't recorded."
            de: "Größere Risiken werden besprochen. Es ist aber unklar, wer sie akzeptieren darf, und Entscheidungen werden nicht festgehalten."
          level3:
            en: "Written rules define who may accept which risks. Each accepted risk is recorded with the name of the person who accepted it."
            de: "Schriftlich ist geregelt, wer welche Risiken akzeptieren darf. Zu jedem akzeptierten Risiko ist der Name der Person festgehalten, die entschieden hat."
          level4:
            en: "Top management has set limits that everyone understands, such as days of downtime, money lost or danger to people. Every accepted risk has an end date, and someone checks these dates."
            de: "Die Geschäftsleitung hat verständliche Grenzen gesetzt, etwa Ausfalltage, Schadenshöhe oder Gefahr für Menschen. Jedes akzeptierte Risiko hat ein Enddatum, und die Termine werden überwacht."
          level5:
            en: "At least once a year, the risk limits are compared with actual incidents and near misses. They are then confirmed or changed in writing."
            de: "Mindestens einmal im Jahr werden die Grenzen mit tatsächlichen Vorfällen und Beinahe-Vorfällen verglichen. Danach werden sie schriftlich bestätigt oder geändert."
        recommendation:
          level1:
            en: "Start a register of accepted risks: what the risk is, who accepts it and until when. Begin with the three best-known risks."
            de: "Ein Verzeichnis akzeptierter Risiken beginnen: welches Risiko, wer es akzeptiert, bis wann. Mit den drei bekanntesten Risiken anfangen."
          level2:
            en: "Write one page on who may accept which risks, from team leader to top management, and have it approved."
            de: "Auf einer Seite festhalten, wer von der Teamleitung bis zur Geschäftsleitung welche Risiken akzeptieren darf, und dies genehmigen lassen."
          level3:
            en: "Ask top management to set limits in plain figures. Give every accepted risk an expiry date, and check the dates monthly."
            de: "Die Geschäftsleitung um Grenzen in klaren Zahlen bitten. Für jedes akzeptierte Risiko ein Enddatum festlegen und die Termine monatlich prüfen."
          level4:
            en: "Compare last year's incidents with the risk limits in an annual meeting, and confirm or change each limit."
            de: "In einer jährlichen Sitzung die Vorfälle des Vorjahres mit den Risikogrenzen vergleichen und jede Grenze bestätigen oder ändern."
      - id: leadership.agenda
        kind: question
        ref: L5
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Does top management discuss security regularly?"
          de: "Spricht die Geschäftsleitung regelmäßig über Unternehmenssicherheit?"
        guidance:
          en: "Read the minutes of the last 12 months. How often was security on the agenda, and which decisions were made?"
          de: "Gemeint ist der Schutz vor Angriffen, Diebstahl und Sabotage, auch in der IT, nicht der Arbeitsschutz. Die Protokolle der letzten 12 Monate lesen: Wie oft stand das Thema auf der Tagesordnung, und was wurde entschieden?"
        anchors:
          level1:
            en: "Top management discusses security only after an incident or a negative headline."
            de: "Die Geschäftsleitung spricht nur nach einem Vorfall oder einer negativen Schlagzeile über Sicherheit."
          level2:
            en: "About once a year, top management receives a security report or presentation, but makes no decisions."
            de: "Die Geschäftsleitung bekommt etwa einmal im Jahr einen Sicherheitsbericht oder eine Präsentation, entscheidet aber nichts."
          level3:
            en: "Security is a regular agenda item at least every six months, with a written report in advance and minutes."
            de: "Sicherheit ist mindestens halbjährlich ein fester Tagesordnungspunkt, mit schriftlichem Bericht vorab und Protokoll."
          level4:
            en: "Security is on the agenda at least every quarter. The minutes say what was decided, who will do it and by when."
            de: "Sicherheit steht mindestens vierteljährlich auf der Tagesordnung. Im Protokoll steht, was entschieden wurde und wer es bis wann erledigt."
          level5:
            en: "Top management discusses security at least quarterly, checks that its decisions were carried out, and takes part in incident exercises."
            de: "Die Geschäftsleitung spricht mindestens vierteljährlich über Sicherheit, prüft, ob ihre Entscheidungen umgesetzt sind, und nimmt an Notfallübungen teil."
        recommendation:
          level1:
            en: "Ask for 20 minutes at the next meeting. Present the three largest risks and one decision that is needed."
            de: "Um 20 Minuten in der nächsten Sitzung bitten. Die drei größten Risiken und eine anstehende Entscheidung vorstellen."
          level2:
            en: "Agree two fixed dates a year, and a week before each, send a report of no more than two pages."
            de: "Zwei feste Termine im Jahr vereinbaren und eine Woche vorher einen Bericht von höchstens zwei Seiten versenden."
          level3:
            en: "Move to quarterly meetings, and end each one with decisions that have a responsible person and a date."
            de: "Auf vierteljährliche Termine umstellen und jeden mit Entscheidungen abschließen, für die eine Person und ein Termin genannt sind."
          level4:
            en: "Invite top management to an exercise, and start each meeting with the status of earlier decisions."
            de: "Die Geschäftsleitung zu einer Übung einladen und jede Sitzung mit dem Stand früherer Entscheidungen beginnen."
      - id: leadership.line-managers
        kind: question
        ref: L6
        assessable: true
        scale: level
        text:
          en: "Do managers know what they have to do for security in their own area?"
          de: "Wissen Führungskräfte, was sie in ihrem Bereich für die Unternehmenssicherheit tun müssen?"
        guidance:
          en: "Examples are confirming who needs access, sending staff to training and reporting incidents. Ask two department heads what their part is, and how they would notice if it wasn't done."
          de: "Beispiele: bestätigen, wer welche Zugänge braucht, Beschäftigte zur IT-Sicherheitsschulung schicken, Vorfälle melden. Zwei Abteilungsleitungen fragen, was ihre Aufgabe ist und woran sie merken würden, dass etwas versäumt wurde."
        anchors:
          level1:
            en: "Managers regard security as the job of IT or the security team."
            de: "Führungskräfte halten Sicherheit für die Aufgabe der IT oder des Sicherheitsteams."
          level2:
            en: "Some managers take care of security on their own initiative. What is expected of them has never been agreed."
            de: "Einige Führungskräfte kümmern sich aus eigenem Antrieb um Sicherheit. Was von allen erwartet wird, ist nicht vereinbart."
          level3:
            en: "Every manager has been told in writing what is expected, for example on access rights, training, incident reports and risks."
            de: "Alle Führungskräfte haben schriftlich erfahren, was von ihnen erwartet wird, etwa zu Zugriffsrechten, Schulungen, Vorfallsmeldungen und Risiken."
          level4:
            en: "Every manager reports at least once a year on security in their area: what has been done, what is outstanding and which risks remain."
            de: "Jede Führungskraft berichtet mindestens einmal im Jahr über die Sicherheit in ihrem Bereich: was erledigt ist, was offen ist und welche Risiken bleiben."
          level5:
            en: "Security is part of managers' objectives or performance reviews. Departments compare their results openly and adopt what works elsewhere."
            de: "Sicherheit ist Teil der Ziele oder Beurteilungen von Führungskräften. Die Abteilungen vergleichen ihre Ergebnisse offen und übernehmen, was sich anderswo bewährt."
        recommendation:
          level1:
            en: "Start with the department most at risk, and agree three security responsibilities with its head."
            de: "Mit der am stärksten gefährdeten Abteilung beginnen und mit ihrer Leitung drei Sicherheitsaufgaben vereinbaren."
          level2:
            en: "Write a one-page list of expectations, and go through it with every manager."
            de: "Die Erwartungen auf einer Seite zusammenfassen und mit jeder Führungskraft durchgehen."
          level3:
            en: "Have every manager report once a year on their area, including outstanding work and accepted risks."
            de: "Jede Führungskraft einmal im Jahr über ihren Bereich berichten lassen, einschließlich offener Punkte und akzeptierter Risiken."
          level4:
            en: "Add security to managers' objectives, and present results side by side so that departments can learn from each other."
            de: "Sicherheit in die Ziele der Führungskräfte aufnehmen und Ergebnisse nebeneinander zeigen, damit Abteilungen voneinander lernen."
      - id: leadership.speaking-up
        kind: question
        ref: L7
        assessable: true
        scale: level
        text:
          en: "What happens when an employee reports a security mistake?"
          de: "Was geschieht, wenn Beschäftigte einen Fehler melden, der die IT- oder Gebäudesicherheit gefährdet?"
        guidance:
          en: "Examples are a click on a malicious link or a lost badge. Ask employees outside the security team what they would do then, and what happened after the last such report."
          de: "Beispiele sind ein Klick auf einen schädlichen Link oder ein verlorener Ausweis. Beschäftigte außerhalb des Sicherheitsteams fragen, was sie dann tun würden und was nach der letzten solchen Meldung geschah."
        anchors:
          level1:
            en: "Employees keep mistakes to themselves, or don't know where to report them."
            de: "Beschäftigte behalten Fehler für sich oder wissen nicht, wo sie sie melden können."
          level2:
            en: "A contact for reports exists but is rarely used. Employees fear negative consequences."
            de: "Es gibt eine Meldestelle, sie wird aber selten genutzt. Beschäftigte befürchten Nachteile."
          level3:
            en: "All employees have been told where to report, and a report takes only a minute or two. A written policy states that honest mistakes aren't punished."
            de: "Allen Beschäftigten ist die Meldestelle mitgeteilt worden, und eine Meldung dauert nur ein bis zwei Minuten. Schriftlich ist zugesichert, dass unabsichtliche Fehler nicht bestraft werden."
          level4:
            en: "Everyone who submits a report hears within days what was done about it. The number of reports is tracked and reviewed."
            de: "Wer etwas meldet, erfährt innerhalb weniger Tage, was daraufhin getan wurde. Die Zahl der Meldungen wird erfasst und ausgewertet."
          level5:
            en: "Most reports arrive before harm is done. Senior managers talk about their own mistakes, and reports have led to improvements that everyone can see."
            de: "Die meisten Meldungen kommen, bevor Schaden entsteht. Führungskräfte sprechen über eigene Fehler, und Meldungen haben zu sichtbaren Verbesserungen geführt."
        recommendation:
          level1:
            en: "Announce one e-mail address and one phone number for reports, and say who receives them."
            de: "Eine E-Mail-Adresse und eine Telefonnummer für Meldungen bekannt geben und sagen, wer sie entgegennimmt."
          level2:
            en: "Have top management state that honest mistakes aren't punished, and keep that promise when the first report arrives."
            de: "Die Geschäftsleitung erklären lassen, dass unabsichtliche Fehler nicht bestraft werden, und dieses Versprechen bei der ersten Meldung halten."
          level3:
            en: "Answer every report within three working days, and count reports by month and department."
            de: "Jede Meldung innerhalb von drei Arbeitstagen beantworten und Meldungen nach Monat und Abteilung zählen."
          level4:
            en: "Once a quarter, tell all employees about a report that prevented harm and what changed as a result."
            de: "Einmal im Quartal allen Beschäftigten von einer Meldung berichten, die Schaden verhindert hat, und was sich dadurch geändert hat."
      - id: leadership.crisis-decisions
        kind: question
        ref: L8
        assessable: true
        scale: level
        text:
          en: "Is it clear who makes the decisions in a crisis?"
          de: "Ist klar, wer in einer Krise entscheidet?"
        guidance:
          en: "Ask who may shut down an IT system, close a site or notify customers. Ask how these people are reached at night, or when phones and e-mail are down."
          de: "Fragen, wer ein IT-System abschalten, einen Standort schließen oder die Kundschaft informieren darf. Fragen, wie diese Personen nachts oder ohne Telefon und E-Mail zu erreichen sind."
        anchors:
          level1:
            en: "It depends on who happens to answer the phone."
            de: "Es hängt davon ab, wer gerade ans Telefon geht."
          level2:
            en: "Key people know each other's private numbers, but no one has defined who may decide what."
            de: "Schlüsselpersonen haben gegenseitig ihre privaten Nummern. Es ist aber nicht festgelegt, wer was entscheiden darf."
          level3:
            en: "A written call list names who decides, who stands in for them, how to reach them, and what each of them may decide alone."
            de: "In einer schriftlichen Alarmierungsliste steht, wer entscheidet, wer vertritt, wie diese Personen zu erreichen sind und was sie allein entscheiden dürfen."
          level4:
            en: "Within the last 12 months, the people on the call list were called outside working hours as a test. The time until they answered was recorded."
            de: "In den letzten 12 Monaten wurden die Personen auf der Alarmierungsliste probeweise außerhalb der Arbeitszeit angerufen. Die Zeit bis zur Antwort ist festgehalten."
          level5:
            en: "The decision-makers have practised difficult choices, such as whether to shut down operations, pay a ransom or inform the public. They can be reached without the organisation's own network."
            de: "Diese Personen haben schwierige Entscheidungen geübt, etwa den Betrieb stillzulegen, Lösegeld zu zahlen oder die Öffentlichkeit zu informieren. Sie sind auch ohne das Netz der Organisation erreichbar."
        recommendation:
          level1:
            en: "Collect the names and private phone numbers of all decision-makers on paper, and give each of them a copy."
            de: "Namen und private Telefonnummern aller Entscheidungsbefugten auf Papier sammeln und ihnen je eine Kopie geben."
          level2:
            en: "Write down who may shut down, close or announce what. Name deputies, and have top management approve the list."
            de: "Festhalten, wer was abschalten, schließen oder bekannt geben darf. Stellvertretungen benennen und die Liste von der Geschäftsleitung genehmigen lassen."
          level3:
            en: "Test the call list one evening without notice, and record how long it takes."
            de: "Die Alarmierungsliste an einem Abend ohne Ankündigung testen und die benötigte Zeit festhalten."
          level4:
            en: "Discuss three difficult choices with the decision-makers, and set up a communication channel that doesn't rely on your own systems."
            de: "Drei schwierige Entscheidungen mit den Entscheidungsbefugten durchsprechen und einen Kommunikationsweg einrichten, der ohne eigene Systeme auskommt."
      - id: leadership.outside-view
        kind: question
        ref: L9
        assessable: true
        scale: level
        text:
          en: "Does the organisation know what laws, customers and insurers require of its security?"
          de: "Ist bekannt, was Gesetze, Kunden und Versicherungen zur IT- und Unternehmenssicherheit verlangen?"
        guidance:
          en: "An example is a customer who demands that data is encrypted. Ask who keeps the list of such requirements. Ask when an outsider, such as an auditor, last checked whether the organisation meets them, and what happened to the points they raised."
          de: "Beispiel: Ein Kunde verlangt, dass seine Daten verschlüsselt werden. Fragen, wer die Liste solcher Anforderungen führt. Fragen, wann zuletzt Außenstehende, etwa ein Prüfunternehmen, die Einhaltung geprüft haben und was aus ihren Beanstandungen geworden ist."
        anchors:
          level1:
            en: "Legal and contractual requirements come to light only when a regulator, customer or insurer asks about them."
            de: "Gesetzliche und vertragliche Anforderungen werden erst bekannt, wenn Behörden, Kunden oder Versicherungen danach fragen."
          level2:
            en: "Individual employees know some of the requirements. Customer questionnaires are answered case by case."
            de: "Einzelne Beschäftigte kennen einen Teil der Anforderungen. Fragebögen von Kunden werden von Fall zu Fall beantwortet."
          level3:
            en: "One list covers all security requirements from laws, contracts and insurance. Each has an owner, and the list is reviewed at least once a year."
            de: "Eine Liste enthält alle Sicherheitsanforderungen aus Gesetzen, Verträgen und Versicherungen. Für jede ist eine Person zuständig, und die Liste wird mindestens einmal im Jahr überprüft."
          level4:
            en: "All requirements are listed, each with a responsible person. Within the last two years, an independent party has checked the organisation's security, and top management has decided what to do about the results."
            de: "Alle Anforderungen sind erfasst, jeweils mit zuständiger Person. In den letzten zwei Jahren hat eine unabhängige Stelle die Sicherheit der Organisation geprüft, und die Geschäftsleitung hat über die Ergebnisse entschieden."
          level5:
            en: "New laws and customer requirements are known before they take effect. Independent checks also cover areas that the organisation believes are in good order."
            de: "Neue Gesetze und Kundenanforderungen sind bekannt, bevor sie gelten. Unabhängig geprüft werden auch Bereiche, die die Organisation für gut geschützt hält."
        recommendation:
          level1:
            en: "Ask legal, sales and the person who arranges insurance for every security requirement they know, and put them all in one list."
            de: "Rechtsabteilung, Vertrieb und die für Versicherungen zuständige Person nach allen bekannten Sicherheitsanforderungen fragen und diese in einer Liste sammeln."
          level2:
            en: "Assign a responsible person to each requirement, and mark those that aren't met today."
            de: "Für jede Anforderung eine Zuständigkeit festlegen und die heute nicht erfüllten markieren."
          level3:
            en: "Commission an independent review of the organisation's security, or at least of the area with the highest risk, and present the results to top management."
            de: "Den Schutz der Organisation oder zumindest den Bereich mit dem höchsten Risiko unabhängig prüfen lassen und der Geschäftsleitung die Ergebnisse vorstellen."
          level4:
            en: "Make one person responsible for monitoring upcoming laws and customer requirements. Choose the area you consider strongest for the next independent review."
            de: "Eine Person damit beauftragen, kommende Gesetze und Kundenanforderungen zu beobachten. Für die nächste unabhängige Prüfung den Bereich wählen, der als am besten geschützt gilt."
      - id: leadership.night
        kind: question
        ref: L10
        assessable: true
        answer: text
        tags: [open]
        text:
          en: "Which security concern keeps you awake at night?"
          de: "Was macht bei der Unternehmenssicherheit die größten Sorgen?"
        guidance:
          en: "Answer in your own words, in one to three sentences. There is no right or wrong answer, and it isn't scored. Concerns shared by several people should be discussed first."
          de: "Gemeint sind Angriffe, Diebstahl, Sabotage oder Ausfälle. In eigenen Worten antworten, in ein bis drei Sätzen. Es gibt kein Richtig oder Falsch, und die Antwort wird nicht bewertet. Was mehrere Personen nennen, sollte zuerst besprochen werden."
  - id: staffing
    kind: dimension
    text: {en: "Staffing", de: "Personal"}
    guidance:
      en: "The people behind security: enough of them, with the right skills and reliable cover, and with access that is updated when they join, move or leave."
      de: "Die Menschen, die die Organisation schützen: ausreichend viele, mit den nötigen Fähigkeiten und verlässlicher Vertretung, und mit Zugängen, die bei Eintritt, Wechsel und Austritt angepasst werden."
    children:
      - id: staffing.roles
        kind: question
        ref: S1
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Is someone named for every security task, such as watching alarms?"
          de: "Ist für jede Aufgabe zum Schutz der Organisation, etwa die Überwachung von Alarmen, jemand benannt?"
        guidance:
          en: "Pick ten tasks, such as granting access, monitoring alerts, checking suppliers, issuing keys and badges, or notifying the authorities of a data leak. Ask who is responsible for each."
          de: "Zehn Aufgaben herausgreifen, etwa Zugriffsrechte vergeben, Alarme überwachen, die IT-Sicherheit von Lieferanten prüfen, Schlüssel und Ausweise ausgeben oder nach einem Datenleck die Behörden informieren. Für jede nach der zuständigen Person fragen."
        anchors:
          level1:
            en: "Employees handle security tasks as they notice them. For several tasks, no one is responsible."
            de: "Beschäftigte erledigen Sicherheitsaufgaben, wenn sie ihnen auffallen. Für mehrere Aufgaben ist niemand zuständig."
          level2:
            en: "The main tasks are covered by habit. When the usual person is away, work stops or is forgotten."
            de: "Die wichtigsten Aufgaben werden aus Gewohnheit erledigt. Fehlt die Person, die das sonst macht, bleibt die Arbeit liegen."
          level3:
            en: "A list assigns every security task to a named person or team, and they have confirmed it."
            de: "Eine Liste ordnet jede Sicherheitsaufgabe einer benannten Person oder einem Team zu, und die Zuständigen haben dies bestätigt."
          level4:
            en: "For every security task, there is a responsible person and a trained deputy. The task list is checked at least once a year, and tasks without a responsible person are reported to management."
            de: "Für jede Sicherheitsaufgabe gibt es eine zuständige Person und eine geschulte Vertretung. Die Aufgabenliste wird mindestens einmal im Jahr geprüft, und unbesetzte Aufgaben werden der Leitung gemeldet."
          level5:
            en: "The task list covers all sites and external providers. It is updated within days when people leave or the organisation changes."
            de: "Die Aufgabenliste umfasst alle Standorte und externen Dienstleister. Bei Personalwechseln oder Umstrukturierungen wird sie innerhalb weniger Tage aktualisiert."
        recommendation:
          level1:
            en: "List the ten most important security tasks with an owner for each, and tell top management which ones have none."
            de: "Die zehn wichtigsten Sicherheitsaufgaben mit je einem Namen auflisten und der Geschäftsleitung zeigen, wo der Name fehlt."
          level2:
            en: "Complete the list for all tasks, and have each person or team confirm theirs."
            de: "Die Liste um alle übrigen Aufgaben ergänzen und jede Zuständigkeit bestätigen lassen."
          level3:
            en: "Name and train a deputy for each task, and check the list once a year."
            de: "Für jede Aufgabe eine Vertretung benennen und schulen und die Liste einmal im Jahr prüfen."
          level4:
            en: "Have HR report every departure, so that tasks without a responsible person are noticed the same week."
            de: "Die Personalabteilung jeden Austritt melden lassen, damit unbesetzte Aufgaben noch in derselben Woche auffallen."
      - id: staffing.capacity
        kind: question
        ref: S2
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Do people have enough working time for their security tasks?"
          de: "Haben die zuständigen Personen genug Arbeitszeit für die Unternehmenssicherheit?"
        guidance:
          en: "Examples of such tasks are installing updates and approving access to systems. Compare what was planned for the last six months with what was done. Ask which tasks are always postponed, and who works overtime."
          de: "Beispiele für solche Aufgaben sind Updates, Rechteprüfungen und Schulungen. Vergleichen, was in den letzten sechs Monaten geplant und was erledigt wurde. Fragen, welche Aufgaben immer verschoben werden und wer Überstunden macht."
        anchors:
          level1:
            en: "No working time is reserved for security. It is done when other work allows."
            de: "Für Sicherheit ist keine Arbeitszeit reserviert. Die Aufgaben werden erledigt, wenn das Tagesgeschäft es zulässt."
          level2:
            en: "Some employees have time for security on paper. In most weeks, their other work comes first."
            de: "Einige Beschäftigte haben auf dem Papier Zeit für Sicherheit, in den meisten Wochen geht das Tagesgeschäft vor."
          level3:
            en: "The time needed for security has been estimated and compared with the time available. People have fixed hours for it, and top management knows the shortfall."
            de: "Der Zeitbedarf ist geschätzt und mit der verfügbaren Zeit verglichen. Für Sicherheitsaufgaben sind feste Stunden eingeplant, und die Geschäftsleitung weiß, wie viel Zeit fehlt."
          level4:
            en: "The security workload is reviewed every quarter. When it grows, tasks are dropped or people are added."
            de: "Jedes Quartal wird geprüft, wie viel Sicherheitsarbeit anfällt. Wird es mehr, entfallen Aufgaben, oder es kommt Personal hinzu."
          level5:
            en: "In an emergency, more people can be called in within days, and this has been used or tested. Afterwards, those involved get time to recover."
            de: "Im Notfall lässt sich innerhalb weniger Tage zusätzliches Personal hinzuziehen; das wurde bereits genutzt oder getestet. Danach erhalten die Beteiligten Zeit zur Erholung."
        recommendation:
          level1:
            en: "Reserve fixed days for the one or two people who do most of the security work, and protect those days."
            de: "Für die ein bis zwei Personen mit dem größten Anteil an der Sicherheitsarbeit feste Tage reservieren und freihalten."
          level2:
            en: "Estimate next year's security work in person-days, compare it with the available time, and report the shortfall."
            de: "Den Aufwand des nächsten Jahres in Personentagen schätzen, mit der verfügbaren Zeit vergleichen und über die Lücke berichten."
          level3:
            en: "Review the workload every quarter, and decide openly what won't be done."
            de: "Die Auslastung vierteljährlich prüfen und offen entscheiden, was nicht erledigt wird."
          level4:
            en: "Arrange extra capacity for emergencies, from other teams or a provider on call, and test the arrangement once."
            de: "Für Notfälle zusätzliches Personal aus anderen Teams oder von einem Dienstleister vereinbaren und den Abruf einmal testen."
      - id: staffing.skills
        kind: question
        ref: S3
        assessable: true
        scale: level
        text:
          en: "Do the people who protect the organisation against attacks have the skills they need?"
          de: "Haben die Personen, die die Organisation vor Angriffen schützen, das nötige Wissen?"
        guidance:
          en: "Examples are IT administrators and guards. Ask two of them where they feel unsure. Ask for an overview of who can do what, and for last year's training records."
          de: "Das sind zum Beispiel IT-Fachkräfte und der Wachdienst. Zwei von ihnen fragen, wo sie sich unsicher fühlen. Nach einer Übersicht fragen, wer was kann, und nach den Schulungen des letzten Jahres."
        anchors:
          level1:
            en: "People learn on the job. Missing skills have never been assessed."
            de: "Gelernt wird bei der Arbeit. Fehlende Fähigkeiten wurden nie ermittelt."
          level2:
            en: "Some people have taken courses of their own choice. Their remaining skills gaps have never been documented."
            de: "Einige Personen haben selbst gewählte Kurse besucht. Was ihnen noch fehlt, ist nirgends festgehalten."
          level3:
            en: "The skills required for each role are documented and compared with existing skills. Each person has an annual training plan and follows it."
            de: "Die nötigen Fähigkeiten sind je Rolle dokumentiert und mit den vorhandenen verglichen. Jede Person hat einen jährlichen Schulungsplan und hält ihn ein."
          level4:
            en: "Skills are tested in practice, through exercises, work samples or certification exams. At least two people can perform every critical task."
            de: "Fähigkeiten werden praktisch geprüft, durch Übungen, Arbeitsproben oder Zertifizierungsprüfungen. Jede unverzichtbare Aufgabe beherrschen mindestens zwei Personen."
          level5:
            en: "The organisation knows which skills it will need over the next two years. It is already training people or has hired outside help."
            de: "Es ist bekannt, welche Fähigkeiten in den nächsten zwei Jahren gebraucht werden. Dafür wird bereits geschult, oder externe Hilfe ist vertraglich gesichert."
        recommendation:
          level1:
            en: "Ask each person with security tasks for the three areas where they feel least confident, and arrange support for the most important one."
            de: "Jede Person mit Sicherheitsaufgaben nach den drei Bereichen fragen, in denen sie am unsichersten ist, und für den wichtigsten Unterstützung organisieren."
          level2:
            en: "Document the skills each role requires, and agree a training plan with each person."
            de: "Die nötigen Fähigkeiten je Rolle dokumentieren und mit jeder Person einen Schulungsplan vereinbaren."
          level3:
            en: "Test skills in the next exercise, and have people work in pairs, so that no critical task depends on one person."
            de: "Fähigkeiten in der nächsten Übung prüfen und wichtige Aufgaben zu zweit erledigen lassen, damit keine von einer einzigen Person abhängt."
          level4:
            en: "Look two years ahead at new technology and requirements, and start developing or hiring the missing skills now."
            de: "Neue Technik und Anforderungen der nächsten zwei Jahre betrachten und fehlende Fähigkeiten schon jetzt aufbauen oder durch Einstellungen gewinnen."
      - id: staffing.hiring-keeping
        kind: question
        ref: S4
        assessable: true
        scale: level
        text:
          en: "Does the organisation find and keep people for security roles?"
          de: "Findet und hält die Organisation Personal für IT- und Unternehmenssicherheit?"
        guidance:
          en: "Ask HR how long security vacancies stayed open, who left in the last two years, and why."
          de: "Dazu gehören zum Beispiel der Schutz vor Hackerangriffen und die Ausgabe von Ausweisen. In der Personalabteilung nachfragen, wie lange Stellen im Sicherheitsbereich offen blieben, wer in den letzten zwei Jahren gegangen ist und warum."
        anchors:
          level1:
            en: "Security positions stay vacant or are never requested. People who leave aren't asked why."
            de: "Stellen im Sicherheitsbereich bleiben unbesetzt oder werden gar nicht beantragt. Wer geht, wird nicht nach den Gründen gefragt."
          level2:
            en: "Security positions are filled case by case. Pay and career prospects aren't compared with the market."
            de: "Stellen im Sicherheitsbereich werden von Fall zu Fall besetzt. Gehalt und Entwicklungsmöglichkeiten werden nicht mit dem Markt verglichen."
          level3:
            en: "Every security role has a job description, a pay range and a career path. Before hiring, backgrounds are checked as far as the role requires and the law permits."
            de: "Für jede Sicherheitsrolle gibt es eine Stellenbeschreibung, eine Gehaltsspanne und einen Entwicklungsweg. Vor der Einstellung werden Lebenslauf und Referenzen geprüft, soweit es die Rolle verlangt und das Recht erlaubt."
          level4:
            en: "The time to fill vacancies and the reasons for leaving are tracked and reviewed at least once a year. Handovers to successors are planned."
            de: "Besetzungsdauer und Austrittsgründe werden erfasst und mindestens einmal im Jahr ausgewertet. Übergaben an die Nachfolge sind geplant."
          level5:
            en: "Employees from other departments are recruited and trained for security roles. No critical task would stop if one person left."
            de: "Beschäftigte aus anderen Abteilungen werden gezielt für Sicherheitsrollen gewonnen und ausgebildet. Keine kritische Aufgabe käme zum Stillstand, wenn eine Person ausfiele."
        recommendation:
          level1:
            en: "Ask HR and the two people you could least afford to lose what would keep them."
            de: "Mit der Personalabteilung und den zwei am schwersten zu ersetzenden Personen klären, was diese zum Bleiben bewegt."
          level2:
            en: "Write job descriptions with a pay range and the next career step, and define which background checks are completed before a new employee starts."
            de: "Stellenbeschreibungen mit Gehaltsspanne und nächstem Entwicklungsschritt verfassen und festlegen, welche Überprüfungen vor dem ersten Arbeitstag abgeschlossen sind."
          level3:
            en: "Track the time to fill vacancies and the reasons for leaving, and prepare handover notes for critical roles."
            de: "Besetzungsdauer und Austrittsgründe erfassen und für kritische Rollen Übergabeunterlagen vorbereiten."
          level4:
            en: "Offer employees from other departments a route into security, and plan a successor for each critical role."
            de: "Beschäftigten aus anderen Abteilungen einen Weg ins Sicherheitsteam anbieten und für jede kritische Rolle die Nachfolge planen."
      - id: staffing.awareness
        kind: question
        ref: S5
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Do all employees learn how to protect the organisation against attacks?"
          de: "Lernen alle Beschäftigten, wie sie die Organisation vor Angriffen schützen?"
        guidance:
          en: "Examples are recognising fraudulent e-mails and not letting strangers into the building. Ask a recent joiner and a warehouse or production worker what they were taught, and check how many attended."
          de: "Beispiele: betrügerische E-Mails erkennen, keine Fremden ins Gebäude lassen. Eine neu eingestellte Person und eine aus Lager oder Produktion fragen, was sie gelernt haben, und prüfen, wie viele teilgenommen haben."
        anchors:
          level1:
            en: "There is no training. New employees learn from colleagues."
            de: "Es gibt keine Schulung. Neue Beschäftigte lernen von ihren Kolleginnen und Kollegen."
          level2:
            en: "New employees receive an introduction, or there is an annual presentation. Attendance isn't followed up."
            de: "Neue Beschäftigte erhalten eine Einführung, oder es gibt eine jährliche Präsentation. Die Teilnahme wird nicht nachverfolgt."
          level3:
            en: "All employees, including temporary staff, are trained when they join and every year after that. The content relates to their work, and absences are followed up."
            de: "Alle Beschäftigten, auch befristete, werden beim Eintritt und danach jährlich geschult. Die Inhalte beziehen sich auf ihre Arbeit, und versäumte Schulungen werden nachgeholt."
          level4:
            en: "The organisation measures whether training changes behaviour. For example, it sends simulated phishing e-mails and counts who reports them. Teams see their own results."
            de: "Es wird gemessen, ob die Schulung das Verhalten ändert. Zum Beispiel werden simulierte Phishing-Mails verschickt und die Meldungen gezählt. Die Teams sehen ihre eigenen Ergebnisse."
          level5:
            en: "Training is updated within weeks of a real incident. People whom attackers target most, such as the payments team, get extra training, and employees outside the security team help to deliver it."
            de: "Schulungen werden innerhalb weniger Wochen nach einem echten Vorfall angepasst. Besonders gefährdete Gruppen, etwa die Buchhaltung, werden zusätzlich geschult, und Beschäftigte außerhalb des Sicherheitsteams schulen mit."
        recommendation:
          level1:
            en: "Give every new employee a 30-minute introduction on the first day: what matters, and whom to ask."
            de: "Allen neuen Beschäftigten am ersten Tag in 30 Minuten erklären, worauf es ankommt und wen sie fragen können."
          level2:
            en: "Train all employees every year with examples from their own work, and follow up with those who missed it."
            de: "Alle Beschäftigten jährlich mit Beispielen aus ihrer Arbeit schulen und versäumte Schulungen nachholen lassen."
          level3:
            en: "Choose two behaviours that matter, and measure them before and after the training."
            de: "Zwei wichtige Verhaltensweisen auswählen und vor und nach der Schulung messen."
          level4:
            en: "Include real incidents in the training within a month. Run separate sessions for finance, assistants, reception, administrators and senior managers."
            de: "Echte Vorfälle innerhalb eines Monats in die Schulung aufnehmen. Eigene Termine für Finanzen, Assistenz, Empfang, IT und Führungskräfte anbieten."
      - id: staffing.on-call
        kind: question
        ref: S6
        assessable: true
        scale: level
        text:
          en: "Is someone available for security problems outside working hours?"
          de: "Ist außerhalb der Arbeitszeit jemand für Sicherheitsvorfälle erreichbar?"
        guidance:
          en: "Think of a burglar alarm or a cyber attack on the first day of a long weekend. Ask who would respond. Check the on-call rota, and ask the people on it what they may decide."
          de: "Beispiel: ein Einbruchalarm oder ein Hackerangriff am ersten Tag eines langen Wochenendes. Fragen, wer reagieren würde. Den Bereitschaftsplan ansehen und die Eingeteilten fragen, was sie entscheiden dürfen."
        anchors:
          level1:
            en: "There is no on-call cover. An alert outside working hours waits until the next working day."
            de: "Es gibt keine Rufbereitschaft. Ein Alarm außerhalb der Arbeitszeit bleibt bis zum nächsten Arbeitstag liegen."
          level2:
            en: "Some employees can be reached on their private phones, but there is no guarantee that they answer."
            de: "Einige Beschäftigte sind privat telefonisch erreichbar, eine Antwort ist aber nicht sichergestellt."
          level3:
            en: "An on-call rota covers the agreed hours. It includes a deputy, rules on pay and rest, and short instructions for the first steps."
            de: "Ein Bereitschaftsplan deckt die vereinbarten Zeiten ab. Er enthält eine Vertretung, Regeln zu Vergütung und Ruhezeit und eine kurze Anleitung für die ersten Schritte."
          level4:
            en: "The time from alert to response is measured. Whenever a key person was away in the last 12 months, someone else did the work."
            de: "Die Zeit vom Alarm bis zur Reaktion wird gemessen. Fehlte in den letzten 12 Monaten eine Schlüsselperson, hat eine andere die Arbeit übernommen."
          level5:
            en: "Critical systems and sites have the same cover at night and on holidays as during the day. This is tested without notice at least twice a year."
            de: "Kritische Systeme und Standorte sind nachts und an Feiertagen genauso gut abgesichert wie tagsüber. Das wird mindestens zweimal im Jahr ohne Ankündigung getestet."
        recommendation:
          level1:
            en: "Agree with two people that they take turns on call, and define what justifies a call."
            de: "Mit zwei Personen eine abwechselnde Rufbereitschaft vereinbaren und festlegen, was einen Anruf rechtfertigt."
          level2:
            en: "Set up a rota with deputies, pay and rest periods, and write one page of instructions for the first 30 minutes."
            de: "Einen Bereitschaftsplan mit Vertretung, Vergütung und Ruhezeit einrichten und auf einer Seite die ersten 30 Minuten beschreiben."
          level3:
            en: "For one quarter, measure how long it takes from an alarm until someone acts, and remove the causes of delays."
            de: "Ein Quartal lang messen, wie lange es vom Alarm bis zur Reaktion dauert, und die Ursachen von Verzögerungen beseitigen."
          level4:
            en: "Run tests without notice at unusual hours twice a year, and use a provider where your own staff can't provide cover."
            de: "Zweimal im Jahr ohne Ankündigung zu ungewöhnlichen Zeiten testen und einen Dienstleister einsetzen, wo eigenes Personal fehlt."
      - id: staffing.champions
        kind: question
        ref: S7
        assessable: true
        scale: level
        text:
          en: "Does each department have its own contact person for security?"
          de: "Hat jede Abteilung eine eigene Kontaktperson für IT- und Unternehmenssicherheit?"
        guidance:
          en: "Visit a department far from headquarters and ask who its security contact is. Ask that person how much time they have for the role."
          de: "In einer Abteilung fern der Zentrale nach dieser Kontaktperson fragen. Gemeint sind Fragen zu Passwörtern, Ausweisen oder verdächtigen E-Mails, nicht der Arbeitsschutz. Diese Person fragen, wie viel Zeit sie für die Aufgabe hat."
        anchors:
          level1:
            en: "Employees take their questions to the security team or IT, or don't ask at all."
            de: "Beschäftigte wenden sich mit Fragen an das Sicherheitsteam oder die IT, oder sie fragen gar nicht."
          level2:
            en: "A few helpful colleagues are known as informal contacts, but the task hasn't been assigned to them."
            de: "Einige hilfsbereite Personen sind als informelle Anlaufstelle bekannt, haben aber keinen Auftrag dafür."
          level3:
            en: "Every larger department or site has a named security contact with allocated time. The contacts have been briefed and meet at least twice a year."
            de: "Jede größere Abteilung und jeder größere Standort hat eine benannte Kontaktperson mit festem Zeitanteil. Die Kontaktpersonen sind eingewiesen und treffen sich mindestens zweimal im Jahr."
          level4:
            en: "Security contacts pass on risks and ideas from their departments, and the outcome of each is recorded."
            de: "Die Kontaktpersonen für Sicherheit melden Risiken und Vorschläge aus ihren Abteilungen, und es ist festgehalten, was daraus geworden ist."
          level5:
            en: "Security contacts train their colleagues, or test for themselves whether doors, devices and rules protect their department. This work counts in their performance reviews, and successors are ready."
            de: "Die Kontaktpersonen schulen ihre Abteilung oder testen selbst, ob Türen, Geräte und Regeln sie schützen. Diese Arbeit fließt in ihre Beurteilung ein, und die Nachfolge ist geregelt."
        recommendation:
          level1:
            en: "Find one volunteer in each of the three most important departments, and meet them for an hour."
            de: "In den drei wichtigsten Abteilungen je eine freiwillige Person finden und sich eine Stunde mit ihnen zusammensetzen."
          level2:
            en: "Name a contact for each larger department and site, agree the time with their manager, and hold two meetings a year."
            de: "Für jede größere Abteilung und jeden größeren Standort eine Kontaktperson benennen, den Zeitanteil mit der Führungskraft vereinbaren und zwei Treffen im Jahr ansetzen."
          level3:
            en: "Ask every contact for the two largest risks in their department, and report back on what was done."
            de: "Jede Kontaktperson nach den zwei größten Risiken ihrer Abteilung fragen und zurückmelden, was daraus geworden ist."
          level4:
            en: "Let contacts run small checks and training sessions, and include this work in their performance reviews."
            de: "Die Kontaktpersonen kleine Prüfungen und Schulungen durchführen lassen und diese Arbeit in der Beurteilung berücksichtigen."
      - id: staffing.joiners-leavers
        kind: question
        ref: S8
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "When people join, change jobs or leave, are their user accounts, keys and devices updated?"
          de: "Werden Benutzerkonten, Schlüssel und Geräte angepasst, wenn jemand kommt, die Stelle wechselt oder geht?"
        guidance:
          en: "Pick three people who left recently and one who changed departments. Check what became of their user accounts, badges, keys and devices."
          de: "Drei ehemalige Beschäftigte und eine Person auswählen, die die Abteilung gewechselt hat. Prüfen, was aus ihren Benutzerkonten, Ausweisen, Schlüsseln und Geräten geworden ist."
        anchors:
          level1:
            en: "Accounts and keys are issued on request. After an employee leaves, access often remains until someone happens to notice."
            de: "Konten und Schlüssel werden auf Anfrage ausgegeben. Nach einem Austritt bestehen Zugänge oft weiter, bis es zufällig auffällt."
          level2:
            en: "Managers usually report leavers informally. Employees who change departments tend to keep their old access rights."
            de: "Führungskräfte melden Austritte meist formlos. Wer die Abteilung wechselt, behält in der Regel die alten Zugriffsrechte."
          level3:
            en: "HR starts a standard procedure whenever an employee joins, moves or leaves. Accounts and badges are deactivated on the last day, and equipment is collected against a list."
            de: "Die Personalabteilung startet bei Eintritt, Wechsel und Austritt einen festen Ablauf. Konten und Ausweise werden am letzten Arbeitstag gesperrt, und Geräte werden anhand einer Liste zurückgenommen."
          level4:
            en: "Accounts and badges are checked against HR records at least quarterly, and the time from departure to deactivation is measured."
            de: "Konten und Ausweise werden mindestens vierteljährlich mit den Personaldaten abgeglichen, und die Zeit vom Austritt bis zur Sperrung wird gemessen."
          level5:
            en: "Access rights follow the job automatically, also for temporary and external staff. If someone has to leave after a dispute, all access can be blocked within an hour."
            de: "Zugriffsrechte richten sich automatisch nach der Stelle, auch bei befristeten und externen Kräften. Muss jemand im Streit gehen, lassen sich alle Zugänge innerhalb einer Stunde sperren."
        recommendation:
          level1:
            en: "Get a weekly list of leavers from HR, and deactivate their accounts and badges."
            de: "Wöchentlich eine Liste der Austritte von der Personalabteilung anfordern und die Konten und Ausweise sperren."
          level2:
            en: "Create one checklist for joining, moving and leaving. Have HR start it, and give each item a responsible person."
            de: "Eine Checkliste für Eintritt, Wechsel und Austritt erstellen. Die Personalabteilung startet sie, und für jeden Punkt ist eine Person zuständig."
          level3:
            en: "Compare HR records with accounts and badges every quarter, and measure how long deactivation takes."
            de: "Personaldaten vierteljährlich mit Konten und Ausweisen abgleichen und messen, wie lange die Sperrung dauert."
          level4:
            en: "Link basic access rights to the role in the HR system, include external staff, and practise revoking all access immediately."
            de: "Grundlegende Zugriffsrechte mit der Rolle im Personalsystem verknüpfen, Externe einbeziehen und die sofortige Sperrung aller Zugänge üben."
      - id: staffing.contractors
        kind: question
        ref: S9
        assessable: true
        scale: level
        text:
          en: "Do external staff know and follow the organisation's security rules?"
          de: "Kennen und befolgen Externe die Regeln zur IT- und Gebäudesicherheit?"
        guidance:
          en: "External staff are guards, cleaners, technicians, consultants and other contractors. Ask which of them can enter buildings or use systems today. Ask one of them which rules they were given."
          de: "Externe sind etwa Wachdienst, Reinigung, Wartungsfirmen und Beratung. Fragen, wer von ihnen heute ins Gebäude oder in IT-Systeme kommt. Eine dieser Personen fragen, welche Regeln ihr genannt wurden."
        anchors:
          level1:
            en: "The organisation can't say which external staff have access today."
            de: "Die Organisation kann nicht sagen, welche Externen heute Zutritt oder Zugriff haben."
          level2:
            en: "Contracts exist, and reception or IT knows most external staff. Security rules are passed on by word of mouth."
            de: "Es gibt Verträge, und der Empfang oder die IT kennt die meisten Externen. Sicherheitsregeln werden mündlich weitergegeben."
          level3:
            en: "Every external worker has a responsible internal contact, has signed the security rules and was briefed before starting. Access has an end date."
            de: "Alle Externen haben eine zuständige interne Kontaktperson, haben die Sicherheitsregeln unterschrieben und wurden vor Beginn eingewiesen. Ihre Zugänge sind befristet."
          level4:
            en: "Internal contacts check the list of external staff at least quarterly. The companies they work for provide evidence that these people have been vetted and trained."
            de: "Die internen Kontaktpersonen prüfen die Liste der Externen mindestens vierteljährlich. Die beauftragten Firmen weisen nach, dass ihr Personal überprüft und geschult ist."
          level5:
            en: "The most important of these companies take part in exercises and report incidents. The organisation could continue to work if one of them withdrew its service tomorrow."
            de: "Die wichtigsten beauftragten Firmen nehmen an Übungen teil und melden Vorfälle. Die Organisation könnte weiterarbeiten, wenn eine von ihnen morgen ausfiele."
        recommendation:
          level1:
            en: "List all external staff with access to buildings or systems, and name an internal contact for each."
            de: "Alle Externen mit Zutritt zu Gebäuden oder Zugriff auf Systeme auflisten und je eine interne Kontaktperson benennen."
          level2:
            en: "Give each person written rules and an access end date before they start."
            de: "Allen Externen vor Beginn schriftliche Regeln geben und ihre Zugänge befristen."
          level3:
            en: "Review the list every quarter, and ask the contractors for evidence that their staff have been vetted and trained."
            de: "Die Liste vierteljährlich prüfen und von den beauftragten Firmen Nachweise verlangen, dass ihr Personal überprüft und geschult ist."
          level4:
            en: "Invite the most important of these companies to your exercises, and prepare a replacement for each."
            de: "Die wichtigsten dieser Firmen in Übungen einbeziehen und für jede einen Ersatz vorbereiten."
      - id: staffing.preparing-share
        kind: question
        ref: S10
        assessable: true
        answer: percent
        tags: [open]
        text:
          en: "In the last three months, how much of your security work was preparation rather than reacting to problems?"
          de: "Wie viel der eigenen Arbeit zum Schutz vor Angriffen war in den letzten drei Monaten Vorbereitung statt Reaktion auf Probleme?"
        guidance:
          en: "Preparation means planning, training, building and testing. Reacting means alarms, incidents, urgent requests and repairs. Give a rough percentage. It isn't scored, but the trend from review to review is informative."
          de: "Vorbereitung heißt planen, schulen, aufbauen und testen. Reaktion heißt Alarme, Vorfälle, dringende Anfragen und Reparaturen. Ein grober Prozentwert genügt. Er wird nicht bewertet; aufschlussreich ist, wie er sich von Mal zu Mal ändert."
  - id: processes
    kind: dimension
    text: {en: "Processes", de: "Prozesse"}
    guidance:
      en: "Agreed ways of working: policies, risks, changes, vulnerabilities, incidents, suppliers and business continuity."
      de: "Vereinbarte Arbeitsweisen: Richtlinien, Risiken, Änderungen, Schwachstellen, Vorfälle, Lieferanten und Fortführung des Betriebs."
    children:
      - id: processes.rules
        kind: question
        ref: P1
        assessable: true
        scale: level
        text:
          en: "Do employees follow written security policies?"
          de: "Halten sich die Beschäftigten an schriftliche Regeln zur IT- und Unternehmenssicherheit?"
        guidance:
          en: "A security policy is a binding rule, for example on passwords, visitors or private devices. Ask a team which ones affect its daily work. Check how old and how long they are, and how to request an exception."
          de: "Beispiele sind Regeln zu Passwörtern, Besuch oder Privatgeräten. Ein Team fragen, welche davon es bei seiner täglichen Arbeit betrifft. Prüfen, wie alt und wie lang sie sind und wie eine Ausnahme beantragt wird."
        anchors:
          level1:
            en: "There are no written policies, or employees can't find them."
            de: "Es gibt keine schriftlichen Regeln, oder Beschäftigte finden sie nicht."
          level2:
            en: "Some policies exist, but several are outdated or copied from elsewhere, and few employees have read them."
            de: "Es gibt einige Regeln. Mehrere sind veraltet oder von anderswo übernommen, und nur wenige Beschäftigte haben sie gelesen."
          level3:
            en: "Short, current policies cover the main topics. Each has an owner and is approved by top management, and all employees can find them."
            de: "Kurze, aktuelle Regeln decken die wichtigsten Themen ab. Für jede ist eine Person zuständig, die Geschäftsleitung hat sie genehmigt, und alle Beschäftigten können sie finden."
          level4:
            en: "The organisation checks whether its policies are followed. Exceptions are approved in writing and have an end date. Every policy is reviewed at least every two years."
            de: "Es wird geprüft, ob die Regeln eingehalten werden. Ausnahmen werden schriftlich und befristet genehmigt. Jede Regel wird mindestens alle zwei Jahre überprüft."
          level5:
            en: "Policies have been simplified or withdrawn based on experience. Employees affected by a policy are consulted before it changes."
            de: "Regeln wurden aufgrund von Erfahrungen vereinfacht oder abgeschafft. Wer von einer Regel betroffen ist, wird vor einer Änderung gefragt."
        recommendation:
          level1:
            en: "Write the ten most important rules on two pages, have them approved, and send them to all employees."
            de: "Die zehn wichtigsten Regeln auf zwei Seiten zusammenfassen, genehmigen lassen und an alle Beschäftigten senden."
          level2:
            en: "Withdraw outdated documents, give each remaining policy a responsible person and a review date, and publish them all in one place."
            de: "Veraltete Dokumente zurückziehen, für jede übrige Richtlinie Zuständigkeit und Prüftermin festlegen und alle an einem Ort veröffentlichen."
          level3:
            en: "Every quarter, check whether people follow three of the policies. Start a list of exceptions with end dates."
            de: "Vierteljährlich die Einhaltung von drei Richtlinien prüfen und ein Verzeichnis befristeter Ausnahmen beginnen."
          level4:
            en: "Consult the employees affected before you change a policy, and withdraw at least one unhelpful rule each year."
            de: "Vor der Änderung einer Richtlinie die Betroffenen einbeziehen und jedes Jahr mindestens eine nutzlose Regel streichen."
      - id: processes.risks
        kind: question
        ref: P2
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Does the organisation assess its security risks and act on them?"
          de: "Bewertet die Organisation ihre Sicherheitsrisiken, und handelt sie danach?"
        guidance:
          en: "Examples of security risks are attackers shutting down the warehouse system, or theft of goods. Pick two from the organisation's list: who is responsible, what has been done, and when was the risk last reviewed?"
          de: "Ein Sicherheitsrisiko ist zum Beispiel, dass Hacker die Lagersoftware lahmlegen oder Ware gestohlen wird. Zwei aus der Liste herausgreifen: Wer ist zuständig, was wurde getan, wann wurden sie zuletzt überprüft?"
        anchors:
          level1:
            en: "Risks aren't assessed systematically. Concerns are raised in passing."
            de: "Risiken werden nicht systematisch bewertet. Bedenken werden nebenbei geäußert."
          level2:
            en: "Risks were assessed once, or for a single project or audit. The list hasn't been updated since."
            de: "Risiken wurden einmal bewertet, oder nur für ein einzelnes Projekt oder Audit. Die Liste wurde seither nicht aktualisiert."
          level3:
            en: "Risks to sites, people and information, including those from suppliers, are assessed at least once a year with a defined method. Each risk has a named owner and an agreed response."
            de: "Risiken für Standorte, Personal und Informationen, auch durch Lieferanten, werden mindestens einmal im Jahr nach einer festgelegten Methode bewertet. Für jedes Risiko sind eine zuständige Person und das weitere Vorgehen festgelegt."
          level4:
            en: "Every quarter, someone checks whether the agreed measures have been taken. New projects, sites or threats lead to a new assessment."
            de: "Jedes Quartal wird geprüft, ob die beschlossenen Maßnahmen umgesetzt sind. Neue Projekte, Standorte oder Bedrohungen führen zu einer neuen Bewertung."
          level5:
            en: "Risk estimates are compared with actual events. Major risks are expressed in money or days of downtime, and these figures have changed decisions."
            de: "Die Schätzungen werden mit dem verglichen, was tatsächlich geschehen ist. Große Risiken sind in Geld oder Ausfalltagen beziffert, und diese Zahlen haben Entscheidungen verändert."
        recommendation:
          level1:
            en: "Bring five people from different departments together for two hours, and list what could bring operations to a standstill."
            de: "Fünf Personen aus verschiedenen Abteilungen für zwei Stunden zusammenbringen und auflisten, was den Betrieb zum Stillstand bringen könnte."
          level2:
            en: "Define a simple annual risk assessment. Name a responsible person for every risk, and decide whether to reduce it, insure it, avoid it or accept it."
            de: "Eine einfache jährliche Risikobewertung festlegen. Für jedes Risiko eine zuständige Person bestimmen und entscheiden, ob es verringert, versichert, vermieden oder akzeptiert wird."
          level3:
            en: "Follow up on agreed measures every quarter, and ask at the start of each project whether it changes the risks."
            de: "Beschlossene Maßnahmen vierteljährlich nachverfolgen und zu Beginn jedes Projekts fragen, ob es die Risiken verändert."
          level4:
            en: "Compare last year's estimates with last year's incidents, and put figures on the five largest risks."
            de: "Die Schätzungen des Vorjahres mit den Vorfällen des Vorjahres vergleichen und die fünf größten Risiken beziffern."
      - id: processes.inventory
        kind: question
        ref: P3
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Is there an up-to-date list of the systems, data and sites that need protection?"
          de: "Gibt es eine aktuelle Liste der Systeme, Daten und Standorte, die geschützt werden müssen?"
        guidance:
          en: "Such a list is called an inventory. Look in it for something you know exists. Ask which items the organisation can't do without for a day."
          de: "So eine Liste heißt Inventar. Darin nach etwas suchen, das es ganz sicher gibt. Fragen, worauf die Organisation keinen Tag verzichten kann."
        anchors:
          level1:
            en: "There is no such list. Individual employees know what exists in their own area."
            de: "Es gibt keine solche Liste. Einzelne Beschäftigte wissen, was es in ihrem Bereich gibt."
          level2:
            en: "Separate lists cover some things, such as laptops or keys. Different people keep them, and the lists aren't compared with each other."
            de: "Einzelne Listen erfassen einen Teil, etwa Laptops oder Schlüssel. Verschiedene Personen führen sie, und sie werden nicht miteinander abgeglichen."
          level3:
            en: "One inventory covers systems, important information, sites and external services. It shows who owns each item and how critical it is."
            de: "Ein Inventar umfasst Systeme, wichtige Informationen, Standorte und externe Dienste. Zu jedem Eintrag steht, wer zuständig ist und wie kritisch er ist."
          level4:
            en: "At least quarterly, the inventory is checked against what actually exists. This is done by automated network scans or site inspections. Differences are resolved."
            de: "Mindestens vierteljährlich wird das Inventar mit dem verglichen, was tatsächlich da ist. Dazu dienen automatisierte Netzwerkscans oder Begehungen. Abweichungen werden geklärt."
          level5:
            en: "New items are added before they are used, and the inventory shows what depends on what. Purchasing and the people who handle incidents work with it."
            de: "Neues wird vor der Nutzung eingetragen, und das Inventar zeigt, was wovon abhängt. Der Einkauf und die Verantwortlichen für Sicherheitsvorfälle arbeiten damit."
        recommendation:
          level1:
            en: "List the 20 systems, kinds of data and sites without which the organisation can't work, and name a responsible person for each."
            de: "Die 20 Systeme, Daten und Standorte auflisten, ohne die die Organisation nicht arbeiten kann, und jeweils eine zuständige Person benennen."
          level2:
            en: "Merge the separate lists, add who is responsible for each entry and how important it is, and have one person look after the inventory."
            de: "Die einzelnen Listen zusammenführen, zuständige Person und Wichtigkeit ergänzen und eine Person mit der Pflege des Inventars beauftragen."
          level3:
            en: "Every quarter, compare the inventory with an automated network scan, supplier invoices and what you see at the sites."
            de: "Das Inventar vierteljährlich mit einem automatisierten Netzwerkscan, mit Lieferantenrechnungen und bei einem Rundgang abgleichen."
          level4:
            en: "Require an entry in the inventory before anything is bought or used, and record which systems depend on each other."
            de: "Vor jedem Kauf und jeder Inbetriebnahme einen Eintrag im Inventar verlangen und festhalten, welche Systeme voneinander abhängen."
      - id: processes.change
        kind: question
        ref: P4
        assessable: true
        scale: level
        text:
          en: "When something new is planned, is protection against attacks considered early?"
          de: "Wird bei neuen Projekten und größeren Änderungen früh an den Schutz vor Angriffen gedacht?"
        guidance:
          en: "Take the last three major changes, such as a new system, an office move, a reorganisation or a new provider. Ask when security was first involved."
          de: "Die letzten drei größeren Änderungen betrachten, etwa ein neues System, einen Umzug, eine Umstrukturierung oder einen neuen Dienstleister. Fragen, wann der Schutz vor Angriffen erstmals ein Thema war."
        anchors:
          level1:
            en: "The security team learns about changes after they are complete, or when something fails."
            de: "Das Sicherheitsteam erfährt von Änderungen nach ihrem Abschluss oder wenn etwas ausfällt."
          level2:
            en: "The security team is asked occasionally, mostly by people who have had problems before."
            de: "Das Sicherheitsteam wird gelegentlich gefragt, meist nach schlechten Erfahrungen."
          level3:
            en: "Larger projects and changes require a short, documented security check before they start and again before they go live."
            de: "Größere Projekte und Änderungen brauchen vor dem Start und vor der Inbetriebnahme eine kurze, dokumentierte Sicherheitsprüfung."
          level4:
            en: "If a change was urgent, its security is checked afterwards. Skipped checks are counted. Every major change has a rollback plan."
            de: "War eine Änderung dringend, wird ihre Sicherheit nachträglich geprüft. Ausgelassene Prüfungen werden gezählt. Für jede größere Änderung gibt es einen Rückfallplan."
          level5:
            en: "Routine changes follow a procedure that has been reviewed and approved in advance, so they need no separate check. This procedure has been improved after failed changes."
            de: "Routineänderungen folgen einem Ablauf, der einmal geprüft und genehmigt wurde, und brauchen keine eigene Prüfung. Dieser Ablauf wurde nach misslungenen Änderungen verbessert."
        recommendation:
          level1:
            en: "Ask to be informed of every project above a certain size, and add five security questions to the project request form."
            de: "Sich über jedes Projekt ab einer bestimmten Größe informieren lassen und das Projektformular um fünf Sicherheitsfragen ergänzen."
          level2:
            en: "Make the security check a condition for starting and for going live, and keep the results."
            de: "Die Sicherheitsprüfung zur Bedingung für Start und Inbetriebnahme machen und die Ergebnisse aufbewahren."
          level3:
            en: "Count changes that bypassed the check, check urgent changes afterwards, and require a rollback plan for each change."
            de: "Änderungen ohne Prüfung zählen, dringende Änderungen nachträglich prüfen und einen Rückfallplan verlangen."
          level4:
            en: "Publish approved procedures for common changes, so that most of them need no meeting."
            de: "Genehmigte Verfahren für häufige Änderungen veröffentlichen, damit die meisten ohne Besprechung auskommen."
      - id: processes.weaknesses
        kind: question
        ref: P5
        assessable: true
        scale: level
        text:
          en: "Are known weak points in systems and buildings fixed in good time?"
          de: "Werden bekannte Schwachstellen in IT-Systemen und Gebäuden rechtzeitig behoben?"
        guidance:
          en: "A weak point, or vulnerability, is something that an attacker could use, such as outdated software or a door that doesn't lock. Ask for the list of known ones and its oldest entry. Ask how an outsider could report one."
          de: "Eine Schwachstelle ist etwas, das Angreifer ausnutzen könnten, etwa veraltete Software oder eine Tür, die nicht schließt. Nach der Liste und ihrem ältesten Eintrag fragen. Fragen, wie Außenstehende eine Schwachstelle melden können."
        anchors:
          level1:
            en: "Vulnerabilities are discovered by chance. Whether they are fixed depends on who hears of them."
            de: "Schwachstellen werden zufällig entdeckt. Ob sie behoben werden, hängt davon ab, wer davon erfährt."
          level2:
            en: "Systems or sites are checked occasionally, but the findings aren't acted on."
            de: "Ab und zu werden Systeme oder Gebäude überprüft, die Ergebnisse bleiben aber in Berichten."
          level3:
            en: "Regular scans and inspections identify vulnerabilities. Each one is given a severity, an owner and a deadline. Outsiders can report vulnerabilities to a published address."
            de: "Schwachstellen werden durch regelmäßige Scans und Begehungen ermittelt. Für jede ist festgelegt, wie schwer sie wiegt und wer sie bis wann behebt. Außenstehende können Schwachstellen an eine veröffentlichte Adresse melden."
          level4:
            en: "The managers responsible are told about overdue vulnerabilities. The time to fix is measured, separately for serious and minor ones."
            de: "Die zuständigen Führungskräfte erfahren von überfälligen Schwachstellen. Die Zeit bis zur Behebung wird gemessen, getrennt nach schweren und leichten."
          level5:
            en: "The organisation addresses root causes, so that the same kind of vulnerability doesn't come back. Vulnerabilities that attackers are already exploiting elsewhere are fixed first."
            de: "Die Ursachen werden beseitigt, damit dieselbe Art von Schwachstelle nicht wiederkehrt. Schwachstellen, die Angreifer bei anderen Organisationen bereits ausnutzen, werden zuerst behoben."
        recommendation:
          level1:
            en: "Start one list with the ten most serious vulnerabilities, each with a name and a date."
            de: "Eine Liste mit den zehn schwersten Schwachstellen beginnen, jeweils mit Zuständigkeit und Termin."
          level2:
            en: "Schedule system scans and site inspections, set shorter deadlines for serious vulnerabilities, and publish an address for reports."
            de: "Termine für Schwachstellenscans und Begehungen festlegen, für schwere Schwachstellen kürzere Fristen setzen und eine Adresse für Meldungen veröffentlichen."
          level3:
            en: "Show overdue vulnerabilities to the manager responsible every month, and measure the time to fix."
            de: "Den zuständigen Führungskräften monatlich ihre überfälligen Schwachstellen zeigen und die Zeit bis zur Behebung messen."
          level4:
            en: "Find and remove the causes of the most frequent kinds of vulnerability. Follow public lists of those that attackers are already exploiting."
            de: "Die Ursachen der häufigsten Schwachstellen finden und beseitigen. Öffentliche Listen von Schwachstellen verfolgen, die Angreifer bereits ausnutzen."
      - id: processes.incident-response
        kind: question
        ref: P6
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Do the people involved follow a plan when a security incident occurs?"
          de: "Gehen die Beteiligten bei einem Sicherheitsvorfall nach einem Plan vor?"
        guidance:
          en: "Examples of security incidents are a cyber attack, a data leak or a break-in. Go through the last real one: who noticed it, who led the response, and who was informed? Ask to see the plan on paper."
          de: "Ein Sicherheitsvorfall ist zum Beispiel ein Hackerangriff, ein Datenleck oder ein Einbruch. Den letzten durchgehen: Wer hat ihn bemerkt, wer hat die Leitung übernommen, wer wurde informiert? Nach dem Plan auf Papier fragen."
        anchors:
          level1:
            en: "The people present improvise, and nothing is recorded."
            de: "Die Anwesenden improvisieren, und nichts wird festgehalten."
          level2:
            en: "Documents or routines exist for some types of incident, but most of the people involved don't know them."
            de: "Für einige Arten von Vorfällen gibt es Dokumente oder eingespielte Abläufe, die meisten Beteiligten kennen sie aber nicht."
          level3:
            en: "A current plan says who leads, who does what, what to do first, and by when authorities must be told. Everyone involved knows it and can read it without the network."
            de: "Ein aktueller Plan legt fest, wer leitet, wer was tut, was zuerst zu tun ist und bis wann Behörden zu informieren sind. Alle Beteiligten kennen ihn und können ihn ohne das Netzwerk lesen."
          level4:
            en: "Every incident is recorded with times and decisions, and authorities were informed on time. External help is under contract, for example forensic investigators, lawyers and PR advisers."
            de: "Jeder Vorfall ist mit Zeiten und Entscheidungen dokumentiert, und Behörden wurden fristgerecht informiert. Externe Hilfe ist vertraglich gesichert, etwa für IT-Forensik, Rechtsberatung und Pressearbeit."
          level5:
            en: "There are separate plans for the likeliest incidents, such as ransomware. They are tested and updated as threats change, and include customers and suppliers."
            de: "Für die wahrscheinlichsten Vorfälle, etwa Erpressungssoftware, gibt es eigene Pläne. Sie werden getestet, an neue Bedrohungen angepasst und beziehen Kunden und Lieferanten ein."
        recommendation:
          level1:
            en: "Write one page: who leads, whom to call and the first five steps. Print it."
            de: "Eine Seite schreiben: wer leitet, wer anzurufen ist, die ersten fünf Schritte. Ausdrucken."
          level2:
            en: "Write first steps for the four most likely incidents, list the notification deadlines, and go through the plan with everyone named in it."
            de: "Erste Schritte für die vier wahrscheinlichsten Vorfälle festhalten, Meldefristen auflisten und den Plan mit allen darin Genannten durchgehen."
          level3:
            en: "Record every incident with times and decisions, and sign contracts with the external specialists you would need."
            de: "Jeden Vorfall mit Zeiten und Entscheidungen dokumentieren und Verträge mit den nötigen externen Fachleuten schließen."
          level4:
            en: "Update the plans for specific incidents at least once a year, using your own incidents and those of other organisations. Coordinate them with key customers and suppliers."
            de: "Die Pläne für bestimmte Vorfälle mindestens jährlich aktualisieren, anhand der eigenen Vorfälle und der Vorfälle anderer Organisationen. Sie mit wichtigen Kunden und Lieferanten abstimmen."
      - id: processes.exercises
        kind: question
        ref: P7
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Does the organisation practise what to do in a serious security incident?"
          de: "Übt die Organisation, wie sie auf schwere Sicherheitsvorfälle reagiert?"
        guidance:
          en: "An example is a cyber attack that stops all systems. Ask for the record of the last exercise: date, participants, problems and resulting changes. Mark your answer as “Tested” with the date of the exercise, and attach the record as evidence."
          de: "Beispiel: ein Hackerangriff legt alle Systeme lahm. Nach dem Protokoll der letzten Übung fragen: Datum, Teilnehmende, Probleme und Änderungen danach. Die Antwort mit dem Datum der Übung als „Geprüft“ kennzeichnen und das Protokoll als Nachweis anhängen."
        evidence: {kind: exercise-record, max_age_days: 365}
        anchors:
          level1:
            en: "No incident exercise has taken place, as far as employees can remember."
            de: "Soweit sich Beschäftigte erinnern, hat noch keine Übung zu Sicherheitsvorfällen stattgefunden."
          level2:
            en: "An exercise took place some time ago, or only parts such as fire drills are practised. Lessons weren't recorded."
            de: "Eine Übung liegt länger zurück, oder es finden nur Teilübungen statt, etwa zum Brandschutz. Erkenntnisse wurden nicht festgehalten."
          level3:
            en: "At least once a year, the people who would make the decisions talk through a serious incident around a table (a tabletop exercise). A written record says what has to improve."
            de: "Mindestens einmal im Jahr spielen die Personen, die im Ernstfall entscheiden, einen schweren Vorfall am Tisch durch. Ein Protokoll hält fest, was besser werden muss."
          level4:
            en: "Improvements from each exercise are completed before the next one. Top management and at least one department outside IT take part."
            de: "Die Verbesserungen aus jeder Übung sind vor der nächsten umgesetzt. Die Geschäftsleitung und mindestens eine Abteilung außerhalb der IT nehmen teil."
          level5:
            en: "Different incidents are practised at least twice a year. Some exercises are unannounced, or involve live systems and external partners. Response times are compared."
            de: "Mindestens zweimal im Jahr werden verschiedene Vorfälle geübt, einige ohne Ankündigung oder an laufenden Systemen und mit externen Partnern. Die Reaktionszeiten werden verglichen."
        recommendation:
          level1:
            en: "Spend two hours with the decision-makers, and talk through a ransomware attack that locks all systems."
            de: "Mit den Entscheidungsbefugten zwei Stunden lang einen Angriff mit Erpressungssoftware durchsprechen, der alle Systeme sperrt."
          level2:
            en: "Set an annual date with the decision-makers, write a record, and assign a responsible person to each improvement."
            de: "Mit den Entscheidungsbefugten einen jährlichen Termin festlegen, ein Protokoll schreiben und für jede Verbesserung eine Zuständigkeit bestimmen."
          level3:
            en: "Start every exercise with the open actions from the last one, and include top management and a department outside IT."
            de: "Jede Übung mit den offenen Punkten der letzten beginnen und die Geschäftsleitung sowie eine Abteilung außerhalb der IT einbeziehen."
          level4:
            en: "Practise two scenarios a year, one of them unannounced or on live systems, and compare response times with earlier exercises."
            de: "Zwei Szenarien im Jahr üben, eines davon ohne Ankündigung oder an laufenden Systemen, und die Reaktionszeiten mit früheren Übungen vergleichen."
      - id: processes.suppliers
        kind: question
        ref: P8
        assessable: true
        scale: level
        text:
          en: "Does the organisation make sure that its suppliers are secure?"
          de: "Achtet die Organisation darauf, wie gut ihre Lieferanten vor Angriffen geschützt sind?"
        guidance:
          en: "Think of the three suppliers whose failure would hurt most, including IT providers. Ask what their contracts say about security, when they were last checked, and how the organisation would manage without them."
          de: "Die drei Lieferanten betrachten, deren Ausfall am meisten schaden würde, auch IT-Dienstleister. Fragen, was ihre Verträge zur Informationssicherheit regeln, wann sie zuletzt geprüft wurden und wie es ohne sie weiterginge."
        anchors:
          level1:
            en: "Suppliers are chosen on price and performance. Security isn't considered."
            de: "Lieferanten werden nach Preis und Leistung ausgewählt. Wie gut sie geschützt sind, spielt keine Rolle."
          level2:
            en: "Some suppliers receive a questionnaire or a contract clause, but the answers aren't followed up."
            de: "Einige Lieferanten erhalten einen Fragebogen oder eine Vertragsklausel, die Antworten werden aber nicht weiterverfolgt."
          level3:
            en: "The organisation has identified its most important suppliers. These are checked before a contract is signed. Contracts cover security duties, reporting of incidents and how to end the contract."
            de: "Es ist festgelegt, welche Lieferanten am wichtigsten sind. Sie werden vor Vertragsabschluss geprüft. Verträge regeln Pflichten zur Informationssicherheit, die Meldung von Vorfällen und den Ausstieg."
          level4:
            en: "The most important suppliers are checked again at least once a year. They have to show evidence, and open issues are followed up."
            de: "Die wichtigsten Lieferanten werden mindestens einmal im Jahr erneut geprüft. Sie müssen Nachweise vorlegen, und offene Punkte werden nachverfolgt."
          level5:
            en: "The organisation has practised what to do if a key supplier fails or is hacked. It also knows the most important subcontractors behind its suppliers."
            de: "Es wurde geübt, was zu tun ist, wenn ein wichtiger Lieferant ausfällt oder gehackt wird. Auch die wichtigsten Unterauftragnehmer der Lieferanten sind bekannt."
        recommendation:
          level1:
            en: "List the ten suppliers you depend on most, and note which data or operations each of them could affect."
            de: "Die zehn wichtigsten Lieferanten auflisten und notieren, welche Daten oder Abläufe jeder von ihnen beeinträchtigen könnte."
          level2:
            en: "Group suppliers into three classes, assess the critical ones before the next contract, and require them to report incidents."
            de: "Lieferanten in drei Klassen einteilen, kritische vor dem nächsten Vertrag prüfen und zur Meldung von Vorfällen verpflichten."
          level3:
            en: "Ask critical suppliers for evidence once a year, and follow up on open issues."
            de: "Von kritischen Lieferanten einmal im Jahr Nachweise verlangen und offene Punkte nachverfolgen."
          level4:
            en: "Practise the loss of one critical supplier, and ask the others which subcontractors they depend on."
            de: "Den Ausfall eines kritischen Lieferanten üben und die anderen fragen, von welchen Unterauftragnehmern sie abhängen."
      - id: processes.access-review
        kind: question
        ref: P9
        assessable: true
        scale: level
        text:
          en: "Does someone regularly check who has access to which systems, data and rooms?"
          de: "Wird regelmäßig überprüft, wer Zugang zu welchen Systemen, Daten und Räumen hat?"
        guidance:
          en: "Ask a department head when they last went through the list of access rights, and how many they removed. Look at accounts shared by several people, and at master keys."
          de: "Eine Abteilungsleitung fragen, wann sie die Liste der Rechte zuletzt durchgegangen ist und wie viele sie gestrichen hat. Auch Konten, die sich mehrere Personen teilen, und Generalschlüssel ansehen."
        anchors:
          level1:
            en: "Access rights are granted and never reviewed."
            de: "Rechte werden vergeben und nie überprüft."
          level2:
            en: "Access rights are cleaned up occasionally, or before an audit."
            de: "Rechte werden gelegentlich oder vor einem Audit bereinigt."
          level3:
            en: "At least once a year, managers confirm their employees' access to important systems, data and rooms. Rights that are no longer needed are removed."
            de: "Mindestens einmal im Jahr bestätigen Führungskräfte die Rechte ihrer Beschäftigten für wichtige Systeme, Daten und Räume. Nicht mehr benötigte Rechte werden entzogen."
          level4:
            en: "Privileged access rights, such as administrator accounts, master keys and approval of payments, are reviewed at least quarterly. Removals are recorded."
            de: "Privilegierte Rechte wie Administratorkonten, Generalschlüssel und Zahlungsfreigaben werden mindestens vierteljährlich überprüft. Entzogene Rechte sind dokumentiert."
          level5:
            en: "Unused rights are detected automatically and expire. The same applies to combinations that invite fraud, such as creating a supplier and paying its invoices. Privileged access is granted only for as long as it is needed."
            de: "Ungenutzte Rechte werden automatisch erkannt und laufen ab, ebenso Kombinationen, die Betrug erleichtern, etwa Lieferanten anlegen und deren Rechnungen bezahlen. Privilegierte Rechte gelten nur so lange, wie sie gebraucht werden."
        recommendation:
          level1:
            en: "Start with the most important system and the master keys, and go through the access lists with the people responsible."
            de: "Mit dem wichtigsten System und den Generalschlüsseln beginnen und die Berechtigungslisten mit den Zuständigen durchgehen."
          level2:
            en: "Set an annual date on which every manager confirms the access rights in their area, and remove any that aren't confirmed."
            de: "Einen jährlichen Termin festlegen, zu dem jede Führungskraft die Rechte in ihrem Bereich bestätigt, und nicht bestätigte Rechte entziehen."
          level3:
            en: "Review administrator accounts, payment rights and master keys every quarter, and keep a record of removals."
            de: "Administratorkonten, Zahlungsfreigaben und Generalschlüssel vierteljährlich überprüfen und entzogene Rechte dokumentieren."
          level4:
            en: "Let unused rights expire automatically, and grant administrator rights only for the task at hand."
            de: "Ungenutzte Rechte automatisch ablaufen lassen und Administratorrechte nur für die jeweilige Aufgabe vergeben."
      - id: processes.continuity
        kind: question
        ref: P10
        assessable: true
        scale: level
        text:
          en: "Could the organisation keep operating without a key system, a site or many of its staff?"
          de: "Könnte die Organisation ohne ein wichtiges System, einen Standort oder viele Beschäftigte weiterarbeiten?"
        guidance:
          en: "Ask a department how it would work for three days without its main system or its building. Ask which department should be back at work first, and who decided that."
          de: "Eine Abteilung fragen, wie sie drei Tage ohne ihr wichtigstes System oder ihr Gebäude arbeiten würde. Fragen, welche Abteilung zuerst wieder arbeitsfähig sein soll und wer das entschieden hat."
        anchors:
          level1:
            en: "There is no continuity plan. Employees would have to improvise."
            de: "Es gibt keinen Notfallplan für den Betrieb. Die Beschäftigten müssten improvisieren."
          level2:
            en: "Some departments have ideas or old plans, but these haven't been coordinated."
            de: "Einige Abteilungen haben Ideen oder alte Pläne, diese sind aber nicht aufeinander abgestimmt."
          level3:
            en: "For each critical activity, the organisation knows the longest tolerable outage and how work continues in the meantime. The order of recovery has been agreed."
            de: "Für jede unverzichtbare Tätigkeit ist bekannt, wie lange sie höchstens ausfallen darf und wie bis dahin gearbeitet wird. Es ist festgelegt, was zuerst wieder laufen muss."
          level4:
            en: "Within the last 12 months, at least parts of these plans have been tested. Recovery was timed and compared with the target."
            de: "In den letzten 12 Monaten wurden diese Pläne zumindest teilweise getestet. Gemessen wurde, wie lange es dauerte, bis alles wieder lief, und ob das schnell genug war."
          level5:
            en: "The affected departments have rehearsed the complete loss of a main system or site. The results have influenced what the organisation buys and builds."
            de: "Die betroffenen Abteilungen haben den vollständigen Ausfall eines wichtigen Systems oder Standorts geübt. Die Ergebnisse haben beeinflusst, was angeschafft und gebaut wurde."
        recommendation:
          level1:
            en: "Ask the five most important departments how long they could stop working, and what they would need first."
            de: "Die fünf wichtigsten Abteilungen fragen, wie lange ihre Arbeit ruhen könnte und was sie zuerst bräuchten."
          level2:
            en: "Agree with top management what must be restored first, and write a short plan for each critical activity."
            de: "Mit der Geschäftsleitung festlegen, was zuerst wieder laufen muss, und für jede unverzichtbare Tätigkeit einen kurzen Plan schreiben."
          level3:
            en: "Test part of one plan every quarter, and check whether work could resume soon enough."
            de: "Vierteljährlich einen Teil eines Plans testen und prüfen, ob die Arbeit schnell genug wieder läuft."
          level4:
            en: "Rehearse the complete loss of one main system or site with the departments affected, and use the results to plan investment."
            de: "Den vollständigen Ausfall eines wichtigen Systems oder Standorts mit den betroffenen Abteilungen üben und die Ergebnisse für die Investitionsplanung nutzen."
      - id: processes.caught-out
        kind: question
        ref: P11
        assessable: true
        answer: text
        tags: [open]
        text:
          en: "What event last caught you unprepared, and what has changed since?"
          de: "Auf welchen Sicherheitsvorfall oder Ausfall war zuletzt niemand vorbereitet, und was hat sich seither geändert?"
        guidance:
          en: "It may be a cyber attack, a break-in, a near miss, an audit, or the loss of a key person or supplier. Answer in a few sentences. It isn't scored."
          de: "Gemeint ist etwa ein Hackerangriff, ein Einbruch, ein Beinahe-Vorfall, ein Audit oder der Verlust einer Schlüsselperson oder eines Lieferanten. Wenige Sätze genügen. Die Antwort wird nicht bewertet."
  - id: technology
    kind: dimension
    text: {en: "Technology", de: "Technik"}
    guidance:
      en: "Technical and physical protection: sign-in, devices, networks, detection, backups, data, software, buildings and machinery."
      de: "Technischer und physischer Schutz: Anmeldung, Geräte, Netzwerke, Erkennung, Backups, Daten, Software, Gebäude und Anlagen."
    children:
      - id: technology.sign-in
        kind: question
        ref: T1
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Do people need more than a password to sign in to IT systems?"
          de: "Braucht die Anmeldung an IT-Systemen mehr als ein Passwort?"
        guidance:
          en: "A second factor, such as a code from an app or a security key, stops an attacker who has stolen a password. This is called multi-factor authentication. Ask where a password alone is enough: e-mail, remote access, administration?"
          de: "Ein zweiter Faktor, etwa ein Code aus einer App oder ein Sicherheitsschlüssel, hält Angreifer mit gestohlenem Passwort auf. Das heißt Mehr-Faktor-Authentisierung. Fragen, wo ein Passwort allein genügt: E-Mail, Fernzugriff, Administratorkonten?"
        anchors:
          level1:
            en: "A user name and password are enough everywhere, and some accounts are shared."
            de: "Benutzername und Passwort genügen überall, und einige Konten werden gemeinsam genutzt."
          level2:
            en: "A second factor is required in some places, such as remote access. Exceptions are numerous or unknown."
            de: "An einigen Stellen ist ein zweiter Faktor nötig, etwa beim Fernzugriff. Ausnahmen sind zahlreich oder unbekannt."
          level3:
            en: "Administrators, and everyone who signs in from the internet, need a second factor. Accounts aren't shared, and the reasons for exceptions are written down."
            de: "Für Administratorkonten und für alles, was aus dem Internet erreichbar ist, ist ein zweiter Faktor Pflicht. Jede Person hat ihr eigenes Konto, und Ausnahmen sind schriftlich begründet."
          level4:
            en: "The organisation tracks how many users and systems are covered by a second factor. Important applications share one central sign-in, and administrators use separate accounts for this work."
            de: "Die Organisation erfasst, für wie viele Personen und Systeme ein zweiter Faktor Pflicht ist. Wichtige Anwendungen nutzen eine zentrale Anmeldung, und für administrative Aufgaben gibt es getrennte Konten."
          level5:
            en: "Everyone with privileged access signs in with a method that is safe even on fake websites, such as a passkey or security key. Unusual sign-ins are blocked automatically, and passwords are being phased out."
            de: "Alle Personen mit privilegierten Rechten melden sich mit einem Verfahren an, das auch auf gefälschten Websites schützt, etwa mit Passkey oder Sicherheitsschlüssel. Ungewöhnliche Anmeldungen werden automatisch blockiert, und Passwörter werden schrittweise abgeschafft."
        recommendation:
          level1:
            en: "This month, require a second factor as well as the password for administrators and remote access."
            de: "Noch in diesem Monat für Administratorkonten und Fernzugriff einen zweiten Faktor neben dem Passwort verlangen."
          level2:
            en: "Extend the second factor to e-mail and everything that can be reached from the internet. Replace shared accounts, and list the exceptions."
            de: "Den zweiten Faktor auch für E-Mail und alles aus dem Internet Erreichbare verlangen. Gemeinsam genutzte Konten ersetzen und Ausnahmen auflisten."
          level3:
            en: "Connect important applications to a central sign-in service, give administrators separate accounts, and track how many users are covered by a second factor."
            de: "Wichtige Anwendungen an einen zentralen Anmeldedienst anbinden, getrennte Administratorkonten einführen und zählen, für wie viele Personen ein zweiter Faktor nötig ist."
          level4:
            en: "Give everyone with privileged access a passkey or security key, and block unusual sign-ins automatically."
            de: "Alle Personen mit privilegierten Rechten mit Passkeys oder Sicherheitsschlüsseln ausstatten und ungewöhnliche Anmeldungen automatisch blockieren."
      - id: technology.devices
        kind: question
        ref: T2
        assessable: true
        scale: level
        text:
          en: "Are computers, phones and servers protected against malware?"
          de: "Sind Computer, Telefone und Server vor Schadsoftware geschützt?"
        guidance:
          en: "Malware is software that does harm, such as viruses. Pick five devices at random: does IT manage and monitor them, and are they encrypted? Ask about private devices used for work."
          de: "Zu Schadsoftware zählen zum Beispiel Viren. Fünf Geräte zufällig auswählen: Werden sie von der IT verwaltet und überwacht, und sind sie verschlüsselt? Nach beruflich genutzten Privatgeräten fragen."
        anchors:
          level1:
            en: "Devices are set up individually. No one knows which of them are protected."
            de: "Geräte werden einzeln eingerichtet. Es ist nicht bekannt, welche davon geschützt sind."
          level2:
            en: "Most devices have malware protection, but its alerts are checked only when a user complains."
            de: "Die meisten Geräte haben einen Schutz vor Schadsoftware, seine Meldungen werden aber nur bei Beschwerden angesehen."
          level3:
            en: "All of the organisation's devices are centrally managed, and their malware protection reports to one place. Portable devices are encrypted."
            de: "Alle Geräte der Organisation sind zentral verwaltet, und ihr Schutz vor Schadsoftware meldet an eine zentrale Stelle. Tragbare Geräte sind verschlüsselt."
          level4:
            en: "The organisation tracks how many devices are protected, and alerts are handled within agreed times. Devices that don't meet the requirements can't reach important systems."
            de: "Es wird gemessen, wie viele Geräte geschützt sind, und Meldungen werden innerhalb vereinbarter Zeiten bearbeitet. Geräte, die die Anforderungen nicht erfüllen, erreichen keine wichtigen Systeme."
          level5:
            en: "A suspicious device can be cut off from the network within minutes at any hour. The most important systems run only approved software, and specialists have tested their protection with real attack methods."
            de: "Ein verdächtiges Gerät lässt sich rund um die Uhr innerhalb von Minuten vom Netz trennen. Auf den wichtigsten Systemen läuft nur freigegebene Software, und Fachleute haben ihren Schutz mit echten Angriffsmethoden getestet."
        recommendation:
          level1:
            en: "Count all devices, and check protection and encryption on each."
            de: "Alle Geräte zählen und bei jedem Schutz und Verschlüsselung prüfen."
          level2:
            en: "Bring all devices under central management, with malware protection that reports to one place."
            de: "Alle Geräte zentral verwalten, mit einem Schutz vor Schadsoftware, der an eine Stelle meldet."
          level3:
            en: "Every month, measure how many devices are protected. Set response times for alerts, and keep devices that don't meet the requirements away from important systems."
            de: "Monatlich messen, wie viele Geräte geschützt sind. Reaktionszeiten für Meldungen festlegen und Geräte, die die Anforderungen nicht erfüllen, von wichtigen Systemen fernhalten."
          level4:
            en: "Make sure a device can be cut off from the network at any hour, allow only approved software on critical systems, and have the protection tested."
            de: "Sicherstellen, dass sich Geräte jederzeit vom Netz trennen lassen, auf kritischen Systemen nur freigegebene Software zulassen und den Schutz testen lassen."
      - id: technology.network
        kind: question
        ref: T3
        assessable: true
        scale: level
        text:
          en: "If one computer is hacked, is the rest of the network protected?"
          de: "Ist das übrige Netzwerk geschützt, wenn ein Computer gehackt wird?"
        guidance:
          en: "Ask whether an office computer can reach backups, machines, cameras or another site. Ask what visitors and maintenance technicians can reach."
          de: "Fragen, ob von einem Bürocomputer aus Backups, Maschinen, Kameras oder ein anderer Standort erreichbar sind. Fragen, was Gäste und Wartungspersonal erreichen können."
        anchors:
          level1:
            en: "All devices share one network and can reach each other."
            de: "Alle Geräte teilen sich ein Netzwerk und können einander erreichen."
          level2:
            en: "Guests or individual areas are separated, but there is no complete overview of which connections are possible."
            de: "Gäste oder einzelne Bereiche sind getrennt, es gibt aber keinen vollständigen Überblick über die möglichen Verbindungen."
          level3:
            en: "The network is divided into segments, such as offices, servers, machines, guests and administration. Only necessary connections between them are allowed."
            de: "Das Netzwerk ist in getrennte Bereiche geteilt, etwa Büros, Server, Maschinen, Gäste und Systemverwaltung. Zwischen ihnen sind nur notwendige Verbindungen erlaubt."
          level4:
            en: "The rules between network segments are reviewed at least once a year. All remote access goes through one controlled point, and the organisation checks regularly which of its systems can be reached from the internet."
            de: "Die Regeln zwischen den Netzwerkbereichen werden mindestens einmal im Jahr überprüft. Alle Fernzugriffe laufen über einen kontrollierten Zugang, und es wird regelmäßig geprüft, welche Systeme aus dem Internet erreichbar sind."
          level5:
            en: "Being in the building isn't enough: access always depends on the user and the device. Attempts to move to another network segment trigger an alarm, and this has been tested."
            de: "Im Gebäude zu sein genügt nicht: Jeder Zugriff hängt von Person und Gerät ab. Versuche, in einen anderen Netzwerkbereich zu gelangen, lösen einen Alarm aus; das wurde getestet."
        recommendation:
          level1:
            en: "Separate guests from the network, and make sure office computers can't reach backups or administration."
            de: "Gäste vom Netzwerk trennen und dafür sorgen, dass Bürocomputer weder Backups noch Systemverwaltung erreichen."
          level2:
            en: "Draw the network on one page, divide it by use, and allow only necessary connections."
            de: "Das Netzwerk auf einer Seite skizzieren, nach Nutzung aufteilen und nur notwendige Verbindungen erlauben."
          level3:
            en: "Review the rules every year with the teams that rely on them, use one entry point for remote access, and check which systems can be reached from the internet."
            de: "Die Regeln jährlich mit den betroffenen Teams überprüfen, für den Fernzugriff einen einzigen Zugang nutzen und prüfen, welche Systeme aus dem Internet erreichbar sind."
          level4:
            en: "Commission a test that starts from an office computer and tries to reach the most valuable system. Make sure that the same attack would raise an alarm next time."
            de: "Einen Test beauftragen, der von einem Bürocomputer aus das wertvollste System zu erreichen versucht. Dafür sorgen, dass derselbe Angriff beim nächsten Mal einen Alarm auslöst."
      - id: technology.detection
        kind: question
        ref: T4
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Would the organisation notice an intruder in its network or buildings?"
          de: "Würde die Organisation einen Eindringling im Netzwerk oder im Gebäude bemerken?"
        guidance:
          en: "Ask which alarms came in last week, from where, and what was done about them. Ask what would go unnoticed. Include doors and cameras."
          de: "Fragen, welche Alarme letzte Woche woher kamen und was daraufhin geschah. Fragen, was unbemerkt bliebe. Türen und Kameras einbeziehen."
        anchors:
          level1:
            en: "An intrusion would be noticed only when something fails or an outsider reports it."
            de: "Ein Eindringen fiele erst auf, wenn etwas ausfällt oder Außenstehende es melden."
          level2:
            en: "Some systems record events or send alerts, but these aren't reviewed regularly."
            de: "Einige Systeme zeichnen Ereignisse auf oder senden Alarme, diese werden aber nicht regelmäßig ausgewertet."
          level3:
            en: "Logs from important systems, sign-ins and entrances are collected centrally and kept for a set period. Alarms are handled during working hours."
            de: "Protokolle wichtiger Systeme, Anmeldungen und Eingänge werden zentral gesammelt und für eine festgelegte Zeit aufbewahrt. Alarme werden während der Arbeitszeit bearbeitet."
          level4:
            en: "Alarms are monitored around the clock, in-house or by a provider, with agreed response times. The number of false alarms is being reduced."
            de: "Alarme werden rund um die Uhr überwacht, intern oder durch einen Dienstleister, mit vereinbarten Reaktionszeiten. Die Zahl der Fehlalarme wird gezielt gesenkt."
          level5:
            en: "At least twice a year, specialists test whether known attack techniques would be detected, and any gaps are closed. They also search for intruders without waiting for an alarm."
            de: "Mindestens zweimal im Jahr testen Fachleute, ob bekannte Angriffsmethoden bemerkt würden. Lücken in der Erkennung werden geschlossen. Sie suchen auch ohne Alarm nach Eindringlingen."
        recommendation:
          level1:
            en: "Collect logs of sign-ins, e-mail and remote access in one place, and review them every week."
            de: "Aufzeichnungen (Logs) über Anmeldungen, E-Mail und Fernzugriff an einer Stelle sammeln und wöchentlich durchsehen."
          level2:
            en: "List what must be detected, connect the relevant systems and entrances, and name a person who handles alerts each working day."
            de: "Auflisten, was erkannt werden muss, die betreffenden Systeme und Eingänge anbinden und eine Person benennen, die Alarme an jedem Arbeitstag bearbeitet."
          level3:
            en: "Arrange monitoring around the clock with agreed response times, and eliminate the ten most frequent false alarms."
            de: "Eine Überwachung rund um die Uhr mit Reaktionszeiten vereinbaren und die zehn häufigsten Fehlalarme beseitigen."
          level4:
            en: "Have known attack techniques simulated, note which ones were detected, and close the gaps one by one."
            de: "Bekannte Angriffsmethoden nachstellen lassen, festhalten, welche bemerkt wurden, und bei den übrigen nacheinander nachbessern."
      - id: technology.backup
        kind: question
        ref: T5
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Could important systems and data be restored after an attack?"
          de: "Ließen sich wichtige Systeme und Daten nach einem Angriff wiederherstellen?"
        guidance:
          en: "Think of ransomware that makes all files unreadable. Ask when a whole system was last restored from a backup, and how long it took. Ask whether someone with a stolen administrator password could delete the backups."
          de: "Beispiel: Erpressungssoftware macht alle Dateien unlesbar. Fragen, wann zuletzt ein ganzes System aus einem Backup (einer Sicherungskopie) wiederhergestellt wurde und wie lange das dauerte. Fragen, ob sich die Backups mit einem gestohlenen Administratorpasswort löschen ließen."
        anchors:
          level1:
            en: "Important data has no backup, or no one knows whether it does."
            de: "Für wichtige Daten gibt es kein Backup, oder es ist nicht bekannt, ob es eines gibt."
          level2:
            en: "Backups run, but restores have been tested only with individual files, if at all."
            de: "Backups laufen, die Wiederherstellung wurde aber höchstens mit einzelnen Dateien getestet."
          level3:
            en: "All important systems and data are backed up. One copy can't be reached with a stolen administrator account, and restores are tested at least once a year."
            de: "Alle wichtigen Systeme und Daten werden gesichert. Eine Kopie ist mit einem gestohlenen Administratorkonto nicht erreichbar, und die Wiederherstellung wird mindestens einmal im Jahr getestet."
          level4:
            en: "A complete important system has been restored within the last 12 months. The recovery time was measured and compared with what the departments need."
            de: "In den letzten 12 Monaten wurde ein wichtiges System vollständig wiederhergestellt. Die Dauer wurde gemessen und mit dem Bedarf der Abteilungen verglichen."
          level5:
            en: "The organisation has rehearsed restoring all its systems from clean backups, including the ones needed to sign in. Backups are checked automatically for missing or altered data."
            de: "Es wurde geübt, alle Systeme aus sauberen Backups wiederherzustellen, auch die für die Anmeldung. Backups werden automatisch auf fehlende oder veränderte Daten geprüft."
        recommendation:
          level1:
            en: "Find out today which important data has no backup, and create a copy that is kept offline."
            de: "Noch heute klären, welche wichtigen Daten kein Backup haben, und eine Kopie anlegen, die offline aufbewahrt wird."
          level2:
            en: "Store one copy where no regular account can reach it, and test the restore of one important system."
            de: "Eine Kopie dort ablegen, wo sie kein gewöhnliches Konto erreicht, und die Wiederherstellung eines wichtigen Systems testen."
          level3:
            en: "Restore a complete system every year, and compare the recovery time with what the departments need."
            de: "Jedes Jahr ein System vollständig wiederherstellen und die Dauer mit dem Bedarf der Abteilungen vergleichen."
          level4:
            en: "Practise restoring all systems from clean backups, starting with those needed to sign in."
            de: "Üben, alle Systeme aus sauberen Backups wiederherzustellen, zuerst die für die Anmeldung."
      - id: technology.updates
        kind: question
        ref: T6
        assessable: true
        scale: level
        text:
          en: "Are security updates installed quickly?"
          de: "Werden Sicherheitsupdates schnell installiert?"
        guidance:
          en: "Security updates fix software flaws that attackers could exploit. Ask what share of systems has all urgent ones, and which system in use is the oldest. Include phones, network devices, machines and cameras."
          de: "Sicherheitsupdates beheben Fehler in Software, die Angreifer ausnutzen könnten. Fragen, welcher Anteil der Systeme alle dringenden Updates hat und welches das älteste ist. Auch Telefone, Netzwerkgeräte, Maschinen und Kameras ansehen."
        anchors:
          level1:
            en: "Updates are installed when an employee remembers, or when something breaks."
            de: "Updates werden installiert, wenn Beschäftigte daran denken oder etwas nicht mehr funktioniert."
          level2:
            en: "Most computers update automatically, but servers, network devices and special equipment are months behind."
            de: "Die meisten Computer aktualisieren sich automatisch. Server, Netzwerkgeräte und Spezialgeräte sind Monate im Rückstand."
          level3:
            en: "Every type of system has a deadline for installing updates. Systems that no longer receive updates are listed and separated from the rest of the network."
            de: "Für alle Arten von Systemen ist festgelegt, wie schnell Updates installiert werden müssen. Systeme, die keine Updates mehr erhalten, sind erfasst und vom übrigen Netzwerk getrennt."
          level4:
            en: "The number of updates installed on time is measured every month. Systems that can be reached from the internet get urgent updates within days."
            de: "Jeden Monat wird gemessen, wie viele Updates rechtzeitig installiert wurden. Aus dem Internet erreichbare Systeme erhalten dringende Updates innerhalb weniger Tage."
          level5:
            en: "If attackers are already exploiting a flaw elsewhere, the update is installed within two days at any time of year, or the system is taken off the network. Outdated systems are retired on a fixed date."
            de: "Nutzen Angreifer eine Lücke bei anderen Organisationen bereits aus, ist das Update auch in der Urlaubszeit innerhalb von zwei Tagen installiert, oder das System ist vom Netz getrennt. Veraltete Systeme werden zu einem festen Termin außer Betrieb genommen."
        recommendation:
          level1:
            en: "Switch on automatic updates wherever possible, and list the systems that can't update themselves."
            de: "Wo immer möglich automatische Updates einschalten und die übrigen Systeme auflisten."
          level2:
            en: "Set deadlines by urgency for all types of system, and separate those that no longer receive updates from the rest of the network."
            de: "Für alle Arten von Systemen Fristen nach Dringlichkeit festlegen und Systeme, die keine Updates mehr erhalten, vom übrigen Netzwerk trennen."
          level3:
            en: "Measure every month how many systems meet the deadlines, and start with those that can be reached from the internet."
            de: "Monatlich messen, wie viele Systeme die Fristen einhalten, und mit den aus dem Internet erreichbaren beginnen."
          level4:
            en: "Define how to install an update within two days if a flaw is already being exploited, and test this once. Set a date on which each old system will be switched off."
            de: "Festlegen, wie ein Update innerhalb von zwei Tagen installiert wird, wenn Angreifer eine Lücke bereits ausnutzen, und das einmal testen. Für jedes alte System einen Termin zum Abschalten bestimmen."
      - id: technology.configuration
        kind: question
        ref: T7
        assessable: true
        scale: level
        text:
          en: "Are all computers and cloud services configured securely?"
          de: "Sind alle Computer und Cloud-Dienste sicher konfiguriert?"
        guidance:
          en: "Examples are changing default passwords and disabling unnecessary functions. Ask for the written rules for a laptop, a server and a cloud service, and compare one of each with them."
          de: "Dazu gehört, Standardpasswörter zu ändern und unnötige Funktionen abzuschalten. Nach den schriftlichen Vorgaben für Laptop, Server und Cloud-Dienst fragen und je ein Beispiel damit vergleichen."
        anchors:
          level1:
            en: "Systems are used as delivered. Default passwords and unnecessary functions may still be active."
            de: "Systeme gehen so in Betrieb, wie sie geliefert wurden. Standardpasswörter und unnötige Funktionen können noch aktiv sein."
          level2:
            en: "Experienced employees set up systems carefully, but each in their own way."
            de: "Erfahrene Beschäftigte richten Systeme sorgfältig ein, aber auf unterschiedliche Weise."
          level3:
            en: "Written rules say which settings are secure for the common types of system and cloud service. New systems are set up accordingly, and default passwords are changed."
            de: "Für die üblichen Arten von Systemen und Cloud-Diensten ist schriftlich festgelegt, welche Einstellungen sicher sind. Neue Systeme werden danach eingerichtet und Standardpasswörter geändert."
          level4:
            en: "At least quarterly, the settings are compared with the written rules, automatically or by sampling. Each deviation is corrected or approved."
            de: "Mindestens vierteljährlich werden die Einstellungen mit den Vorgaben verglichen, automatisch oder in Stichproben. Jede Abweichung wird korrigiert oder genehmigt."
          level5:
            en: "Systems are set up automatically from tested templates, and misconfigurations are corrected automatically. When new attack techniques appear, the templates are updated within weeks."
            de: "Systeme werden automatisch nach geprüften Vorlagen eingerichtet, und falsche Einstellungen werden automatisch korrigiert. Bei neuen Angriffsmethoden werden die Vorlagen innerhalb weniger Wochen angepasst."
        recommendation:
          level1:
            en: "Change all default passwords, and close unnecessary services that are open to the internet."
            de: "Alle Standardpasswörter ändern und unnötige, aus dem Internet erreichbare Dienste schließen."
          level2:
            en: "Use a public guide to secure settings to write rules for your three most common types of system."
            de: "Mit Hilfe eines öffentlichen Leitfadens für sichere Einstellungen Vorgaben für die drei häufigsten Arten von Systemen schreiben."
          level3:
            en: "Compare systems with these rules every quarter, and correct or approve each deviation."
            de: "Systeme vierteljährlich mit diesen Vorgaben vergleichen und jede Abweichung korrigieren oder genehmigen."
          level4:
            en: "Set up systems automatically from tested templates, and have misconfigurations corrected automatically."
            de: "Systeme automatisch nach geprüften Vorlagen einrichten und falsche Einstellungen automatisch korrigieren lassen."
      - id: technology.data
        kind: question
        ref: T8
        assessable: true
        scale: level
        text:
          en: "Is confidential information protected wherever it is stored or sent?"
          de: "Sind vertrauliche Informationen überall geschützt, wo sie gespeichert oder versendet werden?"
        guidance:
          en: "Ask a department where its most confidential information is kept, who can see it, and how it is sent and destroyed. Include paper, and employees' private online storage."
          de: "Eine Abteilung fragen, wo ihre vertraulichsten Informationen liegen, wer sie sehen kann und wie sie versendet und vernichtet werden. Auch an Papier denken und an private Online-Speicher, die Beschäftigte für die Arbeit nutzen."
        anchors:
          level1:
            en: "The organisation hasn't defined which information is confidential. Employees store it wherever they like."
            de: "Es ist nicht festgelegt, welche Informationen vertraulich sind. Beschäftigte speichern sie, wo sie möchten."
          level2:
            en: "Employees judge for themselves what is confidential. They share it in folders and by e-mail, and many people have access."
            de: "Beschäftigte beurteilen selbst, was vertraulich ist. Sie teilen es in Ordnern und per E-Mail, und viele Personen haben Zugriff."
          level3:
            en: "Information is divided into classes, such as public and confidential, with simple rules for storing, sending and destroying it. Only people who need confidential data can open it, and it is encrypted on devices and when sent."
            de: "Informationen sind in Klassen eingeteilt, etwa öffentlich und vertraulich, mit einfachen Regeln für Speicherung, Versand und Vernichtung. Vertrauliche Daten kann nur öffnen, wer sie braucht. Auf Geräten und beim Versand sind sie verschlüsselt."
          level4:
            en: "At least once a year, the organisation checks where confidential data is actually stored and who can access it. Data that is no longer needed is deleted on time."
            de: "Mindestens einmal im Jahr wird geprüft, wo vertrauliche Daten tatsächlich liegen und wer darauf zugreifen kann. Nicht mehr benötigte Daten werden fristgerecht gelöscht."
          level5:
            en: "Attempts to send confidential data outside the organisation are noticed or blocked. Cloud providers can't read the most confidential data, because only the organisation can decrypt it. Before new data is collected, someone checks whether it is really needed."
            de: "Versuche, vertrauliche Daten nach außen zu senden, werden erkannt oder blockiert. Cloud-Anbieter können die vertraulichsten Daten nicht lesen, weil nur die Organisation sie entschlüsseln kann. Bevor neue Daten erhoben werden, wird geprüft, ob sie wirklich nötig sind."
        recommendation:
          level1:
            en: "Ask each department for its three most sensitive types of information, and where they are stored."
            de: "Jede Abteilung nach ihren drei sensibelsten Arten von Informationen und deren Speicherort fragen."
          level2:
            en: "Define three classes with one page of rules. Name responsible people, and restrict access to the most sensitive class."
            de: "Drei Klassen mit Regeln auf einer Seite festlegen. Zuständige benennen und den Zugriff auf die sensibelste Klasse einschränken."
          level3:
            en: "Scan once a year for sensitive data in the wrong place, and delete data that has passed its retention date."
            de: "Einmal im Jahr nach sensiblen Daten am falschen Ort suchen und Daten nach Ablauf der Aufbewahrungsfrist löschen."
          level4:
            en: "Monitor how the most sensitive data can leave the organisation, and decide who is able to decrypt it."
            de: "Überwachen, auf welchen Wegen die sensibelsten Daten die Organisation verlassen können, und entscheiden, wer sie entschlüsseln kann."
      - id: technology.building
        kind: question
        ref: T9
        assessable: true
        scale: level
        text:
          en: "Is the security of new software checked before it is used?"
          de: "Wird geprüft, ob neue Software sicher ist, bevor sie genutzt wird?"
        guidance:
          en: "This covers software that is bought, subscribed to or developed in-house, including websites and spreadsheets with macros. Ask who checked the most recently introduced software. Ask where applications keep the passwords that they use themselves."
          de: "Das gilt für gekaufte, abonnierte und selbst entwickelte Software, auch für Tabellen mit Makros und Websites. Fragen, wer die zuletzt eingeführte Software geprüft hat. Fragen, wo Programme die Passwörter speichern, die sie selbst benutzen."
        anchors:
          level1:
            en: "Departments develop software or subscribe to services without any check."
            de: "Abteilungen entwickeln Software oder abonnieren Dienste ohne jede Prüfung."
          level2:
            en: "A few developers or buyers think of security on their own initiative. Passwords can be read in program code or documents."
            de: "Einzelne achten bei Entwicklung oder Einkauf von sich aus auf Sicherheit. Passwörter sind im Programmcode oder in Dokumenten lesbar."
          level3:
            en: "Rules apply to developing and buying software. A second person reviews each change, passwords are stored securely, third-party components are known, and software is tested before use."
            de: "Für Entwicklung und Einkauf von Software gelten Regeln. Eine zweite Person prüft jede Änderung, Passwörter sind sicher gespeichert, die enthaltenen Fremdkomponenten sind bekannt, und vor der Einführung wird getestet."
          level4:
            en: "Every software change is checked for security problems automatically, and there are deadlines for fixing them. Cloud services are set up with a checklist."
            de: "Jede Softwareänderung wird automatisch auf Sicherheitslücken geprüft, und für deren Behebung gelten Fristen. Cloud-Dienste werden anhand einer Checkliste eingerichtet."
          level5:
            en: "Before development begins, the team considers how the software could be attacked. External specialists test important applications every year. Each version comes with a list of its third-party components."
            de: "Schon vor der Entwicklung wird überlegt, wie die Software angegriffen werden könnte. Externe Fachleute testen wichtige Anwendungen jedes Jahr. Zu jeder Version gibt es eine Liste der enthaltenen Fremdkomponenten."
        recommendation:
          level1:
            en: "List the software you develop and subscribe to, and remove passwords from program code and documents."
            de: "Selbst entwickelte und abonnierte Software auflisten und Passwörter aus Programmcode und Dokumenten entfernen."
          level2:
            en: "Have a second person review each change, and introduce a short security check before launch or purchase."
            de: "Jede Änderung von einer zweiten Person prüfen lassen und vor Einführung oder Kauf eine kurze Sicherheitsprüfung einführen."
          level3:
            en: "Have every change checked automatically, set deadlines for fixing what is found, and use a checklist for cloud services."
            de: "Jede Änderung automatisch prüfen lassen, Fristen für gefundene Mängel festlegen und für Cloud-Dienste eine Checkliste verwenden."
          level4:
            en: "Start each design by asking how the software could be misused, and have the most important application tested every year."
            de: "Jeden Entwurf mit der Frage beginnen, wie sich die Software missbrauchen ließe, und die wichtigste Anwendung jährlich testen lassen."
      - id: technology.premises
        kind: question
        ref: T10
        assessable: true
        scale: level
        text:
          en: "Are buildings and machinery protected against unauthorised access?"
          de: "Sind Gebäude und Maschinen vor Unbefugten geschützt?"
        guidance:
          en: "Walk through a site and look at doors, visitors, server rooms, machinery, cameras and access for technicians. Ask who can control machinery or building systems remotely."
          de: "Bei einem Rundgang auf Türen, Besuch, Serverräume, Maschinen, Kameras und den Zugang für Wartungspersonal achten. Fragen, wer Maschinen oder Gebäudetechnik aus der Ferne steuern kann."
        anchors:
          level1:
            en: "Doors are often left open, and visitors move around freely. No one knows who can access machinery or building controls."
            de: "Türen stehen oft offen, und Gäste bewegen sich frei. Es ist nicht bekannt, wer Zugang zu Anlagen oder Gebäudesteuerung hat."
          level2:
            en: "Some areas have locks, badges or cameras. Lost badges and access for technicians are handled informally."
            de: "Einige Bereiche haben Schlösser, Ausweisleser oder Kameras. Verlorene Ausweise und der Zugang für Wartungspersonal werden formlos gehandhabt."
          level3:
            en: "Rules define who may enter which areas. Employees have their own badge or key, entry is recorded, and visitors are escorted. Each remote connection to machinery or building systems is approved."
            de: "Es ist festgelegt, wer welche Bereiche betreten darf. Beschäftigte haben eigene Ausweise oder Schlüssel, der Zutritt wird aufgezeichnet, und Gäste werden begleitet. Jeder Fernzugriff auf Maschinen oder Gebäudetechnik wird genehmigt."
          level4:
            en: "Entry rights and entry logs are reviewed regularly, and the response time to alarms is known. Control systems that could injure people if manipulated are listed and separated from other networks."
            de: "Es wird regelmäßig geprüft, wer Zutritt hat und wer ihn genutzt hat, und die Reaktionszeit bei Alarmen ist bekannt. Steuerungen, deren Manipulation Menschen verletzen könnte, sind erfasst und von anderen Netzen getrennt."
          level5:
            en: "Testers have tried to break in on the organisation's behalf, and the weak points they found are fixed. Employees have practised running machinery by hand or stopping it safely."
            de: "Beauftragte Fachleute haben versucht, in die Gebäude einzudringen, und die gefundenen Schwachstellen sind behoben. Beschäftigte haben geübt, Maschinen von Hand zu betreiben oder sicher abzuschalten."
        recommendation:
          level1:
            en: "Walk through the sites with the managers responsible, fix the five weakest points, and register all visitors."
            de: "Die Standorte mit den Verantwortlichen begehen, die fünf größten Schwachpunkte beheben und jeden Besuch registrieren."
          level2:
            en: "Define security zones, introduce individual badges or keys, and disable permanent remote access for service companies."
            de: "Sicherheitszonen festlegen, persönliche Ausweise oder Schlüssel einführen und dauerhafte Fernzugänge von Servicefirmen abschalten."
          level3:
            en: "Every six months, review entry rights and entry logs, measure the response to alarms, and separate control systems from the office network."
            de: "Halbjährlich überprüfen, wer Zutritt hat und wer ihn genutzt hat, die Reaktion auf Alarme messen und Steuerungen vom Büronetz trennen."
          level4:
            en: "Commission a physical penetration test, and practise running or safely stopping the most important machinery by hand."
            de: "Einen physischen Penetrationstest beauftragen und üben, die wichtigste Anlage von Hand zu betreiben oder sicher abzuschalten."
      - id: technology.one-wish
        kind: question
        ref: T11
        assessable: true
        answer: text
        tags: [open]
        text:
          en: "Which system, device or door would you replace or switch off first to improve security, and what prevents it?"
          de: "Welches System, welches Gerät oder welche Tür sollte zum Schutz vor Angriffen zuerst ersetzt oder abgeschaltet werden, und was steht dem im Weg?"
        guidance:
          en: "Think of what you use in your own work. One or two sentences are enough. It isn't scored."
          de: "Gemeint ist etwas aus der eigenen Arbeit. Ein bis zwei Sätze genügen. Die Antwort wird nicht bewertet."
  - id: measurement
    kind: dimension
    text: {en: "Measurement", de: "Messung"}
    guidance:
      en: "Evidence instead of assumptions: metrics, tests, findings, comparisons and lessons learned."
      de: "Belege statt Annahmen: Kennzahlen, Tests, Feststellungen, Vergleiche und Lehren aus Vorfällen."
    children:
      - id: measurement.metrics
        kind: question
        ref: M1
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Do metrics show whether the organisation is well protected?"
          de: "Zeigen Kennzahlen, wie gut die Organisation vor Angriffen geschützt ist?"
        guidance:
          en: "An example is the share of computers with all security updates. Ask for these metrics and for the last decision based on one. Ask who checks that they are accurate."
          de: "Beispiel: der Anteil der Computer mit allen Sicherheitsupdates. Nach den Kennzahlen und der letzten darauf gestützten Entscheidung fragen. Fragen, wer prüft, ob die Zahlen stimmen."
        anchors:
          level1:
            en: "There are no metrics. People rely on their impressions."
            de: "Es gibt keine Kennzahlen. Eingeschätzt wird nach Gefühl."
          level2:
            en: "Tools produce some figures, such as the number of blocked e-mails, but no decision is based on them."
            de: "Werkzeuge liefern einige Zahlen, etwa blockierte E-Mails. Für Entscheidungen werden sie nicht genutzt."
          level3:
            en: "Between five and fifteen metrics cover people, processes and technology. Each has a defined source, a target, and a person who collects it at set times."
            de: "Fünf bis fünfzehn Kennzahlen decken Personal, Prozesse und Technik ab. Für jede ist festgelegt, woher sie stammt, wer sie wann erhebt und welcher Wert erreicht werden soll."
          level4:
            en: "Each metric has a threshold that triggers action. At least one has led to a decision within the last six months."
            de: "Für jede Kennzahl gibt es einen Grenzwert, ab dem gehandelt wird. Mindestens eine hat in den letzten sechs Monaten zu einer Entscheidung geführt."
          level5:
            en: "The metrics are checked for accuracy, and those of little use have been dropped. Some give early warning, such as the number of overdue updates."
            de: "Kennzahlen werden auf Richtigkeit geprüft, und wenig nützliche wurden gestrichen. Einige dienen als Frühwarnung, etwa die Zahl überfälliger Updates."
        recommendation:
          level1:
            en: "Choose three metrics you can collect today, such as the share of devices with current updates, the share of trained employees, and the number of leavers' accounts still active."
            de: "Drei heute schon verfügbare Kennzahlen auswählen, etwa den Anteil aktueller Geräte, den Anteil geschulter Beschäftigter und die Zahl noch aktiver Konten ehemaliger Beschäftigter."
          level2:
            en: "Define up to 15 metrics across all five dimensions, each with a source, a responsible person and a target."
            de: "Bis zu 15 Kennzahlen über alle fünf Dimensionen festlegen, jede mit Quelle, Zuständigkeit und Zielwert."
          level3:
            en: "Set a threshold for each metric, and agree in advance what happens when it is crossed."
            de: "Für jede Kennzahl einen Grenzwert festlegen und vorab vereinbaren, was bei Überschreitung geschieht."
          level4:
            en: "Check the accuracy of two metrics every quarter, drop one that isn't used, and add one that gives early warning."
            de: "Vierteljährlich zwei Kennzahlen auf Richtigkeit prüfen, eine ungenutzte streichen und eine zur Frühwarnung ergänzen."
      - id: measurement.reporting
        kind: question
        ref: M2
        assessable: true
        scale: level
        text:
          en: "Do managers get regular reports on security?"
          de: "Erhalten Führungskräfte regelmäßig Berichte zur IT- und Unternehmenssicherheit?"
        guidance:
          en: "Read the last two reports, and ask a recipient what they learned from them. Ask a department head what they know about security in their own area."
          de: "Die letzten zwei Berichte lesen und eine Person fragen, die sie erhalten hat, was sie daraus mitgenommen hat. Eine Abteilungsleitung fragen, was sie über den Schutz ihres Bereichs vor Angriffen weiß."
        anchors:
          level1:
            en: "There are no security reports. Anyone who needs information has to ask around."
            de: "Es gibt keine Sicherheitsberichte. Informationen sind nur durch Herumfragen zu bekommen."
          level2:
            en: "Reports are written on request or after incidents, each in a different format."
            de: "Berichte entstehen auf Anfrage oder nach Vorfällen, jedes Mal in anderer Form."
          level3:
            en: "Top management receives a standard report at least twice a year. It covers risks, figures, incidents and decisions to be made."
            de: "Die Geschäftsleitung erhält mindestens zweimal im Jahr einen einheitlichen Bericht. Er umfasst Risiken, Zahlen, Vorfälle und anstehende Entscheidungen."
          level4:
            en: "Security reports are issued at least quarterly, and present bad news as clearly as good news. Managers receive the figures for their own area."
            de: "Sicherheitsberichte erscheinen mindestens vierteljährlich und nennen schlechte Nachrichten so deutlich wie gute. Führungskräfte erhalten die Zahlen für ihren Bereich."
          level5:
            en: "Recipients can look up current figures at any time. Their comments have improved the report, and parts of it are shared with employees and partners."
            de: "Wer den Bericht erhält, kann die aktuellen Zahlen jederzeit einsehen. Rückmeldungen haben ihn verbessert, und Teile davon gehen an Beschäftigte und Partner."
        recommendation:
          level1:
            en: "Write one page for top management with three figures, three risks and one request."
            de: "Eine Seite für die Geschäftsleitung schreiben: drei Zahlen, drei Risiken, ein Anliegen."
          level2:
            en: "Set a standard format and fixed dates, and keep to them even when there is little to report."
            de: "Eine einheitliche Form und feste Termine vereinbaren und auch dann einhalten, wenn es wenig zu berichten gibt."
          level3:
            en: "Report every quarter, give managers the figures for their own area, and start with what went wrong."
            de: "Vierteljährlich berichten, Führungskräften die Zahlen für ihren Bereich geben und mit dem beginnen, was schlecht lief."
          level4:
            en: "Ask recipients once a year which parts they used, give them access to current figures, and publish a short version for employees."
            de: "Einmal im Jahr fragen, welche Teile des Berichts genutzt wurden, Zugriff auf aktuelle Zahlen geben und eine Kurzfassung für Beschäftigte veröffentlichen."
      - id: measurement.control-tests
        kind: question
        ref: M3
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Does the organisation test whether its security measures really work?"
          de: "Testet die Organisation, ob ihre Schutzmaßnahmen gegen Angriffe wirklich wirken?"
        guidance:
          en: "Pick a measure that everyone relies on, such as backups, burglar alarms or door locks. Ask when it was last tested in practice, by whom, and what was found."
          de: "Eine Schutzmaßnahme auswählen, auf die sich alle verlassen, etwa Backups, Einbruchalarm oder Türschlösser. Fragen, wann sie zuletzt praktisch getestet wurde, von wem und mit welchem Ergebnis."
        anchors:
          level1:
            en: "Security measures are assumed to work because they were set up."
            de: "Schutzmaßnahmen gelten als wirksam, weil sie eingerichtet wurden."
          level2:
            en: "Security measures are tested only when an auditor or customer asks for it."
            de: "Schutzmaßnahmen werden nur getestet, wenn Prüfer oder Kunden es verlangen."
          level3:
            en: "An annual plan defines which important security measures are tested, how and by whom. The results are documented."
            de: "Ein Jahresplan legt fest, welche wichtigen Schutzmaßnahmen wie und von wem getestet werden. Die Ergebnisse sind dokumentiert."
          level4:
            en: "Tests are done by people who don't run the measure themselves. If a test fails, the fault is fixed and tested again. An attack is simulated at least once a year."
            de: "Getestet wird von Personen, die die Maßnahme nicht selbst betreiben. Nach einem Fehlschlag wird nachgebessert und erneut getestet. Mindestens einmal im Jahr wird ein Angriff simuliert."
          level5:
            en: "The most important measures are tested at least monthly, often automatically. The results influence how risks are judged and where money goes."
            de: "Die wichtigsten Maßnahmen werden mindestens monatlich getestet, oft automatisch. Die Ergebnisse beeinflussen, wie Risiken bewertet und wofür Mittel ausgegeben werden."
        recommendation:
          level1:
            en: "Pick the three security measures you rely on most, and test each of them this quarter."
            de: "Die drei wichtigsten Schutzmaßnahmen auswählen und jede noch in diesem Quartal testen."
          level2:
            en: "Write an annual test plan that covers sites and people as well as technology."
            de: "Einen jährlichen Testplan schreiben, der neben der Technik auch Standorte und Personal umfasst."
          level3:
            en: "Have security measures tested by people who don't run them, repeat failed tests, and commission a simulated attack."
            de: "Schutzmaßnahmen von Personen testen lassen, die sie nicht betreiben, fehlgeschlagene Tests wiederholen und einen simulierten Angriff beauftragen."
          level4:
            en: "Have the five most important security measures tested automatically, and assess the risk again when a test fails."
            de: "Tests der fünf wichtigsten Schutzmaßnahmen automatisieren und nach einem Fehlschlag die Risikobewertung anpassen."
      - id: measurement.findings
        kind: question
        ref: M4
        assessable: true
        scale: level
        text:
          en: "Are security problems fixed once an audit or test has found them?"
          de: "Werden Sicherheitsmängel behoben, die ein Audit oder Test gefunden hat?"
        guidance:
          en: "An audit is a formal check, for example by a customer. Each problem it reports is called a finding. Ask for the list of open findings and for the oldest one. Ask who may extend a deadline."
          de: "Ein Audit ist eine förmliche Prüfung, etwa durch einen Kunden. Nach der Liste der offenen Mängel und dem ältesten darin fragen. Fragen, wer eine Frist verlängern darf."
        anchors:
          level1:
            en: "Findings stay in the reports, and nothing happens."
            de: "Mängel bleiben in den Berichten stehen, und es geschieht nichts."
          level2:
            en: "Some findings are fixed, but there is no complete list."
            de: "Einzelne Mängel werden behoben, es gibt aber keine vollständige Liste."
          level3:
            en: "All findings are in one list, each with an owner, a deadline and a priority. The list is reviewed at least quarterly."
            de: "Alle Mängel stehen mit Zuständigkeit, Frist und Priorität in einer Liste. Die Liste wird mindestens vierteljährlich geprüft."
          level4:
            en: "Only a senior manager may extend a deadline, and proof is needed before a finding counts as fixed. The share fixed on time is known."
            de: "Nur die übergeordnete Leitung darf eine Frist verlängern, und ein Mangel gilt erst mit Nachweis als behoben. Es ist bekannt, wie viele Mängel fristgerecht behoben werden."
          level5:
            en: "If the same finding comes back, its cause is found and removed. Audits mostly report problems that the organisation already knew about."
            de: "Kehrt ein Mangel wieder, wird die Ursache gesucht und beseitigt. Audits nennen überwiegend Mängel, die die Organisation schon selbst erkannt hat."
        recommendation:
          level1:
            en: "Collect the findings of the last two years in one list, and cross out those already resolved."
            de: "Die Mängel aus den Prüfungen der letzten zwei Jahre in einer Liste sammeln und erledigte streichen."
          level2:
            en: "Give each finding a responsible person, a due date and a priority, and review the list every quarter."
            de: "Für jeden Mangel eine zuständige Person, eine Frist und die Wichtigkeit festlegen und die Liste vierteljährlich prüfen."
          level3:
            en: "Require proof that a finding is fixed and approval for a longer deadline, and report how many are fixed on time."
            de: "Für behobene Mängel einen Nachweis und für längere Fristen eine Genehmigung verlangen und berichten, wie viele Mängel fristgerecht behoben werden."
          level4:
            en: "Find the causes of the three most frequent findings. After each audit, ask why you hadn't found the issues yourselves."
            de: "Die Ursachen der drei häufigsten Mängel ermitteln. Nach jedem Audit fragen, warum die Punkte nicht selbst aufgefallen sind."
      - id: measurement.comparison
        kind: question
        ref: M5
        assessable: true
        scale: level
        text:
          en: "Does the organisation compare its protection against attacks with that of others?"
          de: "Vergleicht sich die Organisation mit anderen darin, wie gut sie vor Angriffen geschützt ist?"
        guidance:
          en: "It can compare itself with a recognised standard, such as ISO 27001, or with similar organisations. Ask when this was last done, and what changed as a result."
          de: "Möglich ist ein Vergleich mit einem anerkannten Standard wie ISO 27001 oder mit ähnlichen Organisationen. Fragen, wann das zuletzt geschah und was sich daraufhin geändert hat."
        anchors:
          level1:
            en: "The organisation has never compared its security with others."
            de: "Einen solchen Vergleich gab es noch nie."
          level2:
            en: "Comparisons rely on impressions from conferences, suppliers or personal contacts."
            de: "Vergleiche beruhen auf Eindrücken von Tagungen, Lieferanten oder persönlichen Kontakten."
          level3:
            en: "At least every two years, the organisation's security is assessed against a recognised standard. Top management knows the result."
            de: "Mindestens alle zwei Jahre wird der Schutz der Organisation anhand eines anerkannten Standards bewertet. Die Geschäftsleitung kennt das Ergebnis."
          level4:
            en: "At least once a year, the organisation's own figures are compared with those of similar organisations or published studies. The limits of the comparison are noted."
            de: "Mindestens einmal im Jahr werden eigene Kennzahlen mit denen ähnlicher Organisationen oder mit veröffentlichten Studien verglichen. Dabei ist vermerkt, wo der Vergleich hinkt."
          level5:
            en: "The organisation regularly exchanges figures or experience with others. As a result, it has started or stopped doing something."
            de: "Die Organisation tauscht regelmäßig Zahlen oder Erfahrungen mit anderen aus. Daraufhin hat sie etwas neu eingeführt oder aufgegeben."
        recommendation:
          level1:
            en: "Complete this assessment with five people from different departments, and present the result to top management."
            de: "Diese Bewertung mit fünf Personen aus verschiedenen Abteilungen durchführen und der Geschäftsleitung das Ergebnis vorstellen."
          level2:
            en: "Repeat the assessment on fixed dates, and compare your security with one recognised standard that your customers know."
            de: "Die Bewertung zu festen Terminen wiederholen und den eigenen Schutz mit einem anerkannten Standard vergleichen, den die Kunden kennen."
          level3:
            en: "Choose five of your figures for which published studies exist, and show them side by side with source and year."
            de: "Fünf eigene Kennzahlen auswählen, zu denen es veröffentlichte Studien gibt, und sie mit Quelle und Jahr gegenüberstellen."
          level4:
            en: "Join a group of similar organisations that share their experience, and adopt at least one improvement from it each year."
            de: "Einem Erfahrungskreis der eigenen Branche beitreten und daraus jedes Jahr mindestens eine Verbesserung übernehmen."
      - id: measurement.lessons
        kind: question
        ref: M6
        assessable: true
        scale: level
        text:
          en: "Does the organisation learn from security incidents and exercises?"
          de: "Lernt die Organisation aus Sicherheitsvorfällen und Übungen?"
        guidance:
          en: "Take the last three incidents or exercises, such as a data leak or a break-in that almost succeeded. Did someone write down the causes, and has what was agreed been done?"
          de: "Die letzten drei Vorfälle oder Übungen betrachten, etwa ein Datenleck oder einen beinahe geglückten Einbruch: Wurden die Ursachen aufgeschrieben, und ist umgesetzt, was vereinbart wurde?"
        anchors:
          level1:
            en: "After an incident, work returns to normal without a review."
            de: "Nach einem Vorfall geht die Arbeit ohne Auswertung weiter."
          level2:
            en: "Incidents are discussed informally. Whether anything changes depends on individuals."
            de: "Vorfälle werden informell besprochen. Ob sich etwas ändert, hängt von einzelnen Personen ab."
          level3:
            en: "Within a month of every serious incident and every exercise, a written review names the causes and says who improves what by when."
            de: "Auf jeden schweren Vorfall und jede Übung folgt innerhalb eines Monats eine schriftliche Auswertung. Sie nennt die Ursachen und wer was bis wann verbessert."
          level4:
            en: "Near misses are reviewed too, and agreed actions are tracked until they are done. Reviews look for causes, not for someone to blame."
            de: "Auch Beinahe-Vorfälle werden ausgewertet, und vereinbarte Maßnahmen werden bis zur Umsetzung verfolgt. Gesucht werden Ursachen, nicht Schuldige."
          level5:
            en: "Lessons are shared across departments and sites, and incidents at other organisations are reviewed too. Repeat incidents with the same cause have become rare."
            de: "Erkenntnisse werden über Abteilungen und Standorte hinweg geteilt, und auch Vorfälle anderer Organisationen werden ausgewertet. Wiederholungen mit derselben Ursache sind selten geworden."
        recommendation:
          level1:
            en: "Meet for an hour with the people involved in the last incident: what happened, why, and what will change?"
            de: "Sich eine Stunde mit den Beteiligten des letzten Vorfalls zusammensetzen: Was ist passiert, warum, und was wird geändert?"
          level2:
            en: "Require a written review within a month of every serious incident and exercise."
            de: "Für jeden schweren Vorfall und jede Übung innerhalb eines Monats eine schriftliche Auswertung verlangen."
          level3:
            en: "Also review near misses, and track agreed actions until each is complete."
            de: "Auch Beinahe-Vorfälle auswerten und vereinbarte Maßnahmen bis zur Umsetzung verfolgen."
          level4:
            en: "Share every review across sites, and discuss one incident from another organisation each quarter."
            de: "Jede Auswertung mit allen Standorten teilen und in jedem Quartal einen Vorfall aus einer anderen Organisation besprechen."
      - id: measurement.speed
        kind: question
        ref: M7
        assessable: true
        scale: level
        text:
          en: "Does the organisation measure how long it takes to deal with security incidents?"
          de: "Wird gemessen, wie lange die Organisation braucht, um Sicherheitsvorfälle zu bewältigen?"
        guidance:
          en: "Three intervals matter: the time to detect an incident such as a cyber attack, the time to contain it, and the time to recover. Ask for them for the most recent incidents."
          de: "Drei Zeiten zählen: bis ein Vorfall, etwa ein Hackerangriff, bemerkt ist, bis er gestoppt ist und bis alles wieder läuft. Nach diesen Zeiten für die letzten Vorfälle fragen."
        anchors:
          level1:
            en: "These times aren't recorded and can't be estimated."
            de: "Diese Zeiten werden nicht erfasst und lassen sich nicht schätzen."
          level2:
            en: "For a few major incidents, the times can be reconstructed from memory."
            de: "Bei wenigen großen Vorfällen lassen sich die Zeiten aus der Erinnerung rekonstruieren."
          level3:
            en: "The record of every incident shows when it began and when it was detected, contained and resolved. Target times are set, shorter for serious incidents."
            de: "Zu jedem Vorfall ist festgehalten, wann er begann, bemerkt, gestoppt und behoben wurde. Es gibt Zielzeiten, kürzere für schwere Vorfälle."
          level4:
            en: "The times are reviewed at least quarterly, and missed targets are explained. Exercises are timed as well."
            de: "Die Zeiten werden mindestens vierteljährlich ausgewertet, und es wird begründet, warum ein Ziel verfehlt wurde. Auch bei Übungen wird die Zeit gemessen."
          level5:
            en: "The organisation knows how the times have changed over two years, and which measures shortened them. The targets are based on how much downtime the departments can tolerate."
            de: "Es ist bekannt, wie sich die Zeiten über zwei Jahre entwickelt haben und welche Maßnahmen sie verkürzt haben. Die Ziele richten sich danach, wie lange die Abteilungen warten können."
        recommendation:
          level1:
            en: "For the next incident, however small, record when it began and when it was detected, contained and resolved."
            de: "Beim nächsten Vorfall, auch einem kleinen, aufschreiben, wann er begann, bemerkt, gestoppt und behoben wurde."
          level2:
            en: "Set target times, shorter ones for serious incidents, and record the times of all incidents in one list."
            de: "Zielzeiten festlegen, kürzere für schwere Vorfälle, und die Zeiten aller Vorfälle in einer Liste erfassen."
          level3:
            en: "Review the times every quarter, explain missed targets, and time your exercises."
            de: "Die Zeiten vierteljährlich auswerten, verfehlte Zielwerte begründen und bei Übungen die Zeit messen."
          level4:
            en: "Plot the trend over two years, mark when new measures were introduced, and base the targets on what the departments need."
            de: "Die Entwicklung über zwei Jahre darstellen, die Einführung neuer Maßnahmen markieren und die Zielwerte am Bedarf der Abteilungen ausrichten."
      - id: measurement.goals
        kind: question
        ref: M8
        assessable: true
        scale: level
        tags: [short]
        text:
          en: "Does the organisation set itself measurable security goals?"
          de: "Setzt sich die Organisation messbare Ziele für IT- und Unternehmenssicherheit?"
        guidance:
          en: "An example is to install urgent updates within five days instead of twenty. Ask for this year's goals and the progress made on each. Ask what was done when a goal was at risk."
          de: "Beispiel: dringende Updates in fünf statt zwanzig Tagen installieren. Nach den Zielen des Jahres und dem aktuellen Stand fragen. Fragen, was bei einem gefährdeten Ziel unternommen wurde."
        anchors:
          level1:
            en: "There are no goals beyond avoiding incidents."
            de: "Es gibt keine Ziele außer der Vermeidung von Vorfällen."
          level2:
            en: "There are general goals, but it isn't possible to tell whether they have been met."
            de: "Es gibt allgemeine Ziele. Ob sie erreicht wurden, lässt sich nicht feststellen."
          level3:
            en: "Each annual goal has a baseline, a target, a deadline and an owner. Everyone who has to contribute knows the goals."
            de: "Jedes Jahresziel nennt Ausgangswert, Zielwert, Termin und zuständige Person. Alle, die dazu beitragen müssen, kennen die Ziele."
          level4:
            en: "Progress towards the goals is reviewed every quarter. A goal at risk leads to support, extra funding or a revised plan."
            de: "Der Fortschritt bei den Zielen wird vierteljährlich geprüft. Ist ein Ziel gefährdet, gibt es Unterstützung, zusätzliche Mittel oder einen geänderten Plan."
          level5:
            en: "Results over at least two years show a trend. Goals are based on risks and on assessments like this one, and are raised once they have been met."
            de: "Die Ergebnisse von mindestens zwei Jahren zeigen eine Entwicklung. Ziele beruhen auf Risiken und Bewertungen wie dieser und werden angehoben, sobald sie erreicht sind."
        recommendation:
          level1:
            en: "Agree three measurable goals for the next six months."
            de: "Drei messbare Ziele für die nächsten sechs Monate vereinbaren."
          level2:
            en: "Document the starting value, target value, date and responsible person of each goal, and inform everyone involved."
            de: "Ausgangswert, Zielwert, Termin und Zuständigkeit jedes Ziels dokumentieren und alle Beteiligten informieren."
          level3:
            en: "Review progress every quarter, and agree support or a new plan as soon as a goal is at risk."
            de: "Den Fortschritt vierteljährlich prüfen und bei gefährdeten Zielen sofort Unterstützung oder einen neuen Plan vereinbaren."
          level4:
            en: "Keep the results from year to year, choose the next goals where you are furthest behind, and raise those you have met."
            de: "Die Ergebnisse über die Jahre aufbewahren, die nächsten Ziele dort setzen, wo der Rückstand am größten ist, und erreichte Ziele anheben."
      - id: measurement.blind-spot
        kind: question
        ref: M9
        assessable: true
        answer: text
        tags: [open]
        text:
          en: "What would you like to know about our security that no one can tell you today?"
          de: "Welche Frage zum Schutz unserer Organisation vor Angriffen kann heute niemand beantworten?"
        guidance:
          en: "One question is enough. It isn't scored, but the answers show what to measure next."
          de: "Eine Frage genügt. Sie wird nicht bewertet; die Antworten zeigen, was als Nächstes gemessen werden sollte."
