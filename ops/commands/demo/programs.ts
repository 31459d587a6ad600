/** What demo learners submit: the katas' own solutions and mutants, each judged once by the real judge. */
import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { mutantOf, withoutHead } from '#content/testing/mutants.ts';
import { type Language, languageOfFile } from '#contract/language/languages.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { Program } from '#domain/work/demo/write-term.ts';
import { createJudge } from '#grader/judge.ts';
import { root } from '#ops/build/root.ts';
import { approaches, examApproach } from './approaches.ts';

/** One way of solving a kata, with what goes wrong on the way: successive tries look like edits of one program. */
export interface Approach {
  kata: string;
  language: Language;
  solution: Program;
  /** The commonest first. */
  mistakes: readonly Program[];
  /** Submitted too early, so it does not parse. */
  unfinished: Program;
}

export type Source = Omit<Program, 'verdict'>;

/** Judges one program per processor at a time. `onJudged` reports progress. */
export async function judgeApproaches(onJudged: (judged: number, of: number) => void): Promise<Approach[]> {
  const sources = await Promise.all([...approaches, examApproach].map(sourcesOf));
  const waiting = sources.flat();
  const verdicts = new Map<Source, Verdict>();
  const children = availableParallelism();
  const judge = createJudge({ katas: suiteFiles(), children });
  const judgeNext = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      verdicts.set(next, await judge.grade(next));
      onJudged(verdicts.size, sources.flat().length);
    }
  };
  try {
    await judge.warm();
    await Promise.all(Array.from({ length: children }, judgeNext));
  } finally {
    await judge.close();
  }
  return sources.map((own) => {
    const [solution, unfinished, ...mistakes] = own.map((source) => ({ ...source, verdict: verdicts.get(source)! }));
    return {
      kata: solution!.kata,
      language: solution!.language,
      solution: solution!,
      unfinished: unfinished!,
      mistakes,
    };
  });
}

/** The solution, the solution when half of it was written, then the mistakes. */
export async function sourcesOf({ kata, solution, mistakes }: (typeof approaches)[number]): Promise<Source[]> {
  const language: Language = languageOfFile(solution);
  const file = join(root, 'content/katas', kata, 'solutions', solution);
  const whole = withoutHead(readFileSync(file, 'utf8'));
  const wrong = await Promise.all(mistakes.map(async (name) => withoutHead((await mutantOf(kata, name)).source)));
  return [whole, firstHalf(whole), ...wrong].map((source) => ({ kata, language, source }));
}

function firstHalf(source: string): string {
  const lines = source.split('\n');
  return lines.slice(0, Math.ceil(lines.length / 2)).join('\n');
}
