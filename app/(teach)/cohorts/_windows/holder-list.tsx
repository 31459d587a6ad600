'use client';
/** The sections, and the learners who have dates of their own. A search finds the others. */
import { useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { grouped } from '#contract/text/counted.ts';
import type { Windows } from '#server/summaries/other-window/windows.ts';
import { Field } from '#ui/controls/field.tsx';
import { searchFor } from '../_board/board-view.ts';
import { datesInEffect, datesWords, endsBefore, hasMoved, hasUnusedWindow, type Holder } from './holders.ts';

interface HolderListProps {
  holders: readonly Holder[];
  windows: Windows;
  onChoose: (key: string) => void;
}

const shownMax = 50;

export function HolderList({ holders, windows, onChoose }: HolderListProps) {
  const search = useRef<HTMLInputElement>(null);
  const [find, setFind] = useState('');
  useEffect(() => search.current?.focus(), []);
  const isSearching = find.trim() !== '';
  const finds = searchFor(find);
  const found = holders.filter((one) =>
    isSearching ? finds(`${one.name} ${one.detail}`) : one.window !== null || 'section' in one.for,
  );
  const chooseTheOnly = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || event.nativeEvent.isComposing || found.length !== 1) return;
    // The same key would otherwise submit the form that it opens.
    event.preventDefault();
    onChoose(found[0]!.key);
  };
  return (
    <>
      <div className="mt-4">
        <Field
          ref={search}
          label={windows.sections ? 'Find a learner or a section' : 'Find a learner'}
          type="search"
          placeholder="Name or email"
          autoComplete="off"
          maxLength={254}
          value={find}
          onChange={({ target }) => setFind(target.value)}
          onKeyDown={chooseTheOnly}
        />
      </div>
      <ul className="mt-2 h-64 overflow-y-auto border-b border-line-strong text-13">
        {found.slice(0, shownMax).map((holder) => (
          <li key={holder.key} className="border-b border-line">
            <button
              type="button"
              className="flex min-h-12 w-full cursor-pointer items-center gap-3 px-1 text-left -outline-offset-2 hover:bg-hover"
              onClick={() => onChoose(holder.key)}
            >
              <span className="min-w-0 flex-1">
                <bdi className="block truncate font-medium text-ai">{holder.name}</bdi>{' '}
                <bdi className="block truncate text-12 text-ink-3">{holder.detail}</bdi>
              </span>{' '}
              <span className="max-w-3/5 text-right">
                {holder.window && datesWords(datesInEffect(holder), windows)}{' '}
                <span className="block text-12 text-ink-3">{stateWords(holder, windows)}</span>
              </span>
            </button>
          </li>
        ))}
        {found.length === 0 && (
          <li className="px-1 py-3 text-ink-2">
            {isSearching
              ? 'Nobody matches.'
              : windows.sections
                ? 'Everyone has the usual dates. Find a learner to give them others. Sections come from the roster.'
                : 'No learner has dates of their own. Only an instructor can change a section’s.'}
          </li>
        )}
        {found.length > shownMax && (
          <li className="px-1 py-3 text-ink-2">Narrow the search to find {grouped(found.length - shownMax)} more.</li>
        )}
      </ul>
    </>
  );
}

function stateWords(holder: Holder, { usual }: Windows): string {
  if (holder.window === null) return holder.next > 1 ? 'has started or sat it' : 'no dates of their own';
  const kind = `${holder.window.sitting > 1 ? 'resit' : 'own dates'}${holder.window.otherKata ? ' on another kata' : ''}`;
  if (!hasUnusedWindow(holder)) return `${kind}, used`;
  if (endsBefore(holder.applying, usual)) return `${kind}, earlier than usual`;
  return hasMoved(holder) ? 'extension, postponed' : kind;
}
