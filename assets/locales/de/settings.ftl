# Einstellungen.

settings-title = Einstellungen

settings-appearance = Farben
settings-as-system = Wie das System
settings-light = Hell
settings-dark = Dunkel
settings-contrast = Kontrast
settings-contrast-normal = Normal
settings-contrast-high = Hoch
settings-language = Sprache
settings-language-system = Systemsprache
settings-text-size = Textgröße
settings-motion = Bewegung
settings-motion-full = Voll
settings-motion-reduced = Reduziert

settings-me = Ihr Name
settings-me-hint = Für neue Organisationen

settings-proxy = Proxy
settings-proxy-remove = Proxy entfernen
settings-proxy-title = Relays über einen Proxy erreichen
settings-proxy-about = Mit Anmeldung: http://NAME:PASSWORT@HOST:PORT. Das Passwort wird unverschlüsselt gespeichert.
settings-proxy-address = Proxy-Adresse
settings-proxy-hint = http://proxy.example.org:8080
settings-proxy-use = Diesen Proxy verwenden

settings-data-folder = Datenordner

settings-version = Muster { $version }
settings-licences = Über Muster
settings-licences-about = Muster ist freie Software: MIT oder Apache-2.0. Es sucht nie nach Updates.
settings-licences-none = Dieser Kopie von Muster fehlt das Lizenzverzeichnis
settings-support-about = Er nennt die letzten Fehler, ohne Antworten, Namen oder Zugangsdaten.
settings-support-save = Supportbericht speichern
settings-support-saved = Supportbericht gespeichert
settings-profile = Sie und Ihre Berichte
settings-profile-in-use = Wird verwendet
settings-profile-too-long = Der Name ist länger als { $n } Zeichen
settings-profile-no-logo = { $path } eignet sich nicht als Logo
settings-profile-no-logo-remedy = Wählen Sie ein PNG- oder JPEG-Bild mit höchstens 2 MiB
settings-profile-file-remedy = Prüfen Sie den Pfad und seine Zugriffsrechte
settings-profile-use = Logo und Vorlage aus den Einstellungen verwenden
