// @slow
import { expect, test } from 'vitest';
import { mutantsOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import type { Trace } from '#contract/verdict/trace.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import { lasting } from '#grader/sim/world/faults.ts';
import world from '../world/index.ts';
import { traceOf } from '../world/trace.ts';
import { shownWorld } from '../world/visible.ts';
import { Player } from './play/player.ts';
import type { RaftSchedule } from './schedules/schedule.ts';

/** The visible scenario, in which the first leader of `trace` crashes. */
function scheduleOf({ events }: Pick<Trace, 'events'>): RaftSchedule {
  const crash = events.find(({ kind }, index) => kind === 'crash' && !events[index - 1]?.ledger?.['crashBetweenSaves']);
  const faults = crash ? lasting({ kind: 'crash', at: crash.at, node: crash.node }, crash.at + 400) : [];
  return { world: { ...shownWorld(1), faults }, triggers: [], peers: { kind: 'submission' }, liveness: null };
}

test('Run records an execution as the judge does, crashes between two saves included', async () => {
  let torn = 0;
  for (const { file, source } of [...solutionsOf('raft-election'), ...(await mutantsOf('raft-election'))]) {
    const program = inProcessProgram(source, { inSteps: true });
    const run = await inTime(world.running(program, { seed: 1 }));
    program.reseed(1);
    const schedule = scheduleOf(run.kind === 'ran' ? run.trace : { events: [] });
    const playing = inTime(new Player([]).playing(schedule, subjectOf(program), silent));
    if (run.kind === 'crashed') {
      await expect(playing, file).rejects.toThrow(run.error);
      continue;
    }
    const { written, happened } = await playing;
    expect(JSON.stringify(run.trace), file).toBe(JSON.stringify(traceOf(written(), happened)));
    if (happened.some(({ cutShort }) => cutShort)) torn += 1;
  }
  expect(torn).toBeGreaterThan(0);
});
