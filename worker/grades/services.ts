/** Calls a platform's services: Assignment and Grade, and Names and Roles. */
import { z } from 'zod';
import { type PlatformAnswer, askPlatform } from '#domain/platform/ask-platform.ts';
import { membersScope } from '#domain/platform/lti.ts';
import { asProblem, parseAt, PlatformProblem } from '#domain/platform/problem.ts';
import type { Platform } from '#prisma/generated/client.ts';
import type { Round } from './round.ts';
import { forgetTokens, tokenFor } from './token.ts';

const headersOf = {
  members: { accept: 'application/vnd.ims.lti-nrps.v2.membershipcontainer+json' },
  columns: { accept: 'application/vnd.ims.lis.v2.lineitemcontainer+json' },
  results: { accept: 'application/vnd.ims.lis.v2.resultcontainer+json' },
  score: { 'content-type': 'application/vnd.ims.lis.v1.score+json' },
};
type Service = keyof typeof headersOf;

const itemsMax = 10_000;
const pagesMax = 250;
const listTimeoutMs = 40_000;

/** A column's address may end in a query, as Moodle's does. */
export const below = (column: string, part: string): string => column.replace(/\/?(\?|$)/, `/${part}$1`);

export async function askService(
  platform: Platform,
  token: string,
  service: Service,
  url: string,
  message?: object,
): Promise<PlatformAnswer> {
  const headers = { ...headersOf[service], authorization: `Bearer ${token}` };
  const sending = message && { method: 'POST', body: JSON.stringify(message) };
  return askPlatform(platform, service, url, { headers, ...sending }).catch((error: unknown) => {
    if (asProblem(error).answer?.status === 401) forgetTokens(platform);
    throw error;
  });
}

/** Reads all pages of a list, or throws. */
export async function readList<Item>(round: Round, service: Service, first: string, schema: z.ZodType<Item>) {
  const { platform } = round.course;
  const token = await tokenFor(round.database, platform, service === 'members' ? membersScope : undefined);
  const items: Item[] = [];
  const deadline = AbortSignal.timeout(listTimeoutMs);
  // Canvas's pages are tiny by default. The standard's `limit` would break Moodle's answer.
  let url = /\/api\/lti\/courses\/[^?]+$/.test(first) ? `${first}?per_page=100` : first;
  for (let page = 0; page < pagesMax && items.length < itemsMax && !deadline.aborted; page++) {
    const { json, headers } = await askService(platform, token, service, url);
    const list = service === 'members' ? (json as { members?: unknown } | null)?.members : json;
    items.push(...parseAt(service, z.array(z.unknown()).max(itemsMax).pipe(z.array(schema)), list));
    const next = /<([^<>]+)>[^<]*\brel="?next\b/i.exec(headers.get('link') ?? '')?.[1];
    if (next === undefined) return items;
    url = parseAt(service, z.string(), URL.parse(next, url)?.href);
  }
  throw new PlatformProblem(service, 'The platform’s list is too long, or came too slowly.');
}
