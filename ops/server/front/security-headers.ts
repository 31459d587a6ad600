/** The security headers of every answer, whichever process wrote it. */
import type { Settings } from '../settings.ts';

export const securityHeaders = (
  { publicUrl }: Pick<Settings, 'publicUrl'>,
  development: boolean,
): Map<string, string> =>
  new Map(
    Object.entries({
      // A page gets one with a nonce instead. A worker obeys the policy that came with its script.
      'Content-Security-Policy': contentSecurityPolicy(null, development),
      'X-Content-Type-Options': 'nosniff',
      'Referrer-Policy': 'same-origin',
      'Cross-Origin-Opener-Policy': 'same-origin',
      'Permissions-Policy': 'camera=(), geolocation=(), microphone=(), payment=(), usb=()',
      // Only for this host, because we must not bind the operator's other hosts.
      ...(publicUrl.startsWith('https:') && { 'Strict-Transport-Security': 'max-age=31536000' }),
    }),
  );

/** The policy for Ruff's worker, the only script that may compile WebAssembly. Null for any other path. */
export const webAssemblyPolicy = (path: string): string | null =>
  /^\/_next\/static\/editor\/ruff\.worker-\w+\.js$/.test(path)
    ? `default-src 'self'; script-src 'self' 'wasm-unsafe-eval'`
    : null;

/**
 * The policy for the runner's frame, and so for the worker in which a learner's code runs: an opaque origin, which has
 * no cookies or storage, and no request to anywhere. Null for any other path.
 */
export const runnerPolicy = (path: string): string | null =>
  /^\/_next\/static\/editor\/frame(-\w+)?\.html$/.test(path)
    ? [
        `sandbox allow-scripts`,
        `default-src 'none'`,
        `script-src 'unsafe-inline' 'unsafe-eval'`,
        `worker-src blob:`,
        `frame-ancestors 'self'`,
      ].join('; ')
    : null;

/**
 * Allows nothing from other origins, and no inline script except Next's, which carry the nonce. Monaco needs inline
 * styles and blob workers. Development also needs `eval`, for React's stacks.
 *
 * Any site may frame the page at /lti, which posts to platforms. It reads no session, so a stolen click does nothing.
 */
export function contentSecurityPolicy(nonce: string | null, development: boolean, path?: string | null): string {
  const isForPlatforms = path === '/lti';
  return [
    `default-src 'self'`,
    `script-src 'self'${nonce === null ? '' : ` 'nonce-${nonce}'`}${development ? ` 'unsafe-eval'` : ''}`,
    `style-src 'self' 'unsafe-inline'`,
    `img-src 'self' data:`,
    `font-src 'self' data:`,
    `worker-src 'self' blob:`,
    `object-src 'none'`,
    `base-uri 'self'`,
    isForPlatforms ? `form-action *` : `form-action 'self'`,
    isForPlatforms ? `frame-ancestors *` : `frame-ancestors 'none'`,
  ].join('; ');
}
