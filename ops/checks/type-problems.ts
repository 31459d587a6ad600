/** Checks Python's types with basedpyright, as pyrightconfig.json says. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, globSync, mkdirSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { pythonModuleOf } from '#content/kata-definition/kata.ts';

/** Python imports a contract by its kata's name, so each `api.pyi` gets a copy of that name. Editors use them too. */
function writeStubs(root: string): void {
  const stubs = join(root, 'content/generated/python');
  rmSync(stubs, { recursive: true, force: true });
  mkdirSync(stubs, { recursive: true });
  for (const contract of globSync('content/{katas,examples}/*/api.pyi', { cwd: root }))
    copyFileSync(join(root, contract), join(stubs, `${pythonModuleOf(basename(dirname(contract)))}.pyi`));
}

/** Warnings count too. */
export function typeProblems(root: string): string[] {
  writeStubs(root);
  const checker = fileURLToPath(import.meta.resolve('basedpyright/index.js'));
  // With an empty PATH it finds no Python, so the machine's packages cannot change the result.
  const options = { cwd: root, env: { ...process.env, PATH: '' }, encoding: 'utf8' } as const;
  const { status, stdout, stderr } = spawnSync(process.execPath, [checker, '--project', root, '--warnings'], options);
  return status === 0 ? [] : [`${stdout}${stderr}`.replaceAll(`${root}/`, '').trim()];
}
