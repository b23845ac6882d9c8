muster_crosswalk: 1
from: five-dimensions
to: iso-27001-2022
source: >-
  Own mapping by subject. It isn't endorsed by ISO or IEC.
rows:
  - {node: leadership.ownership, other: [A.5.2], relation: intersects}
  - {node: leadership.plan, other: [A.5.31], relation: intersects}
  - {node: leadership.backing, other: [A.5.4], relation: intersects}
  - {node: leadership.speaking-up, other: [A.6.8], relation: intersects}
  - {node: leadership.crisis-decisions, other: [A.5.24], relation: intersects}
  - {node: staffing.roles, other: [A.5.2], relation: intersects}
  - {node: staffing.skills, other: [A.6.3], relation: intersects}
  - {node: staffing.awareness, other: [A.6.3], relation: intersects}
  - {node: staffing.on-call, other: [A.5.24, A.5.26], relation: intersects}
  - {node: staffing.key-person, other: [A.5.37], relation: intersects}
  - {node: staffing.joiners-leavers, other: [A.5.11, A.5.16, A.5.18, A.6.5], relation: intersects}
  - {node: staffing.contractors, other: [A.5.20, A.5.22], relation: intersects}
  - {node: processes.travel, other: [A.6.7, A.7.9], relation: intersects}
  - {node: processes.emergency-communication, other: [A.5.24], relation: intersects}
  - {node: processes.escalation, other: [A.5.25], relation: intersects}
  - {node: processes.incident-response, other: [A.5.24, A.5.26], relation: intersects}
  - {node: processes.exercises, other: [A.5.24, A.5.29], relation: intersects}
  - {node: processes.lessons, other: [A.5.27], relation: intersects}
  - {node: processes.suppliers, other: [A.5.19, A.5.20, A.5.22], relation: intersects}
  - {node: processes.continuity, other: [A.5.29, A.5.30], relation: intersects}
  - {node: technology.threat-intelligence, other: [A.5.7], relation: intersects}
  - {node: technology.detection, other: [A.7.4, A.8.15, A.8.16], relation: intersects}
  - {node: technology.backup, other: [A.8.13], relation: intersects}
  - {node: technology.updates, other: [A.8.8], relation: intersects}
  - {node: technology.network, other: [A.8.20, A.8.22], relation: intersects}
  - {node: technology.sign-in, other: [A.5.17, A.5.18, A.8.5], relation: intersects}
  - {node: technology.premises, other: [A.7.1, A.7.2], relation: intersects}
  - {node: measurement.control-tests, other: [A.5.35], relation: intersects}
  - {node: measurement.findings, other: [A.5.35], relation: intersects}
  - {node: measurement.speed, other: [A.5.27], relation: intersects}
  # Clauses 4 to 10.
  - {node: leadership.ownership, other: [clause-5.3], relation: intersects}
  - {node: leadership.plan, other: [clause-6.2], relation: intersects}
  - {node: leadership.budget, other: [clause-7.1], relation: intersects}
  - {node: leadership.risk-acceptance, other: [clause-6.1.2, clause-6.1.3], relation: intersects}
  - {node: leadership.agenda, other: [clause-5.1, clause-9.3], relation: intersects}
  - {node: leadership.backing, other: [clause-5.1], relation: intersects}
  - {node: staffing.roles, other: [clause-5.3], relation: intersects}
  - {node: staffing.capacity, other: [clause-7.1], relation: intersects}
  - {node: staffing.skills, other: [clause-7.2], relation: intersects}
  - {node: staffing.awareness, other: [clause-7.3], relation: intersects}
  - {node: processes.risks, other: [clause-6.1.2, clause-8.2], relation: intersects}
  - {node: processes.lessons, other: [clause-10.1], relation: intersects}
  - {node: measurement.metrics, other: [clause-9.1], relation: intersects}
  - {node: measurement.reporting, other: [clause-9.1], relation: intersects}
  - {node: measurement.control-tests, other: [clause-9.1, clause-9.2], relation: intersects}
  - {node: measurement.findings, other: [clause-10.2], relation: intersects}
  - {node: measurement.review, other: [clause-9.3, clause-10.1], relation: intersects}
