/** The names and shapes that several of LTI 1.3's messages share. */
import { Configuration, allowInsecureRequests, type ClientAuth } from 'openid-client';
import { z } from 'zod';
import { nameSchema } from '#contract/account/fields.ts';
import { hourMs } from '#contract/time-units.ts';
import type { Platform } from '#prisma/generated/client.ts';

export const spec = 'https://purl.imsglobal.org/spec';

/** We never create or change a column, because Moodle then duplicates or rescales it. */
export const gradeScopes = ['lineitem.readonly', 'result.readonly', 'score']
  .map((scope) => `${spec}/lti-ags/scope/${scope}`)
  .join(' ');

/** A platform refuses a whole request for a token if it has not granted one scope, so the class list has its own. */
export const membersScope = `${spec}/lti-nrps/scope/contextmembership.readonly`;

/** In Blackboard, other institutions can deploy our client ID. Elsewhere it is the registering institution's alone. */
export const sharesClients = ({ issuer }: Pick<Platform, 'issuer'>): boolean =>
  /^https:\/\/(developer\.)?blackboard\.com\/?$/.test(issuer);

/** How far a platform's clock may be from ours. */
export const clockToleranceSeconds = 60;

/** An instructor may set up a course between their click and their choice of assignments. */
export const launchLifeMs = hourMs;

export const idSchema = z.string().regex(/^\P{C}{1,255}$/u, 'Enter 1 to 255 characters.');

export const titleSchema = z
  .string()
  .transform((title) => [...title].slice(0, 80).join(''))
  .pipe(nameSchema)
  .catch('Untitled');

export const isOnThisMachine = (url: string): boolean =>
  /^(localhost|127\.[\d.]+|\[::1\])$/.test(URL.parse(url)?.hostname ?? '');

const isSafe = (url: string): boolean =>
  /^https?:\/\/[!-~]{1,900}$/.test(url) && URL.canParse(url) && (url.startsWith('https:') || isOnThisMachine(url));

export const urlSchema = z.string().trim().refine(isSafe, 'Enter an address that begins with https://.');

/** The site as a client of a registered platform. `urlSchema` has already kept plain HTTP to this machine. */
export function clientOf(platform: Platform, authentication?: ClientAuth): Configuration {
  const { issuer, clientId, authorisationUrl, tokenUrl } = platform;
  const server = { issuer, authorization_endpoint: authorisationUrl, token_endpoint: tokenUrl };
  const client = new Configuration(server, clientId!, undefined, authentication);
  allowInsecureRequests(client);
  return client;
}
