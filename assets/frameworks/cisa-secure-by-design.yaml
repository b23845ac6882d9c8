# CISA Secure by Design Pledge: the seven goals are CISA's, with short names. The questions are our own.
muster_pack: 1
id: cisa-secure-by-design
version: "1.1"
title: {en: "CISA Secure by Design Pledge, seven goals"}
purpose:
  en: "Shows how far a software manufacturer has come on the seven goals of the Secure by Design Pledge. The pledge is voluntary. It covers business software, on premises and in the cloud, and asks for measurable progress within a year that is visible to the public. Product management, development and support should answer together, one product at a time. The 28 questions take about two minutes each, or an hour in total. The result is a percentage per goal and overall. It is not a statement by CISA."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "Questions, guidance, advice, percentages and limits are our own work, and CISA does not endorse them. The seven goals, with short names, are from the Secure by Design Pledge by the Cybersecurity and Infrastructure Security Agency (CISA), May 2024, a work of the US Government in the public domain."
languages: [en]

headline:
  text:
    en: "The products meet {score} % of the Secure by Design checklist"

scales:
  check:
    na: allow
    range: ["0", "1"]
    options:
      - {id: "no", label: {en: "No"}, value: "0", met: false, credit: "0"}
      - {id: partly, label: {en: "Partly"}, value: "0.5", met: false, credit: "0.5"}
      - {id: "yes", label: {en: "Yes"}, value: "1", met: true, credit: "1"}

respondents:
  combine: median
  quorum: 1
  agreed: overrides
  na: majority
  flag_spread: "1"

measures:
  # Unanswered questions count as “no”. Questions that don't apply are excluded, and a goal without applicable questions
  # has no percentage. All goals have the same weight, whatever their number of questions.
  - id: goal
    title: {en: "Questions met in the goal (%)"}
    at: goal
    of: items
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude
  - id: goal-progress
    title: {en: "Progress in the goal (%, partly counts half)"}
    at: goal
    of: items
    op: share
    count: credit
    times: "100"
    blank: worst
    na: exclude
  - id: percent
    title: {en: "Questions met overall (%)"}
    at: root
    of: goal
    op: mean
    weight: none
    blank: block
    na: exclude
  - id: progress
    title: {en: "Progress overall (%, partly counts half)"}
    at: root
    of: goal-progress
    op: mean
    weight: none
    blank: block
    na: exclude

ladders:
  # The limits are our own. The pledge asks for measurable progress on each goal and sets no levels. A rung is decided as
  # soon as missing answers can't change it. Goals without applicable questions are excluded.
  - id: goal-state
    title: {en: "Goal status"}
    at: goal
    mode: cumulative
    na: exclude
    rungs:
      - id: mostly-open
        name: {en: "Under 25% met"}
        text: {en: "Fewer than a quarter of the applicable questions are met."}
      - id: quarter
        name: {en: "At least 25% met"}
        text: {en: "At least a quarter of the applicable questions are met."}
        require:
          - share_met: {min: "0.25"}
      - id: half
        name: {en: "At least 50% met"}
        text: {en: "At least half of the applicable questions are met."}
        require:
          - share_met: {min: "0.5"}
      - id: nothing-open
        name: {en: "All met"}
        text: {en: "All applicable questions are met."}
        require:
          - all_met: {}
  - id: state
    title: {en: "Pledge status"}
    at: root
    mode: cumulative
    na: exclude
    rungs:
      - id: begun
        name: {en: "Initial"}
        text: {en: "Fewer than a quarter of the questions are met for at least one goal."}
      - id: under-way
        name: {en: "In progress"}
        text: {en: "At least a quarter of the questions are met for every goal."}
        require:
          - each_ladder: {ladder: goal-state, min: quarter}
      - id: shown
        name: {en: "Demonstrated"}
        text: {en: "At least half of all questions are met, and progress is published for every goal."}
        require:
          - share_met: {min: "0.5"}
          - all_met: {where: {tag: public}}
      - id: complete
        name: {en: "Complete"}
        text: {en: "All applicable questions are met."}
        require:
          - all_met: {}

cadence:
  - nodes: [mfa.public, passwords.public, classes.public, patches.public, disclosure.public, cve.public, evidence.public]
    every_days: 365
    text: {en: "Publish the progress on all goals over the past year"}

