import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { formatSource } from '#content/source/format-source.ts';
import { minuteMs } from '#contract/time-units.ts';
import { mayHaveArrivedAtOnce, pastedPercentOf, type ArrivedText } from './pasted-percent.ts';

const kata = 'content/katas/logical-clocks';
const [starter, solution, other] = (await Promise.all(
  ['starter.ts', 'solutions/class-and-loops.ts', 'solutions/private-fields.ts'].map((file) =>
    readFile(`${kata}/${file}`, 'utf8'),
  ),
)) as [string, string, string];

const pauseMs = 1500;
const at = (text: string, unsavedMs: number | null = pauseMs): ArrivedText => ({ text, unsavedMs });
/** Simulates typing 40 characters every four seconds, with a save each time. */
const typed = (text: string, onto = ''): ArrivedText[] =>
  Array.from({ length: Math.ceil(text.length / 40) }, (_, index) => at(text.slice(0, 40 * (index + 1)) + onto, 4000));
const percentOf = (...texts: ArrivedText[]): number => pastedPercentOf(texts.at(-1)!.text, [starter], texts);

describe('pasted code', () => {
  it('code that arrives all at once counts as pasted, with or without the starter', () => {
    expect(percentOf(at(starter), at(solution))).toBeGreaterThanOrEqual(95);
    expect(percentOf(at(solution))).toBeGreaterThanOrEqual(95);
  });
  it('a paste counts after half an hour of reading, and before the first save', () => {
    expect(percentOf(at(starter, 30 * minuteMs), at(solution, 0))).toBeGreaterThanOrEqual(95);
  });
  it('a paste counts even if the attempt has more drafts than we examine', () => {
    const names = (round: number) => Array.from({ length: 8000 }, (_, line) => `n${(round * 8000 + line) * 7919}`);
    const noise = Array.from({ length: 12 }, (_, round) => at(names(round).join(';')));
    expect(percentOf(...noise, at(solution))).toBeGreaterThanOrEqual(95);
  });
  it('a paste counts in proportion to how much of it remains', () => {
    const half = solution.slice(0, solution.length / 2);
    const texts = [at(half), ...typed(solution.slice(half.length)).map((one) => at(half + one.text, 4000))];
    const percent = percentOf(...texts);
    expect(percent).toBeGreaterThan(35);
    expect(percent).toBeLessThan(65);
  });
  it('a paste counts if it replaces the learner’s own solution', () => {
    expect(percentOf(...typed(other), at(solution))).toBeGreaterThan(50);
  });
});

describe('typed code', () => {
  it('code that arrives letter by letter counts as typed', () => {
    expect(percentOf(at(starter), ...typed(solution))).toBe(0);
  });
  it('ten minutes of offline work count as typed, although they arrive in one save', () => {
    expect(percentOf(at(starter), at(solution, 10 * minuteMs))).toBe(0);
  });
  it('code that is undone, reset, restored, moved or formatted counts as typed', () => {
    const head = solution.slice(0, 1500);
    const tail = solution.slice(1500);
    const formatted = solution.replaceAll('  ', '\t').replaceAll('{\n', '{ \n\n');
    for (const again of [solution, tail + head, formatted])
      expect(percentOf(...typed(solution), at(starter), at(''), at(again))).toBe(0);
  });
  it('code counts as typed after the formatter changes its punctuation', async () => {
    const ownStyle = solution
      .replaceAll(';\n', '\n')
      .replaceAll("'", '"')
      .replaceAll(/\((\w+)\) =>/g, '$1 =>');
    const formatted = await formatSource(ownStyle, 'typescript', null);
    if (formatted.kind !== 'formatted') throw new Error(formatted.kind);
    expect(percentOf(...typed(ownStyle), at(formatted.source, 0))).toBe(0);
  });
  it('renaming a variable does not count as pasting', () => {
    expect(percentOf(...typed(solution), at(solution.replaceAll(/\bclock\b/g, 'lamportClock')))).toBe(0);
  });
  it('a draft from before we recorded unsaved time counts as typed', () => {
    expect(percentOf(at(solution, null))).toBe(0);
  });
});

it('a short pasted helper makes less than 15% of a solution count as pasted', () => {
  const helper = `\nfunction compare(a: readonly number[], b: readonly number[]): 'before' | 'after' | 'concurrent' {
  const less = a.some((count, index) => count < b[index]!);
  const more = a.some((count, index) => count > b[index]!);
  return less === more ? 'concurrent' : less ? 'before' : 'after';
}\n`;
  expect(percentOf(...typed(solution), at(solution + helper))).toBeLessThan(15);
});

it('an untouched starter and an empty source count as not pasted', () => {
  expect(percentOf(at(starter))).toBe(0);
  expect(percentOf(at(''))).toBe(0);
});

it('a paste is distinguished from typing without reading the history', () => {
  expect(mayHaveArrivedAtOnce(starter, at(starter + solution))).toBe(true);
  expect(mayHaveArrivedAtOnce(starter, at(`${starter}const clock = 0;`))).toBe(false);
  expect(mayHaveArrivedAtOnce(starter, at(starter + solution, 10 * minuteMs))).toBe(false);
});
