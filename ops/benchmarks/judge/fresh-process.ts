/**
 * What the sandbox is compared with: a `node` process for one submission, with the suite in it and no walls. Prints its
 * CPU time in ms.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Suite } from '#contract/judge/judge-session.ts';
import { firstViolation } from './first-violation.ts';

const [folder, file, seed, schedules] = process.argv.slice(2) as [string, string, string, string];
const { default: suite } = (await import(join(folder, 'suite/index.ts'))) as { default: Suite };
const source = readFileSync(join(folder, 'solutions', file), 'utf8');
const { result } = await firstViolation(suite, source, Number(seed), Number(schedules));
if (result.kind !== 'explored' || result.violations.some(({ bonus }) => !bonus))
  throw new Error(`${file} did not pass`);
const { user, system } = process.cpuUsage();
console.log((user + system) / 1_000);
