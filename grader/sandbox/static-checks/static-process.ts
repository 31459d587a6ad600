/** One process that runs a kata's static checks, and its limits per submission. */
import { dirname } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { StaticFinding, StaticRule, Submitted } from '#contract/judge/static-checks.ts';
import { packageFolders, staticSources } from '../confine/code-paths.ts';
import { type NodeHelper, openNodeHelper } from '../processes/node-helper.ts';
import type { Allowance } from '../processes/watch-process.ts';

/** A hundred times the CPU time that a submission takes. */
export const staticAllowance: Allowance = { cpuMs: 10_000, idleMs: 30_000, memoryMib: 1_024 };
const childFile = fileURLToPath(new URL('./static-child.ts', import.meta.url));

/** Its `ready` resolves to the rules. */
export type StaticProcess = NodeHelper<Submitted, StaticFinding[], readonly StaticRule[]>;

/** `file` is the absolute path of a module that default-exports `StaticChecks`. The process may read only code. */
export function openStaticProcess(file: string, allowance = staticAllowance): StaticProcess {
  const shared = [...staticSources(), ...packageFolders()];
  const reads = shared.some((folder) => file.startsWith(`${folder}/`)) ? shared : [...shared, dirname(file)];
  // Optimising PostgreSQL's parser would take two seconds and 500 MiB, enough to get the process replaced.
  const args = ['--liftoff-only', childFile, pathToFileURL(file).href];
  return openNodeHelper({ name: 'the static checks', args, reads, heapMib: 256 }, allowance);
}
