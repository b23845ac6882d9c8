# NIST Cybersecurity Framework 2.0. Identifiers and the names of functions, categories and tiers are NIST's.
# All other texts are original.
muster_pack: 1
id: nist-csf-2.0
version: "1.1"
title: {en: "NIST CSF 2.0", de: "NIST CSF 2.0"}
purpose:
  en: "Shows where an organisation stands on the 106 outcomes of the NIST Cybersecurity Framework 2.0: govern, identify, protect, detect, respond, recover. Each question has four levels, named after the framework's tiers; choose the highest one that fully applies, together with those below it. Allow about two minutes per question, or three to four hours for all 106. The work is best divided by function among the people who know the area. The short form asks 25 questions, among them all essential ones and at least one per category, and takes about fifty minutes. NIST defines neither a score nor a pass mark; the averages and thresholds used here are Muster's own."
  de: "Zeigt, wo eine Organisation bei den 106 Ergebnissen des NIST Cybersecurity Framework 2.0 steht: Steuern, Identifizieren, Schützen, Erkennen, Reagieren, Wiederherstellen. Jede Frage hat vier Stufen, die nach denen des Frameworks benannt sind. Zu wählen ist die höchste, die samt den Stufen darunter vollständig zutrifft. Eine Antwort dauert etwa zwei Minuten, alle 106 zusammen drei bis vier Stunden. Am besten werden die Funktionen unter den Personen aufgeteilt, die den jeweiligen Bereich kennen. Die Kurzform stellt 25 Fragen, darunter alle wesentlichen und mindestens eine je Kategorie, und dauert rund fünfzig Minuten. NIST legt weder eine Punktzahl noch eine Bestehensgrenze fest; Mittelwerte und Schwellen stammen von Muster."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Structure, identifiers and the names of functions, categories and tiers: NIST Cybersecurity Framework (CSF) 2.0, NIST CSWP 29, February 2024 (work of the US Government, public domain). References to Annex A of ISO/IEC 27001:2022 by number, based on those published by NIST; we left some out and added others. Questions, guidance, levels, advice, averages and thresholds are original. NIST does not endorse them."
languages: [en, de]

headline:
  text:
    en: "Cybersecurity scores {score} of {max} and is rated {tier}"
    de: "Die Cybersicherheit erreicht {score} von {max} und damit die Stufe {tier}"

scales:
  tier:
    na: allow
    range: ["1", "4"]
    options:
      - {id: partial, label: {en: "Partial", de: "Partiell"}, value: "1"}
      - {id: risk-informed, label: {en: "Risk informed", de: "Risikoinformiert"}, value: "2"}
      - {id: repeatable, label: {en: "Repeatable", de: "Wiederholbar"}, value: "3"}
      - {id: adaptive, label: {en: "Adaptive", de: "Adaptiv"}, value: "4"}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "2"

measures:
  # All categories have the same weight within their function, and all functions within the profile, regardless of their
  # number of questions. Unanswered questions are left out of the category score; the result shows how they could change
  # it. A category without any answer has no score, and neither do its function and the profile. Questions that don't
  # apply are left out.
  - id: category
    title: {en: "Category score", de: "Wert der Kategorie"}
    at: category
    of: items
    op: mean
    weight: none
    blank: skip
    na: exclude
  - id: function
    title: {en: "Function score", de: "Wert der Funktion"}
    at: function
    of: category
    op: mean
    weight: none
    blank: block
    na: exclude
  - id: profile
    title: {en: "Profile score", de: "Wert des Profils"}
    at: root
    of: function
    op: mean
    weight: none
    blank: block
    na: exclude

ladders:
  # The tier closest to the profile score, provided that no function is more than one tier lower. The thresholds are
  # Muster's own.
  - id: profile-tier
    title: {en: "Tier", de: "Stufe"}
    at: root
    mode: cumulative
    rungs:
      - id: partial
        name: {en: "Partial", de: "Partiell"}
        text:
          en: "Security is handled case by case and depends on individuals. Most work responds to the latest problem."
          de: "Cybersicherheit wird von Fall zu Fall behandelt und hängt von einzelnen Personen ab. Meist geht es um das jeweils letzte Problem."
      - id: risk-informed
        name: {en: "Risk informed", de: "Risikoinformiert"}
        text:
          en: "Management knows the main risks and acts on the largest. Practice still differs between departments."
          de: "Die Geschäftsleitung kennt die Hauptrisiken und geht die größten an. Die Fachbereiche arbeiten noch unterschiedlich."
        require:
          - {measure: profile, min: "1.5"}
      - id: repeatable
        name: {en: "Repeatable", de: "Wiederholbar"}
        text:
          en: "Approved policies and procedures apply throughout the organisation and are kept up to date. They don't depend on individuals."
          de: "Freigegebene Richtlinien und Verfahren gelten in der gesamten Organisation und werden aktuell gehalten. Sie hängen nicht von einzelnen Personen ab."
        require:
          - {measure: profile, min: "2.5"}
          - each: {measure: function, min: "2"}
      - id: adaptive
        name: {en: "Adaptive", de: "Adaptiv"}
        text:
          en: "The organisation measures its security, learns from its own incidents and those of others, and adapts before problems occur."
          de: "Die Organisation misst ihre Cybersicherheit, lernt aus eigenen und fremden Vorfällen und passt sich an, bevor Probleme entstehen."
        require:
          - {measure: profile, min: "3.5"}
          - each: {measure: function, min: "3"}
  - id: function-tier
    title: {en: "Function tier", de: "Stufe der Funktion"}
    at: function
    mode: cumulative
    rungs:
      - id: partial
        name: {en: "Partial", de: "Partiell"}
        text: {en: "Handled case by case.", de: "Von Fall zu Fall behandelt."}
      - id: risk-informed
        name: {en: "Risk informed", de: "Risikoinformiert"}
        text: {en: "Largest risks addressed.", de: "Größte Risiken angegangen."}
        require:
          - {measure: function, min: "1.5"}
      - id: repeatable
        name: {en: "Repeatable", de: "Wiederholbar"}
        text:
          en: "Defined and applied throughout the organisation."
          de: "In der gesamten Organisation festgelegt und angewendet."
        require:
          - {measure: function, min: "2.5"}
      - id: adaptive
        name: {en: "Adaptive", de: "Adaptiv"}
        text: {en: "Measured and continuously improved.", de: "Gemessen und laufend verbessert."}
        require:
          - {measure: function, min: "3.5"}

cadence:
  - nodes: [GV.OV-01]
    every_days: 365
    text:
      en: "Review the results of the security strategy"
      de: "Ergebnisse der Sicherheitsstrategie überprüfen"
  - nodes: [ID.RA-04]
    every_days: 365
    text: {en: "Update the risk assessment", de: "Risikobewertung aktualisieren"}
  - nodes: [ID.IM-02]
    every_days: 365
    text: {en: "Run an incident exercise", de: "Eine Notfallübung durchführen"}
  - nodes: [PR.AA-05]
    every_days: 365
    text: {en: "Review access rights", de: "Zugriffsrechte überprüfen"}
  - nodes: [PR.DS-11]
    every_days: 365
    text:
      en: "Restore an important system from backup"
      de: "Ein wichtiges System aus dem Backup wiederherstellen"

baselines:
  short:
    title: {en: "Short form", de: "Kurzform"}
    tags: [short]

# A selection of NIST's references to Annex A of ISO/IEC 27001:2022. Rows marked “added” are our own. Each row means
# that two requirements overlap, not that one fulfils the other.
mappings:
  - {node: GV.OC-03, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.OC-03, framework: iso-27001-2022, other: A.5.31, relation: intersects}
  - {node: GV.OC-04, framework: iso-27001-2022, other: A.5.30, relation: intersects} # added
  - {node: GV.OC-05, framework: iso-27001-2022, other: A.5.19, relation: intersects} # added
  - {node: GV.OC-05, framework: iso-27001-2022, other: A.5.30, relation: intersects} # added
  - {node: GV.RM-01, framework: iso-27001-2022, other: A.5.1, relation: intersects}
  - {node: GV.RM-05, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.RR-01, framework: iso-27001-2022, other: A.5.4, relation: intersects}
  - {node: GV.RR-02, framework: iso-27001-2022, other: A.5.2, relation: intersects} # added
  - {node: GV.RR-04, framework: iso-27001-2022, other: A.6.1, relation: intersects}
  - {node: GV.RR-04, framework: iso-27001-2022, other: A.6.2, relation: intersects}
  - {node: GV.RR-04, framework: iso-27001-2022, other: A.6.3, relation: intersects}
  - {node: GV.RR-04, framework: iso-27001-2022, other: A.6.4, relation: intersects}
  - {node: GV.RR-04, framework: iso-27001-2022, other: A.6.5, relation: intersects}
  - {node: GV.RR-04, framework: iso-27001-2022, other: A.6.6, relation: intersects}
  - {node: GV.PO-01, framework: iso-27001-2022, other: A.5.1, relation: intersects}
  - {node: GV.PO-02, framework: iso-27001-2022, other: A.5.1, relation: intersects}
  - {node: GV.OV-01, framework: iso-27001-2022, other: A.5.1, relation: intersects}
  - {node: GV.OV-02, framework: iso-27001-2022, other: A.5.1, relation: intersects}
  - {node: GV.OV-03, framework: iso-27001-2022, other: A.5.35, relation: intersects} # added
  - {node: GV.OV-03, framework: iso-27001-2022, other: A.5.36, relation: intersects} # added
  - {node: GV.SC-01, framework: iso-27001-2022, other: A.5.1, relation: intersects}
  - {node: GV.SC-01, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-01, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-01, framework: iso-27001-2022, other: A.5.21, relation: intersects}
  - {node: GV.SC-01, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: GV.SC-02, framework: iso-27001-2022, other: A.5.2, relation: intersects}
  - {node: GV.SC-02, framework: iso-27001-2022, other: A.5.19, relation: intersects} # added
  - {node: GV.SC-02, framework: iso-27001-2022, other: A.5.20, relation: intersects} # added
  - {node: GV.SC-03, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-03, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-03, framework: iso-27001-2022, other: A.5.21, relation: intersects}
  - {node: GV.SC-04, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-04, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: GV.SC-05, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-05, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-05, framework: iso-27001-2022, other: A.5.31, relation: intersects}
  - {node: GV.SC-06, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-06, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-07, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-07, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-07, framework: iso-27001-2022, other: A.5.22, relation: intersects} # added
  - {node: GV.SC-08, framework: iso-27001-2022, other: A.5.20, relation: intersects} # added
  - {node: GV.SC-08, framework: iso-27001-2022, other: A.5.24, relation: intersects} # added
  - {node: GV.SC-08, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: GV.SC-09, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-09, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-09, framework: iso-27001-2022, other: A.5.21, relation: intersects}
  - {node: GV.SC-09, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: GV.SC-10, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: GV.SC-10, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: GV.SC-10, framework: iso-27001-2022, other: A.5.21, relation: intersects}
  - {node: GV.SC-10, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: ID.AM-01, framework: iso-27001-2022, other: A.5.9, relation: intersects}
  - {node: ID.AM-02, framework: iso-27001-2022, other: A.5.9, relation: intersects}
  - {node: ID.AM-03, framework: iso-27001-2022, other: A.5.14, relation: intersects}
  - {node: ID.AM-03, framework: iso-27001-2022, other: A.8.20, relation: intersects}
  - {node: ID.AM-03, framework: iso-27001-2022, other: A.8.21, relation: intersects}
  - {node: ID.AM-03, framework: iso-27001-2022, other: A.8.22, relation: intersects}
  - {node: ID.AM-04, framework: iso-27001-2022, other: A.5.9, relation: intersects} # added
  - {node: ID.AM-04, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: ID.AM-05, framework: iso-27001-2022, other: A.5.9, relation: intersects}
  - {node: ID.AM-05, framework: iso-27001-2022, other: A.5.12, relation: intersects}
  - {node: ID.AM-05, framework: iso-27001-2022, other: A.5.13, relation: intersects}
  - {node: ID.AM-07, framework: iso-27001-2022, other: A.5.9, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.5.8, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.5.9, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.7.10, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.7.13, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.7.14, relation: intersects}
  - {node: ID.AM-08, framework: iso-27001-2022, other: A.8.10, relation: intersects} # added
  - {node: ID.RA-01, framework: iso-27001-2022, other: A.8.8, relation: intersects}
  - {node: ID.RA-02, framework: iso-27001-2022, other: A.5.6, relation: intersects} # added
  - {node: ID.RA-02, framework: iso-27001-2022, other: A.5.7, relation: intersects}
  - {node: ID.RA-03, framework: iso-27001-2022, other: A.5.7, relation: intersects}
  - {node: ID.RA-05, framework: iso-27001-2022, other: A.5.7, relation: intersects}
  - {node: ID.RA-07, framework: iso-27001-2022, other: A.8.32, relation: intersects}
  - {node: ID.RA-08, framework: iso-27001-2022, other: A.8.8, relation: intersects} # added
  - {node: ID.RA-09, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: ID.RA-09, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: ID.RA-09, framework: iso-27001-2022, other: A.5.21, relation: intersects} # added
  - {node: ID.RA-09, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: ID.RA-10, framework: iso-27001-2022, other: A.5.19, relation: intersects}
  - {node: ID.RA-10, framework: iso-27001-2022, other: A.5.20, relation: intersects}
  - {node: ID.IM-01, framework: iso-27001-2022, other: A.5.35, relation: intersects}
  - {node: ID.IM-02, framework: iso-27001-2022, other: A.5.30, relation: intersects} # added
  - {node: ID.IM-02, framework: iso-27001-2022, other: A.5.35, relation: intersects}
  - {node: ID.IM-03, framework: iso-27001-2022, other: A.5.27, relation: intersects}
  - {node: ID.IM-04, framework: iso-27001-2022, other: A.5.24, relation: intersects}
  - {node: ID.IM-04, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: ID.IM-04, framework: iso-27001-2022, other: A.5.27, relation: intersects}
  - {node: ID.IM-04, framework: iso-27001-2022, other: A.5.29, relation: intersects} # added
  - {node: ID.IM-04, framework: iso-27001-2022, other: A.5.30, relation: intersects} # added
  - {node: PR.AA-01, framework: iso-27001-2022, other: A.5.15, relation: intersects}
  - {node: PR.AA-01, framework: iso-27001-2022, other: A.5.16, relation: intersects} # added
  - {node: PR.AA-01, framework: iso-27001-2022, other: A.5.17, relation: intersects} # added
  - {node: PR.AA-01, framework: iso-27001-2022, other: A.5.18, relation: intersects}
  - {node: PR.AA-01, framework: iso-27001-2022, other: A.8.2, relation: intersects}
  - {node: PR.AA-01, framework: iso-27001-2022, other: A.8.5, relation: intersects}
  - {node: PR.AA-02, framework: iso-27001-2022, other: A.5.16, relation: intersects} # added
  - {node: PR.AA-02, framework: iso-27001-2022, other: A.5.17, relation: intersects} # added
  - {node: PR.AA-02, framework: iso-27001-2022, other: A.8.5, relation: intersects}
  - {node: PR.AA-03, framework: iso-27001-2022, other: A.5.15, relation: intersects}
  - {node: PR.AA-03, framework: iso-27001-2022, other: A.5.16, relation: intersects}
  - {node: PR.AA-03, framework: iso-27001-2022, other: A.5.17, relation: intersects}
  - {node: PR.AA-03, framework: iso-27001-2022, other: A.8.5, relation: intersects}
  - {node: PR.AA-04, framework: iso-27001-2022, other: A.5.16, relation: intersects}
  - {node: PR.AA-04, framework: iso-27001-2022, other: A.8.5, relation: intersects} # added
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.5.3, relation: intersects}
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.5.15, relation: intersects}
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.5.16, relation: intersects}
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.5.18, relation: intersects}
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.8.2, relation: intersects}
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.8.3, relation: intersects}
  - {node: PR.AA-05, framework: iso-27001-2022, other: A.8.18, relation: intersects}
  - {node: PR.AA-06, framework: iso-27001-2022, other: A.7.1, relation: intersects}
  - {node: PR.AA-06, framework: iso-27001-2022, other: A.7.2, relation: intersects}
  - {node: PR.AA-06, framework: iso-27001-2022, other: A.7.3, relation: intersects}
  - {node: PR.AA-06, framework: iso-27001-2022, other: A.7.4, relation: intersects}
  - {node: PR.AA-06, framework: iso-27001-2022, other: A.7.12, relation: intersects}
  - {node: PR.AT-01, framework: iso-27001-2022, other: A.6.3, relation: intersects}
  - {node: PR.AT-02, framework: iso-27001-2022, other: A.5.2, relation: intersects}
  - {node: PR.AT-02, framework: iso-27001-2022, other: A.6.3, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.5.10, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.5.15, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.5.33, relation: intersects} # added
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.7.7, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.7.10, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.8.3, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.8.7, relation: intersects}
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.8.24, relation: intersects} # added
  - {node: PR.DS-01, framework: iso-27001-2022, other: A.8.26, relation: intersects}
  - {node: PR.DS-02, framework: iso-27001-2022, other: A.5.10, relation: intersects}
  - {node: PR.DS-02, framework: iso-27001-2022, other: A.5.14, relation: intersects}
  - {node: PR.DS-02, framework: iso-27001-2022, other: A.8.20, relation: intersects}
  - {node: PR.DS-02, framework: iso-27001-2022, other: A.8.22, relation: intersects}
  - {node: PR.DS-02, framework: iso-27001-2022, other: A.8.24, relation: intersects} # added
  - {node: PR.DS-02, framework: iso-27001-2022, other: A.8.26, relation: intersects}
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.5.10, relation: intersects}
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.5.15, relation: intersects}
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.7.7, relation: intersects} # added
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.8.3, relation: intersects}
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.8.11, relation: intersects} # added
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.8.12, relation: intersects} # added
  - {node: PR.DS-10, framework: iso-27001-2022, other: A.8.26, relation: intersects}
  - {node: PR.DS-11, framework: iso-27001-2022, other: A.8.13, relation: intersects}
  - {node: PR.PS-01, framework: iso-27001-2022, other: A.8.9, relation: intersects}
  - {node: PR.PS-02, framework: iso-27001-2022, other: A.8.8, relation: intersects} # added
  - {node: PR.PS-02, framework: iso-27001-2022, other: A.8.19, relation: intersects} # added
  - {node: PR.PS-03, framework: iso-27001-2022, other: A.7.13, relation: intersects} # added
  - {node: PR.PS-03, framework: iso-27001-2022, other: A.7.14, relation: intersects} # added
  - {node: PR.PS-04, framework: iso-27001-2022, other: A.8.15, relation: intersects}
  - {node: PR.PS-04, framework: iso-27001-2022, other: A.8.17, relation: intersects}
  - {node: PR.PS-05, framework: iso-27001-2022, other: A.8.19, relation: intersects}
  - {node: PR.PS-06, framework: iso-27001-2022, other: A.8.25, relation: intersects}
  - {node: PR.PS-06, framework: iso-27001-2022, other: A.8.28, relation: intersects}
  - {node: PR.PS-06, framework: iso-27001-2022, other: A.8.29, relation: intersects} # added
  - {node: PR.IR-01, framework: iso-27001-2022, other: A.8.20, relation: intersects}
  - {node: PR.IR-01, framework: iso-27001-2022, other: A.8.21, relation: intersects}
  - {node: PR.IR-01, framework: iso-27001-2022, other: A.8.22, relation: intersects}
  - {node: PR.IR-02, framework: iso-27001-2022, other: A.7.5, relation: intersects}
  - {node: PR.IR-02, framework: iso-27001-2022, other: A.7.8, relation: intersects} # added
  - {node: PR.IR-02, framework: iso-27001-2022, other: A.7.11, relation: intersects} # added
  - {node: PR.IR-03, framework: iso-27001-2022, other: A.5.29, relation: intersects}
  - {node: PR.IR-03, framework: iso-27001-2022, other: A.8.14, relation: intersects}
  - {node: PR.IR-04, framework: iso-27001-2022, other: A.8.6, relation: intersects}
  - {node: DE.CM-01, framework: iso-27001-2022, other: A.8.16, relation: intersects}
  - {node: DE.CM-02, framework: iso-27001-2022, other: A.7.4, relation: intersects}
  - {node: DE.CM-03, framework: iso-27001-2022, other: A.7.4, relation: intersects}
  - {node: DE.CM-03, framework: iso-27001-2022, other: A.8.16, relation: intersects}
  - {node: DE.CM-06, framework: iso-27001-2022, other: A.5.22, relation: intersects}
  - {node: DE.CM-06, framework: iso-27001-2022, other: A.8.16, relation: intersects}
  - {node: DE.CM-09, framework: iso-27001-2022, other: A.8.7, relation: intersects} # added
  - {node: DE.CM-09, framework: iso-27001-2022, other: A.8.16, relation: intersects}
  - {node: DE.AE-02, framework: iso-27001-2022, other: A.5.24, relation: intersects}
  - {node: DE.AE-02, framework: iso-27001-2022, other: A.5.25, relation: intersects}
  - {node: DE.AE-03, framework: iso-27001-2022, other: A.8.15, relation: intersects}
  - {node: DE.AE-03, framework: iso-27001-2022, other: A.8.16, relation: intersects}
  - {node: DE.AE-04, framework: iso-27001-2022, other: A.5.25, relation: intersects}
  - {node: DE.AE-06, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: DE.AE-07, framework: iso-27001-2022, other: A.5.7, relation: intersects}
  - {node: DE.AE-08, framework: iso-27001-2022, other: A.5.25, relation: intersects}
  - {node: DE.AE-08, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.MA-01, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.MA-02, framework: iso-27001-2022, other: A.5.24, relation: intersects}
  - {node: RS.MA-02, framework: iso-27001-2022, other: A.5.25, relation: intersects} # added
  - {node: RS.MA-02, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.MA-02, framework: iso-27001-2022, other: A.6.8, relation: intersects}
  - {node: RS.MA-03, framework: iso-27001-2022, other: A.5.25, relation: intersects}
  - {node: RS.MA-04, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.MA-05, framework: iso-27001-2022, other: A.5.25, relation: intersects}
  - {node: RS.AN-03, framework: iso-27001-2022, other: A.5.26, relation: intersects} # added
  - {node: RS.AN-03, framework: iso-27001-2022, other: A.5.27, relation: intersects}
  - {node: RS.AN-06, framework: iso-27001-2022, other: A.5.28, relation: intersects}
  - {node: RS.AN-07, framework: iso-27001-2022, other: A.5.28, relation: intersects}
  - {node: RS.AN-08, framework: iso-27001-2022, other: A.5.25, relation: intersects}
  - {node: RS.CO-02, framework: iso-27001-2022, other: A.5.5, relation: intersects} # added
  - {node: RS.CO-02, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.CO-03, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.MI-01, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RS.MI-02, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RC.RP-01, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RC.RP-01, framework: iso-27001-2022, other: A.5.30, relation: intersects} # added
  - {node: RC.RP-02, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RC.RP-02, framework: iso-27001-2022, other: A.5.30, relation: intersects} # added
  - {node: RC.RP-03, framework: iso-27001-2022, other: A.8.13, relation: intersects}
  - {node: RC.RP-04, framework: iso-27001-2022, other: A.5.29, relation: intersects} # added
  - {node: RC.RP-05, framework: iso-27001-2022, other: A.5.26, relation: intersects}
  - {node: RC.RP-06, framework: iso-27001-2022, other: A.5.26, relation: intersects} # added
  - {node: RC.RP-06, framework: iso-27001-2022, other: A.5.27, relation: intersects}
  - {node: RC.CO-03, framework: iso-27001-2022, other: A.5.26, relation: intersects} # added

