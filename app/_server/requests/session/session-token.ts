/**
 * The contents of a session cookie, sealed the way next-auth seals it at sign-in. This module uses neither requests nor
 * the database.
 */
import { decode, encode } from 'next-auth/jwt';
import { z } from 'zod';
import { daySeconds } from '#contract/time-units.ts';

/** How long a session lasts without a visit. */
export const sessionMaxAgeSeconds = 30 * daySeconds;

export interface Session {
  /** Stays the same across renewals. */
  id: string;
  accountId: string;
  /** The account's `sessionVersion` when the session began. Raising that version ends the session. */
  version: number;
  endsAt: Date;
}

/** `jti` identifies a cookie, and also the session if that has never been renewed. */
const payloadSchema = z
  .object({ sub: z.uuid(), version: z.int(), session: z.uuid().optional(), jti: z.uuid(), exp: z.int() })
  .transform(({ sub, version, session, jti, exp }): Session => {
    return { id: session ?? jti, accountId: sub, version, endsAt: new Date(exp * 1000) };
  });

/** Reads the session from a decoded cookie. Returns null if the payload is not a session. */
export const sessionOf = (payload: unknown): Session | null => payloadSchema.safeParse(payload).data ?? null;

/** Returns null if the token was not sealed with our secret or has expired. */
export async function openToken(token: string, secret: string): Promise<Session | null> {
  return sessionOf(await decode({ token, secret }).catch(() => null));
}

/** Seals a token that lasts the full session length from now. Without an `id`, it starts a new session. */
export const sealToken = (session: Pick<Session, 'accountId' | 'version'> & { id?: string }, secret: string) =>
  encode({
    token: { sub: session.accountId, version: session.version, ...(session.id && { session: session.id }) },
    secret,
    maxAge: sessionMaxAgeSeconds,
  });

/** Renewing once a day is enough. */
export const isDueForRenewal = ({ endsAt }: Session, now: Date): boolean =>
  endsAt.getTime() - now.getTime() < (sessionMaxAgeSeconds - daySeconds) * 1000;
