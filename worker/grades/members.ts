/** Fetches a course's class list, through Names and Roles. */
import { z } from 'zod';
import { emailSchema, nameSchema } from '#contract/account/fields.ts';
import { sectionSchema } from '#contract/roster/details.ts';
import { invitationsMax } from '#contract/roster/row.ts';
import { now } from '#domain/clock.ts';
import { keepClassList, type Listing } from '#domain/platform/class-list/keep-class-list.ts';
import type { Member } from '#domain/platform/class-list/plan-rows.ts';
import { idSchema, spec } from '#domain/platform/lti.ts';
import { asProblem, PlatformProblem } from '#domain/platform/problem.ts';
import { lowestRole } from '#domain/platform/roles.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { givingWay, whenFree } from '#prisma/give-way.ts';
import type { Round } from './round.ts';
import { readList } from './services.ts';

const custom = `${spec}/lti/claim/custom` as const;

/** Canvas's is a JSON array inside a text. Any other platform returns the variable's name. */
function parseSections(text: string): unknown {
  try {
    return [...new Set(z.array(z.string()).parse(JSON.parse(text)))].join(', ');
  } catch {
    return null;
  }
}

/** Moodle escapes names as if for HTML. */
const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', '#039': "'", '#39': "'" };
const unescaped = (name: string): string =>
  name.replaceAll(/&(amp|lt|gt|quot|#0?39);/g, (_, entity: string) => entities[entity]!);

const memberSchema = z.object({
  user_id: z.union([idSchema, z.int().transform(String)]),
  status: z.string().nullish(),
  roles: z.array(z.string()),
  name: z.string().transform(unescaped).pipe(nameSchema).nullable().catch(null),
  email: emailSchema.nullable().catch(null),
  message: z
    .array(z.object({ [custom]: z.object({ sections: z.string().transform(parseSections).pipe(sectionSchema) }) }))
    .catch([]),
});

async function readMembers(round: Round, membersUrl: string): Promise<Member[]> {
  const url = new URL(membersUrl);
  // Canvas adds each member's sections only for a link. It takes the course's id for one, and then leaves nobody out.
  if (url.pathname.endsWith('/names_and_roles')) url.searchParams.set('rlid', round.course.context);
  const listed = await readList(round, 'members', url.href, memberSchema);
  const members = listed
    .filter(({ status }) => (status ?? 'Active') === 'Active')
    .map(({ user_id: subject, roles, name, email, message }) => {
      const section = message[0]?.[custom].sections || null;
      return { subject, learns: lowestRole(roles) === 'learner', name, email, section };
    });
  // Somebody who enrols between two pages can push a classmate onto both.
  return [...new Map(members.map((member) => [member.subject, member])).values()];
}

const tooLong = `The class list would bring the roster to more than ${invitationsMax} people.`;

/** A list that fails half-way changes nothing, and holds up no grade. Returns null then, or if the cohort is archived. */
export async function fetchClassList(round: Round, membersUrl: string): Promise<Listing | null> {
  const { database, course } = round;
  const note = (data: Prisma.PlatformCourseUpdateManyMutationInput) =>
    database.platformCourse.updateMany({ where: { id: course.id }, data });
  // This comes first, so that a newcomer's click during the request causes another.
  await note({ membersAskedAt: now() });
  const members = await readMembers(round, membersUrl).catch(asProblem);
  if (members instanceof PlatformProblem) {
    await note({ membersProblem: members.message });
    return null;
  }
  const listing = await whenFree(() =>
    database.$transaction(async (transaction) => {
      const open = await transaction.$queryRaw<object[]>`
        select id from "Cohort" where id = ${course.cohortId}::uuid and "closedAt" is null for no key update`;
      return open.length > 0 ? givingWay(transaction, () => keepClassList(transaction, course.id, members)) : null;
    }),
  );
  await note({ membersProblem: listing === 'too-long' ? tooLong : null });
  return listing;
}
