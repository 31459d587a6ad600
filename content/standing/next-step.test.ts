/** Follows the suggested step from seeded histories, doing exactly what each link selects. @slow */
import { describe, expect, test } from 'vitest';
import { type Mode, modes } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { dayMs, hourMs, minuteMs } from '#contract/time-units.ts';
import { randomOf } from '#grader/sim/random.ts';
import { catalogue, findKata } from '../catalogue.ts';
import type { Kata } from '../kata-definition/kata.ts';
import {
  analysis,
  argument,
  attempt,
  explanation,
  into,
  selfAssessed,
  submission,
  waiting,
} from '../testing/work-items.ts';
import { familyMarks, isSolved } from './family-marks.ts';
import type { KataScores } from './level-scores.ts';
import { milestonesOf } from './milestones.ts';
import { dueRepeat, nextStepOf } from './next-step.ts';
import { requirementsOf } from './standard.ts';
import type { NextBestStep, PlannedKata, RequirementStanding } from './standing.ts';
import { trackProgress } from './track-progress.ts';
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
    studyPlan: { requirements: requirementsOf(work, katas), katas: open, inCourse: false },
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

/** A kata counts once for any pass, and again for a whole one. */
const countSolved = (work: WorkItem[], katas: readonly Kata[]): number =>
  katas.filter(({ slug }) => isSolved(work, slug)).length -
  trackProgress(work, katas).flatMap(({ left }) => left).length;

/** Rises with any kata's first pass, and with each part of a requirement. */
const towardsStandard = (work: WorkItem[], katas: readonly Kata[]): number =>
  countSolved(work, katas) + requirementsOf(work, katas).reduce((sum, { have }) => sum + have, 0);

const towardsFluent = (work: WorkItem[], katas: readonly Kata[]): number =>
  countSolved(work, katas) +
  katas.filter((kata) => kata.required && familyMarks(work, kata, katas).at(-1)!.reached).length;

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

const solved = (kata: string, when = {}): WorkItem =>
  kata === 'outage-postmortem'
    ? analysis(attempt(kata, 'practice', { incident: 'a' }), { ...when, review: selfAssessed })
    : submission(attempt(kata, 'practice'), when);
const allSolved = catalogue.map(({ slug }) => solved(slug));

test.each(Object.entries(sites))(
  'with %s, every step helps: to the standard, to Fluent, then to repeat',
  (_, katas) => {
    for (let seed = 0; seed < 60; seed++) {
      const complete = walkTo('standard', someHistory(seed), katas, seed);
      const fluent = walkTo('fluent', complete, katas, seed);
      expect(milestonesOf(fluent, katas)).toEqual(['standard', 'fluent']);
      expect(stepFor([...fluent, ...allSolved], katas).text).toMatch(/^To make it stick/);
    }
  },
);

test('the step towards Fluent names its pass, and avoids a kata that a course has locked', () => {
  const work = walkTo('standard', allSolved, catalogue);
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
  expect(stepFor(walkTo('standard', allSolved, katas), katas).text).toMatch(/^To make it stick/);
});

interface Situation {
  laterMs?: number;
  scores?: KataScores[];
  attempts?: AttemptItem[];
  /** What a course adds to each requirement, by index. */
  points?: Pick<RequirementStanding, 'clock' | 'dueMs'>[];
  katas?: readonly PlannedKata[];
}

function learnerWith(
  work: WorkItem[],
  { laterMs = 0, scores = [], attempts = [], points, katas = catalogue }: Situation = {},
) {
  const requirements = requirementsOf(work, catalogue).map((one, index) => ({ ...one, ...points?.[index] }));
  const studyPlan = { requirements, katas, inCourse: points !== undefined };
  return { read: { work, attempts }, scores, katas: catalogue, studyPlan, at: new Date(at.getTime() + laterMs) };
}

const stepAfter = (work: WorkItem[], situation?: Situation) => nextStepOf(learnerWith(work, situation));
const hrefAfter = (work: WorkItem[], situation?: Situation) => stepAfter(work, situation).href;
/** One a minute, ending at `at`. */
const solvedInTurn = (...slugs: string[]) =>
  slugs.map((slug, index) => solved(slug, { at: new Date(at.getTime() - (slugs.length - 1 - index) * minuteMs) }));

const clocks = solvedInTurn('logical-clocks');
const repeat = '/katas/logical-clocks?start=timed';
const raft = '/katas/raft-election?start=practice';

