/** Recognises the rows of a class list that are not learners: people who dropped, staff, totals and test accounts. */
import { type Aside, columnsMax } from '../row.ts';
import { filledIn, holdsAddress, plain, plainWords, wordSet } from './cells.ts';
import type { Columns } from './columns.ts';

/** Means that someone has left, in any column. */
const gone = wordSet(`dropped withdrawn withdrew unenrolled disenrolled deregistered waitlisted abgemeldet
  exmatrikuliert zuruckgetreten desinscrit desinscrite demissionnaire retirado retirada dadodebaja uitgeschreven`);
/** Means the same in a column of statuses. */
const goneStatus =
  /\b(drop|withdr|cancel|inactiv|inaktiv|inactif|suspend|delet|remov|terminat|expired|declin|reject|denied|left\b|transferred out|leave of|on leave|wait ?list|waiting|unenrol|not (currently )?(enrol|regist|activ|current)|no longer|no show|abgem|abmeld|abgelehnt|abgebr|storn|exmatr|beurlaubt|gesperrt|ausgeschieden|rucktritt|warteliste|nicht (angem|zugel|aktiv)|desinscri|abandon|annul|radie|demission|desist|liste d attente|non inscrit|baja\b|retir|anulad|lista de espera|no (matric|inscri)|trancad|ritirat)/;
const goneCodes = wordSet('w d wd dd dw dc dr wl wf wp wn');
const present = wordSet(
  'enrolled registered active angemeldet zugelassen inscrit inscrite matriculado inscrito activo',
);

const staff = wordSet(`instructor instructors coinstructor primaryinstructor teacher teachers noneditingteacher
  editingteacher teachingassistant teachingassistants teachingstaff lecturer professor coursebuilder teacherenrollment
  taenrollment designerenrollment observerenrollment dozent dozentin dozierende lehrende lehrender lehrer lehrerin
  lehrkraft enseignant enseignante enseignantnonediteur professeur profesor profesora profesorsinpermisodeedicion
  docente docent`);
/** Staff in a column of roles. */
const staffRoles =
  wordSet(`ta tas gta uta gsi headta leadta courseassistant learningassistant grader marker tutor tutorin
  tutora tuteur tutrice demonstrator faculty staff observer facilitator trainer trainerin ubungsleiter hiwi formateur
  chargedetd ayudante`);
/** Staff only beside students. In a company's list, these are jobs. */
const staffBesideLearners = wordSet('manager owner admin administrator designer assistant guest coordinator mentor');
const learners = wordSet(`student students learner member participant studentenrollment studentin studierende
  studierender teilnehmer teilnehmerin etudiant etudiante estudiante alumno alumna`);

const yes = /^(y|yes|true|1|x|ja|oui|si|dropped|withdrawn)$|\d{4}/;
const no = wordSet('n no false 0 nein non');

/** Builds a test of a row's status and role. `rows` are all the table's, because a column's other values show its job. */
export function asideByStatus(
  rows: readonly string[][],
  columns: Columns,
): (row: readonly string[], titles: readonly string[]) => Aside | null {
  const { headings, name, email, studentId, section } = columns;
  const taken = new Set([...name, email, studentId]);
  const jobs = new Map<number, { status: boolean; role: boolean; besideLearners: boolean }>();
  const jobOf = (at: number) => {
    const values = [...new Set(filledIn(rows, at))].map(plain);
    const { kind, whose } = headings[at] ?? {};
    const besideLearners = values.some((value) => learners.has(value));
    const isOwn = whose !== 'other' || kind === 'role' || kind === 'status';
    const status = (kind === 'status' && isOwn) || values.some((value) => present.has(value));
    return { status, role: kind === 'role' || kind === 'status' || besideLearners, besideLearners };
  };
  const judge = (cell: string, at: number, title: string): Aside | null => {
    const job = jobs.get(at) ?? jobs.set(at, jobOf(at)).get(at)!;
    const [word, phrase] = [plain(cell), plainWords(cell).join(' ')];
    const { kind, whose } = headings[at] ?? {};
    const reason = cell.replaceAll('*', '').trim();
    const labelled = { kind: 'dropped', reason: `${title}: ${reason}` } as const;
    if (gone.has(word)) return { kind: 'dropped', reason };
    if (whose === 'plain' && ((kind === 'dropped' && yes.test(word)) || (kind === 'active' && no.has(word))))
      return labelled;
    if (job.status && !unrelated.test(plainWords(title).join(' '))) {
      if (goneCodes.has(word) && /stat(us|ut)/i.test(title)) return labelled;
      if (goneStatus.test(phrase) && !/\b(not|never) (drop|withdr)/.test(phrase)) return { kind: 'dropped', reason };
    }
    const isStaff = (role: string) =>
      (staff.has(role) && (job.role || headings.length === 0)) ||
      (job.role && staffRoles.has(role)) ||
      (job.besideLearners && staffBesideLearners.has(role));
    // Moodle lists all of a person's roles, and German adds "/in".
    return at !== section &&
      cell
        .split(/[,;/(*:]/)
        .map(plain)
        .some(isStaff)
      ? { kind: 'staff', reason }
      : null;
  };
  return (row, titles) => {
    const cells = row
      .slice(0, columnsMax)
      .map((cell, at) =>
        cell === '' || cell.length > 80 || taken.has(at) || holdsAddress(cell)
          ? null
          : judge(cell, at, titles[at] ?? ''),
      );
    return cells.find((aside) => aside !== null) ?? null;
  };
}

/** Statuses that say nothing about who takes the course. */
const unrelated = /\b(pay|fee|financ|aid|visa|marital|submission|quiz|assignment|housing|meal|civil)/;

const testNames =
  wordSet(`teststudent studenttest demostudent zzdemozzstudent zzstudentzzdemo testteilnehmer teststudentin
  etudianttest estudiantedeprueba`);

/** Canvas, Blackboard and Brightspace add a student through whom an instructor sees the course. */
export const isTestAccount = (name: string, email: string): boolean =>
  /^[\da-f]{40}$/.test(email) ||
  /_previewuser/i.test(name + email) ||
  (testNames.has(plain(name)) && !email.includes('@'));

/** The labels of a gradebook's rows that are not people. */
export const isSummary = (name: string): boolean =>
  /^(points?( possible)?|(\w+ )?(average|mean|median|total)s?( \w+){0,2}|max(imum)? (points|score)|date|count|end of \w+|mogliche punkte|summe|gesamt\w*|\w*durchschnitt|points possibles|moyenne( \w+)?|puntos posibles|promedio( \w+)?)$/.test(
    plainWords(name).join(' '),
  );

/** What a label such as "Instructor:" or "Dropped students" says of the people beside or below it. */
export function asideByLabel(label: string): Aside | null {
  const words = plainWords(label).filter((word) => !learners.has(word) && word !== 'course');
  const word = words.join('');
  const reason = label.replace(/:$/, '');
  if (gone.has(word) || /^(waitlist|waitinglist|warteliste|listedattente|listadeespera)$/.test(word))
    return { kind: 'dropped', reason };
  return staff.has(word) || /^(staff|tas|tutors|tutoren|graders)$/.test(word) ? { kind: 'staff', reason } : null;
}
