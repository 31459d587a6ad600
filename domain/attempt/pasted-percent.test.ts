import { readFile } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { formatSource } from '#content/source/format-source.ts';
import { mayHaveArrivedAtOnce, pastedPercentOf, type ArrivedText } from './pasted-percent.ts';

const kata = 'content/katas/logical-clocks';
const [starter, solution, other] = (await Promise.all(
  ['starter.ts', 'solutions/class-and-loops.ts', 'solutions/private-fields.ts'].map((file) =>
    readFile(`${kata}/${file}`, 'utf8'),
  ),
)) as [string, string, string];

const pauseMs = 1500;
const minuteMs = 60_000;
const at = (text: string, unsavedMs: number | null = pauseMs): ArrivedText => ({ text, unsavedMs });
/** Simulates typing 40 characters every four seconds, with a save each time. */
const typed = (text: string, onto = ''): ArrivedText[] =>
  Array.from({ length: Math.ceil(text.length / 40) }, (_, index) => at(text.slice(0, 40 * (index + 1)) + onto, 4000));
const percentOf = (...texts: ArrivedText[]): number => pastedPercentOf(texts.at(-1)!.text, [starter], texts);

describe('a text is pasted', () => {
  it('if all of it arrives over the starter, whether or not the starter is in it', () => {
    expect(percentOf(at(starter), at(solution))).toBeGreaterThanOrEqual(95);
    expect(percentOf(at(solution))).toBeGreaterThanOrEqual(95);
  });
  it('also after half an hour of reading, and if it is handed in before any draft was saved', () => {
    expect(percentOf(at(starter, 30 * minuteMs), at(solution, 0))).toBeGreaterThanOrEqual(95);
  });
  it('if more was saved before than is looked at', () => {
    const names = (round: number) => Array.from({ length: 8000 }, (_, line) => `n${(round * 8000 + line) * 7919}`);
    const noise = Array.from({ length: 12 }, (_, round) => at(names(round).join(';')));
    expect(percentOf(...noise, at(solution))).toBeGreaterThanOrEqual(95);
  });
  it('in proportion to what remains of it, if the learner continued by hand', () => {
    const half = solution.slice(0, solution.length / 2);
    const texts = [at(half), ...typed(solution.slice(half.length)).map((one) => at(half + one.text, 4000))];
    const percent = percentOf(...texts);
    expect(percent).toBeGreaterThan(35);
    expect(percent).toBeLessThan(65);
  });
  it('if it takes the place of a solution of their own', () => {
    expect(percentOf(...typed(other), at(solution))).toBeGreaterThan(50);
  });
});

describe('a text is typed', () => {
  it('if it came letter by letter', () => {
    expect(percentOf(at(starter), ...typed(solution))).toBe(0);
  });
  it('if ten minutes without a connection end in one save', () => {
    expect(percentOf(at(starter), at(solution, 10 * minuteMs))).toBe(0);
  });
  it('if it had been there before: undone, reset, restored, moved or formatted', () => {
    const [head, tail] = [solution.slice(0, 1500), solution.slice(1500)];
    const formatted = solution.replaceAll('  ', '\t').replaceAll('{\n', '{ \n\n');
    for (const again of [solution, tail + head, formatted])
      expect(percentOf(...typed(solution), at(starter), at(''), at(again))).toBe(0);
  });
  it('if the editor’s formatter changes its quotes, semicolons and parentheses', async () => {
    const ownStyle = solution
      .replaceAll(';\n', '\n')
      .replaceAll("'", '"')
      .replaceAll(/\((\w+)\) =>/g, '$1 =>');
    const formatted = await formatSource(ownStyle, 'typescript', null);
    if (formatted.kind !== 'formatted') throw new Error(formatted.kind);
    expect(percentOf(...typed(ownStyle), at(formatted.source, 0))).toBe(0);
  });
  it('if a variable is renamed throughout', () => {
    expect(percentOf(...typed(solution), at(solution.replaceAll(/\bclock\b/g, 'lamportClock')))).toBe(0);
  });
  it('if its draft predates the recording of unsaved time', () => {
    expect(percentOf(at(solution, null))).toBe(0);
  });
});

it('a helper of a few lines counts for little', () => {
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
