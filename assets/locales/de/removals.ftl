removals-late-work = Arbeit von { $name } kam nach einer Entfernung oder einem Rollenwechsel an. Sie zählt, sobald die Leitung sie annimmt
removals-late-steps = { $more ->
    [0] Dazu gehört: { $steps }.
   *[other] Dazu gehört: { $steps }; und { $more } mehr.
}
removals-accept = Arbeit annehmen
removals-accepted = { $who } hat verspätete Arbeit von { $name } angenommen
removals-declined = { $who } hat verspätete Arbeit von { $name } abgelehnt
removals-from-removed = Das stammt von einem entfernten Gerät von { $name }
removals-from-removed-means = Wer das Gerät hat, kann es nachträglich geschrieben haben. Die Annahme ist endgültig und gibt niemandem Zugang.
removals-declines = Die verspätete Arbeit von { $name } zählt dann nicht
removals-declines-means = Sie wird nicht noch einmal angeboten.
removals-undecided = Änderungen der Leitung widersprechen sich. Hier lässt sich nichts ändern, bis Sie einer davon folgen:
removals-set-aside = Änderungen der Leitung widersprechen sich, andere sehen also vielleicht etwas anderes. Dieses Gerät hat zurückgestellt:
removals-claim = { $what }, auf dem Gerät „{ $device }“
removals-claim-lacks = { $what }, auf dem Gerät „{ $device }“, dem der freigegebene Durchgang „{ $review }“ fehlte
removals-follow = Folgen…
removals-follow-name = Folgen: { $what }
removals-stay = Zurückgestellt lassen
removals-follows = Auf Ihrem Gerät gilt dann: { $what }
removals-follows-means = Die Leitung dieser Seite kann dann lesen, was Sie schreiben, und was nur auf einer anderen Seite geschah, wird ausgeblendet. Fragen Sie vorher persönlich nach.
removals-chose-side = { $who } hat im Konflikt innerhalb der Leitung diese Seite gewählt
removals-refusal-undecided = Änderungen der Leitung widersprechen sich: Wählen Sie zuerst, welcher Sie folgen
removals-refusal-no-side = es gibt keine solche Seite, auf der Sie Mitglied sind
removals-refusal-late-work = entscheiden Sie zuerst über die Arbeit, die noch wartet
