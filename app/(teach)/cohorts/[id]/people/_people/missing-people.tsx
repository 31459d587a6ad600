'use client';
/**
 * Lists people who were on the previous roster but not on this one. It asks about them, because an import never removes
 * anyone.
 */
import { useId } from 'react';
import { visibleText } from '../../../../../../content/words/visible-text.ts';
import type { Review } from './sheet.ts';

const shownNames = 12;

export function MissingPeople({
  missing,
  whole,
  onChoose,
}: Pick<Review, 'missing' | 'whole'> & { onChoose: (whole: boolean) => void }) {
  const id = useId();
  const choice = (value: boolean, label: string) => (
    <label className="mt-2 flex items-start gap-2 text-13 max-wide:py-2">
      <input
        type="radio"
        className="mt-0.5 size-4 flex-none accent-ai"
        name={id}
        checked={whole === value}
        onChange={() => onChoose(value)}
      />
      <span>{label}</span>
    </label>
  );
  const more = missing.length - shownNames;
  return (
    <fieldset className="mt-6">
      <legend className="text-14 font-semibold">
        {missing.length === 1 ? '1 person' : `${missing.length} people`} invited earlier{' '}
        {missing.length === 1 ? 'is' : 'are'} not on this list
      </legend>
      <ul className="mt-1 mb-2 flex flex-wrap gap-x-4 text-13 text-ink-2">
        {missing.slice(0, shownNames).map(({ invitation, name }) => (
          <li key={invitation}>
            <bdi>{visibleText(name)}</bdi>
          </li>
        ))}
        {more > 0 && <li className="text-ink-3">and {more} more</li>}
      </ul>
      {choice(true, 'This is the full list. Mark them as no longer listed. They keep their place and their link.')}
      {choice(false, 'This list only adds people. Leave everyone else unchanged.')}
    </fieldset>
  );
}
