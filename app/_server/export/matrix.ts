/** The cohort's matrix: one row per learner, with five columns per requirement of the standard and four per variant. */
import { variants } from '#content/catalogue.ts';
import { courseOf } from '#content/course/course.ts';
import { measure } from '#content/course/measure.ts';
import { syllabusOf } from '#content/course/syllabus.ts';
import { standard } from '#content/standing/standard.ts';
import { exportedStuckWords } from '#content/trouble/stuck-words.ts';
import { now } from '#domain/clock.ts';
import type { BoardCell, BoardWork as Work } from '../board/board.ts';
import { workOf } from '../board/learner-row.ts';
import { listLearnerFacts } from '../standing/learner-facts.ts';
import { secondsOf, type Cell, type Table } from './table.ts';

/** The matrix measures the completion standard and every variant, regardless of what a cohort has set. */
const syllabus = syllabusOf(courseOf({ languages: [], incidents: [], datesOnly: false, assignments: [] }));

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
  /** Whether the fastest one's code was pasted. */
  pasted: ({ pasted }) => pasted,
} satisfies Record<string, (cell: BoardCell) => Cell>;

/** For `election-on-etcd`, these are named `election_on_etcd_passed` and so on. */
const variantColumns = {
  /** Whether a pass counts: in a timed or from-memory attempt, within the limit. */
  passed: ({ state }) => state === 'met',
  best_seconds: requirementColumns.best_seconds,
  tries: requirementColumns.tries,
  pasted: requirementColumns.pasted,
} satisfies Record<string, (cell: BoardCell) => Cell>;

export const matrix: Table<Work> = {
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
      variants.flatMap(({ slug }, index) =>
        Object.entries(variantColumns).map(([name, cellOf]) => [
          `${slug.replaceAll('-', '_')}_${name}`,
          (work: Work) => cellOf(work.cells[standard.length + index]!),
        ]),
      ),
    ),
  },
  async read(learners, cohortId) {
    const facts = await listLearnerFacts(
      cohortId,
      learners.map(({ id }) => id),
    );
    const at = now();
    const terms = { syllabus, stages: new Map(), wordsOf: exportedStuckWords };
    // The standard knows nothing of the course's grades.
    return new Map(
      [...facts].map(([id, activity]) => [id, [workOf(measure({ ...activity, grades: [] }, syllabus, [], at), terms)]]),
    );
  },
};
