'use client';
/** An assignment's earlier adjustments. One Undo covers all the learners who were adjusted together. */
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { wallWords } from '#contract/text/wall-time.ts';
import type { Batch, AssignmentChoice } from '#server/summaries/adjustment/select-choices.ts';
import { Moment } from '#ui/time/moment.tsx';
import { adjustmentWords } from './adjustment-words.ts';
import { Undoable } from './undoable.tsx';

interface BatchesProps {
  cohort: string;
  assignment: AssignmentChoice;
  today: string;
  reload: () => Promise<void>;
}

export function Batches({ cohort, assignment: { id, batches }, today, reload }: BatchesProps) {
  return (
    <section tabIndex={-1} aria-label="Earlier adjustments" className="mt-5 text-13 outline-none">
      <h3 className="side-head text-13">Earlier adjustments</h3>
      {batches.length === 0 && <p className="pt-2 text-ink-3">None for this assignment.</p>}
      <ul className="lines">
        {batches.map((batch) => {
          const words = adjustmentWords(batch, batch.due && wallWords(batch.due, today));
          return (
            <li key={batch.atMs} className="block">
              <Undoable
                name={`${words}, for ${whoIn(batch)}`}
                target={{ cohort, assignment: id, adjustments: batch.ids }}
                onUndone={reload}
              >
                <p className="font-medium">{words}</p>
                <p>
                  “<bdi>{visibleText(batch.reason)}</bdi>”
                </p>
                <p className="text-12 text-ink-3">
                  <bdi>{whoIn(batch)}</bdi>, <Moment ms={batch.atMs} />
                </p>
              </Undoable>
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function whoIn({ ids, names }: Batch): string {
  if (names.length === 0) return counted(ids.length, 'former learner');
  const others = ids.length > names.length ? [counted(ids.length - names.length, 'other')] : [];
  return withAnd([...names.map(visibleText), ...others]);
}
