import { describe, expect, it } from 'vitest';
import { failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import type { ReplayChoice } from '#contract/verdict/replay.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { withClock } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { limits } from '#server/requests/limit/limits.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { after, queuedJobs, kata, started, startedAt, submitted } from '#server/testing/attempt.ts';
import { someActor, withServerDatabase } from '#server/testing/database.ts';
import { submitJob, submitJobFrom } from './submit.ts';

withServerDatabase();

const { violations, ...provenance } = failedWith([ruleThat('broken', 'one')], ['one']);
const counterexample = { ...violations[0]!.counterexample, seed: 99, schedule: [{ kind: 'local', process: 2 }] };
const failed: Verdict = { ...provenance, part: 'process', violations: [{ ...violations[0]!, counterexample }] };
const crashed: Verdict = { ...provenance, kind: 'crashed', error: 'Error: no', counterexample };
const later = after(startedAt, 5000);
const code = { kata, language: 'typescript', source: 'mended' };
const unavailable = { kind: 'refused', message: expect.stringContaining('That counterexample isn’t available.') };

async function judged(actor: Actor, verdict: Verdict = failed, at = startedAt): Promise<string> {
  const { id } = await submitted(actor, at);
  await database().submission.update({ where: { id }, data: { state: 'done', verdict } });
  return id;
}

const replay = (actor: Actor, choice: ReplayChoice, over: object = {}) =>
  withClock(later, () => submitJob('run', actor, { ...code, replay: choice, ...over }));
const runsOf = ({ id: accountId }: Actor) => database().run.findMany({ where: { accountId } });

describe('a replay', () => {
  it('a replay is a run with the stored verdict’s seed, part and schedule, and ignores the browser’s own', async () => {
    const actor = await someActor();
    const submission = await judged(actor);
    const { sessionVersion: version } = await database().account.findUniqueOrThrow({ where: { id: actor.id } });
    const session = { id: submission, accountId: actor.id, version, endsAt: later };
    const forged = { submission, rule: 'one', seed: 1, schedule: [{ kind: 'send' }] };
    expect(await submitJobFrom(session, 'run', { ...code, replay: forged }, later)).toMatchObject({ kind: 'accepted' });
    const [run] = await runsOf(actor);
    expect(run?.report).toEqual({
      seed: 7,
      part: 'process',
      replay: { seed: 99, schedule: counterexample.schedule, invariant: 'one' },
    });
    expect(await queuedJobs(run!.id)).toHaveLength(1);
    expect(await database().submission.count({ where: { accountId: actor.id } })).toBe(1);
    expect(await limits.runs.take(actor.id)).toMatchObject({ left: 58 });
  });

  it('a replay plays the execution in which the code threw, if it names no rule', async () => {
    const actor = await someActor();
    await replay(actor, { submission: await judged(actor, crashed) });
    const [run] = await runsOf(actor);
    expect(run?.report).toEqual({ seed: 7, replay: { seed: 99, schedule: counterexample.schedule } });
  });

  it('under a clock, a learner replays only that attempt’s counterexamples', async () => {
    const actor = await someActor();
    const earlier = await judged(actor);
    await started(actor, 'timed', after(startedAt, 1000));
    const own = await judged(actor, failed, after(startedAt, 2000));
    expect(await replay(actor, { submission: earlier, rule: 'one' })).toMatchObject(unavailable);
    expect(await replay(actor, { submission: own, rule: 'one' })).toMatchObject({ kind: 'accepted' });
  });

  it('a replay needs the learner’s own judged submission of that kata, and a rule that it broke', async () => {
    const actor = await someActor();
    const own = await judged(actor);
    const theirs = await judged(await someActor());
    const { id: waiting } = await submitted(actor, startedAt);
    expect(await replay(actor, { submission: theirs, rule: 'one' })).toEqual(unavailable);
    expect(await replay(actor, { submission: own, rule: 'one' }, { kata: 'raft-election' })).toEqual(unavailable);
    expect(await replay(actor, { submission: waiting, rule: 'one' })).toEqual(unavailable);
    expect(await replay(actor, { submission: own, rule: 'two' })).toEqual(unavailable);
    expect(await replay(actor, { submission: own })).toEqual(unavailable);
    expect(await runsOf(actor)).toEqual([]);
  });

  it('a replay reaches only the attempt’s own submissions during an attempt from memory', async () => {
    const actor = await someActor();
    const earlier = await judged(actor);
    await started(actor, 'from-memory', after(startedAt, 1000));
    const own = await judged(actor, failed, after(startedAt, 2000));
    expect(await replay(actor, { submission: earlier, rule: 'one' })).toEqual(unavailable);
    expect(await replay(actor, { submission: own, rule: 'one' })).toMatchObject({ kind: 'accepted' });
  });
});
