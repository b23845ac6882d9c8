# Settings.

settings-title = Settings

settings-appearance = Appearance
settings-as-system = System
settings-light = Light
settings-dark = Dark
settings-contrast = Contrast
settings-contrast-normal = Normal
settings-contrast-high = High
settings-language = Language
settings-language-system = System language
settings-text-size = Text size
settings-motion = Motion
settings-motion-full = Full
settings-motion-reduced = Reduced

settings-me = Your name
settings-me-hint = For new organisations

settings-proxy = Proxy
settings-proxy-remove = Remove the proxy
settings-proxy-title = Reach relays through a proxy
settings-proxy-about = For a login, write http://USER:PASSWORD@HOST:PORT. The password is stored unencrypted.
settings-proxy-address = Proxy address
settings-proxy-hint = http://proxy.example.org:8080
settings-proxy-use = Use this proxy

settings-data-folder = Data folder

settings-version = Muster { $version }
settings-licences = About Muster
settings-licences-about = Muster is free software: MIT or Apache-2.0. It never checks for updates.
settings-licences-none = This copy of Muster has no licence list
settings-support-about = It lists recent failures, without answers, names or secrets.
settings-support-save = Save a support report
settings-support-saved = Support report saved
settings-profile = You and your reports
settings-profile-in-use = In use
settings-profile-too-long = The name is longer than { $n } characters
settings-profile-no-logo = { $path } can't be used as a logo
settings-profile-no-logo-remedy = Choose a PNG or JPEG image of at most 2 MiB
settings-profile-file-remedy = Check the path and its permissions
settings-profile-use = Use my logo and template from Settings
