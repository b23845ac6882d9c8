# Ziele und Lücken: was angestrebt wird, was dazu fehlt, was eingrenzt und zählt.

targets-title = Ziele je Frage
targets-targets = Ziele
targets-per-question = Ziel je Frage
targets-as-above = Wie darüber: { $level }
targets-none = Kein Ziel
targets-by-question = Je Frage festgelegt
targets-target-of = Ziel von { $place }
targets-chart = Ist und Ziel
targets-asked = Welche Fragen gestellt werden
targets-counted = Kennzahlen außerhalb der Fragen
targets-counted-about = Nur für diesen Durchgang: der nächste zählt neu.
targets-number-hint = Eine Zahl wie 3 oder 2.5
targets-no-number-remedy = Geben Sie eine Zahl wie 3, 2.5 oder 1/3 ein. Ein leeres Feld entfernt den Wert.
targets-no-number = Das ist keine Zahl
targets-noted-already = Das ist bereits gespeichert
targets-note-of = Speichern: { $fact }

targets-all-asked =
    { $n ->
        [one] Die eine Frage wird gestellt.
       *[other] Alle { $n } Fragen werden gestellt.
    }
targets-some-asked =
    { $n ->
        [one] { $asked } von { $n } Frage wird gestellt. Antworten auf die anderen bleiben und zählen nicht.
       *[other] { $asked } von { $n } Fragen werden gestellt. Antworten auf die anderen bleiben und zählen nicht.
    }
targets-tier = Stufe: { $name }
