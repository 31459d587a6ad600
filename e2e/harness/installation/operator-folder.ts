/**
 * An empty folder in which an operator installs the package. That user is us, or `nobody` if the full tests run as
 * root.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, chownSync, existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { isFull } from '#contract/testing/depth.ts';
import { type NpmCommand, runProgram } from './npm-command.ts';

export interface OperatorFolder extends Disposable {
  /** Where commands run. The user may write here, and everyone may read. */
  folder: string;
  /** What the package keeps outside itself. */
  home: string;
  run(line: string): Promise<{ code: number | null; stdout: string; stderr: string }>;
  start(...args: string[]): NpmCommand;
  /**
   * Passes off the checkout’s libraries as an earlier release’s. That saves minutes of download, which every fresh
   * clone already exercises.
   */
  lendLibraries(checkout: string): void;
}

const nobody = { uid: 65_534, gid: 65_534 };

export function openOperatorFolder(): OperatorFolder {
  const top = mkdtempSync(join(tmpdir(), 'quorum-dojo-operator-'));
  const folder = join(top, 'class');
  mkdirSync(folder);
  chmodSync(top, 0o755);
  // The machine's own Node and npm, not the project's. If they lie in root's home, only root can run them.
  const path = process.env.PATH!.split(delimiter).filter((one) => !one.includes('node_modules'));
  const npm = path.map((one) => join(one, 'npm')).find((file) => existsSync(file))!;
  const user = isFull && process.getuid?.() === 0 && !dirname(npm).startsWith('/root') ? nobody : undefined;
  if (user) for (const own of [top, folder]) chownSync(own, user.uid, user.gid);
  const inherited = Object.entries(process.env).filter(([name]) => /proxy|CA_CERTS/i.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    PATH: path.join(delimiter),
    ...(user ? { HOME: top } : { HOME: process.env.HOME, QUORUM_DOJO_HOME: join(top, '.quorum-dojo') }),
    ...(!user && { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE }),
    npm_config_registry: execFileSync(npm, ['config', 'get', 'registry'], { encoding: 'utf8' }).trim(),
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
  } as unknown as NodeJS.ProcessEnv;
  const options = { cwd: folder, env, ...user };
  const started: NpmCommand[] = [];

  return {
    folder,
    home: join(top, '.quorum-dojo'),
    async run(line) {
      const child = spawn('sh', ['-c', line], { ...options, stdio: ['ignore', 'pipe', 'pipe'] });
      const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
      return { code, stdout, stderr };
    },
    start(...args) {
      started.push(runProgram('npx', ['quorum-dojo', 'start', ...args], options));
      return started.at(-1)!;
    },
    lendLibraries(checkout) {
      const earlier = join(top, '.quorum-dojo/programs/site-000000000000');
      mkdirSync(earlier, { recursive: true });
      const lent = ['package-lock.json', 'node_modules'];
      if (!user) return lent.forEach((name) => symlinkSync(join(checkout, name), join(earlier, name)));
      // Owned by the user, as the next copy can only link to the user’s own files.
      execFileSync('cp', ['-RP', ...lent, earlier], { cwd: checkout });
      if (user) execFileSync('chown', ['-hR', `${user.uid}:${user.gid}`, earlier]);
    },
    [Symbol.dispose]() {
      for (const command of started) command.clear();
      rmSync(top, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
