/** Leases and sessions, for a reader who cannot see their bars. */
import { counted } from '#contract/text/counted.ts';
import type { Span } from '#contract/verdict/trace.ts';
import { capitalised, inLine } from './reading.ts';
import { duration } from './time.ts';

/** The moments at which a span outlived what its holder could prove. */
export const lapsesOf = ({ safe, end }: Span): number[] =>
  safe.flatMap(({ until }) => (until === undefined || (until === end?.at && end.how === 'released') ? [] : [until]));

/** "Lease A1 began at 20 ms, had 1 renewal, was safe until 4000 ms, and expired at 4400 ms." */
export function spanInWords(span: Span): string {
  const { name, since, renewed, end } = span;
  const lapse = lapsesOf(span).at(-1);
  const safe = lapse === undefined ? '' : `, was safe until ${duration(lapse)}`;
  const ending = end ? `${end.how === 'expired' ? 'expired' : 'was released'} at ${duration(end.at)}` : 'has not ended';
  return `${capitalised(inLine(name, 20))} began at ${duration(since)}, had ${counted(renewed.length, 'renewal')}${safe}, and ${ending}.`;
}
