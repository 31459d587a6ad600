/** The public checks of runs and games. They are independent of the suite's rules. A correct node never fails one. */
import type { Breach } from '#contract/game/steering.ts';
import { Citation, finding, type Finding } from '#grader/check/finding.ts';
import type { RaftDisk } from './protocol.ts';
import { asksAsCandidate } from './votes-cast.ts';
import { type History, isVote, type NodeEvent, wins } from './history.ts';

type Found = Finding | undefined;

interface Setting extends Pick<History, 'ids' | 'disks'> {
  when(event: NodeEvent): Citation;
}

interface Check extends Pick<Breach, 'rule' | 'harm'> {
  find(events: readonly NodeEvent[], setting: Setting): Found;
}

const checks: Record<string, Check> = {
  'two-votes': { rule: 'One vote per node and term', harm: 'Two votes', find: twoVotes },
  'term-falls': { rule: 'A node’s term only rises', harm: 'A term went backwards', find: fallenTerm },
  'minority-leader': { rule: 'A leader needs a majority', harm: 'A leader without a majority', find: minorityLeader },
  'stale-leader': { rule: 'A leader has every committed entry', harm: 'A leader with an old log', find: staleLeader },
  'two-leaders': { rule: 'At most one leader per term', harm: 'Two leaders', find: twoLeaders },
};

/** Earliest first. Their findings cite happenings. */
export function failedChecks({ ids, disks, happenings }: Pick<History, 'ids' | 'disks' | 'happenings'>) {
  const events = happenings.filter((one) => 'node' in one);
  const when = (event: NodeEvent) =>
    new Citation(happenings.indexOf(event), event.move === 0 ? '' : ` at move ${event.move}`);
  return Object.entries(checks)
    .flatMap(([check, { find, ...words }]) => {
      const found = find(events, { ids, disks, when });
      return found ? [{ check, ...words, found }] : [];
    })
    .sort((a, b) => a.found.causes.at(-1)! - b.found.causes.at(-1)!);
}

export const breachesOf = (history: History): Breach[] =>
  failedChecks(history).map(({ found, ...words }) => ({ ...words, sentence: found.message, marks: found.causes }));

const termOf = ({ after }: NodeEvent): number => after.memory!.term;

function twoLeaders(events: readonly NodeEvent[], { ids, when }: Setting): Found {
  const leaders = new Map<number, NodeEvent>();
  for (const event of events.filter(wins)) {
    const first = leaders.get(termOf(event)) ?? event;
    leaders.set(termOf(event), first);
    if (first.node === event.node) continue;
    return finding`Node ${ids[first.node]!} won term ${termOf(first)}${when(first)}, and node ${ids[event.node]!} won it again${when(event)}.`;
  }
  return undefined;
}

/** A candidate that asks for votes has voted for itself. */
function twoVotes(events: readonly NodeEvent[], { ids, when }: Setting): Found {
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
      return finding`In term ${term}, node ${ids[event.node]!} voted for ${name(first.candidate)}${when(first.event)}, and for ${name(candidate)}${when(event)}.`;
    }
  return undefined;
}

/** A crash may take back a term that the node has told nobody. */
function fallenTerm(events: readonly NodeEvent[], { ids, when }: Setting): Found {
  const held: NodeEvent[] = [];
  const told: NodeEvent[] = [];
  for (const event of events.filter(({ after }) => after.memory)) {
    const { node } = event;
    const last = (event.kind === 'restart' ? told : held)[node];
    if (last && termOf(event) < termOf(last)) {
      const back = event.kind === 'restart' ? 'restarted' : 'back';
      return finding`Node ${ids[node]!} was in term ${termOf(last)}${when(last)}, and ${back} in term ${termOf(event)}${when(event)}.`;
    }
    held[node] = event;
    if (event.sent.length > 0) told[node] = event;
  }
  return undefined;
}

function minorityLeader(events: readonly NodeEvent[], { ids, when }: Setting): Found {
  const event = events.find((one) => wins(one) && one.after.voters.length * 2 <= ids.length);
  if (!event) return undefined;
  return finding`Node ${ids[event.node]!} became leader of term ${termOf(event)}${when(event)}, with votes from only ${event.after.voters.length} of ${ids.length} nodes.`;
}

function staleLeader(events: readonly NodeEvent[], { ids, disks, when }: Setting): Found {
  const aheadOf = ({ node }: NodeEvent): number => disks.filter((disk) => isAhead(disk, disks[node]!)).length;
  const event = events.find((one) => wins(one) && aheadOf(one) * 2 > ids.length);
  if (!event) return undefined;
  return finding`Node ${ids[event.node]!} became leader${when(event)}, although ${aheadOf(event)} of ${ids.length} nodes have a newer log. It would overwrite their entries.`;
}

function isAhead(one: RaftDisk | null, other: RaftDisk | null): boolean {
  const mine = one?.log ?? [];
  const theirs = other?.log ?? [];
  return ((mine.at(-1) ?? 0) - (theirs.at(-1) ?? 0) || mine.length - theirs.length) > 0;
}
