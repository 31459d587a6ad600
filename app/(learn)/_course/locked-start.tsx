'use client';
/** Replaces the start form while a kata is locked, and brings the form back when it opens. */
import { Lock as Padlock } from 'lucide-react';
import type { Lock } from '#server/cohorts/assignment/start-conditions.ts';
import { icon } from '#ui/signs/icon.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import { TurnPage } from './turn-page.tsx';
import { useDateWords } from './use-date-words.ts';

export function LockedStart({ lock }: { lock: Lock }) {
  const { when, there } = useDateWords()(lock);
  return (
    <>
      <TurnPage atMs={lock.atMs} readMs={lock.readMs} />
      <p className="mt-2 text-13 wrap-anywhere text-ink-2">
        This kata is locked for {listedNames([lock.cohort])}. You can read it now, and start once it opens.
      </p>
      <div className="start-actions">
        <p className="note w-full text-14" data-date="locked">
          <Padlock {...icon} />
          <span>
            <b>
              Opens <time dateTime={new Date(lock.atMs).toISOString()}>{when}</time>
            </b>{' '}
            {there && <span className="text-12 whitespace-nowrap text-ink-2">{there}</span>}
          </span>
        </p>
      </div>
    </>
  );
}
