/** Words for a clocks trace: what a process did, and its clocks beside the expected ones. */
import { isUnreceived } from '#content/words/passages.ts';
import { inLine, textIn } from '#content/words/reading.ts';
import { before, type Scene } from '#content/words/scene.ts';
import type { KataTelling } from '#content/words/telling.ts';
import type { TraceEvent } from '#contract/verdict/trace.ts';
import { brokenClocks } from './broken.ts';
import { isCorrupted } from './corrupted.ts';
import { lamportIn, lamportInShort, stampInFull, stampInShort, vectorIn } from './stamps.ts';

export function clocksTelling(scene: Scene): KataTelling {
  const { trace, names, causes, rule: shown } = scene;
  // A rule about Lamport time needs Lamport time in its labels.
  const inShort = shown?.startsWith('lamport-') ? lamportInShort : stampInShort;
  const receives = causes.map((index) => trace.events[index]).filter((event) => event?.kind === 'receive');
  const citedMessages = new Set(receives.map((event) => event?.message?.id));
  const corrupted = isCorrupted(scene);
  return {
    event(index) {
      const event = trace.events[index]!;
      const label = corrupted && event.ledger ? corruptedLabelOf(event) : labelOf(event, inShort);
      if (showsBoth(scene, index)) label.push(lamportInShort(event.state));
      const paired = pairedTicks(event);
      if (paired) label.push(`paired with ${paired}`);
      const waits = shown !== undefined && isUnreceived(event);
      const truth = event.ledger && stampInFull(event.ledger);
      const stamp = stampInFull(event.state);
      return {
        action: actionOf(event, names.inText),
        outcome: [
          stamp,
          truth && `${corrupted ? 'the judge corrupted it from' : 'should be'} ${truth}`,
          paired && `your code pairs it with ${paired}`,
        ]
          .filter(Boolean)
          .join('; '),
        label: waits ? [...label, 'sent, not received'] : label,
        brief: waits ? `${inShort(event.state)}, sent` : inShort(event.state),
      };
    },
    // The stamp that a cited receive got distinguishes a wrong merge from a wrong send.
    message({ id, body }) {
      const carried = citedMessages.has(id) ? inShort(body) : '';
      return carried === '' ? null : { label: `carries ${carried}`, brief: carried };
    },
    breach(rule, index) {
      const other = causes.find((cause) => cause !== index);
      const tick = {
        event: trace.events[index]!,
        other: other === undefined ? null : trace.events[other]!.at,
        earlier: before(scene, index),
      };
      return Object.hasOwn(brokenClocks, rule) ? brokenClocks[rule]!(tick) : null;
    },
  };
}

/** In a passed step's sample: the earlier events that the program's answer pairs this one with. Empty if there are none. */
function pairedTicks({ state: { pairedWith } }: TraceEvent): string {
  if (!Array.isArray(pairedWith) || pairedWith.length === 0) return '';
  return `${pairedWith.length > 1 ? 'ticks' : 'tick'} ${pairedWith.map(Number).join(', ')}`;
}

/** An opening cites correct events without a broken rule, and its sentences are about both clocks. */
function showsBoth({ trace, rule, cited }: Scene, index: number): boolean {
  const { state, ledger } = trace.events[index]!;
  return rule === undefined && cited.has(index) && !ledger && vectorIn(state) !== null && lamportIn(state) !== null;
}

function actionOf({ kind, message }: TraceEvent, nameOf: (node: number) => string): string {
  switch (kind) {
    case 'send':
      return message ? `Sends a message to ${nameOf(message.to)}` : 'Sends a message';
    case 'receive':
      return message ? `Receives a message from ${nameOf(message.from)}` : 'Receives a message';
    case 'start':
      return 'Starts';
    default:
      return 'Has a local event';
  }
}

/** Shows the clock that the judge falsified. */
const corruptedLabelOf = ({ state, ledger }: TraceEvent): string[] => [
  vectorIn(state) === vectorIn(ledger) ? lamportInShort(state) : stampInShort(state),
  'corrupted by judge',
];

/** Shows both values if the judge disagrees: "[2,0]", "should be [2,1]". */
function labelOf({ state, ledger }: TraceEvent, inShort: (stamp: unknown) => string): string[] {
  const stopped = textIn(ledger, 'stopped');
  if (stopped !== null) return ['unreadable', inLine(stopped, 24)];
  const own = inShort(state);
  if (!ledger) return own ? [own] : [];
  if (inShort === lamportInShort || vectorIn(state) === vectorIn(ledger))
    return [`Lamport ${lamportIn(state)}`, `should be ${lamportIn(ledger)}`];
  return [own, `should be ${inShort(ledger)}`];
}
