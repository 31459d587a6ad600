/** A cluster as the page draws it. */
import type { Flight, Group, Lane, Line, Position } from '#contract/game/steering.ts';
import { breachesOf } from '../checks.ts';
import type { Cluster } from './cluster.ts';
import type { History } from '../history.ts';
import { type Move, movesOf } from './moves.ts';
import { linkOf, markOf, nameOf, toldOf } from './words.ts';

export function positionOf(cluster: Cluster): Position {
  const { history, crash } = cluster;
  const { ids, happenings } = history;
  const moves = movesOf(cluster);
  return {
    lanes: ids.map((_, node) => laneOf(node, history)),
    marks: happenings.map((one) => markOf(one, ids)),
    lines: linesOf(history),
    told: happenings.filter(({ move }) => move > 0).map((one) => toldOf(one, ids)),
    flightsTitle: 'Messages in flight',
    flights: flightsOf(moves, history),
    groups: crash ? [] : groupsOf(moves, history),
    breaches: breachesOf(history),
    ...(crash && { threw: { error: crash.message, line: crash.line, column: crash.column } }),
  };
}

const none = '–';
const shown = (value: number | undefined): string => (value === undefined ? none : value === -1 ? 'null' : `${value}`);

function laneOf(node: number, { ids, nodes, disks }: History): Lane {
  const { memory, disk, voters } = nodes[node]!;
  const votes = memory?.role === 'Follower' ? [] : voters.map((voter) => ids[voter]);
  const log = disk?.log ?? [];
  const entries = log.length > 4 ? `${log.length}, to term ${log.at(-1)}` : log.join(' ') || 'empty';
  return {
    name: `Node ${ids[node]}`,
    stroke: 'plain',
    status: memory?.role ?? 'Down',
    facts: [
      { name: 'currentTerm', value: shown(memory?.term), stored: shown(disk?.term ?? 0) },
      { name: 'votedFor', value: shown(memory?.vote), stored: shown(disk?.vote ?? -1) },
      { name: 'voters', value: votes.length > 0 ? `{${votes.join()}}` : none },
      ...(disks.some((first) => first?.log.length) ? [{ name: 'log', value: entries }] : []),
    ],
  };
}

function linesOf({ happenings, copies }: History): Line[] {
  const marks = new Map(happenings.map((one, mark) => [one, mark]));
  return copies.map(({ message: { to, message }, sentIn, endedIn }) => ({
    sentAt: marks.get(sentIn)!,
    to,
    endedAt: endedIn && marks.get(endedIn)!,
    ...(message.type.endsWith('Reply') && { answer: message.granted ? 'yes' : 'no' }),
  }));
}

const buttons = {
  deliver: { label: 'Deliver', key: 'Enter' },
  drop: { label: 'Drop', key: 'X' },
  duplicate: { label: 'Duplicate', key: '+' },
};

function flightsOf(moves: readonly Move[], { ids, nodes, copies }: History): Flight[] {
  const onMessages = moves.filter((move) => 'copy' in move);
  return [...Map.groupBy(onMessages, ({ copy }) => copy)].map(([copy, own]) => {
    const { message: sent, letter } = copy;
    const waits = nodes[sent.to]!.memory ? '' : `; node ${ids[sent.to]} is down`;
    return {
      line: copies.indexOf(copy),
      letter,
      title: nameOf(sent),
      detail: `node ${linkOf(sent, ids)}, term ${sent.message.term}${waits}`,
      offers: own.map(({ name, verb }) => ({ move: name, ...buttons[verb] })),
    };
  });
}

function groupsOf(moves: readonly Move[], { ids, nodes }: History): Group[] {
  const digitOf = (node: number): number => (ids.every((id) => id < 10) ? ids[node]! : node);
  const onNodes = moves.filter((move) => 'node' in move);
  // A node without a timer keeps its row, so that the other buttons stay where they are.
  const timers = nodes.map(({ memory }, node) => {
    const row = { lane: node, title: `Node ${ids[node]}` };
    const fire = onNodes.find((move) => move.verb === 'fire' && move.node === node);
    if (!fire || !memory) return { ...row, detail: memory ? 'has no timer' : 'is down', offers: [] };
    return {
      ...row,
      detail: memory.role === 'Leader' ? 'heartbeat timer' : `election timer, for term ${memory.term + 1}`,
      offers: [{ move: fire.name, label: 'Fire', key: `${digitOf(node)}` }],
    };
  });
  const crashes = onNodes
    .filter(({ verb }) => verb !== 'fire')
    .map(({ name, verb, node }) => {
      const label = `${verb === 'crash' ? 'Crash' : 'Restart'} ${ids[node]}`;
      return { lane: node, title: '', detail: '', offers: [{ move: name, label, key: `Shift+${digitOf(node)}` }] };
    });
  return [
    { title: 'Timers', choices: timers },
    { title: 'Crashes', note: 'memory is lost, the disk stays', choices: crashes },
  ];
}
