'use client';
/** A roster's rows in three groups: those to fix, those that are ready, and those set aside. */
import { useDeferredValue, useState } from 'react';
import { FindField } from '#app/(teach)/cohorts/_forms/find-field.tsx';
import { plainName } from '#contract/roster/compare.ts';
import { detailFields } from '#contract/roster/details.ts';
import { Button } from '#ui/controls/button.tsx';
import { MendList } from './mend-list.tsx';
import { MovedPeople } from './moved-people.tsx';
import { RowTable } from './row-table.tsx';
import { withEdit, withSkipped, type Line, type Review, type Sheet } from './sheet.ts';

interface PreviewRowsProps {
  sheet: Sheet;
  review: Review;
  /** The row whose fields were last asked for. */
  wanted: number | null;
  onWant: (row: number) => void;
  onChange: (sheet: Sheet) => void;
}

/** From this many rows on, some are not shown at first. */
const findableFrom = 16;

export function PreviewRows({ sheet, review, wanted, onWant, onChange }: PreviewRowsProps) {
  const { mend, ready, aside, moved } = review;
  const [find, setFind] = useState('');
  const sought = plainName(useDeferredValue(find));
  const matches = ({ row }: Line) =>
    plainName([row.name, row.email, row.studentId, row.username, row.section].join(' ')).includes(sought);
  const [foundReady, foundAside] = sought === '' ? [ready, aside] : [ready.filter(matches), aside.filter(matches)];
  const details = detailFields.filter((detail) => sheet.reading.rows.some((row) => detail in row));
  const onSkip = (lines: readonly Line[], skip: boolean) => onChange(withSkipped(sheet, lines, skip));
  const onEdit = (row: number) => {
    onChange(withEdit(sheet, row, {}));
    onWant(row);
  };
  const actions = { details, onEdit, onSkip };
  const people = foundAside.filter(({ row, outcome }) => outcome.kind === 'skipped' && row.email.includes('@'));
  return (
    <>
      {mend.length > 0 && (
        <MendList
          lines={mend}
          wanted={wanted}
          details={details}
          onSkip={onSkip}
          onType={(row, edit) => onChange(withEdit(sheet, row, edit))}
        />
      )}
      {moved.length > 0 && <MovedPeople moved={moved} sheet={sheet} onChange={onChange} />}
      {sheet.reading.rows.length >= findableFrom && (
        <FindField label="Find a row" className="mb-2 ml-auto w-56! max-wide:w-full!" value={find} onType={setFind} />
      )}
      {foundReady.length > 0 && <RowTable label="Ready" status="Status" lines={foundReady} {...actions} />}
      {sought !== '' && foundReady.length + foundAside.length === 0 && (
        <p className="py-3 text-13 text-ink-2">No rows match that.</p>
      )}
      {foundAside.length > 0 && (
        <section className="mt-6">
          <div className="flex items-center gap-2">
            <h3 className="flex-1 text-14 font-semibold">Set aside</h3>
            {people.length > 3 && (
              <Button look="ghost" onClick={() => onSkip(people, false)}>
                Include all {people.length}
              </Button>
            )}
          </div>
          <RowTable label="Set aside" status="Reason" lines={foundAside} {...actions} />
        </section>
      )}
    </>
  );
}
