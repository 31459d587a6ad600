/** Reads what a verified token says. Pure. */
import { z } from 'zod';
import { issuerOf } from '#domain/platform/identity.ts';
import { idSchema, spec, titleSchema, urlSchema } from '#domain/platform/lti.ts';
import { parseAt, PlatformProblem } from '#domain/platform/problem.ts';
import { type Person, personOf } from '#server/people/sign-on/person.ts';

export const claim = <Name extends string>(name: Name) => `${spec}/lti/claim/${name}` as const;

const grades = `${spec}/lti-ags/claim/endpoint` as const;
const optionalText = (lengthMax: number) =>
  z
    .string()
    .max(lengthMax)
    .regex(/^\P{C}*$/u)
    .nullish();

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
  custom: z.object({ assignment: optionalText(255), context_id_history: optionalText(8000) }).catch({}),
});

const othersSchema = z.object({
  sub: idSchema,
  [grades]: z.object({ lineitems: urlSchema.nullish(), lineitem: urlSchema.nullish() }).nullish(),
});

export type Message = {
  person: Person;
  role: 'learner' | 'assistant' | 'instructor';
  deployment: string;
  /** `ancestors` are the ids of the courses from which it was copied. Null if the platform does not tell. */
  course: { context: string; title: string; ancestors: string[] | null; columnsUrl: string | null };
  /** The link that was clicked. Its `key` is null if it names no assignment. */
  link: { key: string | null; title: string; columnUrl: string | null };
  /** Set if the platform asks for new links instead. */
  choosing: z.infer<typeof choosingSchema> | null;
};

export function messageOf(platformId: string, token: Record<string, unknown>): Message {
  const short = claimsSchema.keyof().options.map((name) => [name, token[claim(name)]]);
  const { context, custom, ...said } = parseAt('launch', claimsSchema, Object.fromEntries(short));
  const { sub, [grades]: endpoint } = parseAt('launch', othersSchema, token);
  const { name, given_name, family_name, email, [`${spec}/lti-dl/claim/deep_linking_settings`]: settings } = token;
  // A variable that the platform does not know comes back as its own name.
  const history = custom.context_id_history ?? '$';
  const ancestors = history.startsWith('$') ? null : history.split(',').filter(Boolean);
  return {
    // Without `email_verified`: students can often edit their own address.
    person: personOf(issuerOf(platformId), { sub, name, given_name, family_name, email }),
    role: roleOf(said.roles),
    deployment: said.deployment_id,
    course: { context: context.id, title: context.title, ancestors, columnsUrl: endpoint?.lineitems ?? null },
    link: {
      key: custom.assignment ?? null,
      title: said.resource_link?.title ?? '',
      columnUrl: endpoint?.lineitem ?? null,
    },
    choosing: said.message_type === 'LtiDeepLinkingRequest' ? parseAt('launch', choosingSchema, settings ?? {}) : null,
  };
}

/** The lowest of their roles in the course. Those at the institution do not count: a tutor may study here. */
function roleOf(roles: string[]): Message['role'] {
  const own = roles.map((role) => role.replace(/^http:\/\/purl\.imsglobal\.org\/vocab\/lis\/v2\/membership[#/]/, ''));
  if (own.some((role) => /^Learner\b/.test(role))) return 'learner';
  if (own.some((role) => /^Instructor#(TeachingAssistant|Grader)/.test(role))) return 'assistant';
  if (own.some((role) => /^Instructor\b/.test(role))) return 'instructor';
  throw new PlatformProblem('launch', 'Only the course’s learners and instructors can use its links.');
}
