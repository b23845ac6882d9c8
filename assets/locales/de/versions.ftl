# Data and devices of other versions of Muster.

versions-needs-newer = dafür ist ein neueres Muster nötig
versions-review-newer = „{ $review }“ braucht ein neueres Muster
versions-review-newer-remedy = Aktualisieren Sie zum Öffnen Muster auf diesem Gerät.
versions-older = { $what } stammt von einer älteren Version von Muster und lässt sich mit dieser nicht öffnen
versions-newer = { $what } stammt von einer neueren Version von Muster und lässt sich erst nach einem Update öffnen
versions-workspace = Eine Organisation auf diesem Gerät
versions-copy = Dieser Ordner
versions-file = Diese Datei
versions-invitation = Diese Einladung
versions-as-signed = wie freigegeben
versions-signed-as = Freigegeben als { $signed }. Diese Version von Muster berechnet { $calculated }
versions-recorded-as = Erfasst als { $signed }. Diese Version von Muster berechnet { $calculated }
versions-no-result = „kein Ergebnis“
versions-other-figures = Diese Version von Muster berechnet andere Werte für: { $names }
versions-overall = das Gesamtergebnis
versions-other-details = Einzelheiten sind neu berechnet und weichen teils von den freigegebenen ab
versions-other-fingerprint = Diese Version von Muster berechnet einen anderen Fingerabdruck
versions-other-summary = Diese Version von Muster würde einen anderen Verlauf an spätere Durchgänge weitergeben
versions-sign-other-means = Sie würden das gespeicherte Ergebnis freigeben. Fragen Sie im Zweifel die Person, die den Durchgang abgeschlossen hat.
versions-recalculated = neu berechnet: { $calculated }
versions-other-edition = { $name } hat eine andere Version von Muster, daher öffnen sich die Fragen nach dem ersten Abgleich. Um sofort zu beginnen, bitten Sie um die Einladung als Datei.
versions-still-running = Eine ältere Version von Muster läuft noch
versions-still-running-remedy = Beenden Sie sie, und starten Sie diese erneut
versions-they-update = { $n ->
    [one] { $names } muss Muster aktualisieren
   *[other] { $names } müssen Muster aktualisieren
}
versions-they-update-means = Die dortige Version kann nicht mit Ihrer abgleichen. Bitte geben Sie Bescheid; nichts geht verloren.
versions-you-update = Aktualisieren Sie Muster für den Abgleich mit { $names }
versions-you-update-means = Ihre Arbeit bleibt bei der Aktualisierung erhalten.
versions-device-older = Älteres Muster
versions-device-newer = Neueres Muster
versions-update-to-sign = aktualisieren Sie Muster für die Freigabe, denn { $name } hat eine neuere Version verwendet
versions-unreadable = { $n ->
    [one] { $n } Eintrag von { $by } braucht ein neueres Muster und bleibt dafür erhalten
   *[other] { $n } Einträge von { $by } brauchen ein neueres Muster und bleiben dafür erhalten
}
versions-signed-stands = Das freigegebene Ergebnis gilt. Versionen von Muster können unterschiedlich rechnen; wurde es mit dieser Version freigegeben, fragen Sie nach.
versions-they-may-update = { $n ->
    [one] { $names } muss Muster vielleicht noch aktualisieren
   *[other] { $names } müssen Muster vielleicht noch aktualisieren
}
versions-they-may-update-means = Beim letzten Kontakt lief dort eine ältere Version, die nicht mit Ihrer abgleichen kann. Nichts geht verloren.
versions-download = Download: { $url }
versions-device-of = { $name } ({ $device })
versions-older-devices = Zuletzt mit einem älteren Muster gesehen: { $names }
versions-older-devices-means = Ein älteres Muster erfährt nichts von diesem Schritt, und seine letzten Eingaben können hier fehlen.
versions-email = E-Mail schreiben
