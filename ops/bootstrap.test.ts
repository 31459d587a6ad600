import { spawn } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';

it('prints all that a failed npm said, and its own line last, though a pipe takes it in parts', async () => {
  const root = mkdtempSync(join(tmpdir(), 'quorum-dojo-bootstrap-'));
  const write = (file: string, content: unknown) => writeFileSync(join(root, file), JSON.stringify(content));
  try {
    mkdirSync(join(root, 'ops'));
    copyFileSync(join(import.meta.dirname, 'bootstrap.cjs'), join(root, 'ops/bootstrap.cjs'));
    const wanted = { dependencies: { node: process.versions.node }, devDependencies: {} };
    write('package.json', wanted);
    write('package-lock.json', { packages: { '': wanted, 'node_modules/node': { version: process.versions.node } } });
    const words = 'npm error '.repeat(200_000);
    writeFileSync(join(root, 'npm-cli.js'), `process.stderr.write('${words}'); process.exitCode = 1;`);

    const bootstrap = spawn(process.execPath, [join(root, 'ops/bootstrap.cjs'), 'ops/start.ts'], {
      env: { ...process.env, npm_execpath: join(root, 'npm-cli.js') },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    const printed = await text(bootstrap.stderr);
    expect(printed.includes(words)).toBe(true);
    expect(printed).toMatch(/quorum-dojo: npm install .* failed after \d+ s; see its output above\.\n$/);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
});
