'use client';
/** A time on the reader's clock. The server cannot know it, so figure spaces hold its place until hydration. */
import { useAwake } from '../browser/use-awake.ts';
import { DatedOnPaper } from './dated-on-paper.tsx';

const time = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const day = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });
const isToday = (at: Date) => at.toDateString() === new Date().toDateString();

/** "18:31:07", or "3 Nov 18:31:07" on another day. */
export function LocalTime({ ms }: { ms: number }) {
  const awake = useAwake();
  const at = new Date(ms);
  const words = `${isToday(at) ? '' : `${day.format(at)} `}${time.format(at)}`;
  return (
    <time dateTime={at.toISOString()}>{awake ? <DatedOnPaper at={at}>{words}</DatedOnPaper> : '\u2007'.repeat(8)}</time>
  );
}
