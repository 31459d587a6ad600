/** The sentences that all of a kata's contracts and its fine print share. */
import type { Description } from '#contract/folder/description.ts';
import { getsOperation } from '#contract/folder/groups.ts';
import { calmDelayMsMax, clockLimits, openRequestsMax } from '#contract/folder/limits.ts';
import type { FaultName } from '#contract/folder/stages.ts';
import { counted, grouped } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';

export const hasDisk = ({ faults }: Description): boolean => faults.includes('restarts');

export const hasReplies = ({ operations }: Description): boolean =>
  Object.values(operations).some(({ reply }) => reply !== undefined);

export const hasOperations = ({ operations }: Description): boolean => Object.keys(operations).length > 0;

export const hasScenes = ({ scenes = {} }: Description): boolean => Object.keys(scenes).length > 0;

export const hasOutputs = ({ outputs }: Description): boolean => Object.keys(outputs).length > 0;

/** Joins the sentences that apply. */
export const sentences = (...texts: (string | false | undefined)[]): string => texts.filter(Boolean).join(' ');

export const asSentence = (text: string): string => (/\p{Sentence_Terminal}$/u.test(text) ? text : `${text}.`);

export const listed = (items: readonly (string | false)[], word: 'and' | 'or'): string =>
  items
    .filter(Boolean)
    .join(', ')
    .replace(/, (?!.*, )/, ` ${word} `);

export const duration = (ms: number): string => (ms % 1_000 === 0 ? `${ms / 1_000} s` : `${grouped(ms)} ms`);

export function introduction(description: Description): string {
  const seen = listed(
    [
      hasOperations(description) && 'requests',
      hasReplies(description) && 'replies',
      hasOutputs(description) && 'outputs',
    ],
    'and',
  );
  return `${asSentence(description.title)} You design the messages; the judge sees only ${seen}.`;
}

export const promises = ({ rules }: Description): string[] =>
  Object.values(rules).map(({ title }) => asSentence(title));

/** What the network may do to a message. */
export function fates({ faults }: Description): string {
  const may = (name: FaultName): boolean => faults.includes(name);
  const mishaps = listed(
    [
      (may('loss') || may('partitions')) && 'lost',
      may('reordering') && 'delayed',
      may('duplicates') && 'duplicated',
      may('reordering') && 'overtaken',
    ],
    'or',
  );
  return sentences(
    mishaps === '' ? 'A message is never lost or duplicated on its way.' : `A message may be ${mishaps}.`,
    may('restarts') && 'It may reach a node after its restart.',
    may('partitions') && 'The network may split.',
    !may('reordering') && 'Each link keeps its messages in order.',
  );
}

/** What may happen to a node. Empty if nothing can. */
export function nodeFaults(description: Description): string {
  const { faults, groups = {} } = description;
  const spared = Object.keys(groups).filter((name) => groups[name]!.survivors === 'all');
  const mayAnyCrash = !description.groups || spared.length < Object.keys(groups).length;
  const who = mortals(description);
  return sentences(
    spared.length > 0 && `The nodes of ${groupNames(spared)} never crash.`,
    faults.includes('restarts') &&
      mayAnyCrash &&
      `Any ${spared.length > 0 ? 'other ' : ''}node may crash at any moment, even between two calls. It restarts with only what it saved.`,
    faults.includes('crashes') && who !== '' && `${who} may crash for good, even between two sends.`,
    faults.includes('pauses') && 'A node may pause, and its messages and timers then wait for it.',
  );
}

/** Who may crash for good. Empty if no group can spare a node. */
function mortals({ groups, survivors: usual }: Description): string {
  if (!groups) return usual === 'majority' ? 'A minority of the nodes' : 'All nodes but one';
  const shares = Object.entries(groups).flatMap(([name, { size, survivors = usual }]) => {
    const count = { all: 0, majority: Math.floor((size - 1) / 2), any: size - 1 }[survivors];
    return count === 0 ? [] : `${counted(count, 'node')} of ${groupNames([name])}`;
  });
  return shares.length === 0 ? '' : `Up to ${listed(shares, 'and')}`;
}

/** Every language spells a group as this string. */
const groupNames = (names: readonly string[]): string =>
  listed(
    names.map((name) => `“${name}”`),
    'and',
  );

