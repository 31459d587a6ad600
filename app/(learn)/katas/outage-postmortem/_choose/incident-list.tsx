'use client';
/** The incidents in their groups, under a filter. */
import { useState } from 'react';
import type { IncidentGroup } from './incident-groups.ts';
import { matches, shownKinds, type Filter } from './incident-rows.ts';
import { IncidentTable } from './incident-table.tsx';

const shownNames: Record<Filter['shown'], string> = { all: 'All', new: 'Not started', begun: 'Started' };

export function IncidentList({ groups }: { groups: readonly IncidentGroup[] }) {
  const [filter, setFilter] = useState<Filter>({ typed: '', shown: 'all' });
  const found = groups.map((group) => ({ ...group, rows: group.rows.filter((row) => matches(row, filter)) }));
  const [count, all] = [found, groups].map(
    (some) => new Set(some.flatMap(({ rows }) => rows.map(({ slug }) => slug))).size,
  );
  return (
    <>
      <search className="mt-5 flex flex-wrap items-center gap-x-3 gap-y-2 noscript:hidden">
        <input
          type="search"
          className="input max-w-72 max-wide:max-w-none"
          aria-label="Find an incident"
          placeholder="Publisher, year or title"
          autoComplete="off"
          value={filter.typed}
          onChange={({ target }) => setFilter({ ...filter, typed: target.value })}
        />
        <div className="segmented" role="radiogroup" aria-label="Show">
          {shownKinds.map((shown) => (
            <label key={shown}>
              <input
                type="radio"
                name="shown"
                className="sr-only"
                checked={filter.shown === shown}
                onChange={() => setFilter({ ...filter, shown })}
              />
              {shownNames[shown]}
            </label>
          ))}
        </div>
        <span role="status" className="text-13 text-ink-3">
          {count} of {all}
        </span>
      </search>
      {found.map((group, index) => group.rows.length > 0 && <IncidentTable key={index} {...group} />)}
      {count === 0 && <p className="mt-6 text-ink-2">No incidents match. Try fewer words, or choose All.</p>}
    </>
  );
}
