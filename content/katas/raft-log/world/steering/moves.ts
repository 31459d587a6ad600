/** The judge's calls as moves: a follower can be elected, and a leader can tick or take a command. */
import { digitOf, type Move, type MoveGroup, type Row } from '#content/families/cluster/world/steering/moves.ts';
import { callOf, electionCalls, votersFor } from '../elections.ts';
import { commandOf } from '../logs.ts';
import type { LogCluster } from './cluster.ts';

type Choice = Omit<Row, 'title'>;

/** Well below the length at which the world refuses a log. */
const entriesMax = 100;

export function movesOf(cluster: LogCluster): MoveGroup {
  const { ids, nodes } = cluster.history;
  const choices = nodes.map((memory, node): Row => {
    const row = { lane: node, title: `Node ${ids[node]}` };
    if (!memory) return { ...row, detail: 'is down', offers: [] };
    return { ...row, ...(memory.state === 'Leader' ? leading(cluster, node) : standing(cluster, node)) };
  });
  return { title: 'Leaders', note: 'a tick sends each peer a request', choices };
}

function leading(cluster: LogCluster, node: number): Choice {
  const { ids, disks } = cluster.history;
  const { currentTerm, log } = cluster.memoryOf(node)!;
  const found = new Set(disks.flatMap((disk) => disk?.log.map(({ command }) => command) ?? []));
  const command = commandOf(found.size + cluster.countCalls('propose'));
  const propose = () => cluster.call([callOf(node, 'propose', command)]);
  const tick = () => cluster.call([callOf(node, 'tick')]);
  const offers: Move[] = [{ move: `tick ${node}`, label: 'Tick', key: digitOf(node, ids), make: tick }];
  if (log.length < entriesMax) offers.unshift({ move: `propose ${node}`, label: 'Propose', key: 'N', make: propose });
  return { detail: `leads term ${currentTerm}`, caption: '', offers };
}

function standing(cluster: LogCluster, node: number): Choice {
  const { ids, disks, nodes } = cluster.history;
  const term = Math.max(...disks.map((disk) => disk?.currentTerm ?? 0)) + cluster.countCalls('lead') + 1;
  // A leader votes only if it must, so that the player can keep an old one in the dark.
  const running = ['Follower', 'Leader'].flatMap((role) => [...ids.keys()].filter((one) => nodes[one]?.state === role));
  // The player is the network, so a schedule's cuts no longer apply.
  const world = { slots: cluster.world.slots, isCut: () => false };
  const voters = votersFor({ world, memoryOf: (one) => nodes[one]! }, node, term, running);
  if (!voters) return { detail: `can’t win: ${obstacleTo(term, cluster)}`, offers: [] };
  const make = () => cluster.call(electionCalls(node, voters, term));
  const names = voters.map((voter) => ids[voter]).join(', ');
  const votes = voters.length === 1 ? `node ${names}’s vote` : `votes from ${names}`;
  return {
    detail: `can win term ${term} ${voters.length === 0 ? 'alone' : `with ${votes}`}`,
    caption: `for term ${term}`,
    offers: [{ move: `elect ${node}`, label: 'Elect', key: digitOf(node, ids), make }],
  };
}

function obstacleTo(term: number, { history: { nodes } }: LogCluster): string {
  const running = nodes.filter((memory) => memory !== null);
  if (2 * running.length <= nodes.length) return 'too many nodes are down';
  return running.some(({ currentTerm }) => currentTerm >= term) ? 'a node made up a term' : 'voters have newer logs';
}