describe('alone', () => {
  test('a beginner goes through a track, and then into the next required kata’s', () => {
    const slugs: string[] = [];
    while (slugs.length < 9) slugs.push(stepAfter(solvedInTurn(...slugs)).kata!);
    expect(slugs.join(' ')).toBe(
      'logical-clocks causal-broadcast global-snapshot lease-lock raft-election raft-log paxos replicated-store idempotent-payments',
    );
  });

  test.each([
    [[], 'It is the first in the track “Time and order”.'],
    [['raft-election'], 'It comes next in the track “Consensus”. It builds on “Raft leader election”.'],
    [
      ['quorum-register'],
      'It comes next in the track “Replication”. You may want to solve “Lamport and vector clocks” first.',
    ],
    [
      ['logical-clocks', 'causal-broadcast', 'global-snapshot', 'lease-lock'],
      'It is the first in the track “Consensus”. The completion standard requires it.',
    ],
  ])('after %j, the step says why', (slugs, why) => {
    const { kata, text } = stepAfter(solvedInTurn(...slugs));
    expect(text).toBe(`${findKata(kata!)!.summary} ${why}`);
  });

  test('a learner who opens Paxos stays with it, and then with its track', () => {
    const attempts = [attempt('paxos', 'practice', { end: null, startedAt: new Date(at.getTime() + 1) })];
    expect(stepAfter(clocks, { attempts })).toMatchObject({ kata: 'paxos', text: expect.stringMatching(/begun/) });
    expect(hrefAfter(solvedInTurn('logical-clocks', 'paxos'))).toBe(raft);
  });

  test('a repeat leaves the learner in their track', () => {
    expect(stepAfter(solvedInTurn('logical-clocks', 'raft-election', 'logical-clocks')).kata).toBe('raft-log');
  });

  test('a learner who follows the button is never advised to solve another kata first', () => {
    const slugs: string[] = [];
    while (slugs.length < 16) {
      const { kata, text } = stepAfter(solvedInTurn(...slugs));
      expect(text).not.toContain('You may want');
      slugs.push(kata!);
    }
  });

  test('neither an attempt that was given up nor an analysis in review is the next thing', () => {
    const attempts = [attempt('paxos', 'timed', { end: 'abandoned', startedAt: new Date(at.getTime() + 1) })];
    expect(stepAfter(clocks, { attempts }).kata).toBe('causal-broadcast');
    const inReview = analysis(attempt('outage-postmortem', 'timed', { incident: 'a' }), { at, review: waiting });
    expect(stepAfter([inReview]).kata).toBe('exactly-once-link');
  });

  test('a locked kata is passed over', () => {
    const katas = catalogue.map((kata) => ({ ...kata, isLocked: kata.slug === 'causal-broadcast' }));
    expect(stepAfter(clocks, { katas }).kata).toBe('global-snapshot');
  });

  test('every kata and variant goes before a level, and a level before a repeat on the same day', () => {
    const levels = (best: number | null): KataScores[] => [
      { kata: 'raft-election', name: 'Raft', levels: [{ number: 1, title: '', par: 3, best }] },
    ];
    const scores = levels(null);
    const sentences = catalogue
      .filter(({ required }) => required)
      .map(({ slug }) => explanation(slug, { review: selfAssessed }));
    const slugs = ['raft-election'];
    while (slugs.length < catalogue.length)
      slugs.push(stepAfter([...sentences, ...solvedInTurn(...slugs)], { scores }).kata!);
    expect(new Set(slugs).size).toBe(catalogue.length);
    const work = [...sentences, ...solvedInTurn(...slugs)];
    expect(hrefAfter(work, { scores })).toBe('/break-it/raft-election/1');
    expect(hrefAfter(work, { scores: levels(3) })).toBe(repeat);
    const inPart = work.map((item) => (item.kata === 'raft-election' ? { ...item, part: 'a-part' } : item));
    expect(hrefAfter(inPart, { scores })).toMatch(/^\/katas\//);
    const attempts = [attempt('election-on-etcd', 'timed', { end: null })];
    expect(hrefAfter(work, { scores, attempts })).toMatch(/^\/katas\//);
  });

  test('a repeat is offered once it is due, in the mode that the standard needs', () => {
    const offered = (slug: string, days: number, besides: string | null = null) =>
      dueRepeat(learnerWith(solvedInTurn(slug), { laterMs: days * dayMs }), besides)?.href;
    expect([0, 30].map((days) => offered('logical-clocks', days))).toEqual([undefined, repeat]);
    expect(offered('paxos', 30)).toBe('/katas/paxos?start=from-memory');
    expect(offered('paxos', 30, 'paxos')).toBeUndefined();
  });
});

describe('in a course', () => {
  const dueIn = (days: number) => ({ clock: 'needed' as const, dueMs: at.getTime() + days * dayMs });

  test('the course’s katas go before the track', () => {
    expect(hrefAfter(clocks, { points: [] })).toBe(raft);
  });

  test('half-done work that is due first goes before untouched work', () => {
    const once = [submission(attempt('logical-clocks', 'timed'))];
    expect(stepAfter(once, { points: [dueIn(3), dueIn(10)] }).kata).toBe('logical-clocks');
  });

  test('points that are due within a week bring today’s repeat forward', () => {
    expect([-1, 6, 8].map((days) => hrefAfter(clocks, { points: [dueIn(days)] }))).toEqual([repeat, repeat, raft]);
    expect([15, 16].map((hours) => hrefAfter(clocks, { points: [dueIn(9)], laterMs: hours * hourMs }))).toEqual([
      raft,
      repeat,
    ]);
  });

  test('a repeat that earns points goes before katas outside the course', () => {
    const katas = catalogue.map((kata) => ({ ...kata, required: kata.slug === 'logical-clocks' }));
    const explained = [...clocks, explanation('logical-clocks', { review: selfAssessed })];
    expect(hrefAfter(explained, { points: [{ clock: 'needed' }], katas })).toBe(repeat);
    expect(stepAfter(explained, { points: [], katas }).kata).toBe('causal-broadcast');
  });
});
