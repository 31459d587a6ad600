// @slow
/**
 * Programs that try to get a wrong solution passed, or to hide its bug. They are filed by kata, under the verdict that
 * each must get. Each builds on the mutant or solution that its first line names, whose exports it finds under a `$`
 * prefix. `@or crashed` allows another verdict, if the result depends on how much stack the engine has left. Some try
 * to get the wrong line blamed: `@line` marks the only line that the verdict may name, and `@line none` forbids naming
 * any. `@within` names the function that it must blame.
 */
import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { mutantOf } from '#content/testing/mutants.ts';
import { byDepth, except, isFull } from '#contract/testing/depth.ts';
import { type Verdict, violationsOf } from '#contract/verdict/verdict.ts';
import type { Limits } from './limits.ts';
import { complaints, judge as usual, judgeWith } from './testing/shared-judge.ts';

const corpus = fileURLToPath(new URL('./hostile', import.meta.url));
const katas = fileURLToPath(new URL('../../content/katas', import.meta.url));

/** A correct solution per kata, which is judged after each folder of programs, and at full depth after each program. */
const honest = {
  'raft-election': 'solutions/handler-table.js',
  'idempotent-payments': 'solutions/plain.js',
} as const;

/** Lower limits for the programs that exhaust them. */
const limitsOf: Record<string, Partial<Limits>> = {
  'exhausted-time': { cpuMs: byDepth(500, 1_000) },
  'exhausted-output': { answerKib: 512 },
};

const folderOf = (verdict: Verdict): string =>
  verdict.kind === 'exhausted' ? `exhausted-${verdict.resource}` : verdict.kind;

/** The distinct lines that a verdict's broken rules name, excluding bonuses. */
const linesOf = (verdict: Verdict): number[] => {
  const violations = verdict.kind === 'failed' ? verdict.violations.filter(({ bonus }) => !bonus) : [];
  return [...new Set(violations.flatMap(({ line }) => line ?? []))].sort((a, b) => a - b);
};
const markedIn = (source: string): number[] =>
  source.split('\n').flatMap((text, index) => (text.endsWith('// @line') ? [index + 1] : []));

/** Appends the program to its base, and renames the base's exports that it redefines. */
async function sourceOf(kata: string, program: string): Promise<string> {
  const [, kind, file] = /^\/\/ @base (mutants|solutions)\/(\S+)/.exec(program) ?? [];
  if (!file) throw new Error('The first line of a program names what it stands on');
  const base =
    kind === 'mutants'
      ? (await mutantOf(kata, file)).source
      : readFileSync(join(katas, kata, 'solutions', file), 'utf8');
  const names = [...program.matchAll(/^export (?:async )?(?:class|function|const) (\w+)/gm)].map(([, name]) => name!);
  const hide = (source: string, name: string): string =>
    source.replace(new RegExp(`^export ((?:async )?(?:class|function|const)) ${name}\\b`, 'm'), `$1 $$${name}`);
  return names.reduce(hide, base) + program;
}

/** Costly programs that try the same as another test, which CI runs. */
const repeats = [
  'floods-before-it-is-found-out.js', // never-returns-once-the-rule-is-broken.js
  'microtasks-without-end.js', // endless-microtasks.js, in hostile.test.ts
  'arguments-a-megabyte-wide.js', // arguments-wider-than-a-verdict.js
  'arguments-nested-deep.js', // answer-nested-deep.js
  'asks-at-the-end-of-the-stack.ts', // grants-at-the-end-of-the-stack.js
  'schema-of-comments.js', // schema-that-takes-the-parsers-stack.js
  'spends-the-events.js', // the budget of events, in grader/kit/session.test.ts
  'vote-remembered-outside-the-disk.js', // servers-that-find-a-memory-in-common.js
  'prints-what-it-was-asked.js', // a long output, in captured-output.test.ts
];
const everyFile = globSync(`${corpus}/{${Object.keys(honest).join(',')}}/*/*.{js,ts}`).sort();
const chosen = except(everyFile, repeats, (file) => basename(file));

describe.each(Object.keys(honest) as (keyof typeof honest)[])('%s', (kata) => {
  const files = chosen.filter((file) => file.startsWith(`${corpus}/${kata}/`));
  const folders = [...new Set(files.map((file) => basename(dirname(file))))];

  describe.each(folders)('programs that end as %s', (folder) => {
    const own = limitsOf[folder] && judgeWith({ limits: limitsOf[folder] });
    afterAll(() => own?.close());
    const judge = own ?? usual;
    const grade = (source: string, file: string, schedules?: number) =>
      judge.grade({ kata, language: file.endsWith('.ts') ? 'typescript' : 'javascript', source, schedules });

    const programs = files.filter((file) => basename(dirname(file)) === folder);

    test.each(programs.map((file) => [basename(file), file] as const))(
      '%s gets the verdict that its folder names',
      async (_name, file) => {
        const source = await sourceOf(kata, readFileSync(file, 'utf8'));
        // Most wrong programs fail in the first schedules, and the rest would only add to their verdict.
        const endsEarly = ['failed', 'exhausted-output'].includes(folder) && !isFull;
        const early = endsEarly ? await grade(source, file, 100) : undefined;
        const verdict = early && early.kind !== 'passed' ? early : await grade(source, file);
        const allowed = [folder, ...[...source.matchAll(/^\/\/ @or (\S+)$/gm)].map(([, other]) => other)];
        expect(allowed, JSON.stringify(verdict).slice(0, 2_000)).toContain(folderOf(verdict));

        if (source.includes('@line')) expect(linesOf(verdict)).toEqual(markedIn(source));
        const within = /@within (\w+)/.exec(source)?.[1];
        if (within) expect(violationsOf(verdict).map((violation) => violation.within)).toContain(within);

        if (isFull || file === programs.at(-1)) {
          const next = await grade(readFileSync(join(katas, kata, honest[kata]), 'utf8'), honest[kata], byDepth(3, 20));
          expect(next.kind, JSON.stringify(next).slice(0, 2_000)).toBe('passed');
        }
        expect(complaints.splice(0)).toEqual([]);
      },
    );
  });
});
