'use client';
/** Lists a cohort's open attempts with their time left, so that instructors can give more. */
import { visibleText } from '#content/words/visible-text.ts';
import type { AtWork as OpenAttempt } from '#domain/work/summary/board.ts';
import { modeNames } from '#ui/attempt/mode-words.ts';
import { useFirst } from '../_panel/use-first.tsx';
import { MoreTime } from '../_time/more-time.tsx';
import { ServerTime, TimeLeft } from './time-left.tsx';

const examNames = { here: 'exam', elsewhere: 'another cohort’s exam' };

interface AtWorkEntry extends Pick<OpenAttempt, 'attempt' | 'accountId' | 'name' | 'mode' | 'exam' | 'minutesGranted'> {
  /** The kata's title, or the incident's for an analysis. */
  title: string;
  /** ms since 1970; null in practice. */
  deadlineMs: number | null;
}

/** More would push the next sections out of sight. */
const firstEntries = 8;

/** `nowMs`: the server's time when it rendered this page. */
export function AtWork({ cohort, entries, nowMs }: { cohort: string; entries: readonly AtWorkEntry[]; nowMs: number }) {
  const { shown, showAll } = useFirst(entries, firstEntries);
  if (entries.length === 0) return <p className="py-3 text-13 text-ink-3">No open attempts.</p>;
  return (
    <ServerTime serverMs={nowMs}>
      <ul className="lines">
        {shown.map(({ attempt, accountId: id, name, title, mode, exam, deadlineMs, minutesGranted }) => (
          <li key={attempt} className="items-center" data-attempt={attempt}>
            <span className="min-w-0 grow">
              <b className="block truncate">
                <bdi>{visibleText(name)}</bdi>
              </b>
              <span className="block text-12 wrap-anywhere text-ink-2">
                <bdi>{title}</bdi>, {exam ? examNames[exam] : modeNames[mode].toLowerCase()}
                {minutesGranted > 0 && `, ${minutesGranted} min added`}
              </span>
            </span>
            {deadlineMs === null ? (
              <span className="text-12 text-ink-3">untimed</span>
            ) : (
              <>
                <TimeLeft deadlineMs={deadlineMs} />
                {exam !== 'elsewhere' && (
                  <MoreTime cohort={cohort} learner={{ id, name }} clocks={[{ kind: 'running', attempt, title }]} />
                )}
              </>
            )}
          </li>
        ))}
      </ul>
      {showAll}
    </ServerTime>
  );
}
