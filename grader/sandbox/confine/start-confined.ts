/** Starts a confined process. The caller need not know whether a keeper stands between them. */
import { spawn, type ChildProcessWithoutNullStreams, type StdioOptions } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import type { Socket } from 'node:net';
import { constants, getPriority } from 'node:os';
import { delimiter, isAbsolute, join, normalize } from 'node:path';
import { confinedCommand, pidDescriptor, type FindTool } from './command.ts';
import type { Visible } from './empty-root.ts';
import { childNiceness, lowerSession } from './priority.ts';
import { hasKeeper, type ConfinementStep } from './steps.ts';

export interface Launch {
  /** The absolute path of the executable, then its arguments. */
  command: readonly [string, ...string[]];
  /** Its entire environment. */
  env: Readonly<Record<string, string>>;
  /** The files and folders that it reads, besides its executable and the system's libraries. */
  reads: readonly string[];
  /** The one folder in which it may write, and the size of a file there. Default: it writes nothing. */
  writes?: { folder: string; fileBytes: number };
  /** Set for a Node.js process that uses `process.send`. */
  ipc?: true;
  /** Set for a trial, which keeps our priority: it runs against the clock, and starving it would weaken the walls. */
  urgent?: true;
}

export interface Confined {
  /** Use it only for its streams: its `pid` and `kill` may be the keeper's. */
  child: ChildProcessWithoutNullStreams;
  /** The program's own id. Rejects if it could not be started. */
  pid: Promise<number>;
  /** Resolves once it has ended and its streams are closed. */
  ended: Promise<{ code: number | null; signal: string | null }>;
  /** Ends the program, and everything that it started in its namespace. */
  kill(): void;
}

const libraries = ['/lib', '/lib64', '/usr/lib', '/usr/lib64', '/usr/local/lib', '/usr/share/nodejs'];

function findOptionalTool(name: string): string | undefined {
  const folders = [...(process.env.PATH ?? '').split(delimiter).filter(isAbsolute), '/usr/bin', '/bin'];
  return folders.map((folder) => join(folder, name)).find((file) => existsSync(file));
}

const findTool: FindTool = (name) => {
  const found = findOptionalTool(name);
  if (found === undefined) throw new Error(`${name} is not installed`);
  return found;
};

/** The start of a command that adds to its niceness. Setting it from outside would miss threads and forks. */
function nicerBy(steps: number): string[] {
  const nice = steps > 0 ? findOptionalTool('nice') : undefined;
  return nice === undefined ? [] : [nice, '-n', String(steps)];
}

/** Throws if the step needs a tool that the machine lacks. */
export function startConfined(step: ConfinementStep, program: Launch): Confined {
  const own = getPriority();
  const niceness = program.urgent ? own : childNiceness(own);
  const confined = confinedCommand(step, program.command, visibleTo(program), program.writes?.fileBytes ?? 0, findTool);
  const [command, ...rest] = [...nicerBy(niceness - own), ...confined];
  const kept = hasKeeper(step);
  const stdio: StdioOptions = ['pipe', 'pipe', 'pipe', program.ipc ? 'ipc' : 'ignore', kept ? 'pipe' : 'ignore'];
  const child = spawn(command!, rest, {
    env: program.env as unknown as NodeJS.ProcessEnv,
    stdio,
    cwd: '/',
    // A signal to one's own process group crosses PID namespaces.
    detached: kept,
    windowsHide: true,
  }) as ChildProcessWithoutNullStreams;
  if (kept && niceness > 0 && child.pid !== undefined) lowerSession(child.pid, niceness);

  const pid = new Promise<number>((resolve, reject) => {
    child.on('error', reject);
    if (!kept) return void child.once('spawn', () => resolve(child.pid!));
    const told = child.stdio?.[pidDescriptor] as Socket | undefined;
    told?.on('error', reject).once('data', (line: Buffer) => {
      resolve(Number(line.toString()));
      told.destroy();
    });
    child.once('close', () => reject(new Error('The process ended before it was confined')));
  });
  pid.catch(() => undefined);
  const ended: Confined['ended'] = new Promise((resolve) => {
    child.once('close', (code, signal) => {
      const passedOn = kept && code !== null ? signalOf(code) : undefined;
      resolve(passedOn ? { code: null, signal: passedOn } : { code, signal });
    });
  });

  // Kill the program first, so that the keeper reaps it. In a container, no other process might.
  const killKept = (id: number): void => {
    if (child.exitCode !== null || child.signalCode !== null) return;
    try {
      process.kill(id, 'SIGKILL');
      child.kill('SIGCONT');
    } catch {
      child.kill('SIGKILL');
    }
  };
  const kill = (): void => void (kept ? pid.then(killKept, () => undefined) : child.kill('SIGKILL'));
  return { child, pid, ended, kill };
}

/** A shell reports a signal as 128 plus its number. */
const signalOf = (code: number): string | undefined =>
  Object.entries(constants.signals).find(([, number]) => number === code - 128)?.[0];

function visibleTo({ command: [executable], reads, writes }: Launch): Visible[] {
  const linked = executable === process.execPath ? nodeLibraries() : [];
  const readable = [...libraries, '/etc/ld.so.cache', executable, ...linked, ...reads].flatMap((path): Visible[] => {
    if (!existsSync(path)) return [];
    if (libraries.includes(path)) return [{ path, kind: 'library' }];
    return [{ path, kind: statSync(path).isDirectory() ? 'folder' : 'file' }];
  });
  return writes ? [...readable, { path: writes.folder, kind: 'writable folder' }] : readable;
}

let loaded: string[] | undefined;

/**
 * The shared libraries that this Node.js has loaded, by the loader's paths. The official build needs only the system's,
 * but conda-forge's keeps its own beside it. A child gets these files and not their folder, which may hold anything.
 */
function nodeLibraries(): string[] {
  if (loaded !== undefined) return loaded;
  // Otherwise the report asks the name server about every open socket.
  Object.assign(process.report, { excludeNetwork: true });
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  loaded = sharedObjects.filter((path) => isAbsolute(path) && /\.so(\.|$)/.test(path)).map(normalize);
  return loaded;
}
