/** Words for the events of the nodes, the service and the resource. */
import { capitalised, enumerated, inLine, member } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import type { EventWords } from '#content/words/telling.ts';
import { faults, isNodeFault } from '#contract/verdict/faults.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { causeOf, type Action, actionsOf, type Nouns, refuses, serviceLane, textOf, tokenOf } from './facts.ts';

export function eventWords(scene: Scene, nouns: Nouns, index: number): EventWords {
  const event = scene.trace.events[index]!;
  const service = serviceLane(scene.trace);
  if (event.node < service) return ofNode(event, nouns);
  return event.node === service ? ofService(event, scene, nouns) : ofResource(event, scene);
}

/** A clause for the list. If a diagram labels the action, the label and its brief form follow. */
type Said = [clause: string, label?: string, brief?: string];

function wordsFrom(action: string, said: readonly Said[]): EventWords {
  const labelled = said.filter(([, label]) => label !== undefined).slice(-2);
  return {
    action,
    outcome: said.flatMap(([clause]) => clause || []).join(', '),
    label: labelled.map(([, label]) => label!),
    brief: labelled.at(-1)?.[2] ?? labelled.at(-1)?.[1] ?? '',
  };
}

function nodeAction({ kind, what }: Action, event: TraceEvent): Said[] {
  switch (kind) {
    case 'lead':
      return [[`leads with token ${what}`, `leads, token ${what}`, `leads, ${what}`]];
    case 'follow':
      return [['steps down', 'steps down']];
    case 'stopped':
      return [['has stopped', 'stopped']];
    case 'escaped':
      return [[`does not catch ${what}`, 'uncaught error', 'error']];
    case 'request':
      return [[`calls ${what}`]];
    // The message has said so already.
    case 'told':
      return event.message ? [] : [[`is told ${what}`, what]];
    case 'rejected':
      return event.message ? [] : [[what.replace(' ', ' fails with '), what.replace(/ .*/, ' fails')]];
    default:
      return [];
  }
}

function ofNode(event: TraceEvent, { service }: Nouns): EventWords {
  const { kind, message, sent = [] } = event;
  const calls = sent.filter(({ body }) => member(body, 'kind') === 'call').slice(0, 4);
  const said = [
    ...actionsOf(event).flatMap((action) => nodeAction(action, event)),
    ...calls.map((call): Said => [`sends ${textOf(call)}${call.arrives?.length === 0 ? ' (lost)' : ''}`]),
  ];
  const as = (action: string, label?: string) => wordsFrom(action, [['', label], ...said]);
  if (isNodeFault(kind)) return as(capitalised(faults[kind].verb), faults[kind].verb);
  if (kind === 'drop') return as('A message is lost');
  if (message) {
    const isAnswer = member(message.body, 'kind') === 'answer';
    const action = isAnswer ? `Gets the answer to ${inLine(member(message.body, 'name'), 20)}` : 'Gets a watch event';
    return wordsFrom(action, [[`“${textOf(message)}”`], ...said]);
  }
  const token = tokenOf(event);
  switch (causeOf(event)) {
    case 'start':
      return as('Starts');
    case 'stop':
      return as('Is told to stop', 'stop()');
    // An outline leaves the message out.
    case 'message':
      return as(`Hears from ${service}`);
    case 'timer':
      return as('Its timer fires');
    case 'broken':
      return as('Loses a connection');
    case 'cut':
      return { ...as(`Is cut off from ${service}`), brief: 'cut off' };
    case 'heal':
      return as(`Reaches ${service} again`);
    case 'deadline':
      return token === null ? as('Does not lead') : as(`Still leads with token ${token}`, 'still leads');
    default:
      return as('Its client library acts');
  }
}

function ofService(event: TraceEvent, { names }: Scene, { hold }: Nouns): EventWords {
  const { message, sent = [], ledger } = event;
  const expires = causeOf(event) === 'expiry';
  const changes = actionsOf(event).map(({ kind, what }): Said => {
    if (kind === 'began') return [`${hold} ${what} begins`];
    const verb = expires ? 'expires' : 'ends';
    if (kind === 'ended') return [`${hold} ${what} ${verb}`, `${hold} ${what} ${verb}`, `${what} ${verb}`];
    const done = kind === 'made' ? 'created' : kind === 'removed' ? 'deleted' : 'overwritten';
    return expires ? [`${what} is ${done}`] : [`${what} is ${done}`, `${inLine(what, 12)} ${done}`, done];
  });
  const woken = sent.filter(({ body }) => member(body, 'kind') === 'notice').map(({ to }) => names.inText(to));
  const answer = sent.find(({ body }) => member(body, 'kind') === 'answer');
  const said: Said[] = [...changes];
  if (woken.length > 0) said.push([`notifies ${enumerated([...new Set(woken)])}`]);
  if (answer) said.push([`answers “${inLine(answer.type, 40)}”${answer.arrives?.length === 0 ? ' (lost)' : ''}`]);
  // The call's own label says what changed.
  if (message)
    return { ...wordsFrom(`Serves ${names.inText(message.from)}: ${inLine(message.type, 40)}`, said), label: [] };
  if (expires) return wordsFrom(`Finds a ${hold} that has run out`, said);
  if (causeOf(event) !== 'neighbour') return wordsFrom('The execution ends', []);
  const call = inLine(ledger?.['call'] ?? 'call', 24);
  return { ...wordsFrom(`Serves another client: ${call}`, said), label: ['another client:', call], brief: call };
}

function ofResource({ message, state }: TraceEvent, { names }: Scene): EventWords {
  const token = inLine(member(message?.body, 'token'), 16);
  const greatest = inLine(state['greatest'], 16);
  const write = `a write with token ${token}${message ? ` from ${names.inText(message.from)}` : ''}`;
  return message && refuses(message)
    ? {
        action: `Refuses ${write}`,
        outcome: `it has seen token ${greatest}`,
        label: [`refuses ${token}`, `has seen ${greatest}`],
        brief: `refuses ${token}`,
      }
    : { action: `Accepts ${write}`, outcome: '', label: [`accepts ${token}`], brief: `accepts ${token}` };
}
