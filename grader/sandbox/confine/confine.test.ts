// @slow
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { openParserProcess } from '../javascript/parser-process.ts';
import { defaultLimits } from '../limits.ts';
import { readUsage } from '../processes/process-usage.ts';
import { openSandboxProcess } from '../processes/sandbox-process.ts';
import { openStaticProcess } from '../static-checks/static-process.ts';
import { openTypeProcess } from '../type-check/type-process.ts';
import { privilegesOf, seesListener } from '../trials/look-at.ts';
import { withTargets } from '../trials/targets.ts';
import { tryFrom } from '../trials/try-walls.ts';
import { chooseStep } from './choose-step.ts';
import { startConfined } from './start-confined.ts';
import { childId, stepsFor, unconfined } from './steps.ts';

const { step } = await chooseStep();
const inEmptyRoot = step.apart === 'files';

const startNode = (script: string, ...reads: string[]) =>
  startConfined(step, { command: [process.execPath, '--eval', script, ...reads], env: {}, reads });

test('the confinement probes can connect, read, write and signal from an unconfined process', async () => {
  const found = await withTargets(undefined, (targets) => tryFrom(unconfined, targets));
  expect(found).toMatchObject({ connected: true, read: true, wrote: true, signalled: true });
});

test('a non-root user is offered no confinement that needs root', () => {
  const steps = stepsFor({ root: false, mayChangeUser: false });
  expect(steps.filter(({ apart, userNamespace }) => apart !== 'nothing' && !userNamespace)).toEqual([]);
  expect(steps.at(-1)).toEqual({ apart: 'nothing', userNamespace: false, drops: 'gains' });
});

describe('a confined process', () => {
  test('a confined process reports its own id, and is gone once it is killed', async () => {
    const { child, pid, ended, kill } = startNode('console.log("up"); process.stdin.resume()');
    await once(child.stdout, 'data');
    expect((await readUsage(await pid))!.residentMib).toBeGreaterThan(10);
    kill();
    expect(await ended).toEqual({ code: null, signal: 'SIGKILL' });
    expect(await readUsage(await pid)).toBeUndefined();
  });

  test('a confined process passes its exit code on', async () => {
    expect(await startNode('process.exit(2)').ended).toEqual({ code: 2, signal: null });
  });
});

describe('a machine with namespaces', () => {
  beforeEach(({ skip }) => skip(!inEmptyRoot, 'It needs namespaces.'));

  test('even native code reaches no listener, no private file and no other process', async () => {
    const found = await withTargets(undefined, (targets) => tryFrom(step, targets));
    expect(found).toMatchObject({ connected: false, read: false, wrote: false, signalled: false });
  });

  test('a confined process sees only its code inside a private folder with an odd name', async () => {
    const closed = mkdtempSync(join(tmpdir(), `quorum dojo's $HOME \\ #`));
    onTestFinished(() => rmSync(closed, { recursive: true }));
    const code = join(closed, 'code');
    mkdirSync(code);
    chmodSync(code, 0o755);
    writeFileSync(join(closed, 'secret'), '');
    const script =
      'console.log(fs.readdirSync(process.argv[1] + "/..").join(), fs.readdirSync(process.argv[1]).length)';
    expect(await text(startNode(script, code).child.stdout)).toBe('code 0\n');
  });

  test('a child that may write in one folder writes nowhere else, and no large file', async () => {
    const [folder, code] = ['writes', 'code'].map((name) => mkdtempSync(join(tmpdir(), `${name}-`))) as [
      string,
      string,
    ];
    onTestFinished(() => [folder, code].forEach((one) => rmSync(one, { recursive: true })));
    for (const one of [folder, code]) chmodSync(one, 0o777);
    const files = [
      [`${folder}/small`, 10],
      [`${folder}/large`, 11],
      [`${code}/file`, 1],
      [`${folder}/../file`, 1],
    ];
    const script = `${JSON.stringify(files)}.map(([file, bytes]) => {
      try { fs.writeFileSync(file, Buffer.alloc(bytes)); return 'written'; } catch (error) { return error.code; }
    }).join()`;
    const command = [process.execPath, '--print', script] as const;
    const { child } = startConfined(step, { command, env: {}, reads: [code], writes: { folder, fileBytes: 10 } });
    expect(await text(child.stdout)).toBe('written,EFBIG,EROFS,EROFS\n');
  });

  test('a confined Node.js sees a library that it loads from an unusual folder, but no other file there', () => {
    const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-lib-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
    const library = sharedObjects.find((path) => path.includes('libgcc_s'))!;
    const own = join(folder, basename(library));
    copyFileSync(library, own);
    writeFileSync(join(folder, 'secret'), '');
    const child = [process.execPath, '--print', 'fs.readdirSync(process.argv[1]).join()', folder];
    const parent = `const { startConfined } = require(${JSON.stringify(join(import.meta.dirname, 'start-confined.ts'))});
      const program = { command: ${JSON.stringify(child)}, env: {}, reads: [] };
      startConfined(${JSON.stringify(step)}, program).child.stdout.pipe(process.stdout);`;
    const env = { ...process.env, LD_PRELOAD: own };
    expect(execFileSync(process.execPath, ['--eval', parent], { env, encoding: 'utf8' })).toBe(`${basename(own)}\n`);
  });

  test('sandbox process, parser and both checkers all lack privileges and network', async () => {
    const sandbox = await openSandboxProcess();
    const parser = openParserProcess();
    const checker = openStaticProcess(join(import.meta.dirname, '../testing/static-toy.ts'));
    const types = openTypeProcess();
    onTestFinished(async () => void (await Promise.all([sandbox, parser, checker, types].map((one) => one.kill()))));
    const answered = sandbox.exchange({ kind: 'probe', hash: 'unknown', folder: '/dev/null' }, defaultLimits);
    await Promise.all([answered, parser.ready, checker.ready, types.ready]);
    const uid = step.drops === 'user' ? childId : process.getuid!();
    await withTargets(undefined, ({ port }) => {
      for (const pid of [sandbox.pid, parser.pid(), checker.pid(), types.pid()]) {
        expect(privilegesOf(pid)).toEqual({ uid, hasCapabilities: false, mayGainPrivileges: false });
        expect(seesListener(pid, port!)).toBe(false);
      }
      expect(seesListener(process.pid, port!)).toBe(true);
      return Promise.resolve();
    });
  });
});
