/** Kills an installation's parts, one after another, and waits for its own supervision to bring each back. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Random } from '#grader/sim/random.ts';
import type { Role } from './cpu-time.ts';
import type { RunningSite } from './running-site.ts';

const victims = ['postgres', 'worker', 'site'] as const;
export type Victim = (typeof victims)[number];

export interface Kill {
  victim: Victim;
  /** From the lesson's start. */
  atSeconds: number;
  /** Null if it never came back. */
  backAfterSeconds: number | null;
}

/** The sandbox must notice by itself that its worker has gone. */
const rolesOf: Record<Victim, [Role, ...Role[]]> = {
  postgres: ['postgres'],
  worker: ['worker'],
  site: ['front', 'pages'],
};
const timeoutMs = 60_000;

/** Each victim gets a third of the time, and dies in the first half of it, which leaves time to see it recover. */
export const killMoments = (from: number, to: number, random: Random): { victim: Victim; atSeconds: number }[] =>
  victims.map((victim, index) => ({
    victim,
    atSeconds: from + ((to - from) * (index + random.fraction() / 2)) / victims.length,
  }));

/** The moments count from this call. */
export async function killInTurn(site: RunningSite, moments: ReturnType<typeof killMoments>): Promise<Kill[]> {
  const began = performance.now();
  const seconds = (since: number): number => Math.round((performance.now() - since) / 100) / 10;
  const kills: Kill[] = [];
  for (const { victim, atSeconds } of moments) {
    await sleep(Math.max(0, began + atSeconds * 1000 - performance.now()));
    const killed = site.meter.pidsOf(...rolesOf[victim]);
    if (killed.length === 0) throw new Error(`The benchmark found no process to kill for ${victim}.`);
    const [killedAt, kill] = [performance.now(), { victim, atSeconds: seconds(began) }];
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
