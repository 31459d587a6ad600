/** Reads what a verified token says. Pure. */
import { z } from 'zod';
import { issuerOf } from '#domain/platform/identity.ts';
import { idSchema, spec, titleSchema, urlSchema } from '#domain/platform/lti.ts';
import { parseAt, PlatformProblem } from '#domain/platform/problem.ts';
import { lowestRole, type PlatformRole } from '#domain/platform/roles.ts';
import { type Person, personOf } from '#server/people/sign-on/person.ts';

export const claim = <Name extends string>(name: Name) => `${spec}/lti/claim/${name}` as const;

const grades = `${spec}/lti-ags/claim/endpoint` as const;
const members = `${spec}/lti-nrps/claim/namesroleservice` as const;

const optionalText = (lengthMax: number) =>
  z
    .string()
    .max(lengthMax)
    .regex(/^\P{C}*$/u)
    .nullish();

/** The standard lets a platform leave an address blank. */
const optionalUrl = z.preprocess((url) => (typeof url === 'string' && url.trim()) || null, urlSchema.nullable());

/** A variable that the platform does not know comes back as its own name. */
const optionalDate = z.iso.datetime({ offset: true }).nullable().catch(null);

/** Canvas lists up to 1,000 courses, or says that its search timed out. */
const historySchema = z
  .string()
  .regex(/^(?!\$|timed out$)\P{C}{0,42000}$/u)
  .transform((ids) => ids.split(',').filter(Boolean))
  .nullable()
  .catch(null);

const choosingSchema = z.object({
  deep_link_return_url: z.url({ protocol: /^https?$/ }).regex(/^[!-~]{1,8000}$/),
  accept_types: z.array(idSchema).refine((types) => types.includes('ltiResourceLink')),
  accept_multiple: z.boolean().catch(false),
  data: optionalText(8000),
});

/** By the last part of each claim's name. */
const claimsSchema = z.object({
  version: z.literal('1.3.0'),
  message_type: z.enum(['LtiResourceLinkRequest', 'LtiDeepLinkingRequest']),
  deployment_id: idSchema,
  roles: z.array(z.string()),
  context: z.object({ id: idSchema, title: titleSchema }),
  resource_link: z.object({ title: titleSchema }).nullish(),
  custom: z.preprocess(
    (custom) => (typeof custom === 'object' && !Array.isArray(custom) && custom) || {},
    z.object({
      assignment: optionalText(255).catch(null),
      context_id_history: historySchema,
      course_end: optionalDate,
      term_end: optionalDate,
    }),
  ),
});

const othersSchema = z.object({
  sub: idSchema,
  [grades]: z.object({ lineitems: optionalUrl, lineitem: optionalUrl }).nullish(),
  [members]: z.object({ context_memberships_url: optionalUrl }).nullish().catch(null),
});

export type Message = {
  person: Person;
  role: PlatformRole;
  deployment: string;
  course: {
    context: string;
    title: string;
    /** The ids of the courses from which it was copied. Null if the platform does not tell. */
    ancestors: string[] | null;
    columnsUrl: string | null;
    membersUrl: string | null;
    /** When the platform will close it. */
    endsAt: string | null;
  };
  /** The link that was clicked. Its `key` is null if it names no assignment. */
  link: { key: string | null; title: string; columnUrl: string | null };
  /** Set if the platform asks for new links instead. */
  choosing: z.infer<typeof choosingSchema> | null;
};

export function messageOf(platformId: string, token: Record<string, unknown>): Message {
  if (!token[claim('context')])
    throw new PlatformProblem('launch', 'It names no course. In Brightspace, switch on “Org Unit Information”.');
  const short = claimsSchema.keyof().options.map((name) => [name, token[claim(name)]]);
  const { context, custom, ...said } = parseAt('launch', claimsSchema, Object.fromEntries(short));
  const { sub, [grades]: endpoint, [members]: service } = parseAt('launch', othersSchema, token);
  const { name, given_name, family_name, email, [`${spec}/lti-dl/claim/deep_linking_settings`]: settings } = token;
  const role = lowestRole(said.roles);
  if (role === null)
    throw new PlatformProblem('launch', 'Only the course’s learners and staff can use its links. Enrol in it first.');
  return {
    // Without `email_verified`: students can often edit their own address.
    person: personOf(issuerOf(platformId), { sub, name, given_name, family_name, email }),
    role,
    deployment: said.deployment_id,
    course: {
      context: context.id,
      title: context.title,
      ancestors: custom.context_id_history,
      columnsUrl: endpoint?.lineitems ?? null,
      membersUrl: service?.context_memberships_url ?? null,
      endsAt: custom.course_end ?? custom.term_end,
    },
    link: {
      key: custom.assignment ?? null,
      title: said.resource_link?.title ?? '',
      columnUrl: endpoint?.lineitem ?? null,
    },
    choosing: said.message_type === 'LtiDeepLinkingRequest' ? parseAt('launch', choosingSchema, settings ?? {}) : null,
  };
}
