'use client';
/** When something was, on the reader's own clock, as short as it is clear. The server cannot know that clock: until the page is awake the place stays empty. */
import { momentLabel, utcLabel } from './moment-label.ts';
import { useAwake } from './use-awake.ts';

export function Moment({ ms }: { ms: number }) {
  const awake = useAwake();
  const at = new Date(ms);
  return (
    <time dateTime={at.toISOString()} className="whitespace-nowrap" data-utc={awake ? undefined : utcLabel(at)}>
      {awake ? momentLabel(at, new Date()) : '\u2007'.repeat(8)}
    </time>
  );
}
