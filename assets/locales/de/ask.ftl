# ask: requests to people without Muster, and their replies

ask-subject = { $title }, { $review }: Ihre Einschätzung zu { $n ->
    [one] einer Frage
   *[other] { $n } Fragen
}
ask-hello = Guten Tag { $name },
ask-intro = ich bitte Sie um Ihre Einschätzung für unsere Bewertung „{ $title }“, { $review }.
ask-purpose =
    Sie kennen einen Teil unserer Arbeit besser als ich. Anhand aller Antworten entscheiden wir, was wir zuerst verbessern
    und wofür wir Zeit und Geld einsetzen. Bitte beschreiben Sie den heutigen Stand, auch wenn er besser sein sollte.
ask-time = Sie brauchen dafür { $time }.
ask-due = Bitte antworten Sie bis { $day }.
ask-overdue = Übrigens ist laut unserem Plan bei Ihnen Folgendes überfällig. Bitte sagen Sie mir, wie es darum steht.
ask-overdue-line = Maßnahme „{ $title }“
ask-how =
    Antworten Sie einfach auf diese E-Mail. Schreiben Sie unter den Reifegraden jeder Frage die passende Nummer hinter den Doppelpunkt,
    gern mit Komma und Begründung. Am Handy geht es auch ganz oben: je Frage eine Zeile mit ihrem Kürzel und Ihrer Nummer.
ask-else =
    Wenn Sie es nicht wissen, schreiben Sie „weiß nicht“. Wenn eine Frage auf Sie nicht zutrifft, schreiben Sie „entfällt“
    und den Grund.
ask-sheet =
    Die Fragen stehen in der angehängten Excel-Tabelle. Wählen Sie für jede einen Reifegrad, speichern Sie die Tabelle und
    hängen Sie sie an Ihre Antwort an.
ask-repeat = Das haben Sie zuletzt gesagt. Antworten Sie „keine Änderung“, oder setzen Sie einen neuen Reifegrad hinter den Doppelpunkt. Alle Reifegrade stehen unter meinem Namen.
ask-repeat-sheet = Ihre letzten Antworten sind schon eingetragen. Ändern Sie nur, was nicht mehr gilt.
ask-expects-percent = Erwartet: ein Prozentwert von 0 bis 100
ask-expects-number = Erwartet: eine Zahl
ask-in-percent = in %
ask-in-figures = als Zahl
ask-in-words = in Worten
ask-optional = optional
ask-last-time = Letztes Mal: { $answer }
ask-answer-again = Hier kann sich etwas geändert haben; bitte lassen Sie die Antwort nicht leer.
ask-member = Öffnen Sie die angehängte Datei mit Muster, dann erscheinen Ihre Fragen. Lässt sie sich nicht öffnen, installieren Sie das neueste Muster.
ask-promise-open = Ihre Notizen lesen nur Moderation und Leitung; wer jetzt oder später Zugang zu den Durchgängen hat, sieht Ihre Reifegrade mit Namen.
ask-promise-blind = Ihre Notizen lesen nur Moderation und Leitung; wer jetzt oder später Zugang zu den Durchgängen hat, sieht nach der Befragung Ihre Reifegrade mit Namen.
ask-promise-interview = Meine Notizen lesen nur Moderation und Leitung; wer jetzt oder später Zugang zu den Durchgängen hat, sieht Ihre Reifegrade mit Namen.
ask-promise-reports = Berichte können Sie zitieren, nennen aber nicht, wer was geantwortet hat; in kleinen Gruppen lässt es sich erraten.
ask-promise-tell = Sagen Sie { $name } vorab: „{ $promise }“
ask-thanks = Danke, dass Sie sich die Zeit nehmen
ask-reference = Kennzeichen für Ihre Antwort:

# Sentences of requests up to version 0.4. Replies quote them, so they must keep their words.

