/** Makes every request to a platform. Node's `fetch` uses the operator's proxy by itself. */
import { printable } from '#contract/text/printable.ts';
import { hourMs } from '#contract/time-units.ts';
import type { Platform } from '#prisma/generated/client.ts';
import { boundedBytes } from '../bounded-body.ts';
import { now } from '../clock.ts';
import { whyUnreachable } from '../why-unreachable.ts';
import { PlatformProblem, type ExchangeStep } from './problem.ts';

const timeoutMs = 10_000;
const answerBytesMax = 2 * 1024 * 1024;

export interface PlatformAnswer {
  /** Undefined if the body is not JSON. Its media type says nothing, because Moodle calls its tokens HTML. */
  json: unknown;
  headers: Headers;
}

/** Throws a `PlatformProblem` unless the platform accepts. It follows no redirect, which could lead anywhere. */
export async function askPlatform(
  platform: Platform,
  step: ExchangeStep,
  url: string,
  init?: RequestInit,
): Promise<PlatformAnswer> {
  const { href, origin } = new URL(url);
  const isEndpoint = [platform.tokenUrl, platform.keysUrl].some((own) => URL.parse(own)?.href === href);
  if (!isEndpoint && !platform.origins.includes(origin))
    throw new PlatformProblem(step, `${printable(origin, 200)} isn’t among the platform’s addresses.`);
  const lost = (error: Error): never => {
    throw new PlatformProblem(step, whyUnreachable('platform', error));
  };
  const signal = AbortSignal.timeout(timeoutMs);
  const response = await fetch(href, { ...init, signal, redirect: 'manual', cache: 'no-store' }).catch(lost);
  const bytes = await boundedBytes(response, answerBytesMax).catch(lost);
  if (bytes === null) throw new PlatformProblem(step, 'The platform’s answer is larger than 2 MiB.');
  const text = new TextDecoder().decode(bytes).trim();
  const { ok, status, headers } = response;
  // A broken Moodle answers 404 or 500 with a page, and a busy Canvas 403. Neither has judged the request.
  const meant = status !== 401 && /^<|rate limit/i.test(text) ? 503 : status;
  if (!ok) throw new PlatformProblem(step, causeOf(status, text), { status: meant, waitMs: waitMsOf(headers) });
  // A page about maintenance must not pass for an accepted score.
  if (text.startsWith('<')) throw new PlatformProblem(step, 'The platform answered with a web page instead of data.');
  return { json: await new Response(text).json().catch(() => undefined), headers };
}

function causeOf(status: number, text: string): string {
  if (text.includes('fix_jwks_alg'))
    return 'Moodle can’t fetch this site’s keys. By default it blocks private addresses and unusual ports: see its HTTP security settings.';
  // Canvas wraps its sentence in JSON.
  const sentence = /^\{"errors":[^]{0,100}"message":"([^"]+)"/.exec(text)?.[1] ?? text;
  // An error may quote the request, so anything as long as a token stays out.
  const said = sentence.replaceAll(/[\w.-]{32,}/g, '...').replaceAll(/\s+/g, ' ');
  const isTelling = !said.startsWith('<') && /\w/.test(said);
  return `The platform answered HTTP ${status}${isTelling ? `: ${printable(said, 200)}` : '.'}`;
}

/** Retry-After holds seconds or a date. */
function waitMsOf(headers: Headers): number {
  const asked = headers.get('retry-after') ?? '0';
  const waitMs = /^\d+$/.test(asked) ? Number(asked) * 1000 : Date.parse(asked) - now().getTime();
  return Math.min(waitMs || 0, hourMs);
}
