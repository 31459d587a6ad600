/** Turns a folder's execution into an opening's steps. The trace comes from a solution's isolate, so it is hostile. Pure. */
import { openingEvents } from '#contract/folder/opening.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import type { Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import { listed } from '../families/folder/words/actions.ts';
import { delaysOf } from '../families/folder/words/delays.ts';
import { notesOf } from '../families/folder/words/notes.ts';
import { callText, valueText } from '../families/folder/words/values.ts';
import { inLine } from '../words/reading.ts';
import type { OpeningExample } from './opening.ts';

/** The characters for one call or value. */
const valueMost = 32;
const stepsMost = 8;

/**
 * Keeps only what nodes and clients exchange. It lists those fields, so that a trace's new ones stay private by default.
 * A disk holds the solution's variables, so a save keeps only the clients' values among them.
 */
export function withoutCode({ nodes, groups, cuts, scene, events }: Trace): Trace {
  const given = events
    .flatMap((event) => notesOf(event).request?.arguments ?? [])
    .filter((one) => typeof one === 'string');
  const shown = events.slice(0, openingEvents.max).map(({ at, node, kind, message, sent, ledger = {} }): TraceEvent => {
    const notes = Object.entries(ledger).filter(([name]) => publicNotes.includes(name));
    const saved = JSON.stringify(ledger.saved);
    if (saved) notes.push(['saved', given.filter((value) => saved.includes(JSON.stringify(value)))]);
    return { at, node, kind, message, sent, state: {}, ...(notes.length > 0 && { ledger: Object.fromEntries(notes) }) };
  });
  return { nodes, groups, cuts, scene, clients: true, events: shown };
}

const publicNotes = ['request', 'replies', 'outputs', 'savedLate', 'cancelled', 'forGood'];

/** The kit's own title and steps. */
export function narrateFolder(trace: Trace): OpeningExample {
  const sentences = eventSentences(trace);
  const steps = keyEvents(trace).map((event) => ({ event, sentence: sentences[event]! }));
  return { caption: title(trace), steps, trace };
}

function title(trace: Trace): string {
  const { nodes, scene, events } = trace;
  if (scene !== undefined) return scene;
  const requests = events.filter((event) => notesOf(event).request).length;
  const parts = [
    counted(nodes, 'node'),
    requests > 0 && counted(requests, 'request'),
    events.some(({ kind }) => kind === 'crash') && 'a crash',
    events.some(({ sent }) => sent?.some(isLost)) && 'a lost message',
    delaysOf(trace).slow.size > 0 && 'a slow message',
  ];
  return withAnd(parts.filter((part) => part !== false));
}

const isLost = ({ arrives }: TraceMessage): boolean => arrives?.length === 0;

/** What clients see and what goes wrong come first. Then come outputs, and each type's first message, and then any that fit. */
function keyEvents(trace: Trace): number[] {
  const { slow, lateAt } = delaysOf(trace);
  const types = new Set<string | undefined>();
  const ranks = trace.events.map((event, index) => {
    const { kind, sent = [] } = event;
    const { request, replies, outputs } = notesOf(event);
    const isNewType = sent.some(({ type }) => !types.has(type));
    for (const { type } of sent) types.add(type);
    const isFault = kind === 'crash' || lateAt.has(index) || sent.some((one) => isLost(one) || slow.has(one.id));
    if (index === 0 || index === trace.events.length - 1) return 0;
    if (request || replies.length > 0 || isFault) return 1;
    if (outputs.length > 0 || isNewType || kind === 'restart') return 2;
    return sent.length > 0 && outline(event) !== outline(trace.events[index - 1]!) ? 3 : undefined;
  });
  const ranked = [0, 1, 2, 3].flatMap((rank) => [...ranks.keys()].filter((index) => ranks[index] === rank));
  return ranked.slice(0, stepsMost).sort((one, other) => one - other);
}

/** Nodes often do the same one after another, and one step tells that. */
const outline = ({ kind, message, ledger = {} }: TraceEvent): string =>
  [kind, message?.type, Object.keys(ledger)].join();

/** By event. Code is in backticks. */
export function eventSentences(trace: Trace): string[] {
  const { slow, lateAt } = delaysOf(trace);
  const call = (one: Parameters<typeof callText>[1]): string => code(callText(trace, one, valueMost));
  return trace.events.map((event, index) => {
    const { node, kind, message, sent = [] } = event;
    const { request, replies, outputs, saved, savedLate, forGood } = notesOf(event);
    const occasion = request
      ? `gets the request ${call(request)}`
      : kind === 'receive' && message
        ? `${lateAt.has(index) ? 'at last ' : ''}receives ${named(message)} from ${someNodes([message.from], node)}`
        : `${occasions[kind] ?? 'acts'}${forGood ? ' for good' : ''}`;
    const saves = saved === undefined ? [] : ['saves to its disk'];
    const actions = [
      ...(savedLate ? [] : saves),
      ...(outputs.length > 0 ? [`calls ${listed(outputs.map(call))}`] : []),
      ...[...Map.groupBy(sent, named)].map(([name, alike]) => `sends ${name} to ${receivers(alike)}`),
      ...replies.map((reply) => {
        const value = reply.value === null ? '' : ` with ${code(valueText(trace, reply.value, valueMost))}`;
        return `answers${request && request.id === reply.id ? '' : ` ${call(reply)}`}${value}`;
      }),
      ...(savedLate ? saves : []),
    ];
    const last = actions.length > 1 ? `, and ${actions.pop()}` : '';
    const did = actions.length > 0 ? ` It ${actions.join(', ')}${last}.` : '';
    const troubles =
      met(sent.filter(isLost), 'lost') +
      met(
        sent.filter(({ id }) => slow.has(id)),
        'slow',
      );
    return `Node ${node} ${occasion}.${did}${troubles}`;
  });
}

function met(messages: readonly TraceMessage[], fate: string): string {
  if (messages.length === 0) return '';
  const [noun, verb] = messages.length > 1 ? ['messages', 'are'] : ['message', 'is'];
  return ` The ${noun} to ${receivers(messages)} ${verb} ${fate}.`;
}

const occasions: Partial<Record<TraceEvent['kind'], string>> = {
  start: 'starts',
  timer: 'wakes on a timer',
  crash: 'crashes',
  restart: 'restarts',
  pause: 'is paused',
  resume: 'resumes',
};

const code = (text: string): string => `\`${text.replaceAll('`', '′')}\``;

const named = ({ type }: TraceMessage): string => (type ? code(inLine(type, valueMost)) : 'a message');

const receivers = (messages: readonly TraceMessage[]): string =>
  someNodes([...new Set(messages.map(({ to }) => to))], messages[0]!.from);

const someNodes = (nodes: readonly number[], own: number): string =>
  nodes.length > 1
    ? `nodes ${listed(nodes.toSorted((one, other) => one - other).map(String))}`
    : nodes[0] === own
      ? 'itself'
      : `node ${nodes[0]}`;
