/**
 * `npm run package [-- FOLDER]`: what `npm pack` makes, with the built site in it, so that a first start need not
 * build.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { userPath } from '#contract/command/user-path.ts';
import { ensure, ensureGenerated, site } from './products.ts';
import { root } from './root.ts';

const log = (line: string): void => console.error(line);

await runCommand(async () => {
  const folder = userPath(process.argv[2] ?? '.');
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) throw new OperatorError(`${folder} is no folder.`);
  await ensureGenerated(log);
  await ensure(site('.next'), log);
  const scratch = mkdtempSync(join(tmpdir(), 'quorum-dojo-package-'));
  const run = (program: string, ...args: string[]) => execFileSync(program, args, { cwd: root });
  try {
    run('npm', 'pack', '--loglevel=error', `--pack-destination=${scratch}`);
    const [name] = readdirSync(scratch) as [string];
    run('tar', '-xzf', join(scratch, name), '-C', scratch);
    const unneeded = ['.next/cache', '.next/compressed', '.next/dev', '*.nft.json'].map(
      (files) => `--exclude=${files}`,
    );
    run('tar', '-czf', join(scratch, 'package/built-site.tgz'), ...unneeded, '.next');
    run('tar', '-czf', join(folder, name), '-C', scratch, 'package');
    console.log(join(folder, name));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
});
