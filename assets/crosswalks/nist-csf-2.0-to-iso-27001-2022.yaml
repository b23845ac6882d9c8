# Clauses 4 to 10. The rows for Annex A are in the pack of the CSF.
muster_crosswalk: 1
from: nist-csf-2.0
to: iso-27001-2022
source: >-
  Own mapping by subject, for clauses 4 to 10. It isn't endorsed by NIST, ISO or IEC.
rows:
  - {node: GV.OC-01, other: [clause-4.1], relation: intersects}
  - {node: GV.OC-02, other: [clause-4.2], relation: intersects}
  - {node: GV.OC-03, other: [clause-4.2], relation: intersects}
  - {node: GV.OC-05, other: [clause-4.3], relation: intersects}
  - {node: GV.RM-01, other: [clause-6.2], relation: intersects}
  - {node: GV.RM-02, other: [clause-6.1.2], relation: intersects}
  - {node: GV.RM-04, other: [clause-6.1.3], relation: intersects}
  - {node: GV.RM-05, other: [clause-7.4], relation: intersects}
  - {node: GV.RM-06, other: [clause-6.1.2], relation: intersects}
  - {node: GV.RM-07, other: [clause-6.1.1], relation: intersects}
  - {node: GV.RR-01, other: [clause-5.1], relation: intersects}
  - {node: GV.RR-02, other: [clause-5.3], relation: intersects}
  - {node: GV.RR-03, other: [clause-7.1], relation: intersects}
  - {node: GV.PO-01, other: [clause-5.2], relation: intersects}
  - {node: GV.PO-02, other: [clause-5.2], relation: intersects}
  - {node: GV.OV-01, other: [clause-9.3], relation: intersects}
  - {node: GV.OV-02, other: [clause-9.3], relation: intersects}
  - {node: GV.OV-03, other: [clause-9.1], relation: intersects}
  - {node: ID.RA-04, other: [clause-8.2], relation: intersects}
  - {node: ID.RA-05, other: [clause-8.2], relation: intersects}
  - {node: ID.RA-06, other: [clause-6.1.3, clause-8.3], relation: intersects}
  - {node: ID.RA-07, other: [clause-8.1], relation: intersects}
  - {node: ID.IM-01, other: [clause-9.2, clause-10.1], relation: intersects}
  - {node: ID.IM-03, other: [clause-10.1, clause-10.2], relation: intersects}
  - {node: PR.AT-01, other: [clause-7.3], relation: intersects}
  - {node: PR.AT-02, other: [clause-7.2], relation: intersects}
