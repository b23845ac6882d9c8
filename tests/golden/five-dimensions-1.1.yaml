# The default framework. All texts are our own wording.
muster_pack: 1
id: five-dimensions
version: "1.1"
title: {en: "Five dimensions, three tiers", de: "Fünf Dimensionen, drei Stufen"}
purpose:
  en: "Shows how ready the whole organisation is to protect its people, sites and operations under pressure, and what to do next. It covers physical security, cyber security, continuity and crisis response together, and is written for department heads as well as specialists. Each level describes an observable fact and builds on the level below; choose the highest one that fully applies. Five dimensions lead to one of three tiers: Early-Stage, Strategic or Optimized. Each question takes about a minute; the short form of 16 questions takes about a quarter of an hour."
  de: "Zeigt, wie gut die ganze Organisation darauf vorbereitet ist, Menschen, Standorte und Betrieb im Ernstfall zu schützen, und was als Nächstes zu tun ist. Das Modell betrachtet Objektschutz, IT-Sicherheit, Notfallvorsorge und Krisenmanagement gemeinsam und richtet sich an Abteilungsleitungen ebenso wie an Fachleute. Jeder Reifegrad beschreibt eine beobachtbare Tatsache und baut auf dem vorherigen auf; zu wählen ist der höchste, der vollständig zutrifft. Fünf Dimensionen führen zu einer von drei Stufen: Frühphase, Strategisch oder Optimiert. Jede Frage dauert etwa eine Minute, die Kurzform mit 16 Fragen etwa eine Viertelstunde."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Own work. The five dimensions, three tiers and four barriers are those of the model behind the Security Maturity Benchmark Report by AlertMedia (2026). Questions, levels, advice and limits are our own, so a tier here is not the same as a tier in that report. Its figures are shown for orientation."
languages: [en, de]

headline:
  text:
    en: "The security programme is rated {tier}"
    de: "Das Sicherheitsprogramm steht auf der Stufe {tier}"
featured: [staffing.preparing-share, leadership.night]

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
          en: "Security is reactive and siloed. Teams and tools work separately, and the response to an incident depends on individuals."
          de: "Die Sicherheitsarbeit ist reaktiv und zersplittert. Teams und Systeme arbeiten getrennt, und die Bewältigung eines Vorfalls hängt von einzelnen Personen ab."
      - id: strategic
        name: {en: "Strategic", de: "Strategisch"}
        text:
          en: "Security is documented and partly integrated. Roles and plans are defined, and at most one dimension lags behind, but teams and tools are not yet fully connected or routinely tested."
          de: "Die Sicherheitsarbeit ist dokumentiert und teilweise verzahnt. Rollen und Pläne sind festgelegt, und höchstens eine Dimension liegt zurück, doch Teams und Systeme sind noch nicht durchgängig verbunden und erprobt."
        require:
          - {measure: overall, min: "2.6"}
          - each: {measure: dimension, min: "2.6", except: 1}
          - each: {measure: dimension, min: "1.6"}
      - id: optimized
        name: {en: "Optimized", de: "Optimiert"}
        text:
          en: "Security is proactive, integrated and continuously tested. The organisation sees threats early, responds as one, and improves what falls short."
          de: "Die Sicherheitsarbeit ist vorausschauend, verzahnt und laufend erprobt. Die Organisation erkennt Bedrohungen früh, handelt gemeinsam und verbessert, was nicht genügt."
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
        text: {en: "Reactive and siloed.", de: "Reaktiv und zersplittert."}
      - id: strategic
        name: {en: "Strategic", de: "Strategisch"}
        text: {en: "Documented and partly integrated.", de: "Dokumentiert und teilweise verzahnt."}
        require:
          - {measure: dimension, min: "2.6"}
      - id: optimized
        name: {en: "Optimized", de: "Optimiert"}
        text: {en: "Proactive, integrated and continuously tested.", de: "Vorausschauend, verzahnt und laufend erprobt."}
        require:
          - {measure: dimension, min: "4.0"}

cadence:
  - nodes: [processes.exercises]
    every_days: 365
    text: {en: "Run an incident exercise", de: "Eine Notfallübung durchführen"}
    figure:
      unit: minutes
      text: {en: "to assemble the crisis team", de: "bis der Krisenstab versammelt war"}
  - nodes: [technology.backup]
    every_days: 365
    text:
      en: "Restore an important system from backup"
      de: "Ein wichtiges System aus dem Backup wiederherstellen"
    figure:
      unit: hours
      text: {en: "to restore", de: "bis zur Wiederherstellung"}
  - nodes: [technology.sign-in]
    every_days: 365
    text: {en: "Review access rights", de: "Zugriffsrechte überprüfen"}
    figure:
      unit: percent
      text: {en: "of accounts had more access than needed", de: "der Konten hatten mehr Rechte als nötig"}
  - nodes: [processes.risks]
    every_days: 365
    text: {en: "Update the risk assessment", de: "Risikobewertung aktualisieren"}
  - nodes: [leadership.agenda]
    every_days: 183
    text: {en: "Discuss security with top management", de: "Unternehmenssicherheit mit der Geschäftsleitung besprechen"}
  - nodes: [processes.emergency-communication]
    every_days: 183
    text: {en: "Send a test emergency message", de: "Eine Notfallnachricht zur Probe senden"}
    figure:
      unit: percent
      text: {en: "of staff reached in ten minutes", de: "der Belegschaft in zehn Minuten erreicht"}
  - nodes: [measurement.review]
    every_days: 183
    text: {en: "Review the security programme against its goals", de: "Die Sicherheitsarbeit an ihren Zielen messen"}

baselines:
  short:
    title: {en: "Short form", de: "Kurzform"}
    tags: [short]

# A barrier applies if the mean of its answered questions is below `below`.
barriers:
  - id: resources
    title: {en: "Lack of leadership and staff", de: "Zu wenig Führung und Personal"}
    text:
      en: "Security has too little executive attention, money or staff, so the team spends its time reacting and preparation is put off."
      de: "Der Sicherheit fehlt es an Aufmerksamkeit der Geschäftsleitung, an Geld oder Personal, sodass das Team nur reagiert und die Vorbereitung liegen bleibt."
    remedy:
      en: "Give one executive oversight of security. Show them the gap between the main risks and the people and budget available, and ask for a decision on it."
      de: "Einem Mitglied der Geschäftsleitung die Aufsicht übertragen. Ihm die Lücke zwischen den größten Risiken und dem verfügbaren Personal und Budget zeigen und um eine Entscheidung bitten."
    questions: [leadership.ownership, leadership.budget, leadership.agenda, staffing.capacity, staffing.key-person]
    below: "2.6"
  - id: silos
    title: {en: "Siloed technology", de: "Technische Insellösungen"}
    text:
      en: "Security tools don't work together, so the first minutes of an incident are lost finding out what is happening and who is affected."
      de: "Die Sicherheitssysteme arbeiten nicht zusammen, sodass die ersten Minuten eines Vorfalls mit der Frage vergehen, was geschieht und wer betroffen ist."
    remedy:
      en: "Connect staff records, threat alerts and messaging first, and bring all alarms to one place. Buy new tools only if they connect to these."
      de: "Zuerst Personaldaten, Warnmeldungen und Alarmierung verbinden und alle Alarme an einer Stelle zusammenführen. Neue Systeme nur beschaffen, wenn sie sich anbinden lassen."
    questions: [technology.integration, technology.threat-intelligence, technology.notification, technology.automation]
    below: "2.6"
  - id: untested
    title: {en: "Untested plans", de: "Unerprobte Pläne"}
    text:
      en: "Plans and security measures are rarely put to the test, so their faults first show in a real emergency, when they cost most."
      de: "Pläne und Schutzmaßnahmen werden kaum erprobt, sodass sich ihre Mängel erst im Ernstfall zeigen, wenn sie am meisten kosten."
    remedy:
      en: "Run a tabletop exercise with the decision-makers this quarter, and test the three measures you rely on most. Fix what fails, then test it again."
      de: "Noch in diesem Quartal einen Vorfall mit den Entscheidungsbefugten durchspielen und die drei wichtigsten Schutzmaßnahmen testen. Mängel beheben und erneut testen."
    questions: [processes.exercises, processes.lessons, processes.continuity, measurement.control-tests]
    below: "2.6"
  - id: unmeasured
    title: {en: "Lack of measurement", de: "Fehlende Messung"}
    text:
      en: "The organisation has few figures on its readiness, so it can neither show progress nor make the case for investment."
      de: "Die Organisation hat kaum Zahlen zu ihrer Vorsorge und kann deshalb weder Fortschritte belegen noch Investitionen begründen."
    remedy:
      en: "Start with response times and the reach of emergency messages. Report them in business terms, and review them against goals every six months."
      de: "Mit den Reaktionszeiten und der Reichweite von Notfallnachrichten beginnen. Ihre Bedeutung für das Geschäft darstellen und sie alle sechs Monate an Zielen messen."
    questions: [measurement.metrics, measurement.reporting, measurement.reach, measurement.speed, measurement.review]
    below: "2.6"

# Published figures for comparison. They show what is common, not what is sufficient. `n` is given where the source
# states it.
benchmarks:
  - node: leadership.ownership
    text:
      en: "UK businesses with a board member responsible for cyber security"
      de: "Britische Unternehmen, in deren Leitungsgremium ein Mitglied für Cybersicherheit verantwortlich ist"
    figure: "31"
    unit: percent
    n: 2112
    source: "UK Government (DSIT, Home Office), Cyber Security Breaches Survey 2025/2026"
    date: "2026-04"
  - node: leadership.agenda
    text:
      en: "Organisations with formal executive oversight of security"
      de: "Organisationen mit geregelter Aufsicht der Geschäftsleitung über die Sicherheit"
    figure: "50"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: staffing.capacity
    text: {en: "Organisations whose security is understaffed", de: "Organisationen mit zu wenig Sicherheitspersonal"}
    figure: "59"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: staffing.capacity
    text:
      en: "Early-Stage organisations whose security is understaffed"
      de: "Organisationen der Stufe Frühphase mit zu wenig Sicherheitspersonal"
    figure: "75"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: staffing.capacity
    text:
      en: "Optimized organisations whose security is understaffed"
      de: "Organisationen der Stufe Optimiert mit zu wenig Sicherheitspersonal"
    figure: "44"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: staffing.capacity
    text:
      en: "Organisations whose security teams must do more with less"
      de: "Organisationen, deren Sicherheitsteams mit weniger Mitteln mehr leisten müssen"
    figure: "64"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: staffing.capacity
    text:
      en: "Cyber security professionals who say their organisation lacks the resources to staff the team adequately"
      de: "IT-Sicherheitsfachleute, nach deren Angaben die Mittel für ein ausreichend besetztes Team fehlen"
    figure: "33"
    unit: percent
    n: 16029
    source: "ISC2, Cybersecurity Workforce Study"
    date: "2025-12"
  - node: staffing.skills
    text:
      en: "Cyber security professionals who report critical or significant skills needs in their team"
      de: "IT-Sicherheitsfachleute, die in ihrem Team kritischen oder erheblichen Bedarf an Fähigkeiten sehen"
    figure: "59"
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
  - node: staffing.preparing-share
    text:
      en: "Optimized organisations are nearly twice as likely as Early-Stage ones to spend most of their time preparing"
      de: "Organisationen der Stufe Optimiert verwenden fast doppelt so häufig wie solche der Frühphase die meiste Zeit auf Vorbereitung"
    figure: "2"
    unit: ×
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: processes.incident-response
    text:
      en: "Early-Stage organisations that would respond too slowly to an incident"
      de: "Organisationen der Stufe Frühphase, die auf einen Vorfall zu langsam reagieren würden"
    figure: "63"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: processes.incident-response
    text:
      en: "UK businesses with a formal response plan for cyber incidents"
      de: "Britische Unternehmen mit einem formellen Plan für IT-Sicherheitsvorfälle"
    figure: "25"
    unit: percent
    n: 2112
    source: "UK Government (DSIT, Home Office), Cyber Security Breaches Survey 2025/2026"
    date: "2026-04"
  - node: processes.exercises
    text:
      en: "Optimized organisations that test and refine their processes continuously"
      de: "Organisationen der Stufe Optimiert, die ihre Abläufe laufend testen und verbessern"
    figure: "89"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: processes.exercises
    text:
      en: "Early-Stage organisations that test and refine their processes continuously"
      de: "Organisationen der Stufe Frühphase, die ihre Abläufe laufend testen und verbessern"
    figure: "8"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: processes.suppliers
    text: {en: "Data breaches that involved a third party", de: "Datenschutzverletzungen mit Beteiligung Dritter"}
    figure: "48"
    unit: percent
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: processes.caught-out
    text:
      en: "Organisations that suffered at least one direct consequence of gaps in security readiness"
      de: "Organisationen mit mindestens einer direkten Folge von Lücken in der Sicherheitsvorsorge"
    figure: "92"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: technology.integration
    text:
      en: "Organisations with a central, highly automated security system"
      de: "Organisationen mit einem zentralen, weitgehend automatisierten Sicherheitssystem"
    figure: "31"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: technology.integration
    text:
      en: "Organisations that report a gap in their security tools"
      de: "Organisationen, die von einer Lücke in ihrer Sicherheitstechnik berichten"
    figure: "93"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: technology.threat-intelligence
    text:
      en: "Organisations that use tools or sources to detect threats"
      de: "Organisationen, die Werkzeuge oder Quellen zur Erkennung von Bedrohungen nutzen"
    figure: "98"
    unit: percent
    source: "AlertMedia, Security Maturity Benchmark Report"
    date: "2026"
  - node: technology.detection
    text:
      en: "Cyber intrusions first detected by the organisation itself"
      de: "Angriffe auf Systeme, die die Organisation selbst zuerst erkannt hat"
    figure: "52"
    unit: percent
    source: "Mandiant (Google Cloud), M-Trends"
    date: "2026-03"
  - node: technology.updates
    text:
      en: "Median time to fully fix vulnerabilities known to be exploited"
      de: "Zeit bis zur vollständigen Behebung bekanntermaßen ausgenutzter Schwachstellen (Median)"
    figure: "43"
    unit: days
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: technology.updates
    text:
      en: "Vulnerabilities known to be exploited that organisations fixed fully"
      de: "Bekanntermaßen ausgenutzte Schwachstellen, die Organisationen vollständig behoben haben"
    figure: "26"
    unit: percent
    source: "Verizon, Data Breach Investigations Report"
    date: "2026-05"
  - node: measurement.speed
    text:
      en: "Median time from a cyber intrusion to its detection"
      de: "Zeit vom Eindringen in IT-Systeme bis zur Erkennung (Median)"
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
  - {node: leadership.backing, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: leadership.speaking-up, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: leadership.crisis-decisions, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: leadership.one-programme, framework: nist-csf-2.0, other: GV.RM, relation: intersects}
  - {node: staffing.roles, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.capacity, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.skills, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.hiring-keeping, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.awareness, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: staffing.on-call, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: staffing.key-person, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: staffing.joiners-leavers, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: staffing.contractors, framework: nist-csf-2.0, other: GV.SC, relation: intersects}
  - {node: processes.risks, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: processes.workplace-threats, framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: processes.travel, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: processes.emergency-communication, framework: nist-csf-2.0, other: RS.CO, relation: intersects}
  - {node: processes.escalation, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: processes.incident-response, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: processes.exercises, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: processes.lessons, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: processes.suppliers, framework: nist-csf-2.0, other: GV.SC, relation: intersects}
  - {node: processes.continuity, framework: nist-csf-2.0, other: RC.RP, relation: intersects}
  - {node: technology.integration, framework: nist-csf-2.0, other: DE.AE, relation: intersects}
  - {node: technology.threat-intelligence, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: technology.notification, framework: nist-csf-2.0, other: RS.CO, relation: intersects}
  - {node: technology.detection, framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: technology.backup, framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: technology.updates, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: technology.network, framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: technology.sign-in, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: technology.premises, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: technology.automation, framework: nist-csf-2.0, other: RS.MI, relation: intersects}
  - {node: measurement.metrics, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: measurement.reporting, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: measurement.control-tests, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.findings, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.comparison, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: measurement.reach, framework: nist-csf-2.0, other: RS.CO, relation: intersects}
  - {node: measurement.speed, framework: nist-csf-2.0, other: DE.AE, relation: intersects}
  - {node: measurement.review, framework: nist-csf-2.0, other: GV.OV, relation: intersects}

