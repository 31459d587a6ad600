'use client';
/** Replaces the start form while a kata is locked, and brings the form back when it opens. */
import { Lock as Padlock } from 'lucide-react';
import { useEffect } from 'react';
import { dayMs } from '#contract/time-units.ts';
import type { Lock } from '#server/cohorts/assignment/start-terms.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { icon } from '#ui/signs/icon.ts';
import { listedNames } from '#ui/text/listed-names.ts';
import { useDateWords } from './use-date-words.ts';

/** A much longer timer would overflow, and fire at once. */
const waitMsMax = dayMs;

export function LockedStart({ lock: { until, leftMs } }: { lock: Lock }) {
  const { when, there } = useDateWords()(until);
  const { refresh } = useRefresh();
  useEffect(() => {
    const timer = setTimeout(refresh, Math.min(leftMs, waitMsMax));
    return () => clearTimeout(timer);
  }, [leftMs, refresh]);
  return (
    <>
      <p className="mt-2 text-13 wrap-anywhere text-ink-2">
        This kata is locked for {listedNames([until.cohort])}. You can read it now, and start once it opens.
      </p>
      <div className="start-actions">
        <p className="note w-full text-14" data-date="locked">
          <Padlock {...icon} />
          <span>
            <b>
              Opens <time dateTime={new Date(until.atMs).toISOString()}>{when}</time>
            </b>{' '}
            {there && <span className="text-12 whitespace-nowrap text-ink-2">{there}</span>}
          </span>
        </p>
      </div>
    </>
  );
}