/** Empty unless clocks may be wrong. */
export function wrongClocks({ faults }: Description): string {
  if (!faults.includes('clocks')) return '';
  const ahead = `${clockLimits.offsetMsMax / minuteMs} minutes ahead`;
  return `A node’s clock may start up to ${ahead}, and run up to ${clockLimits.driftMax * 100} % fast or slow at a steady rate. Its timers follow it. It stays wrong when the other faults stop, and the time to settle is true time.`;
}

export function requests({ faults }: Description): string {
  return sentences(
    'A node may have several requests open, and each gets at most one reply.',
    faults.includes('restarts') &&
      'A crash cancels its node’s requests and timers, and a later reply to such a request is ignored.',
  );
}

export const requestIds = 'is a positive integer that no other request has, on any node. Their order means nothing.';

export const delays = ({ faults }: Description): string =>
  sentences(
    `Without a fault, a message takes at most ${calmDelayMsMax} ms.`,
    faults.includes('reordering') && 'A slower one is a fault until it arrives.',
  );

export function sizes(description: Description): string {
  const { min, max } = description.nodes;
  const count = max === 1 ? 'is 1 node' : `are ${min === max ? max : `${min} to ${max}`} nodes`;
  const open = `, and at most ${openRequestsMax} requests are ${hasReplies(description) ? 'open' : 'unfinished'} at a time`;
  return sentences(`There ${count}${hasOperations(description) ? open : ''}.`, groupSizes(description));
}

function groupSizes(description: Description): string {
  const groups = Object.entries(description.groups ?? {});
  if (groups.length === 0) return '';
  const members = groups.map(([name, { size }]) => `${groupNames([name])} has ${size}`);
  const limits = groups.flatMap(([name, group]) => {
    const all = Object.keys(description.operations);
    const own = all.filter((operation) => getsOperation(group, operation));
    if (own.length === all.length) return [];
    return `The nodes of ${groupNames([name])} get ${own.length === 0 ? 'no requests' : `only requests to ${listed(own, 'and')}`}.`;
  });
  return sentences(
    `They form groups: ${listed(members, 'and')}.`,
    ...limits,
    hasOperations(description) &&
      limits.length < groups.length &&
      `Any ${limits.length > 0 ? 'other ' : ''}node may get any request.`,
  );
}

/** The most nodes that any execution has. */
export const largestCluster = ({ nodes, scenes = {} }: Description): number =>
  Math.max(nodes.max, ...Object.values(scenes).map((scene) => scene.nodes ?? 0));

export const copies = (description: Description): string =>
  `A node may send to itself. The judge copies what is sent${hasDisk(description) ? ' and saved' : ''}, and never calls a node from inside another call.`;

export function settling(description: Description): string {
  const last = hasOperations(description) ? 'fault or request' : 'start or fault';
  return `Faults stop in the end. Nodes then have ${duration(description.settleMs)} to settle, from the last ${last}.`;
}

/** The paragraphs of a contract's first comment that follow its promises. */
export const conditions = (description: Description): string[] =>
  [
    sentences(nodeFaults(description), hasReplies(description) && requests(description)),
    sentences(settling(description), delays(description), sizes(description), copies(description)),
    wrongClocks(description),
    hasScenes(description) && 'The task’s fine print lists scenes, which may have other sizes, delays and limits.',
  ].filter((text): text is string => !!text);

export const starts = (description: Description): string =>
  hasDisk(description) ? 'at the first start and after every crash' : 'once, when the node starts';

export const peers = ({ nodes, scenes = {} }: Description): string =>
  `other nodes’ ids: not necessarily 0 … n − 1${nodes.min === 1 || Object.values(scenes).some((scene) => scene.nodes === 1) ? ', and perhaps none' : ''}.`;

export const groups =
  'each group’s ids, by the group’s name. They include this node’s id, and have the same order on every node.';

export const clock = ({ faults }: Description): string =>
  faults.includes('clocks')
    ? 'Milliseconds since this node last started, by its own clock, plus that clock’s offset. Nodes’ clocks disagree.'
    : 'Milliseconds since this node last started. Nodes start at different times, so their clocks disagree.';

/** They stand in for a missing `doc`. */
export const anyOperation = 'A client’s request.';
export const anyOutput = 'An output for this node’s application.';
