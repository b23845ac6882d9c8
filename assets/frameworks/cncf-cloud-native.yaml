# CNCF cloud native security: the four phases are those of the whitepaper by CNCF TAG Security. The questions are our own.
muster_pack: 1
id: cncf-cloud-native
version: "1.1"
title: {en: "CNCF cloud native security, four phases"}
purpose:
  en: "Shows how well cloud native software is protected throughout its life cycle: develop, distribute, deploy and runtime. For teams that build and run containers, functions and the platforms beneath them. Development, platform and operations should answer together, for one product or platform at a time. “Yes” means that the answer applies everywhere within it. The 49 questions take one to two minutes each, or an hour and a half in total. The result is a percentage per phase and overall."
publisher: "Muster"
licence: "MIT OR Apache-2.0"
copyright: "The Muster authors"
source: "The other topics and all questions, guidance, advice, percentages and limits are our own work, and the CNCF does not endorse them. The four phases, and access, compute and storage as parts of runtime, are from the Cloud Native Security Whitepaper, version 2, by CNCF TAG Security, 2022."
languages: [en]

headline:
  text:
    en: "{score} % of the cloud native security checklist is met"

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
  # Unanswered questions count as “no”. Questions that don't apply are excluded, and a phase without applicable questions
  # has no percentage. All phases have the same weight, whatever their number of questions.
  - id: phase
    title: {en: "Questions met in the phase (%)"}
    at: phase
    of: items
    op: share
    count: met
    times: "100"
    blank: worst
    na: exclude
  - id: phase-progress
    title: {en: "Progress in the phase (%, partly counts half)"}
    at: phase
    of: items
    op: share
    count: credit
    times: "100"
    blank: worst
    na: exclude
  - id: percent
    title: {en: "Questions met overall (%)"}
    at: root
    of: phase
    op: mean
    weight: none
    blank: block
    na: exclude
  - id: progress
    title: {en: "Progress overall (%, partly counts half)"}
    at: root
    of: phase-progress
    op: mean
    weight: none
    blank: block
    na: exclude

ladders:
  # The limits are our own. A rung is decided as soon as missing answers can't change it. Phases without applicable
  # questions are excluded.
  - id: phase-state
    title: {en: "Phase status"}
    at: phase
    mode: cumulative
    na: exclude
    rungs:
      - id: mostly-open
        name: {en: "Under 50% met"}
        text: {en: "Fewer than half of the applicable questions are met."}
      - id: half
        name: {en: "At least 50% met"}
        text: {en: "At least half of the applicable questions are met."}
        require:
          - share_met: {min: "0.5"}
      - id: three-quarters
        name: {en: "At least 75% met"}
        text: {en: "At least three quarters of the applicable questions are met."}
        require:
          - share_met: {min: "0.75"}
      - id: nothing-open
        name: {en: "All met"}
        text: {en: "All applicable questions are met."}
        require:
          - all_met: {}
  - id: state
    title: {en: "Overall status"}
    at: root
    mode: cumulative
    na: exclude
    rungs:
      - id: begun
        name: {en: "Initial"}
        text: {en: "At least one baseline question is not met. An attacker would not need advanced skills."}
      - id: basics
        name: {en: "Baseline"}
        text: {en: "All baseline questions are met."}
        require:
          - all_met: {where: {tag: basic}}
      - id: broad
        name: {en: "Established"}
        text: {en: "At least three quarters of all questions are met, and at least half in every phase."}
        require:
          - share_met: {min: "0.75"}
          - each_ladder: {ladder: phase-state, min: half}
      - id: complete
        name: {en: "Complete"}
        text: {en: "All applicable questions are met."}
        require:
          - all_met: {}

cadence:
  - nodes: [runtime.watch.drill]
    every_days: 365
    text: {en: "Run an incident exercise for the platform"}
  - nodes: [runtime.access.review]
    every_days: 183
    text: {en: "Review access rights on the platform"}
  - nodes: [runtime.storage.restore]
    every_days: 365
    text: {en: "Restore a service and its data from backup"}

baselines:
  basics:
    title: {en: "Baseline questions only"}
    tags: [basic]

