/** How near its limits a right program comes if it ticks or polls as fast as its prompt allows. */
import { tickers, tickingEvery } from '#content/testing/tickers.ts';
import { isFurtherLanguage } from '#content/testing/solutions.ts';
import type { Judge } from '#grader/judge.ts';
import { defaultLimits, hostedCpuFactor, totalCpuMsOf } from '#grader/sandbox/limits.ts';
import { billed } from '#grader/sandbox/processes/processor-time.ts';
import { atMost, type Figure, figuresOf, type Row } from './figures.ts';
import { grade } from './grade.ts';
import type { MeasuredKata } from './katas.ts';

export async function measureTickers(judge: Judge, kata: MeasuredKata): Promise<Figure[]> {
  const rows: Row[] = [];
  for (const ticker of tickers.filter((one) => one.kata === kata.slug)) {
    const program = tickingEvery(ticker.fastestMs, ticker);
    const isHosted = isFurtherLanguage(program.language);
    if (isHosted && !kata.furtherLanguages.some(({ language }) => language === program.language)) continue;
    const name = `${ticker.file} every ${ticker.fastestMs} ms`;
    const { result, cpuMs } = await billed(() => grade(judge, kata, program, { seed: 1 }));
    if (result.kind !== 'passed') throw new Error(`${kata.slug}/${name} is ${result.kind}.`);
    const limits = { ...defaultLimits, cpuFactor: isHosted ? hostedCpuFactor : undefined };
    rows.push(
      [`${name}: events`, result.events, '', atMost(kata.suite.ceiling)],
      [`${name}: CPU time`, cpuMs, 'ms'],
      [`${name}: share of its backstop`, cpuMs / totalCpuMsOf(limits, result.events), '', atMost(1 / 3)],
    );
  }
  return figuresOf(kata.slug, rows);
}
