/** A learner's activity as their instructors see it. Takes a fixed number of queries and reads at most one trace. */
import { takesLanguage, type Course } from '#content/course/course.ts';
import { measure, triesAt, type Measured } from '#content/course/measure.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { stagesIn, type StageNames } from '#content/kata-files/material.ts';
import type { IncidentTitles } from '#content/katas/outage-postmortem/own-incident.ts';
import { passesThatCount } from '#content/standing/evidence.ts';
import type { KataScores } from '#content/standing/level-scores.ts';
import { standingOf } from '#content/standing/standard.ts';
import type { Standing } from '#content/standing/standing.ts';
import type { SubmissionItem, WritingItem } from '#content/standing/work.ts';
import { stageAt, stageReached, type StageReached } from '#content/trouble/stage-reached.ts';
import { stuckWords, type StuckWords } from '#content/trouble/stuck-words.ts';
import type { Try } from '#content/trouble/stuck.ts';
import { isOwnKata } from '#contract/folder/own-slug.ts';
import type { ChangeKind } from '#domain/change/changes.ts';
import { now } from '#domain/clock.ts';
import { readCourse } from '#domain/course/read-course.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { closingHidings, findHiding, hidesReason, type Hiding } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { listLearnerFacts } from '#domain/work/standing/activity.ts';
import { readSharedWork, type ExamAttempt } from '#domain/work/standing/learner-work.ts';
import { readItemTries } from '#domain/work/standing/tries.ts';
import { readAttemptContexts, type AttemptContext } from '#domain/work/summary/board.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { selectIncidentTitles } from '#server/cohorts/incident/titles.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectScores } from '#server/work/level/wins.ts';
import { quoted, readRuleTitles, type TitleOfRule } from '#server/work/submission/rule-titles.ts';
import { selectCohortKatas, showsWorkOn } from '../board/cohort-katas.ts';
import type { Student } from '../gradebook/gradebook.ts';
import { selectLearnerGrades, type LearnerGrades } from '../gradebook/learner-grades.ts';
import { selectRosterEntry } from '../gradebook/select-gradebook.ts';
import { failedTryOf, selectTrouble, type Trouble } from './trouble.ts';

export interface SheetSubmission extends SubmissionItem, Pick<Try, 'rules'> {
  /** The title of the stage that it reached. Absent for a whole pass, and if its verdict does not tell. */
  stage?: string | undefined;
}

/** An attempt with everything that belongs to it. Each list is oldest first. */
export interface SheetAttempt extends ExamAttempt, AttemptContext {
  submissions: readonly SheetSubmission[];
  writings: readonly WritingItem[];
}

interface Work {
  /** As the cohort counts it. */
  standing: Standing;
  /** Without the katas that they have passed. */
  stages: readonly KataStage[];
  /** The most urgent first. */
  stuck: readonly StuckWords[];
  trouble: Trouble | null;
  /** In Break it. */
  scores: readonly KataScores[];
  /** When they began each attempt at another cohort's own kata, newest first. The sheet has nothing else of those. */
  elsewhere: readonly Date[];
}

export interface LearnerSheet {
  /** Null if they are not on the cohort's roster. */
  entry: Pick<Student, 'studentId' | 'section'> | null;
  /** Newest first. If the learner does not share their work, only open attempts are listed. */
  attempts: readonly SheetAttempt[];
  /** Newest first. */
  writings: readonly WritingItem[];
  /** Null if the learner does not share their work. */
  work: Work | null;
  /** The submissions that stay of a former learner, newest first. Null for a member. */
  kept: readonly SubmissionItem[] | null;
  /** Null for a member who shares nothing, and has sat no exam. */
  course: LearnerGrades | null;
  absences: readonly Absence[];
  /** Those of this cohort's exams, newest first. */
  sittings: readonly ExamAttempt[];
  /** The reader's. They keep their katas off the sheet. */
  hidings: readonly Hiding[];
  /** Only this cohort's, even for a reader who knows another's: the sheet is what this cohort sees. */
  titles: IncidentTitles;
  /** Likewise. */
  katas: KnownKatas;
}

