muster_crosswalk: 1
from: security-engineering
to: nis2
source: >-
  Own mapping by subject, made by the authors of Muster. It isn't official and gives no verdict of compliance.
rows:
  - {node: baseline.second-factor, other: [authentication.second-factor], relation: intersects}
  - {node: baseline.root-account, other: [authentication.second-factor], relation: intersects}
  - {node: baseline.leavers, other: [access.personnel], relation: subset}
  - {node: baseline.protected-main, other: [systems.changes], relation: intersects}
  - {node: baseline.urgent-fixes, other: [systems.vulnerabilities], relation: intersects}
  - {node: baseline.restored, other: [continuity.backup], relation: intersects}
  - {node: baseline.first-hour, other: [incidents.response], relation: subset}
  - {node: baseline.inventory, other: [access.inventory], relation: intersects}
  - {node: baseline.owners, other: [risk.roles], relation: intersects}
  - {node: baseline.single-sign-on, other: [authentication.second-factor], relation: intersects}
  - {node: baseline.personal-admins, other: [access.rights], relation: intersects}
  - {node: baseline.scanning, other: [systems.vulnerabilities], relation: intersects}
  - {node: baseline.incident-channel, other: [incidents.response], relation: intersects}
  - {node: identity.sign-in, other: [authentication.second-factor], relation: intersects}
  - {node: identity.privilege, other: [access.rights], relation: intersects}
  - {node: identity.joiners-leavers, other: [access.personnel, access.rights], relation: intersects}
  - {node: identity.access-review, other: [access.rights], relation: intersects}
  - {node: identity.service-identities, other: [access.rights], relation: intersects}
  - {node: secrets.storage, other: [cryptography.keys], relation: intersects}
  - {node: secrets.leaks, other: [cryptography.keys], relation: intersects}
  - {node: secrets.rotation, other: [cryptography.keys], relation: intersects}
  - {node: secrets.keys, other: [cryptography.encryption, cryptography.keys], relation: intersects}
  - {node: secrets.certificates, other: [cryptography.keys], relation: intersects}
  - {node: delivery.design, other: [systems.acquisition], relation: intersects}
  - {node: delivery.review, other: [systems.changes], relation: intersects}
  - {node: delivery.checks, other: [systems.acquisition, systems.vulnerabilities], relation: intersects}
  - {node: delivery.dependencies, other: [systems.vulnerabilities], relation: intersects}
  - {node: delivery.build, other: [systems.changes], relation: intersects}
  - {node: infrastructure.inventory, other: [access.inventory], relation: intersects}
  - {node: infrastructure.hardening, other: [systems.acquisition], relation: intersects}
  - {node: infrastructure.network, other: [hygiene.network], relation: intersects}
  - {node: infrastructure.patching, other: [systems.vulnerabilities], relation: intersects}
  - {node: infrastructure.recovery, other: [continuity.backup, continuity.recovery], relation: intersects}
  - {node: detection.logs, other: [incidents.detection], relation: intersects}
  - {node: detection.alerts, other: [incidents.detection], relation: intersects}
  - {node: detection.incident-plan, other: [incidents.response, authentication.emergency, reporting.early-warning, reporting.notification], relation: intersects}
  - {node: detection.tabletop, other: [incidents.response, continuity.crisis], relation: intersects}
  - {node: detection.lessons, other: [incidents.lessons], relation: intersects}
  - {node: governance.ownership, other: [risk.treatment, risk.roles], relation: intersects}
  - {node: governance.exceptions, other: [risk.treatment], relation: intersects}
  - {node: governance.suppliers, other: [suppliers.register, suppliers.assessment, suppliers.contracts], relation: intersects}
  - {node: governance.evidence, other: [effectiveness.testing], relation: intersects}
  - {node: governance.data, other: [access.inventory], relation: intersects}
