/** What both variants' suites are tested for, with in-process programs. Their content tests use the sandbox. */
import { expect, test } from 'vitest';
import { applied, type Edit, mutantOf } from '#content/testing/mutants.ts';
import { solutionsOf } from '#content/testing/solutions.ts';
import type { SessionResult } from '#contract/judge/judge-session.ts';
import { isFull } from '#contract/testing/depth.ts';
import type { KitSuite } from '#grader/kit/suite.ts';
import { inProcessProgram } from '#grader/kit/testing/in-process-program.ts';
import { inTime } from '#grader/kit/testing/in-time.ts';
import { expectToReplay } from '#grader/kit/testing/replaying.ts';
import { Entry } from '#grader/kit/world/schedule-data.ts';
import { fromData } from '../../world/from-data.ts';
import { asData, type Schedule } from '../../world/schedule.ts';
import type { Store } from '../../world/store.ts';
import { everyStore } from '../scenarios.ts';

export interface Tried {
  slug: string;
  suite: KitSuite;
  store: Store;
  /** The variant's own directed schedules. */
  directed: readonly Schedule[];
  /** The trace hash of plain.js over `early` schedules. */
  pinned: string;
  /** By mutant: words in the first sentence of its verdict. */
  sentences: Readonly<Record<string, string>>;
  /** Small changes to plain.js, each with the first rule that it breaks, or null if it is still right. */
  changes: Readonly<Record<string, readonly [rule: string | null, ...edits: Edit[]]>>;
  /** Right handlers that are close to a mutant, as edits of a solution. */
  habits: Readonly<Record<string, readonly [file: string, ...edits: Edit[]]>>;
}

/** Enough for a variant's own schedules, and those for neighbours, expiry and late writes. */
const early = 380;
/** Fewer than 1,000 schedules are directed, so at least 5,000 of these are seeded. */
const many = 6_000;

const shared = everyStore.flatMap(([, , schedules]) => schedules);

export function testVariant({ slug, suite, store, directed, pinned, sentences, changes, habits }: Tried): void {
  const solutions = solutionsOf(slug);
  const plain = solutions.find(({ file }) => file === 'plain.js')!.source;

  async function judge(source: string, schedules = early): Promise<SessionResult & { kind: 'explored' }> {
    const session = suite.open(inProcessProgram(source), { seed: 7301, schedules });
    await inTime(session.exploring(Infinity));
    const result = await inTime(session.concluding());
    if (result.kind === 'crashed') throw new Error(result.error);
    return { ...result, violations: result.violations.filter(({ bonus }) => !bonus) };
  }

  test('a fixed seed always gives the same trace hash', async () => {
    expect(await judge(plain)).toMatchObject({ violations: [], traceHash: pinned });
  });

  test('a variant plays every shared schedule, and its own', () => {
    expect(suite.directed).toBe(shared.length + directed.length);
  });

  test('every directed schedule can be rebuilt from its data', () => {
    for (const schedule of [...directed, ...shared])
      expect(
        fromData(
          asData(schedule).map((data, index) => new Entry(data, index)),
          store,
        ),
      ).toEqual(schedule);
  });

  test('a replay refuses a fault that its store does not have', () => {
    const entries = asData(directed[0]!).map((data, index) => new Entry(data, index));
    expect(() => fromData(entries, { ...store, troubles: [] })).toThrow('expects no entry of that kind');
  });

  test.each(Object.entries(sentences))('the verdict on %s names the cause first', async (name, words) => {
    const { violations } = await judge((await mutantOf(slug, name)).source, suite.directed);
    expect(violations[0]?.message).toContain(words);
  });

  test.each(Object.entries(changes))(
    'the judge passes a handler that %s, or names the expected rule first',
    async (_, [rule, ...edits]) => {
      const { violations } = await judge(applied(edits, plain), isFull ? 1_500 : early);
      expect(violations[0]?.invariant ?? null).toBe(rule);
    },
  );

  test.each(Object.entries(habits))('the judge passes a handler that %s', async (_, [file, ...edits]) => {
    const { source } = solutions.find((solution) => solution.file === file)!;
    const { violations } = await judge(applied(edits, source), isFull ? many : suite.directed);
    expect(violations.map(({ message }) => message)).toEqual([]);
  });

  test.each(Object.keys(sentences).slice(0, isFull ? undefined : 1))(
    'the counterexamples of %s replay',
    async (name) => {
      await expectToReplay(suite, inProcessProgram((await mutantOf(slug, name)).source), inProcessProgram(plain));
    },
  );

  test.each(solutions)('$file passes 5,000 seeded schedules @full', async ({ source }) => {
    expect(await judge(source, many)).toMatchObject({ schedules: many, violations: [] });
  });
}
