/** `npm run types`, `lint`, `format` and `unit`: each runs its tools in turn, and stops at the first that fails. */
import { spawnSync } from 'node:child_process';
import { runCommand } from '#contract/command/failure.ts';
import { ensureGenerated } from '../build/products.ts';
import { root } from '../build/root.ts';
import { testFilter } from './test-filter.ts';

type Tool = [program: string, ...args: string[]];

const python = (flag: string): Tool => [process.execPath, 'ops/checks/check-python.ts', flag];
const go = (flag: string): Tool => [process.execPath, 'ops/checks/check-go.ts', flag];

const [script, ...given] = process.argv.slice(2);
const tools: Record<string, Tool[]> = {
  types: [['tsc', '-p', '.', '--noEmit'], python('--types'), go('--vet')],
  lint: [['oxlint'], python('--lint'), go('--vet')],
  format: [['oxfmt'], python('--write'), go('--write')],
  unit: [['vitest', 'run', ...given.map(testFilter)]],
};

await runCommand(async () => {
  await ensureGenerated((line) => console.log(line));
  for (const [program, ...args] of tools[script!]!) {
    const { status, error } = spawnSync(program, args, { cwd: root, stdio: 'inherit' });
    if (error) throw error;
    if (status !== 0) process.exit(status ?? 1);
  }
});
