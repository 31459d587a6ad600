/**
 * Measures the most memory that a verdict takes, as its limit counts it: above what the process held before the job.
 * The job gets a new process and a fresh isolate. In a used process it would reuse what earlier jobs left behind, and
 * the kernel's record might hold their peak.
 */
import type { MemoryUse } from '#contract/judge/request.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { createPool, type Pool } from './pool.ts';
import { readPeakMib, readUsage } from './process-usage.ts';
import { openSandboxProcess, type SandboxProcess } from './sandbox-process.ts';

export interface MemoryMeter {
  /** `grade` must judge one submission in the pool that it gets. Undefined if the submission never ran. */
  measure(grade: (pool: Pool) => Promise<Verdict>): Promise<MemoryUse | undefined>;
  /** Ends the processes of the measurements in progress. */
  close(): Promise<void>;
}

/** For a system whose kernel keeps no record of the peak. */
const pollMs = 100;

export function createMemoryMeter(limitMib: number, open = openSandboxProcess): MemoryMeter {
  const pools = new Set<Pool>();
  return {
    async measure(grade) {
      let measured: MemoryUse | undefined;
      const pool = createPool(1, async () => reportingPeak(await open(), (use) => (measured = use)), 0, 0);
      pools.add(pool);
      try {
        const verdict = await grade(pool);
        if (verdict.kind === 'exhausted' && verdict.resource === 'memory') return { peakMib: limitMib, limitMib };
        return measured;
      } finally {
        pools.delete(pool);
        await pool.close();
      }
    },
    async close() {
      await Promise.all([...pools].map((pool) => pool.close()));
    },
  };
}

/** The same process, which also reports the peak of each submission that it judges to the end. */
const reportingPeak = (process: SandboxProcess, onPeak: (use: MemoryUse) => void): SandboxProcess => ({
  ...process,
  async exchange(request, limits, onProgress) {
    const before = request.kind === 'judge' && (await readUsage(process.pid));
    if (!before) return process.exchange(request, limits, onProgress);
    let residentMibMax = before.residentMib;
    async function look(): Promise<void> {
      const residentMib = await readPeakMib(process.pid);
      residentMibMax = Math.max(residentMibMax, residentMib ?? 0);
    }
    const polling = setInterval(() => void look(), pollMs);
    const exchanged = await process.exchange(request, limits, onProgress).finally(() => clearInterval(polling));
    await look();
    if (exchanged.kind !== 'replied') return exchanged;
    const { recordsMib } = exchanged;
    const records = recordsMib === undefined ? undefined : { peakMib: recordsMib, limitMib: limits.recordsMib };
    onPeak({ peakMib: residentMibMax - before.residentMib, limitMib: limits.memoryMib, records });
    return exchanged;
  },
});
