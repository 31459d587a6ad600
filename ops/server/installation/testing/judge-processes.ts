/**
 * Stands in for `npm start`: it starts a process as a worker beside a site. That process starts each kind of the
 * judge's children at once, prints their ids and its own, and lives until its input ends.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { openParserProcess } from '#grader/sandbox/javascript/parser-process.ts';
import { defaultLimits } from '#grader/sandbox/limits.ts';
import { openSandboxProcess } from '#grader/sandbox/processes/sandbox-process.ts';
import { openStaticProcess } from '#grader/sandbox/static-checks/static-process.ts';
import { root } from '#ops/build/root.ts';
import { siteFirst } from '../site-first.ts';

if (process.argv[2] === 'worker') {
  const parser = openParserProcess();
  const checker = openStaticProcess(join(root, 'grader/sandbox/testing/static-toy.ts'));
  const sandbox = await openSandboxProcess();
  const answered = sandbox.exchange({ kind: 'probe', hash: 'unknown', folder: '/dev/null' }, defaultLimits);
  await Promise.all([answered, parser.ready, checker.ready]);
  console.log(JSON.stringify({ worker: process.pid, children: [sandbox.pid, parser.pid(), checker.pid()] }));
  await once(process.stdin.resume(), 'end');
  await Promise.all([sandbox, parser, checker].map((one) => one.kill()));
} else {
  const worker = spawn(process.execPath, [import.meta.filename, 'worker'], { detached: true, stdio: 'inherit' });
  siteFirst(['web', 'worker'], 'low')('worker', worker.pid!);
}
