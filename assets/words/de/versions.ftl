# Data and devices of other versions of Muster.

versions-needs-upgrade = die Leitung muss diese Organisation umstellen, bevor diese Version von Muster sie ändern kann
versions-newcomer-reads-notes = Ein neues Mitglied kann die Notizen lesen, die mit Muster 0.1.0 geschrieben wurden, auch die aus Interviews.
versions-needs-newer = dafür ist ein neueres Muster nötig
versions-notice-upgrade = Diese Organisation stammt aus einem älteren Muster. Sie ist hier schreibgeschützt, bis Sie sie umstellen.
versions-notice-wait = Diese Organisation stammt aus einem älteren Muster. Sie ist hier schreibgeschützt, bis die Leitung Muster aktualisiert und sie umstellt.
versions-notice-newer = Diese Organisation braucht ein neueres Muster. Sie ist hier schreibgeschützt, bis Sie Muster aktualisieren.
versions-review-newer = „{ $review }“ braucht ein neueres Muster
versions-review-newer-remedy = Aktualisieren Sie zum Öffnen Muster auf diesem Gerät.
versions-upgrade = Umstellen…
versions-upgrade-caution = Nach der Umstellung brauchen alle Mitglieder diese Version von Muster
versions-upgrade-means = Ältere Versionen erhalten nichts Neues. Was dort eingegeben wird, bleibt erhalten, und Freigaben bleiben gültig. Die Umstellung lässt sich nicht rückgängig machen.
versions-upgraded = { $who } hat die Organisation auf eine neue Version umgestellt
versions-outdated = Zuletzt mit einem älteren Muster gesehen: { $names }. Neue Änderungen kommen dort erst nach einem Update an.
versions-unreadable-newer = { $n ->
    [one] { $n } Eintrag von { $by } braucht ein neueres Muster
   *[other] { $n } Einträge von { $by } brauchen ein neueres Muster
}
versions-unreadable-records = { $n ->
    [one] { $n } eingegangene Änderung braucht ein neueres Muster
   *[other] { $n } eingegangene Änderungen brauchen ein neueres Muster
}
versions-unreadable-invalid = { $n ->
    [one] { $n } Eintrag von { $by } hat ungültigen Inhalt, der nicht zählt
   *[other] { $n } Einträge von { $by } haben ungültigen Inhalt, der nicht zählt
}
