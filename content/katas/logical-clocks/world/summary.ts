/**
 * Says what happened in the visible scenario. Its checks compare an event only with its direct causes: browsers get
 * this file, and to work out the true clocks or the concurrent pairs would be to solve the kata.
 */
import { counted } from '#contract/text/counted.ts';
import type { RunSummary } from '#contract/verdict/run-report.ts';
import { at, finding } from '#grader/check/finding.ts';
import { summarised } from '#grader/kit/world/summary.ts';
import { type Line, sendsOf } from './simulated.ts';
import { listText } from './stamp.ts';

/** `lines` is null if some could not be read. */
export function summaryOf(lines: readonly Line[] | null, complaints: readonly string[]): RunSummary {
  const harm = lines && harmIn(lines);
  if (harm) return harm;
  if (!lines || complaints.length > 0) return summarised('short', 'A result doesn’t fit the contract');
  const count = (wanted: Line['kind']): number => lines.filter(({ kind }) => kind === wanted).length;
  const traffic = finding`In ${counted(lines.length, 'event')}, the processes sent ${counted(count('send'), 'message')} and received ${count('receive')}.`;
  return count('receive') === 0
    ? summarised('short', 'No message arrived', traffic)
    : summarised('fine', 'The clocks rose from each cause to its effect', traffic);
}

function harmIn(lines: readonly Line[]): RunSummary | null {
  const sends = sendsOf(lines);
  const latest = new Map<number, number>();
  for (const [tick, { process, kind, message, lamport, vector }] of lines.entries()) {
    const send = sends[tick];
    if (kind === 'receive' && send === undefined)
      return summarised(
        'harm',
        'A message came from nowhere',
        finding`Process ${process} received message ${message!} ${at(tick)}, which nobody had sent.`,
      );
    const causes = [latest.get(process), send].filter((cause) => cause !== undefined);
    for (const cause of causes) {
      const before = lines[cause]!;
      const compared = (clock: string, was: string | number, is: string | number) =>
        cause === send
          ? finding`Process ${before.process} sent a message with ${clock} ${was} ${at(cause)}. After receiving it, process ${process} had ${is} ${at(tick)}.`
          : finding`Process ${process} had ${clock} ${was} ${at(cause)}, and ${is} after its next event ${at(tick)}.`;
      if (lamport <= before.lamport)
        return summarised('harm', 'A Lamport time did not rise', compared('Lamport time', before.lamport, lamport));
      const vectors = compared('vector', listText(before.vector), listText(vector));
      if (vector.some((entry, place) => entry < before.vector[place]!))
        return summarised('harm', 'A vector missed an earlier event', vectors);
      if (vector[process] === before.vector[process])
        return summarised('harm', 'A vector did not count its own event', vectors);
    }
    latest.set(process, tick);
  }
  return null;
}