export async function selectLearnerSheet(actor: Actor, place: LearnerPlace): Promise<LearnerSheet> {
  const { id, cohort, shares, leftAt } = place;
  const viewer = asViewer(actor);
  const whole = await readCourse(database(), cohort.id);
  const [shared, entry, titles, absences] = await Promise.all([
    readSharedWork(viewer, asCohort(cohort.id), whole, id),
    selectRosterEntry(cohort.id, id),
    selectIncidentTitles(actor, cohort.id),
    listAbsences(place),
  ]);
  const { attempts, work, counted } = shared;
  const sittings = shared.sittings.toReversed();
  const hidings = closingHidings(await listHidings(viewer));
  const katas = await selectCohortKatas(actor, cohort.id, [...attempts, ...sittings, ...work, ...hidings]);
  const course = shares || leftAt || sittings.length > 0 ? await selectLearnerGrades(place, whole) : null;
  // A former learner's own page must not give away the kata of an exam that they never sat.
  const listed = leftAt ? work.filter(({ kata }) => course?.grades.some((grade) => grade.kata === kata)) : work;
  const submitted = listed.filter((item) => item.kind === 'submission');
  const writings = listed.filter((item) => item.kind !== 'submission');
  const about = {
    entry,
    titles,
    katas,
    absences,
    sittings,
    hidings: hidings.filter((hiding) => showsWorkOn(katas, hiding)),
    course: course && withoutReasons(course, hidings),
    writings: writings.toReversed(),
    work: null,
    kept: leftAt && submitted.toReversed(),
  };
  if (leftAt !== null) return { ...about, attempts: [] };
  const contexts = await readAttemptContexts(
    asCohort(place.cohort.id),
    attempts.map(({ id }) => id),
  );
  if (!shares) {
    // Every member shares that an attempt is open, and until when.
    const nothing = { submissions: [], writings: [], hints: [], savedAt: null };
    return {
      ...about,
      attempts: attempts.map((one) => ({ ...one, ...contexts.get(one.id)!, ...nothing })).toReversed(),
    };
  }
  const [today, results] = await Promise.all([readTodaysStages(katas, submitted), readItemTries(viewer, submitted)]);
  const submissions = submitted.map((item) => withResult(item, results.get(item.id) ?? { rules: [] }, today));
  const sheet = attempts.toReversed().map((attempt): SheetAttempt => ({
    ...attempt,
    ...contexts.get(attempt.id)!,
    submissions: submissions.filter((submission) => submission.attempt.id === attempt.id),
    writings: writings.filter((writing) => writing.attempt?.id === attempt.id),
  }));
  const isSeen = (kata: string): boolean => findHiding(hidings, kata) === undefined;
  const [allScores, { measured, ...stuck }] = await Promise.all([
    selectScores(place),
    selectStuck(viewer, place, whole, course, submissions, { katas, isSeen }),
  ]);
  const scores = allScores.filter(({ kata }) => isSeen(kata));
  const stages = reachedStages(measured, today).filter(({ kata }) => isSeen(kata));
  const elsewhere = shared.elsewhere.toReversed();
  return { ...about, attempts: sheet, work: { standing: standingOf(counted), stages, scores, elsewhere, ...stuck } };
}

function withResult(item: SubmissionItem, result: Omit<Try, 'outcome'>, today: TodaysStages): SheetSubmission {
  const stages = today.get(item.kata)?.stages ?? [];
  const index = stageAt(result, stages);
  // In a lesson, the current step decides whether anything is wrong.
  const lesson = result.steps && {
    unfinished: result.progress?.unfinished ? (item.unfinished ?? 'right-so-far') : undefined,
  };
  return { ...item, ...lesson, rules: result.rules, stage: index === null ? undefined : stages[index]!.title };
}

