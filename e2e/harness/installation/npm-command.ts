/** Runs one of our npm scripts as a service manager would: it starts one process and signals only that one. */
import { execFileSync, spawn, type SpawnOptions, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';

export interface NpmCommand {
  /** Resolves with all output so far, once it contains this text. Rejects if the command ends first. */
  printed(text: string): Promise<string>;
  /** Every living process that the command started, as `pid: command line`. */
  processes(): string[];
  /** Signals npm, and nothing else. */
  signal(signal: NodeJS.Signals): void;
  /** Kills every process at once, as a power cut would. */
  clear(): void;
}

export const runNpm = (script: string, env: Record<string, string>): NpmCommand =>
  runProgram('npm', ['run', script], { cwd: join(import.meta.dirname, '../../..'), env: { ...process.env, ...env } });

export function runProgram(program: 'npm' | 'npx', args: string[], options: SpawnOptions): NpmCommand {
  const npm = spawn(program, args, {
    ...options,
    // Gives it a process group, as a service has. Groups also let us find orphans.
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = once(npm, 'exit');
  let output = '';
  const heard = new EventTarget();
  for (const stream of [npm.stdout, npm.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
      heard.dispatchEvent(new Event('text'));
    });
  const groups = new Set([npm.pid!]);

  return {
    async printed(text) {
      while (!output.includes(text)) {
        const over = await Promise.race([once(heard, 'text').then(() => false), ended.then(() => true)]);
        if (over && !output.includes(text)) throw new Error(`${program} ${args.join(' ')} ended early:\n${output}`);
      }
      return output;
    },
    processes: () => livingProcesses(groups).map(({ pid, command }) => `${pid}: ${command}`),
    signal(signal) {
      livingProcesses(groups); // Records its groups now, in case it leaves orphans.
      npm.kill(signal);
    },
    clear() {
      const left = livingProcesses(groups).map(({ pid }) => String(pid));
      // Stopped first, so that none reacts to another's end.
      for (const signal of ['-STOP', '-KILL']) spawnSync('kill', [signal, ...left], { stdio: 'ignore' });
    },
  };
}

/**
 * Lists the processes in these groups and their descendants. Adds the descendants' groups to the set, to identify
 * processes that outlive their parent.
 */
function livingProcesses(groups: Set<number>): { pid: number; command: string }[] {
  const listed = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,pgid=,stat=,args='], { encoding: 'utf8' });
  const all = listed.split('\n').flatMap((line) => {
    const [, pid, parent, group, state, command] = /^\s*(\d+)\s+(\d+)\s+(\d+)\s+(\S+)\s+(.*)$/.exec(line) ?? [];
    // A zombie has ended, and only waits to be reaped.
    if (command === undefined || state!.startsWith('Z')) return [];
    return [{ pid: Number(pid), parent: Number(parent), group: Number(group), command }];
  });
  const ours = new Set<number>();
  for (let size = -1; size !== ours.size;) {
    size = ours.size;
    for (const { pid, parent, group } of all)
      if (groups.has(group) || ours.has(parent)) {
        ours.add(pid);
        groups.add(group);
      }
  }
  return all.filter(({ pid }) => ours.has(pid));
}
