'use server';
/** The server actions for a cohort's People page. */
import { z } from 'zod';
import {
  columnsMax,
  fileBytesMax,
  invitationsMax,
  legacyEncodings,
  namePartsMax,
  rowsMax,
  textTooLarge,
} from '#contract/roster/row.ts';
import type { FormAction } from '#contract/site/form-state.ts';
import { counted } from '#contract/text/counted.ts';
import { readOnlyWayIn } from '#domain/platform/ways-in.ts';
import { database } from '#server/database.ts';
import { refused, missing } from '#server/refusal.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import { formAction, type Outcome } from '#server/requests/request/form-action.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { requireActor, type Actor } from '#server/requests/session/session.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import { correctInvitation } from './correct-invitation.ts';
import { importRoster } from './import-roster.ts';
import { removeInvitation, replaceLink, selectOptionalInvitation, type Invitation } from './invitation.ts';
import { cohortMails, mailInvitations } from './mail-invitations.ts';
import { matchLearners } from './match-learner.ts';
import { readApart } from './reading/read-apart.ts';

const managedCohort = {
  subject: (actor: Actor, { cohort }: { cohort: string }) => selectManagedCohort(actor, cohort),
  orSay: missing.cohort,
};

const encodingSchema = z.enum(Object.keys(legacyEncodings) as [keyof typeof legacyEncodings]);
const column = z
  .int()
  .min(0)
  .max(columnsMax - 1);
const choiceSchema = z.object({
  encoding: encodingSchema,
  sheet: z.int().min(0),
  name: z.array(column).max(namePartsMax),
  email: column.or(z.literal('each')),
  studentId: column.nullable(),
  username: column.nullable(),
  section: column.nullable(),
});
const readingSchema = z.object({
  cohort: z.string(),
  list: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('text'), text: z.string().max(fileBytesMax, textTooLarge) }),
    z.object({ kind: z.literal('file'), base64: z.string() }),
  ]),
  choice: choiceSchema.partial().optional(),
});

/** Reads the people in `list`, a file or pasted text, for the instructor to check. Stores nothing. */
export const readRoster = scriptAction({
  schema: readingSchema,
  signedOutFirst: true,
  find: managedCohort,
  limit: 'rosters',
  act: (_actor, { list, choice }) => readApart(list, choice),
});

const field = z.string().max(1000, 'A name, email address, student ID, username or section is too long.');
const personFields = {
  name: field,
  email: field,
  studentId: field.optional(),
  username: field.optional(),
  section: field.optional(),
};
const rowSchema = z.object({ row: z.int(), ...personFields, namesake: z.boolean().optional() });
const rosterSchema = z
  .object({
    cohort: z.string(),
    // Counted first, because zod would describe every fault in every row before it looked at their number.
    rows: z.array(z.unknown()).max(rowsMax, `A roster can have at most ${rowsMax} rows.`).pipe(z.array(rowSchema)),
    gone: z.array(z.uuid()),
    dropped: z
      .array(field)
      .max(2 * rowsMax)
      .default([]),
    mail: z.boolean().default(false),
  })
  .refine(({ rows, dropped }) => rows.length + dropped.length > 0, 'There’s no one to invite.');

/** Invites everyone on a roster, or nobody if any row has a problem. */
export const inviteRoster = scriptAction({
  schema: rosterSchema,
  signedOutFirst: true,
  find: managedCohort,
  act: async (actor, { cohort, ...roster }) =>
    (roster.mail ? await overLimit('mailings', actor.id) : null) ??
    importRoster(actor.id, { cohortId: cohort, ...roster }),
});

const invitationSchema = z.object({ invitation: z.uuid(missing.invitation) });

async function selectManagedInvitation(actor: Actor, input: { invitation: string }): Promise<Invitation | null> {
  const invitation = await selectOptionalInvitation(input.invitation);
  return invitation && (await selectManagedCohort(actor, invitation.cohortId)) && invitation;
}

