'use server';
/** An operator's forms for platforms. */
import { randomBytes } from 'node:crypto';
import { refresh } from 'next/cache';
import { redirect } from 'next/navigation';
import { z } from 'zod';
import { emailSchema, nameSchema } from '#contract/account/fields.ts';
import { keepChange } from '#domain/change/keep-change.ts';
import { now } from '#domain/clock.ts';
import { issuerOf } from '#domain/platform/identity.ts';
import { idSchema, urlSchema } from '#domain/platform/lti.ts';
import { database } from '#server/database.ts';
import { refused } from '#server/refusal.ts';
import { formAction } from '#server/requests/request/form-action.ts';
import { requireActor, type Actor } from '#server/requests/session/session.ts';
import { mayManageAccounts } from '../account/policy.ts';
import { isRegisteredTwice, registeredTwice } from './platforms.ts';

const typedId = z.string().trim().pipe(idSchema);

const listOf = (item: z.ZodType<string, string>, least = 1) =>
  z
    .string()
    .transform((text) => text.split(/[\s,]+/).filter(Boolean))
    .pipe(z.array(item).min(least, 'Enter at least one.').max(20, 'Enter at most 20.'));

const named = { name: nameSchema, origins: listOf(urlSchema.transform((url) => new URL(url).origin)) };

const registration = {
  issuer: typedId,
  clientId: typedId,
  deployments: listOf(idSchema, 0),
  authorisationUrl: urlSchema,
  tokenUrl: urlSchema,
  keysUrl: urlSchema,
  audience: z.string().trim().length(0).or(typedId),
};

const notFound = 'Platform not found.';
const about = z.object({ id: z.uuid(notFound) });
const byOperator = { who: requireActor, may: mayManageAccounts };
const find = {
  subject: (_: Actor, { id }: { id: string }) => database().platform.findUnique({ where: { id } }),
  orSay: notFound,
};

/** Redirects to the new platform's page. */
export const addPlatformByForm = formAction({
  ...byOperator,
  schema: z.object(named),
  async act(actor, given) {
    const code = randomBytes(16).toString('hex');
    const { id, name } = await database().platform.create({ data: { ...given, code, createdAt: now() } });
    await keepChange(database(), { kind: 'platform-added', detail: { name }, by: actor.id });
    redirect(`/platforms/${id}`);
  },
});

/** Registers a platform by hand, or corrects its registration. */
export const savePlatformByForm = formAction({
  ...byOperator,
  schema: about.extend({ ...named, ...registration }),
  find,
  async act(actor, { id, ...given }) {
    if (await isRegisteredTwice(id, given.issuer, given.clientId)) return refused(registeredTwice);
    await database().platform.update({ where: { id }, data: given });
    await keepChange(database(), { kind: 'platform-saved', detail: { name: given.name }, by: actor.id });
    refresh();
    return { kind: 'done', message: 'Saved.' };
  },
});

/** Lets a person who linked the wrong account choose again. */
export const unlinkPersonByForm = formAction({
  ...byOperator,
  schema: about.extend({ email: emailSchema }),
  find,
  act: (actor, { id, email }, { name }) =>
    database().$transaction(async (transaction) => {
      const where = { issuer: issuerOf(id), account: { email } };
      const identity = await transaction.identity.findFirst({ where });
      if (identity === null) return refused('No account with this email is linked to this platform.');
      const { accountId } = identity;
      await transaction.account.update({ where: { id: accountId }, data: { sessionVersion: { increment: 1 } } });
      await transaction.identity.deleteMany({ where });
      await transaction.launch.deleteMany({ where: { accountId } });
      // Their place on a class list stays with its scores, so that the right account's grades replace those.
      const linked = { platformCourses: { some: { platformId: id } } };
      const listed = { accountId, course: { platformId: id } };
      await transaction.invitation.updateMany({
        where: {
          accountId,
          OR: [{ platformLearners: { some: listed } }, { cohort: linked, email: identity.email ?? '' }],
        },
        data: { accountId: null, joinedAt: null, isMatched: false },
      });
      // An account that only the platform could open has no other owner, so it leaves, and holds back nobody's zeros.
      const account = { passwordHash: null, identities: { none: {} } };
      const places = { accountId, role: 'learner', cohort: linked, account } as const;
      await transaction.membership.updateMany({ where: places, data: { offPlatform: true } });
      await transaction.membership.updateMany({
        where: { ...places, leftAt: null, cohort: { ...linked, archivedAt: null } },
        data: { leftAt: now() },
      });
      await transaction.platformLearner.updateMany({ where: listed, data: { accountId: null } });
      await keepChange(transaction, { kind: 'person-unlinked', detail: { name }, by: actor.id, about: accountId });
      return { kind: 'done', message: 'Unlinked and signed out.' } as const;
    }),
});

/** Accounts, cohorts and work stay. */
export const removePlatformByForm = formAction({
  ...byOperator,
  schema: about,
  find,
  async act(actor, { id }, { name }) {
    await database().$transaction([
      database().identity.deleteMany({ where: { issuer: issuerOf(id) } }),
      database().platform.deleteMany({ where: { id } }),
    ]);
    await keepChange(database(), { kind: 'platform-removed', detail: { name }, by: actor.id });
    redirect('/installation');
  },
});
