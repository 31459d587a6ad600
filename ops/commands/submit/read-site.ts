/** Finds a site's address and a token for it in the environment. */
import { isToken, tokenPrefix } from '#contract/api/token.ts';
import { UsageError } from '../grade/exit-code.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

/** Call it first, because other refusals may repeat an argument. */
export function refuseTokenAmong(args: readonly string[]): void {
  if (args.some((arg) => isToken(arg.split('=').at(-1)!)))
    throw new UsageError('Other users of this machine can see arguments. Put the token in QUORUM_DOJO_TOKEN instead.');
}

/** Throws a `UsageError` if either is missing. `origin` has no trailing slash. */
export function readSite(env: Environment): { origin: string; token: string } {
  const origin = originIn(env);
  const token = env['QUORUM_DOJO_TOKEN']?.trim() ?? '';
  if (isToken(token)) return { origin, token };
  throw new UsageError(
    `Set QUORUM_DOJO_TOKEN to a whole token from ${origin}/settings. It starts with ${tokenPrefix}.`,
  );
}

/** A site is always at the root of its host, so the address of any of its pages will do. */
function originIn(env: Environment): string {
  const url = URL.parse(env['QUORUM_DOJO_URL'] ?? '');
  if (url !== null && /^https?:$/.test(url.protocol)) return url.origin;
  throw new UsageError('Set QUORUM_DOJO_URL to your site’s address, such as https://dojo.example.org.');
}

/** Whether others on the network could read a request. */
export function isExposed(origin: string): boolean {
  const { protocol, hostname } = new URL(origin);
  return protocol === 'http:' && !/^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}
