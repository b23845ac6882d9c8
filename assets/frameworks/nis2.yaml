# NIS2: the articles and deadlines are those of Directive (EU) 2022/2555. All texts are our own wording.
muster_pack: 1
id: nis2
version: "1.1"
title: {en: "NIS2 readiness", de: "Vorbereitung auf NIS2"}
purpose:
  en: "Shows top management how much of what the EU's NIS2 Directive asks for is in place: management duties, the ten security measures and incident reporting. It gives no verdict of compliance and is not legal advice, even at 100%. National law is what binds the organisation, and it may ask for more. The 42 questions take about an hour, and each names its article. Choose the highest level that is fully true; “Proven” requires “In place”. The result is the share of questions at one of these two levels. The levels and their intervals are our own; the deadlines for registration and reporting are the law's."
  de: "Zeigt der Geschäftsleitung, wie weit die Vorgaben der NIS2-Richtlinie der EU umgesetzt sind: ihre eigenen Pflichten, die zehn Sicherheitsmaßnahmen und die Meldung von Vorfällen. Das Ergebnis ist kein Urteil über die Rechtskonformität und keine Rechtsberatung, auch nicht bei 100 %. Verbindlich ist das nationale Recht, in Deutschland vor allem das BSI-Gesetz; es kann mehr verlangen. Die 42 Fragen dauern etwa eine Stunde, jede nennt ihren Artikel. Es gilt der höchste Grad, der ganz zutrifft; „Bewährt“ setzt „Umgesetzt“ voraus. Das Ergebnis ist der Anteil der Fragen mit einem dieser beiden Grade. Die Grade und ihre Zeiträume stammen von Muster, die Fristen für Registrierung und Meldungen aus dem Gesetz."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Questions, levels and advice are our own work, and no authority endorses them. Subjects, article numbers and deadlines are from Directive (EU) 2022/2555 of 14 December 2022 (NIS2), Official Journal L 333, p. 80. Notes on Germany follow the BSI Act (BSIG) of 2 December 2025, Federal Law Gazette 2025 I No. 301. The result is no verdict of compliance."
languages: [en, de]

headline:
  text:
    en: "{met} of {applicable} NIS2 measures are in place"
    de: "{met} von {applicable} NIS2-Maßnahmen sind umgesetzt"
  note:
    en: "This is not a verdict of compliance."
    de: "Dies ist kein Urteil darüber, ob das Gesetz erfüllt ist."

scales:
  level:
    na: allow
    range: ["1", "4"]
    options:
      - {id: missing, label: {en: "Missing", de: "Fehlt"}, value: "1", met: false}
      - {id: partial, label: {en: "Partial", de: "Teilweise"}, value: "2", met: false}
      - {id: in-place, label: {en: "In place", de: "Umgesetzt"}, value: "3", met: true}
      - {id: proven, label: {en: "Proven", de: "Bewährt"}, value: "4", met: true}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

# There are no tiers, because a tier would be read as a verdict of compliance. Unanswered questions count as not in
# place. Questions that don't apply are excluded.
measures:
  - id: dimension
    title: {en: "In place (%)", de: "Umgesetzt (%)"}
    at: dimension
    of: items
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude
  - id: overall
    title: {en: "In place overall (%, no verdict of compliance)", de: "Insgesamt umgesetzt (%, kein Urteil über die Rechtskonformität)"}
    at: root
    of: items
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude

cadence:
  - nodes: [management.oversight]
    every_days: 183
    text: {en: "Report to top management on cybersecurity", de: "Der Geschäftsleitung zur Cybersicherheit berichten"}
  - nodes: [risk.analysis, management.approval]
    every_days: 365
    text: {en: "Update the risk analysis and renew the approval", de: "Risikoanalyse aktualisieren und Billigung erneuern"}
  - nodes: [continuity.backup]
    every_days: 365
    text: {en: "Restore data from the protected backup", de: "Daten aus der geschützten Sicherung zurückspielen"}
  - nodes: [incidents.response, reporting.early-warning]
    every_days: 365
    text: {en: "Rehearse an incident, including the early warning", de: "Einen Vorfall samt Frühwarnung üben"}

