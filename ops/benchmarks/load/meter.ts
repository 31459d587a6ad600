/** Watches some of our processes and all their descendants, through Linux's /proc. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { type CpuTime, cpuTimeOf, type Reading, type Role, roleOf, usedBetween } from './cpu-time.ts';

export interface Meter {
  /** Runs `work`, and reports what the processes used meanwhile. The generator is this process. */
  during(work: () => Promise<unknown>): Promise<CpuTime>;
  /** The processes that have these roles now. */
  pidsOf(...roles: Role[]): number[];
}

export const canMeter = existsSync('/proc/self/stat');

/** `startedAt` tells a process from a stranger that has since got its pid, and must never be killed in its place. */
type Process = Reading & { startedAt: number };

const msPerTick = 10;
/** An orphan takes its CPU time with it, so at most this much of its life goes uncounted. */
const everyMs = 2000;

export function openMeter(roots: ReadonlyMap<number, Role>): Meter {
  let last = new Map<number, Process>();
  let total = cpuTimeOf(() => 0);

  function read(): CpuTime {
    const now = readTree(roots, last);
    const used = usedBetween(last, now);
    const { user, system } = process.cpuUsage();
    last = now;
    total = cpuTimeOf((part) => (part === 'generator' ? (user + system) / 1000 : total[part] + used[part]));
    return total;
  }

  return {
    async during(work) {
      const before = read();
      const reading = setInterval(read, everyMs);
      await work().finally(() => clearInterval(reading));
      const after = read();
      return cpuTimeOf((part) => after[part] - before[part]);
    },
    pidsOf(...roles) {
      read();
      return [...last.values()].filter(({ role }) => roles.includes(role)).map(({ pid }) => pid);
    },
  };
}

function readTree(roots: ReadonlyMap<number, Role>, known: ReadonlyMap<number, Process>): Map<number, Process> {
  const pids = canMeter ? readdirSync('/proc').map(Number).filter(Number.isInteger) : [];
  const stats = pids.map(readStat);
  // A process ended just now, and its parent's reading may or may not include it.
  if (pids.some((pid, index) => known.has(pid) && !stats[index])) return readTree(roots, known);
  const all = stats.filter((stat) => stat !== undefined);
  const children = Map.groupBy(all, ({ parent }) => parent);
  const tree = new Map<number, Process>();
  for (const stat of all) {
    // A known process stays ours when its parent ends.
    const earlier = known.get(stat.pid);
    const role = earlier?.startedAt === stat.startedAt ? earlier.role : known.size === 0 && roots.get(stat.pid);
    if (role) tree.set(stat.pid, { ...stat, role });
  }
  // The iteration also visits what it adds.
  for (const { pid, role } of tree.values())
    for (const child of children.get(pid) ?? [])
      if (!tree.has(child.pid)) tree.set(child.pid, { ...child, role: roleOf(role, readProc(child.pid, 'cmdline')) });
  return tree;
}

function readStat(pid: number): Omit<Process, 'role'> | undefined {
  const stat = readProc(pid, 'stat');
  if (stat === '') return undefined;
  // The command's name may hold anything, in parentheses. proc(5) numbers the next field 3.
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const field = (number: number): number => Number(fields[number - 3]);
  const ownMs = (field(14) + field(15)) * msPerTick;
  const endedMs = (field(16) + field(17)) * msPerTick;
  return { pid, parent: field(4), startedAt: field(22), ownMs, endedMs };
}

/** Empty if the process has ended. */
function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}
