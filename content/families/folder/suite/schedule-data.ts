/** A schedule as a counterexample stores it, and back. The data may come from a user's file. */
import { calmDelayMsMax, clockLimits, nodesMax, valueUnitsMax } from '#contract/folder/limits.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import { checkRequestsMax, roundsOf } from '#contract/folder/steps.ts';
import type { PlanSource } from '#contract/judge/suite-link.ts';
import type { ScheduleEntry } from '#contract/verdict/verdict.ts';
import { atMost, cannotReplay, type Entry, type Range, uint32 } from '#grader/kit/world/schedule-data.ts';
import type { Clock } from '#grader/sim/world/schedule.ts';
import { type Asked, misfitOf } from './author/signatures.ts';
import { askedNodes } from './author/groups.ts';
import { nameMax } from './play/names.ts';
import type { Kata } from './play/context.ts';
import {
  type Cluster,
  type DownMs,
  type Fate,
  faultsIn,
  type RequestDecision,
  type Script,
  type Timed,
  type Trap,
} from './play/script.ts';
import type { Order } from './play/order.ts';
import { requestsMax } from './schedules/random/traffic.ts';
import type { SceneSchedule } from './schedules/scenes.ts';
import { type Seeded, type Style, styles } from './schedules/seeded.ts';

const time: Range = [0, 1_000_000];
const name: Range = [0, nameMax];
const tagsMax = nodesMax.inGroups;
const anyId: Range = [0, 1_000];
const decisionsMax = 10_000;
/** An older verdict that stood before shrinking may name a style that has been replaced since. */
const successors: Record<string, Style> = {
  chain: 'leaders',
  siege: 'partition',
  relay: 'cascade',
  marathon: 'sequence',
};

export function asData(schedule: Script | Seeded | Order | SceneSchedule): ScheduleEntry[] {
  if (schedule.kind === 'order') throw new Error('An order must be written out before it is stored.');
  if (schedule.kind !== 'script') return [{ ...schedule }];
  const { cluster, decisions, fates, traps, endAt } = schedule;
  const { ids, tags, startsAt, seed, namesNodes, clocks = [], source } = cluster;
  const lists = { ids: [...ids], tags: [...tags], startsAt: [...startsAt] };
  return [
    { kind: 'cluster', ...lists, seed, namesNodes, ...(endAt !== null && { endAt }) },
    ...(source ? [sourceAsData(source)] : []),
    ...clocks.map((clock) => ({ kind: 'clock', ...clock })),
    ...decisions.map(decisionAsData),
    ...[...traps].map(([event, { calls, downMs }]) => ({ kind: 'trap', event, calls, ...downAsData(downMs) })),
    ...[...fates].map(([message, fate]): ScheduleEntry =>
      typeof fate === 'number' ? { kind: 'delay', message, ms: fate } : { kind: fate, message },
    ),
  ];
}

const sourceAsData = (source: PlanSource): ScheduleEntry => ({
  kind: 'clients',
  seed: source.seed,
  nodes: [...source.nodes],
  ...(source.scene === undefined ? { targets: [...source.targets] } : { scene: source.scene }),
});

/** A crash without a time is for good. */
const downAsData = (downMs: DownMs): Record<string, number> => (downMs === Infinity ? {} : { downMs });

function decisionAsData(decision: Timed): ScheduleEntry {
  if (decision.kind === 'request')
    return { ...decision, operation: decision.operation.name, given: JSON.stringify(decision.given) };
  if (decision.kind === 'cut') return { ...decision, from: [...decision.from], to: [...decision.to] };
  if (decision.kind !== 'crash') return { ...decision };
  return { kind: 'crash', at: decision.at, node: decision.node, ...downAsData(decision.downMs) };
}

/** Throws through `cannotReplay`, also if the schedule has a fault that the kata does not. */
export function fromData(kata: Kata, [head, ...entries]: readonly Entry[]): Script | Seeded | SceneSchedule | null {
  const { faults, nodes } = kata.description;
  if (head?.kind === 'scene') return { kind: 'scene', id: readSceneId(kata, head, 'id') };
  if (head?.kind === 'seeded') {
    const stage = head.integer('stage', [0, stagesFor(faults).length - 1]);
    const size = head.integer('size', [nodes.min, nodes.max]);
    const named = head.oneOf('style', [...styles, ...Object.keys(successors)]);
    const style = successors[named] ?? (named as Style);
    const listed = head.has('requests') && { requests: readRequests(kata, head) };
    const workload = head.has('workload') && { workload: readWorkload(kata, head, 'workload') };
    return { kind: 'seeded', stage, size, style, seed: head.integer('seed', uint32), ...listed, ...workload };
  }
  if (head?.kind !== 'cluster') return null;
  const cluster = readCluster(kata, head);
  const clocks: Clock[] = [];
  const decisions: Timed[] = [];
  const fates = new Map<number, Fate>();
  const traps = new Map<number, Trap>();
  for (const entry of entries) {
    const { kind } = entry;
    if (kind === 'slow' || kind === 'lost') fates.set(entry.integer('message', name), kind);
    else if (kind === 'delay') fates.set(entry.integer('message', name), entry.integer('ms', [1, calmDelayMsMax]));
    else if (kind === 'clock') clocks.push(readClock(entry));
    else if (kind === 'clients') cluster.source = readSource(kata, entry);
    else if (kind === 'trap')
      traps.set(entry.integer('event', name), { calls: entry.integer('calls', uint32), downMs: readDown(entry) });
    else decisions.push(readDecision(kata, entry, [0, cluster.ids.length - 1]));
  }
  if (clocks.length > 0 && clocks.length !== cluster.ids.length)
    cannotReplay('it needs a clock for each node, or none');
  if (clocks.length > 0) cluster.clocks = clocks;
  for (const one of decisions) if (one.kind === 'request') checkRequest(kata, cluster, one);
  atMost(decisionsMax, 'decisions', decisions);
  const ids = atMost(
    requestsMax,
    'requests',
    decisions.flatMap((one) => (one.kind === 'request' ? [one.id] : [])),
  );
  if (new Set(ids).size < ids.length) cannotReplay('two requests have the same id');
  if (decisions.some(({ at }, index) => at < (decisions[index - 1]?.at ?? 0)))
    cannotReplay('its times are out of order');
  const endAt = head.has('endAt') ? head.integer('endAt', time) : null;
  const script: Script = { kind: 'script', cluster, decisions, fates, traps, endAt };
  for (const fault of faultsIn(script, faults)) if (!faults.includes(fault)) cannotReplay(`this kata has no ${fault}`);
  return script;
}

