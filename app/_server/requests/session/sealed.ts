/** Seals a value that a browser carries between two requests, so that any page process can trust it. */
import { decode, encode } from 'next-auth/jwt';
import type { z } from 'zod';
import { sessionSecret } from './session-cookie.ts';

/** The `purpose` keeps one kind of value from passing for another. */
export const seal = (purpose: string, value: Record<string, unknown>, lifeSeconds: number): Promise<string> =>
  encode({ token: value, secret: sessionSecret(), salt: purpose, maxAge: lifeSeconds });

/** Null unless we sealed it for this purpose, and it is unexpired. */
export async function unseal<Value>(purpose: string, token: unknown, schema: z.ZodType<Value>): Promise<Value | null> {
  if (typeof token !== 'string') return null;
  return (
    schema.safeParse(await decode({ token, secret: sessionSecret(), salt: purpose }).catch(() => null)).data ?? null
  );
}
