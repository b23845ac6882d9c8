# IT security for organisations with offices and plants: six dimensions and five levels, in our own words.
muster_pack: 1
id: it-security
version: "1.2"
title: {en: "IT security for offices and plants", de: "IT-Sicherheit für Büros und Werke"}
purpose:
  en: "Shows, site by site, how mature IT security is in an organisation with offices (IT) and production (OT). For heads of IT, plant managers and consultants. Forty questions in six dimensions describe five levels, from ad hoc to optimized. The score of a dimension is the average of its questions, and the overall score is the average of the six dimensions. The maturity level is the one closest to the overall score, unless a critical gap rules out Defined, or a high one Optimized. Each question is tagged IT, OT or both. Sites without production answer “not applicable” to questions about machines. A question takes about a minute and a half, a dimension about ten minutes."
  de: "Zeigt je Standort, wie ausgereift die IT-Sicherheit einer Organisation mit Büros (IT) und Produktion (OT) ist. Für IT-Leitung, Werksleitung und Beratung. Vierzig Fragen in sechs Dimensionen beschreiben fünf Reifegrade, von ad hoc bis optimiert. Der Wert einer Dimension ist der Durchschnitt ihrer Fragen, der Gesamtwert der Durchschnitt der sechs Dimensionen. Es gilt der Reifegrad, der dem Gesamtwert am nächsten liegt; eine kritische Lücke schließt jedoch „Definiert“ aus, eine hohe „Optimiert“. Jede Frage ist mit IT, OT oder beidem gekennzeichnet. Standorte ohne Produktion beantworten Fragen zu Maschinen mit „nicht anwendbar“. Eine Frage dauert etwa anderthalb Minuten, eine Dimension etwa zehn."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Own work. The names of the six dimensions and five levels are common in published maturity models. Questions, levels and advice are our own."
languages: [en, de]

headline:
  text:
    en: "IT security is rated {tier}"
    de: "Die IT-Sicherheit steht auf der Stufe {tier}"

scales:
  level:
    na: allow
    range: ["1", "5"]
    options:
      - {id: level1, label: {en: "Ad hoc", de: "Ad hoc"}, value: "1"}
      - {id: level2, label: {en: "Developing", de: "Im Aufbau"}, value: "2"}
      - {id: level3, label: {en: "Defined", de: "Definiert"}, value: "3"}
      - {id: level4, label: {en: "Managed", de: "Gesteuert"}, value: "4"}
      - {id: level5, label: {en: "Optimized", de: "Optimiert"}, value: "5"}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

measures:
  # Unanswered questions are left out of the average, and the result shows how they could still change it. A dimension
  # without any answer has no score, and neither has the organisation.
  - id: component
    title: {en: "Dimension score", de: "Wert der Dimension"}
    at: dimension
    of: items
    op: mean
    weight: none
    blank: skip
    na: exclude
  - id: overall
    title: {en: "Overall score", de: "Gesamtwert"}
    at: root
    of: component
    op: mean
    weight: none
    blank: block
    na: exclude
  # Strengths elsewhere can't make up for a missing essential, so the tier also depends on the lowest of them.
  - id: essentials
    title: {en: "Lowest essential", de: "Schwächstes Kernthema"}
    at: root
    of: items
    where:
      ids:
        - controls.accounts
        - controls.backup
        - controls.remote
        - controls.updates
        - controls.zones
        - response.plan
        - response.recovery
    op: min
    blank: block
    na: exclude
  # An important subject at the lowest level rules out the top tier. One without a rating doesn't.
  - id: important
    title: {en: "Lowest important subject", de: "Schwächstes wichtiges Thema"}
    at: root
    of: items
    where:
      ids:
        - controls.machine-access
        - controls.monitoring
        - controls.devices
        - controls.mail-web
        - risk.weaknesses
        - response.decisions
        - governance.mandate
        - risk.ot-assets
    op: min
    blank: skip
    na: exclude

ladders:
  # The closest level counts, and a score halfway between two levels gives the higher one. The exact average decides, not
  # the rounded one.
  - id: maturity
    title: {en: "Maturity", de: "Reifegrad"}
    at: root
    mode: cumulative
    rungs:
      - id: ad-hoc
        name: {en: "Ad hoc", de: "Ad hoc"}
        text:
          en: "Security depends on individuals and reacts to the latest incident."
          de: "IT-Sicherheit hängt von Einzelnen ab und reagiert auf den letzten Vorfall."
      - id: developing
        name: {en: "Developing", de: "Im Aufbau"}
        text:
          en: "First measures exist, but they aren't applied consistently."
          de: "Erste Maßnahmen sind vorhanden, werden aber nicht einheitlich angewendet."
        require:
          - {measure: overall, min: "1.5"}
      - id: defined
        name: {en: "Defined", de: "Definiert"}
        text:
          en: "All departments follow the same documented rules, and employees know them."
          de: "Alle Bereiche arbeiten nach denselben dokumentierten Regeln, und die Beschäftigten kennen sie."
        require:
          - {measure: overall, min: "2.5"}
          - {measure: essentials, min: "2"}
      - id: managed
        name: {en: "Managed", de: "Gesteuert"}
        text:
          en: "Metrics from every site show whether controls work, and deviations lead to decisions."
          de: "Kennzahlen aller Standorte zeigen, ob Maßnahmen wirken. Abweichungen führen zu Entscheidungen."
        require:
          - {measure: overall, min: "3.5"}
      - id: optimized
        name: {en: "Optimized", de: "Optimiert"}
        text:
          en: "Controls are improved through experience, tests and comparisons, before an incident forces a change."
          de: "Erfahrungen, Tests und Vergleiche verbessern die Maßnahmen, bevor ein Vorfall dazu zwingt."
        require:
          - {measure: overall, min: "4.5"}
          - {measure: essentials, min: "3"}
          - {measure: important, min: "2"}
  - id: component-maturity
    title: {en: "Dimension maturity", de: "Reifegrad der Dimension"}
    at: dimension
    mode: cumulative
    rungs:
      - id: ad-hoc
        name: {en: "Ad hoc", de: "Ad hoc"}
        text: {en: "Dependent on individuals.", de: "Von Einzelnen abhängig."}
      - id: developing
        name: {en: "Developing", de: "Im Aufbau"}
        text: {en: "In place at some sites.", de: "An einigen Standorten vorhanden."}
        require:
          - {measure: component, min: "1.5"}
      - id: defined
        name: {en: "Defined", de: "Definiert"}
        text:
          en: "Documented, known and consistent across sites."
          de: "Dokumentiert, bekannt und an allen Standorten gleich."
        require:
          - {measure: component, min: "2.5"}
      - id: managed
        name: {en: "Managed", de: "Gesteuert"}
        text: {en: "Measured and managed.", de: "Gemessen und gesteuert."}
        require:
          - {measure: component, min: "3.5"}
      - id: optimized
        name: {en: "Optimized", de: "Optimiert"}
        text: {en: "Tested, compared and improved.", de: "Getestet, verglichen und verbessert."}
        require:
          - {measure: component, min: "4.5"}

cadence:
  - nodes: [response.exercises]
    every_days: 365
    text: {en: "Run an incident exercise that includes production", de: "Notfallübung mit der Produktion durchführen"}
    figure:
      unit: minutes
      text: {en: "to assemble the crisis team", de: "bis der Krisenstab versammelt war"}
  - nodes: [controls.backup]
    every_days: 365
    text:
      en: "Restore an important system and a machine program at each site"
      de: "Je Standort ein wichtiges System und ein Maschinenprogramm wiederherstellen"
    figure:
      unit: hours
      text: {en: "to restore", de: "bis zur Wiederherstellung"}
  - nodes: [controls.accounts, controls.machine-access]
    every_days: 365
    text:
      en: "Review access rights to systems and machines"
      de: "Zugriffsrechte auf Systeme und Maschinen überprüfen"
    figure:
      unit: percent
      text: {en: "of accounts had more access than needed", de: "der Konten hatten mehr Rechte als nötig"}
  - nodes: [risk.assessment]
    every_days: 365
    text: {en: "Reassess the risks of all sites", de: "Risiken aller Standorte neu bewerten"}
  - nodes: [controls.remote]
    every_days: 183
    text: {en: "Search for unknown remote access points", de: "Nach unbekannten Fernzugängen suchen"}
    figure:
      unit: count
      text: {en: "found", de: "gefunden"}
  - nodes: [governance.mandate]
    every_days: 92
    text:
      en: "Report to top management with metrics from every site"
      de: "Der Geschäftsleitung mit Kennzahlen aller Standorte berichten"

baselines:
  office-site:
    title: {en: "Site with offices only (IT)", de: "Standort nur mit Büros (IT)"}
    tags: [it]
  plant-site:
    title: {en: "Production site without its own office IT (OT)", de: "Produktionsstandort ohne eigene Büro-IT (OT)"}
    tags: [ot]

# The closest NIST Cybersecurity Framework 2.0 category for each question, in our judgement.
mappings:
  - {node: governance.mandate, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: governance.policy, framework: nist-csf-2.0, other: GV.PO, relation: intersects}
  - {node: governance.budget, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: governance.duties, framework: nist-csf-2.0, other: GV.OC, relation: intersects}
  - {node: governance.suppliers, framework: nist-csf-2.0, other: GV.SC, relation: intersects}
  - {node: governance.it-ot, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: risk.it-assets, framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: risk.ot-assets, framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: risk.assessment, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: risk.treatment, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: risk.weaknesses, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: risk.process-impact, framework: nist-csf-2.0, other: GV.OC, relation: intersects}
  - {node: controls.accounts, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: controls.machine-access, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: controls.devices, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: controls.zones, framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: controls.remote, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: controls.updates, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: controls.media, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: controls.mail-web, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: controls.backup, framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: controls.monitoring, framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: response.plan, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: response.reporting, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: response.decisions, framework: nist-csf-2.0, other: RS.MI, relation: intersects}
  - {node: response.exercises, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: response.recovery, framework: nist-csf-2.0, other: RC.RP, relation: intersects}
  - {node: response.communication, framework: nist-csf-2.0, other: RS.CO, relation: intersects}
  - {node: training.basics, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: training.phishing, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: training.specialists, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: training.managers, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: training.outsiders, framework: nist-csf-2.0, other: PR.AT, relation: intersects}
  - {node: training.culture, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: improvement.figures, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: improvement.audits, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: improvement.tests, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: improvement.lessons, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: improvement.roadmap, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: improvement.exchange, framework: nist-csf-2.0, other: ID.RA, relation: intersects}