ask-answers = { $n ->
    [0] Keine Antworten von { $name }
    [one] 1 Antwort von { $name }
   *[other] { $n } Antworten von { $name }
}
ask-repeated = { $n } wie letztes Mal
ask-unknown = einem unbestätigten Absender
ask-differ = { $n ->
    [one] 1 weicht von einer früheren ab
   *[other] { $n } weichen von früheren ab
}
ask-same = { $n } schon erfasst
ask-outdated = { $n ->
    [one] 1 bleibt wie erfasst
   *[other] { $n } bleiben wie erfasst
}
ask-from = { $file }, gesendet von { $address }
ask-from-named = { $file }, gesendet von { $address } („{ $name }“)
ask-complete = alle Fragen beantwortet, die Antworten gelten dann als gesendet
ask-for-review = für „{ $review }“
ask-who = Es ist nicht klar, wer geantwortet hat
ask-doubt-no-code = Es enthält keinen Code einer Anfrage und könnte daher von jeder Person stammen
ask-doubt-only-name = Es nennt den Namen „{ $name }“, enthält aber keinen persönlichen Code und könnte daher von jeder Person stammen
ask-doubt-shared-code = Es enthält den Code von { $name }, den auch eine frühere Moderation oder eine frühere Adresse erhalten hat
ask-doubt-no-address = Es enthält den Code von { $name }, aber keine Absenderadresse
ask-doubt-unknown-address = Es enthält den Code von { $name }, aber die Adresse dieser Person ist nicht bekannt
ask-doubt-other-address = Es enthält den Code von { $name }, aber die Anfrage ging an eine andere Adresse: { $address }
ask-doubt-several-senders = Es enthält den Code von { $name }, aber die E-Mail nennt mehrere Absender
ask-doubt-failed-check = Es enthält den Code von { $name }, aber laut Mailserver könnte der Absender gefälscht sein (DMARC)
ask-doubt-forwarded = Es enthält den Code von { $name }, wurde aber von { $address } weitergeleitet
ask-whose = Wessen Antworten sind das?
ask-whose-of = Wessen Antworten stehen in { $origin }?
ask-other-workspace = Es beantwortet eine Anfrage aus einer anderen Organisation, aus einem entfernten Durchgang oder eine, die dieses Gerät noch nicht erhalten hat
ask-which-review = Mehrere Durchgänge sind offen, und es geht nicht daraus hervor, welcher gemeint ist
ask-not-a-guest = Nur { $name } kann die eigenen Antworten senden, aus dem eigenen Muster. Geht das nicht, tragen Sie diese Stufen unter „Besprechen“ ein, mit dieser Antwort als Begründung
ask-removed = { $name } ist nicht mehr Mitglied
ask-not-open = „{ $review }“ ist nicht mehr offen
ask-reason-older = die erfasste Antwort bleibt: { $answer }
ask-file-unreadable = { $name } ist nicht lesbar: { $why }
ask-file-large = { $name } ist zu groß oder zu verschachtelt, um vollständig gelesen zu werden
ask-file-many = Es sind mehr als { $most } Antworten auf einmal, daher wurde { $name } nicht gelesen. Importieren Sie weniger auf einmal
ask-file-link = { $name } ist eine Verknüpfung, eine Pipe oder ein Gerät und wurde daher nicht gelesen
ask-file-unknown = { $name } ist weder E-Mail noch Text noch Tabelle
ask-file-outlook = { $name } ist nicht lesbar. Speichern Sie die E-Mail in Outlook als .eml oder kopieren Sie den Text in eine .txt-Datei
ask-file-framework = Das Rahmenwerk zu { $name } ist noch nicht hier
ask-file-sheet = { $name }: { $why }
ask-reminder = { $title }, { $review }: Antworten sind fällig
ask-reminder-about = Antworten erwartet von: { $names }

