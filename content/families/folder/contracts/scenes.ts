/** The sentences about a kata's scenes, and the budgets that the judge checks in them. */
import type { Budget, Description } from '#contract/folder/description.ts';
import { calmDelayMsMax, sceneLimits } from '#contract/folder/limits.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { duration, hasOperations, sentences } from './terms.ts';

type Scene = NonNullable<Description['scenes']>[string];

const usualSize = ({ nodes: { min, max } }: Description): number => Math.min(max, Math.max(min, 3));

export function sceneSize(description: Description, { nodes = usualSize(description), delayMs }: Scene): string {
  const delay = delayMs === undefined ? `at most ${calmDelayMsMax} ms` : duration(delayMs);
  const size = description.groups ? 'Without' : `It has ${counted(nodes, 'node')}, and without`;
  return `${size} a fault a message takes ${delay}.`;
}

/** `reports` names what the kata has of replies and outputs. */
export const sceneTerms = (description: Description, reports: string): string =>
  sentences(
    'A scene’s size and delay replace the usual ones.',
    hasOperations(description) && 'Any number of its requests may be open at a time.',
    reports !== '' && `It may have ${grouped(sceneLimits.reports)} ${reports}.`,
  );

export function budgetTerms({ scenes }: Description, { scene, cost, per, max, group, fromMs, toMs }: Budget): string {
  const amount = counted(max, cost === 'messages' ? 'message' : 'byte');
  const spends = cost === 'bytesStored' ? 'have' : 'send';
  const of = group === undefined ? '' : ` of “${group}”`;
  const limit = [
    `${per === 'node' ? `each node${of}` : `all nodes${of} together`} may ${spends} at most ${amount}`,
    cost === 'bytesStored' && 'on disk at any time',
    per === 'request' && 'per request',
  ];
  const until = toMs === undefined ? 'on' : `to ${duration(toMs)}`;
  const since = fromMs > 0 || toMs !== undefined ? `, from ${duration(fromMs)} ${until}` : '';
  return `In the scene “${scenes![scene]!.title.replace(/\.$/, '')}”${since}, ${limit.filter(Boolean).join(' ')}.`;
}

export const countsBytes = ({ rules }: Description): boolean =>
  Object.values(rules).some(({ budget }) => budget && budget.cost !== 'messages');

export const messageCounting =
  'Every message counts, even one that is lost or that a node sends to itself, until the time to settle has run out.';

export const byteCounting = 'A value’s bytes are those of its JSON in UTF-8, without spaces.';
