/** Kills an installation's parts during a lesson. */
import { setTimeout as sleep } from 'node:timers/promises';
import { graceMs, settleMs } from '#contract/attempt/attempt.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Random } from '#grader/sim/random.ts';
import type { Role } from './cpu-time.ts';
import { openMeter } from './meter.ts';
import { countJudgingWorkers } from './rows.ts';
import type { RunningSite } from './running-site.ts';

const victims = ['postgres', 'worker', 'site'] as const;
export type Victim = (typeof victims)[number];

export interface Kill {
  victim: Victim;
  /** From the lesson's start. */
  atSeconds: number;
  /** Null if it never came back. */
  backAfterSeconds: number | null;
  /** Set if it was meant to stay dead. */
  forGood?: true;
  /** For a second worker: whether it had a submission just before. */
  wasJudging?: boolean;
}

/** The sandbox must notice by itself that its worker has gone. */
const rolesOf: Record<Victim, [Role, ...Role[]]> = {
  postgres: ['postgres'],
  worker: ['worker'],
  site: ['front', 'pages'],
};
const timeoutMs = minuteMs;

/** In seconds from now: when everybody has arrived, and when the work ends. */
interface Span {
  from: number;
  to: number;
}

const seconds = (since: number): number => Math.round((performance.now() - since) / 100) / 10;

/**
 * Kills the second machine's site and then its worker, each with its supervisor, so that the first machine must take
 * over. In an exam, the worker dies among the deadline's submissions.
 */
export async function killSecond(
  site: RunningSite,
  { from, to }: Span,
  isExam: boolean,
  random: Random,
): Promise<Kill[]> {
  const began = performance.now();
  const until = (atSeconds: number) => sleep(Math.max(0, began + atSeconds * 1000 - performance.now()));
  function kill(victim: 'site' | 'worker'): Kill {
    const command = openMeter(new Map([[site.second![victim], 'supervisor']]));
    if (command.pidsOf(...rolesOf[victim]).length === 0) throw new Error(`The second ${victim} was not running.`);
    command.pidsOf('supervisor', ...rolesOf[victim]).forEach(killOne);
    return { victim, atSeconds: seconds(began), backAfterSeconds: null, forGood: true };
  }
  await until(from + ((to - from) * (1 + random.fraction())) / 3);
  const first = kill('site');
  await until(isExam ? to + (graceMs + settleMs) / 1000 : to - (to - from) / 3);
  const wasJudging = await untilBothJudge(site);
  return [first, { ...kill('worker'), wasJudging }];
}

/** An idle worker's death would prove little. A tiny class may never occupy both, so this gives up after 10 s. */
async function untilBothJudge({ database }: RunningSite): Promise<boolean> {
  for (let tries = 0; tries < 100; tries += 1) {
    if ((await countJudgingWorkers(database)) > 1) return true;
    await sleep(100);
  }
  return false;
}

/** Kills the parts one after another, and waits for the installation's own supervision to bring each back. */
export async function killInTurn(site: RunningSite, { from, to }: Span, random: Random): Promise<Kill[]> {
  const began = performance.now();
  const kills: Kill[] = [];
  for (const [index, victim] of victims.entries()) {
    // Each victim gets a third of the time, and dies in the first half of it, which leaves time to see it recover.
    const atSeconds = from + ((to - from) * (index + random.fraction() / 2)) / victims.length;
    await sleep(Math.max(0, began + atSeconds * 1000 - performance.now()));
    const killed = site.meter.pidsOf(...rolesOf[victim]);
    if (killed.length === 0) throw new Error(`The benchmark found no process to kill for ${victim}.`);
    const killedAt = performance.now();
    const kill = { victim, atSeconds: seconds(began) };
    for (const pid of killed) killOne(pid);
    let back = false;
    while (!back && performance.now() - killedAt < timeoutMs)
      back = await sleep(250).then(() => isBack(site, victim, killed));
    kills.push({ ...kill, backAfterSeconds: back ? seconds(killedAt) : null });
  }
  return kills;
}

function killOne(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    // It ended with its parent.
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** The worker answers nobody. It counts as back once its process runs, and the jobs' results prove the rest. */
async function isBack({ url, meter }: RunningSite, victim: Victim, killed: readonly number[]): Promise<boolean> {
  if (meter.pidsOf(rolesOf[victim][0]).every((pid) => killed.includes(pid))) return false;
  if (victim === 'worker') return true;
  const answer = await fetch(`${url}/api/health`, { signal: AbortSignal.timeout(5000) }).catch(() => null);
  await answer?.body?.cancel();
  return answer?.ok ?? false;
}