nodes:
  - id: mfa
    kind: goal
    ref: "1"
    text: {en: "Multi-factor authentication"}
    guidance: {en: "Customers sign in to your products with more than a password, and more of them do so every year."}
    children:
      - id: mfa.default
        kind: question
        ref: "1.1"
        assessable: true
        essential: true
        scale: check
        na_needs: reason
        title: {en: "Multi-factor sign-in by default"}
        text: {en: "Must customers who manage your product for their company sign in with more than a password from the first day?"}
        guidance: {en: "Such people are called administrators and can change everything. A second factor, such as a code from an app, stops attackers who have stolen a password. Set up a new customer account, and see whether you can sign in with only a password."}
        anchors: &check
          "no": {en: "No, or you can't prove it."}
          "partly": {en: "For some products, versions or customers. You know where it is missing."}
          "yes": {en: "For all products that are part of this assessment, and you can prove it today."}
        recommendation:
          "no": {en: "Set up every new administrator account so that a password alone isn't enough. Give existing customers a date by which they must switch."}
          partly: {en: "List the products where administrators can still sign in with only a password, and set a deadline for each."}
      - id: mfa.free
        kind: question
        ref: "1.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Multi-factor sign-in in every edition"}
        text: {en: "Is sign-in with more than a password included in all your products, even in the cheapest edition?"}
        guidance: {en: "Customers shouldn't have to buy an expensive edition to be secure. The same applies to single sign-on, with which employees sign in once for all their software. Look at the price list."}
        anchors: *check
        recommendation:
          "no": {en: "Include sign-in with a second factor, and one sign-in for all of a company's software, in every edition."}
          partly: {en: "List the editions in which customers pay extra for secure sign-in, and end this."}
      - id: mfa.strong
        kind: question
        ref: "1.3"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Phishing-resistant sign-in"}
        text: {en: "Can customers sign in with a method that protects them even on fake websites?"}
        guidance: {en: "Examples are passkeys (a phone or computer confirms who you are) and security keys (small devices that you plug in). Codes sent by text message don't count, because a fake website can ask for them. Try it with your product."}
        anchors: *check
        recommendation:
          "no": {en: "Let customers sign in with passkeys or security keys. Start with those who manage the product for their company."}
          partly: {en: "Offer passkeys or security keys in the remaining products and to all users."}
      - id: mfa.public
        kind: question
        ref: "1.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Published multi-factor adoption figures"}
        text: {en: "Do you publish how many customers sign in with more than a password?"}
        guidance: {en: "Ask for the figures of this year and last year, for customers and for administrators, and for the page that shows them."}
        anchors: *check
        recommendation:
          "no": {en: "Count how many accounts need more than a password, and publish the figure together with a target."}
          partly: {en: "Add the missing products and last year's figures to what you publish."}
  - id: passwords
    kind: goal
    ref: "2"
    text: {en: "Default passwords"}
    guidance: {en: "No product is sold with a password that anyone can look up."}
    children:
      - id: passwords.none
        kind: question
        ref: "2.1"
        assessable: true
        essential: true
        scale: check
        na_needs: reason
        title: {en: "Products without default passwords"}
        text: {en: "Are all your products delivered without a password that is the same for every customer?"}
        guidance: {en: "Such passwords, like “admin”, can be found on the internet. Ask developers whether they have searched the software, the manuals and the accounts for service staff for them."}
        anchors: *check
        recommendation:
          "no": {en: "Search your software and manuals for passwords that are the same for every customer, and list the products affected."}
          partly: {en: "Remove these passwords from the remaining products, and set a date for each."}
      - id: passwords.first-use
        kind: question
        ref: "2.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Unique passwords from first use"}
        text: {en: "Must customers choose a password before they use your product, or does each one come with its own?"}
        guidance: {en: "Install the product twice, as two customers would. If both have the same password, must it be changed before you can go on?"}
        anchors: *check
        recommendation:
          "no": {en: "Change the installation so that it can't be finished until the customer has chosen a password."}
          partly: {en: "In the remaining products, let customers choose a password first, or give each product its own."}
      - id: passwords.existing
        kind: question
        ref: "2.3"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Default passwords in older versions"}
        text: {en: "Do you help customers who use older versions to replace passwords that are the same for everyone?"}
        guidance: {en: "Attackers can look up such passwords. Ask for a letter, a warning in the product or an update that reached these customers."}
        anchors: *check
        recommendation:
          "no": {en: "Tell customers how to replace these passwords in older versions, and show a warning in the product until they have done so."}
          partly: {en: "Find out which customers still use such a password, and contact them directly."}
      - id: passwords.public
        kind: question
        ref: "2.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Published phase-out of default passwords"}
        text: {en: "Do you publish which products still come with the same password for everyone, and when this will end?"}
        guidance: {en: "Look for this page on your website, and check when it was last updated."}
        anchors: *check
        recommendation:
          "no": {en: "Publish a list of the products that still have such a password, and say when each will be changed."}
          partly: {en: "Add the missing products and dates to the published list."}
  - id: classes
    kind: goal
    ref: "3"
    text: {en: "Vulnerability classes"}
    guidance: {en: "The causes of frequent security flaws are removed, instead of fixing one flaw after the other."}
    children:
      - id: classes.known
        kind: question
        ref: "3.1"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Analysis of common vulnerability types"}
        text: {en: "Do you know which kinds of security flaw are most common in your products?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. One common kind is that software doesn't check what users type in. Ask for a list of all flaws found in the last two years, grouped by kind."}
        anchors: *check
        recommendation:
          "no": {en: "Sort last year's security flaws by kind, and find out which kind was the most common."}
          partly: {en: "Sort last year's security flaws by kind for the remaining products too."}
      - id: classes.chosen
        kind: question
        ref: "3.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Plan to eliminate recurring flaws"}
        text: {en: "Do you have a plan to get rid of at least one common kind of security flaw for good?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Ask who is responsible for the plan, how much time is reserved, and which other work was postponed for it."}
        anchors: *check
        recommendation:
          "no": {en: "Choose one kind of security flaw to get rid of. Name a responsible person, and reserve working time for it."}
          partly: {en: "Add what the plan still lacks: a responsible person, dates or working time."}
      - id: classes.root
        kind: question
        ref: "3.3"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Developer tools that prevent flaws"}
        text: {en: "Do your tools keep developers from making the same security mistake again?"}
        guidance: {en: "One such mistake is that software doesn't check what users type in. Ask a developer what happens today if they make it. It should be impossible, or be noticed and rejected automatically."}
        anchors: *check
        recommendation:
          "no": {en: "Give developers a ready-made, safe solution for the most common mistake, and have the unsafe one rejected automatically."}
          partly: {en: "Add this protection where the mistake still happens most often."}
      - id: classes.public
        kind: question
        ref: "3.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Published vulnerability trends"}
        text: {en: "Do you publish figures that show whether a common kind of security flaw is becoming rarer in your products?"}
        guidance: {en: "One common kind is that software doesn't check what users type in. Look for published figures from at least two versions or years, so that customers can compare them."}
        anchors: *check
        recommendation:
          "no": {en: "Publish how often the most common kind of security flaw occurs today, and which figure you want to reach."}
          partly: {en: "Add the missing products or earlier years to the published figures."}
  - id: patches
    kind: goal
    ref: "4"
    text: {en: "Security patches"}
    guidance: {en: "Customers install security updates sooner, because it is easy."}
    children:
      - id: patches.automatic
        kind: question
        ref: "4.1"
        assessable: true
        essential: true
        scale: check
        na_needs: reason
        title: {en: "Automatic security updates"}
        text: {en: "Do your products install security updates automatically, unless the customer switches this off?"}
        guidance: {en: "These updates correct mistakes that attackers could use. Install the product, and look at the setting. For some products, such as machines, automatic updates may not be suitable."}
        anchors: *check
        recommendation:
          "no": {en: "Offer automatic security updates, and switch them on in every new installation."}
          partly: {en: "Switch on automatic updates in the remaining products, or write down why they aren't suitable."}
      - id: patches.separate
        kind: question
        ref: "4.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Free, stand-alone security updates"}
        text: {en: "Do all customers get security updates free of charge, without having to accept other changes?"}
        guidance: {en: "Customers postpone updates that also change how the product works. Look at the last three security updates: what else did they change, and which customers got them?"}
        anchors: *check
        recommendation:
          "no": {en: "Release the next security update without any other changes, and give it to all customers whose version is still supported."}
          partly: {en: "Find the products whose security updates also bring new functions, and release the two separately."}
      - id: patches.support
        kind: question
        ref: "4.3"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Published support periods"}
        text: {en: "Can customers see how long each version of your products will get security updates?"}
        guidance: {en: "Look for the end date in the product and on the website. Ask whether customers are warned before that date."}
        anchors: *check
        recommendation:
          "no": {en: "Publish for each version how long it will get security updates, and show the date in the product."}
          partly: {en: "Publish the missing dates, and inform the customers who use these versions."}
      - id: patches.public
        kind: question
        ref: "4.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Published uptake of security updates"}
        text: {en: "Do you publish how many customers have installed the latest security update?"}
        guidance: {en: "Ask for the figures of this year and last year, and for the page that shows them."}
        anchors: *check
        recommendation:
          "no": {en: "Count how many customers have the latest security update, or ask a sample of them, and publish the figure."}
          partly: {en: "Add the missing products and last year's figures to what you publish."}
  - id: disclosure
    kind: goal
    ref: "5"
    text: {en: "Vulnerability disclosure policy"}
    guidance: {en: "People who find a security flaw in your products can report it without fear, and get an answer."}
    children:
      - id: disclosure.policy
        kind: question
        ref: "5.1"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Vulnerability disclosure policy"}
        text: {en: "Do you publicly allow people to look for security flaws in your products?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Many are found by helpful outsiders. Look on your website for rules that say which products they may test, and how."}
        anchors: *check
        recommendation:
          "no": {en: "Publish one page that says what outsiders may test, what they mustn't do, and where to report what they find."}
          partly: {en: "Extend these rules to the products that they don't cover yet."}
      - id: disclosure.safe
        kind: question
        ref: "5.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Safe harbour for security researchers"}
        text: {en: "Do you promise not to sue people who report a security flaw in good faith?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. These people must also be allowed to publish what they found, at an agreed time. Look for both promises on your website, and ask the legal department whether they are binding."}
        anchors: *check
        recommendation:
          "no": {en: "Have the legal department approve a promise not to sue people who keep to your rules, and publish it with the rules."}
          partly: {en: "Add the promise that is still missing: not to sue, or to allow publication at an agreed time."}
      - id: disclosure.channel
        kind: question
        ref: "5.3"
        assessable: true
        essential: true
        scale: check
        na_needs: reason
        title: {en: "Channel for vulnerability reports"}
        text: {en: "Can outsiders easily report a security flaw to you, and do they get an answer within days?"}
        guidance: {en: "The address for such reports should be on your website, and also in a file called security.txt, where experts look first. Send a test message, and count the days."}
        anchors: *check
        recommendation:
          "no": {en: "Set up an e-mail address for reports, publish it on your website and in the file security.txt, and name the person who replies."}
          partly: {en: "Check how long recent reports had to wait for an answer, and remove the cause of the delay."}
      - id: disclosure.public
        kind: question
        ref: "5.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Published vulnerability report figures"}
        text: {en: "Do you publish how many security flaws were reported to you, and what you did about them?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Look on your website for yearly figures, or for public thanks to the people who reported flaws."}
        anchors: *check
        recommendation:
          "no": {en: "Publish once a year how many security flaws were reported, and how quickly you answered and fixed them."}
          partly: {en: "Add the missing products or answer times to the published figures."}
  - id: cve
    kind: goal
    ref: "6"
    text: {en: "CVE records"}
    guidance: {en: "Security flaws in your products are listed publicly, completely and in time."}
    children:
      - id: cve.timely
        kind: question
        ref: "6.1"
        assessable: true
        essential: true
        scale: check
        na_needs: reason
        title: {en: "Prompt publication of serious flaws"}
        text: {en: "Do you quickly enter every serious security flaw in your products in the worldwide public register?"}
        guidance: {en: "This register is called CVE. Customers use it to find out whether they are affected. Flaws that you found yourself belong there, too. Compare last year's security updates with your entries."}
        anchors: *check
        recommendation:
          "no": {en: "Decide who enters security flaws in the public register, and by when. Include those that you found yourself."}
          partly: {en: "Compare last year's security updates with the public register, and add the missing entries."}
      - id: cve.complete
        kind: question
        ref: "6.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Completeness of vulnerability records"}
        text: {en: "When you enter a security flaw in the public register, do you say which products are affected and what kind of flaw it is?"}
        guidance: {en: "The register is called CVE. Customers' software reads these details automatically and warns them (specialists call the details CPE and CWE). Check your last five entries."}
        anchors: *check
        recommendation:
          "no": {en: "Add the kind of flaw and the affected products to last year's entries, and make both required in new ones."}
          partly: {en: "Complete last year's entries, and have a second person check each new one."}
      - id: cve.cloud
        kind: question
        ref: "6.3"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Disclosure of online service flaws"}
        text: {en: "Do you also publish security flaws in your online services, if customers should know about them?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Customers can't see for themselves whether an online service had one. Ask who decides what is published, and how the latest case was handled."}
        anchors: *check
        recommendation:
          "no": {en: "Decide which flaws in online services customers must be told about, and publish this rule."}
          partly: {en: "Apply the rule to the online services that it doesn't cover yet."}
      - id: cve.public
        kind: question
        ref: "6.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Central list of security advisories"}
        text: {en: "Can customers find all your warnings about security flaws in one place?"}
        guidance: {en: "A security flaw is a mistake in software that attackers can use. Look for the page on your website. It should also show older warnings, and offer them in a form that customers' software can read automatically."}
        anchors: *check
        recommendation:
          "no": {en: "Publish all warnings on one page, and offer them in a common format that software can read."}
          partly: {en: "Add the missing products and older warnings to this page."}
  - id: evidence
    kind: goal
    ref: "7"
    text: {en: "Evidence of intrusions"}
    guidance: {en: "Customers can see for themselves whether an attacker got into your products."}
    children:
      - id: evidence.logs
        kind: question
        ref: "7.1"
        assessable: true
        essential: true
        scale: check
        na_needs: reason
        title: {en: "Audit logs in products"}
        text: {en: "Does your product record who signed in, changed settings or opened data?"}
        guidance: {en: "After an attack, customers need these records, called logs, to find out what happened. Sign in, change a setting and open some data. Then look for all three in the records."}
        anchors: *check
        recommendation:
          "no": {en: "Have your product record what is still missing, starting with sign-ins and changes to access rights."}
          partly: {en: "Ask two customers who were attacked which records they would have needed, and add them."}
      - id: evidence.free
        kind: question
        ref: "7.2"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Free access to sign-in logs"}
        text: {en: "Can all customers see who signed in to your product, at no extra cost?"}
        guidance: {en: "After an attack, customers need these records to find out what happened. Look at the price list, and try it in the cheapest edition."}
        anchors: *check
        recommendation:
          "no": {en: "Include these records in every edition, not only in the expensive ones."}
          partly: {en: "List the editions in which customers pay extra for these records, and end this."}
      - id: evidence.kept
        kind: question
        ref: "7.3"
        assessable: true
        scale: check
        na_needs: reason
        title: {en: "Retention of sign-in logs"}
        text: {en: "Does your product keep records of who signed in long enough to investigate an attack?"}
        guidance: {en: "Many attacks are noticed only after months. Online services should keep these records for about six months. No one should be able to change them, and customers should be able to download them. Try to download them."}
        anchors: *check
        recommendation:
          "no": {en: "Keep the records of online services for at least six months, and let customers download them in a common format."}
          partly: {en: "Add what is still missing: keeping records long enough, protecting them against changes, or the download."}
      - id: evidence.public
        kind: question
        ref: "7.4"
        assessable: true
        scale: check
        na_needs: reason
        tags: [public]
        title: {en: "Customer guidance on audit logs"}
        text: {en: "Do you explain to customers what your products record, and how this helps them to notice an attack?"}
        guidance: {en: "Products record, for example, who signed in and when. Look for a public description. It should also say how long these records are kept."}
        anchors: *check
        recommendation:
          "no": {en: "Publish a list of what your products record, with examples of how an attack shows up in it."}
          partly: {en: "Add the products that are missing from this description."}
