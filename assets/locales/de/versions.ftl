# Data and devices of other versions of Muster.

versions-needs-newer = dafür ist ein neueres Muster nötig
versions-review-newer = „{ $review }“ braucht ein neueres Muster
versions-review-newer-remedy = Aktualisieren Sie zum Öffnen Muster auf diesem Gerät.
versions-unreadable-invalid = { $n ->
    [one] { $n } Eintrag von { $by } hat ungültigen Inhalt, der nicht zählt
   *[other] { $n } Einträge von { $by } haben ungültigen Inhalt, der nicht zählt
}
versions-older = { $what } stammt von einer älteren Version von Muster und lässt sich mit dieser nicht öffnen
versions-newer = { $what } stammt von einer neueren Version von Muster und lässt sich erst nach einem Update öffnen
versions-workspace = Eine Organisation auf diesem Gerät
versions-copy = Dieser Ordner
versions-file = Diese Datei
versions-invitation = Diese Einladung
