# report

report-being-written = Creating the report
report-whole = Contents: { $counts }.
report-saved = Saved as { $path }
report-own-template = It uses your own template.
report-not-saved = The report was not saved
report-form = Format
report-form-name = File format
report-kind-slides = Slides
report-preview-waiting = Preparing the preview
report-logo = Logo
report-logo-choose = Choose a logo
report-logo-out = Remove

report-file-full = report
report-file-summary = summary
report-note-blind = Answers are still being collected
report-note-secret = The answers were never shown to all
report-note-blind-means = Files have no result yet, and the record has only your own answers.
report-section-summary = Summary
report-section-findings = Findings
report-section-basis = Basis of this assessment
report-section-ratings = Ratings
report-section-roadmap = Roadmap
report-section-applicability = Statement of Applicability
report-section-agreed = Agreed answers
report-section-comments = Comments
report-section-sign-off = Signatures
report-count-parts = { $n ->
    [one] { $n } part
   *[other] { $n } parts
}
report-count-pages = { $n ->
    [one] { $n } page
   *[other] { $n } pages
}

report-language = Report language
report-template = Template
report-template-choose = Choose a presentation
report-template-about = Sets the slide design
report-file-version = version { $n }
report-file-record = record
report-record = Record, for your own files
report-record-save = Save record
report-record-means = It says who answered what, so don't share it.
report-section-checks = What was examined

report-issuer = Your issuer code is { $code }.
report-issuer-means = Readers need it to check your reports with “muster verify”. Tell them by phone or in person.
report-check-genuine = Genuine: the device with this issuer code saved this { $format } file, and it is unchanged.
report-check-covered = Covered: the whole file, with every figure, label and name. This holds only if you got the code from the issuer, separately from the file.
report-check-not-covered = Not covered: whether the content is true, final or still current. For the scores, the dates and who signed the review, you have the issuer's word.
report-check-malformed-code = an issuer code has 30 digits; it isn't the fingerprint in the report
report-check-unsigned = Not verified: this file has no signature that Muster can read
report-check-unsigned-remedy = Anyone could have written it. Ask the issuer for a PDF report, exactly as Muster saves it
report-check-newer = Not verified: this file claims to be from a newer Muster
report-check-newer-remedy = Update Muster, then check it again
report-check-no-code = Not verified: the issuer code is missing
report-check-no-code-remedy = Ask the person who saved the report for it, by phone or in person, and run `muster verify FILE --from CODE`. A code that came with the file proves nothing
report-check-other = Not from this issuer: the file's signature doesn't belong to this code
report-check-other-remedy = Compare the code with the issuer again; it differs for each device and organisation. If it is right, don't rely on this file
report-check-changed = Not genuine: this file was changed
report-check-changed-parts = Not genuine: this file was changed ({ $parts })
report-check-ask-again = Don't rely on it, and ask the issuer for the original. Saving it in another program also changes it
report-preview-previous = Previous
report-preview-next = Next
report-preview-design = The preview doesn't show the design of your template.
report-note-untranslated = This framework has no texts in the chosen language, so its subjects and advice stay as they are
report-signed = Signed
report-signed-version = Signed, version { $n }
report-signed-on = Signed on { $day }
report-update = Update
report-update-of = Update of { $day }
report-is-update = Update: the ratings were signed on { $day }, and the findings and plan are today's
report-update-not-recorded = Muster can't print this update again, so keep the file: { $why }
report-no-update = This review has no update { $n }
report-file-signed = signed
report-file-update = update { $day }
report-as-signed = As signed on { $day }
report-update-of-today = Update of today
report-earlier = Signed or saved earlier
report-back-to-latest = Back to the latest
report-section-introduction = Introduction
report-photos-unusable = The report only names these photos, because they are damaged or not on this device: { $files }
