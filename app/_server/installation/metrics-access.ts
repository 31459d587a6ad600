/** Decides who may read /metrics: anyone with the token if one is set, and otherwise only this machine. */
import { createHash, timingSafeEqual } from 'node:crypto';
import { fromThisMachineHeader } from '#contract/site/site-process.ts';

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

/** `token` is null if none is configured. Compares the bearer token in constant time. */
export function metricsAccess(headers: Headers, token: string | null): 'granted' | 'wrong-token' | 'not-local' {
  if (token === null) return headers.get(fromThisMachineHeader) === '1' ? 'granted' : 'not-local';
  const given = /^Bearer +(.+)$/i.exec(headers.get('authorization') ?? '')?.[1] ?? '';
  return timingSafeEqual(digest(given), digest(token)) ? 'granted' : 'wrong-token';
}
