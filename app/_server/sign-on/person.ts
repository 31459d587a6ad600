/** Reads what a provider says about a person. Only the subject is needed: any other claim may be absent or odd. */
import { z } from 'zod';
import { emailSchema, nameSchema } from '#contract/account/fields.ts';
import { dialectOf } from '#contract/installation/sign-on-settings.ts';

export const personSchema = z.object({
  issuer: z.string(),
  /** At most 255 characters (OpenID Connect Core, section 2). */
  subject: z.string().regex(/^\P{C}{1,255}$/u),
  name: z.string(),
  email: z.string().nullable(),
  /** Whether the provider vouches for `email`. */
  verified: z.boolean(),
  /** The domain that the provider vouches for. */
  domain: z.string().max(253).nullable(),
  directoryId: z.string().nullable(),
});
export type Person = z.infer<typeof personSchema>;

type Claims = Readonly<Record<string, unknown>>;

const isTrue = (claim: unknown): boolean => [true, 'true', 1, '1'].includes(claim as string);
const firstValid = (schema: z.ZodType<string>, ...claims: unknown[]): string | null =>
  claims.map((claim) => schema.safeParse(claim).data).find(Boolean) ?? null;

/** `token` holds the ID token's claims. Throws if the subject is unusable. */
export function personOf(issuer: string, token: Claims, userInfo: Claims = {}): Person {
  const dialect = dialectOf(issuer);
  // One answer's flag says nothing about the other answer's address.
  const vouched = [token, userInfo]
    .filter((claims) => isTrue(claims[dialect === 'entra' ? 'xms_edov' : 'email_verified']))
    .map((claims) => claims['email']);
  const verified = firstValid(emailSchema, ...vouched);
  const all = { ...userInfo, ...token };
  const email = verified ?? firstValid(emailSchema, token['email'], userInfo['email'], all['preferred_username']);
  const parts = [all['given_name'], all['family_name']].filter((part) => typeof part === 'string');
  const ids = z.array(z.guid()).safeParse([token['tid'], token['oid']]).data;
  return personSchema.parse({
    issuer,
    subject: token['sub'],
    name: firstValid(nameSchema, all['name'], parts.join(' '), email?.split('@')[0]) ?? 'Learner',
    email,
    verified: verified !== null,
    // A private Google account can have a verified address at any domain, and keeps it after its owner has left.
    domain: firstValid(z.string().toLowerCase(), dialect === 'google' ? token['hd'] : verified?.split('@')[1]),
    directoryId: ids?.join('/') ?? null,
  });
}
