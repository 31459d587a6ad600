/**
 * Names a request for the log and the metrics. It uses only names from the table of addresses, so no token or other
 * client input gets there, and the metrics have a fixed number of labels.
 */
import { addresses } from '#contract/access/addresses.ts';

export interface Route {
  /** `/attempts/[id]`; `static` for a file, `unknown` for what the site does not serve. */
  name: string;
  /** The name with the ids filled in. Tokens and codes stay in their brackets. */
  path: string;
  /**
   * `routine`: browsers and monitors ask by themselves, all the time. `stream`: stays open, so its duration says
   * nothing.
   */
  kind: 'ordinary' | 'routine' | 'probe' | 'stream';
}

const isParameter = (segment: string): boolean => segment.startsWith('[');

/** Those with fewer parameters first: /katas/outage-postmortem before /katas/[slug]. */
const known = [...new Set(Object.keys(addresses).map((address) => address.split(' ').at(-1)!))]
  .map((name) => ({ name, segments: name.split('/'), takesRest: name.includes('[...') }))
  .sort((one, other) => one.segments.filter(isParameter).length - other.segments.filter(isParameter).length);

function fits({ segments, takesRest }: (typeof known)[number], asked: string[]): boolean {
  if (takesRest ? asked.length < segments.length : asked.length !== segments.length) return false;
  return segments.every((segment, index) => isParameter(segment) || segment === asked[index]);
}

function kindOf(name: string): Route['kind'] {
  if (name.endsWith('/events')) return 'stream';
  if (['/api/health', '/api/ready', '/metrics'].includes(name)) return 'probe';
  return /^\/(api\/(drafts|attempts|auth|lti\/frames)\/|(api\/(inspections|time)|installation)$)/.test(name)
    ? 'routine'
    : 'ordinary';
}

const isId = (text: string): boolean => /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text);

const file: Route = { name: 'static', path: 'static', kind: 'routine' };

export function routeOf(url: string): Route {
  // Most of a first visit's requests.
  if (url.startsWith('/_next/')) return file;
  const pathname = url.split('?')[0]!;
  const asked = pathname.split('/');
  const route = known.find((one) => fits(one, asked));
  if (route === undefined)
    return /\.[a-z0-9]+$/.test(pathname) ? file : { name: 'unknown', path: 'unknown', kind: 'ordinary' };
  const shown = route.segments.map((segment, index) =>
    !['[token]', '[code]'].includes(segment) && isId(asked[index]!) ? asked[index] : segment,
  );
  return { name: route.name, path: shown.join('/'), kind: kindOf(route.name) };
}