nodes:
  - id: governance
    kind: dimension
    text: {en: "Governance", de: "Governance"}
    guidance:
      en: "Who decides, which rules apply, how security is funded, and whether all sites are managed together."
      de: "Wer entscheidet, welche Regeln gelten, wie IT-Sicherheit finanziert wird und ob alle Standorte gemeinsam gesteuert werden."
    children:
      - id: governance.mandate
        kind: question
        ref: GO1
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Accountability for IT security", de: "Verantwortung für IT-Sicherheit"}
        text:
          en: "Is one person accountable for IT security at all sites, including production?"
          de: "Ist eine Person für die IT-Sicherheit aller Standorte verantwortlich, auch in der Produktion?"
        guidance:
          en: "Ask the head of IT, a plant manager and a member of top management separately. Do they name the same person, and does that person also cover production?"
          de: "IT-Leitung, eine Werksleitung und ein Mitglied der Geschäftsleitung getrennt befragen. Nennen alle dieselbe Person, und ist diese auch für die Produktion zuständig?"
        anchors:
          level1:
            en: "Asked who is accountable, employees name IT support or a supplier. No one is named for production."
            de: "Auf die Frage nach der verantwortlichen Person nennen Beschäftigte den IT-Support oder einen Dienstleister. Für die Produktion ist niemand benannt."
          level2:
            en: "One person in IT takes care of security alongside other work. What they may decide isn't written down. Each site makes its own arrangements."
            de: "Eine Person in der IT kümmert sich neben anderen Aufgaben um IT-Sicherheit, ohne schriftlichen Auftrag. Jeder Standort regelt es selbst."
          level3:
            en: "A named person is accountable for the security of office IT and production technology. What they must do and may decide is in writing, they have a deputy, and each site has a contact."
            de: "Eine benannte Person ist für die IT-Sicherheit in Büros und Produktion verantwortlich. Ihre Aufgaben und Befugnisse sind schriftlich festgehalten, sie hat eine Vertretung, und jeder Standort hat eine Ansprechperson."
          level4:
            en: "The accountable person has a budget. Every quarter, they report figures from every site to top management. Open decisions have due dates."
            de: "Die verantwortliche Person hat ein Budget. Sie berichtet der Geschäftsleitung vierteljährlich Zahlen aus allen Standorten. Offene Entscheidungen haben Fristen."
          level5:
            en: "Within the last year, the person's responsibilities and reporting line have been reviewed, for example after an incident or the opening of a new site. Plant managers have IT security goals of their own."
            de: "Im letzten Jahr wurde geprüft, ob die Person noch die richtigen Aufgaben hat und an die richtige Stelle berichtet, etwa nach einem Vorfall oder einem neuen Standort. Werksleitungen haben eigene Ziele für die IT-Sicherheit."
        recommendation:
          level1:
            en: "Have top management appoint one person in writing for the whole organisation, and announce it at every site."
            de: "Von der Geschäftsleitung schriftlich eine Person für die ganze Organisation benennen lassen und dies an allen Standorten bekannt geben."
          level2:
            en: "Turn the informal role into a written one: say how much working time the person has, what they may decide, and who stands in for them. Name one contact per site."
            de: "Aus der informellen Aufgabe einen schriftlichen Auftrag machen, der Arbeitszeit, Befugnisse und Vertretung regelt. Je Standort eine Ansprechperson benennen."
          level3:
            en: "Introduce a quarterly report to top management with the same figures from every site."
            de: "Einen vierteljährlichen Bericht an die Geschäftsleitung mit denselben Kennzahlen aller Standorte einführen."
          level4:
            en: "Add security to the annual objectives of plant managers, and review the role after every reorganisation."
            de: "IT-Sicherheit in die Jahresziele der Werksleitungen aufnehmen und den Auftrag nach jeder Umorganisation überprüfen."
      - id: governance.policy
        kind: question
        ref: GO2
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "IT security policy", de: "Regeln zur IT-Sicherheit"}
        text:
          en: "Are there IT security rules that work in the office and on the shop floor?"
          de: "Gibt es IT-Sicherheitsregeln, die im Büro und in der Produktion funktionieren?"
        guidance:
          en: "Take the rule on USB sticks, and ask about it at a desk and at a machine. Check its date, who keeps it up to date, and how exceptions are approved."
          de: "Die Regel zu USB-Sticks auswählen und an einem Schreibtisch und an einer Maschine danach fragen. Prüfen, wie alt sie ist, wer sie pflegt und wie Ausnahmen genehmigt werden."
        anchors:
          level1:
            en: "There are no security rules, or only a document that no one uses."
            de: "Es gibt keine IT-Sicherheitsregeln oder nur ein Dokument, das niemand nutzt."
          level2:
            en: "Rules exist for office IT. On the shop floor they are unknown or impractical."
            de: "Für die Büro-IT gibt es Regeln. In der Produktion sind sie unbekannt oder nicht umsetzbar."
          level3:
            en: "Top management has approved a current set of rules that states what differs in production. Employees at all sites know it."
            de: "Die Geschäftsleitung hat ein aktuelles Regelwerk freigegeben, das Abweichungen für die Produktion nennt. Die Beschäftigten an allen Standorten kennen es."
          level4:
            en: "At least once a year, each site is spot-checked for whether people follow the rules. Exceptions have a reason, a responsible person and an end date."
            de: "Mindestens jährlich wird an jedem Standort in Stichproben geprüft, ob die Regeln eingehalten werden. Ausnahmen haben eine Begründung, eine verantwortliche Person und ein Enddatum."
          level5:
            en: "Spot checks and exception requests have led to changed rules. The employees affected were consulted first."
            de: "Stichproben und Ausnahmeanträge haben zu geänderten Regeln geführt. Die Betroffenen wurden vorher einbezogen."
        recommendation:
          level1:
            en: "Write down the ten most important rules on two pages, and have top management approve them."
            de: "Die zehn wichtigsten Regeln auf zwei Seiten festhalten und von der Geschäftsleitung freigeben lassen."
          level2:
            en: "Meet with two plants, and rewrite the rules that don't work at a machine."
            de: "Sich mit zwei Werken zusammensetzen und die Regeln neu fassen, die an einer Maschine nicht funktionieren."
          level3:
            en: "Spot-check five rules per site each year, and start a list of exceptions with end dates."
            de: "Je Standort jährlich fünf Regeln stichprobenartig prüfen und eine Liste der Ausnahmen mit Enddatum beginnen."
          level4:
            en: "Review spot checks and exceptions once a year, and change or drop the rules that cause most exceptions."
            de: "Stichproben und Ausnahmen einmal im Jahr auswerten und die Regeln ändern oder streichen, die die meisten Ausnahmen verursachen."
      - id: governance.budget
        kind: question
        ref: GO3
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "IT security budget", de: "Budget für IT-Sicherheit"}
        text:
          en: "Is there a budget for IT security, including production?"
          de: "Gibt es ein Budget für IT-Sicherheit, auch in der Produktion?"
        guidance:
          en: "Ask finance how much was spent on IT security last year, including the plants. Ask which request was last refused, and why."
          de: "Bei der Finanzabteilung fragen, wie viel im letzten Jahr für IT-Sicherheit ausgegeben wurde, einschließlich der Werke. Fragen, welcher Antrag zuletzt abgelehnt wurde und warum."
        anchors:
          level1:
            en: "Money is found after an incident. Total spending on security is unknown."
            de: "Geld gibt es nach einem Vorfall. Die Gesamtausgaben für IT-Sicherheit sind unbekannt."
          level2:
            en: "Licences and equipment are paid for from the IT budget. Plants pay from their maintenance budget, if at all."
            de: "Lizenzen und Geräte werden aus dem IT-Budget bezahlt. Werke zahlen aus dem Instandhaltungsbudget, wenn überhaupt."
          level3:
            en: "An annual security budget covers tools, staff, services and production sites. It is approved with the business plan."
            de: "Ein jährliches IT-Sicherheitsbudget umfasst Tools, Personal, Dienstleistungen und Produktionsstandorte. Es wird mit der Geschäftsplanung genehmigt."
          level4:
            en: "Each major item in the budget says which risk it reduces. During the year, spending is compared with the plan and with what it has achieved."
            de: "Jeder größere Posten im Budget nennt das Risiko, das er senkt. Im Lauf des Jahres wird verglichen, was geplant war, was ausgegeben wurde und was es gebracht hat."
          level5:
            en: "Money has been moved to measures and sites where it achieves more, based on measured results. An emergency reserve is available on the same day."
            de: "Mittel wurden dorthin verschoben, wo sie nachweislich mehr bewirken. Eine Notfallreserve ist noch am selben Tag verfügbar."
        recommendation:
          level1:
            en: "Add up what IT and the plants spent on security last year."
            de: "Zusammenrechnen, was IT und Werke im letzten Jahr für IT-Sicherheit ausgegeben haben."
          level2:
            en: "Plan one joint budget for next year, with a line for each production site."
            de: "Für das kommende Jahr ein gemeinsames Budget mit einem Posten je Produktionsstandort planen."
          level3:
            en: "Note the risk that each item reduces, and review spending at mid-year."
            de: "Zu jedem Posten das gesenkte Risiko vermerken und die Ausgaben zur Jahresmitte überprüfen."
          level4:
            en: "Compare the three largest items with the results they achieved, and set aside an emergency reserve."
            de: "Die drei größten Posten mit ihrer Wirkung vergleichen und eine Notfallreserve zurücklegen."
      - id: governance.duties
        kind: question
        ref: GO4
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Legal and customer requirements", de: "Gesetzliche Pflichten und Kundenvorgaben"}
        text:
          en: "Do you know which laws and customer requirements on IT security you have to meet?"
          de: "Ist bekannt, welche Gesetze und Kundenvorgaben zur IT-Sicherheit einzuhalten sind?"
        guidance:
          en: "Ask for the list: IT security law, data protection, rules for the products you sell, customer contracts, insurance. Ask who follows changes, and which requirements aren't met yet."
          de: "Nach der Liste fragen: IT-Sicherheitsrecht, Datenschutz, Vorschriften für die eigenen Produkte, Kundenverträge, Versicherung. Fragen, wer Änderungen verfolgt und was noch nicht erfüllt ist."
        anchors:
          level1:
            en: "Requirements become known when a customer, insurer or authority asks."
            de: "Anforderungen werden erst bekannt, wenn Kunden, Versicherungen oder Behörden nachfragen."
          level2:
            en: "Individuals look after some requirements, such as data protection. There is no complete list."
            de: "Einzelne kümmern sich um manche Anforderungen, etwa den Datenschutz. Eine vollständige Liste fehlt."
          level3:
            en: "One list shows for each site what is required, who is responsible and whether the requirement is met. It is updated at least once a year."
            de: "Eine Liste zeigt für jeden Standort, was verlangt wird, wer verantwortlich ist und ob es erfüllt ist. Sie wird mindestens jährlich aktualisiert."
          level4:
            en: "Whatever isn't met yet has a plan and a due date. Proof is collected throughout the year, and employees have practised reporting an incident to the authorities on time."
            de: "Für alles, was noch nicht erfüllt ist, gibt es einen Plan und eine Frist. Nachweise werden das ganze Jahr über gesammelt, und das fristgerechte Melden von Vorfällen an Behörden wurde geübt."
          level5:
            en: "New requirements are planned for before they take effect. If several laws or customers ask for the same thing, it is done and proven once."
            de: "Neue Anforderungen sind eingeplant, bevor sie gelten. Verlangen mehrere Gesetze oder Kunden dasselbe, wird es einmal umgesetzt und einmal nachgewiesen."
        recommendation:
          level1:
            en: "List everything that customers, insurers and authorities have asked for in the last two years."
            de: "Alles auflisten, was Kunden, Versicherungen und Behörden in den letzten zwei Jahren verlangt haben."
          level2:
            en: "Complete the list with the legal department, and name a responsible person for each requirement."
            de: "Die Liste mit der Rechtsabteilung vervollständigen und je Anforderung eine verantwortliche Person benennen."
          level3:
            en: "Set a date by which each missing requirement will be met, and keep all proof in one place."
            de: "Für jede noch nicht erfüllte Anforderung eine Frist setzen und alle Nachweise an einem Ort ablegen."
          level4:
            en: "Follow new laws while they are still being drafted, and note for each security measure which requirements it meets."
            de: "Neue Gesetze schon im Entwurf verfolgen und zu jeder Schutzmaßnahme notieren, welche Anforderungen sie erfüllt."
      - id: governance.suppliers
        kind: question
        ref: GO5
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Security requirements for suppliers", de: "Sicherheitsanforderungen an Lieferanten"}
        text:
          en: "Do IT suppliers and machine builders have to meet IT security requirements?"
          de: "Müssen IT-Dienstleister und Maschinenbauer Anforderungen an die IT-Sicherheit erfüllen?"
        guidance:
          en: "Take one IT service provider and one machine builder that maintains machines over the internet. What does the contract say about IT security, what can they reach, and when was this last checked?"
          de: "Einen IT-Dienstleister und einen Maschinenbauer auswählen, der Maschinen über das Internet wartet. Was regelt der Vertrag zur IT-Sicherheit, worauf können sie zugreifen, und wann wurde das zuletzt geprüft?"
        anchors:
          level1:
            en: "IT security plays no part in purchasing. Suppliers get whatever access to systems they ask for."
            de: "IT-Sicherheit spielt im Einkauf keine Rolle. Wer als Dienstleister Zugriff auf Systeme verlangt, bekommt ihn."
          level2:
            en: "Large IT providers sign a general clause on IT security. Machine builders don't."
            de: "Große IT-Dienstleister unterschreiben eine allgemeine Klausel zur IT-Sicherheit. Maschinenbauer tun das nicht."
          level3:
            en: "The organisation has identified its most important suppliers. Their contracts cover IT security, reporting of incidents and access to systems. Orders for new machines include written IT security requirements."
            de: "Es ist festgelegt, welche Lieferanten am wichtigsten sind. Ihre Verträge regeln IT-Sicherheit, Meldung von Vorfällen und Zugriff auf Systeme. Bestellungen neuer Maschinen enthalten schriftliche Anforderungen an die IT-Sicherheit."
          level4:
            en: "The most important suppliers are checked every year. New machines are accepted only after their IT security has been tested."
            de: "Die wichtigsten Lieferanten werden jährlich überprüft. Neue Maschinen werden erst abgenommen, wenn ihre IT-Sicherheit getestet ist."
          level5:
            en: "Contracts have been changed or ended because of such checks. An exercise has played through the loss of an important supplier."
            de: "Wegen solcher Prüfungen wurden Verträge geändert oder beendet. Der Ausfall eines wichtigen Lieferanten wurde in einer Übung durchgespielt."
        recommendation:
          level1:
            en: "List all suppliers with access to systems or machines, and mark the ten most critical."
            de: "Alle Lieferanten mit Zugriff auf Systeme oder Maschinen auflisten und die zehn kritischsten markieren."
          level2:
            en: "Write standard security terms for IT services and for machines, and use them in every new purchase."
            de: "Einheitliche Sicherheitsklauseln für IT-Dienstleistungen und für Maschinen formulieren und bei jeder neuen Beschaffung verwenden."
          level3:
            en: "Review critical suppliers every year, and test the IT security of new machines before you accept them."
            de: "Kritische Lieferanten jährlich überprüfen und die IT-Sicherheit neuer Maschinen vor der Abnahme testen."
          level4:
            en: "Run an exercise on losing one IT provider and one machine builder, and adjust the contracts."
            de: "Den Ausfall eines IT-Dienstleisters und eines Maschinenbauers durchspielen und die Verträge anpassen."
      - id: governance.it-ot
        kind: question
        ref: GO6
        assessable: true
        scale: level
        tags: [ot]
        na_needs: reason
        title: {en: "Cooperation between IT and production", de: "Zusammenarbeit von IT und Produktion"}
        text:
          en: "Do the IT department and production work together on IT security?"
          de: "Arbeiten IT-Abteilung und Produktion bei der IT-Sicherheit zusammen?"
        guidance:
          en: "Ask a maintenance engineer how they learn of IT changes in the plant network. Ask IT how it learns of changes by maintenance."
          de: "In der Instandhaltung fragen, wie sie von Änderungen der IT am Werksnetz erfährt. Die IT fragen, wie sie von Änderungen der Instandhaltung erfährt."
        anchors:
          level1:
            en: "IT and production make changes without telling each other. Machines have stopped as a result."
            de: "IT und Produktion nehmen Änderungen vor, ohne einander zu informieren. Dadurch standen schon Maschinen still."
          level2:
            en: "Cooperation depends on personal contacts and starts when there is a problem."
            de: "Die Zusammenarbeit hängt von persönlichen Kontakten ab und beginnt erst bei Problemen."
          level3:
            en: "A document says who looks after the plant network, remote access, updates and incidents. IT and production meet at least quarterly."
            de: "Es ist schriftlich geregelt, wer sich um Werksnetz, Fernzugriff, Updates und Vorfälle kümmert. IT und Produktion treffen sich mindestens vierteljährlich."
          level4:
            en: "Changes that affect both sides need approval from both. A named person settles disputes within days, and incidents are reviewed jointly."
            de: "Änderungen, die beide Seiten betreffen, brauchen die Freigabe beider. Eine benannte Person entscheidet Streitfälle innerhalb weniger Tage, und Vorfälle werden gemeinsam nachbereitet."
          level5:
            en: "IT and production have common goals, and employees have worked on the other side for a time. New production lines are planned together from the first draft."
            de: "IT und Produktion haben gemeinsame Ziele, und Beschäftigte haben zeitweise auf der anderen Seite gearbeitet. Neue Produktionslinien werden vom ersten Entwurf an gemeinsam geplant."
        recommendation:
          level1:
            en: "Bring IT and maintenance of one plant together for two hours, and list the changes that must always be announced."
            de: "IT und Instandhaltung eines Werks für zwei Stunden zusammenbringen und auflisten, welche Änderungen immer anzukündigen sind."
          level2:
            en: "Document who is responsible for what between IT and production, and schedule a quarterly meeting."
            de: "Zuständigkeiten zwischen IT und Produktion dokumentieren und ein vierteljährliches Treffen ansetzen."
          level3:
            en: "Require joint approval for changes that affect both sides, and name one person to settle disputes."
            de: "Für Änderungen, die beide Seiten betreffen, eine gemeinsame Freigabe einführen und eine Person für Streitfälle benennen."
          level4:
            en: "Agree shared figures, and plan the next production line jointly."
            de: "Gemeinsame Kennzahlen vereinbaren und die nächste Produktionslinie gemeinsam planen."
  - id: risk
    kind: dimension
    text: {en: "Risk management", de: "Risikomanagement"}
    guidance:
      en: "What the organisation depends on, what could go wrong, what it would cost, and what is done about it."
      de: "Wovon die Organisation abhängt, was schiefgehen könnte, was es kosten würde und was dagegen getan wird."
    children:
      - id: risk.it-assets
        kind: question
        ref: RI1
        assessable: true
        scale: level
        tags: [it]
        na_needs: reason
        title: {en: "Office IT inventory", de: "Inventar der Büro-IT"}
        text:
          en: "Is there a complete list of the devices, online services and data used in offices?"
          de: "Gibt es eine vollständige Liste der Geräte, Online-Dienste und Daten in den Büros?"
        guidance:
          en: "Such a list is called an inventory. Pick a laptop, a cloud service and a shared folder at random, and look for them in it. Does it say who is responsible and how important each one is?"
          de: "So eine Liste heißt Verzeichnis oder Inventar. Einen Laptop, einen Cloud-Dienst und einen gemeinsamen Ordner zufällig auswählen und darin suchen. Steht dabei, wer verantwortlich ist und wie wichtig sie sind?"
        anchors:
          level1:
            en: "There is no list. Systems are often noticed only when they fail."
            de: "Es gibt keine Liste. Manche Systeme werden erst bemerkt, wenn sie nicht mehr laufen."
          level2:
            en: "Purchasing or IT support keeps partial lists. Cloud services and data are missing."
            de: "Einkauf oder IT-Support führen Teillisten. Cloud-Dienste und Daten fehlen."
          level3:
            en: "One inventory lists devices, services and important data. It says who is responsible for each and how important it is, and is updated as part of daily work."
            de: "Ein Verzeichnis enthält Geräte, Dienste und wichtige Daten. Es nennt die verantwortliche Person und die Wichtigkeit und wird im Arbeitsalltag laufend aktualisiert."
          level4:
            en: "At least once a month, the inventory is compared automatically with what is active in the network. Unknown devices and services are investigated."
            de: "Mindestens monatlich wird das Verzeichnis automatisch mit dem verglichen, was im Netz aktiv ist. Unbekannte Geräte und Dienste werden geklärt."
          level5:
            en: "New devices and services get access only once they are in the inventory. Updates, alerts and the order of recovery are based on it."
            de: "Neue Geräte und Dienste erhalten erst Zugriff, wenn sie im Verzeichnis stehen. Updates, Alarme und die Reihenfolge der Wiederherstellung richten sich danach."
        recommendation:
          level1:
            en: "Combine the devices known to IT support and the services found in invoices in one list."
            de: "Die dem IT-Support bekannten Geräte und die Dienste aus den Rechnungen in einer Liste zusammenführen."
          level2:
            en: "Add to each entry who is responsible and how important it is, and make updating the list part of purchasing and support."
            de: "Zu jedem Eintrag verantwortliche Person und Wichtigkeit ergänzen und die Pflege der Liste in Einkauf und Support verankern."
          level3:
            en: "Every month, compare the inventory with the devices that were active in the network and the services that people signed in to."
            de: "Das Verzeichnis monatlich mit den Geräten vergleichen, die im Netz aktiv waren, und mit den Diensten, bei denen sich Beschäftigte angemeldet haben."
          level4:
            en: "Allow network access and sign-in only for devices and services in the inventory."
            de: "Netzzugang und Anmeldung nur für Geräte und Dienste aus dem Verzeichnis erlauben."
      - id: risk.ot-assets
        kind: question
        ref: RI2
        assessable: true
        scale: level
        tags: [ot]
        na_needs: reason
        title: {en: "Inventory of production systems", de: "Inventar der Produktionssysteme"}
        text:
          en: "Is there a complete list of the computers and controllers that run your machines?"
          de: "Gibt es eine vollständige Liste der Computer und Steuerungen, mit denen die Maschinen laufen?"
        guidance:
          en: "Include controllers, operator panels, drives and industrial computers. Stand at a machine, and look for its controller in the list, with software version and network address."
          de: "Gemeint sind Steuerungen, Bedienpanels, Antriebe und Industrie-PCs. An einer Maschine prüfen, ob ihre Steuerung mit Softwareversion und Netzwerkadresse in der Liste steht."
        anchors:
          level1:
            en: "Only the documents in the control cabinet show what is installed, and they may be out of date."
            de: "Nur die Unterlagen im Schaltschrank zeigen, was verbaut ist, und sie können veraltet sein."
          level2:
            en: "Some production lines have their own lists, often from the time when they were built."
            de: "Einzelne Produktionslinien haben eigene Listen, oft noch aus der Zeit, in der sie gebaut wurden."
          level3:
            en: "Each plant has a list of devices with version, address, purpose and responsible person. Maintenance records every change."
            de: "Jedes Werk hat eine Liste der Geräte mit Version, Adresse, Zweck und verantwortlicher Person. Die Instandhaltung trägt jede Änderung ein."
          level4:
            en: "Once a year or more often, the list is compared with what is really there, by walking through the plant or with software that watches the network. It shows which devices have software with known security flaws."
            de: "Die Liste wird mindestens jährlich mit dem verglichen, was tatsächlich da ist, bei einem Rundgang oder mit einer Software, die das Netz beobachtet. Sie zeigt, welche Geräte Software mit bekannten Sicherheitslücken haben."
          level5:
            en: "New or changed devices are noticed within a day. The list is used to plan spare parts and updates, and which machines to disconnect in an emergency."
            de: "Neue oder geänderte Geräte fallen innerhalb eines Tages auf. Anhand der Liste werden Ersatzteile und Updates geplant und welche Maschinen im Notfall vom Netz getrennt werden."
        recommendation:
          level1:
            en: "Walk along the most important line with maintenance, and list each device with version and address."
            de: "Mit der Instandhaltung die wichtigste Linie abgehen und jedes Gerät mit Version und Adresse erfassen."
          level2:
            en: "Extend the list to all lines of the plant, and make recording changes part of every maintenance order."
            de: "Die Liste auf alle Linien des Werks ausweiten und das Eintragen von Änderungen in jeden Instandhaltungsauftrag aufnehmen."
          level3:
            en: "Use software that watches the plant network without disturbing the machines, and compare what it finds with the list."
            de: "Das Werksnetz mit einer Software beobachten, die keine Maschinen stört, und die Ergebnisse mit der Liste vergleichen."
          level4:
            en: "Have an alarm raised when an unknown device appears. Use the list to plan spare parts, and which machines to disconnect in an emergency."
            de: "Einen Alarm für unbekannte Geräte einrichten. Anhand der Liste Ersatzteile planen und festlegen, welche Maschinen im Notfall vom Netz getrennt werden."
      - id: risk.assessment
        kind: question
        ref: RI3
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "IT risk assessment", de: "Bewertung von IT-Risiken"}
        text:
          en: "Does the organisation regularly assess its IT security risks?"
          de: "Bewertet die Organisation regelmäßig ihre IT-Sicherheitsrisiken?"
        guidance:
          en: "An IT security risk is, for example, that hackers stop a production line or steal drawings. Pick one such risk from an office and one from production. Would the plant manager agree with the damage stated?"
          de: "Ein IT-Sicherheitsrisiko ist zum Beispiel, dass Hacker eine Produktionslinie stoppen oder Zeichnungen stehlen. Je ein solches Risiko aus dem Büro und aus der Produktion auswählen. Hält die Werksleitung den genannten Schaden für realistisch?"
        anchors:
          level1:
            en: "Risks aren't assessed. Concerns come up in passing."
            de: "Risiken werden nicht bewertet. Bedenken kommen nebenbei zur Sprache."
          level2:
            en: "Risks were collected once for an audit or an insurer, mostly for office IT."
            de: "Risiken wurden einmal für ein Audit oder eine Versicherung gesammelt, überwiegend zur Büro-IT."
          level3:
            en: "At least once a year, the risks of all sites are assessed with one method, together with the departments. It covers downtime, injuries, product quality and data."
            de: "Mindestens jährlich werden die Risiken aller Standorte mit derselben Methode und gemeinsam mit den Abteilungen bewertet. Berücksichtigt werden Stillstand, Verletzungen, Produktqualität und Daten."
          level4:
            en: "New projects, security flaws and incidents lead to a new assessment. The person responsible for a risk reports every quarter."
            de: "Neue Projekte, Sicherheitslücken und Vorfälle führen zu einer neuen Bewertung. Wer für ein Risiko verantwortlich ist, berichtet vierteljährlich."
          level5:
            en: "Assessments are compared with actual incidents and near misses. For the largest risks, the lowest and highest possible costs are estimated, and this has changed decisions."
            de: "Bewertungen werden mit tatsächlichen Vorfällen und Beinahe-Vorfällen verglichen. Für die größten Risiken ist geschätzt, was sie mindestens und höchstens kosten würden, und das hat Entscheidungen verändert."
        recommendation:
          level1:
            en: "Spend two hours with production, IT and finance, and list the ten events that would stop operations or injure people."
            de: "Sich zwei Stunden mit Produktion, IT und Finanzen zusammensetzen und die zehn Ereignisse auflisten, die den Betrieb stoppen oder Menschen verletzen würden."
          level2:
            en: "Agree one assessment method for all sites that includes downtime and safety of people."
            de: "Eine Bewertungsmethode für alle Standorte vereinbaren, die Stillstand und Sicherheit von Menschen berücksichtigt."
          level3:
            en: "Have the people responsible for risks report every quarter, and add a risk check to the start of each project."
            de: "Risikoverantwortliche vierteljährlich berichten lassen und zu Beginn jedes Projekts die Risiken prüfen."
          level4:
            en: "Estimate the cost of the five largest risks, and compare it with actual losses."
            de: "Die Kosten der fünf größten Risiken schätzen und mit tatsächlichen Schäden vergleichen."
      - id: risk.treatment
        kind: question
        ref: RI4
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Treatment of IT risks", de: "Behandlung von IT-Risiken"}
        text:
          en: "Once an IT security risk is known, is something done about it?"
          de: "Wird etwas unternommen, wenn ein IT-Sicherheitsrisiko bekannt ist?"
        guidance:
          en: "Take three high risks from the last assessment. Who decided what, by when, and what is the status today?"
          de: "Ein solches Risiko ist zum Beispiel, dass Hacker eine Produktionslinie stoppen. Drei hohe Risiken aus der letzten Bewertung auswählen. Wer hat was bis wann entschieden, und wie ist der Stand heute?"
        anchors:
          level1:
            en: "There is no follow-up. The list of risks is filed away."
            de: "Es geschieht nichts weiter. Die Risikoliste wird abgelegt."
          level2:
            en: "Some risks lead to projects, if an individual pushes for them."
            de: "Aus manchen Risiken werden Projekte, wenn sich jemand dafür einsetzt."
          level3:
            en: "Each high risk has a responsible person and a decision: reduce it, insure it, avoid it or accept it. Actions have due dates, and written rules say who may accept which risks."
            de: "Jedes hohe Risiko hat eine verantwortliche Person und eine Entscheidung: verringern, versichern, vermeiden oder akzeptieren. Maßnahmen haben Fristen, und es ist schriftlich festgehalten, wer welche Risiken akzeptieren darf."
          level4:
            en: "Progress is reviewed at least quarterly, and top management hears of overdue actions. Accepted risks have an end date."
            de: "Der Fortschritt wird mindestens vierteljährlich überprüft, und die Geschäftsleitung erfährt von überfälligen Maßnahmen. Akzeptierte Risiken haben ein Enddatum."
          level5:
            en: "Each completed action is followed by a check of whether the risk has fallen. Actions without effect are replaced."
            de: "Nach jeder abgeschlossenen Maßnahme wird geprüft, ob das Risiko gesunken ist. Wirkungslose Maßnahmen werden ersetzt."
        recommendation:
          level1:
            en: "Choose the five highest risks, and assign a responsible person and a decision to each."
            de: "Die fünf höchsten Risiken auswählen und jeweils eine verantwortliche Person und eine Entscheidung festlegen."
          level2:
            en: "Document who may accept which risks, and set due dates for all actions."
            de: "Dokumentieren, wer welche Risiken akzeptieren darf, und für alle Maßnahmen Fristen setzen."
          level3:
            en: "Review actions every quarter, and tell top management about overdue ones."
            de: "Maßnahmen vierteljährlich überprüfen und überfällige der Geschäftsleitung melden."
          level4:
            en: "Check the effect of each completed action after six months."
            de: "Die Wirkung jeder abgeschlossenen Maßnahme nach sechs Monaten prüfen."
      - id: risk.weaknesses
        kind: question
        ref: RI5
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Vulnerability management", de: "Schwachstellenmanagement"}
        text:
          en: "Are security flaws in systems and machines found and fixed?"
          de: "Werden Sicherheitslücken in IT-Systemen und Maschinen gefunden und geschlossen?"
        guidance:
          en: "A security flaw, or vulnerability, is a mistake in software that attackers can use. Manufacturers warn of them. Take one recent serious warning: when was it read, who decided, and when was the flaw fixed?"
          de: "Eine Sicherheitslücke ist ein Fehler in Software, den Angreifer ausnutzen können. Hersteller warnen davor. Eine aktuelle schwerwiegende Warnung auswählen: Wann wurde sie gelesen, wer entschied, und wann wurde die Lücke geschlossen?"
        anchors:
          level1:
            en: "Security flaws become known from the news or after an incident."
            de: "Sicherheitslücken werden aus den Nachrichten oder nach einem Vorfall bekannt."
          level2:
            en: "Manufacturers' warnings are read now and then for office systems, and not at all for machines."
            de: "Warnungen der Hersteller werden für Bürosysteme gelegentlich gelesen, für Maschinen gar nicht."
          level3:
            en: "Warnings are followed for all systems in use. Systems are scanned for flaws, except where this could disrupt a machine. Each serious flaw has a responsible person and a due date. A machine that can't be updated is protected in another way, such as a separate network."
            de: "Warnungen werden für alle genutzten Systeme verfolgt. Eine Software sucht nach Lücken, außer wo das Maschinen stören könnte. Jede schwere Lücke hat eine verantwortliche Person und eine Frist. Lässt sich eine Maschine nicht aktualisieren, wird sie auf andere Weise geschützt, etwa durch ein getrenntes Netz."
          level4:
            en: "The more serious a flaw, the shorter the deadline. The organisation tracks whether each site meets the deadlines. A flaw that attackers already use at other companies is handled like an incident."
            de: "Je schwerer die Lücke, desto kürzer die Frist. Für jeden Standort wird gemessen, ob Fristen eingehalten werden. Lücken, die Angreifer bei anderen Unternehmen bereits ausnutzen, werden wie ein Vorfall behandelt."
          level5:
            en: "Causes are removed: systems that are too old are replaced, and production lines have planned times for updates. For two years, the number of flaws that stay open for long has been falling."
            de: "Die Ursachen werden beseitigt: Zu alte Systeme werden ersetzt, und Produktionslinien haben feste Zeiten für Updates. Die Zahl der Lücken, die lange offen bleiben, sinkt seit zwei Jahren."
        recommendation:
          level1:
            en: "Subscribe to the security warnings of your most important manufacturers, and decide who reads them."
            de: "Die Sicherheitshinweise der wichtigsten Hersteller abonnieren und festlegen, wer sie liest."
          level2:
            en: "Scan office and server networks for flaws every month. For machines, compare the versions of the controllers with the manufacturers' warnings."
            de: "Büro- und Servernetze monatlich mit einer Software nach Lücken durchsuchen. Bei Maschinen die Versionen der Steuerungen mit den Warnungen der Hersteller vergleichen."
          level3:
            en: "Agree deadlines, shorter ones for serious flaws, and measure for each site whether they are met."
            de: "Fristen vereinbaren, kürzere für schwere Lücken, und für jeden Standort messen, ob sie eingehalten werden."
          level4:
            en: "Plan the replacement of systems that can no longer be updated, and report how many flaws have been open for a long time."
            de: "Den Ersatz von Systemen planen, die keine Updates mehr erhalten, und berichten, wie viele Lücken schon lange offen sind."
      - id: risk.process-impact
        kind: question
        ref: RI6
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Tolerable IT downtime", de: "Tolerierbare IT-Ausfallzeiten"}
        text:
          en: "Do you know how long each department and production line can work without its IT systems?"
          de: "Ist bekannt, wie lange jede Abteilung und jede Produktionslinie ohne IT-Systeme arbeiten kann?"
        guidance:
          en: "Ask a plant manager how long production can run without the planning system, and ask IT how long a restore takes. Compare the answers."
          de: "Eine Werksleitung fragen, wie lange die Produktion ohne Planungssystem laufen kann, und die IT, wie lange eine Wiederherstellung dauert. Die Antworten vergleichen."
        anchors:
          level1:
            en: "This is unknown. All systems are treated as equally important."
            de: "Das ist nicht bekannt. Alle Systeme gelten als gleich wichtig."
          level2:
            en: "IT has its own view of what is important. The departments haven't been asked."
            de: "Die IT hat eine eigene Einschätzung, was wichtig ist. Die Abteilungen wurden nicht gefragt."
          level3:
            en: "For all important activities, the departments have agreed how long systems may be down and how much data may be lost. A list shows which systems the work depends on."
            de: "Für alle wichtigen Tätigkeiten ist mit den Abteilungen vereinbart, wie lange Systeme ausfallen und wie viele Daten verloren gehen dürfen. Es ist schriftlich festgehalten, welche Systeme dafür nötig sind."
          level4:
            en: "These times are compared with how long a restore took in tests. If it takes too long, corrective action is agreed."
            de: "Diese Zeiten werden damit verglichen, wie lange die Wiederherstellung in Tests gedauert hat. Dauert sie zu lange, wird entschieden, was zu tun ist."
          level5:
            en: "The times are reviewed after every major change and every real outage. They determine where money goes and what is restored first."
            de: "Die Zeiten werden nach jeder größeren Änderung und jedem echten Ausfall überprüft. Sie bestimmen, wofür Geld ausgegeben und was zuerst wiederhergestellt wird."
        recommendation:
          level1:
            en: "Ask the heads of five departments or production lines after how many hours without IT the damage begins, and when it becomes serious."
            de: "Die Verantwortlichen von fünf Abteilungen oder Linien fragen, nach wie vielen Stunden ohne IT ein Schaden entsteht und ab wann er schwer wird."
          level2:
            en: "Write down for all important work how long it can go on without IT, and which systems and people it needs."
            de: "Für alle wichtigen Tätigkeiten festhalten, wie lange sie ohne IT möglich sind und welche Systeme und Personen sie brauchen."
          level3:
            en: "Compare these times with how long a restore took in a test. Where it takes too long, decide what to do."
            de: "Diese Zeiten damit vergleichen, wie lange die Wiederherstellung im Test gedauert hat. Wo es zu lange dauert, entscheiden, was zu tun ist."
          level4:
            en: "After each outage, check whether the times are still right, and use them to plan what to buy next."
            de: "Nach jedem Ausfall prüfen, ob die Zeiten noch stimmen, und sie bei der nächsten Investitionsplanung nutzen."
  - id: controls
    kind: dimension
    text: {en: "Security controls", de: "Schutzmaßnahmen"}
    guidance:
      en: "The protective measures themselves: access, devices, networks, machines, updates, backups and monitoring."
      de: "Die Maßnahmen selbst: Zugriffe, Geräte, Netze, Maschinen, Updates, Backups und Überwachung."
    children:
      - id: controls.accounts
        kind: question
        ref: CO1
        assessable: true
        essential: true
        scale: level
        tags: [it]
        na_needs: reason
        title: {en: "Sign-in and access rights", de: "Anmeldung und Zugriffsrechte"}
        text:
          en: "Can each employee use only the office systems and data that they need?"
          de: "Können Beschäftigte nur die Bürosysteme und Daten nutzen, die sie brauchen?"
        guidance:
          en: "Pick an employee who changed departments, and look at what they can still open. For email, remote access and the finance system, ask whether a password alone is enough to sign in."
          de: "Eine Person auswählen, die die Abteilung gewechselt hat, und ansehen, was sie noch öffnen kann. Für E-Mail, Fernzugriff und Finanzsystem fragen, ob zur Anmeldung ein Passwort allein genügt."
        anchors:
          level1:
            en: "Passwords are the only protection, and some are shared. Rights are added but never removed."
            de: "Passwörter sind der einzige Schutz, und einige werden gemeinsam genutzt. Neue Rechte kommen hinzu, alte bleiben bestehen."
          level2:
            en: "Some services ask for a second factor as well as the password, such as a code from an app. Administrators use their everyday account for administration."
            de: "Einige Dienste verlangen neben dem Passwort einen zweiten Faktor, etwa einen Code aus einer App. Wer Systeme verwaltet, nutzt dafür das alltägliche Konto."
          level3:
            en: "Remote access and administration always need a second factor, and administrators have a separate account for this work. Rights depend on the job and are reviewed once a year."
            de: "Fernzugriffe und administrative Zugriffe erfordern immer einen zweiten Faktor, und für administrative Aufgaben gibt es getrennte Konten. Rechte richten sich nach der Aufgabe und werden jährlich überprüft."
          level4:
            en: "One account opens all systems, and leavers lose it on the same day. Rights are reviewed every six months, and unusual sign-ins are investigated."
            de: "Ein Konto gilt für alle Systeme, und wer geht, verliert es am selben Tag. Rechte werden halbjährlich überprüft, und ungewöhnlichen Anmeldungen wird nachgegangen."
          level5:
            en: "Even a fake website can't steal the sign-in, because it needs a security key or passkey. Administrator rights are granted for a few hours at a time, and unused rights expire automatically."
            de: "Auch eine gefälschte Website kann die Anmeldung nicht stehlen, weil sie einen Sicherheitsschlüssel oder Passkey verlangt. Administratorrechte gelten nur für wenige Stunden, und ungenutzte Rechte laufen automatisch ab."
        recommendation:
          level1:
            en: "For email and remote access, require everyone to use a second factor as well as the password."
            de: "Bei E-Mail und Fernzugriff von allen einen zweiten Faktor neben dem Passwort verlangen."
          level2:
            en: "Give administrators separate accounts, and define roles that are reviewed once a year."
            de: "Getrennte Administratorkonten einführen und Rollen festlegen, die jährlich überprüft werden."
          level3:
            en: "Connect the remaining systems to central sign-in, and have accounts closed automatically as soon as HR records that someone has left."
            de: "Die übrigen Systeme an die zentrale Anmeldung anbinden und Konten automatisch schließen lassen, sobald die Personalabteilung einen Austritt einträgt."
          level4:
            en: "Grant administrator rights only for a few hours at a time, and introduce sign-in with security keys or passkeys."
            de: "Administratorrechte nur noch für wenige Stunden vergeben und die Anmeldung mit Sicherheitsschlüssel oder Passkey einführen."
      - id: controls.machine-access
        kind: question
        ref: CO2
        assessable: true
        scale: level
        tags: [ot]
        na_needs: reason
        title: {en: "Access to machine programs", de: "Zugriff auf Maschinenprogramme"}
        text:
          en: "Can only authorised people change how a machine is programmed?"
          de: "Können nur Berechtigte ändern, wie eine Maschine programmiert ist?"
        guidance:
          en: "Look at a machine's operator panel. Is a user always signed in? Ask who has the software for programming the controller, and who knows its password."
          de: "Das Bedienpanel einer Maschine ansehen. Ist dort ständig jemand angemeldet? Fragen, wer die Software zum Programmieren der Steuerung hat und wer ihr Passwort kennt."
        anchors:
          level1:
            en: "Operator panels and controllers have no password, or still use the manufacturer's default."
            de: "Bedienpanels und Steuerungen haben kein Passwort oder noch das Standardpasswort des Herstellers."
          level2:
            en: "The whole shift shares the passwords, and former employees know them too. Individual employees have their own laptops for programming machines."
            de: "Die ganze Schicht teilt sich die Passwörter, und auch ehemalige Beschäftigte kennen sie. Einzelne haben eigene Laptops zum Programmieren der Maschinen."
          level3:
            en: "Operators can run a machine but not reprogram it. Default passwords have been changed wherever possible. The IT department manages the computers used for programming, and key switches on controllers prevent changes."
            de: "Wer eine Maschine bedient, kann sie nicht umprogrammieren. Standardpasswörter sind geändert, wo immer es geht. Die IT verwaltet die Computer zum Programmieren, und Schlüsselschalter an den Steuerungen verhindern Änderungen."
          level4:
            en: "Every program change can be traced to a person, and the program is compared with an approved copy. Leavers and service providers lose access on their last day."
            de: "Bei jeder Programmänderung ist bekannt, von wem sie stammt, und das Programm wird mit einer freigegebenen Kopie verglichen. Ehemalige Beschäftigte und Dienstleister haben ab ihrem letzten Tag keinen Zugriff mehr."
          level5:
            en: "Unapproved program changes trigger an alarm, and only people on shift with the right training have access. Machines without passwords are protected in another way, such as a locked cabinet."
            de: "Nicht freigegebene Programmänderungen lösen einen Alarm aus, und Zugriff hat nur, wer Schicht hat und dafür geschult ist. Maschinen ohne Passwortschutz sind anders geschützt, etwa durch abgeschlossene Schränke."
        recommendation:
          level1:
            en: "Change the default passwords of all devices that can be reached over the network, and lock the computers for programming machines when they aren't in use."
            de: "Die Standardpasswörter aller über das Netz erreichbaren Geräte ändern und Computer zum Programmieren der Maschinen bei Nichtgebrauch sperren."
          level2:
            en: "Let operators run a machine but not reprogram it, and list who has software for programming machines."
            de: "Dafür sorgen, dass sich Maschinen mit den Rechten zum Bedienen nicht umprogrammieren lassen, und erfassen, wer Software zum Programmieren hat."
          level3:
            en: "Store approved programs centrally, and compare them with the machines every quarter."
            de: "Freigegebene Programme zentral ablegen und vierteljährlich mit den Maschinen vergleichen."
          level4:
            en: "Have an alarm raised when a machine's program is changed without an approved order."
            de: "Einen Alarm einrichten, wenn ein Maschinenprogramm ohne freigegebenen Auftrag geändert wird."
      - id: controls.devices
        kind: question
        ref: CO3
        assessable: true
        scale: level
        tags: [it]
        na_needs: reason
        title: {en: "Secure device configuration", de: "Sichere Gerätekonfiguration"}
        text:
          en: "Are all laptops, servers and phones configured securely?"
          de: "Sind alle Laptops, Server und Smartphones sicher konfiguriert?"
        guidance:
          en: "Take three devices from different sites. Are they encrypted and protected against viruses? When were they last updated? Can users install whatever they like?"
          de: "Drei Geräte verschiedener Standorte auswählen. Sind sie verschlüsselt und vor Viren geschützt? Wann wurden sie zuletzt aktualisiert? Können Beschäftigte installieren, was sie wollen?"
        anchors:
          level1:
            en: "Each device is set up by hand. Users can change and install anything."
            de: "Jedes Gerät wird von Hand eingerichtet. Alle können alles ändern und installieren."
          level2:
            en: "New devices get standard settings. Older devices and servers differ, and warnings from virus protection aren't read."
            de: "Neue Geräte erhalten Standardeinstellungen. Ältere Geräte und Server weichen davon ab, und Warnungen des Virenschutzes liest niemand."
          level3:
            en: "The IT department manages all devices. They are encrypted, protected against viruses and set up according to written rules. Users can't install software on their own."
            de: "Die IT verwaltet alle Geräte. Sie sind verschlüsselt, vor Viren geschützt und nach schriftlichen Vorgaben eingerichtet. Software installieren kann nur die IT."
          level4:
            en: "IT sees which devices don't follow the rules and corrects them within days, and virus warnings are followed up. Servers run only approved software."
            de: "Die IT sieht, welche Geräte von den Vorgaben abweichen, und korrigiert sie innerhalb weniger Tage. Viruswarnungen wird nachgegangen, und auf Servern läuft nur freigegebene Software."
          level5:
            en: "Devices that don't follow the rules lose access automatically, and specialists test the settings with current attack methods. A device can be set up again in less than two hours."
            de: "Geräte, die von den Vorgaben abweichen, verlieren automatisch den Zugriff, und Fachleute testen die Einstellungen mit aktuellen Angriffsmethoden. Ein Gerät lässt sich in weniger als zwei Stunden neu aufsetzen."
        recommendation:
          level1:
            en: "Bring laptops under central management, starting with those of administrators and finance."
            de: "Laptops zentral verwalten, beginnend mit denen aus IT und Finanzabteilung."
          level2:
            en: "Encrypt and protect all devices, including servers, and remove users' administrator rights."
            de: "Alle Geräte einschließlich der Server verschlüsseln und schützen und im Alltag Administratorrechte entziehen."
          level3:
            en: "Have IT notice automatically when a device no longer follows the rules, and allow only approved software on servers."
            de: "Die IT automatisch benachrichtigen lassen, wenn ein Gerät von den Vorgaben abweicht, und auf Servern nur freigegebene Software zulassen."
          level4:
            en: "Give access only to devices that follow the rules, and practise setting up a device again quickly."
            de: "Nur Geräten Zugriff geben, die den Vorgaben entsprechen, und üben, ein Gerät schnell neu aufzusetzen."
      - id: controls.zones
        kind: question
        ref: CO4
        assessable: true
        essential: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Office and plant network separation", de: "Trennung von Büro- und Werksnetz"}
        text:
          en: "If an office computer catches a virus, are the machines in the plant protected?"
          de: "Sind die Maschinen im Werk geschützt, wenn ein Bürorechner einen Virus hat?"
        guidance:
          en: "Ask whether a desk computer can reach a machine, and whether a visitor's network socket leads to the server room. What blocks the way? Usually it is a firewall, a device that lets only certain connections through."
          de: "Fragen, ob ein Bürorechner eine Maschine erreicht und ob eine Netzwerkdose für Gäste zum Serverraum führt. Was versperrt den Weg? Meist ist es eine Firewall, ein Gerät, das nur bestimmte Verbindungen durchlässt."
        anchors:
          level1:
            en: "Offices and machines share one network, and everything can reach everything."
            de: "Büros und Maschinen teilen sich ein Netz, und alles ist von überall erreichbar."
          level2:
            en: "Some networks are separated, but the firewalls let a lot through, and no one has an overview."
            de: "Einige Netze sind getrennt, aber die Firewalls lassen viel durch, und niemand hat einen Überblick."
          level3:
            en: "Offices, servers, production and guests have separate networks. Between offices and production, only listed connections are allowed, and they pass through a checkpoint in between."
            de: "Büros, Server, Produktion und Gäste haben getrennte Netze. Zwischen Büros und Produktion sind nur aufgelistete Verbindungen erlaubt, und diese laufen über eine Kontrollstelle dazwischen."
          level4:
            en: "Each permitted connection has a known user and end date, and the list is reviewed once a year. Production lines are separated from each other, and blocked connections are examined."
            de: "Für jede erlaubte Verbindung ist bekannt, wer sie bis wann braucht, und die Liste wird jährlich überprüft. Auch Produktionslinien sind voneinander getrennt, und blockierte Verbindungen werden untersucht."
          level5:
            en: "Testers regularly try to get from one network into another. A plant can be disconnected and keep producing, and this has been practised."
            de: "Fachleute versuchen regelmäßig, von einem Netz in ein anderes zu gelangen. Ein Werk kann vom Netz getrennt werden und weiter produzieren; das wurde geübt."
        recommendation:
          level1:
            en: "Install a firewall between offices and production, even if it lets a lot through at first, and record which connections are used."
            de: "Zwischen Büros und Produktion eine Firewall einbauen, auch wenn ihre Regeln zunächst weit gefasst sind, und die Verbindungen protokollieren."
          level2:
            en: "List which connections are needed, what for and by whom, and block all others. Let offices and production exchange data only through a checkpoint in between."
            de: "Auflisten, wer welche Verbindung wofür braucht, und alle anderen sperren. Büros und Produktion Daten nur noch über eine Kontrollstelle dazwischen austauschen lassen."
          level3:
            en: "Separate the networks of the production lines from each other, and review once a year which connections are allowed."
            de: "Die Netze der Produktionslinien voneinander trennen und einmal im Jahr überprüfen, welche Verbindungen erlaubt sind."
          level4:
            en: "Have specialists try to get from an office computer to a machine, and practise disconnecting one plant."
            de: "Fachleute versuchen lassen, von einem Bürorechner aus eine Maschine zu erreichen, und üben, ein Werk vom Netz zu trennen."
      - id: controls.remote
        kind: question
        ref: CO5
        assessable: true
        essential: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Remote maintenance of machines", de: "Fernwartung von Maschinen"}
        text:
          en: "When technicians maintain machines from outside, does the plant control their access?"
          de: "Kontrolliert das Werk den Zugriff, wenn Maschinen von außen gewartet werden?"
        guidance:
          en: "Machine builders often connect over the internet. Count the ways in: routers, modems, remote maintenance software. Who opened the last connection, who watched it, and who closed it?"
          de: "Maschinenbauer schalten sich oft über das Internet auf. Die Wege zählen: Router, Modems, Fernwartungssoftware. Wer hat die letzte Verbindung geöffnet, wer hat sie beobachtet, und wer hat sie beendet?"
        anchors:
          level1:
            en: "There are no rules. Routers from machine builders are always connected."
            de: "Es gibt keine Regeln. Router von Maschinenbauern sind ständig verbunden."
          level2:
            en: "Employees use one protected way in. Service providers still use their own routers and software."
            de: "Beschäftigte nutzen einen geschützten Zugang. Dienstleister haben weiterhin eigene Router und Software."
          level3:
            en: "Everyone connects through one central gateway, with a personal account, a password and a second factor. The plant opens the connection for each maintenance job."
            de: "Alle verbinden sich über einen zentralen Zugang, mit persönlichem Konto und einem zweiten Faktor neben dem Passwort. Das Werk öffnet die Verbindung für jede Wartung einzeln."
          level4:
            en: "Sessions are recorded, and limited to an agreed time and machine. Every six months, the organisation checks for unknown access points. Accounts unused for 60 days are closed."
            de: "Sitzungen werden aufgezeichnet und sind auf eine vereinbarte Zeit und Maschine begrenzt. Halbjährlich wird nach unbekannten Zugängen gesucht, und seit 60 Tagen ungenutzte Konten werden geschlossen."
          level5:
            en: "Access is opened for a single job, after the technician's computer has been checked. Some of the recordings are reviewed, and no permanent connections remain."
            de: "Zugriff gibt es nur für einen einzelnen Auftrag, nachdem der Computer der Servicekraft geprüft wurde. Aufzeichnungen werden in Stichproben angesehen, und dauerhafte Verbindungen gibt es nicht mehr."
        recommendation:
          level1:
            en: "List all remote access points with each plant, and switch off those without a responsible person."
            de: "Mit jedem Werk alle Fernzugänge auflisten und diejenigen ohne verantwortliche Person abschalten."
          level2:
            en: "Route all employees and service providers through one central gateway that requires a second factor as well as the password. Open the connection for each maintenance job separately."
            de: "Für alle Beschäftigten und Dienstleister einen zentralen Zugang mit einem zweiten Faktor neben dem Passwort einführen und die Verbindung für jede Wartung einzeln öffnen."
          level3:
            en: "Record service providers' sessions, limit them to the machine concerned, and search for unknown access points."
            de: "Sitzungen von Dienstleistern aufzeichnen, auf die betroffene Maschine begrenzen und nach unbekannten Zugängen suchen."
          level4:
            en: "Link each session to a work order, and review a sample of the recordings."
            de: "Jede Sitzung mit einem Arbeitsauftrag verknüpfen und Aufzeichnungen stichprobenartig prüfen."
      - id: controls.updates
        kind: question
        ref: CO6
        assessable: true
        essential: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Security updates", de: "Sicherheitsupdates"}
        text:
          en: "Do computers and machines get security updates on time, or other protection if that isn't possible?"
          de: "Erhalten Computer und Maschinen rechtzeitig Sicherheitsupdates oder, wo das nicht geht, einen anderen Schutz?"
        guidance:
          en: "Security updates fix software flaws that attackers could exploit. Look at the oldest server and the oldest computer on a machine. When will they be replaced, and what protects them until then?"
          de: "Sicherheitsupdates beheben Fehler in Software, die Angreifer ausnutzen könnten. Den ältesten Server und den ältesten Computer an einer Maschine ansehen. Wann werden sie ersetzt, und was schützt sie bis dahin?"
        anchors:
          level1:
            en: "Updates are installed by chance or when something fails. Outdated systems run unprotected."
            de: "Updates werden zufällig installiert oder wenn etwas ausfällt. Veraltete Systeme laufen ungeschützt."
          level2:
            en: "Office computers update automatically. Servers are updated irregularly, machines never."
            de: "Bürorechner aktualisieren sich automatisch. Server werden unregelmäßig aktualisiert, Maschinen nie."
          level3:
            en: "Offices and servers have deadlines for updates. In production, tested updates are installed when machines stand still as planned. Outdated systems are cut off from other networks, and a plan sets out who replaces them and when."
            de: "Für Büros und Server gelten Fristen. In der Produktion werden getestete Updates zu geplanten Stillstandszeiten installiert. Veraltete Systeme sind von anderen Netzen getrennt, und es ist geplant, wer sie wann ersetzt."
          level4:
            en: "The organisation tracks how many updates each site installed on time. Urgent updates go faster. The protection of outdated systems is tested every year."
            de: "Für jeden Standort wird gemessen, wie viele Updates rechtzeitig waren. Dringende Updates gehen schneller. Der Schutz veralteter Systeme wird jährlich getestet."
          level5:
            en: "Replacing old technology is planned and budgeted years ahead. Sellers of machines must provide updates for as long as the machine is used. Fewer updates are overdue each year."
            de: "Der Ersatz alter Technik ist Jahre im Voraus geplant und bezahlt. Maschinenbauer müssen Updates liefern, solange die Maschine läuft. Jedes Jahr sind weniger Updates überfällig."
        recommendation:
          level1:
            en: "Turn on automatic updates for office computers, and list the systems that no longer get any."
            de: "Automatische Updates für Bürorechner einschalten und die Systeme auflisten, die keine mehr erhalten."
          level2:
            en: "Set deadlines for servers, and agree with the plants when machines can stand still for updates. Separate systems that are too old to update from other networks."
            de: "Fristen für Server festlegen und mit den Werken vereinbaren, wann Maschinen für Updates stillstehen können. Systeme, die für Updates zu alt sind, von anderen Netzen trennen."
          level3:
            en: "Measure for each site whether deadlines are met, and define a process for urgent updates."
            de: "Die Einhaltung der Fristen je Standort messen und einen Ablauf für dringende Updates festlegen."
          level4:
            en: "Add replacements to the investment plan, and ask manufacturers for updates for the life of a machine."
            de: "Den Ersatz in die Investitionsplanung aufnehmen und von Herstellern Updates über die Lebensdauer einer Maschine verlangen."
      - id: controls.media
        kind: question
        ref: CO7
        assessable: true
        scale: level
        tags: [ot]
        na_needs: reason
        title: {en: "USB sticks and service laptops", de: "USB-Sticks und Service-Laptops"}
        text:
          en: "Are USB sticks and laptops checked for viruses before they are connected to a machine?"
          de: "Werden USB-Sticks und Laptops auf Viren geprüft, bevor sie an eine Maschine angeschlossen werden?"
        guidance:
          en: "Watch a technician load a new program. Is there a station that checks USB sticks, a laptop on loan from the plant, or a locked port?"
          de: "Beobachten, wie eine Servicekraft ein neues Programm lädt. Gibt es eine Station, die USB-Sticks prüft, einen Leihlaptop des Werks oder einen gesperrten Anschluss?"
        anchors:
          level1:
            en: "Any USB stick and any laptop can be connected."
            de: "Jeder USB-Stick und jeder Laptop kann angeschlossen werden."
          level2:
            en: "Connecting unchecked devices is forbidden. The rule is broken daily, because there is no other way to transfer files."
            de: "Der Anschluss ungeprüfter Geräte ist verboten. Im Alltag wird das Verbot umgangen, weil es keinen anderen Übertragungsweg gibt."
          level3:
            en: "Every plant has loan laptops and a station that checks USB sticks, or another safe way to transfer files. Unused ports are locked, and technicians are told the rules at the gate."
            de: "Jedes Werk hat Leihlaptops und eine Station, die USB-Sticks prüft, oder einen anderen sicheren Übertragungsweg. Ungenutzte Anschlüsse sind gesperrt, und Servicekräfte erfahren die Regeln am Werkstor."
          level4:
            en: "Every check is recorded, and the stations get new virus definitions every day. Viruses found are reported and examined."
            de: "Jede Prüfung wird festgehalten, und die Stationen erhalten täglich neue Virenkennungen. Gefundene Viren werden gemeldet und untersucht."
          level5:
            en: "Machines accept only programs with a valid electronic signature or from a controlled source, and reject unknown devices. The rule is tested by leaving USB sticks lying around."
            de: "Maschinen nehmen nur Programme mit gültiger elektronischer Signatur oder aus einer kontrollierten Quelle an und weisen unbekannte Geräte ab. Ob die Regel wirkt, wird mit ausgelegten USB-Sticks getestet."
        recommendation:
          level1:
            en: "Set up one scanning station at the gate and a loan laptop for technicians."
            de: "Am Werkstor eine Prüfstation und einen Leihlaptop für Servicekräfte bereitstellen."
          level2:
            en: "Give maintenance a convenient way to transfer checked files, then lock unused ports."
            de: "Der Instandhaltung einen bequemen Weg für geprüfte Dateien geben und danach ungenutzte Anschlüsse sperren."
          level3:
            en: "Record each check and each virus found, and report them to the person responsible for IT security every month."
            de: "Prüfungen und gefundene Schadsoftware festhalten und monatlich an die Sicherheitsverantwortlichen melden."
          level4:
            en: "Let machines accept only programs with an electronic signature or from a controlled source, and test the rule unannounced."
            de: "Maschinen nur Programme mit elektronischer Signatur oder aus einer kontrollierten Quelle annehmen lassen und die Regel unangekündigt testen."
      - id: controls.mail-web
        kind: question
        ref: CO8
        assessable: true
        scale: level
        tags: [it]
        na_needs: reason
        title: {en: "Email and web protection", de: "Schutz von E-Mail und Internetzugang"}
        text:
          en: "Are employees protected against fraudulent emails and websites?"
          de: "Sind Beschäftigte vor betrügerischen E-Mails und Webseiten geschützt?"
        guidance:
          en: "Ask how many such emails were blocked last month, how many arrived, and how many employees reported. Ask whether an outsider can send an email that seems to come from your organisation."
          de: "Fragen, wie viele solche E-Mails im letzten Monat blockiert wurden, wie viele ankamen und wie viele Beschäftigte gemeldet haben. Fragen, ob Angreifer eine E-Mail senden können, die von der eigenen Organisation zu kommen scheint."
        anchors:
          level1:
            en: "Only the provider's standard filter is in place. Anyone can send emails in your organisation's name."
            de: "Es gibt nur den Standardfilter des Anbieters. Jeder kann E-Mails im Namen der Organisation versenden."
          level2:
            en: "Email and web filters are on, but no one maintains them. Emails with forged senders are only partly blocked."
            de: "E-Mail- und Webfilter sind eingeschaltet, aber niemand pflegt sie. Gefälschte Absender werden nur teilweise blockiert."
          level3:
            en: "Attachments and links are scanned, and programs hidden in Office files (macros) are blocked. Emails that outsiders send in your organisation's name are rejected. Employees can report a message with one click."
            de: "Anhänge und Links werden geprüft, und in Office-Dateien versteckte Programme (Makros) sind blockiert. E-Mails, die Unbefugte im Namen der Organisation senden, werden abgewiesen. Beschäftigte können Nachrichten mit einem Klick melden."
          level4:
            en: "Reports are answered within one working day, and reported messages are removed from all mailboxes. Settings are reviewed every quarter."
            de: "Meldungen werden innerhalb eines Arbeitstags beantwortet, und gemeldete Nachrichten werden aus allen Postfächern entfernt. Die Einstellungen werden vierteljährlich überprüft."
          level5:
            en: "Specialists test the protection with real attack methods, and attacks that got through have led to new rules. Payments and new bank details must be confirmed in a second way, such as a phone call."
            de: "Fachleute testen den Schutz mit echten Angriffsmethoden, und durchgekommene Angriffe haben zu neuen Regeln geführt. Zahlungen und neue Bankverbindungen müssen auf einem zweiten Weg bestätigt werden, etwa per Anruf."
        recommendation:
          level1:
            en: "Block programs hidden in Office files from the internet. Have IT set up the protection that exposes forged senders (SPF, DKIM and DMARC)."
            de: "Programme in Office-Dateien aus dem Internet blockieren. Die IT den Schutz einrichten lassen, der gefälschte Absender erkennbar macht (SPF, DKIM und DMARC)."
          level2:
            en: "Have emails with forged senders rejected, and give all employees a button for reporting suspicious messages."
            de: "E-Mails mit gefälschtem Absender abweisen lassen und allen Beschäftigten eine Schaltfläche geben, um Verdächtiges zu melden."
          level3:
            en: "Answer reports within one working day, and remove reported messages from all mailboxes."
            de: "Meldungen innerhalb eines Arbeitstags beantworten und gemeldete Nachrichten aus allen Postfächern entfernen."
          level4:
            en: "Test with current attack techniques every quarter, and have new bank details confirmed by phone."
            de: "Vierteljährlich mit aktuellen Angriffstechniken testen und neue Bankverbindungen telefonisch bestätigen lassen."
      - id: controls.backup
        kind: question
        ref: CO9
        assessable: true
        essential: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Backups", de: "Datensicherung"}
        text:
          en: "Could you restore data, servers and machine programs if attackers destroyed them?"
          de: "Ließen sich Daten, Server und Maschinenprogramme wiederherstellen, wenn Angreifer sie zerstören?"
        guidance:
          en: "Attackers often delete the backup copies first. Ask when a server and a machine program were last really restored. Could someone with a stolen administrator password delete all copies?"
          de: "Angreifer löschen oft zuerst die Sicherungskopien (Backups). Fragen, wann zuletzt ein Server und ein Maschinenprogramm wirklich wiederhergestellt wurden. Könnte jemand mit einem gestohlenen Administratorpasswort alle Kopien löschen?"
        anchors:
          level1:
            en: "Backups run but have never been restored. Machine programs are on laptops."
            de: "Backups laufen, wurden aber nie wiederhergestellt. Maschinenprogramme liegen auf Laptops."
          level2:
            en: "Servers are backed up, and single files are restored now and then. The backups are on the same network."
            de: "Server werden gesichert, und einzelne Dateien werden gelegentlich wiederhergestellt. Die Backups liegen im selben Netz."
          level3:
            en: "All important systems are backed up, including machine programs and settings. One copy can't be reached or changed with normal administrator rights, and restores are tested at every site once a year."
            de: "Alle wichtigen Systeme sind gesichert, auch Maschinenprogramme und Einstellungen. Eine Kopie ist mit normalen Administratorrechten weder erreichbar noch änderbar, und die Wiederherstellung wird an jedem Standort jährlich getestet."
          level4:
            en: "Restore times are measured against what the departments need, and the order of recovery is defined. Failed backups are fixed on the same day."
            de: "Es wird gemessen, ob die Wiederherstellung so schnell geht, wie die Abteilungen es brauchen, und es ist festgelegt, was zuerst kommt. Fehlgeschlagene Backups werden am selben Tag nachgeholt."
          level5:
            en: "A whole site, including production and the systems needed to sign in, has been restored in an exercise. Technology or plans were changed as a result."
            de: "Ein ganzer Standort wurde in einer Übung wiederhergestellt, auch die Produktion und die Systeme für die Anmeldung. Daraufhin wurden Technik oder Pläne geändert."
        recommendation:
          level1:
            en: "Keep one offline copy of the most important systems, and collect machine programs from the laptops."
            de: "Von den wichtigsten Systemen eine Offline-Kopie anlegen und Maschinenprogramme von den Laptops einsammeln."
          level2:
            en: "Protect one copy against deletion, and test one restore per site this year."
            de: "Eine Kopie vor dem Löschen schützen und dieses Jahr je Standort eine Wiederherstellung testen."
          level3:
            en: "Measure how long a restore takes, and decide what is restored first."
            de: "Messen, wie lange die Wiederherstellung dauert, und festlegen, was zuerst wiederhergestellt wird."
          level4:
            en: "Practise restoring one whole site, including the systems needed to sign in and one production line."
            de: "Die Wiederherstellung eines ganzen Standorts üben, einschließlich der Systeme für die Anmeldung und einer Produktionslinie."
      - id: controls.monitoring
        kind: question
        ref: CO10
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Attack detection", de: "Angriffserkennung"}
        text:
          en: "Would you notice a hacker in the office or plant network?"
          de: "Würde ein Hacker im Büro- oder Werksnetz bemerkt?"
        guidance:
          en: "Ask for the last three alarms, and who looked at them when. Ask what is watched at night, at weekends and in production."
          de: "Nach den letzten drei Alarmen fragen und danach, wer sie wann angesehen hat. Fragen, was nachts, am Wochenende und in der Produktion überwacht wird."
        anchors:
          level1:
            en: "Networks aren't watched. You would hear of a hacker from outsiders."
            de: "Die Netze werden nicht überwacht. Die Organisation würde erst durch Dritte davon erfahren."
          level2:
            en: "Virus protection raises alarms. Other systems record what happens, but this is read only after an incident."
            de: "Der Virenschutz löst Alarme aus. Andere Systeme zeichnen zwar auf, was geschieht, aber das liest erst nach einem Vorfall jemand."
          level3:
            en: "Records from sign-in, servers, firewalls and important production systems are collected in one place. The most likely attacks trigger an alarm, which is examined on working days."
            de: "Aufzeichnungen von Anmeldung, Servern, Firewalls und wichtigen Produktionssystemen werden an einer Stelle gesammelt. Die wahrscheinlichsten Angriffe lösen einen Alarm aus, der an Arbeitstagen geprüft wird."
          level4:
            en: "Alarms are monitored around the clock, in-house or by a service provider. This includes the plant networks, and response times are measured."
            de: "Alarme werden rund um die Uhr überwacht, intern oder durch einen Dienstleister. Das gilt auch für die Werksnetze, und Reaktionszeiten werden gemessen."
          level5:
            en: "Specialists regularly simulate attacks on offices and plants. If an attack goes unnoticed, an alarm is added. There are fewer and fewer false alarms."
            de: "Fachleute simulieren regelmäßig Angriffe auf Büros und Werke. Bleibt ein Angriff unbemerkt, kommt ein neuer Alarm hinzu. Fehlalarme werden immer seltener."
        recommendation:
          level1:
            en: "Collect the records (logs) of sign-ins, firewalls and virus protection in one place, and keep them for 90 days."
            de: "Die Aufzeichnungen (Logs) von Anmeldung, Firewalls und Virenschutz an einem Ort sammeln und 90 Tage aufbewahren."
          level2:
            en: "Set alerts for the five most likely attacks, and name who reviews them each working day."
            de: "Alarme für die fünf wahrscheinlichsten Angriffe einrichten und festlegen, wer sie an Arbeitstagen prüft."
          level3:
            en: "Have alarms watched around the clock, and include the connections between offices and production."
            de: "Alarme rund um die Uhr überwachen lassen und die Verbindungen zwischen Büros und Produktion einbeziehen."
          level4:
            en: "Simulate an attack twice a year, including one in a plant, and add alerts for what went unnoticed."
            de: "Zweimal im Jahr einen Angriff simulieren, davon einen in einem Werk, und neue Alarme für das einrichten, was unbemerkt blieb."
  - id: response
    kind: dimension
    text: {en: "Incident response", de: "Reaktion auf Vorfälle"}
    guidance:
      en: "Recognising an incident, making decisions, limiting the damage, informing those affected and restoring operations."
      de: "Einen Vorfall erkennen, entscheiden, den Schaden begrenzen, Betroffene informieren und den Betrieb wiederherstellen."
    children:
      - id: response.plan
        kind: question
        ref: RE1
        assessable: true
        essential: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Incident response plan", de: "Notfallplan für Cyberangriffe"}
        text:
          en: "Do offices and plants have a plan for cyber attacks?"
          de: "Haben Büros und Werke einen Notfallplan für Hackerangriffe?"
        guidance:
          en: "Ask a shift leader what they would do at night if screens showed a ransom note. Look for a printed copy of the plan."
          de: "Eine Schichtleitung fragen, was sie nachts bei einer Lösegeldforderung auf den Bildschirmen tun würde. Nach einer gedruckten Fassung des Plans suchen."
        anchors:
          level1:
            en: "There is no plan. Whoever is present improvises."
            de: "Es gibt keinen Plan. Wer gerade da ist, improvisiert."
          level2:
            en: "IT has a plan. Plants don't know it or aren't covered by it."
            de: "Die IT hat einen Plan. Die Werke kennen ihn nicht oder kommen darin nicht vor."
          level3:
            en: "A short plan says for each site who does what, what to do first and whom to call. It exists on paper, and all shifts have been told about it."
            de: "Ein kurzer Plan legt für jeden Standort fest, wer was tut, was zuerst zu tun ist und wer anzurufen ist. Er liegt auf Papier vor, und alle Schichten kennen ihn."
          level4:
            en: "The plan has step-by-step instructions for the most likely cases, such as blackmail, stolen accounts and manipulated machines. It is reviewed every year, and its phone numbers are tested every six months."
            de: "Der Plan enthält Schritt-für-Schritt-Anleitungen für die wahrscheinlichsten Fälle, etwa Erpressung, gestohlene Konten und manipulierte Maschinen. Er wird jährlich überprüft, und seine Telefonnummern werden halbjährlich getestet."
          level5:
            en: "The plan has been improved after each incident and exercise. Sites can act on it without headquarters."
            de: "Der Plan wurde nach jedem Vorfall und jeder Übung verbessert. Standorte können ohne die Zentrale danach handeln."
        recommendation:
          level1:
            en: "Write one page that states whom to call, what to disconnect and what never to do. Display it at every site."
            de: "Eine Seite schreiben: wer anzurufen ist, was zu trennen ist und was niemals getan werden darf. Sie an jedem Standort aushängen."
          level2:
            en: "Add roles and deputies for each plant, and brief all shifts."
            de: "Rollen und Vertretungen für jedes Werk ergänzen und alle Schichten einweisen."
          level3:
            en: "Add step-by-step instructions for blackmail and for a manipulated machine, and test the phone numbers."
            de: "Schritt-für-Schritt-Anleitungen für Erpressung und für eine manipulierte Maschine ergänzen und die Telefonnummern testen."
          level4:
            en: "Have one site follow the plan without headquarters, and change what didn't work."
            de: "Einen Standort ohne die Zentrale nach dem Plan handeln lassen und ändern, was nicht funktioniert hat."
      - id: response.reporting
        kind: question
        ref: RE2
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Reporting of suspicious events", de: "Meldung verdächtiger Ereignisse"}
        text:
          en: "Do employees report suspicious events on computers and machines to the right place?"
          de: "Melden Beschäftigte Verdächtiges an Computern und Maschinen an die richtige Stelle?"
        guidance:
          en: "Examples are a strange email or a screen that moves by itself. Ask one employee at a desk and one at a machine whom they would tell. When did they last report something, and what came of it?"
          de: "Beispiele sind eine seltsame E-Mail oder ein Mauszeiger, der sich von selbst bewegt. Eine Person am Schreibtisch und eine an der Maschine fragen, wem sie das melden würde. Wann hat sie das zuletzt getan, und was folgte daraus?"
        anchors:
          level1:
            en: "Suspicious events are ignored or kept quiet, or the device is simply restarted."
            de: "Verdächtiges wird ignoriert oder verschwiegen, oder das Gerät wird einfach neu gestartet."
          level2:
            en: "Reports reach the help desk or the shift leader and often go no further."
            de: "Meldungen erreichen den Helpdesk oder die Schichtleitung und enden oft dort."
          level3:
            en: "Employees at all sites can call or email one well-known contact at any time. The help desk and maintenance know which reports to pass on at once."
            de: "Beschäftigte aller Standorte können jederzeit eine bekannte Stelle anrufen oder anschreiben. Helpdesk und Instandhaltung wissen, welche Meldungen sie sofort weitergeben müssen."
          level4:
            en: "Every report gets a reply, and response times are measured. Plants report as regularly as offices."
            de: "Jede Meldung wird beantwortet, und Reaktionszeiten werden gemessen. Werke melden ebenso regelmäßig wie Büros."
          level5:
            en: "Early reports are praised publicly, and employees detect a growing share of incidents. When something wasn't reported, the reason is known."
            de: "Frühe Meldungen werden öffentlich gelobt, und Beschäftigte entdecken einen wachsenden Anteil der Vorfälle. Unterbleibt eine Meldung, ist der Grund bekannt."
        recommendation:
          level1:
            en: "Announce one phone number and one email address, on posters and screens at every site."
            de: "Eine Telefonnummer und eine E-Mail-Adresse bekannt machen, auf Plakaten und Bildschirmen an jedem Standort."
          level2:
            en: "Train the help desk and maintenance on what to pass on immediately."
            de: "Helpdesk und Instandhaltung darin schulen, was sofort weiterzugeben ist."
          level3:
            en: "Reply to every report, and count reports per site each quarter."
            de: "Jede Meldung beantworten und die Meldungen je Standort vierteljährlich zählen."
          level4:
            en: "Praise good reports publicly. After each incident, ask who noticed it first and what delayed the report."
            de: "Gute Meldungen öffentlich loben. Nach jedem Vorfall fragen, wer ihn zuerst bemerkt hat und was die Meldung verzögert hat."
      - id: response.decisions
        kind: question
        ref: RE3
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Authority to shut down systems", de: "Befugnis zur Notabschaltung"}
        text:
          en: "In a cyber attack, is it clear who may shut down systems or stop a production line?"
          de: "Ist klar, wer bei einem Hackerangriff Systeme abschalten oder eine Produktionslinie stoppen darf?"
        guidance:
          en: "Talk through an example: on Saturday night, a virus is spreading in a plant. Who may disconnect the network, who may stop production, and who can be reached?"
          de: "Ein Beispiel durchsprechen: Samstagnacht breitet sich in einem Werk ein Virus aus. Wer darf das Netz trennen, wer darf die Produktion stoppen, und wer ist erreichbar?"
        anchors:
          level1:
            en: "This isn't defined. When in doubt, everyone waits for top management."
            de: "Das ist nicht geregelt. Im Zweifel warten alle auf die Geschäftsleitung."
          level2:
            en: "It depends on who is present. IT has no authority to stop production."
            de: "Es hängt davon ab, wer anwesend ist. Die IT darf die Produktion nicht stoppen."
          level3:
            en: "Written rules for each site say who may disconnect or stop what, at any time of day. Protecting people comes first."
            de: "Für jeden Standort ist schriftlich festgehalten, wer zu welcher Uhrzeit was vom Netz trennen oder stoppen darf. Der Schutz von Menschen geht vor."
          level4:
            en: "A crisis team can meet within an hour, even if phones and email are down, and records its decisions. In an exercise, systems were really disconnected."
            de: "Ein Krisenstab kann innerhalb einer Stunde zusammenkommen, auch wenn Telefon und E-Mail ausfallen, und hält seine Entscheidungen fest. In einer Übung wurden Systeme wirklich getrennt."
          level5:
            en: "After each incident, the organisation reviews whether decisions were fast enough and right. As a result, more can now be decided on site."
            de: "Nach jedem Vorfall wird geprüft, ob schnell genug und richtig entschieden wurde. Dadurch kann heute mehr vor Ort entschieden werden."
        recommendation:
          level1:
            en: "Agree with plant managers on three situations in which IT or the shift may disconnect systems immediately."
            de: "Mit den Werksleitungen drei Situationen vereinbaren, in denen IT oder Schicht Systeme sofort trennen dürfen."
          level2:
            en: "Write down for each site who may decide what, depending on how serious the attack is, and have top management sign it."
            de: "Für jeden Standort festhalten, wer je nach Schwere des Angriffs was entscheiden darf, und dies von der Geschäftsleitung unterschreiben lassen."
          level3:
            en: "Set up a crisis team that can reach each other even if phones and email are down, and hold a practice meeting."
            de: "Einen Krisenstab einrichten, der sich auch ohne Telefon und E-Mail erreicht, und ihn zur Probe zusammentreten lassen."
          level4:
            en: "Review the decisions made in each incident, and remove the steps that cost time."
            de: "Die Entscheidungen jedes Vorfalls überprüfen und Schritte streichen, die Zeit gekostet haben."
      - id: response.exercises
        kind: question
        ref: RE4
        assessable: true
        scale: level
        tags: [it, ot]
        evidence: {kind: exercise-record, max_age_days: 365}
        na_needs: reason
        title: {en: "Cyber attack exercises", de: "Übungen für Cyberangriffe"}
        text:
          en: "Do offices and production practise together what to do in a cyber attack?"
          de: "Üben Büros und Produktion gemeinsam, was bei einem Hackerangriff zu tun ist?"
        guidance:
          en: "Ask what the last exercise was about, who took part, and what was changed afterwards. Was a plant manager there, and was anything really disconnected or restored?"
          de: "Fragen, worum es in der letzten Übung ging, wer teilnahm und was danach geändert wurde. War eine Werksleitung dabei, und wurde wirklich etwas getrennt oder wiederhergestellt?"
        anchors:
          level1:
            en: "There has been no such exercise, only fire drills."
            de: "Eine solche Übung gab es noch nie, nur Brandschutzübungen."
          level2:
            en: "IT has talked through an attack without other departments."
            de: "Die IT hat einen Angriff ohne andere Abteilungen durchgesprochen."
          level3:
            en: "At least once a year, top management, IT and one plant practise a written example. A report records what has to change."
            de: "Mindestens jährlich üben Geschäftsleitung, IT und ein Werk an einem schriftlichen Beispiel. Ein Bericht hält fest, was sich ändern muss."
          level4:
            en: "Exercises alternate between offices and production, and systems are really disconnected or restored. What has to change is done before the next exercise."
            de: "Übungen wechseln zwischen Büros und Produktion, und dabei werden Systeme wirklich getrennt oder wiederhergestellt. Was sich ändern muss, ist vor der nächsten Übung erledigt."
          level5:
            en: "Exercises involve suppliers and authorities, and parts are unannounced. Every plant has taken part within the last three years, and response times are improving."
            de: "An Übungen nehmen Lieferanten und Behörden teil, und Teile sind unangekündigt. Jedes Werk war in den letzten drei Jahren beteiligt, und die Reaktionszeiten verbessern sich."
        recommendation:
          level1:
            en: "Spend two hours talking through an example: on a Monday morning, the planning system is blocked, and criminals demand money."
            de: "Zwei Stunden lang ein Beispiel durchspielen: An einem Montagmorgen ist das Planungssystem gesperrt, und Kriminelle fordern Geld."
          level2:
            en: "Repeat the exercise every year with top management and a different plant, and write a report."
            de: "Die Übung jährlich mit der Geschäftsleitung und einem anderen Werk wiederholen und einen Bericht schreiben."
          level3:
            en: "Add a real technical step, such as restoring a controller program."
            de: "Einen echten technischen Schritt ergänzen, etwa die Wiederherstellung eines Steuerungsprogramms."
          level4:
            en: "Invite a critical supplier, leave parts of the exercise unannounced, and measure response times."
            de: "Einen kritischen Lieferanten einladen, Teile der Übung nicht ankündigen und Reaktionszeiten messen."
      - id: response.recovery
        kind: question
        ref: RE5
        assessable: true
        essential: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Business continuity without IT", de: "Notbetrieb ohne IT"}
        text:
          en: "Can you keep producing and delivering while IT systems are down?"
          de: "Können Produktion und Lieferung weiterlaufen, wenn IT-Systeme ausfallen?"
        guidance:
          en: "Ask a line leader how they would produce for two days without the planning system and printers. Look for paper forms, spare parts and a list that says what is restarted first."
          de: "Eine Linienleitung fragen, wie sie zwei Tage ohne Planungssystem und Drucker produzieren würde. Nach Papierformularen, Ersatzteilen und einer Liste suchen, was zuerst neu gestartet wird."
        anchors:
          level1:
            en: "Everything stops without IT systems. How to restart is worked out on the spot."
            de: "Ohne IT-Systeme steht alles still. Der Ablauf des Neustarts ergibt sich erst vor Ort."
          level2:
            en: "Individuals know ways to manage without IT. These have never been written down or tested."
            de: "Einzelne wissen, wie es ohne IT ginge. Das wurde nie aufgeschrieben oder getestet."
          level3:
            en: "For each important job, written instructions say how to work without IT and in which order systems restart. Forms, spare equipment and phone numbers are at hand."
            de: "Für jede wichtige Tätigkeit ist schriftlich festgehalten, wie ohne IT gearbeitet wird und in welcher Reihenfolge Systeme neu starten. Formulare, Ersatzgeräte und Telefonnummern liegen bereit."
          level4:
            en: "At least once a year, one site tests working without IT and restarting. The time taken is compared with the time allowed."
            de: "Mindestens jährlich testet ein Standort das Arbeiten ohne IT und den Neustart. Verglichen wird, wie lange das dauerte und wie lange es dauern darf."
          level5:
            en: "Test results have changed technology, stocks or contracts. A clean restart after an attack has been practised, including the decision on which systems are free of viruses."
            de: "Testergebnisse haben Technik, Lagerbestände oder Verträge verändert. Ein sauberer Neustart nach einem Angriff wurde geübt, auch die Entscheidung, welche Systeme frei von Viren sind."
        recommendation:
          level1:
            en: "Ask the people in charge of the three most important activities what they need to work for two days without IT."
            de: "Die Verantwortlichen der drei wichtigsten Prozesse fragen, was sie für zwei Tage Arbeit ohne IT brauchen."
          level2:
            en: "Write instructions for doing this work without IT, and keep forms and spare equipment in one place."
            de: "Aufschreiben, wie diese Arbeit ohne IT weitergeht, und Formulare und Ersatzgeräte an einem Ort bereithalten."
          level3:
            en: "Work without IT for half a day at one site as a test, and note how long everything takes."
            de: "An einem Standort zum Test einen halben Tag lang ohne IT arbeiten und festhalten, wie lange alles dauert."
          level4:
            en: "Practise restarting from nothing: decide which system comes first, and how to tell that it is clean."
            de: "Den Neustart von null üben: festlegen, welches System zuerst kommt und woran zu erkennen ist, dass es sauber ist."
      - id: response.communication
        kind: question
        ref: RE6
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Crisis communication", de: "Krisenkommunikation"}
        text:
          en: "After a cyber attack, is it clear who informs whom, and by when?"
          de: "Ist klar, wer nach einem Hackerangriff wen bis wann informiert?"
        guidance:
          en: "Many countries require a report to the authorities within days or hours. Ask for the list of these duties and for a prepared letter to customers. Who may speak to the press?"
          de: "Behörden müssen oft innerhalb von Tagen oder Stunden informiert werden. Nach der Liste dieser Meldepflichten und nach einem vorbereiteten Schreiben an Kunden fragen. Wer darf mit der Presse sprechen?"
        anchors:
          level1: {en: "No one knows who must be informed.", de: "Es ist nicht bekannt, wer informiert werden muss."}
          level2:
            en: "Data protection reports are covered. Customers, authorities, insurers and employees aren't considered."
            de: "Datenschutzmeldungen sind geregelt. Kunden, Behörden, Versicherungen und Beschäftigte sind nicht berücksichtigt."
          level3:
            en: "A list states who must be informed, by whom and by when. Templates exist for authorities, customers, suppliers and employees."
            de: "Eine Liste nennt, wer durch wen und bis wann zu informieren ist. Für Behörden, Kunden, Lieferanten und Beschäftigte gibt es Vorlagen."
          level4:
            en: "Reporting deadlines were met in an exercise or a real incident. Contacts at authorities and the insurer are known personally, and one team coordinates all notices."
            de: "Meldefristen wurden in einer Übung oder einem echten Vorfall eingehalten. Die Kontakte bei Behörden und Versicherung sind persönlich bekannt, und eine Stelle koordiniert alle Mitteilungen."
          level5:
            en: "After each incident, recipients are asked for feedback. Templates and reporting obligations are updated when the law changes."
            de: "Nach jedem Vorfall werden die Informierten um Rückmeldung gebeten. Vorlagen und Meldepflichten werden bei Gesetzesänderungen aktualisiert."
        recommendation:
          level1:
            en: "List everyone who must be informed within 24 and 72 hours, and add their contact details to the plan."
            de: "Auflisten, wer innerhalb von 24 und 72 Stunden zu informieren ist, und die Kontaktdaten in den Plan aufnehmen."
          level2:
            en: "Write templates for customers, employees and authorities, and name who signs them."
            de: "Vorlagen für Kunden, Beschäftigte und Behörden schreiben und festlegen, wer sie unterschreibt."
          level3:
            en: "Practise a report against the clock, and meet your contact at the authority."
            de: "Eine Meldung auf Zeit üben und die Ansprechperson bei der Behörde kennenlernen."
          level4:
            en: "After the next notice, ask customers what information was missing."
            de: "Kunden nach der nächsten Mitteilung fragen, welche Informationen gefehlt haben."
  - id: training
    kind: dimension
    text: {en: "Training and awareness", de: "Schulung und Sensibilisierung"}
    guidance:
      en: "Whether employees know what is expected, dare to speak up, and have the skills their role needs."
      de: "Ob Beschäftigte wissen, was von ihnen erwartet wird, sich trauen, etwas anzusprechen, und die nötigen Fähigkeiten haben."
    children:
      - id: training.basics
        kind: question
        ref: TR1
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Basic security training", de: "Grundschulung zur IT-Sicherheit"}
        text:
          en: "Do all employees in offices and plants learn the basics of IT security?"
          de: "Lernen alle Beschäftigten in Büros und Werken die Grundlagen der IT-Sicherheit?"
        guidance:
          en: "This includes good passwords, suspicious emails and USB sticks. Ask how many took part last year at each site. Ask a shift worker what they remember."
          de: "Dazu gehören gute Passwörter, verdächtige E-Mails und USB-Sticks. Fragen, wie viele im letzten Jahr an jedem Standort teilgenommen haben. Jemanden aus einer Schicht fragen, was hängen geblieben ist."
        anchors:
          level1:
            en: "There is no training, or only a form to sign on the first day."
            de: "Es gibt keine Schulung oder nur ein Formular zum Unterschreiben am ersten Tag."
          level2:
            en: "Office employees take an online course now and then. Production is left out."
            de: "Beschäftigte im Büro machen gelegentlich einen Online-Kurs. Die Produktion bleibt außen vor."
          level3:
            en: "All employees, including shift and temporary workers, are trained when they start and once a year after that. Format and language suit their workplace."
            de: "Alle Beschäftigten, auch in Schicht und Zeitarbeit, werden bei Arbeitsbeginn und danach jährlich geschult. Form und Sprache passen zum Arbeitsplatz."
          level4:
            en: "More than 90% of employees take part at every site, and their understanding is tested. Training uses the organisation's own incidents."
            de: "An jedem Standort nehmen mehr als 90 Prozent teil, und das Verständnis wird geprüft. Die Schulung nutzt eigene Vorfälle als Beispiele."
          level5:
            en: "The organisation measures how people behave: do they report phishing emails, or click on them? Do they let strangers in? The differences between sites are becoming smaller, and training that doesn't help is dropped."
            de: "Gemessen wird das Verhalten: Melden Beschäftigte gefälschte E-Mails, oder klicken sie darauf? Lassen sie Fremde ins Gebäude? Die Unterschiede zwischen den Standorten werden kleiner, und Schulungen ohne Wirkung entfallen."
        recommendation:
          level1:
            en: "Spend 20 minutes of a team meeting on reporting, passwords, USB sticks and unknown visitors."
            de: "In einer Teambesprechung 20 Minuten über Meldewege, Passwörter, USB-Sticks und Unbekannte sprechen."
          level2:
            en: "Make a short version for shift workers in their languages, and repeat it every year."
            de: "Eine kurze Fassung für die Schichten in ihren Sprachen erstellen und jährlich wiederholen."
          level3:
            en: "Track participation at each site, and use your own incidents as examples."
            de: "Die Teilnahme je Standort erfassen und eigene Vorfälle als Beispiele nutzen."
          level4:
            en: "Measure behaviour before and after training, and keep only what changes it."
            de: "Das Verhalten vor und nach der Schulung messen und nur behalten, was es verändert."
      - id: training.phishing
        kind: question
        ref: TR2
        assessable: true
        scale: level
        tags: [it]
        na_needs: reason
        title: {en: "Phishing and fraud awareness", de: "Erkennen von Phishing und Betrug"}
        text:
          en: "Do employees recognise fraudsters by email, on the phone and at the door?"
          de: "Erkennen Beschäftigte Betrüger per E-Mail, am Telefon und an der Tür?"
        guidance:
          en: "Many organisations test this with harmless fake emails (phishing simulations). Ask for the last results and what followed. Ask reception and accounting which tricks were last tried on them."
          de: "Viele Organisationen testen das mit harmlosen, nachgestellten Betrugs-Mails (Phishing-Simulation). Nach den letzten Ergebnissen und den Folgen fragen. Empfang und Buchhaltung fragen, was zuletzt bei ihnen versucht wurde."
        anchors:
          level1:
            en: "It is unknown how employees would react. Those who were deceived keep it to themselves."
            de: "Es ist unbekannt, wie Beschäftigte reagieren würden. Wer getäuscht wurde, behält es für sich."
          level2:
            en: "One test with fake emails has been run, or warnings are sent round."
            de: "Es gab einen Test mit nachgestellten E-Mails, oder Warnungen werden verschickt."
          level3:
            en: "Attacks are simulated at least twice a year, including phone calls and false payment orders. Employees who fall for one get an explanation on the spot, without blame."
            de: "Mindestens zweimal im Jahr werden Angriffe nachgestellt, auch Anrufe und falsche Zahlungsanweisungen. Wer darauf hereinfällt, erhält sofort eine Erklärung, ohne Vorwürfe."
          level4:
            en: "The organisation counts how many people fell for a test and how many reported it, and teams discuss the results. People whom fraudsters target most, such as accounting, get their own training."
            de: "Gezählt wird, wie viele auf einen Test hereinfallen und wie viele ihn melden, und Teams besprechen die Ergebnisse. Besonders gefährdete Gruppen, etwa die Buchhaltung, erhalten eigene Schulungen."
          level5:
            en: "Employees report quickly enough to protect others, and tests use tricks that are common in the sector. Procedures have been changed so that a single mistake does little harm."
            de: "Beschäftigte melden schnell genug, um andere zu schützen, und Tests nutzen Tricks, die in der Branche gerade üblich sind. Abläufe sind so geändert, dass ein einzelner Fehler wenig Schaden anrichtet."
        recommendation:
          level1:
            en: "Show every team three real phishing emails from your own mailboxes, and praise those who reported them."
            de: "In jedem Team drei echte Phishing-Mails aus eigenen Postfächern zeigen und diejenigen loben, die sie gemeldet haben."
          level2:
            en: "Run simulations twice a year, and explain mistakes instead of exposing people."
            de: "Zweimal im Jahr Simulationen durchführen und Fehler erklären, statt jemanden bloßzustellen."
          level3:
            en: "Train accounting, reception and administrators on attacks aimed at them, and count how many report a test."
            de: "Buchhaltung, Empfang und IT zu Angriffen schulen, die auf sie zielen, und zählen, wie viele einen Test melden."
          level4:
            en: "Change the processes in which a single mistake can still do serious harm."
            de: "Abläufe ändern, in denen ein einzelner Fehler noch schweren Schaden anrichten kann."
      - id: training.specialists
        kind: question
        ref: TR3
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Security skills of technical staff", de: "Sicherheitswissen der Fachkräfte"}
        text:
          en: "Do the people who run IT systems and machines know enough about IT security?"
          de: "Wissen die Menschen, die IT-Systeme und Maschinen betreuen, genug über IT-Sicherheit?"
        guidance:
          en: "Ask a system administrator, a maintenance engineer and a person who programs machines when they were last trained in IT security, and what they don't know yet."
          de: "In der IT, der Instandhaltung und der Maschinenprogrammierung je eine Person fragen, wann sie zuletzt in IT-Sicherheit geschult wurde und was sie noch nicht weiß."
        anchors:
          level1:
            en: "What they know about IT security depends on personal interest."
            de: "Was sie über IT-Sicherheit wissen, hängt vom persönlichen Interesse ab."
          level2:
            en: "Some people in IT attend courses. Maintenance engineers and the people who program machines don't."
            de: "Einzelne aus der IT besuchen Kurse. Wer Maschinen instand hält oder programmiert, tut das nicht."
          level3:
            en: "A list says what people in each IT and production role need to know about IT security. Each person has a training plan with time and budget."
            de: "Eine Liste nennt für jede Aufgabe in IT und Produktionstechnik das nötige Wissen über IT-Sicherheit. Alle Beschäftigten in diesen Bereichen haben einen Schulungsplan mit Zeit und Budget."
          level4:
            en: "The organisation knows the training needs of each site, and deputies are trained. They practise on test systems."
            de: "Für jeden Standort ist bekannt, was noch gelernt werden muss, und Vertretungen sind geschult. Geübt wird an Testsystemen."
          level5:
            en: "Training is planned before new technology arrives, and employees teach each other across sites. When a specialist leaves, others can take over the work."
            de: "Schulungen sind geplant, bevor neue Technik kommt, und Beschäftigte schulen einander über Standorte hinweg. Wenn eine Fachkraft geht, können andere ihre Aufgaben übernehmen."
        recommendation:
          level1:
            en: "Ask each administrator and maintenance engineer which skill they lack most, and book one course each."
            de: "Alle in Systemadministration und Instandhaltung fragen, welche Kenntnisse ihnen am meisten fehlen, und je einen Kurs buchen."
          level2:
            en: "Define the skills for each role, including those in plants, and plan training every year."
            de: "Die Kenntnisse für jede Rolle festlegen, auch in den Werken, und Schulungen jährlich planen."
          level3:
            en: "Train deputies, and set up a test system with a real controller."
            de: "Vertretungen schulen und ein Testsystem mit einer echten Steuerung aufbauen."
          level4:
            en: "Have specialists from one plant train those of the next, and plan the skills for upcoming technology."
            de: "Fachkräfte eines Werks die des nächsten schulen lassen und Kenntnisse für kommende Technik einplanen."
      - id: training.managers
        kind: question
        ref: TR4
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Managers' awareness of security duties", de: "Sicherheitspflichten der Führungskräfte"}
        text:
          en: "Do top management and plant managers know what they are responsible for in IT security?"
          de: "Wissen Geschäftsleitung und Werksleitungen, wofür sie bei der IT-Sicherheit verantwortlich sind?"
        guidance:
          en: "Ask a plant manager what they would decide in the first hour of a cyber attack, and what could do the most harm to their plant. Many countries require such training for top management by law."
          de: "Eine Werksleitung fragen, was sie in der ersten Stunde eines Hackerangriffs entscheiden würde und was ihrem Werk am meisten schaden könnte. In vielen Ländern sind Schulungen zur IT-Sicherheit für die Geschäftsleitung gesetzlich vorgeschrieben."
        anchors:
          level1:
            en: "Managers see IT security as a matter for technicians."
            de: "Führungskräfte halten IT-Sicherheit für ein Thema der Technik."
          level2:
            en: "Top management has attended one presentation. Plant managers haven't."
            de: "Die Geschäftsleitung hat einmal einen Vortrag gehört. Die Werksleitungen waren nicht dabei."
          level3:
            en: "Top management and plant managers are trained every year in their duties, decisions and risks."
            de: "Geschäftsleitung und Werksleitungen werden jährlich zu ihren Pflichten, zu Entscheidungen und zu den Risiken in ihrem Bereich geschult."
          level4:
            en: "Managers take part in exercises, ask for figures on IT security in their meetings and visibly follow the rules themselves."
            de: "Führungskräfte nehmen an Übungen teil, fragen in ihren Besprechungen nach Zahlen zur IT-Sicherheit und halten sich sichtbar selbst an die Regeln."
          level5:
            en: "Managers raise IT security in projects and purchases on their own initiative. It counts in their performance review."
            de: "Führungskräfte sprechen IT-Sicherheit in Projekten und beim Einkauf von sich aus an. Das Thema fließt in ihre Leistungsbeurteilung ein."
        recommendation:
          level1:
            en: "Brief management for one hour on duties, liability, the five highest risks and the first decisions in an incident."
            de: "Die Leitung eine Stunde lang über Pflichten, Haftung, die fünf höchsten Risiken und die ersten Entscheidungen in einem Vorfall informieren."
          level2:
            en: "Repeat the briefing every year with all plant managers, using cases from your sector."
            de: "Den Termin jährlich mit allen Werksleitungen und Beispielen aus der Branche wiederholen."
          level3:
            en: "Include one security figure in every plant meeting, and involve managers in exercises."
            de: "In jede Werksbesprechung eine IT-Sicherheitskennzahl aufnehmen und Führungskräfte an Übungen beteiligen."
          level4:
            en: "Make security objectives part of managers' annual performance reviews."
            de: "IT-Sicherheitsziele in die jährliche Beurteilung der Führungskräfte aufnehmen."
      - id: training.outsiders
        kind: question
        ref: TR5
        assessable: true
        scale: level
        tags: [ot]
        na_needs: reason
        title: {en: "Security briefings for external staff", de: "Sicherheitsunterweisung externer Kräfte"}
        text:
          en: "Do visiting technicians, temporary staff and contractors know your IT security rules?"
          de: "Kennen externe Servicekräfte, Zeitarbeitskräfte und Fremdfirmen die IT-Sicherheitsregeln?"
        guidance:
          en: "An example is that they may not connect their own laptop to a machine. Go through the gate as a technician would. What are you told, given and forbidden, and who accompanies you?"
          de: "Beispiel: Der eigene Laptop darf nicht an eine Maschine angeschlossen werden. Das Werkstor so passieren wie eine externe Servicekraft. Was wird gesagt, ausgehändigt und verboten, und wer begleitet?"
        anchors:
          level1:
            en: "External staff start work without a briefing, often with their own laptop."
            de: "Externe beginnen ohne Einweisung mit der Arbeit, oft mit eigenem Laptop."
          level2:
            en: "External staff get a safety briefing at the gate. It covers accidents, not IT security."
            de: "Externe werden am Werkstor zur Arbeitssicherheit unterwiesen. IT-Sicherheit kommt darin nicht vor."
          level3:
            en: "Before they start, all external staff get the main security rules in their language, a named contact and a badge."
            de: "Alle Externen erhalten vor Arbeitsbeginn die wichtigsten IT-Sicherheitsregeln in ihrer Sprache, eine Ansprechperson und einen Ausweis."
          level4:
            en: "Contracts require companies to train the staff they send. Their contacts check on site whether they follow the rules, and violations have consequences."
            de: "Verträge verpflichten Fremdfirmen, ihr Personal zu schulen. Die Ansprechpersonen prüfen die Einhaltung vor Ort, und Verstöße haben Folgen."
          level5:
            en: "Frequent external technicians take part in exercises and report what they notice. Their suggestions have changed rules."
            de: "Häufig anwesende Externe nehmen an Übungen teil und melden, was ihnen auffällt. Ihre Vorschläge haben Regeln verändert."
        recommendation:
          level1:
            en: "Add five security rules to the safety briefing at the gate."
            de: "Die Unterweisung am Werkstor um fünf Regeln zur IT-Sicherheit ergänzen."
          level2:
            en: "Write the rules in the languages of your technicians, and name a contact at the plant."
            de: "Die Regeln in den Sprachen der Servicekräfte verfassen und eine Ansprechperson im Werk nennen."
          level3:
            en: "Add the training requirement to contracts, and check at a machine every quarter whether the rules are followed."
            de: "Die Schulungspflicht in Verträge aufnehmen und vierteljährlich an einer Maschine prüfen, ob die Regeln eingehalten werden."
          level4:
            en: "Invite the most frequent technicians to an exercise, and ask what they have noticed."
            de: "Die am häufigsten anwesenden Servicekräfte zu einer Übung einladen und fragen, was ihnen aufgefallen ist."
      - id: training.culture
        kind: question
        ref: TR6
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Openness about mistakes", de: "Offener Umgang mit Fehlern"}
        text:
          en: "Can employees admit an IT security mistake without fear?"
          de: "Können Beschäftigte ohne Angst einen Fehler bei der IT-Sicherheit zugeben?"
        guidance:
          en: "An example is a click on a fraudulent link. Ask for the last mistake an employee admitted, and what happened to them. Shift workers and managers often answer differently."
          de: "Beispiel: ein Klick auf einen betrügerischen Link. Nach dem letzten Fehler fragen, den jemand zugegeben hat, und nach den Folgen für diese Person. Schichten und Führungskräfte antworten oft unterschiedlich."
        anchors:
          level1:
            en: "Employees who report a mistake are blamed. Mistakes are hidden."
            de: "Wer einen Fehler meldet, bekommt Vorwürfe. Fehler werden verschwiegen."
          level2:
            en: "It depends on the manager. Some teams speak up, others keep quiet."
            de: "Es hängt von der Führungskraft ab. In manchen Teams wird offen gesprochen, in anderen geschwiegen."
          level3:
            en: "Management has promised in writing that employees who report honestly won't be punished. Managers know this and keep to it."
            de: "Die Leitung hat schriftlich zugesagt, dass niemand für eine ehrliche Meldung bestraft wird. Führungskräfte wissen das und halten sich daran."
          level4:
            en: "Surveys at every site ask whether employees feel free to speak up, and real cases are discussed openly. Departments and shifts have local contacts."
            de: "Umfragen an jedem Standort erheben, ob Beschäftigte Probleme offen ansprechen können, und echte Fälle werden offen besprochen. Abteilungen und Schichten haben Ansprechpersonen vor Ort."
          level5:
            en: "Survey results are much the same at all sites and for workers and managers, and ideas from the shop floor are carried out. Within the last year, an employee was thanked for stopping something risky."
            de: "Umfragen ergeben an allen Standorten und bei Beschäftigten und Führungskräften fast dasselbe, und Ideen aus der Produktion werden umgesetzt. Im letzten Jahr wurde jemandem dafür gedankt, etwas Riskantes gestoppt zu haben."
        recommendation:
          level1:
            en: "Have top management state in its own words that honest reports have no negative consequences."
            de: "Die Geschäftsleitung mit eigenen Worten zusagen lassen, dass ehrliche Meldungen keine Nachteile haben."
          level2:
            en: "Put the commitment in writing, and discuss it with all team leaders."
            de: "Die Zusage schriftlich festhalten und mit allen Teamleitungen besprechen."
          level3:
            en: "Add a question on speaking up to the employee survey, and find a local contact for each department and shift."
            de: "Die Beschäftigtenumfrage um eine Frage zum offenen Ansprechen ergänzen und für jede Abteilung und Schicht eine Ansprechperson finden."
          level4:
            en: "Share good examples openly, and carry out at least one suggestion per site each year."
            de: "Gute Beispiele offen erzählen und je Standort mindestens einen Vorschlag im Jahr umsetzen."
  - id: improvement
    kind: dimension
    text: {en: "Continuous improvement", de: "Kontinuierliche Verbesserung"}
    guidance:
      en: "Measuring security, testing controls, learning from incidents and planning improvements."
      de: "IT-Sicherheit messen, Maßnahmen testen, aus Vorfällen lernen und Verbesserungen planen."
    children:
      - id: improvement.figures
        kind: question
        ref: IM1
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Security metrics", de: "Sicherheitskennzahlen"}
        text:
          en: "Do figures show how good IT security is at each site?"
          de: "Zeigen Kennzahlen, wie gut die IT-Sicherheit an jedem Standort ist?"
        guidance:
          en: "An example is the share of computers with all updates. Ask for the last report. Can a plant manager see how their plant is doing, and has a figure led to a decision?"
          de: "Beispiel: der Anteil der Computer mit allen Updates. Nach dem letzten Bericht fragen. Kann eine Werksleitung erkennen, wie ihr Werk dasteht, und hat eine Kennzahl zu einer Entscheidung geführt?"
        anchors:
          level1:
            en: "There are no figures, only personal impressions."
            de: "Es gibt keine Kennzahlen, nur persönliche Eindrücke."
          level2:
            en: "IT reports whatever its tools happen to count, such as blocked emails."
            de: "Die IT berichtet, was ihre Tools ohnehin zählen, etwa blockierte E-Mails."
          level3:
            en: "All sites collect the same few figures, each with a target, and report them at least quarterly."
            de: "Alle Standorte erheben dieselben wenigen Kennzahlen mit Zielwerten und berichten sie mindestens vierteljährlich."
          level4:
            en: "When a target is missed, an action and a deadline are agreed. Someone checks that the figures are right."
            de: "Wird ein Ziel verfehlt, wird entschieden, was bis wann zu tun ist. Es wird geprüft, ob die Zahlen stimmen."
          level5:
            en: "The figures go back two years and have given early warning of problems. Those that didn't help have been dropped."
            de: "Die Kennzahlen reichen zwei Jahre zurück und haben frühzeitig vor Problemen gewarnt. Kennzahlen ohne Nutzen wurden gestrichen."
        recommendation:
          level1:
            en: "Choose five figures that every site can collect, such as updates installed on time and untested backups."
            de: "Fünf Kennzahlen auswählen, die jeder Standort erheben kann, etwa rechtzeitig installierte Updates und ungetestete Backups."
          level2:
            en: "Document how each figure is counted, set a target, and report quarterly."
            de: "Dokumentieren, wie jede Kennzahl gezählt wird, einen Zielwert festlegen und vierteljährlich berichten."
          level3:
            en: "Ask for a decision on each missed target, and verify one figure per quarter."
            de: "Zu jedem verfehlten Ziel eine Entscheidung einholen und je Quartal eine Kennzahl nachprüfen."
          level4:
            en: "Look back over two years, and decide which figures gave early warning and which can go."
            de: "Auf zwei Jahre zurückblicken und entscheiden, welche Kennzahlen frühzeitig gewarnt haben und welche entfallen können."
      - id: improvement.audits
        kind: question
        ref: IM2
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Independent security audits", de: "Unabhängige Sicherheitsaudits"}
        text:
          en: "Does an independent person check whether IT security measures work?"
          de: "Prüft eine unabhängige Person, ob die Maßnahmen zur IT-Sicherheit wirken?"
        guidance:
          en: "Such a check is called an audit. The auditor may come from another department or from outside. Ask for the last audit of a plant: who did it, what was found, and what is still open?"
          de: "So eine Prüfung heißt Audit. Sie kann aus einer anderen Abteilung oder von außen kommen. Nach dem letzten Audit eines Werks fragen: Wer hat es durchgeführt, was wurde gefunden, und was ist noch offen?"
        anchors:
          level1:
            en: "Measures aren't checked. They are assumed to work because they were introduced."
            de: "Maßnahmen werden nicht geprüft. Sie gelten als wirksam, weil sie eingeführt wurden."
          level2:
            en: "Only customers, insurers or external auditors check them, and mostly on paper."
            de: "Nur Kunden, Versicherungen oder externe Prüfer sehen sie sich an, und das meist auf dem Papier."
          level3:
            en: "A yearly plan says what is checked and by whom. It covers all topics of IT security, and each site at least every three years."
            de: "Ein Jahresplan legt fest, was von wem geprüft wird. Er umfasst alle Themen der IT-Sicherheit und jeden Standort mindestens alle drei Jahre."
          level4:
            en: "Audits include samples, site visits and technical tests. Each finding has an owner and a due date, and is tracked until it is fixed."
            de: "Audits umfassen Stichproben, Begehungen und technische Tests. Für jeden gefundenen Mangel sind eine Person und eine Frist benannt, und er wird bis zur Behebung verfolgt."
          level5:
            en: "Auditors look where risks are highest or problems were found before, and sites audit each other. The same problem is rarely found twice."
            de: "Geprüft wird dort, wo die Risiken am höchsten sind oder schon Mängel gefunden wurden, und Standorte prüfen sich gegenseitig. Derselbe Mangel wird selten zweimal gefunden."
        recommendation:
          level1:
            en: "Ask a colleague from another site to check three security measures this quarter."
            de: "Jemanden von einem anderen Standort bitten, in diesem Quartal drei Maßnahmen zu prüfen."
          level2:
            en: "Plan audits for three years, so that every site and every topic of this assessment is checked."
            de: "Audits für drei Jahre so planen, dass jeder Standort und jedes Thema dieser Bewertung geprüft wird."
          level3:
            en: "Add technical tests and site visits, and follow up each problem until it is fixed."
            de: "Technische Tests und Begehungen ergänzen und jeden Mangel bis zur Behebung verfolgen."
          level4:
            en: "Have sites audit each other, and choose topics by risk."
            de: "Standorte einander prüfen lassen und Themen nach Risiko auswählen."
      - id: improvement.tests
        kind: question
        ref: IM3
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Penetration tests", de: "Penetrationstests"}
        text:
          en: "Do experts test whether hackers could break into your systems?"
          de: "Testen Fachleute, ob Hacker in die Systeme eindringen könnten?"
        guidance:
          en: "This is called a penetration test: experts attack the systems on your behalf. Ask what the last one covered, what was found and whether it was fixed. Was production included, and how was it kept running?"
          de: "Das heißt Penetrationstest: Fachleute greifen die Systeme im Auftrag der Organisation an. Fragen, was zuletzt getestet und gefunden wurde und ob es behoben ist. War die Produktion einbezogen, und wie wurde sie vor Ausfällen geschützt?"
        anchors:
          level1:
            en: "There has been no such test, or only a seller's free automatic check."
            de: "Einen solchen Test gab es noch nie, allenfalls eine kostenlose automatische Prüfung durch einen Anbieter."
          level2:
            en: "There was a single test, because a customer or insurer asked for it."
            de: "Es gab einen einzigen Test, weil ein Kunde oder eine Versicherung ihn verlangte."
          level3:
            en: "At least once a year, experts test all systems that can be reached from the internet and one other important area, which changes each time. Rules keep production running, and there is a plan for fixing the findings."
            de: "Mindestens jährlich testen Fachleute alle Systeme, die aus dem Internet erreichbar sind, und einen weiteren wichtigen Bereich, der jedes Mal wechselt. Regeln schützen die Produktion vor Ausfällen, und es ist geplant, wie das Gefundene behoben wird."
          level4:
            en: "What was found is fixed on time and tested again. The tests also show whether an attack is noticed. Production is tested on a copy or while it stands still."
            de: "Das Gefundene wird rechtzeitig behoben und nachgetestet. Die Tests zeigen auch, ob ein Angriff bemerkt wird. Die Produktion wird an einer Kopie oder im Stillstand getestet."
          level5:
            en: "Tests imitate real attacks in several steps, right up to the machines. The organisation removes causes, not just single faults."
            de: "Tests ahmen echte Angriffe in mehreren Schritten nach, bis kurz vor die Maschinen. Beseitigt werden Ursachen, nicht nur einzelne Fehler."
        recommendation:
          level1:
            en: "Have experts test the systems that can be reached from the internet."
            de: "Fachleute die Systeme testen lassen, die aus dem Internet erreichbar sind."
          level2:
            en: "Repeat the test every year, add a different area each time, and schedule fixes like any other work."
            de: "Den Test jährlich wiederholen, jedes Mal einen anderen Bereich einbeziehen und die Behebung wie jede andere Arbeit einplanen."
          level3:
            en: "Test again what was fixed, check whether the attack raised an alarm, and include a plant while it stands still."
            de: "Behobene Mängel erneut testen, prüfen, ob der Angriff einen Alarm ausgelöst hat, und ein Werk im Stillstand einbeziehen."
          level4:
            en: "Commission a test with an objective, such as reaching the plant network, instead of a checklist."
            de: "Einen Test mit einem Ziel statt einer Checkliste beauftragen, etwa das Werksnetz zu erreichen."
      - id: improvement.lessons
        kind: question
        ref: IM4
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Lessons from incidents", de: "Lehren aus Vorfällen"}
        text:
          en: "Do all sites learn from cyber attacks and other IT incidents?"
          de: "Lernen alle Standorte aus Hackerangriffen und anderen IT-Vorfällen?"
        guidance:
          en: "Take your last incident and one at another company in your sector. What has changed at all sites because of them?"
          de: "Den letzten eigenen Vorfall und einen bei einem anderen Unternehmen der Branche ansehen. Was hat sich dadurch an allen Standorten geändert?"
        anchors:
          level1:
            en: "Incidents aren't discussed afterwards. The same thing happens at the next site."
            de: "Vorfälle werden nicht nachbesprochen. Am nächsten Standort passiert dasselbe."
          level2:
            en: "Those involved talk about the incident. Other sites never hear of it."
            de: "Die Beteiligten sprechen über den Vorfall. Andere Standorte erfahren nie davon."
          level3:
            en: "Within a month of each incident, a report says what caused it and what has to change. All sites get a summary."
            de: "Innerhalb eines Monats nach jedem Vorfall hält ein Bericht fest, was die Ursache war und was sich ändern muss. Alle Standorte erhalten eine Zusammenfassung."
          level4:
            en: "The organisation also learns from near misses and from incidents at other companies. Every site that could be affected makes the changes."
            de: "Die Organisation lernt auch aus Beinahe-Vorfällen und aus Vorfällen bei anderen Unternehmen. Jeder Standort, den es treffen könnte, setzt die Änderungen um."
          level5:
            en: "The incidents of several years are compared, and the same cause rarely occurs again. The organisation shares what it learned with others in the sector."
            de: "Die Vorfälle mehrerer Jahre werden verglichen, und dieselbe Ursache tritt selten erneut auf. Die Organisation teilt Erkenntnisse mit anderen in der Branche."
        recommendation:
          level1:
            en: "Review the last incident with everyone involved, without looking for someone to blame."
            de: "Den letzten Vorfall mit allen Beteiligten nachbereiten, ohne nach Schuldigen zu suchen."
          level2:
            en: "Send a one-page summary to all sites, stating what each should check."
            de: "Allen Standorten eine einseitige Zusammenfassung senden, die nennt, was jeder prüfen sollte."
          level3:
            en: "Review one case from another company every quarter."
            de: "Vierteljährlich einen Fall aus einem anderen Unternehmen besprechen."
          level4:
            en: "Analyse the causes of the last three years, and exchange lessons with others in your sector."
            de: "Die Ursachen der letzten drei Jahre auswerten und Erkenntnisse in der Branche austauschen."
      - id: improvement.roadmap
        kind: question
        ref: IM5
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Security improvement plan", de: "Maßnahmenplan zur IT-Sicherheit"}
        text:
          en: "Is there a plan to improve IT security, and is it being carried out?"
          de: "Gibt es einen Plan, um die IT-Sicherheit zu verbessern, und wird er umgesetzt?"
        guidance:
          en: "Ask for the improvements agreed after the last assessment or audit. How many are done, late or forgotten?"
          de: "Nach den Verbesserungen fragen, die nach der letzten Bewertung oder dem letzten Audit vereinbart wurden. Wie viele sind erledigt, verspätet oder vergessen?"
        anchors:
          level1:
            en: "Improvements are made as needs arise. There is no plan."
            de: "Verbesserungen erfolgen nach Bedarf. Einen Plan gibt es nicht."
          level2:
            en: "There is a list of projects without priorities, budget or dates."
            de: "Es gibt eine Projektliste ohne Prioritäten, Budget oder Termine."
          level3:
            en: "A plan for one to three years says what to improve at each site, who does it, by when and with what money. It starts with the highest risks."
            de: "Ein Plan für ein bis drei Jahre legt fest, was an jedem Standort besser werden soll, wer es bis wann erledigt und was es kostet. Er beginnt bei den höchsten Risiken."
          level4:
            en: "Progress is reviewed every quarter, and delays lead to a decision. Sites compare their progress."
            de: "Der Fortschritt wird vierteljährlich überprüft, und Verzögerungen führen zu einer Entscheidung. Standorte vergleichen ihren Fortschritt."
          level5:
            en: "The effect of completed improvements is measured, and the plan is adjusted accordingly. Once a target is reached, a higher one is set."
            de: "Die Wirkung umgesetzter Verbesserungen wird gemessen und der Plan entsprechend angepasst. Ist ein Ziel erreicht, wird es höher gesetzt."
        recommendation:
          level1:
            en: "Choose the three most effective actions from this assessment, and give each a responsible person and a due date."
            de: "Aus dieser Bewertung die drei wirksamsten Maßnahmen auswählen und jeweils verantwortliche Person und Frist festlegen."
          level2:
            en: "Extend them to a two-year plan with a budget and a target level for each dimension."
            de: "Daraus einen Zweijahresplan machen, mit Budget und einem angestrebten Reifegrad für jede Dimension."
          level3:
            en: "Review the plan every quarter with all sites, and decide what to do about delays."
            de: "Den Plan vierteljährlich mit allen Standorten überprüfen und über Verzögerungen entscheiden."
          level4:
            en: "Check the effect of actions six months after completion, and raise targets that have been reached."
            de: "Die Wirkung von Maßnahmen sechs Monate nach Abschluss prüfen und erreichte Ziele anheben."
      - id: improvement.exchange
        kind: question
        ref: IM6
        assessable: true
        scale: level
        tags: [it, ot]
        na_needs: reason
        title: {en: "Security knowledge sharing with peers", de: "Externer Austausch zur IT-Sicherheit"}
        text:
          en: "Does the organisation exchange experience on IT security with others?"
          de: "Tauscht sich die Organisation mit anderen über IT-Sicherheit aus?"
        guidance:
          en: "Ask with whom, such as a trade association or neighbouring companies. Which new threat to your sector was last discussed there, and what was done about it?"
          de: "Fragen, mit wem, etwa im Branchenverband oder mit Nachbarfirmen. Welche neue Bedrohung für die Branche wurde dort zuletzt besprochen, und was folgte daraus?"
        anchors:
          level1:
            en: "There is no contact with others. News of threats comes from the press."
            de: "Es gibt keinen Austausch mit anderen. Neuigkeiten über Bedrohungen kommen aus der Presse."
          level2:
            en: "Individuals read reports or attend events, and keep what they learn to themselves."
            de: "Einzelne lesen Berichte oder besuchen Veranstaltungen und behalten ihr Wissen für sich."
          level3:
            en: "The organisation belongs to a sector or regional security group, and warnings are read and passed on. It has compared itself with a recognised standard."
            de: "Die Organisation gehört einem IT-Sicherheitsnetzwerk der Branche oder Region an, und Warnungen werden gelesen und weitergegeben. Sie hat sich mit einem anerkannten Standard verglichen."
          level4:
            en: "Every one to two years, each site is compared with a recognised standard. Within days of a warning, the organisation knows which systems are affected."
            de: "Alle ein bis zwei Jahre wird jeder Standort mit einem anerkannten Standard verglichen. Innerhalb weniger Tage nach einer Warnung ist bekannt, welche Systeme betroffen sind."
          level5:
            en: "The organisation passes on its own experience, and tries new technology at one site before all get it. Comparisons with others have changed its goals."
            de: "Die Organisation gibt eigene Erfahrungen weiter und erprobt neue Technik an einem Standort, bevor alle sie erhalten. Vergleiche mit anderen haben ihre Ziele verändert."
        recommendation:
          level1:
            en: "Subscribe to the warning service for your sector, and name who reads it."
            de: "Den Warndienst der Branche abonnieren und festlegen, wer ihn liest."
          level2:
            en: "Compare one site with a recognised standard, and present the result to management."
            de: "Einen Standort mit einem anerkannten Standard vergleichen und das Ergebnis der Geschäftsleitung vorstellen."
          level3:
            en: "Check every warning against the inventory, and repeat the comparison regularly at every site."
            de: "Jede Warnung mit dem Verzeichnis abgleichen und den Vergleich an jedem Standort regelmäßig wiederholen."
          level4:
            en: "Present one of your own incidents to others, and try new technology at one site first."
            de: "Anderen einen eigenen Vorfall vorstellen und neue Technik zuerst an einem Standort erproben."
