/**
 * A whole term of two cohorts, as rows. The same size on the same day gives the same term, except for the open
 * attempts.
 */
import type { Language } from '#contract/language/languages.ts';
import { dayMs } from '#contract/time-units.ts';
import { noRows, type Rows } from '#domain/work/demo/write-term.ts';
import { randomOf, type Random } from '#grader/sim/random.ts';
import { examApproach } from './approaches.ts';
import { dayBefore, startTimes, spread, type Timetable } from './calendar.ts';
import { characters, path, type Character } from './characters.ts';
import { homeworkOf, makeException } from './course.ts';
import { drill, drillAndExamsOf, sitExam } from './exam.ts';
import { idAt } from './id-at.ts';
import type { Learner } from './learner.ts';
import { instructorEmail, nameOf } from './names.ts';
import type { Approach } from './programs.ts';

export interface TermOptions {
  learners: number;
  /** The approximate number of submissions. By default, the characters decide. */
  submissions?: number;
  /** For benchmarks, which compare the same rows with versions that have no exams, or set a kata only once. */
  withoutExam?: true;
  now: Date;
  approaches: readonly Approach[];
  /** By kata. */
  contentHashes: Readonly<Record<string, string>>;
  /** `learner`: the hash of a password that nobody knows. */
  passwordHashes: { instructor: string; learner: string };
  /** One for each cohort. */
  joinCodes: readonly [string, string];
}

const termDays = 9 * 7;

const cohorts: readonly { name: string; timetable: Timetable }[] = [
  { name: 'Distributed systems, mornings (demo)', timetable: { weekdays: [2, 4], hour: 10 } },
  { name: 'Distributed systems, afternoons (demo)', timetable: { weekdays: [1, 3], hour: 14 } },
];

export function termOf(options: TermOptions): Rows {
  const natural = tell(options, 1);
  if (options.submissions === undefined) return natural;
  const fixed = natural.submissions.filter(
    ({ program }) => program.verdict.kind === 'passed' || program.kata === examApproach.kata,
  ).length;
  return tell(options, Math.max(0, options.submissions - fixed) / (natural.submissions.length - fixed));
}

/** `tries`: a factor on the usual number of tries. */
function tell(options: TermOptions, tries: number): Rows {
  const { learners, now, passwordHashes, joinCodes, withoutExam } = options;
  const random = randomOf(learners);
  const rows = noRows();
  const today = dayBefore(now, 0);
  const begin = dayBefore(now, termDays);
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  const account = (name: string, email: string, passwordHash: string): string => {
    const id = idAt(random, begin);
    rows.accounts.push({ id, name, email, passwordHash, demo: true, createdAt: begin });
    return id;
  };
  const instructorId = account('Demo instructor', instructorEmail, passwordHashes.instructor);
  const places = shuffled(
    random,
    Array.from({ length: learners }, (_, index) => index),
  );
  for (const [index, { name, timetable }] of cohorts.entries()) {
    const cohortId = idAt(random, begin);
    rows.cohorts.push({ id: cohortId, name, joinCode: joinCodes[index]!, timeZone, createdAt: begin, demo: true });
    rows.assignments.push(...homeworkOf(cohortId, now));
    if (!withoutExam) rows.assignments.push(...drillAndExamsOf(cohortId, now));
    rows.memberships.push({ cohortId, accountId: instructorId, role: 'instructor', joinedAt: begin });
    const own = places.filter((place) => place % cohorts.length === index);
    for (const [place, number] of own.entries()) {
      const character = characters[index]![place % characters[index]!.length]!;
      const { name: called, email } = nameOf(number);
      const id = account(called, email, passwordHashes.learner);
      const joinedAt = dayBefore(now, character.joinedDaysAgo ?? termDays);
      const terms = character.underOldTerms ? {} : { sharesSince: joinedAt, gradesStaySince: joinedAt };
      rows.memberships.push({ cohortId, accountId: id, role: 'learner', joinedAt, ...terms });
      const common = { id, cohortId, instructorId, rows, tries, today, now, random: random.split(number) };
      const learner = learnerOf(common, character, options);
      live(learner, character, timetable, joinedAt);
      if (withoutExam || character.exam === 'absent') continue;
      // Its own draws, because those of an open attempt depend on the time of day.
      const examinee = { ...learner, random: randomOf(learners + 1).split(number) };
      const readiness = (0.8 * character.steps) / path.length;
      drill(examinee, readiness, character.drill);
      sitExam(examinee, readiness, character.exam);
    }
  }
  return rows;
}

type Common = Pick<Learner, 'id' | 'cohortId' | 'instructorId' | 'rows' | 'tries' | 'today' | 'now' | 'random'>;

function learnerOf(common: Common, character: Character, { approaches, contentHashes }: TermOptions): Learner {
  const numbers = new Map<string, number>();
  // A stuck learner's mistakes come from the longer list.
  const plain = character.last === undefined && character.atWork === undefined;
  const taste = plain ? common.random.fraction() : 1;
  const liked: Language = taste < 0.15 ? 'javascript' : taste < 0.4 ? 'python' : 'typescript';
  const approachIn = (language: Language, kata: string) =>
    approaches.find((one) => one.kata === kata && one.language === language);
  return {
    ...common,
    tries: common.tries * (0.3 + 1.4 * common.random.fraction()),
    contentHashes,
    // Python is slow to judge, so the demo has it for one kata only.
    approachTo: (kata) => approachIn(liked, kata) ?? approaches.find((one) => one.kata === kata)!,
    nextNumber(kata) {
      const number = (numbers.get(kata) ?? 0) + 1;
      numbers.set(kata, number);
      return number;
    },
    spotted: [],
    pastes: character.pastes ?? false,
    until: common.today,
  };
}

/** Takes a character's steps in order, at the times when that person would work. */
function live(learner: Learner, character: Character, timetable: Timetable, from: Date): void {
  const { random, today, now } = learner;
  const daysAgo = character.daysAgo ?? (character.atWork ? 1 : 3 * random.fraction());
  const steps = [...path.slice(0, character.steps), ...(character.last ? [character.last] : [])];
  learner.until = new Date(today.getTime() - daysAgo * dayMs);
  const times = spread(startTimes(random, timetable, { from, until: learner.until }), steps.length);
  for (const [index, at] of times.entries()) steps[index]!(learner, at);
  if (character.exception) makeException(learner, character.exception);
  character.atWork?.(learner, now);
}

function shuffled<T>(random: Random, items: readonly T[]): T[] {
  const left = [...items];
  return items.map(() => left.splice(random.below(left.length), 1)[0]!);
}
