/** The rules that only an election on ZooKeeper has. */
import type { Books, Moment } from '#content/families/election/suite/books/book-entries.ts';
import { isRunning, recentOutages } from '#content/families/election/suite/rules/calm.ts';
import { claimText } from '#content/families/election/suite/rules/claims-told.ts';
import { Name, name, quoted, when, type ElectionRule } from '#content/families/election/suite/rules/rule.ts';
import type { Election } from '#content/families/election/world/election.ts';
import { finding } from '#grader/check/finding.ts';
import type { Applied, Reply } from '#grader/sim/service/history.ts';
import type { Server, ZooKeeperTypes } from '../world/calls.ts';
import { electionPathOf } from '../world/coordination.ts';
import { parentOf } from '../world/tree.ts';

const electionIn = ({ election }: Books) => election as Election<ZooKeeperTypes>;

export const onlyEphemeralChildren: ElectionRule = {
  id: 'only-ephemeral-children',
  title: 'The election’s znode is persistent, and its children are ephemeral',
  headline: 'A node created a znode in the wrong mode',
  explanation:
    'A persistent child outlives a node that crashes, and once it is first in line, nobody leads again. The parent is the other way round: it must outlive every session, and an ephemeral znode can have no children.',
  source: 'ZooKeeper Recipes, “Leader Election”',
  reached: ({ stocks }) => stocks.some((stock) => stock.some(({ claims }) => claims.length > 0)),
  check(books) {
    const electionPath = electionPathOf(books.election.schedule);
    for (const [index, event] of electionIn(books).events.entries()) {
      if (event.kind !== 'applied' || event.call.name !== 'create' || 'error' in event.answer || !event.message)
        continue;
      const path = event.answer.value as string;
      const { mode } = event.call;
      const { life, request } = event.message;
      const isEphemeral = mode.startsWith('EPHEMERAL');
      const made = when({ event: index, at: event.at, by: request });
      if (path === electionPath && isEphemeral)
        return {
          ...finding`${Name(life)} created ${quoted(path)} as \`${mode}\` ${made}, so no candidate can create a child of it.`,
          atFault: life.client,
        };
      if (parentOf(path) === electionPath && !isEphemeral)
        return {
          ...finding`${Name(life)} created the ${claimText(books, { name: path })} as \`${mode}\` ${made}, so it would stay if the node crashed.`,
          atFault: life.client,
        };
    }
    return null;
  },
};

const wokenMax = 2;

/** A candidate's znode goes while nothing else is wrong. */
interface Departure {
  client: number;
  went: Moment;
  /** How many other nodes were running, and the first watch event that went to each other node. */
  others: number;
  notices: Reply<ZooKeeperTypes>[];
}

function departuresOf(books: Books): Departure[] {
  const { events, initial, schedule } = electionIn(books);
  const electionPath = electionPathOf(schedule);
  const candidatesIn = ({ znodes }: Server) => znodes.filter(({ parent }) => parent === electionPath);
  const departures: Departure[] = [];
  let before = initial;
  for (const [index, event] of events.entries()) {
    if (!('state' in event)) continue;
    const { state, at, sent } = event;
    const left = state.znodes.length < before.znodes.length ? candidatesIn(state) : undefined;
    const gone = left ? candidatesIn(before).filter(({ path }) => !left.some((one) => one.path === path)) : [];
    before = state;
    if (gone.length !== 1) continue;
    const client = gone[0]!.maker;
    if (recentOutages(books, at, at).some((outage) => outage.client !== client || outage.kind !== 'crash')) continue;
    const notices = sent
      .filter(({ kind, life }) => kind === 'notice' && life.client !== client)
      .filter(({ life }, place, all) => all.findIndex((one) => one.life === life) === place);
    const others = books.runs.filter((run) => run.client !== client && isRunning(run, at)).length;
    departures.push({ client, went: { event: index, at }, others, notices });
  }
  return departures;
}

/** When a watch event reached its node, blamed on the call that set the watch. Undefined if it never did. */
function wakingBy(
  books: Books,
  message: Reply<ZooKeeperTypes>,
): (Moment & { client: number; watched: string }) | undefined {
  const { events } = electionIn(books);
  const index = events.findIndex((event) => event.kind === 'turn' && event.message === message);
  const turn = events[index];
  if (turn?.kind !== 'turn' || message.kind !== 'notice' || !turn.actions.some(({ kind }) => kind === 'told'))
    return undefined;
  const set = events.slice(0, message.sentIn).findLast((event): event is Applied<ZooKeeperTypes> => {
    if (event.kind !== 'applied' || event.message?.life !== message.life) return false;
    return 'watch' in event.call && event.call.watch && event.call.path === message.notice.path;
  });
  const watched = message.notice.type === 'NODE_CHILDREN_CHANGED' ? 'the list of children' : 'that znode';
  return { event: index, at: turn.at, by: set?.message?.request, client: message.life.client, watched };
}

export const noHerd: ElectionRule = {
  id: 'no-herd',
  title: 'A candidate that goes wakes at most two others',
  headline: 'One departure woke too many nodes',
  explanation:
    'If every candidate watches the leader or the whole list, each departure wakes them all, and they all read the list at once, although only one can gain by it. With a thousand candidates, that stampede stalls ZooKeeper.',
  source: 'Hunt et al. 2010, §2.4, “Simple Locks without Herd Effect”',
  reached: (books) => departuresOf(books).some(({ others }) => others > wokenMax),
  check(books) {
    for (const departure of departuresOf(books)) {
      if (departure.notices.length <= wokenMax) continue;
      const woken = departure.notices.flatMap((notice) => wakingBy(books, notice) ?? []);
      const [first, second, third] = woken.sort((one, other) => one.event - other.event);
      if (first && second && third)
        return finding`The znode of ${name(departure)} went ${when(departure.went)}. That woke ${name(first)} ${when(first)}, ${name(second)} ${when(second)} and ${name(third)} ${when(third)}, but the limit is two nodes. The last of them watched ${third.watched}.`;
    }
    return null;
  },
};
