/** Says what happened in the visible scenario: the harm that a public check found, or else who led. */
import { inMilliseconds } from '#content/words/time.ts';
import type { RunSummary } from '#contract/verdict/run-report.ts';
import { Citation, finding, type Finding } from '#grader/check/finding.ts';
import { mark, summarised } from '#grader/kit/world/summary.ts';
import { failedChecks } from './checks.ts';
import { type History, isVote, type NodeEvent, type NodeState, votersAfter } from './history.ts';
import type { TurnOf } from './turn.ts';

export function summaryOf({ ids, disks }: Pick<History, 'ids' | 'disks'>, turns: readonly TurnOf[]): RunSummary {
  const last = turns.at(-1);
  if (last?.malformed)
    return summarised(
      'harm',
      'A node’s state doesn’t fit the contract',
      finding`Node ${last.node.id} ended the run ${when(last)}: ${last.malformed}.`,
    );
  const failed = failedChecks({ ids, disks, happenings: eventsOf(turns) });
  const worst = failed.find(({ check }) => check === 'two-leaders') ?? failed[0];
  const story = leadersIn(turns);
  if (!worst) return story;
  // A program that saves nothing has probably not come to that yet, so the run tells how far its election gets.
  const restarted = turns[worst.found.causes.at(-1)!]!;
  if (
    failed.length === 1 &&
    worst.check === 'term-falls' &&
    restarted.kind === 'restart' &&
    turns.every(({ disk }) => disk === null)
  )
    return {
      ...story,
      outcome: 'short',
      message: `${story.message} No node saves anything yet, so node ${restarted.node.id} restarted in term ${restarted.term}.`,
    };
  // A node that misuses its disk fails a check, but its author should still see that the election works.
  const progress =
    story.outcome === 'fine' && worst.check === 'term-falls'
      ? [finding`Otherwise, ${story.headline.toLowerCase()}.`]
      : [];
  return summarised('harm', worst.harm, worst.found, ...progress);
}

const when = ({ event, at }: TurnOf): Citation => new Citation(event, `at ${inMilliseconds(at)}`);
const won = (win: TurnOf): Finding => finding`Node ${win.node.id} won term ${win.term} ${when(win)}.`;

/** One event per turn, so that findings cite the trace. */
function eventsOf(turns: readonly TurnOf[]): NodeEvent[] {
  const states: NodeState[] = [];
  return turns.map(({ kind, node: { index: node, id }, received, sent, disk, term, vote, role }) => {
    const before = states[node] ?? { memory: null, disk: null, voters: [] };
    const memory = kind === 'crash' ? null : { term, vote, role };
    const after = { memory, disk, voters: votersAfter(before, memory, { node, id, received }) };
    states[node] = after;
    return { kind, move: 0, node, received, sent, before, after };
  });
}

function leadersIn(turns: readonly TurnOf[]): RunSummary {
  const wins = turns.filter((turn) => turn.wins);
  const [first, second] = wins;
  if (!first) return summarised('short', 'Nobody led', whyNobodyLed(turns));
  const leader = `Node ${first.node.id}`;
  const crash = turns.slice(first.event).find(({ kind, node }) => kind === 'crash' && node === first.node);
  if (!crash)
    return summarised('short', `${leader} led, but late`, won(first), finding`That left no time to try a crash.`);
  const opening = [won(first), finding`The scenario then crashed it${mark(crash.event)}.`];
  if (!second)
    return summarised(
      'short',
      `${leader} led and crashed, and nobody took over`,
      ...opening,
      whyNobodyLed(turns.slice(crash.event), first.term),
    );
  const heir = second.node.id;
  if (second.event < crash.event)
    return summarised('short', `${leader} led, but another election followed at once`, won(first), won(second));
  const rival = turns.slice(second.event).find(({ election, term }) => election && term > second.term);
  if (rival) {
    const challenge = finding`Nothing else failed, yet node ${rival.node.id} started another election ${when(rival)}.`;
    return summarised('short', `Node ${heir} took over, but the elections went on`, ...opening, won(second), challenge);
  }
  if (second.node === first.node)
    return summarised('short', `${leader} led, crashed, and nobody led until it was back`, ...opening, won(second));
  return summarised('fine', `${leader} led, crashed, and node ${heir} took over`, ...opening, won(second));
}

/** How far the elections after `term` got. */
function whyNobodyLed(turns: readonly TurnOf[], term = -1): Finding {
  const asks = turns.find(({ sent }) =>
    sent.some(({ message }) => message.type === 'RequestVote' && message.term > term),
  );
  if (!asks) return finding`No node asked for votes${term < 0 ? '' : ' in a later term'}.`;
  const granted = turns.find(({ received }) => received && isVote(received) && received.message.term > term);
  return granted
    ? finding`Node ${granted.node.id} received a vote ${when(granted)}, but did not become leader.`
    : finding`Node ${asks.node.id} asked for votes ${when(asks)}, but no node received one.`;
}