nodes:
  - id: GV
    kind: function
    ref: GV
    text: {en: "Govern", de: "Steuern"}
    guidance:
      en: "Who decides on cybersecurity, what has to be protected and why, how much risk is acceptable, and what is required of suppliers."
      de: "Wer über Cybersicherheit entscheidet, was warum zu schützen ist, welches Risiko vertretbar ist und was von Lieferanten verlangt wird."
    children:
      - id: GV.OC
        kind: category
        ref: GV.OC
        text: {en: "Organizational Context", de: "Organisatorischer Kontext"}
        guidance:
          en: "What the organisation wants to achieve, which laws it must follow, what others expect, and what its work depends on."
          de: "Was die Organisation erreichen will, welche Gesetze gelten, was andere erwarten und wovon ihre Arbeit abhängt."
        children:
          - id: GV.OC-01
            kind: subcategory
            ref: GV.OC-01
            assessable: true
            scale: tier
            title: {en: "Mission and security priorities", de: "Auftrag und Sicherheitsprioritäten"}
            text:
              en: "Does cybersecurity protect first what matters most to the organisation?"
              de: "Schützt die Cybersicherheit zuerst, was für die Organisation am wichtigsten ist?"
            guidance:
              en: "Examples are online orders or a production line. Ask the security team and two departments what the organisation could least do without. Compare the answers."
              de: "Beispiele sind Online-Bestellungen oder eine Produktionslinie. Das Sicherheitsteam und zwei Abteilungen fragen, worauf die Organisation am wenigsten verzichten könnte. Die Antworten vergleichen."
            anchors:
              partial:
                en: "Departments and the security team give different answers when asked what has to be protected first."
                de: "Abteilungen und Sicherheitsteam nennen auf die Frage, was zuerst zu schützen ist, unterschiedliche Dinge."
              risk-informed:
                en: "Management and the security team have agreed on what matters most. Most departments haven't been told."
                de: "Geschäftsleitung und Sicherheitsteam sind sich einig, was am wichtigsten ist. Die meisten Abteilungen haben davon nichts erfahren."
              repeatable:
                en: "An approved document says what must be protected first, and why. Every department knows it, and it is reviewed at least once a year."
                de: "Ein freigegebenes Dokument legt fest, was warum zuerst zu schützen ist. Alle Abteilungen kennen es, und es wird mindestens jährlich überprüft."
              adaptive:
                en: "Whenever business goals change, the organisation checks whether its security priorities still fit. They have changed for that reason in the last 12 months."
                de: "Ändern sich Geschäftsziele, wird geprüft, ob die Sicherheitsprioritäten noch passen. In den letzten 12 Monaten wurden sie deshalb geändert."
            recommendation:
              partial:
                en: "Meet top management for an hour and write down the three goals that security must protect first."
                de: "In einer Stunde mit der Geschäftsleitung die drei Ziele festhalten, die zuerst zu schützen sind."
              risk-informed:
                en: "Put the agreed priorities on one page, have top management approve it, and present it to every department."
                de: "Die vereinbarten Prioritäten auf einer Seite zusammenfassen, von der Geschäftsleitung freigeben lassen und allen Abteilungen vorstellen."
              repeatable:
                en: "Name a person who follows changes in business goals, and review the security priorities after each change."
                de: "Eine Person benennen, die Änderungen der Geschäftsziele verfolgt, und danach jeweils die Prioritäten der Cybersicherheit prüfen."
          - id: GV.OC-02
            kind: subcategory
            ref: GV.OC-02
            assessable: true
            scale: tier
            title: {en: "Stakeholder expectations", de: "Erwartungen der Interessengruppen"}
            text:
              en: "Do you know what customers, employees and authorities expect of your cybersecurity, and take it into account?"
              de: "Ist bekannt, was Kunden, Beschäftigte und Behörden von der Cybersicherheit erwarten, und wird es berücksichtigt?"
            guidance:
              en: "An example is a customer who expects to be told of a data leak within a day. Ask for a list of such expectations, and for a decision that was changed because of one."
              de: "Beispiel: Ein Kunde erwartet, innerhalb eines Tages von einem Datenleck zu erfahren. Nach einer Liste solcher Erwartungen fragen und nach einer Entscheidung, die deshalb geändert wurde."
            anchors:
              partial:
                en: "Expectations become known through complaints, audits or lost contracts."
                de: "Erwartungen werden erst durch Beschwerden, Audits oder verlorene Aufträge bekannt."
              risk-informed:
                en: "The expectations of the most important customers and authorities are known. Others have never been asked."
                de: "Die Erwartungen der wichtigsten Kunden und Behörden sind bekannt. Andere wurden nie gefragt."
              repeatable:
                en: "A list names everyone with expectations, such as owners, partners and employees, and who looks after each group. It is reviewed at least once a year."
                de: "Eine Liste nennt alle, die etwas erwarten, auch Eigentümer, Partner und Beschäftigte, und wer sich um sie kümmert. Sie wird mindestens jährlich überprüft."
              adaptive:
                en: "Each group is asked at least once a year whether its expectations are met. Security measures have been changed because of the answers."
                de: "Alle werden mindestens jährlich gefragt, ob ihre Erwartungen erfüllt sind. Aufgrund der Antworten wurden Schutzmaßnahmen geändert."
            recommendation:
              partial:
                en: "List the five groups an incident would affect most, and ask each what it expects."
                de: "Die fünf Gruppen auflisten, die ein Vorfall am stärksten träfe, und nach ihren Erwartungen fragen."
              risk-informed:
                en: "Add the remaining groups, give each a responsible person, and set a yearly review date."
                de: "Die übrigen Gruppen ergänzen, für jede eine zuständige Person benennen und eine jährliche Überprüfung festlegen."
              repeatable:
                en: "Ask two groups how well their expectations are met, and act on one answer."
                de: "Zwei Gruppen fragen, wie gut ihre Erwartungen erfüllt sind, und eine Antwort umsetzen."
          - id: GV.OC-03
            kind: subcategory
            ref: GV.OC-03
            assessable: true
            scale: tier
            title: {en: "Legal and contractual duties", de: "Gesetzliche und vertragliche Pflichten"}
            text:
              en: "Do you know and manage your duties on cybersecurity and data protection under laws and contracts?"
              de: "Sind die gesetzlichen und vertraglichen Pflichten zu Cybersicherheit und Datenschutz bekannt, und wird ihre Erfüllung gesteuert?"
            guidance:
              en: "Ask who would notice a new law, or a security clause in a new contract, and where it would be written down."
              de: "Fragen, wem ein neues Gesetz oder eine Klausel zur Cybersicherheit in einem neuen Vertrag auffiele und wo das festgehalten würde."
            anchors:
              partial:
                en: "There is no list. Departments learn of such duties from lawyers, customers or auditors."
                de: "Es gibt keine Liste. Abteilungen erfahren von solchen Pflichten durch Anwälte, Kunden oder Prüfer."
              risk-informed:
                en: "The main laws are listed. What contracts require is known only to the departments that signed them."
                de: "Die wichtigsten Gesetze sind aufgelistet. Was Verträge verlangen, wissen nur die Abteilungen, die sie geschlossen haben."
              repeatable:
                en: "One list covers all duties from laws and contracts, each with a responsible person. It is reviewed at least once a year."
                de: "Eine Liste enthält alle Pflichten aus Gesetzen und Verträgen mit je einer verantwortlichen Person. Sie wird mindestens jährlich überprüft."
              adaptive:
                en: "New duties are in the list before they take effect, and management is regularly told which of them are met."
                de: "Neue Pflichten stehen in der Liste, bevor sie gelten, und die Geschäftsleitung erfährt regelmäßig, welche erfüllt sind."
            recommendation:
              partial:
                en: "Ask legal, sales and purchasing for every obligation they know, and enter them in one list with a responsible person each."
                de: "Recht, Vertrieb und Einkauf nach allen bekannten Pflichten fragen und diese mit je einer verantwortlichen Person in einer Liste erfassen."
              risk-informed:
                en: "Add what current contracts require for cybersecurity to the list, and set a yearly review."
                de: "Die Liste um das ergänzen, was laufende Verträge zur Cybersicherheit verlangen, und eine jährliche Überprüfung festlegen."
              repeatable:
                en: "Name a person who follows new laws and contracts, and report what isn't met to management every quarter."
                de: "Eine Person benennen, die neue Gesetze und Verträge verfolgt, und der Geschäftsleitung vierteljährlich berichten, was nicht erfüllt ist."
          - id: GV.OC-04
            kind: subcategory
            ref: GV.OC-04
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Services that others rely on", de: "Kritische Leistungen für andere"}
            text:
              en: "Is it known throughout the organisation which of its services others depend on, and how long they may fail?"
              de: "Ist in der Organisation bekannt, auf welche ihrer Leistungen andere angewiesen sind und wie lange diese ausfallen dürfen?"
            guidance:
              en: "Examples are deliveries, online orders or payments. Ask two departments which customers a failure would hit first, and after how many hours."
              de: "Beispiele sind Lieferungen, Online-Bestellungen oder Zahlungen. Zwei Abteilungen fragen, welche Kunden ein Ausfall zuerst träfe und nach wie vielen Stunden."
            anchors:
              partial:
                en: "Departments disagree on what others need most. It has never been discussed how long it may fail."
                de: "Die Abteilungen sind sich nicht einig, was andere am dringendsten brauchen. Wie lange es ausfallen darf, wurde nie besprochen."
              risk-informed:
                en: "Management and IT know what others need most. How long it may fail is defined for only part of it."
                de: "Geschäftsleitung und IT wissen, was andere am dringendsten brauchen. Wie lange es ausfallen darf, ist nur für einen Teil festgelegt."
              repeatable:
                en: "An approved list says what others depend on, and how long each of these things may fail. Departments and IT use the same list, and it is reviewed at least once a year."
                de: "Eine freigegebene Liste zeigt, worauf andere angewiesen sind und wie lange es jeweils ausfallen darf. Abteilungen und IT arbeiten mit derselben Liste, und sie wird mindestens jährlich überprüft."
              adaptive:
                en: "The list is updated whenever contracts or the work itself change. The times in it are compared with exercises and real failures."
                de: "Die Liste wird angepasst, wenn sich Verträge oder Leistungen ändern. Die Zeiten darin werden mit Übungen und echten Ausfällen verglichen."
            recommendation:
              partial:
                en: "Agree with the departments what others need most from you, and how long each of these things may fail."
                de: "Mit den Abteilungen festlegen, was andere am dringendsten brauchen und wie lange es jeweils ausfallen darf."
              risk-informed:
                en: "Decide for everything important how long it may fail, and have management approve the list."
                de: "Für alles Wichtige festlegen, wie lange es ausfallen darf, und die Liste von der Geschäftsleitung freigeben lassen."
              repeatable:
                en: "Compare the last outage or exercise with the list, and correct times that proved unrealistic."
                de: "Den letzten Ausfall oder die letzte Übung mit der Liste vergleichen und unrealistische Zeiten korrigieren."
          - id: GV.OC-05
            kind: subcategory
            ref: GV.OC-05
            assessable: true
            scale: tier
            title: {en: "Critical dependencies", de: "Kritische Abhängigkeiten"}
            text:
              en: "Do you know which suppliers, systems and people your most important work depends on?"
              de: "Ist bekannt, von welchen Lieferanten, Systemen und Personen die wichtigsten Tätigkeiten abhängen?"
            guidance:
              en: "For example, deliveries may depend on one cloud service, one internet line and one employee. Pick one important activity, and ask what it needs to run."
              de: "Zum Beispiel hängt die Auslieferung vielleicht von einem Cloud-Dienst, einer Internetleitung und einer einzigen Person ab. Eine wichtige Tätigkeit auswählen und fragen, was sie dafür braucht."
            anchors:
              partial:
                en: "Dependencies become clear only when something fails."
                de: "Abhängigkeiten zeigen sich erst, wenn etwas ausfällt."
              risk-informed:
                en: "For some activities, the IT systems they need are written down. Suppliers and key people are missing."
                de: "Für einige Tätigkeiten ist schriftlich festgehalten, welche IT-Systeme sie brauchen. Lieferanten und Schlüsselpersonen fehlen."
              repeatable:
                en: "A list says for every important activity which systems, suppliers, power supply and people it needs. It is reviewed at least once a year."
                de: "Für jede wichtige Tätigkeit ist schriftlich festgehalten, welche Systeme, Lieferanten, Stromversorgung und Personen sie braucht. Das wird mindestens jährlich überprüft."
              adaptive:
                en: "Changes are recorded within weeks. If there is no replacement for something, one is found, or management accepts the risk in writing."
                de: "Änderungen werden innerhalb von Wochen erfasst. Gibt es für etwas keinen Ersatz, wird er beschafft, oder die Geschäftsleitung akzeptiert das Risiko schriftlich."
            recommendation:
              partial:
                en: "Take one important activity, draw everything that it needs, and mark whatever has no replacement."
                de: "Für eine wichtige Tätigkeit aufzeichnen, was sie alles braucht, und markieren, wofür es keinen Ersatz gibt."
              risk-informed:
                en: "List what the other important activities need, including suppliers and key people."
                de: "Auflisten, was die übrigen wichtigen Tätigkeiten brauchen, auch Lieferanten und Schlüsselpersonen."
              repeatable:
                en: "Of everything that has no replacement, choose what would do the most harm if it failed, and decide what to do about it."
                de: "Von allem, wofür es keinen Ersatz gibt, das auswählen, dessen Ausfall am meisten schaden würde, und entscheiden, was zu tun ist."
      - id: GV.RM
        kind: category
        ref: GV.RM
        text: {en: "Risk Management Strategy", de: "Risikomanagementstrategie"}
        guidance:
          en: "How the organisation deals with cyber risks: its goals, its limits, and how people talk about them."
          de: "Wie die Organisation mit Cyberrisiken umgeht: ihre Ziele, ihre Grenzen und wie darüber gesprochen wird."
        children:
          - id: GV.RM-01
            kind: subcategory
            ref: GV.RM-01
            assessable: true
            scale: tier
            title: {en: "Risk management goals", de: "Ziele des Risikomanagements"}
            text:
              en: "Has the organisation set itself goals for reducing its cyber risks?"
              de: "Hat sich die Organisation Ziele gesetzt, wie sie ihre Cyberrisiken verringern will?"
            guidance:
              en: "A cyber risk is, for example, that hackers stop deliveries. A goal could be to be able to deliver again after two days. Ask who agreed to the goals, and how progress is measured."
              de: "Ein Cyberrisiko ist zum Beispiel, dass Hacker die Auslieferung lahmlegen. Ein Ziel könnte sein, nach zwei Tagen wieder liefern zu können. Fragen, wer den Zielen zugestimmt hat und wie der Fortschritt gemessen wird."
            anchors:
              partial:
                en: "There are no common goals. Each department deals with cyber risks as it sees fit."
                de: "Es gibt keine gemeinsamen Ziele. Jede Abteilung geht mit Cyberrisiken um, wie sie es für richtig hält."
              risk-informed:
                en: "Management has set goals for major projects and systems. Most departments don't know them."
                de: "Die Geschäftsleitung hat Ziele für große Projekte und Systeme gesetzt. Die meisten Abteilungen kennen sie nicht."
              repeatable:
                en: "Measurable goals are written down, agreed with all departments and reviewed at least once a year."
                de: "Messbare Ziele sind schriftlich festgehalten und mit allen Abteilungen abgestimmt. Sie werden mindestens jährlich überprüft."
              adaptive:
                en: "Progress is reported at least quarterly, and goals are changed when results or incidents call for it."
                de: "Über den Fortschritt wird mindestens vierteljährlich berichtet, und Ziele werden geändert, wenn Ergebnisse oder Vorfälle es erfordern."
            recommendation:
              partial:
                en: "Agree with top management and two departments on three security objectives that can be verified at the end of the year."
                de: "Mit der Geschäftsleitung und zwei Abteilungen drei Sicherheitsziele vereinbaren, die sich am Jahresende überprüfen lassen."
              risk-informed:
                en: "Publish the objectives to all departments, and agree with each on its contribution."
                de: "Die Ziele allen Abteilungen bekannt geben und mit jeder den eigenen Beitrag vereinbaren."
              repeatable:
                en: "Report progress every quarter, and adjust objectives that no longer fit."
                de: "Vierteljährlich über den Fortschritt berichten und Ziele anpassen, die nicht mehr passen."
          - id: GV.RM-02
            kind: subcategory
            ref: GV.RM-02
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Risk appetite", de: "Risikobereitschaft"}
            text:
              en: "Has management defined how much cyber risk is acceptable?"
              de: "Hat die Geschäftsleitung festgelegt, wie viel Cyberrisiko sie in Kauf nimmt?"
            guidance:
              en: "An example is that no attack may stop deliveries for more than a day. Ask a project manager from which point a risk needs approval from above, and who set that limit."
              de: "Beispiel: Kein Angriff darf die Auslieferung länger als einen Tag stoppen. Eine Projektleitung fragen, ab wann sie ein Risiko von der nächsthöheren Ebene genehmigen lassen muss und wer diese Grenze gesetzt hat."
            anchors:
              partial:
                en: "There is no limit. Managers accept risks as they see fit."
                de: "Es gibt keine Grenze. Führungskräfte akzeptieren Risiken nach eigenem Ermessen."
              risk-informed:
                en: "Management has set limits for a few major risks. Most project managers don't know them."
                de: "Die Geschäftsleitung hat Grenzen für einige große Risiken gesetzt. Die meisten Projektleitungen kennen sie nicht."
              repeatable:
                en: "Top management has approved written limits, such as days of downtime or money lost. Everyone who may accept risks knows them, and they are reviewed at least once a year."
                de: "Die Geschäftsleitung hat schriftliche Grenzen freigegeben, etwa für Ausfalltage oder finanziellen Schaden. Alle, die Risiken akzeptieren dürfen, kennen sie. Sie werden mindestens jährlich überprüft."
              adaptive:
                en: "Each risk is compared with the limits, and management is told if one exceeds them. The limits are adjusted after incidents and changes in the business."
                de: "Jedes Risiko wird mit den Grenzen verglichen, und die Geschäftsleitung erfährt, wenn sie überschritten sind. Nach Vorfällen und geschäftlichen Änderungen werden die Grenzen angepasst."
            recommendation:
              partial:
                en: "Ask top management to set an acceptable limit for two risks, for example in days of downtime or money lost."
                de: "Die Geschäftsleitung für zwei Risiken eine vertretbare Grenze festlegen lassen, etwa in Ausfalltagen oder als Geldbetrag."
              risk-informed:
                en: "Define limits for the remaining main risks, and explain them to everyone who approves projects."
                de: "Grenzen für die übrigen Hauptrisiken festlegen und allen erklären, die Projekte freigeben."
              repeatable:
                en: "Report every quarter which risks exceed their limit, and review the limit each time."
                de: "Vierteljährlich berichten, welche Risiken ihre Grenze überschreiten, und die Grenze jeweils überprüfen."
          - id: GV.RM-03
            kind: subcategory
            ref: GV.RM-03
            assessable: true
            scale: tier
            title: {en: "Cyber risk in enterprise reporting", de: "Cyberrisiken im Risikobericht"}
            text:
              en: "Are cyber risks treated like the organisation's other risks?"
              de: "Werden Cyberrisiken behandelt wie andere Risiken der Organisation?"
            guidance:
              en: "A cyber risk is, for example, that customer data is stolen. Other risks are, for example, fire or the loss of a large customer. Look at the latest report on all major risks. Are cyber risks in it, and are they rated in the same way?"
              de: "Ein Cyberrisiko ist zum Beispiel, dass Hacker die Auslieferung lahmlegen. Andere Risiken sind etwa Feuer oder der Verlust eines Großkunden. Den letzten Bericht über alle großen Risiken ansehen. Stehen Cyberrisiken darin, und sind sie nach demselben Maßstab bewertet?"
            anchors:
              partial:
                en: "Only IT deals with cyber risks. They don't appear in management's risk reports."
                de: "Nur die IT kümmert sich um Cyberrisiken. In den Risikoberichten der Geschäftsleitung kommen sie nicht vor."
              risk-informed:
                en: "Some cyber risks appear in the report, usually after an incident or because the security team asked for it."
                de: "Einzelne Cyberrisiken erscheinen im Bericht, meist nach einem Vorfall oder auf Wunsch des Sicherheitsteams."
              repeatable:
                en: "Every report on major risks includes cyber risks, rated on the same scale as financial and other risks."
                de: "Jeder Bericht über große Risiken enthält auch Cyberrisiken. Sie werden auf derselben Skala bewertet wie finanzielle und andere."
              adaptive:
                en: "Cyber risks and other risks are compared throughout the year. Money is moved to where the risk is highest."
                de: "Cyberrisiken und andere Risiken werden das ganze Jahr über verglichen. Mittel fließen dorthin, wo das Risiko am höchsten ist."
            recommendation:
              partial:
                en: "Add the three largest security risks to the next overall risk report, in the same form as all others."
                de: "Die drei größten Sicherheitsrisiken in gleicher Form wie alle anderen in den nächsten Gesamtrisikobericht aufnehmen."
              risk-informed:
                en: "Agree with the risk manager on a common scale and a fixed security section in every report."
                de: "Mit dem Risikomanagement eine gemeinsame Skala und einen festen Abschnitt für Cybersicherheit in jedem Bericht vereinbaren."
              repeatable:
                en: "Discuss the largest security and business risks together, and spend money first where the risk is highest."
                de: "Die größten Sicherheits- und Geschäftsrisiken gemeinsam besprechen und Geld zuerst dort ausgeben, wo das Risiko am höchsten ist."
          - id: GV.RM-04
            kind: subcategory
            ref: GV.RM-04
            assessable: true
            scale: tier
            title: {en: "Rules for risk treatment", de: "Regeln zur Risikobehandlung"}
            text:
              en: "Are there rules on what to do about a cyber risk?"
              de: "Gibt es Regeln, was bei einem Cyberrisiko zu tun ist?"
            guidance:
              en: "A cyber risk is, for example, that customer data is stolen. You can reduce a risk, insure it, avoid it or accept it knowingly. Ask for the last risk that was accepted and the last that was insured. Who decided, and why?"
              de: "Ein Cyberrisiko ist zum Beispiel, dass Hacker die Auslieferung lahmlegen. Ein Risiko lässt sich verringern, versichern, vermeiden oder bewusst akzeptieren. Nach dem zuletzt akzeptierten und dem zuletzt versicherten Risiko fragen. Wer hat entschieden, und warum?"
            anchors:
              partial:
                en: "There are no rules. The person who finds the risk decides what happens to it."
                de: "Es gibt keine Regeln. Wer das Risiko entdeckt, entscheidet über den Umgang damit."
              risk-informed:
                en: "Management decides on the largest risks. For all others, it depends on the department."
                de: "Über die größten Risiken entscheidet die Geschäftsleitung. Bei allen anderen hängt es von der Abteilung ab."
              repeatable:
                en: "Written rules say what the options are, who may choose them, and which risks may never be accepted. All departments follow them."
                de: "Schriftliche Regeln legen fest, welche Möglichkeiten es gibt, wer sie wählen darf und welche Risiken nie akzeptiert werden dürfen. Alle Abteilungen halten sich daran."
              adaptive:
                en: "Past decisions are reviewed at least once a year, and rules that led to avoidable losses are corrected."
                de: "Frühere Entscheidungen werden mindestens jährlich überprüft, und Regeln, die zu vermeidbaren Schäden geführt haben, werden korrigiert."
            recommendation:
              partial:
                en: "Write down the four options and who may approve each."
                de: "Die vier Möglichkeiten aufschreiben und festlegen, wer welche freigeben darf."
              risk-informed:
                en: "Introduce the rules in every department, and require written approval for accepted risks."
                de: "Die Regeln in allen Abteilungen einführen und für akzeptierte Risiken eine schriftliche Freigabe verlangen."
              repeatable:
                en: "Review last year's accepted and insured risks, and correct the rule behind any decision that proved wrong."
                de: "Die im letzten Jahr akzeptierten und versicherten Risiken überprüfen und bei Fehlentscheidungen die Regel korrigieren."
          - id: GV.RM-05
            kind: subcategory
            ref: GV.RM-05
            assessable: true
            scale: tier
            title: {en: "Reporting lines for cyber risks", de: "Meldewege für Cyberrisiken"}
            text:
              en: "Do departments know whom to tell about a cyber risk?"
              de: "Wissen die Abteilungen, wem sie ein Cyberrisiko melden?"
            guidance:
              en: "An example is a supplier that is careless with your data. Ask a head of department whom they would tell, and what would happen next."
              de: "Beispiel: Ein Lieferant geht sorglos mit den Daten der Organisation um. Eine Abteilungsleitung fragen, wem sie das mitteilen würde und was dann geschähe."
            anchors:
              partial:
                en: "There is no agreed way. Whether a warning reaches the right person depends on personal contacts."
                de: "Es gibt keinen festgelegten Weg. Ob eine Warnung die richtige Person erreicht, hängt von persönlichen Kontakten ab."
              risk-informed:
                en: "Departments know whom to contact in the security team. They rarely hear what became of it, and there are no contacts at suppliers."
                de: "Die Abteilungen wissen, an wen im Sicherheitsteam sie sich wenden. Was daraus wurde, erfahren sie selten, und bei Lieferanten fehlen Ansprechpersonen."
              repeatable:
                en: "Every department and every important supplier has a named contact for cyber risks. They meet or report regularly."
                de: "Jede Abteilung und jeder wichtige Lieferant hat eine benannte Ansprechperson für Cyberrisiken. Sie tauschen sich regelmäßig aus."
              adaptive:
                en: "Anyone who reports a risk gets an answer within a set time. After incidents, the organisation reviews whether warnings came too late."
                de: "Wer ein Risiko meldet, erhält innerhalb einer festen Frist Antwort. Nach Vorfällen wird geprüft, ob Warnungen zu spät kamen."
            recommendation:
              partial:
                en: "Name one contact for security risks in each department and at each critical supplier."
                de: "In jeder Abteilung und bei jedem kritischen Lieferanten eine Ansprechperson für Sicherheitsrisiken benennen."
              risk-informed:
                en: "Write down how to report a risk, and hold the first regular meeting of the contacts."
                de: "Den Meldeweg dokumentieren und das erste regelmäßige Treffen der Ansprechpersonen abhalten."
              repeatable:
                en: "Measure how long concerns take to be answered, and remove the longest delay."
                de: "Messen, wie lange Antworten dauern, und die größte Verzögerung beseitigen."
          - id: GV.RM-06
            kind: subcategory
            ref: GV.RM-06
            assessable: true
            scale: tier
            title: {en: "Risk rating method", de: "Methode der Risikobewertung"}
            text:
              en: "Do all departments record and rate cyber risks in the same way?"
              de: "Erfassen und bewerten alle Abteilungen Cyberrisiken auf dieselbe Weise?"
            guidance:
              en: "A cyber risk is, for example, that customer data is stolen. If each department has its own scale, “high” means something different everywhere. Put the risk lists of two departments side by side, and compare them."
              de: "Ein Cyberrisiko ist zum Beispiel, dass Hacker die Auslieferung lahmlegen. Hat jede Abteilung ihren eigenen Maßstab, heißt „hoch“ überall etwas anderes. Die Risikolisten zweier Abteilungen nebeneinanderlegen und vergleichen."
            anchors:
              partial:
                en: "Risks are recorded in different forms or not at all, so they can't be compared."
                de: "Risiken werden unterschiedlich oder gar nicht erfasst und lassen sich nicht vergleichen."
              risk-informed:
                en: "The security team uses one method. Other departments use their own or none."
                de: "Das Sicherheitsteam verwendet eine einheitliche Methode. Andere Abteilungen haben eine eigene oder keine."
              repeatable:
                en: "All departments use the same written method and scale. It is reviewed at least once a year."
                de: "Alle Abteilungen verwenden dieselbe schriftliche Methode und Skala. Sie wird mindestens jährlich überprüft."
              adaptive:
                en: "The ratings are compared with what really happened. If they were wrong, the method is corrected."
                de: "Die Bewertungen werden mit dem verglichen, was tatsächlich geschehen ist. Lagen sie falsch, wird die Methode korrigiert."
            recommendation:
              partial:
                en: "Agree on one template and one scale, and transfer the ten largest risks."
                de: "Eine Vorlage und eine Skala vereinbaren und die zehn größten Risiken übertragen."
              risk-informed:
                en: "Train the people responsible for risks in every department in the method, and move their risks to the common list."
                de: "Risikoverantwortliche in allen Abteilungen in der Methode schulen und ihre Risiken in die gemeinsame Liste übernehmen."
              repeatable:
                en: "Compare last year's ratings with actual incidents, and correct the scale."
                de: "Die Bewertungen des letzten Jahres mit tatsächlichen Vorfällen vergleichen und die Skala korrigieren."
          - id: GV.RM-07
            kind: subcategory
            ref: GV.RM-07
            assessable: true
            scale: tier
            title: {en: "Opportunities in risk decisions", de: "Chancen in Risikoentscheidungen"}
            text:
              en: "When you decide on a cyber risk, do you also consider what you could gain?"
              de: "Wird bei Entscheidungen über Cyberrisiken auch der mögliche Nutzen bedacht?"
            guidance:
              en: "For example, letting customers order online increases sales, but hackers could steal their data. Ask for such a project, and how both were compared."
              de: "Zum Beispiel bringen Online-Bestellungen Umsatz, aber Hacker könnten Kundendaten stehlen. Nach einem solchen Projekt fragen und wie beides verglichen wurde."
            anchors:
              partial:
                en: "Only possible harm is discussed. The security team can say yes or no."
                de: "Es geht nur um mögliche Schäden. Das Sicherheitsteam kann nur zustimmen oder ablehnen."
              risk-informed:
                en: "For major projects, management also discusses the benefit, but doesn't record it."
                de: "Bei großen Projekten bespricht die Geschäftsleitung auch den Nutzen, hält ihn aber nicht fest."
              repeatable:
                en: "For every important decision, both are written down: the possible harm and the expected benefit."
                de: "Bei jeder wichtigen Entscheidung wird beides festgehalten: der mögliche Schaden und der erwartete Nutzen."
              adaptive:
                en: "The organisation later checks whether the expected benefit was achieved. New decisions take this into account."
                de: "Später wird geprüft, ob der Nutzen so groß war wie erwartet. Neue Entscheidungen berücksichtigen das."
            recommendation:
              partial:
                en: "Add one question to every major risk decision: what does the organisation gain by taking this risk?"
                de: "Jede größere Risikoentscheidung um eine Frage ergänzen: Was gewinnt die Organisation, wenn sie dieses Risiko eingeht?"
              risk-informed:
                en: "Add a mandatory field for the expected benefit to the template for risk decisions."
                de: "Die Vorlage für Risikoentscheidungen um ein Pflichtfeld für den erwarteten Nutzen ergänzen."
              repeatable:
                en: "Review two completed projects, and compare the expected benefit and risk with what happened."
                de: "Zwei abgeschlossene Projekte auswerten und erwarteten Nutzen und erwartetes Risiko mit dem Ergebnis vergleichen."
      - id: GV.RR
        kind: category
        ref: GV.RR
        text:
          en: "Roles, Responsibilities, and Authorities"
          de: "Rollen, Verantwortlichkeiten und Befugnisse"
        guidance:
          en: "Who is accountable for security, who does what, with which resources, and how security is part of hiring and leaving."
          de: "Wer für Cybersicherheit verantwortlich ist, wer was mit welchen Mitteln tut und was bei Einstellung und Austritt zu beachten ist."
        children:
          - id: GV.RR-01
            kind: subcategory
            ref: GV.RR-01
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Leadership accountability", de: "Verantwortung der Geschäftsleitung"}
            text:
              en: "Does top management take responsibility for cyber risks, and encourage people to be open about them?"
              de: "Übernimmt die Geschäftsleitung Verantwortung für Cyberrisiken, und fördert sie einen offenen Umgang damit?"
            guidance:
              en: "Ask which member is responsible, and what this person has visibly done for it in the last 12 months. Ask whether employees can report their own mistakes without fear."
              de: "Fragen, welches Mitglied verantwortlich ist und was diese Person in den letzten 12 Monaten sichtbar dafür getan hat. Fragen, ob Beschäftigte eigene Fehler ohne Angst melden können."
            anchors:
              partial:
                en: "No member of top management is named as responsible. Employees hear about cybersecurity from management only after an incident."
                de: "Kein Mitglied der Geschäftsleitung ist als verantwortlich benannt. Beschäftigte hören von ihr erst nach einem Vorfall etwas zur Cybersicherheit."
              risk-informed:
                en: "One member is responsible and supports major decisions. Most employees don't know who it is."
                de: "Ein Mitglied ist verantwortlich und unterstützt wichtige Entscheidungen. Die meisten Beschäftigten wissen nicht, wer es ist."
              repeatable:
                en: "All employees know who is responsible, and top management discusses cybersecurity on fixed dates. It has promised in writing that no one is punished for reporting a mistake."
                de: "Alle Beschäftigten wissen, wer verantwortlich ist, und die Geschäftsleitung spricht zu festen Terminen über Cybersicherheit. Sie hat schriftlich zugesagt, dass niemand für einen gemeldeten Fehler bestraft wird."
              adaptive:
                en: "At least quarterly, top management discusses reported mistakes and near misses. In the last 12 months, something was changed because of them."
                de: "Mindestens vierteljährlich bespricht die Geschäftsleitung gemeldete Fehler und Beinahe-Vorfälle. In den letzten 12 Monaten wurde deshalb etwas geändert."
            recommendation:
              partial:
                en: "Have one member of top management take accountability for security, and announce it to all employees."
                de: "Einem Mitglied der Geschäftsleitung die Verantwortung für Cybersicherheit übertragen und dies allen Beschäftigten bekannt geben."
              risk-informed:
                en: "Put security on top management's agenda at fixed dates, and protect people who report mistakes with a written rule."
                de: "Cybersicherheit fest auf die Tagesordnung der Geschäftsleitung setzen und schriftlich regeln, dass gemeldete Fehler keine Nachteile haben."
              repeatable:
                en: "Tell top management about three recent near misses, and agree on one change."
                de: "Der Geschäftsleitung von drei Beinahe-Vorfällen der letzten Zeit berichten und eine Änderung vereinbaren."
          - id: GV.RR-02
            kind: subcategory
            ref: GV.RR-02
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Security roles and authority", de: "Sicherheitsrollen und Befugnisse"}
            text:
              en: "Is it clear who does what in cybersecurity, and who may decide?"
              de: "Ist klar, wer in der Cybersicherheit was tut und entscheiden darf?"
            guidance:
              en: "Ask three people who may shut down an IT system in an emergency, and who approves access to confidential data."
              de: "Drei Personen fragen, wer im Notfall ein IT-System abschalten darf und wer den Zugriff auf vertrauliche Daten genehmigt."
            anchors:
              partial:
                en: "Responsibilities aren't written down. People give different answers when asked who may shut down a system."
                de: "Zuständigkeiten sind nicht festgehalten. Auf die Frage, wer ein System abschalten darf, gibt es verschiedene Antworten."
              risk-informed:
                en: "There are written rules for the security team and the most important systems. Elsewhere, people act from habit."
                de: "Für das Sicherheitsteam und die wichtigsten Systeme gibt es schriftliche Regeln. Anderswo wird aus Gewohnheit gehandelt."
              repeatable:
                en: "Written rules for the whole organisation say who does what, who may decide, and who stands in. The people named know this, and the rules are reviewed at least once a year."
                de: "Für die gesamte Organisation ist schriftlich festgehalten, wer was tut, wer entscheiden darf und wer vertritt. Die Genannten wissen das, und es wird mindestens jährlich überprüft."
              adaptive:
                en: "After exercises, incidents and changes in staff, the organisation checks whether anything was unclear. This is corrected within weeks."
                de: "Nach Übungen, Vorfällen und Personalwechseln wird geprüft, ob etwas unklar war. Das wird innerhalb von Wochen korrigiert."
            recommendation:
              partial:
                en: "List the ten most important security tasks and decisions, and name an owner for each."
                de: "Die zehn wichtigsten Aufgaben und Entscheidungen in der Cybersicherheit auflisten und jeweils einen Namen dazuschreiben."
              risk-informed:
                en: "Document the roles in the remaining departments, name deputies, and inform everyone concerned."
                de: "Die Rollen in den übrigen Abteilungen dokumentieren, Vertretungen benennen und alle Beteiligten informieren."
              repeatable:
                en: "After every staff change and incident, check whether each task still has a responsible person, and correct this within a month."
                de: "Nach jedem Personalwechsel und Vorfall prüfen, ob für jede Aufgabe noch eine Person zuständig ist, und das innerhalb eines Monats berichtigen."
          - id: GV.RR-03
            kind: subcategory
            ref: GV.RR-03
            assessable: true
            scale: tier
            title: {en: "Security budget and staffing", de: "Sicherheitsbudget und Personal"}
            text:
              en: "Are there enough people, money and tools for cybersecurity?"
              de: "Gibt es genug Personal, Geld und Werkzeuge für Cybersicherheit?"
            guidance:
              en: "Compare what was planned last year with what was done. Ask what was dropped because people or money were missing."
              de: "Vergleichen, was im letzten Jahr geplant war und was erledigt wurde. Fragen, was entfallen ist, weil Personal oder Geld fehlte."
            anchors:
              partial:
                en: "Neither money nor working time is planned. Money is spent after an incident, or when an auditor complains."
                de: "Weder Geld noch Arbeitszeit sind eingeplant. Geld fließt nach einem Vorfall oder wenn eine Prüfung Mängel findet."
              risk-informed:
                en: "Major projects have people and money. Everyday tasks, such as updates, are often postponed."
                de: "Für große Projekte gibt es Personal und Geld. Alltägliche Aufgaben wie Updates werden oft verschoben."
              repeatable:
                en: "People, money and tools are planned every year, starting with the highest risks. Management decides in writing what is left undone."
                de: "Personal, Geld und Werkzeuge werden jährlich geplant, beginnend bei den höchsten Risiken. Die Geschäftsleitung entscheidet schriftlich, was liegen bleibt."
              adaptive:
                en: "The backlog of work is tracked throughout the year. People and money are moved when risks change."
                de: "Das ganze Jahr über wird geprüft, wie viel Arbeit liegen bleibt. Personal und Geld werden umverteilt, wenn sich Risiken ändern."
            recommendation:
              partial:
                en: "List the security work that isn't done for lack of resources, and have top management decide which of it matters."
                de: "Sicherheitsaufgaben auflisten, die aus Mangel an Mitteln liegen bleiben, und die Geschäftsleitung entscheiden lassen, welche davon wichtig sind."
              risk-informed:
                en: "Base the next budget on the main risks, and include staff time for routine work."
                de: "Das nächste Budget an den Hauptrisiken ausrichten und Arbeitszeit für laufende Aufgaben einplanen."
              repeatable:
                en: "Check every quarter how much work is left undone, and move people and money to the largest risk."
                de: "Vierteljährlich prüfen, wie viel Arbeit liegen bleibt, und Personal und Geld dort einsetzen, wo das Risiko am größten ist."
          - id: GV.RR-04
            kind: subcategory
            ref: GV.RR-04
            assessable: true
            scale: tier
            title: {en: "Joiners, movers and leavers", de: "Eintritt, Wechsel und Austritt"}
            text:
              en: "Is cybersecurity considered when people are hired, change jobs or leave?"
              de: "Wird an Cybersicherheit gedacht, wenn jemand eingestellt wird, die Stelle wechselt oder geht?"
            guidance:
              en: "Take one person of each kind from last month. Were references checked, rules explained, devices returned and old access rights removed?"
              de: "Aus dem letzten Monat je eine Person auswählen. Wurden Referenzen geprüft, Regeln erklärt, Geräte zurückgegeben und alte Zugriffsrechte entzogen?"
            anchors:
              partial:
                en: "Each manager handles arrivals and departures differently. Some former employees can still sign in."
                de: "Jede Führungskraft regelt Ein- und Austritte anders. Manche ehemaligen Beschäftigten können sich noch anmelden."
              risk-informed:
                en: "Security steps are taken for sensitive jobs. For others, they are often forgotten."
                de: "Bei sensiblen Stellen wird an die Sicherheit gedacht. Bei anderen werden oft Schritte vergessen."
              repeatable:
                en: "A checklist says what to do whenever a person joins, changes jobs or leaves. Completion of each step is recorded."
                de: "Eine Checkliste legt fest, was bei jedem Eintritt, Wechsel und Austritt zu tun ist. Es wird festgehalten, dass jeder Schritt erledigt ist."
              adaptive:
                en: "Mistakes and delays are measured, for example how long people who left could still sign in. The steps are improved accordingly."
                de: "Fehler und Verzögerungen werden gemessen, etwa wie lange sich ehemalige Beschäftigte noch anmelden konnten. Die Schritte werden entsprechend verbessert."
            recommendation:
              partial:
                en: "Agree with HR on a short checklist for people who join, change jobs or leave, and use it from next month."
                de: "Mit der Personalabteilung eine kurze Checkliste für Eintritt, Wechsel und Austritt vereinbaren und ab dem nächsten Monat verwenden."
              risk-informed:
                en: "Make the checklist mandatory for every role, including contractors, and record its completion."
                de: "Die Checkliste für alle Rollen einschließlich externer Kräfte verbindlich machen und ihre Erledigung festhalten."
              repeatable:
                en: "Measure the time from a person's last day to the removal of all access, and fix the main cause of delay."
                de: "Die Zeit vom letzten Arbeitstag bis zum Entzug aller Zugriffe messen und die Hauptursache für Verzögerungen beheben."
      - id: GV.PO
        kind: category
        ref: GV.PO
        text: {en: "Policy", de: "Richtlinien"}
        guidance:
          en: "The rules on cybersecurity that apply in the organisation, and how they are kept up to date."
          de: "Die Regeln zur Cybersicherheit, die in der Organisation gelten, und wie sie aktuell bleiben."
        children:
          - id: GV.PO-01
            kind: subcategory
            ref: GV.PO-01
            assessable: true
            scale: tier
            tags: [short]
            evidence: {kind: policy, max_age_days: 1095}
            title: {en: "Security policy", de: "Sicherheitsrichtlinie"}
            text:
              en: "Are there rules on cybersecurity that fit the organisation's priorities, and do employees know and follow them?"
              de: "Gibt es Regeln zur Cybersicherheit, die zu den Prioritäten der Organisation passen, und kennen und befolgen die Beschäftigten sie?"
            guidance:
              en: "An example is that passwords mustn't be shared. The main document with these rules is called the security policy. Ask who approved it, and what happened after the last known violation."
              de: "Beispiel: Passwörter dürfen nicht weitergegeben werden. Das wichtigste Dokument mit diesen Regeln heißt Sicherheitsrichtlinie. Fragen, wer sie freigegeben hat und was nach dem letzten bekannten Verstoß geschah."
            anchors:
              partial:
                en: "There are no current rules, or employees can't say where to find them."
                de: "Es gibt keine aktuellen Regeln, oder die Beschäftigten wissen nicht, wo sie stehen."
              risk-informed:
                en: "Approved rules cover the largest risks. Some departments don't know them, and breaking them has no consequences."
                de: "Freigegebene Regeln decken die größten Risiken ab. Einige Abteilungen kennen sie nicht, und Verstöße haben keine Folgen."
              repeatable:
                en: "Approved rules reflect the organisation's goals and risks, and apply everywhere. Employees have confirmed that they know them, and something is done when they are broken."
                de: "Freigegebene Regeln richten sich nach den Zielen und Risiken der Organisation und gelten überall. Die Beschäftigten haben bestätigt, dass sie sie kennen, und Verstößen wird nachgegangen."
              adaptive:
                en: "Exceptions, violations and questions are collected, and the rules have been improved because of them."
                de: "Ausnahmen, Verstöße und Rückfragen werden gesammelt, und die Regeln wurden deshalb verbessert."
            recommendation:
              partial:
                en: "Write a two-page security policy, have top management sign it, and tell all employees."
                de: "Eine zweiseitige Sicherheitsrichtlinie schreiben, von der Geschäftsleitung unterzeichnen lassen und allen Beschäftigten bekannt geben."
              risk-informed:
                en: "Check that the policy covers your main goals and risks, ask every employee to confirm it, and define how violations are handled."
                de: "Prüfen, ob die Richtlinie die wichtigsten Ziele und Risiken abdeckt, sie von allen Beschäftigten bestätigen lassen und den Umgang mit Verstößen festlegen."
              repeatable:
                en: "Count exceptions and questions for a quarter, and rewrite the rule that causes most of them."
                de: "Ein Quartal lang Ausnahmen und Rückfragen zählen und die Regel neu fassen, die die meisten verursacht."
          - id: GV.PO-02
            kind: subcategory
            ref: GV.PO-02
            assessable: true
            scale: tier
            title: {en: "Security policy updates", de: "Pflege der Sicherheitsrichtlinie"}
            text:
              en: "Are the rules on cybersecurity kept up to date?"
              de: "Werden die Regeln zur Cybersicherheit aktuell gehalten?"
            guidance:
              en: "Rules may have to change because of new laws, new technology or new kinds of attack. Look at their dates. Ask what was changed after the last big change in the organisation."
              de: "Neue Gesetze, neue Technik oder neue Angriffe können Änderungen nötig machen. Das Datum der Regeln ansehen. Fragen, was nach der letzten großen Veränderung der Organisation angepasst wurde."
            anchors:
              partial:
                en: "No one is responsible for the rules. Some describe systems or departments that no longer exist."
                de: "Für die Regeln ist niemand verantwortlich. Manche beschreiben Systeme oder Abteilungen, die es nicht mehr gibt."
              risk-informed:
                en: "The most important rules are updated after an incident, or when an auditor complains. Others are out of date."
                de: "Die wichtigsten Regeln werden nach einem Vorfall angepasst oder wenn eine Prüfung Mängel findet. Andere sind veraltet."
              repeatable:
                en: "For each rule, a person is responsible. It is reviewed at least once a year, and employees are told of changes."
                de: "Für jede Regel ist eine Person verantwortlich. Sie wird mindestens jährlich überprüft, und die Beschäftigten erfahren von Änderungen."
              adaptive:
                en: "New laws, attacks and technologies lead to changes at once, not only at the yearly review. The dates of past changes show this."
                de: "Neue Gesetze, Angriffe und Technologien führen sofort zu Änderungen, nicht erst bei der jährlichen Überprüfung. Das zeigen die Daten früherer Änderungen."
            recommendation:
              partial:
                en: "Give each policy a responsible person and a review date, and update the oldest one."
                de: "Für jede Richtlinie eine verantwortliche Person und einen Prüftermin festlegen und die älteste aktualisieren."
              risk-informed:
                en: "Schedule a yearly review of every policy, and record each change."
                de: "Für jede Richtlinie eine jährliche Überprüfung einplanen und alle Änderungen festhalten."
              repeatable:
                en: "Define the events that require an early review, such as a new law, a serious incident or a new technology."
                de: "Festlegen, welche Ereignisse eine vorgezogene Überprüfung erfordern, etwa ein neues Gesetz, ein schwerer Vorfall oder eine neue Technologie."
      - id: GV.OV
        kind: category
        ref: GV.OV
        text: {en: "Oversight", de: "Aufsicht"}
        guidance:
          en: "How management checks whether its plans for cybersecurity work, and changes them."
          de: "Wie die Geschäftsleitung prüft, ob ihre Pläne zur Cybersicherheit wirken, und sie ändert."
        children:
          - id: GV.OV-01
            kind: subcategory
            ref: GV.OV-01
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Security strategy review", de: "Überprüfung der Sicherheitsstrategie"}
            text:
              en: "Does management check whether its plans for cybersecurity work?"
              de: "Prüft die Geschäftsleitung, ob ihre Pläne zur Cybersicherheit wirken?"
            guidance:
              en: "Ask when the long-term plan (the strategy) was last changed, and which results led to the change."
              de: "Fragen, wann der langfristige Plan (die Strategie) zuletzt geändert wurde und welche Ergebnisse dazu geführt haben."
            anchors:
              partial:
                en: "No one checks whether the plans work. They change only after an incident or when money is cut."
                de: "Niemand prüft, ob die Pläne wirken. Sie ändern sich nur nach einem Vorfall oder wenn Geld gekürzt wird."
              risk-informed:
                en: "Management asks about single projects. It doesn't look at the plan as a whole."
                de: "Die Geschäftsleitung erkundigt sich nach einzelnen Projekten. Den Plan als Ganzes überprüft sie nicht."
              repeatable:
                en: "Management reviews the plan at least once a year with the help of figures, and records what it decides."
                de: "Die Geschäftsleitung überprüft den Plan mindestens jährlich anhand von Zahlen und hält fest, was sie entscheidet."
              adaptive:
                en: "If certain figures get worse, management reviews the plan earlier. In the last 12 months, results have changed its goals or the budget."
                de: "Werden bestimmte Zahlen schlechter, überprüft die Geschäftsleitung den Plan früher. In den letzten 12 Monaten haben Ergebnisse Ziele oder Budget verändert."
            recommendation:
              partial:
                en: "Put one item on top management's agenda: what did the security strategy set out to do, and what was achieved?"
                de: "Einen Punkt auf die Tagesordnung der Geschäftsleitung setzen: Was wollte die Sicherheitsstrategie erreichen, und was wurde erreicht?"
              risk-informed:
                en: "Fix a yearly review date, prepare one page of figures for the whole organisation, and record the decisions."
                de: "Einen jährlichen Termin festlegen, eine Seite Kennzahlen für die gesamte Organisation vorbereiten und die Entscheidungen festhalten."
              repeatable:
                en: "Agree on three warning signs that call for an extra review, and check what earlier decisions achieved."
                de: "Drei Warnzeichen vereinbaren, die eine zusätzliche Überprüfung auslösen, und die Wirkung früherer Entscheidungen prüfen."
          - id: GV.OV-02
            kind: subcategory
            ref: GV.OV-02
            assessable: true
            scale: tier
            title: {en: "Scope of the security strategy", de: "Reichweite der Sicherheitsstrategie"}
            text:
              en: "Do the plans for cybersecurity cover all large risks and legal duties?"
              de: "Decken die Pläne zur Cybersicherheit alle großen Risiken und gesetzlichen Pflichten ab?"
            guidance:
              en: "Compare the long-term plan (the strategy) with the list of risks and the list of laws and contracts. Note what the plan leaves out."
              de: "Den langfristigen Plan (die Strategie) neben die Liste der Risiken und die Liste der Gesetze und Verträge legen. Notieren, was im Plan fehlt."
            anchors:
              partial:
                en: "There is no long-term plan, or it has never been compared with the risks and duties."
                de: "Es gibt keinen langfristigen Plan, oder er wurde nie mit den Risiken und Pflichten verglichen."
              risk-informed:
                en: "The plan covers the best-known risks. What is missing comes to light in audits or incidents."
                de: "Der Plan deckt die bekanntesten Risiken ab. Was fehlt, zeigt sich bei Prüfungen oder Vorfällen."
              repeatable:
                en: "The plan is compared with all risks and duties at least once a year. For whatever is missing, a person is made responsible."
                de: "Der Plan wird mindestens jährlich mit allen Risiken und Pflichten verglichen. Für alles, was fehlt, wird eine verantwortliche Person benannt."
              adaptive:
                en: "When a new risk or duty appears, the plan is updated within weeks."
                de: "Kommt ein neues Risiko oder eine neue Pflicht hinzu, wird der Plan innerhalb von Wochen angepasst."
            recommendation:
              partial:
                en: "Compare the largest risks and obligations with current plans, and mark what isn't covered."
                de: "Die größten Risiken und Pflichten mit den laufenden Plänen vergleichen und markieren, was nicht abgedeckt ist."
              risk-informed:
                en: "Repeat the comparison every year. For whatever is missing, name a responsible person and a deadline."
                de: "Den Vergleich jährlich wiederholen und für alles, was fehlt, eine verantwortliche Person und eine Frist festlegen."
              repeatable:
                en: "Whenever a new risk or legal duty is added to the lists, check at once whether the plan has to change."
                de: "Bei jedem neuen Risiko und jeder neuen Pflicht sofort prüfen, ob sich der Plan ändern muss."
          - id: GV.OV-03
            kind: subcategory
            ref: GV.OV-03
            assessable: true
            scale: tier
            title: {en: "Security metrics", de: "Sicherheitskennzahlen"}
            text:
              en: "Does management use figures to judge how well cyber risks are handled and what has to change?"
              de: "Beurteilt die Geschäftsleitung anhand von Zahlen, wie gut Cyberrisiken beherrscht werden und was sich ändern muss?"
            guidance:
              en: "An example is the share of computers with all updates. Ask for the figures of the last six months, and for one decision that was based on them."
              de: "Beispiel: der Anteil der Computer mit allen Updates. Nach den Zahlen der letzten sechs Monate fragen und nach einer Entscheidung, die darauf beruhte."
            anchors:
              partial:
                en: "No figures are collected, or nobody reads them."
                de: "Es werden keine Kennzahlen erhoben, oder niemand liest sie."
              risk-informed:
                en: "The security team collects technical figures. Management sees them occasionally."
                de: "Das Sicherheitsteam erhebt technische Kennzahlen. Die Geschäftsleitung sieht sie gelegentlich."
              repeatable:
                en: "Figures for the whole organisation, each with a target, are reported to management at least twice a year."
                de: "Die Geschäftsleitung erhält mindestens zweimal jährlich Zahlen für die gesamte Organisation, jede mit einem Zielwert."
              adaptive:
                en: "When a target is missed, something is changed, and this is recorded. Figures that no one needs for decisions are replaced."
                de: "Wird ein Ziel verfehlt, wird etwas geändert, und das wird festgehalten. Zahlen, die niemand für Entscheidungen braucht, werden ersetzt."
            recommendation:
              partial:
                en: "Choose three indicators that show whether security works, and report them to management."
                de: "Drei Kennzahlen auswählen, die zeigen, ob Cybersicherheit wirkt, und der Geschäftsleitung berichten."
              risk-informed:
                en: "Set a target for each indicator, and report the results to management on fixed dates."
                de: "Für jede Kennzahl einen Zielwert festlegen und der Geschäftsleitung zu festen Terminen berichten."
              repeatable:
                en: "Record which decision each indicator led to, and replace those that led to none."
                de: "Festhalten, zu welcher Entscheidung jede Kennzahl geführt hat, und solche ohne Entscheidung ersetzen."
      - id: GV.SC
        kind: category
        ref: GV.SC
        text:
          en: "Cybersecurity Supply Chain Risk Management"
          de: "Risikomanagement in der Lieferkette"
        guidance:
          en: "Risks that come from suppliers, their products and their services, from the choice of a supplier to the end of the contract."
          de: "Risiken durch Lieferanten, ihre Produkte und Dienstleistungen, von der Auswahl bis zum Vertragsende."
        children:
          - id: GV.SC-01
            kind: subcategory
            ref: GV.SC-01
            assessable: true
            scale: tier
            title: {en: "Supplier risk programme", de: "Regeln für Lieferantenrisiken"}
            text:
              en: "Has the organisation defined how to manage cyber risks from suppliers?"
              de: "Ist festgelegt, wie mit Cyberrisiken durch Lieferanten umzugehen ist?"
            guidance:
              en: "For example, a hacked IT provider can open the way into your own systems. Ask purchasing, the legal department and the security team separately what they do about a new supplier."
              de: "Zum Beispiel kann ein gehackter IT-Dienstleister den Weg in die eigenen Systeme öffnen. Einkauf, Rechtsabteilung und Sicherheitsteam getrennt fragen, was sie bei einem neuen Lieferanten tun."
            anchors:
              partial:
                en: "Each buyer decides whether to consider cyber risks. Later, no one can say what was checked."
                de: "Ob Cyberrisiken bedacht werden, entscheidet im Einkauf jede Person selbst. Später kann niemand sagen, was geprüft wurde."
              risk-informed:
                en: "Purchasing and the security team work together on the most important suppliers. Nothing about this is written down."
                de: "Bei den wichtigsten Lieferanten arbeiten Einkauf und Sicherheitsteam zusammen. Schriftlich geregelt ist das nicht."
              repeatable:
                en: "Written rules say what must be checked for which suppliers, and by whom. Purchasing, the legal department and the security team follow them."
                de: "Schriftliche Regeln legen fest, was bei welchen Lieferanten von wem zu prüfen ist. Einkauf, Rechtsabteilung und Sicherheitsteam halten sich daran."
              adaptive:
                en: "The effectiveness of the rules is measured. They are made stricter or simpler after incidents and practical experience."
                de: "Es wird gemessen, ob die Regeln helfen. Nach Vorfällen und praktischen Erfahrungen werden sie verschärft oder vereinfacht."
            recommendation:
              partial:
                en: "Bring purchasing, legal and security together, and agree on who does what for a new supplier."
                de: "Einkauf, Recht und Cybersicherheit zusammenbringen und vereinbaren, wer bei neuen Lieferanten was übernimmt."
              risk-informed:
                en: "Document the process, and make it mandatory for every supplier with access to systems or data."
                de: "Den Prozess dokumentieren und für alle Lieferanten mit Zugang zu Systemen oder Daten verbindlich machen."
              repeatable:
                en: "Look at last year's incidents at suppliers, and decide whether to make a rule stricter or drop it."
                de: "Einmal im Jahr die Vorfälle bei Lieferanten ansehen und entscheiden, ob eine Regel strenger werden oder entfallen soll."
          - id: GV.SC-02
            kind: subcategory
            ref: GV.SC-02
            assessable: true
            scale: tier
            title: {en: "Shared security responsibilities", de: "Aufgabenteilung mit Externen"}
            text:
              en: "Has the organisation agreed with suppliers, partners and customers who is responsible for which part of cybersecurity?"
              de: "Ist mit Lieferanten, Partnern und Kunden vereinbart, wer welchen Teil der Cybersicherheit übernimmt?"
            guidance:
              en: "Pick one cloud service, such as online file storage. Ask who makes the backup copies, who installs updates, and who reports a cyber attack: you or the provider? The same applies to partners and customers."
              de: "Einen Cloud-Dienst auswählen, etwa einen Online-Speicher. Fragen, wer Sicherungskopien anlegt, wer Updates installiert und wer einen Hackerangriff meldet: die Organisation oder der Anbieter? Dasselbe gilt für Partner und Kunden."
            anchors:
              partial:
                en: "Responsibilities aren't written down. If something happens, each side waits for the other."
                de: "Wer was übernimmt, steht nirgends. Wenn etwas geschieht, verlässt sich jede Seite auf die andere."
              risk-informed:
                en: "Responsibilities are agreed in writing with a few important suppliers. With others, they are taken for granted."
                de: "Mit einigen wichtigen Lieferanten ist es schriftlich vereinbart. Bei anderen gilt es als selbstverständlich."
              repeatable:
                en: "For every important supplier, partner and customer, a document says who does what, and both sides know it. It is reviewed at least whenever the contract is renewed."
                de: "Für alle wichtigen Lieferanten, Partner und Kunden ist schriftlich festgehalten, wer was tut, und beide Seiten wissen es. Das wird spätestens bei jeder Vertragsverlängerung überprüft."
              adaptive:
                en: "Both sides practise their tasks together. The agreement is corrected after incidents and when the service changes."
                de: "Beide Seiten üben ihre Aufgaben gemeinsam. Nach Vorfällen und Änderungen des Dienstes wird die Vereinbarung korrigiert."
            recommendation:
              partial:
                en: "Write down who does what for the most important external service, and have the supplier confirm it."
                de: "Für den wichtigsten externen Dienst aufschreiben, wer was übernimmt, und vom Lieferanten bestätigen lassen."
              risk-informed:
                en: "Agree on responsibilities with the remaining important suppliers, partners and customers, starting where sensitive data is shared."
                de: "Die Zuständigkeiten mit den übrigen wichtigen Lieferanten, Partnern und Kunden vereinbaren, zuerst dort, wo sensible Daten ausgetauscht werden."
              repeatable:
                en: "Talk through a cyber attack with one important supplier, and correct whatever is unclear about who does what."
                de: "Mit einem wichtigen Lieferanten einen Hackerangriff durchspielen und klären, wer was tut, wo es unklar war."
          - id: GV.SC-03
            kind: subcategory
            ref: GV.SC-03
            assessable: true
            scale: tier
            title: {en: "Suppliers in the risk register", de: "Lieferanten im Risikoregister"}
            text:
              en: "Are cyber risks from suppliers in the organisation's list of risks?"
              de: "Stehen Cyberrisiken durch Lieferanten in der Risikoliste der Organisation?"
            guidance:
              en: "An example is that a supplier is hacked and can't deliver. Look for such a risk in the list, and ask what has been improved because of it."
              de: "Beispiel: Ein Lieferant wird gehackt und kann nicht liefern. In der Liste nach einem solchen Risiko suchen und fragen, was deshalb verbessert wurde."
            anchors:
              partial:
                en: "The list of risks leaves out suppliers, or there is no list."
                de: "In der Risikoliste fehlen die Lieferanten, oder es gibt keine Liste."
              risk-informed:
                en: "The list contains a few well-known supplier risks. They are rarely reviewed, and little is done about them."
                de: "Die Liste enthält einige bekannte Lieferantenrisiken. Sie werden selten überprüft, und es wird wenig dagegen getan."
              repeatable:
                en: "Supplier risks are rated like all other risks. Each has an owner and an improvement plan."
                de: "Lieferantenrisiken werden bewertet wie alle anderen Risiken. Für jedes ist eine Person verantwortlich, und es ist geplant, was besser werden soll."
              adaptive:
                en: "When a supplier has an incident, its risks are rated again within days, and plans are changed."
                de: "Hat ein Lieferant einen Vorfall, werden seine Risiken innerhalb von Tagen neu bewertet und Pläne geändert."
            recommendation:
              partial:
                en: "Add the three largest supplier risks to the organisation's list of risks."
                de: "Die drei größten Lieferantenrisiken in die Risikoliste der Organisation aufnehmen."
              risk-informed:
                en: "Rate the risks from every important supplier in the same way as all other risks, and name a responsible person for each."
                de: "Die Risiken durch alle wichtigen Lieferanten bewerten wie alle anderen Risiken und für jedes eine verantwortliche Person benennen."
              repeatable:
                en: "Follow the news about important suppliers, and rate their risks again whenever something happens."
                de: "Nachrichten über wichtige Lieferanten verfolgen und ihre Risiken neu bewerten, sobald etwas geschieht."
          - id: GV.SC-04
            kind: subcategory
            ref: GV.SC-04
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Supplier criticality", de: "Einstufung der Lieferanten"}
            text:
              en: "Do you know which suppliers could do the most harm if they were hacked or failed?"
              de: "Ist bekannt, welche Lieferanten am meisten schaden könnten, wenn sie gehackt würden oder ausfielen?"
            guidance:
              en: "Ask for the list of all suppliers, and how the most important ones were identified. Compare it with the payments of one month."
              de: "Nach der Liste aller Lieferanten fragen und wie entschieden wurde, welche am wichtigsten sind. Die Liste mit den Zahlungen eines Monats vergleichen."
            anchors:
              partial:
                en: "There is no complete list, and the most important suppliers aren't identified."
                de: "Es gibt keine vollständige Liste, und es ist nicht gekennzeichnet, welche Lieferanten am wichtigsten sind."
              risk-informed:
                en: "The most important suppliers are listed. Others are missing, and there are no written reasons for the choice."
                de: "Die wichtigsten Lieferanten sind aufgelistet. Andere fehlen, und die Auswahl ist nirgends begründet."
              repeatable:
                en: "A complete list says how important each supplier is, for example because it can see your data or can't be replaced. It is reviewed at least once a year."
                de: "Eine vollständige Liste zeigt, wie wichtig jeder Lieferant ist, etwa weil er Daten der Organisation sieht oder nicht zu ersetzen ist. Sie wird mindestens jährlich überprüft."
              adaptive:
                en: "New suppliers are rated before the first order, and again when they take on other work."
                de: "Neue Lieferanten werden vor der ersten Bestellung eingestuft und erneut, wenn sie andere Aufgaben übernehmen."
            recommendation:
              partial:
                en: "Take the list of payments, mark suppliers with access to systems or data, and rank them."
                de: "Anhand der Zahlungsliste Lieferanten mit Zugang zu Systemen oder Daten markieren und einstufen."
              risk-informed:
                en: "Write down what makes a supplier important, and rate all remaining suppliers accordingly."
                de: "Aufschreiben, was einen Lieferanten wichtig macht, und alle übrigen danach einstufen."
              repeatable:
                en: "Make the ranking a mandatory step before the first order, and update it after every change of service."
                de: "Die Einstufung vor der ersten Bestellung verbindlich machen und nach jeder Leistungsänderung anpassen."
          - id: GV.SC-05
            kind: subcategory
            ref: GV.SC-05
            assessable: true
            scale: tier
            title: {en: "Security clauses in contracts", de: "Sicherheitsklauseln in Verträgen"}
            text:
              en: "Do contracts say what suppliers must do for cybersecurity?"
              de: "Steht in Verträgen, was Lieferanten für die Cybersicherheit tun müssen?"
            guidance:
              en: "Read three recent contracts. Must the supplier protect your data, tell you of a cyber attack, and return the data at the end?"
              de: "Drei aktuelle Verträge lesen. Muss der Lieferant die Daten der Organisation schützen, einen Hackerangriff melden und die Daten am Ende zurückgeben?"
            anchors:
              partial:
                en: "Contracts say nothing on cybersecurity beyond the supplier's own standard terms."
                de: "Zur Cybersicherheit steht in Verträgen höchstens, was die Geschäftsbedingungen des Lieferanten vorsehen."
              risk-informed:
                en: "Contracts with the most important suppliers cover cybersecurity, worded differently each time."
                de: "Verträge mit den wichtigsten Lieferanten regeln die Cybersicherheit, jedes Mal mit anderem Wortlaut."
              repeatable:
                en: "Every new contract contains standard clauses on cybersecurity. They are stricter for more important suppliers, and exceptions need approval."
                de: "Jeder neue Vertrag enthält Standardklauseln zur Cybersicherheit. Für wichtigere Lieferanten sind sie strenger, und Ausnahmen müssen genehmigt werden."
              adaptive:
                en: "The organisation checks that suppliers comply with the clauses. The clauses are updated after incidents and changes in law."
                de: "Es wird geprüft, ob sich Lieferanten an die Klauseln halten. Nach Vorfällen und Gesetzesänderungen werden die Klauseln angepasst."
            recommendation:
              partial:
                en: "Prepare one page of security requirements, and add it to the next contract."
                de: "Eine Seite mit Sicherheitsanforderungen vorbereiten und in den nächsten Vertrag aufnehmen."
              risk-informed:
                en: "Define standard clauses for each level of importance, and add them to existing contracts at renewal."
                de: "Standardklauseln je Wichtigkeit des Lieferanten festlegen und bei Verlängerung in bestehende Verträge aufnehmen."
              repeatable:
                en: "Check whether two important suppliers keep to the clauses, and correct clauses that proved impractical."
                de: "Bei zwei kritischen Lieferanten die Einhaltung prüfen und Klauseln korrigieren, die sich nicht bewährt haben."
          - id: GV.SC-06
            kind: subcategory
            ref: GV.SC-06
            assessable: true
            scale: tier
            title: {en: "Supplier due diligence", de: "Lieferantenprüfung vor Vertragsschluss"}
            text:
              en: "Before you sign a contract, do you check how well the supplier is protected against cyber attacks?"
              de: "Wird vor Vertragsabschluss geprüft, wie gut ein Lieferant vor Hackerangriffen geschützt ist?"
            guidance:
              en: "Ask what was checked for the last two new suppliers. Has one ever been rejected for this reason?"
              de: "Fragen, was bei den letzten zwei neuen Lieferanten geprüft wurde. Wurde schon einmal einer deshalb abgelehnt?"
            anchors:
              partial:
                en: "Suppliers are chosen by price and performance. Their security isn't checked."
                de: "Lieferanten werden nach Preis und Leistung ausgewählt. Ihre Sicherheit wird nicht geprüft."
              risk-informed:
                en: "Important suppliers answer a list of questions or show a certificate. This rarely affects the choice."
                de: "Wichtige Lieferanten beantworten eine Frageliste oder legen ein Zertifikat vor. Die Auswahl beeinflusst das selten."
              repeatable:
                en: "Every supplier that gets access to systems or data is checked before the contract is signed. The result is recorded, and someone has to approve the risks that remain."
                de: "Jeder Lieferant mit Zugang zu Systemen oder Daten wird vor Vertragsabschluss geprüft. Das Ergebnis wird festgehalten, und verbleibende Risiken muss jemand genehmigen."
              adaptive:
                en: "Independent evidence is used alongside the supplier's own answers. The questions have been improved after experience with earlier suppliers."
                de: "Neben den Angaben des Lieferanten zählen unabhängige Nachweise. Die Fragen wurden nach Erfahrungen mit früheren Lieferanten verbessert."
            recommendation:
              partial:
                en: "Write ten security questions that every new supplier answers before the contract is signed."
                de: "Zehn Sicherheitsfragen formulieren, die jeder neue Lieferant vor Vertragsabschluss beantwortet."
              risk-informed:
                en: "Require a recorded assessment before purchasing may sign."
                de: "Eine dokumentierte Bewertung zur Voraussetzung für die Unterschrift des Einkaufs machen."
              repeatable:
                en: "Ask critical suppliers for independent evidence, such as audit reports, and revise the questions after each supplier incident."
                de: "Von kritischen Lieferanten unabhängige Nachweise wie Prüfberichte verlangen und die Fragen nach jedem Lieferantenvorfall überarbeiten."
          - id: GV.SC-07
            kind: subcategory
            ref: GV.SC-07
            assessable: true
            scale: tier
            title: {en: "Ongoing supplier reviews", de: "Laufende Lieferantenprüfung"}
            text:
              en: "Do you keep checking how well suppliers protect you while the contract is running?"
              de: "Wird auch während der Vertragslaufzeit geprüft, wie es um die Cybersicherheit der Lieferanten steht?"
            guidance:
              en: "Ask when an important supplier was last checked, what was found, and what was done about it."
              de: "Fragen, wann ein wichtiger Lieferant zuletzt geprüft wurde, was dabei herauskam und was daraufhin geschah."
            anchors:
              partial:
                en: "Once the contract is signed, a supplier's security comes up only when something goes wrong."
                de: "Nach Vertragsschluss ist die Sicherheit eines Lieferanten nur Thema, wenn etwas schiefgeht."
              risk-informed:
                en: "Some important suppliers are checked, mostly when the contract is renewed. What was found isn't always followed up."
                de: "Einige wichtige Lieferanten werden geprüft, meist bei der Vertragsverlängerung. Gefundenen Mängeln wird nicht immer nachgegangen."
              repeatable:
                en: "For every important supplier, a person in the organisation is responsible and checks it at least once a year. Problems are followed up until they are solved."
                de: "Für jeden wichtigen Lieferanten ist intern eine Person verantwortlich und prüft ihn mindestens jährlich. Mängel werden bis zur Behebung verfolgt."
              adaptive:
                en: "You also notice between these checks if a supplier is hacked, is sold or loses a certificate, and you react within days."
                de: "Auch zwischen den Prüfungen fällt auf, wenn ein Lieferant gehackt oder verkauft wird oder ein Zertifikat verliert. Darauf wird innerhalb von Tagen reagiert."
            recommendation:
              partial:
                en: "Name a responsible person for each critical supplier, and ask for a first report on changes and risks."
                de: "Für jeden kritischen Lieferanten eine verantwortliche Person benennen und um einen ersten Bericht zu Änderungen und Risiken bitten."
              risk-informed:
                en: "Check every important supplier once a year, and follow up each problem until it is solved."
                de: "Jeden wichtigen Lieferanten einmal im Jahr prüfen und jeden Mangel bis zur Behebung verfolgen."
              repeatable:
                en: "Subscribe to news about critical suppliers, and define which events require an immediate review."
                de: "Nachrichten über kritische Lieferanten abonnieren und festlegen, welche Ereignisse eine sofortige Überprüfung erfordern."
          - id: GV.SC-08
            kind: subcategory
            ref: GV.SC-08
            assessable: true
            scale: tier
            title: {en: "Suppliers in incident plans", de: "Lieferanten in Notfallplänen"}
            text:
              en: "In a cyber attack, would important suppliers know what to do for you?"
              de: "Wüssten wichtige Lieferanten, was sie bei einem Hackerangriff auf die Organisation tun sollen?"
            guidance:
              en: "An example is the IT provider that has to restore your systems. Ask for the emergency numbers of two such suppliers, and when they were last tried."
              de: "Beispiel: der IT-Dienstleister, der die Systeme wiederherstellen muss. Nach den Notfallnummern zweier solcher Lieferanten fragen und wann sie zuletzt ausprobiert wurden."
            anchors:
              partial:
                en: "Phone numbers would have to be looked up during the attack."
                de: "Die Telefonnummern müssten erst während des Angriffs gesucht werden."
              risk-informed:
                en: "The emergency numbers of some important suppliers are known. Their tasks and response times haven't been agreed."
                de: "Die Notfallnummern einiger wichtiger Lieferanten sind bekannt. Was sie wie schnell tun, ist nicht vereinbart."
              repeatable:
                en: "The emergency plans say for every important supplier whom to call, what the supplier does and how quickly. The numbers are tried at least once a year."
                de: "In den Notfallplänen steht für jeden wichtigen Lieferanten, wer anzurufen ist und was der Lieferant wie schnell tut. Die Nummern werden mindestens jährlich ausprobiert."
              adaptive:
                en: "Important suppliers take part in exercises, and the plans are improved together afterwards."
                de: "Wichtige Lieferanten nehmen an Übungen teil, und die Pläne werden danach gemeinsam verbessert."
            recommendation:
              partial:
                en: "Exchange emergency contacts with critical suppliers, and test one of them outside working hours."
                de: "Mit kritischen Lieferanten Notfallkontakte austauschen und einen davon außerhalb der Arbeitszeit testen."
              risk-informed:
                en: "Agree on tasks and response times with each critical supplier, and add them to the plans."
                de: "Mit jedem kritischen Lieferanten Aufgaben und Reaktionszeiten vereinbaren und in die Pläne aufnehmen."
              repeatable:
                en: "Invite a critical supplier to the next exercise, and agree on improvements together."
                de: "Einen kritischen Lieferanten zur nächsten Übung einladen und gemeinsam Verbesserungen vereinbaren."
          - id: GV.SC-09
            kind: subcategory
            ref: GV.SC-09
            assessable: true
            scale: tier
            title: {en: "Life-cycle risks of bought technology", de: "Risiken zugekaufter Technik"}
            text:
              en: "Does your risk management cover the technology and services that you buy, from purchase to disposal?"
              de: "Erfasst das Risikomanagement zugekaufte Technik und Dienste, vom Kauf bis zur Ausmusterung?"
            guidance:
              en: "Take one product with software in it, such as a scanner. How was it checked when it was bought, and who knows when its updates will end? Ask whether such risks, and the results of checks, appear in management's risk report."
              de: "Ein Produkt mit Software auswählen, etwa einen Scanner. Wie wurde es beim Kauf geprüft, und wer weiß, wann die Updates enden? Fragen, ob solche Risiken und die Prüfergebnisse im Risikobericht an die Geschäftsleitung stehen."
            anchors:
              partial:
                en: "Products are bought and used until they break. No one knows how long they will get updates."
                de: "Produkte werden gekauft und genutzt, bis sie ausfallen. Wie lange sie Updates erhalten, weiß niemand."
              risk-informed:
                en: "Large purchases have security requirements, and the end of updates is known for some products. None of this reaches the risk report."
                de: "Für größere Anschaffungen gibt es Sicherheitsanforderungen, und bei manchen Produkten ist das Ende der Updates bekannt. Im Risikobericht erscheint davon nichts."
              repeatable:
                en: "Written requirements apply to buying, using and retiring all products and services. They are checked at least once a year, and the results go into the organisation's risk report."
                de: "Für Kauf, Nutzung und Ausmusterung aller Produkte und Dienste gelten schriftliche Anforderungen. Sie werden mindestens jährlich geprüft, und die Ergebnisse fließen in den Risikobericht der Organisation ein."
              adaptive:
                en: "The organisation records which products and suppliers cause security problems. New purchases take this into account."
                de: "Es wird festgehalten, welche Produkte und Lieferanten Sicherheitsprobleme verursachen. Neue Anschaffungen berücksichtigen das."
            recommendation:
              partial:
                en: "List the products in use and until when each gets updates, and name a person who follows warnings of security flaws."
                de: "Die genutzten Produkte auflisten und bis wann jedes Updates erhält. Eine Person benennen, die Warnungen vor Sicherheitslücken verfolgt."
              risk-informed:
                en: "Set security requirements for purchase, operation and disposal, check them once a year, and add the shortfalls to the risk report."
                de: "Sicherheitsanforderungen für Kauf, Betrieb und Ausmusterung festlegen, jährlich prüfen und Abweichungen in den Risikobericht aufnehmen."
              repeatable:
                en: "Compare which products cause the most security problems, and consider this at the next purchase."
                de: "Vergleichen, welche Produkte die meisten Sicherheitsprobleme verursachen, und das bei der nächsten Anschaffung berücksichtigen."
          - id: GV.SC-10
            kind: subcategory
            ref: GV.SC-10
            assessable: true
            scale: tier
            title: {en: "Supplier exit", de: "Ende von Lieferantenverträgen"}
            text:
              en: "Is it planned what happens to access, data and services when a contract with a supplier ends?"
              de: "Ist geplant, was mit Zugängen, Daten und Leistungen geschieht, wenn der Vertrag mit einem Lieferanten endet?"
            guidance:
              en: "Take a contract that has ended. Were accounts closed, data returned or deleted, and shared passwords changed?"
              de: "Einen beendeten Vertrag auswählen. Wurden Konten geschlossen, Daten zurückgegeben oder gelöscht und gemeinsame Passwörter geändert?"
            anchors:
              partial:
                en: "No steps are defined. Former suppliers can still sign in, and no one knows which data they have."
                de: "Dafür ist nichts festgelegt. Frühere Lieferanten können sich noch anmelden, und niemand weiß, welche Daten sie haben."
              risk-informed:
                en: "Access is removed when important contracts end. Suppliers rarely confirm that they have deleted the data."
                de: "Beim Ende wichtiger Verträge werden Zugänge entzogen. Dass Daten gelöscht sind, bestätigen Lieferanten selten."
              repeatable:
                en: "A checklist says what to do about access, data and equipment when any contract ends. Completion of each step is recorded."
                de: "Eine Checkliste legt fest, was am Ende jedes Vertrags mit Zugängen, Daten und Geräten geschieht. Es wird festgehalten, dass jeder Schritt erledigt ist."
              adaptive:
                en: "Important suppliers are covered by an exit plan from the start. These plans are tested or updated at least once a year."
                de: "Für wichtige Lieferanten ist von Anfang an geplant, wie ein Wechsel gelingt. Diese Pläne werden mindestens jährlich getestet oder aktualisiert."
            recommendation:
              partial:
                en: "Write a checklist of what to do about access, data and equipment when a contract ends, and use it for the last one that ended."
                de: "Eine Checkliste schreiben, was am Vertragsende mit Zugängen, Daten und Geräten geschieht, und sie auf den zuletzt beendeten Vertrag anwenden."
              risk-informed:
                en: "Make the checklist mandatory for every contract, and ask suppliers to confirm the deletion of data."
                de: "Die Checkliste für jeden Vertrag verbindlich machen und die Löschung von Daten bestätigen lassen."
              repeatable:
                en: "Plan how you would leave your most important supplier, and who could replace it."
                de: "Für den wichtigsten Lieferanten planen, wie ein Wechsel gelingt und wer ihn ersetzen könnte."
  - id: ID
    kind: function
    ref: ID
    text: {en: "Identify", de: "Identifizieren"}
    guidance:
      en: "Knowing which systems and data exist, what could happen to them, and what needs to improve."
      de: "Wissen, welche Systeme und Daten es gibt, was ihnen zustoßen könnte und was besser werden muss."
    children:
      - id: ID.AM
        kind: category
        ref: ID.AM
        text: {en: "Asset Management", de: "Asset-Management"}
        guidance:
          en: "Lists of the devices, software, online services and data that the organisation relies on."
          de: "Listen der Geräte, Software, Online-Dienste und Daten, auf die die Organisation angewiesen ist."
        children:
          - id: ID.AM-01
            kind: subcategory
            ref: ID.AM-01
            assessable: true
            scale: tier
            title: {en: "Hardware inventory", de: "Geräteinventar"}
            text:
              en: "Is there a complete list of all IT devices?"
              de: "Gibt es eine vollständige Liste aller IT-Geräte?"
            guidance:
              en: "Include laptops, phones, servers, printers and computers on machines. Pick ten devices on site, and look for them in the list. Then pick ten entries, and look for the devices."
              de: "Dazu gehören Laptops, Telefone, Server, Drucker und Computer an Maschinen. Vor Ort zehn Geräte auswählen und in der Liste suchen. Dann zehn Einträge auswählen und die Geräte suchen."
            anchors:
              partial:
                en: "There is no list, or there are several that contradict each other."
                de: "Es gibt keine Liste, oder es gibt mehrere, die sich widersprechen."
              risk-informed:
                en: "Servers and other important devices are listed by hand. Others are known to be missing."
                de: "Server und andere wichtige Geräte sind von Hand erfasst. Dass andere fehlen, ist bekannt."
              repeatable:
                en: "One list covers all devices at all sites and says who is responsible for each. It is compared with reality at least once a year."
                de: "Eine Liste umfasst alle Geräte an allen Standorten und nennt die verantwortliche Person. Sie wird mindestens jährlich mit der Wirklichkeit verglichen."
              adaptive:
                en: "New and missing devices are noticed automatically, and the list is corrected within days."
                de: "Neue und fehlende Geräte werden automatisch bemerkt, und die Liste wird innerhalb von Tagen berichtigt."
            recommendation:
              partial:
                en: "Combine the device lists of purchasing, network administration and IT support in one inventory."
                de: "Die Gerätelisten von Einkauf, Netzadministration und IT-Support in einem Inventar zusammenführen."
              risk-informed:
                en: "Extend the inventory to all sites, name a responsible person for each device, and check a sample on site."
                de: "Das Inventar auf alle Standorte ausweiten, für jedes Gerät eine verantwortliche Person benennen und eine Stichprobe vor Ort prüfen."
              repeatable:
                en: "Compare the list with the devices in the network automatically every day, and measure how long differences remain."
                de: "Die Liste täglich automatisch mit den Geräten im Netz vergleichen und messen, wie lange Abweichungen bestehen bleiben."
          - id: ID.AM-02
            kind: subcategory
            ref: ID.AM-02
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Software and system inventory", de: "Software- und Systeminventar"}
            text:
              en: "Is there a complete list of the software, systems and online services that the organisation manages?"
              de: "Gibt es eine vollständige Liste der Software, Systeme und Online-Dienste, die die Organisation verwaltet?"
            guidance:
              en: "Ask a department which software and online services it pays for itself, and look for them in the list."
              de: "Eine Abteilung fragen, welche Software und Online-Dienste sie selbst bezahlt, und diese in der Liste suchen."
            anchors:
              partial:
                en: "No one can say which software is in use."
                de: "Niemand kann sagen, welche Software genutzt wird."
              risk-informed:
                en: "Important software is listed. What departments have bought themselves is missing."
                de: "Wichtige Programme sind aufgelistet. Was Abteilungen selbst gekauft haben, fehlt."
              repeatable:
                en: "One list covers all software, systems and online services, including what departments have bought, and says who is responsible for each. It is checked at least once a year."
                de: "Eine Liste erfasst sämtliche Software, Systeme und Online-Dienste, auch die von Abteilungen gekauften, und nennt die Verantwortlichen. Sie wird mindestens jährlich geprüft."
              adaptive:
                en: "New software is noticed automatically, and approved or removed within days."
                de: "Neue Software wird automatisch bemerkt und innerhalb von Tagen genehmigt oder entfernt."
            recommendation:
              partial:
                en: "Make one list of software and online services. Start with what purchasing, invoices and expense claims show."
                de: "Eine Liste der Software und Online-Dienste anlegen. Mit dem beginnen, was Einkauf, Rechnungen und Spesenabrechnungen zeigen."
              risk-informed:
                en: "Ask every department which services it uses, add them to the inventory, and name a responsible person for each."
                de: "Alle Abteilungen nach ihren Diensten fragen, diese ins Inventar aufnehmen und Verantwortliche benennen."
              repeatable:
                en: "Have new online services noticed automatically when employees sign in to them, and decide on each within a week."
                de: "Neue Online-Dienste automatisch bemerken lassen, sobald sich Beschäftigte dort anmelden, und innerhalb einer Woche über jeden entscheiden."
          - id: ID.AM-03
            kind: subcategory
            ref: ID.AM-03
            assessable: true
            scale: tier
            title: {en: "Network and data flow maps", de: "Netzpläne und Datenflüsse"}
            text:
              en: "Does a document show which computers may exchange data with which others?"
              de: "Ist schriftlich festgehalten, welche Computer untereinander Daten austauschen dürfen?"
            guidance:
              en: "Only then can you recognise a forbidden connection, for example from a visitor's laptop to a machine. Ask IT for a drawing of the network, and check whether it is up to date."
              de: "Nur dann fällt eine verbotene Verbindung auf, zum Beispiel vom Laptop eines Gasts zu einer Maschine. Die IT nach einem Plan des Netzes fragen und prüfen, ob er aktuell ist."
            anchors:
              partial:
                en: "There is no up-to-date drawing. Administrators know parts of the network by heart."
                de: "Es gibt keinen aktuellen Plan. Die IT kennt Teile des Netzes auswendig."
              risk-informed:
                en: "The main networks and the connections to the outside are drawn. Which data flows where is known for a few systems only."
                de: "Die wichtigsten Netze und die Verbindungen nach außen sind eingezeichnet. Welche Daten wohin fließen, ist nur für wenige Systeme bekannt."
              repeatable:
                en: "Up-to-date drawings show all permitted connections, inside and to other companies. They are updated with every approved change."
                de: "Aktuelle Pläne zeigen alle erlaubten Verbindungen, intern und zu anderen Firmen. Sie werden bei jeder genehmigten Änderung angepasst."
              adaptive:
                en: "Special software compares the drawings with what really happens in the network. Unexpected connections are investigated within days."
                de: "Eine spezielle Software vergleicht die Pläne mit dem, was im Netz wirklich geschieht. Unerwartete Verbindungen werden innerhalb von Tagen untersucht."
            recommendation:
              partial:
                en: "Draw the main connections on one page, and mark where data leaves the organisation."
                de: "Die wichtigsten Verbindungen auf einer Seite zeichnen und markieren, wo Daten die Organisation verlassen."
              risk-informed:
                en: "Add the remaining connections to the drawings, and update them whenever the network changes."
                de: "Die übrigen Verbindungen in die Pläne eintragen und diese bei jeder Änderung am Netz anpassen."
              repeatable:
                en: "Compare the drawings with the connections that are really used, and investigate each unexpected one."
                de: "Die Pläne mit den tatsächlich genutzten Verbindungen vergleichen und jede unerwartete untersuchen."
          - id: ID.AM-04
            kind: subcategory
            ref: ID.AM-04
            assessable: true
            scale: tier
            title: {en: "Inventory of external services", de: "Verzeichnis externer IT-Dienste"}
            text:
              en: "Is there a complete list of the IT services that other companies provide for you?"
              de: "Gibt es eine vollständige Liste der IT-Dienste, die andere Firmen für die Organisation erbringen?"
            guidance:
              en: "Examples are online storage, payroll or the maintenance of computers. Compare the list with invoices."
              de: "Beispiele sind Online-Speicher, Gehaltsabrechnung oder die Wartung von Computern. Die Liste mit Rechnungen vergleichen."
            anchors:
              partial:
                en: "Only the departments that use these services know about them."
                de: "Nur die Abteilungen, die diese Dienste nutzen, wissen davon."
              risk-informed:
                en: "The largest services are listed. Smaller ones are missing, and so is which data they store."
                de: "Die größten Dienste sind aufgelistet. Kleinere fehlen, ebenso welche Daten dort gespeichert sind."
              repeatable:
                en: "One list names all services, who is responsible for them, what they are for and which data they store. It is compared with the contracts at least once a year."
                de: "Eine Liste nennt alle Dienste, wer für sie verantwortlich ist, wozu sie dienen und welche Daten sie speichern. Sie wird mindestens jährlich mit den Verträgen verglichen."
              adaptive:
                en: "New services are entered before they are used. Invoices and sign-ins are checked automatically to find any that were forgotten."
                de: "Neue Dienste werden vor der ersten Nutzung eingetragen. Rechnungen und Anmeldungen werden automatisch geprüft, um vergessene zu finden."
            recommendation:
              partial:
                en: "List all services run by suppliers, with responsible person, purpose and the data they hold."
                de: "Alle von Lieferanten betriebenen Dienste mit verantwortlicher Person, Zweck und gespeicherten Daten auflisten."
              risk-informed:
                en: "Compare the list with contracts and invoices, and complete it."
                de: "Die Liste mit Verträgen und Rechnungen abgleichen und vervollständigen."
              repeatable:
                en: "Make the entry part of approving a new service, and search invoices and sign-ins every month for any that were forgotten."
                de: "Den Eintrag zum Teil der Freigabe neuer Dienste machen und Rechnungen und Anmeldungen monatlich nach vergessenen durchsuchen."
          - id: ID.AM-05
            kind: subcategory
            ref: ID.AM-05
            assessable: true
            scale: tier
            title: {en: "Critical systems and data", de: "Kritische Systeme und Daten"}
            text:
              en: "Has the organisation identified its most important IT systems and data?"
              de: "Ist festgelegt, welche IT-Systeme und Daten am wichtigsten sind?"
            guidance:
              en: "An example is the software for orders. Ask who decided this, and what is better protected because of it."
              de: "Beispiel: die Software für Bestellungen. Fragen, wer das entschieden hat und was deshalb besser geschützt ist."
            anchors:
              partial:
                en: "Everything is protected in the same way, whether it is important or not."
                de: "Alles wird gleich geschützt, ob es wichtig ist oder nicht."
              risk-informed:
                en: "IT has decided which systems are the most important. Departments weren't asked, and data wasn't considered."
                de: "Die IT hat bestimmt, welche Systeme am wichtigsten sind. Abteilungen wurden nicht gefragt, und Daten sind nicht berücksichtigt."
              repeatable:
                en: "Priorities are set for all systems and data and agreed with the departments. The most important ones are protected best, and this is reviewed at least once a year."
                de: "Für alle Systeme und Daten ist es festgelegt und mit den Abteilungen abgestimmt. Die wichtigsten sind am besten geschützt, und das wird mindestens jährlich überprüft."
              adaptive:
                en: "Priorities are updated when systems or risks change. After incidents, the organisation checks whether they were right."
                de: "Es wird angepasst, wenn sich Systeme oder Risiken ändern. Nach Vorfällen wird geprüft, ob es richtig war."
            recommendation:
              partial:
                en: "Rank systems in three classes together with the departments that use them."
                de: "Systeme gemeinsam mit den nutzenden Abteilungen in drei Klassen einstufen."
              risk-informed:
                en: "Agree on written criteria, rank the remaining systems and data, and define the protection for each class."
                de: "Schriftliche Kriterien vereinbaren, die übrigen Systeme und Daten einstufen und den Schutz je Klasse festlegen."
              repeatable:
                en: "Check after each incident or major change whether the ranking was right."
                de: "Nach jedem Vorfall und jeder großen Änderung prüfen, ob die Einstufung richtig war."
          - id: ID.AM-07
            kind: subcategory
            ref: ID.AM-07
            assessable: true
            scale: tier
            title: {en: "Data inventory", de: "Datenverzeichnis"}
            text:
              en: "Do you know where your confidential data is stored?"
              de: "Ist bekannt, wo vertrauliche Daten gespeichert sind?"
            guidance:
              en: "Examples are customer addresses and sick notes. Take one kind, and look for every place where there is a copy, such as laptops and online storage."
              de: "Beispiele sind Kundenadressen und Krankmeldungen. Eine Art auswählen und alle Orte suchen, an denen Kopien liegen, auch Laptops und Online-Speicher."
            anchors:
              partial:
                en: "No one knows exactly where confidential data is. It turns up by chance in shared folders and mailboxes."
                de: "Niemand weiß genau, wo vertrauliche Daten liegen. Sie tauchen zufällig in gemeinsamen Ordnern und Postfächern auf."
              risk-informed:
                en: "The main places are known. Copies and online storage aren't covered."
                de: "Die wichtigsten Orte sind bekannt. Kopien und Online-Speicher sind nicht erfasst."
              repeatable:
                en: "A list says for each kind of data where it is stored, why, whom it concerns and who is responsible. It is reviewed at least once a year."
                de: "Eine Liste sagt für jede Art von Daten, wo und wozu sie gespeichert sind, wen sie betreffen und wer verantwortlich ist. Sie wird mindestens jährlich überprüft."
              adaptive:
                en: "Tools scan for confidential data in the wrong place, and each case is corrected within days."
                de: "Eine spezielle Software sucht nach vertraulichen Daten am falschen Ort, und jeder Fund wird innerhalb von Tagen bereinigt."
            recommendation:
              partial:
                en: "List the types of data that need protection, where they are stored and who owns them."
                de: "Auflisten, welche Arten von Daten Schutz brauchen, wo sie liegen und wer dafür verantwortlich ist."
              risk-informed:
                en: "Add copies, exports and cloud storage to the inventory, and name a responsible person for each type of data."
                de: "Kopien, Exporte und Cloud-Speicher aufnehmen und für jede Datenart eine verantwortliche Person benennen."
              repeatable:
                en: "Scan shared storage automatically for sensitive data, and deal with anything that is in the wrong place."
                de: "Gemeinsame Speicher automatisch nach sensiblen Daten durchsuchen und Funde am falschen Ort bereinigen."
          - id: ID.AM-08
            kind: subcategory
            ref: ID.AM-08
            assessable: true
            scale: tier
            title: {en: "IT asset life cycle", de: "Lebenszyklus von IT und Daten"}
            text:
              en: "Are devices, software, online services and data looked after from their introduction until their removal?"
              de: "Werden Geräte, Software, Online-Dienste und Daten von der Einführung bis zur Entsorgung oder Löschung betreut?"
            guidance:
              en: "A forgotten computer gets no updates, and a scrapped one may still contain data. Ask for proof that the last few were erased. Also ask how new devices are handed over and maintained."
              de: "Ein vergessener Computer erhält keine Updates, und ein entsorgter enthält vielleicht noch Daten. Nach Nachweisen fragen, dass die letzten Geräte gelöscht wurden. Auch fragen, wie neue Geräte übergeben und gewartet werden."
            anchors:
              partial:
                en: "No one is responsible for devices, software and data once they are in use. Old ones are never removed."
                de: "Nach der Einführung ist niemand mehr für Geräte, Software und Daten verantwortlich. Altes wird nicht entfernt."
              risk-informed:
                en: "There are rules for buying and scrapping computers. Online services and data are often forgotten."
                de: "Für Kauf und Entsorgung von Computern gibt es Regeln. Online-Dienste und Daten werden oft vergessen."
              repeatable:
                en: "Written rules say how devices, software, online services and data are bought, handed over, maintained and removed. Records show that people follow them."
                de: "Schriftliche Regeln legen fest, wie Geräte, Software, Online-Dienste und Daten gekauft, übergeben, gewartet und entfernt werden. Nachweise zeigen, dass sie befolgt werden."
              adaptive:
                en: "The list shows automatically what has to be replaced or deleted soon. Whatever is overdue is reported and dealt with."
                de: "Die Liste zeigt automatisch, was bald zu ersetzen oder zu löschen ist. Überfälliges wird gemeldet und erledigt."
            recommendation:
              partial:
                en: "Define what happens when a device is bought, handed over, repaired and discarded, and apply it from now on."
                de: "Festlegen, was bei Kauf, Übergabe, Reparatur und Entsorgung eines Geräts geschieht, und ab sofort so verfahren."
              risk-informed:
                en: "Extend the process to software, services and data, and record each disposal."
                de: "Den Prozess auf Software, Dienste und Daten ausweiten und jede Entsorgung festhalten."
              repeatable:
                en: "Enter in the list when each device must be replaced and when data must be deleted, and report every month what is overdue."
                de: "In die Liste eintragen, wann Geräte zu ersetzen und Daten zu löschen sind, und Überfälliges monatlich melden."
      - id: ID.RA
        kind: category
        ref: ID.RA
        text: {en: "Risk Assessment", de: "Risikobewertung"}
        guidance:
          en: "Finding out what could happen, how bad it would be, and what to do about it."
          de: "Herausfinden, was passieren könnte, wie schlimm es wäre und was dagegen zu tun ist."
        children:
          - id: ID.RA-01
            kind: subcategory
            ref: ID.RA-01
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Vulnerability detection", de: "Erkennung von Sicherheitslücken"}
            text:
              en: "Do you find, confirm and record the security flaws in your IT systems?"
              de: "Werden Sicherheitslücken in den IT-Systemen gesucht, bestätigt und erfasst?"
            guidance:
              en: "A security flaw, or vulnerability, is a mistake in software that attackers can use. Ask for the list of known flaws, and which systems are never scanned."
              de: "Eine Sicherheitslücke oder Schwachstelle ist ein Fehler in Software, den Angreifer ausnutzen können. Nach der Liste bekannter Lücken fragen und welche Systeme nie untersucht werden."
            anchors:
              partial:
                en: "Flaws become known from manufacturers, the news or after an attack. There is no list."
                de: "Lücken werden durch Hersteller, aus den Nachrichten oder nach einem Angriff bekannt. Eine Liste gibt es nicht."
              risk-informed:
                en: "Important systems are scanned occasionally, and the findings are recorded. Others aren't scanned."
                de: "Wichtige Systeme werden gelegentlich untersucht, und Funde werden aufgeschrieben. Andere werden nicht untersucht."
              repeatable:
                en: "All systems are scanned on a fixed schedule. Each finding is confirmed, and recorded with an owner and a deadline."
                de: "Alle Systeme werden nach einem festen Zeitplan untersucht. Jeder Fund wird bestätigt und mit Zuständigkeit und Frist erfasst."
              adaptive:
                en: "When a new flaw becomes known, you find out within days which systems have it. The time to fix flaws is measured and is getting shorter."
                de: "Wird eine neue Lücke bekannt, ist innerhalb von Tagen klar, welche Systeme sie haben. Es wird gemessen, wie lange das Schließen dauert, und es geht schneller als früher."
            recommendation:
              partial:
                en: "Have special software search all systems that can be reached from the internet, and record the flaws in one list."
                de: "Alle aus dem Internet erreichbaren Systeme mit einer speziellen Software durchsuchen und die Lücken in einer Liste erfassen."
              risk-informed:
                en: "Search all other systems as well, set fixed dates, and give every flaw a responsible person and a deadline."
                de: "Auch alle anderen Systeme durchsuchen, feste Termine setzen und für jede Lücke eine verantwortliche Person und eine Frist festlegen."
              repeatable:
                en: "Compare new warnings of security flaws with your list of systems automatically, and measure how long it takes to fix a flaw."
                de: "Neue Warnungen vor Sicherheitslücken automatisch mit der Liste der Systeme vergleichen und die Zeit bis zur Behebung messen."
          - id: ID.RA-02
            kind: subcategory
            ref: ID.RA-02
            assessable: true
            scale: tier
            title: {en: "Threat intelligence sources", de: "Quellen für Bedrohungsinformationen"}
            text:
              en: "Do you get warnings of current cyber attacks, and act on them?"
              de: "Erhält die Organisation Warnungen vor aktuellen Hackerangriffen, und handelt sie danach?"
            guidance:
              en: "Such warnings come, for example, from authorities and trade associations. Ask for the last warning that led to a change, and how long that took."
              de: "Solche Warnungen kommen zum Beispiel von Behörden und Branchenverbänden. Nach der letzten Warnung fragen, die zu einer Änderung führte, und wie lange das dauerte."
            anchors:
              partial:
                en: "People hear of attacks from the news, or by chance."
                de: "Von Angriffen ist nur aus den Nachrichten oder zufällig zu hören."
              risk-informed:
                en: "One or two people read warnings. Whether anything happens depends on them."
                de: "Ein oder zwei Personen lesen Warnungen. Ob etwas geschieht, hängt von ihnen ab."
              repeatable:
                en: "Every working day, named people read warnings from defined sources. They pass on what matters, and record what was done."
                de: "An jedem Arbeitstag lesen benannte Personen Warnungen aus festgelegten Quellen. Sie geben Wichtiges weiter und halten fest, was getan wurde."
              adaptive:
                en: "Within hours of a warning, you know whether your systems are affected. Reaction times are measured, and you warn others, too."
                de: "Innerhalb von Stunden nach einer Warnung ist klar, ob eigene Systeme betroffen sind. Reaktionszeiten werden gemessen, und auch andere werden gewarnt."
            recommendation:
              partial:
                en: "Subscribe to warnings from the national cyber security authority and the industry association, and name a reader."
                de: "Warnungen der nationalen Cybersicherheitsbehörde und des Branchenverbands abonnieren und eine Person benennen, die sie liest."
              risk-informed:
                en: "Define the sources, name a deputy reader, and record what was done about each relevant warning."
                de: "Die Quellen festlegen, eine Vertretung benennen und zu jeder relevanten Warnung festhalten, was getan wurde."
              repeatable:
                en: "Compare warnings with your list of systems automatically, and tell other organisations in your sector what you learn."
                de: "Warnungen automatisch mit der Liste der Systeme vergleichen und Erkenntnisse mit anderen in der Branche teilen."
          - id: ID.RA-03
            kind: subcategory
            ref: ID.RA-03
            assessable: true
            scale: tier
            title: {en: "Threat register", de: "Bedrohungskatalog"}
            text:
              en: "Does a document say who or what could harm your IT?"
              de: "Ist schriftlich festgehalten, wer oder was der IT schaden könnte?"
            guidance:
              en: "Examples are blackmailers, angry former employees and simple mistakes. Ask for the list, and check whether it includes dangers from inside."
              de: "Beispiele sind Erpresser, verärgerte frühere Beschäftigte und einfache Fehler. Nach der Liste fragen und prüfen, ob auch Gefahren von innen darin stehen."
            anchors:
              partial:
                en: "Threats aren't written down. When asked, people mention what was last in the news."
                de: "Bedrohungen sind nicht festgehalten. Auf Nachfrage wird genannt, was zuletzt in den Nachrichten war."
              risk-informed:
                en: "The security team has listed attackers from outside. Mistakes, employees, fire and theft are missing."
                de: "Das Sicherheitsteam hat Angreifer von außen aufgelistet. Fehler, Beschäftigte, Feuer und Diebstahl fehlen."
              repeatable:
                en: "A list covers dangers from inside and outside. It is agreed with the departments and reviewed at least once a year."
                de: "Eine Liste umfasst Gefahren von innen und außen. Sie ist mit den Abteilungen abgestimmt und wird mindestens jährlich überprüft."
              adaptive:
                en: "The list is updated after incidents, exercises and new warnings. The severity of a new threat is assessed within weeks."
                de: "Die Liste wird nach Vorfällen, Übungen und neuen Warnungen aktualisiert. Innerhalb von Wochen ist bewertet, wie ernst eine neue Gefahr ist."
            recommendation:
              partial:
                en: "Write down the five most likely ways the organisation could be harmed, together with one department."
                de: "Gemeinsam mit einer Abteilung die fünf wahrscheinlichsten Wege aufschreiben, auf denen die Organisation zu Schaden kommen könnte."
              risk-informed:
                en: "Add dangers from inside, mistakes, fire and theft, and go through the list with every department."
                de: "Gefahren von innen, Fehler, Feuer und Diebstahl ergänzen und die Liste mit allen Abteilungen durchgehen."
              repeatable:
                en: "Compare the list with recent incidents and threat reports every quarter, and add what is missing."
                de: "Die Liste vierteljährlich mit aktuellen Vorfällen und Lageberichten vergleichen und Fehlendes ergänzen."
          - id: ID.RA-04
            kind: subcategory
            ref: ID.RA-04
            assessable: true
            scale: tier
            title: {en: "Risk likelihood and impact", de: "Eintrittswahrscheinlichkeit und Schadenshöhe"}
            text:
              en: "Do you estimate how likely a cyber risk is and how much damage it would do?"
              de: "Wird eingeschätzt, wie wahrscheinlich ein Cyberrisiko ist und wie viel Schaden es anrichten würde?"
            guidance:
              en: "A cyber risk is, for example, that hackers stop deliveries. Pick one risk. Ask how the estimate was made, and who agreed to it."
              de: "Ein Cyberrisiko ist zum Beispiel, dass Hacker die Auslieferung lahmlegen. Ein Risiko auswählen und fragen, wie die Einschätzung entstanden ist und wer zugestimmt hat."
            anchors:
              partial:
                en: "There are no estimates, or individuals guess and record no reasons."
                de: "Es gibt keine Einschätzungen, oder Einzelne schätzen, ohne Gründe festzuhalten."
              risk-informed:
                en: "There are estimates for the largest risks. The reasons aren't written down."
                de: "Für die größten Risiken gibt es Schätzungen. Die Gründe werden nicht festgehalten."
              repeatable:
                en: "Every known risk is estimated at least once a year, together with the departments affected. The reasons are written down."
                de: "Jedes bekannte Risiko wird mindestens jährlich mit den betroffenen Abteilungen eingeschätzt. Die Gründe werden festgehalten."
              adaptive:
                en: "The estimates use figures from incidents and exercises. If something turns out differently, they are corrected."
                de: "Die Einschätzungen stützen sich auf Zahlen aus Vorfällen und Übungen. Kommt es anders, werden sie korrigiert."
            recommendation:
              partial:
                en: "For the five most likely dangers, estimate how likely each is and how much damage it would do, and write down why."
                de: "Für die fünf wahrscheinlichsten Gefahren einschätzen, wie wahrscheinlich jede ist und wie viel Schaden sie anrichten würde, und die Gründe festhalten."
              risk-informed:
                en: "Estimate the remaining risks together with the departments concerned, and set a yearly review."
                de: "Die übrigen Risiken mit den betroffenen Abteilungen einschätzen und eine jährliche Überprüfung festlegen."
              repeatable:
                en: "Compare last year's estimates with actual events, and correct those that were wrong."
                de: "Die Einschätzungen des letzten Jahres mit tatsächlichen Ereignissen vergleichen und Fehler korrigieren."
          - id: ID.RA-05
            kind: subcategory
            ref: ID.RA-05
            assessable: true
            scale: tier
            title: {en: "Risk prioritisation", de: "Priorisierung von Risiken"}
            text:
              en: "Do you deal with the largest cyber risks first?"
              de: "Werden die größten Cyberrisiken zuerst angegangen?"
            guidance:
              en: "A cyber risk is, for example, that hackers stop your operations. Ask which risk is at the top of the list, and why. Compare this with what money is spent on."
              de: "Ein Cyberrisiko ist zum Beispiel, dass Kundendaten gestohlen werden. Fragen, welches Risiko ganz oben auf der Liste steht und warum. Das damit vergleichen, wofür Geld ausgegeben wird."
            anchors:
              partial:
                en: "People deal first with the latest incident, or with the department that asks most often."
                de: "Zuerst kommt der letzte Vorfall dran oder wer am hartnäckigsten fragt."
              risk-informed:
                en: "The largest risks have been identified, but projects and budgets don't reflect them."
                de: "Die größten Risiken sind benannt. Projekte und Geld richten sich nicht danach."
              repeatable:
                en: "All known risks are in order, by how likely they are and how much damage they would do. Projects and money follow this order."
                de: "Alle bekannten Risiken sind danach geordnet, wie wahrscheinlich sie sind und wie viel Schaden sie anrichten würden. Projekte und Geld richten sich danach."
              adaptive:
                en: "When dangers or systems change, the order is updated, and projects are changed during the year."
                de: "Ändern sich Gefahren oder Systeme, wird die Reihenfolge angepasst, und Projekte werden im Lauf des Jahres geändert."
            recommendation:
              partial:
                en: "Put the risks in order, by how likely they are and how much damage they would do. Compare the order with this year's projects."
                de: "Die Risiken danach ordnen, wie wahrscheinlich sie sind und wie viel Schaden sie anrichten würden. Die Reihenfolge mit den Projekten dieses Jahres vergleichen."
              risk-informed:
                en: "Link every security project to the risk it reduces, and fund the highest-ranked risks first."
                de: "Jedem Sicherheitsprojekt das Risiko zuordnen, das es verringert, und die obersten Risiken zuerst finanzieren."
              repeatable:
                en: "Update the ranking after each significant threat or change, and adjust current projects."
                de: "Die Rangfolge nach jeder wesentlichen Bedrohung oder Änderung aktualisieren und laufende Projekte anpassen."
          - id: ID.RA-06
            kind: subcategory
            ref: ID.RA-06
            assessable: true
            scale: tier
            title: {en: "Risk treatment plans", de: "Maßnahmenpläne für Risiken"}
            text:
              en: "Do you decide what to do about each important cyber risk, and follow it through?"
              de: "Wird für jedes wichtige Cyberrisiko entschieden, was zu tun ist, und die Umsetzung verfolgt?"
            guidance:
              en: "A cyber risk is, for example, that hackers stop your operations. Pick three risks from last year. Ask what was decided, who is responsible, and whether it is done."
              de: "Ein Cyberrisiko ist zum Beispiel, dass Kundendaten gestohlen werden. Drei Risiken des letzten Jahres auswählen. Fragen, was entschieden wurde, wer verantwortlich ist und ob es erledigt ist."
            anchors:
              partial:
                en: "Risks are discussed, but nothing is written down and no one checks."
                de: "Risiken werden besprochen, aber nichts wird festgehalten, und niemand prüft nach."
              risk-informed:
                en: "Responses have been agreed for the largest risks, but often without an owner or a deadline."
                de: "Für die größten Risiken ist vereinbart, was zu tun ist. Oft fehlt eine verantwortliche Person oder ein Termin."
              repeatable:
                en: "Every important risk has an agreed response, an owner and a deadline. Progress is checked on fixed dates."
                de: "Für jedes wichtige Risiko ist festgelegt, wer was bis wann tut. Der Fortschritt wird zu festen Terminen geprüft."
              adaptive:
                en: "When it is done, someone checks whether the risk is smaller now. If not, something else is tried."
                de: "Danach wird geprüft, ob das Risiko jetzt kleiner ist. Wenn nicht, wird etwas anderes versucht."
            recommendation:
              partial:
                en: "Give the five largest risks a responsible person, a decision and a deadline, and review them every month."
                de: "Für die fünf größten Risiken Entscheidung, verantwortliche Person und Frist festlegen und monatlich prüfen."
              risk-informed:
                en: "For every important risk, write down what will be done, who does it and by when. Report what is overdue."
                de: "Für jedes wichtige Risiko festhalten, was wer bis wann dagegen tut, und Überfälliges melden."
              repeatable:
                en: "Check three months after completion whether each measure reduced the risk."
                de: "Drei Monate nach Abschluss prüfen, ob die Maßnahme das Risiko verringert hat."
          - id: ID.RA-07
            kind: subcategory
            ref: ID.RA-07
            assessable: true
            scale: tier
            title: {en: "IT changes and exceptions", de: "IT-Änderungen und Ausnahmen"}
            text:
              en: "Are changes to IT systems and exceptions to security rules checked for risks, recorded and followed up?"
              de: "Werden Änderungen an IT-Systemen und Ausnahmen von Sicherheitsregeln auf Risiken geprüft, erfasst und nachverfolgt?"
            guidance:
              en: "An example of an exception is an old computer that may stay in use without updates. Ask for the last urgent change and the oldest exception."
              de: "Eine Ausnahme ist etwa ein alter Computer, der ohne Updates weiterlaufen darf. Nach der letzten dringenden Änderung und der ältesten Ausnahme fragen."
            anchors:
              partial:
                en: "No one checks changes for risks, and exceptions aren't written down."
                de: "Niemand prüft Änderungen auf Risiken, und Ausnahmen werden nicht festgehalten."
              risk-informed:
                en: "Major changes are checked. Exceptions are granted informally and never end."
                de: "Größere Änderungen werden geprüft. Ausnahmen werden formlos erteilt und enden nie."
              repeatable:
                en: "Every change and every exception is checked, approved and recorded. Exceptions have a responsible person and an end date."
                de: "Jede Änderung und jede Ausnahme wird geprüft, genehmigt und festgehalten. Ausnahmen haben eine verantwortliche Person und ein Enddatum."
              adaptive:
                en: "If changes fail or exceptions last very long, the reason is found and removed."
                de: "Gehen Änderungen schief oder dauern Ausnahmen sehr lange, wird die Ursache gesucht und beseitigt."
            recommendation:
              partial:
                en: "Keep one list of exceptions with reason, responsible person and expiry date, and close the oldest."
                de: "Eine Liste aller Ausnahmen mit Grund, verantwortlicher Person und Ablaufdatum führen und die älteste beenden."
              risk-informed:
                en: "Allow no change, not even an urgent one, until someone has checked its risks."
                de: "Keine Änderung zulassen, auch keine dringende, bevor ihre Risiken geprüft sind."
              repeatable:
                en: "Review exceptions every quarter, and remove the cause of the most frequent type."
                de: "Ausnahmen vierteljährlich durchgehen und die Ursache der häufigsten Art beseitigen."
          - id: ID.RA-08
            kind: subcategory
            ref: ID.RA-08
            assessable: true
            scale: tier
            title: {en: "Vulnerability disclosure", de: "Meldestelle für Sicherheitslücken"}
            text:
              en: "Can outsiders report a security flaw to you, and is each report examined and acted on?"
              de: "Können Außenstehende eine Sicherheitslücke melden, und wird jede Meldung geprüft und bearbeitet?"
            guidance:
              en: "An example is a customer who can see other people's orders on your website. Look on the website for an address for such reports, and ask what became of the last report."
              de: "Beispiel: Eine Kundin sieht auf der Website die Bestellungen anderer. Auf der Website nach einer Adresse für solche Meldungen suchen und fragen, was aus der letzten Meldung wurde."
            anchors:
              partial:
                en: "There is no address for reporting flaws. What happens to a report depends on who receives it."
                de: "Es gibt keine Adresse, um Lücken zu melden. Was mit einer Meldung geschieht, hängt davon ab, wer sie erhält."
              risk-informed:
                en: "A named person deals with reports, but outsiders can hardly find out who it is."
                de: "Eine benannte Person kümmert sich um Meldungen, ist für Außenstehende aber kaum zu finden."
              repeatable:
                en: "There is a public address. Named people confirm and check each report and fix the flaw within set times. All reports are recorded."
                de: "Es gibt eine öffentliche Adresse. Benannte Personen bestätigen und prüfen jede Meldung und schließen die Lücke innerhalb fester Fristen. Alle Meldungen werden festgehalten."
              adaptive:
                en: "The time from report to fix is measured. After each confirmed report, you look for the same flaw in other systems."
                de: "Die Zeit von der Meldung bis zur Behebung wird gemessen. Nach jeder bestätigten Meldung wird dieselbe Lücke in anderen Systemen gesucht."
            recommendation:
              partial:
                en: "Publish an address for reports of security flaws, and name a person who replies within five days."
                de: "Eine Adresse für Meldungen von Sicherheitslücken veröffentlichen und eine Person benennen, die innerhalb von fünf Tagen antwortet."
              risk-informed:
                en: "Decide how quickly each report must be answered and each flaw fixed, and record every report."
                de: "Festlegen, wie schnell jede Meldung beantwortet und jede Lücke geschlossen sein muss, und alle Meldungen erfassen."
              repeatable:
                en: "Ask people who have reported a flaw whether they were satisfied, and check other systems for each confirmed flaw."
                de: "Meldende um Rückmeldung bitten und jeden bestätigten Fehler auch in anderen Systemen suchen."
          - id: ID.RA-09
            kind: subcategory
            ref: ID.RA-09
            assessable: true
            scale: tier
            title: {en: "Hardware and software authenticity", de: "Echtheit von Hard- und Software"}
            text:
              en: "Before you buy and use software or devices, do you check that they are genuine and unaltered?"
              de: "Wird vor Kauf und Einsatz geprüft, ob Software und Geräte echt und unverändert sind?"
            guidance:
              en: "Counterfeits can contain a back door for attackers. Manufacturers sign their software electronically. Ask how an update and a new device are checked, and where they may be bought."
              de: "Fälschungen können einen versteckten Zugang für Angreifer enthalten. Hersteller signieren ihre Software elektronisch. Fragen, wie ein Update und ein neues Gerät geprüft werden und wo sie gekauft werden dürfen."
            anchors:
              partial:
                en: "Software and devices come from anywhere and aren't checked."
                de: "Software und Geräte stammen aus beliebigen Quellen und werden nicht geprüft."
              risk-informed:
                en: "Important software and devices come from known sellers. Electronic signatures are checked now and then."
                de: "Wichtige Software und Geräte stammen von bekannten Anbietern. Elektronische Signaturen werden gelegentlich geprüft."
              repeatable:
                en: "Approved sources are defined for all software and devices. Signatures or seals are checked before use."
                de: "Für sämtliche Software und Geräte ist festgelegt, woher sie stammen dürfen. Signaturen oder Siegel werden vor dem Einsatz geprüft."
              adaptive:
                en: "Software that hasn't been checked can't be started. The rules are updated when counterfeits come to light."
                de: "Ungeprüfte Software lässt sich nicht starten. Werden Fälschungen bekannt, werden die Regeln angepasst."
            recommendation:
              partial:
                en: "Define permitted sources for software and devices, and check the signatures of downloads."
                de: "Erlaubte Quellen für Software und Geräte festlegen und die Signaturen von Downloads prüfen."
              risk-informed:
                en: "Apply the rules in all departments, including updates and replacement parts."
                de: "Die Regeln in allen Abteilungen anwenden, auch für Updates und Ersatzteile."
              repeatable:
                en: "Have software without a valid signature blocked automatically, and review the rules whenever counterfeits are in the news."
                de: "Software ohne gültige Signatur automatisch blockieren und die Regeln prüfen, sobald Fälschungen bekannt werden."
          - id: ID.RA-10
            kind: subcategory
            ref: ID.RA-10
            assessable: true
            scale: tier
            title: {en: "Vetting of critical suppliers", de: "Vorabprüfung kritischer Lieferanten"}
            text:
              en: "Before you buy from a very important supplier, do you check its cyber risks?"
              de: "Werden die Cyberrisiken eines sehr wichtigen Lieferanten vor dem Kauf geprüft?"
            guidance:
              en: "A cyber risk is, for example, that hackers stop your operations. A supplier is very important if you can't work without it, or if it can get into your systems. Ask what was checked for the last such supplier, and what changed because of it."
              de: "Ein Cyberrisiko ist zum Beispiel, dass Kundendaten gestohlen werden. Sehr wichtig ist ein Lieferant, ohne den die Arbeit stillsteht oder der in die eigenen Systeme kommt. Fragen, was beim letzten solchen Lieferanten geprüft wurde und was sich deshalb geändert hat."
            anchors:
              partial:
                en: "Even very important suppliers aren't checked before a purchase."
                de: "Selbst sehr wichtige Lieferanten werden vor dem Kauf nicht geprüft."
              risk-informed:
                en: "The security team checks some of these suppliers, often after the decision has been made."
                de: "Das Sicherheitsteam prüft einige dieser Lieferanten, oft erst nach der Entscheidung."
              repeatable:
                en: "Written rules say which purchases count as very important. The risks are checked before the order, and someone accepts them in writing."
                de: "Es ist schriftlich festgehalten, welche Käufe als sehr wichtig gelten. Die Risiken werden vor der Bestellung geprüft und schriftlich akzeptiert."
              adaptive:
                en: "The supplier's own suppliers are checked, too. The supplier's actual performance is later compared with the assessment."
                de: "Auch die Vorlieferanten werden geprüft. Später wird verglichen, wie sich der Lieferant tatsächlich bewährt hat."
            recommendation:
              partial:
                en: "Define which purchases are critical, and have security assess each supplier before the order."
                de: "Festlegen, welche Anschaffungen kritisch sind, und den Lieferanten vor der Bestellung vom Sicherheitsteam bewerten lassen."
              risk-informed:
                en: "Make the risk assessment a mandatory approval step in purchasing."
                de: "Die Risikobewertung zu einem verbindlichen Freigabeschritt im Einkauf machen."
              repeatable:
                en: "Compare earlier assessments with the suppliers' actual performance, and improve the criteria."
                de: "Frühere Bewertungen mit der tatsächlichen Leistung der Lieferanten vergleichen und die Kriterien verbessern."
      - id: ID.IM
        kind: category
        ref: ID.IM
        text: {en: "Improvement", de: "Verbesserung"}
        guidance:
          en: "Learning from checks, exercises and daily work, and making things better."
          de: "Aus Prüfungen, Übungen und dem Alltag lernen und Dinge verbessern."
        children:
          - id: ID.IM-01
            kind: subcategory
            ref: ID.IM-01
            assessable: true
            scale: tier
            title: {en: "Follow-up of audit findings", de: "Umsetzung von Prüfergebnissen"}
            text:
              en: "Do audits and self-assessments of cybersecurity lead to improvements?"
              de: "Führen Audits und Selbstbewertungen der Cybersicherheit zu Verbesserungen?"
            guidance:
              en: "An audit is a formal check, for example by a customer. Take the last audit or self-assessment, and count how many problems are solved, open or overdue."
              de: "Ein Audit ist eine förmliche Prüfung, etwa durch einen Kunden. Das letzte Audit oder die letzte Selbstbewertung ansehen und zählen, wie viele Probleme gelöst, offen oder überfällig sind."
            anchors:
              partial:
                en: "The report is filed, and most problems are forgotten."
                de: "Der Bericht wird abgelegt, und die meisten Probleme geraten in Vergessenheit."
              risk-informed:
                en: "Serious problems are worked on. For others, no one is named, or there is no date."
                de: "Schwere Probleme werden bearbeitet. Bei anderen fehlt eine verantwortliche Person oder ein Termin."
              repeatable:
                en: "All problems are in one list that says who solves them and by when. They are followed up until they are solved."
                de: "Alle Probleme stehen mit Zuständigkeit und Frist in einer Liste. Sie werden bis zur Lösung verfolgt."
              adaptive:
                en: "Someone checks whether each solution works. Other departments use it as well."
                de: "Es wird geprüft, ob jede Lösung wirkt. Andere Abteilungen übernehmen sie."
            recommendation:
              partial:
                en: "Collect the problems that the last two audits found in one list, with a responsible person for each."
                de: "Die Probleme aus den letzten zwei Audits in einer Liste sammeln, jeweils mit verantwortlicher Person."
              risk-informed:
                en: "Set a deadline for every problem, and tell management each month which ones are overdue."
                de: "Für jedes Problem eine Frist setzen und überfällige monatlich an die Geschäftsleitung melden."
              repeatable:
                en: "Check three months later whether each improvement worked, and share the result with other departments."
                de: "Drei Monate nach Abschluss prüfen, ob die Verbesserung gewirkt hat, und das Ergebnis mit anderen Abteilungen teilen."
          - id: ID.IM-02
            kind: subcategory
            ref: ID.IM-02
            assessable: true
            scale: tier
            tags: [short]
            evidence: {kind: exercise-record, max_age_days: 365}
            title: {en: "Security tests and exercises", de: "Sicherheitstests und Übungen"}
            text:
              en: "Do security tests and exercises, including those with suppliers, lead to improvements?"
              de: "Führen Sicherheitstests und Übungen, auch solche mit Lieferanten, zu Verbesserungen?"
            guidance:
              en: "It is enough to talk through an example around a table. Ask for the report on the last exercise or security test, and what was changed afterwards."
              de: "Es genügt, ein Beispiel am Tisch durchzuspielen. Nach dem Bericht über die letzte Übung oder den letzten Sicherheitstest fragen und was sich danach geändert hat."
            anchors:
              partial:
                en: "There has been no exercise or test, or no one wrote down what was learned."
                de: "Es gab weder Übung noch Test, oder niemand hat aufgeschrieben, was zu lernen war."
              risk-informed:
                en: "Some systems have been tested, or there was one exercise. Only part of what was found has been improved."
                de: "Einige Systeme wurden getestet, oder es gab eine Übung. Nur ein Teil der Mängel wurde behoben."
              repeatable:
                en: "Exercises and tests take place at least once a year, together with important suppliers. All problems found are followed up until they are solved."
                de: "Übungen und Tests finden mindestens jährlich statt, auch mit wichtigen Lieferanten. Alle gefundenen Mängel werden bis zur Behebung verfolgt."
              adaptive:
                en: "Exercises use the kinds of attack that are common at the moment. The next one checks whether the improvements work."
                de: "Geübt werden Angriffe, die gerade häufig sind. Die nächste Übung prüft, ob die Verbesserungen wirken."
            recommendation:
              partial:
                en: "Spend two hours talking through an attack as an exercise, and record three improvements with a responsible person and a deadline."
                de: "Zwei Stunden lang einen Angriff als Übung durchspielen und drei Verbesserungen mit verantwortlicher Person und Frist festhalten."
              risk-informed:
                en: "Schedule yearly tests and exercises, include one important supplier, and follow up each problem until it is solved."
                de: "Jährliche Tests und Übungen einplanen, einen wichtigen Lieferanten einbeziehen und jeden Mangel bis zur Behebung verfolgen."
              repeatable:
                en: "Choose an attack that is common at the moment for the next exercise, and see whether earlier improvements work."
                de: "Für die nächste Übung einen Angriff wählen, der gerade häufig ist, und sehen, ob frühere Verbesserungen wirken."
          - id: ID.IM-03
            kind: subcategory
            ref: ID.IM-03
            assessable: true
            scale: tier
            title: {en: "Lessons from daily operations", de: "Lehren aus dem Tagesbetrieb"}
            text:
              en: "Does experience from everyday work lead to better security procedures?"
              de: "Führen Erfahrungen aus dem Arbeitsalltag zu besseren Sicherheitsabläufen?"
            guidance:
              en: "An example is that people keep sharing a password because signing in takes too long. Ask the help desk which problem it has reported, and what became of it."
              de: "Beispiel: Beschäftigte teilen sich ein Passwort, weil die Anmeldung zu lange dauert. Den Helpdesk fragen, welches Problem er gemeldet hat und was daraus wurde."
            anchors:
              partial:
                en: "People work around procedures that cause problems, and don't report them."
                de: "Abläufe, die Probleme machen, werden umgangen und nicht gemeldet."
              risk-informed:
                en: "Some teams discuss and solve recurring problems. Other teams don't hear of it."
                de: "Einige Teams besprechen und lösen wiederkehrende Probleme. Andere Teams erfahren nichts davon."
              repeatable:
                en: "All teams report problems with procedures in the same way. For each, a person is named who solves it, and the solution is recorded."
                de: "Alle Teams melden Probleme mit Abläufen auf demselben Weg. Für jedes ist eine Person benannt, die es löst, und die Lösung wird festgehalten."
              adaptive:
                en: "Someone regularly looks for problems that are becoming more frequent, and removes the cause before anything serious happens."
                de: "Es wird regelmäßig geprüft, welche Probleme häufiger werden, und die Ursache wird beseitigt, bevor etwas Ernstes geschieht."
            recommendation:
              partial:
                en: "Ask each team for one recurring problem, and fix the three mentioned most often."
                de: "Jedes Team nach einem wiederkehrenden Problem fragen und die drei meistgenannten beheben."
              risk-informed:
                en: "Give all teams one place to report problems, and review the list every month."
                de: "Allen Teams eine gemeinsame Meldestelle geben und die Liste monatlich durchgehen."
              repeatable:
                en: "Look through requests to the help desk for problems that are becoming more frequent, and remove the most common cause."
                de: "Die Anfragen an den Helpdesk nach Problemen durchsehen, die häufiger werden, und die häufigste Ursache beseitigen."
          - id: ID.IM-04
            kind: subcategory
            ref: ID.IM-04
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            evidence: {kind: plan, max_age_days: 365}
            title: {en: "Incident and continuity plans", de: "Notfallpläne"}
            text:
              en: "Are there up-to-date plans for a cyber attack or a long IT failure?"
              de: "Gibt es aktuelle Pläne für einen Hackerangriff oder einen langen IT-Ausfall?"
            guidance:
              en: "Ask when they were last changed, and whether the people named in them know what they have to do."
              de: "Fragen, wann sie zuletzt geändert wurden und ob die darin genannten Personen wissen, was sie zu tun haben."
            anchors:
              partial:
                en: "There is no plan, or no one could find it in an emergency."
                de: "Es gibt keinen Plan, oder niemand würde ihn im Notfall finden."
              risk-informed:
                en: "There are plans for the worst cases. Some of the people named in them don't know what they have to do."
                de: "Für die schlimmsten Fälle gibt es Pläne. Einige der darin genannten Personen wissen nicht, was sie zu tun haben."
              repeatable:
                en: "Approved plans cover all important work. Everyone named in them has a copy and knows what to do, and the plans are reviewed at least once a year."
                de: "Freigegebene Pläne decken alle wichtigen Tätigkeiten ab. Alle darin Genannten haben ein Exemplar und wissen, was zu tun ist. Die Pläne werden mindestens jährlich überprüft."
              adaptive:
                en: "The plans are tested in exercises. They are updated within weeks of an exercise, an incident or a change in systems."
                de: "Die Pläne werden in Übungen getestet. Nach einer Übung, einem Vorfall oder einer Änderung an Systemen werden sie innerhalb von Wochen angepasst."
            recommendation:
              partial:
                en: "Write a two-page plan for the worst case, and give it to everyone named in it."
                de: "Für den schlimmsten Fall einen zweiseitigen Plan schreiben und allen darin Genannten geben."
              risk-informed:
                en: "Write plans for the remaining critical services, and brief everyone named in them."
                de: "Pläne für die übrigen kritischen Dienste schreiben und alle darin Genannten einweisen."
              repeatable:
                en: "Test one plan in an exercise each year, and update it within a month."
                de: "Jedes Jahr einen Plan in einer Übung testen und innerhalb eines Monats anpassen."
  - id: PR
    kind: function
    ref: PR
    text: {en: "Protect", de: "Schützen"}
    guidance:
      en: "Protection against attacks, accidents and mistakes."
      de: "Schutz vor Angriffen, Unfällen und Fehlern."
    children:
      - id: PR.AA
        kind: category
        ref: PR.AA
        text:
          en: "Identity Management, Authentication, and Access Control"
          de: "Identitäten, Authentifizierung und Zugriffskontrolle"
        guidance:
          en: "Who can get into systems, data and buildings, and how people prove who they are."
          de: "Wer Zugang zu Systemen, Daten und Gebäuden hat und wie Menschen nachweisen, wer sie sind."
        children:
          - id: PR.AA-01
            kind: subcategory
            ref: PR.AA-01
            assessable: true
            scale: tier
            title: {en: "Accounts and credentials", de: "Konten und Zugangsdaten"}
            text:
              en: "Are the accounts, passwords and keys of people, software and devices managed from issue to withdrawal?"
              de: "Werden Konten, Passwörter und Schlüssel von Personen, Programmen und Geräten von der Vergabe bis zum Entzug verwaltet?"
            guidance:
              en: "Compare the accounts of one system with the current staff list. Look for accounts of former employees, and for accounts that several people share. Ask who looks after the keys and certificates with which software and devices sign in."
              de: "Die Konten eines Systems mit der aktuellen Personalliste vergleichen. Nach Konten ehemaliger Beschäftigter suchen und nach solchen, die sich mehrere Personen teilen. Fragen, wer die Schlüssel und Zertifikate betreut, mit denen sich Programme und Geräte anmelden."
            anchors:
              partial:
                en: "Accounts are opened whenever someone asks. Shared accounts and accounts of former employees are in use."
                de: "Konten werden auf Zuruf angelegt. Gemeinsam genutzte Konten und Konten ehemaliger Beschäftigter sind in Gebrauch."
              risk-informed:
                en: "In important systems, accounts are looked after carefully. Elsewhere, there are unused and shared ones."
                de: "In wichtigen Systemen werden Konten sorgfältig verwaltet. Anderswo gibt es ungenutzte und gemeinsam genutzte."
              repeatable:
                en: "Written rules for all systems say how accounts, passwords and keys are issued, changed and withdrawn. A person is responsible for each account, and all are checked at least once a year."
                de: "Für alle Systeme ist schriftlich festgehalten, wie Konten, Passwörter und Schlüssel vergeben, geändert und entzogen werden. Für jedes Konto ist eine Person verantwortlich, und alle werden mindestens jährlich überprüft."
              adaptive:
                en: "When people join, change jobs or leave, their accounts change automatically. Unused accounts are noticed within days."
                de: "Wenn jemand kommt, die Stelle wechselt oder geht, ändern sich die Konten automatisch. Ungenutzte fallen innerhalb von Tagen auf."
            recommendation:
              partial:
                en: "Compare accounts in the main systems with the staff list, and disable those without a responsible person."
                de: "Konten in den wichtigsten Systemen mit der Personalliste vergleichen und solche ohne Verantwortliche deaktivieren."
              risk-informed:
                en: "Write down how accounts, passwords and keys are issued and withdrawn. Apply this to all systems, starting with those reachable from the internet."
                de: "Festhalten, wie Konten, Passwörter und Schlüssel vergeben und entzogen werden. Das auf alle Systeme anwenden, zuerst auf die aus dem Internet erreichbaren."
              repeatable:
                en: "Have accounts changed automatically when HR records a change, and have unused accounts reported."
                de: "Konten automatisch anpassen lassen, wenn die Personalabteilung eine Änderung einträgt, und ungenutzte melden lassen."
          - id: PR.AA-02
            kind: subcategory
            ref: PR.AA-02
            assessable: true
            scale: tier
            title: {en: "Identity verification", de: "Identitätsprüfung"}
            text:
              en: "Is a person's identity verified before they get an account, a password or another means of signing in?"
              de: "Wird die Identität einer Person geprüft, bevor sie ein Konto, ein Passwort oder ein anderes Anmeldemittel erhält?"
            guidance:
              en: "Fraudsters call the help desk and pretend to be an employee. Ask the help desk how it makes sure who is calling."
              de: "Betrüger rufen beim Helpdesk an und geben sich als Beschäftigte aus. Den Helpdesk fragen, wie er sicherstellt, wer anruft."
            anchors:
              partial:
                en: "Giving an employee's name is enough to get a new password."
                de: "Für ein neues Passwort genügt es, den Namen einer beschäftigten Person zu nennen."
              risk-informed:
                en: "Identity is verified for administrators and people who work from home. Otherwise, it is enough that the help desk recognises the voice."
                de: "Bei Administratoren und Beschäftigten im Homeoffice wird es geprüft. Sonst genügt es, dass der Helpdesk die Stimme erkennt."
              repeatable:
                en: "Written rules say how identity is verified for a new account, password or second factor, more strictly for sensitive access. The help desk follows them for all accounts."
                de: "Schriftliche Regeln legen fest, wie die Identität für ein neues Konto, Passwort oder einen zweiten Faktor geprüft wird, bei sensiblen Zugängen strenger. Der Helpdesk hält sich bei allen Konten daran."
              adaptive:
                en: "Test calls are made at least twice a year. If one succeeds, or if fraudsters use a new trick, the check is made stricter."
                de: "Mindestens zweimal jährlich gibt es Testanrufe. Hat einer Erfolg oder nutzen Betrüger einen neuen Trick, wird strenger geprüft."
            recommendation:
              partial:
                en: "Decide how to check who is asking, both for the first password and for a new one, and train the help desk."
                de: "Festlegen, wie beim ersten und bei jedem neuen Passwort geprüft wird, wer danach fragt, und den Helpdesk einweisen."
              risk-informed:
                en: "Use the same check for external staff and partners, and when people reset their password themselves."
                de: "Externe und Partner auf dieselbe Weise prüfen, ebenso alle, die ihr Passwort selbst zurücksetzen."
              repeatable:
                en: "Make test calls to the help desk twice a year, and correct what went wrong."
                de: "Den Helpdesk zweimal jährlich mit Testanrufen prüfen und nachbessern, was nicht funktioniert hat."
          - id: PR.AA-03
            kind: subcategory
            ref: PR.AA-03
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Authentication and second factor", de: "Anmeldung und zweiter Faktor"}
            text:
              en: "Must people, software and devices prove who they are, and do important systems ask for more than a password?"
              de: "Müssen sich Personen, Programme und Geräte ausweisen, und verlangen wichtige Systeme mehr als ein Passwort?"
            guidance:
              en: "A second factor, such as a code from an app, stops attackers who have stolen a password. Ask which systems accept a password alone, starting with those that can be reached from the internet."
              de: "Ein zweiter Faktor, etwa ein Code aus einer App, hält Angreifer mit gestohlenem Passwort auf. Fragen, bei welchen Systemen ein Passwort allein genügt, zuerst bei den aus dem Internet erreichbaren."
            anchors:
              partial:
                en: "A password is enough everywhere, including for administrators and remote access."
                de: "Überall genügt ein Passwort, auch für Administratorkonten und Fernzugriff."
              risk-informed:
                en: "Remote access and administrators need a second factor. Other important systems accept a password alone."
                de: "Fernzugriff und Administratorkonten erfordern einen zweiten Faktor. Bei anderen wichtigen Systemen genügt ein Passwort."
              repeatable:
                en: "Written rules say how people, software and devices sign in to each system. All important systems, and all that can be reached from the internet, ask for a second factor."
                de: "Es ist schriftlich festgehalten, wie sich Personen, Programme und Geräte bei jedem System anmelden. Alle wichtigen und alle aus dem Internet erreichbaren Systeme verlangen einen zweiten Faktor."
              adaptive:
                en: "Most people sign in with a method that is safe even on fake websites, such as a security key or passkey. Unusual sign-ins are blocked automatically."
                de: "Die meisten melden sich mit einem Verfahren an, das auch auf gefälschten Websites schützt, etwa mit Sicherheitsschlüssel oder Passkey. Ungewöhnliche Anmeldungen werden automatisch blockiert."
            recommendation:
              partial:
                en: "Require a second factor for administrators and for everything that can be reached from the internet."
                de: "Von Administratoren und für alles, was aus dem Internet erreichbar ist, einen zweiten Faktor verlangen."
              risk-informed:
                en: "Write down how people, software and devices sign in, and apply this to the remaining systems."
                de: "Aufschreiben, wie sich Personen, Programme und Geräte anmelden, und das auf die übrigen Systeme anwenden."
              repeatable:
                en: "Give administrators security keys or passkeys, and have unusual sign-ins blocked."
                de: "Administratoren Sicherheitsschlüssel oder Passkeys geben und ungewöhnliche Anmeldungen blockieren lassen."
          - id: PR.AA-04
            kind: subcategory
            ref: PR.AA-04
            assessable: true
            scale: tier
            title: {en: "Single sign-on protection", de: "Schutz des Single Sign-on"}
            text:
              en: "If one sign-in opens several applications, is it specially protected?"
              de: "Ist eine Anmeldung besonders geschützt, wenn sie mehrere Programme auf einmal öffnet?"
            guidance:
              en: "This is called single sign-on. It is convenient, but an attacker who steals such a sign-in gets into everything. Ask IT which applications use it, and after how long people have to sign in again."
              de: "Das heißt Single Sign-on. Es ist bequem, aber wer eine solche Anmeldung stiehlt, kommt überall hinein. Die IT fragen, welche Programme das nutzen und nach welcher Zeit eine neue Anmeldung nötig ist."
            anchors:
              partial:
                en: "Applications use old or home-made methods, and no one knows how secure they are."
                de: "Programme nutzen alte oder selbst entwickelte Verfahren, und niemand weiß, wie sicher sie sind."
              risk-informed:
                en: "The most important applications use a recognised method. Older ones haven't been checked."
                de: "Die wichtigsten Programme nutzen ein anerkanntes Verfahren. Ältere wurden nicht überprüft."
              repeatable:
                en: "All applications use approved methods and check each sign-in themselves. A sign-in ends after a set time and can't be forged."
                de: "Alle Programme nutzen genehmigte Verfahren und prüfen jede Anmeldung selbst. Eine Anmeldung endet nach festgelegter Zeit und ist fälschungssicher."
              adaptive:
                en: "A stolen sign-in is noticed and blocked automatically, and the protection is tested at least once a year."
                de: "Eine gestohlene Anmeldung wird automatisch erkannt und gesperrt, und der Schutz wird mindestens jährlich getestet."
            recommendation:
              partial:
                en: "List which applications share a sign-in, and replace outdated or home-made methods."
                de: "Auflisten, welche Programme dieselbe Anmeldung nutzen, und veraltete oder selbst entwickelte Verfahren ersetzen."
              risk-informed:
                en: "Decide after how long people have to sign in again and how forged sign-ins are recognised, and set this for all applications."
                de: "Festlegen, nach welcher Zeit eine neue Anmeldung nötig ist und wie gefälschte erkannt werden, und das für alle Programme einstellen."
              repeatable:
                en: "Have stolen sign-ins noticed automatically, and practise blocking one."
                de: "Gestohlene Anmeldungen automatisch erkennen lassen und das Sperren üben."
          - id: PR.AA-05
            kind: subcategory
            ref: PR.AA-05
            assessable: true
            scale: tier
            evidence: {kind: access-review, max_age_days: 365}
            title: {en: "Access rights", de: "Zugriffsrechte"}
            text:
              en: "Are access rights limited to what each job needs, reviewed regularly, and divided so that fraud is difficult?"
              de: "Sind Zugriffsrechte auf das Nötige begrenzt, regelmäßig überprüft und so verteilt, dass Betrug schwerfällt?"
            guidance:
              en: "Take three people who changed jobs, and look at what they can still open. Ask whether one person can both enter and approve a payment; that makes fraud easy."
              de: "Bei drei Personen, die die Stelle gewechselt haben, ansehen, was sie noch öffnen können. Fragen, ob eine einzige Person eine Zahlung anlegen und freigeben kann; das macht Betrug leicht."
            anchors:
              partial:
                en: "People get access when they ask for it, and rarely lose it. After changing jobs, they keep their old access rights."
                de: "Wer Zugriff verlangt, bekommt ihn und behält ihn meist. Nach einem Stellenwechsel bleiben die alten Rechte bestehen."
              risk-informed:
                en: "In important systems, someone approves access and checks it now and then. Elsewhere, people collect more and more rights."
                de: "In wichtigen Systemen wird Zugriff genehmigt und gelegentlich überprüft. Anderswo sammeln sich immer mehr Rechte an."
              repeatable:
                en: "In all systems, access depends on the job, and no one can both enter and approve a payment. Access rights are reviewed at least once a year."
                de: "In allen Systemen richtet sich der Zugriff nach der Stelle, und niemand kann eine Zahlung sowohl anlegen als auch freigeben. Mindestens jährlich wird überprüft, wer Zugriff hat."
              adaptive:
                en: "Rights that no one uses, or that make fraud easy, are found automatically and removed within days."
                de: "Rechte, die niemand nutzt oder die Betrug erleichtern, werden automatisch gefunden und innerhalb von Tagen entzogen."
            recommendation:
              partial:
                en: "Ask each head of department to confirm who needs which rights in one important system."
                de: "Jede Abteilungsleitung für ein wichtiges System bestätigen lassen, wer welche Berechtigungen braucht."
              risk-informed:
                en: "Decide for the remaining systems which job needs which rights. Make sure that no one can both enter and approve a payment, and set a yearly review."
                de: "Für die übrigen Systeme festlegen, welche Stelle welche Rechte braucht. Verhindern, dass jemand eine Zahlung sowohl anlegen als auch freigeben kann, und eine jährliche Überprüfung einplanen."
              repeatable:
                en: "Have rights reported automatically if no one uses them or if they make fraud easy, and remove them."
                de: "Rechte automatisch melden lassen, die niemand nutzt oder die Betrug erleichtern, und sie entziehen."
          - id: PR.AA-06
            kind: subcategory
            ref: PR.AA-06
            assessable: true
            scale: tier
            title: {en: "Physical access control", de: "Zutrittskontrolle"}
            text:
              en: "Are buildings and server rooms protected against unauthorised entry?"
              de: "Sind Gebäude und Serverräume vor Unbefugten geschützt?"
            guidance:
              en: "Walk to the server room as a visitor would, and see how far you get. Ask when someone last checked who has which keys and badges."
              de: "Wie ein Gast zum Serverraum gehen und sehen, wie weit man kommt. Fragen, wann zuletzt geprüft wurde, wer welche Schlüssel und Ausweise hat."
            anchors:
              partial:
                en: "Doors are locked out of habit, and no one knows who has which key or badge."
                de: "Türen werden aus Gewohnheit abgeschlossen, und niemand weiß, wer welchen Schlüssel oder Ausweis hat."
              risk-informed:
                en: "Server rooms and other sensitive areas are locked. Elsewhere, it depends on attentive employees."
                de: "Serverräume und andere sensible Bereiche sind verschlossen. Sonst kommt es auf die Aufmerksamkeit der Beschäftigten an."
              repeatable:
                en: "Written rules apply to all sites. Entry rights are documented, enforced by locks or guards, and reviewed at least once a year."
                de: "Für alle Standorte gelten schriftliche Regeln. Es ist festgehalten, wer wohin darf, Schlösser oder Wachpersonal setzen das durch, und es wird mindestens jährlich überprüft."
              adaptive:
                en: "If someone tries to get in where they shouldn't, an alarm is raised and investigated. Protection is improved afterwards."
                de: "Versucht jemand unbefugt hineinzukommen, gibt es einen Alarm, dem nachgegangen wird. Danach wird der Schutz verbessert."
            recommendation:
              partial:
                en: "Compare keys and badges with the staff list, and lock rooms with servers and network equipment."
                de: "Schlüssel und Ausweise mit der Personalliste vergleichen und Räume mit Servern und Netztechnik abschließen."
              risk-informed:
                en: "Define access rules for every site, and review keys and badges once a year."
                de: "Zutrittsregeln für alle Standorte festlegen und Schlüssel und Ausweise jährlich überprüfen."
              repeatable:
                en: "Have an alarm raised when someone tries to get in where they shouldn't, and follow up each one."
                de: "Einen Alarm einrichten, wenn jemand unbefugt hineinzukommen versucht, und jedem nachgehen."
      - id: PR.AT
        kind: category
        ref: PR.AT
        text: {en: "Awareness and Training", de: "Sensibilisierung und Schulung"}
        guidance:
          en: "What people know about cybersecurity and can do for it."
          de: "Was Menschen über Cybersicherheit wissen und können."
        children:
          - id: PR.AT-01
            kind: subcategory
            ref: PR.AT-01
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Security awareness training", de: "Sicherheitsschulung für alle"}
            text:
              en: "Do all employees learn how to work securely and recognise cyber attacks?"
              de: "Lernen alle Beschäftigten, sicher zu arbeiten und Hackerangriffe zu erkennen?"
            guidance:
              en: "Ask three people outside IT what they would do with a suspicious e-mail, and when they last learned something about this."
              de: "Drei Personen außerhalb der IT fragen, was sie mit einer verdächtigen E-Mail täten und wann sie zuletzt etwas darüber gelernt haben."
            anchors:
              partial:
                en: "There is no training. Employees learn from colleagues or after an incident."
                de: "Es gibt keine Schulung. Beschäftigte lernen von anderen oder nach einem Vorfall."
              risk-informed:
                en: "Some groups are trained, or training follows an incident. Nobody knows exactly who took part."
                de: "Einige Gruppen werden geschult, oder auf einen Vorfall folgt eine Schulung. Niemand weiß genau, wer teilgenommen hat."
              repeatable:
                en: "All employees are trained when they join and at least once a year. Participation is recorded, and absentees are followed up."
                de: "Alle Beschäftigten werden beim Eintritt und danach mindestens jährlich geschult. Die Teilnahme wird erfasst, und Fehlende werden nachgeschult."
              adaptive:
                en: "Behaviour is measured, for example how many people report a harmless fake e-mail. Training is changed accordingly, and when new kinds of attack appear."
                de: "Das Verhalten wird gemessen, etwa wie viele eine harmlose, nachgestellte Betrugs-Mail melden. Danach und nach neuen Arten von Angriffen richtet sich die Schulung."
            recommendation:
              partial:
                en: "Give all employees a half-hour session on the three most harmful mistakes and how to report a problem."
                de: "Allen Beschäftigten in einer halben Stunde die drei schädlichsten Fehler und den Meldeweg erklären."
              risk-informed:
                en: "Train everyone on joining and once a year, record participation, and train those who missed it."
                de: "Alle beim Eintritt und jährlich schulen, die Teilnahme erfassen und Fehlende nachschulen."
              repeatable:
                en: "Measure behaviour instead of attendance, and revise the topic people get wrong most often."
                de: "Verhalten statt Anwesenheit messen und das Thema mit den meisten Fehlern überarbeiten."
          - id: PR.AT-02
            kind: subcategory
            ref: PR.AT-02
            assessable: true
            scale: tier
            title: {en: "Training for sensitive roles", de: "Schulung für sensible Aufgaben"}
            text:
              en: "Do people in sensitive jobs get special training in cybersecurity?"
              de: "Werden Menschen mit besonders heiklen Aufgaben eigens in Cybersicherheit geschult?"
            guidance:
              en: "Examples are accounting, which receives fake invoices, and administrators, who can change every system. Ask two such people and a manager what they learned for their own job."
              de: "Beispiele sind die Buchhaltung, die gefälschte Rechnungen erhält, und Administratoren, die jedes System ändern können. Zwei solche Personen und eine Führungskraft fragen, was sie für ihre eigene Stelle gelernt haben."
            anchors:
              partial:
                en: "People in sensitive jobs get the same training as everyone else, or none."
                de: "Wer sensible Aufgaben hat, erhält dieselbe Schulung wie alle anderen oder keine."
              risk-informed:
                en: "Some attend courses on their own initiative. No one checks who else needs training."
                de: "Einzelne besuchen aus eigenem Antrieb Kurse. Niemand prüft, wem noch eine Schulung fehlt."
              repeatable:
                en: "For each sensitive job, special training is defined. People complete it before they start and repeat it at least once a year, and this is recorded."
                de: "Für jede sensible Stelle ist eine besondere Schulung festgelegt. Sie wird vor dem Start abgeschlossen und mindestens jährlich wiederholt, und das wird festgehalten."
              adaptive:
                en: "Practical exercises show what people have learned. The training is changed accordingly, and when new kinds of attack appear."
                de: "Praktische Übungen zeigen, was gelernt wurde. Danach und nach neuen Arten von Angriffen richtet sich die Schulung."
            recommendation:
              partial:
                en: "List sensitive roles, and arrange specific training for the riskiest one."
                de: "Sensible Rollen auflisten und für die riskanteste eine passende Schulung organisieren."
              risk-informed:
                en: "Define the training for each sensitive role, and record who has completed it."
                de: "Für jede sensible Rolle die Schulung festlegen und erfassen, wer sie abgeschlossen hat."
              repeatable:
                en: "Test skills in a practical exercise, and adapt the training to the weakest result."
                de: "Fähigkeiten in einer praktischen Übung prüfen und die Schulung am schwächsten Ergebnis ausrichten."
      - id: PR.DS
        kind: category
        ref: PR.DS
        text: {en: "Data Security", de: "Datensicherheit"}
        guidance:
          en: "Protecting data against unauthorised access, loss and tampering, wherever it is stored, sent or used."
          de: "Daten vor unbefugtem Zugriff, Verlust und Veränderung schützen, ob sie gespeichert, versendet oder genutzt werden."
        children:
          - id: PR.DS-01
            kind: subcategory
            ref: PR.DS-01
            assessable: true
            scale: tier
            title: {en: "Protection of stored data", de: "Schutz gespeicherter Daten"}
            text:
              en: "Is stored data protected against being read, changed or destroyed without permission?"
              de: "Sind gespeicherte Daten davor geschützt, unbefugt gelesen, verändert oder vernichtet zu werden?"
            guidance:
              en: "Encrypted data can be read only with the right password or key. Ask which laptops, phones, USB sticks, servers and online storage are encrypted. Ask who can change or delete important data, and whether this would be noticed."
              de: "Verschlüsselte Daten sind nur mit dem richtigen Passwort oder Schlüssel lesbar. Fragen, welche Laptops, Telefone, USB-Sticks, Server und Online-Speicher verschlüsselt sind. Fragen, wer wichtige Daten ändern oder löschen kann und ob das auffiele."
            anchors:
              partial:
                en: "Protection depends on the device and its user. Laptops with confidential data aren't encrypted."
                de: "Der Schutz hängt vom Gerät und von der Person ab. Laptops mit vertraulichen Daten sind nicht verschlüsselt."
              risk-informed:
                en: "Laptops and the most sensitive systems are encrypted. There are known gaps, such as USB sticks or online storage."
                de: "Laptops und die sensibelsten Systeme sind verschlüsselt. Was fehlt, ist bekannt, etwa USB-Sticks oder Online-Speicher."
              repeatable:
                en: "Written rules say how each kind of data is protected against disclosure, alteration and loss. All systems follow them, and this is checked at least once a year."
                de: "Schriftliche Regeln legen fest, wie jede Art von Daten vor Offenlegung, Veränderung und Verlust geschützt wird. Alle Systeme halten sie ein, und das wird mindestens jährlich geprüft."
              adaptive:
                en: "Unprotected data is found automatically and protected within days. The rules are updated after tests and incidents."
                de: "Ungeschützte Daten werden automatisch gefunden und innerhalb von Tagen geschützt. Die Regeln werden nach Tests und Vorfällen angepasst."
            recommendation:
              partial:
                en: "Encrypt all laptops and phones, and check who can read the most sensitive shared folders."
                de: "Alle Laptops und Telefone verschlüsseln und prüfen, wer die sensibelsten gemeinsamen Ordner lesen kann."
              risk-informed:
                en: "Decide how each kind of data is protected against disclosure, alteration and loss. Set this up on servers, on devices and in online storage."
                de: "Festlegen, wie jede Art von Daten vor Offenlegung, Veränderung und Verlust geschützt wird. Das auf Servern, Geräten und in Online-Speichern einrichten."
              repeatable:
                en: "Have unprotected data and folders that anyone can open reported automatically, and protect each within a week."
                de: "Ungeschützte Daten und für alle offene Ordner automatisch melden lassen und innerhalb einer Woche schützen."
          - id: PR.DS-02
            kind: subcategory
            ref: PR.DS-02
            assessable: true
            scale: tier
            title: {en: "Protection of data in transit", de: "Schutz der Datenübertragung"}
            text:
              en: "Is data protected against being read, changed or lost while it is sent?"
              de: "Sind Daten bei der Übertragung davor geschützt, mitgelesen oder verändert zu werden oder verloren zu gehen?"
            guidance:
              en: "Outsiders may be able to read or alter an ordinary e-mail attachment in transit. Ask how a customer list gets to a partner, and how payment files get to the bank. Would a changed or missing file be noticed?"
              de: "Einen gewöhnlichen E-Mail-Anhang können Unbefugte unter Umständen unterwegs lesen oder ändern. Fragen, wie eine Kundenliste zu einem Partner und eine Zahlungsdatei zur Bank gelangt. Fiele eine veränderte oder fehlende Datei auf?"
            anchors:
              partial:
                en: "Confidential files are sent as ordinary e-mail attachments."
                de: "Vertrauliche Dateien werden als gewöhnliche E-Mail-Anhänge verschickt."
              risk-informed:
                en: "Connections to important systems are encrypted, so no one can read along. For files, employees have no approved way of sending them."
                de: "Verbindungen zu wichtigen Systemen sind verschlüsselt, sodass niemand mitlesen kann. Für Dateien gibt es keinen genehmigten Weg."
              repeatable:
                en: "Under written rules, confidential data is always sent encrypted, and important transfers are checked for changes and failures. Employees use an approved way of sharing files."
                de: "Nach schriftlichen Regeln werden vertrauliche Daten immer verschlüsselt gesendet und wichtige Übertragungen auf Veränderungen und Abbrüche geprüft. Beschäftigte teilen Dateien auf einem genehmigten Weg."
              adaptive:
                en: "If data is sent without protection, this is noticed automatically and corrected within days."
                de: "Werden Daten ungeschützt gesendet, fällt das automatisch auf und wird innerhalb von Tagen behoben."
            recommendation:
              partial:
                en: "Allow only encrypted connections from the internet, and give employees one secure way to send files."
                de: "Aus dem Internet nur verschlüsselte Verbindungen zulassen und einen sicheren Weg zum Versand von Dateien bereitstellen."
              risk-informed:
                en: "List all ways in which important data is sent. Encrypt those that aren't protected yet, and have changed or failed transfers reported."
                de: "Alle Wege auflisten, auf denen wichtige Daten übertragen werden. Die ungeschützten verschlüsseln und veränderte oder abgebrochene Übertragungen melden lassen."
              repeatable:
                en: "Have it noticed automatically when data is sent without protection, and correct each case."
                de: "Automatisch erkennen lassen, wenn Daten ungeschützt gesendet werden, und jeden Fall beheben."
          - id: PR.DS-10
            kind: subcategory
            ref: PR.DS-10
            assessable: true
            scale: tier
            title: {en: "Protection of data in use", de: "Datensicherheit bei der Verarbeitung"}
            text:
              en: "Is data protected against being read, changed or lost while people and software are working with it?"
              de: "Sind Daten vor Einsicht, Veränderung und Verlust geschützt, während Menschen und Programme damit arbeiten?"
            guidance:
              en: "Look for unlocked screens, exported lists on private drives, and real customer data in test systems. Ask whether one application can read or change the data that another is processing."
              de: "Auf nicht gesperrte Bildschirme achten, auf exportierte Listen in privaten Ordnern und auf echte Kundendaten in Testsystemen. Fragen, ob ein Programm Daten lesen oder ändern kann, die ein anderes gerade verarbeitet."
            anchors:
              partial:
                en: "Screens stay unlocked, and real data is copied for tests."
                de: "Bildschirme bleiben entsperrt, und echte Daten werden für Tests kopiert."
              risk-informed:
                en: "Screens lock automatically, and important software limits what can be exported. Some tests still use real data."
                de: "Bildschirme sperren sich automatisch, und wichtige Programme begrenzen, was sich exportieren lässt. Einige Tests nutzen noch echte Daten."
              repeatable:
                en: "Written rules cover screens, exported lists, test data and keeping applications apart. Systems enforce them, and this is checked at least once a year."
                de: "Schriftliche Regeln gelten für Bildschirme, exportierte Listen, Testdaten und die Trennung von Programmen. Die Systeme setzen sie durch, und das wird mindestens jährlich geprüft."
              adaptive:
                en: "If someone copies an unusual amount of data, an alarm is raised. The rules are improved afterwards."
                de: "Kopiert jemand ungewöhnlich viele Daten, gibt es einen Alarm. Danach werden die Regeln verbessert."
            recommendation:
              partial:
                en: "Remove real data from test systems, and lock screens automatically."
                de: "Echte Daten aus Testsystemen entfernen und Bildschirme automatisch sperren."
              risk-informed:
                en: "Write rules for exported lists, test data and keeping applications apart, and set up all systems accordingly."
                de: "Regeln für exportierte Listen, Testdaten und die Trennung von Programmen festlegen und alle Systeme entsprechend einrichten."
              repeatable:
                en: "Have an alarm raised when someone copies an unusual amount of data, and improve the rules after each case."
                de: "Einen Alarm einrichten, wenn jemand ungewöhnlich viele Daten kopiert, und die Regeln nach jedem Fall verbessern."
          - id: PR.DS-11
            kind: subcategory
            ref: PR.DS-11
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            evidence: {kind: restore-record, max_age_days: 365}
            title: {en: "Backups", de: "Datensicherung"}
            text:
              en: "Could you restore lost data from backup copies?"
              de: "Ließen sich verlorene Daten aus Sicherungskopien wiederherstellen?"
            guidance:
              en: "Such copies are called backups. Ask when a restore was last tested, and how long it took. Ask whether someone with a stolen administrator password could delete all copies."
              de: "Solche Kopien heißen Backups. Fragen, wann die Wiederherstellung zuletzt getestet wurde und wie lange sie dauerte. Fragen, ob sich mit einem gestohlenen Administratorpasswort alle Kopien löschen ließen."
            anchors:
              partial:
                en: "The copies are incomplete, and no one has tried to restore them."
                de: "Die Kopien sind unvollständig, und niemand hat versucht, sie wiederherzustellen."
              risk-informed:
                en: "Important systems are backed up. Single files have been restored, but hardly ever a complete system."
                de: "Wichtige Systeme werden gesichert. Einzelne Dateien wurden wiederhergestellt, vollständige Systeme kaum je."
              repeatable:
                en: "A written plan covers all important data. One copy is kept where attackers can't reach it. At least once a year, complete systems are restored as a test."
                de: "Ein schriftlicher Plan umfasst alle wichtigen Daten. Eine Kopie liegt dort, wo Angreifer sie nicht erreichen. Mindestens jährlich werden zum Test vollständige Systeme wiederhergestellt."
              adaptive:
                en: "A failed backup is noticed within a day. Restore times are measured against what is needed, and are being shortened."
                de: "Ein fehlgeschlagenes Backup fällt innerhalb eines Tages auf. Es wird gemessen, ob die Wiederherstellung schnell genug ist, und sie wird beschleunigt."
            recommendation:
              partial:
                en: "Restore one important system from backup, and keep one copy that no network account can delete."
                de: "Ein wichtiges System aus dem Backup wiederherstellen und eine Kopie aufbewahren, die kein Konto im Netz löschen kann."
              risk-informed:
                en: "Define a backup plan for all important data, and schedule a yearly restore test of a complete system."
                de: "Einen Backup-Plan für alle wichtigen Daten festlegen und jährlich die Wiederherstellung eines vollständigen Systems testen."
              repeatable:
                en: "Compare how long the last restore took with how long it may take. If it was too slow, change what cost the most time."
                de: "Vergleichen, wie lange die letzte Wiederherstellung dauerte und wie lange sie dauern darf. War sie zu langsam, das ändern, was am meisten Zeit gekostet hat."
      - id: PR.PS
        kind: category
        ref: PR.PS
        text: {en: "Platform Security", de: "Plattformsicherheit"}
        guidance:
          en: "Keeping devices and software up to date and securely set up."
          de: "Geräte und Software aktuell halten und sicher einstellen."
        children:
          - id: PR.PS-01
            kind: subcategory
            ref: PR.PS-01
            assessable: true
            scale: tier
            title: {en: "Secure configuration", de: "Sichere Konfiguration"}
            text:
              en: "Are all IT systems configured securely?"
              de: "Sind alle IT-Systeme sicher konfiguriert?"
            guidance:
              en: "An example is that the manufacturer's default password has been changed. Ask for the written rules for a laptop, a server and an online service, and compare one of each with them."
              de: "Dazu gehört, dass das Standardpasswort des Herstellers geändert ist. Nach den schriftlichen Vorgaben für Laptop, Server und Online-Dienst fragen und je ein Beispiel damit vergleichen."
            anchors:
              partial:
                en: "Each administrator sets up systems differently, and insecure default settings remain."
                de: "Systeme werden je nach Person unterschiedlich eingerichtet, und unsichere Standardeinstellungen bleiben bestehen."
              risk-informed:
                en: "Important systems have agreed secure settings. Others are known to differ."
                de: "Wichtige Systeme haben vereinbarte, sichere Einstellungen. Dass andere davon abweichen, ist bekannt."
              repeatable:
                en: "For every kind of system, written rules say which settings are secure. Regular checks find differences, and these are corrected by a set date."
                de: "Für jede Art von System ist schriftlich festgehalten, welche Einstellungen sicher sind. Regelmäßige Prüfungen finden Abweichungen, und diese werden innerhalb einer Frist behoben."
              adaptive:
                en: "Wrong settings are noticed automatically and corrected within days. The rules are updated after incidents and when new security flaws become known."
                de: "Falsche Einstellungen fallen automatisch auf und werden innerhalb von Tagen korrigiert. Die Vorgaben werden nach Vorfällen und bei neuen Sicherheitslücken angepasst."
            recommendation:
              partial:
                en: "Define the ten most important security settings for the most common type of system, and apply them."
                de: "Für die häufigste Art von System die zehn wichtigsten Sicherheitseinstellungen festlegen und anwenden."
              risk-informed:
                en: "Define and apply security settings for the remaining kinds of system, and check a few of them every quarter."
                de: "Sicherheitseinstellungen für die übrigen Arten von Systemen festlegen, anwenden und vierteljährlich einige davon prüfen."
              repeatable:
                en: "Have settings checked automatically, and improve the rules after each incident that they didn't prevent."
                de: "Einstellungen automatisch prüfen lassen und die Vorgaben nach jedem Vorfall verbessern, den sie nicht verhindert haben."
          - id: PR.PS-02
            kind: subcategory
            ref: PR.PS-02
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Security updates", de: "Sicherheitsupdates"}
            text:
              en: "Does all software get security updates in time, and is it replaced or removed when they end?"
              de: "Erhält sämtliche Software rechtzeitig Sicherheitsupdates, und wird sie ersetzt oder entfernt, wenn es keine mehr gibt?"
            guidance:
              en: "These updates correct mistakes in software that attackers could use. Ask how many are overdue, and which software is so old that its manufacturer no longer provides any."
              de: "Diese Updates beheben Fehler in Software, die Angreifer ausnutzen könnten. Fragen, wie viele überfällig sind und welche Software so alt ist, dass der Hersteller keine mehr liefert."
            anchors:
              partial:
                en: "Updates are installed when there is time. Some software no longer gets any, and no one knows how much."
                de: "Updates werden installiert, wenn Zeit ist. Ein Teil der Software erhält keine mehr, und niemand weiß, wie viel."
              risk-informed:
                en: "Important systems get updates quickly. Others have to wait, and some old software remains."
                de: "Wichtige Systeme erhalten Updates schnell. Andere müssen warten, und manche alte Software bleibt im Einsatz."
              repeatable:
                en: "All systems get updates within written deadlines. Software without updates is replaced, removed or cut off from the network."
                de: "Alle Systeme erhalten Updates innerhalb schriftlicher Fristen. Software ohne Updates wird ersetzt, entfernt oder vom Netz getrennt."
              adaptive:
                en: "The time to install updates is measured and is getting shorter. If attackers are already exploiting a flaw elsewhere, the deadline is shortened."
                de: "Es wird gemessen, wie lange Updates dauern, und es geht immer schneller. Nutzen Angreifer eine Lücke bei anderen Organisationen bereits aus, wird die Frist verkürzt."
            recommendation:
              partial:
                en: "Enable automatic updates where possible, and list software that no longer gets any."
                de: "Wo möglich, automatische Updates aktivieren und Software auflisten, die keine mehr erhält."
              risk-informed:
                en: "Set deadlines for updates on all systems, shorter ones for urgent updates. Plan how to replace software that no longer gets any."
                de: "Für Updates auf allen Systemen Fristen setzen, kürzere für dringende. Den Ersatz von Software planen, die keine mehr erhält."
              repeatable:
                en: "Measure how long updates take, and remove the main cause of delay."
                de: "Messen, wie lange Updates dauern, und die Hauptursache für Verzögerungen beseitigen."
          - id: PR.PS-03
            kind: subcategory
            ref: PR.PS-03
            assessable: true
            scale: tier
            title: {en: "Hardware maintenance and disposal", de: "Wartung und Entsorgung von Geräten"}
            text:
              en: "Is IT equipment maintained, replaced in time and scrapped safely?"
              de: "Werden IT-Geräte gewartet, rechtzeitig ersetzt und sicher entsorgt?"
            guidance:
              en: "Ask for the oldest device that important work depends on. Ask for proof that the data on the last scrapped devices was erased."
              de: "Nach dem ältesten Gerät fragen, von dem wichtige Arbeit abhängt. Nach dem Nachweis fragen, dass die Daten auf den zuletzt entsorgten Geräten gelöscht wurden."
            anchors:
              partial:
                en: "Devices run until they break, and some are scrapped with data still on them."
                de: "Geräte laufen, bis sie ausfallen, und einige werden mit Daten entsorgt."
              risk-informed:
                en: "Important devices are maintained and replaced in time. There are no rules for scrapping."
                de: "Wichtige Geräte werden rechtzeitig gewartet und ersetzt. Für die Entsorgung gibt es keine Regeln."
              repeatable:
                en: "A written plan says when all devices are maintained, replaced and scrapped. For each scrapped device, there is proof that its data was erased."
                de: "Ein schriftlicher Plan legt fest, wann alle Geräte gewartet, ersetzt und entsorgt werden. Für jedes entsorgte Gerät gibt es einen Löschnachweis."
              adaptive:
                en: "The organisation knows in advance when devices will stop receiving updates or are likely to fail. They are replaced before that."
                de: "Es ist im Voraus bekannt, wann Geräte keine Updates mehr erhalten oder wahrscheinlich ausfallen. Vorher werden sie ersetzt."
            recommendation:
              partial:
                en: "List devices that no longer receive updates, and plan to replace them or cut them off from the network."
                de: "Geräte auflisten, die keine Updates mehr erhalten, und planen, sie zu ersetzen oder vom Netz zu trennen."
              risk-informed:
                en: "Decide after how many years each kind of device is replaced and how it is scrapped, and record that its data was erased."
                de: "Festlegen, nach wie vielen Jahren jede Art von Gerät ersetzt und wie sie entsorgt wird, und jede Löschung nachweisen."
              repeatable:
                en: "List which devices will stop getting updates in the next two years, and include their replacement in the budget."
                de: "Auflisten, welche Geräte in den nächsten zwei Jahren keine Updates mehr erhalten, und ihren Ersatz im Budget vorsehen."
          - id: PR.PS-04
            kind: subcategory
            ref: PR.PS-04
            assessable: true
            scale: tier
            title: {en: "Security logging", de: "Protokollierung"}
            text:
              en: "Do IT systems record who did what, and are these records available for ongoing monitoring?"
              de: "Zeichnen IT-Systeme auf, wer was getan hat, und stehen diese Aufzeichnungen für die laufende Überwachung bereit?"
            guidance:
              en: "Systems record this in files called logs. Ask who signed in to an important system 90 days ago, and note how long it takes to find out."
              de: "Systeme zeichnen das in sogenannten Protokollen auf. Fragen, wer sich vor 90 Tagen an einem wichtigen System angemeldet hat, und festhalten, wie lange die Antwort dauert."
            anchors:
              partial:
                en: "Each system keeps its own records and soon overwrites them."
                de: "Jedes System führt eigene Aufzeichnungen und überschreibt sie bald wieder."
              risk-informed:
                en: "Important systems send their records to one place. What they record and for how long it is kept differs."
                de: "Wichtige Systeme senden ihre Aufzeichnungen an eine zentrale Stelle. Was sie aufzeichnen und wie lange, ist unterschiedlich."
              repeatable:
                en: "Written rules say what every system records, and for how long this is kept. The records go straight to one place, where they can be monitored but not changed."
                de: "Es ist schriftlich festgehalten, was jedes System aufzeichnet und wie lange das aufbewahrt wird. Die Aufzeichnungen gehen sofort an eine zentrale Stelle, wo sie sich auswerten, aber nicht ändern lassen."
              adaptive:
                en: "If a system stops recording, an alarm is raised. Anything found to be missing after an incident is logged from then on."
                de: "Zeichnet ein System nichts mehr auf, gibt es einen Alarm. Hat nach einem Vorfall etwas gefehlt, wird es künftig aufgezeichnet."
            recommendation:
              partial:
                en: "Have important systems record who signs in and what administrators do, and collect the records in one place."
                de: "Wichtige Systeme aufzeichnen lassen, wer sich anmeldet und was Administratoren tun, und die Aufzeichnungen an einer Stelle sammeln."
              risk-informed:
                en: "Decide what all systems record and how long this is kept, and make sure that no one can change the records."
                de: "Festlegen, was alle Systeme aufzeichnen und wie lange das aufbewahrt wird, und die Aufzeichnungen vor Änderungen schützen."
              repeatable:
                en: "Have an alarm raised when a system stops recording, and check after each incident which information was missing."
                de: "Einen Alarm einrichten, wenn ein System nichts mehr aufzeichnet, und nach jedem Vorfall prüfen, welche Informationen fehlten."
          - id: PR.PS-05
            kind: subcategory
            ref: PR.PS-05
            assessable: true
            scale: tier
            title: {en: "Blocking of unapproved software", de: "Sperre nicht genehmigter Software"}
            text:
              en: "Can only approved software be started on employees' computers?"
              de: "Lässt sich auf den Computern der Beschäftigten nur genehmigte Software starten?"
            guidance:
              en: "Other software may contain viruses. Ask whether an ordinary user can install some, and what happens to software downloaded from the internet."
              de: "Andere Programme können Viren enthalten. Fragen, ob Beschäftigte ohne besondere Rechte eines installieren können und was mit einem Programm aus dem Internet geschieht."
            anchors:
              partial:
                en: "Employees can install and start any software."
                de: "Beschäftigte können jedes Programm installieren und starten."
              risk-informed:
                en: "Most employees can't install software, but can still start what they have downloaded."
                de: "Die meisten Beschäftigten können nichts installieren, aber heruntergeladene Programme trotzdem starten."
              repeatable:
                en: "Only approved software can be installed and started. Exceptions are approved, recorded and have an end date."
                de: "Nur genehmigte Programme lassen sich installieren und starten. Ausnahmen sind genehmigt, festgehalten und befristet."
              adaptive:
                en: "Reports of blocked software are reviewed. The list of approved software changes when new dangers appear or people need something else."
                de: "Es wird geprüft, welche Programme blockiert wurden. Die Liste der genehmigten ändert sich bei neuen Gefahren oder wenn Beschäftigte etwas anderes brauchen."
            recommendation:
              partial:
                en: "Remove administrator rights from everyday accounts, and stop downloaded software from starting."
                de: "Alltagskonten die Administratorrechte entziehen und Programme aus Download-Ordnern blockieren."
              risk-informed:
                en: "Publish a list of approved software, and block everything else on managed devices."
                de: "Eine Liste freigegebener Software veröffentlichen und alles andere auf verwalteten Geräten blockieren."
              repeatable:
                en: "Review blocked attempts every month, and approve or replace what employees really need."
                de: "Blockierte Versuche monatlich durchgehen und freigeben oder ersetzen, was wirklich gebraucht wird."
          - id: PR.PS-06
            kind: subcategory
            ref: PR.PS-06
            assessable: true
            scale: tier
            title: {en: "Secure software development", de: "Sichere Softwareentwicklung"}
            text:
              en: "If software is developed for you, is security part of every step, from design to maintenance?"
              de: "Gehört Sicherheit zu jedem Schritt vom Entwurf bis zur Pflege, wenn Software für die Organisation entwickelt wird?"
            guidance:
              en: "This applies to your own developers and to other companies. Ask who checked the latest version, and who decided about problems that were still open."
              de: "Das gilt für eigene Entwickler und für andere Firmen. Fragen, wer die neueste Version geprüft hat und wer über noch offene Mängel entschieden hat."
            anchors:
              partial:
                en: "Security depends on the developer. Customers or attackers find the flaws."
                de: "Die Sicherheit hängt davon ab, wer entwickelt. Lücken finden Kunden oder Angreifer."
              risk-informed:
                en: "Important software is checked before major versions. Flaws are fixed if there is time."
                de: "Wichtige Software wird vor größeren Versionen geprüft. Lücken werden geschlossen, wenn Zeit ist."
              repeatable:
                en: "Written rules say what to do for security, from the first plan to the finished software. They also apply to other companies. Software with serious flaws isn't released."
                de: "Schriftliche Regeln legen fest, was vom ersten Plan bis zum fertigen Programm für die Cybersicherheit zu tun ist. Sie gelten auch für andere Firmen. Software mit schweren Lücken geht nicht in Betrieb."
              adaptive:
                en: "If the same kind of mistake keeps occurring, tools or training prevent it. The rules are improved whenever a flaw is found in software in use."
                de: "Kommt dieselbe Art von Fehler öfter vor, verhindern ihn Werkzeuge oder Schulungen. Die Regeln werden verbessert, sobald im Einsatz eine Lücke auftaucht."
            recommendation:
              partial:
                en: "Have every change to the most important software checked by a second person and automatically for security flaws."
                de: "Jede Änderung an der wichtigsten Software von einer zweiten Person und automatisch auf Sicherheitslücken prüfen lassen."
              risk-informed:
                en: "Have software changes checked in all teams and at companies that develop for you, and decide which flaws stop a new version."
                de: "Softwareänderungen in allen Teams und bei beauftragten Firmen prüfen lassen und festlegen, welche Lücken eine neue Version aufhalten."
              repeatable:
                en: "Find out which kind of flaw is the most common, and prevent it with training or a ready-made solution for all developers."
                de: "Die häufigste Art von Fehler ermitteln und mit Schulungen oder einer fertigen Lösung für alle Entwickler verhindern."
      - id: PR.IR
        kind: category
        ref: PR.IR
        text: {en: "Technology Infrastructure Resilience", de: "Resilienz der technischen Infrastruktur"}
        guidance:
          en: "Networks, sites and systems that keep working despite attacks, failures and heavy use."
          de: "Netze, Standorte und Systeme, die trotz Angriffen, Ausfällen und hoher Last weiterlaufen."
        children:
          - id: PR.IR-01
            kind: subcategory
            ref: PR.IR-01
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Network protection and segmentation", de: "Netzschutz und Segmentierung"}
            text:
              en: "Are your networks protected against unauthorised access, both from outside and from a hacked computer inside?"
              de: "Sind die Netze vor unbefugtem Zugriff geschützt, von außen wie von einem gehackten Computer im Inneren?"
            guidance:
              en: "Ask what can be reached from the internet, and whether an unknown device can join the network. Ask whether an ordinary office computer can reach the backup copies or the machines in production."
              de: "Fragen, was aus dem Internet erreichbar ist und ob ein fremdes Gerät ins Netz kommt. Fragen, ob ein gewöhnlicher Bürorechner die Sicherungskopien oder die Maschinen in der Produktion erreicht."
            anchors:
              partial:
                en: "An ordinary office computer can reach almost everything, even the backup copies."
                de: "Ein gewöhnlicher Bürorechner erreicht fast alles, sogar die Sicherungskopien."
              risk-informed:
                en: "Important systems are in separate parts of the network. No one checks which connections between them are still needed."
                de: "Wichtige Systeme stehen in eigenen Netzbereichen. Welche Verbindungen dazwischen noch nötig sind, prüft niemand."
              repeatable:
                en: "According to a written plan, offices, servers, production and backup copies are separated from each other and from the internet. Only approved devices and connections are allowed, and this is checked at least once a year."
                de: "Nach einem schriftlichen Plan sind Büros, Server, Produktion und Sicherungskopien voneinander und vom Internet getrennt. Nur genehmigte Geräte und Verbindungen sind zugelassen, und das wird mindestens jährlich überprüft."
              adaptive:
                en: "Specialists regularly try to get from one part into another. Unexpected connections raise an alarm, and the plan is improved."
                de: "Fachleute versuchen regelmäßig, von einem Bereich in den anderen zu gelangen. Unerwartete Verbindungen lösen einen Alarm aus, und der Plan wird verbessert."
            recommendation:
              partial:
                en: "Separate administration and backup from the office network, and close unnecessary access from the internet."
                de: "Systemverwaltung und Backup vom Büronetz trennen und unnötigen Zugriff aus dem Internet schließen."
              risk-informed:
                en: "Document the devices and connections that each network needs, and block all others."
                de: "Festhalten, welche Geräte und Verbindungen jedes Netz braucht, und alle anderen sperren."
              repeatable:
                en: "Have specialists try to get from one part of the network into another, and correct what they find."
                de: "Fachleute versuchen lassen, von einem Teil des Netzes in einen anderen zu gelangen, und beheben, was sie finden."
          - id: PR.IR-02
            kind: subcategory
            ref: PR.IR-02
            assessable: true
            scale: tier
            title: {en: "Fire, water and power protection", de: "Schutz vor Feuer, Wasser, Stromausfall"}
            text:
              en: "Is IT equipment protected against fire, water, heat and power cuts?"
              de: "Sind IT-Geräte vor Feuer, Wasser, Hitze und Stromausfall geschützt?"
            guidance:
              en: "Look at the rooms with servers and network devices. Are there smoke detectors, cooling and emergency power? Are there water pipes above them?"
              de: "Räume mit Servern und Netzwerkgeräten ansehen. Gibt es Rauchmelder, Kühlung und Notstrom? Verlaufen Wasserleitungen darüber?"
            anchors:
              partial:
                en: "Equipment stands wherever there is space, without smoke detectors, cooling or emergency power."
                de: "Geräte stehen dort, wo Platz ist, ohne Rauchmelder, Kühlung oder Notstrom."
              risk-informed:
                en: "The main server room is protected. Other rooms with servers or network equipment aren't."
                de: "Der wichtigste Serverraum ist geschützt. Andere Räume mit Servern oder Netztechnik sind es nicht."
              repeatable:
                en: "Written rules on fire, water, heat and power apply to all sites. Alarms and emergency power are tested at least once a year."
                de: "Schriftliche Vorgaben zu Feuer, Wasser, Hitze und Strom gelten für alle Standorte. Alarme und Notstrom werden mindestens jährlich getestet."
              adaptive:
                en: "Sensors watch all rooms with IT equipment around the clock. Problems are solved before anything fails."
                de: "Sensoren überwachen alle Technikräume rund um die Uhr. Probleme werden behoben, bevor etwas ausfällt."
            recommendation:
              partial:
                en: "Inspect server and network rooms with a checklist, and fix what costs little."
                de: "Server- und Netzräume anhand einer Checkliste begehen und beheben, was wenig kostet."
              risk-informed:
                en: "Set requirements for all sites, and schedule yearly tests of alarms and backup power."
                de: "Anforderungen für alle Standorte festlegen und jährliche Tests von Alarmen und Notstrom einplanen."
              repeatable:
                en: "Install sensors with alerts in all equipment rooms, and find out the cause whenever something almost fails."
                de: "In allen Technikräumen Sensoren mit Alarm einbauen und nach jedem Beinahe-Ausfall die Ursache suchen."
          - id: PR.IR-03
            kind: subcategory
            ref: PR.IR-03
            assessable: true
            scale: tier
            title: {en: "IT resilience", de: "Ausfallsicherheit der IT"}
            text:
              en: "Do important IT systems keep running if a part of them fails?"
              de: "Laufen wichtige IT-Systeme weiter, wenn ein Teil davon ausfällt?"
            guidance:
              en: "Take one important system, such as the one for orders. Ask what happens if a server, the internet line or a whole building fails, and when this was last tested."
              de: "Ein wichtiges System auswählen, etwa das für Bestellungen. Fragen, was geschieht, wenn ein Server, die Internetleitung oder ein ganzes Gebäude ausfällt, und wann das zuletzt getestet wurde."
            anchors:
              partial:
                en: "Whether a system survives a fault becomes clear only when it happens."
                de: "Ob ein System eine Störung übersteht, zeigt sich erst im Ernstfall."
              risk-informed:
                en: "For the most important systems, there is a second device that takes over. This has rarely been tested."
                de: "Für die wichtigsten Systeme gibt es ein zweites Gerät, das einspringt. Getestet wurde das selten."
              repeatable:
                en: "Written rules say how long every important system may be down. Each is built accordingly and tested at least once a year."
                de: "Für jedes wichtige System ist schriftlich festgehalten, wie lange es ausfallen darf. Es ist danach gebaut und wird mindestens jährlich getestet."
              adaptive:
                en: "Tests include the loss of a whole site or supplier. Weak points are removed before they cause a failure."
                de: "Tests umfassen den Ausfall eines ganzen Standorts oder Lieferanten, und Schwachpunkte werden beseitigt, bevor sie zu einem Ausfall führen."
            recommendation:
              partial:
                en: "Take the most important system, list every part that has no replacement, and decide what to do about each."
                de: "Für das wichtigste System alle Teile auflisten, für die es keinen Ersatz gibt, und über jedes entscheiden."
              risk-informed:
                en: "Decide how long each important system may be down. This quarter, test whether the second device of one of them really takes over."
                de: "Festlegen, wie lange jedes wichtige System ausfallen darf. Noch in diesem Quartal bei einem davon testen, ob das zweite Gerät wirklich einspringt."
              repeatable:
                en: "Test what happens if a whole site or supplier fails, and correct the weakest point."
                de: "Testen, was beim Ausfall eines ganzen Standorts oder Lieferanten geschieht, und den schwächsten Punkt verbessern."
          - id: PR.IR-04
            kind: subcategory
            ref: PR.IR-04
            assessable: true
            scale: tier
            title: {en: "IT capacity planning", de: "IT-Kapazitätsplanung"}
            text:
              en: "Do IT systems have enough spare capacity to stay available?"
              de: "Haben die IT-Systeme genug Reserven, um verfügbar zu bleiben?"
            guidance:
              en: "Examples are storage space, the internet line, and people on call. Ask when something was last overloaded, and how it was noticed."
              de: "Beispiele sind Speicherplatz, die Internetleitung und Personal in Rufbereitschaft. Fragen, wann zuletzt etwas überlastet war und wie es auffiel."
            anchors:
              partial:
                en: "Shortages are noticed only when systems become slow or stop."
                de: "Engpässe fallen erst auf, wenn Systeme langsam werden oder stehen bleiben."
              risk-informed:
                en: "Storage and load of important systems are watched. The network and people on call aren't planned."
                de: "Speicher und Auslastung wichtiger Systeme werden beobachtet. Netz und Rufbereitschaft sind nicht geplant."
              repeatable:
                en: "For every important system, a limit says from which point more is needed. This is watched, and planned at least once a year."
                de: "Für jedes wichtige System ist schriftlich festgehalten, ab wann mehr nötig ist. Das wird beobachtet und mindestens jährlich geplant."
              adaptive:
                en: "Demand is forecast, and capacity is added before it runs short."
                de: "Der Bedarf wird vorausberechnet und gedeckt, bevor es eng wird."
            recommendation:
              partial:
                en: "Have a warning sent well before the storage or the network of an important system is full."
                de: "Rechtzeitig warnen lassen, bevor Speicher oder Netz eines wichtigen Systems voll sind."
              risk-informed:
                en: "Set such limits for all important systems, and plan every year with the departments how much will be needed."
                de: "Solche Grenzen für alle wichtigen Systeme festlegen und jährlich mit den Abteilungen planen, wie viel gebraucht wird."
              repeatable:
                en: "Work out from last year's figures how much will be needed, and add more before the next busy time."
                de: "Aus den Zahlen des letzten Jahres berechnen, wie viel gebraucht wird, und vor der nächsten Spitzenzeit erweitern."
  - id: DE
    kind: function
    ref: DE
    text: {en: "Detect", de: "Erkennen"}
    guidance:
      en: "Noticing cyber attacks and other problems early, and finding out what they mean."
      de: "Hackerangriffe und andere Probleme früh bemerken und herausfinden, was sie bedeuten."
    children:
      - id: DE.CM
        kind: category
        ref: DE.CM
        text: {en: "Continuous Monitoring", de: "Kontinuierliche Überwachung"}
        guidance:
          en: "Watching networks, buildings, users, suppliers and computers for signs of an attack."
          de: "Netze, Gebäude, Nutzung, Lieferanten und Computer auf Anzeichen eines Angriffs überwachen."
        children:
          - id: DE.CM-01
            kind: subcategory
            ref: DE.CM-01
            assessable: true
            scale: tier
            title: {en: "Network monitoring", de: "Netzüberwachung"}
            text:
              en: "Would someone notice a hacker in your network?"
              de: "Würde ein Hacker im Netz der Organisation bemerkt?"
            guidance:
              en: "Ask what would happen if a large amount of data left the network at night, or if an unknown device appeared in it."
              de: "Fragen, was geschähe, wenn nachts große Datenmengen das Netz verließen oder darin ein unbekanntes Gerät auftauchte."
            anchors:
              partial:
                en: "The network isn't watched. Problems are reported by users or outsiders."
                de: "Das Netz wird nicht überwacht. Probleme melden Beschäftigte oder Außenstehende."
              risk-informed:
                en: "What comes from and goes to the internet is recorded, and checked during working hours. Inside, the network isn't watched."
                de: "Was aus dem Internet kommt oder dorthin geht, wird aufgezeichnet und während der Arbeitszeit geprüft. Innerhalb wird das Netz nicht überwacht."
              repeatable:
                en: "According to a written plan, all parts of the network are watched, the important ones around the clock. Alarms reach a named person."
                de: "Nach einem schriftlichen Plan werden alle Teile des Netzes überwacht, die wichtigen rund um die Uhr. Alarme erreichen eine benannte Person."
              adaptive:
                en: "Specialists simulate attacks to see what is noticed. Whatever goes unnoticed is watched from then on."
                de: "Fachleute simulieren Angriffe, um zu sehen, was bemerkt wird. Was unbemerkt bleibt, wird künftig überwacht."
            recommendation:
              partial:
                en: "Collect the records of internet connections and remote access in one place, and have clear signs of an attack raise an alarm."
                de: "Die Aufzeichnungen über Internetverbindungen und Fernzugriffe an einer Stelle sammeln und bei deutlichen Anzeichen eines Angriffs Alarm auslösen lassen."
              risk-informed:
                en: "Document what is monitored and who receives alerts, and include the most important part that isn't watched yet."
                de: "Dokumentieren, was überwacht wird und wer Alarme erhält, und den wichtigsten Bereich aufnehmen, der noch nicht überwacht wird."
              repeatable:
                en: "Have specialists try out common attacks, and set up an alarm for each one that went unnoticed."
                de: "Fachleute gängige Angriffe ausprobieren lassen und für jeden unbemerkten einen Alarm einrichten."
          - id: DE.CM-02
            kind: subcategory
            ref: DE.CM-02
            assessable: true
            scale: tier
            title: {en: "Monitoring of premises", de: "Gebäudeüberwachung"}
            text:
              en: "Would someone notice a break-in or a fire in the server room?"
              de: "Würde ein Einbruch oder ein Brand im Serverraum bemerkt?"
            guidance:
              en: "Include other buildings and rooms with important equipment. Ask who gets the alarm at night, and what was done after the last alarm."
              de: "Das gilt auch für andere Gebäude und Räume mit wichtigen Geräten. Fragen, wer nachts den Alarm erhält und was nach dem letzten Alarm geschah."
            anchors:
              partial:
                en: "Buildings and rooms aren't watched. Break-ins and damage are discovered afterwards."
                de: "Gebäude und Räume werden nicht überwacht. Einbrüche und Schäden werden im Nachhinein entdeckt."
              risk-informed:
                en: "The main building has an alarm or cameras. Not every alarm is investigated."
                de: "Das Hauptgebäude hat eine Alarmanlage oder Kameras. Alarmen wird nicht immer nachgegangen."
              repeatable:
                en: "According to a written plan, all sensitive rooms are watched. Alarms reach a named person at any time, who investigates each one and records the result."
                de: "Nach einem schriftlichen Plan werden alle sensiblen Räume überwacht. Alarme erreichen jederzeit eine benannte Person, die jedem nachgeht und das Ergebnis festhält."
              adaptive:
                en: "Alarms are tested. Someone also looks for unusual entries, such as a badge used at 3 a.m., and protection is improved."
                de: "Alarme werden getestet. Auch ungewöhnliche Zutritte fallen auf, etwa ein Ausweis um drei Uhr nachts, und der Schutz wird verbessert."
            recommendation:
              partial:
                en: "Install an alarm on the doors of sensitive rooms, connect it to a named person, and test it."
                de: "An Türen sensibler Räume einen Alarm anbringen, der eine benannte Person erreicht, und ihn testen."
              risk-informed:
                en: "Define which areas are monitored and how quickly alarms must be followed up."
                de: "Festlegen, welche Bereiche überwacht werden und wie schnell Alarmen nachzugehen ist."
              repeatable:
                en: "Test the alarms twice a year, and check access records for entries at unusual times."
                de: "Alarme zweimal jährlich testen und Zutrittsprotokolle auf ungewöhnliche Zeiten durchsehen."
          - id: DE.CM-03
            kind: subcategory
            ref: DE.CM-03
            assessable: true
            scale: tier
            title: {en: "Detection of account misuse", de: "Erkennung von Kontomissbrauch"}
            text:
              en: "Would someone notice if accounts or IT systems were misused, whether by an employee or an attacker?"
              de: "Würde es auffallen, wenn Beschäftigte oder Angreifer Konten oder IT-Systeme missbrauchen?"
            guidance:
              en: "Ask what happens if an account signs in from two countries within an hour. Data protection law limits what may be watched; ask whether employees know what is watched."
              de: "Fragen, was geschieht, wenn sich ein Konto innerhalb einer Stunde aus zwei Ländern anmeldet. Der Datenschutz begrenzt, was überwacht werden darf; fragen, ob die Beschäftigten wissen, was überwacht wird."
            anchors:
              partial:
                en: "Misuse is discovered only after it has done damage."
                de: "Missbrauch wird erst entdeckt, wenn der Schaden eingetreten ist."
              risk-informed:
                en: "Sign-ins of administrators and from outside are checked now and then. Employees haven't been told what is watched."
                de: "Anmeldungen von Administratoren und von außen werden gelegentlich geprüft. Die Beschäftigten wissen nicht, was überwacht wird."
              repeatable:
                en: "Written rules say what is watched and why, and employees know this. Named people investigate alarms from all important systems."
                de: "Schriftliche Regeln legen fest, was warum überwacht wird, und die Beschäftigten wissen es. Benannte Personen gehen Alarmen aller wichtigen Systeme nach."
              adaptive:
                en: "Unusual behaviour is noticed automatically. False alarms are counted, and the rules change when attackers use new methods."
                de: "Ungewöhnliches Verhalten fällt automatisch auf. Fehlalarme werden gezählt, und die Regeln ändern sich, wenn Angreifer neue Methoden nutzen."
            recommendation:
              partial:
                en: "Have an alarm raised for sign-ins from two distant places and for new administrators. Tell employees what is watched and why."
                de: "Bei Anmeldungen von zwei weit entfernten Orten und bei neuen Administratorkonten Alarm auslösen lassen. Den Beschäftigten erklären, was warum überwacht wird."
              risk-informed:
                en: "Agree on monitoring rules with the privacy officer and employee representatives, and apply them to all important systems."
                de: "Regeln mit Datenschutz und Personalvertretung vereinbaren und auf alle wichtigen Systeme anwenden."
              repeatable:
                en: "Measure false alarms every month, and refine the rule that causes most of them."
                de: "Fehlalarme monatlich messen und die Regel verfeinern, die die meisten verursacht."
          - id: DE.CM-06
            kind: subcategory
            ref: DE.CM-06
            assessable: true
            scale: tier
            title: {en: "Monitoring of service providers", de: "Überwachung von Dienstleistern"}
            text:
              en: "Do you watch what suppliers do in your IT systems, and the online services that they run for you?"
              de: "Wird überwacht, was Lieferanten in den IT-Systemen der Organisation tun und was in den von ihnen betriebenen Diensten geschieht?"
            guidance:
              en: "An example is a company that maintains a machine over the internet. Ask about its last visit: who allowed it, who watched, and when did it end? Also ask who would notice something unusual in a cloud service."
              de: "Beispiel: eine Firma, die eine Maschine über das Internet wartet. Nach ihrem letzten Zugriff fragen: Wer hat ihn erlaubt, wer hat zugesehen, und wann endete er? Außerdem fragen, wer Ungewöhnliches in einem Cloud-Dienst bemerken würde."
            anchors:
              partial:
                en: "Suppliers can connect at any time, and no one sees what they do."
                de: "Lieferanten können sich jederzeit verbinden, und niemand sieht, was sie tun."
              risk-informed:
                en: "What suppliers do in important systems is recorded. The records are read only when there is a problem."
                de: "Was Lieferanten in wichtigen Systemen tun, wird aufgezeichnet. Gelesen werden die Aufzeichnungen nur bei Problemen."
              repeatable:
                en: "Suppliers have to ask for access each time, and it ends after a set time. The records of their work and of important outside services are checked regularly."
                de: "Lieferanten müssen jeden Zugriff anfragen, und er endet nach einer festen Zeit. Die Aufzeichnungen ihrer Arbeit und wichtiger externer Dienste werden regelmäßig geprüft."
              adaptive:
                en: "If a supplier does something unusual, an alarm is raised and access can be stopped at once. The rules are made stricter if necessary."
                de: "Tut ein Lieferant etwas Ungewöhnliches, gibt es einen Alarm, und der Zugriff lässt sich sofort beenden. Die Regeln werden bei Bedarf verschärft."
            recommendation:
              partial:
                en: "List all supplier connections, open them only on request, and record each session."
                de: "Alle Verbindungen von Lieferanten auflisten, nur auf Anfrage öffnen und jede Sitzung aufzeichnen."
              risk-informed:
                en: "Apply the rule to all suppliers, and review their sessions every month. Include important cloud services in the regular check of records."
                de: "Die Regel auf alle Lieferanten anwenden und ihre Sitzungen monatlich überprüfen. Wichtige Cloud-Dienste in die regelmäßige Prüfung der Aufzeichnungen einbeziehen."
              repeatable:
                en: "Set alerts for unusual supplier activity, and practise cutting off a connection."
                de: "Alarme für ungewöhnliche Aktivitäten von Lieferanten einrichten und das Trennen einer Verbindung üben."
          - id: DE.CM-09
            kind: subcategory
            ref: DE.CM-09
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Device and cloud monitoring", de: "Überwachung von Geräten und Cloud"}
            text:
              en: "Would someone notice an attack on a single computer or online service?"
              de: "Würde ein Angriff auf einen einzelnen Computer oder Online-Dienst bemerkt?"
            guidance:
              en: "Special software watches for viruses and unusual changes. Ask which computers don't have it, and who reads its warnings."
              de: "Dafür gibt es Programme, die auf Viren und ungewöhnliche Änderungen achten. Fragen, welche Computer keines haben und wer die Warnungen liest."
            anchors:
              partial:
                en: "Computers have virus protection at most, and no one reads its warnings."
                de: "Computer haben höchstens einen Virenschutz, und niemand liest dessen Warnungen."
              risk-informed:
                en: "Important servers and most computers are watched. Online services and special devices, such as machines, aren't."
                de: "Wichtige Server und die meisten Computer werden überwacht. Online-Dienste und besondere Geräte, etwa Maschinen, nicht."
              repeatable:
                en: "According to a written plan, all systems are watched, except for a few approved ones. Alarms reach a named person, for important systems around the clock."
                de: "Nach einem schriftlichen Plan werden alle Systeme überwacht, bis auf wenige genehmigte Ausnahmen. Alarme erreichen eine benannte Person, bei wichtigen Systemen rund um die Uhr."
              adaptive:
                en: "Systems that aren't watched are found automatically. Specialists simulate attacks to see what is noticed, and improve the alarms."
                de: "Nicht überwachte Systeme werden automatisch gefunden. Fachleute simulieren Angriffe, um zu sehen, was bemerkt wird, und verbessern die Alarme."
            recommendation:
              partial:
                en: "Install such software on all computers and servers that can run it, and list those that can't."
                de: "Solche Software auf allen geeigneten Computern und Servern installieren und die übrigen auflisten."
              risk-informed:
                en: "Extend monitoring to cloud services and special-purpose systems, and define who responds to alerts."
                de: "Die Überwachung auf Cloud-Dienste und Spezialsysteme ausweiten und festlegen, wer auf Alarme reagiert."
              repeatable:
                en: "Have specialists try out an attack on one server and one computer, and set up alarms for what went unnoticed."
                de: "Fachleute auf einem Server und einem Computer einen Angriff ausprobieren lassen und für Unbemerktes Alarme einrichten."
      - id: DE.AE
        kind: category
        ref: DE.AE
        text: {en: "Adverse Event Analysis", de: "Analyse verdächtiger Ereignisse"}
        guidance:
          en: "Finding out whether something suspicious is an attack."
          de: "Herausfinden, ob etwas Verdächtiges ein Angriff ist."
        children:
          - id: DE.AE-02
            kind: subcategory
            ref: DE.AE-02
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Investigation of security alerts", de: "Untersuchung von Sicherheitsalarmen"}
            text:
              en: "Does someone investigate suspicious events in IT systems?"
              de: "Wird verdächtigen Ereignissen in IT-Systemen nachgegangen?"
            guidance:
              en: "An example is a sign-in at an unusual hour. Take the last three alarms: who looked into them, what was found, and where is it recorded?"
              de: "Beispiel: eine Anmeldung zu ungewöhnlicher Zeit. Die letzten drei Alarme ansehen: Wer ist ihnen nachgegangen, was kam heraus, und wo steht es?"
            anchors:
              partial:
                en: "Suspicious events are investigated only if someone happens to notice them and has time."
                de: "Verdächtigem wird nur nachgegangen, wenn es zufällig jemand bemerkt und Zeit hat."
              risk-informed:
                en: "Alarms from important systems are investigated during working hours. Everyone does this differently, and results are rarely recorded."
                de: "Alarmen wichtiger Systeme wird während der Arbeitszeit nachgegangen. Alle tun das auf ihre Weise, und Ergebnisse werden selten festgehalten."
              repeatable:
                en: "Written rules for all systems say who investigates an alarm, how, and how quickly. Results are recorded."
                de: "Für alle Systeme ist schriftlich festgehalten, wer einem Alarm wie und wie schnell nachgeht. Ergebnisse werden festgehalten."
              adaptive:
                en: "The time to investigate an alarm and the rate of false alarms are measured. Both are improving."
                de: "Es wird gemessen, wie lange die Untersuchung dauert und wie oft ein Alarm falsch ist. Beides wird besser."
            recommendation:
              partial:
                en: "Decide who looks into alarms, and have them write one sentence on the cause of each."
                de: "Festlegen, wer Alarmen nachgeht, und zu jedem einen Satz zur Ursache aufschreiben lassen."
              risk-informed:
                en: "Write a procedure with response times, and apply it to all monitored systems."
                de: "Ein Verfahren mit Reaktionszeiten schreiben und auf alle überwachten Systeme anwenden."
              repeatable:
                en: "Measure every month how long this takes and how many alarms are false, and change the one that helps least."
                de: "Monatlich messen, wie lange das dauert und wie viele Alarme falsch sind, und den Alarm mit dem geringsten Nutzen ändern."
          - id: DE.AE-03
            kind: subcategory
            ref: DE.AE-03
            assessable: true
            scale: tier
            title: {en: "Correlation of security events", de: "Verknüpfung von Sicherheitsereignissen"}
            text:
              en: "Does someone check whether suspicious events in different systems belong together?"
              de: "Wird geprüft, ob verdächtige Ereignisse in verschiedenen Systemen zusammengehören?"
            guidance:
              en: "A fake e-mail, a sign-in at night and a large download may be three steps of one attack. Ask IT how it would notice this."
              de: "Eine gefälschte E-Mail, eine Anmeldung bei Nacht und ein großer Download können drei Schritte eines Angriffs sein. Die IT fragen, wie das auffiele."
            anchors:
              partial:
                en: "Each system is looked at separately."
                de: "Jedes System wird für sich betrachtet."
              risk-informed:
                en: "After serious events, people compare the records of several systems by hand."
                de: "Nach schweren Ereignissen werden die Aufzeichnungen mehrerer Systeme von Hand verglichen."
              repeatable:
                en: "The records of all important systems are in one place, and written rules help to find connections. All clocks show the same time."
                de: "Die Aufzeichnungen aller wichtigen Systeme liegen an einer Stelle, und schriftliche Regeln helfen, Zusammenhänge zu finden. Alle Uhren zeigen dieselbe Zeit."
              adaptive:
                en: "The rules that link events are tested with simulated attacks and extended after each incident."
                de: "Die Regeln zur Verknüpfung von Ereignissen werden mit simulierten Angriffen getestet und nach jedem Vorfall erweitert."
            recommendation:
              partial:
                en: "Collect the records of sign-ins, computers and networks in one place, and make sure that all clocks show the same time."
                de: "Die Aufzeichnungen über Anmeldungen, Computer und Netze an einer Stelle sammeln und alle Uhren auf dieselbe Zeit stellen."
              risk-informed:
                en: "Add the remaining critical systems, and write rules that link related events."
                de: "Die übrigen kritischen Systeme aufnehmen und Regeln schreiben, die zusammengehörige Ereignisse verknüpfen."
              repeatable:
                en: "Go through the last incident step by step, and add rules that would have shown the connection."
                de: "Den letzten Vorfall Schritt für Schritt durchgehen und Regeln ergänzen, die den Zusammenhang gezeigt hätten."
          - id: DE.AE-04
            kind: subcategory
            ref: DE.AE-04
            assessable: true
            scale: tier
            title: {en: "Early impact estimate", de: "Erste Schadenseinschätzung"}
            text:
              en: "When something suspicious happens in IT, do you estimate how far it reaches and how much damage it could do?"
              de: "Wird bei etwas Verdächtigem in der IT eingeschätzt, wie weit es reicht und wie viel Schaden es anrichten könnte?"
            guidance:
              en: "Take the last case. Ask how it was found out which systems, data and people were affected."
              de: "Den letzten Fall ansehen und fragen, wie ermittelt wurde, welche Systeme, Daten und Personen betroffen waren."
            anchors:
              partial:
                en: "The impact becomes clear only when the damage is done."
                de: "Die Folgen zeigen sich erst, wenn der Schaden eingetreten ist."
              risk-informed:
                en: "In serious cases, experienced people estimate the impact. They don't write down how."
                de: "In schweren Fällen schätzen erfahrene Fachleute die Folgen ab. Wie, halten sie nicht fest."
              repeatable:
                en: "In every important case, the same documented method is used to estimate which systems and data are affected. The result is recorded."
                de: "In jedem wichtigen Fall wird auf dieselbe, schriftlich festgelegte Weise eingeschätzt, welche Systeme und Daten betroffen sind. Das Ergebnis wird festgehalten."
              adaptive:
                en: "Later, the estimate is compared with what really happened, and the method is improved."
                de: "Später wird die Einschätzung mit dem verglichen, was tatsächlich geschah, und die Methode verbessert."
            recommendation:
              partial:
                en: "Add two fields to each event record: what is affected, and what is the worst possible outcome?"
                de: "Jeden Ereigniseintrag um zwei Felder ergänzen: Was ist betroffen, und was ist der schlimmstmögliche Ausgang?"
              risk-informed:
                en: "Write down in a few steps how to estimate which systems are affected and how bad it is, and train everyone who does this."
                de: "In wenigen Schritten aufschreiben, wie einzuschätzen ist, welche Systeme betroffen sind und wie schlimm es ist, und alle Beteiligten schulen."
              repeatable:
                en: "Compare estimates with actual outcomes after each incident, and correct the method."
                de: "Einschätzungen nach jedem Vorfall mit dem tatsächlichen Ausgang vergleichen und die Methode korrigieren."
          - id: DE.AE-06
            kind: subcategory
            ref: DE.AE-06
            assessable: true
            scale: tier
            title: {en: "Alerting and on-call cover", de: "Alarmierung und Rufbereitschaft"}
            text:
              en: "Do security alarms reach someone who can act at once?"
              de: "Erreichen Sicherheitsalarme aus der IT jemanden, der sofort handeln kann?"
            guidance:
              en: "Ask what happens to an alarm at three in the morning, and whether the person who gets it may shut down a system."
              de: "Fragen, was mit einem Alarm um drei Uhr nachts geschieht und ob die Person, die ihn erhält, ein System abschalten darf."
            anchors:
              partial:
                en: "Alarms stay in a mailbox that no one reads regularly."
                de: "Alarme bleiben in einem Postfach liegen, in das niemand regelmäßig schaut."
              risk-informed:
                en: "During working hours, alerts reach the right people. At night and at weekends, they wait."
                de: "Während der Arbeitszeit erreichen Alarme die richtigen Personen. Nachts und am Wochenende bleiben sie liegen."
              repeatable:
                en: "There is always someone on call who gets important alarms and may act. This is written down and tested at least twice a year."
                de: "Es ist immer jemand in Rufbereitschaft, der wichtige Alarme erhält und handeln darf. Das ist schriftlich geregelt und wird mindestens zweimal jährlich getestet."
              adaptive:
                en: "The first steps start automatically. The time until someone responds is measured and is getting shorter."
                de: "Die ersten Schritte beginnen automatisch. Es wird gemessen, wie lange es dauert, bis ein Mensch reagiert, und diese Zeit wird kürzer."
            recommendation:
              partial:
                en: "Define who is alerted through which channel, day and night, and test it once."
                de: "Festlegen, wer auf welchem Weg bei Tag und Nacht alarmiert wird, und es einmal testen."
              risk-informed:
                en: "Set up an on-call schedule, and test it twice a year."
                de: "Eine Rufbereitschaft einrichten und zweimal jährlich testen."
              repeatable:
                en: "Have each alarm recorded automatically, and measure how long it takes until a person reacts."
                de: "Jeden Alarm automatisch erfassen lassen und messen, wie lange es bis zur Reaktion eines Menschen dauert."
          - id: DE.AE-07
            kind: subcategory
            ref: DE.AE-07
            assessable: true
            scale: tier
            title: {en: "Threat intelligence in alert analysis", de: "Bedrohungslage in der Alarmanalyse"}
            text:
              en: "When an alarm is investigated, do people use threat intelligence and what is known about the system affected?"
              de: "Fließen in die Untersuchung eines Alarms aktuelle Bedrohungsinformationen und das Wissen über das betroffene System ein?"
            guidance:
              en: "Threat intelligence is information on current attackers and their methods, for example from authorities. Ask a person who deals with alarms to show you one. Can they see whether it matches a known attack, and how important the system is?"
              de: "Bedrohungsinformationen beschreiben aktuelle Angreifer und ihre Methoden und kommen etwa von Behörden. Sich einen Alarm von einer Person zeigen lassen, die Alarme bearbeitet. Sieht sie, ob er zu einem bekannten Angriff passt und wie wichtig das System ist?"
            anchors:
              partial:
                en: "Alarms are judged without information on current attacks. People have to ask around to find out what a system is for."
                de: "Alarme werden ohne Informationen über aktuelle Angriffe beurteilt. Wozu ein System dient, muss erst erfragt werden."
              risk-informed:
                en: "For serious alarms, people look up warnings and system details by hand. Some of these are out of date."
                de: "Bei schweren Alarmen werden Warnungen und Angaben zum System von Hand nachgeschlagen. Sie sind teils veraltet."
              repeatable:
                en: "Every alarm is compared with current threat intelligence. It shows how important the system is and who is responsible for it."
                de: "Jeder Alarm wird mit aktuellen Bedrohungsinformationen abgeglichen. Er zeigt, wie wichtig das System ist und wer dafür verantwortlich ist."
              adaptive:
                en: "The most dangerous alarms automatically come first. Sources of information that don't help are replaced."
                de: "Die gefährlichsten Alarme stehen automatisch oben. Informationsquellen, die nicht helfen, werden ersetzt."
            recommendation:
              partial:
                en: "Give the people who deal with alarms the list of important systems and responsible people, and the warnings for your sector."
                de: "Allen, die Alarme bearbeiten, die Liste der wichtigen Systeme mit Verantwortlichen und die Warnungen der Branche geben."
              risk-informed:
                en: "Connect a source of threat intelligence and the list of systems to the tool that raises alarms. Name a person who keeps both up to date."
                de: "Eine Quelle für Bedrohungsinformationen und die Liste der Systeme an das Werkzeug anbinden, das Alarme auslöst. Eine Person benennen, die beides aktuell hält."
              repeatable:
                en: "Have the most dangerous alarms shown first automatically, and drop sources of information that don't help."
                de: "Die gefährlichsten Alarme automatisch zuerst anzeigen lassen und Informationsquellen ohne Nutzen streichen."
          - id: DE.AE-08
            kind: subcategory
            ref: DE.AE-08
            assessable: true
            scale: tier
            title: {en: "Declaration of incidents", de: "Feststellung von Sicherheitsvorfällen"}
            text:
              en: "Is suspicious activity declared a security incident as soon as it meets agreed criteria?"
              de: "Wird etwas Verdächtiges zum Sicherheitsvorfall erklärt, sobald es festgelegte Kriterien erfüllt?"
            guidance:
              en: "Only then is the emergency plan used. Is one infected computer an incident, or are ten? Ask two people, and compare the answers."
              de: "Erst dann wird der Notfallplan genutzt. Ist ein Computer mit Virus ein Vorfall, oder sind es zehn? Zwei Personen fragen und die Antworten vergleichen."
            anchors:
              partial:
                en: "Whether something counts as an incident depends on who sees it."
                de: "Ob etwas als Vorfall gilt, hängt davon ab, wer es sieht."
              risk-informed:
                en: "Experienced people recognise serious incidents. There are no written rules, and others decide differently."
                de: "Erfahrene Fachleute erkennen schwere Vorfälle. Schriftliche Regeln gibt es nicht, und andere entscheiden anders."
              repeatable:
                en: "Written rules say what an incident is, and who decides. Records show that people follow them."
                de: "Schriftliche Regeln legen fest, was ein Vorfall ist und wer entscheidet. Aufzeichnungen zeigen, dass sie befolgt werden."
              adaptive:
                en: "After each incident, the organisation reviews whether the decision came too late or was unnecessary. The rules are corrected."
                de: "Nach jedem Vorfall wird geprüft, ob die Entscheidung zu spät kam oder unnötig war. Die Regeln werden korrigiert."
            recommendation:
              partial:
                en: "Write down in five lines what makes an event an incident and who decides."
                de: "In fünf Zeilen aufschreiben, was ein Ereignis zum Vorfall macht und wer entscheidet."
              risk-informed:
                en: "Explain these rules to everyone who deals with alarms, and record each decision."
                de: "Diese Regeln allen erklären, die Alarme bearbeiten, und jede Entscheidung festhalten."
              repeatable:
                en: "Look at the last ten decisions, and correct rules that led to a late or unnecessary emergency."
                de: "Die letzten zehn Entscheidungen ansehen und Regeln korrigieren, nach denen zu spät oder unnötig Alarm geschlagen wurde."
  - id: RS
    kind: function
    ref: RS
    text: {en: "Respond", de: "Reagieren"}
    guidance:
      en: "Dealing with a cyber attack: who leads, what happened, who is informed, and how to limit the damage."
      de: "Einen Hackerangriff bewältigen: wer leitet, was geschehen ist, wer informiert wird und wie der Schaden begrenzt wird."
    children:
      - id: RS.MA
        kind: category
        ref: RS.MA
        text: {en: "Incident Management", de: "Vorfallmanagement"}
        guidance:
          en: "Leading the response, from the first report until systems can be restored."
          de: "Die Reaktion leiten, von der ersten Meldung, bis Systeme wiederhergestellt werden können."
        children:
          - id: RS.MA-01
            kind: subcategory
            ref: RS.MA-01
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Incident response in practice", de: "Vorfallbewältigung nach Plan"}
            text:
              en: "In a cyber attack, do people follow the plan and work with the outside parties that it names?"
              de: "Gehen die Beteiligten bei einem Hackerangriff nach Plan vor, gemeinsam mit den darin genannten externen Stellen?"
            guidance:
              en: "Take the last attack or exercise. When did people look at the plan, who was called, and which outside help was used?"
              de: "Den letzten Angriff oder die letzte Übung ansehen. Wann wurde der Plan genutzt, wer wurde gerufen, und welche Hilfe kam von außen?"
            anchors:
              partial:
                en: "There is no plan; people improvise. Afterwards, no one can say who decided what."
                de: "Es wird ohne Plan improvisiert. Später ist unklar, wer was entschieden hat."
              risk-informed:
                en: "Experienced people lead from memory. Outside help has to be found during the attack."
                de: "Erfahrene Fachleute leiten aus dem Gedächtnis. Hilfe von außen muss erst während des Angriffs gefunden werden."
              repeatable:
                en: "A written plan says who leads, who may decide and which companies help. People have practised it, and records show that it is always used."
                de: "In einem schriftlichen Plan steht, wer leitet, wer entscheiden darf und welche Firmen helfen. Er wurde geübt, und Aufzeichnungen zeigen, dass er immer genutzt wird."
              adaptive:
                en: "After each attack, the organisation reviews whether people reacted quickly and decided well. The plan is updated within weeks."
                de: "Nach jedem Angriff wird ausgewertet, ob schnell reagiert und gut entschieden wurde. Der Plan wird innerhalb von Wochen angepasst."
            recommendation:
              partial:
                en: "Write a two-page plan: who leads, who is called, which service provider helps, and where the team meets."
                de: "Einen zweiseitigen Plan schreiben: wer leitet, wer gerufen wird, welcher Dienstleister hilft und wo sich das Team trifft."
              risk-informed:
                en: "Rehearse the plan with each department and the external partners, and keep a log of every incident."
                de: "Den Plan mit allen Abteilungen und externen Partnern üben und jeden Vorfall protokollieren."
              repeatable:
                en: "Review response times and decisions after each incident, and update the plan within a month."
                de: "Reaktionszeiten und Entscheidungen nach jedem Vorfall auswerten und den Plan innerhalb eines Monats anpassen."
          - id: RS.MA-02
            kind: subcategory
            ref: RS.MA-02
            assessable: true
            scale: tier
            title: {en: "Triage of incident reports", de: "Erstprüfung von Vorfallmeldungen"}
            text:
              en: "If an employee reports a suspected cyber attack, does an expert look at it quickly?"
              de: "Sieht sich schnell eine Fachkraft an, wenn Beschäftigte einen möglichen Hackerangriff melden?"
            guidance:
              en: "Ask where such reports arrive, and how long it took last time."
              de: "Fragen, wo solche Meldungen ankommen und wie lange es beim letzten Mal gedauert hat."
            anchors:
              partial:
                en: "Reports arrive in different places, and some are never read."
                de: "Meldungen kommen an verschiedenen Stellen an, und einige werden nie gelesen."
              risk-informed:
                en: "The help desk passes reports on during working hours. How quickly someone looks at them varies."
                de: "Der Helpdesk leitet Meldungen während der Arbeitszeit weiter. Wie schnell sie jemand ansieht, ist unterschiedlich."
              repeatable:
                en: "All reports arrive in one place. Experts look at them within a set time and follow written rules."
                de: "Alle Meldungen kommen an einer Stelle an. Fachkräfte sehen sie innerhalb einer festen Frist nach schriftlichen Regeln an."
              adaptive:
                en: "The organisation tracks how long reports wait and how often one was misjudged. The rules are improved accordingly."
                de: "Es wird gemessen, wie lange Meldungen warten und wie oft eine falsch eingeschätzt wurde. Die Regeln werden entsprechend verbessert."
            recommendation:
              partial:
                en: "Give employees one place to report incidents, and name who checks reports within an hour."
                de: "Den Beschäftigten eine einzige Meldestelle geben und festlegen, wer Meldungen innerhalb einer Stunde prüft."
              risk-informed:
                en: "Write down how to judge reports and how quickly, and do this around the clock where necessary."
                de: "Aufschreiben, wie und wie schnell Meldungen zu beurteilen sind, und das, wo nötig, rund um die Uhr tun."
              repeatable:
                en: "Measure how long it takes until an expert has looked at a report, and learn from reports that were misjudged."
                de: "Messen, wie lange es dauert, bis eine Fachkraft eine Meldung angesehen hat, und aus falsch eingeschätzten Meldungen lernen."
          - id: RS.MA-03
            kind: subcategory
            ref: RS.MA-03
            assessable: true
            scale: tier
            title: {en: "Incident classification", de: "Einstufung von Vorfällen"}
            text:
              en: "Are security incidents classified by kind and urgency, and dealt with in that order?"
              de: "Werden Sicherheitsvorfälle nach Art und Dringlichkeit eingestuft und entsprechend bearbeitet?"
            guidance:
              en: "A hacked server is more urgent than a lost badge. Look at the last five incidents. Who decided how urgent each one was, and by which rule?"
              de: "Ein gehackter Server ist dringender als ein verlorener Ausweis. Die letzten fünf Vorfälle ansehen. Wer hat entschieden, wie dringend jeder war, und nach welcher Regel?"
            anchors:
              partial:
                en: "Incidents are dealt with in the order in which they arrive, or by who complains most."
                de: "Vorfälle werden in der Reihenfolge ihres Eingangs bearbeitet oder danach, wer sich am lautesten beschwert."
              risk-informed:
                en: "Experienced people deal with serious ones first. There are no common rules."
                de: "Erfahrene Fachleute ziehen schwere vor. Gemeinsame Regeln gibt es nicht."
              repeatable:
                en: "Written rules say how urgent each kind of incident is, and how quickly someone must react."
                de: "Schriftliche Regeln legen fest, wie dringend jede Art von Vorfall ist und wie schnell jemand reagieren muss."
              adaptive:
                en: "The organisation later checks whether incidents were classified correctly, and the rules are adjusted."
                de: "Später wird geprüft, ob Vorfälle richtig eingestuft wurden, und die Regeln werden angepasst."
            recommendation:
              partial:
                en: "Define four incident types and three priority levels, and use them for every incident."
                de: "Vier Arten von Vorfällen und drei Prioritätsstufen festlegen und bei jedem Vorfall verwenden."
              risk-informed:
                en: "Assign a response time to each priority level, and train everyone who handles incidents."
                de: "Jeder Prioritätsstufe eine Reaktionszeit zuordnen und alle Beteiligten schulen."
              repeatable:
                en: "Compare priorities with the actual impact of recent incidents, and correct the criteria."
                de: "Prioritäten mit den tatsächlichen Folgen der letzten Vorfälle vergleichen und die Kriterien korrigieren."
          - id: RS.MA-04
            kind: subcategory
            ref: RS.MA-04
            assessable: true
            scale: tier
            title: {en: "Incident escalation", de: "Eskalation von Vorfällen"}
            text:
              en: "When an incident gets worse, are more specialists and top management brought in promptly?"
              de: "Werden weitere Fachleute und die Geschäftsleitung rechtzeitig hinzugezogen, wenn sich ein Vorfall verschärft?"
            guidance:
              en: "Ask from which point someone would call outside experts or top management at night, and who does so. When were they called in the last incident or exercise?"
              de: "Fragen, ab wann jemand nachts externe Fachleute oder die Geschäftsleitung anriefe und wer das tut. Wann geschah das beim letzten Vorfall oder in der letzten Übung?"
            anchors:
              partial:
                en: "Top management learns of serious attacks late or by chance."
                de: "Die Geschäftsleitung erfährt von schweren Angriffen spät oder zufällig."
              risk-informed:
                en: "Experienced people know whom to call. Nothing in writing says when, or who else could be called."
                de: "Erfahrene Fachleute wissen, wen sie anrufen müssen. Wann das nötig ist und wer vertritt, steht nirgends."
              repeatable:
                en: "Written rules say when to call whom, and who stands in. They are followed in incidents and tested at least once a year."
                de: "Schriftliche Regeln legen fest, wann wer anzurufen ist und wer vertritt. Sie werden bei Vorfällen befolgt und mindestens jährlich getestet."
              adaptive:
                en: "The time until the call is made is measured. If it came too late, the rules are corrected."
                de: "Es wird gemessen, wie lange es bis zum Anruf dauert. Kam er zu spät, werden die Regeln korrigiert."
            recommendation:
              partial:
                en: "Write down at which signs to call whom, with names and phone numbers."
                de: "Aufschreiben, bei welchen Anzeichen wer anzurufen ist, mit Namen und Telefonnummern."
              risk-informed:
                en: "Add a deputy for each person on this list, and try the calls once a year."
                de: "Für jede Person auf dieser Liste eine Vertretung ergänzen und die Anrufe jährlich ausprobieren."
              repeatable:
                en: "Measure the time until management is called in each incident, and correct the slowest step."
                de: "Bei jedem Vorfall messen, wie lange es bis zum Anruf bei der Geschäftsleitung dauert, und den langsamsten Schritt verbessern."
          - id: RS.MA-05
            kind: subcategory
            ref: RS.MA-05
            assessable: true
            scale: tier
            title: {en: "Criteria for starting recovery", de: "Kriterien für den Wiederanlauf"}
            text:
              en: "After a cyber attack, do agreed criteria decide when the restoring of systems begins?"
              de: "Entscheiden nach einem Hackerangriff festgelegte Kriterien darüber, wann die Wiederherstellung beginnt?"
            guidance:
              en: "If the attacker is still in the network, the damage is done again. Ask who decides, and whether departments have ever wanted to restart too early."
              de: "Sind die Angreifer noch im Netz, entsteht der Schaden erneut. Fragen, wer entscheidet und ob Abteilungen schon einmal zu früh neu starten wollten."
            anchors:
              partial:
                en: "Systems are restarted as soon as possible. No one knows whether the attacker can still get in."
                de: "Systeme werden so schnell wie möglich neu gestartet. Ob die Angreifer noch hineinkommen, weiß niemand."
              risk-informed:
                en: "Experienced people decide each time. There are no written rules."
                de: "Erfahrene Fachleute entscheiden jedes Mal neu. Schriftliche Regeln gibt es nicht."
              repeatable:
                en: "Written rules say what must be done first, such as stopping the attacker and securing evidence. A named person then gives permission."
                de: "Schriftliche Regeln legen fest, was vorher geschehen muss, etwa die Angreifer aussperren und Beweise sichern. Dann gibt eine benannte Person den Neustart frei."
              adaptive:
                en: "After each attack, the organisation reviews whether the restart came too early or too late. The rules are corrected."
                de: "Nach jedem Angriff wird ausgewertet, ob der Neustart zu früh oder zu spät kam. Die Regeln werden korrigiert."
            recommendation:
              partial:
                en: "Write down five conditions for restarting systems, and name who approves the restart."
                de: "Fünf Bedingungen für den Neustart von Systemen aufschreiben und festlegen, wer ihn freigibt."
              risk-informed:
                en: "Add the criteria to the response plan, and apply them in the next exercise."
                de: "Die Kriterien in den Notfallplan aufnehmen und bei der nächsten Übung anwenden."
              repeatable:
                en: "Review the timing of the last recovery, and adjust the criteria."
                de: "Den Zeitpunkt der letzten Wiederherstellung auswerten und die Kriterien anpassen."
      - id: RS.AN
        kind: category
        ref: RS.AN
        text: {en: "Incident Analysis", de: "Vorfallanalyse"}
        guidance:
          en: "Finding out what happened, how far it went, and securing evidence."
          de: "Herausfinden, was geschehen ist und wie weit es reicht, und Beweise sichern."
        children:
          - id: RS.AN-03
            kind: subcategory
            ref: RS.AN-03
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Root cause analysis", de: "Ursachenanalyse"}
            text:
              en: "After a cyber attack, do you find out what happened and how it was possible?"
              de: "Wird nach einem Hackerangriff geklärt, was geschehen ist und wie es möglich war?"
            guidance:
              en: "Read the report on the last attack. Does it say how the attacker got in, and what would have prevented it?"
              de: "Den Bericht über den letzten Angriff lesen. Steht darin, wie die Angreifer hineinkamen und was es verhindert hätte?"
            anchors:
              partial:
                en: "Systems are cleaned and restored, and no one knows what happened."
                de: "Systeme werden bereinigt und wiederhergestellt, und niemand weiß, was geschehen ist."
              risk-informed:
                en: "Serious attacks are investigated. How thoroughly depends on the person who does it."
                de: "Schwere Angriffe werden untersucht. Wie gründlich, hängt von der Person ab, die es tut."
              repeatable:
                en: "Trained people investigate every important attack, following written steps. The report names the cause."
                de: "Geschulte Personen untersuchen jeden wichtigen Angriff nach schriftlicher Anleitung. Der Bericht nennt die Ursache."
              adaptive:
                en: "A second person checks the result. The cause is removed from all systems, not only from the one that was attacked."
                de: "Eine zweite Person prüft das Ergebnis. Die Ursache wird auf allen Systemen beseitigt, nicht nur auf dem angegriffenen."
            recommendation:
              partial:
                en: "Write one page about the last incident: what happened, how it began and what made it possible."
                de: "Zum letzten Vorfall eine Seite schreiben: was geschah, wie es begann und was es möglich machte."
              risk-informed:
                en: "Write an investigation procedure, train two people, and define which incidents need it."
                de: "Ein Untersuchungsverfahren schreiben, zwei Personen schulen und festlegen, für welche Vorfälle es gilt."
              repeatable:
                en: "Have a second person check each report, and look for the same cause in other systems."
                de: "Jeden Bericht von einer zweiten Person prüfen lassen und dieselbe Ursache in anderen Systemen suchen."
          - id: RS.AN-06
            kind: subcategory
            ref: RS.AN-06
            assessable: true
            scale: tier
            title: {en: "Incident investigation log", de: "Protokoll der Vorfalluntersuchung"}
            text:
              en: "While a cyber attack is investigated, is every step recorded in a way that can't be secretly changed?"
              de: "Wird bei der Untersuchung eines Hackerangriffs jeder Schritt so festgehalten, dass es niemand unbemerkt ändern kann?"
            guidance:
              en: "Insurers, authorities or a court may ask for this later. Look at the notes on the last attack. Do they have times and names, and could someone have changed them?"
              de: "Versicherungen, Behörden oder ein Gericht können später danach fragen. Die Notizen zum letzten Angriff ansehen. Enthalten sie Zeiten und Namen, und hätte sie jemand ändern können?"
            anchors:
              partial:
                en: "There are no notes, or they are spread over e-mails and chats."
                de: "Es gibt keine Notizen, oder sie sind über E-Mails und Chats verstreut."
              risk-informed:
                en: "In serious cases, someone takes notes. They are incomplete and can be changed later."
                de: "In schweren Fällen macht jemand Notizen. Sie sind unvollständig und lassen sich nachträglich ändern."
              repeatable:
                en: "Every step is recorded with the time, the name and the reason. No one can change this later without being noticed."
                de: "Jeder Schritt wird mit Zeit, Name und Grund festgehalten. Niemand kann das später unbemerkt ändern."
              adaptive:
                en: "Routine steps are recorded automatically. Afterwards, someone checks whether anything is missing."
                de: "Routineschritte werden automatisch aufgezeichnet. Danach prüft jemand, ob etwas fehlt."
            recommendation:
              partial:
                en: "Keep one log per incident with time, name and action, in a form that can't be changed afterwards."
                de: "Für jeden Vorfall ein Protokoll mit Zeit, Name und Handlung führen, das sich nachträglich nicht ändern lässt."
              risk-informed:
                en: "Make the log mandatory for every incident, and brief everyone who investigates."
                de: "Das Protokoll für jeden Vorfall verbindlich machen und alle Untersuchenden einweisen."
              repeatable:
                en: "Check whether anything is missing in the last notes, and have routine steps recorded automatically."
                de: "Prüfen, ob im letzten Protokoll etwas fehlt, und Routineschritte automatisch aufzeichnen lassen."
          - id: RS.AN-07
            kind: subcategory
            ref: RS.AN-07
            assessable: true
            scale: tier
            title: {en: "Preservation of evidence", de: "Beweissicherung"}
            text:
              en: "After a cyber attack, is evidence secured before systems are cleaned?"
              de: "Werden nach einem Hackerangriff Beweise gesichert, bevor Systeme bereinigt werden?"
            guidance:
              en: "Restarting a computer can destroy evidence that the police or the insurer need. Ask who may copy a disk, and how they prove that nothing was changed."
              de: "Ein Neustart kann Beweise zerstören, die Polizei oder Versicherung brauchen. Fragen, wer eine Festplatte kopieren darf und wie belegt wird, dass nichts verändert wurde."
            anchors:
              partial:
                en: "Evidence is lost because systems are cleaned or restarted first."
                de: "Beweise gehen verloren, weil Systeme zuerst bereinigt oder neu gestartet werden."
              risk-informed:
                en: "In serious cases, specialists secure evidence. Other employees don't know what to keep."
                de: "In schweren Fällen sichern Fachleute Beweise. Andere Beschäftigte wissen nicht, was aufzubewahren ist."
              repeatable:
                en: "Written rules say what must be kept, who does this, and how to prove that it is genuine."
                de: "Es ist schriftlich festgehalten, was aufzuheben ist, wer das tut und wie sich die Echtheit nachweisen lässt."
              adaptive:
                en: "Securing evidence is practised at least once a year, and much of it is automatic. If evidence was missing, the steps are improved."
                de: "Die Beweissicherung wird mindestens jährlich geübt, und vieles läuft automatisch. Haben Beweise gefehlt, werden die Schritte verbessert."
            recommendation:
              partial:
                en: "Write half a page on what to save before cleaning a system, and how to keep copies so that no one can change them."
                de: "Auf einer halben Seite festhalten, was vor der Bereinigung eines Systems zu sichern ist, und wie Kopien so aufbewahrt werden, dass niemand sie ändern kann."
              risk-informed:
                en: "Train the response team in the procedure, and prepare the storage and tools it needs."
                de: "Das Reaktionsteam im Verfahren schulen und Speicherplatz und Werkzeuge bereitstellen."
              repeatable:
                en: "Practise collecting evidence on a test system, and automate the slowest step."
                de: "Die Beweissicherung an einem Testsystem üben und den langsamsten Schritt automatisieren."
          - id: RS.AN-08
            kind: subcategory
            ref: RS.AN-08
            assessable: true
            scale: tier
            title: {en: "Extent of an incident", de: "Ausmaß eines Vorfalls"}
            text:
              en: "In a cyber attack, do you estimate and then confirm how many systems and how much data are affected?"
              de: "Wird bei einem Hackerangriff geschätzt und dann überprüft, wie viele Systeme und Daten betroffen sind?"
            guidance:
              en: "An attack often reaches beyond the system where it was noticed. Ask how you could be sure last time that no other systems or data were affected."
              de: "Ein Angriff reicht oft über das System hinaus, auf dem er auffiel. Fragen, woher beim letzten Mal klar war, dass keine weiteren Systeme oder Daten betroffen waren."
            anchors:
              partial:
                en: "Only systems with visible problems are checked."
                de: "Nur Systeme mit sichtbaren Problemen werden geprüft."
              risk-informed:
                en: "In serious cases, connected systems are examined as well. No one checks whether any were forgotten."
                de: "In schweren Fällen werden auch verbundene Systeme durchsucht. Ob welche vergessen wurden, prüft niemand."
              repeatable:
                en: "After every important attack, all systems are examined for traces. The systems and data affected are recorded, and a second person checks the result."
                de: "Nach jedem wichtigen Angriff werden alle Systeme nach Spuren durchsucht. Betroffene Systeme und Daten werden festgehalten, und eine zweite Person prüft das Ergebnis."
              adaptive:
                en: "All systems are scanned automatically within hours. The first estimate is later compared with the actual extent."
                de: "Alle Systeme werden innerhalb von Stunden automatisch durchsucht. Später wird verglichen, ob die erste Einschätzung stimmte."
            recommendation:
              partial:
                en: "Search all systems for traces of the last incident, and record what was searched."
                de: "Alle Systeme nach Spuren des letzten Vorfalls durchsuchen und festhalten, was durchsucht wurde."
              risk-informed:
                en: "Write a checklist for finding all affected systems, and use it after every important attack."
                de: "Eine Checkliste schreiben, mit der sich alle betroffenen Systeme finden lassen, und sie nach jedem wichtigen Angriff verwenden."
              repeatable:
                en: "Prepare automated searches for common traces of attacks, and check later whether the first estimate was right."
                de: "Automatische Suchen nach gängigen Spuren von Angriffen vorbereiten und später prüfen, ob die erste Einschätzung stimmte."
      - id: RS.CO
        kind: category
        ref: RS.CO
        text:
          en: "Incident Response Reporting and Communication"
          de: "Meldung und Kommunikation bei Vorfällen"
        guidance:
          en: "Informing everyone who needs to know."
          de: "Alle informieren, die es wissen müssen."
        children:
          - id: RS.CO-02
            kind: subcategory
            ref: RS.CO-02
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Incident notification", de: "Benachrichtigung bei Vorfällen"}
            text:
              en: "After a cyber attack, are employees, customers, partners and authorities informed in time?"
              de: "Werden Beschäftigte, Kunden, Partner und Behörden nach einem Hackerangriff rechtzeitig informiert?"
            guidance:
              en: "Laws and contracts often set a deadline of days or even hours. Ask for these deadlines, and who would send the first message."
              de: "Gesetze und Verträge setzen dafür oft eine Frist von Tagen oder sogar Stunden. Nach diesen Fristen fragen und wer die erste Nachricht absenden würde."
            anchors:
              partial:
                en: "Notifications aren't planned. The people affected learn of attacks by chance or from the news."
                de: "Benachrichtigungen sind nicht geplant. Betroffene erfahren zufällig oder aus den Nachrichten von Angriffen."
              risk-informed:
                en: "In serious cases, authorities and large customers are informed. What to write, and by when, is worked out only then."
                de: "In schweren Fällen werden Behörden und große Kunden informiert. Was bis wann zu schreiben ist, wird erst dann geklärt."
              repeatable:
                en: "A list says who informs whom about what, and by when. It is used every time, and the times are recorded."
                de: "Eine Liste legt fest, wer wen worüber und bis wann informiert. Sie wird jedes Mal genutzt, und die Zeiten werden festgehalten."
              adaptive:
                en: "Notifications are practised with partners or authorities. Recipients are asked whether the message was clear, and the drafts are improved."
                de: "Benachrichtigungen werden mit Partnern oder Behörden geübt. Empfänger werden gefragt, ob die Nachricht verständlich war, und die Vorlagen werden verbessert."
            recommendation:
              partial:
                en: "List who must be notified within which deadline, and draft the first message."
                de: "Auflisten, wer innerhalb welcher Frist zu benachrichtigen ist, und die erste Meldung entwerfen."
              risk-informed:
                en: "Prepare templates and contact lists for each type of incident, and record notification times."
                de: "Vorlagen und Kontaktlisten für jede Art von Vorfall vorbereiten und die Zeiten der Benachrichtigungen festhalten."
              repeatable:
                en: "Rehearse a notification with a partner or authority, and ask what was missing."
                de: "Eine Benachrichtigung mit einem Partner oder einer Behörde üben und fragen, was gefehlt hat."
          - id: RS.CO-03
            kind: subcategory
            ref: RS.CO-03
            assessable: true
            scale: tier
            title: {en: "Sharing of incident information", de: "Informationsaustausch bei Vorfällen"}
            text:
              en: "During and after a cyber attack, is information shared with the agreed people inside and outside the organisation?"
              de: "Werden während und nach einem Hackerangriff Informationen mit den dafür bestimmten internen und externen Stellen geteilt?"
            guidance:
              en: "Examples are top management, your IT provider, the police, and companies in your sector that could be hit as well. Ask who was given details of the last attack, and who approved this."
              de: "Beispiele sind die Geschäftsleitung, der IT-Dienstleister, die Polizei und Unternehmen der Branche, die es ebenfalls treffen könnte. Fragen, wer Einzelheiten zum letzten Angriff erhalten hat und wer das genehmigt hat."
            anchors:
              partial:
                en: "Nothing is shared, or individuals tell others as they see fit."
                de: "Es wird nichts weitergegeben, oder Einzelne erzählen davon, wie sie es für richtig halten."
              risk-informed:
                en: "A few trusted contacts are told. No one has defined who approves this or what must stay confidential."
                de: "Wenige vertraute Kontakte erfahren davon. Wer das genehmigt und was geheim bleiben muss, ist nicht geregelt."
              repeatable:
                en: "Written rules say who inside and outside the organisation is told what, and who approves it. They were followed in the last attack or exercise, and the contacts are up to date."
                de: "Schriftliche Regeln legen fest, wer intern und extern was erfährt und wer es genehmigt. Sie wurden beim letzten Angriff oder in der letzten Übung befolgt, und die Kontakte sind aktuell."
              adaptive:
                en: "Within days, technical details are exchanged with others in the sector. This has also improved your own protection."
                de: "Innerhalb von Tagen werden technische Einzelheiten mit anderen in der Branche ausgetauscht. Das hat auch den eigenen Schutz verbessert."
            recommendation:
              partial:
                en: "Define who may share which information with whom, and name one contact in the industry."
                de: "Festlegen, wer welche Informationen mit wem teilen darf, und einen Kontakt in der Branche benennen."
              risk-informed:
                en: "Agree with management and the main partners who gets which details and who approves this. Try it in the next exercise."
                de: "Mit der Geschäftsleitung und den wichtigsten Partnern vereinbaren, wer welche Einzelheiten erhält und wer das genehmigt. Das in der nächsten Übung erproben."
              repeatable:
                en: "Join an information-sharing group, and contribute details of the next incident."
                de: "Einer Gruppe zum Informationsaustausch beitreten und Einzelheiten zum nächsten Vorfall beitragen."
      - id: RS.MI
        kind: category
        ref: RS.MI
        text: {en: "Incident Mitigation", de: "Eindämmung von Vorfällen"}
        guidance:
          en: "Stopping an attack from spreading, and locking the attacker out."
          de: "Die Ausbreitung eines Angriffs stoppen und die Angreifer aussperren."
        children:
          - id: RS.MI-01
            kind: subcategory
            ref: RS.MI-01
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Containment of attacks", de: "Eindämmung von Angriffen"}
            text:
              en: "Can you quickly stop a cyber attack from spreading?"
              de: "Lässt sich schnell verhindern, dass sich ein Hackerangriff ausbreitet?"
            guidance:
              en: "An example is to cut off an infected computer from the network. Ask who may do this at night, and how long it takes."
              de: "Beispiel: einen Computer mit Virus vom Netz trennen. Fragen, wer das nachts tun darf und wie lange es dauert."
            anchors:
              partial:
                en: "People pull cables in a hurry, or wait to be told what to do."
                de: "In der Eile werden Kabel gezogen, oder alle warten auf Anweisungen."
              risk-informed:
                en: "Experienced people know what to do in common cases. In others, it is unclear what to do and who may decide."
                de: "In häufigen Fällen wissen erfahrene Fachleute, was zu tun ist. In anderen ist unklar, was zu tun ist und wer entscheiden darf."
              repeatable:
                en: "For all likely kinds of attack, written instructions say what to do first and who may decide. This is practised at least once a year."
                de: "Für alle wahrscheinlichen Arten von Angriffen ist schriftlich festgehalten, was zuerst zu tun ist und wer entscheiden darf. Das wird mindestens jährlich geübt."
              adaptive:
                en: "The first steps start within minutes, some of them automatically. They are timed, and improved after each attack."
                de: "Die ersten Schritte beginnen innerhalb von Minuten, teils automatisch. Es wird gemessen, wie lange sie dauern, und sie werden nach jedem Angriff verbessert."
            recommendation:
              partial:
                en: "Authorise on-call staff to disconnect devices and disable accounts immediately, and give them the tools to do so."
                de: "Die Rufbereitschaft ermächtigen, Geräte sofort zu trennen und Konten zu sperren, und ihr die Werkzeuge dafür geben."
              risk-informed:
                en: "Write down for the five most likely kinds of attack how to stop it from spreading, and practise two of them."
                de: "Für die fünf wahrscheinlichsten Arten von Angriffen aufschreiben, wie sich die Ausbreitung stoppen lässt, und zwei davon üben."
              repeatable:
                en: "Automate the first steps where a false alarm does little harm, and measure how long it takes to stop an attack."
                de: "Erste Schritte dort automatisieren, wo ein Fehlalarm wenig schadet, und messen, wie lange es dauert, einen Angriff zu stoppen."
          - id: RS.MI-02
            kind: subcategory
            ref: RS.MI-02
            assessable: true
            scale: tier
            title: {en: "Clean-up after attacks", de: "Bereinigung nach Angriffen"}
            text:
              en: "After a cyber attack, do you make sure that the attacker can't come back?"
              de: "Ist nach einem Hackerangriff sichergestellt, dass die Angreifer nicht zurückkehren?"
            guidance:
              en: "Attackers often leave a hidden way in, such as an extra user account. Ask how systems were checked for this after the last attack."
              de: "Angreifer hinterlassen oft einen versteckten Zugang, etwa ein zusätzliches Benutzerkonto. Fragen, wie Systeme nach dem letzten Angriff darauf geprüft wurden."
            anchors:
              partial:
                en: "Viruses are deleted if someone sees them. No one checks whether the attacker can still get in."
                de: "Viren werden gelöscht, wenn sie auffallen. Ob die Angreifer noch hineinkommen, prüft niemand."
              risk-informed:
                en: "In serious cases, the computers affected are set up from scratch. Stolen passwords and other ways in are often forgotten."
                de: "In schweren Fällen werden betroffene Computer neu aufgesetzt. Gestohlene Passwörter und andere Zugänge werden oft vergessen."
              repeatable:
                en: "A checklist covers accounts, passwords, hidden software and all computers affected. It is completed and filed after every important attack."
                de: "Eine Checkliste umfasst Konten, Passwörter, versteckte Programme und alle betroffenen Computer. Sie wird nach jedem wichtigen Angriff abgearbeitet und abgelegt."
              adaptive:
                en: "Afterwards, systems are watched closely. The flaw that the attacker used is fixed everywhere, and the checklist is improved."
                de: "Danach werden Systeme genau beobachtet. Die ausgenutzte Lücke wird überall geschlossen und die Checkliste verbessert."
            recommendation:
              partial:
                en: "Write a checklist for closing every way in, such as extra accounts, stolen passwords and hidden software, and use it after every attack."
                de: "Eine Checkliste schreiben, mit der sich alle Zugänge der Angreifer schließen lassen, etwa zusätzliche Konten, gestohlene Passwörter und versteckte Programme. Sie nach jedem Angriff verwenden."
              risk-informed:
                en: "Make the checklist mandatory, and have a second person confirm its completion."
                de: "Die Checkliste verbindlich machen und ihre Erledigung von einer zweiten Person bestätigen lassen."
              repeatable:
                en: "Monitor cleaned systems for several weeks, and add anything missed to the checklist."
                de: "Bereinigte Systeme mehrere Wochen überwachen und Übersehenes in die Checkliste aufnehmen."
  - id: RC
    kind: function
    ref: RC
    text: {en: "Recover", de: "Wiederherstellen"}
    guidance:
      en: "Getting back to normal work after a cyber attack, and keeping people informed."
      de: "Nach einem Hackerangriff zum normalen Betrieb zurückkehren und alle informieren."
    children:
      - id: RC.RP
        kind: category
        ref: RC.RP
        text: {en: "Incident Recovery Plan Execution", de: "Umsetzung des Wiederherstellungsplans"}
        guidance:
          en: "Restoring systems in the right order and without hidden viruses."
          de: "Systeme in der richtigen Reihenfolge und ohne versteckte Viren wiederherstellen."
        children:
          - id: RC.RP-01
            kind: subcategory
            ref: RC.RP-01
            assessable: true
            essential: true
            scale: tier
            tags: [short]
            title: {en: "Recovery plan in practice", de: "Wiederherstellung nach Plan"}
            text:
              en: "After an attack, are IT systems restored according to the recovery plan?"
              de: "Werden IT-Systeme nach einem Angriff so wiederhergestellt, wie es der Wiederherstellungsplan vorsieht?"
            guidance:
              en: "Take the last attack or exercise. Who gave the signal to start restoring, could the plan be found without a computer, and which steps were followed?"
              de: "Den letzten Angriff oder die letzte Übung ansehen. Wer gab das Signal zur Wiederherstellung, war der Plan ohne Computer greifbar, und welche Schritte wurden befolgt?"
            anchors:
              partial:
                en: "Recovery is improvised. There is no plan, or it isn't used."
                de: "Die Wiederherstellung wird improvisiert. Es gibt keinen Plan, oder er wird nicht genutzt."
              risk-informed:
                en: "The most important systems are restored from experience or from notes. It isn't clear who gives the signal to start."
                de: "Die wichtigsten Systeme werden aus Erfahrung oder nach Notizen wiederhergestellt. Wer das Startsignal gibt, ist unklar."
              repeatable:
                en: "The person leading the response starts a written plan that covers all important systems and can be read without a computer. Records of an attack or exercise in the last 12 months show that it was followed."
                de: "Die Einsatzleitung setzt einen schriftlichen Plan in Gang, der alle wichtigen Systeme umfasst und ohne Computer lesbar ist. Aufzeichnungen eines Angriffs oder einer Übung der letzten 12 Monate zeigen, dass er befolgt wurde."
              adaptive:
                en: "After each test and attack, the organisation reviews whether recovery was fast enough. The plan or the technology is improved."
                de: "Nach jedem Test und Angriff wird geprüft, ob die Wiederherstellung schnell genug war. Plan oder Technik werden verbessert."
            recommendation:
              partial:
                en: "Write down and print the steps for restoring the most critical system, and go through them once with the people involved."
                de: "Die Schritte zur Wiederherstellung des wichtigsten Systems aufschreiben, ausdrucken und einmal mit den Beteiligten durchgehen."
              risk-informed:
                en: "Extend the plan to all important systems, and name who starts it. Carry it out in an exercise, and record each step."
                de: "Den Plan auf alle wichtigen Systeme ausweiten und festlegen, wer ihn in Gang setzt. Ihn in einer Übung ausführen und jeden Schritt festhalten."
              repeatable:
                en: "Compare how long the restore took with how long it may take, and change what cost the most time."
                de: "Vergleichen, wie lange die Wiederherstellung dauerte und wie lange sie dauern darf, und das ändern, was am meisten Zeit gekostet hat."
          - id: RC.RP-02
            kind: subcategory
            ref: RC.RP-02
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Recovery priorities", de: "Prioritäten der Wiederherstellung"}
            text:
              en: "After an attack, do people choose what to restore and how, and carry this out in order of priority?"
              de: "Wird nach einem Angriff ausgewählt, was wie wiederherzustellen ist, und das nach Priorität umgesetzt?"
            guidance:
              en: "Take the last attack or exercise. Who decided which systems to repair, restore or rebuild? Compare the order in which they came back with what the departments needed first."
              de: "Den letzten Angriff oder die letzte Übung ansehen. Wer entschied, welche Systeme repariert, zurückgespielt oder neu aufgebaut werden? Die tatsächliche Reihenfolge mit dem vergleichen, was die Abteilungen zuerst brauchten."
            anchors:
              partial:
                en: "Systems are restored in no agreed order. The department that complains most comes first."
                de: "Systeme werden ohne vereinbarte Reihenfolge wiederhergestellt. Vorrang hat die Abteilung, die sich am lautesten beschwert."
              risk-informed:
                en: "IT restores first what it considers most important. Departments aren't asked, and the decisions aren't recorded."
                de: "Die IT stellt zuerst wieder her, was sie für am wichtigsten hält. Die Abteilungen werden nicht gefragt und die Entscheidungen nicht festgehalten."
              repeatable:
                en: "Recovery steps are chosen to fit the damage, and follow an approved order that reflects which system needs which other. Records of an attack or exercise in the last 12 months show that they were completed."
                de: "Die Schritte richten sich nach dem Schaden und folgen einer freigegebenen Reihenfolge, die Abhängigkeiten zwischen Systemen berücksichtigt. Aufzeichnungen eines Angriffs oder einer Übung der letzten 12 Monate zeigen, dass sie ausgeführt wurden."
              adaptive:
                en: "The order is tested with different examples. It is corrected after each exercise and each real failure."
                de: "Die Reihenfolge wird an verschiedenen Beispielen getestet. Nach jeder Übung und jedem echten Ausfall wird sie korrigiert."
            recommendation:
              partial:
                en: "Agree with the departments on the recovery order of the ten most important services."
                de: "Mit den Abteilungen die Reihenfolge der zehn wichtigsten Dienste vereinbaren."
              risk-informed:
                en: "Have management approve an order that reflects which system needs which other. Restore the first systems in an exercise, and record what was decided and done."
                de: "Eine Reihenfolge, die Abhängigkeiten berücksichtigt, von der Geschäftsleitung freigeben lassen. Die ersten Systeme in einer Übung wiederherstellen und Entscheidungen und Schritte festhalten."
              repeatable:
                en: "Test the order with two different scenarios, and correct what doesn't work."
                de: "Die Reihenfolge mit zwei verschiedenen Szenarien testen und korrigieren, was nicht funktioniert."
          - id: RC.RP-03
            kind: subcategory
            ref: RC.RP-03
            assessable: true
            scale: tier
            title: {en: "Backup checks before restoring", de: "Backup-Prüfung vor dem Einspielen"}
            text:
              en: "Before you restore from backup copies or installation files, do you check that they are complete, unaltered and free of viruses?"
              de: "Wird vor der Wiederherstellung geprüft, ob Sicherungskopien und Installationsdateien vollständig, unverändert und frei von Viren sind?"
            guidance:
              en: "The attacker may have been in the systems for weeks, so the copies may contain the virus, too. Ask how this would be noticed."
              de: "Angreifer sind oft schon Wochen in den Systemen, und auch die Kopien können den Virus enthalten. Fragen, wie das auffiele."
            anchors:
              partial:
                en: "Backup copies are restored without being checked."
                de: "Sicherungskopien werden ungeprüft eingespielt."
              risk-informed:
                en: "Copies of important systems are checked if there is time."
                de: "Kopien wichtiger Systeme werden geprüft, wenn Zeit ist."
              repeatable:
                en: "According to written rules, every backup copy and installation file is checked for viruses, changes and missing data before it is used."
                de: "Nach schriftlichen Regeln wird jede Sicherungskopie und Installationsdatei vor der Nutzung auf Viren, Veränderungen und fehlende Daten geprüft."
              adaptive:
                en: "Copies are checked automatically when they are made and again before they are used. This is tested at least once a year."
                de: "Kopien werden automatisch beim Erstellen und noch einmal vor der Nutzung geprüft. Mindestens jährlich wird getestet, ob das funktioniert."
            recommendation:
              partial:
                en: "Define how a backup is checked before use, and try it with one system."
                de: "Festlegen, wie ein Backup vor der Verwendung geprüft wird, und es an einem System ausprobieren."
              risk-informed:
                en: "Apply the check to all backups and installation files, and record the result."
                de: "Die Prüfung auf alle Backups und Installationsdateien anwenden und das Ergebnis festhalten."
              repeatable:
                en: "Have the copies checked automatically, and test this with a harmless file that looks like a virus."
                de: "Die Kopien automatisch prüfen lassen und das mit einer harmlosen Datei testen, die wie ein Virus aussieht."
          - id: RC.RP-04
            kind: subcategory
            ref: RC.RP-04
            assessable: true
            scale: tier
            title: {en: "Operations after an attack", de: "Betrieb nach einem Angriff"}
            text:
              en: "After a cyber attack, do your most important work and the remaining risks decide how operations continue?"
              de: "Richtet sich der Betrieb nach einem Hackerangriff nach den wichtigsten Aufgaben und den verbleibenden Risiken?"
            guidance:
              en: "Some systems may be missing for a long time. Ask what would be done on paper, what would be left out, and which stricter rules would apply."
              de: "Manche Systeme fehlen vielleicht lange. Fragen, was auf Papier erledigt würde, was entfiele und welche strengeren Regeln gälten."
            anchors:
              partial:
                en: "Everyone expects to work as usual again at once. Nothing else is planned."
                de: "Alle erwarten, sofort wieder wie gewohnt zu arbeiten. Etwas anderes ist nicht geplant."
              risk-informed:
                en: "Some departments have planned how to work on paper or do less. They haven't considered how to keep attackers out meanwhile."
                de: "Einige Abteilungen haben geplant, wie sie auf Papier oder eingeschränkt arbeiten. Wie Angreifer in dieser Zeit draußen bleiben, ist nicht bedacht."
              repeatable:
                en: "For all important work, a plan says what must go on, how it is done without IT, and what protects you meanwhile. After an attack, management decides which of the stricter rules stay."
                de: "Für alle wichtigen Tätigkeiten sagt ein Plan, was weiterlaufen muss, wie es ohne IT geht und was in dieser Zeit schützt. Nach einem Angriff entscheidet die Geschäftsleitung, welche der strengeren Regeln bleiben."
              adaptive:
                en: "Departments practise working without their systems, and the plans are improved afterwards."
                de: "Die Abteilungen üben die Arbeit ohne ihre Systeme, und die Pläne werden danach verbessert."
            recommendation:
              partial:
                en: "Describe how one critical task would run in the first week after an incident, and with which safeguards."
                de: "Beschreiben, wie eine kritische Aufgabe in der ersten Woche nach einem Vorfall abliefe und mit welchen Schutzmaßnahmen."
              risk-informed:
                en: "Agree with the departments which work must go on in any case, how it is done without IT, and how attackers are kept out meanwhile. Name who decides afterwards which safeguards stay."
                de: "Mit den Abteilungen festlegen, welche Arbeit auf jeden Fall weitergehen muss, wie das ohne IT geht und wie Angreifer in dieser Zeit draußen bleiben. Festlegen, wer danach entscheidet, welche Schutzmaßnahmen bleiben."
              repeatable:
                en: "Rehearse a day of reduced operation, and correct the plan."
                de: "Einen Tag mit eingeschränktem Betrieb üben und den Plan korrigieren."
          - id: RC.RP-05
            kind: subcategory
            ref: RC.RP-05
            assessable: true
            scale: tier
            title: {en: "Release of restored systems", de: "Freigabe wiederhergestellter Systeme"}
            text:
              en: "Before a restored system is used again, does someone check that it is clean and works?"
              de: "Wird geprüft, ob ein wiederhergestelltes System sauber ist und funktioniert, bevor es wieder genutzt wird?"
            guidance:
              en: "Ask who gives permission, and what is checked first, such as viruses, passwords and missing data."
              de: "Fragen, wer es freigibt und was vorher geprüft wird, etwa Viren, Passwörter und fehlende Daten."
            anchors:
              partial:
                en: "Systems are used again as soon as they start."
                de: "Systeme werden wieder genutzt, sobald sie starten."
              risk-informed:
                en: "IT checks the most important systems. There are no written rules for this, and departments aren't asked."
                de: "Die IT prüft die wichtigsten Systeme. Wie, steht nirgends, und die Abteilungen werden nicht gefragt."
              repeatable:
                en: "For every system, a checklist says what to check. IT and the department both have to agree that it can be used again."
                de: "Für jedes System sagt eine Checkliste, was zu prüfen ist. IT und Abteilung müssen beide zustimmen, dass es wieder genutzt wird."
              adaptive:
                en: "Restored systems are watched more closely for some time. If problems appear later, the checklist is improved."
                de: "Wiederhergestellte Systeme werden eine Zeit lang genauer beobachtet. Treten später Probleme auf, wird die Checkliste verbessert."
            recommendation:
              partial:
                en: "Write the checks for one critical system, and name who approves its return to use."
                de: "Die Prüfungen für ein kritisches System aufschreiben und festlegen, wer es freigibt."
              risk-informed:
                en: "Apply the checks to all critical systems, and include the departments in the approval."
                de: "Die Prüfungen auf alle kritischen Systeme anwenden und die Abteilungen an der Freigabe beteiligen."
              repeatable:
                en: "Define a period of closer monitoring, and add any late problem to the checklist."
                de: "Einen Zeitraum für genauere Überwachung festlegen und spätere Probleme in die Checkliste aufnehmen."
          - id: RC.RP-06
            kind: subcategory
            ref: RC.RP-06
            assessable: true
            scale: tier
            title: {en: "Incident closure", de: "Abschluss von Vorfällen"}
            text:
              en: "After a cyber attack, is recovery declared finished by agreed criteria, and is the final report completed?"
              de: "Wird die Wiederherstellung nach festgelegten Kriterien für beendet erklärt und der Abschlussbericht fertiggestellt?"
            guidance:
              en: "If no one decides, makeshift solutions stay in place, such as shared passwords. Ask for the final report on the last attack, and what is still to be done."
              de: "Entscheidet das niemand, bleiben Notlösungen bestehen, etwa gemeinsam genutzte Passwörter. Nach dem Abschlussbericht zum letzten Angriff fragen und was noch zu tun ist."
            anchors:
              partial:
                en: "No one declares an incident closed. Makeshift solutions and unfinished tasks remain."
                de: "Niemand erklärt einen Vorfall für beendet. Behelfslösungen und offene Aufgaben bleiben bestehen."
              risk-informed:
                en: "In serious cases, the end is announced. Reports are incomplete, and unfinished tasks are often forgotten."
                de: "In schweren Fällen wird das Ende bekannt gegeben. Berichte sind unvollständig, und unerledigte Aufgaben werden oft vergessen."
              repeatable:
                en: "Written rules say what must be done by then, and a named person decides. A final report lists the causes, what was done and what is left to do."
                de: "Schriftliche Regeln legen fest, was bis dahin erledigt sein muss, und eine benannte Person entscheidet. Ein Abschlussbericht nennt Ursachen, Maßnahmen und was noch zu tun ist."
              adaptive:
                en: "What is left to do is followed up until it is done. The reports are used to improve plans and exercises."
                de: "Was noch zu tun ist, wird bis zur Erledigung verfolgt. Mit den Berichten werden Pläne und Übungen verbessert."
            recommendation:
              partial:
                en: "Define the criteria for completing recovery, and apply them to the last incident."
                de: "Kriterien für den Abschluss der Wiederherstellung festlegen und auf den letzten Vorfall anwenden."
              risk-informed:
                en: "Require a final report for every significant incident, and name who approves it."
                de: "Für jeden wesentlichen Vorfall einen Abschlussbericht verlangen und festlegen, wer ihn freigibt."
              repeatable:
                en: "Track the open tasks of all reports in one list, and use the reports to plan exercises."
                de: "Offene Aufgaben aller Berichte in einer Liste verfolgen und die Berichte für die Planung von Übungen nutzen."
      - id: RC.CO
        kind: category
        ref: RC.CO
        text:
          en: "Incident Recovery Communication"
          de: "Kommunikation während der Wiederherstellung"
        guidance:
          en: "Keeping people informed until everything works again."
          de: "Alle informieren, bis alles wieder läuft."
        children:
          - id: RC.CO-03
            kind: subcategory
            ref: RC.CO-03
            assessable: true
            scale: tier
            tags: [short]
            title: {en: "Recovery progress updates", de: "Statusmeldungen zur Wiederherstellung"}
            text:
              en: "While systems are being restored, do employees and customers hear how things are going?"
              de: "Erfahren Beschäftigte und Kunden, wie es steht, während Systeme wiederhergestellt werden?"
            guidance:
              en: "Ask who informed them last time, how often, and how this would work without e-mail."
              de: "Fragen, wer sie beim letzten Mal informiert hat, wie oft und wie das ohne E-Mail ginge."
            anchors:
              partial:
                en: "Employees and customers have to ask how things are going."
                de: "Beschäftigte und Kunden müssen selbst nach dem Stand fragen."
              risk-informed:
                en: "In serious cases, management and large customers are informed. What they hear, and how often, varies."
                de: "In schweren Fällen werden Geschäftsleitung und große Kunden informiert. Was sie erfahren und wie oft, ist unterschiedlich."
              repeatable:
                en: "A written plan says who is informed, how, how often and by whom. It was used in the last attack or exercise."
                de: "Ein schriftlicher Plan legt fest, wer wie, wie oft und von wem informiert wird. Er wurde beim letzten Angriff oder bei der letzten Übung genutzt."
              adaptive:
                en: "Afterwards, questions and complaints are reviewed, and the next messages are clearer or earlier."
                de: "Danach werden Rückfragen und Beschwerden ausgewertet, und die nächsten Nachrichten sind klarer oder früher."
            recommendation:
              partial:
                en: "Name who informs employees, customers and partners, and how often, even when there is no news."
                de: "Festlegen, wer Beschäftigte, Kunden und Partner wie oft informiert, auch wenn es nichts Neues gibt."
              risk-informed:
                en: "Document recipients, channels, frequency and approval, and use them in the next exercise."
                de: "Empfänger, Kanäle, Häufigkeit und Freigabe dokumentieren und in der nächsten Übung nutzen."
              repeatable:
                en: "Review questions and complaints after each incident, and improve the messages."
                de: "Rückfragen und Beschwerden nach jedem Vorfall auswerten und die Texte verbessern."
          - id: RC.CO-04
            kind: subcategory
            ref: RC.CO-04
            assessable: true
            scale: tier
            title: {en: "Public statements on recovery", de: "Information der Öffentlichkeit"}
            text:
              en: "After a cyber attack, is the public kept informed of the recovery through approved channels and messages?"
              de: "Wird die Öffentlichkeit nach einem Hackerangriff auf freigegebenen Wegen und mit abgestimmten Texten über die Wiederherstellung informiert?"
            guidance:
              en: "Ask who may speak to the press, and how you would reach the public if your website were down."
              de: "Fragen, wer mit der Presse sprechen darf und wie die Öffentlichkeit zu erreichen ist, wenn die eigene Website ausfällt."
            anchors:
              partial:
                en: "No spokesperson has been named, and nothing is prepared."
                de: "Niemand ist für die Presse benannt, und nichts ist vorbereitet."
              risk-informed:
                en: "A person is named who speaks to the press. What to say is written only during the attack, and the website could be down as well."
                de: "Eine Person ist benannt, die mit der Presse spricht. Texte entstehen erst während des Angriffs, und auch die Website könnte ausfallen."
              repeatable:
                en: "Only named people speak, using prepared and approved messages, and the public can be reached without the website. An attack or exercise in the last 12 months has shown that this works."
                de: "Nur benannte Personen äußern sich, mit vorbereiteten und freigegebenen Texten, und die Öffentlichkeit ist auch ohne Website erreichbar. Ein Angriff oder eine Übung der letzten 12 Monate hat gezeigt, dass das funktioniert."
              adaptive:
                en: "You follow how the public reacts. After each attack or exercise, the messages are improved."
                de: "Es wird verfolgt, wie die Öffentlichkeit reagiert. Nach jedem Angriff und jeder Übung werden die Texte verbessert."
            recommendation:
              partial:
                en: "Name one spokesperson, prepare two messages, and set up a channel outside the organisation's own systems."
                de: "Eine Person für öffentliche Auskünfte benennen, zwei Texte vorbereiten und einen Kanal außerhalb der eigenen Systeme einrichten."
              risk-informed:
                en: "Document how public statements are approved, and rehearse one in an exercise."
                de: "Dokumentieren, wie öffentliche Aussagen freigegeben werden, und eine davon in einer Übung erproben."
              repeatable:
                en: "Monitor public reaction in the next incident or exercise, and revise the templates."
                de: "Beim nächsten Vorfall oder in der nächsten Übung die Reaktion der Öffentlichkeit beobachten und die Vorlagen überarbeiten."
