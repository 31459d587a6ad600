/** Finds a request's row in the table of body limits. */
import type { IncomingMessage } from 'node:http';
import { type BodyLimit, bodyLimits, usualLimit } from '#contract/access/body-limits.ts';
import { routeOf } from '../route-of.ts';

export function limitOf({
  method,
  url = '/',
  headers,
}: Pick<IncomingMessage, 'method' | 'url' | 'headers'>): BodyLimit {
  // Next resolves dots and backslashes in a path, and might then reach another address than the row's.
  if (URL.parse(url, 'http://site')?.pathname !== url.split('?')[0]) return usualLimit;
  const { name } = routeOf(url);
  const limit = bodyLimits[`${method} ${name}`] ?? (method === 'POST' ? bodyLimits[name] : undefined) ?? usualLimit;
  // Only a parser could count a form's values, so a form must be too small to hold many.
  const isForm = /multipart|urlencoded/i.test(headers['content-type'] ?? '');
  return isForm && limit.kind === 'parsed' ? usualLimit : limit;
}
