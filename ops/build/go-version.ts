/** Which version a Go is, and what that version is good for. */
import { spawnSync } from 'node:child_process';
import { minuteMs } from '#contract/time-units.ts';
import { goRelease, goVersion } from '#grader/sandbox/go/toolchain/index.ts';

/** Such as `1.26.3`. Undefined if the program does not run. */
export function versionOf(executable: string): string | undefined {
  // Without these, a go.mod or the user's settings could make it download another version and report that.
  const env = { GOTOOLCHAIN: 'local', GOENV: 'off' } as unknown as NodeJS.ProcessEnv;
  const { stdout } = spawnSync(executable, ['version'], { cwd: '/', env, timeout: minuteMs, encoding: 'utf8' });
  return /^go version go(\S+)/.exec(stdout ?? '')?.[1];
}

export const fits = (version: string | undefined): boolean => version?.startsWith(`${goVersion}.`) ?? false;

/** Go has fetched other releases since 1.21. The pinned release would only answer with itself. */
export const canFetch = (version: string | undefined): boolean =>
  version !== goRelease && Number(/^1\.(\d+)/.exec(version ?? '')?.[1]) >= 21;
