muster_crosswalk: 1
from: security-engineering
to: iso-27001-2022
source: >-
  Own mapping by subject. It isn't endorsed by ISO or IEC.
rows:
  - {node: baseline.second-factor, other: [A.8.5], relation: intersects}
  - {node: baseline.root-account, other: [A.8.2], relation: intersects}
  - {node: baseline.leavers, other: [A.5.18], relation: intersects}
  - {node: baseline.no-secrets, other: [A.5.17], relation: intersects}
  - {node: baseline.protected-main, other: [A.8.4, A.8.32], relation: intersects}
  - {node: baseline.urgent-fixes, other: [A.8.8], relation: intersects}
  - {node: baseline.restored, other: [A.8.13], relation: intersects}
  - {node: baseline.first-hour, other: [A.5.24, A.6.8], relation: intersects}
  - {node: baseline.inventory, other: [A.5.9], relation: intersects}
  - {node: baseline.owners, other: [A.5.2, A.5.9], relation: intersects}
  - {node: baseline.single-sign-on, other: [A.5.16, A.8.5], relation: intersects}
  - {node: baseline.personal-admins, other: [A.5.16, A.8.2], relation: intersects}
  - {node: baseline.scanning, other: [A.8.8, A.8.28], relation: intersects}
  - {node: baseline.incident-channel, other: [A.5.25, A.6.8], relation: intersects}
  - {node: baseline.evidence-place, other: [A.5.33], relation: intersects}
  - {node: identity.sign-in, other: [A.5.16, A.8.5], relation: intersects}
  - {node: identity.privilege, other: [A.8.2], relation: intersects}
  - {node: identity.joiners-leavers, other: [A.5.16, A.5.18], relation: intersects}
  - {node: identity.access-review, other: [A.5.18], relation: intersects}
  - {node: identity.service-identities, other: [A.5.16, A.5.17], relation: intersects}
  - {node: secrets.storage, other: [A.5.17], relation: intersects}
  - {node: secrets.leaks, other: [A.5.17], relation: intersects}
  - {node: secrets.rotation, other: [A.5.17], relation: intersects}
  - {node: secrets.keys, other: [A.8.24], relation: intersects}
  - {node: secrets.certificates, other: [A.8.24], relation: intersects}
  - {node: delivery.design, other: [A.8.25, A.8.26, A.8.27], relation: intersects}
  - {node: delivery.review, other: [A.8.4, A.8.28, A.8.32], relation: intersects}
  - {node: delivery.checks, other: [A.8.28, A.8.29], relation: intersects}
  - {node: delivery.dependencies, other: [A.5.21, A.8.8], relation: intersects}
  - {node: delivery.build, other: [A.8.19, A.8.32], relation: intersects}
  - {node: infrastructure.inventory, other: [A.5.9], relation: intersects}
  - {node: infrastructure.hardening, other: [A.8.9], relation: intersects}
  - {node: infrastructure.network, other: [A.8.20, A.8.22, A.8.31], relation: intersects}
  - {node: infrastructure.patching, other: [A.8.8], relation: intersects}
  - {node: infrastructure.recovery, other: [A.5.30, A.8.13], relation: intersects}
  - {node: detection.logs, other: [A.8.15], relation: intersects}
  - {node: detection.alerts, other: [A.5.25, A.8.16], relation: intersects}
  - {node: detection.incident-plan, other: [A.5.24], relation: intersects}
  - {node: detection.tabletop, other: [A.5.24], relation: intersects}
  - {node: detection.lessons, other: [A.5.27], relation: intersects}
  - {node: governance.ownership, other: [A.5.2], relation: intersects}
  - {node: governance.exceptions, other: [A.5.36], relation: intersects}
  - {node: governance.suppliers, other: [A.5.19, A.5.20, A.5.22, A.5.23], relation: intersects}
  - {node: governance.evidence, other: [A.5.36], relation: intersects}
  - {node: governance.data, other: [A.5.9, A.5.34, A.8.10, A.8.33], relation: intersects}
  # Clauses 4 to 10.
  - {node: baseline.evidence-place, other: [clause-7.5], relation: intersects}
  - {node: detection.lessons, other: [clause-10.2], relation: intersects}
  - {node: governance.ownership, other: [clause-5.3, clause-6.1.2], relation: intersects}
  - {node: governance.exceptions, other: [clause-6.1.3], relation: intersects}
  - {node: governance.evidence, other: [clause-7.5], relation: intersects}
