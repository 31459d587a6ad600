/** Lists a trace's calls, each at the moment it takes effect. */
import type { Trace } from '../../../../contract/trace.ts';
import type { CallRow } from '../../../words/kata-words.ts';
import { askInWords, isAsked, resultInWords } from './calls.ts';

export const callHeads = ['ms', 'From', 'Call', 'Result'] as const;

export function callRowsOf(trace: Trace): CallRow[] {
  const { lanes = [], events } = trace;
  return events.flatMap(({ at, kind, message, sent }, event) => {
    if (kind !== 'receive' || !message || !isAsked(trace, message)) return [];
    const answer = sent?.[0];
    const from = lanes[message.from]!.split(' ').at(-1)!;
    return [
      {
        event,
        at,
        from,
        call: askInWords(trace, message),
        answer: answer ? resultInWords(trace, answer) : 'not received',
      },
    ];
  });
}
