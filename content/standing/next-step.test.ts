/** Follows the suggested step from seeded histories, doing exactly what each link selects. */
import { describe, expect, test } from 'vitest';
import { type Mode, modes } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { dayMs, hourMs } from '#contract/time-units.ts';
import { randomOf } from '#grader/sim/random.ts';
import { catalogue } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import { analysis, argument, attempt, explanation, into, selfAssessed, submission } from '../testing/work-items.ts';
import { familySteps, isSolved } from './family-steps.ts';
import type { KataScores } from './level-scores.ts';
import { milestonesOf } from './milestones.ts';
import { nextStepOf } from './next-step.ts';
import { requirementsOf } from './standard.ts';
import type { NextBestStep, RequirementStanding } from './standing.ts';
import type { AttemptItem, ReviewState, WorkItem } from './work.ts';

/** Long after all the work, so that no repeat waits and every repetition is due. */
const at = new Date('2999-01-01');
const unchecked: ReviewState = { kind: 'waiting', for: 'writer' };
const ownChecks: ReviewState[] = [unchecked, selfAssessed, { kind: 'returned', at, by: { kind: 'writer' } }];

const without = (kata: Kata, ...gone: Language[]): Kata => ({
  ...kata,
  languages: kata.languages.filter((language) => !gone.includes(language)),
});

const sites: Record<string, readonly Kata[]> = {
  'every language': catalogue,
  'no Go': catalogue.map((kata) => without(kata, 'go')),
  'a second language only for clocks': catalogue.map((kata, index) => (index ? without(kata, 'go', 'python') : kata)),
};

const partOf = (kata: Kata, mode: Mode) => (mode === 'from-memory' ? (kata.fromMemory?.part ?? null) : null);