function readSceneId({ description: { scenes = {} } }: Kata, entry: Entry, field: string): string {
  const id = entry.text(field, 40);
  return Object.hasOwn(scenes, id) ? id : entry.refuse('this kata has no such scene');
}

function readWorkload(kata: Kata, entry: Entry, field: string): string {
  const id = readSceneId(kata, entry, field);
  return kata.description.scenes![id]!.workload ? id : entry.refuse('that scene is no workload');
}

function readClock(entry: Entry): Clock {
  const { offsetMsMax, driftMax } = clockLimits;
  return {
    offsetMs: entry.integer('offsetMs', [0, offsetMsMax]),
    rate: entry.number('rate', [1 - driftMax, 1 + driftMax]),
  };
}

function readSource(kata: Kata, entry: Entry): PlanSource {
  const { min, max } = kata.description.nodes;
  const common = { seed: entry.integer('seed', uint32), nodes: entry.integers('nodes', anyId, [min, max]) };
  if (entry.has('scene')) return { ...common, scene: readWorkload(kata, entry, 'scene') };
  const targets = entry.integers('targets', anyId, [1, 2 * requestsMax]);
  return targets.every((id) => common.nodes.includes(id))
    ? { ...common, targets }
    : entry.refuse('a target is no node');
}

function checkRequest({ description }: Kata, { ids, source }: Cluster, request: RequestDecision): void {
  if (!askedNodes(description, ids.length, request.operation.name).includes(request.node))
    cannotReplay('a request goes to a group that does not get it');
  const planned = !source ? 0 : source.scene === undefined ? source.targets.length : requestsMax;
  if (request.reacts && request.name >= planned) cannotReplay('a request belongs to no client');
}

function readRequests({ signatures }: Kata, head: Entry): string {
  const requests = head.text('requests', 1_000);
  const operations = atMost(checkRequestsMax, 'requests', roundsOf(requests).flat());
  return operations.every((one) => signatures.operations.has(one)) ? requests : head.refuse('an operation is unknown');
}

function readCluster({ description: { nodes } }: Kata, head: Entry): Cluster {
  const ids = head.integers('ids', anyId, [nodes.min, nodes.max]);
  const size: Range = [ids.length, ids.length];
  const tags = head.integers('tags', [0, tagsMax - 1], size);
  if ([ids, tags].some((list) => new Set(list).size < ids.length)) head.refuse('two nodes have the same id or tag');
  const startsAt = head.integers('startsAt', time, size);
  return { ids, tags, startsAt, seed: head.integer('seed', uint32), namesNodes: head.boolean('namesNodes') };
}

const readDown = (entry: Entry): DownMs => (entry.has('downMs') ? entry.integer('downMs', time) : Infinity);

function readDecision(kata: Kata, entry: Entry, nodes: Range): Timed {
  const { kind } = entry;
  const at = (): number => entry.integer('at', time);
  const struck = (): { at: number; node: number } => ({ at: at(), node: entry.integer('node', nodes) });
  const side = (field: string): number[] => entry.integers(field, nodes, [0, tagsMax]);
  switch (kind) {
    case 'request':
      return {
        kind,
        ...struck(),
        name: entry.integer('name', name),
        id: entry.integer('id', [1, nameMax]),
        ...readAsked(kata, entry),
        ...(entry.has('reacts') && entry.boolean('reacts') && { reacts: true }),
      };
    case 'release':
    case 'repeat':
      return { kind, at: at(), message: entry.integer('message', name) };
    case 'crash':
      return { kind, ...struck(), downMs: readDown(entry) };
    case 'pause':
      return { kind, ...struck(), ms: entry.integer('ms', time) };
    case 'cut':
      return {
        kind,
        at: at(),
        from: side('from'),
        to: side('to'),
        isMutual: entry.boolean('isMutual'),
        ms: entry.integer('ms', time),
      };
    case 'calm':
      return { kind, at: at() };
    default:
      return entry.unexpected();
  }
}

function readAsked({ signatures: { operations } }: Kata, entry: Entry): Asked {
  const operation = operations.get(entry.oneOf('operation', [...operations.keys()]))!;
  const given = parsed(entry.text('given', valueUnitsMax));
  if (!Array.isArray(given) || given.length !== operation.parameters.length)
    return entry.refuse(`given must be the JSON of a list of ${operation.parameters.length} arguments`);
  const misfit = misfitOf(operation, given);
  return misfit === undefined ? { operation, given } : entry.refuse(misfit);
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
