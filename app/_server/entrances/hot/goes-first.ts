/** Whose pages go first in a rush: those of learners who sit an exam, and of that cohort's instructors. */
import DataLoader from 'dataloader';
import { sitsExam } from '#domain/work/access/session.ts';
import { hasRunningSitting } from '#domain/work/exam/sittings.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { sessionIn, tokenIn } from '#server/requests/session/session-cookie.ts';

const loader = new DataLoader(selectInExam, { cache: false, batchScheduleFn: (send) => setImmediate(send) });

async function selectInExam(accounts: readonly string[]): Promise<boolean[]> {
  const rows = await database().$select<{ id: string }[]>`
    select id from "Account" where id = any(${accounts}::uuid[]) and (${sitsExam} or exists (
      select from "Membership" m where m."accountId" = "Account".id and role = 'instructor' and "leftAt" is null
        and ${hasRunningSitting(Prisma.sql`m."cohortId"`)}))`;
  const found = new Set(rows.map(({ id }) => id));
  return accounts.map((id) => found.has(id));
}

/** Enough for a room's refresh beside a grant. Without a limit, one examinee could keep everybody else waiting. */
export const firstPerAccount = 2;

const underWay = new Map<string, number>();

function count(accountId: string, change: 1 | -1): number {
  const requests = (underWay.get(accountId) ?? 0) + change;
  if (requests === 0) underWay.delete(accountId);
  else underWay.set(accountId, requests);
  return requests;
}

/** Tells `answer` whether the request with these cookies goes first. Its page still checks the session. */
export async function inItsTurn(cookies: string | null, answer: (goesFirst: boolean) => Promise<void>): Promise<void> {
  const session = await sessionIn(tokenIn(cookies));
  if (session === null) return answer(false);
  const { accountId } = session;
  try {
    const mayGoFirst = count(accountId, 1) <= firstPerAccount;
    // If the database is away, the page says so.
    await answer(mayGoFirst && (await loader.load(accountId).catch(() => false)));
  } finally {
    count(accountId, -1);
  }
}
