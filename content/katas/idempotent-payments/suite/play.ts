/** Scenario: the learner's own table of failure modes, each row executed against the learner's own handler. */
import { answerOf } from '#content/families/payments/suite/rules/facts.ts';
import { catalogue, type FaultName, faultNames } from '#content/families/payments/suite/schedules/failure-modes.ts';
import type { History } from '#content/families/payments/world/history.ts';
import { headed, Name, when } from '#content/families/payments/world/phrases.ts';
import { mayBeHeldUp, playAt } from '#content/families/payments/world/play/play.ts';
import type { Run } from '#content/families/payments/world/runs.ts';
import { asData, retryMsMax } from '#content/families/payments/world/schedule.ts';
import { toldOf, traceOf } from '#content/families/payments/world/trace/trace.ts';
import { counted } from '#contract/text/counted.ts';
import { Citation, finding, type Finding } from '#grader/check/finding.ts';
import type { Steps } from '#grader/check/steps.ts';
import { defineRule } from '#grader/kit/scenario/rule.ts';
import { scenario } from '#grader/kit/scenario/scenario.ts';
import type { Log } from '#grader/kit/world/log.ts';
import { described, Malformed, readList, readParts } from '#grader/kit/world/reading.ts';
import type { Subject } from '#grader/kit/world/subject.ts';
import { table as store } from '../world/table.ts';

/** One parsed row. */
interface Claim {
  /** Counts from 0, although messages count from 1. */
  row: number;
  fault: FaultName;
  response: number | null;
  retryResponse: number | null;
  charges: number;
}

interface Table {
  claims: readonly Claim[];
  /** Describes the part that does not fit the contract, or null if all of it fits. */
  malformed: string | null;
}

/** The result of testing one fault. */
interface Tested {
  table: Table;
  fault: FaultName;
  history: History;
}

const rowsMax = 50;
/** The minimum number of different faults that a table must cover. */
const faultsMin = 4;

function readTable(subject: Subject): Table {
  const claims: Claim[] = [];
  try {
    const rows = readList(subject, 'failureModes', subject.load().failureModes, rowsMax);
    rows.forEach((row, index) => claims.push(readClaim(subject, row, index)));
    return { claims, malformed: null };
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    return { claims, malformed: error.message };
  }
}

function readClaim(subject: Subject, value: unknown, row: number): Claim {
  const what = `failureModes[${row}]`;
  const parts = readParts(subject, what, value, ['fault', 'response', 'retryResponse', 'charges', 'because']);
  const fault = faultNames.find((name) => name === parts.fault);
  if (!fault)
    throw new Malformed(`${what}.fault is ${described(parts.fault)}, which is not one of the contract’s faults`);
  const { because, charges } = parts;
  if (typeof because !== 'string' || because.trim() === '')
    throw new Malformed(`${what}.because is ${described(because)}, not a sentence`);
  if (typeof charges !== 'number') throw new Malformed(`${what}.charges is ${described(charges)}, not a number`);
  const status = (name: 'response' | 'retryResponse'): number | null => {
    const told = parts[name];
    if (told === null || typeof told === 'number') return told;
    throw new Malformed(`${what}.${name} is ${described(told)}, not a status or null`);
  };
  return { row, fault, response: status('response'), retryResponse: status('retryResponse'), charges };
}

/**
 * The table is read once per job. Otherwise it could show a different false row on each read, and never the one under
 * test.
 */
const tables = new WeakMap<Subject, Table>();

function* test(fault: FaultName, subject: Subject, log: Log): Steps<Tested> {
  const table = tables.get(subject) ?? readTable(subject);
  tables.set(subject, table);
  const schedule = { ...catalogue[fault], timed: true } as const;
  const patient = yield* playAt('patient', store, schedule, subject, log);
  // Only the first request needs another chance: a row counts the second as unanswered long before its time is up.
  const history = mayBeHeldUp(patient.runs[0]!) ? yield* playAt('fast', store, schedule, subject, log) : patient;
  log.reached('Failure modes tried');
  return { table, fault, history };
}

/** What really happened, in the form of a row. */
interface Outcome {
  response: number | null;
  retryResponse: number | null;
  charges: number;
}

const statusOf = (run: Run | undefined): number | null =>
  run && !run.plan.lost ? (answerOf(run)?.status ?? null) : null;

