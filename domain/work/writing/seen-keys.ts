/** Whose keys a learner has seen. Without a reviewer, a timed analysis counts only if its key was new to its writer. */
import type { Prisma } from '#prisma/generated/client.ts';

type Source = Pick<Prisma.TransactionClient, '$queryRaw' | 'attempt'>;

/**
 * The slugs of the incidents whose key they were shown, or of which they have reviewed an analysis. A timed or
 * self-assessed analysis counts even unopened, because its outcome tells them about the key. So does one from an earlier
 * version, which kept no note. `except` is an attempt's id.
 */
export async function listSeenKeys(from: Source, accountId: string, except: string | null = null): Promise<string[]> {
  const rows = await from.$queryRaw<{ incident: string }[]>`
    select incident from "Attempt" a
    where "accountId" = ${accountId}::uuid and incident is not null and id is distinct from ${except}::uuid
      and ("keyShownAt" is not null or exists (
        select from "Writing" w where "attemptId" = a.id and complete and (a.mode <> 'practice' or a."beforeClaims"
          or exists (select from "Review" where "writingId" = w.id and "selfAssessed"))))
    union select incident from "Review" r join "Writing" w on w.id = r."writingId"
    where r."reviewerId" = ${accountId}::uuid and not r."selfAssessed" and incident is not null
      -- Reviews have no index by reviewer, and few learners have ever taught.
      and exists (select from "Membership" where "accountId" = ${accountId}::uuid and role = 'instructor')`;
  return rows.map(({ incident }) => incident);
}

/** Call it before any of the key leaves the server. */
export async function noteKeyShown(from: Source, attemptId: string, at: Date): Promise<void> {
  await from.attempt.updateMany({ where: { id: attemptId, keyShownAt: null }, data: { keyShownAt: at } });
}
