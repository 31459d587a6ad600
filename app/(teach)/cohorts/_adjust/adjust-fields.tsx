'use client';
/** The points or an exemption, and the reason. */
import { useId } from 'react';
import { reasonLengthMax, type AdjustmentFault } from '#contract/teaching/adjustment.ts';
import type { AssignmentChoice } from '#server/summaries/adjustment/select-choices.ts';
import { Field } from '#ui/controls/field.tsx';
import { CountedText } from '../_forms/counted-text.tsx';
import { Tick } from '../_forms/tick.tsx';
import type { Typed } from './typed.ts';

interface AdjustFieldsProps {
  typed: Typed;
  assignment: AssignmentChoice | undefined;
  invalid: AdjustmentFault['field'] | undefined;
  onType: (more: Partial<Typed>) => void;
}

export function AdjustFields({ typed, assignment, invalid, onType }: AdjustFieldsProps) {
  const id = useId();
  const lasting = assignment?.supervised ? 'stand until a resit is judged' : 'later work won’t change them';
  return (
    <>
      <Tick
        checked={typed.exempt}
        hint="The assignment leaves their total and its maximum."
        onChange={(exempt) => onType({ exempt })}
      >
        Exempt
      </Tick>
      {/* A number field would drop a comma or a point, depending on the browser's language. */}
      {!typed.exempt && (
        <Field
          label={assignment ? `Points, out of ${assignment.points}` : 'Points'}
          hint={`They replace what the work earns, and ${lasting}.`}
          name="points"
          className="max-w-52"
          inputMode="decimal"
          autoComplete="off"
          aria-invalid={invalid === 'points'}
          value={typed.points}
          onChange={({ target }) => onType({ points: target.value })}
        />
      )}
      <div>
        <label className="field-label" htmlFor={id}>
          Reason
        </label>
        <CountedText
          id={id}
          name="reason"
          className="max-h-40 min-h-16!"
          rows={2}
          hint="The learner will read this, so name nobody else."
          lengthMax={reasonLengthMax}
          aria-invalid={invalid === 'reason'}
          value={typed.reason}
          onChange={({ target }) => onType({ reason: target.value })}
        />
      </div>
    </>
  );
}