nodes:
  - id: leadership
    kind: dimension
    text: {en: "Leadership", de: "Führung"}
    guidance:
      en: "Direction from top management: who is accountable for security, how it is overseen and funded, which risks are accepted, and whether physical security, cyber security, continuity and crisis response are run as one."
      de: "Vorgaben der Geschäftsleitung: wer für Unternehmenssicherheit verantwortlich ist, wie sie beaufsichtigt und finanziert wird, welche Risiken getragen werden und ob Objektschutz, IT-Sicherheit, Notfallvorsorge und Krisenmanagement gemeinsam gesteuert werden."
    children:
      - id: leadership.ownership
        kind: question
        ref: L1
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Accountability for security", de: "Verantwortung für Sicherheit"}
        text:
          en: "Is it clear to everyone who is accountable for security?"
          de: "Ist allen klar, wer für die Unternehmenssicherheit verantwortlich ist?"
        guidance:
          en: "Security means protecting people, sites, operations and information. Ask three people from different departments who decides on it, and ask to see that person's written mandate."
          de: "Gemeint ist der Schutz von Menschen, Standorten, Betrieb und Informationen, nicht der Arbeitsschutz. Drei Personen aus verschiedenen Abteilungen fragen, wer darüber entscheidet, und den schriftlichen Auftrag ansehen."
        anchors:
          level1:
            en: "Asked who is accountable for security, employees name different people or don't know."
            de: "Auf die Frage, wer für Sicherheit verantwortlich ist, nennen Beschäftigte verschiedene Namen oder wissen es nicht."
          level2:
            en: "One person covers security alongside another job. Their authority isn't documented."
            de: "Eine Person kümmert sich neben einer anderen Aufgabe um Sicherheit. Ihre Befugnisse sind nicht schriftlich festgelegt."
          level3:
            en: "A named person has a written mandate for security and reports to top management."
            de: "Eine benannte Person hat einen schriftlichen Auftrag für Sicherheit und berichtet an die Geschäftsleitung."
          level4:
            en: "The accountable person has a deputy, and has stopped or changed a project within the last 12 months."
            de: "Die verantwortliche Person hat eine Stellvertretung und hat in den letzten 12 Monaten ein Vorhaben gestoppt oder geändert."
          level5:
            en: "Top management reviews the security mandate every year, and has adapted it after an incident or reorganisation."
            de: "Die Geschäftsleitung prüft den Sicherheitsauftrag jährlich und hat ihn nach einem Vorfall oder einer Umstrukturierung angepasst."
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
        title: {en: "Security strategy", de: "Sicherheitsstrategie"}
        text:
          en: "Is there a security plan that reflects business goals and what laws, customers and insurers require?"
          de: "Gibt es einen Sicherheitsplan, der die Geschäftsziele und die Anforderungen von Gesetzen, Kunden und Versicherungen berücksichtigt?"
        guidance:
          en: "Compare the security plan with the business plan. Does it contain dates, names and costs? Look in it for one outside requirement, such as the duty of care for employees, a customer's rules for site access or an insurer's demand for an alarm system."
          de: "Den Plan für die Unternehmenssicherheit mit der Geschäftsplanung vergleichen: Stehen Termine, Zuständige und Kosten darin? Darin nach einer äußeren Anforderung suchen, etwa der Fürsorgepflicht für Beschäftigte, den Zutrittsregeln eines Kunden oder der Alarmanlage, die eine Versicherung verlangt."
        anchors:
          level1:
            en: "There is no security plan. Work follows the latest problem, or the latest demand from a regulator, customer or insurer."
            de: "Es gibt keinen Sicherheitsplan. Die Arbeit richtet sich nach dem letzten Problem oder der letzten Forderung von Behörden, Kunden oder Versicherungen."
          level2:
            en: "Security projects are listed without dates or a budget. Legal and contractual requirements are known only in part."
            de: "Sicherheitsvorhaben sind ohne Termine und Budget aufgelistet. Gesetzliche und vertragliche Anforderungen sind nur teilweise bekannt."
          level3:
            en: "Top management has approved a security plan for the coming year, with owners, dates and costs. It lists what laws, customers and insurers require."
            de: "Die Geschäftsleitung hat einen Sicherheitsplan für das kommende Jahr genehmigt, mit Zuständigen, Terminen und Kosten. Er nennt, was Gesetze, Kunden und Versicherungen verlangen."
          level4:
            en: "Each item in the security plan names the business goal, risk or requirement that it serves. Progress is reviewed quarterly, and missed dates lead to a decision."
            de: "Zu jedem Vorhaben im Sicherheitsplan ist das Geschäftsziel, das Risiko oder die Anforderung genannt. Der Fortschritt wird vierteljährlich geprüft, und über verpasste Termine wird entschieden."
          level5:
            en: "Department heads help to write the security plan. Within the last 12 months it was changed ahead of a new law, market or site."
            de: "Die Abteilungsleitungen arbeiten am Sicherheitsplan mit. In den letzten 12 Monaten wurde er vorab an ein neues Gesetz, einen neuen Markt oder Standort angepasst."
        recommendation:
          level1:
            en: "List the ten most important security tasks for the coming year. Ask legal, sales and your insurance broker which requirements they know of."
            de: "Die zehn wichtigsten Sicherheitsaufgaben des kommenden Jahres auflisten. Rechtsabteilung, Vertrieb und Versicherungsmakler fragen, welche Anforderungen sie kennen."
          level2:
            en: "Complete the list of requirements and mark those that aren't met. Give each project an owner, a date and a cost, and have top management approve the plan."
            de: "Die Liste der Anforderungen vervollständigen und die nicht erfüllten markieren. Jedem Vorhaben Zuständigkeit, Termin und Kosten zuordnen und den Plan von der Geschäftsleitung genehmigen lassen."
          level3:
            en: "Note the business goal, risk or requirement behind each item, and review progress every quarter in a meeting that can take decisions."
            de: "Zu jedem Vorhaben das Geschäftsziel, das Risiko oder die Anforderung notieren und den Fortschritt vierteljährlich in einer Runde prüfen, die entscheiden darf."
          level4:
            en: "Write the next plan with the department heads. Ask them which laws, markets and sites are coming, and plan for those now."
            de: "Den nächsten Plan mit den Abteilungsleitungen aufstellen. Nach kommenden Gesetzen, Märkten und Standorten fragen und diese schon jetzt einplanen."
      - id: leadership.budget
        kind: question
        ref: L3
        assessable: true
        scale: level
        title: {en: "Security funding", de: "Sicherheitsbudget"}
        text: {en: "Does security have a budget of its own?", de: "Hat die Unternehmenssicherheit ein eigenes Budget?"}
        guidance:
          en: "Include guards, alarm systems, emergency communication, IT security and training. Ask finance what the organisation spends on them in a year. Ask what happened to the last request that wasn't in the budget."
          de: "Dazu gehören Wachdienst, Alarmanlagen, Notfallkommunikation, IT-Sicherheit und Schulungen, nicht der Arbeitsschutz. Im Finanzbereich fragen, was das im Jahr kostet und was aus der letzten Anforderung außerhalb des Budgets geworden ist."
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
        title: {en: "Risk appetite", de: "Risikobereitschaft"}
        text:
          en: "Does the level of security match the risk that top management is willing to accept?"
          de: "Passt das Schutzniveau zu dem Risiko, das die Geschäftsleitung zu tragen bereit ist?"
        guidance:
          en: "Risk appetite is how much harm the organisation is prepared to live with. Examples of accepted risks are leaving a site unguarded at night, or keeping a system that no longer gets updates. Ask for the last three such decisions: who made them, and against which limit?"
          de: "Risikobereitschaft heißt, wie viel Schaden die Organisation in Kauf nehmen will. Beispiele: einen Standort nachts unbewacht lassen oder ein System ohne Updates weiter nutzen. Nach den letzten drei solchen Entscheidungen fragen: Wer hat sie getroffen, und an welcher Grenze wurden sie gemessen?"
        anchors:
          level1:
            en: "Top management has never discussed how much security risk is acceptable. Risks are taken without a decision."
            de: "Die Geschäftsleitung hat nie besprochen, wie viel Sicherheitsrisiko tragbar ist. Risiken werden ohne Entscheidung eingegangen."
          level2:
            en: "Major security risks are discussed case by case. There are no written limits, and it is unclear who may accept a risk."
            de: "Größere Sicherheitsrisiken werden von Fall zu Fall besprochen. Schriftliche Grenzen fehlen, und es ist unklar, wer ein Risiko akzeptieren darf."
          level3:
            en: "Top management has set written limits for danger to people, downtime and financial loss. Each accepted risk is recorded with the name of the person who accepted it."
            de: "Die Geschäftsleitung hat schriftliche Grenzen für die Gefährdung von Menschen, Ausfallzeiten und Schadenshöhe gesetzt. Zu jedem akzeptierten Risiko ist festgehalten, wer entschieden hat."
          level4:
            en: "The protection of every important site and system has been compared with the risk limits. Each risk above a limit is being reduced, or is accepted until a set date."
            de: "Der Schutz aller wichtigen Standorte und Systeme wurde mit den Risikogrenzen verglichen. Jedes Risiko über einer Grenze wird verringert oder ist befristet akzeptiert."
          level5:
            en: "Every year, the risk limits are compared with actual incidents and near misses. Limits or protection have been changed as a result."
            de: "Jedes Jahr werden die Risikogrenzen mit tatsächlichen Vorfällen und Beinahe-Vorfällen verglichen. Grenzen oder Schutzmaßnahmen wurden daraufhin geändert."
        recommendation:
          level1:
            en: "Present the three best-known security risks to top management, and ask for each whether the organisation can live with it."
            de: "Der Geschäftsleitung die drei bekanntesten Sicherheitsrisiken vorlegen und zu jedem fragen, ob die Organisation damit leben kann."
          level2:
            en: "Have top management approve one page that sets the limits in plain figures and says who may accept which risks. Start a register of accepted risks."
            de: "Die Geschäftsleitung eine Seite genehmigen lassen, die Grenzen in klaren Zahlen nennt und regelt, wer welche Risiken akzeptieren darf. Ein Verzeichnis akzeptierter Risiken beginnen."
          level3:
            en: "Check each important site and system against the limits. Where a risk is too high, fund a measure or have the risk accepted with an expiry date."
            de: "Jeden wichtigen Standort und jedes wichtige System an den Grenzen messen. Wo ein Risiko zu hoch ist, eine Maßnahme finanzieren oder es befristet akzeptieren lassen."
          level4:
            en: "Compare last year's incidents with the risk limits in an annual meeting, and correct the limit or the protection where they don't match."
            de: "In einer jährlichen Sitzung die Vorfälle des Vorjahres mit den Risikogrenzen vergleichen und bei Abweichungen die Grenze oder den Schutz anpassen."
      - id: leadership.agenda
        kind: question
        ref: L5
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Executive oversight", de: "Aufsicht durch die Geschäftsleitung"}
        text:
          en: "Does top management formally oversee security?"
          de: "Übt die Geschäftsleitung eine geregelte Aufsicht über die Unternehmenssicherheit aus?"
        guidance:
          en: "Read the minutes of the board or executive committee for the last 12 months. How often was security on the agenda, and what was decided?"
          de: "Die Protokolle der Geschäftsleitung aus den letzten 12 Monaten lesen: Wie oft stand der Schutz von Menschen, Standorten und IT auf der Tagesordnung, und was wurde entschieden?"
        anchors:
          level1:
            en: "Top management discusses security only after an incident."
            de: "Die Geschäftsleitung spricht nur nach einem Vorfall über Sicherheit."
          level2:
            en: "Top management receives occasional security reports, but no executive is charged with oversight."
            de: "Die Geschäftsleitung erhält gelegentlich Sicherheitsberichte, aber keines ihrer Mitglieder ist mit der Aufsicht betraut."
          level3:
            en: "A named executive or committee oversees security, with minuted meetings at least every six months."
            de: "Ein benanntes Mitglied oder ein Ausschuss der Geschäftsleitung beaufsichtigt die Sicherheit, mit mindestens halbjährlichen protokollierten Sitzungen."
          level4:
            en: "Executives review security every quarter. Their decisions are recorded with an owner and a date."
            de: "Die Geschäftsleitung befasst sich vierteljährlich mit Sicherheit. Ihre Beschlüsse sind mit Zuständigkeit und Termin festgehalten."
          level5:
            en: "Executives check quarterly that their security decisions were carried out, and commission an independent review every year."
            de: "Die Geschäftsleitung prüft vierteljährlich die Umsetzung ihrer Sicherheitsbeschlüsse und beauftragt jährlich eine unabhängige Prüfung."
        recommendation:
          level1:
            en: "Ask for 20 minutes at the next meeting. Present the three largest risks and one decision that is needed."
            de: "Um 20 Minuten in der nächsten Sitzung bitten. Die drei größten Risiken und eine anstehende Entscheidung vorstellen."
          level2:
            en: "Have top management name the executive or committee that oversees security. Agree two fixed dates a year, with a short report in advance and minutes."
            de: "Die Geschäftsleitung bestimmen lassen, welches Mitglied oder welcher Ausschuss die Aufsicht führt. Zwei feste Termine im Jahr vereinbaren, mit kurzem Bericht vorab und Protokoll."
          level3:
            en: "Move to quarterly meetings, and end each one with decisions that have a responsible person and a date."
            de: "Auf vierteljährliche Termine umstellen und jeden mit Entscheidungen abschließen, für die eine Person und ein Termin genannt sind."
          level4:
            en: "Start each meeting with the status of earlier decisions, and have internal audit or an outside reviewer report directly to top management once a year."
            de: "Jede Sitzung mit dem Stand früherer Beschlüsse beginnen und die Revision oder eine externe Stelle einmal im Jahr direkt an die Geschäftsleitung berichten lassen."
      - id: leadership.backing
        kind: question
        ref: L6
        assessable: true
        scale: level
        title: {en: "Executive backing", de: "Rückhalt in der Geschäftsleitung"}
        text:
          en: "Do executives understand the reasons for security measures and visibly back them?"
          de: "Kennt die Geschäftsleitung die Gründe für Sicherheitsmaßnahmen, und steht sie sichtbar dahinter?"
        guidance:
          en: "Ask two executives to name the three main threats and what is being done about them. Check whether they wear their badges, register their trips and attend training like other employees."
          de: "Zwei Mitglieder der Geschäftsleitung nach den drei größten Bedrohungen und den Maßnahmen dagegen fragen. Prüfen, ob sie wie alle anderen ihren Ausweis tragen, Reisen anmelden und an Schulungen teilnehmen."
        anchors:
          level1:
            en: "Executives can't say what the main security measures are for, and exempt themselves from them."
            de: "Die Mitglieder der Geschäftsleitung können nicht sagen, wozu die wichtigsten Sicherheitsmaßnahmen dienen, und nehmen sich selbst davon aus."
          level2:
            en: "Individual executives support security, but measures are dropped when a department objects."
            de: "Einzelne Mitglieder der Geschäftsleitung unterstützen die Sicherheitsarbeit. Maßnahmen werden aber fallen gelassen, wenn eine Abteilung widerspricht."
          level3:
            en: "All executives were briefed on the main threats and measures within the last 12 months, and follow the same security rules as other employees."
            de: "Alle Mitglieder der Geschäftsleitung wurden in den letzten 12 Monaten über die wichtigsten Bedrohungen und Maßnahmen unterrichtet und halten dieselben Sicherheitsregeln ein wie alle anderen."
          level4:
            en: "Executives explain security measures to employees themselves. Within the last 12 months they have upheld a measure despite its cost or inconvenience."
            de: "Die Geschäftsleitung erklärt den Beschäftigten Sicherheitsmaßnahmen selbst. In den letzten 12 Monaten hat sie an einer Maßnahme festgehalten, obwohl sie teuer oder unbequem war."
          level5:
            en: "Security is part of executives' own objectives. They ask for a security assessment before deciding on a new site, market or acquisition."
            de: "Sicherheit gehört zu den persönlichen Zielen der Geschäftsleitung. Vor der Entscheidung über einen neuen Standort, Markt oder Zukauf holt sie eine Sicherheitsbewertung ein."
        recommendation:
          level1:
            en: "Win one executive as a sponsor. Show them what a recent incident at a similar organisation cost, and which measure would have limited it."
            de: "Ein Mitglied der Geschäftsleitung als Fürsprecher gewinnen. Zeigen, was ein Vorfall eine ähnliche Organisation gekostet hat und welche Maßnahme den Schaden begrenzt hätte."
          level2:
            en: "Brief all executives for an hour on the main threats and the reason for each measure, and ask them to give up their exemptions."
            de: "Die gesamte Geschäftsleitung eine Stunde lang über die größten Bedrohungen und den Grund jeder Maßnahme unterrichten und sie bitten, auf eigene Ausnahmen zu verzichten."
          level3:
            en: "Have an executive announce the next unpopular measure and give the reason. Take objections to top management for a recorded decision."
            de: "Die nächste unbeliebte Maßnahme von einem Mitglied der Geschäftsleitung ankündigen und begründen lassen. Über Einwände die Geschäftsleitung entscheiden lassen und das festhalten."
          level4:
            en: "Agree one security objective with each executive, and add a security assessment to the template for investment decisions."
            de: "Mit jedem Mitglied der Geschäftsleitung ein Sicherheitsziel vereinbaren und die Vorlage für Investitionsentscheidungen um eine Sicherheitsbewertung ergänzen."
      - id: leadership.speaking-up
        kind: question
        ref: L7
        assessable: true
        scale: level
        title: {en: "Speaking up", de: "Meldekultur"}
        text:
          en: "What happens when an employee reports a security concern or mistake?"
          de: "Was geschieht, wenn Beschäftigte Sicherheitsbedenken oder einen eigenen Fehler melden?"
        guidance:
          en: "Examples are a lost badge, a stranger in the building, a threatening remark or a click on a malicious link. Ask employees outside the security team what they would do then, and what happened after the last such report."
          de: "Beispiele sind ein verlorener Ausweis, eine fremde Person im Gebäude, eine Drohung oder ein Klick auf einen schädlichen Link. Beschäftigte außerhalb des Sicherheitsteams fragen, was sie dann tun würden und was nach der letzten solchen Meldung geschah."
        anchors:
          level1:
            en: "Employees keep concerns and mistakes to themselves, or don't know where to report them."
            de: "Beschäftigte behalten Bedenken und Fehler für sich oder wissen nicht, wo sie sie melden können."
          level2:
            en: "A contact for reports exists, but not everyone has been told, or there is no written promise that honest mistakes aren't punished."
            de: "Es gibt eine Meldestelle, aber nicht alle wurden darüber informiert, oder es fehlt die schriftliche Zusage, dass unabsichtliche Fehler nicht bestraft werden."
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
        title: {en: "Decisions in a crisis", de: "Entscheidungen in der Krise"}
        text:
          en: "Is it clear who makes the decisions in a crisis?"
          de: "Ist klar, wer in einer Krise entscheidet?"
        guidance:
          en: "Ask who may evacuate or close a site, shut down an IT system or notify customers. Ask how these people are reached at night, or when phones and e-mail are down."
          de: "Fragen, wer einen Standort räumen oder schließen, ein IT-System abschalten oder die Kundschaft informieren darf. Fragen, wie diese Personen nachts oder ohne Telefon und E-Mail zu erreichen sind."
        anchors:
          level1:
            en: "Who decides in a crisis depends on who happens to answer the phone."
            de: "Wer in einer Krise entscheidet, hängt davon ab, wer gerade ans Telefon geht."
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
            en: "The decision-makers have practised difficult choices, such as whether to close a site, pay a ransom or inform the public. They can be reached without the organisation's own network."
            de: "Die Entscheidungsbefugten haben schwierige Entscheidungen geübt, etwa einen Standort zu schließen, Lösegeld zu zahlen oder die Öffentlichkeit zu informieren. Sie sind auch ohne das Netz der Organisation erreichbar."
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
      - id: leadership.one-programme
        kind: question
        ref: L9
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Joined-up security", de: "Gemeinsame Steuerung der Sicherheit"}
        text:
          en: "Are physical security, cyber security, continuity and crisis response run as one programme?"
          de: "Werden Objektschutz, IT-Sicherheit, Notfallvorsorge und Krisenmanagement gemeinsam gesteuert?"
        guidance:
          en: "Think of a power cut that stops doors, servers and production at once. Ask the people responsible when they last met, and which plan would apply."
          de: "Beispiel: Ein Stromausfall legt Türen, Server und Produktion zugleich lahm. Die Zuständigen fragen, wann sie sich zuletzt getroffen haben und welcher Plan gälte."
        anchors:
          level1:
            en: "The physical security, cyber, continuity and crisis teams don't know each other's plans."
            de: "Objektschutz, IT-Sicherheit, Notfallvorsorge und Krisenmanagement kennen die Pläne der jeweils anderen nicht."
          level2:
            en: "The physical security, cyber and continuity teams talk when something happens, but plan and report separately."
            de: "Objektschutz, IT-Sicherheit und Notfallvorsorge sprechen sich bei Vorfällen ab, planen und berichten aber getrennt."
          level3:
            en: "The physical security, cyber and continuity teams meet at least quarterly, and share one risk list and one crisis team."
            de: "Objektschutz, IT-Sicherheit und Notfallvorsorge treffen sich mindestens vierteljährlich und haben eine gemeinsame Risikoliste und einen Krisenstab."
          level4:
            en: "Physical security, cyber security, continuity and crisis response have one lead, one plan and one report."
            de: "Objektschutz, IT-Sicherheit, Notfallvorsorge und Krisenmanagement haben eine Leitung, einen Plan und einen Bericht."
          level5:
            en: "The joint programme rehearses combined physical and cyber incidents every year, and has moved resources between teams as a result."
            de: "Alle Sicherheitsbereiche üben jährlich Vorfälle, die Standorte und IT zugleich treffen. Daraufhin wurden Mittel zwischen ihnen umverteilt."
        recommendation:
          level1:
            en: "Bring the people responsible for sites, IT, continuity and crises together for two hours. Exchange plans and phone numbers."
            de: "Die Zuständigen für Standorte, IT, Notfallvorsorge und Krisen für zwei Stunden zusammenbringen. Pläne und Telefonnummern austauschen."
          level2:
            en: "Set a quarterly meeting, merge the teams' risk lists, and name one crisis team for every kind of event."
            de: "Ein vierteljährliches Treffen ansetzen, die Risikolisten zusammenführen und einen Krisenstab für alle Arten von Ereignissen benennen."
          level3:
            en: "Have top management appoint one lead for all four fields, and replace their separate plans and reports with joint ones."
            de: "Die Geschäftsleitung eine Leitung für alle vier Bereiche bestimmen lassen und die getrennten Pläne und Berichte durch gemeinsame ersetzen."
          level4:
            en: "Rehearse an incident that crosses the teams, such as a cyber attack that disables the doors. Move people or money to where the response was weakest."
            de: "Einen übergreifenden Vorfall üben, etwa einen Hackerangriff auf die Türsteuerung. Personal oder Geld dorthin verlagern, wo die Reaktion am schwächsten war."
      - id: leadership.night
        kind: question
        ref: L10
        assessable: true
        answer: text
        tags: [open]
        title: {en: "What keeps people awake", de: "Größte Sorgen"}
        text:
          en: "Which security concern keeps you awake at night?"
          de: "Was macht bei der Unternehmenssicherheit die größten Sorgen?"
        guidance:
          en: "It may concern people, sites, operations or IT. Answer in your own words, in one to three sentences. It isn't scored. Concerns shared by several people should be discussed first."
          de: "Die Sorge kann Menschen, Standorte, den Betrieb oder die IT betreffen. In eigenen Worten antworten, in ein bis drei Sätzen. Die Antwort wird nicht bewertet. Was mehrere Personen nennen, sollte zuerst besprochen werden."
  - id: staffing
    kind: dimension
    text: {en: "Staffing", de: "Personal"}
    guidance:
      en: "The people behind security: clear roles, enough staff and specialists for the risks, time to prepare, cover at all hours, and reliable contracted services."
      de: "Die Menschen, die die Organisation schützen: klare Zuständigkeiten, genug Personal und Fachleute für die Risiken, Zeit zur Vorbereitung, Vertretung zu jeder Zeit und verlässliche Dienstleister."
    children:
      - id: staffing.roles
        kind: question
        ref: S1
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Security roles", de: "Zuständigkeiten für Sicherheitsaufgaben"}
        text:
          en: "Is someone named for every security task, such as watching alarms?"
          de: "Ist für jede Aufgabe zum Schutz der Organisation, etwa die Überwachung von Alarmen, jemand benannt?"
        guidance:
          en: "Pick five tasks, such as monitoring alarms, issuing badges, warning employees, leading an evacuation and granting IT access. Ask who is responsible for each."
          de: "Fünf Aufgaben herausgreifen, etwa Alarme überwachen, Ausweise ausgeben, Beschäftigte warnen, eine Räumung leiten und IT-Zugriff vergeben. Für jede nach der zuständigen Person fragen."
        anchors:
          level1:
            en: "For several important security tasks, no one is responsible."
            de: "Für mehrere wichtige Sicherheitsaufgaben ist niemand zuständig."
          level2:
            en: "Every important security task has someone who does it, but there is no complete, confirmed list."
            de: "Jede wichtige Sicherheitsaufgabe wird von jemandem erledigt, eine vollständige, bestätigte Liste fehlt aber."
          level3:
            en: "A list assigns every security task to a named person or team, who have confirmed it."
            de: "Eine Liste ordnet jede Sicherheitsaufgabe einer Person oder einem Team zu, und die Zuständigen haben dies bestätigt."
          level4:
            en: "Security roles are checked against the risks every year, for all sites and providers. Gaps go to management."
            de: "Die Zuständigkeiten werden jährlich mit den Risiken abgeglichen, für alle Standorte und Dienstleister. Lücken erfährt die Leitung."
          level5:
            en: "Security tasks are reassigned within a week when people leave or the organisation changes."
            de: "Bei Personalwechseln oder Umstrukturierungen sind Sicherheitsaufgaben innerhalb einer Woche neu zugeordnet."
        recommendation:
          level1:
            en: "List the ten most important security tasks with an owner for each, and tell top management which ones have none."
            de: "Die zehn wichtigsten Sicherheitsaufgaben mit je einem Namen auflisten und der Geschäftsleitung zeigen, wo der Name fehlt."
          level2:
            en: "Complete the list for all tasks, and have each person or team confirm theirs."
            de: "Die Liste um alle übrigen Aufgaben ergänzen und jede Zuständigkeit bestätigen lassen."
          level3:
            en: "Once a year, compare the task list with the risk assessment, site by site and including providers. Report tasks without an owner to management."
            de: "Die Aufgabenliste einmal im Jahr mit der Risikobewertung vergleichen, für jeden Standort und einschließlich der Dienstleister. Unbesetzte Aufgaben der Leitung melden."
          level4:
            en: "Have HR report every departure and reorganisation, and reassign the tasks affected in the same week."
            de: "Die Personalabteilung jeden Austritt und jede Umstrukturierung melden lassen und die betroffenen Aufgaben noch in derselben Woche neu vergeben."
      - id: staffing.capacity
        kind: question
        ref: S2
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Staffing levels", de: "Personalausstattung"}
        text:
          en: "Are there enough security staff for the risks, with time to prepare as well as react?"
          de: "Reicht das Sicherheitspersonal für die Risiken aus, und bleibt ihm Zeit zur Vorbereitung?"
        guidance:
          en: "Compare the last six months' plans with what was done. Ask which exercises or inspections were postponed, and who works overtime."
          de: "Vergleichen, was in den letzten sechs Monaten geplant und was erledigt wurde. Fragen, welche Übungen oder Begehungen verschoben wurden und wer Überstunden macht."
        anchors:
          level1:
            en: "No working time is reserved for security. It is done when other work allows."
            de: "Für Sicherheit ist keine Arbeitszeit reserviert. Die Aufgaben werden erledigt, wenn das Tagesgeschäft es zulässt."
          level2:
            en: "Time is set aside for security, but urgent work uses it up. Preparation is regularly postponed."
            de: "Für Sicherheit ist Zeit vorgesehen, doch Dringendes braucht sie auf. Die Vorbereitung wird regelmäßig verschoben."
          level3:
            en: "Staffing needs are calculated from the risks, with fixed hours for preparation. Top management knows any shortfall."
            de: "Der Personalbedarf ist aus den Risiken abgeleitet, mit festen Stunden für die Vorbereitung. Die Geschäftsleitung weiß, was fehlt."
          level4:
            en: "Security posts are filled as planned. Workload is reviewed quarterly, and people or tasks are adjusted."
            de: "Die Sicherheitsstellen sind wie geplant besetzt. Die Auslastung wird vierteljährlich geprüft, und Personal oder Aufgaben werden angepasst."
          level5:
            en: "Staffing is adjusted before new sites or risks arrive. Extra people for a long emergency are arranged and have been tested."
            de: "Das Personal wird angepasst, bevor neue Standorte oder Risiken hinzukommen. Verstärkung für lange Notlagen ist vereinbart und erprobt."
        recommendation:
          level1:
            en: "Reserve fixed days for the one or two people who do most of the security work, and protect those days."
            de: "Für die ein bis zwei Personen mit dem größten Anteil an der Sicherheitsarbeit feste Tage reservieren und freihalten."
          level2:
            en: "Work out from your sites, operating hours and main risks how many people security needs. Block fixed hours for preparation, and report the shortfall to top management."
            de: "Aus Standorten, Betriebszeiten und den größten Risiken ableiten, wie viel Personal nötig ist. Feste Stunden für die Vorbereitung freihalten und der Geschäftsleitung die Lücke nennen."
          level3:
            en: "Fill the missing posts or contract the work out. Review the workload every quarter, and decide openly what won't be done."
            de: "Fehlende Stellen besetzen oder die Arbeit vergeben. Die Auslastung vierteljährlich prüfen und offen entscheiden, was nicht erledigt wird."
          level4:
            en: "Include security staff in the business case for every new site or market. Arrange reinforcements for emergencies, and call them in once as a test."
            de: "Sicherheitspersonal bei jedem neuen Standort oder Markt von Anfang an einplanen. Verstärkung für Notlagen vereinbaren und einmal probeweise abrufen."
      - id: staffing.skills
        kind: question
        ref: S3
        assessable: true
        scale: level
        title: {en: "Specialist skills", de: "Fachwissen"}
        text:
          en: "Does the organisation have the security specialists that its risks call for?"
          de: "Hat die Organisation die Sicherheitsfachleute, die ihre Risiken erfordern?"
        guidance:
          en: "Examples are specialists in site protection, threat analysis, crisis management and cyber security, employed or under contract. Ask two of them where they feel unsure. Ask for an overview of who can do what, and for last year's training records."
          de: "Beispiele sind eigene oder beauftragte Fachleute für Objektschutz, Bedrohungsanalyse, Krisenmanagement und IT-Sicherheit. Zwei von ihnen fragen, wo sie sich unsicher fühlen. Nach einer Übersicht fragen, wer was kann, und nach den Schulungen des letzten Jahres."
        anchors:
          level1:
            en: "People learn on the job. Missing skills have never been assessed."
            de: "Gelernt wird bei der Arbeit. Fehlende Fähigkeiten wurden nie ermittelt."
          level2:
            en: "Some people have taken courses of their own choice. Their remaining skills gaps have never been documented."
            de: "Einige Personen haben selbst gewählte Kurse besucht. Was ihnen noch fehlt, ist nirgends festgehalten."
          level3:
            en: "The skills that the main risks require are documented and compared with existing skills. Each person in a security role follows an annual training plan."
            de: "Die Fähigkeiten, die die größten Risiken erfordern, sind dokumentiert und mit den vorhandenen verglichen. Jede Person mit Sicherheitsaufgaben folgt einem jährlichen Schulungsplan."
          level4:
            en: "A specialist is available for every main risk, in-house or under contract. Skills are tested through exercises, work samples or certification exams."
            de: "Für jedes große Risiko steht eine eigene oder beauftragte Fachkraft bereit. Fähigkeiten werden durch Übungen, Arbeitsproben oder Zertifizierungsprüfungen nachgewiesen."
          level5:
            en: "The organisation knows which skills it will need over the next two years. It is already training people or has hired outside help."
            de: "Es ist bekannt, welche Fähigkeiten in den nächsten zwei Jahren gebraucht werden. Dafür wird bereits geschult, oder externe Hilfe ist vertraglich gesichert."
        recommendation:
          level1:
            en: "Ask each person with security tasks for the three areas where they feel least confident, and arrange support for the most important one."
            de: "Jede Person mit Sicherheitsaufgaben nach den drei Bereichen fragen, in denen sie am unsichersten ist, und für den wichtigsten Unterstützung organisieren."
          level2:
            en: "Document the skills that each main risk requires, compare them with what the team can do, and agree a training plan with each person."
            de: "Die nötigen Fähigkeiten für jedes große Risiko dokumentieren, mit dem Können des Teams vergleichen und mit jeder Person einen Schulungsplan vereinbaren."
          level3:
            en: "Hire or contract a specialist for each main risk that has none, and test the team's skills in the next exercise."
            de: "Für jedes große Risiko ohne Fachkraft eine einstellen oder beauftragen und die Fähigkeiten des Teams in der nächsten Übung prüfen."
          level4:
            en: "Look two years ahead at new sites, threats and technology, and start developing or hiring the missing skills now."
            de: "Neue Standorte, Bedrohungen und Technik der nächsten zwei Jahre betrachten und fehlende Fähigkeiten schon jetzt aufbauen oder durch Einstellungen gewinnen."
      - id: staffing.hiring-keeping
        kind: question
        ref: S4
        assessable: true
        scale: level
        title: {en: "Recruitment and retention", de: "Personalgewinnung und -bindung"}
        text:
          en: "Does the organisation find and keep people for security roles?"
          de: "Findet und hält die Organisation Personal für IT- und Unternehmenssicherheit?"
        guidance:
          en: "Include site security and the control room as well as IT security. Ask HR how long vacancies stayed open, who left in the last two years, and why."
          de: "Dazu gehören Werkschutz und Leitstelle ebenso wie die IT-Sicherheit. In der Personalabteilung nachfragen, wie lange Stellen offen blieben, wer in den letzten zwei Jahren gegangen ist und warum."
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
            en: "Employees from other departments are recruited and trained for security roles. Pay, shifts or workload have been changed to address the reasons why people left."
            de: "Beschäftigte aus anderen Abteilungen werden gezielt für Sicherheitsrollen gewonnen und ausgebildet. Bezahlung, Schichten oder Arbeitslast wurden geändert, um Austrittsgründe zu beseitigen."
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
            en: "Offer employees from other departments a route into security, and remove the most frequent reason for leaving."
            de: "Beschäftigten aus anderen Abteilungen einen Weg ins Sicherheitsteam anbieten und den häufigsten Austrittsgrund beseitigen."
      - id: staffing.awareness
        kind: question
        ref: S5
        assessable: true
        scale: level
        title: {en: "Employee training", de: "Schulung der Beschäftigten"}
        text:
          en: "Do all employees learn how to recognise threats and what to do in an emergency?"
          de: "Lernen alle Beschäftigten, Bedrohungen zu erkennen und sich im Notfall richtig zu verhalten?"
        guidance:
          en: "Examples are challenging strangers in the building, responding to an alert and recognising fraudulent e-mails. Ask a recent joiner and a warehouse or production worker what they were taught, and check how many attended."
          de: "Beispiele: Fremde im Gebäude ansprechen, auf eine Warnung reagieren, betrügerische E-Mails erkennen. Eine neu eingestellte Person und eine aus Lager oder Produktion fragen, was sie gelernt haben, und prüfen, wie viele teilgenommen haben."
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
            en: "The organisation measures whether training changes behaviour, for example with a test visitor without a badge or simulated phishing e-mails. Teams see their own results."
            de: "Es wird gemessen, ob die Schulung das Verhalten ändert, etwa mit einem Testbesuch ohne Ausweis oder simulierten Phishing-Mails. Die Teams sehen ihre eigenen Ergebnisse."
          level5:
            en: "Training is updated within weeks of a real incident. The most exposed people, such as reception staff, lone workers and the payments team, get extra training."
            de: "Schulungen werden innerhalb weniger Wochen nach einem echten Vorfall angepasst. Besonders gefährdete Gruppen wie Empfang, allein Arbeitende und Buchhaltung werden zusätzlich geschult."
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
            en: "Include real incidents in the training within a month. Run separate sessions for reception, lone workers, finance, IT administrators and senior managers."
            de: "Echte Vorfälle innerhalb eines Monats in die Schulung aufnehmen. Eigene Termine für Empfang, allein Arbeitende, Finanzen, IT und Führungskräfte anbieten."
      - id: staffing.on-call
        kind: question
        ref: S6
        assessable: true
        scale: level
        title: {en: "On-call cover", de: "Rufbereitschaft"}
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
            en: "The time from an out-of-hours alert to the response is measured. Unanswered calls pass to a second person and are investigated."
            de: "Die Zeit vom Alarm außerhalb der Arbeitszeit bis zur Reaktion wird gemessen. Unbeantwortete Anrufe gehen an eine zweite Person und werden untersucht."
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
            en: "Measure how long it takes from an alarm until someone acts. Forward unanswered calls to a second person, and find out why they were missed."
            de: "Messen, wie lange es vom Alarm bis zur Reaktion dauert. Unbeantwortete Anrufe an eine zweite Person weiterleiten und ihre Ursache klären."
          level4:
            en: "Run tests without notice at unusual hours twice a year, and use a provider where your own staff can't provide cover."
            de: "Zweimal im Jahr ohne Ankündigung zu ungewöhnlichen Zeiten testen und einen Dienstleister einsetzen, wo eigenes Personal fehlt."
      - id: staffing.key-person
        kind: question
        ref: S7
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Cover for key people", de: "Vertretung von Schlüsselpersonen"}
        text:
          en: "Can every critical security task be done when the usual person is away?"
          de: "Lässt sich jede kritische Sicherheitsaufgabe erledigen, wenn die zuständige Person fehlt?"
        guidance:
          en: "Examples are sending an emergency message, operating the alarm system and restoring a backup. Ask what was left undone during the last holidays."
          de: "Beispiele: eine Notfallnachricht senden, die Alarmanlage bedienen, ein Backup zurückspielen. Fragen, was in der letzten Urlaubszeit liegen blieb."
        anchors:
          level1:
            en: "Critical security tasks stop when one particular person is away."
            de: "Kritische Sicherheitsaufgaben bleiben liegen, wenn eine bestimmte Person fehlt."
          level2:
            en: "Some critical tasks have a stand-in, often without instructions, keys or access."
            de: "Für einige kritische Aufgaben gibt es eine Vertretung, oft ohne Anleitung, Schlüssel oder Zugang."
          level3:
            en: "Every critical task has a trained deputy with written instructions and their own access."
            de: "Für jede kritische Aufgabe gibt es eine geschulte Vertretung mit schriftlicher Anleitung und eigenem Zugang."
          level4:
            en: "Every deputy has carried out their critical tasks unaided within the last 12 months."
            de: "Jede Vertretung hat ihre kritischen Aufgaben in den letzten 12 Monaten ohne Hilfe ausgeführt."
          level5:
            en: "Critical tasks rotate, and the team has completed an unannounced exercise without its key people."
            de: "Kritische Aufgaben wechseln reihum, und das Team hat eine unangekündigte Übung ohne seine Schlüsselpersonen bewältigt."
        recommendation:
          level1:
            en: "List the security tasks that only one person can do, and name a stand-in for the three that could least wait."
            de: "Die Sicherheitsaufgaben auflisten, die nur eine Person beherrscht, und für die drei dringlichsten eine Vertretung benennen."
          level2:
            en: "Have each key person write down their critical tasks and train a deputy. Give the deputies their own keys, codes and accounts."
            de: "Jede Schlüsselperson ihre kritischen Aufgaben aufschreiben und eine Vertretung einarbeiten lassen. Den Vertretungen eigene Schlüssel, Codes und Konten geben."
          level3:
            en: "Let each deputy take over for a week without help, and correct the instructions wherever they got stuck."
            de: "Jede Vertretung eine Woche lang ohne Hilfe übernehmen lassen und die Anleitung dort verbessern, wo sie nicht weiterkam."
          level4:
            en: "Rotate critical tasks on a schedule, and start an unannounced exercise by declaring the most experienced people unreachable."
            de: "Kritische Aufgaben nach Plan wechseln lassen und in einer unangekündigten Übung die erfahrensten Personen für unerreichbar erklären."
      - id: staffing.joiners-leavers
        kind: question
        ref: S8
        assessable: true
        scale: level
        title: {en: "Joiners, movers and leavers", de: "Eintritt, Wechsel und Austritt"}
        text:
          en: "When people join, change jobs or leave, are their badges, keys, user accounts and devices updated?"
          de: "Werden Ausweise, Schlüssel, Benutzerkonten und Geräte angepasst, wenn jemand kommt, die Stelle wechselt oder geht?"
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
        title: {en: "Contracted security services", de: "Sicherheitsdienstleister"}
        text:
          en: "Does the organisation make sure that its security providers deliver what it needs?"
          de: "Stellt die Organisation sicher, dass ihre Sicherheitsdienstleister das Nötige leisten?"
        guidance:
          en: "Examples are guards, alarm receiving centres, travel assistance and IT security providers. Read one contract, and ask the provider's staff what they would do if an alarm went off tonight. Choose “not applicable” if no such services are bought."
          de: "Beispiele sind Wachdienst, Notruf- und Serviceleitstelle, Reise-Assistance und Dienstleister für IT-Sicherheit. Einen Vertrag lesen und das eingesetzte Personal fragen, was es heute Nacht bei einem Alarm täte. Werden keine solchen Leistungen eingekauft, trifft die Frage nicht zu."
        anchors:
          level1:
            en: "The organisation can't say what its security providers must do in an incident."
            de: "Die Organisation kann nicht sagen, was ihre Sicherheitsdienstleister bei einem Vorfall tun müssen."
          level2:
            en: "Security providers and their contracts are known, but instructions are passed on by word of mouth and performance isn't checked."
            de: "Die Sicherheitsdienstleister und ihre Verträge sind bekannt. Anweisungen werden aber mündlich weitergegeben, und die Leistung wird nicht geprüft."
          level3:
            en: "Every security provider has an internal contact, written instructions and agreed response times. Its staff are vetted and briefed before they start."
            de: "Jeder Sicherheitsdienstleister hat eine interne Kontaktperson, eine schriftliche Dienstanweisung und vereinbarte Reaktionszeiten. Sein Personal wird vor dem Einsatz überprüft und eingewiesen."
          level4:
            en: "Security providers are reviewed quarterly against their contracts, using spot checks or test alarms. Shortfalls are recorded and put right."
            de: "Sicherheitsdienstleister werden vierteljährlich an ihren Verträgen gemessen, mit Stichproben oder Probealarmen. Mängel werden festgehalten und behoben."
          level5:
            en: "The main security providers take part in exercises and incident reviews. A replacement is prepared in case one of them fails."
            de: "Die wichtigsten Sicherheitsdienstleister nehmen an Übungen und Auswertungen teil. Für den Ausfall eines Dienstleisters ist Ersatz vorbereitet."
        recommendation:
          level1:
            en: "List all security providers, find their contracts, and note what each has promised to do in an incident."
            de: "Alle Sicherheitsdienstleister auflisten, die Verträge heraussuchen und notieren, was jeder für einen Vorfall zugesagt hat."
          level2:
            en: "Name an internal contact for each provider. Agree written instructions and response times, and ask for proof that its staff are vetted and briefed."
            de: "Für jeden Dienstleister eine interne Kontaktperson benennen. Dienstanweisung und Reaktionszeiten schriftlich vereinbaren und Nachweise über Überprüfung und Einweisung des Personals verlangen."
          level3:
            en: "Trigger a test alarm or make an unannounced visit every quarter, and go through the results with the provider."
            de: "Jedes Quartal einen Probealarm auslösen oder unangekündigt kontrollieren und die Ergebnisse mit dem Dienstleister durchgehen."
          level4:
            en: "Write participation in exercises and incident reviews into the main contracts, and agree who would step in if a provider failed."
            de: "Die Teilnahme an Übungen und Auswertungen in die wichtigsten Verträge aufnehmen und vereinbaren, wer bei einem Ausfall einspringt."
      - id: staffing.preparing-share
        kind: question
        ref: S10
        assessable: true
        answer: percent
        tags: [open]
        title: {en: "Time spent preparing", de: "Zeitanteil für Vorbereitung"}
        text:
          en: "In the last three months, how much of your security work was preparation rather than reacting to problems?"
          de: "Wie viel der eigenen Sicherheitsarbeit war in den letzten drei Monaten Vorbereitung statt Reaktion auf Probleme?"
        guidance:
          en: "Preparation means planning, training, building and testing. Reacting means alarms, incidents, urgent requests and repairs. Give a rough percentage. It isn't scored, but the trend from review to review is informative."
          de: "Vorbereitung heißt planen, schulen, aufbauen und testen. Reaktion heißt Alarme, Vorfälle, dringende Anfragen und Reparaturen. Ein grober Prozentwert genügt. Er wird nicht bewertet; aufschlussreich ist, wie er sich von Mal zu Mal ändert."
  - id: processes
    kind: dimension
    text: {en: "Processes", de: "Prozesse"}
    guidance:
      en: "What happens before, during and after an incident: risk assessment, protection at work and on the road, emergency communication, escalation, response, exercises, reviews and continuity."
      de: "Was vor, während und nach einem Vorfall geschieht: Risikobewertung, Schutz am Arbeitsplatz und auf Reisen, Notfallkommunikation, Eskalation, Bewältigung, Übungen, Auswertung und Fortführung des Betriebs."
    children:
      - id: processes.risks
        kind: question
        ref: P1
        assessable: true
        scale: level
        title: {en: "Risk assessment", de: "Risikobewertung"}
        text:
          en: "Does the organisation assess its security risks and act on them?"
          de: "Bewertet die Organisation ihre Sicherheitsrisiken, und handelt sie danach?"
        guidance:
          en: "Examples are violence against employees, theft of goods, flooding at a site or a cyber attack that stops production. Pick two from the organisation's list: who is responsible, what has been done, and when was the risk last reviewed?"
          de: "Beispiele sind Gewalt gegen Beschäftigte, Warendiebstahl, Hochwasser an einem Standort oder ein Hackerangriff, der die Produktion stoppt. Zwei Risiken aus der Liste herausgreifen: Wer ist zuständig, was wurde getan, wann wurden sie zuletzt überprüft?"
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
            en: "Bring five people from different departments together for two hours, and list what could harm people or bring operations to a standstill."
            de: "Fünf Personen aus verschiedenen Abteilungen für zwei Stunden zusammenbringen und auflisten, was Menschen gefährden oder den Betrieb zum Stillstand bringen könnte."
          level2:
            en: "Define a simple annual risk assessment. Name a responsible person for every risk, and decide whether to reduce it, insure it, avoid it or accept it."
            de: "Eine einfache jährliche Risikobewertung festlegen. Für jedes Risiko eine zuständige Person bestimmen und entscheiden, ob es verringert, versichert, vermieden oder akzeptiert wird."
          level3:
            en: "Follow up on agreed measures every quarter, and ask at the start of each project whether it changes the risks."
            de: "Beschlossene Maßnahmen vierteljährlich nachverfolgen und zu Beginn jedes Projekts fragen, ob es die Risiken verändert."
          level4:
            en: "Compare last year's estimates with last year's incidents, and put figures on the five largest risks."
            de: "Die Schätzungen des Vorjahres mit den Vorfällen des Vorjahres vergleichen und die fünf größten Risiken beziffern."
      - id: processes.workplace-threats
        kind: question
        ref: P2
        assessable: true
        scale: level
        title: {en: "Workplace threats and evacuation", de: "Bedrohungen am Arbeitsplatz und Räumung"}
        text:
          en: "Is every site prepared for threats to the people in it, such as violence, fire or severe weather?"
          de: "Ist jeder Standort auf Gefahren für die Menschen dort vorbereitet, etwa Gewalt, Feuer oder Unwetter?"
        guidance:
          en: "Some threats call for evacuation, others for sheltering indoors or locking down. Ask reception what they would do about a bomb threat or an aggressive visitor. Ask how visitors and people who need assistance are accounted for."
          de: "Manche Gefahren verlangen eine Räumung, andere, im Gebäude Schutz zu suchen oder sich einzuschließen. Am Empfang fragen, was bei einer Bombendrohung oder einem aggressiven Gast zu tun ist. Fragen, wie Gäste und Menschen, die Hilfe brauchen, erfasst werden."
        anchors:
          level1:
            en: "Beyond the signs for fire exits, employees have no instructions for a threat at their workplace."
            de: "Außer den Fluchtwegschildern haben Beschäftigte keine Anweisungen für eine Gefahr am Arbeitsplatz."
          level2:
            en: "Evacuation for fire is planned and practised. Procedures for violence, bomb threats or severe weather are missing at some or all sites."
            de: "Die Räumung im Brandfall ist geplant und geübt. Abläufe für Gewalt, Bombendrohungen oder Unwetter fehlen an einigen oder allen Standorten."
          level3:
            en: "Every site has procedures for evacuation, sheltering and lockdown, with trained wardens. They cover visitors and people who need assistance. A named person assesses reported threats."
            de: "Jeder Standort hat Abläufe für Räumung, Schutz im Gebäude und Verriegelung sowie geschulte Räumungshelfende. Gäste und Menschen, die Hilfe brauchen, sind berücksichtigt. Eine benannte Person bewertet gemeldete Drohungen."
          level4:
            en: "Every site practises evacuation and sheltering each year, on all shifts. The time until everyone is accounted for is recorded."
            de: "Jeder Standort übt die Räumung und das Aufsuchen geschützter Räume jährlich und in allen Schichten. Die Zeit, bis der Verbleib aller geklärt ist, wird festgehalten."
          level5:
            en: "Site procedures are rehearsed with the police or fire service and revised afterwards. A team from security, HR and legal follows up warning signs of violence."
            de: "Die Abläufe der Standorte werden mit Polizei oder Feuerwehr geübt und danach überarbeitet. Ein Team aus Sicherheit, Personal und Recht geht Warnzeichen für Gewalt nach."
        recommendation:
          level1:
            en: "Set an assembly point and name wardens at each site, tell employees how the alarm is raised, and hold an evacuation drill."
            de: "An jedem Standort einen Sammelplatz und Räumungshelfende bestimmen, den Beschäftigten die Alarmierung erklären und eine Räumung üben."
          level2:
            en: "Write one page for each site on when to leave, shelter or lock down, and who helps visitors and disabled people. Train the wardens, and name the person who assesses threats."
            de: "Für jeden Standort auf einer Seite regeln, wann geräumt, Schutz gesucht oder abgeschlossen wird und wer Gästen und Menschen mit Behinderung hilft. Die Helfenden schulen und festlegen, wer Drohungen bewertet."
          level3:
            en: "Schedule annual drills for evacuation and sheltering, including night shifts, and time the roll call."
            de: "Jährliche Übungen zur Räumung und zum Aufsuchen geschützter Räume ansetzen, auch für Nachtschichten, und die Zeit bis zur Vollzähligkeit messen."
          level4:
            en: "Invite the police or fire service to the next drill, and act on their comments. Form a threat assessment team with HR and legal."
            de: "Polizei oder Feuerwehr zur nächsten Übung einladen und ihre Hinweise umsetzen. Mit Personal- und Rechtsabteilung ein Team für Bedrohungsmanagement bilden."
      - id: processes.travel
        kind: question
        ref: P3
        assessable: true
        scale: level
        title: {en: "Travellers and remote staff", de: "Reisende und mobil Arbeitende"}
        text:
          en: "Does the organisation protect employees who travel or work away from its sites?"
          de: "Schützt die Organisation Beschäftigte, die reisen oder außerhalb ihrer Standorte arbeiten?"
        guidance:
          en: "Include people who work at home, in the field or alone. Suppose there is an earthquake or unrest in a city today. Ask who could say which employees are there, and whom those employees would call."
          de: "Dazu zählen auch Homeoffice, Außendienst und Alleinarbeit. Angenommen, in einer Stadt kommt es heute zu einem Erdbeben oder zu Unruhen: Wer könnte sagen, welche Beschäftigten dort sind, und wen würden diese anrufen?"
        anchors:
          level1:
            en: "The organisation can't say who is travelling or working remotely, and has no arrangements to help them."
            de: "Die Organisation kann nicht sagen, wer gerade reist oder mobil arbeitet, und hat keine Hilfe für diese Personen vorbereitet."
          level2:
            en: "Line managers usually know where their people are. Advice and help for travellers are arranged case by case."
            de: "Führungskräfte wissen meist, wo ihre Leute sind. Beratung und Hilfe für Reisende werden von Fall zu Fall organisiert."
          level3:
            en: "Trips and remote workplaces are recorded centrally. High-risk trips need approval and a briefing, and an emergency number is answered at all hours."
            de: "Reisen und mobile Arbeitsorte sind zentral erfasst. Riskante Reisen erfordern Genehmigung und Einweisung, und eine Notrufnummer ist rund um die Uhr besetzt."
          level4:
            en: "Travellers and remote staff are warned of events near them and asked to confirm that they are safe. Medical and evacuation assistance is under contract."
            de: "Reisende und mobil Arbeitende werden vor Ereignissen in ihrer Nähe gewarnt und um Rückmeldung gebeten. Medizinische Hilfe und Rückholung sind vertraglich gesichert."
          level5:
            en: "Helping an employee in trouble far from a site is rehearsed every year. Travel and remote working rules have been changed after real cases or exercises."
            de: "Die Hilfe für Beschäftigte in Not fern eines Standorts wird jährlich geübt. Die Regeln für Reisen und mobile Arbeit wurden nach echten Fällen oder Übungen geändert."
        recommendation:
          level1:
            en: "Ask employees to leave their destination, dates and mobile number with their manager, and tell them whom to call in trouble."
            de: "Beschäftigte bitten, Ziel, Zeitraum und Mobilnummer bei ihrer Führungskraft zu hinterlegen, und ihnen sagen, wen sie in Not anrufen."
          level2:
            en: "Record trips and remote workplaces in one place, within data protection rules. Require approval and a briefing for high-risk destinations, and set up a 24-hour number."
            de: "Reisen und mobile Arbeitsorte datenschutzgerecht an einer Stelle erfassen. Für riskante Ziele Genehmigung und Einweisung verlangen und eine durchgehend besetzte Notrufnummer einrichten."
          level3:
            en: "Match alerts against itineraries and remote workplaces, ask those affected to check in, and contract an assistance provider."
            de: "Warnmeldungen mit Reiseplänen und Arbeitsorten abgleichen, Betroffene um Rückmeldung bitten und einen Assistance-Dienstleister beauftragen."
          level4:
            en: "Rehearse the case of a missing traveller with HR and the assistance provider, and change the rules where the response stalled."
            de: "Den Fall einer auf Reisen vermissten Person mit Personalabteilung und Assistance-Dienstleister üben und die Regeln dort ändern, wo es stockte."
      - id: processes.emergency-communication
        kind: question
        ref: P4
        assessable: true
        essential: true
        scale: level
        tags: [short]
        title: {en: "Emergency communication", de: "Notfallkommunikation"}
        text:
          en: "Is the organisation ready to tell employees what to do in an emergency?"
          de: "Ist die Organisation darauf vorbereitet, Beschäftigten im Notfall zu sagen, was zu tun ist?"
        guidance:
          en: "Suppose a site must stay closed tomorrow morning. Ask who may send the message tonight, from which template, and how old the contact list is."
          de: "Angenommen, ein Standort muss morgen früh geschlossen bleiben: Wer darf die Nachricht heute Nacht senden, nach welcher Vorlage, und wie alt ist die Kontaktliste?"
        anchors:
          level1:
            en: "There is no emergency contact list, and no one is appointed to warn employees."
            de: "Es gibt keine Kontaktliste für Notfälle, und niemand ist dafür bestimmt, Beschäftigte zu warnen."
          level2:
            en: "Contact lists exist but aren't kept current. Emergency messages are written and approved on the spot."
            de: "Kontaktlisten gibt es, sie werden aber nicht gepflegt. Notfallnachrichten werden erst im Ernstfall formuliert und freigegeben."
          level3:
            en: "Contact details are checked every six months, templates are ready, and named people may send at any hour."
            de: "Kontaktdaten werden halbjährlich geprüft, Vorlagen liegen bereit, und benannte Personen dürfen jederzeit senden."
          level4:
            en: "Every authorised sender practises twice a year. Templates cover warning, update and all-clear in employees' languages."
            de: "Alle Sendeberechtigten üben zweimal im Jahr. Vorlagen decken Warnung, Zwischenstand und Entwarnung in den Sprachen der Belegschaft ab."
          level5:
            en: "After every emergency message or test, recipients are asked whether it was clear, and templates are improved."
            de: "Nach jeder Notfallnachricht und jedem Test wird gefragt, ob sie verständlich war, und die Vorlagen werden verbessert."
        recommendation:
          level1:
            en: "Collect a mobile number for every employee, keep a copy outside the network, and name two people who may send a warning."
            de: "Von allen Beschäftigten eine Mobilnummer erfragen, eine Kopie außerhalb des Netzwerks aufbewahren und zwei Personen benennen, die warnen dürfen."
          level2:
            en: "Write templates for the five likeliest emergencies, authorise senders for every shift, and have employees confirm their details every six months."
            de: "Vorlagen für die fünf wahrscheinlichsten Notfälle schreiben, für jede Schicht Sendeberechtigte bestimmen und die Kontaktdaten halbjährlich bestätigen lassen."
          level3:
            en: "Have each authorised person send a test message twice a year. Add templates for updates and the all-clear, and translate them where needed."
            de: "Jede berechtigte Person zweimal im Jahr eine Testnachricht senden lassen. Vorlagen für Zwischenstand und Entwarnung ergänzen und bei Bedarf übersetzen."
          level4:
            en: "After each message, ask a sample of recipients what they understood they had to do, and rewrite what was misread."
            de: "Nach jeder Nachricht einige der Angeschriebenen fragen, was sie ihrem Verständnis nach tun sollten, und Missverständliches umformulieren."
      - id: processes.escalation
        kind: question
        ref: P5
        assessable: true
        scale: level
        title: {en: "Escalation paths", de: "Eskalationswege"}
        text:
          en: "Does a serious event reach the right people quickly?"
          de: "Erfahren die richtigen Personen schnell von einem ernsten Ereignis?"
        guidance:
          en: "An escalation path says who must be told of what, and how soon. Describe the same event to a guard, a receptionist and the IT help desk. Ask each whom they would call, and what they would do if there was no answer."
          de: "Ein Eskalationsweg legt fest, wer was wie schnell erfahren muss. Wachdienst, Empfang und IT-Hotline dasselbe Ereignis schildern. Fragen, wen sie anrufen würden und was sie täten, wenn niemand abnimmt."
        anchors:
          level1:
            en: "There are no escalation rules. Managers hear of serious events late or by chance."
            de: "Es gibt keine Eskalationsregeln. Führungskräfte erfahren von ernsten Ereignissen spät oder zufällig."
          level2:
            en: "Employees have a contact for serious events, but what is passed on, and when, is left to personal judgement."
            de: "Für ernste Ereignisse gibt es eine Anlaufstelle. Was wann weitergegeben wird, bleibt aber dem eigenen Ermessen überlassen."
          level3:
            en: "Written severity levels say who must be told, how soon, and who is next if there is no answer. Guards, reception and the IT help desk use the same levels."
            de: "Schriftliche Schweregrade legen fest, wer wie schnell zu informieren ist und wer folgt, wenn niemand antwortet. Wachdienst, Empfang und IT-Hotline nutzen dieselben Schweregrade."
          level4:
            en: "Every serious event is checked afterwards for whether it was escalated on time. The escalation paths were tested within the last 12 months."
            de: "Nach jedem ernsten Ereignis wird geprüft, ob es rechtzeitig eskaliert wurde. Die Eskalationswege wurden in den letzten 12 Monaten getestet."
          level5:
            en: "Escalation criteria have been adjusted after late or needless escalations. Related reports from different sites or teams are recognised and escalated together."
            de: "Die Eskalationskriterien wurden nach verspäteten oder unnötigen Eskalationen angepasst. Zusammenhängende Meldungen verschiedener Standorte oder Teams werden erkannt und gemeinsam eskaliert."
        recommendation:
          level1:
            en: "Name one contact for serious events, and give the number to guards, reception, shift leaders and the IT help desk."
            de: "Eine Anlaufstelle für ernste Ereignisse benennen und ihre Nummer an Wachdienst, Empfang, Schichtleitungen und IT-Hotline geben."
          level2:
            en: "Define three severity levels with examples. For each, put on one card whom to call, within how many minutes, and whom to try next."
            de: "Drei Schweregrade mit Beispielen festlegen. Für jeden auf einer Karte notieren, wer in wie vielen Minuten anzurufen ist und wer als Nächstes."
          level3:
            en: "Report a test event at reception and follow it up the chain. After real events, compare the times of the calls with the rules."
            de: "Am Empfang ein Testereignis melden und seinen Weg verfolgen. Nach echten Ereignissen die Zeitpunkte der Anrufe mit den Regeln vergleichen."
          level4:
            en: "Go through last year's late and needless escalations, and correct the criteria. Have one person compare the reports of all sites and teams each day."
            de: "Verspätete und unnötige Eskalationen des Vorjahres durchgehen und die Kriterien korrigieren. Eine Person täglich die Meldungen aller Standorte und Teams vergleichen lassen."
      - id: processes.incident-response
        kind: question
        ref: P6
        assessable: true
        essential: true
        scale: level
        tags: [short]
        title: {en: "Incident response plan", de: "Plan für Sicherheitsvorfälle"}
        text:
          en: "Do the people involved follow a plan when a security incident occurs?"
          de: "Gehen die Beteiligten bei einem Sicherheitsvorfall nach einem Plan vor?"
        guidance:
          en: "Go through the last break-in, threat, storm or cyber attack. Who led the response, and who was informed? Ask to see the plan on paper."
          de: "Den letzten Vorfall durchgehen, etwa Einbruch, Drohung, Unwetter oder Hackerangriff: Wer hat geleitet, wer wurde informiert? Nach dem Plan auf Papier fragen."
        anchors:
          level1:
            en: "There is no incident plan. The people present improvise."
            de: "Es gibt keinen Plan für Vorfälle. Die Anwesenden improvisieren."
          level2:
            en: "Plans exist for some incidents, but most of the people involved don't know them."
            de: "Für einige Vorfälle gibt es Pläne, die meisten Beteiligten kennen sie aber nicht."
          level3:
            en: "A current plan for physical and cyber incidents sets out roles, first steps and reporting deadlines. Responders know it and have it offline."
            de: "Ein aktueller Plan für physische und IT-Vorfälle nennt Rollen, erste Schritte und Meldefristen. Die Beteiligten kennen ihn und haben ihn offline."
          level4:
            en: "Incident logs show that the plan is followed. Outside help, such as investigators and lawyers, is under contract."
            de: "Protokolle zeigen, dass der Plan bei Vorfällen befolgt wird. Externe Hilfe, etwa für Ermittlungen und Rechtsfragen, ist vertraglich gesichert."
          level5:
            en: "The likeliest incidents each have a tested plan, updated yearly and agreed with emergency services or key partners."
            de: "Für die wahrscheinlichsten Vorfälle gibt es eigene getestete Pläne, jährlich aktualisiert und mit Einsatzkräften oder wichtigen Partnern abgestimmt."
        recommendation:
          level1:
            en: "Write one page: who leads, whom to call and the first five steps. Print it."
            de: "Eine Seite schreiben: wer leitet, wer anzurufen ist, die ersten fünf Schritte. Ausdrucken."
          level2:
            en: "Write roles and first steps for the likeliest physical and cyber incidents, and list the reporting deadlines. Go through the plan with everyone named in it, and give each a printed copy."
            de: "Rollen und erste Schritte für die wahrscheinlichsten physischen und IT-Vorfälle festhalten und die Meldefristen auflisten. Den Plan mit allen Genannten durchgehen und ihnen einen Ausdruck geben."
          level3:
            en: "Record every incident with times and decisions, and sign contracts with the external specialists you would need."
            de: "Jeden Vorfall mit Zeiten und Entscheidungen dokumentieren und Verträge mit den nötigen externen Fachleuten schließen."
          level4:
            en: "Give each likely incident its own plan, and test and update it every year. Go through these plans with the emergency services and key customers and suppliers."
            de: "Für jeden wahrscheinlichen Vorfall einen eigenen Plan schreiben und ihn jährlich testen und aktualisieren. Diese Pläne mit Polizei, Feuerwehr und wichtigen Kunden und Lieferanten abstimmen."
      - id: processes.exercises
        kind: question
        ref: P7
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Incident exercises", de: "Notfallübungen"}
        text:
          en: "Does the organisation practise what to do in a serious security incident?"
          de: "Übt die Organisation, wie sie auf schwere Sicherheitsvorfälle reagiert?"
        guidance:
          en: "Ask for the record of the last exercise, for example on an intruder, a storm or a cyber attack. Mark your answer as “Tested” with the date of the exercise, and attach the record as evidence."
          de: "Nach dem Protokoll der letzten Übung fragen, etwa zu einem Eindringling, Unwetter oder Hackerangriff. Die Antwort mit dem Datum der Übung als „Geprüft“ kennzeichnen und das Protokoll als Nachweis anhängen."
        evidence: {kind: exercise-record, max_age_days: 365}
        anchors:
          level1:
            en: "No incident exercise has taken place, as far as employees can remember."
            de: "Soweit sich Beschäftigte erinnern, hat noch keine Übung zu Sicherheitsvorfällen stattgefunden."
          level2:
            en: "Exercises are occasional or limited to fire drills. Lessons aren't recorded."
            de: "Geübt wird nur gelegentlich oder nur für den Brandfall. Erkenntnisse werden nicht festgehalten."
          level3:
            en: "Decision-makers talk through a serious incident every year (a tabletop exercise). A record says what must improve."
            de: "Die Entscheidungsbefugten spielen jährlich einen schweren Vorfall am Tisch durch. Ein Protokoll hält fest, was besser werden muss."
          level4:
            en: "Top management, site teams and IT exercise together at least once a year. Improvements are completed before the next exercise."
            de: "Geschäftsleitung, Standorte und IT üben mindestens einmal im Jahr gemeinsam. Verbesserungen sind vor der nächsten Übung umgesetzt."
          level5:
            en: "Different incidents are practised at least twice a year, some live or unannounced. Response times are compared."
            de: "Mindestens zweimal im Jahr werden verschiedene Vorfälle geübt, teils praktisch oder unangekündigt. Die Reaktionszeiten werden verglichen."
        recommendation:
          level1:
            en: "Spend two hours with the decision-makers, and talk through one likely incident, such as a storm that closes a site or ransomware that locks all systems."
            de: "Mit den Entscheidungsbefugten zwei Stunden lang einen wahrscheinlichen Vorfall durchsprechen, etwa ein Unwetter, das einen Standort lahmlegt, oder Erpressungssoftware, die alle Systeme sperrt."
          level2:
            en: "Set an annual date with the decision-makers, write a record, and assign a responsible person to each improvement."
            de: "Mit den Entscheidungsbefugten einen jährlichen Termin festlegen, ein Protokoll schreiben und für jede Verbesserung eine Zuständigkeit bestimmen."
          level3:
            en: "Start every exercise with the open actions from the last one, and choose a scenario that needs top management, a site team and IT."
            de: "Jede Übung mit den offenen Punkten der letzten beginnen und ein Szenario wählen, das Geschäftsleitung, einen Standort und die IT fordert."
          level4:
            en: "Practise two scenarios a year, one of them unannounced or live on site, and compare response times with earlier exercises."
            de: "Zwei Szenarien im Jahr üben, eines davon ohne Ankündigung oder praktisch vor Ort, und die Reaktionszeiten mit früheren Übungen vergleichen."
      - id: processes.lessons
        kind: question
        ref: P8
        assessable: true
        scale: level
        title: {en: "Reviews after incidents", de: "Auswertung von Vorfällen"}
        text:
          en: "Do reviews after incidents and exercises lead to fixes?"
          de: "Führt die Auswertung von Vorfällen und Übungen zu Verbesserungen?"
        guidance:
          en: "Take the last three incidents or exercises, such as an evacuation, an attempted break-in or a data leak. Did someone write down the causes, and has what was agreed been done?"
          de: "Die letzten drei Vorfälle oder Übungen betrachten, etwa eine Räumung, einen Einbruchsversuch oder ein Datenleck: Wurden die Ursachen aufgeschrieben, und ist umgesetzt, was vereinbart wurde?"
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
      - id: processes.suppliers
        kind: question
        ref: P9
        assessable: true
        scale: level
        title: {en: "Supplier security", de: "Sicherheit bei Lieferanten"}
        text:
          en: "Does the organisation make sure that its suppliers are secure?"
          de: "Achtet die Organisation darauf, wie gut ihre Lieferanten vor Angriffen und Ausfällen geschützt sind?"
        guidance:
          en: "Think of the three suppliers whose failure would hurt most, such as a haulier, a parts maker or an IT provider. Ask what their contracts say about security, when they were last checked, and how the organisation would manage without them."
          de: "Die drei Lieferanten betrachten, deren Ausfall am meisten schaden würde, etwa Spedition, Zulieferer oder IT-Dienstleister. Fragen, was ihre Verträge zur Sicherheit regeln, wann sie zuletzt geprüft wurden und wie es ohne sie weiterginge."
        anchors:
          level1:
            en: "Suppliers are chosen on price and performance. Security isn't considered."
            de: "Lieferanten werden nach Preis und Leistung ausgewählt. Wie gut sie geschützt sind, spielt keine Rolle."
          level2:
            en: "Some suppliers receive a questionnaire or a contract clause, but the answers aren't followed up."
            de: "Einige Lieferanten erhalten einen Fragebogen oder eine Vertragsklausel, die Antworten werden aber nicht weiterverfolgt."
          level3:
            en: "The most important suppliers are identified, and checked before a contract is signed. Contracts cover access to sites and data, reporting of incidents and how to end the contract."
            de: "Die wichtigsten Lieferanten sind bestimmt und werden vor Vertragsabschluss geprüft. Verträge regeln den Zugang zu Standorten und Daten, die Meldung von Vorfällen und den Ausstieg."
          level4:
            en: "The most important suppliers are checked again at least once a year. They have to show evidence, and open issues are followed up."
            de: "Die wichtigsten Lieferanten werden mindestens einmal im Jahr erneut geprüft. Sie müssen Nachweise vorlegen, und offene Punkte werden nachverfolgt."
          level5:
            en: "The organisation has practised what to do if a key supplier fails or is attacked. It also knows the most important subcontractors behind its suppliers."
            de: "Es wurde geübt, was zu tun ist, wenn ein wichtiger Lieferant ausfällt oder angegriffen wird. Auch die wichtigsten Unterauftragnehmer der Lieferanten sind bekannt."
        recommendation:
          level1:
            en: "List the ten suppliers you depend on most, note which sites, data or operations each could affect, and ask them how they are protected."
            de: "Die zehn wichtigsten Lieferanten auflisten, notieren, welche Standorte, Daten oder Abläufe von ihnen abhängen, und sie nach ihrem Schutz fragen."
          level2:
            en: "Group suppliers into three classes, assess the critical ones before the next contract, and require them to report incidents."
            de: "Lieferanten in drei Klassen einteilen, kritische vor dem nächsten Vertrag prüfen und zur Meldung von Vorfällen verpflichten."
          level3:
            en: "Ask critical suppliers for evidence once a year, and follow up on open issues."
            de: "Von kritischen Lieferanten einmal im Jahr Nachweise verlangen und offene Punkte nachverfolgen."
          level4:
            en: "Practise the loss of one critical supplier, and ask the others which subcontractors they depend on."
            de: "Den Ausfall eines kritischen Lieferanten üben und die anderen fragen, von welchen Unterauftragnehmern sie abhängen."
      - id: processes.continuity
        kind: question
        ref: P10
        assessable: true
        scale: level
        title: {en: "Business continuity", de: "Fortführung des Betriebs"}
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
            en: "Within the last 12 months, at least parts of the continuity plans have been tested. Recovery was timed and compared with the target."
            de: "In den letzten 12 Monaten wurden die Notfallpläne zumindest teilweise getestet. Gemessen wurde, wie lange es dauerte, bis alles wieder lief, und ob das schnell genug war."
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
        title: {en: "Last time caught unprepared", de: "Zuletzt unvorbereitet getroffen"}
        text:
          en: "What event last caught you unprepared, and what has changed since?"
          de: "Auf welchen Sicherheitsvorfall oder Ausfall war zuletzt niemand vorbereitet, und was hat sich seither geändert?"
        guidance:
          en: "It may be a storm, a threat, a break-in, a cyber attack, a near miss, or the loss of a key person or supplier. Answer in a few sentences. It isn't scored."
          de: "Gemeint ist etwa ein Unwetter, eine Drohung, ein Einbruch, ein Hackerangriff, ein Beinahe-Vorfall oder der Verlust einer Schlüsselperson oder eines Lieferanten. Wenige Sätze genügen. Die Antwort wird nicht bewertet."
  - id: technology
    kind: dimension
    text: {en: "Technology", de: "Technik"}
    guidance:
      en: "Tools that work together to spot threats, show who is affected and reach them, along with access control for doors and accounts and the IT essentials."
      de: "Werkzeuge, die zusammenarbeiten, um Bedrohungen zu erkennen, Betroffene zu ermitteln und zu erreichen, dazu die Kontrolle von Türen und Konten und der Basisschutz der IT."
    children:
      - id: technology.integration
        kind: question
        ref: T1
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Integration of tools", de: "Zusammenspiel der Systeme"}
        text:
          en: "Do security tools work together to give one view of people, sites and threats?"
          de: "Ergeben die Sicherheitssysteme zusammen ein Lagebild von Menschen, Standorten und Bedrohungen?"
        guidance:
          en: "Think of alarms, door control, threat alerts, staff and travel records, and messaging. Count the systems that someone must open during an incident."
          de: "Gemeint sind Alarme, Zutrittskontrolle, Warnmeldungen, Personal- und Reisedaten und Benachrichtigung. Zählen, wie viele Systeme bei einem Vorfall geöffnet werden müssen."
        anchors:
          level1:
            en: "Security tools stand alone. In an incident, information is gathered by phone and e-mail."
            de: "Jedes Sicherheitssystem steht für sich. Bei einem Vorfall werden Informationen per Telefon und E-Mail zusammengetragen."
          level2:
            en: "Data moves between security tools mostly by hand, through exports or retyping."
            de: "Daten gelangen meist von Hand von einem Sicherheitssystem ins andere, per Export oder durch Abtippen."
          level3:
            en: "The main security tools receive staff and site data automatically, and their alerts arrive in one place."
            de: "Die wichtigsten Sicherheitssysteme erhalten Personal- und Standortdaten automatisch, und ihre Alarme gehen an einer Stelle ein."
          level4:
            en: "One live view shows people, sites and threats, and responders can act from it."
            de: "Ein laufend aktuelles Lagebild zeigt Menschen, Standorte und Bedrohungen, und Maßnahmen lassen sich direkt daraus auslösen."
          level5:
            en: "Physical and cyber teams share one live view. Its connections are monitored, and a fallback is tested yearly."
            de: "Objektschutz und IT-Sicherheit nutzen dasselbe Lagebild. Seine Schnittstellen werden überwacht, und eine Ersatzlösung wird jährlich getestet."
        recommendation:
          level1:
            en: "Draw all security tools and their data on one page. Export the staff and site lists regularly to the tools that need them."
            de: "Alle Sicherheitssysteme und ihre Daten auf einer Seite skizzieren. Personal- und Standortlisten regelmäßig in die Systeme übertragen, die sie brauchen."
          level2:
            en: "Connect the HR system to messaging and door control, and route the alerts of all main tools to one desk or queue."
            de: "Das Personalsystem mit Benachrichtigung und Zutrittskontrolle verbinden und die Alarme aller wichtigen Systeme an eine Stelle leiten."
          level3:
            en: "Put sites, employees, travellers and current threats on one map or screen, from which responders can send a message or open an incident."
            de: "Standorte, Beschäftigte, Reisende und aktuelle Bedrohungen auf einer Karte oder Übersicht zusammenführen, aus der sich Nachrichten senden und Vorfälle anlegen lassen."
          level4:
            en: "Add cyber alerts to the shared view, raise an alarm when a data feed stops, and practise working without the view once a year."
            de: "IT-Alarme in das Lagebild aufnehmen, den Ausfall einer Datenquelle automatisch melden lassen und einmal im Jahr ohne das Lagebild üben."
      - id: technology.threat-intelligence
        kind: question
        ref: T2
        assessable: true
        scale: level
        title: {en: "Threat intelligence", de: "Frühwarnung vor Bedrohungen"}
        text:
          en: "Does the organisation learn early of outside threats to its people, sites and systems?"
          de: "Erfährt die Organisation früh von äußeren Bedrohungen für ihre Menschen, Standorte und Systeme?"
        guidance:
          en: "Threat intelligence is checked information about what may affect the organisation, such as severe weather, protests, crime nearby or a wave of cyber attacks. Take the last such event. Ask when the organisation heard of it, from whom, and what it did."
          de: "Gemeint sind geprüfte Informationen darüber, was die Organisation treffen könnte (Threat Intelligence), etwa Unwetter, Proteste, Straftaten in der Nähe oder eine Welle von Hackerangriffen. Beim letzten solchen Ereignis fragen, wann und von wem die Organisation davon erfuhr und was sie tat."
        anchors:
          level1:
            en: "The organisation hears of outside threats by chance, from the news or from those affected."
            de: "Von äußeren Bedrohungen erfährt die Organisation zufällig, aus den Nachrichten oder von Betroffenen."
          level2:
            en: "Individuals follow news, weather warnings or security bulletins on their own initiative. No one covers for them."
            de: "Einzelne verfolgen aus eigenem Antrieb Nachrichten, Wetterwarnungen oder Sicherheitshinweise. Eine Vertretung gibt es nicht."
          level3:
            en: "Named people check agreed sources of physical and cyber threats every working day, verify reports and pass them to those responsible."
            de: "Benannte Personen sichten an jedem Arbeitstag festgelegte Quellen zu physischen und digitalen Bedrohungen, prüfen Meldungen und geben sie an die Zuständigen weiter."
          level4:
            en: "Verified threat alerts arrive around the clock and are matched to the organisation's sites, travellers and systems. Each relevant alert has a recorded decision."
            de: "Geprüfte Warnungen gehen rund um die Uhr ein und werden mit Standorten, Reisenden und Systemen abgeglichen. Zu jeder relevanten Warnung ist eine Entscheidung festgehalten."
          level5:
            en: "Threat forecasts have changed plans before an event within the last 12 months. Sources are reviewed every year for missed and late warnings."
            de: "Lageprognosen haben in den letzten 12 Monaten Planungen geändert, bevor etwas geschah. Die Quellen werden jährlich auf ausgebliebene und verspätete Warnungen geprüft."
        recommendation:
          level1:
            en: "Subscribe to the official weather and civil protection warnings for every site, and to the alerts of your national cyber security authority."
            de: "Amtliche Wetter- und Bevölkerungswarnungen für jeden Standort abonnieren, ebenso die Warnungen der nationalen Cybersicherheitsbehörde."
          level2:
            en: "Agree which threats and sources matter, set up a daily rota to read them, and define how a report is verified and who receives it."
            de: "Festlegen, welche Bedrohungen und Quellen zählen, die tägliche Sichtung einteilen und regeln, wie eine Meldung geprüft wird und wer sie erhält."
          level3:
            en: "Arrange 24-hour monitoring, in-house or from a provider, filtered by your locations and systems. Log what was decided for each relevant alert."
            de: "Eine eigene oder beauftragte Beobachtung rund um die Uhr einrichten, gefiltert nach den eigenen Orten und Systemen. Zu jeder relevanten Warnung die Entscheidung notieren."
          level4:
            en: "Give those who plan events, travel and sites a quarterly threat outlook. Once a year, replace the sources that warned late or not at all."
            de: "Den Verantwortlichen für Veranstaltungen, Reisen und Standorte vierteljährlich eine Lageprognose geben. Einmal im Jahr Quellen ersetzen, die zu spät oder gar nicht gewarnt haben."
      - id: technology.notification
        kind: question
        ref: T3
        assessable: true
        essential: true
        scale: level
        tags: [short]
        title: {en: "Reaching people in danger", de: "Alarmierung von Betroffenen"}
        text:
          en: "Can the organisation tell who is affected by an emergency, reach them and see who is safe?"
          de: "Kann die Organisation im Notfall die Betroffenen ermitteln, sie erreichen und sehen, wer in Sicherheit ist?"
        guidance:
          en: "Ask for a test message to one site, including people without a desk or company phone. See who has replied after ten minutes."
          de: "Eine Testnachricht an einen Standort senden lassen, auch an Personen ohne Schreibtisch oder Diensttelefon. Nach zehn Minuten ansehen, wer geantwortet hat."
        anchors:
          level1:
            en: "There is no way to warn all employees quickly. News spreads by word of mouth."
            de: "Es gibt keinen Weg, alle Beschäftigten schnell zu warnen. Nachrichten verbreiten sich von Mund zu Mund."
          level2:
            en: "Warnings go out by e-mail, chat or phone chain, without an overview of who received them."
            de: "Gewarnt wird per E-Mail, Chat oder Telefonkette, ohne Überblick darüber, wer erreicht wurde."
          level3:
            en: "A chosen site or group can be alerted within minutes on two channels, even when company IT is down."
            de: "Ein Standort oder eine Gruppe lässt sich in Minuten auf zwei Wegen alarmieren, auch wenn die eigene IT ausfällt."
          level4:
            en: "Alerts ask people whether they are safe. Replies are shown live, and those who do not answer are contacted again."
            de: "Jede Alarmierung fragt, ob die Person in Sicherheit ist. Antworten sind sofort sichtbar, und wer nicht antwortet, wird erneut kontaktiert."
          level5:
            en: "Alerts reach people by their current location, including travellers, visitors and contractors. This is tested twice a year."
            de: "Alarmiert wird nach aktuellem Aufenthaltsort, auch Reisende, Gäste und Fremdfirmen. Das wird zweimal im Jahr getestet."
        recommendation:
          level1:
            en: "Set up a text message group or phone chain for each site this week, and try it once."
            de: "Noch in dieser Woche für jeden Standort einen SMS-Verteiler oder eine Telefonkette einrichten und einmal ausprobieren."
          level2:
            en: "Introduce an alerting service that sends by site or group on at least two channels, such as text and voice call, and works without your own network and sign-in."
            de: "Einen Alarmierungsdienst einführen, der nach Standort oder Gruppe auf mindestens zwei Wegen sendet, etwa per SMS und Anruf, und ohne das eigene Netz und die eigene Anmeldung funktioniert."
          level3:
            en: "Add the replies “I am safe” and “I need help” to alerts, and name who calls the people who don't answer."
            de: "Alarmierungen um die Antworten „Ich bin in Sicherheit“ und „Ich brauche Hilfe“ ergänzen und festlegen, wer bei ausbleibender Antwort anruft."
          level4:
            en: "Feed travel, visitor and badge data into the alerting service, within data protection rules, and test an alert by location twice a year."
            de: "Reise-, Besuchs- und Zutrittsdaten datenschutzgerecht an den Alarmierungsdienst anbinden und zweimal im Jahr eine Alarmierung nach Aufenthaltsort testen."
      - id: technology.detection
        kind: question
        ref: T4
        assessable: true
        scale: level
        title: {en: "Intrusion detection", de: "Erkennung von Eindringlingen"}
        text:
          en: "Would the organisation notice an intruder in its buildings or network?"
          de: "Würde die Organisation einen Eindringling im Gebäude oder im Netzwerk bemerken?"
        guidance:
          en: "Think of burglar alarms, doors and cameras as well as IT monitoring. Ask which alarms came in last week and what was done about them. Ask what would go unnoticed."
          de: "Gemeint sind Einbruchmeldeanlage, Türen und Kameras ebenso wie die Überwachung der IT. Fragen, welche Alarme letzte Woche kamen und was daraufhin geschah. Fragen, was unbemerkt bliebe."
        anchors:
          level1:
            en: "An intrusion would be noticed only when something is missing or fails, or an outsider reports it."
            de: "Ein Eindringen fiele erst auf, wenn etwas fehlt oder ausfällt oder Außenstehende es melden."
          level2:
            en: "Some buildings and systems have alarms, cameras or logs, but these aren't checked regularly."
            de: "Einige Gebäude und Systeme haben Alarme, Kameras oder Protokolle, diese werden aber nicht regelmäßig ausgewertet."
          level3:
            en: "All important buildings and IT systems raise alarms on intrusion, and records are kept for a set period. Named people handle the alarms, at least during working hours."
            de: "Alle wichtigen Gebäude und IT-Systeme melden ein Eindringen, und Aufzeichnungen werden für eine festgelegte Zeit aufbewahrt. Benannte Personen bearbeiten die Alarme, zumindest während der Arbeitszeit."
          level4:
            en: "Alarms are monitored around the clock, in-house or by a provider, with agreed response times. The number of false alarms is being reduced."
            de: "Alarme werden rund um die Uhr überwacht, intern oder durch einen Dienstleister, mit vereinbarten Reaktionszeiten. Die Zahl der Fehlalarme wird gezielt gesenkt."
          level5:
            en: "At least twice a year, specialists test whether an intruder on site or in the network would be detected, and any gaps are closed. They also search for signs of intrusion without waiting for an alarm."
            de: "Mindestens zweimal im Jahr testen Fachleute, ob ein Eindringling auf dem Gelände oder im Netzwerk bemerkt würde, und Lücken werden geschlossen. Sie suchen auch ohne Alarm nach Spuren eines Eindringens."
        recommendation:
          level1:
            en: "Fit an alarm to the most important building, and switch on alerts for suspicious sign-ins to e-mail and remote access."
            de: "Das wichtigste Gebäude mit einer Alarmanlage sichern und Warnungen bei verdächtigen Anmeldungen an E-Mail und Fernzugriff einschalten."
          level2:
            en: "List what must be detected, connect the relevant systems and entrances, and name a person who handles alerts each working day."
            de: "Auflisten, was erkannt werden muss, die betreffenden Systeme und Eingänge anbinden und eine Person benennen, die Alarme an jedem Arbeitstag bearbeitet."
          level3:
            en: "Arrange monitoring around the clock with agreed response times, and eliminate the ten most frequent false alarms."
            de: "Eine Überwachung rund um die Uhr mit Reaktionszeiten vereinbaren und die zehn häufigsten Fehlalarme beseitigen."
          level4:
            en: "Have testers try to enter a site and the network unnoticed, and close the gaps they find. Schedule searches of door and system logs for unusual activity."
            de: "Fachleute versuchen lassen, unbemerkt auf ein Gelände und ins Netzwerk zu gelangen, und die Lücken schließen. Tür- und Systemprotokolle regelmäßig nach Auffälligem durchsuchen."
      - id: technology.backup
        kind: question
        ref: T5
        assessable: true
        essential: true
        scale: level
        tags: [short]
        title: {en: "Backup and restore", de: "Backup und Wiederherstellung"}
        text:
          en: "Could important systems and data be restored after an attack or a fire?"
          de: "Ließen sich wichtige Systeme und Daten nach einem Angriff oder Brand wiederherstellen?"
        guidance:
          en: "Include door control and alarm systems. Ask when a whole system was last restored, and whether ransomware or one fire could destroy every copy."
          de: "Auch an Zutrittskontrolle und Alarmanlagen denken. Fragen, wann zuletzt ein ganzes System wiederhergestellt wurde und ob Erpressungssoftware oder ein einziger Brand alle Sicherungskopien (Backups) zerstören könnte."
        anchors:
          level1:
            en: "Important data has no backup, or no one knows whether it does."
            de: "Für wichtige Daten gibt es kein Backup, oder es ist nicht bekannt, ob es eines gibt."
          level2:
            en: "Backups run, but restores have been tested only with individual files, if at all."
            de: "Backups laufen, die Wiederherstellung wurde aber höchstens mit einzelnen Dateien getestet."
          level3:
            en: "All important systems are backed up, with one copy off site and beyond an attacker's reach. Sample files are restored from it every year."
            de: "Alle wichtigen Systeme werden gesichert, eine Kopie liegt außer Haus und für Angreifer unerreichbar. Jährlich werden Daten aus dieser Kopie probeweise zurückgespielt."
          level4:
            en: "A complete important system was restored within the last 12 months, and timed against what the business needs."
            de: "In den letzten 12 Monaten wurde ein wichtiges System vollständig wiederhergestellt und die Dauer mit dem Bedarf verglichen."
          level5:
            en: "Restoring all important systems from nothing has been rehearsed. Backups are checked automatically for damage."
            de: "Die Wiederherstellung aller wichtigen Systeme von Grund auf wurde geübt. Backups werden automatisch auf Schäden geprüft."
        recommendation:
          level1:
            en: "Find out today which important data has no backup, and create a copy that is kept offline."
            de: "Noch heute klären, welche wichtigen Daten kein Backup haben, und eine Kopie anlegen, die offline aufbewahrt wird."
          level2:
            en: "Store one copy at another location, where a stolen administrator account can't delete it, and test a restore from that copy."
            de: "Eine Kopie an einem anderen Ort ablegen, wo sie sich mit einem gestohlenen Administratorkonto nicht löschen lässt, und die Wiederherstellung daraus testen."
          level3:
            en: "Restore a complete system every year, and compare the recovery time with what the departments need."
            de: "Jedes Jahr ein System vollständig wiederherstellen und die Dauer mit dem Bedarf der Abteilungen vergleichen."
          level4:
            en: "Practise restoring all important systems, starting with those needed to sign in, and have every backup verified automatically."
            de: "Die Wiederherstellung aller wichtigen Systeme üben, zuerst der für die Anmeldung, und jedes Backup automatisch prüfen lassen."
      - id: technology.updates
        kind: question
        ref: T6
        assessable: true
        scale: level
        title: {en: "Security updates", de: "Sicherheitsupdates"}
        text:
          en: "Are security updates installed quickly?"
          de: "Werden Sicherheitsupdates schnell installiert?"
        guidance:
          en: "Security updates fix software flaws that attackers could exploit. Ask what share of systems has all urgent ones, and which system in use is the oldest. Include cameras, door controllers, machines, phones and network devices."
          de: "Sicherheitsupdates beheben Fehler in Software, die Angreifer ausnutzen könnten. Fragen, welcher Anteil der Systeme alle dringenden Updates hat und welches das älteste ist. Auch Kameras, Türsteuerungen, Maschinen, Telefone und Netzwerkgeräte ansehen."
        anchors:
          level1:
            en: "Updates are installed when an employee remembers, or when something breaks."
            de: "Updates werden installiert, wenn Beschäftigte daran denken oder etwas nicht mehr funktioniert."
          level2:
            en: "Most computers update automatically, but servers, network devices and equipment such as cameras are months behind."
            de: "Die meisten Computer aktualisieren sich automatisch. Server, Netzwerkgeräte und Geräte wie Kameras sind Monate im Rückstand."
          level3:
            en: "Every type of system has a deadline for updates, and flaws that attackers already exploit come first. Systems that no longer receive updates are listed and separated from the rest of the network."
            de: "Für alle Arten von Systemen gelten Fristen für Updates, und bereits ausgenutzte Lücken haben Vorrang. Systeme, die keine Updates mehr erhalten, sind erfasst und vom übrigen Netzwerk getrennt."
          level4:
            en: "The number of updates installed on time is measured every month. Systems that can be reached from the internet get urgent updates within seven days."
            de: "Jeden Monat wird gemessen, wie viele Updates rechtzeitig installiert wurden. Aus dem Internet erreichbare Systeme erhalten dringende Updates innerhalb von sieben Tagen."
          level5:
            en: "If attackers are already exploiting a flaw elsewhere, the update is installed within two days at any time of year, or the system is taken off the network. Outdated systems are retired on a fixed date."
            de: "Nutzen Angreifer eine Lücke bei anderen Organisationen bereits aus, ist das Update auch in der Urlaubszeit innerhalb von zwei Tagen installiert, oder das System ist vom Netz getrennt. Veraltete Systeme werden zu einem festen Termin außer Betrieb genommen."
        recommendation:
          level1:
            en: "Switch on automatic updates wherever possible, and list the systems that can't update themselves."
            de: "Wo immer möglich automatische Updates einschalten und die übrigen Systeme auflisten."
          level2:
            en: "Set deadlines for all types of system, the shortest for flaws that are already being exploited. Separate systems that no longer receive updates from the rest of the network."
            de: "Für alle Arten von Systemen Fristen festlegen, die kürzesten für bereits ausgenutzte Lücken. Systeme, die keine Updates mehr erhalten, vom übrigen Netzwerk trennen."
          level3:
            en: "Measure every month how many systems meet the deadlines, and start with those that can be reached from the internet."
            de: "Monatlich messen, wie viele Systeme die Fristen einhalten, und mit den aus dem Internet erreichbaren beginnen."
          level4:
            en: "Define how to install an update within two days if a flaw is already being exploited, and test this once. Set a date on which each old system will be switched off."
            de: "Festlegen, wie ein Update innerhalb von zwei Tagen installiert wird, wenn Angreifer eine Lücke bereits ausnutzen, und das einmal testen. Für jedes alte System einen Termin zum Abschalten bestimmen."
      - id: technology.network
        kind: question
        ref: T7
        assessable: true
        scale: level
        title: {en: "Network separation", de: "Netzwerktrennung"}
        text:
          en: "If one computer is hacked, is the rest of the network protected?"
          de: "Ist das übrige Netzwerk geschützt, wenn ein Computer gehackt wird?"
        guidance:
          en: "Ask whether an office computer can reach backups, machines, cameras, door control or another site. Ask what visitors and maintenance technicians can reach."
          de: "Fragen, ob von einem Bürocomputer aus Backups, Maschinen, Kameras, die Türsteuerung oder ein anderer Standort erreichbar sind. Fragen, was Gäste und Wartungspersonal erreichen können."
        anchors:
          level1:
            en: "All devices share one network and can reach each other."
            de: "Alle Geräte teilen sich ein Netzwerk und können einander erreichen."
          level2:
            en: "Guests or individual areas are separated, but there is no complete overview of which connections are possible."
            de: "Gäste oder einzelne Bereiche sind getrennt, es gibt aber keinen vollständigen Überblick über die möglichen Verbindungen."
          level3:
            en: "The network is divided into segments, such as offices, servers, machines, doors and cameras, and guests. Only necessary connections between them are allowed."
            de: "Das Netzwerk ist in getrennte Bereiche geteilt, etwa Büros, Server, Maschinen, Türen und Kameras sowie Gäste. Zwischen ihnen sind nur notwendige Verbindungen erlaubt."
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
      - id: technology.sign-in
        kind: question
        ref: T8
        assessable: true
        essential: true
        scale: level
        tags: [short]
        title: {en: "Second factor and access rights", de: "Zweiter Faktor und Zugriffsrechte"}
        text:
          en: "Are user accounts protected by a second factor, and are their access rights reviewed?"
          de: "Sind Benutzerkonten durch einen zweiten Faktor geschützt, und werden ihre Zugriffsrechte überprüft?"
        guidance:
          en: "A second factor, such as a code from an app or a security key, stops an attacker who has stolen a password. Ask where a password alone is enough: e-mail, remote access, cameras, door control? Ask a manager when they last confirmed their team's access rights."
          de: "Ein zweiter Faktor, etwa ein Code aus einer App oder ein Sicherheitsschlüssel, hält Angreifer mit gestohlenem Passwort auf. Fragen, wo ein Passwort allein genügt: E-Mail, Fernzugriff, Kameras, Türsteuerung? Eine Führungskraft fragen, wann sie die Rechte ihres Teams zuletzt bestätigt hat."
        anchors:
          level1:
            en: "A password alone is enough to sign in everywhere, even for administrators and remote access."
            de: "Für die Anmeldung genügt überall ein Passwort, selbst für Administratorkonten und Fernzugriff."
          level2:
            en: "A second factor is required for some accounts, but there are gaps, or access rights aren't reviewed regularly."
            de: "Für einige Konten ist ein zweiter Faktor Pflicht. Es gibt aber Lücken, oder Zugriffsrechte werden nicht regelmäßig überprüft."
          level3:
            en: "Administrators, and everyone who signs in from the internet, need a second factor. Accounts are personal, and managers confirm access rights every year."
            de: "Für Administratorkonten und jede Anmeldung aus dem Internet ist ein zweiter Faktor Pflicht. Konten sind persönlich, und Führungskräfte bestätigen die Zugriffsrechte jährlich."
          level4:
            en: "All important applications use one central sign-in with a second factor. Administrators have separate accounts, whose rights are reviewed every quarter."
            de: "Alle wichtigen Anwendungen nutzen eine zentrale Anmeldung mit zweitem Faktor. Für die Administration gibt es getrennte Konten, deren Rechte vierteljährlich überprüft werden."
          level5:
            en: "Administrators sign in by a method that doesn't work on fake websites, such as a security key. Unusual sign-ins are blocked and unused rights expire automatically."
            de: "Administratoren melden sich mit einem Verfahren an, das auf gefälschten Websites nicht funktioniert, etwa mit einem Sicherheitsschlüssel. Ungewöhnliche Anmeldungen werden blockiert, und ungenutzte Rechte laufen automatisch ab."
        recommendation:
          level1:
            en: "This month, require a second factor as well as the password for administrators and remote access."
            de: "Noch in diesem Monat für Administratorkonten und Fernzugriff einen zweiten Faktor neben dem Passwort verlangen."
          level2:
            en: "Extend the second factor to everything that can be reached from the internet, and replace shared accounts. Have managers confirm their team's rights once a year."
            de: "Den zweiten Faktor für alles verlangen, was aus dem Internet erreichbar ist, und gemeinsam genutzte Konten ersetzen. Führungskräfte die Rechte ihres Teams jährlich bestätigen lassen."
          level3:
            en: "Connect important applications to a central sign-in service, give administrators separate accounts, and review those accounts every quarter."
            de: "Wichtige Anwendungen an einen zentralen Anmeldedienst anbinden, getrennte Administratorkonten einführen und diese vierteljährlich überprüfen."
          level4:
            en: "Give everyone with privileged access a passkey or security key, block unusual sign-ins, and let rights expire after 90 days without use."
            de: "Alle Personen mit privilegierten Rechten mit Passkeys oder Sicherheitsschlüsseln ausstatten, ungewöhnliche Anmeldungen blockieren und Rechte nach 90 Tagen ohne Nutzung ablaufen lassen."
      - id: technology.premises
        kind: question
        ref: T9
        assessable: true
        scale: level
        title: {en: "Physical access control", de: "Zutrittskontrolle"}
        text:
          en: "Does the organisation control who can enter its buildings and sensitive areas?"
          de: "Hat die Organisation unter Kontrolle, wer ihre Gebäude und sensiblen Bereiche betritt?"
        guidance:
          en: "Walk through a site, and try side doors, loading bays and the server room. Ask who holds master keys, how quickly a lost badge is blocked, and who could say which visitors are in the building now."
          de: "Bei einem Rundgang Nebeneingänge, Laderampen und den Serverraum prüfen. Fragen, wer Generalschlüssel hat, wie schnell ein verlorener Ausweis gesperrt wird und wer sagen kann, welche Gäste gerade im Haus sind."
        anchors:
          level1:
            en: "Strangers can walk into buildings unchallenged, and there is no record of who holds keys."
            de: "Fremde können die Gebäude ungehindert betreten, und es ist nicht erfasst, wer Schlüssel hat."
          level2:
            en: "Main entrances are locked or staffed. Side doors, visitors and lost keys or badges are handled informally."
            de: "Haupteingänge sind verschlossen oder besetzt. Nebeneingänge, Gäste und verlorene Schlüssel oder Ausweise werden formlos gehandhabt."
          level3:
            en: "Sites are divided into zones with rules on who may enter. Badges and keys are personal, lost badges are blocked the same day, and visitors are registered and escorted."
            de: "Die Standorte sind in Zonen mit Zutrittsregeln eingeteilt. Ausweise und Schlüssel sind persönlich, verlorene Ausweise werden am selben Tag gesperrt, und Gäste werden registriert und begleitet."
          level4:
            en: "Entry rights, master keys and entry logs for sensitive areas are reviewed every six months. A door that is forced or held open raises an alarm."
            de: "Zutrittsrechte, Generalschlüssel und Zutrittsprotokolle sensibler Bereiche werden halbjährlich überprüft. Eine aufgebrochene oder offen gehaltene Tür löst Alarm aus."
          level5:
            en: "Testers have tried to get in within the last 12 months, and the weak points are fixed. Entrances can be locked centrally without blocking escape routes."
            de: "Beauftragte Fachleute haben in den letzten 12 Monaten versucht hineinzugelangen, und die Schwachstellen sind behoben. Eingänge lassen sich zentral verriegeln, ohne Fluchtwege zu versperren."
        recommendation:
          level1:
            en: "Walk through each site with its manager, lock or staff the entrances, and list who holds which keys."
            de: "Jeden Standort mit seiner Leitung begehen, die Eingänge verschließen oder besetzen und auflisten, wer welche Schlüssel hat."
          level2:
            en: "Define security zones, issue personal badges or keys, and set one procedure for visitors and one for lost badges."
            de: "Sicherheitszonen festlegen, persönliche Ausweise oder Schlüssel ausgeben und je einen Ablauf für Gäste und für verlorene Ausweise einführen."
          level3:
            en: "Have the owners of sensitive areas review entry rights, master keys and logs every six months, and fit alarm contacts to their doors."
            de: "Die Verantwortlichen sensibler Bereiche halbjährlich Zutrittsrechte, Generalschlüssel und Protokolle prüfen lassen und ihre Türen mit Alarmkontakten ausstatten."
          level4:
            en: "Commission a physical penetration test and fix what it finds. Set up central locking of entrances, agreed with your fire safety officer."
            de: "Einen physischen Penetrationstest beauftragen und die Mängel beheben. In Abstimmung mit dem Brandschutz eine zentrale Verriegelung der Eingänge einrichten."
      - id: technology.automation
        kind: question
        ref: T10
        assessable: true
        scale: level
        title: {en: "Automated response", de: "Automatisierte Abläufe"}
        text:
          en: "Do the routine first steps of a response run automatically?"
          de: "Laufen die ersten Routineschritte bei einem Vorfall automatisch ab?"
        guidance:
          en: "Examples are calling the person on duty, opening an incident log, warning a site of a storm or blocking a stolen account. Go through the first 15 minutes of the last incident, and count the steps done by hand."
          de: "Beispiele: die Bereitschaft rufen, ein Vorfallsprotokoll anlegen, einen Standort vor Unwetter warnen, ein gestohlenes Konto sperren. Die ersten 15 Minuten des letzten Vorfalls durchgehen und die von Hand erledigten Schritte zählen."
        anchors:
          level1:
            en: "Every step of a response is manual, from noticing an alarm to calling each person."
            de: "Jeder Schritt geschieht von Hand, vom Bemerken eines Alarms bis zum Anruf bei jeder einzelnen Person."
          level2:
            en: "A few tools forward their alarms automatically. Everything after that is done by hand."
            de: "Einzelne Systeme leiten ihre Alarme automatisch weiter. Alles Weitere geschieht von Hand."
          level3:
            en: "Important alarms automatically call the person on duty and open an incident record. The rules are documented and have an owner."
            de: "Wichtige Alarme rufen automatisch die Bereitschaft und legen einen Vorfall an. Die Regeln dafür sind dokumentiert, und eine Person ist für sie zuständig."
          level4:
            en: "For the most common incidents, one trigger starts the prepared messages, tasks and protective steps. A person approves drastic steps and can stop the sequence."
            de: "Bei den häufigsten Vorfällen startet ein Auslöser die vorbereiteten Nachrichten, Aufgaben und Schutzmaßnahmen. Ein Mensch gibt einschneidende Schritte frei und kann den Ablauf stoppen."
          level5:
            en: "Automated responses are tested quarterly and after every change. Time saved and false triggers are measured, and rules have been improved as a result."
            de: "Automatische Abläufe werden vierteljährlich und nach jeder Änderung getestet. Zeitgewinn und Fehlauslösungen werden gemessen, und die Regeln wurden daraufhin verbessert."
        recommendation:
          level1:
            en: "Switch on the forwarding that your tools already offer, so that burglar, fire and IT alarms reach a mobile phone."
            de: "Die Weiterleitung einschalten, die vorhandene Systeme schon bieten, damit Einbruch-, Brand- und IT-Alarme ein Mobiltelefon erreichen."
          level2:
            en: "Connect important alarms to the on-call rota and the incident log. Write down each rule, and name the person who maintains it."
            de: "Wichtige Alarme mit dem Bereitschaftsplan und dem Vorfallsprotokoll verbinden. Jede Regel aufschreiben und festlegen, wer sie pflegt."
          level3:
            en: "Turn the checklists for your three most common incidents into automated sequences, and mark the steps that a person must approve."
            de: "Die Checklisten der drei häufigsten Vorfälle in automatische Abläufe überführen und die Schritte markieren, die ein Mensch freigeben muss."
          level4:
            en: "Run each sequence as a test every quarter and after changes. Record minutes saved and false triggers, and correct the worst rule first."
            de: "Jeden Ablauf vierteljährlich und nach Änderungen probeweise auslösen. Gewonnene Minuten und Fehlauslösungen erfassen und die schwächste Regel zuerst korrigieren."
      - id: technology.one-wish
        kind: question
        ref: T11
        assessable: true
        answer: text
        tags: [open]
        title: {en: "First thing to replace", de: "Dringendster Ersatzbedarf"}
        text:
          en: "Which system, device or door would you replace or switch off first to improve security, and what prevents it?"
          de: "Welches System, welches Gerät oder welche Tür sollte für mehr Sicherheit zuerst ersetzt oder abgeschaltet werden, und was steht dem im Weg?"
        guidance:
          en: "Think of what you use in your own work. One or two sentences are enough. It isn't scored."
          de: "Gemeint ist etwas aus der eigenen Arbeit. Ein bis zwei Sätze genügen. Die Antwort wird nicht bewertet."
  - id: measurement
    kind: dimension
    text: {en: "Measurement", de: "Messung"}
    guidance:
      en: "Evidence instead of assumptions: how fast the organisation responds, whom its messages reach, what tests show, what that means for the business, and how it compares with others."
      de: "Belege statt Annahmen: wie schnell die Organisation reagiert, wen ihre Nachrichten erreichen, was Tests zeigen, was das für das Geschäft bedeutet und wie sie im Vergleich dasteht."
    children:
      - id: measurement.metrics
        kind: question
        ref: M1
        assessable: true
        scale: level
        title: {en: "Security metrics", de: "Sicherheitskennzahlen"}
        text:
          en: "Do metrics show whether the organisation is well protected?"
          de: "Zeigen Kennzahlen, wie gut die Organisation geschützt ist?"
        guidance:
          en: "Examples are incidents per site, the share of employees trained and the share of computers with all security updates. Ask for the metrics and for the last decision based on one. Ask who checks that they are accurate."
          de: "Beispiele: Vorfälle je Standort, der Anteil geschulter Beschäftigter, der Anteil der Computer mit allen Sicherheitsupdates. Nach den Kennzahlen und der letzten darauf gestützten Entscheidung fragen. Fragen, wer prüft, ob die Zahlen stimmen."
        anchors:
          level1:
            en: "There are no metrics. People rely on their impressions."
            de: "Es gibt keine Kennzahlen. Eingeschätzt wird nach Gefühl."
          level2:
            en: "Some figures exist, such as the number of alarms or blocked e-mails, but no decision is based on them."
            de: "Es gibt einige Zahlen, etwa zu Alarmen oder blockierten E-Mails. Für Entscheidungen werden sie nicht genutzt."
          level3:
            en: "Between five and fifteen metrics cover people, sites and IT. Each has a defined source, a target, and a person who collects it at set times."
            de: "Fünf bis fünfzehn Kennzahlen decken Menschen, Standorte und IT ab. Für jede ist festgelegt, woher sie stammt, wer sie wann erhebt und welcher Wert erreicht werden soll."
          level4:
            en: "Each metric has a threshold that triggers action. At least one has led to a decision within the last six months."
            de: "Für jede Kennzahl gibt es einen Grenzwert, ab dem gehandelt wird. Mindestens eine hat in den letzten sechs Monaten zu einer Entscheidung geführt."
          level5:
            en: "The metrics are checked for accuracy, and those of little use have been dropped. Some give early warning, such as unfilled guard shifts or overdue updates."
            de: "Kennzahlen werden auf Richtigkeit geprüft, und wenig nützliche wurden gestrichen. Einige dienen als Frühwarnung, etwa unbesetzte Wachschichten oder überfällige Updates."
        recommendation:
          level1:
            en: "Choose three figures you can collect today, such as incidents per site, the share of trained employees, and leavers' badges and accounts that are still active."
            de: "Drei heute schon verfügbare Zahlen auswählen, etwa Vorfälle je Standort, den Anteil geschulter Beschäftigter und noch aktive Ausweise und Konten ehemaliger Beschäftigter."
          level2:
            en: "Define five to fifteen metrics that cover people, sites and IT, each with a source, a responsible person and a target."
            de: "Fünf bis fünfzehn Kennzahlen zu Menschen, Standorten und IT festlegen, jede mit Quelle, Zuständigkeit und Zielwert."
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
        title: {en: "Reporting in business terms", de: "Berichte aus Geschäftssicht"}
        text:
          en: "Do security reports show managers what the figures mean for the business?"
          de: "Zeigen Sicherheitsberichte den Führungskräften, was die Zahlen für das Geschäft bedeuten?"
        guidance:
          en: "Business terms are people harmed, hours of downtime, money lost and commitments to customers. A count of patrols or blocked e-mails isn't one. Read the last two reports, and ask a recipient what they decided because of them."
          de: "Für das Geschäft zählen geschädigte Menschen, Ausfallstunden, Verluste und Zusagen an Kunden, nicht die Zahl der Rundgänge oder blockierten E-Mails. Die letzten zwei Berichte lesen und fragen, was ihretwegen entschieden wurde."
        anchors:
          level1:
            en: "There are no security reports. Anyone who needs information has to ask around."
            de: "Es gibt keine Sicherheitsberichte. Informationen sind nur durch Herumfragen zu bekommen."
          level2:
            en: "Security reports count activity, such as patrols or alarms, without saying what it means for the business."
            de: "Sicherheitsberichte zählen Tätigkeiten auf, etwa Rundgänge oder Alarme, ohne ihre Bedeutung für das Geschäft zu nennen."
          level3:
            en: "At least twice a year, top management receives a report that states incidents and risks as harm to people, downtime and cost."
            de: "Mindestens zweimal im Jahr erhält die Geschäftsleitung einen Bericht, der Vorfälle und Risiken als Schaden für Menschen, Ausfallzeit und Kosten ausdrückt."
          level4:
            en: "Quarterly reports set the cost of security against losses suffered and avoided, using a method agreed with finance. Managers receive the figures for their own area."
            de: "Quartalsberichte stellen die Kosten der Sicherheit den erlittenen und vermiedenen Schäden gegenüber, nach einer mit dem Finanzbereich abgestimmten Methode. Führungskräfte erhalten die Zahlen für ihren Bereich."
          level5:
            en: "Security figures are part of regular business reporting. Within the last 12 months they have shaped a decision on an investment, a site or insurance."
            de: "Sicherheitszahlen sind Teil des regulären Berichtswesens. In den letzten 12 Monaten haben sie eine Entscheidung über eine Investition, einen Standort oder eine Versicherung geprägt."
        recommendation:
          level1:
            en: "Write one page for top management with three figures, three risks and one request."
            de: "Eine Seite für die Geschäftsleitung schreiben: drei Zahlen, drei Risiken, ein Anliegen."
          level2:
            en: "For each major incident and risk, state the people affected, the hours lost and the cost. Send this to top management on two fixed dates a year."
            de: "Zu jedem größeren Vorfall und Risiko die betroffenen Menschen, die Ausfallstunden und die Kosten nennen. Dies der Geschäftsleitung zu zwei festen Terminen im Jahr vorlegen."
          level3:
            en: "Agree with finance what an hour of downtime costs and how avoided losses are estimated. Report every quarter, with figures for each manager's area."
            de: "Mit dem Finanzbereich abstimmen, was eine Ausfallstunde kostet und wie vermiedene Schäden geschätzt werden. Vierteljährlich berichten, mit Zahlen für jeden Bereich."
          level4:
            en: "Add three security figures to the regular management report, and bring them to the next budget round or insurance renewal."
            de: "Drei Sicherheitszahlen in den regulären Managementbericht aufnehmen und in die nächste Budgetrunde oder Versicherungsverhandlung einbringen."
      - id: measurement.control-tests
        kind: question
        ref: M3
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Tests of security measures", de: "Tests der Schutzmaßnahmen"}
        text:
          en: "Do test results show that security measures really work?"
          de: "Belegen Testergebnisse, dass die Schutzmaßnahmen wirklich wirken?"
        guidance:
          en: "Pick a measure that everyone relies on, such as burglar alarms, door locks or backups. Ask when it was last tested, and what was found."
          de: "Eine Schutzmaßnahme auswählen, auf die sich alle verlassen, etwa Einbruchalarm, Türschlösser oder Backups. Fragen, wann sie zuletzt getestet wurde und mit welchem Ergebnis."
        anchors:
          level1:
            en: "Security measures are assumed to work because they were set up."
            de: "Schutzmaßnahmen gelten als wirksam, weil sie eingerichtet wurden."
          level2:
            en: "Security measures are tested occasionally, or when an auditor or customer asks."
            de: "Schutzmaßnahmen werden gelegentlich getestet oder wenn Prüfer oder Kunden es verlangen."
          level3:
            en: "Important physical and IT measures are tested to an annual plan, and the results are recorded."
            de: "Wichtige Schutzmaßnahmen für Standorte und IT werden nach einem Jahresplan getestet, und die Ergebnisse sind dokumentiert."
          level4:
            en: "Independent testers check the measures and simulate an attack every year. Failed tests are repeated after the fix."
            de: "Unabhängige Personen testen die Maßnahmen und simulieren jährlich einen Angriff. Fehlgeschlagene Tests werden nach der Korrektur wiederholt."
          level5:
            en: "The most important measures are tested monthly. The results have changed risk ratings or spending."
            de: "Die wichtigsten Maßnahmen werden monatlich getestet. Die Ergebnisse haben Risikobewertungen oder Ausgaben verändert."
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
            en: "Test the five most important security measures every month, automatically where possible, and assess the risk again when a test fails."
            de: "Die fünf wichtigsten Schutzmaßnahmen monatlich testen, wo möglich automatisch, und nach einem Fehlschlag die Risikobewertung anpassen."
      - id: measurement.findings
        kind: question
        ref: M4
        assessable: true
        scale: level
        title: {en: "Follow-up of findings", de: "Behebung von Mängeln"}
        text:
          en: "Are security problems fixed once an audit or test has found them?"
          de: "Werden Sicherheitsmängel behoben, die ein Audit oder Test gefunden hat?"
        guidance:
          en: "A finding is a problem reported by an audit, a site inspection or a test, such as a door that doesn't lock or outdated software. Ask for the list of open findings and for the oldest one. Ask who may extend a deadline."
          de: "Gemeint sind Mängel aus Audits, Begehungen oder Tests, etwa eine Tür, die nicht schließt, oder veraltete Software. Nach der Liste der offenen Mängel und dem ältesten darin fragen. Fragen, wer eine Frist verlängern darf."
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
        title: {en: "Comparison with peers", de: "Vergleich mit anderen"}
        text:
          en: "Does the organisation compare its security with that of similar organisations?"
          de: "Vergleicht die Organisation ihre Sicherheit mit der ähnlicher Organisationen?"
        guidance:
          en: "It can use industry studies, a group of peers or a recognised standard, such as ISO 22301 for continuity or ISO 27001 for information security. Ask when this was last done, and what changed as a result."
          de: "Möglich sind Branchenstudien, ein Erfahrungskreis oder ein anerkannter Standard, etwa ISO 22301 für die Fortführung des Betriebs oder ISO 27001 für Informationssicherheit. Fragen, wann das zuletzt geschah und was sich daraufhin geändert hat."
        anchors:
          level1:
            en: "The organisation has never compared its security with others."
            de: "Die Organisation hat ihre Sicherheit noch nie mit der anderer verglichen."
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
      - id: measurement.reach
        kind: question
        ref: M6
        assessable: true
        scale: level
        title: {en: "Reach of emergency messages", de: "Reichweite von Notfallnachrichten"}
        text:
          en: "Does the organisation measure how many people its emergency messages reach, and how fast?"
          de: "Wird gemessen, wie viele Menschen eine Notfallnachricht erreicht und wie schnell?"
        guidance:
          en: "A message that was sent hasn't necessarily been read. Ask for the figures of the last real or test message: how many people should have received it, how many confirmed, and after how many minutes?"
          de: "Gesendet heißt noch nicht gelesen. Nach den Zahlen der letzten echten oder probeweisen Nachricht fragen: Wie viele sollten sie erhalten, wie viele haben bestätigt, und nach wie vielen Minuten?"
        anchors:
          level1:
            en: "No one knows how many people an emergency message would reach."
            de: "Es ist nicht bekannt, wie viele Menschen eine Notfallnachricht erreichen würde."
          level2:
            en: "The number of emergency messages sent is known, but not how many arrived or were read."
            de: "Die Zahl der gesendeten Notfallnachrichten ist bekannt, nicht aber, wie viele ankamen oder gelesen wurden."
          level3:
            en: "Delivery and confirmation rates are recorded for every emergency message, and in a test at least every six months."
            de: "Zustell- und Bestätigungsquote werden bei jeder Notfallnachricht und mindestens halbjährlich in einem Test erfasst."
          level4:
            en: "Reach is compared with a target, such as 90% confirmed in 15 minutes, for each site and shift. The causes of missed messages are corrected."
            de: "Die Reichweite wird je Standort und Schicht mit einem Ziel verglichen, etwa 90 % Bestätigungen in 15 Minuten. Die Ursachen nicht erhaltener Nachrichten werden behoben."
          level5:
            en: "The target for reach was met in the last three tests, including one unannounced outside working hours."
            de: "Das Ziel für die Reichweite wurde in den letzten drei Tests erreicht, darunter ein unangekündigter außerhalb der Arbeitszeit."
        recommendation:
          level1:
            en: "Send an announced test message, and compare the number of recipients with the number of employees."
            de: "Eine angekündigte Testnachricht senden und die Zahl der Adressen mit der Zahl der Beschäftigten vergleichen."
          level2:
            en: "Ask recipients to confirm every message. Test every six months, and note how many messages were delivered and confirmed."
            de: "Jede Nachricht bestätigen lassen. Halbjährlich testen und notieren, wie viele Nachrichten zugestellt und bestätigt wurden."
          level3:
            en: "Set a target for share and time, break the results down by site and shift, and find out why each missed person wasn't reached."
            de: "Ein Ziel für Anteil und Zeit festlegen, die Ergebnisse nach Standort und Schicht aufschlüsseln und bei jeder nicht erreichten Person den Grund klären."
          level4:
            en: "Agree an unannounced evening or weekend test with employee representatives. Add a channel for the groups that miss the target, and test again."
            de: "Mit der Arbeitnehmervertretung einen unangekündigten Test am Abend oder Wochenende vereinbaren. Für Gruppen, die das Ziel verfehlen, einen weiteren Weg einrichten und erneut testen."
      - id: measurement.speed
        kind: question
        ref: M7
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Speed of response", de: "Reaktionsgeschwindigkeit"}
        text:
          en: "Does the organisation measure how fast it responds to incidents?"
          de: "Wird gemessen, wie schnell die Organisation auf Vorfälle reagiert?"
        guidance:
          en: "Take the last incident on a site and the last one in IT. How long did it take to notice, warn people, regain control and recover?"
          de: "Den letzten Vorfall an einem Standort und den letzten in der IT betrachten: Wie lange dauerte es bis zur Entdeckung, Warnung, Eindämmung und Rückkehr zum Normalbetrieb?"
        anchors:
          level1:
            en: "Response times aren't recorded and can't be estimated."
            de: "Reaktionszeiten werden nicht erfasst und lassen sich nicht schätzen."
          level2:
            en: "Response times are known for a few incidents, mostly from memory."
            de: "Reaktionszeiten sind für wenige Vorfälle bekannt, meist aus der Erinnerung."
          level3:
            en: "Times to detect, warn, contain and recover are recorded for physical and cyber incidents. Targets are set."
            de: "Die Zeiten bis zu Entdeckung, Warnung, Eindämmung und Wiederanlauf werden für physische und IT-Vorfälle erfasst. Es gibt Zielzeiten."
          level4:
            en: "Response times from incidents and exercises are reviewed quarterly, and missed targets are explained."
            de: "Reaktionszeiten aus Vorfällen und Übungen werden vierteljährlich ausgewertet, und verfehlte Ziele werden begründet."
          level5:
            en: "Response times have fallen or met their targets for two years, and the organisation can show which changes helped."
            de: "Die Reaktionszeiten sinken seit zwei Jahren oder liegen im Ziel, und es ist belegt, welche Änderungen dazu beitrugen."
        recommendation:
          level1:
            en: "For the next incident, however small, note when it began and was noticed, when people were warned, and when it was contained and resolved."
            de: "Beim nächsten Vorfall, auch einem kleinen, notieren, wann er begann und bemerkt wurde, wann gewarnt wurde und wann er eingedämmt und behoben war."
          level2:
            en: "Set target times, shorter ones for serious incidents, and record the times of all physical and cyber incidents in one list."
            de: "Zielzeiten festlegen, kürzere für schwere Vorfälle, und die Zeiten aller physischen und IT-Vorfälle in einer Liste erfassen."
          level3:
            en: "Review the times every quarter, explain missed targets, and time your exercises."
            de: "Die Zeiten vierteljährlich auswerten, verfehlte Zielwerte begründen und bei Übungen die Zeit messen."
          level4:
            en: "Shorten the slowest step first. Plot the times over two years, and mark when each change was made."
            de: "Zuerst den langsamsten Schritt verkürzen. Die Zeiten über zwei Jahre darstellen und markieren, wann welche Änderung eingeführt wurde."
      - id: measurement.review
        kind: question
        ref: M8
        assessable: true
        scale: level
        tags: [short]
        title: {en: "Six-monthly programme review", de: "Halbjährliche Überprüfung"}
        text:
          en: "Is the security programme reviewed against its goals every six months?"
          de: "Wird die Sicherheitsarbeit alle sechs Monate an ihren Zielen gemessen?"
        guidance:
          en: "This assessment can be such a review. Ask for the last two, for the goals that they checked, and for what changed as a result."
          de: "Diese Bewertung kann eine solche Überprüfung sein. Nach den letzten beiden fragen, nach den geprüften Zielen und danach, was sich daraufhin geändert hat."
        anchors:
          level1:
            en: "The security programme has no goals and has never been reviewed as a whole."
            de: "Die Sicherheitsarbeit hat keine Ziele und wurde noch nie als Ganzes überprüft."
          level2:
            en: "The programme is reviewed yearly at most, or without measurable goals."
            de: "Die Sicherheitsarbeit wird höchstens jährlich oder ohne messbare Ziele überprüft."
          level3:
            en: "Every six months, the whole programme is reviewed against measurable goals, and the result is recorded."
            de: "Alle sechs Monate wird die gesamte Sicherheitsarbeit an messbaren Zielen überprüft und das Ergebnis festgehalten."
          level4:
            en: "Each six-monthly review involves other departments, checks earlier actions and sets new ones with owners and dates."
            de: "Jede halbjährliche Überprüfung bezieht andere Abteilungen ein, prüft frühere Maßnahmen und beschließt neue mit Zuständigkeit und Termin."
          level5:
            en: "Two years of reviews show progress. Goals have been raised or changed as risks changed."
            de: "Die Überprüfungen aus zwei Jahren belegen Fortschritte. Ziele wurden angehoben oder an neue Risiken angepasst."
        recommendation:
          level1:
            en: "Take this assessment as the starting point, and agree three goals for the next six months."
            de: "Diese Bewertung als Ausgangspunkt nehmen und drei Ziele für die nächsten sechs Monate vereinbaren."
          level2:
            en: "Give each goal a starting value, a target and a date. Book two reviews a year, and record the result of each."
            de: "Jedem Ziel einen Ausgangswert, einen Zielwert und einen Termin geben. Zwei Überprüfungen im Jahr ansetzen und jedes Ergebnis festhalten."
          level3:
            en: "Invite operations, HR and IT to the next review. Begin with the last review's actions, and end with new ones that have an owner and a date."
            de: "Betrieb, Personalabteilung und IT zur nächsten Überprüfung einladen. Mit den Maßnahmen der letzten beginnen und mit neuen samt Zuständigkeit und Termin schließen."
          level4:
            en: "Put the last four reviews side by side. Raise the goals you have met, and set new ones where the risks have grown."
            de: "Die letzten vier Überprüfungen nebeneinanderlegen. Erreichte Ziele anheben und neue dort setzen, wo die Risiken gewachsen sind."
      - id: measurement.blind-spot
        kind: question
        ref: M9
        assessable: true
        answer: text
        tags: [open]
        title: {en: "Blind spots", de: "Blinde Flecken"}
        text:
          en: "What would you like to know about our security that no one can tell you today?"
          de: "Welche Frage zur Sicherheit unserer Organisation kann heute niemand beantworten?"
        guidance:
          en: "One question is enough. It isn't scored, but the answers show what to measure next."
          de: "Eine Frage genügt. Sie wird nicht bewertet; die Antworten zeigen, was als Nächstes gemessen werden sollte."
