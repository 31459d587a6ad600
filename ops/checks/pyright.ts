/** Runs basedpyright on a folder, as its pyrightconfig.json says. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

/**
 * basedpyright logs this as an error, and then fails, if listing the files took ten seconds. A busy machine causes that,
 * and only its language server can raise the limit.
 */
const slowListing = /^Enumeration of workspace source files is taking longer[^]*?config-files$/m;

/** Empty if the types hold. Warnings count too. `nodeFlags` go to the checker's process. */
export function listTypeProblems(project: string, nodeFlags: readonly string[] = process.execArgv): string[] {
  const checker = fileURLToPath(import.meta.resolve('basedpyright/index.js'));
  // With an empty PATH it finds no Python, so the machine's packages cannot change the result.
  const options = { cwd: project, env: { ...process.env, PATH: '' }, encoding: 'utf8' } as const;
  const args = [...nodeFlags, checker, '--project', project, '--warnings'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, options);
  const errors = stderr.replace(slowListing, '').trim();
  const wasOnlySlow = slowListing.test(stderr) && errors === '' && /^0 errors, 0 warnings/m.test(stdout);
  return status === 0 || wasOnlySlow ? [] : [`${stdout}${errors}`.replaceAll(`${project}/`, '').trim()];
}
