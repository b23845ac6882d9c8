# sites

sites-site = Site
sites-side-by-side = Sites side by side
sites-in-report = Compare the sites in the report
sites-own-reviews = Each site was rated in its own review. The other sections and the signatures concern only this report's review.
sites-left-out = No result for this edition of the framework: { $names }.
sites-unsigned = not signed
sites-estimate = estimate
