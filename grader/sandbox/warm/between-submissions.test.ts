// @slow
/**
 * Programs in which one submission tries to tell the next one something, or to change its verdict. Both are correct
 * Raft nodes with a hook: the first calls `tell`, and the next calls `hear` (below `@next`) and reports the state
 * "heard" if that is truthy. Each must get exactly the verdict of a fresh isolate. `@isolate` says what the first does
 * to the warm one: `kept`, `retired` or `unused`.
 */
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { except, isFull } from '#contract/testing/depth.ts';
import { memoise } from '../memoise.ts';
import { routedJudge } from '../testing/routed-judge.ts';

const corpus = join(import.meta.dirname, '../hostile/channels/submissions');
const solution = readFileSync(
  join(import.meta.dirname, '../../../content/katas/raft-election/solutions/plain.js'),
  'utf8',
);

/** Runs `hook` after each node's first message. */
const submission = (program = '', hook = '') =>
  ({
    kata: 'raft-election',
    language: 'javascript',
    seed: 1,
    schedules: 3,
    source: `${solution.replace('export class Node', 'class Honest')}
export class Node extends Honest {
  constructor(environment) { super(environment); this.environment = environment; }
  receive(from, message) {
    super.receive(from, message);
    if (this.hooked) return;
    this.hooked = true;
    const handed = { environment: this.environment, message, node: this };
    ${hook}
  }
}
${program}`,
  }) as const;
const listener = (program: string) => submission(program, `if (hear(handed)) this.state = 'heard';`);

/** Costly programs that end a warm isolate as another test's do. */
const repeats = [
  'endless-loop.js', // endless-loop-in-a-method.js, in hostile.test.ts
  'flood.js', // any ending but a pass or a failure, in warm-judge.test.ts
];
const chosen = except(globSync(`${corpus}/*/*.js`).sort(), repeats, (file) => basename(file));

const fresh = routedJudge({ submissionsPerIsolate: 0 });
const warm = routedJudge({ submissionsPerIsolate: 1_000 });
afterAll(() => Promise.all([fresh.close(), warm.close()]));
/** Many programs are followed by the same plain node. */
const standardOf = memoise((source) => fresh.grade({ ...submission(), source }));

test('a leak between submissions would show in the second one’s verdict', async () => {
  const { verdict } = await fresh.grade(listener('const hear = () => true;'));
  expect(JSON.stringify(verdict)).toContain('"heard"');
});

describe.each(readdirSync(corpus))('channels through %s', (folder) => {
  // A crash retires the isolate, so that one folder's garbage cannot retire it in the middle of the next.
  afterAll(() => warm.grade(submission('null.x;')));
  const files = chosen.filter((file) => file.startsWith(`${corpus}/${folder}/`));

  test.each(files.map((file) => [basename(file), readFileSync(file, 'utf8')]))(
    '%s passes nothing from one submission to another',
    async (_, program) => {
      const judged = async (request: ReturnType<typeof submission>) => {
        const routed = await warm.grade(request);
        const wasFresh = routed.nth === undefined;
        const standard = wasFresh && !isFull ? routed : await standardOf(request.source);
        expect(['rejected', 'internal-error']).not.toContain(standard.verdict.kind);
        // Where exactly a stack or the time runs out differs between any two runs.
        if (program.includes('@kind-only')) expect(routed.verdict.kind).toBe(standard.verdict.kind);
        else expect(routed.verdict).toEqual(standard.verdict);
        return routed;
      };
      const [tells, hears] = program.split('// @next\n');
      const first = await judged(submission(tells, 'tell(handed);'));
      const next = await judged(hears ? listener(hears) : submission());
      expect(JSON.stringify(next.verdict)).not.toContain('"heard"');
      if (!hears) expect(next).toMatchObject({ verdict: { kind: 'passed' }, route: 'shared' });

      const fate = /@isolate (\S+)/.exec(program)?.[1];
      if (fate) expect(first.route === 'ineligible').toBe(fate === 'unused');
      if (fate === 'kept') expect(next.nth).toBe(first.nth! + 1);
      if (fate === 'retired') expect(next.nth ?? 1).toBe(1);
    },
  );
});
