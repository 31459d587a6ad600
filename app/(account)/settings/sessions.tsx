'use client';
/** Lists the account's sessions, each with a button to end it. */
import { useState } from 'react';
import { endSessionByForm } from '#server/people/account/actions.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Told } from '#ui/controls/told.tsx';
import { Moment } from '#ui/time/moment.tsx';

interface Session {
  id: string;
  browser: string;
  startedMs: number | null;
  /** Whole days since its last use, accurate to about a day. */
  idleDays: number;
  current: boolean;
}

export function Sessions({ sessions }: { sessions: readonly Session[] }) {
  const [told, setTold] = useState<{ message: string } | null>(null);
  return (
    <>
      <ul className="lines">
        {sessions.map(({ id, browser, startedMs, idleDays, current }) => (
          <li key={id}>
            <span className="min-w-0 flex-1">
              <span className="block truncate font-medium">{browser || 'Unknown browser'}</span>
              <span className="block text-12 text-ink-2">
                {startedMs !== null && (
                  <>
                    Signed in <Moment ms={startedMs} />
                  </>
                )}
                {!current && `${startedMs === null ? 'L' : ', l'}ast used ${usedWords(idleDays)}`}
              </span>
            </span>
            {current ? (
              <span className="text-13 text-ink-3">This browser</span>
            ) : (
              <AskFirst
                label="Sign out"
                name={`Sign out ${browser || 'the unknown browser'}`}
                question="Sign out of this session?"
                yes="Sign out"
                action={endSessionByForm}
                fields={{ session: id }}
                onDone={(message) => setTold({ message })}
              >
                <p>
                  {browser || 'That browser'} will be signed out immediately. Any unsaved work stays in that browser.
                </p>
              </AskFirst>
            )}
          </li>
        ))}
      </ul>
      {told && <Told outcome={told} />}
    </>
  );
}

const usedWords = (days: number): string =>
  days === 0 ? 'less than a day ago' : days === 1 ? 'a day ago' : `${days} days ago`;
