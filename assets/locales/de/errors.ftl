# Errors of the packages `model` and `sync`. There is no English file: the English sentence is the `Display` text of
# the type that each group names. Use these messages with `tr_or!`.

# CommandError
errors-no-workspace = Diese Organisation gibt es auf diesem Gerät nicht
errors-ticket-refused = Die Einladung wurde nicht angenommen: { $why }
errors-request-refused = Die Beitrittsanfrage wurde nicht angenommen: { $why }
errors-network-off = Das Netz ist für diese Organisation ausgeschaltet
errors-network-broken = Das Netz lässt sich nicht verwenden: { $why }
errors-network-busy = Muster läuft schon auf diesem Datenordner und gleicht für ihn ab
errors-data-dir = Der Ordner { $path } lässt sich nicht verwenden: { $why }
errors-read-only = Die Daten dieser Organisation sind schreibgeschützt: { $why }
errors-no-randomness = Das Betriebssystem liefert keine Zufallszahlen: { $why }
errors-stopped = Muster wird beendet

# FileError
errors-file-not-here = Die Datei ist noch nicht auf diesem Gerät
errors-file-too-large = Die Datei ist größer als 25 MiB
errors-file-over-quota = Die Dateien einer Person dürfen auf einem Gerät 512 MiB belegen; das wären mehr
errors-file-damaged = Die Datei ist auf diesem Gerät beschädigt
errors-file-wrong-key = Die Datei passt nicht zur Antwort und lässt sich nicht öffnen
errors-file-newer = Die Datei stammt von einer neueren Version von Muster (Format { $found })
errors-file-full = Das Laufwerk ist voll
errors-file-io = Die Datei lässt sich nicht verwenden: { $why }

# IdentityError
errors-key-newer = Die Schlüsseldatei stammt von einer neueren Version von Muster (Format { $found })
errors-key-wrong = Die Passphrase öffnet die Schlüsseldatei nicht
errors-key-weak = Die Passphrase ist zu kurz: Wer die Schlüsseldatei kopiert, könnte sie erraten
errors-key-not-protected = Die Schlüsseldatei ließ sich nicht schützen: { $why }
errors-key-taken = Es gibt bereits eine Schlüsseldatei für ein anderes Gerät
errors-key-io = Die Schlüsseldatei lässt sich nicht verwenden: { $why }

# ProtocolViolation

# WordingError
errors-wording-no-common-ids = Keine der { $n } Fragen hat eine Kennung, die in der Quelle vorkommt
errors-wording-unsound = Mit diesen Worten ist das Rahmenwerk nicht schlüssig; auf Englisch: { $why }

