import { expect, test } from 'vitest';
import { combined, type Mutant } from '#content/testing/mutants.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { combinationsOf, namesOf } from './combinations.ts';
import { type JudgeBugs, mend } from './mending.ts';
import { reportText } from './report.ts';

const bugIn = (part: string, solution = 'abc'): Mutant => ({
  file: part,
  language: 'javascript',
  source: '',
  killedBy: `keeps-${part}`,
  leads: false,
  solution,
  edits: [[part, part.toUpperCase()]],
});
const a = bugIn('a');
const b = bugIn('b');

test('bugs combine only if they edit different parts of one solution', () => {
  expect(combined([b, a])).toBe('ABc');
  const mutants = [a, b, bugIn('c'), bugIn('abc'), bugIn('x', 'x')];
  expect([...combinationsOf(mutants, 1).take(2)].map(namesOf)).toEqual([
    expect.stringMatching(/^. \+ .$/),
    'a + b + c',
  ]);
});

/** Only bug b shows in the picture, and undoing it breaks the first stage. */
const blaming =
  (rule: string): JudgeBugs =>
  (bugs) => {
    const counterexample = { trace: { events: [bugs.includes(b)] } };
    return Promise.resolve({
      kind: 'failed',
      seed: 1,
      stages: [{ outcome: bugs.includes(b) ? 'held' : 'broken' }, { outcome: 'broken' }],
      violations: [{ invariant: 'harm', cause: { invariant: rule }, counterexample }],
    } as unknown as Verdict);
  };

test('the report lists a cause whose undoing leaves the picture alone, and a stage that falls', async () => {
  const truly = await mend(blaming('keeps-b'), [a, b]);
  const falsely = await mend(blaming('keeps-a'), [a, b]);
  expect(reportText({ kata: 'letters', programs: [truly.slice(0, 1), falsely] }).split('\n')).toEqual([
    'letters: 1 of 2 causes are true.',
    '  a + b, seed 1: 1 held, harm from keeps-a',
    'The stage never falls in 1 of 2 programs.',
    '  a + b, seed 1: 1 held, harm from keeps-a',
    '    then a, seed 1: 0 held, harm from keeps-a',
  ]);
});
