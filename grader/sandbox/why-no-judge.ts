/**
 * isolated-vm ships prebuilt for fewer systems than Node.js does. On the others, everything starts but no submission is
 * ever judged.
 */
import { spawnSync } from 'node:child_process';

const load = `try { require('isolated-vm'); } catch (error) { process.stdout.write(error.message); process.exitCode = 1; }`;

/**
 * Loads isolated-vm in a throwaway process. Returns undefined if it loads, or else one sentence with the cause and the
 * remedy.
 */
export function whyNoJudge(): string | undefined {
  const { status, signal, stdout } = spawnSync(process.execPath, ['--no-node-snapshot', '--eval', load], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  return status === 0 ? undefined : explainLoadFailure(stdout || (signal ?? `exit code ${status}`));
}

const supported = 'Debian 12, Ubuntu 22.04 or later';

/** Turns the loader's complaint into a sentence. */
export function explainLoadFailure(complaint: string): string {
  const library = /version [`'"]((?:GLIBC|GLIBCXX|CXXABI)_[\d.]+)['"] not found/.exec(complaint)?.[1];
  if (library !== undefined)
    return `the judge needs ${library}, which this system lacks; use ${supported}, on the machine or in a container.`;
  const [, platform, arch] = /No native build was found for platform=(\S+) arch=(\S+)/.exec(complaint) ?? [];
  if (platform !== undefined)
    return `the judge has no build for ${platform} on ${arch}; use an Apple silicon Mac, or ${supported} on x64 or arm64, on the machine or in a container.`;
  return `the judge does not load (${complaint.trim().split('\n')[0]}); delete node_modules and try again.`;
}
