/** The words by which a class list says that a row is not a learner. Patterns match plain words, joined by spaces. */
import { wordSet } from './cells.ts';

/** Commas separate the alternatives. */
const anyOf = (list: string): string => `(?:${list.trim().split(/,\s*/).join('|')})`;

/** Means that someone has left, in any column. */
export const gone = wordSet(`dropped withdrawn withdrew unenrolled disenrolled deregistered waitlisted abgemeldet
  exmatrikuliert zuruckgetreten desinscrit desinscrite demissionnaire retirado retirada dadodebaja uitgeschreven`);

/** The beginnings of words that mean the same in a column of statuses. */
export const goneStatus = new RegExp(
  `(?<!(?:not|never|from|off|after) (?:the )?)\\b${anyOf(`drop, withdr, cancel, inactiv, suspend, delet, remov,
    terminat, expired, declin, reject, denied, left$, transferred out, leave of, on leave, wait ?list, waiting,
    unenrol, no longer, no show, wdrn, discontinu, deferred, intermit, deactiv, disabled,
    not (currently )?(enrol|regist|activ|current|attend), inaktiv, abgem, abmeld, abgelehnt, abgebr, storn, exmatr,
    beurlaubt, gesperrt, ausgeschieden, zuruckgetreten, rucktritt, warteliste, nicht (angem|zugel|aktiv), inactif,
    desinscri, abandon, annul, radie, demission, desist, liste d attente, non inscrit, baja, retir(?!ed \\w), anulad,
    lista de espera, no (matric|inscri), trancad, ritirat, former (student|learner), wartend, nachruck, en attente,
    en espera`)}`,
);
export const goneCodes = wordSet('w d wd dd dw dc dr wl wf wp wn ab');
export const waitingList = wordSet('waitlist waitinglist warteliste listedattente listadeespera');

/** Shows that a column holds statuses, under any heading. */
export const present = wordSet(`enrolled registered active angemeldet zugelassen inscrit inscrite matriculado inscrito
  activo`);

/** Headings of statuses that say nothing about who takes the course. */
export const unrelated = /\b(pay|fee|financ|aid|visa|marital|submission|quiz|assignment|housing|meal|civil)/;

export const staff = wordSet(`instructor instructors coinstructor primaryinstructor teacher teachers noneditingteacher
  editingteacher teachingassistant teachingassistants teachingstaff lecturer professor coursebuilder teacherenrollment
  taenrollment designerenrollment observerenrollment dozent dozentin dozierende lehrende lehrender lehrer lehrerin
  lehrkraft enseignant enseignante enseignantnonediteur professeur profesor profesora profesorsinpermisodeedicion
  docente docent teachingfellow`);

/** Staff in a column of roles, or in a label. */
export const staffRoles = wordSet(`ta tas gta uta gsi headta leadta courseassistant learningassistant grader graders
  marker tutor tutors tutorin tutoren tutora tuteur tutrice demonstrator faculty staff observer facilitator trainer
  trainerin ubungsleiter hiwi formateur chargedetd ayudante studentassistant organizer organiser`);

/** Staff only beside students. In a company's list, these are jobs. */
export const staffBesideLearners = wordSet(`manager owner admin administrator designer assistant guest coordinator
  mentor reader`);

export const learners = wordSet(`student students learner learners classmates member participant participants
  studentenrollment studentin studierende studierender teilnehmer teilnehmerin teilnehmende etudiant etudiante etudiants
  estudiante estudiantes alumno alumna alumnos`);

/** A date counts as a yes, and so does a place on a waiting list. */
export const yes = /^(y|yes|true|x|ja|oui|si)$|[1-9]/;
export const no = wordSet('n no false 0 nein non');

/** Canvas, Blackboard and Brightspace add a student through whom an instructor sees the course. */
export const testNames = wordSet(`teststudent studenttest demostudent zzdemozzstudent zzstudentzzdemo testteilnehmer
  teststudentin etudianttest estudiantedeprueba`);

/** The labels of a gradebook's rows that are not people. */
export const summary = new RegExp(
  `^${anyOf(`points?( possible)?, (\\w+ )?(average|mean|median|total)s?( \\w+)*, max(imum)? (points|score), date, count,
    end of \\w+, mogliche punkte, summe, gesamt\\w*, \\w*durchschnitt, points possibles, moyenne( \\w+)?,
    puntos posibles, promedio( \\w+)?`)}$`,
);
