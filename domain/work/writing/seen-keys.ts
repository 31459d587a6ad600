/** Whose keys a learner has seen. Without a reviewer, a timed analysis counts only if its key was new to its writer. */
import type { KeySubject } from '#content/course/keys.ts';
import { isOwnIncident, isPersonalIncident } from '#content/katas/outage-postmortem/own-incident.ts';
import { now } from '#domain/clock.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { visibilityOfWriting, type WritingHead } from '../access/visibility.ts';
import { keySeenAt } from './key-seen-at.ts';

/**
 * The slugs of the incidents whose key they were shown, or of which they have reviewed an analysis. A timed or
 * self-assessed analysis counts even unopened, because its outcome tells them about the key. So does one from an earlier
 * version, which kept no note. `except` is an attempt's id.
 */
export async function listSeenKeys(viewer: Viewer, except: string | null = null): Promise<string[]> {
  const rows = await viewer.database.$queryRaw<{ incident: string }[]>`
    select incident from "Attempt" a
    where "accountId" = ${viewer.id}::uuid and incident is not null and id is distinct from ${except}::uuid
      and ("keyShownAt" is not null or exists (
        select from "Writing" w where "attemptId" = a.id and complete and (a.mode <> 'practice' or a."beforeClaims"
          or exists (select from "Review" where "writingId" = w.id and "selfAssessed"))))
    union select incident from "Review" r join "Writing" w on w.id = r."writingId"
    where r."reviewerId" = ${viewer.id}::uuid and not r."selfAssessed" and incident is not null
      -- Reviews have no index by reviewer, and few learners have ever taught.
      and exists (select from "Membership" where "accountId" = ${viewer.id}::uuid and role = 'instructor')`;
  return rows.map(({ incident }) => incident);
}

/** Call it before any of the key leaves the server. */
export async function noteKeyShown({ database, id: accountId }: Viewer, attemptId: string): Promise<void> {
  await database.attempt.updateMany({
    where: { id: attemptId, accountId, keyShownAt: null },
    data: { keyShownAt: now() },
  });
}

/** When the viewer first saw this subject's key, or null. */
export const selectOwnKeySeenAt = (viewer: Viewer, subject: KeySubject): Promise<Date | null> =>
  readKeySeenAt(viewer, viewer.id, subject);

/** The same for a text's writer. */
export const selectKeySeenAt = (viewer: Viewer, text: Seen<WritingHead>): Promise<Date | null> =>
  readKeySeenAt(viewer, text.accountId, text);

async function readKeySeenAt(viewer: Viewer, accountId: string, { kind, kata, incident }: KeySubject) {
  if (kind === 'explanation') return null;
  const [{ at }] = await viewer.database.$queryRaw<[{ at: Date | null }]>`
    select ${keySeenAt} as at
    from (values (${accountId}::uuid, ${kind}::"WritingKind", ${kata}::text, ${incident}::text, 'infinity'::timestamptz))
      as w ("accountId", kind, kata, incident, "createdAt")`;
  return at;
}

/**
 * Whether the writer has assessed a text on this one's subject, or had one accepted before they submitted this. Either
 * opens the key, though an acceptance only if `acceptanceOpens`. It gives away no later text that the viewer may not see.
 */
export async function hasOpenedKey(
  viewer: Viewer,
  text: Seen<WritingHead>,
  { acceptanceOpens }: { acceptanceOpens: boolean },
): Promise<boolean> {
  const { accountId, kind, kata, incident, createdAt } = text;
  const accepted = { selfAssessed: false, outcome: 'accepted', createdAt: { lt: createdAt } } as const;
  // Assessing an analysis of an own incident shows only the general rubric.
  const ways = [...(acceptanceOpens ? [accepted] : []), ...(isOwnIncident(incident) ? [] : [{ selfAssessed: true }])];
  if (isPersonalIncident(incident) || ways.length === 0) return false;
  const some = { OR: ways };
  const first = await viewer.database.writing.findFirst({
    where: { accountId, kind, kata, incident, reviews: { some } },
    orderBy: { createdAt: 'asc' },
    select: { id: true, createdAt: true },
  });
  if (first === null) return false;
  return (
    first.createdAt <= createdAt || ['shown', 'hidden'].includes((await visibilityOfWriting(viewer, first.id)).kind)
  );
}

/**
 * Whether the viewer has a clock running in which this text's key would help. An explanation's key helps no attempt, and
 * practice has no end. As in `listHidings`, an attempt is open until its row says otherwise.
 */
export async function wouldKeyHelp(viewer: Viewer, { kind, kata, incident }: WritingHead): Promise<boolean> {
  const where = { accountId: viewer.id, kata, incident, mode: { not: 'practice' }, endedAt: null } as const;
  return kind !== 'explanation' && (await viewer.database.attempt.count({ where })) > 0;
}
