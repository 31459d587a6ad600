/** The cohort's matrix: one row per learner, with five columns per requirement and four per optional or own kata. */
import type { Course } from '#content/course/course.ts';
import { withDone, type Activity } from '#content/course/measure.ts';
import { remembered } from '#content/course/remembered.ts';
import { kataOf, onePass } from '#content/course/requirements.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { optionalByRelease } from '#content/optional-katas.ts';
import { isOwed } from '#content/standing/next-best-step.ts';
import { standard, standingOn } from '#content/standing/standard.ts';
import type { RequirementState } from '#content/standing/standing.ts';
import { exportedStuckWords } from '#content/trouble/stuck-words.ts';
import { stuckOn } from '#content/trouble/stuck.ts';
import { now } from '#domain/clock.ts';
import { publicKatas, type KnownKatas } from '#domain/kata/known-katas.ts';
import { listLearnerFacts } from '#domain/work/standing/activity.ts';
import { asCohort } from '#server/readers.ts';
import type { BoardWork } from '../board/board.ts';
import { katasOf, showsWorkOn } from '../board/cohort-katas.ts';
import { columnStemOf } from './column-stem.ts';
import { effortOf, type Effort } from './effort.ts';
import { secondsOf, type Cell, type Table } from './table.ts';

interface Progress extends Effort {
  state: RequirementState;
}

interface Work extends Pick<BoardWork, 'met' | 'seenMs' | 'stuck'> {
  /** One for each of `measured`, and then for each own kata. */
  cells: readonly Progress[];
}

/** The matrix measures the completion standard and every optional kata of ours, regardless of what a cohort has set. */
const measured = [...standard, ...optionalByRelease.map(onePass)];

/** For requirement 2, these are named `requirement_2_state` and so on. */
const requirementColumns = {
  /** `met`, `in-review`, `partly`, or `open` if nothing counts yet. */
  state: ({ state }) => state,
  /** How many passes, analyses or explanations count towards it. Texts count only if an instructor accepted them. */
  counted: ({ have }) => have,
  /** The fastest time that counts. Empty if none counts, and for explanations. */
  best_seconds: ({ bestMs }) => secondsOf(bestMs),
  /** The number of judged submissions or submitted texts. */
  tries: ({ tries }) => tries,
  /** Whether the fastest one's code is marked as pasted. False proves nothing. */
  pasted: ({ pasted }) => pasted,
} satisfies Record<string, (cell: Progress) => Cell>;

/** For `election-on-etcd`, these are named `election_on_etcd_passed` and so on. */
const optionalColumns = {
  /** Whether a pass counts: in a timed or from-memory attempt, within the limit. */
  passed: ({ state }) => state === 'met',
  best_seconds: requirementColumns.best_seconds,
  tries: requirementColumns.tries,
  pasted: requirementColumns.pasted,
} satisfies Record<string, (cell: Progress) => Cell>;

const ownAmong = ({ all }: KnownKatas): Kata[] => all.filter(({ own }) => own);

export function matrixOf(course: Course): Table<Work> {
  const katas = katasOf(course);
  return {
    columns: {
      requirements_met: ({ met }) => met,
      ...Object.fromEntries(
        standard.flatMap(({ number }, index) =>
          Object.entries(requirementColumns).map(([name, cellOf]) => [
            `requirement_${number}_${name}`,
            ({ cells }: Work) => cellOf(cells[index]!),
          ]),
        ),
      ),
      /** When the server last received anything from them. Empty until they begin. */
      last_seen_at: ({ seenMs }) => seenMs && new Date(seenMs),
      /** Why they need help now, most urgent reason first, separated by semicolons. Empty if they are making progress. */
      stuck: ({ stuck }) => stuck.map(({ why }) => why).join('; '),
      // These come last, so that the released columns keep their positions.
      ...Object.fromEntries(
        [...optionalByRelease, ...ownAmong(katas)].flatMap(({ slug, own }, index) =>
          Object.entries(optionalColumns).map(([name, cellOf]) => [
            `${columnStemOf(slug, own?.name)}_${name}`,
            (work: Work) => cellOf(work.cells[standard.length + index]!),
          ]),
        ),
      ),
    },
    async read(learners, cohortId) {
      const ids = learners.map(({ id }) => id);
      const facts = await listLearnerFacts(asCohort(cohortId), ids, course);
      const at = now();
      return new Map([...facts].map(([id, activity]) => [id, [workOf(activity, katas, at)]]));
    },
  };
}

const standingsOf = remembered((work: Activity['work']) =>
  measured.map((one) => standingOn(one, work, publicKatas.all)),
);

function workOf(learner: Activity, known: KnownKatas, at: Date): Work {
  const { work, seenAt } = learner;
  const isShown = (one: { kata: string }): boolean => showsWorkOn(known, one);
  const open = learner.open.filter(isShown);
  const standings = [...standingsOf(work), ...ownAmong(known).map((kata) => standingOn(onePass(kata), work, [kata]))];
  const required = standings.slice(0, standard.length);
  const asked = required.map((standing) => ({ kata: kataOf(standing.requirement), isOwed: isOwed(standing) }));
  const katas = withDone(learner.katas.filter(isShown), asked, work, at);
  return {
    cells: standings.map((standing) => ({ state: standing.state, ...effortOf(standing, learner) })),
    met: required.filter(({ state }) => state === 'met').length,
    seenMs: seenAt?.getTime() ?? null,
    stuck: stuckOn({ left: required.some(isOwed), katas, open, seenAt }, at).map((reason) =>
      exportedStuckWords(reason, known.titleOf),
    ),
  };
}