ask-title = Per E-Mail fragen
ask-about = Muster schreibt die Entwürfe, und Sie senden sie aus Ihrem E-Mail-Programm.
ask-nobody = Es gibt niemanden anzuschreiben.
ask-no-open-review = Kein Durchgang ist offen
ask-address = E-Mail-Adresse
ask-address-of = E-Mail-Adresse von { $name }
ask-address-change = { $address }: Adresse von { $name } ändern
ask-address-wrong = { $name }: Das ist keine E-Mail-Adresse
ask-opening = Einleitung
ask-edit-opening = Text bearbeiten
ask-copy-for = Text für { $name } kopieren
ask-open-for = Entwurf für { $name } öffnen
ask-way-copy = Im Browser
ask-way-new-mail = Apple Mail oder andere
ask-way-draft = Outlook oder Thunderbird
ask-way = Ihr E-Mail-Programm
ask-copied = Text
ask-new-mail-to = Neue E-Mail an { $name }
ask-paste = Text kopiert
ask-paste-about = Er ist zu lang für einen Link. Fügen Sie ihn in die neue E-Mail ein.
ask-attach-sheet = { $name } selbst anhängen
ask-not-written = Die Entwürfe können nicht geschrieben werden: { $why }
ask-written = Die Entwürfe sind bereit
ask-write-sheets = Excel-Dateien speichern…
ask-folder = Ordner für die Dateien
ask-sheet-exists = { $name } liegt schon in diesem Ordner. Wählen Sie einen anderen
ask-sheets-written = Die Tabellen sind bereit
ask-sheets-written-about = Senden Sie jeder Person ihre Datei. Legen Sie den Rücklauf später hier ab.
ask-open-workspace = Öffnen Sie die Organisation, zu der diese Antwort gehört
ask-replies = Antworten
ask-attach = Die Originale als Nachweis anhängen

ask-sheet-name = Fragen
ask-sheet-title = Fragen an { $name }, von { $sender }
ask-sheet-applies = Trifft nicht zu
ask-sheet-how =
    Wählen Sie Ihre Antworten in der gelben Spalte, speichern Sie die Tabelle und senden Sie sie zurück. Trifft eine Frage
    nicht zu, nennen Sie den Grund in der Notiz.
