/** `node remote.ts SOLUTION` speaks the shared frames for a JavaScript or TypeScript solution of any kata. */
import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { RemoteSolution } from '#grader/facade/testing/remote-solution.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { questions } from '../../protocol.ts';
import { ask, call, read } from './lines.ts';

const program = inProcessProgram(readFileSync(process.argv[2]!, 'utf8'));
const lives = new Map<unknown, { solution: RemoteSolution; seed: number }>();
const send = (...frame: unknown[]): unknown => (questions.includes(frame[0]) ? ask(...frame) : call(...frame));

let running: RemoteSolution;
process.on('unhandledRejection', (thrown) => running.fail(thrown));

for (;;) {
  const [name, number, ...values] = read();
  if (name === 'hello') call(name, number, ...values);
  else if (name === 'end') lives.delete(number);
  else {
    if (name === 'start') {
      const seed = values[1] as number;
      program.reseed(seed);
      lives.set(number, { solution: new RemoteSolution(program.instantiate(), send), seed });
    }
    const life = lives.get(number)!;
    // All lives share one `Math.random`, and none may depend on another's draws.
    program.reseed(++life.seed);
    running = life.solution;
    running.hear([name, ...values]);
    await setImmediate();
    running.finish();
  }
}
