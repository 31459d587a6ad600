/**
 * An execution as a mere order of events. A script says when each thing happens and names each message after its causes,
 * so it falls apart if a heartbeat goes or a time-out moves. An order survives that, as in DEMi (Scott et al. 2016).
 * It lives only while the judge shrinks: what is stored is the script that it led to.
 */
import type { FaultName } from '#contract/folder/stages.ts';
import { typeAndBody } from './clipped.ts';
import type { Played } from './findings.ts';
import type { Letter, Turn } from './context.ts';
import { type Cluster, crashAs, type DownMs, type RequestDecision } from './script.ts';
import { storyUpTo } from './trace.ts';

/** `event` and `sentIn` are indexes in the execution that the step comes from. */
export type Step = { event: number; node: number } & (
  | { kind: 'receive'; from: number; sentIn: number; type: string; isRepeat: boolean }
  /** `type` is that of the first message that it sends. */
  | { kind: 'timer'; type: string }
  | { kind: 'request'; request: RequestDecision }
  | { kind: 'crash'; downMs: DownMs }
);

/** Every message is slow, and arrives only if a step says so. */
export interface Order {
  kind: 'order';
  cluster: Cluster;
  steps: readonly Step[];
}

/** The type that a diagram shows, or else the names of its fields. Empty only if there is no message. */
export function messageType(letter: Letter | undefined): string {
  if (!letter) return '';
  if (letter.clipped) return letter.clipped.type ?? '{}';
  const { type, body } = typeAndBody(letter.flight.message);
  return type || `{${typeof body === 'object' && body && !Array.isArray(body) ? Object.keys(body).join() : ''}}`;
}

export function stepsIn(played: Played): Step[] {
  const { execution, turns } = played;
  const { mail, clients, decided, sprung } = execution;
  const requests = clients.entries.filter(({ witnessed }) => witnessed.kind === 'request');
  const received = new Set<Letter>();
  function asStep({ event, node, at, kind, sent, received: flight }: Turn): Step | undefined {
    if (flight) {
      const letter = mail.letters[flight.id]!;
      const isRepeat = received.has(letter);
      received.add(letter);
      const type = messageType(letter);
      return { event, node, kind: 'receive', from: flight.from, sentIn: letter.event, type, isRepeat };
    }
    if (kind === 'timer') return { event, node, kind, type: messageType(sent[0] && mail.letters[sent[0].id]) };
    if (kind === 'local') {
      const request = requests.find((one) => one.event === event)!.request!.decision;
      // A client follows its request up by itself.
      return execution.conversations.isFollowUp(request) ? undefined : { event, node, kind: 'request', request };
    }
    if (kind !== 'crash') return undefined;
    const crash = decided.find((one) => one.kind === 'crash' && one.node === node && one.at === at);
    const downMs = crash?.kind === 'crash' ? crash.downMs : sprung.get(event - 1)?.downMs;
    return downMs === undefined ? undefined : { event, node, kind, downMs: downMs === Infinity ? downMs : 1 };
  }
  return storyUpTo(played, turns.length - 1).flatMap((event) => asStep(turns[event]!) ?? []);
}

export function faultsInOrder({ cluster, steps }: Order): Set<FaultName> {
  const faults = new Set<FaultName>(['reordering']);
  if (cluster.clocks) faults.add('clocks');
  for (const step of steps) {
    if (step.kind === 'crash') faults.add(crashAs(step.downMs));
    if (step.kind === 'receive' && step.isRepeat) faults.add('duplicates');
  }
  return faults;
}
