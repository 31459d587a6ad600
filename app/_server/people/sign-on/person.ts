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

/** The best first. The last three hold a login, which often looks like an address, and often is one. */
const addressClaims = ['email', 'mail', 'emails', 'preferred_username', 'upn', 'unique_name'];
const valuesMax = 20;

/** A provider may pass on any attribute of its directory as a list. */
const valuesOf = (claim: unknown): unknown[] => (Array.isArray(claim) ? claim.slice(0, valuesMax) : [claim]);
const isTrue = (claim: unknown): boolean => [true, 'true', 1, '1'].includes(valuesOf(claim)[0] as string);
const firstValid = (schema: z.ZodType<string>, ...claims: unknown[]): string | null =>
  claims
    .flatMap(valuesOf)
    .map((claim) => schema.safeParse(claim).data)
    .find(Boolean) ?? null;

/** Several addresses come as a list, or joined into one text. */
const addressesIn = (claim: unknown): unknown[] =>
  valuesOf(claim).flatMap((value) => (typeof value === 'string' ? value.split(/[\s,;]+/, valuesMax) : []));

/** The answer's address, if its `flag` vouches for it. With several, we cannot tell which one the flag means. */
function vouchedAddress(answer: Claims, flag: string): unknown {
  const addresses = valuesOf(answer['email']);
  return isTrue(answer[flag]) && addresses.length === 1 ? addresses[0] : undefined;
}

/** CAS nests its claims. */
const attributesOf = ({ attributes }: Claims): Claims => (typeof attributes === 'object' ? { ...attributes } : {});

const standInName = (email: string | null): string => firstValid(nameSchema, email?.split('@')[0]) ?? 'Learner';

/** Whether the provider gave a name that says more than the address. */
export const isNamed = ({ name, email }: Person): boolean => name !== standInName(email);

/** Fills in what the provider left out. An invitation's address is never verified, because a link can be passed on. */
export const asInvited = (person: Person, invited: { name: string; email: string }): Person => ({
  ...person,
  name: isNamed(person) ? person.name : invited.name,
  email: person.email ?? invited.email,
});

/** `token` holds the ID token's claims. Throws if the subject is unusable. */
export function personOf(issuer: string, token: Claims, userInfo: Claims = {}): Person {
  const dialect = dialectOf(issuer);
  const plain = [token, userInfo];
  const answers = [...plain, ...plain.map(attributesOf)];
  const all = (claim: string): unknown[] => answers.map((answer) => answer[claim]);
  // Elsewhere people may edit their own attributes, so those never overrule the standard claims.
  const vouching = plain.some((answer) => 'email' in answer || 'email_verified' in answer) ? plain : answers;
  // One answer's flag says nothing about another answer's address.
  const flag = dialect === 'entra' ? 'xms_edov' : 'email_verified';
  const verified = firstValid(
    emailSchema,
    vouching.map((answer) => vouchedAddress(answer, flag)),
  );
  const email = verified ?? firstValid(emailSchema, ...addressClaims.flatMap(all).map(addressesIn));
  const parts = ['given_name', 'family_name'].map((part) => firstValid(nameSchema, ...all(part)));
  const ids = z.array(z.guid()).safeParse([token['tid'], token['oid']]).data;
  return personSchema.parse({
    issuer,
    subject: token['sub'],
    name: firstValid(nameSchema, ...all('name'), parts.join(' ')) ?? standInName(email),
    email,
    verified: verified !== null,
    // A private Google account can have a verified address at any domain, and keeps it after its owner has left.
    domain: firstValid(z.string().toLowerCase(), dialect === 'google' ? token['hd'] : verified?.split('@')[1]),
    directoryId: ids?.join('/') ?? null,
  });
}
