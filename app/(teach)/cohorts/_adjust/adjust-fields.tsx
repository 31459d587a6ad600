'use client';
/** The points, the due time and the reason. */
import { useId } from 'react';
import { reasonLengthMax, type AdjustmentFault } from '#contract/teaching/adjustment.ts';
import { placeOf } from '#contract/teaching/zones.ts';
import type { KataChoice } from '#server/summaries/adjustment/select-choices.ts';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { timeIn, type Typed } from './typed.ts';

interface AdjustFieldsProps {
  typed: Typed;
  kata: KataChoice | undefined;
  zone: string;
  invalid: AdjustmentFault['field'] | undefined;
  onType: (more: Partial<Typed>) => void;
}

export function AdjustFields({ typed, kata, zone, invalid, onType }: AdjustFieldsProps) {
  const id = useId();
  const about = (field: AdjustmentFault['field']) => ({
    'aria-invalid': invalid === field,
    'aria-describedby': `${id}-${field}`,
  });
  return (
    <>
      <div className="grid grid-cols-1 gap-x-5 gap-y-3 wide:grid-cols-[13rem_1fr]">
        <div>
          <label className="field">
            <span className="field-label">Points{kata && `, out of ${kata.points}`}</span>
            {/* A number field would drop a comma or a point, depending on the browser's language. */}
            <input
              name="points"
              className="input"
              inputMode="decimal"
              autoComplete="off"
              placeholder="Unchanged"
              value={typed.points}
              onChange={({ target }) => onType({ points: target.value })}
              {...about('points')}
            />
          </label>
          <p id={`${id}-points`} className="hint">
            They replace what the work earns, and{' '}
            {kata?.exam ? 'stand until a resit is judged' : 'later work won’t change them'}.
          </p>
        </div>
        {kata?.exam ? (
          <p className="hint wide:mt-6">
            An exam has no personal due time. To give a learner another window or a resit, go to the exam’s room.
          </p>
        ) : (
          <div>
            <div className="grid grid-cols-[minmax(0,5fr)_minmax(0,4fr)] gap-2">
              <label className="field">
                <span className="field-label">Due date</span>
                <input
                  name="due"
                  type="date"
                  min="2000-01-01"
                  max="2099-12-31"
                  className="input px-2"
                  value={typed.day}
                  onChange={({ target }) => onType({ day: target.value })}
                  {...about('due')}
                />
              </label>
              <label className="field">
                <span className="field-label">Time</span>
                <input
                  type="time"
                  className="input px-2"
                  value={timeIn(typed, kata)}
                  onChange={({ target }) => onType({ time: target.value })}
                  {...about('due')}
                />
              </label>
            </div>
            <p id={`${id}-due`} className="hint">
              Leave both empty to keep the due time. Times are {placeOf(zone)}, and extra minutes come on top.
            </p>
          </div>
        )}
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