/** Changes one invitation, if the actor manages its cohort. */
const invitationAction = <Input extends z.infer<typeof invitationSchema>>(
  schema: z.ZodType<Input>,
  change: (by: string, invitation: Invitation, input: Input) => Promise<Outcome>,
): FormAction =>
  formAction({
    schema,
    who: requireActor,
    find: { subject: selectManagedInvitation, orSay: missing.invitation },
    act: (actor, input, invitation) => change(actor.id, invitation, input),
  });

const joined = (name: string) => refused(`${name} has already joined.`);

const linksWork = async ({ cohortId }: Invitation): Promise<boolean> =>
  (await readOnlyWayIn(database(), cohortId)) === null;

/** The old link stops working. */
export const replaceLinkByForm = invitationAction(invitationSchema, async (by, invitation) =>
  (await replaceLink(by, invitation))
    ? {
        kind: 'done',
        message: (await linksWork(invitation))
          ? `${invitation.name} has a new link. The old one no longer works.`
          : `No account holds the row of ${invitation.name} now.`,
      }
    : joined(invitation.name),
);

/** Refuses if the person has already joined. */
export const removeInvitationByForm = invitationAction(invitationSchema, async (by, invitation) =>
  (await removeInvitation(by, invitation))
    ? {
        kind: 'done',
        message: (await linksWork(invitation))
          ? `${invitation.name} is no longer invited. Their link no longer works.`
          : `${invitation.name} is no longer on the list.`,
      }
    : joined(invitation.name),
);

/** Fields `invitation`, `name` and `email`, and optionally `studentId`, `username` and `section`. */
export const correctInvitationByForm = invitationAction(invitationSchema.extend(personFields), correctInvitation);

/** Fields `invitation` and `learner`, the account of a member who is on no row of the roster. */
export const matchLearnerByForm = invitationAction(
  invitationSchema.extend({ learner: z.uuid('Choose a learner.') }),
  (by, { cohortId }, pair) => matchLearners(by, cohortId, [pair]),
);

const pairsSchema = z
  .string()
  .transform((text) => text.split(' ', invitationsMax).map((pair) => pair.split('/', 2)))
  .pipe(
    z.array(
      z.tuple([z.uuid(), z.uuid()], 'Reload the page.').transform(([invitation, learner]) => ({ invitation, learner })),
    ),
  );

/** Fields `cohort` and `pairs`: those that the instructor saw, each as `INVITATION/ACCOUNT`, with spaces between them. */
export const matchAllByForm = formAction({
  schema: z.object({ cohort: z.string(), pairs: pairsSchema }),
  who: requireActor,
  find: managedCohort,
  act: (actor, { cohort, pairs }) => matchLearners(actor.id, cohort, pairs),
});

const noMail = refused('This site doesn’t send email for this cohort.');

/** Emails everyone who has not had their link. */
export const mailInvitationsByForm = formAction({
  schema: z.object({ cohort: z.string() }),
  who: requireActor,
  find: managedCohort,
  limit: 'mailings',
  async act(actor, { cohort }) {
    if (!(await cohortMails(cohort))) return noMail;
    const count = await mailInvitations(actor.id, cohort);
    const message = count > 0 ? `Emailing ${counted(count, 'person', 'people')}.` : 'No one is left to email.';
    return { kind: 'done', message };
  },
});

/** Emails the link, even if it has gone before. */
export const mailInvitationByForm = invitationAction(invitationSchema, async (by, { cohortId, name, email }) => {
  const refusal = (await cohortMails(cohortId)) ? await overLimit('mailings', by) : noMail;
  if (refusal !== null) return refusal;
  return (await mailInvitations(by, cohortId, email)) > 0
    ? { kind: 'done', message: `Emailing ${name}.` }
    : refused(`${name} has joined, is no longer listed, or already has an email on its way. Reload the page.`);
});
