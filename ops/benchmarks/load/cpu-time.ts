/** Shares out CPU time among an installation's parts, from successive readings of its processes. */

export const parts = ['front', 'pages', 'postgres', 'worker', 'sandbox', 'generator'] as const;
export type Part = (typeof parts)[number];
/** Milliseconds. */
export type CpuTime = Record<Part, number>;

/** The supervisor is what `npm start` runs. It belongs to no part, and is idle once everything has started. */
export type Role = Part | 'supervisor';

export interface Reading {
  pid: number;
  parent: number;
  role: Role;
  ownMs: number;
  /** Of its descendants that have ended and been waited for. */
  endedMs: number;
}

export const cpuTimeOf = (ms: (part: Part) => number): CpuTime =>
  Object.fromEntries(parts.map((part) => [part, ms(part)])) as CpuTime;

export const siteOf = ({ front, pages }: CpuTime): number => front + pages;
export const outsideSandbox = (time: CpuTime): number => siteOf(time) + time.postgres + time.worker;

const childRoles: Record<Role, Role> = {
  supervisor: 'supervisor',
  front: 'pages',
  pages: 'pages',
  postgres: 'postgres',
  // Parsers and static checkers, too.
  worker: 'sandbox',
  sandbox: 'sandbox',
  generator: 'generator',
};

/** `command` has a process's arguments, with any separator. */
export function roleOf(parent: Role, command: string): Role {
  if (parent !== 'supervisor') return childRoles[parent];
  if (command.includes('worker/main.ts')) return 'worker';
  return command.includes('listen_addresses') ? 'postgres' : 'front';
}

/**
 * What each part used between two readings. The kernel adds an ended process's whole time to its parent's `endedMs`,
 * so only the rest beyond its last reading is new.
 */
export function usedBetween(before: ReadonlyMap<number, Reading>, after: ReadonlyMap<number, Reading>): CpuTime {
  const counted = new Map<number, number>();
  for (const ended of before.values()) {
    if (after.has(ended.pid)) continue;
    let heir = before.get(ended.parent);
    while (heir && !after.has(heir.pid)) heir = before.get(heir.parent);
    if (heir) counted.set(heir.pid, (counted.get(heir.pid) ?? 0) + ended.ownMs + ended.endedMs);
  }
  const used = { ...cpuTimeOf(() => 0), supervisor: 0 };
  for (const { pid, role, ownMs, endedMs } of after.values()) {
    const earlier = before.get(pid) ?? { ownMs: 0, endedMs: 0 };
    used[role] += ownMs - earlier.ownMs;
    used[childRoles[role]] += Math.max(0, endedMs - earlier.endedMs - (counted.get(pid) ?? 0));
  }
  return cpuTimeOf((part) => used[part]);
}
