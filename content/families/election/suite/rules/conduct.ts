/** How a node treats the service, its rivals and its own process. */
import { finding } from '#grader/check/finding.ts';
import { outsider } from '#grader/sim/service/service.ts';
import { limits } from '../../world/limits.ts';
import type { Books, Run } from '../books/book-entries.ts';
import { outagesIn } from './calm.ts';
import { Name, name, quoted, seconds, when, type ElectionRule } from './rule.ts';

export const onlyItsOwn: ElectionRule = {
  id: 'only-its-own',
  title: 'A node changes only what it made',
  explanation:
    'A rival relies on its claim until its own time is up. Removing that claim sooner makes room for a second leader. A name that was yours a moment ago may be a rival’s by the time your call arrives.',
  source: 'The contract: what a node may change',
  reached: ({ stocks }) => stocks.filter((stock) => stock.some(({ claims }) => claims.length > 0)).length > 1,
  check({ trespass, election }) {
    if (!trespass) return null;
    const { run, sent, applied, deed, owner } = trespass;
    const { hold, claim } = election.on.words;
    const whose = owner === outsider ? 'somebody else' : name({ client: owner });
    const it = `the ${claim} ${quoted(trespass.name ?? '')}`;
    const did = {
      deleted: `deleted ${it} of ${whose}`,
      overwrote: `overwrote ${it} of ${whose}`,
      ended: `ended a ${hold} of ${whose}`,
      renewed: `kept alive a ${hold} of ${whose}`,
      borrowed: `tied ${it} to a ${hold} of ${whose}`,
      strayed: `made ${it}, which lies outside the election,`,
    }[deed];
    return finding`${Name(run)} sent a call ${when(sent)} that ${did} ${when({ ...applied, by: sent.by })}.`;
  },
};

export const handlesErrors: ElectionRule = {
  id: 'handles-errors',
  title: 'No error escapes',
  explanation:
    'Any call can fail. In Node.js, an error that nobody catches ends the process, and so does a rejected promise that nobody handles, such as one from an async timer callback.',
  source: 'The contract: errors',
  reached: ({ election }) =>
    election.events.some((event) => event.kind === 'turn' && event.deeds.some(({ kind }) => kind === 'rejected')),
  check: ({ escaped }) =>
    escaped
      ? finding`${Name(escaped.run)} did not catch an error ${when(escaped)}, which ended its process. ${escaped.error.slice(0, 200)}`
      : null,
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
    const [first, last] = [requests[index - most]!, requests[index]!];
    if (last.at - first.at < limits.paceWindowMs && applies(first.at, last.at)) return { first, last, most };
  }
  return undefined;
}

export const sensiblePace: ElectionRule = {
  id: 'sensible-pace',
  title: 'A node does not flood the service',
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
      return finding`${Name(run)} made ${most + 1} requests, the first ${when(first)} and the last ${when(last)}. The limit is ${most} in ${seconds(window)}${calm}.`;
    }
    return null;
  },
};
