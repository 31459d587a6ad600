/** The words that all elections share. A variant adds its nouns, and the labels for its own rules. */
import type { DiagramWords } from '#content/words/diagram-words.ts';
import type { KataWords } from '#content/words/kata-words.ts';
import { foldedPolls } from '#content/words/polls.ts';
import { capitalised, inLine, member } from '#content/words/reading.ts';
import type { Scene } from '#content/words/scene.ts';
import { lapsesOf } from '#content/words/spans.ts';
import { spelt } from '#content/words/spelling.ts';
import type { TraceTable } from '#content/words/tables.ts';
import type { Breaches, KataTelling } from '#content/words/telling.ts';
import { duration } from '#content/words/time.ts';
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { brokenElections, type Moment } from './broken.ts';
import { eventWords } from './events.ts';
import { causeOf, actionsOf, nodeLanes, type Nouns, refuses, serviceLane, tokenOf } from './facts.ts';
import { electionPolling, spansInUse } from './polling.ts';
import { speltTelling } from './spelt-telling.ts';
import { electionState } from './state.ts';

interface Variant extends Nouns {
  /** What the service calls the number that says when a claim was written. */
  revision: string;
  broken: Breaches<Moment>;
}

export function electionWords(variant: Variant): KataWords {
  const { service, hold, revision } = variant;
  return {
    laneNoun: 'Participant',
    laneInText: (name) => (name === service ? name : name.replace('Node', 'node').replace('Resource', 'the resource')),
    time: 'durations',
    recognises: ({ lanes }) => lanes?.at(-2) === service,
    tell: (scene) => tellingOf(scene, variant),
    state: (scene) => electionState(scene, variant, spelt(scene.trace, revision)),
    table: (scene) => tableOf(scene, variant),
    tableNote: () =>
      `Routine renewals and repeated calls are left out. A bar beside a node is its ${hold}: solid while the node can count on it, with a notch for each renewal.`,
    coverage: { Expiries: `${capitalised(hold)}s expired` },
    polling: electionPolling(hold),
    outline: outlineOf,
    diagram: { ...diagram, legend: { thick: 'leader', rival: 'the other leader', span: hold } },
  };
}

const diagram: Partial<DiagramWords> = {
  laneLook: (event) => (tokenOf(event) === null ? 'plain' : 'thick'),
  // The service stands between the first two nodes, so that their calls cross no lane.
  laneOrder: (trace) =>
    trace.nodes < 3 ? null : [...nodeLanes(trace).toSpliced(1, 0, serviceLane(trace)), trace.nodes - 1],
  wordyLane: ({ nodes }) => nodes - 1,
  hub: serviceLane,
  tone: (_, message) => (refuses(message) ? 'refuse' : 'plain'),
  lateAfter: () => 50,
  rivals: (trace, broken) => ({ lanes: otherLeaders(trace, broken), labels: ['also leads'] }),
  // Of two leaders, the one whose claim has expired should have stepped down.
  atFault: (trace, broken) => otherLeaders(trace, broken).find((lane) => hasExpired(trace, lane)),
  spans: spansInUse,
  labelsEveryMessage: true,
  explains: () => true,
  numberedNouns: ['node', 'token'],
  hasLongOutcomes: true,
};

const latestOn = ({ events }: Trace, lane: number, upTo: number): TraceEvent | undefined =>
  events.findLast(({ node }, index) => node === lane && index <= upTo);

const hasExpired = (trace: Trace, lane: number): boolean =>
  spansInUse(trace, new Set()).findLast(({ node }) => node === lane)?.end?.how === 'expired';

/** Empty unless the node of event `broken` leads too. */
function otherLeaders(trace: Trace, broken: number): number[] {
  const leads = (lane: number): boolean => tokenOf(latestOn(trace, lane, broken)) !== null;
  const { node } = trace.events[broken]!;
  return leads(node) ? nodeLanes(trace).filter((lane) => lane !== node && leads(lane)) : [];
}

function tellingOf(scene: Scene, variant: Variant): KataTelling {
  const { events } = scene.trace;
  const breaches = { ...brokenElections, ...variant.broken };
  return speltTelling(scene.trace, {
    event: (index) => eventWords(scene, variant, index),
    // The resource's own label names the token.
    message: ({ type, body }) =>
      member(body, 'token') === undefined
        ? { label: inLine(type ?? 'message', 24), brief: inLine(member(body, 'brief') ?? type ?? 'message', 18) }
        : { label: 'write', brief: 'write' },
    breach: (rule, index) =>
      Object.hasOwn(breaches, rule) ? breaches[rule]!({ ...variant, event: events[index]! }) : null,
    remarks: lapsesIn(scene, variant),
  });
}

/** Tells each lapse at the next event that no fold hides. */
function lapsesIn({ trace, cited }: Scene, { hold }: Nouns): Map<number, string[]> {
  const folds = foldedPolls(trace, electionPolling(hold), cited);
  const remarks = new Map<number, string[]>();
  for (const span of spansInUse(trace, cited))
    for (const lapse of lapsesOf(span)) {
      const next = trace.events.findIndex(({ at }) => at > lapse);
      const fold = folds.find(({ first, last }) => first <= next && next <= last);
      const index = fold ? fold.last + 1 : next;
      const remark = `${inLine(span.name, 20)} was safe only until ${duration(lapse)}`;
      remarks.set(index, [...(remarks.get(index) ?? []), remark]);
    }
  return remarks;
}

function tableOf(scene: Scene, variant: Variant): TraceTable {
  const telling = tellingOf(scene, variant);
  return {
    layout: 'wrapping',
    columns: [{ head: 'ms', kind: 'number' }, { head: 'Who' }, { head: 'Event', cites: true }, { head: 'Result' }],
    rows: scene.trace.events.map(({ at, node }, event) => {
      const { action, outcome } = telling.event(event);
      const result = [outcome, ...(telling.remarks?.get(event) ?? [])].filter(Boolean).join('; ');
      return { event, cells: [String(at), scene.names.short(node), action, result].map((text) => ({ text })) };
    }),
  };
}

/** Who led, the faults, the expiries and the writes, without the calls. */
function outlineOf(trace: Trace): Trace {
  const resource = trace.nodes - 1;
  const events = trace.events.flatMap(({ message, sent = [], ...event }) => {
    if (event.node === resource) return [{ ...event, ...(message && { message }) }];
    const turns = actionsOf(event).some(({ kind }) => kind === 'lead' || kind === 'follow');
    const isFault = ['crash', 'restart', 'pause', 'resume'].includes(event.kind);
    if (!turns && !isFault && !['start', 'stop', 'expiry'].includes(causeOf(event))) return [];
    const kind = event.kind === 'receive' ? 'local' : event.kind;
    return [{ ...event, kind, sent: sent.filter(({ to }) => to === resource) }];
  });
  return { ...trace, events };
}
