/** Follows the suggested step from seeded histories, doing exactly what each link selects. */
import { expect, test } from 'vitest';
import { type Mode, modes } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { randomOf } from '#grader/sim/random.ts';
import type { Kata } from '../kata-definition/kata.ts';
import {
  allOpen,
  analysis,
  argument,
  attempt,
  explanation,
  into,
  selfAssessed,
  submission,
} from '../testing/work-items.ts';
import { familySteps, isSolved } from './family-steps.ts';
import { milestonesOf } from './milestones.ts';
import { nextStepOf } from './next-step.ts';
import { requirementsOf } from './standard.ts';
import type { NextBestStep } from './standing.ts';
import type { ReviewState, WorkItem } from './work.ts';

const at = new Date(0);
const unchecked: ReviewState = { kind: 'waiting', for: 'writer' };
const ownChecks: ReviewState[] = [unchecked, selfAssessed, { kind: 'returned', at, by: { kind: 'writer' } }];

const without = (kata: Kata, ...gone: Language[]): Kata => ({
  ...kata,
  languages: kata.languages.filter((language) => !gone.includes(language)),
});

const sites: Record<string, Kata[]> = {
  'every language': allOpen,
  'no Go': allOpen.map((kata) => without(kata, 'go')),
  'a second language only for clocks': allOpen.map((kata, index) => (index ? without(kata, 'go', 'python') : kata)),
};

const partOf = (kata: Kata, mode: Mode) => (mode === 'from-memory' ? (kata.fromMemory?.part ?? null) : null);

/** A lone learner's work in every mode and language: some of it failed, late, given up or still open. */
function someHistory(seed: number): WorkItem[] {
  const random = randomOf(seed);
  return Array.from({ length: random.below(40) }, (): WorkItem[] => {
    const kata = random.pick(allOpen);
    const review = random.pick(ownChecks);
    if (kata.explanation && random.chance(0.25)) return [explanation(kata.slug, { review })];
    const mode = random.pick(modes);
    const end = random.pick(['handed-in', 'expired', 'abandoned', null] as const);
    const incident = kata.prose === 'analysis' ? random.pick(['a', 'b']) : null;
    const started = attempt(kata.slug, mode, { end, incident });
    const when = { at: into(started, random.below(kata.limitMinutes + 6)) };
    if (incident) return [analysis(started, { ...when, review })];
    const code = Array.from({ length: random.between(1, 3) }, () =>
      submission(started, {
        ...when,
        language: random.pick(kata.languages),
        outcome: random.chance(0.7) ? 'passed' : 'failed',
        part: partOf(kata, mode),
      }),
    );
    return kata.prose && random.chance(0.5) ? [...code, argument(started, { review })] : code;
  }).flat();
}

const stepFor = (work: WorkItem[], katas: Kata[], open = katas): NextBestStep =>
  nextStepOf({ read: { work }, katas, studyPlan: { requirements: requirementsOf(work, katas), katas: open }, at });

/** The work after the learner has taken the step and succeeded. */
function follow(step: NextBestStep, work: WorkItem[], katas: Kata[]): WorkItem[] {
  const { pathname, searchParams } = new URL(step.href, 'http://dojo.test');
  const [, page, id] = pathname.split('/');
  if (page === 'explanations') return [...work, explanation(id!, { review: selfAssessed })];
  if (page === 'writings') return work.map((item) => (item.id === id ? { ...item, review: selfAssessed } : item));
  const kata = katas.find(({ slug }) => slug === id)!;
  if (step.kind === 'resume')
    return [
      ...work,
      ...work.flatMap((item) => (item.kata === id && item.attempt?.end === null ? argument(item.attempt) : [])),
    ];
  if (kata.prose === 'analysis')
    return [
      ...work,
      analysis(attempt(kata.slug, 'timed', { incident: `new ${work.length}` }), { review: selfAssessed }),
    ];
  const mode = searchParams.get('start') as Mode;
  const language = (searchParams.get('language') ?? 'typescript') as Language;
  expect(kata.languages).toContain(language);
  const started = attempt(kata.slug, mode, mode === 'practice' ? { end: null } : {});
  const pass = submission(started, { language, part: partOf(kata, mode) });
  return kata.prose ? [...work, pass, argument(started, { review: unchecked })] : [...work, pass];
}

/** Rises with a kata's first pass, and with each part of a requirement. */
const towardsStandard = (work: WorkItem[], katas: Kata[]): number =>
  katas.filter(({ slug, required }) => required && isSolved(work, slug)).length +
  requirementsOf(work, katas).reduce((sum, { have }) => sum + have, 0);

const towardsFluent = (work: WorkItem[], katas: Kata[]): number =>
  katas.filter((kata) => kata.required && familySteps(work, kata, katas).at(-1)!.reached).length;

/** Every step must raise the measure, so the walk ends. */
function walkTo(goal: 'standard' | 'fluent', history: WorkItem[], katas: Kata[], seed = 0): WorkItem[] {
  const measure = goal === 'standard' ? towardsStandard : towardsFluent;
  let work = history;
  while (!milestonesOf(work, katas).includes(goal)) {
    const step = stepFor(work, katas);
    const words = [step.title, step.text, step.act, ...requirementsOf(work, katas).map(({ missing }) => missing)];
    expect(words.join(' ')).not.toMatch(/review|feedback|cohort|instructor|returned|assess|explanation|\bcounts?\b/i);
    const after = follow(step, work, katas);
    expect(measure(after, katas), `seed ${seed}: ${step.href}`).toBeGreaterThan(measure(work, katas));
    work = after;
  }
  return work;
}

test.each(Object.entries(sites))(
  'with %s, every step helps: to the standard, to Fluent, then to repeat',
  (_, katas) => {
    for (let seed = 0; seed < 60; seed++) {
      const complete = walkTo('standard', someHistory(seed), katas, seed);
      const fluent = walkTo('fluent', complete, katas, seed);
      expect(milestonesOf(fluent, katas)).toEqual(['standard', 'fluent']);
      expect(stepFor(fluent, katas).text).toMatch(/^To make it stick/);
    }
  },
);

test('the step towards Fluent names its pass, and avoids a kata that a course has locked', () => {
  const work = walkTo('standard', [], allOpen);
  expect(stepFor(work, allOpen)).toMatchObject({
    title: 'Lamport and vector clocks in Python',
    act: 'Timed, 20 min',
    href: '/katas/logical-clocks?start=timed&language=python',
  });
  const locked = allOpen.map((kata): Kata => (kata.required ? { ...kata, status: 'coming' } : kata));
  expect(stepFor(work, allOpen, locked).href).toBe('/katas/election-on-etcd?start=timed');
});

test('repetition follows the standard if the site cannot offer Fluent', () => {
  const katas = allOpen.map((kata) => without(kata, 'go', 'python'));
  expect(stepFor(walkTo('standard', [], katas), katas).text).toMatch(/^To make it stick/);
});
