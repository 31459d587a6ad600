/**
 * Checks our own Go with gofmt and vet, for `npm test`. `npm run lint` and `types` pass `--vet`, and `npm run format`
 * passes `--write`. Without Go it says so, and succeeds.
 */
import { globSync } from 'node:fs';
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { NoGo } from '../build/find-go.ts';
import { root } from '../build/root.ts';
import { tryFindGo } from '../build/try-go.ts';
import { isContractSource, writeDerivedCode } from './derived-code.ts';
import { vetProblems } from './vet.ts';

await runCommand(async () => {
  const { vet, write } = parseFlags(process.argv.slice(2), { flags: { vet: 'switch', write: 'switch' } }).flags;
  const go = await tryFindGo(console.log);
  if (go instanceof NoGo) return console.log(`Skipped our Go code: ${go.message}`);
  // Hostile programs are wrong on purpose, and only the judge has the contracts of the katas that serve as test material.
  const exclude = ['**/hostile/**', '**/generated/**', '**/testing/katas/**'];
  const files = [
    ...globSync('{app,content,e2e,grader,ops}/**/*.go', { cwd: root, exclude }),
    ...writeDerivedCode('go'),
  ].sort();
  const problems = [
    ...(vet ? [] : formatProblems(go.executable, files, write)),
    ...(write
      ? []
      : await vetProblems(
          go.executable,
          files.filter((file) => !isContractSource(file)),
        )),
  ];
  for (const problem of problems) console.log(problem);
  if (problems.length > 0) process.exitCode = 1;
});

/** Names the files that gofmt would change or cannot parse. With `write`, it changes them instead. */
function formatProblems(go: string, files: readonly string[], write: boolean): string[] {
  const env = { ...process.env, GOTOOLCHAIN: 'local', GOROOT: '' };
  const gofmt = join(execFileSync(go, ['env', 'GOROOT'], { env, encoding: 'utf8' }).trim(), 'bin/gofmt');
  const { stdout, stderr, error } = spawnSync(gofmt, [write ? '-w' : '-l', ...files], { cwd: root, encoding: 'utf8' });
  if (error) throw error;
  const linesOf = (text: string) => text.split('\n').filter(Boolean);
  return [...linesOf(stdout).map((file) => `${file} is not formatted. Run npm run format.`), ...linesOf(stderr)];
}
