/** The schedules of a step's check. They are the same for every verdict, so `kata check` has tried each of them. */
import { range } from '#content/families/cluster/world/quiet-world.ts';
import type { Description } from '#contract/folder/description.ts';
import { stagesFor } from '#contract/folder/stages.ts';
import { type FolderCheck, schedulesPerCheck } from '#contract/folder/steps.ts';
import { isGoal } from '#contract/verdict/stages.ts';
import type { Request } from '../play/clients.ts';
import type { Played } from '../play/findings.ts';
import type { SceneSchedule } from './scenes.ts';
import { type Seeded, usualSizeOf } from './seeded.ts';

/** Unless the check names a size, every other schedule has the usual one, and the rest go through all. */
export function schedulesOfCheck(
  description: Description,
  { stage, nodes, requests, scene }: FolderCheck,
): (Seeded | SceneSchedule)[] {
  if (scene !== undefined) return [{ kind: 'scene', id: scene }];
  const stages = stagesFor(description.faults);
  const { min, max } = description.nodes;
  return range(schedulesPerCheck).map((nth) => ({
    kind: 'seeded',
    stage: isGoal(stage) ? stages.length - 1 : stages.findIndex(({ id }) => id === stage),
    style: 'short',
    size: nodes ?? (nth % 2 === 0 ? usualSizeOf(description) : min + ((nth >> 1) % (max - min + 1))),
    seed: nth,
    ...(requests !== undefined && { requests }),
  }));
}

/**
 * Whether a shrunk execution still keeps apart the rounds of requests that a check lists. If they overlapped, it would
 * show a failure that only a later step mends.
 */
export function keepsRoundsApart(smaller: Played, original: Played): boolean {
  const requests = original.execution.clients.entries.filter(({ witnessed }) => witnessed.kind === 'request');
  // A round's requests come at the same time.
  const times = new Map(requests.map(({ request, witnessed }) => [request!.decision.name, witnessed.at]));
  const roundTime = ({ decision }: Request) => times.get(decision.name);
  const open = new Set<Request>();
  for (const { witnessed, request, cancelled = [] } of smaller.execution.clients.entries) {
    for (const closed of witnessed.kind === 'reply' ? [request!] : cancelled) open.delete(closed);
    if (witnessed.kind !== 'request') continue;
    if (open.values().some((other) => roundTime(other) !== roundTime(request!))) return false;
    if (request!.decision.operation.reply) open.add(request!);
  }
  return true;
}
