// @slow
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { bespokeKatas } from '#content/catalogue.ts';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import type { JudgedKata } from '#contract/judge/judged-kata.ts';
import { grouped } from '#contract/text/counted.ts';
import { executionCeilingOf, seededMin } from './kit/event-limits.ts';
import type { KitSuite } from './kit/suite.ts';
import { eventBytes } from './kit/world/meter.ts';
import { defaultLimits } from './sandbox/limits.ts';
import { judge, judgeWith } from './sandbox/testing/shared-judge.ts';
import { tickers, tickingEvery } from '#content/testing/tickers.ts';

const folder = mkdtempSync(join(tmpdir(), 'tickers-'));
const ceiling = 5_000;

/** The real ceiling takes half a minute to reach. */
function withLowCeiling(kata: JudgedKata): JudgedKata {
  const suiteFile = join(folder, `${kata.slug}.ts`);
  writeFileSync(
    suiteFile,
    `import suite from ${JSON.stringify(kata.suiteFile)};
    export default { ...suite, open: (program, options) => suite.open(program, { ...options, ceiling: ${ceiling} }) };`,
  );
  return { ...kata, suiteFile };
}

const strict = judgeWith({ katas: suiteFiles().map(withLowCeiling) });
afterAll(async () => {
  await strict.close();
  rmSync(folder, { recursive: true });
});

const suiteOf = async (slug: string) =>
  ((await import(`../content/katas/${slug}/suite/index.ts`)) as { default: KitSuite }).default;

for (const ticker of tickers)
  describe(`${ticker.kata}/${ticker.file}${ticker.file.endsWith('.go') ? ' @go' : ''}`, { timeout: 600_000 }, () => {
    const request = { kata: ticker.kata, seed: 1, ...tickingEvery(ticker.fastestMs, ticker) };

    test('at the ceiling, the verdict names its timer or call, and the line', async () => {
      const verdict = await strict.grade(request);
      expect(verdict).toMatchObject({ kind: 'exhausted', resource: 'time', tooManyEvents: { ceiling } });
      const { call, timerMs, line = 0 } = (verdict.kind === 'exhausted' && verdict.tooManyEvents) || {};
      // Go's runtime sets the timers, so their line is that of the goroutine's function.
      const code = request.source.split('\n')[line - 1];
      if (ticker.kata.includes('payments')) expect(code).toContain(`${call}(`);
      else
        expect([timerMs, code]).toEqual([
          ticker.fastestMs,
          expect.stringMatching(/set_?timer\(|sleep\(|func .*ticker/i),
        ]);
    });

    test('it passes at the fastest pace that its prompt allows, far below the ceiling @full', async () => {
      const suite = await suiteOf(ticker.kata);
      const verdict = await judge.grade(request);
      expect(verdict.kind).toBe('passed');
      expect(verdict.schedules).toBeGreaterThanOrEqual(suite.directed + seededMin);
      expect(verdict.events).toBeLessThan(suite.ceiling / 2);
    });
  });

test.each([...new Set(tickers.map(({ kata }) => kata))])('the prompt of %s states its ceiling', async (slug) => {
  const prompt = readFileSync(new URL(`../content/katas/${slug}/prompt.md`, import.meta.url), 'utf8');
  expect(prompt).toContain(`${grouped((await suiteOf(slug)).ceiling)} events`);
});

test.each(bespokeKatas)('$slug leaves room for the least number of seeded schedules', async ({ slug, schedules }) => {
  expect(schedules).toBeGreaterThanOrEqual((await suiteOf(slug)).directed + seededMin);
});

test('timers that multiply end with too many events, before they fill the memory @full', async () => {
  const source = `export class Candidate {
    constructor(env) { this.env = env; }
    start() {
      for (const copy of [1, 2]) this.env.setTimer(50, () => this.start());
    }
    stop() {}
  }`;
  expect(await judge.grade({ kata: 'election-on-etcd', language: 'javascript', source })).toMatchObject({
    tooManyEvents: { ceiling: 200_000, per: 'execution', timerMs: 50, line: 4 },
  });
});

test('a Raft node passes with nearly the 60,000 events a second that its prompt allows @full', async () => {
  const verdict = await judge.grade({ kata: 'raft-election', seed: 1, ...tickingEvery(0.12, tickers[0]!) });
  expect(verdict.kind).toBe('passed');
});

test('the records of a fast ticker take nothing from its own memory @full', async () => {
  const { language, source } = tickingEvery(0.13, tickers[0]!);
  const holding = source.replace('start(): void {', '$& Object.assign(this, { own: new Array(2 ** 19).fill(0) });');
  expect(holding).not.toBe(source);
  expect(await judge.grade({ kata: 'raft-election', seed: 1, language, source: holding })).toMatchObject({
    kind: 'passed',
  });
});

test.each(bespokeKatas)('the records of $slug fit their budget, even at its ceiling', async ({ slug }) => {
  const events = executionCeilingOf((await suiteOf(slug)).ceiling);
  expect(events * eventBytes).toBeLessThan(defaultLimits.recordsMib * 2 ** 20);
});
