import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { applied } from '#content/testing/mutants.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { silent } from '#grader/kit/world/log.ts';
import { subjectOf } from '#grader/kit/world/subject.ts';
import suite from '../index.ts';
import { highTerms } from '../schedules/directed-timers.ts';
import { withOtherDraws } from './other-draws.ts';
import { Player } from './player.ts';

const solution = readFileSync(new URL('../../solutions/class-with-fields.ts', import.meta.url), 'utf8');

test('the judge reports a crash that only the other draws cause, and can replay it @slow', () => {
  const { happened } = new Player([]).play(
    withOtherDraws(highTerms[0]!),
    subjectOf(inProcessProgram(solution)),
    silent,
  );
  const setting = 'this.electionTimer = this.environment';
  const failing = `if (delay === ${happened[1]!.at}) throw new Error('unlucky');`;
  const program = inProcessProgram(applied([[setting, [failing, setting]]], solution));
  function judged(options: Parameters<typeof suite.open>[1]) {
    const session = suite.open(program, options);
    session.explore(Infinity);
    return session.conclude();
  }

  const result = judged({ seed: 1, schedules: suite.directed });
  if (result.kind !== 'crashed') throw new Error('explored');
  const { seed, schedule } = result.counterexample!;
  expect(judged({ seed: 1, schedules: 1, replay: { seed, schedule } })).toMatchObject({ error: 'Error: unlucky' });
});