# ImportFault, ImportHint
errors-import-too-many-bytes = hier sind { $n } MiB
errors-import-utf16 = die Datei ist in UTF-16 geschrieben
errors-import-empty = die Datei ist leer
errors-import-not-utf8 = hier stehen Bytes, die kein UTF-8-Text sind
errors-import-damaged-workbook = diese Tabelle ist beschädigt
errors-import-not-workbook = das ist keine Arbeitsmappe: { $why }
errors-import-unreadable-sheet = Blatt „{ $name }“: { $why }
errors-import-large-sheet = Blatt „{ $name }“ bringt mehr als zwei Millionen Zellen oder 32 MiB Text
errors-import-too-many-parts = die Arbeitsmappe hat mehr als 2.000 Teile
errors-import-too-large-unpacked = die Arbeitsmappe ist ausgepackt größer als 32 MiB
errors-import-impossible-shared-string-count = die Arbeitsmappe gibt mehr Texte an, als sie enthalten kann
errors-import-large-table = { $columns } Spalten und { $rows } Zeilen
errors-import-not-csv = das ist kein CSV: { $why }
errors-import-unclosed-quote = hier öffnet ein Anführungszeichen eine Zelle und wird an ihrem Ende nicht geschlossen
errors-import-uncomputed-formula = die Formel in Zelle { $cell } hat keinen Wert
errors-import-error-cell = Zelle { $cell } zeigt den Fehler { $error }
errors-import-large-csv = das Blatt hat mehr als 200.000 Zeilen oder zwei Millionen Zellen
errors-import-old-excel = diese Datei stammt aus Excel 95 oder früher
errors-import-encrypted = diese Datei ist verschlüsselt, durch ein Kennwort oder eine Vertraulichkeitsbezeichnung
errors-import-other-document = das ist ein Textdokument, eine Präsentation oder eine E-Mail, keine Tabelle
errors-import-pdf = das ist ein PDF, und das hat keine lesbare Gliederung
errors-import-picture = das ist ein Bild
errors-import-compressed = das ist eine gepackte Datei; bitte zuerst auspacken
errors-import-no-rows = darin ist keine Tabelle mit Zeilen
errors-import-unsupported-oscal-document = das ist ein anderes OSCAL-Dokument ({ $name }) und enthält kein Rahmenwerk
errors-import-unsupported-format = das Format { $name } liest Muster nicht
errors-import-unrecognised-top-level-keys = das ist eine Struktur aus { $names }, und kein bekanntes Format für Rahmenwerke
errors-import-hint-stay-below-size-limit = 32 MiB sind die Grenze; ein Rahmenwerk braucht ein Zehntel davon
errors-import-hint-save-it-as-utf8 = als UTF-8 speichern
errors-import-hint-save-file-as-utf8 = die Datei als UTF-8 speichern
errors-import-hint-close-quote = es schließen oder verdoppeln, falls es zum Text gehört
errors-import-hint-compute-formulas = die Datei in einer Tabellenkalkulation öffnen und speichern; dabei werden die Formeln berechnet
errors-import-hint-correct-cell = die Formel berichtigen oder den Wert selbst eintragen
errors-import-hint-choose-another-file = eine andere wählen
errors-import-hint-resave-as-xlsx = in einer Tabellenkalkulation öffnen und neu als .xlsx speichern
errors-import-hint-ask-without-protection = um eine Kopie ohne diesen Schutz bitten
errors-import-hint-ask-for-table = um die Tabelle als .xlsx, .ods oder .csv bitten
errors-import-hint-resave-as-csv = das Blatt neu als „CSV UTF-8“ speichern
errors-import-hint-import-smaller-part = einen kleineren Teil davon nehmen
errors-import-hint-may-be-malicious = ein Rahmenwerk braucht ein Hundertstel davon; das könnte ein Angriff sein
errors-import-hint-stay-below-table-limits = 2.000 Spalten und 200.000 Zeilen sind die Grenze
errors-import-hint-use-oscal-catalog = den Katalog als JSON importieren; bei einer Baseline den Katalog des aufgelösten Profils
errors-import-hint-use-shipped-samm = das Rahmenwerk OWASP SAMM 2 verwenden, das Muster mitbringt
errors-import-hint-use-activity-list = die Aktivitäten als CSV- oder XLSX-Liste importieren, eine je Zeile
errors-import-hint-use-library-yaml = stattdessen die YAML-Datei der Bibliothek importieren
errors-import-hint-list-supported-formats = Muster liest eigene Pakete, OSCAL-Kataloge, NIST CPRT und CISO-Assistant-Bibliotheken als YAML oder JSON sowie Listen als CSV, XLSX, XLS oder ODS

errors-sheet-row = Zeile { $line }: Sie enthält mehrere Antworten, eine zu lange Zelle oder Text in einer Spalte ohne Überschrift
errors-sheet-cell = Zeile { $line }: { $column ->
    [question] Die Frage fehlt, ist unbekannt, ist nicht eindeutig oder wurde schon in einer anderen Zeile beantwortet
    [level] Die Antwort muss ein Reifegrad dieser Frage sein; „Trifft nicht zu“ braucht einen Grund
    [na] „Trifft nicht zu“ ist bei dieser Frage nicht möglich, oder der Grund lässt sich nicht lesen
    [dont_know] Tragen Sie bei „Weiß nicht“ ein x ein, oder lassen Sie die Zelle leer
    [text] Die Antwort hat nicht die Form, die diese Frage verlangt: Reifegrad, Zahl oder Text
    [date] Schreiben Sie das Datum als JJJJ-MM-TT
    [basis] Die Grundlage ist unbekannt oder passt nicht zum Datum: Ein Test braucht eines, alles andere hat keines
    [id] Die ID ist ungültig oder kommt zweimal vor; bei einer neuen Maßnahme bleibt sie leer
    [title] Die Maßnahme braucht einen Titel
    [cost] Schreiben Sie die Kosten mit Währung und ohne Tausenderpunkt, etwa 3000 EUR
    [status] Der Status ist unbekannt
    [node] Die ID der Frage oder Dimension ist ungültig
    [origin] Der Anlass ist unbekannt
    [origin_of] „Anlass im Einzelnen“ muss die ID einer Frage oder Dimension nennen
   *[other] Eine Zelle zeigt einen Fehler oder enthält eine Formel ohne Wert
}
