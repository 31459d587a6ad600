import { describe, expect, it } from 'vitest';
import { type Acknowledged, findFaults, spreadOf, type Stored } from './tally.ts';

const draft = (revision: number, attempt = 'a', digest = `text ${revision}`) => ({ attempt, revision, digest });
const job = (id: string, more: Partial<Stored['jobs'][number]> = {}) => ({
  id,
  digest: `source ${id}`,
  kind: 'submission' as const,
  cpuMs: 100,
  outcome: 'passed',
  taken: 1,
  finished: 1,
  ...more,
});

const acknowledged: Acknowledged = {
  drafts: [draft(1), draft(2), draft(3)],
  jobs: [{ ...job('x'), mustPass: true }],
};

/** The non-zero counts. */
function faultsWith(changed: Partial<Stored>, crashes = 0): Record<string, number> {
  const { drafts } = acknowledged;
  const faults = findFaults(acknowledged, { drafts, draftWrites: drafts, jobs: [job('x')], ...changed }, crashes);
  return Object.fromEntries(Object.entries(faults).filter(([, count]) => count > 0));
}

describe('the tally after a lesson', () => {
  it.each<[string, Partial<Stored>]>([
    ['everything is there', {}],
    ['a replay has another job’s text', { jobs: [job('x'), job('y', { kind: 'replay', digest: 'source x' })] }],
    ['drafts were merged into a later one', { drafts: [draft(3)] }],
    ['something was stored whose answer never arrived', { drafts: [draft(4)], jobs: [job('x'), job('y')] }],
  ])('the tally finds no fault if %s', (_where, stored) => expect(faultsWith(stored)).toEqual({}));

  it.each<[string, Partial<Stored>, Record<string, number>]>([
    ['the newest draft is gone', { drafts: [draft(2)] }, { draftsLost: 1 }],
    ['only somebody else’s drafts are there', { drafts: [draft(3, 'b')] }, { draftsLost: 3 }],
    ['a draft holds another text', { drafts: [draft(1, 'a', 'other'), draft(3)] }, { draftsLost: 1 }],
    [
      'a crash undid a draft, and a later one hides that',
      { drafts: [draft(4)], draftWrites: [draft(1), draft(2), draft(4)] },
      { draftsLost: 1 },
    ],
    [
      'a crash undid a draft, and another text took its revision',
      { drafts: [draft(3)], draftWrites: [draft(1), draft(2, 'a', 'other'), draft(3)] },
      { draftsLost: 1 },
    ],
    ['one revision was written twice', { draftWrites: [draft(1), draft(2), draft(2), draft(3)] }, { storedTwice: 1 }],
    ['a submission is gone', { jobs: [] }, { jobsLost: 1 }],
    ['a submission holds another text', { jobs: [job('x', { digest: 'other' })] }, { jobsLost: 1 }],
    ['one click made two submissions', { jobs: [job('x'), job('y', { digest: 'source x' })] }, { storedTwice: 1 }],
    ['a worker began a job twice', { jobs: [job('x', { taken: 2 })] }, { judgedTwice: 1 }],
    ['a verdict was written twice', { jobs: [job('x', { finished: 2 })] }, { judgedTwice: 1 }],
    ['a job has no verdict', { jobs: [job('x', { outcome: null, finished: 0 })] }, { neverJudged: 1 }],
    ['the judge failed', { jobs: [job('x'), job('y', { outcome: 'internal-error' })] }, { internalErrors: 1 }],
    ['a correct solution ran out of time', { jobs: [job('x', { outcome: 'exhausted' })] }, { solutionsFailed: 1 }],
  ])('the tally finds a fault if %s', (_where, stored, faults) => expect(faultsWith(stored)).toEqual(faults));

  it('the tally allows a job one restart per crash, but no second result', () => {
    expect(faultsWith({ jobs: [job('x', { taken: 3 })] }, 2)).toEqual({});
    expect(faultsWith({ jobs: [job('x', { taken: 4 })] }, 2)).toEqual({ judgedTwice: 1 });
    expect(faultsWith({ jobs: [job('x', { taken: 2, finished: 2 })] }, 2)).toEqual({ judgedTwice: 1 });
  });
});

describe('percentiles', () => {
  it('each percentile is a real wait, regardless of the order', () => {
    const waits = Array.from({ length: 200 }, (_, index) => 200 - index);
    expect(spreadOf(waits)).toEqual({ count: 200, p50: 100, p95: 190, p99: 198 });
    expect(spreadOf([7])).toEqual({ count: 1, p50: 7, p95: 7, p99: 7 });
  });

  it('the report gives no percentiles if nobody waited', () => expect(spreadOf([])).toBeNull());
});
