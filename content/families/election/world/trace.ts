/**
 * An election as a trace: one event for each of its history's, so that a finding's indices hold for both. The lanes are
 * the nodes, the service and the resource. The family's `words/facts.ts` reads what this writes.
 */
import type { Cut, Trace, TraceEvent, TraceMessage } from '#contract/verdict/trace.ts';
import type { Applied, Happening, Message, Turn } from '#grader/sim/service/history.ts';
import { outsider } from '#grader/sim/service/service.ts';
import { errorWithin } from '#grader/kit/world/error-text.ts';
import { changesBetween } from './changes.ts';
import type { ElectionTypes, Holdings, Phrase, Write } from './coordination.ts';
import type { Election } from './election.ts';
import { Holds } from './holds.ts';
import { limits } from './limits.ts';
import { letterOf } from './schedule.ts';

type Event = Happening<ElectionTypes>;
type Drawn = Omit<TraceEvent, 'at'>;
type Standing = { role: 'follower' | 'stopped' | 'down' } | { role: 'leader'; token: number };

/** The most claims, changes or actions that one event lists. */
const listedMax = 10;
/** Keeps the ids of writes apart from those of the network's messages. */
const firstWriteId = 1_000_000;

export function traceOf(election: Election): Trace {
  const { events, schedule, on } = election;
  const lanes = [...schedule.starts.map((_, node) => `Node ${letterOf(node)}`), on.words.service, 'Resource'];
  const tracer = new Tracer(election);
  for (const event of events) tracer.add(event);
  const { drawn, cuts, holds } = tracer;
  return { nodes: lanes.length, lanes, events: drawn, cuts, spans: holds.spans };
}

class Tracer {
  readonly drawn: TraceEvent[] = [];
  readonly cuts: Cut[] = [];
  readonly holds: Holds;
  readonly #on: Election['on'];
  /** The service's lane. */
  readonly #service: number;
  readonly #messages = new Map<number, TraceMessage>();
  /** By node. `working` is the event in which its work last began or resumed, which its writes leave from. */
  readonly #nodes: { standing: Standing; requests: number[]; working: number }[];
  #holdings: Holdings;