/** A lone learner's work in every mode and language: some of it failed, late, given up or still open. */
function someHistory(seed: number): WorkItem[] {
  const random = randomOf(seed);
  return Array.from({ length: random.below(40) }, (): WorkItem[] => {
    const kata = random.pick(catalogue);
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

const stepFor = (work: WorkItem[], katas: readonly Kata[], open = katas): NextBestStep =>
  nextStepOf({
    read: { work, attempts: [] },
    scores: [],
    katas,
    studyPlan: { requirements: requirementsOf(work, katas), katas: open },
    at,
  });

/** The work after the learner has taken the step and succeeded. */
function follow(step: NextBestStep, work: WorkItem[], katas: readonly Kata[]): WorkItem[] {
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
const towardsStandard = (work: WorkItem[], katas: readonly Kata[]): number =>
  katas.filter(({ slug, required }) => required && isSolved(work, slug)).length +
  requirementsOf(work, katas).reduce((sum, { have }) => sum + have, 0);

const towardsFluent = (work: WorkItem[], katas: readonly Kata[]): number =>
  katas.filter((kata) => kata.required && familySteps(work, kata, katas).at(-1)!.reached).length;

/** Every step must raise the measure, so the walk ends. */
function walkTo(goal: 'standard' | 'fluent', history: WorkItem[], katas: readonly Kata[], seed = 0): WorkItem[] {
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
  const work = walkTo('standard', [], catalogue);
  expect(stepFor(work, catalogue)).toMatchObject({
    title: 'Lamport and vector clocks in Python',
    act: 'Timed, 20 min',
    href: '/katas/logical-clocks?start=timed&language=python',
  });
  const locked = catalogue.map((kata) => ({ ...kata, isLocked: kata.required }));
  expect(stepFor(work, catalogue, locked).href).toBe('/katas/election-on-etcd?start=timed');
});

test('repetition follows the standard if the site cannot offer Fluent', () => {
  const katas = catalogue.map((kata) => without(kata, 'go', 'python'));
  expect(stepFor(walkTo('standard', [], katas), katas).text).toMatch(/^To make it stick/);
});

describe('after a pass', () => {
  const practised = (kata: string) => submission(attempt(kata, 'practice'), { at });
  const levels = (...best: (number | null)[]): KataScores[] => [
    {
      kata: 'raft-election',
      name: 'Raft',
      levels: best.map((moves, index) => ({ number: index + 1, title: '', par: 3, best: moves })),
    },
  ];

  interface Situation {
    laterMs?: number;
    scores?: KataScores[];
    attempts?: AttemptItem[];
    /** What a course adds to the first requirement. */
    points?: Pick<RequirementStanding, 'clock' | 'dueMs'>;
    katas?: readonly Kata[];
  }

  function hrefAfter(
    work: WorkItem[],
    { laterMs = 0, scores = [], attempts = [], points, katas = catalogue }: Situation = {},
  ) {
    const requirements = requirementsOf(work, catalogue).map((one, index) =>
      index === 0 ? { ...one, ...points } : one,
    );
    const studyPlan = { requirements, katas };
    const now = new Date(at.getTime() + laterMs);
    return nextStepOf({ read: { work, attempts }, scores, katas: catalogue, studyPlan, at: now }).href;
  }

  const clocks = [practised('logical-clocks')];
  const repeat = '/katas/logical-clocks?start=timed';
  const raft = '/katas/raft-election?start=practice';

  test('the next kata comes first, and the timed repeat after a night', () => {
    expect([0, 15, 16].map((hours) => hrefAfter(clocks, { laterMs: hours * hourMs }))).toEqual([raft, raft, repeat]);
  });

  test('points that are due within a week bring the repeat forward', () => {
    const dueIn = (days: number) =>
      hrefAfter(clocks, { points: { clock: 'needed', dueMs: at.getTime() + days * dayMs } });
    expect([-1, 6, 8].map(dueIn)).toEqual([repeat, repeat, raft]);
  });

  test('a repeat that earns points goes before katas outside the course', () => {
    const katas = catalogue.map((kata) => ({ ...kata, required: kata.slug === 'logical-clocks' }));
    const explained = [...clocks, explanation('logical-clocks', { review: selfAssessed })];
    expect(hrefAfter(explained, { points: { clock: 'needed' }, katas })).toBe(repeat);
    expect(hrefAfter(explained, { katas })).toBe(raft);
  });

  test('a sequel, the levels and the optional katas all go before a repeat', () => {
    const work: WorkItem[] = catalogue
      .filter(({ required }) => required)
      .flatMap(({ slug, languages }) => [
        languages.length > 0
          ? practised(slug)
          : analysis(attempt(slug, 'practice', { incident: 'a' }), { at, review: selfAssessed }),
        explanation(slug, { review: selfAssessed }),
      ]);
    expect(hrefAfter(work, { scores: levels(null) })).toBe('/katas/raft-log?start=practice');
    work.push(practised('raft-log'));
    expect(hrefAfter(work, { scores: levels(null) })).toBe('/katas/causal-broadcast?start=practice');
    work.push(practised('causal-broadcast'));
    expect(hrefAfter(work, { scores: levels(3, null) })).toBe('/break-it/raft-election/2');
    const inPart = work.map((item) => (item.kata === 'raft-election' ? { ...item, part: 'a-part' } : item));
    expect(hrefAfter(inPart, { scores: levels(null) })).toMatch(/^\/katas\//);
    const attempts = [attempt('election-on-etcd', 'timed', { end: null })];
    expect(hrefAfter(work, { scores: levels(null), attempts })).toMatch(/^\/katas\//);
    for (let left = catalogue.filter(({ slug }) => !isSolved(work, slug)).length; left > 0; left--) {
      const slug = /^\/katas\/(.*)\?start=practice$/.exec(hrefAfter(work, { scores: levels(3) }))![1]!;
      expect(isSolved(work, slug)).toBe(false);
      work.push(practised(slug));
    }
    expect(hrefAfter(work, { scores: levels(3) })).toBe(repeat);
  });

  test('a learner who has met the standard gets something new that day, and a second language later', () => {
    const work = [...walkTo('standard', [], catalogue), practised('raft-election')];
    expect(hrefAfter(work)).toBe('/katas/raft-log?start=practice');
    expect(hrefAfter(work, { laterMs: dayMs })).toBe(`${repeat}&language=python`);
  });
});
