# The package for an auditor.
package-title = Package for an auditor
package-about = Report, ratings and evidence
package-save = Save the package
package-file = audit package
package-file-ratings = ratings
package-file-check = check
package-folder = evidence
package-contents = Files in the package
package-privacy = Muster leaves out who answered, but the content of an attachment may name people.
package-only-checks = Only facilitators and owners can include the attachments of answers
package-no-attachments = No attachments
package-may-be-reply = May be a person's reply, with their name and answers
package-not-arrived = Not on this computer yet
package-empty = Choose at least one file for the package
package-no-result = There is no result for a package yet
package-no-result-remedy = End collecting first
package-unopened = The package was not saved, because { $file } can't be opened: { $why }
package-unopened-remedy = Leave that file out, or sync and try again
package-saved =
    { $n ->
        [one] The package has { $n } file.
       *[other] The package has { $n } files.
    }
package-lacks =
    { $n ->
        [one] { $n } attachment is left out, because it isn't on this computer yet: { $files }
       *[other] { $n } attachments are left out, because they aren't on this computer yet: { $files }
    }
package-sheet-ratings = Ratings and checks
package-sheet-missing = Missing files
package-missing-heading = Attachments that hadn't arrived when the package was saved
package-rating = Rating
package-check = Check
package-check-level = Level found
package-check-seen = Observation
package-files = Files
package-of-other-person = Attached by someone else, for those who run the review
