/** Real elections between candidates that poll, as a beginner writes them. */
import { etcd } from '#content/katas/election-on-etcd/world/etcd.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import type { Coordination, ElectionTypes } from '../../world/coordination.ts';
import type { Election } from '../../world/election.ts';
import { playElection } from '../../world/play.ts';
import type { Schedule } from '../../world/schedule.ts';
import { storyTraceOf } from '../../world/story.ts';
import { traceOf } from '../../world/trace.ts';
import { actionsOf } from '../facts.ts';

/** It takes a new lease for each try. */
export const etcdPoller = (afterLosing = ''): string => `export class Candidate {
  constructor(env) { this.env = env; }
  async start() {
    const { etcd, election: key, ttl, id } = this.env;
    for (;; await this.env.sleep(500)) {
      const { ID } = await etcd.leaseGrant(ttl);
      const won = await etcd.txn({
        compare: [{ key, target: 'createRevision', result: '=', value: 0 }],
        success: [{ type: 'put', key, value: id, lease: ID }],
      });
      if (!won.succeeded) { ${afterLosing}; continue; }
      this.env.lead(won.revision);
      do await this.env.sleep(1000); while ((await etcd.leaseKeepAlive(ID)).TTL > 0);
      this.env.follow();
    }
  }
  async stop() {}
}`;

const calm: Schedule = {
  seed: 1,
  starts: [0, 200],
  ttlMs: 3_000,
  latencyMs: [15, 15],
  fresh: false,
  faults: [],
  troubles: [],
  lastsMs: 5_000,
  drains: false,
};

export const played = (
  on: Coordination<ElectionTypes>,
  source: string,
  differs: Partial<Schedule> = {},
): Promise<Election> => inTime(playElection(on, { ...calm, ...differs }, subjectOf(inProcessProgram(source)), silent));

const leadsIn = ({ events }: Trace): number[] =>
  events.flatMap((event, index) => (actionsOf(event).some(({ kind }) => kind === 'lead') ? [index] : []));

/** A hears of its win just before its lease expires, and still leads when B's seventh try succeeds. It cites both leads. */
export async function lateWin(): Promise<{ trace: Trace; causes: number[]; violatedAt: number }> {
  const election = await played(etcd, etcdPoller(), {
    troubles: [{ kind: 'slow-answer', at: 0, who: 0, call: 'any', nth: 1, ms: 2_910 }],
  });
  const trace = storyTraceOf(election, leadsIn(traceOf(election)).slice(0, 2));
  const causes = leadsIn(trace);
  return { trace, causes, violatedAt: causes[1]! };
}