ask-sheet-code = Code: { $code }
ask-sheet-id = ID
ask-sheet-question = Frage
ask-sheet-levels = Reifegrade
ask-sheet-level = Ihre Antwort
ask-sheet-comment = Notiz (optional)
ask-sheet-unknown = Weiß nicht
ask-last-decided = Damals entschieden oder geprüft: { $answer }
ask-hello-all = Guten Tag,
ask-people = { $n } Personen
ask-form-people = { $n ->
    [one] 1 Person erhält den Link
   *[other] { $n } Personen erhalten den Link
}
ask-own-emails = Per E-Mail gefragt, ohne Formular
ask-was-due = Die Frist war am { $day }, aber ich kann Ihre Antworten noch berücksichtigen.
ask-remind-subject = Erinnerung: { $subject }
ask-remind-none = von Ihnen habe ich noch keine Antworten erfasst, und Ihre Einschätzung ist mir weiterhin wichtig. Falls Sie schon geantwortet haben, ist diese E-Mail hinfällig.
ask-remind-rest = vielen Dank für Ihre bisherigen Antworten. Diese E-Mail enthält nur die Fragen, die noch offen sind.
ask-remind-member = mir fehlen noch Antworten von Ihnen. Falls Sie sie schon gesendet haben, sind sie nicht angekommen: Bitte öffnen Sie die angehängte Datei mit Muster, und senden Sie die Antworten von dort per E-Mail.
ask-remind-member-rest = vielen Dank für Ihre bisherigen Antworten. Ich habe noch weitere Fragen an Sie: Bitte öffnen Sie die angehängte Datei mit Muster.
ask-remind-form = mir liegen noch nicht alle Ihre Antworten vor, und Ihre Einschätzung ist mir weiterhin wichtig. Falls Sie das Formular inzwischen ausgefüllt haben: vielen Dank, dann ist diese E-Mail hinfällig.
ask-result-subject = { $title }, { $review }: Dank und Ergebnis
ask-result-subject-plan = { $title }, { $review }: das Ergebnis, und wer was übernimmt
ask-result-intro = unsere Bewertung „{ $title }“, { $review }, ist abgeschlossen. Vielen Dank an alle, die geantwortet haben. Das ist das Ergebnis:
ask-result-tiers = Die Stufen, von unten nach oben: { $tiers }.
ask-result-findings = Das ist am dringendsten:
ask-result-owners = So sind die Maßnahmen verteilt. Bitte suchen Sie Ihren Namen, und sagen Sie mir, wenn eine Maßnahme oder ein Termin nicht passt.
ask-result-unowned = Noch nicht vergeben
ask-result-more = - und { $n } weitere
ask-result-closing = Mit freundlichen Grüßen
ask-result-early = Es gibt noch kein endgültiges Ergebnis zum Weitergeben
ask-result-early-remedy = Beenden Sie zuerst das Sammeln, und schließen Sie den Durchgang ab
ask-result-offer = Alle informieren…
ask-result-about = Die E-Mail nennt das Ergebnis und alle Maßnahmen mit Zuständigen und Terminen. Lesen Sie sie vor dem Senden.
ask-relay-about = Die E-Mail enthält die Änderung in einer Datei. Muster fragt jede Person, bevor es ein neues Relay verwendet.
ask-relay-subject = { $name }: Das Relay von Muster hat sich geändert
ask-relay-body =
    das Relay, über das sich unser Team verbindet, hat sich geändert. Bitte öffnen Sie die angehängte Datei in Muster und
    erlauben Sie das Relay, falls Muster danach fragt. So bleibt Ihr Computer auf dem aktuellen Stand.
