# frameworks

frameworks-others-fine = Die anderen sind nicht betroffen.
frameworks-being-read = Importierte Rahmenwerke werden gelesen
frameworks-look = Fragen ansehen
frameworks-about = Über dieses Rahmenwerk

frameworks-version = Version { $version }
frameworks-licence-none = Lizenz: nicht genannt
frameworks-licence = Lizenz: { $licence }
frameworks-source = Quelle: { $source }
frameworks-size = { $n ->
    [one] { $n } Frage
   *[other] { $n } Fragen
} in { $dimensions ->
    [one] { $dimensions } Dimension
   *[other] { $dimensions } Dimensionen
} · { $time } für eine Person, die alles beantwortet
frameworks-minutes = etwa { $n } Minuten
frameworks-hour = etwa { $n } Stunde
frameworks-hours = etwa { $n } Stunden
frameworks-tiers-none = Keine Stufen: nur Zahlen
frameworks-tiers = Stufen: { $names }
frameworks-takes-share = Antwort: ein Prozentwert
frameworks-takes-number = Antwort: eine Zahl
frameworks-takes-words = Antwort: Freitext

frameworks-column-guidance = Hilfe zum Antworten
frameworks-column-level-text = Reifegradbeschreibung
frameworks-column-weight = Gewicht
frameworks-no-folder = Es gibt keinen Ordner dafür
frameworks-import = Rahmenwerk importieren
frameworks-kept = { $title } ist jetzt auf diesem Gerät
frameworks-kept-remedy = Zu Beginn eines Durchgangs steht es zur Wahl
frameworks-crosswalk = Zuordnungstabelle
frameworks-crosswalk-remedy = Die Ergebnisse nutzen sie, um einen Durchgang in einem anderen Rahmenwerk zu lesen
frameworks-crosswalk-between = Von { $from } zu { $to }
frameworks-crosswalk-relations = { $n ->
    [one] { $n } Beziehung zwischen Anforderungen
   *[other] { $n } Beziehungen zwischen Anforderungen
}
frameworks-import-subtitle = Noch ist nichts gespeichert.
frameworks-nothing-stored = Nichts wurde gespeichert.
frameworks-reading = Wird gelesen
frameworks-first-questions = Erste Fragen
frameworks-found-assessable = { $n } zu bewerten
frameworks-found-questions = { $n ->
    [one] { $n } eigene Frage
   *[other] { $n } eigene Fragen
}
frameworks-found-choices = { $n ->
    [one] { $n } Auswahl
   *[other] { $n } Auswahlen
}
frameworks-found-withdrawn = { $n } zurückgezogen
frameworks-found-groups = { $n ->
    [one] { $n } Gruppe
   *[other] { $n } Gruppen
}
frameworks-found = Erkannt: { $what }
frameworks-copyright-none = Copyright: in der Quelle nicht genannt; zuerst klären, ob die Nutzung erlaubt ist
frameworks-copyright = Copyright: { $copyright }
frameworks-writing = Wird geschrieben
frameworks-keep = Auf diesem Gerät speichern
frameworks-not-written = das Rahmenwerk lässt sich nicht schreiben: { $why }
frameworks-notes = Annahmen und Auslassungen: { $n }
frameworks-more = { $n } weitere zeigen
frameworks-problems = { $n ->
    [one] Import nicht möglich: { $n } Fehler
   *[other] Import nicht möglich: { $n } Fehler
}
frameworks-line = { $path }, Zeile { $line }

frameworks-groups-detect = Automatisch erkennen
frameworks-groups-as-written = Jede Gruppe steht für sich
frameworks-groups-add-up = Eine Gruppe enthält auch alle Gruppen vor ihr
frameworks-worded-wrong = Prüfen, ob die Quelle zum selben Rahmenwerk und zur selben Ausgabe gehört.
frameworks-groups = Wie sich seine Gruppen ergänzen
frameworks-own = Eigenes Rahmenwerk
frameworks-words-for = Texte verwenden
frameworks-beside = Neben den Fragen von { $title }
frameworks-worded = { $n ->
    [one] { $n } Teil erhält die Texte der Quelle neben den eigenen
   *[other] { $n } Teile erhalten die Texte der Quelle neben den eigenen
}
frameworks-without = Fragen ohne Texte der Quelle
frameworks-unused = Ungenutzt in der Quelle
frameworks-names-none = { $what }: keine
frameworks-names = { $what }: { $n } ({ $names })
frameworks-names-more = { $what }: { $n } ({ $names } und { $more } weitere)

frameworks-too-large = { $name } ist insgesamt größer als { $most } MB

frameworks-format-list = Liste
frameworks-format-tree = Baum
frameworks-is-folder = { $name } ist ein Ordner
frameworks-is-folder-remedy = Importieren Sie eine einzelne Datei, etwa eine Fragenliste als CSV oder XLSX; OWASP SAMM ist in Muster bereits enthalten
frameworks-confidential = Dieses Rahmenwerk bleibt in dieser Organisation, weil seine Tabelle Feststellungen enthalten kann
frameworks-confidential-remedy = Importieren Sie zum Weitergeben eine Kopie der Tabelle, die nur die Fragen enthält
frameworks-share = In allen Organisationen auf diesem Gerät anbieten
