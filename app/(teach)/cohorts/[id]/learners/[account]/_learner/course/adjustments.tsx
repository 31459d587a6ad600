/** What instructors have changed about one grade, newest first, and how that compares with the work. */
import type { ReactNode } from 'react';
import { adjustmentWords } from '#app/(teach)/cohorts/_adjust/adjustment-words.ts';
import { Undoable, type UndoTarget } from '#app/(teach)/cohorts/_adjust/undoable.tsx';
import type { Adjustment } from '#content/course/enrolment.ts';
import type { Grade } from '#content/course/grade.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';

interface AdjustmentsProps {
  grade: Grade;
  /** A reason may discuss the code, so an attempt from memory hides it. */
  withReasons: boolean;
  place: LearnerPlace;
  when: (ms: number) => string;
}

export function Adjustments({ grade, withReasons, place, when }: AdjustmentsProps) {
  const { assignment, title, earned, adjusted, adjustments, excused } = grade;
  const cohort = place.cohort.id;
  const common = { title: visibleText(title), own: place.own };
  const entries = adjustments.map((one, index) => (
    <Entry
      key={one.id}
      {...common}
      words={adjustmentWords(one, one.dueMs === null ? null : when(one.dueMs))}
      target={{ cohort, assignment, adjustments: [one.id] }}
    >
      {withReasons && (
        <p>
          “<bdi>{visibleText(one.reason)}</bdi>”
        </p>
      )}
      <p className="text-ink-3">
        Adjusted {when(one.atMs)}
        {replacedWords(one, adjustments.slice(index + 1))}
      </p>
    </Entry>
  ));
  return (
    <>
      {adjusted === 'yes' && <p className="text-ink-3">The work alone earns {counted(earned, 'point')}</p>}
      {adjusted === 'overtaken' && (
        <p className="note note-ochre mt-1 p-2 text-12">
          The work would now earn {counted(earned, 'point')}. The adjustment stands until{' '}
          {place.own ? 'an instructor undoes' : 'you undo'} it.
        </p>
      )}
      {entries.toReversed()}
      {excused && <Entry {...common} words="Lateness excused" target={{ cohort, assignment, account: place.id }} />}
    </>
  );
}

function replacedWords(one: Adjustment, later: readonly Adjustment[]): string {
  const parts: ((one: Adjustment) => boolean)[] = [
    ({ points, exempt = false }) => points !== null || exempt,
    ({ dueMs }) => dueMs !== null,
  ];
  const set = parts.filter((isSetIn) => isSetIn(one));
  const replaced = set.filter((isSetIn) => later.some(isSetIn));
  if (replaced.length === 0) return '';
  return replaced.length === set.length ? ', since replaced' : ', since partly replaced';
}

interface EntryProps {
  /** The assignment's. */
  title: string;
  own: boolean;
  words: string;
  target: UndoTarget;
  children?: ReactNode;
}

function Entry({ title, own, words, target, children }: EntryProps) {
  const text = (
    <>
      <p className="font-medium">{words}</p>
      {children}
    </>
  );
  return (
    <div className="mt-1 border-l-2 border-line-strong pl-2 wrap-anywhere">
      {own ? (
        text
      ) : (
        <Undoable name={`${words}, in ${title}`} target={target}>
          {text}
        </Undoable>
      )}
    </div>
  );
}
