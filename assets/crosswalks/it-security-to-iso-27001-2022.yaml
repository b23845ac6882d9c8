muster_crosswalk: 1
from: it-security
to: iso-27001-2022
source: >-
  Own mapping by subject. It isn't endorsed by ISO or IEC.
rows:
  - {node: governance.mandate, other: [A.5.2], relation: intersects}
  - {node: governance.policy, other: [A.5.1, A.5.36], relation: intersects}
  - {node: governance.duties, other: [A.5.31], relation: intersects}
  - {node: governance.suppliers, other: [A.5.19, A.5.20, A.5.22], relation: intersects}
  - {node: governance.it-ot, other: [A.5.2], relation: intersects}
  - {node: risk.it-assets, other: [A.5.9], relation: intersects}
  - {node: risk.ot-assets, other: [A.5.9], relation: intersects}
  - {node: risk.weaknesses, other: [A.8.8], relation: intersects}
  - {node: risk.process-impact, other: [A.5.30], relation: intersects}
  - {node: controls.accounts, other: [A.5.15, A.5.18, A.8.5], relation: intersects}
  - {node: controls.machine-access, other: [A.5.15, A.8.2], relation: intersects}
  - {node: controls.devices, other: [A.8.1, A.8.7, A.8.9], relation: intersects}
  - {node: controls.zones, other: [A.8.20, A.8.22], relation: intersects}
  - {node: controls.remote, other: [A.5.19, A.7.13, A.8.20], relation: intersects}
  - {node: controls.updates, other: [A.8.8], relation: intersects}
  - {node: controls.media, other: [A.7.10, A.8.7], relation: intersects}
  - {node: controls.mail-web, other: [A.8.7, A.8.23], relation: intersects}
  - {node: controls.backup, other: [A.8.13], relation: intersects}
  - {node: controls.monitoring, other: [A.8.16], relation: intersects}
  - {node: response.plan, other: [A.5.24, A.5.26], relation: intersects}
  - {node: response.reporting, other: [A.5.25, A.6.8], relation: intersects}
  - {node: response.decisions, other: [A.5.24], relation: intersects}
  - {node: response.exercises, other: [A.5.24], relation: intersects}
  - {node: response.recovery, other: [A.5.29, A.5.30], relation: intersects}
  - {node: response.communication, other: [A.5.5, A.5.24], relation: intersects}
  - {node: training.basics, other: [A.6.3], relation: intersects}
  - {node: training.phishing, other: [A.6.3], relation: intersects}
  - {node: training.specialists, other: [A.6.3], relation: intersects}
  - {node: training.managers, other: [A.5.4, A.6.3], relation: intersects}
  - {node: training.outsiders, other: [A.5.20, A.6.3], relation: intersects}
  - {node: training.culture, other: [A.6.8], relation: intersects}
  - {node: improvement.audits, other: [A.5.35], relation: intersects}
  - {node: improvement.tests, other: [A.8.8, A.8.34], relation: intersects}
  - {node: improvement.lessons, other: [A.5.27], relation: intersects}
  - {node: improvement.exchange, other: [A.5.6, A.5.7], relation: intersects}
  # Clauses 4 to 10.
  - {node: governance.mandate, other: [clause-5.1, clause-5.3], relation: intersects}
  - {node: governance.policy, other: [clause-5.2], relation: intersects}
  - {node: governance.budget, other: [clause-7.1], relation: intersects}
  - {node: governance.duties, other: [clause-4.2], relation: intersects}
  - {node: risk.assessment, other: [clause-6.1.2, clause-8.2], relation: intersects}
  - {node: risk.treatment, other: [clause-6.1.3, clause-8.3], relation: intersects}
  - {node: training.basics, other: [clause-7.3], relation: intersects}
  - {node: training.specialists, other: [clause-7.2], relation: intersects}
  - {node: training.outsiders, other: [clause-7.3], relation: intersects}
  - {node: improvement.figures, other: [clause-9.1], relation: intersects}
  - {node: improvement.audits, other: [clause-9.2], relation: intersects}
  - {node: improvement.lessons, other: [clause-10.2], relation: intersects}
  - {node: improvement.roadmap, other: [clause-6.2, clause-10.1], relation: intersects}
