/** The cohort's matrix: one row for each learner, with five columns for each requirement of the standard. */
import { standard } from '../../../content/standing/standard.ts';
import { now } from '../../../records/clock.ts';
import type { BoardCell, BoardRow } from '../cohort/board.ts';
import { listLearnerFacts } from '../cohort/learner-facts.ts';
import { boardOf } from '../cohort/select-board.ts';
import { secondsOf } from './table.ts';
import type { Cell, Table } from './table.ts';

type Work = NonNullable<BoardRow['work']>;

/** Of requirement 2 they are `requirement_2_state` and so on. */
const requirementColumns = {
  /** `met`, `in-review`, `partly`, or `open` where nothing counts yet. */
  state: ({ state }) => state,
  /** How many passes, analyses or explanations count towards it. */
  counted: ({ have }) => have,
  /** The fastest that counts; empty where none does, and for explanations. */
  best_seconds: ({ bestMs }) => secondsOf(bestMs),
  /** Judged submissions, or texts that were handed in. */
  tries: ({ tries }) => tries,
  /** The code of the fastest was pasted. */
  pasted: ({ pasted }) => pasted,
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
    /** When anything of theirs last reached the server; empty before they began. */
    last_seen_at: ({ seenMs }) => seenMs && new Date(seenMs),
    /** Why they need somebody now, the most urgent first, with semicolons between; empty for somebody who gets on. */
    stuck: ({ stuck }) => stuck.map(({ why }) => why).join('; '),
  },
  async read(learners) {
    const facts = await listLearnerFacts(learners.map(({ id }) => id));
    const { rows } = boardOf({ learners, facts, atWork: new Set(), dues: new Map() }, now());
    return new Map(rows.map(({ id, work }) => [id, work === null ? [] : [work]]));
  },
};
