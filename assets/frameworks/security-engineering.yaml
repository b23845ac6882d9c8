# Security engineering: thirty practices in six dimensions and a baseline checklist, in our own words.
muster_pack: 1
id: security-engineering
version: "2"
title: {en: "Security engineering", de: "Security Engineering"}
purpose:
  en: "Shows how well security is built into the way an organisation develops and runs software. For lead engineers, platform teams and anyone preparing a first audit. Thirty practices in six dimensions are rated at one of three levels: ad hoc, standard or enforced by systems. The weakest practice sets the level of its dimension, and the weakest dimension sets the level of the organisation. Level 2 also requires all fifteen items of the baseline checklist. A question takes about two minutes. A team needs about an hour and a half in total."
  de: "Zeigt, wie gut IT-Sicherheit in der Entwicklung und im Betrieb eigener Software verankert ist. Für Entwicklungsleitung, Plattform-Teams und alle, die ein erstes Audit vorbereiten. Dreißig Praktiken in sechs Dimensionen werden einer von drei Stufen zugeordnet: ad hoc, Standard oder technisch abgesichert. Die schwächste Praktik bestimmt die Stufe ihrer Dimension, die schwächste Dimension die Stufe der Organisation. Stufe 2 setzt außerdem alle fünfzehn Punkte der Basis-Checkliste voraus. Eine Frage dauert etwa zwei Minuten. Ein Team braucht für alles etwa anderthalb Stunden."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Own work: dimensions, practices, levels, baseline and review intervals. It follows no single standard and leads to no certificate."
languages: [en, de]

headline:
  text:
    en: "Security engineering is at {tier}"
    de: "Das Security Engineering steht auf {tier}"

scales:
  level:
    na: allow
    range: ["1", "3"]
    options:
      - {id: level1, label: {en: "Ad hoc", de: "Ad hoc"}, value: "1"}
      - {id: level2, label: {en: "Standard", de: "Standard"}, value: "2"}
      - {id: level3, label: {en: "Enforced by systems", de: "Technisch abgesichert"}, value: "3"}
  check:
    na: deny
    options:
      - {id: open, label: {en: "Not met", de: "Nicht erfüllt"}, met: false}
      - {id: done, label: {en: "Met", de: "Erfüllt"}, met: true}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "1"

measures:
  # The weakest practice sets the value of a dimension. An unanswered practice leaves its dimension without a value and
  # the organisation without a level. The result then shows which levels are still possible.
  - id: area
    title: {en: "Weakest practice", de: "Schwächste Praktik"}
    at: dimension
    of: items
    op: min
    blank: block
    na: exclude
  - id: organisation
    title: {en: "Weakest dimension", de: "Schwächste Dimension"}
    at: root
    of: area
    op: min
    blank: block
    na: exclude
  - id: baseline-done
    title: {en: "Baseline items met", de: "Erfüllte Punkte der Basis-Checkliste"}
    at: checklist
    of: items
    op: count
    count: met
    blank: worst

ladders:
  - id: area-level
    title: {en: "Dimension level", de: "Stufe der Dimension"}
    at: dimension
    mode: cumulative
    rungs:
      - id: level1
        name: {en: "Level 1 · Ad hoc", de: "Stufe 1 · Ad hoc"}
        text:
          en: "At least one practice depends on the initiative of individuals."
          de: "Mindestens eine Praktik hängt von der Initiative Einzelner ab."
      - id: level2
        name: {en: "Level 2 · Standard", de: "Stufe 2 · Standard"}
        text:
          en: "Every practice is agreed, documented and followed by all teams."
          de: "Jede Praktik ist vereinbart, dokumentiert und wird von allen Teams befolgt."
        require:
          - {measure: area, min: "2"}
      - id: level3
        name: {en: "Level 3 · Enforced by systems", de: "Stufe 3 · Technisch abgesichert"}
        text:
          en: "Every practice is enforced by systems or measured, so that it can't be forgotten or skipped."
          de: "Jede Praktik ist technisch abgesichert oder wird gemessen, damit sie nicht vergessen oder umgangen wird."
        require:
          - {measure: area, min: "3"}
  - id: level
    title: {en: "Organisation level", de: "Stufe der Organisation"}
    at: root
    mode: cumulative
    rungs:
      - id: level1
        name: {en: "Level 1 · Ad hoc", de: "Stufe 1 · Ad hoc"}
        text:
          en: "At least one dimension is ad hoc, or the baseline checklist is incomplete. Start with the checklist."
          de: "Mindestens eine Dimension ist ad hoc, oder die Basis-Checkliste ist unvollständig. Der erste Schritt ist die Checkliste."
      - id: level2
        name: {en: "Level 2 · Standard", de: "Stufe 2 · Standard"}
        text:
          en: "The baseline checklist is complete, and all teams follow agreed practices in every dimension."
          de: "Die Basis-Checkliste ist vollständig erfüllt, und alle Teams folgen in jeder Dimension vereinbarten Praktiken."
        require:
          - each_ladder: {ladder: area-level, min: level2}
          - all_met: {where: {tag: baseline}}
      - id: level3
        name: {en: "Level 3 · Enforced by systems", de: "Stufe 3 · Technisch abgesichert"}
        text:
          en: "In every dimension, practices are enforced by systems or measured, so that they can't be forgotten or skipped."
          de: "In jeder Dimension sind Praktiken technisch abgesichert oder werden gemessen, damit sie nicht vergessen oder umgangen werden."
        require:
          - each_ladder: {ladder: area-level, min: level3}

cadence:
  - nodes: [identity.access-review]
    every_days: 92
    text: {en: "Review access rights", de: "Zugriffsrechte überprüfen"}
    figure:
      unit: percent
      text: {en: "of accounts had more access than needed", de: "der Konten hatten mehr Rechte als nötig"}
  - nodes: [governance.exceptions]
    every_days: 92
    text: {en: "Review exceptions to security rules", de: "Ausnahmen von IT-Sicherheitsregeln überprüfen"}
  - nodes: [detection.tabletop]
    every_days: 183
    text: {en: "Talk through a cyber attack as an exercise", de: "Einen Hackerangriff als Übung durchspielen"}
    figure:
      unit: minutes
      text: {en: "to assemble the response team", de: "bis das Notfallteam versammelt war"}
  - nodes: [infrastructure.recovery, baseline.restored]
    every_days: 365
    text: {en: "Restore an important system from backup", de: "Wichtiges System aus dem Backup wiederherstellen"}
    figure:
      unit: hours
      text: {en: "to restore", de: "bis zur Wiederherstellung"}
  - nodes: [governance.suppliers]
    every_days: 365
    text: {en: "Reassess critical suppliers", de: "Kritische Lieferanten neu bewerten"}

baselines:
  first-steps:
    title: {en: "Baseline checklist only (fifteen items)", de: "Nur die Basis-Checkliste (fünfzehn Punkte)"}
    tags: [baseline]

# The closest NIST Cybersecurity Framework 2.0 category for each question, in our judgement.
mappings:
  - {node: baseline.second-factor, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: baseline.root-account, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: baseline.leavers, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: baseline.no-secrets, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: baseline.protected-main, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: baseline.urgent-fixes, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: baseline.restored, framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: baseline.first-hour, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: baseline.inventory, framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: baseline.owners, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: baseline.single-sign-on, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: baseline.personal-admins, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: baseline.scanning, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: baseline.incident-channel, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: baseline.evidence-place, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: identity.sign-in, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: identity.privilege, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: identity.joiners-leavers, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: identity.access-review, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: identity.service-identities, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: secrets.storage, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: secrets.leaks, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: secrets.rotation, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: secrets.keys, framework: nist-csf-2.0, other: PR.DS, relation: intersects}
  - {node: secrets.certificates, framework: nist-csf-2.0, other: PR.AA, relation: intersects}
  - {node: delivery.design, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: delivery.review, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: delivery.checks, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: delivery.dependencies, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: delivery.build, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: infrastructure.inventory, framework: nist-csf-2.0, other: ID.AM, relation: intersects}
  - {node: infrastructure.hardening, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: infrastructure.network, framework: nist-csf-2.0, other: PR.IR, relation: intersects}
  - {node: infrastructure.patching, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: infrastructure.recovery, framework: nist-csf-2.0, other: RC.RP, relation: intersects}
  - {node: detection.logs, framework: nist-csf-2.0, other: PR.PS, relation: intersects}
  - {node: detection.alerts, framework: nist-csf-2.0, other: DE.CM, relation: intersects}
  - {node: detection.incident-plan, framework: nist-csf-2.0, other: RS.MA, relation: intersects}
  - {node: detection.tabletop, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: detection.lessons, framework: nist-csf-2.0, other: ID.IM, relation: intersects}
  - {node: governance.ownership, framework: nist-csf-2.0, other: GV.RR, relation: intersects}
  - {node: governance.exceptions, framework: nist-csf-2.0, other: ID.RA, relation: intersects}
  - {node: governance.suppliers, framework: nist-csf-2.0, other: GV.SC, relation: intersects}
  - {node: governance.evidence, framework: nist-csf-2.0, other: GV.OV, relation: intersects}
  - {node: governance.data, framework: nist-csf-2.0, other: ID.AM, relation: intersects}

