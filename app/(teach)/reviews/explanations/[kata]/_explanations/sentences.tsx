'use client';
/** The list of sentences. J and K move between their ticks, and O opens the one that has the focus. */
import { useId, useRef } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { Link } from '#ui/controls/link.tsx';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import type { Acceptance, ExplanationRow } from './use-acceptance.ts';

export function Sentences({ rows, acceptance }: { rows: readonly ExplanationRow[]; acceptance: Acceptance }) {
  const list = useRef<HTMLOListElement>(null);
  const current = () => list.current?.querySelector(':scope > li:focus-within');
  const move = (to: Element | null | undefined) => {
    to?.querySelector<HTMLElement>('input:enabled, a')?.focus({ preventScroll: true });
    to?.scrollIntoView({ block: 'nearest' });
  };
  useKeys({
    j: () => move(current() ? current()!.nextElementSibling : list.current?.firstElementChild),
    k: () => move(current()?.previousElementSibling),
    o: () => current()?.querySelector('a')?.click(),
  });
  return (
    <ol ref={list} className="sentences">
      {rows.map((row) => (
        <Sentence key={row.id} row={row} acceptance={acceptance} />
      ))}
    </ol>
  );
}

function Sentence({ row, acceptance: { ticked, leaveOut } }: { row: ExplanationRow; acceptance: Acceptance }) {
  const id = useId();
  const writer = visibleText(row.writer);
  const isTicked = ticked.includes(row);
  return (
    <li>
      <label>
        <input
          type="checkbox"
          checked={isTicked}
          disabled={row.begun}
          aria-describedby={id}
          onChange={({ target }) => leaveOut(row.id, !target.checked)}
        />
        <span dir="auto">{visibleText(row.sentence)}</span>
      </label>
      <p className="sentence-meta">
        <span id={id} className="contents">
          <bdi className="min-w-0 font-medium text-ink-2">{writer}</bdi>
          {row.writerSawKey && <span className="tag">Has seen the key</span>}
          {row.returnedBy !== null && (
            <span className="min-w-0">
              Returned in another cohort by <bdi>{visibleText(row.returnedBy)}</bdi>
            </span>
          )}
          {!isTicked && <span className="tag tag-ochre">{row.begun ? 'You’ve begun a review' : 'Left out'}</span>}
        </span>
        <Link href={row.href} aria-label={`Open ${writer}’s sentence`} onClick={() => leaveOut(row.id, true)}>
          Open
        </Link>
      </p>
      {row.returnedFor.length > 0 && (
        <p className="remark line-clamp-4 text-ink-2">
          The last version was returned: <bdi>{visibleText(row.returnedFor.join(' '))}</bdi>
        </p>
      )}
    </li>
  );
}
