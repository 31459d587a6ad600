// @slow
import { expect, test } from 'vitest';
import { type Language, languages } from '#contract/language/languages.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { halfBuiltKatas, halfBuiltOf } from './programs.ts';

test.each(halfBuiltKatas)('the half-built programs of %s still fit its solutions in every language', (kata) => {
  for (const language of languages) expect(halfBuiltOf(kata, language)[0]).toMatchObject({ language, holds: 1 });
});

async function expectTheirStages(language: Language): Promise<void> {
  for (const kata of halfBuiltKatas)
    for (const { file, source, holds } of halfBuiltOf(kata, language)) {
      const verdict = await judge.grade({ kata, language, source, seed: 1 });
      const stages = 'stages' in verdict ? verdict.stages : undefined;
      const held = stages?.filter(({ outcome }) => outcome === 'held').length;
      expect(held, `${kata}/${file}`).toBe(holds);
    }
}

test.each(['typescript', 'javascript', 'python'] as const)(
  'half-built programs in %s pass only the stages that they have built @full',
  expectTheirStages,
);

test('half-built programs in Go pass only the stages that they have built @full @go', () => expectTheirStages('go'));
