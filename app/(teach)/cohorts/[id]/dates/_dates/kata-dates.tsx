'use client';
/** One kata's opening and due dates, with their notes and a button that clears both. */
import { X } from 'lucide-react';
import { type MouseEvent, useId } from 'react';
import { dateRoles, isOutOfOrder } from '../../../../../_server/assignment/plan.ts';
import type { OddDate } from '../../../../../_server/assignment/select-plan.ts';
import { timeOf, wallWords } from '../../../../../../records/cohort/wall-time.ts';
import { Button } from '../../../../../_ui/button.tsx';
import { smallIcon } from '../../../../../_ui/icon.ts';
import { DateField } from './date-field.tsx';
import { type Fields, wallOf } from './fields.ts';
import type { Edits } from './use-edits.ts';

interface KataDatesProps {
  kata: { slug: string; title: string };
  edits: Edits;
  saved: Fields;
  odd: readonly OddDate[];
  /** The field that the server refused. */
  refused: string | undefined;
  /** In the cohort's zone. */
  today: string;
}

export function KataDates({ kata, edits, saved, odd, refused, today }: KataDatesProps) {
  const id = useId();
  const { slug, title } = kata;
  const { values, change, isContested } = edits;
  const [opens, due] = [wallOf(values, 'opens', slug), wallOf(values, 'due', slug)];
  const outOfOrder = isOutOfOrder({ opens, due });
  const clear = ({ currentTarget }: MouseEvent<HTMLButtonElement>) => {
    change({ [`opens-day:${slug}`]: '', [`due-day:${slug}`]: '' });
    // The button disappears with the dates, so move the focus.
    currentTarget.closest('li')?.querySelector('input')?.focus();
  };
  const notes = dateRoles.flatMap((role) => {
    const wall = wallOf(saved, role, slug);
    const contested = isContested(`${role}-day:${slug}`) || isContested(`${role}-time:${slug}`);
    const which = role === 'due' ? 'due' : 'opening';
    if (contested)
      return `Someone else ${wall === null ? `cleared the ${which} date` : `changed the ${which} date to ${wallWords(wall, today)}`}. Saving will overwrite their change.`;
    const strange = odd.find((one) => one.kata === slug && one.role === role);
    if (strange === undefined || wall !== { opens, due }[role]) return [];
    return strange.kind === 'twice'
      ? `${timeOf(wall!)} occurs twice that day. The ${role === 'due' ? 'second' : 'first'} one is used.`
      : `The clocks skip ${timeOf(wall!)} that day, so ${timeOf(strange.shown)} is used instead.`;
  });
  return (
    <li className="dates-row" data-kata={slug}>
      <h2 className="text-14 font-normal max-wide:font-medium">{title}</h2>
      {dateRoles.map((role) => (
        <DateField
          key={role}
          {...{ kata, role, values }}
          invalid={(role === 'due' && outOfOrder) || refused === `${role}-day:${slug}`}
          describedBy={`${id}-notes`}
          onChange={change}
        />
      ))}
      <Button
        look="ghost"
        size="square"
        aria-label={`Clear dates for ${title}`}
        title="Clear"
        className="dates-clear"
        disabled={opens === null && due === null}
        onClick={clear}
      >
        <X {...smallIcon} />
      </Button>
      <div id={`${id}-notes`} className="dates-notes" role="status">
        {outOfOrder && <p className="text-shu">This kata is due before it opens. Change one of the two dates.</p>}
        {notes.map((note) => (
          <p key={note}>{note}</p>
        ))}
      </div>
    </li>
  );
}
