'use client';
/** The points and the reason. */
import { useId } from 'react';
import { reasonLengthMax, type AdjustmentFault } from '#contract/teaching/adjustment.ts';
import type { AssignmentChoice } from '#server/summaries/adjustment/select-choices.ts';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import type { Typed } from './typed.ts';

interface AdjustFieldsProps {
  typed: Typed;
  assignment: AssignmentChoice | undefined;
  invalid: AdjustmentFault['field'] | undefined;
  onType: (more: Partial<Typed>) => void;
}

export function AdjustFields({ typed, assignment, invalid, onType }: AdjustFieldsProps) {
  const id = useId();
  const about = (field: AdjustmentFault['field']) => ({
    'aria-invalid': invalid === field,
    'aria-describedby': `${id}-${field}`,
  });
  return (
    <>
      <div>
        <label className="field max-w-52">
          <span className="field-label">Points{assignment && `, out of ${assignment.points}`}</span>
          {/* A number field would drop a comma or a point, depending on the browser's language. */}
          <input
            name="points"
            className="input"
            inputMode="decimal"
            autoComplete="off"
            value={typed.points}
            onChange={({ target }) => onType({ points: target.value })}
            {...about('points')}
          />
        </label>
        <p id={`${id}-points`} className="hint">
          They replace what the work earns, and{' '}
          {assignment?.supervised ? 'stand until a resit is judged' : 'later work won’t change them'}.
        </p>
      </div>
      <div>
        <label className="field-label" htmlFor={id}>
          Reason
        </label>
        <textarea
          id={id}
          name="reason"
          className="input field-sizing-content max-h-40 min-h-16! py-2"
          rows={2}
          dir="auto"
          spellCheck
          value={typed.reason}
          onChange={({ target }) => onType({ reason: target.value })}
          onKeyDown={(event) =>
            isShortcut(event.nativeEvent, 'Ctrl+Enter') && event.currentTarget.form?.requestSubmit()
          }
          {...about('reason')}
        />
        <p id={`${id}-reason`} className="hint flex justify-between gap-4">
          The learner will read this, so name nobody else.{' '}
          <span className={`num whitespace-nowrap ${typed.reason.length > reasonLengthMax ? 'text-shu' : ''}`}>
            {typed.reason.length} of {reasonLengthMax}
          </span>
        </p>
      </div>
    </>
  );
}
