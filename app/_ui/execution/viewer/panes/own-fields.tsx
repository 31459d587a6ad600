'use client';
/** The acting node's own fields, with what the event changed. Each value leads to its last change. */
import { type KeyboardEvent, useId, useMemo, useState } from 'react';
import { type Compared, compareFields } from '#ui/execution/variables/compare.ts';
import type { Path } from '#ui/execution/variables/values.ts';
import type { Narration } from '../stepping/narration.ts';
import { type Choosing, idOf, OwnField } from './own-value.tsx';

interface OwnFieldsProps {
  narration: Narration;
  event: number;
  /** Goes to the event `to`, which changed the chosen value. */
  onFollow(to: number): void;
}

export function OwnFields({ narration: { trace, names, history }, event, onFollow }: OwnFieldsProps) {
  const id = useId();
  const reading = useMemo(() => history.at(event), [history, event]);
  const fields = useMemo(() => {
    if (reading.kind !== 'read') return [];
    // The contract's fields come last, because the tables below show them too.
    const rank = ({ path }: Compared): number => Number(history.isTabled(path[0]));
    return compareFields(reading.fields, reading.before).toSorted((one, other) => rank(one) - rank(other));
  }, [history, reading]);
  const [focused, setFocused] = useState<string | null>(null);
  /** The event at which the chosen value had no earlier change. */
  const [deadEnd, setDeadEnd] = useState<number | null>(null);
  if (deadEnd !== null && deadEnd !== event) setDeadEnd(null);
  if (reading.kind === 'none' || (reading.kind === 'read' && fields.length === 0)) return null;

  const ids = fields.flatMap(idsIn);
  const choosing: Choosing = {
    stop: ids.find((one) => one === focused) ?? ids[0],
    onFocus: setFocused,
    onChoose(path: Path) {
      const to = history.changeBefore(event, path);
      if (to === null) setDeadEnd(event);
      else onFollow(to);
    },
  };
  return (
    <section className="own-fields" aria-labelledby={id}>
      <h3 id={id}>{names.head(trace.events[event]!.node)}’s own fields</h3>
      {reading.kind === 'read' ? (
        <>
          <div
            role="toolbar"
            aria-orientation="vertical"
            aria-label="Values"
            aria-describedby={`${id}-use`}
            onKeyDown={rove}
          >
            {fields.map((field) => (
              <OwnField key={field.path[0]} value={field} choosing={choosing} />
            ))}
          </div>
          {!reading.isExact && (
            <p>The judge has no reading from just before this event, so it can’t tell what this one changed.</p>
          )}
          <p id={`${id}-use`} aria-live="polite">
            {deadEnd === null
              ? 'Choose a value to go to its last change.'
              : 'The judge saw no earlier change of that value.'}
          </p>
        </>
      ) : (
        <p>{reading.kind === 'down' ? 'The crash erased them.' : 'The judge didn’t read them at this event.'}</p>
      )}
    </section>
  );
}

const idsIn = ({ path, content }: Compared): string[] => [
  idOf(path),
  ...(content.kind === 'entries' ? content.entries.flatMap(idsIn) : []),
];

/** The values share one tab stop. Left and right still step through the execution. */
function rove(event: KeyboardEvent<HTMLElement>): void {
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const next = buttons[buttons.findIndex((one) => one === event.target) + (event.key === 'ArrowUp' ? -1 : 1)];
  if (!next) return;
  event.preventDefault();
  next.focus();
}
