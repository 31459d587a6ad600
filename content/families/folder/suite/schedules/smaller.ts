/** Shrinks a failing execution. Every candidate is fair, because the player enforces the kata's promises as it goes. */
import { indexWithout, nodesWithout } from '#content/families/cluster/suite/smaller.ts';
import { range } from '#content/families/cluster/world/quiet-world.ts';
import { withoutChunks } from '#grader/check/shrink.ts';
import { type Fate, type Script, type Timed, usualDelayMs } from '../play/script.ts';
import type { Shrinkable } from '../play/shrinkable.ts';
import type { Seeded } from './seeded.ts';

/** A candidate's events may come somewhat later, so it runs on for this long after the time of the failure. */
const slackMs = 60;

/** The script that repeats an execution up to `endAt`, without the decisions that had no effect. */
export function writtenOut({ cluster, decided, letters, sprung }: Shrinkable, endAt: number | null): Script {
  const isPast = (at: number): boolean => at <= (endAt ?? Infinity);
  const fates = new Map<number, Fate>();
  for (const { name, fate, sentAt } of letters)
    if (fate !== 'cut' && fate !== usualDelayMs && isPast(sentAt)) fates.set(name, fate);
  return {
    kind: 'script',
    cluster,
    decisions: decided.filter(({ at }) => isPast(at)),
    fates,
    traps: new Map(sprung.filter(({ at }) => isPast(at)).map(({ name, trap }) => [name, trap])),
    endAt: endAt === null ? null : Math.ceil(endAt),
  };
}

const sizeOf = ({ decisions, fates, traps }: Script): number => decisions.length + fates.size + traps.size;

/** `failedAt` is the time of the failure, or null if that needs the whole time to settle. */
export function* smallerScripts(
  schedule: Script | Seeded,
  played: Shrinkable,
  failedAt: number | null,
  nodesMin: number,
): Generator<Script> {
  const exact = writtenOut(played, failedAt);
  // A rule may cite an earlier event than the one that broke it.
  if (schedule.kind === 'seeded') return yield* [exact, writtenOut(played, null)];
  if (sizeOf(exact) < sizeOf(schedule) || (exact.endAt ?? 0) < (schedule.endAt ?? (failedAt === null ? 0 : Infinity)))
    yield exact;
  const script = schedule.endAt === null ? withCalmOf(schedule, writtenOut(played, null)) : loosened(exact);
  const { decisions, fates, traps, cluster } = script;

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
  if (fates.size > 1) yield { ...script, fates: new Map([...fates].filter(([, fate]) => typeof fate !== 'number')) };
  for (const fewer of withoutChunks([...fates])) yield { ...script, fates: new Map(fewer) };
  yield* plainer(script, requests);
}

/** Changes that leave as many decisions, but make the picture easier to read. */
function* plainer(script: Script, requests: readonly Timed[]): Generator<Script> {
  const { cluster, decisions } = script;
  const indexes = range(cluster.ids.length);
  if (cluster.startsAt.some((at) => at > 0))
    yield { ...script, cluster: { ...cluster, startsAt: indexes.map(() => 0) } };
  if (!cluster.namesNodes && cluster.ids.some((id, index) => id !== index))
    yield { ...script, cluster: { ...cluster, ids: indexes } };
  if (requests.some((one, index) => one.kind === 'request' && one.id !== index + 1)) {
    const numbered = decisions.map((one) => (one.kind === 'request' ? { ...one, id: requests.indexOf(one) + 1 } : one));
    yield { ...script, decisions: numbered };
  }
  for (const [index, { at }] of decisions.entries()) {
    const waitMs = at - (decisions[index - 1]?.at ?? Math.max(...cluster.startsAt));
    for (const keptMs of [usualDelayMs, Math.floor(waitMs / 2)])
      if (waitMs > 4 * usualDelayMs) yield sooner(script, index, waitMs - keptMs);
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

/** The decisions from this index on come so much sooner. */
function sooner(script: Script, from: number, ms: number): Script {
  const decisions = script.decisions.map((one, index) => (index < from ? one : { ...one, at: one.at - ms }));
  return { ...script, decisions };
}

/** A request that names a node would make no sense without it. */
function isNamed({ cluster, decisions }: Script, node: number): boolean {
  const id = new RegExp(`\\b${cluster.ids[node]}\\b`);
  return cluster.namesNodes && decisions.some((one) => one.kind === 'request' && id.test(JSON.stringify(one.given)));
}

function withoutNode(script: Script, gone: number): Script {
  const { ids, tags, startsAt } = script.cluster;
  const without = (list: readonly number[]): number[] => list.toSpliced(gone, 1);
  const decisions = script.decisions.flatMap((one): Timed[] => {
    if (one.kind === 'cut') return [{ ...one, from: nodesWithout(one.from, gone), to: nodesWithout(one.to, gone) }];
    if (!('node' in one)) return [one];
    return one.node === gone ? [] : [{ ...one, node: indexWithout(one.node, gone) }];
  });
  const cluster = { ...script.cluster, ids: without(ids), tags: without(tags), startsAt: without(startsAt) };
  return { ...script, cluster, decisions };
}
