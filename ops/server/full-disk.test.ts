// @slow
/** What a start leaves in a data directory whose disk is full. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

/** As on a full disk, a file can be created but takes no byte. Mounting a real one would need root. */
const fullDisk = `
  import fs from 'node:fs';
  import { syncBuiltinESMExports } from 'node:module';
  const write = fs.writeFileSync;
  fs.writeFileSync = (file, _, options) => {
    write(file, '', options);
    throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC', syscall: 'write' });
  };
  syncBuiltinESMExports();`;

const from = (module: string): string => `(await import(${JSON.stringify(join(import.meta.dirname, module))}))`;

test.each([
  ['the lock', `${from('../../prisma/embedded/lock.ts')}.lockFolder(process.argv[1])`],
  ['a secret', `${from('data-directory.ts')}.keepSecret(process.argv[1], 'auth-secret')`],
])('a start that cannot write %s says so in one line, and leaves no empty file', async (_, step) => {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-dojo-full-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const source = `${fullDisk} await ${from('../../contract/command/failure.ts')}.runCommand(async () => ${step});`;
  const told = await new Promise((resolve) =>
    execFile(process.execPath, ['--input-type=module', '-e', source, folder], (_, __, stderr) => resolve(stderr)),
  );
  expect(told).toMatch(/^quorum-dojo: the disk .*is full; free up space, then try again\.\n$/);
  expect(readdirSync(folder)).toEqual([]);
});
