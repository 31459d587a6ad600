'use client';
/** Asks which column holds the address, if two could and no heading decides. */
import { useId } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { Layout } from '#contract/roster/row.ts';
import { Button } from '#ui/controls/button.tsx';
import { each, headingOf, type ChoiceProps } from './column-choice.tsx';

/** Buttons rather than radios, because an arrow key would choose a radio on its way to the next. */
export function AddressQuestion({ layout: { columns, rivals }, choice, onChoose }: ChoiceProps & { layout: Layout }) {
  const id = useId();
  const look =
    'h-auto! min-h-control max-w-full flex-col items-start! gap-1! py-2! text-left whitespace-normal! wrap-anywhere';
  return (
    <div role="group" tabIndex={-1} aria-labelledby={id} className="note note-ochre my-4 flex-col outline-none">
      <p>
        <b id={id} className="block text-14">
          Which column holds the learners’ own email addresses?
        </b>
        The list doesn’t say, and each personal link goes with that address.
      </p>
      <p className="flex flex-wrap gap-2">
        {columns
          .filter(({ at }) => rivals.includes(at))
          .map((column) => (
            <Button key={column.at} className={look} onClick={() => onChoose({ ...choice, email: column.at })}>
              <bdi>{headingOf(column)}</bdi> <bdi className="font-normal text-ink-2">{visibleText(column.sample)}</bdi>
            </Button>
          ))}
        {rivals.length > 1 && (
          <Button className={look} onClick={() => onChoose({ ...choice, email: 'each' })}>
            All of them <span className="font-normal text-ink-2">{each}</span>
          </Button>
        )}
      </p>
    </div>
  );
}
