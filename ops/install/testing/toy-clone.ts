/** A fresh clone with the real bootstrap, but with a tiny lockfile and commands that only say how they were run. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import { root as ownRoot } from '#ops/build/root.ts';

const modules = { grade: 'ops/commands/grade.ts', start: 'ops/start.ts', test: 'ops/checks/test.ts' };

/** By path below node_modules. package.json names those that are neither nested nor optional. */
export type Locked = Record<string, { version: string; optional?: true; [field: string]: unknown }>;

/** An npm that unpacks a lockfile's packages, and notes them in `asked`. `before` and `after` run around that. */
export const toyNpm = ({ before = '', after = '' } = {}): string => `
  const fs = require('fs');
  if (process.argv[2] === 'config') return console.log('{}');
  const prefix = process.argv[process.argv.indexOf('--prefix') + 1];
  const put = (file, text) => {
    fs.mkdirSync(require('path').dirname(prefix + '/' + file), { recursive: true });
    fs.writeFileSync(prefix + '/' + file, text, { mode: 0o755 });
  };
  ${before}
  const { '': top, ...packages } = require(prefix + '/package-lock.json').packages;
  for (const [path, { version }] of Object.entries(packages)) put(path + '/package.json', JSON.stringify({ version }));
  fs.appendFileSync('asked', Object.keys(packages).join(' ').replaceAll('node_modules/', '') + '\\n');
  ${after}
  put('node_modules/.package-lock.json', JSON.stringify({ packages }));`;

export class ToyClone {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'quorum-dojo-bootstrap-')));

  constructor(locked: Locked) {
    onTestFinished(() => rmSync(this.root, { recursive: true, force: true }));
    // Only what the image's first layer has, so these tests fail if the Dockerfile forgets a file.
    const copied = readFileSync(join(ownRoot, 'Dockerfile'), 'utf8').match(/(?<=^COPY )ops\/\S+/gm)!;
    for (const path of globSync(copied, { cwd: ownRoot })) cpSync(join(ownRoot, path), this.at(path));
    for (const file of Object.values(modules)) this.write(file, 'console.log(process.execPath);');
    this.write('npm-cli.js', toyNpm());
    this.write('machine.cjs', '');
    this.lock(locked);
  }

  at(file: string): string {
    return join(this.root, file);
  }

  read(file: string): string {
    return existsSync(this.at(file)) ? readFileSync(this.at(file), 'utf8') : '';
  }

  write(file: string, content: string | object): void {
    mkdirSync(dirname(this.at(file)), { recursive: true });
    writeFileSync(this.at(file), typeof content === 'string' ? content : JSON.stringify(content));
  }

  lock(locked: Locked): void {
    const entries = Object.entries(locked);
    const named = entries.filter(([path, { optional }]) => !optional && !path.includes('/node_modules/'));
    const manifest = { devDependencies: Object.fromEntries(named.map(([name, { version }]) => [name, version])) };
    const packages = Object.fromEntries(entries.map(([path, entry]) => [`node_modules/${path}`, entry]));
    this.write('package.json', manifest);
    this.write('package-lock.json', { lockfileVersion: 3, packages: { '': manifest, ...packages } });
  }

  /** machine.cjs runs first, and can make this Node.js look like another. */
  run(command: keyof typeof modules, env: object = { npm_execpath: this.at('npm-cli.js') }) {
    return this.spawn(process.execPath, ['--require', './machine.cjs', 'ops/bootstrap.cjs', modules[command]], env);
  }

  async spawn(program: string, args: string[], env: object) {
    const child = spawn(program, args, {
      cwd: this.root,
      env: { PATH: process.env.PATH, HOME: this.at('home'), ...env } as unknown as NodeJS.ProcessEnv,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
    return { code: code as number | null, stdout, stderr };
  }
}
