/** Three replicas lead, propose and restart at random. The trace hash covers all their messages, saves and fields. */
import type { Trace, TraceEvent } from '#contract/verdict/trace.ts';
import { at, finding } from '#grader/check/finding.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import { defineSuite } from '#grader/kit/suite.ts';
import { type Log, silent } from '#grader/kit/world/log.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import type { Environment, Message, Persistent, Replica } from './api.d.ts';

type Step = { kind: 'lead' | 'propose' | 'restart'; node: number };

const ids = [0, 1, 2];
/** Languages order an object's members differently. */
const members = 'type term command entries success lastIndex currentTerm state log commitIndex'.split(' ');
const textOf = (value: unknown): string => JSON.stringify(value, members);

function play(steps: readonly Step[], subject: Subject, log: Log): Trace {
  const events: TraceEvent[] = [];
  const disks = ids.map(() => 'null');
  const inFlight: { from: number; to: number; text: string }[] = [];
  const hashed = (text: string): string => {
    log.answer(...Array.from(text, (letter) => letter.codePointAt(0)!));
    return text;
  };

  function boot(id: number): { replica: Replica; environment: Environment } {
    const peers = ids.filter((other) => other !== id);
    const environment: Environment = {
      id,
      peers,
      send(to, message) {
        if (!peers.includes(to)) throw new TypeError(`${to} is no peer`);
        inFlight.push({ from: id, to, text: hashed(textOf(message)) });
      },
      disk: {
        load: () => JSON.parse(disks[id]!) as Persistent | null,
        save: (state) => void (disks[id] = hashed(textOf(state))),
      },
    };
    const exports = subject.load() as { Replica: typeof Replica };
    return { replica: subject.touch(() => new exports.Replica(environment)), environment };
  }

  const nodes = ids.map(boot);
  function handle(kind: TraceEvent['kind'], node: number, action: (replica: Replica) => void): void {
    const { replica } = nodes[node]!;
    try {
      action(replica);
    } catch (thrown) {
      // Only a crash with a trace is played again, which finds a misuse's line.
      const trace = { nodes: ids.length, events: [...events, { at: events.length, node, kind, state: {} }] };
      throw Object.assign(subject.crash(thrown), { trace });
    }
    const { currentTerm, state, log: entries, commitIndex } = replica;
    const fields = hashed(textOf({ currentTerm, state, log: entries, commitIndex }));
    log.event(node);
    events.push({ at: events.length, node, kind, state: JSON.parse(fields) as TraceEvent['state'] });
  }

  for (const id of ids) handle('local', id, () => undefined);
  for (const [index, { kind, node }] of steps.entries()) {
    if (kind === 'lead') handle('local', node, (replica) => replica.lead(index + 1));
    else if (kind === 'propose') handle('local', node, (replica) => replica.propose(`set “x” to <${index}>`));
    else {
      subject.release(nodes[node]!.environment);
      nodes[node] = boot(node);
      handle('start', node, () => undefined);
    }
    // An array's iterator also visits the replies that join it meanwhile.
    for (const { from, to, text } of inFlight)
      handle('receive', to, (replica) => replica.receive(from, JSON.parse(text) as Message));
    inFlight.length = 0;
  }
  return { nodes: ids.length, events };
}

const logSurvives = defineRule<Trace>({
  id: 'log-survives',
  title: 'A restart keeps the log',
  explanation: 'Other replicas count on what this one has acknowledged.',
  source: 'api.d.ts',
  check({ events }) {
    const lost = events.find(({ kind, node, state }, index) => {
      const before = events.slice(0, index).findLast((event) => event.node === node);
      return kind === 'start' && textOf(state['log']) !== textOf(before!.state['log']);
    });
    return lost ? finding`Replica ${lost.node} restarted ${at(lost.at)} with another log.` : null;
  },
});

const replication = scenario<Step[], Trace>({
  id: 'replication',
  title: 'Replicas lead, propose and restart',
  directed: [],
  share: 100,
  seeded: (random) =>
    Array.from({ length: 12 }, () => ({ kind: random.pick(['lead', 'propose', 'restart']), node: random.pick(ids) })),
  play,
  rules: [logSurvives],
  smaller: (steps) => steps.map((_, index) => steps.toSpliced(index, 1)),
  asData: (steps) => steps,
  trace: (observed) => observed,
});

export default defineSuite({
  exports: { Replica: 'class' },
  visible: (subject) => ({ kind: 'ran', trace: play([{ kind: 'propose', node: 0 }], subject, silent), complaints: [] }),
  scenarios: [replication],
  rules: [logSurvives],
});
