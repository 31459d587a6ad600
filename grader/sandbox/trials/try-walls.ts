/**
 * Tries the operating system's walls from a process that is confined as the judge's children are, and looks at a real
 * parser.
 */
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { minuteMs } from '#contract/time-units.ts';
import { chooseStep } from '../confine/choose-step.ts';
import { sandboxCode } from '../confine/code-paths.ts';
import { startConfined } from '../confine/start-confined.ts';
import type { ConfinementStep } from '../confine/steps.ts';
import { openParserProcess } from '../javascript/parser-process.ts';
import { privilegesOf, seesListener, variablesOf, type Privileges } from './look-at.ts';
import type { Targets } from './targets.ts';
import type { Reached } from './trial-child.ts';

/** An absent field could not be determined. */
export interface Findings extends Reached {
  privileges?: Privileges | undefined;
  parser?: { variables: string[] | undefined; seesListener: boolean | undefined };
}

const trialFile = fileURLToPath(new URL('./trial-child.ts', import.meta.url));
const trialMsMax = minuteMs;

/** Never rejects: a worker that cannot try its walls still judges. */
export async function tryWalls(targets: Targets): Promise<Findings> {
  const { step } = await chooseStep();
  const tried = await Promise.allSettled([tryFrom(step, targets), lookAtParser(targets)]);
  return tried.reduce((all, one) => (one.status === 'fulfilled' ? { ...all, ...one.value } : all), {});
}

/** Finds out what a process confined by `step` can reach. */
export async function tryFrom(step: ConfinementStep, targets: Targets): Promise<Findings> {
  const command = [process.execPath, '--no-warnings', trialFile, JSON.stringify(targets)] as const;
  const program = { command, env: { TZ: 'UTC' }, reads: sandboxCode(), urgent: true } as const;
  const { child, pid, ended, kill } = startConfined(step, program);
  child.stderr.resume();
  const late = setTimeout(kill, trialMsMax);
  try {
    const lines = createInterface({ input: child.stdout });
    const [line] = (await Promise.race([once(lines, 'line'), ended.then(() => ['{}'])])) as [string];
    return { ...(JSON.parse(line) as Reached), privileges: privilegesOf(await pid) };
  } finally {
    clearTimeout(late);
    kill();
    await ended;
  }
}

/** esbuild runs no code of ours, so it cannot try anything itself. */
async function lookAtParser({ port }: Targets): Promise<Findings> {
  const parser = openParserProcess();
  try {
    await parser.ready;
    const pid = parser.pid();
    return {
      parser: { variables: variablesOf(pid), seesListener: port === undefined ? port : seesListener(pid, port) },
    };
  } finally {
    await parser.kill();
  }
}