nodes:
  - id: baseline
    kind: checklist
    text: {en: "Baseline checklist", de: "Basis-Checkliste"}
    guidance:
      en: "Fifteen basics that come before everything else. The organisation stays at level 1 until it can answer all of them with “Met”."
      de: "Fünfzehn Grundlagen, die vor allem anderen kommen. Die Organisation bleibt auf Stufe 1, bis alle erfüllt sind."
    children:
      - id: baseline.second-factor
        kind: question
        ref: B1
        assessable: true
        essential: true
        scale: check
        tags: [baseline]
        title: {en: "Multi-factor authentication", de: "Multi-Faktor-Authentifizierung"}
        text:
          en: "Does everyone need more than a password for email, for cloud services and for the system that stores your program code?"
          de: "Brauchen alle mehr als ein Passwort für E-Mail, Cloud-Dienste und das System, in dem der Programmcode liegt?"
        guidance:
          en: "A second factor, such as a code from an app or a security key, stops attackers who have stolen a password. Look for exceptions: top management, old administrator accounts, shared mailboxes."
          de: "Ein zweiter Faktor, etwa ein Code aus einer App oder ein Sicherheitsschlüssel, hält Angreifer mit gestohlenem Passwort auf. Nach Ausnahmen suchen: Geschäftsleitung, alte Administratorkonten, gemeinsame Postfächer."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Require a second factor for email this week, then for cloud services and the system that stores program code. End the exceptions one by one."
            de: "Noch diese Woche einen zweiten Faktor für E-Mail verlangen, danach für Cloud-Dienste und das System mit dem Programmcode. Ausnahmen nacheinander beenden."
      - id: baseline.root-account
        kind: question
        ref: B2
        assessable: true
        essential: true
        scale: check
        tags: [baseline]
        title: {en: "Protection of root accounts", de: "Schutz der Root-Konten"}
        text:
          en: "Are the accounts that control everything else protected with a security key?"
          de: "Sind die Konten, die alles andere steuern, mit einem Sicherheitsschlüssel geschützt?"
        guidance:
          en: "These are the main accounts for the cloud, the internet addresses and the program code. A security key is a small device that you need to sign in. They must not be used for daily work, and two people must be able to get at them in an emergency. Ask when each was last used, and where the spare security key is kept."
          de: "Gemeint sind die Hauptkonten für die Cloud, die Internetadressen und den Programmcode. Ein Sicherheitsschlüssel ist ein kleines Gerät, das zur Anmeldung nötig ist. Sie dürfen nicht im Alltag genutzt werden, und im Notfall müssen zwei Personen darankommen. Fragen, wann jedes zuletzt genutzt wurde und wo der Ersatzschlüssel liegt."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Set up two security keys for each of these accounts, and keep one in a safe. Write down how to get in during an emergency. Give administrators separate accounts for daily work."
            de: "Für jedes dieser Konten zwei Sicherheitsschlüssel einrichten und einen davon im Tresor verwahren. Aufschreiben, wie der Zugriff im Notfall abläuft. Für tägliche administrative Aufgaben eigene Konten einrichten."
      - id: baseline.leavers
        kind: question
        ref: B3
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Removal of leavers' access", de: "Zugriffsentzug beim Austritt"}
        text:
          en: "Do people who leave lose all access by the end of their last working day?"
          de: "Verlieren Beschäftigte, die das Unternehmen verlassen, spätestens am letzten Arbeitstag jeden Zugriff?"
        guidance:
          en: "Take the last three people who left, including external staff. Compare their last working day with the date on which each of their accounts was closed."
          de: "Die letzten drei Personen ansehen, die gegangen sind, auch Externe. Ihren letzten Arbeitstag mit dem Tag vergleichen, an dem jedes ihrer Konten geschlossen wurde."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "List all systems, decide who closes accounts in each, and have HR announce each departure before the last day."
            de: "Alle Systeme auflisten, für jedes festlegen, wer dort Konten schließt, und Austritte vorab von der Personalabteilung melden lassen."
      - id: baseline.no-secrets
        kind: question
        ref: B4
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Passwords kept out of code", de: "Quellcode ohne Zugangsdaten"}
        text:
          en: "Is your program code free of passwords and other secret access codes?"
          de: "Ist der Programmcode frei von Passwörtern und anderen geheimen Zugangscodes?"
        guidance:
          en: "Anyone who reads the code could use them to get into your systems. Each change should be checked automatically, and rejected if it contains one. Ask a developer to try this with a harmless dummy password, and ask when all older code was last scanned."
          de: "Wer den Code liest, käme damit in die Systeme. Jede Änderung sollte automatisch geprüft und abgewiesen werden, wenn sie ein Passwort enthält. Das in der Entwicklung mit einem Testpasswort ausprobieren lassen und fragen, wann der ältere Code zuletzt durchsucht wurde."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Have all program code scanned for passwords automatically, and have changes that contain one rejected. Replace every password that is found before you delete it from the code."
            de: "Den gesamten Programmcode automatisch nach Passwörtern durchsuchen und Änderungen mit Passwörtern abweisen lassen. Jedes gefundene Passwort zuerst ersetzen und dann aus dem Code löschen."
      - id: baseline.protected-main
        kind: question
        ref: B5
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Mandatory approval of code changes", de: "Freigabepflicht für Codeänderungen"}
        text:
          en: "Must a second person approve every change to the software that customers use?"
          de: "Muss jede Änderung an der Software, die Kunden nutzen, von einer zweiten Person freigegeben werden?"
        guidance:
          en: "Automated tests must also pass, and there must be no exception for administrators. Ask who could get around this, and whether anyone would notice."
          de: "Auch automatisierte Tests müssen bestanden sein, und für Administratoren darf es keine Ausnahme geben. Fragen, wer das umgehen könnte und ob es auffallen würde."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Set this rule once for all software instead of separately for each application, and end the exception for administrators."
            de: "Die Regel einmal für die gesamte Software festlegen statt für jedes Programm einzeln und die Ausnahme für Administratoren beenden."
      - id: baseline.urgent-fixes
        kind: question
        ref: B6
        assessable: true
        essential: true
        scale: check
        tags: [baseline]
        title: {en: "Fixes for actively exploited flaws", de: "Behebung aktiv ausgenutzter Schwachstellen"}
        text:
          en: "Are security flaws fixed within 14 days if attackers already use them at other companies?"
          de: "Werden Sicherheitslücken innerhalb von 14 Tagen geschlossen, wenn Angreifer sie bei anderen Unternehmen bereits ausnutzen?"
        guidance:
          en: "A security flaw is a mistake in software that attackers can use. This question is about systems that can be reached from the internet. Take the last three flaws that affected you, and count the days from the first warning to the last update. Ask who watches for new warnings."
          de: "Eine Sicherheitslücke ist ein Fehler in Software, den Angreifer ausnutzen können. Es geht um Systeme, die aus dem Internet erreichbar sind. Die letzten drei Lücken ansehen, von denen die Organisation betroffen war, und die Tage von der ersten Warnung bis zum letzten Update zählen. Fragen, wer auf neue Warnungen achtet."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Subscribe to a public list of flaws that attackers already use. Decide who reads it each working day, and treat every flaw that affects you like an incident."
            de: "Eine öffentliche Liste der Lücken abonnieren, die Angreifer bereits ausnutzen. Festlegen, wer sie an jedem Arbeitstag liest, und jede Lücke, die eigene Systeme betrifft, wie einen Vorfall behandeln."
      - id: baseline.restored
        kind: question
        ref: B7
        assessable: true
        essential: true
        scale: check
        tags: [baseline]
        evidence: {kind: restore-record, max_age_days: 365}
        title: {en: "Backup restore test", de: "Wiederherstellungstest der Datensicherung"}
        text:
          en: "Within the last 12 months, has customer data been restored from a backup copy?"
          de: "Wurden in den letzten zwölf Monaten Kundendaten aus einer Sicherungskopie wiederhergestellt?"
        guidance:
          en: "All customer data must be backed up. The copies must be kept where an attacker with administrator rights can't delete them. Ask for the date, the duration and the result of the last test."
          de: "Alle Kundendaten müssen gesichert sein. Die Kopien müssen dort liegen, wo auch Angreifer mit Administratorrechten sie nicht löschen können. Nach Datum, Dauer und Ergebnis des letzten Tests fragen."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Copy the data to a separate place where no one can delete it. Restore the most important part this month, and note how long it takes."
            de: "Die Daten an einen getrennten Ort kopieren, an dem niemand sie löschen kann. Den wichtigsten Teil noch diesen Monat wiederherstellen und die Dauer festhalten."
      - id: baseline.first-hour
        kind: question
        ref: B8
        assessable: true
        essential: true
        scale: check
        tags: [baseline]
        title: {en: "Emergency contacts and decision-makers", de: "Notfallkontakte und Entscheidungsbefugnis"}
        text:
          en: "In a cyber attack, is it clear whom to call and who decides?"
          de: "Ist klar, wer bei einem Hackerangriff anzurufen ist und wer entscheidet?"
        guidance:
          en: "Employees and outsiders must know where to report a problem, and a named person must be reachable at any time. One page must say who leads, who decides and who must be informed. Ask a person on call to show it to you."
          de: "Beschäftigte und Außenstehende müssen wissen, wo sie ein Problem melden, und eine benannte Person muss jederzeit erreichbar sein. Auf einer Seite muss stehen, wer leitet, wer entscheidet und wer zu informieren ist. Sich diese Seite von einer Person in Rufbereitschaft zeigen lassen."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Publish a security contact address, agree who is on call when, and write the page together in half an hour."
            de: "Eine Kontaktadresse für Sicherheitsmeldungen veröffentlichen, die Rufbereitschaft vereinbaren und die Seite gemeinsam in einer halben Stunde schreiben."
      - id: baseline.inventory
        kind: question
        ref: B9
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "List of systems and services", de: "Verzeichnis der Systeme und Dienste"}
        text:
          en: "Is there a current list of all systems and services that you run or depend on?"
          de: "Gibt es eine aktuelle Liste aller Systeme und Dienste, die das Unternehmen betreibt oder benötigt?"
        guidance:
          en: "It covers applications, cloud accounts, databases and the places where program code is stored. Compare it with the last cloud bill, and look up the newest service."
          de: "Dazu gehören Anwendungen, Cloud-Konten, Datenbanken und die Ablagen für Programmcode. Die Liste mit der letzten Cloud-Rechnung vergleichen und den neuesten Dienst darin suchen."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "List all systems and services in one table, starting from the bills. Add each new service before it goes live."
            de: "Alle Systeme und Dienste anhand der Rechnungen in einer Tabelle erfassen. Jeden neuen Dienst eintragen, bevor er in Betrieb geht."
      - id: baseline.owners
        kind: question
        ref: B10
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Owners of services and accounts", de: "Verantwortliche für Dienste und Konten"}
        text:
          en: "Does every service, and every account with administrator rights, have a named owner?"
          de: "Ist für jeden Dienst und jedes Konto mit Administratorrechten eine verantwortliche Person benannt?"
        guidance:
          en: "An owner is one person who decides on access and has problems fixed. Accounts that programs use need one too. Pick three services and three accounts, and ask the people named whether they know."
          de: "Diese Person entscheidet über Zugriffe und lässt Probleme beheben. Das gilt auch für Konten, die von Programmen genutzt werden. Drei Dienste und drei Konten auswählen und die Genannten fragen, ob sie davon wissen."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Name an owner for each service and each account with administrator rights. Have them confirm it, and name a successor when they leave."
            de: "Für jeden Dienst und jedes Konto mit Administratorrechten eine verantwortliche Person benennen. Die Zuständigkeit bestätigen lassen und beim Austritt neu vergeben."
      - id: baseline.single-sign-on
        kind: question
        ref: B11
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Single sign-on for key systems", de: "Single Sign-on für wichtige Systeme"}
        text:
          en: "Do your most important systems share one central sign-in that asks for more than a password?"
          de: "Nutzen die wichtigsten Systeme eine zentrale Anmeldung, die mehr als ein Passwort verlangt?"
        guidance:
          en: "These are at least email, cloud services and the system that stores program code. The sign-in must require a second factor, such as a security key. Block a test account centrally, and try it in each system. Emergency accounts may stay separate."
          de: "Gemeint sind mindestens E-Mail, Cloud-Dienste und das System mit dem Programmcode. Die Anmeldung muss einen zweiten Faktor verlangen, etwa einen Sicherheitsschlüssel. Ein Testkonto zentral sperren und in jedem System ausprobieren. Notfallkonten dürfen getrennt bleiben."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Connect the most important systems to one central sign-in with a second factor. Then turn off their separate passwords."
            de: "Die wichtigsten Systeme an eine zentrale Anmeldung mit zweitem Faktor anbinden. Danach deren eigene Passwörter abschalten."
      - id: baseline.personal-admins
        kind: question
        ref: B12
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Personal administrator accounts", de: "Persönliche Administratorkonten"}
        text:
          en: "Does every administrator work with an account that no one else uses?"
          de: "Arbeiten alle Administratoren mit einem Konto, das niemand sonst nutzt?"
        guidance:
          en: "A shared account hides who made a change. Look for accounts with names such as “admin”, and for passwords that a whole team knows. An emergency account that is locked away doesn't count as shared."
          de: "Bei einem gemeinsamen Konto bleibt unklar, wer etwas geändert hat. Nach Konten mit Namen wie „admin“ suchen und nach Passwörtern, die ein ganzes Team kennt. Ein Notfallkonto unter Verschluss gilt nicht als gemeinsames Konto."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Give each administrator a personal account. Close the shared ones, or change their passwords and lock them away for emergencies."
            de: "Für alle Administratoren persönliche Konten einrichten. Gemeinsame Konten schließen oder mit neuem Passwort für Notfälle unter Verschluss nehmen."
      - id: baseline.scanning
        kind: question
        ref: B13
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Secret and dependency scanning", de: "Scans auf Zugangsdaten und Schwachstellen"}
        text:
          en: "Is all program code checked automatically for passwords and for components with known security flaws?"
          de: "Wird der gesamte Programmcode automatisch auf Passwörter und auf Komponenten mit bekannten Sicherheitslücken geprüft?"
        guidance:
          en: "Components are pieces of software from others that your own software uses. Both checks must run on every change, and a named person must get the warnings. Ask what became of the last three warnings."
          de: "Komponenten sind fremde Bausteine in der eigenen Software. Beide Prüfungen müssen bei jeder Änderung laufen, und eine benannte Person muss die Warnungen erhalten. Fragen, was aus den letzten drei Warnungen wurde."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Turn on automatic checks for passwords and flawed components in all program code. Send each warning to the owner of the service."
            de: "Den gesamten Programmcode automatisch auf Passwörter und unsichere Komponenten prüfen lassen. Jede Warnung an die für den Dienst verantwortliche Person senden."
      - id: baseline.incident-channel
        kind: question
        ref: B14
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Incident channel and severities", de: "Kanal und Schweregrade für Vorfälle"}
        text:
          en: "Are security incidents handled in one agreed channel, and rated by how serious they are?"
          de: "Werden Sicherheitsvorfälle in einem vereinbarten Kanal bearbeitet und nach ihrer Schwere eingestuft?"
        guidance:
          en: "The channel can be a chat room or a conference line. Each degree of severity must say who is called and how quickly. Ask two developers where they would raise a stolen password, and how they would rate it."
          de: "Der Kanal kann ein Chatraum oder eine Telefonkonferenz sein. Für jeden Schweregrad muss feststehen, wer wie schnell gerufen wird. Zwei Personen aus der Entwicklung fragen, wo sie ein gestohlenes Passwort melden und wie sie es einstufen würden."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Set up one channel for incidents. Post three degrees of severity there, each with an example and a response time."
            de: "Einen Kanal für Vorfälle einrichten. Dort drei Schweregrade mit je einem Beispiel und einer Reaktionszeit hinterlegen."
      - id: baseline.evidence-place
        kind: question
        ref: B15
        assessable: true
        scale: check
        tags: [baseline]
        title: {en: "Central storage of evidence", de: "Zentrale Ablage für Nachweise"}
        text:
          en: "Are the records of your security work kept in one place that everyone involved knows?"
          de: "Liegen die Nachweise der Sicherheitsarbeit an einem Ort, den alle Beteiligten kennen?"
        guidance:
          en: "Examples are the results of backup tests, reviews of access rights and incident reports. Ask a person who didn't write it to find the record of the last backup test."
          de: "Beispiele sind Ergebnisse von Wiederherstellungstests, Prüfungen der Zugriffsrechte und Berichte über Vorfälle. Das Protokoll des letzten Tests von einer Person suchen lassen, die es nicht geschrieben hat."
        anchors:
          open:
            en: "No, or only in part."
            de: "Nein, oder nur teilweise."
          done:
            en: "Yes, without exception, and we can prove it today."
            de: "Ja, ohne Ausnahme, und das lässt sich heute belegen."
        recommendation:
          open:
            en: "Create one folder for security records, and tell everyone involved. File each record with its date when the work is done."
            de: "Einen Ordner für Sicherheitsnachweise anlegen und allen Beteiligten nennen. Jeden Nachweis direkt nach der Arbeit mit Datum ablegen."
  - id: identity
    kind: dimension
    text: {en: "Identity and access", de: "Identitäten und Zugriffe"}
    guidance:
      en: "Who and what can sign in, with which rights and for how long, and how access is withdrawn."
      de: "Wer und was sich anmelden darf, mit welchen Rechten und wie lange, und wie Zugriff wieder entzogen wird."
    children:
      - id: identity.sign-in
        kind: question
        ref: I1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Central, secure sign-in", de: "Zentrale, sichere Anmeldung"}
        text:
          en: "Are the systems for developing and running your software protected against unauthorised sign-ins?"
          de: "Sind die Systeme für Entwicklung und Betrieb der Software vor unbefugten Anmeldungen geschützt?"
        guidance:
          en: "Best is one central sign-in for all systems that asks for more than a password, such as a code from an app. Look for a system that still has passwords of its own."
          de: "Am besten ist eine zentrale Anmeldung für alle Systeme, die mehr als ein Passwort verlangt, etwa einen Code aus einer App. Ein System suchen, das noch eigene Passwörter hat."
        anchors:
          level1:
            en: "Most systems have their own accounts and passwords. A second factor, such as a code from an app, is optional."
            de: "Die meisten Systeme haben eigene Konten und Passwörter. Ein zweiter Faktor, etwa ein Code aus einer App, ist freiwillig."
          level2:
            en: "All systems share one central sign-in that always asks for a second factor. The reasons for the few exceptions are written down."
            de: "Alle Systeme nutzen eine zentrale Anmeldung, die immer einen zweiten Faktor verlangt. Die wenigen Ausnahmen sind schriftlich begründet."
          level3:
            en: "New software is bought only if it works with the central sign-in. Administrators and developers use security keys or passkeys, which fake websites can't steal, and only on devices that have been checked."
            de: "Neue Software wird nur gekauft, wenn sie die zentrale Anmeldung unterstützt. IT-Betrieb und Entwicklung nutzen Sicherheitsschlüssel oder Passkeys, die gefälschte Websites nicht stehlen können, und nur geprüfte Geräte."
        recommendation:
          level1:
            en: "List all systems, connect the ten most important ones to the central sign-in, and always require a second factor there."
            de: "Alle Systeme auflisten, die zehn wichtigsten an die zentrale Anmeldung anbinden und dort immer einen zweiten Faktor verlangen."
          level2:
            en: "Give everyone with administrator rights a security key or passkey. Then stop accepting codes by text message and other weaker proofs from them."
            de: "Allen Personen mit Administratorrechten einen Sicherheitsschlüssel oder Passkey geben. Danach von ihnen keine Codes per SMS und keine anderen schwächeren Nachweise mehr annehmen."
      - id: identity.privilege
        kind: question
        ref: I2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Privileged access to live systems", de: "Administratorrechte in Produktivsystemen"}
        text:
          en: "Can only a few people change or delete the systems that customers use?"
          de: "Können nur wenige Personen die Systeme ändern oder löschen, die Kunden nutzen?"
        guidance:
          en: "Ask who could delete the customer database right now. Compare that number with how many people really needed such rights last month."
          de: "Fragen, wer in diesem Moment die Kundendatenbank löschen könnte. Die Zahl damit vergleichen, wie viele Personen solche Rechte im letzten Monat wirklich gebraucht haben."
        anchors:
          level1:
            en: "All developers can do this at any time, or they share one administrator account. There is no complete list of who can."
            de: "Die ganze Entwicklung kann das jederzeit, oder sie teilt sich ein Administratorkonto. Eine vollständige Liste der Berechtigten fehlt."
          level2:
            en: "Only a few named people can do this at any time. Others have to ask and give a reason, and their actions are logged."
            de: "Nur wenige benannte Personen können das jederzeit. Andere müssen es beantragen und begründen, und es wird aufgezeichnet, wer was getan hat."
          level3:
            en: "These rights are granted for a few hours and then expire. Access in an emergency triggers an alarm and is reviewed on the next working day. Daily work doesn't need them."
            de: "Diese Rechte gelten nur für wenige Stunden und laufen dann ab. Zugriffe im Notfall lösen einen Alarm aus und werden am nächsten Arbeitstag geprüft. Für die tägliche Arbeit sind sie nicht nötig."
        recommendation:
          level1:
            en: "List everyone with administrator rights, remove those who haven't needed them in the last 60 days, and close shared accounts."
            de: "Alle Personen mit Administratorrechten auflisten, seit 60 Tagen ungenutzte Rechte entziehen und gemeinsam genutzte Konten schließen."
          level2:
            en: "Have people ask for these rights when they need them, and let the rights end after a few hours. Start with the customer database and the main cloud account."
            de: "Diese Rechte nur noch auf Antrag und für wenige Stunden vergeben. Mit der Kundendatenbank und dem Hauptkonto der Cloud beginnen."
      - id: identity.joiners-leavers
        kind: question
        ref: I3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Access for joiners and leavers", de: "Zugriffsrechte bei Eintritt und Austritt"}
        text:
          en: "When people join, change teams or leave, are their access rights changed?"
          de: "Werden Zugriffsrechte angepasst, wenn jemand kommt, das Team wechselt oder geht?"
        guidance:
          en: "Take the last three people who left and two who changed teams. When was their last account closed, and which old rights do they still have?"
          de: "Die letzten drei Personen ansehen, die gegangen sind, und zwei, die das Team gewechselt haben. Wann wurde ihr letztes Konto geschlossen, und welche alten Rechte haben sie noch?"
        anchors:
          level1:
            en: "Accounts are opened and closed manually when someone remembers. People who change teams keep their old rights."
            de: "Konten werden von Hand angelegt und geschlossen, wenn jemand daran denkt. Nach einem Teamwechsel bleiben alte Rechte bestehen."
          level2:
            en: "HR starts a checklist that covers all systems. People lose all access on their last day, and after a change of teams the rights that they no longer need."
            de: "Die Personalabteilung startet eine Checkliste für alle Systeme. Wer geht, verliert am letzten Tag jeden Zugriff, und wer das Team wechselt, die nicht mehr nötigen Rechte."
          level3:
            en: "Access rights follow the job and the team automatically. Other accounts are regularly compared with the staff list, and the time to close leavers' accounts is measured."
            de: "Zugriffsrechte ergeben sich automatisch aus Stelle und Team. Andere Konten werden regelmäßig mit der Personalliste abgeglichen, und es wird gemessen, wie lange es dauert, die Konten ehemaliger Beschäftigter zu schließen."
        recommendation:
          level1:
            en: "Name a responsible person for each system, and have HR start the checklist as soon as someone gives notice."
            de: "Für jedes System eine verantwortliche Person benennen und die Checkliste am Tag der Kündigung starten lassen."
          level2:
            en: "Have access rights assigned automatically according to job and team. Once a month, compare the accounts in each system with the staff list automatically."
            de: "Zugriffsrechte automatisch nach Stelle und Team vergeben lassen. Die Konten aller Systeme monatlich automatisch mit der Personalliste abgleichen."
      - id: identity.access-review
        kind: question
        ref: I4
        assessable: true
        scale: level
        evidence: {kind: access-review, max_age_days: 92}
        na_needs: reason
        title: {en: "Review of access rights", de: "Überprüfung der Zugriffsrechte"}
        text:
          en: "Does someone regularly check who has access to what?"
          de: "Wird regelmäßig überprüft, wer worauf Zugriff hat?"
        guidance:
          en: "Ask who did this last, and how many rights were removed. If there were none, the check may not have been thorough. Applications also have accounts; these should be checked, too."
          de: "Fragen, wer das zuletzt getan hat und wie viele Rechte entfernt wurden. Waren es keine, wurde vielleicht nicht gründlich geprüft. Auch Programme haben Konten; sie gehören dazu."
        anchors:
          level1:
            en: "Only when an auditor asks, or not at all."
            de: "Nur wenn bei einem Audit danach gefragt wird, oder gar nicht."
          level2:
            en: "Every quarter, the people responsible for customer systems, program code, the cloud and customer data confirm or withdraw each right. Withdrawn rights are gone within two weeks."
            de: "Jedes Quartal bestätigen oder entziehen die Verantwortlichen für Kundensysteme, Programmcode, Cloud und Kundendaten jedes einzelne Recht. Entzogene Rechte sind innerhalb von zwei Wochen entfernt."
          level3:
            en: "The quarterly check includes applications and external partners, and shows which rights no one uses. If many people have a right they don't need, it is removed from the job, not just from one person."
            de: "Die vierteljährliche Prüfung umfasst auch Programme und externe Partner und zeigt, welche Rechte niemand nutzt. Haben viele ein unnötiges Recht, wird es für die ganze Stelle gestrichen, nicht nur für eine Person."
        recommendation:
          level1:
            en: "Start with the systems that customers use and with the program code. Have the person responsible go through the list of access rights, remove what isn't needed, and keep the result."
            de: "Mit den Systemen für Kunden und dem Programmcode beginnen. Die verantwortliche Person die Liste der Rechte durchgehen lassen, unnötige Rechte entziehen und das Ergebnis aufbewahren."
          level2:
            en: "Show when each right was last used, and include the accounts of applications. If the same right is removed from people every time, stop granting it with the job."
            de: "Zeigen, wann jedes Recht zuletzt genutzt wurde, und die Konten von Programmen einbeziehen. Wird immer wieder dasselbe Recht entzogen, es nicht mehr mit der Stelle vergeben."
      - id: identity.service-identities
        kind: question
        ref: I5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Protection of service accounts", de: "Schutz technischer Konten"}
        text:
          en: "When one of your applications uses another, is this access well protected?"
          de: "Sind die Zugänge gut geschützt, mit denen Programme auf andere Programme zugreifen?"
        guidance:
          en: "Applications sign in to each other with secret keys, much like people with passwords. Pick one application. Who created its key, how long is it valid, and what could an attacker who copies it today still do in a year?"
          de: "Programme melden sich beieinander mit geheimen Schlüsseln an, ähnlich wie Menschen mit Passwörtern. Ein Programm auswählen: Wer hat seinen Schlüssel erstellt, wie lange gilt er, und was könnten Angreifer, die ihn heute kopieren, in einem Jahr noch damit tun?"
        anchors:
          level1:
            en: "Applications use keys that are valid for years. Many of these open far too much, or belong to a person's account."
            de: "Programme nutzen Schlüssel, die jahrelang gelten. Viele davon öffnen viel zu viel oder gehören zum Konto einer Person."
          level2:
            en: "Each application has its own account with a responsible person and only the rights it needs. Applications never use a person's account."
            de: "Jedes Programm hat ein eigenes Konto mit einer verantwortlichen Person und nur den nötigen Rechten. Konten von Menschen nutzen Programme nie."
          level3:
            en: "Applications automatically get new keys that are valid for a short time, and always have to prove who they are to each other. Keys that are valid for longer need an approved exception."
            de: "Programme erhalten automatisch neue Schlüssel, die nur kurz gelten, und müssen sich immer gegenseitig ausweisen. Länger gültige Schlüssel brauchen eine genehmigte Ausnahme."
        recommendation:
          level1:
            en: "List all keys that applications use, what each is for and who is responsible. Start with the two that open the most, and replace them with keys that open only what is needed."
            de: "Alle Schlüssel auflisten, die Programme nutzen, jeweils mit Zweck und verantwortlicher Person. Mit den beiden beginnen, die die meisten Rechte haben, und sie durch Schlüssel ersetzen, die nur das Nötige öffnen."
          level2:
            en: "Have applications get a new key automatically each time, valid for a short time only. Start with the applications that install new software. Then prevent anyone from creating keys that are valid for long."
            de: "Programme automatisch jedes Mal einen neuen, nur kurz gültigen Schlüssel holen lassen. Mit den Programmen beginnen, die neue Software installieren. Danach verhindern, dass lange gültige Schlüssel angelegt werden."
  - id: secrets
    kind: dimension
    text: {en: "Secrets and keys", de: "Secrets und Schlüssel"}
    guidance:
      en: "The passwords, keys and certificates that applications use: where they are stored, how long they are valid, and what happens when one is leaked."
      de: "Passwörter, Schlüssel und Zertifikate, die Programme nutzen: wo sie liegen, wie lange sie gelten und was geschieht, wenn eines davon nach außen gelangt."
    children:
      - id: secrets.storage
        kind: question
        ref: S1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Storage of application credentials", de: "Ablage technischer Zugangsdaten"}
        text:
          en: "Are the passwords and keys that your applications use stored safely?"
          de: "Sind die Passwörter und Schlüssel sicher gespeichert, die die eigenen Programme nutzen?"
        guidance:
          en: "An application needs, for example, a password to open the customer database. Follow one such password, and count the places where a person could read it."
          de: "Ein Programm braucht zum Beispiel ein Passwort, um die Kundendatenbank zu öffnen. Ein solches Passwort verfolgen und die Stellen zählen, an denen ein Mensch es lesen könnte."
        anchors:
          level1:
            en: "They are in files, chats and notes, with copies in many places."
            de: "Sie stehen in Dateien, Chats und Notizen, mit Kopien an vielen Stellen."
          level2:
            en: "All of them are in one protected store. Rules define which applications and teams may read which ones, and every access is logged."
            de: "Alle liegen in einem geschützten Speicher. Es ist festgelegt, welche Programme und Teams welche davon lesen dürfen, und jedes Lesen wird aufgezeichnet."
          level3:
            en: "In normal operation, no person can read them. Each has a responsible person and an expiry date. Applications that get them from elsewhere can't be deployed."
            de: "Im Normalbetrieb kann kein Mensch sie lesen. Für jedes Passwort gibt es eine verantwortliche Person und ein Ablaufdatum. Programme, die sie anderswoher beziehen, lassen sich nicht in Betrieb nehmen."
        recommendation:
          level1:
            en: "Choose one protected store, and move the passwords and keys of your most important application there. Replace them with new ones as you do so, and delete the old copies."
            de: "Einen geschützten Speicher auswählen und die Passwörter und Schlüssel des wichtigsten Programms dorthin verlagern. Sie dabei durch neue ersetzen und alte Kopien löschen."
          level2:
            en: "Make sure that no person can read what is in the store, and have new passwords and keys created there. Block the deployment of applications that get theirs from elsewhere."
            de: "Dafür sorgen, dass kein Mensch den Inhalt des Speichers lesen kann, und neue Passwörter und Schlüssel dort erzeugen lassen. Programme, die sie anderswoher beziehen, nicht mehr in Betrieb nehmen lassen."
      - id: secrets.leaks
        kind: question
        ref: S2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Response to leaked credentials", de: "Sperrung offengelegter Zugangsdaten"}
        text:
          en: "If a password or key that one of your applications uses is exposed, is it revoked quickly?"
          de: "Werden Passwörter und Schlüssel von Programmen schnell gesperrt, wenn sie nach außen gelangen?"
        guidance:
          en: "This happens, for example, when a developer publishes a file by mistake. Ask when it last happened, and how long the key could still be used. Old versions of files count, too."
          de: "Das geschieht zum Beispiel, wenn in der Entwicklung versehentlich eine Datei veröffentlicht wird. Fragen, wann das zuletzt vorkam und wie lange der Schlüssel noch nutzbar war. Auch alte Fassungen von Dateien zählen."
        anchors:
          level1:
            en: "Such leaks are found by chance. The key is deleted from the file but can often still be used."
            de: "So etwas fällt zufällig auf. Der Schlüssel wird aus der Datei gelöscht, funktioniert aber oft weiter."
          level2:
            en: "Every change to program code is scanned for keys and rejected if it contains one. All older code has been scanned once. Leaked keys are replaced within a day, following written steps."
            de: "Jede Änderung am Programmcode wird nach Schlüsseln durchsucht und bei einem Fund abgewiesen. Der ältere Code wurde einmal ganz durchsucht. Bekannt gewordene Schlüssel werden innerhalb eines Tages nach schriftlicher Anleitung ersetzt."
          level3:
            en: "The search also covers records, support tickets and the internet, and is tested with keys that were hidden on purpose. Most keys can be blocked within an hour."
            de: "Gesucht wird auch in Aufzeichnungen, Support-Tickets und im Internet, und die Suche wird mit absichtlich versteckten Schlüsseln getestet. Die meisten Schlüssel lassen sich innerhalb einer Stunde sperren."
        recommendation:
          level1:
            en: "Have all program code scanned for passwords and keys automatically, old versions included. Have changes that contain one rejected, and replace everything that is found."
            de: "Den gesamten Programmcode automatisch nach Passwörtern und Schlüsseln durchsuchen lassen, auch alte Fassungen. Änderungen, die sie enthalten, abweisen lassen und alles Gefundene ersetzen."
          level2:
            en: "Also search finished applications, records and chats. Practise replacing each kind of password and key, and measure how long it takes."
            de: "Auch fertige Programme, Aufzeichnungen und Chats durchsuchen. Den Austausch jeder Art von Passwort und Schlüssel üben und die Zeit messen."
      - id: secrets.rotation
        kind: question
        ref: S3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Rotation of application credentials", de: "Wechsel technischer Zugangsdaten"}
        text:
          en: "Are the passwords and keys of applications changed regularly?"
          de: "Werden Passwörter und Schlüssel von Programmen regelmäßig gewechselt?"
        guidance:
          en: "A stolen key is useless once it has been changed. Ask for the oldest key still in use. When a key was last changed, did anything stop working?"
          de: "Ein gestohlener Schlüssel ist wertlos, sobald er gewechselt wurde. Nach dem ältesten Schlüssel fragen, der noch gilt. Ist beim letzten Wechsel etwas ausgefallen?"
        anchors:
          level1:
            en: "They are changed only after an incident, or never. Each change takes planning and interrupts the service to customers."
            de: "Sie werden nur nach einem Vorfall oder nie gewechselt. Jeder Wechsel muss geplant werden und unterbricht den Dienst für Kunden."
          level2:
            en: "Each kind of key has a defined maximum age and a procedure for replacing it. Keys are changed on time, and whenever a person who knew them leaves."
            de: "Es ist festgelegt, wie alt jede Art von Schlüssel werden darf und wie sie gewechselt wird. Das geschieht pünktlich und immer, wenn eine Person geht, die den Schlüssel kannte."
          level3:
            en: "Keys change automatically, and an alarm is raised if one is overdue. Keys that are valid for months are being replaced by ones that are valid for hours."
            de: "Schlüssel wechseln automatisch, und bei überfälligen gibt es einen Alarm. Monatelang gültige Schlüssel werden nach und nach durch solche ersetzt, die nur Stunden gelten."
        recommendation:
          level1:
            en: "Sort the passwords and keys of applications by age. Replace the five oldest ones that open a lot, and write down the steps."
            de: "Die Passwörter und Schlüssel von Programmen nach Alter sortieren. Die fünf ältesten mit privilegierten Rechten ersetzen und die Schritte aufschreiben."
          level2:
            en: "Have the keys for databases and the cloud changed automatically at least every month, and have an alarm raised when one is overdue."
            de: "Die Schlüssel für Datenbanken und Cloud mindestens monatlich automatisch wechseln lassen und für überfällige einen Alarm einrichten."
      - id: secrets.keys
        kind: question
        ref: S4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Encryption of customer data", de: "Verschlüsselung von Kundendaten"}
        text:
          en: "Is stored customer data encrypted, and are the keys kept safe?"
          de: "Sind gespeicherte Kundendaten verschlüsselt und die Schlüssel dazu sicher verwahrt?"
        guidance:
          en: "Encrypted data is unreadable without the right key. Take one database. Who can use its key, who can delete it, and what happens if it is lost?"
          de: "Verschlüsselte Daten sind ohne den richtigen Schlüssel unlesbar. Eine Datenbank auswählen: Wer darf ihren Schlüssel nutzen, wer darf ihn löschen, und was geschieht, wenn er verloren geht?"
        anchors:
          level1:
            en: "Data is encrypted only where the cloud provider does it by default. Some data or backup copies can be read by anyone who gets hold of them."
            de: "Daten sind nur dort verschlüsselt, wo der Cloud-Anbieter es von sich aus tut. Manche Daten oder Sicherungskopien kann jeder lesen, der an sie gelangt."
          level2:
            en: "All customer data and all backup copies are encrypted. The keys are kept in one central place, and those who manage them can't read the data."
            de: "Alle Kundendaten und alle Sicherungskopien sind verschlüsselt. Die Schlüssel liegen an einer zentralen Stelle, und wer sie verwaltet, kann die Daten nicht lesen."
          level3:
            en: "There are separate keys for different customers or kinds of data, and unusual use triggers an alarm. Only two people together can delete a key, and only after a waiting time. Replacing one has been practised."
            de: "Für verschiedene Kunden oder Arten von Daten gibt es eigene Schlüssel, und ungewöhnliche Nutzung löst einen Alarm aus. Ein Schlüssel kann nur von zwei Personen gemeinsam und nach einer Wartezeit gelöscht werden. Der Austausch eines Schlüssels wurde geübt."
        recommendation:
          level1:
            en: "List all places where customer data and copies of it are stored. Encrypt those that aren't yet, and keep all keys in one central, protected place."
            de: "Alle Orte auflisten, an denen Kundendaten und ihre Kopien liegen. Unverschlüsselte verschlüsseln und alle Schlüssel an einer zentralen, geschützten Stelle verwahren."
          level2:
            en: "Use separate keys for the most sensitive data, make sure that no one can delete a key alone, and practise replacing one on a copy of the data."
            de: "Für die sensibelsten Daten eigene Schlüssel verwenden, verhindern, dass eine Person allein einen Schlüssel löscht, und den Austausch an einer Kopie der Daten üben."
      - id: secrets.certificates
        kind: question
        ref: S5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Renewal of digital certificates", de: "Erneuerung digitaler Zertifikate"}
        text:
          en: "Are the electronic ID cards of your websites and software (certificates) renewed in time?"
          de: "Werden die elektronischen Ausweise der eigenen Websites und Software (Zertifikate) rechtzeitig erneuert?"
        guidance:
          en: "If a website's certificate expires, customers see a warning and stay away. Software is signed in a similar way, to show that it is genuine. Ask for the list of certificates, for the last one that expired unnoticed, and who could sign software today."
          de: "Läuft das Zertifikat einer Website ab, sehen Kunden eine Warnung und bleiben weg. Auch Software wird so signiert, damit sie als echt erkennbar ist. Nach der Liste der Zertifikate fragen, nach dem letzten, das unbemerkt abgelaufen ist, und wer heute Software signieren könnte."
        anchors:
          level1:
            en: "People renew certificates when they think of it, and no one watches the dates. The keys for signing software are on individual computers."
            de: "Zertifikate werden erneuert, wenn jemand daran denkt, und niemand überwacht die Termine. Die Schlüssel zum Signieren von Software liegen auf einzelnen Rechnern."
          level2:
            en: "One list contains all certificates. Nearly all renew automatically, and there is a warning weeks before one expires. The keys for signing software are specially protected, and only named people can use them."
            de: "Eine Liste enthält alle Zertifikate. Fast alle erneuern sich automatisch, und Wochen vor dem Ablauf gibt es eine Warnung. Die Schlüssel zum Signieren von Software sind besonders geschützt, und nur benannte Personen können sie nutzen."
          level3:
            en: "You would notice if an attacker obtained a certificate in your name. Certificates of internal systems are renewed automatically every few days. Records show who signs software, and revoking a stolen key has been practised."
            de: "Es würde auffallen, wenn Angreifer ein Zertifikat im Namen der Organisation erhielten. Zertifikate für interne Systeme werden alle paar Tage automatisch erneuert. Es wird aufgezeichnet, wer Software signiert, und das Sperren eines gestohlenen Schlüssels wurde geübt."
        recommendation:
          level1:
            en: "List the certificates of all your websites, have them renewed automatically, and have a warning sent 30 days before one expires. Move the key for signing software from individual computers to a protected place."
            de: "Die Zertifikate aller eigenen Websites auflisten, sie automatisch erneuern lassen und 30 Tage vor Ablauf warnen lassen. Den Schlüssel zum Signieren von Software von einzelnen Rechnern an einen geschützten Ort verlagern."
          level2:
            en: "Have the public registers of certificates watched for your internet addresses. Shorten the life of internal certificates, and practise blocking the key for signing software."
            de: "Die öffentlichen Verzeichnisse von Zertifikaten auf die eigenen Internetadressen überwachen lassen. Die Laufzeit interner Zertifikate verkürzen und das Sperren des Schlüssels zum Signieren üben."
  - id: delivery
    kind: dimension
    text: {en: "Secure delivery", de: "Sichere Entwicklung und Auslieferung"}
    guidance:
      en: "How security flaws are avoided from the first idea to the finished software."
      de: "Wie Sicherheitslücken von der ersten Idee bis zur fertigen Software vermieden werden."
    children:
      - id: delivery.design
        kind: question
        ref: D1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Threat modelling", de: "Bedrohungsanalyse im Entwurf"}
        text:
          en: "Do developers consider how a new function could be attacked before they build it?"
          de: "Wird vor der Entwicklung einer neuen Funktion überlegt, wie sie angegriffen werden könnte?"
        guidance:
          en: "For a new payment function, for example, they should ask how someone could pay with another person's account. Take the last three large functions. Was this written down, and did it change the plan?"
          de: "Bei einer neuen Zahlungsfunktion wäre zum Beispiel zu fragen, wie jemand über ein fremdes Konto zahlen könnte. Die letzten drei größeren Funktionen ansehen: Wurde das festgehalten, und hat es den Plan verändert?"
        anchors:
          level1:
            en: "Security comes up late, when the function is nearly finished or already in use, and only if someone mentions it."
            de: "IT-Sicherheit kommt spät zur Sprache, wenn die Funktion fast fertig oder schon in Betrieb ist, und nur, wenn jemand sie anspricht."
          level2:
            en: "For functions that affect sign-in, payments, personal data or connections to other systems, possible attacks are written down before development starts. Countermeasures are tracked."
            de: "Für Funktionen, die Anmeldung, Zahlungen, personenbezogene Daten oder Verbindungen zu anderen Systemen betreffen, werden mögliche Angriffe vor der Entwicklung aufgeschrieben. Die Gegenmaßnahmen werden verfolgt."
          level3:
            en: "These notes are updated when the plan changes. If a security flaw is found later, the team asks why no one thought of it. Developers can use ready-made, tested components, so that the secure way is also the easiest."
            de: "Diese Notizen werden bei jeder Änderung des Plans aktualisiert. Wird später eine Sicherheitslücke gefunden, wird gefragt, warum niemand daran gedacht hat. Für die Entwicklung gibt es fertige, geprüfte Bausteine, sodass der sichere Weg auch der einfachste ist."
        recommendation:
          level1:
            en: "Before the next risky function is developed, answer three questions in writing: what could go wrong, who could cause it, and how will you prevent it?"
            de: "Vor der Entwicklung der nächsten riskanten Funktion drei Fragen schriftlich beantworten: Was könnte schiefgehen, wer könnte es verursachen, und wie wird es verhindert?"
          level2:
            en: "If several teams need the same protection, build it once for all of them, and name a person who looks after it. After every serious flaw, check whether the list of possible attacks was complete."
            de: "Brauchen mehrere Teams denselben Schutz, ihn einmal für alle entwickeln und eine Person benennen, die ihn pflegt. Nach jeder schweren Lücke prüfen, ob die Liste möglicher Angriffe vollständig war."
      - id: delivery.review
        kind: question
        ref: D2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Code review", de: "Code-Review"}
        text:
          en: "Does a second person check every change to your software before customers get it?"
          de: "Prüft eine zweite Person jede Änderung an der Software, bevor Kunden sie erhalten?"
        guidance:
          en: "This finds mistakes and makes it hard to hide something harmful. Ask developers how someone could get around the check, for example with administrator rights."
          de: "Das deckt Fehler auf und macht es schwer, etwas Schädliches zu verstecken. In der Entwicklung fragen, wie sich die Prüfung umgehen ließe, zum Beispiel mit Administratorrechten."
        anchors:
          level1:
            en: "Some teams do this by habit. Administrators, at least, can change the software without a check."
            de: "Einige Teams tun das aus Gewohnheit. Zumindest Administratoren können die Software ohne Prüfung ändern."
          level2:
            en: "Every change needs the approval of a second person and must pass automated tests. The system enforces this for everyone, including administrators."
            de: "Jede Änderung braucht die Freigabe einer zweiten Person und muss automatisierte Tests bestehen. Das System erzwingt das für alle, auch für Administratoren."
          level3:
            en: "If a change is edited after approval, it has to be approved again. Sensitive parts also need approval from the people responsible for them. Changes made in an emergency trigger an alarm and are checked afterwards. A daily check confirms that these rules are still switched on."
            de: "Wird eine Änderung nach der Freigabe bearbeitet, braucht sie eine neue. Für sensible Teile ist auch die Freigabe der Verantwortlichen nötig. Änderungen im Notfall lösen einen Alarm aus und werden nachträglich geprüft. Täglich wird kontrolliert, ob diese Regeln noch eingeschaltet sind."
        recommendation:
          level1:
            en: "Set up the system so that no change to software for customers is possible without a second person, and end the exception for administrators."
            de: "Das System so einstellen, dass keine Änderung an Software für Kunden ohne eine zweite Person möglich ist, und die Ausnahme für Administratoren beenden."
          level2:
            en: "Name the people who must approve changes to sensitive parts, such as sign-in and payments. Have it checked automatically every day that the rules are still switched on."
            de: "Die Personen benennen, die Änderungen an sensiblen Teilen freigeben müssen, etwa an Anmeldung und Zahlungen. Täglich automatisch kontrollieren lassen, ob die Regeln noch eingeschaltet sind."
      - id: delivery.checks
        kind: question
        ref: D3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Automated security testing", de: "Automatische Sicherheitstests"}
        text:
          en: "Is every change to your software automatically checked for security flaws?"
          de: "Wird jede Änderung an der Software automatisch auf Sicherheitslücken geprüft?"
        guidance:
          en: "A security flaw is a mistake that attackers can use. Special software finds many of them in minutes. Look at a recent change: what was found, and what was ignored? A check that people usually skip doesn't count."
          de: "Eine Sicherheitslücke ist ein Fehler, den Angreifer ausnutzen können. Spezielle Software findet viele davon in Minuten. Eine aktuelle Änderung ansehen: Was wurde gefunden, und was wurde ignoriert? Eine Prüfung, die meist übersprungen wird, zählt nicht."
        anchors:
          level1:
            en: "Checks are started by hand, or only for some of the software. Problems pile up and aren't fixed."
            de: "Prüfungen werden von Hand gestartet oder nur für einen Teil der Software. Probleme sammeln sich an und werden nicht behoben."
          level2:
            en: "Every change to all software that customers use is checked, including ready-made components from other developers and the settings of servers. A change with a new serious flaw is stopped. For older ones, a person and a due date are named."
            de: "Jede Änderung an aller Software für Kunden wird geprüft, auch fertige Bausteine anderer Entwickler und die Einstellungen der Server. Eine Änderung mit einer neuen schweren Lücke wird gestoppt. Für ältere sind eine Person und eine Frist benannt."
          level3:
            en: "The checks also look for mistakes that you made in the past, and each serious incident adds one. They are fast and rarely raise a false alarm. Software in use is tested regularly, too."
            de: "Gesucht wird auch nach Fehlern, die früher schon vorkamen, und jeder schwere Vorfall bringt eine neue Prüfung. Die Prüfungen sind schnell und geben selten Fehlalarm. Auch Software im Betrieb wird regelmäßig getestet."
        recommendation:
          level1:
            en: "Start with your three most important applications: have each change checked automatically, and stop only those with new serious flaws."
            de: "Mit den drei wichtigsten Programmen beginnen: jede Änderung automatisch prüfen lassen und nur solche mit neuen schweren Lücken stoppen."
          level2:
            en: "Have the checks look for mistakes that you have really made, and drop those whose results no one uses. Also test each new version while it is running."
            de: "Die Prüfungen nach Fehlern suchen lassen, die tatsächlich vorkamen, und solche abschaffen, deren Ergebnisse niemand nutzt. Jede neue Version auch im laufenden Betrieb testen."
      - id: delivery.dependencies
        kind: question
        ref: D4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Third-party software components", de: "Softwarekomponenten von Dritten"}
        text:
          en: "Your software contains ready-made components from other developers. Do you replace them if they become insecure?"
          de: "Werden fertige Bausteine anderer Entwickler in der eigenen Software ersetzt, wenn sie unsicher sind?"
        guidance:
          en: "Most software is put together from many free components. If one of them has a security flaw, yours has it, too. Name a well-known flaw from the news, and measure how long it takes until you know whether you are affected."
          de: "Die meiste Software besteht zum Teil aus frei verfügbaren Bausteinen. Hat einer davon eine Sicherheitslücke, hat die eigene Software sie auch. Eine bekannte Lücke aus den Nachrichten nennen und messen, wie lange es dauert, bis klar ist, ob die Software betroffen ist."
        anchors:
          level1:
            en: "Developers add such components freely and update them when something breaks. It takes days to find out whether a flaw affects you."
            de: "In der Entwicklung werden Bausteine frei hinzugefügt und erst aktualisiert, wenn etwas nicht mehr funktioniert. Ob eine Lücke die Software betrifft, ist erst nach Tagen klar."
          level2:
            en: "Each version comes with a list of its components, and updates are suggested automatically. Serious flaws are fixed by a set deadline, which is shorter for more dangerous ones."
            de: "Zu jeder Version gibt es eine Liste ihrer Bausteine, und Updates werden automatisch vorgeschlagen. Schwere Lücken werden innerhalb einer Frist geschlossen, die bei gefährlicheren kürzer ist."
          level3:
            en: "Before a new component is used, you check who made it and whether it still gets updates. All components come from one internal source that checks them. Within minutes, you know which versions in use contain a certain component."
            de: "Bevor ein neuer Baustein genutzt wird, wird geprüft, von wem er stammt und ob er noch gepflegt wird. Alle Bausteine kommen aus einer internen Quelle, die sie prüft. Welche Versionen im Einsatz einen bestimmten Baustein enthalten, ist innerhalb von Minuten bekannt."
        recommendation:
          level1:
            en: "For all software that customers use, have updates of these components suggested and a list of them made automatically. Agree deadlines, shorter ones for serious flaws."
            de: "Für alle Software, die Kunden nutzen, Updates dieser Bausteine automatisch vorschlagen und eine Liste der Bausteine automatisch erstellen lassen. Fristen vereinbaren, kürzere für schwere Lücken."
          level2:
            en: "Let developers get components only from one internal source that checks them, and make sure that no one can swap a component unnoticed. Collect the lists in one place where you can search them."
            de: "Bausteine nur noch aus einer internen Quelle beziehen, die sie prüft, und verhindern, dass einer unbemerkt ausgetauscht wird. Die Listen der Bausteine an einem Ort sammeln, an dem sie sich durchsuchen lassen."
      - id: delivery.build
        kind: question
        ref: D5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Integrity of software releases", de: "Integrität ausgelieferter Software"}
        text:
          en: "Can you prove that customers get exactly the software that was checked?"
          de: "Lässt sich belegen, dass Kunden genau die Software erhalten, die geprüft wurde?"
        guidance:
          en: "If this isn't certain, an attacker could slip something in on the way. Take an application in use, and ask from which checked code it was made. Ask who could replace it with a different one by hand."
          de: "Ist das nicht sicher, könnten Angreifer unterwegs etwas einschleusen. Ein Programm im Einsatz auswählen und fragen, aus welchem geprüften Code es entstanden ist. Fragen, wer von Hand ein anderes an seine Stelle setzen könnte."
        anchors:
          level1:
            en: "A developer can build an application on a laptop and deploy it. No one knows exactly which version customers are using."
            de: "In der Entwicklung kann jemand ein fertiges Programm auf dem eigenen Laptop erstellen und in Betrieb nehmen. Welche Version Kunden genau nutzen, ist unsicher."
          level2:
            en: "One central, automatic system makes all finished applications from checked code, and numbers them. No one can deploy an application by hand."
            de: "Ein zentrales, automatisches System erstellt alle fertigen Programme aus geprüftem Code und nummeriert sie. Von Hand lässt sich kein Programm in Betrieb nehmen."
          level3:
            en: "The central system adds electronic proof of where each application comes from. Without valid proof, an application can't be deployed. Each one is made in a clean, separate environment, so that no virus can slip in."
            de: "Das zentrale System fügt einen elektronischen Herkunftsnachweis hinzu. Ohne gültigen Nachweis lässt sich ein Programm nicht in Betrieb nehmen. Jedes entsteht in einer sauberen, getrennten Umgebung, damit sich kein Virus einschleicht."
        recommendation:
          level1:
            en: "Make sure that only the automatic system can store finished applications, and have it note for each one which code it was made from."
            de: "Dafür sorgen, dass nur das automatische System fertige Programme ablegen kann, und es zu jedem festhalten lassen, aus welchem Code es entstanden ist."
          level2:
            en: "Have the automatic system add electronic proof of origin to each finished application. For a month, only warn if the proof is missing; after that, reject the application."
            de: "Das automatische System jedes fertige Programm mit einem elektronischen Herkunftsnachweis versehen lassen. Einen Monat lang vor fehlenden Nachweisen nur warnen, danach solche Programme abweisen."
  - id: infrastructure
    kind: dimension
    text: {en: "Infrastructure and runtime", de: "Infrastruktur und Betrieb"}
    guidance:
      en: "The systems that your software runs on: whether they are known, securely set up, up to date and recoverable."
      de: "Die Systeme, auf denen die eigene Software läuft: ob sie bekannt, sicher eingerichtet, aktuell und wiederherstellbar sind."
    children:
      - id: infrastructure.inventory
        kind: question
        ref: R1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Server and cloud inventory", de: "Inventar der Server und Cloud-Dienste"}
        text:
          en: "Is there a complete list of the servers and cloud services that your software runs on?"
          de: "Gibt es eine vollständige Liste der Server und Cloud-Dienste, auf denen die eigene Software läuft?"
        guidance:
          en: "Forgotten systems get no updates and are an easy target. Compare the list with the bill from the cloud provider. Does it say who is responsible for each?"
          de: "Vergessene Systeme erhalten keine Updates und sind ein leichtes Ziel. Die Liste mit der Rechnung des Cloud-Anbieters vergleichen. Steht darin, wer jeweils verantwortlich ist?"
        anchors:
          level1:
            en: "There is no list, and teams know only their own systems. Much was set up by hand."
            de: "Es gibt keine Liste, und Teams kennen nur ihre eigenen Systeme. Vieles wurde von Hand eingerichtet."
          level2:
            en: "One list contains everything, with a responsible person. The systems that customers use are set up automatically from a written template, never by hand."
            de: "Eine Liste enthält alles, mit verantwortlicher Person. Die Systeme für Kunden werden automatisch nach einer schriftlichen Vorlage eingerichtet, nie von Hand."
          level3:
            en: "If a system differs from its template, this is noticed and corrected within a day. Unknown systems on the internet trigger an alarm. Those that no one is responsible for are switched off after a deadline."
            de: "Weicht ein System von der Vorlage ab, wird das innerhalb eines Tages bemerkt und korrigiert. Unbekannte Systeme im Internet lösen einen Alarm aus. Systeme, für die niemand verantwortlich ist, werden nach einer Frist abgeschaltet."
        recommendation:
          level1:
            en: "Start the list with the bills from cloud providers, your internet addresses and a scan for systems that can be reached from outside. Name a responsible person for each. Write a template from which the most important system can be set up automatically."
            de: "Die Liste mit den Rechnungen der Cloud-Anbieter, den eigenen Internetadressen und einer Suche nach von außen erreichbaren Systemen beginnen. Für jedes eine verantwortliche Person benennen. Für das wichtigste System eine Vorlage schreiben, nach der es automatisch eingerichtet wird."
          level2:
            en: "Have it checked every day whether systems still match their templates. Every week, scan for unknown systems that can be reached from the internet. Set a date for switching off those that no one is responsible for."
            de: "Täglich automatisch prüfen lassen, ob Systeme noch ihrer Vorlage entsprechen. Wöchentlich nach unbekannten Systemen suchen, die aus dem Internet erreichbar sind. Für Systeme, für die niemand verantwortlich ist, einen Termin zum Abschalten setzen."
      - id: infrastructure.hardening
        kind: question
        ref: R2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Server and cloud hardening", de: "Härtung von Servern und Cloud-Diensten"}
        text:
          en: "Are new servers and cloud services protected against attacks from the start?"
          de: "Sind neue Server und Cloud-Dienste von Anfang an vor Angriffen geschützt?"
        guidance:
          en: "An example of a mistake is a cloud folder that the whole internet can read. Look at a server and a folder that a team created last month. What did the team have to do to make them secure?"
          de: "Ein typischer Fehler ist ein Cloud-Ordner, den das ganze Internet lesen kann. Einen Server und einen Ordner ansehen, die ein Team im letzten Monat angelegt hat. Was musste das Team tun, damit sie sicher sind?"
        anchors:
          level1:
            en: "Teams use the provider's standard settings and change them as they see fit."
            de: "Teams verwenden die Standardeinstellungen des Anbieters und ändern sie nach eigenem Ermessen."
          level2:
            en: "Teams start from ready-made templates with secure settings. Typical mistakes, such as data that anyone can read, are blocked automatically."
            de: "Teams beginnen mit fertigen Vorlagen, die sicher eingestellt sind. Typische Fehler, etwa Daten, die das ganze Internet lesen kann, werden automatisch verhindert."
          level3:
            en: "The settings are checked before a system is deployed and continuously after that. Systems are set up afresh at least every week. If an application suddenly does something it never needs to do, it is stopped."
            de: "Die Einstellungen werden vor der Inbetriebnahme und danach laufend geprüft. Systeme werden mindestens wöchentlich neu aufgesetzt. Tut ein Programm plötzlich etwas, das es nie tun muss, wird es gestoppt."
        recommendation:
          level1:
            en: "Give teams a ready-made template with secure settings for each common kind of system. In the cloud, block folders that the whole internet can read."
            de: "Den Teams für jede gängige Art von System eine fertige Vorlage mit sicheren Einstellungen geben. In der Cloud Ordner sperren, die das ganze Internet lesen kann."
          level2:
            en: "Have the settings of systems in use checked every day, and set systems up afresh every week. Block everything that an application never needs to do."
            de: "Die Einstellungen laufender Systeme täglich prüfen lassen und Systeme wöchentlich neu aufsetzen. Alles sperren, was ein Programm nie tun muss."
      - id: infrastructure.network
        kind: question
        ref: R3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Network segmentation", de: "Netzsegmentierung"}
        text:
          en: "If an attacker breaks into one of your servers, are the others protected?"
          de: "Wenn Angreifer in einen Server eindringen: Sind die anderen geschützt?"
        guidance:
          en: "Ask for a list of everything that can be reached from the internet. Then take one web server, and ask which other systems it can reach."
          de: "Nach einer Liste von allem fragen, was aus dem Internet erreichbar ist. Dann einen Webserver auswählen und fragen, welche anderen Systeme er erreicht."
        anchors:
          level1:
            en: "Almost every system can reach every other. Test systems or administration pages can be reached from the internet."
            de: "Fast jedes System erreicht jedes andere. Testsysteme oder Verwaltungsseiten sind aus dem Internet erreichbar."
          level2:
            en: "Only approved systems can be reached from the internet. Systems for customers, for tests and for the office are separated. Administrators use a single protected entrance."
            de: "Aus dem Internet sind nur genehmigte Systeme erreichbar. Systeme für Kunden, für Tests und für das Büro sind getrennt. Für administrative Zugriffe gibt es einen einzigen geschützten Zugang."
          level3:
            en: "Each system can reach only what it needs, and blocked attempts are examined. Once a year, specialists try to get from one system to the next."
            de: "Jedes System erreicht nur, was es braucht, und blockierte Versuche werden untersucht. Einmal im Jahr versuchen Fachleute, von einem System zum nächsten zu gelangen."
        recommendation:
          level1:
            en: "Make sure that administration pages can't be reached from the internet, separate test systems from those that customers use, and list the services that should be public."
            de: "Dafür sorgen, dass Verwaltungsseiten nicht aus dem Internet erreichbar sind, Testsysteme von den Systemen für Kunden trennen und die Dienste auflisten, die öffentlich sein sollen."
          level2:
            en: "Let the systems that customers use connect only to known addresses on the internet. Then decide for each system which others it needs to reach, and block the rest."
            de: "Die Systeme für Kunden nur mit bekannten Adressen im Internet verbinden lassen. Danach für jedes System festlegen, welche anderen es erreichen muss, und den Rest sperren."
      - id: infrastructure.patching
        kind: question
        ref: R4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security updates for servers", de: "Sicherheitsupdates für Server"}
        text:
          en: "Are security updates installed quickly on all servers?"
          de: "Werden Sicherheitsupdates auf allen Servern schnell installiert?"
        guidance:
          en: "Security updates fix software flaws that attackers could exploit. Take the last three urgent updates, and count the days until the last server had them."
          de: "Sicherheitsupdates beheben Fehler in Software, die Angreifer ausnutzen könnten. Die letzten drei dringenden Updates ansehen und die Tage zählen, bis auch der letzte Server sie hatte."
        anchors:
          level1:
            en: "There is no deadline for updates, or it is met for fewer than 90% of servers. Some software may be so old that it no longer gets updates."
            de: "Für Updates gibt es keine Frist, oder sie wird bei weniger als 90 Prozent der Server eingehalten. Manche Software erhält womöglich gar keine Updates mehr."
          level2:
            en: "At least 90% of servers get updates by a set deadline, which is shorter for dangerous flaws. Servers that can be reached from the internet come first. For software that no longer gets updates, a plan sets out who replaces it and when."
            de: "Mindestens 90 Prozent der Server erhalten Updates innerhalb einer festen Frist, die bei gefährlichen Lücken kürzer ist. Aus dem Internet erreichbare Server haben Vorrang. Für Software ohne Updates ist geplant, wer sie wann ersetzt."
          level3:
            en: "Updates are installed automatically, first on a few servers, and can be undone. Flaws that attackers already use at other companies are fixed within three days. Update times are reviewed every month."
            de: "Updates werden automatisch installiert, zuerst auf wenigen Servern, und lassen sich zurücknehmen. Lücken, die Angreifer bei anderen Unternehmen bereits ausnutzen, sind innerhalb von drei Tagen geschlossen. Jeden Monat wird ausgewertet, wie lange Updates gedauert haben."
        recommendation:
          level1:
            en: "Agree how quickly updates must be installed, urgent ones sooner. Measure how long they take today, and reserve a fixed time for them each week."
            de: "Vereinbaren, wie schnell Updates installiert sein müssen, dringende früher. Messen, wie lange es heute dauert, und jede Woche eine feste Zeit dafür reservieren."
          level2:
            en: "Have updates installed automatically, first on a few servers. Follow a public list of flaws that attackers already use, and report every month how long updates took."
            de: "Updates automatisch installieren lassen, zuerst auf wenigen Servern. Eine öffentliche Liste der Lücken verfolgen, die Angreifer bereits ausnutzen, und monatlich berichten, wie lange Updates gedauert haben."
      - id: infrastructure.recovery
        kind: question
        ref: R5
        assessable: true
        essential: true
        scale: level
        evidence: {kind: restore-record, max_age_days: 365}
        na_needs: reason
        title: {en: "Backups and disaster recovery", de: "Datensicherung und Wiederanlauf"}
        text:
          en: "If an attacker deleted everything in your cloud, could you rebuild it?"
          de: "Ließe sich alles neu aufbauen, wenn Angreifer die gesamte Cloud-Umgebung löschen?"
        guidance:
          en: "Assume that the attacker has the main administrator password. Where are the backup copies, could they be deleted as well, and how long did the last restore take?"
          de: "Angenommen, die Angreifer haben das wichtigste Administratorpasswort: Wo liegen die Sicherungskopien, ließen sie sich ebenfalls löschen, und wie lange hat die letzte Wiederherstellung gedauert?"
        anchors:
          level1:
            en: "The backup copies are in the same place as the originals, or no one knows for sure that there are any. A complete system has never been restored."
            de: "Die Sicherungskopien liegen am selben Ort wie die Originale, oder niemand weiß sicher, ob es welche gibt. Ein vollständiges System wurde noch nie wiederhergestellt."
          level2:
            en: "All important data is copied to a separate place where these administrators can't delete it. Within the last 12 months, an important system was restored in the agreed time."
            de: "Alle wichtigen Daten sind an einem getrennten Ort gesichert, an dem diese Administratoren sie nicht löschen können. In den letzten zwölf Monaten wurde ein wichtiges System in der vereinbarten Zeit wiederhergestellt."
          level3:
            en: "As a test, everything has been rebuilt from scratch in an empty cloud account. Backup copies are tested automatically. Potential data loss and restore times are measured."
            de: "Zum Test wurde alles in einem leeren Cloud-Konto neu aufgebaut. Sicherungskopien werden automatisch getestet. Es wird gemessen, wie viele Daten verloren gingen und wie lange die Wiederherstellung dauert."
        recommendation:
          level1:
            en: "Copy the most important data to a separate place where no one can change it. Restore it once, and note how long it takes."
            de: "Die wichtigsten Daten an einen getrennten Ort kopieren, an dem niemand sie ändern kann. Sie einmal wiederherstellen und die Dauer festhalten."
          level2:
            en: "Have a restore tested automatically every week, and reserve a day for building up everything again in an empty cloud account."
            de: "Die Wiederherstellung wöchentlich automatisch testen lassen und einen Tag einplanen, an dem alles in einem leeren Cloud-Konto neu aufgebaut wird."
  - id: detection
    kind: dimension
    text: {en: "Detection and response", de: "Erkennung und Reaktion"}
    guidance:
      en: "How attacks are detected, how incidents are handled, and what is learnt from them."
      de: "Wie Angriffe erkannt und Vorfälle bewältigt werden und was die Organisation daraus lernt."
    children:
      - id: detection.logs
        kind: question
        ref: T1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security logging", de: "Sicherheitsprotokollierung"}
        text:
          en: "Could you find out what an intruder did in your systems 60 days ago?"
          de: "Ließe sich herausfinden, was ein Eindringling vor 60 Tagen in den Systemen getan hat?"
        guidance:
          en: "Systems record who did what and when, in files called logs. Ask who opened a certain customer's data two months ago. Ask who could have deleted this record."
          de: "Systeme zeichnen auf, wer wann was getan hat, in sogenannten Logs. Fragen, wer vor zwei Monaten die Daten einer bestimmten Kundin geöffnet hat. Fragen, wer diese Aufzeichnung hätte löschen können."
        anchors:
          level1:
            en: "Each system keeps its own records, often for only a few days. No one can follow a person's steps from one system to the next."
            de: "Jedes System führt eigene Aufzeichnungen, oft nur für wenige Tage. Niemand kann die Schritte einer Person von einem System zum nächsten verfolgen."
          level2:
            en: "The records of all important systems are kept in one central place for at least 90 days. The administrators of these systems can't delete them."
            de: "Die Aufzeichnungen aller wichtigen Systeme liegen mindestens 90 Tage an einer zentralen Stelle. Die Administratoren dieser Systeme können sie nicht löschen."
          level3:
            en: "The records show who opened customer data, and an alarm is raised if a system stops recording. In an exercise, a complete attack was traced within a day."
            de: "Die Aufzeichnungen zeigen, wer Kundendaten geöffnet hat, und wenn ein System nichts mehr aufzeichnet, gibt es einen Alarm. In einer Übung wurde ein ganzer Angriff innerhalb eines Tages nachvollzogen."
        recommendation:
          level1:
            en: "Collect the records of sign-ins, the cloud and the system that stores program code in one protected place. Keep them for at least 90 days, ideally for a year."
            de: "Die Aufzeichnungen der Anmeldung, der Cloud und des Systems mit dem Programmcode an einem geschützten Ort sammeln. Sie mindestens 90 Tage aufbewahren, besser ein Jahr."
          level2:
            en: "Have an alarm raised when a system stops recording, and record who opens customer data. Every six months, invent an attack and try to trace it in the records."
            de: "Einen Alarm einrichten, wenn ein System nichts mehr aufzeichnet, und aufzeichnen, wer Kundendaten öffnet. Halbjährlich einen Angriff erfinden und versuchen, ihn in den Aufzeichnungen nachzuvollziehen."
      - id: detection.alerts
        kind: question
        ref: T2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Attack detection and alerting", de: "Angriffserkennung und Alarmierung"}
        text:
          en: "Would an attack on your systems trigger an alarm that someone reacts to?"
          de: "Würde ein Angriff auf die Systeme einen Alarm auslösen, auf den jemand reagiert?"
        guidance:
          en: "Ask for the last ten alarms, and how long it took until a person looked at them. Have one triggered without notice, and see what happens."
          de: "Nach den letzten zehn Alarmen fragen und danach, wie schnell sich jemand darum gekümmert hat. Einen Alarm unangekündigt auslösen lassen und sehen, was geschieht."
        anchors:
          level1:
            en: "There are only the standard alarms of the software in use. They go to a mailbox that few people read."
            de: "Es gibt nur die Standardalarme der eingesetzten Software. Sie gehen an ein Postfach, das kaum jemand liest."
          level2:
            en: "There is an alarm for each of the most likely attacks, such as a new administrator that no one knows. Written instructions say what to do first, and a named person looks at each alarm within an agreed time."
            de: "Für die wahrscheinlichsten Angriffe gibt es je einen Alarm, etwa bei einem unbekannten neuen Administratorkonto. Eine schriftliche Anleitung legt fest, was zuerst zu tun ist, und eine benannte Person kümmert sich in vereinbarter Zeit um jeden Alarm."
          level3:
            en: "Specialists regularly simulate attacks to find out what goes unnoticed. The alarms themselves are tested like software. False alarms are becoming rarer, and reactions faster."
            de: "Fachleute simulieren regelmäßig Angriffe, um herauszufinden, was unbemerkt bleibt. Auch die Alarme selbst werden wie Software getestet. Fehlalarme werden seltener und Reaktionen schneller."
        recommendation:
          level1:
            en: "List the five attacks that worry you most. For each, set up an alarm, test it, and write down what to do first."
            de: "Die fünf Angriffe auflisten, die am meisten Sorgen machen. Für jeden einen Alarm einrichten, ihn testen und aufschreiben, was zuerst zu tun ist."
          level2:
            en: "Have specialists try out one attack a month, and note what went unnoticed. Remove alarms that never lead to anything."
            de: "Fachleute jeden Monat einen Angriff ausprobieren lassen und festhalten, was unbemerkt blieb. Alarme abschaffen, die nie zu etwas führen."
      - id: detection.incident-plan
        kind: question
        ref: T3
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Incident response plan", de: "Notfallplan für Cyberangriffe"}
        text:
          en: "Is it clear who does what in the first hour of a cyber attack?"
          de: "Ist klar, wer in der ersten Stunde eines Hackerangriffs was tut?"
        guidance:
          en: "Ask a person on call who leads, where the team meets, who may shut down your software, and who talks to customers and authorities."
          de: "Eine Person in Rufbereitschaft fragen, wer leitet, wo sich das Team trifft, wer die eigene Software abschalten darf und wer mit Kunden und Behörden spricht."
        anchors:
          level1:
            en: "Whoever is available deals with it. Who does what is worked out during the attack."
            de: "Es kümmert sich, wer gerade da ist. Wer was tut, klärt sich erst während des Angriffs."
          level2:
            en: "A short plan says who does what and who stands in, by when authorities must be told, and how to reach each other if email is down. Everyone on call knows it."
            de: "Ein kurzer Plan legt fest, wer was tut und wer vertritt, bis wann Behörden zu informieren sind und wie sich alle ohne E-Mail erreichen. Alle in Rufbereitschaft kennen ihn."
          level3:
            en: "The plan has step-by-step instructions for the most likely attacks, and has been improved after an exercise or a real case. Those who lead are trained. IT investigators and lawyers are under contract."
            de: "Der Plan enthält Schritt-für-Schritt-Anleitungen für die wahrscheinlichsten Angriffe und wurde nach einer Übung oder einem echten Fall verbessert. Wer leitet, ist geschult. IT-Spurensicherung und Rechtsberatung sind vertraglich gesichert."
        recommendation:
          level1:
            en: "Write a two-page plan: who leads, how the team is called, which cases are serious, who may shut systems down, and who must be informed by when."
            de: "Einen Plan von zwei Seiten schreiben: wer leitet, wie das Team alarmiert wird, welche Fälle schwer sind, wer Systeme abschalten darf und wer bis wann zu informieren ist."
          level2:
            en: "Add step-by-step instructions for stolen passwords, blackmail and a harmful component in your software. Sign a contract with outside experts before you need them."
            de: "Schritt-für-Schritt-Anleitungen für gestohlene Passwörter, Erpressung und einen schädlichen Baustein in der eigenen Software ergänzen. Den Vertrag mit externen Fachleuten schließen, bevor sie gebraucht werden."
      - id: detection.tabletop
        kind: question
        ref: T4
        assessable: true
        scale: level
        evidence: {kind: exercise-record, max_age_days: 183}
        na_needs: reason
        title: {en: "Cyber attack exercises", de: "Übungen für Cyberangriffe"}
        text:
          en: "Do you regularly practise what to do in a cyber attack?"
          de: "Wird regelmäßig geübt, was bei einem Hackerangriff zu tun ist?"
        guidance:
          en: "It is enough to talk through an example around a table. Ask what the last exercise was about, who took part, what was difficult, and whether the agreed improvements have been made."
          de: "Es genügt, ein Beispiel am Tisch durchzuspielen. Fragen, worum es in der letzten Übung ging, wer teilnahm, was schwierig war und ob die vereinbarten Verbesserungen umgesetzt sind."
        anchors:
          level1:
            en: "There has been no such exercise, only fire drills."
            de: "Eine solche Übung gab es noch nie, nur Brandschutzübungen."
          level2:
            en: "Twice a year, developers, management and press officers talk through an attack around a table. For each improvement, a person and a due date are named."
            de: "Zweimal im Jahr spielen Entwicklung, Geschäftsleitung und Pressestelle einen Angriff am Tisch durch. Für jede Verbesserung sind eine Person und eine Frist benannt."
          level3:
            en: "Exercises take place at least twice a year and use attacks that could really hit you. At least one a year is unannounced or uses real systems. Improvements are made before the next exercise."
            de: "Übungen finden mindestens zweimal im Jahr statt, mit Angriffen, die wirklich drohen. Mindestens eine im Jahr ist unangekündigt oder nutzt echte Systeme. Verbesserungen sind vor der nächsten Übung umgesetzt."
        recommendation:
          level1:
            en: "Spend 90 minutes talking through an example: a developer's laptop is stolen while it is switched on and signed in. Note every question that no one can answer."
            de: "90 Minuten lang ein Beispiel durchspielen: Aus der Entwicklung wird ein Laptop gestohlen, der eingeschaltet und angemeldet ist. Jede Frage festhalten, die niemand beantworten kann."
          level2:
            en: "Use real systems in one of the two exercises, and start each exercise with what is still open from the last one."
            de: "Eine der beiden Übungen an echten Systemen durchführen und jede mit dem beginnen, was von der letzten noch offen ist."
      - id: detection.lessons
        kind: question
        ref: T5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Lessons from incidents", de: "Lehren aus Vorfällen"}
        text:
          en: "After a cyber attack or a system failure, do you change something so that it doesn't happen again?"
          de: "Wird nach einem Hackerangriff oder Systemausfall etwas geändert, damit es nicht wieder vorkommt?"
        guidance:
          en: "Take the last two such incidents, including attacks that were stopped just in time. Was the cause written down, has it been removed, and had it occurred before?"
          de: "Die letzten beiden Vorfälle ansehen, auch Angriffe, die gerade noch verhindert wurden. Wurde die Ursache aufgeschrieben, ist sie beseitigt, und kam sie schon früher vor?"
        anchors:
          level1:
            en: "Afterwards, everyone goes back to work. Only those involved know what could be learned."
            de: "Danach geht der Alltag weiter. Nur die Beteiligten wissen, was daraus zu lernen war."
          level2:
            en: "Within two weeks of a serious incident, a report says what happened and why, without blaming anyone. Each improvement has an owner and a due date, and is tracked until it is done."
            de: "Innerhalb von zwei Wochen nach einem schweren Vorfall hält ein Bericht fest, was geschehen ist und warum, ohne jemandem die Schuld zu geben. Für jede Verbesserung sind eine Person und eine Frist benannt, und sie wird bis zur Umsetzung verfolgt."
          level3:
            en: "You also learn from attacks that were stopped just in time and from those on other organisations. Once a year, all causes are compared and influence your plans. The same cause rarely occurs again."
            de: "Gelernt wird auch aus Angriffen, die gerade noch verhindert wurden oder andere Unternehmen getroffen haben. Einmal im Jahr werden alle Ursachen verglichen und beeinflussen die Planung. Dieselbe Ursache tritt selten erneut auf."
        recommendation:
          level1:
            en: "Spend an hour on the last incident: what happened when, what helped, what got in the way? Agree three improvements, each with a responsible person."
            de: "Sich eine Stunde Zeit für den letzten Vorfall nehmen: Was geschah wann, was half, was hinderte? Drei Verbesserungen vereinbaren, jeweils mit verantwortlicher Person."
          level2:
            en: "Compare the causes of last year's incidents, and plan time for removing the most common one."
            de: "Die Ursachen der Vorfälle des letzten Jahres vergleichen und Zeit einplanen, um die häufigste zu beseitigen."
  - id: governance
    kind: dimension
    text: {en: "Governance and compliance readiness", de: "Governance und Audit-Bereitschaft"}
    guidance:
      en: "Who decides on risks, which exceptions apply, and what customers and auditors ask about."
      de: "Wer über Risiken entscheidet, welche Ausnahmen gelten und wonach Kunden und Prüfer fragen."
    children:
      - id: governance.ownership
        kind: question
        ref: G1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Ownership of security risks", de: "Verantwortung für Sicherheitsrisiken"}
        text:
          en: "Is it clear who decides on security risks in your software?"
          de: "Ist klar, wer über IT-Sicherheitsrisiken in der eigenen Software entscheidet?"
        guidance:
          en: "An example is selling a new version although a small security flaw hasn't been fixed yet. Ask two team leads who may decide this, and where it is recorded. Ask which work on security was postponed last quarter."
          de: "Beispiel: Eine neue Version wird verkauft, obwohl eine kleine Sicherheitslücke noch offen ist. Zwei Teamleitungen fragen, wer das entscheiden darf und wo es festgehalten wird. Fragen, welche Sicherheitsarbeit im letzten Quartal verschoben wurde."
        anchors:
          level1:
            en: "No one in development is responsible for security. Individuals know the risks, but they aren't written down."
            de: "In der Entwicklung ist niemand für IT-Sicherheit verantwortlich. Einzelne kennen die Risiken, aufgeschrieben sind sie nicht."
          level2:
            en: "A named person is responsible for security in development. A list records each risk, who is responsible for it and what was decided. Each quarter, a fixed share of working time is planned for security."
            de: "Eine benannte Person ist in der Entwicklung für IT-Sicherheit verantwortlich. Eine Liste enthält jedes Risiko, die zuständige Person und die Entscheidung. In jedem Quartal ist ein fester Teil der Arbeitszeit für IT-Sicherheit eingeplant."
          level3:
            en: "Each team is responsible for the security of its own software and shows its figures openly. Top management has set limits for the risks that may be accepted. Within the last year, these have changed what was done first."
            de: "Jedes Team ist für die IT-Sicherheit seiner Software verantwortlich und zeigt seine Zahlen offen. Die Geschäftsleitung hat Grenzen gesetzt, welche Risiken akzeptiert werden dürfen. Im letzten Jahr haben diese verändert, was zuerst erledigt wurde."
        recommendation:
          level1:
            en: "Name the accountable person, list the ten biggest risks with a decision for each, and agree a share of next quarter's plan for security work."
            de: "Die verantwortliche Person benennen, die zehn größten Risiken mit je einer Entscheidung auflisten und einen Anteil der nächsten Quartalsplanung für Sicherheitsarbeit vereinbaren."
          level2:
            en: "Show each team which flaws in its software are still open and which improvements are late. Have management decide how large a risk a team may accept on its own."
            de: "Jedem Team zeigen, welche Lücken in seiner Software noch offen und welche Verbesserungen überfällig sind. Die Geschäftsleitung entscheiden lassen, wie große Risiken ein Team selbst akzeptieren darf."
      - id: governance.exceptions
        kind: question
        ref: G2
        assessable: true
        scale: level
        evidence: {kind: exception-register, max_age_days: 92}
        na_needs: reason
        title: {en: "Exceptions to security rules", de: "Ausnahmen von Sicherheitsregeln"}
        text:
          en: "Must exceptions to your security rules be approved?"
          de: "Müssen Ausnahmen von den IT-Sicherheitsregeln genehmigt werden?"
        guidance:
          en: "An example is an old server that may run without updates until summer. Ask for the list of exceptions. How many have no end date, and how many have passed it?"
          de: "Beispiel: Ein alter Server darf bis zum Sommer ohne Updates laufen. Nach der Liste der Ausnahmen fragen. Wie viele haben kein Enddatum, und bei wie vielen ist es überschritten?"
        anchors:
          level1:
            en: "Teams break the rules without telling anyone, or exceptions never end."
            de: "Teams umgehen die Regeln, ohne es zu sagen, oder Ausnahmen enden nie."
          level2:
            en: "A list says for every exception why it is needed, what could happen, who is responsible and when it ends, after 12 months at most. It is reviewed every quarter, and expired exceptions are ended or approved again."
            de: "Zu jeder Ausnahme ist schriftlich festgehalten, warum sie nötig ist, was passieren könnte, wer verantwortlich ist und wann sie endet, spätestens nach zwölf Monaten. Die Liste wird jedes Quartal überprüft, und abgelaufene Ausnahmen werden beendet oder neu genehmigt."
          level3:
            en: "An alarm is raised automatically when an exception expires. Until then, the system is protected in another way, such as a separate network, and this protection is tested. Rules with many exceptions are changed."
            de: "Läuft eine Ausnahme ab, gibt es automatisch einen Alarm. Bis dahin ist das System auf andere Weise geschützt, etwa durch ein getrenntes Netz, und dieser Schutz wird getestet. Regeln mit vielen Ausnahmen werden geändert."
        recommendation:
          level1:
            en: "Start one list of exceptions with reason, responsible person and end date, add those already known, and schedule a quarterly review."
            de: "Eine Liste der Ausnahmen mit Begründung, verantwortlicher Person und Enddatum beginnen, bereits bekannte eintragen und eine vierteljährliche Überprüfung einplanen."
          level2:
            en: "Enter each exception in the system that checks the rule, with an end date. After that date, the system should raise an alarm again."
            de: "Jede Ausnahme mit Enddatum in dem System eintragen, das die Regel prüft. Nach diesem Datum soll es wieder Alarm geben."
      - id: governance.suppliers
        kind: question
        ref: G3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Supplier security checks", de: "Sicherheitsprüfung von Lieferanten"}
        text:
          en: "Do you check how secure the suppliers and cloud services are that can see your data?"
          de: "Wird geprüft, wie sicher Lieferanten und Cloud-Dienste sind, die die eigenen Daten sehen können?"
        guidance:
          en: "Choose three suppliers or services that can see customer data or program code. Who checked them before they were bought, what have they promised, and how could they be replaced?"
          de: "Drei Lieferanten oder Dienste auswählen, die Kundendaten oder Programmcode sehen können. Wer hat sie vor dem Kauf geprüft, was haben sie zugesagt, und wie ließen sie sich ersetzen?"
        anchors:
          level1:
            en: "Employees buy online services by credit card and connect them to your systems as they like."
            de: "Beschäftigte kaufen Online-Dienste per Kreditkarte und verbinden sie nach Belieben mit den eigenen Systemen."
          level2:
            en: "All services that can see customer data or program code are listed, with a responsible person. Each had to answer the same questions before it was bought, and must report cyber attacks by contract."
            de: "Alle Dienste, die Kundendaten oder Programmcode sehen können, sind mit verantwortlicher Person aufgelistet. Jeder musste vor dem Kauf dieselben Fragen beantworten und ist vertraglich verpflichtet, Hackerangriffe zu melden."
          level3:
            en: "The most important suppliers have to prove their security every year. What they can do in your systems is limited and watched. Replacing one of them has been planned and tested."
            de: "Die wichtigsten Lieferanten müssen ihre IT-Sicherheit jedes Jahr nachweisen. Was sie in den eigenen Systemen tun können, ist begrenzt und wird überwacht. Der Ersatz eines solchen Lieferanten ist geplant und erprobt."
        recommendation:
          level1:
            en: "List the services that appear in invoices and in the central sign-in, and mark the most important ones. Agree ten questions to ask before each purchase."
            de: "Die Dienste auflisten, die in Rechnungen und in der zentralen Anmeldung vorkommen, und die wichtigsten markieren. Zehn Fragen vereinbaren, die vor jedem Kauf gestellt werden."
          level2:
            en: "Ask critical suppliers for evidence every year, remove access they don't use, and run an exercise on losing one of them."
            de: "Von kritischen Lieferanten jährlich Nachweise verlangen, ungenutzte Zugriffe entziehen und den Ausfall eines Lieferanten in einer Übung durchspielen."
      - id: governance.evidence
        kind: question
        ref: G4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security evidence for customers", de: "Sicherheitsnachweise für Kunden"}
        text:
          en: "Can you quickly prove to customers that your security measures work?"
          de: "Lässt sich Kunden schnell belegen, dass die IT-Sicherheitsmaßnahmen wirken?"
        guidance:
          en: "Large customers and auditors often ask for this. Take one measure, such as backup copies, and ask for proof from the last six months. How long does it take, and how many people have to be asked?"
          de: "Große Kunden und Prüfer verlangen das oft. Eine Maßnahme auswählen, etwa Sicherungskopien, und Nachweise aus den letzten sechs Monaten verlangen. Wie lange dauert es, und wie viele Personen müssen gefragt werden?"
        anchors:
          level1:
            en: "Each time, people gather proof by hand, from memory and with pictures of their screen."
            de: "Nachweise werden jedes Mal von Hand zusammengesucht, aus dem Gedächtnis und mit Bildschirmfotos."
          level2:
            en: "Each measure has a known owner, and you know how it works and where to find the evidence for the last 12 months. Customers' questions are answered from one collection that is kept up to date."
            de: "Zu jeder Maßnahme ist bekannt, wer verantwortlich ist, wie sie funktioniert und wo die Nachweise der letzten zwölf Monate liegen. Fragen von Kunden werden aus einer gepflegten Sammlung beantwortet."
          level3:
            en: "Most proof is collected automatically and can be used for several standards. If a measure stops working, the team is told before an auditor notices."
            de: "Die meisten Nachweise entstehen automatisch und dienen mehreren Standards. Wirkt eine Maßnahme nicht mehr, erfährt es das Team, bevor es bei einer Prüfung auffällt."
        recommendation:
          level1:
            en: "List the security measures that customers ask about most, and name a responsible person for each. Collect proof on a fixed day each month."
            de: "Die Schutzmaßnahmen auflisten, nach denen Kunden am häufigsten fragen, je eine verantwortliche Person benennen und Nachweise an einem festen Tag im Monat ablegen."
          level2:
            en: "Have proof collected automatically, for example of access rights, backup copies and updates. If a measure stops working, have the responsible person told at once."
            de: "Nachweise automatisch sammeln lassen, zum Beispiel zu Zugriffsrechten, Sicherungskopien und Updates. Wirkt eine Maßnahme nicht mehr, die verantwortliche Person sofort benachrichtigen lassen."
      - id: governance.data
        kind: question
        ref: G5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Data inventory and retention", de: "Datenverzeichnis und Speicherfristen"}
        text:
          en: "Do you know where personal and confidential data is stored, and for how long?"
          de: "Ist bekannt, wo personenbezogene und vertrauliche Daten gespeichert sind und wie lange?"
        guidance:
          en: "Take one kind of customer data, such as addresses. Ask for every place where it is stored, including test systems and backup copies, and when it is deleted."
          de: "Eine Art von Kundendaten auswählen, etwa Adressen. Nach allen Orten fragen, an denen sie gespeichert sind, auch Testsystemen und Sicherungskopien, und danach, wann sie gelöscht werden."
        anchors:
          level1:
            en: "Data is stored wherever it is convenient, and real data is copied for tests. Nothing is deleted regularly."
            de: "Daten liegen dort, wo es gerade praktisch ist, und echte Daten werden für Tests kopiert. Regelmäßig gelöscht wird nichts."
          level2:
            en: "A list shows which data is stored where, why, for how long and who is responsible. Tests use invented data. If people ask for their data to be deleted, this is done within the legal deadline."
            de: "Eine Liste zeigt, welche Daten wo, wozu und wie lange gespeichert sind und wer verantwortlich ist. Tests nutzen fiktive Daten. Verlangen Betroffene die Löschung ihrer Daten, geschieht das innerhalb der gesetzlichen Frist."
          level3:
            en: "Systems are scanned for data that shouldn't be there. Data is deleted automatically when its time is up. A new system may store personal data only once it is in the list."
            de: "Systeme werden nach Daten durchsucht, die dort nicht hingehören. Daten werden automatisch gelöscht, sobald ihre Frist abgelaufen ist. Ein neues System darf personenbezogene Daten erst speichern, wenn es in der Liste steht."
        recommendation:
          level1:
            en: "List the five most important kinds of data, and stop copying real customer data to test systems."
            de: "Die fünf wichtigsten Arten von Daten auflisten und keine echten Kundendaten mehr in Testsysteme kopieren."
          level2:
            en: "Every month, scan for personal data in places where it doesn't belong. Have old data deleted automatically, starting with the largest store."
            de: "Monatlich nach personenbezogenen Daten an Orten suchen, an die sie nicht gehören. Alte Daten automatisch löschen lassen, beginnend mit dem größten Speicher."
