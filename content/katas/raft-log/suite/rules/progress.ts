import { grouped } from '#contract/text/counted.ts';
import { finding, type Finding, omission } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { sameEntry } from '../../world/logs.ts';
import { tickMs } from '../../world/schedule.ts';
import { type Turn, when } from '../../world/turn.ts';
import type { Books } from './books.ts';

/** The prompt's limit. A leader that answers each reply with one request stays far below it. */
export const inFlightMax = 2_000;

/** A lone node needs no message, which shows nothing about a cluster. */
const isProbed = ({ probe, answers }: Books): boolean => probe !== null && answers.length > 0;

export const logReachesEveryone = defineRule<Books>({
  id: 'log-reaches-everyone',
  title: 'Once faults stop, a new entry reaches every running node',
  headline: 'An entry never reached a node',
  explanation:
    'After a refusal the leader must back up, and after a loss it must send again, until every log is like its own.',
  source: 'Raft, §5.3',
  reached: isProbed,
  check: (books) => overdue(books, 'stored'),
});

export const proposalCommits = defineRule<Books>({
  id: 'proposal-commits',
  title: 'Once faults stop, every running node commits a new entry',
  headline: 'An entry was not committed everywhere',
  explanation:
    'A client waits until its command is committed. A majority is enough, and followers learn of it from the next request.',
  source: 'Raft, §5.3',
  reached: (books) => isProbed(books) && books.commits.length > 0,
  check: (books) => overdue(books, 'committed'),
});

function overdue({ probe, turns }: Books, verb: 'stored' | 'committed'): Finding | null {
  if (!probe?.isOverdue) return null;
  const { index, nodes, ticks } = probe;
  const proposal = turns.findLast(({ call }) => call?.method === 'propose')!;
  const entry = proposal.after.log[index - 1];
  const lastOf = (node: number, until = Infinity): Turn =>
    turns.findLast((turn) => turn.node === node && turn.at < until)!;
  const lacking = nodes.find((node) => !sameEntry(lastOf(node).after.log[index - 1], entry));
  const behind = lacking ?? [proposal.node, ...nodes].find((node) => lastOf(node).after.commitIndex < index);
  if (!entry || behind === undefined || (lacking === undefined) !== (verb === 'committed')) return null;
  // Two ticks without progress show how it goes on.
  const changed = turns.findLast(
    ({ before, after }) => after.log !== before.log || after.commitIndex > before.commitIndex,
  )!;
  const shown = lastOf(behind, changed.at + 2 * tickMs);
  const asked = `Node ${proposal.id} appended entry ${index}`;
  return omission(
    shown.event > proposal.event
      ? finding`${asked} ${when(proposal)}, and nothing failed from then on. Node ${shown.id} had not ${verb} it ${when(shown)}, nor after all ${ticks} ticks.`
      : finding`${asked} ${when(proposal)}, and nothing failed from then on. After ${ticks} ticks, node ${shown.id} had still not ${verb} it.`,
  );
}

export const noFlood = defineRule<Books>({
  id: 'no-flood',
  title: 'Messages do not multiply',
  headline: 'The messages multiplied',
  explanation:
    'Every request gets a reply. If each reply causes several requests, their number grows with every round trip.',
  source: 'Prompt',
  reached: ({ answers }) => answers.length > 0,
  check({ hasFlooded, turns }) {
    if (!hasFlooded) return null;
    const multiplying = turns.filter(({ received, sent }) => received && sent.length > 1);
    const turn = multiplying[2] ?? turns.reduce((most, one) => (one.sent.length > most.sent.length ? one : most));
    return finding`Node ${turn.id} sent ${grouped(turn.sent.length)} messages in one event ${when(turn, turn.sent.at(-1))}. In the end, more than ${grouped(inFlightMax)} were in flight.`;
  },
});
