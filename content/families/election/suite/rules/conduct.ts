/** How a node treats the service, its rivals and its own process. */
import { finding, type Finding } from '#grader/check/finding.ts';
import { outsider } from '#grader/sim/service/service.ts';
import type { Words } from '../../world/coordination.ts';
import { limits } from '../../world/limits.ts';
import { electionNames } from '../../world/schedule.ts';
import { errorText } from '../../world/trace.ts';
import type { Books, Moment, Run, HoldingsStep } from '../books/book-entries.ts';
import { trafficOf } from '../books/looking-back.ts';
import { trespassIn } from '../books/trespass.ts';
import { callText, outcomeText } from './calls-told.ts';
import { outagesIn } from './calm.ts';
import { claimText } from './claims-told.ts';
import { because, type Cause, firstOf, joined, Name, name, seconds, when, type ElectionRule } from './rule.ts';

export const onlyItsOwn = ({ claim }: Words): ElectionRule => ({
  id: 'only-its-own',
  title: 'A node changes only what it made',
  headline: 'A node changed what is not its own',
  explanation: `A rival relies on its ${claim} until its own time is up. Taking that ${claim} away sooner makes room for a second leader. A name that was free or yours a moment ago may be a rival’s by the time your call arrives.`,
  source: 'The contract: what a node may change',
  reached: ({ stocks }) => stocks.filter((stock) => stock.some(({ claims }) => claims.length > 0)).length > 1,
  check: (books) => firstOf(books.steps, (step) => trespasses(books, step)),
});

/** The cause, if this step was no node's to take. */
export const trespassAt = (books: Books, step: HoldingsStep | undefined): Cause =>
  step && because('only-its-own', trespasses(books, step));

function trespasses(books: Books, step: HoldingsStep): Finding | null {
  const { before, after, call } = step;
  const trespass = call && trespassIn(before, after, call.run.client);
  if (!trespass) return null;
  const { action, owner } = trespass;
  const { on, schedule } = books.election;
  const { hold, claim } = on.words;
  const whose = owner === outsider ? 'somebody else' : name({ client: owner });
  const it = `the ${claimText(books, { name: trespass.name ?? '' })}`;
  const theirs = owner === outsider ? `${it}, which is no candidate’s,` : `${it} of ${whose}`;
  const did = {
    deleted: `deleted ${theirs}`,
    overwrote: `overwrote ${theirs}`,
    ended: `ended a ${hold} of ${whose}`,
    renewed: `kept alive a ${hold} of ${whose}`,
    borrowed: `tied ${it} to a ${hold} of ${whose}`,
    strayed: `made ${it}, outside the election “${electionNames[schedule.renamed ? 'other' : 'usual']}”,`,
  }[action];
  return {
    ...finding`${Name(call.run)} sent ${callText(books, call)} ${when(call.sent)}. That call ${did} ${when(step)}.`,
    ...(action === 'strayed' && { headline: `A node made a ${claim} outside the election` }),
    by: call.sent.by,
    atFault: call.run.client,
  };
}

export const handlesErrors: ElectionRule = {
  id: 'handles-errors',
  title: 'No error escapes',
  headline: 'An error ended a node',
  explanation:
    'Any call can fail. In Node.js, an error that nobody catches ends the process, and so does a rejected promise that nobody handles, such as one from an async timer callback. An error without a `code` is a bug in the program: mend it rather than catch it.',
  source: 'The contract: errors',
  reached: ({ election }) =>
    election.events.some((event) => event.kind === 'turn' && event.actions.some(({ kind }) => kind === 'rejected')),
  check(books) {
    const { escaped } = books;
    if (!escaped) return null;
    const { run, event, at, by, error } = escaped;
    const { calls } = trafficOf(books, run, { event, at });
    const call = calls.find(({ sent }) => sent.by === by);
    // A lost connection fails all calls under way with the same error.
    const others = calls.some((one) => one !== call && one.settled?.event === event)
      ? ' or a call that failed with it'
      : '';
    const origin = call
      ? ` It came from ${callText(books, call)}${others}${run.stopping ? ', after `stop` was called' : ''}.`
      : '';
    return finding`${Name(run)} did not catch an error ${when(escaped)}, which ended its process.${origin} ${errorText(error)}`;
  },
};

/** Whether anything failed, started or stopped in this time. */
const isStirred = (books: Books, from: number, to: number): boolean =>
  outagesIn(books, from, to).length > 0 ||
  books.runs.some((run) =>
    [run.started, run.stopping, run.stopped].some((one) => one && one.at >= from && one.at <= to),
  );

/** The first `most + 1` requests that lie within one window, and for which `applies` holds. */
function tooMany({ requests }: Run, most: number, applies: (from: number, to: number) => boolean) {
  for (let index = most; index < requests.length; index++) {
    const first = requests[index - most]!;
    const last = requests[index]!;
    if (last.at - first.at < limits.paceWindowMs && applies(first.at, last.at)) return { first, last, most };
  }
  return undefined;
}

/** The calls that make up most of a flood, and how each last went. */
function floodTold(books: Books, run: Run, first: Moment, last: Moment): Finding {
  const calls = trafficOf(books, run, last).calls.filter(({ sent }) => sent.event >= first.event);
  const common = [...Map.groupBy(calls, ({ sent }) => sent.by.name).values()].filter(
    ({ length }) => length > calls.length / 6,
  );
  return joined(
    ...common.map((same) => {
      const call = same.findLast(({ settled }) => settled) ?? same.at(-1)!;
      const everyMs = Math.round((last.at - first.at) / same.length);
      const told = finding`About every ${everyMs} ms it made a call like ${callText(books, call)}, which ${outcomeText(books, call)}.`;
      return { ...told, by: call.sent.by };
    }),
  );
}

export const sensiblePace: ElectionRule = {
  id: 'sensible-pace',
  title: 'A node does not flood the service',
  headline: 'A node made too many requests',
  explanation:
    'A whole fleet shares one coordination service. Retries without a pause hit it hardest just when it is in trouble, and fast polling costs it the same when nothing happens.',
  source: 'The contract: requests',
  reached: ({ runs }) => runs.some(({ requests }) => requests.length > 0),
  check(books) {
    const window = limits.paceWindowMs;
    for (const run of books.runs) {
      const found =
        tooMany(run, limits.requestsMax, () => true) ??
        tooMany(run, limits.calmRequestsMax, (from, to) => !isStirred(books, from - window, to));
      if (!found) continue;
      const { first, last, most } = found;
      const calm = most === limits.calmRequestsMax ? ' while nothing fails, starts or stops' : '';
      return joined(
        finding`${Name(run)} made ${most + 1} requests, the first ${when(first)} and the last ${when(last)}. The limit is ${most} in ${seconds(window)}${calm}.`,
        floodTold(books, run, first, last),
      );
    }
    return null;
  },
};
