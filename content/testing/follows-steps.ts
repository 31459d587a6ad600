/** Tests a kata's lesson: a learner who writes what each step says gains that step, and never sees red. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diffArrays } from 'diff';
import { expect } from 'vitest';
import { fileNameIn, type Language, languageTraits } from '#contract/language/languages.ts';
import { byDepth } from '#contract/testing/depth.ts';
import { executionOf, stepName } from '#contract/verdict/execution.ts';
import { leadOf } from '#contract/verdict/lead.ts';
import { lessonTurn, showsUnwritten } from '#contract/verdict/lesson.ts';
import { isUnfinished } from '#contract/verdict/stages.ts';
import { asLesson, stepsPassed } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';
import { findDescription } from '../kata-files/find-description.ts';
import { folderCode } from '../kata-files/folder-texts.ts';
import { folderOf, readSteps } from '../kata-files/read-kata.ts';
import { formatSource } from '../source/format-source.ts';
import { applied, type Edit } from './mutants.ts';
import { expectToShowStep } from './step-stories.ts';

/** The kata's starter, and the program after each step's edits. */
export function builtBySteps(slug: string, language: Language, steps: readonly (readonly Edit[])[]): string[] {
  const description = findDescription(slug);
  const starter = description
    ? folderCode(description).starters[language]!
    : readFileSync(join(folderOf(slug), fileNameIn(language, 'starter')), 'utf8');
  const programs = [starter];
  for (const edits of steps) programs.push(applied(edits, programs.at(-1)!));
  return programs;
}

/** `programs` come from `builtBySteps`. */
export async function expectToFollowSteps(
  kata: string,
  language: Language,
  programs: readonly string[],
): Promise<void> {
  const titles = (await readSteps(kata)).map(({ title }) => title);
  expect(programs).toHaveLength(titles.length + 1);
  for (const seed of language === 'javascript' ? byDepth([1], [1, 2, 3]) : [1])
    for (const [written, source] of programs.entries()) {
      const verdict = await judge.grade({ kata, language, source, seed });
      const where = `after ${written} steps, with seed ${seed}: ${gistOf(asLesson(verdict))}`;
      if (written === titles.length) {
        expect(verdict.kind, where).toBe('passed');
        continue;
      }
      expect(stepsPassed(verdict), where).toEqual({ passed: written, of: titles.length });
      const turn = lessonTurn(verdict, { before: Math.max(0, written - 1), isUntouched: written === 0 });
      expect(turn, where).toBe(written === 0 ? 'untried' : 'gained');
      expect(showsUnwritten(verdict, { turn }) || isUnfinished(verdict), where).toBe(true);
      expectToShowStep(verdict, written);
      await expectToReplay(verdict, language, source);
    }
}

/** Run replays a step's shortfall, so the suite must be able to read its schedule. */
async function expectToReplay(verdict: Verdict, language: Language, source: string): Promise<void> {
  const execution = executionOf(verdict, stepName);
  if (execution?.kind !== 'violation') return;
  const { invariant, counterexample } = execution.violation;
  const replay = { invariant, seed: counterexample.seed, schedule: counterexample.schedule };
  const again = await judge.grade({ kata: verdict.kata, language, source, seed: verdict.seed, replay });
  expect(again.kind === 'failed' && again.violations.map((violation) => violation.invariant)).toContain(invariant);
}

function gistOf(verdict: Verdict): string {
  if ('error' in verdict) return verdict.error;
  if ('message' in verdict) return verdict.message;
  const lead = leadOf(verdict);
  return lead ? `${lead.stage}, ${lead.invariant}: ${lead.message}` : verdict.kind;
}

/** Each step's new or changed lines of code, as a share of those that the finished program adds to the starter. */
export async function sharesOfSteps(language: Language, programs: readonly string[]): Promise<number[]> {
  const code = await Promise.all(programs.map((source) => codeLinesOf(source, language)));
  const total = addedBetween(code[0]!, code.at(-1)!);
  return code.slice(1).map((lines, index) => addedBetween(code[index]!, lines) / total);
}

const addedBetween = (before: string[], after: string[]): number =>
  diffArrays(before, after).reduce((sum, { added, count }) => (added ? sum + count : sum), 0);

/** JavaScript is formatted as the editor would, so that no test gains by packing its lines. */
async function codeLinesOf(source: string, language: Language): Promise<string[]> {
  const { engine, comments } = languageTraits[language];
  const formatted = engine.kind === 'javascript' ? await formatSource(source, language, null) : undefined;
  return (formatted?.kind === 'formatted' ? formatted.source : source)
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && ![comments.line, '/*', '*'].some((mark) => line.startsWith(mark)));
}
