'use client';
/** People whose email differs from the previous roster's, usually because that one was mistyped. */
import { Checkbox } from '#app/(teach)/cohorts/_forms/checkbox.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { Review, Sheet } from './sheet.ts';

interface MovedPeopleProps extends Pick<Review, 'moved'> {
  sheet: Sheet;
  onChange: (sheet: Sheet) => void;
}

export function MovedPeople({ moved, sheet, onChange }: MovedPeopleProps) {
  const toggle = (row: number) =>
    sheet.namesakes.includes(row) ? sheet.namesakes.filter((other) => other !== row) : [...sheet.namesakes, row];
  return (
    <fieldset className="mt-4 mb-6">
      <legend className="text-14 font-semibold">
        {moved.length === 1 ? '1 person has' : `${moved.length} people have`} a new email address
      </legend>
      <p className="mt-1 text-13 text-ink-2">
        Their invitation stays the same. If it’s a different person with the same name, untick them to invite them
        separately.
      </p>
      {moved.map(({ row: { row, name, email }, person }) => (
        <label key={row} className="mt-2 flex items-start gap-2 text-13 wrap-anywhere max-wide:py-2">
          <Checkbox
            className="mt-0.5"
            checked={!sheet.namesakes.includes(row)}
            onTick={() => onChange({ ...sheet, namesakes: toggle(row) })}
          />
          <span>
            <b>
              <bdi>{visibleText(name)}</bdi>
            </b>
            , <bdi>{visibleText(email)}</bdi>, previously <bdi>{visibleText(person.email)}</bdi>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