nodes:
  - id: management
    kind: dimension
    text: {en: "Management duties", de: "Pflichten der Geschäftsleitung"}
    guidance:
      en: "Art. 20: Top management approves the security measures, oversees them and takes training. It can be held liable for infringements. The first two questions settle whether the law applies and whether the authority knows the organisation (Articles 2 and 3)."
      de: "Art. 20: Die Geschäftsleitung billigt die Sicherheitsmaßnahmen, überwacht ihre Umsetzung und lässt sich schulen. Für Verstöße kann sie haftbar gemacht werden. Die ersten beiden Fragen klären, ob das Gesetz gilt und ob die Organisation bei der Behörde registriert ist (Artikel 2 und 3)."
    children:
      - id: management.scope
        kind: question
        ref: MB1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Applicability of NIS2", de: "Betroffenheit von NIS2"}
        text:
          en: "Has the organisation established whether NIS2 applies to it? (Art. 2 and 3)"
          de: "Hat die Organisation geklärt, ob sie unter NIS2 fällt? (Art. 2 und 3)"
        guidance:
          en: "NIS2 covers 18 sectors, including energy, transport, health, food, IT services and parts of manufacturing. As a rule it applies from 50 employees, or where both turnover and balance sheet total exceed 10 million euros. Affiliated companies can count towards this, and some providers are covered at any size. Sector and size also decide whether an entity is “essential” or “important”; essential entities are supervised more closely. In Germany, most financial firms, telecoms providers and energy operators take their security and reporting duties from their own sector's law (section 28 of the BSI Act)."
          de: "NIS2 erfasst 18 Sektoren, darunter Energie, Verkehr, Gesundheit, Lebensmittel, IT-Dienste und Teile der Industrie. Betroffen ist in der Regel, wer mindestens 50 Beschäftigte hat oder bei Umsatz und Bilanzsumme über 10 Millionen Euro liegt. Verbundene Unternehmen können mitzählen; für manche Anbieter spielt die Größe keine Rolle. Nach Sektor und Größe richtet sich auch, ob eine Einrichtung „wichtig“ oder „wesentlich“ ist (in Deutschland: „besonders wichtig“) und damit strenger beaufsichtigt wird. Für Finanzunternehmen, Telekommunikationsanbieter und Energieversorger ergeben sich die Sicherheits- und Meldepflichten in Deutschland meist aus dem Recht ihrer Branche (§ 28 BSIG)."
        anchors:
          missing:
            en: "The organisation hasn't examined whether NIS2 applies."
            de: "Ob NIS2 gilt, wurde nicht untersucht."
          partial:
            en: "There is an opinion on whether NIS2 applies, but it is unwritten or leaves out companies or lines of business."
            de: "Zur Betroffenheit gibt es eine Einschätzung, aber nur mündlich oder nicht für alle Gesellschaften und Geschäftsfelder."
          in-place:
            en: "A written analysis states for each company whether it is covered, in which category and under which country's law."
            de: "Ein Vermerk hält für jede Gesellschaft fest, ob sie betroffen ist, in welcher Kategorie und nach dem Recht welchen Landes."
          proven:
            en: "Legal counsel has confirmed the written analysis for each company, and it was rechecked within the last 12 months."
            de: "Der Vermerk zur Betroffenheit aller Gesellschaften ist juristisch bestätigt und wurde in den letzten 12 Monaten überprüft."
        recommendation:
          missing:
            en: "List what each company does, with its headcount, turnover and balance sheet total. Run the figures through the national authority's self-check, if it offers one."
            de: "Für jede Gesellschaft Tätigkeiten, Beschäftigtenzahl, Umsatz und Bilanzsumme zusammenstellen. Damit die Betroffenheitsprüfung der Behörde durchgehen, in Deutschland die des BSI."
          partial:
            en: "Write down the conclusion and the reasons for each company. Include sidelines, such as IT services for other companies in the group."
            de: "Ergebnis und Begründung je Gesellschaft aufschreiben. Auch Nebentätigkeiten betrachten, etwa IT-Dienste für andere Unternehmen der Gruppe."
          in-place:
            en: "Have counsel confirm the analysis. Recheck it with each year's accounts and after any acquisition."
            de: "Den Vermerk juristisch bestätigen lassen. Ihn mit jedem Jahresabschluss und nach jedem Zukauf erneut durchsehen."
      - id: management.registration
        kind: question
        ref: MB2
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Registration with the authority", de: "Registrierung bei der Behörde"}
        text:
          en: "Is the organisation registered with the competent authority? (Art. 3(4))"
          de: "Ist die Organisation bei der zuständigen Behörde registriert? (Art. 3 Abs. 4)"
        guidance:
          en: "The authority needs the name, address, contact details, public IP address ranges, sector and the EU countries served. Changes must be reported without delay, and within two weeks at the latest. National law sets the first deadline: in Germany, registration with the BSI is due within three months of coming under the law (section 33 of the BSI Act). Ask to see the confirmation."
          de: "Die Behörde braucht Name, Anschrift, Kontaktdaten, öffentliche IP-Adressbereiche, Sektor und die EU-Länder, in denen Dienste erbracht werden. Änderungen sind unverzüglich mitzuteilen, spätestens nach zwei Wochen. In Deutschland muss die Registrierung beim BSI spätestens drei Monate nach Beginn der Betroffenheit erfolgen (§ 33 BSIG). Als Nachweis dient die Bestätigung."
        anchors:
          missing:
            en: "The organisation isn't registered and hasn't started to register."
            de: "Die Organisation ist nicht registriert und hat damit auch nicht begonnen."
          partial:
            en: "Registration is unfinished or out of date, or no one is responsible for reporting changes."
            de: "Die Registrierung ist unvollständig oder veraltet, oder für Änderungen ist niemand zuständig."
          in-place:
            en: "Every covered company is registered with current details. A named person reports changes within two weeks."
            de: "Alle betroffenen Gesellschaften sind mit aktuellen Angaben registriert. Eine benannte Person teilt Änderungen binnen zwei Wochen mit."
          proven:
            en: "The registration is complete, and a test within the last 12 months showed that the registered phone number and mailbox reach the right people."
            de: "Die Registrierung ist vollständig. Ein Test in den letzten 12 Monaten hat gezeigt, dass Anrufe und E-Mails an die gemeldeten Kontakte richtig ankommen."
        recommendation:
          missing:
            en: "Find the competent authority and register now, even if the deadline has passed. Ask IT for the public IP address ranges first."
            de: "Die zuständige Behörde ermitteln und die Registrierung sofort vornehmen, auch nach Ablauf der Frist. Vorab bei der IT die öffentlichen IP-Adressbereiche erfragen."
          partial:
            en: "Complete the entry and file the confirmation. Name the person who updates it when an address or contact changes."
            de: "Den Eintrag vervollständigen und die Bestätigung ablegen. Festlegen, wer ihn bei neuer Anschrift oder neuen Kontaktpersonen ändert."
          in-place:
            en: "Once a year, call the registered number and write to the registered mailbox unannounced. Note who responds, and when."
            de: "Einmal im Jahr unangekündigt die gemeldete Nummer anrufen und an das gemeldete Postfach schreiben. Notieren, wer wann reagiert."
      - id: management.approval
        kind: question
        ref: MB3
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Management approval of security measures", de: "Billigung durch die Geschäftsleitung"}
        text:
          en: "Has top management formally approved the cybersecurity measures? (Art. 20(1))"
          de: "Hat die Geschäftsleitung die Maßnahmen zur Cybersicherheit förmlich gebilligt? (Art. 20 Abs. 1)"
        guidance:
          en: "Top management here means the managing directors or the executive board. The directive requires their approval. German law requires them to implement the measures (section 38 of the BSI Act). Look for a dated resolution that says which measures were approved."
          de: "Gemeint sind Geschäftsführung oder Vorstand. Die Richtlinie verlangt, dass sie die Maßnahmen billigen; das deutsche Gesetz verlangt, dass sie sie umsetzen (§ 38 BSIG). Als Nachweis dient ein datierter Beschluss, aus dem hervorgeht, welche Sicherheitsmaßnahmen gebilligt wurden."
        anchors:
          missing:
            en: "Security measures have never been put before top management."
            de: "Der Geschäftsleitung wurden noch nie Sicherheitsmaßnahmen vorgelegt."
          partial:
            en: "Top management has agreed to individual purchases or policies, but not to the measures as a whole."
            de: "Die Geschäftsleitung hat einzelnen Anschaffungen oder Regeln zugestimmt, aber keinem Gesamtkonzept."
          in-place:
            en: "A dated resolution approves the measures as a whole, with their budget and the risks that remain."
            de: "Ein datierter Beschluss billigt die Sicherheitsmaßnahmen insgesamt, samt Budget und verbleibenden Risiken."
          proven:
            en: "Top management renewed its approval of all measures within the last 12 months, on the basis of a current risk analysis."
            de: "Die Geschäftsleitung hat ihren Beschluss über alle Sicherheitsmaßnahmen in den letzten 12 Monaten anhand einer aktuellen Risikoanalyse erneuert."
        recommendation:
          missing:
            en: "Put cybersecurity on the agenda of the next management meeting. Ask for two pages on what is protected today and what is missing."
            de: "Cybersicherheit auf die Tagesordnung der nächsten Sitzung setzen. Auf zwei Seiten darstellen lassen, was heute geschützt ist und was fehlt."
          partial:
            en: "Have one paper prepared that covers all ten areas of Article 21(2), their cost and the remaining risks. Decide on it and minute the decision."
            de: "Eine Beschlussvorlage zu allen zehn Bereichen des Artikels 21 Absatz 2 erstellen lassen, mit Kosten und Restrisiken. Darüber entscheiden und den Beschluss protokollieren."
          in-place:
            en: "Renew the resolution with each year's budget, once the risk analysis has been updated."
            de: "Den Beschluss jährlich mit der Budgetplanung erneuern, sobald die Risikoanalyse aktualisiert ist."
      - id: management.oversight
        kind: question
        ref: MB4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Oversight by top management", de: "Überwachung durch die Geschäftsleitung"}
        text:
          en: "Does top management check that the approved measures are carried out? (Art. 20(1))"
          de: "Überwacht die Geschäftsleitung, ob die beschlossenen Sicherheitsmaßnahmen umgesetzt werden? (Art. 20 Abs. 1)"
        guidance:
          en: "Top management must oversee implementation and can be held liable if the organisation breaches its security duties. National law sets the details. Look at the last two reports, and at what the minutes say was decided."
          de: "Die Geschäftsleitung muss die Umsetzung überwachen und kann haften, wenn die Organisation ihre Sicherheitspflichten verletzt. Einzelheiten regelt das nationale Recht. Aufschluss geben die letzten beiden Berichte und die Protokolle dazu."
        anchors:
          missing:
            en: "Top management hears about cybersecurity only when something has gone wrong."
            de: "Die Geschäftsleitung hört von Cybersicherheit nur, wenn etwas passiert ist."
          partial:
            en: "Top management is briefed occasionally, without a schedule or without minutes."
            de: "Die Geschäftsleitung wird gelegentlich informiert, ohne festen Turnus oder ohne Protokoll."
          in-place:
            en: "At least twice a year, top management discusses a written report on progress, incidents and overdue measures. Decisions are minuted."
            de: "Mindestens zweimal im Jahr berät die Geschäftsleitung einen schriftlichen Bericht über Fortschritt, Vorfälle und Rückstände. Entscheidungen stehen im Protokoll."
          proven:
            en: "The minutes of the last 12 months show that top management discussed at least two written reports, asked for evidence and followed its decisions through to completion."
            de: "Die Protokolle der letzten 12 Monate zeigen, dass die Geschäftsleitung mindestens zwei schriftliche Berichte beraten, Nachweise verlangt und ihre Aufträge bis zur Erledigung verfolgt hat."
        recommendation:
          missing:
            en: "Ask for a first status report: which measures are finished, which are late, and which incidents occurred."
            de: "Einen ersten Statusbericht anfordern: Was ist erledigt, was ist im Verzug, welche Vorfälle gab es?"
          partial:
            en: "Fix two reporting dates a year and a standard layout for the report. Minute each decision with a name and a date."
            de: "Zwei Berichtstermine im Jahr und eine feste Gliederung vorgeben. Jede Entscheidung mit Namen und Termin protokollieren."
          in-place:
            en: "Open each meeting with the previous decisions. Pick one measure reported as finished and ask to see the evidence."
            de: "Jede Sitzung mit den Aufträgen der vorigen beginnen. Zu einem als erledigt gemeldeten Punkt den Nachweis vorlegen lassen."
      - id: management.training
        kind: question
        ref: MB5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Cyber training for top management", de: "Schulung der Geschäftsleitung"}
        text:
          en: "Has every member of top management been trained in cyber risks? (Art. 20(2))"
          de: "Sind alle Mitglieder der Geschäftsleitung zu Cyberrisiken geschult? (Art. 20 Abs. 2)"
        guidance:
          en: "The duty applies to each member personally. Afterwards they should be able to recognise risks, judge the measures and assess the effect on the organisation's services. The general awareness course for employees doesn't teach this. German law requires regular training, but names no interval (section 38 of the BSI Act)."
          de: "Die Pflicht trifft jedes Mitglied persönlich. Nach der Schulung soll es Risiken erkennen, Sicherheitsmaßnahmen beurteilen und die Folgen für die eigenen Dienste einschätzen können. Die allgemeine Unterweisung für Beschäftigte vermittelt das nicht. § 38 BSIG verlangt regelmäßige Schulungen, nennt aber keinen Turnus."
        anchors:
          missing:
            en: "No member of top management has had training on managing cyber risks."
            de: "Kein Mitglied der Geschäftsleitung wurde im Umgang mit Cyberrisiken geschult."
          partial:
            en: "Only some members have been trained, or the training is undocumented or more than three years old."
            de: "Nur einzelne Mitglieder sind geschult, oder die Schulung ist nicht belegt oder über drei Jahre her."
          in-place:
            en: "Every member has been trained in cyber risks and management duties within the last three years. Dates and content are on record."
            de: "Alle Mitglieder wurden in den letzten drei Jahren zu Cyberrisiken und ihren Pflichten geschult. Datum und Inhalte sind belegt."
          proven:
            en: "Every member has documented training, and within the last 12 months has worked through a case based on the organisation's own risks."
            de: "Alle Mitglieder sind nachweislich geschult und haben in den letzten 12 Monaten einen Fall zu den Risiken der eigenen Organisation bearbeitet."
        recommendation:
          missing:
            en: "Book half a day of training for top management on its duties, typical attacks and how to read a risk analysis."
            de: "Für die Geschäftsleitung eine halbtägige Schulung zu ihren Pflichten, typischen Angriffen und dem Lesen einer Risikoanalyse buchen."
          partial:
            en: "Set a date for each member without a current certificate. File the certificates together with the agenda."
            de: "Für jedes Mitglied ohne aktuelle Bescheinigung einen Termin ansetzen. Die Bescheinigungen mit dem Programm ablegen."
          in-place:
            en: "Hold a yearly refresher in which the members decide a case drawn from the organisation's three largest risks."
            de: "Jährlich eine Auffrischung abhalten, bei der die Mitglieder einen Fall aus den drei größten eigenen Risiken entscheiden."
  - id: risk
    kind: dimension
    text: {en: "Risk analysis and policies", de: "Risikoanalyse und Sicherheitskonzept"}
    guidance:
      en: "Art. 21(2)(a): The organisation knows what could disrupt its IT and production systems, chooses measures to match, and sets rules and responsibilities."
      de: "Art. 21 Abs. 2 Buchst. a: Die Organisation weiß, was ihre IT und Produktionstechnik stören könnte, wählt dazu passende Sicherheitsmaßnahmen und legt Regeln und Zuständigkeiten fest."
    children:
      - id: risk.analysis
        kind: question
        ref: A1
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "IT risk analysis", de: "IT-Risikoanalyse"}
        text:
          en: "Has the organisation analysed what could disrupt or compromise its IT systems? (Art. 21(2)(a))"
          de: "Hat die Organisation analysiert, was ihre IT-Systeme lahmlegen oder gefährden könnte? (Art. 21 Abs. 2 Buchst. a)"
        guidance:
          en: "The directive covers all hazards: attacks, but also human error, power cuts, fire and flooding. Computers that control machinery count as IT systems throughout these questions. Ask for the list of risks and look at its date."
          de: "Die Richtlinie meint alle Gefahren: neben Angriffen auch Bedienfehler, Stromausfall, Feuer und Hochwasser. Zu den IT-Systemen zählen in allen Fragen auch Steuerungen von Maschinen und Anlagen. Die Risikoliste vorlegen lassen und auf das Datum achten."
        anchors:
          missing:
            en: "There is no written list of IT risks."
            de: "Es gibt keine schriftliche Liste der IT-Risiken."
          partial:
            en: "A list of risks exists, but it is unrated, over two years old, or omits important services or physical hazards."
            de: "Eine Risikoliste gibt es, aber sie ist unbewertet, über zwei Jahre alt oder lässt wichtige Dienste oder physische Gefahren aus."
          in-place:
            en: "Within the last two years, attacks, errors and physical hazards were rated for all important services by likelihood and damage, using a written method."
            de: "In den letzten zwei Jahren wurden Angriffe, Fehler und physische Gefahren für alle wichtigen Dienste nach einer festgelegten Methode mit Wahrscheinlichkeit und Schaden bewertet."
          proven:
            en: "The full risk analysis was updated within the last 12 months and compared with actual incidents and current threat reports."
            de: "Die vollständige Risikoanalyse wurde in den letzten 12 Monaten aktualisiert und dabei mit eigenen Vorfällen und aktuellen Lageberichten verglichen."
        recommendation:
          missing:
            en: "Bring department heads and IT together for half a day. List the ten events that would hurt operations most."
            de: "Abteilungsleitungen und IT für einen halben Tag zusammenholen. Die zehn Ereignisse notieren, die den Betrieb am härtesten träfen."
          partial:
            en: "Define scales for likelihood and damage. Apply them to every important service, including the loss of power or a building."
            de: "Skalen für Wahrscheinlichkeit und Schaden festlegen. Damit jeden wichtigen Dienst bewerten, auch für den Ausfall von Strom oder Gebäuden."
          in-place:
            en: "Revisit the ratings every year, using the incident log and the national authority's latest threat report."
            de: "Die Einstufungen jährlich anhand der eigenen Vorfälle und des neuesten behördlichen Lageberichts überarbeiten."
      - id: risk.treatment
        kind: question
        ref: A2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Treatment of IT risks", de: "Behandlung von IT-Risiken"}
        text:
          en: "Has the organisation decided what to do about each major IT risk? (Art. 21(1))"
          de: "Ist für jedes große IT-Risiko entschieden, was dagegen getan wird? (Art. 21 Abs. 1)"
        guidance:
          en: "Measures must be in proportion to the risk. What counts is the organisation's size and exposure, the state of the art, the cost, and how likely and severe incidents are, including the harm to others. The reasons for accepting a risk should therefore be written down."
          de: "Der Schutz muss dem Risiko angemessen sein. Es zählen Größe und Gefährdung der Organisation, der Stand der Technik, die Kosten sowie Wahrscheinlichkeit und Schwere von Vorfällen, auch der Schaden für andere. Wer ein Risiko hinnimmt, sollte das deshalb schriftlich begründen."
        anchors:
          missing:
            en: "Security spending isn't linked to identified risks."
            de: "Ausgaben für Sicherheit haben keinen Bezug zu erkannten Risiken."
          partial:
            en: "Some major risks are being addressed. Others remain without a decision."
            de: "Einige große Risiken werden angegangen. Über andere ist nicht entschieden."
          in-place:
            en: "Each major risk has a measure with an owner and a deadline, or top management has accepted it with written reasons."
            de: "Zu jedem großen Risiko gibt es eine Maßnahme mit Zuständigkeit und Termin, oder die Geschäftsleitung hat es mit schriftlicher Begründung akzeptiert."
          proven:
            en: "Every major risk has been decided on. The measures due in the last 12 months are finished, and the risks were rated again afterwards."
            de: "Über jedes große Risiko ist entschieden. Die in den letzten 12 Monaten fälligen Maßnahmen sind erledigt, die Risiken danach neu bewertet."
        recommendation:
          missing:
            en: "Take the three largest risks and agree one funded measure for each."
            de: "Für die drei größten Risiken je eine Maßnahme beschließen und das Geld dafür bereitstellen."
          partial:
            en: "Go through the undecided risks one by one. Assign a measure, an owner and a date, or sign a reasoned acceptance."
            de: "Die offenen Risiken einzeln durchgehen. Jeweils Maßnahme, Zuständigkeit und Termin bestimmen oder die Übernahme des Risikos begründen und unterschreiben."
          in-place:
            en: "Clear the overdue measures. After each one, have the risk rated again to see whether it has really fallen."
            de: "Überfällige Maßnahmen abschließen. Nach jeder das Risiko neu bewerten lassen, um zu sehen, ob es tatsächlich gesunken ist."
      - id: risk.policy
        kind: question
        ref: A3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Information security policy", de: "Leitlinie zur Informationssicherheit"}
        text:
          en: "Is there a binding information security policy? (Art. 21(2)(a))"
          de: "Gibt es eine verbindliche Leitlinie zur Informationssicherheit? (Art. 21 Abs. 2 Buchst. a)"
        guidance:
          en: "The policy says what the organisation protects and which rules apply to everyone. A few pages are enough if they reflect how people really work. Ask two employees where to find it."
          de: "Die Leitlinie sagt, was die Organisation schützt und welche Regeln für alle gelten. Wenige Seiten genügen, wenn sie zum Arbeitsalltag passen. Zur Probe zwei Beschäftigte fragen, wo sie zu finden ist."
        anchors:
          missing:
            en: "There are no written rules on information security."
            de: "Schriftliche Regeln zur Informationssicherheit fehlen."
          partial:
            en: "There are individual rules or a draft policy, but no policy that has been signed and announced."
            de: "Es gibt einzelne Regeln oder einen Entwurf, aber keine unterzeichnete und bekannt gemachte Leitlinie."
          in-place:
            en: "A policy signed by top management applies to all sites and systems. All employees have received it."
            de: "Eine von der Geschäftsleitung unterzeichnete Leitlinie gilt für alle Standorte und Systeme. Alle Beschäftigten haben sie erhalten."
          proven:
            en: "The signed policy was reviewed within the last 12 months, and spot checks show that employees know its main rules."
            de: "Die unterzeichnete Leitlinie wurde in den letzten 12 Monaten überprüft. Stichproben zeigen, dass die Beschäftigten ihre wichtigsten Regeln kennen."
        recommendation:
          missing:
            en: "Have three pages drafted on what must be protected, what every employee must do, and who grants exceptions."
            de: "Auf drei Seiten entwerfen lassen, was zu schützen ist, was alle Beschäftigten tun müssen und wer Ausnahmen genehmigt."
          partial:
            en: "Merge the existing rules into one policy, sign it and send it to everyone, including staff without a desk."
            de: "Die vorhandenen Regeln zu einer Leitlinie zusammenführen, unterzeichnen und an alle verteilen, auch an Beschäftigte ohne Büroarbeitsplatz."
          in-place:
            en: "Once a year, ask ten employees about the main rules. Rewrite any rule that they don't know or can't follow."
            de: "Einmal im Jahr zehn Beschäftigte nach den wichtigsten Regeln fragen. Überarbeiten, was unbekannt oder nicht praktikabel ist."
      - id: risk.roles
        kind: question
        ref: A4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Responsibility for information security", de: "Zuständigkeit für Informationssicherheit"}
        text:
          en: "Is a named person in charge of information security? (Art. 21(2)(a))"
          de: "Ist eine benannte Person für die Informationssicherheit zuständig? (Art. 21 Abs. 2 Buchst. a)"
        guidance:
          en: "The directive prescribes no job title, but a policy needs someone to run it. The person may be external. Their appointment doesn't relieve top management of its own duties."
          de: "Die Richtlinie schreibt keine bestimmte Stelle vor, doch ein Sicherheitskonzept braucht eine Person, die es vorantreibt. Sie kann auch von außen kommen. Die Pflichten der Geschäftsleitung bleiben davon unberührt."
        anchors:
          missing:
            en: "No one has been put in charge of information security."
            de: "Mit der Informationssicherheit ist niemand beauftragt."
          partial:
            en: "Someone handles security on the side, without a written mandate or time set aside."
            de: "Jemand erledigt die Aufgabe nebenbei, ohne schriftlichen Auftrag oder ohne Zeit dafür."
          in-place:
            en: "A named person has a written mandate, time set aside and direct access to top management."
            de: "Eine benannte Person hat einen schriftlichen Auftrag, ein Zeitbudget und direkten Zugang zur Geschäftsleitung."
          proven:
            en: "The person with the security mandate has a deputy. Their time, budget and skills were compared with their tasks within the last 12 months."
            de: "Die beauftragte Person hat eine Stellvertretung. In den letzten 12 Monaten wurde überprüft, ob Zeit, Budget und Fachwissen für ihre Aufgaben reichen."
        recommendation:
          missing:
            en: "Choose a person to coordinate information security, and tell all departments who it is."
            de: "Eine Person bestimmen, die die Informationssicherheit koordiniert, und sie allen Abteilungen vorstellen."
          partial:
            en: "Appoint the person in writing, stating their tasks, powers, hours per week and right to report directly to top management."
            de: "Die Person schriftlich bestellen, mit Aufgaben, Befugnissen, Wochenstunden und direktem Vortragsrecht bei der Geschäftsleitung."
          in-place:
            en: "Name a deputy. Ask each year which security tasks were left undone, and adjust the resources."
            de: "Eine Stellvertretung benennen. Jährlich erfragen, welche Sicherheitsaufgaben liegen geblieben sind, und die Mittel anpassen."
  - id: incidents
    kind: dimension
    text: {en: "Incident handling", de: "Bewältigung von Vorfällen"}
    guidance:
      en: "Art. 21(2)(b): The organisation notices attacks and failures, contains them and learns from them. Reports to the authority have a section of their own."
      de: "Art. 21 Abs. 2 Buchst. b: Die Organisation bemerkt Angriffe und Ausfälle, dämmt sie ein und lernt daraus. Meldungen an die Behörde haben einen eigenen Abschnitt."
    children:
      - id: incidents.detection
        kind: question
        ref: B1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Attack detection", de: "Angriffserkennung"}
        text:
          en: "Would the organisation notice a cyber attack, even at the weekend? (Art. 21(2)(b))"
          de: "Würde die Organisation einen Cyberangriff bemerken, auch am Wochenende? (Art. 21 Abs. 2 Buchst. b)"
        guidance:
          en: "Attackers often spend days in a network before they cause visible damage. Systems can record their activity and raise an alarm, but a person has to react. Ask who would have received an alarm last Saturday night."
          de: "Angreifer sind oft tagelang im Netz, bevor ein Schaden sichtbar wird. Systeme können das aufzeichnen und Alarm schlagen, doch reagieren muss ein Mensch. Nachfragen, bei wem ein Alarm am letzten Samstagabend angekommen wäre."
        anchors:
          missing:
            en: "An attack would be noticed only when systems fail or outsiders call."
            de: "Ein Angriff fiele erst auf, wenn Systeme ausfallen oder Außenstehende anrufen."
          partial:
            en: "Alarms exist, but they miss important systems or are read only during office hours."
            de: "Alarme gibt es, aber nicht für alle wichtigen Systeme, oder sie werden nur zu Bürozeiten gelesen."
          in-place:
            en: "All important systems keep logs and raise alarms. Serious alarms reach a person on duty at any hour."
            de: "Alle wichtigen Systeme führen Protokolle und lösen Alarme aus. Ernste Alarme erreichen rund um die Uhr eine Bereitschaft."
          proven:
            en: "All important systems are monitored. Within the last 12 months, a real or simulated attack outside office hours was picked up within an hour."
            de: "Alle wichtigen Systeme werden überwacht. In den letzten 12 Monaten wurde ein echter oder simulierter Angriff außerhalb der Bürozeiten binnen einer Stunde bearbeitet."
        recommendation:
          missing:
            en: "Have alarms switched on for malware and suspicious sign-ins, and name a person who reads them every working day."
            de: "Alarme für Schadsoftware und verdächtige Anmeldungen einschalten lassen und festlegen, wer sie an jedem Arbeitstag liest."
          partial:
            en: "Connect the remaining important systems. Cover nights and weekends with an on-call rota or a monitoring service."
            de: "Die übrigen wichtigen Systeme anbinden. Nächte und Wochenenden mit einer Rufbereitschaft oder einem Überwachungsdienst abdecken."
          in-place:
            en: "Have a harmless test attack launched on a weekend, and time the response."
            de: "An einem Wochenende einen harmlosen Testangriff auslösen lassen und die Zeit bis zur Reaktion messen."
      - id: incidents.response
        kind: question
        ref: B2
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Incident response plan", de: "Notfallplan für Cyberangriffe"}
        text:
          en: "Is there a plan for the first hours of a cyber attack? (Art. 21(2)(b))"
          de: "Gibt es einen Plan für die ersten Stunden eines Cyberangriffs? (Art. 21 Abs. 2 Buchst. b)"
        guidance:
          en: "The plan says whom employees call, who leads, who may disconnect systems, how evidence is preserved and which outside experts help. It must be at hand when the computers are down."
          de: "Der Plan regelt, wen Beschäftigte anrufen, wer die Führung übernimmt, wer Systeme vom Netz nehmen darf, wie Spuren gesichert werden und welche externen Fachleute helfen. Er muss auch ohne Computer greifbar sein."
        anchors:
          missing:
            en: "There is no plan; the response to an attack would be improvised."
            de: "Es gibt keinen Plan; bei einem Angriff würde improvisiert."
          partial:
            en: "There is a phone list or an outline, but powers are unclear or the plan is stored only on the network."
            de: "Es gibt eine Telefonliste oder eine Skizze, aber die Befugnisse sind unklar oder der Plan liegt nur im Netzwerk."
          in-place:
            en: "A written plan names the emergency number, roles, powers, first steps and outside help. Everyone involved has an offline copy."
            de: "Ein schriftlicher Plan nennt Notfallnummer, Rollen, Befugnisse, erste Schritte und externe Hilfe. Alle Beteiligten haben ihn offline zur Hand."
          proven:
            en: "The written plan was used in an exercise or a real incident within the last 12 months, and corrected afterwards."
            de: "Der schriftliche Plan wurde in den letzten 12 Monaten in einer Übung oder im Ernstfall angewendet und danach nachgebessert."
        recommendation:
          missing:
            en: "Write one page on whom to call in an attack and who may disconnect systems. Print it and hand it out."
            de: "Auf einer Seite festhalten, wer bei einem Angriff anzurufen ist und wer Systeme trennen darf. Die Seite ausdrucken und verteilen."
          partial:
            en: "Add roles, powers and steps for ransomware and a hijacked mailbox. Line up an incident response firm, and give everyone involved a printed copy."
            de: "Rollen, Befugnisse und Schritte für Erpressungssoftware und gekaperte Postfächer ergänzen. Einen Dienstleister für den Ernstfall auswählen und allen Beteiligten einen Ausdruck geben."
          in-place:
            en: "Walk through a ransomware attack in a two-hour exercise. Correct the plan wherever people hesitated."
            de: "Einen Angriff mit Erpressungssoftware in einer zweistündigen Übung durchspielen. Den Plan überall dort ändern, wo es gestockt hat."
      - id: incidents.lessons
        kind: question
        ref: B3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Lessons from incidents", de: "Lehren aus Vorfällen"}
        text:
          en: "Are security incidents recorded and their causes removed? (Art. 21(2)(b))"
          de: "Werden Sicherheitsvorfälle erfasst und ihre Ursachen beseitigt? (Art. 21 Abs. 2 Buchst. b)"
        guidance:
          en: "An incident is any event that harms the availability, authenticity, integrity or confidentiality of data or IT services. A lost laptop or an outage can be one. Ask for last year's list. An empty list usually means that incidents go unrecorded."
          de: "Ein Sicherheitsvorfall ist jedes Ereignis, das Verfügbarkeit, Echtheit, Unversehrtheit oder Vertraulichkeit von Daten oder IT-Diensten beeinträchtigt. Das kann auch ein verlorener Laptop oder ein Ausfall sein. Die Liste des Vorjahres zeigen lassen. Ist sie leer, wird meist nur nichts erfasst."
        anchors:
          missing:
            en: "Incidents are fixed without leaving a record."
            de: "Vorfälle werden behoben, aber nirgends festgehalten."
          partial:
            en: "Some incidents are recorded, or their causes aren't examined."
            de: "Vorfälle werden nur zum Teil erfasst, oder ihre Ursachen werden nicht untersucht."
          in-place:
            en: "All incidents go into one log. Each serious one is followed by a written review with causes and actions."
            de: "Alle Vorfälle stehen in einem Verzeichnis. Zu jedem ernsten Vorfall gibt es eine schriftliche Auswertung mit Ursachen und Maßnahmen."
          proven:
            en: "Within the last 12 months the complete incident log was analysed for recurring causes, and the resulting actions were carried out."
            de: "In den letzten 12 Monaten wurde das vollständige Vorfallverzeichnis auf wiederkehrende Ursachen untersucht. Die daraus abgeleiteten Maßnahmen sind erledigt."
        recommendation:
          missing:
            en: "Start an incident log with the date, what happened, the effect and the fix."
            de: "Ein Verzeichnis der Vorfälle anlegen, mit Datum, Hergang, Auswirkung und Behebung."
          partial:
            en: "Have the help desk and service providers feed the same log. Review each serious incident within two weeks, without assigning blame."
            de: "Helpdesk und Dienstleister in dasselbe Verzeichnis eintragen lassen. Jeden ernsten Vorfall binnen zwei Wochen ohne Schuldzuweisung nachbesprechen."
          in-place:
            en: "Sort the year's incidents by cause, and remove the most frequent one."
            de: "Die Vorfälle des Jahres nach Ursachen ordnen und die häufigste abstellen."
  - id: continuity
    kind: dimension
    text: {en: "Business continuity", de: "Aufrechterhaltung des Betriebs"}
    guidance:
      en: "Art. 21(2)(c): The organisation keeps its important services going during an outage, restores its data and systems, and manages the crisis."
      de: "Art. 21 Abs. 2 Buchst. c: Die Organisation hält wichtige Dienste bei einem Ausfall aufrecht, stellt Daten und Systeme wieder her und bleibt in der Krise handlungsfähig."
    children:
      - id: continuity.fallback
        kind: question
        ref: C1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Business continuity without IT", de: "Notbetrieb ohne IT"}
        text:
          en: "Could the most important services continue while IT is down? (Art. 21(2)(c))"
          de: "Könnten die wichtigsten Dienste weiterlaufen, während die IT ausfällt? (Art. 21 Abs. 2 Buchst. c)"
        guidance:
          en: "Departments, rather than IT, must say how long they can manage without their systems and how they would work meanwhile. After a ransomware attack this can last for weeks."
          de: "Wie lange es ohne die Systeme geht und wie in dieser Zeit gearbeitet wird, müssen die Fachbereiche sagen, nicht die IT. Nach einem Angriff mit Erpressungssoftware kann der Notbetrieb Wochen dauern."
        anchors:
          missing:
            en: "The organisation hasn't determined which services must continue during an outage."
            de: "Welche Dienste bei einem Ausfall weiterlaufen müssen, ist nicht bestimmt."
          partial:
            en: "The important services are known, but some have no limit for downtime or no written fallback."
            de: "Die wichtigen Dienste sind bekannt, doch für manche fehlt die tragbare Ausfallzeit oder ein beschriebener Notbetrieb."
          in-place:
            en: "Every important service has a maximum tolerable downtime and a written fallback procedure."
            de: "Für jeden wichtigen Dienst sind die längste tragbare Ausfallzeit und der Notbetrieb schriftlich festgelegt."
          proven:
            en: "Every important service has a fallback procedure that its staff have tried out within the last two years."
            de: "Für jeden wichtigen Dienst gibt es einen Notbetrieb, den die Beschäftigten in den letzten zwei Jahren praktisch erprobt haben."
        recommendation:
          missing:
            en: "Ask each department head what would happen after an hour, a day and a week without IT. Rank the services by the answers."
            de: "Jede Abteilungsleitung fragen, was nach einer Stunde, einem Tag und einer Woche ohne IT geschähe. Die Dienste danach ordnen."
          partial:
            en: "Set the tolerable downtime for each important service. Have the department write down its workaround and print the forms and lists it would need."
            de: "Je wichtigem Dienst die tragbare Ausfallzeit festlegen. Den Fachbereich seinen Notbetrieb beschreiben und die nötigen Formulare und Listen ausdrucken lassen."
          in-place:
            en: "Let one department at a time work for two hours without its main system, and supply whatever was missing."
            de: "Eine Abteilung nach der anderen zwei Stunden ohne ihr wichtigstes System arbeiten lassen und beschaffen, was dabei gefehlt hat."
      - id: continuity.backup
        kind: question
        ref: C2
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Backups", de: "Datensicherung"}
        text:
          en: "Are there backups that an attacker could not destroy? (Art. 21(2)(c))"
          de: "Gibt es Datensicherungen, die ein Angreifer nicht zerstören könnte? (Art. 21 Abs. 2 Buchst. c)"
        guidance:
          en: "Extortionists look for the backups and delete them first. One copy must therefore be disconnected or unchangeable, even for administrators. Data in cloud services and machine settings need backups too."
          de: "Erpresser suchen gezielt nach Sicherungen und löschen sie zuerst. Eine Kopie muss deshalb vom Netz getrennt oder unveränderbar sein, auch für Administratoren. Daten in Cloud-Diensten und Einstellungen von Maschinen gehören ebenfalls gesichert."
        anchors:
          missing:
            en: "Important data isn't backed up regularly, or no one can say whether it is."
            de: "Wichtige Daten werden nicht regelmäßig gesichert, oder niemand kann es sagen."
          partial:
            en: "Backups run, but they omit important data, could all be deleted by an administrator, or have never been restored."
            de: "Sicherungen laufen, aber sie lassen wichtige Daten aus, ließen sich mit Administratorrechten alle löschen oder wurden nie zurückgespielt."
          in-place:
            en: "All important data is backed up on schedule. One copy is off site and either offline or unchangeable, and a sample has been restored."
            de: "Alle wichtigen Daten werden planmäßig gesichert. Eine Kopie liegt außer Haus und ist offline oder unveränderbar. Eine Stichprobe wurde zurückgespielt."
          proven:
            en: "Within the last 12 months, data from every important system was restored from the protected copy and found to be complete."
            de: "In den letzten 12 Monaten wurden Daten jedes wichtigen Systems aus der geschützten Kopie zurückgespielt und waren vollständig."
        recommendation:
          missing:
            en: "Have the most important data copied this week and the copy disconnected. Then set up a daily backup."
            de: "Noch in dieser Woche die wichtigsten Daten kopieren und die Kopie vom Netz trennen lassen. Danach eine tägliche Sicherung einrichten."
          partial:
            en: "Compare what is backed up with the list of important systems. Add an offline or unchangeable copy at another location, and restore a sample from it."
            de: "Den Umfang der Sicherung mit der Liste der wichtigen Systeme vergleichen. Eine getrennte oder unveränderbare Kopie an einem anderen Ort ergänzen und daraus eine Stichprobe zurückspielen."
          in-place:
            en: "Schedule a yearly restore for each important system, and have its users confirm that the data is complete."
            de: "Für jedes wichtige System eine jährliche Rücksicherung einplanen und den Fachbereich bestätigen lassen, dass nichts fehlt."
      - id: continuity.recovery
        kind: question
        ref: C3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "IT disaster recovery", de: "Wiederanlauf der IT"}
        text:
          en: "Could IT be rebuilt in time after a total failure? (Art. 21(2)(c))"
          de: "Ließe sich die IT nach einem Totalausfall rechtzeitig wieder aufbauen? (Art. 21 Abs. 2 Buchst. c)"
        guidance:
          en: "Saved data is of little use without servers, user accounts and a network to run it on. Ask in which order systems would come back, how long that would take, and whether the figure was measured or guessed."
          de: "Gesicherte Daten nützen wenig ohne Server, Benutzerkonten und Netzwerk. Nachfragen, in welcher Reihenfolge die Systeme zurückkämen, wie lange das dauern würde und ob diese Zeit gemessen oder geschätzt ist."
        anchors:
          missing:
            en: "No one can say how IT would be rebuilt or how long it would take."
            de: "Wie die IT wieder aufgebaut würde und wie lange das dauert, kann niemand sagen."
          partial:
            en: "Individual specialists know how to rebuild the systems, but the steps are only partly written down."
            de: "Einzelne Fachleute wissen, wie der Wiederaufbau ginge. Aufgeschrieben ist er höchstens in Teilen."
          in-place:
            en: "A recovery plan gives the order, steps, replacement equipment and target time for all important systems. It is available offline."
            de: "Ein Wiederanlaufplan nennt für alle wichtigen Systeme Reihenfolge, Schritte, Ersatztechnik und Zielzeit. Er ist offline verfügbar."
          proven:
            en: "Within the last 12 months, an important system was rebuilt from scratch by following the recovery plan, and met its target time."
            de: "In den letzten 12 Monaten wurde ein wichtiges System nach dem Wiederanlaufplan von Grund auf neu aufgebaut, innerhalb der Zielzeit."
        recommendation:
          missing:
            en: "Ask IT which five systems must come back first, what they depend on, and how long each would take."
            de: "Von der IT erfragen, welche fünf Systeme zuerst wieder laufen müssen, wovon sie abhängen und wie lange das jeweils dauert."
          partial:
            en: "Have the steps written so that an outside technician could follow them. Keep them in a safe, with licences and emergency passwords."
            de: "Die Schritte so aufschreiben lassen, dass eine externe Fachkraft ihnen folgen kann. Sie mit Lizenzen und Notfallpasswörtern im Tresor hinterlegen."
          in-place:
            en: "Have one important system rebuilt on empty equipment. Compare the time taken with the downtime that the business can tolerate."
            de: "Ein wichtiges System auf leerer Technik neu aufbauen lassen. Die benötigte Zeit mit der tragbaren Ausfallzeit vergleichen."
      - id: continuity.crisis
        kind: question
        ref: C4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Crisis management", de: "Krisenmanagement"}
        text:
          en: "Is it clear who leads and decides in a crisis? (Art. 21(2)(c))"
          de: "Ist klar, wer in einer Krise führt und entscheidet? (Art. 21 Abs. 2 Buchst. c)"
        guidance:
          en: "A serious attack raises questions that IT can't answer: whether to halt production, what to tell the press, how to treat a ransom demand. A crisis team brings together management, IT, operations, legal and communications."
          de: "Ein schwerer Angriff wirft Fragen auf, die die IT nicht beantworten kann: Wird die Produktion gestoppt? Was erfährt die Presse? Wie wird mit einer Lösegeldforderung umgegangen? Ein Krisenstab vereint Geschäftsleitung, IT, Betrieb, Recht und Kommunikation."
        anchors:
          missing:
            en: "There is no crisis team."
            de: "Einen Krisenstab gibt es nicht."
          partial:
            en: "A crisis team is named, but it lacks deputies, defined powers or a rule for convening it."
            de: "Ein Krisenstab ist benannt, doch es fehlen Vertretungen, Befugnisse oder eine Regel für die Einberufung."
          in-place:
            en: "The crisis team's members, deputies, powers and spokesperson are set down in writing, as is the trigger for convening it."
            de: "Mitglieder, Vertretungen, Befugnisse und Sprecherrolle des Krisenstabs sind schriftlich geregelt, ebenso der Anlass für seine Einberufung."
          proven:
            en: "The crisis team, including top management, handled an exercise or a real IT crisis within the last 12 months and recorded the lessons."
            de: "Der Krisenstab hat in den letzten 12 Monaten mit der Geschäftsleitung eine IT-Krise geübt oder bewältigt und die Lehren festgehalten."
        recommendation:
          missing:
            en: "Name a crisis team of about five people, and decide who chairs it."
            de: "Einen Krisenstab von etwa fünf Personen benennen und den Vorsitz bestimmen."
          partial:
            en: "Write down who convenes the team and when, what it may spend or shut down, and who speaks in public. Give each member a deputy."
            de: "Aufschreiben, wer den Stab wann einberuft, was er ausgeben oder stilllegen darf und wer nach außen spricht. Für jedes Mitglied eine Vertretung bestimmen."
          in-place:
            en: "Run a crisis exercise with top management that includes a ransom demand and a journalist's call."
            de: "Mit der Geschäftsleitung eine Krisenübung abhalten, in der eine Lösegeldforderung und eine Presseanfrage eingehen."
  - id: suppliers
    kind: dimension
    text: {en: "Supply chain", de: "Lieferkette"}
    guidance:
      en: "Art. 21(2)(d): The organisation knows which direct suppliers and service providers its security depends on, checks them and binds them by contract."
      de: "Art. 21 Abs. 2 Buchst. d: Die Organisation weiß, von welchen unmittelbaren Lieferanten und Dienstleistern ihre Sicherheit abhängt, überprüft sie und verpflichtet sie vertraglich."
    children:
      - id: suppliers.register
        kind: question
        ref: D1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Register of critical suppliers", de: "Verzeichnis kritischer Lieferanten"}
        text:
          en: "Does the organisation know which suppliers could endanger its systems or services? (Art. 21(2)(d))"
          de: "Weiß die Organisation, welche Lieferanten ihre Systeme oder Dienste gefährden könnten? (Art. 21 Abs. 2 Buchst. d)"
        guidance:
          en: "A supplier is critical if it can access important systems or data, or if a service would stop without it. Think of IT providers, cloud services, software vendors and machine builders with remote access."
          de: "Kritisch ist ein Lieferant, wenn er auf wichtige Systeme oder Daten zugreifen kann oder ein Dienst ohne ihn stillstünde. Dazu gehören oft IT-Dienstleister, Cloud-Anbieter, Softwarehäuser und Maschinenbauer mit Fernzugang."
        anchors:
          missing:
            en: "There is no overview of the suppliers that IT depends on or that have access to it."
            de: "Es fehlt ein Überblick, von welchen Lieferanten die IT abhängt und welche Zugang zu ihr haben."
          partial:
            en: "The main IT suppliers are listed, but the list is incomplete or doesn't say which are critical."
            de: "Die großen IT-Lieferanten sind erfasst, aber die Liste ist lückenhaft oder sagt nicht, welche kritisch sind."
          in-place:
            en: "Every supplier that provides or can access IT is listed with its service, its access and an internal owner. The critical ones are marked."
            de: "Eine Liste führt alle Lieferanten, die IT liefern oder darauf zugreifen, mit Leistung, Zugängen und interner Zuständigkeit auf. Die kritischen sind gekennzeichnet."
          proven:
            en: "The supplier list was checked against invoices and remote access accounts within the last 12 months. Each critical supplier has a plan for its failure."
            de: "Die Lieferantenliste wurde in den letzten 12 Monaten mit Rechnungen und Fernzugängen verglichen. Für den Ausfall jedes kritischen Lieferanten gibt es einen Plan."
        recommendation:
          missing:
            en: "Have accounting list everyone who was paid for IT, software or machine maintenance last year."
            de: "Von der Buchhaltung auflisten lassen, wer im Vorjahr für IT, Software oder Maschinenwartung bezahlt wurde."
          partial:
            en: "Note for each supplier what it can access and what would stop without it. Mark the critical ones and assign an owner to each entry."
            de: "Je Lieferant notieren, worauf er zugreift und was ohne ihn stillstünde. Die kritischen kennzeichnen und jedem Eintrag eine zuständige Person zuordnen."
          in-place:
            en: "Reconcile the list with invoices and remote access accounts every year. Decide how you would manage without each critical supplier, or replace it."
            de: "Die Liste jährlich mit Rechnungen und Fernzugängen vergleichen. Für jeden kritischen Lieferanten klären, wie er sich überbrücken oder ersetzen ließe."
      - id: suppliers.assessment
        kind: question
        ref: D2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Supplier security checks", de: "Sicherheitsprüfung von Lieferanten"}
        text:
          en: "Does the organisation check how secure its critical suppliers are? (Art. 21(3))"
          de: "Überprüft die Organisation, wie sicher ihre kritischen Lieferanten arbeiten? (Art. 21 Abs. 3)"
        guidance:
          en: "The check must consider each direct supplier's particular weaknesses, the quality of its products and its security practices, including how it develops software. Where the EU has assessed the risks of a supply chain, the results count too. A certificate helps only if it covers the service being bought."
          de: "Zu betrachten sind die besonderen Schwachstellen jedes unmittelbaren Lieferanten, die Qualität seiner Produkte und seine Sicherheitspraxis, auch in der Softwareentwicklung. Hat die EU eine Lieferkette bewertet, zählen auch diese Ergebnisse. Ein Zertifikat hilft nur, wenn es die eingekaufte Leistung abdeckt."
        anchors:
          missing:
            en: "Suppliers are chosen without regard to their security."
            de: "Bei der Auswahl von Lieferanten spielt deren Sicherheit keine Rolle."
          partial:
            en: "Some suppliers are asked about security, or the replies are filed without being evaluated."
            de: "Nur manche Lieferanten werden zur Sicherheit befragt, oder die Antworten werden ungelesen abgelegt."
          in-place:
            en: "Every critical supplier has a written assessment against fixed criteria. New ones are assessed before the contract is signed."
            de: "Jeder kritische Lieferant ist nach festen Kriterien schriftlich beurteilt, neue schon vor Vertragsschluss."
          proven:
            en: "All critical suppliers were reassessed within the last 12 months on evidence such as audit reports, and shortcomings were followed up."
            de: "Alle kritischen Lieferanten wurden in den letzten 12 Monaten anhand von Nachweisen wie Auditberichten neu beurteilt. Mängeln wurde nachgegangen."
        recommendation:
          missing:
            en: "Ask the three most critical suppliers how they protect their access to your systems, and which incidents they have had."
            de: "Die drei wichtigsten Lieferanten fragen, wie sie ihren Zugang zu den Systemen der Organisation schützen und welche Vorfälle sie hatten."
          partial:
            en: "Set criteria that a supplier must meet, and assess all critical ones against them. Make the result a condition of new orders."
            de: "Mindestkriterien festlegen und alle kritischen Lieferanten daran messen. Neue Aufträge vom Ergebnis abhängig machen."
          in-place:
            en: "Request audit reports or test results every year. Give the supplier a deadline for each shortcoming."
            de: "Jährlich Auditberichte oder Testergebnisse anfordern. Dem Lieferanten für jeden Mangel eine Frist setzen."
      - id: suppliers.contracts
        kind: question
        ref: D3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security terms in supplier contracts", de: "Sicherheitsklauseln in Lieferantenverträgen"}
        text:
          en: "Do contracts oblige critical suppliers to work securely and report incidents? (Art. 21(2)(d))"
          de: "Verpflichten die Verträge kritische Lieferanten, sicher zu arbeiten und Vorfälle zu melden? (Art. 21 Abs. 2 Buchst. d)"
        guidance:
          en: "Outsourcing IT doesn't outsource the legal duties. The organisation can report an incident at a supplier only if the supplier tells it. Read the contract with the main IT provider; a data protection agreement alone isn't enough."
          de: "Wer IT auslagert, behält die gesetzlichen Pflichten. Einen Vorfall beim Lieferanten kann die Organisation nur melden, wenn sie davon erfährt. Zur Probe den Vertrag mit dem wichtigsten IT-Dienstleister lesen; ein Vertrag zur Auftragsverarbeitung allein genügt nicht."
        anchors:
          missing:
            en: "Supplier contracts say nothing about cybersecurity."
            de: "In den Lieferantenverträgen steht nichts zur Cybersicherheit."
          partial:
            en: "Only some contracts with critical suppliers have security clauses, or the clauses set no specific duties."
            de: "Nur manche Verträge mit kritischen Lieferanten enthalten Sicherheitsklauseln, oder diese bleiben allgemein."
          in-place:
            en: "All contracts with critical suppliers cover security requirements, a deadline for reporting incidents, evidence, subcontractors and the return of data."
            de: "Alle Verträge mit kritischen Lieferanten regeln Sicherheitsanforderungen, eine Meldefrist für Vorfälle, Nachweise, Unterauftragnehmer und die Rückgabe von Daten."
          proven:
            en: "All critical suppliers are bound by security clauses. Within the last 12 months the organisation has used its right to evidence and tested their incident contacts."
            de: "Alle kritischen Lieferanten sind an Sicherheitsklauseln gebunden. In den letzten 12 Monaten hat die Organisation Nachweise eingefordert und die Notfallkontakte getestet."
        recommendation:
          missing:
            en: "Have a standard security annex drafted, and agree it with the main IT provider first."
            de: "Eine Vertragsanlage zur Sicherheit entwerfen lassen und sie zuerst mit dem wichtigsten IT-Dienstleister vereinbaren."
          partial:
            en: "Add specific duties, including a reporting deadline in hours, to each critical contract. Where terms aren't negotiable, check that the standard terms cover them."
            de: "Jeden kritischen Vertrag um konkrete Pflichten ergänzen, darunter eine Meldefrist in Stunden. Wo nicht verhandelt wird, die Standardbedingungen darauf durchsehen."
          in-place:
            en: "Once a year, call each critical supplier's incident contact and request one piece of evidence that the contract promises."
            de: "Einmal im Jahr den Notfallkontakt jedes kritischen Lieferanten anrufen und einen der vertraglich zugesagten Nachweise anfordern."
  - id: systems
    kind: dimension
    text: {en: "Acquisition and maintenance", de: "Beschaffung und Wartung"}
    guidance:
      en: "Art. 21(2)(e): Systems are secure when they are bought or developed, and stay secure when they are changed. Security flaws are found and fixed."
      de: "Art. 21 Abs. 2 Buchst. e: Systeme sind sicher, wenn sie gekauft oder entwickelt werden, und bleiben es bei Änderungen. Schwachstellen werden gefunden und behoben."
    children:
      - id: systems.acquisition
        kind: question
        ref: E1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security of new systems", de: "Sicherheit neuer Systeme"}
        text:
          en: "Is security checked before a new system is bought or developed? (Art. 21(2)(e))"
          de: "Wird die Sicherheit geklärt, bevor ein neues System gekauft oder entwickelt wird? (Art. 21 Abs. 2 Buchst. e)"
        guidance:
          en: "This covers software, cloud services and networked machinery. Typical requirements are secure sign-in, encryption and a promise of updates for the whole service life. Look at the last major purchase."
          de: "Das betrifft Software, Cloud-Dienste und vernetzte Maschinen. Übliche Anforderungen sind sichere Anmeldung, Verschlüsselung und zugesagte Updates für die gesamte Nutzungsdauer. Als Beispiel die letzte größere Anschaffung ansehen."
        anchors:
          missing:
            en: "New systems are bought or developed without security requirements."
            de: "Neue Systeme werden ohne Sicherheitsanforderungen gekauft oder entwickelt."
          partial:
            en: "Security is considered in some projects, or only after the decision has been made."
            de: "Sicherheit kommt nur in manchen Projekten zur Sprache oder erst nach der Entscheidung."
          in-place:
            en: "Written security requirements apply to every purchase and development, and are signed off before the system goes live."
            de: "Für jeden Kauf und jede Entwicklung gelten schriftliche Sicherheitsanforderungen. Vor der Inbetriebnahme werden sie abgenommen."
          proven:
            en: "Each important system introduced in the last two years has a test report against its security requirements. Serious defects were fixed before launch."
            de: "Zu jedem wichtigen neuen System der letzten zwei Jahre belegt ein Testbericht die Sicherheitsanforderungen. Schwere Mängel wurden vor dem Start behoben."
        recommendation:
          missing:
            en: "Have ten minimum security requirements written down, and attach them to the next request for quotes."
            de: "Zehn Mindestanforderungen an die Sicherheit aufschreiben lassen und der nächsten Ausschreibung beilegen."
          partial:
            en: "Make a security sign-off a required step before ordering and before going live, including for services that departments buy themselves."
            de: "Die Zustimmung der Informationssicherheit vor Bestellung und Inbetriebnahme zur Pflicht machen, auch wenn Fachbereiche selbst einkaufen."
          in-place:
            en: "Make acceptance of important systems depend on a security test, and budget for it in the project."
            de: "Die Abnahme wichtiger Systeme an einen Sicherheitstest binden und ihn im Projektbudget einplanen."
      - id: systems.changes
        kind: question
        ref: E2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "System changes and maintenance", de: "Systemänderungen und Wartung"}
        text:
          en: "Are changes and maintenance work on important systems controlled? (Art. 21(2)(e))"
          de: "Laufen Änderungen und Wartungsarbeiten an wichtigen Systemen kontrolliert ab? (Art. 21 Abs. 2 Buchst. e)"
        guidance:
          en: "A careless change can stop a service or open a way in for attackers. So can a technician's permanent remote connection. Ask who approved the last change to the firewall, and where that is recorded."
          de: "Eine unbedachte Änderung kann einen Dienst stoppen oder Angreifern die Tür öffnen, ebenso ein ständig offener Fernwartungszugang. Nachfragen, wer die letzte Änderung an der Firewall genehmigt hat und wo das steht."
        anchors:
          missing:
            en: "Staff and suppliers change important systems without approval or a record."
            de: "Beschäftigte und Dienstleister ändern wichtige Systeme ohne Genehmigung und ohne Aufzeichnung."
          partial:
            en: "Major changes are agreed in advance. Smaller ones or remote maintenance go unrecorded."
            de: "Große Änderungen werden abgesprochen. Kleinere Eingriffe oder Fernwartungen werden nicht erfasst."
          in-place:
            en: "Changes to important systems are approved, tested and recorded, and can be undone. Remote maintenance is enabled for one job at a time."
            de: "Änderungen an wichtigen Systemen werden genehmigt, getestet und erfasst und lassen sich zurücknehmen. Fernwartung wird nur für den einzelnen Einsatz freigeschaltet."
          proven:
            en: "Changes require approval, and within the last 12 months the actual settings and remote sessions were compared with the approvals."
            de: "Änderungen bedürfen der Genehmigung. In den letzten 12 Monaten wurden die tatsächlichen Einstellungen und Fernzugriffe mit den Genehmigungen verglichen."
        recommendation:
          missing:
            en: "Require that changes to important systems are announced beforehand and entered in a shared log."
            de: "Anordnen, dass Änderungen an wichtigen Systemen vorher angekündigt und in ein gemeinsames Logbuch eingetragen werden."
          partial:
            en: "Require a second person's approval, a test and a way back for each change. Close permanent remote connections and open them on request."
            de: "Für jede Änderung die Zustimmung einer zweiten Person, einen Test und einen Rückweg verlangen. Dauerhafte Fernzugänge schließen und nur auf Anfrage öffnen."
          in-place:
            en: "Have ten changes and remote sessions picked from the system logs, and trace each one to its approval."
            de: "Zehn Änderungen und Fernzugriffe aus den Systemprotokollen ziehen lassen und zu jedem Fall die Genehmigung suchen."
      - id: systems.vulnerabilities
        kind: question
        ref: E3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Vulnerability management", de: "Behebung von Schwachstellen"}
        text:
          en: "Are known security flaws fixed within set deadlines? (Art. 21(2)(e))"
          de: "Werden bekannte Schwachstellen innerhalb fester Fristen behoben? (Art. 21 Abs. 2 Buchst. e)"
        guidance:
          en: "Attackers often exploit a published flaw within days, above all in systems that can be reached from the internet. Systems that can't be updated need other protection, such as isolation. Ask how old the oldest open critical flaw is."
          de: "Veröffentlichte Schwachstellen werden oft binnen Tagen ausgenutzt, vor allem bei Systemen, die aus dem Internet erreichbar sind. Was sich nicht aktualisieren lässt, braucht anderen Schutz, etwa Abschottung. Nachfragen, wie alt die älteste offene kritische Schwachstelle ist."
        anchors:
          missing:
            en: "Security updates are installed irregularly, and no one follows vendors' warnings."
            de: "Sicherheitsupdates werden unregelmäßig eingespielt. Warnungen der Hersteller verfolgt niemand."
          partial:
            en: "Office computers are updated regularly, but servers, network devices or machinery have no deadlines."
            de: "Bürorechner werden regelmäßig aktualisiert. Für Server, Netzwerkgeräte oder Maschinen fehlen Fristen."
          in-place:
            en: "Warnings are followed for all important systems, and flaws are fixed within deadlines set by severity. Exceptions are approved and protected in other ways."
            de: "Für alle wichtigen Systeme werden Warnungen verfolgt und Schwachstellen in Fristen je nach Schwere behoben. Ausnahmen sind genehmigt und anders abgesichert."
          proven:
            en: "Scans at least once a quarter show that critical flaws were fixed within their deadlines over the last 12 months."
            de: "Mindestens vierteljährliche Scans belegen, dass kritische Schwachstellen in den letzten 12 Monaten fristgerecht behoben wurden."
        recommendation:
          missing:
            en: "Have everything that can be reached from the internet updated now. Turn on automatic updates for office computers, and subscribe to the national authority's warnings."
            de: "Sofort alles aktualisieren lassen, was aus dem Internet erreichbar ist. Auf Bürorechnern automatische Updates einschalten und die Warnmeldungen der Behörde abonnieren."
          partial:
            en: "Set deadlines for all systems, such as three days for flaws under active attack and 30 for other serious ones. Isolate what can't be updated."
            de: "Fristen für alle Systeme vorgeben, etwa drei Tage bei bereits ausgenutzten und 30 Tage bei anderen schweren Schwachstellen. Abschotten, was keine Updates erhält."
          in-place:
            en: "Have the systems scanned every quarter, and ask for the number of overdue critical flaws in the management report."
            de: "Die Systeme vierteljährlich scannen lassen und die Zahl überfälliger kritischer Schwachstellen in den Bericht an die Geschäftsleitung aufnehmen."
      - id: systems.disclosure
        kind: question
        ref: E4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Vulnerability reports from outsiders", de: "Externe Hinweise auf Schwachstellen"}
        text:
          en: "Can outsiders report a security flaw, and is the report acted on? (Art. 21(2)(e))"
          de: "Können Außenstehende eine Schwachstelle melden, und wird dem Hinweis nachgegangen? (Art. 21 Abs. 2 Buchst. e)"
        guidance:
          en: "Researchers and customers find flaws in websites and products, and need a contact who takes them seriously. If the flaw affects others, they and the manufacturer must hear of it. Try to find the contact on the organisation's website."
          de: "Forschende und Kunden finden Lücken in Websites und Produkten und brauchen eine Stelle, die sie ernst nimmt. Betrifft die Schwachstelle auch andere, müssen diese und der Hersteller davon erfahren. Zur Probe den Kontakt auf der eigenen Website suchen."
        anchors:
          missing:
            en: "There is no contact for reports of security flaws."
            de: "Für Hinweise auf Schwachstellen gibt es keine Anlaufstelle."
          partial:
            en: "Reports would reach IT, but the contact isn't published or the next steps aren't defined."
            de: "Hinweise kämen bei der IT an, doch der Kontakt ist nicht veröffentlicht oder das weitere Vorgehen nicht geregelt."
          in-place:
            en: "A contact is published. A procedure says who replies, by when, and how manufacturers and affected customers are informed."
            de: "Ein Kontakt ist veröffentlicht. Es ist geregelt, wer bis wann antwortet und wie Hersteller und betroffene Kunden informiert werden."
          proven:
            en: "Within the last 12 months, a real or test report to the published contact was answered on time and followed through to a fix."
            de: "In den letzten 12 Monaten wurde ein echter oder testweiser Hinweis an den veröffentlichten Kontakt fristgerecht beantwortet und bis zur Behebung verfolgt."
        recommendation:
          missing:
            en: "Set up a mailbox for security reports that at least two people read."
            de: "Ein Postfach für Sicherheitshinweise einrichten, das mindestens zwei Personen lesen."
          partial:
            en: "Publish the address on the website and in its security.txt file. Define the reply time, who assesses a report and who informs those affected."
            de: "Die Adresse auf der Website und in der Datei security.txt veröffentlichen. Antwortfrist, Bewertung und Information der Betroffenen regeln."
          in-place:
            en: "Have a test report sent from a private address, and follow what happens to it."
            de: "Von einer privaten Adresse einen Testhinweis schicken lassen und seinen Weg verfolgen."
  - id: effectiveness
    kind: dimension
    text: {en: "Effectiveness", de: "Wirksamkeit"}
    guidance:
      en: "Art. 21(2)(f): The organisation checks whether its measures work, and corrects them where they don't."
      de: "Art. 21 Abs. 2 Buchst. f: Die Organisation überprüft, ob ihre Sicherheitsmaßnahmen wirken, und bessert nach, wo sie es nicht tun."
    children:
      - id: effectiveness.testing
        kind: question
        ref: F1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Testing of security measures", de: "Wirksamkeit der Sicherheitsmaßnahmen"}
        text:
          en: "Does the organisation check whether its security measures work? (Art. 21(2)(f))"
          de: "Kontrolliert die Organisation, ob ihre Sicherheitsmaßnahmen wirken? (Art. 21 Abs. 2 Buchst. f)"
        guidance:
          en: "Suitable methods are audits, a few key figures, and penetration tests, in which hired experts try to break in. The people who run a system shouldn't be the only ones to judge it. Ask for the schedule and the latest report."
          de: "Geeignet sind Audits, einige Kennzahlen und Penetrationstests, bei denen beauftragte Fachleute einzudringen versuchen. Wer ein System betreibt, sollte es nicht allein beurteilen. Den Plan und den letzten Bericht zeigen lassen."
        anchors:
          missing:
            en: "The security measures have never been tested or audited."
            de: "Die Sicherheitsmaßnahmen wurden noch nie getestet oder auditiert."
          partial:
            en: "There have been isolated checks, for example at a customer's request, but there is no schedule."
            de: "Es gab einzelne Kontrollen, etwa auf Wunsch eines Kunden, aber keinen Plan dafür."
          in-place:
            en: "A written schedule says which measures are checked, how, when and by whom. The checks due have been done and reported to top management."
            de: "Ein schriftlicher Plan legt fest, was wie, wann und von wem kontrolliert wird. Die fälligen Kontrollen sind erfolgt und der Geschäftsleitung berichtet."
          proven:
            en: "Checks follow a schedule, and within the last 12 months independent experts have both audited the procedures and tested the technology."
            de: "Kontrolliert wird nach Plan. In den letzten 12 Monaten haben unabhängige Fachleute sowohl die Abläufe auditiert als auch die Technik getestet."
        recommendation:
          missing:
            en: "Commission an outside test of the systems that can be reached from the internet."
            de: "Einen externen Test der Systeme beauftragen, die aus dem Internet erreichbar sind."
          partial:
            en: "Draw up a schedule that covers every security measure within three years, largest risks first. Define for each check what counts as a pass."
            de: "Einen Plan aufstellen, der in drei Jahren alle Sicherheitsmaßnahmen abdeckt, die größten Risiken zuerst. Für jede Kontrolle festlegen, wann sie bestanden ist."
          in-place:
            en: "Commission an audit and a penetration test from a firm that doesn't run your IT, and have it present the results to top management."
            de: "Audit und Penetrationstest an eine Firma vergeben, die nicht die eigene IT betreibt. Die Ergebnisse direkt der Geschäftsleitung vorstellen lassen."
      - id: effectiveness.correction
        kind: question
        ref: F2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Correction of security shortcomings", de: "Behebung von Sicherheitsmängeln"}
        text:
          en: "Are shortcomings in the security measures corrected promptly? (Art. 21(4))"
          de: "Werden erkannte Mängel an den Sicherheitsmaßnahmen zügig behoben? (Art. 21 Abs. 4)"
        guidance:
          en: "An organisation that finds it falls short of the required measures must correct this without undue delay. That includes gaps found by answering these questions. Take the last audit report and ask what became of three findings."
          de: "Stellt eine Organisation fest, dass sie hinter den geforderten Sicherheitsmaßnahmen zurückbleibt, muss sie unverzüglich nachbessern. Das gilt auch für Lücken, die diese Fragen zutage fördern. Beim letzten Auditbericht nachfragen, was aus drei Feststellungen geworden ist."
        anchors:
          missing:
            en: "Known shortcomings aren't tracked."
            de: "Bekannte Mängel werden nicht nachverfolgt."
          partial:
            en: "Shortcomings are listed, but some have no owner or deadline, or deadlines pass without consequence."
            de: "Mängel sind aufgelistet, doch teils fehlen Zuständigkeit oder Termin, oder Termine verstreichen folgenlos."
          in-place:
            en: "Every shortcoming has an owner and a deadline that reflects its severity. Overdue items go to top management."
            de: "Jeder Mangel hat eine zuständige Person und einen Termin je nach Schwere. Überfälliges geht an die Geschäftsleitung."
          proven:
            en: "All serious shortcomings due in the last 12 months were corrected on time, and a second person verified each correction."
            de: "Alle schweren Mängel, die in den letzten 12 Monaten fällig waren, wurden termingerecht behoben. Eine zweite Person hat das jeweils bestätigt."
        recommendation:
          missing:
            en: "Collect the open findings from audits, tests and incidents in one list, most serious first."
            de: "Die offenen Feststellungen aus Audits, Tests und Vorfällen in einer Liste sammeln, die schwersten zuerst."
          partial:
            en: "Give each finding an owner and a date. Allow only top management to extend the date of a serious one."
            de: "Jeder Feststellung eine Person und einen Termin zuordnen. Bei schweren Mängeln darf nur die Geschäftsleitung den Termin verschieben."
          in-place:
            en: "Close a serious finding only after a second person has repeated the check that revealed it."
            de: "Eine schwere Feststellung erst schließen, wenn eine zweite Person die ursprüngliche Kontrolle wiederholt hat."
  - id: hygiene
    kind: dimension
    text: {en: "Cyber hygiene and training", de: "Cyberhygiene und Schulung"}
    guidance:
      en: "Art. 21(2)(g): Cyber hygiene means the basic precautions that stop common attacks. Employees know the dangers and how to react."
      de: "Art. 21 Abs. 2 Buchst. g: Cyberhygiene meint die grundlegenden Vorkehrungen gegen alltägliche Angriffe. Die Beschäftigten kennen die Gefahren und wissen, wie sie reagieren."
    children:
      - id: hygiene.devices
        kind: question
        ref: G1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Basic device protection", de: "Basisschutz der Geräte"}
        text:
          en: "Do all computers and phones have basic protection? (Art. 21(2)(g))"
          de: "Haben alle Computer und Smartphones einen Basisschutz? (Art. 21 Abs. 2 Buchst. g)"
        guidance:
          en: "Basic protection means malware protection, a screen lock, no factory passwords, and no administrator rights for everyday work. Ask whether an employee could install any program they like."
          de: "Zum Basisschutz gehören Schutz vor Schadsoftware, eine Bildschirmsperre, geänderte Werkspasswörter und der Verzicht auf Administratorrechte im Alltag. Nachfragen, ob Beschäftigte beliebige Programme installieren könnten."
        anchors:
          missing:
            en: "There is no standard for devices; protection depends on the user."
            de: "Für Geräte gibt es keine Vorgaben; der Schutz hängt davon ab, wer sie benutzt."
          partial:
            en: "Most computers have malware protection, but some devices are unmanaged or users have administrator rights."
            de: "Die meisten Rechner haben einen Virenschutz, doch manche Geräte werden nicht verwaltet oder Beschäftigte haben Administratorrechte."
          in-place:
            en: "All work devices are managed centrally and set up to a written standard. Everyday accounts have no administrator rights."
            de: "Alle dienstlichen Geräte werden zentral verwaltet und nach einem schriftlichen Standard eingerichtet. Alltagskonten haben keine Administratorrechte."
          proven:
            en: "A monthly report shows which devices deviate from the standard. They are corrected or locked out."
            de: "Ein monatlicher Bericht zeigt, welche Geräte vom Standard abweichen. Sie werden korrigiert oder gesperrt."
        recommendation:
          missing:
            en: "Have malware protection and screen locks switched on everywhere, and factory passwords changed."
            de: "Überall Virenschutz und Bildschirmsperre einschalten und Werkspasswörter ändern lassen."
          partial:
            en: "Bring all devices under central management with one standard set-up. Withdraw administrator rights from everyday accounts, including management's."
            de: "Alle Geräte zentral verwalten und einheitlich einrichten. Alltagskonten die Administratorrechte entziehen, auch denen der Geschäftsleitung."
          in-place:
            en: "Ask for a monthly list of devices that deviate from the standard, and block those still on it a month later."
            de: "Monatlich die abweichenden Geräte auflisten lassen und sperren, was im Folgemonat noch auf der Liste steht."
      - id: hygiene.network
        kind: question
        ref: G2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Network segmentation", de: "Netzsegmentierung"}
        text:
          en: "Is the network divided so that an attack can't spread everywhere? (Art. 21(2)(g))"
          de: "Ist das Netzwerk so unterteilt, dass sich ein Angriff nicht überall ausbreiten kann? (Art. 21 Abs. 2 Buchst. g)"
        guidance:
          en: "Like fire doors in a building, network zones limit the damage. Recital 89 of the directive counts them among the basic precautions. Ask whether an office laptop can reach the backups or the machine controls."
          de: "Netzzonen begrenzen den Schaden wie Brandschutztüren in einem Gebäude. Erwägungsgrund 89 der Richtlinie zählt sie zur Cyberhygiene. Nachfragen, ob ein Bürolaptop die Datensicherung oder die Maschinensteuerung erreichen kann."
        anchors:
          missing:
            en: "All devices share one network and can reach each other."
            de: "Alle Geräte hängen im selben Netz und erreichen einander."
          partial:
            en: "Some parts, such as guest Wi-Fi, are separate, but office computers can reach critical systems freely."
            de: "Einzelne Teile wie das Gäste-WLAN sind getrennt, doch Bürorechner erreichen kritische Systeme ungehindert."
          in-place:
            en: "Offices, servers, backups, guests and any production equipment are in separate zones. Only approved connections pass between them."
            de: "Büro, Server, Datensicherung, Gäste und gegebenenfalls die Produktion liegen in getrennten Zonen. Dazwischen sind nur genehmigte Verbindungen möglich."
          proven:
            en: "A test within the last 12 months confirmed that the network zones block everything except approved connections."
            de: "Ein Test in den letzten 12 Monaten hat bestätigt, dass die Netzzonen nur genehmigte Verbindungen durchlassen."
        recommendation:
          missing:
            en: "Have the network drawn on one page, and separate guests and backups from the rest first."
            de: "Das Netzwerk auf einer Seite aufzeichnen lassen und zuerst Gäste und Datensicherung vom Rest trennen."
          partial:
            en: "Put servers and production in zones of their own. Block traffic between zones unless someone has justified it."
            de: "Server und Produktion in eigene Zonen legen. Verkehr zwischen den Zonen sperren, soweit er nicht begründet ist."
          in-place:
            en: "Have a tester try to reach the critical zones from an office computer, and close every unapproved path."
            de: "Von einem Bürorechner aus testen lassen, ob die kritischen Zonen erreichbar sind, und jeden ungenehmigten Weg schließen."
      - id: hygiene.training
        kind: question
        ref: G3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security training for employees", de: "Sicherheitsschulung der Beschäftigten"}
        text:
          en: "Are all employees trained to recognise and report attacks? (Art. 21(2)(g))"
          de: "Lernen alle Beschäftigten, Angriffe zu erkennen und zu melden? (Art. 21 Abs. 2 Buchst. g)"
        guidance:
          en: "Everyone should be able to spot a fraudulent email or call, and know whom to tell. Administrators, developers and accounts staff need more than the basics. Ask for the attendance figures, including shift workers and temporary staff."
          de: "Alle sollten betrügerische E-Mails und Anrufe erkennen und wissen, wem sie Bescheid geben. IT-Administration, Entwicklung und Buchhaltung brauchen mehr als die Grundlagen. Die Teilnahmequote erfragen, einschließlich Schichtbetrieb und Zeitarbeit."
        anchors:
          missing:
            en: "Employees receive no cybersecurity training."
            de: "Die Beschäftigten werden nicht zur Cybersicherheit geschult."
          partial:
            en: "There are occasional briefings, but they don't reach everyone or attendance isn't recorded."
            de: "Es gibt gelegentliche Unterweisungen, aber nicht für alle oder ohne Nachweis der Teilnahme."
          in-place:
            en: "All employees are trained when they start and every year, with extra training for sensitive roles. Attendance is recorded."
            de: "Alle Beschäftigten werden beim Eintritt und danach jährlich geschult, in sensiblen Funktionen vertieft. Die Teilnahme ist belegt."
          proven:
            en: "Everyone is trained yearly. The effect was measured within the last 12 months, for example with simulated fraudulent emails, and the training adjusted."
            de: "Alle werden jährlich geschult. In den letzten 12 Monaten wurde die Wirkung gemessen, etwa mit simulierten Betrugsmails, und die Schulung angepasst."
        recommendation:
          missing:
            en: "Hold a 30-minute session in every team, with real fraudulent emails and the number to call."
            de: "In jedem Team eine halbe Stunde lang echte Betrugsmails zeigen und die Nummer für Verdachtsfälle bekannt geben."
          partial:
            en: "Make the training part of induction and repeat it yearly. Keep attendance lists, and add sessions for IT and accounts staff."
            de: "Die Schulung in die Einarbeitung aufnehmen und jährlich wiederholen. Teilnahmelisten führen und eigene Termine für IT und Buchhaltung anbieten."
          in-place:
            en: "Agree a simulated fraudulent email with the employee representatives. Count how many people report it, and base the next training on the result."
            de: "Mit der Arbeitnehmervertretung eine simulierte Betrugsmail abstimmen. Zählen, wie viele sie melden, und die nächste Schulung danach ausrichten."
  - id: cryptography
    kind: dimension
    text: {en: "Encryption", de: "Verschlüsselung"}
    guidance:
      en: "Art. 21(2)(h): The organisation has rules for what is encrypted and how, and looks after the keys."
      de: "Art. 21 Abs. 2 Buchst. h: Die Organisation regelt, was wie verschlüsselt wird, und verwahrt die Schlüssel sicher."
    children:
      - id: cryptography.encryption
        kind: question
        ref: H1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Data encryption", de: "Verschlüsselung von Daten"}
        text:
          en: "Is confidential data encrypted according to written rules? (Art. 21(2)(h))"
          de: "Werden vertrauliche Daten nach festen Regeln verschlüsselt? (Art. 21 Abs. 2 Buchst. h)"
        guidance:
          en: "Encryption makes data unreadable to anyone without the key. The directive asks for rules on its use, not for everything to be encrypted. Ask what the finder of a lost laptop could read."
          de: "Verschlüsselte Daten sind ohne Schlüssel unlesbar. Die Richtlinie verlangt Regeln für den Einsatz, aber nicht, alles zu verschlüsseln. Nachfragen, was der Finder eines verlorenen Laptops lesen könnte."
        anchors:
          missing:
            en: "No one can say which data is encrypted."
            de: "Welche Daten verschlüsselt sind, kann niemand sagen."
          partial:
            en: "Some devices and connections are encrypted, but written rules are missing or not applied everywhere."
            de: "Manche Geräte und Verbindungen sind verschlüsselt, doch schriftliche Regeln fehlen oder werden nicht überall angewendet."
          in-place:
            en: "Written rules say what is encrypted and by which methods. They are applied to laptops, phones, backups and connections over the internet."
            de: "Schriftliche Regeln bestimmen, was mit welchen Verfahren verschlüsselt wird. Sie sind für Laptops, Smartphones, Sicherungen und Verbindungen über das Internet umgesetzt."
          proven:
            en: "A check within the last 12 months confirmed that the encryption rules are applied and that the methods meet current official recommendations."
            de: "Eine Kontrolle in den letzten 12 Monaten hat bestätigt, dass die Regeln zur Verschlüsselung eingehalten werden und die Verfahren den aktuellen behördlichen Empfehlungen entsprechen."
        recommendation:
          missing:
            en: "Have the built-in encryption switched on for all laptops and phones."
            de: "Auf allen Laptops und Smartphones die eingebaute Verschlüsselung einschalten lassen."
          partial:
            en: "Write down which data must be encrypted when stored and when sent, and by which methods. Close the gaps, starting with backups that leave the building."
            de: "Festlegen, welche Daten beim Speichern und Versenden mit welchen Verfahren zu verschlüsseln sind. Lücken schließen, zuerst bei Sicherungen außer Haus."
          in-place:
            en: "Have devices and connections checked yearly against the national authority's recommendations, and outdated methods switched off."
            de: "Geräte und Verbindungen jährlich an den behördlichen Empfehlungen messen lassen, in Deutschland an denen des BSI. Veraltete Verfahren abschalten."
      - id: cryptography.keys
        kind: question
        ref: H2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Digital keys and certificates", de: "Digitale Schlüssel und Zertifikate"}
        text:
          en: "Are digital keys and certificates kept safe and renewed in time? (Art. 21(2)(h))"
          de: "Werden digitale Schlüssel und Zertifikate sicher verwahrt und rechtzeitig erneuert? (Art. 21 Abs. 2 Buchst. h)"
        guidance:
          en: "A lost key makes the organisation's own data unreadable, and a stolen one exposes it. Certificates are the digital identity cards of websites and systems; when one expires, the service stops. Ask where the key to the backups is kept."
          de: "Geht ein Schlüssel verloren, sind die eigenen Daten unlesbar; wird er gestohlen, liegen sie offen. Zertifikate sind die digitalen Ausweise von Websites und Systemen. Läuft eines ab, steht der Dienst. Nachfragen, wo der Schlüssel zur Datensicherung liegt."
        anchors:
          missing:
            en: "There is no overview of keys and certificates."
            de: "Über Schlüssel und Zertifikate gibt es keinen Überblick."
          partial:
            en: "Individuals look after keys and certificates in their own way, without common rules or a deputy."
            de: "Einzelne verwalten Schlüssel und Zertifikate auf ihre Weise, ohne gemeinsame Regeln oder Vertretung."
          in-place:
            en: "Important keys and certificates are listed with an owner and an expiry date. They are in protected storage, with an emergency copy and a procedure for replacing them."
            de: "Wichtige Schlüssel und Zertifikate sind mit Zuständigkeit und Ablaufdatum erfasst und geschützt verwahrt. Es gibt eine Notfallkopie und ein Verfahren für den Austausch."
          proven:
            en: "All important keys are listed and protected, and have an emergency copy. Within the last 12 months, recovering and replacing a key was tested, and no certificate expired unnoticed."
            de: "Alle wichtigen Schlüssel sind erfasst und geschützt und haben eine Notfallkopie. In den letzten 12 Monaten wurden Wiederherstellung und Austausch erprobt, und kein Zertifikat lief unbemerkt ab."
        recommendation:
          missing:
            en: "Have the keys for backups and laptops listed, along with the certificates of your websites and their expiry dates."
            de: "Die Schlüssel für Sicherungen und Laptops auflisten lassen, dazu die Zertifikate der eigenen Websites mit Ablaufdatum."
          partial:
            en: "Move the keys to protected storage that two named people can open. Keep an emergency copy elsewhere, and write down how a key is replaced."
            de: "Die Schlüssel in einen geschützten Speicher legen, den zwei benannte Personen öffnen können. Eine Notfallkopie getrennt aufbewahren und den Austausch beschreiben."
          in-place:
            en: "Have the deputy recover one key from the emergency copy and replace another. Set automatic reminders for expiring certificates."
            de: "Die Vertretung einen Schlüssel aus der Notfallkopie holen und einen weiteren austauschen lassen. Für ablaufende Zertifikate automatische Erinnerungen einrichten."
  - id: access
    kind: dimension
    text: {en: "People, access and assets", de: "Personal, Zugriff und Inventar"}
    guidance:
      en: "Art. 21(2)(i): The organisation knows its systems, and controls who can use them and who can physically reach them."
      de: "Art. 21 Abs. 2 Buchst. i: Die Organisation kennt ihre Systeme und bestimmt, wer sie nutzen darf und wer Zutritt zu ihnen hat."
    children:
      - id: access.personnel
        kind: question
        ref: I1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Security for joiners and leavers", de: "Sicherheit bei Eintritt und Austritt"}
        text:
          en: "Is security part of hiring people and of their departure? (Art. 21(2)(i))"
          de: "Ist Sicherheit geregelt, wenn Beschäftigte kommen und gehen? (Art. 21 Abs. 2 Buchst. i)"
        guidance:
          en: "New staff commit to confidentiality and the security rules. Candidates for sensitive roles are vetted as far as the law allows. Leavers return their equipment and lose their access. The same goes for external staff. Ask whether the last three leavers can still sign in."
          de: "Neue Beschäftigte werden auf Vertraulichkeit und die Sicherheitsregeln verpflichtet, für sensible Aufgaben im rechtlich zulässigen Rahmen überprüft. Wer geht, gibt Geräte ab und verliert alle Zugänge. Das gilt auch für Externe. Nachfragen, ob sich die letzten drei Ausgeschiedenen noch anmelden können."
        anchors:
          missing:
            en: "There are no security steps for joining or leaving. IT hears of departures by chance."
            de: "Für Eintritt und Austritt gibt es keine Sicherheitsvorgaben. Die IT erfährt von Austritten zufällig."
          partial:
            en: "Some steps are customary, but accounts stay open after the last day or external staff are overlooked."
            de: "Einige Schritte sind üblich, doch Konten bleiben über den letzten Tag hinaus offen oder Externe werden vergessen."
          in-place:
            en: "Checklists for internal and external staff cover vetting, confidentiality, changes of role and the return of equipment. Access ends on the last working day."
            de: "Checklisten für Interne und Externe regeln Überprüfung, Vertraulichkeit, Stellenwechsel und Rückgabe von Geräten. Zugänge enden am letzten Arbeitstag."
          proven:
            en: "The checklists are in use, and a comparison of staff records and accounts within the last 12 months found no leaver with access."
            de: "Die Checklisten werden genutzt. Ein Vergleich von Personalliste und Konten in den letzten 12 Monaten ergab keine Zugänge von Ausgeschiedenen."
        recommendation:
          missing:
            en: "Have HR tell IT about every departure in advance, and have former employees' accounts disabled now."
            de: "Die Personalabteilung jeden Austritt vorab an die IT melden lassen. Konten früherer Beschäftigter sofort sperren."
          partial:
            en: "Introduce checklists for joining, changing role and leaving. Decide which roles need vetting, and give external staff accounts that expire."
            de: "Checklisten für Eintritt, Wechsel und Austritt einführen. Bestimmen, welche Stellen eine Überprüfung erfordern, und Konten von Externen befristen."
          in-place:
            en: "Compare active accounts with the staff list twice a year, and find out why any were missed."
            de: "Zweimal im Jahr die aktiven Konten mit der Personalliste vergleichen und bei jedem übersehenen Konto die Ursache klären."
      - id: access.rights
        kind: question
        ref: I2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Access rights", de: "Zugriffsrechte"}
        text:
          en: "Can people access only the systems and data that their work requires? (Art. 21(2)(i))"
          de: "Haben alle nur Zugriff auf die Systeme und Daten, die sie für ihre Arbeit brauchen? (Art. 21 Abs. 2 Buchst. i)"
        guidance:
          en: "An attacker who takes over an account gets all of its rights. Administrator accounts, which can change everything, matter most. Ask how many there are and who holds them."
          de: "Wer ein Konto kapert, erhält alle seine Rechte. Am heikelsten sind Administratorkonten, denn mit ihnen lässt sich alles ändern. Nachfragen, wie viele es davon gibt und wem sie gehören."
        anchors:
          missing:
            en: "Rights are granted without approval, or shared accounts are the norm."
            de: "Rechte werden ohne Genehmigung vergeben, oder gemeinsam genutzte Konten sind die Regel."
          partial:
            en: "People have personal accounts, but rights accumulate or administrators use one account for everything."
            de: "Die Konten sind persönlich, doch Rechte sammeln sich an oder Administratoren nutzen ein Konto für alles."
          in-place:
            en: "Written rules say who approves access. Rights follow the job and are withdrawn when it changes. Administrators have separate, personal accounts."
            de: "Schriftliche Regeln bestimmen, wer Zugriffe genehmigt. Rechte richten sich nach der Aufgabe und entfallen mit ihr. Für die Administration gibt es eigene, persönliche Konten."
          proven:
            en: "Access follows written rules. Within the last 12 months, managers reviewed all rights to important systems, and unneeded ones were removed."
            de: "Zugriffe folgen schriftlichen Regeln. In den letzten 12 Monaten haben die Verantwortlichen alle Rechte an wichtigen Systemen durchgesehen; überflüssige wurden entzogen."
        recommendation:
          missing:
            en: "Give everyone a personal account, and require a manager's approval for new rights."
            de: "Allen ein persönliches Konto geben und neue Rechte nur mit Zustimmung der Führungskraft vergeben."
          partial:
            en: "Define the rights that each job needs, and reset them when people move. Give administrators a second account for administration only."
            de: "Je Aufgabe die nötigen Rechte festlegen und sie bei jedem Wechsel neu vergeben. Administratoren ein zweites Konto nur für die Administration einrichten."
          in-place:
            en: "Send each manager a yearly list of who can access their systems. Remove every right that they don't confirm."
            de: "Den Verantwortlichen jährlich auflisten, wer auf ihre Systeme zugreifen kann. Jedes nicht bestätigte Recht entziehen."
      - id: access.inventory
        kind: question
        ref: I3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "IT asset inventory", de: "IT-Inventar"}
        text:
          en: "Is there a current list of the organisation's devices, software and important data? (Art. 21(2)(i))"
          de: "Gibt es ein aktuelles Verzeichnis der Geräte, Programme und wichtigen Daten? (Art. 21 Abs. 2 Buchst. i)"
        guidance:
          en: "A system that isn't on any list gets neither updates nor backups. Cloud services and networked machinery belong on the list too. Pick a device and a cloud service, and look them up."
          de: "Ein System, das auf keiner Liste steht, wird weder aktualisiert noch gesichert. Auch Cloud-Dienste und vernetzte Maschinen gehören ins Verzeichnis. Zur Probe ein Gerät und einen Cloud-Dienst darin suchen."
        anchors:
          missing:
            en: "There is no inventory of IT beyond the accounting records."
            de: "Außer der Anlagenbuchhaltung gibt es kein Verzeichnis der IT."
          partial:
            en: "There are lists, but they are out of date or omit areas such as cloud services or machinery."
            de: "Listen gibt es, aber sie sind veraltet oder lassen Bereiche wie Cloud-Dienste oder Maschinen aus."
          in-place:
            en: "An inventory lists devices, software, cloud services and important data, each with its owner and importance. It is updated on purchase and disposal."
            de: "Ein Verzeichnis führt Geräte, Software, Cloud-Dienste und wichtige Daten mit Zuständigkeit und Bedeutung auf. Bei Kauf und Entsorgung wird es nachgeführt."
          proven:
            en: "The inventory was compared with a network scan within the last 12 months, and every difference was resolved."
            de: "Das Verzeichnis wurde in den letzten 12 Monaten mit einem Scan des Netzwerks verglichen. Alle Unterschiede sind geklärt."
        recommendation:
          missing:
            en: "Start with the systems behind the three most important services, and note who is responsible for each."
            de: "Mit den Systemen hinter den drei wichtigsten Diensten beginnen und jeweils notieren, wer dafür zuständig ist."
          partial:
            en: "Merge the lists and ask each department what is missing. Make updating the inventory a step in purchasing and disposal."
            de: "Die Listen zusammenführen und jede Abteilung fragen, was fehlt. Die Pflege des Verzeichnisses an Einkauf und Entsorgung koppeln."
          in-place:
            en: "Have the network searched for devices once a year. Register or disconnect every unknown one."
            de: "Das Netzwerk einmal im Jahr nach Geräten durchsuchen lassen. Jedes unbekannte eintragen oder trennen."
      - id: access.premises
        kind: question
        ref: I4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Physical protection of server rooms", de: "Schutz der Server- und Technikräume"}
        text:
          en: "Are server and equipment rooms protected against intruders, fire, water and power cuts? (Art. 21(2)(i))"
          de: "Sind Server- und Technikräume vor Unbefugten, Feuer, Wasser und Stromausfall geschützt? (Art. 21 Abs. 2 Buchst. i)"
        guidance:
          en: "The opening words of Article 21(2) extend the protection to the physical surroundings of the systems. Visit the server room and a network cabinet. If a provider hosts the systems, ask for its evidence."
          de: "Artikel 21 Absatz 2 bezieht die physische Umgebung der Systeme ausdrücklich in den Schutz ein. Den Serverraum und einen Netzwerkschrank besichtigen. Stehen die Systeme bei einem Dienstleister, dessen Nachweise anfordern."
        anchors:
          missing:
            en: "Important equipment stands in rooms that any employee or visitor can enter."
            de: "Wichtige Technik steht in Räumen, die alle Beschäftigten oder Besucher betreten können."
          partial:
            en: "The rooms are locked, but key holders aren't recorded, or protection against fire, water or power cuts is missing."
            de: "Die Räume sind verschlossen, doch die Schlüsselvergabe ist nicht erfasst, oder es fehlt Schutz vor Feuer, Wasser oder Stromausfall."
          in-place:
            en: "Only listed people can enter, and visitors are escorted. The rooms have alarms for fire, water and heat, and backup power."
            de: "Zutritt haben nur eingetragene Personen; Besucher werden begleitet. Die Räume haben Melder für Brand, Wasser und Hitze sowie eine Notstromversorgung."
          proven:
            en: "Within the last 12 months, the entry rights for all equipment rooms were reviewed, and their alarms and backup power were tested."
            de: "In den letzten 12 Monaten wurden für alle Technikräume die Zutrittsrechte durchgesehen sowie Melder und Notstrom getestet."
        recommendation:
          missing:
            en: "Lock server rooms and network cabinets, and clear out anything flammable."
            de: "Serverräume und Netzwerkschränke abschließen und Brennbares ausräumen."
          partial:
            en: "Record who holds keys, and escort visitors. Fit the missing alarms and an uninterruptible power supply."
            de: "Erfassen, wer Schlüssel hat, und Besucher begleiten. Fehlende Melder und eine unterbrechungsfreie Stromversorgung nachrüsten."
          in-place:
            en: "Once a year, test the backup power under load, trigger each alarm and collect keys that are no longer needed."
            de: "Einmal im Jahr den Notstrom unter Last testen, jeden Melder auslösen und nicht mehr benötigte Schlüssel einziehen."
  - id: authentication
    kind: dimension
    text: {en: "Sign-in and communication", de: "Anmeldung und Kommunikation"}
    guidance:
      en: "Art. 21(2)(j): Where the risk calls for it, signing in takes more than a password, and communication is secured, in an emergency too. In German law, the proviso “where appropriate” is attached only to emergency communication (section 30 of the BSI Act)."
      de: "Art. 21 Abs. 2 Buchst. j: Wo das Risiko es erfordert, genügt ein Passwort allein nicht zur Anmeldung, und die Kommunikation ist gesichert, auch im Notfall. In § 30 BSIG steht die Einschränkung „gegebenenfalls“ nur bei der Notfallkommunikation."
    children:
      - id: authentication.second-factor
        kind: question
        ref: J1
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Multi-factor authentication", de: "Multi-Faktor-Authentifizierung"}
        text:
          en: "Does signing in to important systems take more than a password? (Art. 21(2)(j))"
          de: "Braucht es für die Anmeldung an wichtigen Systemen mehr als ein Passwort? (Art. 21 Abs. 2 Buchst. j)"
        guidance:
          en: "With multi-factor authentication, a stolen password isn't enough: the user also needs an app, a smart card or a security key. It matters most for email, remote access and administrators. Ask who is exempt."
          de: "Bei der Multi-Faktor-Authentifizierung reicht ein gestohlenes Passwort nicht: Nötig ist zusätzlich eine App, eine Chipkarte oder ein Sicherheitsschlüssel. Am wichtigsten ist das für E-Mail, Fernzugriff und Administration. Nachfragen, wer ausgenommen ist."
        anchors:
          missing:
            en: "A password alone gives access everywhere, even from outside."
            de: "Überall genügt ein Passwort, auch von außen."
          partial:
            en: "A second factor is optional, or required only for some systems or people."
            de: "Ein zweiter Faktor ist freiwillig oder nur für manche Systeme oder Personen Pflicht."
          in-place:
            en: "A second factor is enforced for email, remote access, administrators and other important systems. Exceptions have written reasons and other protection."
            de: "Für E-Mail, Fernzugriff, Administration und andere wichtige Systeme wird ein zweiter Faktor erzwungen. Ausnahmen sind schriftlich begründet und anders abgesichert."
          proven:
            en: "A check within the last 12 months found no unapproved way into important systems with only a password. Administrators use security keys or smart cards."
            de: "Eine Kontrolle in den letzten 12 Monaten fand keinen ungenehmigten Weg, nur mit Passwort in wichtige Systeme zu gelangen. Administratoren nutzen Sicherheitsschlüssel oder Chipkarten."
        recommendation:
          missing:
            en: "Have a second factor switched on for remote access and email, starting with administrators and top management."
            de: "Für Fernzugriff und E-Mail einen zweiten Faktor einschalten lassen, zuerst für Administration und Geschäftsleitung."
          partial:
            en: "Set a date after which important systems refuse a password alone, for suppliers too. Approve each exception in writing."
            de: "Einen Stichtag setzen, ab dem wichtige Systeme ein Passwort allein ablehnen, auch bei Dienstleistern. Jede Ausnahme schriftlich genehmigen."
          in-place:
            en: "Issue security keys to administrators. Have the sign-in logs searched for access that bypasses the second factor."
            de: "Sicherheitsschlüssel an die Administratoren ausgeben. Die Anmeldeprotokolle nach Zugriffen ohne zweiten Faktor durchsuchen lassen."
      - id: authentication.channels
        kind: question
        ref: J2
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Secure calls and messages", de: "Sichere Gespräche und Nachrichten"}
        text:
          en: "Do confidential calls, video meetings and messages use secure channels? (Art. 21(2)(j))"
          de: "Laufen vertrauliche Telefonate, Videokonferenzen und Nachrichten über sichere Kanäle? (Art. 21 Abs. 2 Buchst. j)"
        guidance:
          en: "A secure channel is encrypted, and the organisation controls who takes part. In private chat groups, former employees often remain members. Ask how top management discussed its last confidential matter."
          de: "Sicher ist ein Kanal, wenn er verschlüsselt ist und die Organisation bestimmt, wer teilnimmt. In privaten Chatgruppen lesen oft Ehemalige weiter mit. Nachfragen, auf welchem Weg die Geschäftsleitung ihr letztes vertrauliches Thema besprochen hat."
        anchors:
          missing:
            en: "Employees choose their own tools for confidential matters, including private accounts."
            de: "Für Vertrauliches nutzen die Beschäftigten beliebige Dienste, auch private Konten."
          partial:
            en: "Company tools exist, but not for every kind of communication, or no rule says when to use them."
            de: "Dienstliche Lösungen gibt es, aber nicht für jede Art der Kommunikation oder ohne Regel für ihren Einsatz."
          in-place:
            en: "Approved, encrypted tools are provided for calls, video and messages. A written rule requires them for confidential matters."
            de: "Für Telefonie, Video und Nachrichten stehen zugelassene, verschlüsselte Dienste bereit. Für Vertrauliches sind sie schriftlich vorgeschrieben."
          proven:
            en: "The approved tools are mandatory, and their settings, guest accounts and actual use were checked within the last 12 months."
            de: "Die zugelassenen Dienste sind Pflicht. Einstellungen, Gastkonten und tatsächliche Nutzung wurden in den letzten 12 Monaten kontrolliert."
        recommendation:
          missing:
            en: "Find out which tools teams use today, and provide one encrypted company service for chat and video."
            de: "Erheben, welche Dienste die Teams heute nutzen, und einen verschlüsselten dienstlichen Kanal für Chat und Video bereitstellen."
          partial:
            en: "Say on one page which tool is allowed for which information. Move work groups out of private messengers."
            de: "Auf einer Seite regeln, welcher Dienst für welche Informationen erlaubt ist. Dienstliche Gruppen in privaten Messengern auflösen."
          in-place:
            en: "Review guest accounts and meeting settings every year. Ask teams where they still bypass the approved tools, and why."
            de: "Gastkonten und Konferenzeinstellungen jährlich durchsehen. Die Teams fragen, wo sie die zugelassenen Dienste noch umgehen und warum."
      - id: authentication.emergency
        kind: question
        ref: J3
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Emergency communication", de: "Notfallkommunikation"}
        text:
          en: "Could the organisation communicate securely if email and phones were down or compromised? (Art. 21(2)(j))"
          de: "Könnte sich die Organisation sicher verständigen, wenn E-Mail und Telefon ausfallen oder abgehört werden? (Art. 21 Abs. 2 Buchst. j)"
        guidance:
          en: "In an attack, email, chat and desk phones often fail together, or the attacker is listening. The fallback must work without the organisation's network and user accounts. Ask how the crisis team would be reached tonight."
          de: "Bei einem Angriff fallen E-Mail, Chat und Telefonanlage oft gemeinsam aus, oder der Angreifer liest mit. Der Ersatzweg muss ohne das eigene Netzwerk und die üblichen Benutzerkonten funktionieren. Nachfragen, wie der Krisenstab heute Nacht erreicht würde."
        anchors:
          missing:
            en: "All channels and contact lists depend on the organisation's own IT."
            de: "Alle Kanäle und Kontaktlisten hängen an der eigenen IT."
          partial:
            en: "Key people have each other's mobile numbers, but no fallback channel has been agreed."
            de: "Die Schlüsselpersonen haben ihre Mobilnummern ausgetauscht, doch ein Ersatzkanal ist nicht vereinbart."
          in-place:
            en: "An encrypted channel independent of the organisation's IT is set up for the crisis team. Contact lists are available offline, and there is a way to reach all staff."
            de: "Für den Krisenstab ist ein verschlüsselter Kanal eingerichtet, der ohne die eigene IT auskommt. Kontaktlisten liegen offline vor, und alle Beschäftigten sind erreichbar."
          proven:
            en: "In an unannounced test within the last 12 months, the crisis team and the staff were reached through the fallback channels in the planned time."
            de: "Bei einem unangekündigten Test in den letzten 12 Monaten wurden Krisenstab und Belegschaft über die Ersatzwege in der vorgesehenen Zeit erreicht."
        recommendation:
          missing:
            en: "Print the mobile numbers of key people and service providers, and have each key person keep a copy at home."
            de: "Die Mobilnummern der Schlüsselpersonen und Dienstleister ausdrucken. Jede Schlüsselperson bewahrt ein Exemplar zu Hause auf."
          partial:
            en: "Set up an encrypted messenger with separate accounts for the crisis team. Decide how all other staff would be told, for example by text message."
            de: "Für den Krisenstab einen verschlüsselten Messenger mit eigenen Konten einrichten. Festlegen, wie alle anderen informiert werden, etwa per SMS."
          in-place:
            en: "Send an unannounced test alert through the fallback channels. Count the replies and correct the contact details."
            de: "Unangekündigt einen Probealarm über die Ersatzwege schicken. Die Rückmeldungen zählen und die Kontaktdaten berichtigen."
  - id: reporting
    kind: dimension
    text: {en: "Reporting duties", de: "Meldepflichten"}
    guidance:
      en: "Art. 23: A significant incident must be reported to the national incident response team (CSIRT) or the competent authority without undue delay: an early warning within 24 hours, a notification within 72 hours, and a final report within one month of the notification. These questions ask whether the organisation is ready, so they apply even if it has never had to report."
      de: "Art. 23: Ein erheblicher Sicherheitsvorfall ist unverzüglich dem nationalen Computer-Notfallteam (CSIRT) oder der zuständigen Behörde zu melden, in Deutschland der gemeinsamen Meldestelle von BSI und Bundesamt für Bevölkerungsschutz und Katastrophenhilfe (§ 32 BSIG): Frühwarnung binnen 24 Stunden, Meldung binnen 72 Stunden, Abschlussbericht spätestens einen Monat nach der Meldung. Gefragt wird nach der Vorbereitung; die Fragen gelten also auch, wenn noch nie zu melden war."
    children:
      - id: reporting.significance
        kind: question
        ref: R1
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Recognition of reportable incidents", de: "Erkennung meldepflichtiger Vorfälle"}
        text:
          en: "Can the organisation tell quickly whether an incident must be reported? (Art. 23(3))"
          de: "Kann die Organisation schnell entscheiden, ob ein Vorfall meldepflichtig ist? (Art. 23 Abs. 3)"
        guidance:
          en: "An incident is significant, and must be reported, if it can seriously disrupt services, cause the organisation financial loss, or do considerable harm to others. The damage needn't have occurred, and the cause needn't be an attack. For cloud, managed IT and some other digital providers, Implementing Regulation (EU) 2024/2690 sets fixed thresholds."
          de: "Erheblich und damit meldepflichtig ist ein Vorfall, der den Betrieb schwer stören, der Organisation finanzielle Verluste bringen oder anderen beträchtlich schaden kann. Der Schaden muss noch nicht eingetreten und die Ursache kein Angriff sein. Für Cloud-Anbieter, IT-Betriebsdienstleister und einige andere digitale Dienste nennt die Durchführungsverordnung (EU) 2024/2690 feste Schwellen."
        anchors:
          missing:
            en: "The people who handle incidents don't know that some must be reported."
            de: "Wer Vorfälle bearbeitet, weiß nichts von der Meldepflicht."
          partial:
            en: "The duty to report is known, but there are no criteria or no one is named to decide."
            de: "Die Meldepflicht ist bekannt, doch es fehlen Kriterien oder eine Person, die entscheidet."
          in-place:
            en: "Written criteria define a significant incident for the organisation's services. A named person or deputy can decide at any hour, and records the reasons."
            de: "Schriftliche Kriterien bestimmen, wann ein Vorfall bei den eigenen Diensten erheblich ist. Eine benannte Person oder ihre Vertretung kann jederzeit entscheiden und hält die Gründe fest."
          proven:
            en: "Within the last 12 months the written criteria were applied to real or practice cases. The decisions are on file, including those not to report."
            de: "Die schriftlichen Kriterien wurden in den letzten 12 Monaten auf echte Fälle oder Übungsfälle angewendet. Die Entscheidungen sind belegt, auch die gegen eine Meldung."
        recommendation:
          missing:
            en: "Brief IT and service providers on the duty to report. Tell them to call top management at once about any serious outage or attack."
            de: "IT und Dienstleister über die Meldepflicht unterrichten. Anweisen, bei jedem schweren Ausfall oder Angriff sofort die Geschäftsleitung anzurufen."
          partial:
            en: "Set thresholds in hours of downtime, customers affected and euros lost, following the authority's guidance. Name who decides, and a deputy."
            de: "Schwellen in Ausfallstunden, betroffenen Kunden und Euro festlegen, orientiert an den Hinweisen der Behörde. Bestimmen, wer entscheidet und wer vertritt."
          in-place:
            en: "Have the decision-makers classify three past incidents separately. Sharpen the criteria where they disagree."
            de: "Drei frühere Vorfälle von den Zuständigen getrennt einstufen lassen. Die Kriterien schärfen, wo die Urteile auseinandergehen."
      - id: reporting.early-warning
        kind: question
        ref: R2
        assessable: true
        essential: true
        scale: level
        na_needs: reason
        title: {en: "Early warning within 24 hours", de: "Frühwarnung binnen 24 Stunden"}
        text:
          en: "Could the organisation send the authority an early warning within 24 hours? (Art. 23(4)(a))"
          de: "Könnte die Organisation der Behörde binnen 24 Stunden eine Frühwarnung schicken? (Art. 23 Abs. 4 Buchst. a)"
        guidance:
          en: "The warning is due without undue delay, and at most 24 hours after the organisation becomes aware of a significant incident. The directive makes no exception for weekends. The warning says whether an unlawful or malicious act is suspected and whether other countries could be affected. The cause needn't be known yet."
          de: "Die Frühwarnung (in Deutschland: „frühe Erstmeldung“) ist unverzüglich fällig, spätestens 24 Stunden nach Kenntnis eines erheblichen Vorfalls. Eine Ausnahme für Wochenenden nennt die Richtlinie nicht. Die Frühwarnung gibt an, ob eine rechtswidrige oder böswillige Handlung vermutet wird und ob andere Länder betroffen sein könnten. Die Ursache muss noch nicht feststehen."
        anchors:
          missing:
            en: "No one knows where or how to send an early warning."
            de: "Wohin und wie eine Frühwarnung zu schicken ist, weiß niemand."
          partial:
            en: "The reporting channel is known, but using it depends on one person, office hours or the organisation's own IT."
            de: "Der Meldeweg ist bekannt, hängt aber an einer Person, an den Bürozeiten oder an der eigenen IT."
          in-place:
            en: "At least two people are authorised to report at any hour. They have the access details and a template, even when IT is down."
            de: "Mindestens zwei Personen dürfen jederzeit melden. Zugangsdaten und Vorlage haben sie auch bei einem IT-Ausfall zur Hand."
          proven:
            en: "In an exercise or a real incident within the last 12 months, the early warning was ready to send in under 24 hours. The times are on record."
            de: "In einer Übung oder im Ernstfall der letzten 12 Monate war die Frühwarnung in weniger als 24 Stunden versandfertig. Die Zeiten sind protokolliert."
        recommendation:
          missing:
            en: "Look up the authority's reporting channel, set up access, and add it to the emergency phone list."
            de: "Den Meldeweg der Behörde heraussuchen, den Zugang einrichten und ihn auf die Notfallliste setzen."
          partial:
            en: "Authorise two people to report without waiting for further approval. Give them a pre-filled template and access that works without the company network."
            de: "Zwei Personen ermächtigen, ohne weitere Rücksprache zu melden. Ihnen eine vorausgefüllte Vorlage und einen Zugang geben, der ohne Firmennetz funktioniert."
          in-place:
            en: "Start an exercise on a Friday evening, and time how long it takes until the warning is ready. Stop short of sending it."
            de: "Eine Übung am Freitagabend beginnen und die Zeit bis zur fertigen Frühwarnung messen, ohne sie abzuschicken."
      - id: reporting.notification
        kind: question
        ref: R3
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Incident notification within 72 hours", de: "Vorfallsmeldung binnen 72 Stunden"}
        text:
          en: "Could the organisation give the authority a first assessment of an incident within 72 hours? (Art. 23(4)(b))"
          de: "Könnte die Organisation der Behörde binnen 72 Stunden eine erste Bewertung des Vorfalls melden? (Art. 23 Abs. 4 Buchst. b)"
        guidance:
          en: "The notification is due without undue delay, and at most 72 hours after the organisation becomes aware of the incident, not 72 hours after the early warning. It updates the warning, rates severity and impact, and lists any technical traces of the attack. The directive gives trust service providers only 24 hours if a service such as electronic signing is affected. A breach of personal data may need a separate report under the GDPR."
          de: "Auch die Meldung ist unverzüglich fällig, spätestens nach 72 Stunden. Die Frist läuft ab Kenntnis, nicht ab der Frühwarnung. Die Meldung ergänzt die Frühwarnung, bewertet Schwere und Auswirkungen und nennt technische Spuren des Angriffs, soweit bekannt. Ist ein Vertrauensdienst betroffen, etwa für elektronische Signaturen, lässt die Richtlinie dem Anbieter nur 24 Stunden. Sind personenbezogene Daten betroffen, kann zusätzlich eine Meldung nach der DSGVO nötig sein."
        anchors:
          missing:
            en: "Nothing has been prepared for the 72-hour notification."
            de: "Für die Meldung nach 72 Stunden ist nichts vorbereitet."
          partial:
            en: "The required content is known, but no one is assigned to supply the facts."
            de: "Der geforderte Inhalt ist bekannt, aber nicht, wer die Angaben liefert."
          in-place:
            en: "A template assigns severity, impact and technical traces to named people, with internal deadlines. It includes a check for other reporting duties."
            de: "Eine Vorlage weist Schwere, Auswirkungen und technische Spuren benannten Personen zu, mit internen Fristen. Sie fragt auch andere Meldepflichten ab."
          proven:
            en: "In an exercise or a real incident within the last 12 months, a complete notification was produced on time, with input from the departments and IT providers."
            de: "In einer Übung oder im Ernstfall der letzten 12 Monate entstand fristgerecht eine vollständige Meldung, mit Zuarbeit der Fachbereiche und IT-Dienstleister."
        recommendation:
          missing:
            en: "Get the authority's notification form, and go through its fields with IT."
            de: "Das Meldeformular der Behörde beschaffen und die Felder mit der IT durchgehen."
          partial:
            en: "Write a name and an internal deadline beside each field. Add a step in which the data protection officer checks for a GDPR report."
            de: "Neben jedes Feld einen Namen und eine interne Frist schreiben. Ergänzen, dass der Datenschutz über eine Meldung nach der DSGVO entscheidet."
          in-place:
            en: "Fill in the whole form during the next exercise, and have the IT provider deliver real log extracts for it."
            de: "In der nächsten Übung das Formular vollständig ausfüllen und den IT-Dienstleister dafür echte Protokollauszüge liefern lassen."
      - id: reporting.final-report
        kind: question
        ref: R4
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Final incident report", de: "Abschlussbericht an die Behörde"}
        text:
          en: "Could the organisation deliver a final report within one month of the notification? (Art. 23(4)(c) to (e))"
          de: "Könnte die Organisation binnen eines Monats nach der Meldung einen Abschlussbericht vorlegen? (Art. 23 Abs. 4 Buchst. c bis e)"
        guidance:
          en: "The report describes the incident, its severity and impact, the likely cause, the countermeasures and any effects abroad. If the incident is still going on, a progress report is due instead, and the final report within a month of dealing with the incident. German law doesn't mention this further month: the report is due once handling is complete (section 32 of the BSI Act). The authority can ask for interim reports at any time."
          de: "Der Bericht beschreibt den Vorfall, Schwere und Auswirkungen, die wahrscheinliche Ursache, die Gegenmaßnahmen und etwaige Folgen im Ausland. Dauert der Vorfall an, ist stattdessen ein Fortschrittsbericht fällig und der Abschlussbericht binnen eines Monats nach der Bewältigung. § 32 BSIG nennt diese zweite Monatsfrist nicht: Die „Abschlussmeldung“ ist vorzulegen, wenn der Vorfall abschließend bearbeitet ist. Die Behörde kann jederzeit Zwischenberichte verlangen."
        anchors:
          missing:
            en: "No one is responsible for reports after the first days of an incident."
            de: "Für Berichte nach den ersten Tagen eines Vorfalls ist niemand zuständig."
          partial:
            en: "Someone is responsible for the final report, but there is no template or no rule for keeping a timeline and evidence."
            de: "Für den Abschlussbericht ist jemand zuständig, doch es fehlt eine Vorlage oder eine Regel, Verlauf und Spuren festzuhalten."
          in-place:
            en: "A named person tracks the deadlines and the authority's requests. There is a report template, and the incident plan requires a timeline and the preservation of evidence."
            de: "Eine benannte Person verfolgt Fristen und Anfragen der Behörde. Es gibt eine Berichtsvorlage, und der Plan für Vorfälle schreibt vor, Verlauf und Spuren zu sichern."
          proven:
            en: "Within the last 12 months, a complete final report, including the cause, was written on time for a real or practice incident."
            de: "In den letzten 12 Monaten wurde zu einem echten oder geübten Vorfall fristgerecht ein vollständiger Abschlussbericht samt Ursache verfasst."
        recommendation:
          missing:
            en: "Name the person who stays in contact with the authority until an incident is closed."
            de: "Eine Person benennen, die bis zum Abschluss eines Vorfalls den Kontakt zur Behörde hält."
          partial:
            en: "Prepare a template covering events, impact, cause, countermeasures and effects abroad. Require a timeline from the first hour, and copies of logs before systems are wiped."
            de: "Eine Vorlage mit Hergang, Auswirkungen, Ursache, Gegenmaßnahmen und Auslandsbezug erstellen. Vorschreiben, ab der ersten Stunde Protokoll zu führen und Logdaten vor jeder Neuinstallation zu sichern."
          in-place:
            en: "Write a trial final report on a recent incident. Wherever facts are missing, change what gets recorded."
            de: "Zu einem der letzten Vorfälle probeweise einen Abschlussbericht schreiben. Wo Angaben fehlen, die Aufzeichnung verbessern."
      - id: reporting.customers
        kind: question
        ref: R5
        assessable: true
        scale: level
        na_needs: reason
        title: {en: "Warnings to affected customers", de: "Warnung betroffener Kunden"}
        text:
          en: "Could the organisation promptly warn customers who are affected by an incident or a threat? (Art. 23(1) and (2))"
          de: "Könnte die Organisation Kunden rasch warnen, die von einem Vorfall oder einer Bedrohung betroffen sind? (Art. 23 Abs. 1 und 2)"
        guidance:
          en: "Where appropriate, recipients of a service must be told without undue delay of a significant incident that is likely to impair it. Where applicable, those exposed to a significant cyber threat must be told what they can do about it. In Germany, the first duty depends on an order from the federal cybersecurity authority (BSI), and the second applies only in some sectors, such as finance and digital services (section 35 of the BSI Act). Ask how customers would be reached without the customer database."
          de: "Dürfte ein erheblicher Vorfall einen Dienst beeinträchtigen, sind dessen Empfänger gegebenenfalls unverzüglich zu unterrichten. Bei einer erheblichen Cyberbedrohung müssen sie gegebenenfalls erfahren, wie sie sich schützen können. In Deutschland setzt die erste Pflicht eine Anordnung des BSI voraus; die zweite gilt nur in einigen Sektoren, etwa im Finanzwesen und bei digitalen Diensten (§ 35 BSIG). Nachfragen, wie die Kunden ohne die Kundendatenbank erreicht würden."
        anchors:
          missing:
            en: "Nothing has been prepared for informing customers."
            de: "Für die Information der Kunden ist nichts vorbereitet."
          partial:
            en: "Account managers would inform their own contacts, without agreed criteria or wording."
            de: "Die Kundenbetreuung würde ihre Kontakte informieren, ohne abgestimmte Kriterien oder Texte."
          in-place:
            en: "A procedure says who informs which customers, and when. Draft messages for incidents and threats, and the contact details, are available even when IT is down."
            de: "Es ist geregelt, wer welche Kunden wann informiert. Mustertexte für Vorfälle und Bedrohungen sowie die Kontaktdaten sind auch bei einem IT-Ausfall verfügbar."
          proven:
            en: "In an exercise or a real case within the last 12 months, the affected customers were identified and a message with protective advice was approved within a day."
            de: "In einer Übung oder im Ernstfall der letzten 12 Monate standen binnen eines Tages die betroffenen Kunden und eine abgestimmte Nachricht mit Schutzhinweisen fest."
        recommendation:
          missing:
            en: "List who depends on each important service, and decide who would speak to them."
            de: "Auflisten, wer auf welchen wichtigen Dienst angewiesen ist, und bestimmen, wer mit diesen Kunden spricht."
          partial:
            en: "Draft one message for an outage and one for a threat, each with what customers should do. Agree when they are sent, and store them offline with the contacts."
            de: "Je einen Mustertext für Ausfall und Bedrohung verfassen, mit Hinweisen, was Kunden tun sollen. Den Anlass für den Versand regeln und die Texte samt Kontakten offline ablegen."
          in-place:
            en: "In the next exercise, draw up the list of recipients and get the message approved without using the usual systems."
            de: "In der nächsten Übung ohne die üblichen Systeme den Empfängerkreis ermitteln und die Nachricht abstimmen."