  constructor({ on, initial, schedule }: Election) {
    this.#on = on;
    this.#service = schedule.starts.length;
    this.#nodes = schedule.starts.map(() => ({ standing: { role: 'follower' }, requests: [], working: -1 }));
    this.#holdings = on.holdings(initial);
    this.holds = new Holds(on);
    this.holds.see(this.#holdings.holds, 0, 'released');
  }

  add(event: Event): void {
    this.drawn.push({ at: event.at, ...this.#draw(event) });
  }

  #draw(event: Event): Drawn {
    switch (event.kind) {
      case 'turn':
        return this.#turn(event);
      case 'applied':
      case 'expired':
        return this.#step(event);
      case 'lost': {
        const message = Object.assign(this.#message(event.message), { arrives: [] });
        return { ...this.#ofNode(event.message.life.client, 'drop'), message };
      }
      case 'crash':
        this.#nodes[event.life.client]!.standing = { role: 'down' };
        return this.#ofNode(event.life.client, 'crash');
      case 'resume':
        this.#nodes[event.life.client]!.working = this.drawn.length;
        return this.#ofNode(event.life.client, 'resume');
      case 'pause':
        return this.#ofNode(event.life.client, 'pause');
      case 'cut':
      case 'heal':
        return this.#link(event);
      case 'aside':
        return event.aside.kind === 'write'
          ? this.#write(event.aside, event.at)
          : this.#deadline(event.aside.client, event.at);
      case 'end':
        return { node: this.#service, kind: 'local', state: this.#serviceState(), ledger: { cause: 'end' } };
    }
  }

  #ofNode(node: number, kind: TraceEvent['kind']): Drawn {
    return { node, kind, state: this.#nodes[node]!.standing };
  }

  #turn({ at, life: { client }, cause, message, actions, sent, printed, glimpse }: Turn<ElectionTypes>): Drawn {
    const node = this.#nodes[client]!;
    const restarts = cause === 'start' && node.standing.role === 'down';
    if (restarts) Object.assign(node, { standing: { role: 'follower' }, requests: [] });
    const proven = message?.kind === 'answer' && this.#on.provenBy?.(message.answer);
    if (proven) this.holds.prove(proven.hold, at, message.to.sentAt + proven.ms);

    const done: { kind: string; what?: string | number }[] = [];
    for (const action of actions) {
      const { standing } = node;
      const { kind } = action;
      if (kind === 'request') {
        node.requests.push(at);
        if (!sent.some(({ request }) => request === action)) done.push({ kind, what: action.name });
      } else if (kind === 'lead') {
        if (standing.role === 'leader' && standing.token === action.token) continue;
        Object.assign(node, { standing: { role: 'leader', token: action.token }, working: this.drawn.length });
        done.push({ kind, what: action.token });
      } else if (kind === 'follow') {
        if (standing.role !== 'leader') continue;
        node.standing = { role: 'follower' };
        done.push({ kind });
      } else if (kind === 'stopped') {
        if (standing.role !== 'leader') node.standing = { role: 'stopped' };
        done.push({ kind });
      } else if (kind === 'rejected') done.push({ kind, what: `${action.request.name} ${action.code}` });
      else done.push({ kind, what: kind === 'told' ? action.what : errorText(action.error) });
    }
    node.requests = node.requests.filter((one) => at - one < limits.paceWindowMs);
    const kind = message ? 'receive' : restarts ? 'restart' : cause === 'start' || cause === 'timer' ? cause : 'local';
    return {
      ...this.#ofNode(client, kind),
      ...this.#traffic(message, sent, at),
      ledger: { cause, deeds: done.slice(-listedMax), requests: node.requests.length },
      ...(printed && { console: printed }),
      ...(glimpse && { glimpse }),
    };
  }

  #step(event: Applied<ElectionTypes> | Extract<Event, { kind: 'expired' }>): Drawn {
    const { holds } = this;
    const before = this.#holdings;
    this.#holdings = this.#on.holdings(event.state);
    holds.see(this.#holdings.holds, event.at, event.kind === 'expired' ? 'expired' : 'released');
    const changes = changesBetween(before, this.#holdings).map((change) => ({
      kind: change.kind,
      what: 'hold' in change ? holds.hold(change.hold.id) : holds.claim(change.claim.name),
    }));
    const message = event.kind === 'applied' ? event.message : undefined;
    const call = event.kind === 'applied' && !message && this.#on.phrases.call(event.call, holds).label;
    const cause = message ? 'message' : event.kind === 'expired' ? 'expiry' : 'neighbour';
    return {
      node: this.#service,
      kind: message ? 'receive' : 'local',
      state: this.#serviceState(),
      ...this.#traffic(message, event.sent, event.at),
      ledger: { cause, deeds: changes.slice(0, listedMax), ...(call && { call }) },
    };
  }

  /** The candidates' claims come first, in case there are too many. */
  #serviceState(): TraceEvent['state'] {
    const claims = this.#holdings.claims
      .toSorted((one, other) => Number(one.maker === outsider) - Number(other.maker === outsider))
      .slice(0, listedMax)
      .map(({ name, maker, hold, revision }) => ({
        name: this.holds.claim(name),
        node: maker === outsider ? null : maker,
        hold: hold === null ? null : this.holds.hold(hold),
        revision,
      }));
    return { claims };
  }

  /** These are events on the node's lane, and not the network's, because a sentence may cite them. */
  #link({ kind, at, client, direction }: Extract<Event, { kind: 'cut' | 'heal' }>): Drawn {
    if (kind === 'heal') for (const cut of this.cuts) if (cut.from === client || cut.to === client) cut.until ??= at;
    if (kind === 'cut' && direction !== 'answers') this.cuts.push({ from: client, to: this.#service, since: at });
    if (kind === 'cut' && direction !== 'calls') this.cuts.push({ from: this.#service, to: client, since: at });
    return { ...this.#ofNode(client, 'local'), ledger: { cause: kind, direction } };
  }

  #write({ client, token, refused, greatest }: Write, at: number): Drawn {
    const node = this.#service + 1;
    const body = { brief: 'write', token, refuses: refused };
    const id = firstWriteId + this.drawn.length;
    const message = { id, from: client, to: node, type: `write, token ${token}`, body, arrives: [at] };
    const sender = this.drawn[this.#nodes[client]!.working]!;
    sender.sent = [...(sender.sent ?? []), message];
    return {
      node,
      kind: 'receive',
      message,
      state: { greatest },
      ledger: { cause: 'write', deeds: [{ kind: refused ? 'refused' : 'accepted' }] },
    };
  }

  /** It comes last in the list, but shows the node as it was at the time. */
  #deadline(node: number, at: number): Drawn {
    const state = this.drawn.findLast(
      (event) => event.node === node && event.at < at && event.ledger?.['cause'] !== 'deadline',
    )?.state;
    return { node, kind: 'local', state: state ?? { role: 'follower' }, ledger: { cause: 'deadline' } };
  }

  #traffic(received: Message<ElectionTypes> | undefined, sent: readonly Message<ElectionTypes>[], at: number) {
    return {
      ...(received && { message: Object.assign(this.#message(received), { arrives: [at] }) }),
      ...(sent.length > 0 && { sent: sent.map((one) => this.#message(one)) }),
    };
  }

  /** Both ends share one object, so the sender's event learns when it arrived. */
  #message(message: Message<ElectionTypes>): TraceMessage {
    const { id, kind, life } = message;
    const known = this.#messages.get(id);
    if (known) return known;
    const { label, ...phrase } = this.#phrase(message);
    const [from, to] = kind === 'call' ? [life.client, this.#service] : [this.#service, life.client];
    const drawn = { id, from, to, type: label, body: { kind, name: message.name, ...phrase } };
    this.#messages.set(id, drawn);
    return drawn;
  }

  #phrase(message: Message<ElectionTypes>): Phrase {
    const { phrases } = this.#on;
    if (message.kind === 'call') return phrases.call(message.call, this.holds);
    if (message.kind === 'notice') return phrases.notice(message.notice, this.holds);
    return phrases.answer(message.answer, message.to.call, this.holds);
  }
}

/** The error that ended a node. */
export const errorText = (error: string): string => errorWithin(error, (headline) => headline.slice(0, 200));
