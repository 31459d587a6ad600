'use client';
/**
 * A short, unambiguous time in the reader's zone. The server cannot know that zone, so the space stays empty until
 * hydration.
 */
import { useAwake } from '../browser/use-awake.ts';
import { DatedOnPaper } from './dated-on-paper.tsx';
import { momentLabel, utcLabel } from './moment-label.ts';

export function Moment({ ms }: { ms: number }) {
  const awake = useAwake();
  const at = new Date(ms);
  return (
    <time dateTime={at.toISOString()} className="whitespace-nowrap" data-utc={awake ? undefined : utcLabel(at)}>
      {awake ? <DatedOnPaper at={at}>{momentLabel(at, new Date())}</DatedOnPaper> : '\u2007'.repeat(8)}
    </time>
  );
}
