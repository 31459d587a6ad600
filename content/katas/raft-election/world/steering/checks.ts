/** The goals of a game. They are public, and independent of the suite's rules. A correct node never fails one. */
import type { Breach } from '#contract/game/steering.ts';
import type { RaftDisk } from '../protocol.ts';
import { asksAsCandidate } from '../votes-cast.ts';
import { type History, isVote, type NodeEvent, wins } from './history.ts';

type Found = { sentence: string; events: NodeEvent[] } | undefined;

interface Check extends Pick<Breach, 'rule' | 'harm'> {
  find(events: readonly NodeEvent[], history: History): Found;
}

const checks: Record<string, Check> = {
  'two-votes': { rule: 'One vote per node and term', harm: 'Two votes', find: twoVotes },
  'term-falls': { rule: 'A node’s term only rises', harm: 'A term went backwards', find: fallenTerm },
  'minority-leader': { rule: 'A leader needs a majority', harm: 'A leader without a majority', find: minorityLeader },
  'stale-leader': { rule: 'A leader has every committed entry', harm: 'A leader with an old log', find: staleLeader },
  'two-leaders': { rule: 'At most one leader per term', harm: 'Two leaders', find: twoLeaders },
};

export function breachesOf(history: History): Breach[] {
  const events = history.happenings.filter((one) => 'node' in one);
  return Object.entries(checks)
    .flatMap(([check, { find, ...words }]) => {
      const found = find(events, history);
      if (!found) return [];
      const marks = found.events.map((event) => history.happenings.indexOf(event));
      return [{ check, ...words, sentence: found.sentence, marks }];
    })
    .sort((a, b) => a.marks.at(-1)! - b.marks.at(-1)!);
}

const when = ({ move }: NodeEvent): string => (move === 0 ? '' : ` at move ${move}`);
const termOf = ({ after }: NodeEvent): number => after.memory!.term;

function twoLeaders(events: readonly NodeEvent[], { ids }: History): Found {
  const leaders = new Map<number, NodeEvent>();
  for (const event of events.filter(wins)) {
    const first = leaders.get(termOf(event)) ?? event;
    leaders.set(termOf(event), first);
    if (first.node === event.node) continue;
    const sentence = `Node ${ids[first.node]} won term ${termOf(first)}${when(first)}, and node ${ids[event.node]} won it again${when(event)}.`;
    return { sentence, events: [first, event] };
  }
  return undefined;
}

/** A candidate that asks for votes has voted for itself. */
function twoVotes(events: readonly NodeEvent[], { ids }: History): Found {
  const ballots = new Map<string, { candidate: number; event: NodeEvent }>();
  for (const event of events)
    for (const sent of event.sent) {
      const { type, term } = sent.message;
      const { memory } = event.after;
      const stands = type === 'RequestVote' && memory && asksAsCandidate(memory, sent.message);
      if (!stands && !isVote(sent)) continue;
      const candidate = isVote(sent) ? sent.to : sent.from;
      const first = ballots.get(`${event.node} ${term}`) ?? { candidate, event };
      ballots.set(`${event.node} ${term}`, first);
      if (first.candidate === candidate) continue;
      const name = (node: number): string => (node === event.node ? 'itself' : `node ${ids[node]}`);
      const sentence = `In term ${term}, node ${ids[event.node]} voted for ${name(first.candidate)}${when(first.event)}, and for ${name(candidate)}${when(event)}.`;
      return { sentence, events: [first.event, event] };
    }
  return undefined;
}

/** A crash may take back a term that the node has told nobody. */
function fallenTerm(events: readonly NodeEvent[], { ids }: History): Found {
  const held: NodeEvent[] = [];
  const told: NodeEvent[] = [];
  for (const event of events.filter(({ after }) => after.memory)) {
    const { node } = event;
    const last = (event.kind === 'restart' ? told : held)[node];
    if (last && termOf(event) < termOf(last)) {
      const sentence = `Node ${ids[node]} was in term ${termOf(last)}${when(last)}, and back in term ${termOf(event)}${when(event)}.`;
      return { sentence, events: [last, event] };
    }
    held[node] = event;
    if (event.sent.length > 0) told[node] = event;
  }
  return undefined;
}

function minorityLeader(events: readonly NodeEvent[], { ids }: History): Found {
  const event = events.find((one) => wins(one) && one.after.voters.length * 2 <= ids.length);
  if (!event) return undefined;
  const sentence = `Node ${ids[event.node]} became leader of term ${termOf(event)}${when(event)}, with votes from only ${event.after.voters.length} of ${ids.length} nodes.`;
  return { sentence, events: [event] };
}

function staleLeader(events: readonly NodeEvent[], { ids, disks }: History): Found {
  const aheadOf = ({ node }: NodeEvent): number => disks.filter((disk) => isAhead(disk, disks[node]!)).length;
  const event = events.find((one) => wins(one) && aheadOf(one) * 2 > ids.length);
  if (!event) return undefined;
  const sentence = `Node ${ids[event.node]} became leader${when(event)}, although ${aheadOf(event)} of ${ids.length} nodes have a newer log. It would overwrite their entries.`;
  return { sentence, events: [event] };
}

function isAhead(one: RaftDisk | null, other: RaftDisk | null): boolean {
  const [mine, theirs] = [one?.log ?? [], other?.log ?? []];
  return ((mine.at(-1) ?? 0) - (theirs.at(-1) ?? 0) || mine.length - theirs.length) > 0;
}
