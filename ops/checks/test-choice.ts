/** What `npm test` or `npm run test:full` was asked to run. */
import { OperatorError } from '#contract/command/failure.ts';

export type Choice =
  | { kind: 'everything' }
  /** Test files, without the static checks. */
  | { kind: 'part'; unit: string[]; browser: string[] };

/** Chooses the test files whose path contains any of `names`. Throws if a name matches none. */
export function chooseTests(names: readonly string[], files: readonly string[]): Choice {
  if (names.length === 0) return { kind: 'everything' };
  const chosen = names.flatMap((name) => {
    const matching = files.filter((file) => `./${file}`.includes(name));
    if (matching.length > 0) return matching;
    throw new OperatorError(`no test file has "${name}" in its path. Name a folder, a file or part of a file's name.`);
  });
  const once = [...new Set(chosen)];
  const isBrowser = (file: string): boolean => file.endsWith('.spec.ts');
  return { kind: 'part', unit: once.filter((file) => !isBrowser(file)), browser: once.filter(isBrowser) };
}