nodes:
  - id: develop
    kind: phase
    ref: "DV"
    text: {en: "Develop"}
    guidance: {en: "From the first idea to a change that has been checked and tested."}
    children:
      - id: develop.design
        kind: topic
        text: {en: "Design and environments"}
        guidance: {en: "Possible attacks are considered before software is built, and tests are kept apart from real use."}
        children:
          - id: develop.design.threats
            kind: question
            ref: "DV1"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Threat modelling"}
            text: {en: "For each application you run in the cloud, have you written down how it could be attacked?"}
            guidance: {en: "Such a document is called a threat model. It must be updated when the application changes. Ask for one, its date, and something that was built differently because of it."}
            anchors: &check
              "no": {en: "No, or you can't prove it."}
              "partly": {en: "For some teams, applications or systems. You know where it is missing."}
              "yes": {en: "Yes, wherever it is relevant, and you can prove it today."}
            recommendation:
              "no": {en: "Start with the application that is easiest to reach from the internet. Draw its parts, and write down the five worst ways to attack it."}
              partly: {en: "List the applications without such a document, and start with the one that is easiest to reach from the internet."}
          - id: develop.design.separate
            kind: question
            ref: "DV2"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Separate test and live environments"}
            text: {en: "Are new versions developed and tested away from the systems that customers use?"}
            guidance: {en: "If tests aren't kept apart, a mistake can harm customers. Look for accounts, networks or passwords that test systems share with the systems that customers use."}
            anchors: *check
            recommendation:
              "no": {en: "Move the systems that customers use to a cloud account of their own, with their own passwords."}
              partly: {en: "Find the accounts, networks and passwords that test systems and customer systems still share, and separate them."}
          - id: develop.design.test-data
            kind: question
            ref: "DV3"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Tests without real personal data"}
            text: {en: "Are tests done without real customer or employee data?"}
            guidance: {en: "Ask where the data in the test systems comes from."}
            anchors: *check
            recommendation:
              "no": {en: "Replace the real data in one test system with invented data."}
              partly: {en: "List the test systems that still contain real data, and start with the one that most people can open."}
          - id: develop.design.defaults
            kind: question
            ref: "DV4"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Secure application templates"}
            text: {en: "When a team starts a new application, does it use a template with secure settings?"}
            guidance: {en: "With a template, no one has to think of every detail. Have a new application set up in the usual way, and look at its network access and its rights."}
            anchors: *check
            recommendation:
              "no": {en: "Add secure settings to the template that most teams use."}
              partly: {en: "Add secure settings to the other templates, starting with the one used most often."}
      - id: develop.code
        kind: topic
        text: {en: "Code"}
        guidance: {en: "Changes are reviewed and traceable to their author, and the code contains no passwords."}
        children:
          - id: develop.code.review
            kind: question
            ref: "DV5"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Code review"}
            text: {en: "Must a second person check each change to program code?"}
            guidance: {en: "The system should enforce this, for administrators as well. Ask a developer to show the setting."}
            anchors: *check
            recommendation:
              "no": {en: "Set up the system so that no change is accepted until a second person has approved it."}
              partly: {en: "Require a second person's approval for changes to the remaining program code, starting with applications that customers use."}
          - id: develop.code.secrets
            kind: question
            ref: "DV6"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Passwords kept out of code"}
            text: {en: "Is your program code free of passwords and other secret access codes?"}
            guidance: {en: "Anyone who reads the code could use them to get into your systems. A change that contains one should be rejected automatically. Have a developer try this with a dummy password, and ask whether older code has been scanned."}
            anchors: *check
            recommendation:
              "no": {en: "Scan all program code for passwords, replace those found, and have changes that contain one rejected."}
              partly: {en: "Search the remaining code and its old versions, and replace every password that is found."}
          - id: develop.code.identity
            kind: question
            ref: "DV7"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Verified authorship of code changes"}
            text: {en: "Do you know who made each change to program code, and that they were allowed to?"}
            guidance: {en: "Developers should sign in with more than a password, and sign their changes electronically. Ask when someone last checked who may change the code."}
            anchors: *check
            recommendation:
              "no": {en: "Require more than a password from everyone who can change code, and remove people who no longer need this right."}
              partly: {en: "Have developers sign their changes, and review who may change the code, where this is still missing."}
          - id: develop.code.analysis
            kind: question
            ref: "DV8"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Automated code scanning"}
            text: {en: "Is each change to program code automatically scanned for security flaws?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Developers should see the result at once. Open the last three changes, and ask what was found and fixed."}
            anchors: *check
            recommendation:
              "no": {en: "Have the code of one application checked automatically, and fix the serious flaws that are found."}
              partly: {en: "Have the code of the remaining applications checked, starting with the one that is easiest to reach from the internet."}
      - id: develop.tests
        kind: topic
        text: {en: "Tests"}
        guidance: {en: "Security is tested like everything else."}
        children:
          - id: develop.tests.security-tests
            kind: question
            ref: "DV9"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Automated access control tests"}
            text: {en: "Do automated tests check that unauthorised people can't access your customers' data?"}
            guidance: {en: "The tests should try, for example, to open another customer's data or to enter commands instead of a name. Ask for three such tests, and whether one has ever found something."}
            anchors: *check
            recommendation:
              "no": {en: "Choose the three most harmful ways to misuse an application, and write an automated test for each."}
              partly: {en: "Write such tests for the application that is easiest to reach from the internet and has none."}
          - id: develop.tests.regression
            kind: question
            ref: "DV10"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Regression tests for security fixes"}
            text: {en: "After a security flaw has been fixed, does a test make sure that it doesn't come back?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Take the last two flaws that were fixed, and ask for the tests."}
            anchors: *check
            recommendation:
              "no": {en: "Write a test for the last security flaw that was fixed, and require one with every future correction."}
              partly: {en: "Require such a test from the remaining teams as well."}
          - id: develop.tests.infrastructure-tests
            kind: question
            ref: "DV11"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Testing of cloud configuration changes"}
            text: {en: "Are changes to cloud settings tested before they take effect?"}
            guidance: {en: "A wrong setting can make customer data public. Ask how such a mistake would be noticed before it does harm."}
            anchors: *check
            recommendation:
              "no": {en: "Have changes to cloud settings checked automatically before they take effect."}
              partly: {en: "Have changes to cloud settings checked automatically in the remaining teams too."}
  - id: distribute
    kind: phase
    ref: "DI"
    text: {en: "Distribute"}
    guidance: {en: "How finished applications are made from code, checked and stored before they are used."}
    children:
      - id: distribute.build
        kind: topic
        text: {en: "Build"}
        guidance: {en: "The system that turns code into finished applications (the build system) is a target for attackers, and is protected."}
        children:
          - id: distribute.build.isolated
            kind: question
            ref: "DI1"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Isolation of software builds"}
            text: {en: "When program code is turned into finished software, is each team's work kept separate?"}
            guidance: {en: "An automatic system does this. An attacker who gets into one team's part of it shouldn't be able to change another team's software. Ask what one team's part could read or change."}
            anchors: *check
            recommendation:
              "no": {en: "Have each team's software made in a separate, clean environment that can't reach the systems that customers use."}
              partly: {en: "Separate the remaining teams, starting with those whose software customers use."}
          - id: distribute.build.pipeline
            kind: question
            ref: "DI2"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Mandatory deployment pipeline"}
            text: {en: "Is there only one way to deploy software, with checks that no one can skip?"}
            guidance: {en: "This way is often called the pipeline. Ask a developer how someone could get a change to customers without the checks. Changes to the pipeline itself must be checked, too."}
            anchors: *check
            recommendation:
              "no": {en: "Have a second person approve changes to this way, and block all others."}
              partly: {en: "List the other ways to deploy software, and first block those that reach customers."}
          - id: distribute.build.provenance
            kind: question
            ref: "DI3"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Traceability to source code"}
            text: {en: "For each application in use, can you show which code it was made from?"}
            guidance: {en: "If you can't, no one would notice if an attacker had slipped something in. Pick an application that customers use, and have a developer show which code it was made from."}
            anchors: *check
            recommendation:
              "no": {en: "Have the system that makes finished software record, in a way no one can forge, which code each version came from."}
              partly: {en: "Keep a record that no one can forge of which code each version came from, starting with the remaining applications that customers use."}
          - id: distribute.build.gates
            kind: question
            ref: "DI4"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Security gates for releases"}
            text: {en: "Is a new version of your software stopped if a serious security flaw is found in it?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Exceptions must be recorded and have an end date. Ask for the rules and for the current exceptions."}
            anchors: *check
            recommendation:
              "no": {en: "Decide which kind of flaw stops a new version, and keep a list of exceptions with end dates."}
              partly: {en: "Apply this rule to the remaining applications, and set an end date for every exception."}
      - id: distribute.materials
        kind: topic
        text: {en: "Dependencies"}
        guidance: {en: "Most software contains free, ready-made components from other developers. They are approved, listed and kept up to date."}
        children:
          - id: distribute.materials.dependencies
            kind: question
            ref: "DI5"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Approved sources for software components"}
            text: {en: "Do the ready-made components in your software come only from approved sources?"}
            guidance: {en: "Most software contains free components from other developers. Attackers publish fake ones with familiar names. You should decide which version is used, and check that it is genuine. Ask what would happen if a developer picked a fake one."}
            anchors: *check
            recommendation:
              "no": {en: "Have developers get components only from one internal store, and decide which version of each is used."}
              partly: {en: "Move the teams that still get components directly from the internet to the internal store."}
          - id: distribute.materials.bill
            kind: question
            ref: "DI6"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Software bill of materials"}
            text: {en: "For each of your applications, is there a list of the ready-made components in it?"}
            guidance: {en: "Most software contains free components from other developers. If one of them has a security flaw, the list (called an SBOM) shows which applications are affected. Name a component, ask where it is in use, and measure how long the answer takes."}
            anchors: *check
            recommendation:
              "no": {en: "Have this list made automatically with each new version, and use it to search for one component in all applications."}
              partly: {en: "Have lists made for the remaining applications, and collect all of them in one place where you can search them."}
          - id: distribute.materials.updates
            kind: question
            ref: "DI7"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Updates of third-party components"}
            text: {en: "Are the ready-made components in your software updated regularly?"}
            guidance: {en: "Most software contains free components from other developers. Old ones often have known security flaws, and there should be deadlines for replacing them. Ask for the oldest component in an application that customers use."}
            anchors: *check
            recommendation:
              "no": {en: "Use a tool that suggests updates, and set a deadline for replacing components with serious flaws."}
              partly: {en: "Update the oldest components that customers use, and apply the deadlines to all teams."}
      - id: distribute.artefacts
        kind: topic
        text: {en: "Artefacts"}
        guidance: {en: "Finished applications are scanned for security flaws, signed, and accessible only to those who need them."}
        children:
          - id: distribute.artefacts.minimal
            kind: question
            ref: "DI8"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Minimal container images"}
            text: {en: "Do your applications contain only what they need, and have only the rights they need?"}
            guidance: {en: "The less there is, the less an attacker can use. Have a developer open an application that is in use, and ask what each part is for."}
            anchors: *check
            recommendation:
              "no": {en: "Choose one application, and remove everything that it doesn't need, including administrator rights."}
              partly: {en: "List the applications with too many rights or unnecessary parts, and start with the one that is easiest to reach from the internet."}
          - id: distribute.artefacts.scan
            kind: question
            ref: "DI9"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Scanning of container images"}
            text: {en: "Are finished applications scanned for security flaws and viruses, even if they haven't changed for months?"}
            guidance: {en: "New flaws become known every day. Take an application that was finished three months ago, and ask what would be found in it now."}
            anchors: *check
            recommendation:
              "no": {en: "Have all stored applications checked automatically, and send the results to the people responsible for them."}
              partly: {en: "Extend the automatic checks to the remaining places where applications are stored."}
          - id: distribute.artefacts.sign
            kind: question
            ref: "DI10"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Software signing"}
            text: {en: "Are your applications signed electronically, so that forged or altered versions are detected?"}
            guidance: {en: "The signature shows that an application comes from you and hasn't been changed. Ask where the key for signing is kept, who can use it, and what happens if it is stolen."}
            anchors: *check
            recommendation:
              "no": {en: "Have finished software signed automatically, with a key that no person can copy."}
              partly: {en: "Sign the remaining applications, and practise blocking a stolen key."}
          - id: distribute.artefacts.registry
            kind: question
            ref: "DI11"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Protection of the container registry"}
            text: {en: "Is the place where finished applications are stored protected against unauthorised access?"}
            guidance: {en: "It is often called a registry. Its use should be logged, and each team should get only what it needs. Ask who could replace a finished application with another one."}
            anchors: *check
            recommendation:
              "no": {en: "Make sure that a released version can't be changed any more, and that no single person can replace it."}
              partly: {en: "Add what is still missing: access for each team only to what it needs, separate storage for released versions, or records of who used it."}
  - id: deploy
    kind: phase
    ref: "DP"
    text: {en: "Deploy"}
    guidance: {en: "The last checks before an application is used, and preparation for attacks."}
    children:
      - id: deploy.admission
        kind: topic
        text: {en: "Admission"}
        guidance: {en: "Only applications that have passed all checks can be started."}
        children:
          - id: deploy.admission.verify
            kind: question
            ref: "DP1"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Signature checks at deployment"}
            text: {en: "Does your cloud start only applications that carry your electronic signature?"}
            guidance: {en: "The signature shows that an application comes from you, so that an attacker's software can't run in your cloud. As a test, have an unsigned application started in a test system with the same settings."}
            anchors: *check
            recommendation:
              "no": {en: "First, only report applications without a signature. Once you have dealt with those, stop them from starting."}
              partly: {en: "Stop applications without a signature in the remaining parts of your cloud, starting with those that hold the most sensitive data."}
          - id: deploy.admission.policy
            kind: question
            ref: "DP2"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Blocking of over-privileged applications"}
            text: {en: "Does your cloud refuse to start applications that demand more rights than they need?"}
            guidance: {en: "A compromised application with privileged access could take over all the others. As a test, have such an application started in a test system with the same settings."}
            anchors: *check
            recommendation:
              "no": {en: "Limit the rights that new applications can ask for, and list the exceptions."}
              partly: {en: "Apply these limits to the remaining parts of your cloud, starting with those that hold the most sensitive data."}
          - id: deploy.admission.findings
            kind: question
            ref: "DP3"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Vulnerability checks at deployment"}
            text: {en: "Does your cloud stop applications with serious security flaws, or at least report them?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Applications that haven't been checked for a long time should be stopped or reported, too. Ask what happened to the last one with a serious flaw."}
            anchors: *check
            recommendation:
              "no": {en: "Have each application checked for serious flaws before it starts, and decide who may allow an exception."}
              partly: {en: "Add this check to the remaining parts of your cloud, and decide who may allow exceptions there."}
          - id: deploy.admission.environment
            kind: question
            ref: "DP4"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Server checks before deployment"}
            text: {en: "Before an application is deployed, do you check that the servers are configured correctly?"}
            guidance: {en: "Each server needs the right software versions, the right settings and enough free space. Ask how someone would notice if a server had been changed by hand."}
            anchors: *check
            recommendation:
              "no": {en: "Before each new version is deployed, compare the servers automatically with their written settings."}
              partly: {en: "Add this comparison for the remaining servers."}
      - id: deploy.rollout
        kind: topic
        text: {en: "Rollout"}
        guidance: {en: "Changes reach customers in one defined way, and can be undone."}
        children:
          - id: deploy.rollout.declared
            kind: question
            ref: "DP5"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Detection of manual cloud changes"}
            text: {en: "Would someone notice if a setting in the cloud were changed by hand?"}
            guidance: {en: "All settings should come from checked files. As a test, have one changed by hand in a test system, and see who notices."}
            anchors: *check
            recommendation:
              "no": {en: "Keep the settings of one application in files that a second person checks, and compare them with the real settings every day."}
              partly: {en: "List the applications that are still set up by hand, and move the most important one to checked files."}
          - id: deploy.rollout.credentials
            kind: question
            ref: "DP6"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Short-lived deployment credentials"}
            text: {en: "If someone steals the access code with which new versions are installed, does it soon become useless?"}
            guidance: {en: "New versions are installed automatically, and the software that does this needs an electronic access code. It should be valid for minutes or hours, and open only what is needed. Ask what a thief could do with it, and for how long."}
            anchors: *check
            recommendation:
              "no": {en: "Replace one access code that is valid for years with one that is valid for minutes or hours."}
              partly: {en: "List the remaining access codes that are valid for long, and replace the one that opens the most first."}
          - id: deploy.rollout.back
            kind: question
            ref: "DP7"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Rollback of faulty releases"}
            text: {en: "Can you stop or undo a faulty new version within minutes?"}
            guidance: {en: "Ask when this was last done or tested, and how long it took."}
            anchors: *check
            recommendation:
              "no": {en: "Go back to the previous version of one application during working hours as a test, and measure how long it takes."}
              partly: {en: "Test this with the most important application for which it hasn't been done."}
          - id: deploy.rollout.secrets-late
            kind: question
            ref: "DP8"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Protected store for application secrets"}
            text: {en: "Do applications get their passwords from a protected store?"}
            guidance: {en: "Applications need passwords, for example, to open a database. These must never be part of the application or its settings. Ask developers to search for one."}
            anchors: *check
            recommendation:
              "no": {en: "Move the passwords of one application to a protected store."}
              partly: {en: "Replace the passwords that are still in applications or settings, and keep the new ones only in the protected store."}
      - id: deploy.readiness
        kind: topic
        text: {en: "Readiness"}
        guidance: {en: "Before an application is used, it is clear what it records, who is responsible and what to do in an attack."}
        children:
          - id: deploy.readiness.logs
            kind: question
            ref: "DP9"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Logging of application sign-ins"}
            text: {en: "Do your applications record who signed in and who was refused?"}
            guidance: {en: "After an attack, this shows what happened. Ask for the record of one refused attempt, and how long it takes to find it."}
            anchors: *check
            recommendation:
              "no": {en: "Decide what every application must record, and start with one."}
              partly: {en: "Add what is missing to the remaining applications, starting with the one that is easiest to reach from the internet."}
          - id: deploy.readiness.response
            kind: question
            ref: "DP10"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            title: {en: "Cloud incident response plan"}
            text: {en: "Do your plans for cyber attacks cover the applications in your cloud?"}
            guidance: {en: "People must be trained to cut off a hacked application without destroying evidence. Ask one of them how to do it."}
            anchors: *check
            recommendation:
              "no": {en: "Write half a page on how to cut off a hacked application without losing evidence, and try it out."}
              partly: {en: "Add the parts of your cloud that are missing from the plans, and train the people who have to react."}
          - id: deploy.readiness.owner
            kind: question
            ref: "DP11"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Application ownership"}
            text: {en: "Before an application is deployed, is it clear who is responsible for it?"}
            guidance: {en: "You should also know whom to call if it fails, and how important it is. Pick three applications at random, and ask."}
            anchors: *check
            recommendation:
              "no": {en: "Note for every application who is responsible and how important it is, and accept no new ones without this."}
              partly: {en: "Find a responsible person for each remaining application, or switch it off."}
  - id: runtime
    kind: phase
    ref: "RT"
    text: {en: "Runtime"}
    guidance: {en: "Who can get in, how applications and data are protected, and whether attacks are noticed."}
    children:
      - id: runtime.access
        kind: topic
        text: {en: "Access"}
        guidance: {en: "People and applications prove who they are, and can do only what they need to."}
        children:
          - id: runtime.access.people
            kind: question
            ref: "RT1"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Multi-factor sign-in to the cloud"}
            text: {en: "Do people need more than a password to get into your cloud?"}
            guidance: {en: "Each person should have one account for everything, and no one should share it. Ask who can use the main administrator account."}
            anchors: *check
            recommendation:
              "no": {en: "Require a second factor, such as a code from an app, for all cloud accounts. Lock away the main administrator account."}
              partly: {en: "List the accounts that still have a password of their own, and move them to the central sign-in or delete them."}
          - id: runtime.access.review
            kind: question
            ref: "RT2"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Cloud access rights"}
            text: {en: "Do people have only the rights in your cloud that they need?"}
            guidance: {en: "Privileged access should expire after a short time. Ask for a list of everyone who can change everything, and why. Ask when it was last checked."}
            anchors: *check
            recommendation:
              "no": {en: "List everyone with administrator rights, remove those without a reason, and set a date for the next review."}
              partly: {en: "Include the remaining accounts and parts of your cloud in the regular review."}
          - id: runtime.access.workloads
            kind: question
            ref: "RT3"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Authentication between applications"}
            text: {en: "Do applications in your cloud prove to each other who they are?"}
            guidance: {en: "If applications simply trust each other, a hacked one could pretend to be another and ask for its data. Ask developers which applications have to prove who they are."}
            anchors: *check
            recommendation:
              "no": {en: "Give each application its own identity, and start with two that have to prove it to each other."}
              partly: {en: "List the applications that share an identity, and first separate the one with the most rights."}
          - id: runtime.access.keys
            kind: question
            ref: "RT4"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Rotation of application credentials"}
            text: {en: "Are the passwords and keys of applications changed regularly?"}
            guidance: {en: "Applications need passwords and keys to use other systems. Ask for the oldest password in use, and for the last one that was changed because it had been exposed. All of them should be in a protected store, where people can't read them."}
            anchors: *check
            recommendation:
              "no": {en: "List all these passwords and keys by age, replace the oldest one, and have it changed automatically in future."}
              partly: {en: "Have the remaining ones changed automatically, too, starting with the oldest."}
      - id: runtime.compute
        kind: topic
        text: {en: "Compute"}
        guidance: {en: "Servers and applications have few rights, are up to date, and are kept apart."}
        children:
          - id: runtime.compute.control-plane
            kind: question
            ref: "RT5"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Cloud control plane protection"}
            text: {en: "Is the control centre of your cloud protected against attacks from the internet?"}
            guidance: {en: "From there, all your applications are started and stopped; specialists call it the control plane. An attacker who takes it over controls everything. Ask whether it can be reached from outside, whether it is up to date, and what it records."}
            anchors: *check
            recommendation:
              "no": {en: "Limit from where the control centre can be reached, and have it record who does what."}
              partly: {en: "Make sure that none of your control centres can be reached from the internet. Then add missing updates and records."}
          - id: runtime.compute.nodes
            kind: question
            ref: "RT6"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            title: {en: "Security updates for servers"}
            text: {en: "Do all your servers get security updates on time?"}
            guidance: {en: "These updates correct mistakes in software that attackers could use. Ask for the server that has gone without them for the longest, and who can sign in to it. Servers should contain only what they need, and be set up afresh instead of repaired."}
            anchors: *check
            recommendation:
              "no": {en: "Set up servers afresh on fixed dates, and stop people from signing in to them directly."}
              partly: {en: "Replace the oldest servers, and set dates for the remaining ones."}
          - id: runtime.compute.confined
            kind: question
            ref: "RT7"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Containment of compromised applications"}
            text: {en: "If an application is hacked, is there a limit to what the attacker can do with it?"}
            guidance: {en: "The application should be unable to change its own files, to use up all the computing power, or to reach into the server. Ask developers to show the settings of one application."}
            anchors: *check
            recommendation:
              "no": {en: "Limit what one application may do on its server, and make this the standard for new ones."}
              partly: {en: "Apply the same limits to the remaining applications, starting with the one that is easiest to reach from the internet."}
          - id: runtime.compute.network
            kind: question
            ref: "RT8"
            assessable: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Network segmentation"}
            text: {en: "Can each application connect only to the systems that it needs?"}
            guidance: {en: "If so, a hacked application can't attack others. As a test, have one application try to reach another team's database and a public website."}
            anchors: *check
            recommendation:
              "no": {en: "Block all connections between applications, and then allow only those that are needed."}
              partly: {en: "Allow the remaining applications only the connections that they need, including those to the internet."}
          - id: runtime.compute.tenants
            kind: question
            ref: "RT9"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Isolation between customers"}
            text: {en: "Are the applications and data of different customers kept apart?"}
            guidance: {en: "An attack on one customer shouldn't harm others. Ask what they share, such as servers, accounts or keys."}
            anchors: *check
            recommendation:
              "no": {en: "Move the most sensitive application to servers or a cloud account of its own."}
              partly: {en: "List what sensitive applications still share with others, and first separate the most important one."}
      - id: runtime.storage
        kind: topic
        text: {en: "Storage"}
        guidance: {en: "Data is unreadable to unauthorised people and can be restored."}
        children:
          - id: runtime.storage.encrypted
            kind: question
            ref: "RT10"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Encryption of cloud data"}
            text: {en: "Is all data in your cloud encrypted with keys that you control?"}
            guidance: {en: "Encrypted data is unreadable without the right key. Ask about files, databases, disks, backup copies and the settings of the cloud itself, which are often forgotten."}
            anchors: *check
            recommendation:
              "no": {en: "Encrypt the backup copies and the settings of your cloud."}
              partly: {en: "List the data that isn't encrypted with your own keys yet, and start with the most sensitive."}
          - id: runtime.storage.restore
            kind: question
            ref: "RT11"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Backups and data recovery"}
            text: {en: "Could you restore your data if an attacker deleted it?"}
            guidance: {en: "A copy must be kept where the attacker can't reach it. Ask when a restore was last tested, which should be within the last year. Ask how long it took, and who could delete all copies."}
            anchors: *check
            recommendation:
              "no": {en: "Restore one application with its data in an empty environment, and measure how long it takes."}
              partly: {en: "Test this with the most important application for which it hasn't been done, and make sure that no one can delete its copies."}
          - id: runtime.storage.public
            kind: question
            ref: "RT12"
            assessable: true
            essential: true
            scale: check
            na_needs: reason
            tags: [basic]
            title: {en: "Public access to cloud data"}
            text: {en: "Is data in your cloud hidden from the public, unless you decide otherwise?"}
            guidance: {en: "Many data leaks happen because an online folder was public by mistake. Ask which of your folders are public, and who is told when a new one appears."}
            anchors: *check
            recommendation:
              "no": {en: "Block public folders for the whole cloud account, and approve each exception by name."}
              partly: {en: "Block public folders in the remaining cloud accounts."}
      - id: runtime.watch
        kind: topic
        text: {en: "Monitoring"}
        guidance: {en: "Suspicious events are noticed, and someone acts on them."}
        children:
          - id: runtime.watch.behaviour
            kind: question
            ref: "RT13"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Detection of unusual cloud activity"}
            text: {en: "Would someone notice if an application in your cloud suddenly did something unusual?"}
            guidance: {en: "An example is that it connects to an unknown country. As a test, have something harmless but unusual started in a test system, and see who notices."}
            anchors: *check
            recommendation:
              "no": {en: "Use software that notices unusual behaviour in one part of your cloud, and send its alarms to a named person."}
              partly: {en: "Watch for unusual behaviour in the remaining parts of your cloud, and decide who receives the alarms."}
          - id: runtime.watch.rescan
            kind: question
            ref: "RT14"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Scanning of running applications"}
            text: {en: "Are running applications regularly scanned for new security flaws?"}
            guidance: {en: "A security flaw is a mistake in software that attackers can use. Flaws must also be fixed by a deadline. Ask how many applications have had a serious one for more than a month."}
            anchors: *check
            recommendation:
              "no": {en: "List the applications in use that have serious flaws, and agree deadlines with the people responsible."}
              partly: {en: "Include the remaining parts of your cloud in these searches, and follow up missed deadlines."}
          - id: runtime.watch.central
            kind: question
            ref: "RT15"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Tamper-proof cloud logs"}
            text: {en: "Are the records of what happens in your cloud kept where administrators can't change them?"}
            guidance: {en: "The cloud provider's logs show who did what. Ask whether administrators could delete the traces of their own actions."}
            anchors: *check
            recommendation:
              "no": {en: "Send these records to a separate account where administrators can only read them."}
              partly: {en: "Add the records that are still missing there."}
          - id: runtime.watch.drill
            kind: question
            ref: "RT16"
            assessable: true
            scale: check
            na_needs: reason
            title: {en: "Cloud attack exercises"}
            text: {en: "Within the last year, have you practised what to do if your cloud is attacked?"}
            guidance: {en: "Ask for the date, the notes, and one thing that was improved afterwards."}
            anchors: *check
            recommendation:
              "no": {en: "Spend two hours with development and operations talking through an example: a thief has the access code to your cloud."}
              partly: {en: "Complete what is still open from the last exercise, and invite the missing teams to the next one."}