ask-result-outside = Nur Mitglieder erhalten diese E-Mail. Bitte informieren Sie diese Zuständigen selbst: { $names }
ask-state-drafted = Entwurf nicht geöffnet
ask-state-opened = Versand nicht bestätigt
ask-state-asked = Gefragt
ask-state-reminded = Erinnert
ask-state-bounced = Unzustellbar
ask-state-away = Abwesend
ask-state-declined = Abgesagt
ask-state-thanked = Über das Ergebnis informiert
ask-state-to-check = Geantwortet · zu prüfen
ask-state-note = { $name } als „{ $state }“ vermerken
ask-state-undo = „{ $state }“ zurücknehmen
ask-again = Erneut fragen
ask-not-opened-remedy = Wählen Sie unter „Optionen“ „Im Browser“, um die E-Mail stattdessen zu kopieren.
ask-link-long = Für einen Link sind es zu viele Adressen
ask-copy-address = Adresse kopieren
ask-copy-addresses = Adressen für Bcc kopieren
ask-copy-subject = Betreff kopieren
ask-form-title = Mit dem Formular Ihres Unternehmens fragen
ask-form-instead = Stattdessen ein Formular verwenden
ask-form-by-mail = Stattdessen per E-Mail fragen
ask-form-vouches = Die Antworten liegen beim Anbieter des Formulars. Wer geantwortet hat, prüft das Formular, nicht Muster.
ask-form-tool = Formulardienst
ask-form-save = Fragen speichern…
ask-form-saved = Die Fragen stehen in { $name }
ask-form-link = Link zum Formular
ask-form-microsoft = Wählen Sie in Microsoft Forms „Schnellimport“, laden Sie die Datei als Formular hoch, und prüfen Sie das Ergebnis. Den Link finden Sie unter „Antworten sammeln“.
ask-form-google = Fügen Sie den Text der Datei auf script.google.com in ein neues Projekt ein, speichern Sie, und wählen Sie „Ausführen“. Das Protokoll zeigt dann den Link.
ask-form-limesurvey = Erstellen Sie in LimeSurvey eine Umfrage, indem Sie die Datei importieren, und aktivieren Sie sie. Den Link finden Sie in ihrer Übersicht.
ask-form-unsaved = Speichern Sie zuerst die Fragen für das Formular
ask-form-lacks = Im Formular fehlen Fragen für { $name }. Speichern Sie die Fragen erneut
ask-form-no-link = Die E-Mail braucht den Link des Formulars, beginnend mit https://
ask-form-editor-link = Dieser Link dient zum Bearbeiten des Formulars. Verwenden Sie den Link zum Ausfüllen
ask-form-nobody = Niemand hat Fragen in einem Formular zu beantworten
ask-form-extension = Der Name dieser Datei muss auf .{ $extension } enden
ask-form-long = Das Formular hätte { $n } Felder, Microsoft Forms erlaubt { $most }
ask-form-long-remedy = Lassen Sie Fragen aus, oder wählen Sie einen anderen Dienst
ask-form-subject = { $title }, { $review }: Ihre Einschätzung
ask-form-here = Bitte antworten Sie in diesem Formular, und geben Sie dort die Adresse an, an die diese E-Mail ging:
ask-form-sections = Beantworten Sie nur den Abschnitt, bei dem Ihr Name steht:
ask-form-readers = Ihre Antworten werden in { $tool } gespeichert; dort können der Betreiber und alle, die das Formular verwalten, sie lesen. Danach werden sie in Muster übernommen, wo Folgendes gilt.
ask-form-how = Wählen Sie den Reifegrad, der heute zutrifft. Wenn eine Frage nicht zutrifft, nennen Sie im Kommentar den Grund.
ask-form-own-section = Beantworten Sie nur den Abschnitt, den die E-Mail für Sie nennt.
ask-form-you = Zu Ihrer Person
ask-form-address = Ihre E-Mail-Adresse
ask-form-section = Ihr Abschnitt
ask-result-plan = { $n ->
    [0] Unser Plan enthält derzeit keine offenen Maßnahmen.
    [one] Das haben wir vor:
   *[other] Folgendes haben wir vor:
}
ask-no-program = Kein E-Mail-Programm hat den Entwurf geöffnet
ask-sheets-title = Mit Excel-Tabellen fragen
ask-open-again = Erneut öffnen: { $name }
ask-mail-to = E-Mail an { $name }
ask-options = Optionen
ask-calendar = Frist in meinen Kalender eintragen
ask-form-save-again = Fragen erneut speichern…
ask-state-decline = Als abgesagt markieren
ask-file-damaged = { $name } ist beschädigt. Speichern Sie die E-Mail erneut, oder fügen Sie ihren Text ein
ask-result-attached = PS: Die angehängte Datei öffnet das ganze Ergebnis in Muster.
ask-promise-drafts = Bis Sie Ihre Antworten senden, sehen andere nur deren Anzahl.
ask-last-level = zuletzt { $level }
ask-repeat-member = Ihre bisherigen Antworten sind schon eingetragen. Ändern Sie nur, was nicht mehr zutrifft.
ask-update-about = Die E-Mail bittet darum, die neue Version zu installieren. Alle Eingaben bleiben erhalten.
ask-update-subject = { $name }: Bitte aktualisieren Sie Muster
ask-update-body = Ich habe Muster aktualisiert, und Ihre Version kann sich mit meiner nicht abgleichen. Bitte installieren Sie die neue, und starten Sie sie einmal.
ask-update-kept = Alle Ihre Eingaben bleiben erhalten, auch die noch nicht gesendeten.
ask-new-computer = Wenn Sie einen neuen Computer haben, antworten Sie auf diese E-Mail, dann lade ich ihn ein.
ask-form-stop = Ende von { $section }. War das Ihr Abschnitt, hören Sie hier auf, und senden Sie ganz unten ab.
