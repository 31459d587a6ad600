/** Scripts that might fail as an execution did, with less in them. Every candidate is fair, because the player enforces the kata's promises as it goes. */
import { indexWithout, nodesWithout } from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { withoutChunks } from '#grader/check/shrink.ts';
import type { Clock } from '#grader/sim/world/schedule.ts';
import { type Cluster, type Fate, type Script, type Timed, usualDelayMs } from '../play/script.ts';
import { type Shrinkable, writtenOut } from '../play/shrinkable.ts';

/** A candidate's events may come somewhat later, so it runs on for this long after the time of the failure. */
const slackMs = 60;

const sizeOf = ({ decisions, fates, traps }: Script): number => decisions.length + fates.size + traps.size;

/** The script of a failure without what came after it, if that is less. `failedAt` is null if it needs the time to settle. */
export function trimmedScripts(schedule: Script, played: Shrinkable, failedAt: number | null): Script[] {
  const exact = writtenOut(played, failedAt);
  const endsSooner = (exact.endAt ?? 0) < (schedule.endAt ?? (failedAt === null ? 0 : Infinity));
  return sizeOf(exact) < sizeOf(schedule) || endsSooner ? [exact] : [];
}

/** The script of a failure, from which the candidates below are made. */
export const looseScript = (schedule: Script, played: Shrinkable, failedAt: number | null): Script =>
  schedule.endAt === null ? withCalmOf(schedule, writtenOut(played, null)) : loosened(writtenOut(played, failedAt));

/** With fewer requests, nodes or faults. */
export function* smallerScripts(script: Script, nodesMin: number): Generator<Script> {
  const { decisions, fates, traps, cluster } = script;
  if (cluster.clocks) yield { ...script, cluster: { ...cluster, clocks: undefined } };
  for (const kind of ['crash', 'pause', 'cut', 'repeat'])
    if (decisions.some((one) => one.kind === kind))
      yield { ...script, decisions: decisions.filter((one) => one.kind !== kind) };
  const { requests = [], faults = [] } = Object.groupBy(decisions, ({ kind }) =>
    kind === 'request' ? 'requests' : 'faults',
  );
  for (const fewer of withoutChunks(requests)) if (fewer.length > 0) yield keeping(script, fewer, faults);
  if (cluster.ids.length > nodesMin)
    for (const gone of range(cluster.ids.length).toReversed())
      if (!isNamed(script, gone)) yield withoutNode(script, gone);
  for (const fewer of withoutChunks([...traps])) yield { ...script, traps: new Map(fewer) };
  for (const fewer of withoutChunks(faults)) yield keeping(script, requests, fewer);
  const withoutDelays = new Map([...fates].filter(([, fate]) => typeof fate !== 'number'));
  // The same script again would pass for progress, and spend the whole budget.
  if (withoutDelays.size < fates.size) yield { ...script, fates: withoutDelays };
  for (const fewer of withoutChunks([...fates])) yield { ...script, fates: new Map(fewer) };
}

/** Changes that leave as many decisions, but make the picture easier to read. */
export function* plainerScripts(script: Script): Generator<Script> {
  const { cluster, decisions } = script;
  const requests: Timed[] = decisions.filter(({ kind }) => kind === 'request');
  const indexes = range(cluster.ids.length);
  if (cluster.startsAt.some((at) => at > 0))
    yield { ...script, cluster: { ...cluster, startsAt: indexes.map(() => 0) } };
  if (cluster.clocks) yield* plainerClocks(script, cluster.clocks);
  if (!cluster.namesNodes && cluster.ids.some((id, index) => id !== index))
    yield { ...script, cluster: { ...cluster, ids: indexes } };
  if (requests.some((one, index) => one.kind === 'request' && one.id !== index + 1)) {
    const numbered = decisions.map((one) => (one.kind === 'request' ? { ...one, id: requests.indexOf(one) + 1 } : one));
    yield { ...script, decisions: numbered };
  }
}

/** With all offsets or all rates right, and then with one right clock more. */
function* plainerClocks(script: Script, clocks: readonly Clock[]): Generator<Script> {
  const candidates = [
    clocks.map((clock) => ({ ...clock, offsetMs: 0 })),
    clocks.map((clock) => ({ ...clock, rate: 1 })),
    ...clocks.map((_, node) => clocks.with(node, { offsetMs: 0, rate: 1 })),
  ];
  for (const plainer of candidates)
    if (JSON.stringify(plainer) !== JSON.stringify(clocks))
      yield { ...script, cluster: { ...script.cluster, clocks: plainer } };
}

