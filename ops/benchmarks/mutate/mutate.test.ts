// @slow
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { fateOf, fatesText } from './fates.ts';
import { choose, mutate } from './mechanical-mutants.ts';

const source = `export function vote(term: number, mine: number, asked: boolean) {
  for (;;) {
    switch (term) {
      case 0:
        return 'none';
      default:
        return asked && !(term < mine) ? 2 * (term + 1) : () => ({ term });
    }
  }
}
`;
const mutants = await mutate({ file: 'vote.ts', language: 'typescript', source });

test('each mutant changes one place, says which, and still parses', () => {
  const boundary = mutants.find(({ becomes }) => becomes === 'term <= mine');
  expect(boundary).toMatchObject({
    line: 7,
    was: 'term < mine',
    source: source.replace('term < mine', '(term <= mine)'),
  });
  expect(new Set(mutants.map((mutant) => mutant.source)).size).toBeGreaterThan(12);
  for (const mutant of mutants)
    expect(() => transformSync(mutant.source, { loader: 'ts' }), mutant.becomes).not.toThrow();
});

test('a seed chooses the same mutants each time, and another seed others', () => {
  expect(choose(mutants, 5, 1)).toHaveLength(5);
  expect(choose(mutants.toReversed(), 5, 1).toReversed()).toEqual(choose(mutants, 5, 1));
  expect(choose(mutants, 5, 2)).not.toEqual(choose(mutants, 5, 1));
  expect(choose(mutants, 1_000, 1)).toEqual(mutants);
});

test('the report lists only the mutants that pass with another trace', () => {
  const solution = { kind: 'passed', traceHash: 'a' } as const;
  const verdicts = [solution, { kind: 'passed', traceHash: 'b' }, { kind: 'failed', traceHash: 'c' }] as const;
  const tried = verdicts.map((verdict, index) => ({
    file: 'vote.ts',
    line: index + 1,
    was: '{\n  save();\n}',
    becomes: '{}',
    fate: fateOf(verdict, solution),
  }));
  expect(fatesText({ kata: 'raft-election', possible: 9, tried }).split('\n')).toEqual([
    'raft-election: 3 of 9 mutants: 1 failed, 0 crashed, 0 exhausted, 0 rejected.',
    '1 passed with their solution’s trace, and 1 with another:',
    '  vote.ts:2  { save(); }  →  {}',
  ]);
});

test('an internal error does not count as a caught mutant', () => {
  expect(() => fateOf({ kind: 'internal-error', traceHash: '' }, { kind: 'passed', traceHash: 'a' })).toThrow();
});