/** It measures against only the assignments that `shown` names, or a secret exam's kata would stand out. */
async function selectStuck(
  viewer: Viewer,
  { id, cohort }: LearnerPlace,
  whole: Course,
  shown: LearnerGrades | null,
  tries: readonly SheetSubmission[],
  { katas, isSeen }: { katas: KnownKatas; isSeen: (kata: string) => boolean },
): Promise<Pick<Work, 'stuck' | 'trouble'> & { measured: Measured }> {
  const [facts, titleIn] = await Promise.all([
    listLearnerFacts(asCohort(cohort.id), [id], whole),
    readRuleTitles(katas),
  ]);
  const named = new Set(shown?.grades.map(({ assignment }) => assignment));
  const assignments = whole.assignments.filter((one) => named.has(one.id));
  const activity = facts.get(id)!;
  const grades = activity.grades.filter(({ assignment }) => named.has(assignment));
  const measured = measure({ ...activity, grades }, { ...whole, assignments }, now());
  const counted = tries.filter(({ kata, language }) => {
    const own = assignments.filter((one) => one.kata === kata);
    return own.length === 0 || own.some((one) => takesLanguage(one, language));
  });
  const titleOf: TitleOfRule = (kata, rule) =>
    titleIn(kata, rule, counted.findLast((one) => one.kata === kata)?.language);
  // A reason names a rule, and an own kata closes again to a learner who has sat its exam.
  const stuck = measured.stuck.filter(({ kata }) => kata === null || !isOwnKata(kata) || isSeen(kata));
  const failed = failedTryOf(stuck, counted);
  return {
    measured,
    stuck: stuck.map((reason) => stuckWords(reason, katas.titleOf, quoted(titleOf))),
    trouble: failed && (await selectTrouble(viewer, failed, titleOf)),
  };
}

/** An adjustment's reason may describe the work that is hidden. */
const withoutReasons = (course: LearnerGrades, hidings: readonly Hiding[]): LearnerGrades => ({
  ...course,
  grades: course.grades.map((grade) =>
    hidesReason(hidings, grade)
      ? { ...grade, adjustments: grade.adjustments.map((one) => ({ ...one, reason: '' })) }
      : grade,
  ),
});

/** The stage that a learner has reached in a kata. `number` counts from 1. */
export interface KataStage {
  kata: string;
  kataTitle: string;
  title: string;
  number: number;
  of: number;
}

/** By slug, in the katas' order. */
type TodaysStages = ReadonlyMap<string, { kata: Kata; stages: StageNames }>;

/** For the katas in `submitted`, which is oldest first, in the words of the language that was last used for each. */
async function readTodaysStages(katas: KnownKatas, submitted: readonly SubmissionItem[]): Promise<TodaysStages> {
  const languages = new Map(submitted.map(({ kata, language }) => [kata, language]));
  const read = async (kata: Kata) =>
    [kata.slug, { kata, stages: stagesIn(await readMaterial(database(), kata), languages.get(kata.slug)) }] as const;
  return new Map(await Promise.all(katas.all.filter(({ slug }) => languages.has(slug)).map(read)));
}

/** Without the katas that they have passed. */
const reachedStages = (learner: Measured, today: TodaysStages): KataStage[] =>
  [...today.values()].flatMap(({ kata: { slug, shortTitle }, stages }) => {
    const index = stageIn(slug, learner, stages);
    if (typeof index !== 'number') return [];
    return { kata: slug, kataTitle: shortTitle, title: stages[index]!.title, number: index + 1, of: stages.length };
  });

/** Once a kata has all the passes that it asks for, practising it again moves nobody back. */
function stageIn(kata: string, learner: Measured, today: StageNames): StageReached {
  const own = learner.grades.filter((one) => one.kata === kata);
  const isPassed =
    own.length > 0 ? own.some(({ state }) => state !== 'open') : passesThatCount(learner.work, kata).length > 0;
  return isPassed ? 'passed' : stageReached(triesAt(kata, learner), today);
}

export interface Absence {
  /** Null if they left as an instructor, or before the site logged it. */
  leftAt: Date | null;
  rejoinedAt: Date;
}

const absenceKinds: ChangeKind[] = ['learner-left', 'learner-dismissed', 'learner-rejoined'];

/** When a learner was out of a cohort that they later rejoined, oldest first. Only the change log remembers it. */
export async function listAbsences({ id, cohort }: LearnerPlace): Promise<Absence[]> {
  const changes = await database().change.findMany({
    where: { cohortId: cohort.id, aboutId: id, kind: { in: absenceKinds } },
    orderBy: [{ at: 'asc' }, { id: 'asc' }],
    select: { kind: true, at: true },
  });
  return changes.flatMap(({ kind, at }, index) => {
    if (kind !== 'learner-rejoined') return [];
    const before = changes[index - 1];
    return { leftAt: before && before.kind !== 'learner-rejoined' ? before.at : null, rejoinedAt: at };
  });
}
