/** Turns one of the example's traces into the steps that the front door draws and tells, in the kata's own words. */
import type { EventWords } from '#content/words/telling.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { causeNumber, type Citing } from '#ui/execution/story/citations.ts';
import { tellingOf } from '#ui/execution/story/telling.ts';

export interface FigureStep {
  /** Virtual milliseconds. */
  at: number;
  node: number;
  /** The node's role afterwards: `Follower`, `Candidate` or `Leader`. */
  role: string;
  /** The message that arrives. `sentIn` is the index of the step that sent it. */
  message: { sentIn: number; isVote: boolean; isCopy: boolean } | null;
  /** How many of the messages that it sends end at the partition. */
  lost: number;
  /** Its number in the verdict's sentence, or 0. */
  number: number;
  broken: boolean;
  label: readonly string[];
  /** The label on a phone. */
  brief: readonly string[];
  sentence: string;
}

const withoutHeartbeats = (event: TraceEvent): TraceEvent => ({
  ...event,
  sent: event.sent?.filter(({ type }) => type !== 'AppendEntries'),
});

/** Leaves out the nodes' starts and the leaders' heartbeats, which decide nothing here. */
export function stepsOf(whole: Trace, { causes = [], violatedAt }: Partial<Citing>): FigureStep[] {
  const trace = { ...whole, events: whole.events.map(withoutHeartbeats) };
  const telling = tellingOf(trace, { causes, violatedAt });
  const shown = trace.events.filter(({ kind }) => kind !== 'start');
  return shown.map((event) => {
    const { at, node, state, sent = [] } = event;
    const index = trace.events.indexOf(event);
    const words = telling.event(index);
    // There is only one term, and the lanes stand closer than in the viewer.
    const label = words.label.map((line) => line.replace(/ of term \d+|node /, ''));
    return {
      at,
      node,
      role: String(state['state']),
      message: messageOf(event, shown),
      lost: sent.filter(({ arrives }) => arrives?.length === 0).length,
      number: causeNumber(causes, index),
      broken: index === violatedAt,
      label,
      brief: label.flatMap((line) => /timer|\d+ votes|leader/.exec(line.replace(/ of \d+/, '')) ?? []),
      sentence: sentenceOf(event, words),
    };
  });
}

function messageOf({ message, at }: TraceEvent, events: readonly TraceEvent[]): FigureStep['message'] {
  if (message === undefined) return null;
  return {
    sentIn: events.findIndex(({ sent }) => sent?.some(({ id }) => id === message.id)),
    isVote: message.type === 'RequestVoteReply',
    isCopy: message.arrives?.[1] === at,
  };
}

function sentenceOf({ node, kind, sent }: TraceEvent, { action, outcome }: EventWords): string {
  const subject = kind === 'timer' ? `Node ${node}’s` : `Node ${node}`;
  const result = outcome.replace(/^(?=\d)/, 'has ').replace(/^candidate/, 'becomes candidate');
  const copy = sent?.some(({ arrives }) => arrives?.length === 2) ? ' The network duplicates its reply.' : '';
  return `${subject} ${action[0]!.toLowerCase()}${action.slice(1)}. It ${result}.${copy}`;
}
