/** Compares standings with and without the variants and the sequel, over seeded histories. */
import { expect, test } from 'vitest';
import { modes } from '#contract/attempt/attempt.ts';
import { randomOf } from '#grader/sim/random.ts';
import { catalogue, folderKatas } from '../catalogue.ts';
import { isVariant } from '../kata-definition/variants.ts';
import { accepted, analysis, attempt, into, submission } from '../testing/work-items.ts';
import { analysesOf, attemptsOf, isWhole } from './evidence.ts';
import { familyMarks } from './family-marks.ts';
import { isFluent } from './fluent.ts';
import { repetitionOf } from './kata-repetition.ts';
import { requiredKatas } from './required-katas.ts';
import { standingOf } from './standard.ts';
import type { WorkItem } from './work.ts';

const withoutVariants = catalogue.filter((kata) => !isVariant(kata));

/** Several attempts per kata, in every mode, language and ending, some of them in overtime. */
function someHistory(seed: number): WorkItem[] {
  const random = randomOf(seed);
  const some = <T>(most: number, make: (index: number) => T[]): T[] =>
    Array.from({ length: random.between(1, most) }, (_, index) => make(index)).flat();
  return catalogue.flatMap(({ slug, languages, limitMinutes, variantOf }) =>
    some<WorkItem>(variantOf ? 2 : 9, (index) => {
      const end = random.chance(0.1) ? 'abandoned' : 'handed-in';
      const incident = languages.length === 0 ? `incident ${index}` : null;
      const started = attempt(slug, random.pick(modes), { end, incident });
      if (incident) return [analysis(started, { review: accepted })];
      return some(3, () => [
        submission(started, {
          at: into(started, random.below(limitMinutes + 3)),
          language: random.pick(languages),
          outcome: random.chance(0.8) ? 'passed' : 'failed',
        }),
      ]);
    }),
  );
}

/** Fluent without variants: every required kata twice, and its code in two of JavaScript, Python and Go. */
const isFluentByLanguage = (work: readonly WorkItem[]): boolean =>
  requiredKatas.every((kata) => {
    const counted = [...attemptsOf(work, kata), ...analysesOf(work, kata)].filter(
      (one) => one.counting.kind === 'counts' && isWhole(one),
    );
    const families = work
      .flatMap((item) => attemptsOf([item], kata))
      .filter(({ counting }) => counting.kind === 'counts')
      .map(({ submission }) => (submission.language === 'typescript' ? 'javascript' : submission.language));
    return counted.length >= 2 && (kata === 'outage-postmortem' || new Set(families).size >= 2);
  });

const histories = Array.from({ length: 200 }, (_, seed) => {
  const all = someHistory(seed);
  return { all, required: all.filter(({ kata }) => requiredKatas.includes(kata)) };
});

test('work on a variant changes no requirement', () => {
  for (const { all, required } of histories) {
    const before = standingOf(required, withoutVariants);
    const after = standingOf(all, catalogue);
    expect(after).toEqual(before);
  }
});

test('variants take Fluent from nobody, and give it only to learners who passed one', () => {
  const seen = new Set<string>();
  for (const { all, required } of histories) {
    expect(isFluent(required, catalogue)).toBe(isFluentByLanguage(required));
    seen.add(`${isFluent(required, catalogue)}, then ${isFluent(all, catalogue)}`);
  }
  expect([...seen].toSorted()).toEqual(['false, then false', 'false, then true', 'true, then true']);
});

test.each(folderKatas)('passes of $slug change neither the standing, nor any required kata’s steps', ({ slug }) => {
  const seen = (work: readonly WorkItem[]) => ({
    standing: standingOf(work, catalogue),
    steps: catalogue.filter(({ required }) => required).map((kata) => familyMarks(work, kata, catalogue)),
  });
  const passes = modes.map((mode) => submission(attempt(slug, mode), { language: 'python' }));
  for (const { required: work } of histories.slice(0, 10)) expect(seen([...work, ...passes])).toEqual(seen(work));
});

test('passes of Raft’s log change neither the standing, nor the election’s steps and next repetition', () => {
  const election = catalogue.find(({ slug }) => slug === 'raft-election')!;
  const seen = (work: readonly WorkItem[]) => ({
    standing: standingOf(work, catalogue),
    steps: familyMarks(work, election, catalogue),
    repetition: repetitionOf(work, election, new Date('2030-01-01')),
  });
  const passes = modes.map((mode) => submission(attempt('raft-log', mode), { language: 'python' }));
  for (const work of [[], [submission(attempt(election.slug, 'timed'))]])
    expect(seen([...work, ...passes])).toEqual(seen(work));
});