function outcomeOf({ runs, ledger }: History): Outcome {
  const [first, second] = runs;
  const late = second !== undefined && second.endedAt - second.arrivedAt > retryMsMax;
  return { response: statusOf(first), retryResponse: late ? null : statusOf(second), charges: ledger.length };
}

/** Faults that affect the first request's charge call. */
const aboutTheCharge = faultNames.filter((name) => /charge|in-flight/.test(name));

/** Whether the fault occurred. For example, a handler that never charges cannot be killed during a charge. */
const cameAbout = ({ fault, history }: Tested): boolean =>
  !aboutTheCharge.includes(fault) || history.calls.some(({ name, request }) => name === 'create' && request === 0);

const told = (status: number | null): string => (status === null ? 'no response' : String(status));

const fateOf = (run: Run): string =>
  run.end.kind === 'killed' ? 'was killed' : `got ${told(answerOf(run)?.status ?? null)}`;

/** Explains why a response that the diagram shows counts as none. */
function whyNone(run: Run, status: number | null): string {
  if (status !== null || !answerOf(run)) return '';
  const why = run.plan.lost ? 'the answer was lost' : `that took more than ${retryMsMax / 1_000} seconds`;
  return `, but ${why}, so the row must say null`;
}

export const failureModesHold = defineRule<Tested>({
  id: 'failure-modes-hold',
  title: 'Every row of the failure-mode table is true',
  headline: 'A failure-mode row does not match the handler',
  explanation:
    'In an outage, people act on this table instead of reading the code. A false row makes them refund or repeat the wrong payments.',
  source: 'the task: “Every row must be true of your own handler”',
  reached: ({ table, fault }) => table.claims.some((claim) => claim.fault === fault),
  check(tested): Finding | null {
    const { table, fault, history } = tested;
    const outcome = outcomeOf(history);
    for (const claim of table.claims) {
      if (claim.fault !== fault) continue;
      const [first, second] = history.runs as [Run, Run];
      const row = `Row ${claim.row + 1} of failureModes (${fault})`;
      if (!cameAbout(tested))
        return finding`${row} cannot be tested: the handler of request A, which arrived ${when(first.startedIn, first.arrivedAt)}, never called create.`;
      if (claim.response !== outcome.response)
        return finding`${row} says that the first request gets ${told(claim.response)}. ${Name(first)} ${fateOf(first)} ${when(first.endedIn, first.endedAt)}${whyNone(first, outcome.response)}.`;
      if (claim.retryResponse !== outcome.retryResponse)
        return finding`${row} says that the second request gets ${told(claim.retryResponse)}. ${Name(second)} ${fateOf(second)} ${when(second.endedIn, second.endedAt)}${whyNone(second, outcome.retryResponse)}.`;
      if (claim.charges !== outcome.charges)
        return finding`${row} says that money moves ${times(claim.charges)}. It moved ${times(outcome.charges)}, according to the ledger ${when(second.endedIn, second.endedAt)}.`;
    }
    return null;
  },
});

const times = (count: number): string => (count === 1 ? 'once' : `${count} times`);

export const fourFailureModes = defineRule<Tested>({
  id: 'four-failure-modes',
  title: 'The failure-mode table covers four different faults',
  headline: 'The failure-mode table covers too few faults',
  explanation: 'The people who run this service need to know what it does when things go wrong, and why that is safe.',
  source: 'the task: “covers at least four different faults”',
  check({ table, history }) {
    const shown = new Citation(Math.max(0, history.happenings.length - 1), 'one of the contract’s faults is shown');
    if (table.malformed !== null)
      return headed(
        'The failure-mode table cannot be read',
        finding`The table cannot be read: ${table.malformed} (${shown}).`,
      );
    const faults = new Set(table.claims.map(({ fault }) => fault));
    if (faults.size >= faultsMin) return null;
    return finding`The table has rows for ${counted(faults.size, 'different fault')}, but needs at least ${faultsMin} (${shown}).`;
  },
});

export const claims = scenario<FaultName, Tested>({
  id: 'claims',
  title: 'Every row of the failure-mode table',
  directed: faultNames,
  share: 0,
  seeded: (random) => random.pick(faultNames),
  play: test,
  rules: [failureModesHold, fourFailureModes],
  smaller: () => [],
  asData: (fault) => [{ kind: 'claim', fault }, ...asData(catalogue[fault])],
  trace: ({ history }) => traceOf(history),
  told: (_, finding) => toldOf(finding),
});
