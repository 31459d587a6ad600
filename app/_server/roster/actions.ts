'use server';
/** What the page of a cohort's people asks for. */
import { z } from 'zod';
import type { FormState } from '../../../contract/form-state.ts';
import { currentActor, requireActor } from '../account/session.ts';
import type { Actor } from '../account/session.ts';
import { selectManagedCohort } from '../cohort/managed.ts';
import { allowed, denied } from '../../../records/decision.ts';
import { answerForm } from '../form-action.ts';
import type { Outcome } from '../form-action.ts';
import { correctInvitation } from './correct-invitation.ts';
import { importRoster } from './import-roster.ts';
import type { Imported } from './import-roster.ts';
import { removeInvitation, replaceLink, selectOptionalInvitation } from './invitation.ts';
import type { Invitation } from './invitation.ts';
import { readFile, readText } from './reading/read-roster.ts';
import type { Read } from './reading/read-roster.ts';
import { fileBytesMax, legacyEncodings, rowsMax } from './row.ts';

const refused = (message: string) => ({ kind: 'refused' as const, message });
const signedOut = refused('You’re signed out. Sign in from another tab, then try again here.');
const noCohort = refused('Cohort not found.');

const readingSchema = z.object({
  cohort: z.string(),
  what: z.union([
    z.string().max(fileBytesMax, 'The text is larger than 1 MB.'),
    z.instanceof(File, { message: 'Choose a file.' }),
  ]),
  encoding: z.enum(Object.keys(legacyEncodings) as [keyof typeof legacyEncodings]).optional(),
});

/** Fields `cohort`, `what` (a file, or text that was pasted) and, for a file that is not Unicode, `encoding`. Nothing is kept. */
export async function readRoster(data: FormData): Promise<Read> {
  const actor = await currentActor();
  if (actor === null) return signedOut;
  const parsed = readingSchema.safeParse(Object.fromEntries(data));
  if (!parsed.success) return refused(parsed.error.issues[0]!.message);
  const { cohort, what, encoding } = parsed.data;
  if ((await selectManagedCohort(actor, cohort)) === null) return noCohort;
  return typeof what === 'string' ? readText(what) : readFile(new Uint8Array(await what.arrayBuffer()), encoding);
}

const field = z.string().max(1000, 'A name or email address is too long.');
const rosterSchema = z.object({
  cohort: z.string(),
  rows: z
    .array(z.object({ row: z.int(), name: field, email: field, namesake: z.boolean().optional() }))
    .min(1, 'There’s no one to invite.')
    .max(rowsMax, `A roster can have at most ${rowsMax} rows.`),
  gone: z.array(z.uuid()),
});

/** Invites everybody on a roster, or, where a single row is not in order, nobody. */
export async function inviteRoster(given: unknown): Promise<Imported> {
  const actor = await currentActor();
  if (actor === null) return signedOut;
  const parsed = rosterSchema.safeParse(given);
  if (!parsed.success) return refused(parsed.error.issues[0]!.message);
  const { cohort, ...roster } = parsed.data;
  if ((await selectManagedCohort(actor, cohort)) === null) return noCohort;
  return importRoster(actor.id, { cohortId: cohort, ...roster });
}

const invitationSchema = z.object({ invitation: z.uuid('Invitation not found.') });

/** Changes one invitation for somebody who manages its cohort. */
const changeInvitation = <Input extends z.infer<typeof invitationSchema>>(
  schema: z.ZodType<Input>,
  data: FormData,
  change: (by: string, invitation: Invitation, input: Input) => Promise<Outcome>,
) =>
  answerForm(
    {
      schema,
      who: requireActor,
      async may(actor: Actor, { invitation: id }) {
        const invitation = await selectOptionalInvitation(id);
        const managed = invitation && (await selectManagedCohort(actor, invitation.cohortId));
        return managed ? allowed : denied('Invitation not found.');
      },
      act: async (actor, input) => change(actor.id, (await selectOptionalInvitation(input.invitation))!, input),
    },
    data,
  );

const joined = (name: string) => refused(`${name} has already joined.`);

/** Field `invitation`. */
export async function replaceLinkByForm(_state: FormState, data: FormData): Promise<FormState> {
  return changeInvitation(invitationSchema, data, async (by, invitation) =>
    (await replaceLink(by, invitation))
      ? { kind: 'done', message: `${invitation.name} has a new link. The old one no longer works.` }
      : joined(invitation.name),
  );
}

/** Field `invitation`. */
export async function removeInvitationByForm(_state: FormState, data: FormData): Promise<FormState> {
  return changeInvitation(invitationSchema, data, async (by, invitation) =>
    (await removeInvitation(by, invitation))
      ? { kind: 'done', message: `${invitation.name} is no longer invited. Their link no longer works.` }
      : joined(invitation.name),
  );
}

/** Fields `invitation`, `name` and `email`. The link stays the same. */
export async function correctInvitationByForm(_state: FormState, data: FormData): Promise<FormState> {
  return changeInvitation(invitationSchema.extend({ name: field, email: field }), data, correctInvitation);
}