/** With shorter waits, cuts and pauses. */
export function* quickerScripts(script: Script): Generator<Script> {
  const { cluster, decisions } = script;
  for (const [index, { at }] of decisions.entries()) {
    const waitMs = at - (decisions[index - 1]?.at ?? Math.max(...cluster.startsAt));
    for (const keptMs of [usualDelayMs, Math.floor(waitMs / 2)])
      if (waitMs > 4 * usualDelayMs) yield sooner(script, index, waitMs - keptMs);
  }
  for (const [index, one] of decisions.entries()) {
    // Nobody sees how long a fault lasts beyond the script's end.
    if (!('ms' in one) || one.ms <= 4 * usualDelayMs || one.at + one.ms > (script.endAt ?? Infinity)) continue;
    for (const share of [1 / 8, 1 / 2, 3 / 4])
      yield { ...script, decisions: decisions.with(index, { ...one, ms: Math.ceil(share * one.ms) }) };
  }
}

/** Holds back or loses the messages that the failure may not need, which leaves fewer events to follow. */
export function* shorterScripts(played: Shrinkable, failedAt: number, withheld: Fate): Generator<Script> {
  const script = loosened(writtenOut(played, failedAt));
  const received = played.letters.filter(({ arrivesAt }) => arrivesAt <= failedAt);
  for (const kept of withoutChunks(received)) {
    const gone = new Set([...new Set(received).difference(new Set(kept))].map(({ name }) => name));
    const fates = new Map(script.fates);
    for (const name of gone) fates.set(name, withheld);
    const decisions = script.decisions.filter(
      (one) => one.kind !== 'calm' && !('message' in one && gone.has(one.message)),
    );
    yield { ...script, fates, decisions };
  }
}

/** Playing a script adds a calm if it has none. Taking that out again would pass for progress, without end. */
function withCalmOf({ decisions }: Script, script: Script): Script {
  if (decisions.some(({ kind }) => kind === 'calm')) return script;
  return { ...script, decisions: script.decisions.filter(({ kind }) => kind !== 'calm') };
}

const loosened = (script: Script): Script =>
  script.endAt === null ? script : { ...script, endAt: script.endAt + slackMs };

function keeping(script: Script, requests: readonly Timed[], faults: readonly Timed[]): Script {
  const kept = new Set(requests.concat(faults));
  return { ...script, decisions: script.decisions.filter((one) => kept.has(one)) };
}

/** The decisions from this index on come so much sooner, and so does the end of a cut or pause that lasts until then. */
function sooner(script: Script, from: number, ms: number): Script {
  const { at } = script.decisions[from]!;
  const decisions = script.decisions.map((one, index) => {
    if (index >= from) return { ...one, at: one.at - ms };
    return 'ms' in one && one.at + one.ms >= at ? { ...one, ms: one.ms - ms } : one;
  });
  return { ...script, decisions };
}

/** A request that names a node would make no sense without it, and a client that reacts may name any later. */
function isNamed({ cluster, decisions }: Script, node: number): boolean {
  const id = new RegExp(`\\b${cluster.ids[node]}\\b`);
  const names = (one: Timed): boolean => one.kind === 'request' && (one.reacts ?? id.test(JSON.stringify(one.given)));
  return cluster.namesNodes && decisions.some(names);
}

function withoutNode(script: Script, gone: number): Script {
  const decisions = script.decisions.flatMap((one): Timed[] => {
    if (one.kind === 'cut') return [{ ...one, from: nodesWithout(one.from, gone), to: nodesWithout(one.to, gone) }];
    if (!('node' in one)) return [one];
    return one.node === gone ? [] : [{ ...one, node: indexWithout(one.node, gone) }];
  });
  return { ...script, cluster: clusterWithout(script.cluster, gone), decisions };
}

export function clusterWithout(cluster: Cluster, gone: number): Cluster {
  const without = <Item>(list: readonly Item[]): Item[] => list.toSpliced(gone, 1);
  const { ids, tags, startsAt, clocks } = cluster;
  return {
    ...cluster,
    ids: without(ids),
    tags: without(tags),
    startsAt: without(startsAt),
    clocks: clocks && without(clocks),
  };
}
