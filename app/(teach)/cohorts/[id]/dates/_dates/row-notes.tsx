'use client';
/** Below a kata's row: what must be corrected, what may be a mistake, and what its terms mean. */
import { readPoints, type Fault } from '#content/course/plan-faults.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { examNotes, examWarnings } from './exam-notes.ts';
import { notesOn, type Surroundings } from './kata-notes.ts';
import type { ListedKata } from './listed-kata.ts';
import { partialNotes } from './partial-notes.ts';

interface RowNotesProps extends Surroundings {
  id: string;
  kata: ListedKata;
  faults: readonly Fault[];
}

export function RowNotes({ id, kata, faults, ...surroundings }: RowNotesProps) {
  const { slug, partial } = kata;
  const { values } = surroundings.edits;
  const applies = (tick: string) => values[`set:${slug}`] === 'on' && values[`${tick}:${slug}`] === 'on';
  const shares = partial && applies('partial') ? partialNotes(partial, readPoints(values[`points:${slug}`]!)) : [];
  const notes = applies('exam') ? examNotes(kata, surroundings) : shares;
  const warnings = applies('exam') ? examWarnings(kata, surroundings) : [];
  return (
    <div id={id} className="course-notes" role="status">
      {faults.map(({ field, message }) => (
        <p key={field} className="text-shu">
          {message}
        </p>
      ))}
      {warnings.map((warning) => (
        <p key={warning} className="text-ochre">
          <WithCode>{warning}</WithCode>
        </p>
      ))}
      {[...notes, ...notesOn(slug, surroundings)].map((note) => (
        <p key={note}>{note}</p>
      ))}
    </div>
  );
}
