# page

page-hello = Guten Tag, { $name }.
page-about = Wählen Sie die Stufe, die heute zutrifft. Fragen dürfen offen bleiben.
page-private = Ihre Antworten werden auf diesem Gerät für { $names } verschlüsselt.
page-name = Ihr Name
page-name-missing = Bitte den Namen eingeben, damit sich Ihre Antworten zuordnen lassen.
page-name-uses-muster = { $name } antwortet mit Muster. Bitte die Antworten dort senden oder einen anderen Namen eingeben.
page-name-similar = Sind Sie eine dieser Personen?
page-name-new = Nein, ich bin jemand anderes
page-dont-know = Weiß ich nicht
page-not-applicable = Trifft nicht zu
page-note = Kommentar (freiwillig)
page-reason = Warum trifft es nicht zu?
page-reason-missing = Bitte kurz begründen, warum es nicht zutrifft.
page-number-wrong = Das ist keine Zahl, die hier passt.
page-clear = Antwort löschen
page-same = Wie letztes Mal
page-same-all = Alle wie letztes Mal ({ $n })
page-progress = { $answered } von { $all } beantwortet
page-next = Nächste Frage
page-finish = Abschließen
page-finish-title = Antworten senden
page-all-answered = Sie haben alle Pflichtfragen beantwortet.
page-some-open = { $open } von { $all } Fragen sind offen. Sie können sie später nachreichen.
page-encrypt = Antworten verschlüsseln
page-send-title = Diesen Text zurücksenden
page-send-about =
    Fügen Sie ihn in Ihre Antwort auf die Nachricht ein, die Sie hierher geführt hat, oder speichern Sie ihn und hängen
    Sie die Datei an. Er ist nur für { $names } lesbar.
page-copy = Text kopieren
page-save = Als Datei speichern
page-text = Verschlüsselte Antworten
page-copied = Kopiert. Fügen Sie den Text in Ihre Antwort ein.
page-copy-yourself = Der Browser erlaubt das nicht. Bitte den Text unten markieren und kopieren.
page-code-title = Code Ihrer Antworten
page-code-about = Bewahren Sie ihn auf. Die Akte der Moderation zeigt denselben Code, wenn niemand Ihre Antworten geändert hat.
page-file-damaged = die verschlüsselten Antworten sind beschädigt oder unvollständig; bitten Sie erneut darum
page-file-other-devices = die Antworten sind für andere Geräte verschlüsselt; eine andere Moderation kann sie einlesen
page-file-incomplete = der verschlüsselte Text ist unvollständig; bitten Sie erneut darum, von der ersten bis zur letzten Zeile
page-file-newer = die Seite stammt aus einer neueren Version von Muster
page-file-other-review = die Antworten gehören zu einem Durchgang, den es in dieser Organisation nicht gibt
