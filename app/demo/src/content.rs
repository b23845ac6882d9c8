//! The four people of the fictional company Saltmere Ferries, with their answers.

pub(super) const ORGANISATION: &str = "Example: Saltmere Ferries";
/// Title of the assessment.
pub(super) const ASSESSMENT: &str = "Security programme";
/// Scope of the assessment.
pub(super) const SCOPE: &str = "Ships, terminals and offices";

/// A person of the example, with their answers.
#[derive(Debug)]
pub(super) struct DemoPerson {
    pub name: &'static str,
    /// Job in the company.
    pub post: &'static str,
    /// Name of their device.
    pub device: &'static str,
    /// Data directory of the device, within the folder of the example.
    pub folder: &'static str,
    /// Ids of the assigned dimensions.
    pub dimensions: &'static [&'static str],
    pub answers: &'static [DemoAnswer],
}

/// One answer.
#[derive(Debug)]
pub(super) struct DemoAnswer {
    /// Id of the question.
    pub question: &'static str,
    pub statement: DemoStatement,
    /// Reason for the statement.
    pub note: &'static str,
    pub basis: DemoBasis,
    pub evidence: &'static [&'static str],
}

/// Value of an answer.
#[derive(Debug)]
pub(super) enum DemoStatement {
    /// A level by its number.
    Level(&'static str),
    /// Not applicable, with the reason.
    NotApplicable(&'static str),
    /// The respondent looked into it and doesn't know.
    DontKnow,
    /// A text.
    Text(&'static str),
    /// A number.
    Number(&'static str),
}

/// Basis of an answer.
#[derive(Debug)]
pub(super) enum DemoBasis {
    /// Claimed by the respondent, without evidence.
    Claimed,
    Documented,
    /// Tested this many days ago.
    Tested(i64),
}

impl DemoAnswer {
    const fn new(question: &'static str, statement: DemoStatement, note: &'static str) -> Self {
        Self { question, statement, note, basis: DemoBasis::Claimed, evidence: &[] }
    }

    /// Returns an answer without note and evidence.
    pub(super) const fn plain(question: &'static str, statement: DemoStatement) -> Self {
        Self::new(question, statement, "")
    }

    const fn documented(mut self, evidence: &'static [&'static str]) -> Self {
        self.basis = DemoBasis::Documented;
        self.evidence = evidence;
        self
    }

    const fn tested(mut self, days_ago: i64, evidence: &'static [&'static str]) -> Self {
        self.basis = DemoBasis::Tested(days_ago);
        self.evidence = evidence;
        self
    }
}

const fn level(question: &'static str, level: &'static str, note: &'static str) -> DemoAnswer {
    DemoAnswer::new(question, DemoStatement::Level(level), note)
}

const fn dont_know(question: &'static str, note: &'static str) -> DemoAnswer {
    DemoAnswer::new(question, DemoStatement::DontKnow, note)
}

const fn text(question: &'static str, text: &'static str) -> DemoAnswer {
    DemoAnswer::new(question, DemoStatement::Text(text), "")
}

/// The people of the example, the facilitator first.
pub(super) const PEOPLE: [DemoPerson; 4] = [
    DemoPerson {
        name: "Mara Okonjo",
        post: "head of security",
        device: "Mara's laptop",
        folder: "mara",
        dimensions: &["leadership", "measurement"],
        answers: MARA_ANSWERS,
    },
    DemoPerson {
        name: "Jonas Weber",
        post: "head of IT",
        device: "IT desk PC",
        folder: "jonas",
        dimensions: &["technology", "processes"],
        answers: JONAS_ANSWERS,
    },
    DemoPerson {
        name: "Priya Nair",
        post: "head of crew and staff",
        device: "Priya's tablet",
        folder: "priya",
        dimensions: &["staffing", "leadership"],
        answers: PRIYA_ANSWERS,
    },
    DemoPerson {
        name: "Tomasz Lis",
        post: "head of operations",
        device: "Bridge office PC",
        folder: "tomasz",
        dimensions: &["processes", "measurement"],
        answers: TOMASZ_ANSWERS,
    },
];

pub(super) const MARA: &DemoPerson = &PEOPLE[0];
pub(super) const JONAS: &DemoPerson = &PEOPLE[1];
pub(super) const PRIYA: &DemoPerson = &PEOPLE[2];
pub(super) const TOMASZ: &DemoPerson = &PEOPLE[3];

const MARA_ANSWERS: &[DemoAnswer] = &[
    level(
        "leadership.ownership",
        "4",
        "The board named me two years ago. In spring I held up the new ramp until it had a gate.",
    )
    .documented(&["Board minutes 14"]),
    level(
        "leadership.plan",
        "3",
        "The board approved a three-year plan. It lists what the port authority and the insurer require.",
    ),
    level(
        "leadership.budget",
        "3",
        "There is a yearly budget. Extra money still needs an incident first.",
    ),
    level(
        "leadership.risk-acceptance",
        "3",
        "The board has set limits. I sign up to them, the board beyond them.",
    ),
    level(
        "leadership.agenda",
        "4",
        "A fixed point in every quarterly meeting, and each decision has an owner.",
    )
    .documented(&["Agenda Q2", "Agenda Q3"]),
    level(
        "leadership.backing",
        "4",
        "The managing director kept the vehicle checks in August, despite the queues.",
    )
    .documented(&["Letter to all crews"]),
    level("leadership.speaking-up", "4", "We get a dozen reports a month and answer each one."),
    level(
        "leadership.crisis-decisions",
        "3",
        "The duty list is clear. It was never tried with both masters ashore.",
    ),
    level(
        "leadership.one-programme",
        "3",
        "Terminals, ships and IT share one risk list and one crisis team. The budgets are still separate.",
    ),
    text("leadership.night", "A bomb threat at a full terminal on the first day of the holidays."),
    level(
        "measurement.metrics",
        "3",
        "Eight figures, from gate alarms to overdue updates, collected every month.",
    ),
    level(
        "measurement.reporting",
        "3",
        "The board sees one page each quarter: injuries, cancelled sailings and their cost.",
    ),
    level(
        "measurement.control-tests",
        "3",
        "We try the alarms, the badge readers and the backups to a yearly plan.",
    )
    .tested(96, &["Alarm test log"]),
    level("measurement.findings", "3", "A list with owners and dates. A third is overdue."),
    level(
        "measurement.comparison",
        "2",
        "We talk with two other ferry lines, but compare nothing in figures.",
    ),
    level(
        "measurement.reach",
        "2",
        "The storm warning went to 410 addresses. I can't say who read it.",
    ),
    dont_know(
        "measurement.speed",
        "The terminals may keep times in their logs. I have never seen them.",
    ),
    level(
        "measurement.review",
        "3",
        "In spring and autumn we check the programme against three goals.",
    ),
];

const JONAS_ANSWERS: &[DemoAnswer] = &[
    level(
        "technology.integration",
        "2",
        "Cameras, badges and the crew roster are three systems. We copy lists between them.",
    ),
    level(
        "technology.threat-intelligence",
        "3",
        "The control room checks weather, port and police notices daily; I read the IT bulletins.",
    ),
    level(
        "technology.notification",
        "2",
        "E-mail ashore, radio to the ships. Nobody sees who got the message.",
    ),
    level(
        "technology.detection",
        "3",
        "Terminals and servers raise alarms. Those from the night are read in the morning.",
    ),
    level("technology.backup", "4", "Copies offline, one of them on the other side of the bay.")
        .tested(61, &["Restore test, booking system"]),
    level(
        "technology.updates",
        "4",
        "Two weeks ashore, counted every month. Ships follow when they are in port.",
    ),
    level(
        "technology.network",
        "3",
        "Ship, terminal and office networks are separate. The pier cameras followed in May.",
    ),
    level(
        "technology.sign-in",
        "4",
        "One sign-in with a second factor for everybody. Admin rights are checked each quarter.",
    )
    .tested(40, &["Sign-in report"]),
    level(
        "technology.premises",
        "3",
        "Personal badges at every door, and visitors are escorted. No alarm if the pier gate stays open.",
    ),
    level(
        "technology.automation",
        "2",
        "The fence alarm sends an e-mail. Everything after that is done by telephone.",
    ),
    text(
        "leadership.night",
        "The gate at the old terminal, which still has a padlock. The lease runs for two more years.",
    ),
    level("processes.risks", "3", "A yearly round with all heads of departments."),
    level(
        "processes.workplace-threats",
        "3",
        "The office has wardens, a lockdown plan and a room to shelter in.",
    ),
    level(
        "processes.travel",
        "3",
        "Trips to the shipyard are booked centrally, and the insurer's helpline is always open.",
    ),
    level(
        "processes.emergency-communication",
        "3",
        "We wrote templates after July, and the duty officer may send them.",
    )
    .documented(&["Message templates"]),
    level("processes.escalation", "3", "Three levels, the same for the help desk and the gates."),
    level(
        "processes.incident-response",
        "4",
        "The plan is written, with roles and telephone numbers, and IT works by it.",
    )
    .documented(&["Incident plan 3"]),
    level("processes.exercises", "3", "We played a ransom case at the table in spring.")
        .tested(170, &["Table-top record"]),
    level(
        "processes.lessons",
        "3",
        "The review of the July outage names five fixes, each with an owner.",
    ),
    level("processes.suppliers", "2", "The large ones answered a questionnaire once."),
    level(
        "processes.continuity",
        "2",
        "IT could move to the second site. I can't speak for the piers.",
    ),
];

const PRIYA_ANSWERS: &[DemoAnswer] = &[
    level("staffing.roles", "3", "All tasks have a name beside them since the reorganisation.")
        .documented(&["Task list"]),
    level("staffing.capacity", "2", "In the season the hours for drills are the first to go."),
    level(
        "staffing.skills",
        "2",
        "Two guards have taken a course; everybody else learned by doing.",
    ),
    level(
        "staffing.hiring-keeping",
        "2",
        "Three posts at the gates stayed open for most of the year.",
    ),
    level("staffing.awareness", "3", "An hour on joining and every spring, for seasonal crew too."),
    level(
        "staffing.on-call",
        "1",
        "Nobody is on call. After the last sailing, a message waits until the morning.",
    ),
    level(
        "staffing.key-person",
        "2",
        "Mara has a deputy, but only one technician can block a badge.",
    ),
    level(
        "staffing.joiners-leavers",
        "3",
        "A checklist for leavers. Keys of seasonal crew still come back late now and then.",
    ),
    DemoAnswer::new(
        "staffing.contractors",
        DemoStatement::NotApplicable(
            "We buy no security services; guards, control room and IT are our own staff.",
        ),
        "",
    ),
    DemoAnswer::new(
        "staffing.preparing-share",
        DemoStatement::Number("20"),
        "Drills and rosters. The rest is reacting.",
    ),
    level("leadership.ownership", "4", "Everybody knows Mara."),
    level("leadership.plan", "3", "I have seen it, and my department is in it."),
    level("leadership.budget", "3", "Training has its own line since this year."),
    level(
        "leadership.risk-acceptance",
        "2",
        "On board the master decides, and ashore nobody hears of it.",
    ),
    level("leadership.agenda", "3", "It is on the agenda, but every other time it is put off."),
    level(
        "leadership.backing",
        "3",
        "The directors wear their badges like everybody else. The explaining is left to Mara.",
    ),
    level(
        "leadership.speaking-up",
        "2",
        "Deck crew tell me what they would not write down: last year somebody was blamed for it.",
    ),
    level("leadership.crisis-decisions", "3", "The list hangs in every crew office."),
    level(
        "leadership.one-programme",
        "2",
        "In July, IT and the terminals each ran a crisis meeting of their own.",
    ),
    text(
        "leadership.night",
        "A new colleague alone at the gate at midnight, who does not dare to say no.",
    ),
];

const TOMASZ_ANSWERS: &[DemoAnswer] = &[
    level(
        "processes.risks",
        "2",
        "The round asks about systems. The car deck was last looked at four years ago.",
    ),
    level(
        "processes.workplace-threats",
        "4",
        "Every shift clears its terminal and practises sheltering once a year, against the clock.",
    )
    .tested(150, &["Terminal drill log"]),
    level(
        "processes.travel",
        "2",
        "Relief crews drive between the ports at night. Only their supervisor knows where they are.",
    ),
    level(
        "processes.emergency-communication",
        "2",
        "In the last storm, one in five numbers of the seasonal crew was wrong.",
    ),
    level(
        "processes.escalation",
        "3",
        "The card at every gate says whom to call, and who is next.",
    ),
    level(
        "processes.incident-response",
        "1",
        "In July nobody on the piers knew there was a plan. We made it up as we went.",
    ),
    level(
        "processes.exercises",
        "2",
        "Evacuation and man overboard, always. Never a crisis with the directors and the piers together.",
    ),
    level(
        "processes.lessons",
        "3",
        "After July we sat together, and what we agreed was written down.",
    ),
    level("processes.suppliers", "2", "The yard signed our rules once. We take whom it sends."),
    level(
        "processes.continuity",
        "3",
        "We can load and sail by paper. It was needed in July and it worked.",
    )
    .tested(118, &["Log of the July outage"]),
    level("measurement.metrics", "3", "I get the figures every month, and two of them concern me."),
    level("measurement.reporting", "3", "The one page shows what each lost sailing cost us."),
    level("measurement.control-tests", "2", "Badge readers yes. The pier gate was never tried."),
    level("measurement.findings", "2", "Mine from last year are still open."),
    dont_know(
        "measurement.comparison",
        "I do not know whether anybody compares us with other lines.",
    ),
    level("measurement.reach", "2", "I know that the message went out. Then I ring round."),
    dont_know("measurement.speed", "If anybody keeps those times, they don't reach me."),
    level(
        "measurement.review",
        "4",
        "All heads of departments take part, and we begin with last time's actions.",
    ),
];
