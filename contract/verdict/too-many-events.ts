/** What a verdict says about a program that reached a ceiling on events. */
import { grouped } from '../text/counted.ts';
import type { TooManyEvents } from './verdict.ts';

export function explainTooManyEvents({ ceiling, per, call, timerMs, line }: TooManyEvents): string {
  const count = `Your code caused more than ${grouped(ceiling)} events${per === 'execution' ? ' in one execution' : ''}.`;
  const at = line === undefined ? '' : ` at line ${line}`;
  if (call !== undefined) return `${count} The call to ${call}${at} caused the most. Poll less often.`;
  if (timerMs === undefined) return count;
  return `${count} The ${timerMs} ms timer${at} caused the most. Tick less often, and clear timers that you replace.`;
}
