/** The sandbox processes' CPU time, which is what a verdict costs regardless of other load. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { readUsage } from '#grader/sandbox/processes/process-usage.ts';

/** A warm sandbox process: a node child of this process, or of a keeper that this process started. */
export interface SandboxChild {
  pid: number;
  residentMib: number;
}

export async function sandboxChildren(): Promise<SandboxChild[]> {
  const { stdout } = await promisify(execFile)('ps', ['-A', '-o', 'ppid=,pid=,rss=,args=']);
  const all = stdout.split('\n').map((line) => line.trim().split(/\s+/, 4));
  const ours = String(process.pid);
  const parents = new Set([ours, ...all.filter(([parent]) => parent === ours).map(([, pid]) => pid)]);
  return all.flatMap(([parent, pid, kilobytes, command]) =>
    parents.has(parent) && command?.endsWith('node')
      ? [{ pid: Number(pid), residentMib: Number(kilobytes) / 1024 }]
      : [],
  );
}

/**
 * Runs `work`, and reports the CPU milliseconds that the sandbox processes used meanwhile, including compiler and GC
 * threads. Undefined if one of them was replaced, because its usage is then unknown.
 */
export async function withProcessorTime<T>(
  work: () => Promise<T>,
): Promise<{ result: T; processorMs: number | undefined }> {
  const before = await usedBy(await sandboxChildren());
  const result = await work();
  const after = await usedBy([...before.keys()].map((pid) => ({ pid })));
  let processorMs = 0;
  for (const [pid, used] of before) processorMs += (after.get(pid) ?? NaN) - used;
  return { result, processorMs: Number.isNaN(processorMs) ? undefined : processorMs };
}

async function usedBy(children: readonly { pid: number }[]): Promise<Map<number, number>> {
  const used = new Map<number, number>();
  for (const { pid } of children) {
    const usage = await readUsage(pid);
    if (usage) used.set(pid, usage.cpuMs);
  }
  return used;
}
