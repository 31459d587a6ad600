/** A record of completion for a reader who has never seen this site, such as an employer. Pure. */
import type { RecordEntry } from '../../../../_server/record/queries.ts';
import { visibleText } from '../../../../_ui/verdict/visible-text.ts';

/** By requirement number. They state no time limit, because a learner may have had extra time: each entry gives the time used. */
export const whatWasAsked: Readonly<Record<number, { title: string; task: string }>> = {
  1: {
    title: 'Ordering events without a shared clock',
    task: 'Write Lamport and vector clocks, which tell a system of several computers which events could have caused which. Do it twice within a time limit, once from memory: no instructions, no earlier work and no pasting.',
  },
  2: {
    title: 'Electing one leader despite failures',
    task: 'Write the leader election of the Raft protocol within a time limit. Servers crash and the network loses, delays and repeats messages, yet two leaders must never win the same election.',
  },
  3: {
    title: 'Never charging a customer twice',
    task: 'Within a time limit, write a payment handler that charges at most once despite retries and crashes. Predict how it behaves under four failures, and argue in writing why it is safe.',
  },
  4: {
    title: 'Analysing real outages',
    task: 'Read the published reports of two real outages, and explain within a time limit what made each one possible.',
  },
  5: {
    title: 'Explaining it simply',
    task: 'Explain each of these techniques in one sentence, to a reader who does not know it.',
  },
};

/** Who accepted the written work, by name. Self-assessment is never passed off as a review. */
export function whoAssessed(entries: readonly RecordEntry[]): string {
  const readers = entries.flatMap((entry) => {
    const accepted = (entry.kind === 'attempt' ? entry.argument : entry.writing)?.accepted;
    return accepted ? [accepted.by] : [];
  });
  const names = [...new Set(readers.filter((name) => name !== null))];
  if (names.length === 0)
    return 'The holder assessed their own written work against an answer key. No instructor reviewed it.';
  const listed = new Intl.ListFormat('en-GB').format(names.map((name) => `\u2068${visibleText(name)}\u2069`));
  const own = readers.filter((name) => name === null).length;
  const role = names.length === 1 ? 'an instructor' : 'instructors';
  if (own === 0) return `${listed}, ${role} on this site, reviewed the written work.`;
  return `${listed}, ${role} on this site, reviewed ${readers.length - own} of the ${readers.length} accepted texts. The holder assessed the rest against an answer key.`;
}
