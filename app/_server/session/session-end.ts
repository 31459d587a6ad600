/**
 * A provider never tells us that it has disabled somebody, so their session has a fixed end, after which they must go
 * there again.
 */
import { graceMs } from '#contract/attempt/attempt.ts';
import { passwordsAreOff } from '#contract/installation/sign-on-settings.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { now } from '#domain/clock.ts';
import { signOnSettings } from '../settings.ts';

/**
 * An SQL condition on the row `"Account"`: its session `id` was not signed out, and has not reached its end. Only a
 * timed attempt that was running at that end postpones it, so a chain of attempts cannot keep a session alive.
 */
export function sessionLasts(id: string | Prisma.Sql): Prisma.Sql {
  const at = now();
  const row = Prisma.sql`select from "Session" where id = ${id}::uuid and "accountId" = "Account".id`;
  const lastsUntil = (end: Prisma.Sql) => Prisma.sql`not exists (${row} and (
    "endedAt" is not null or (${end} <= ${at}::timestamptz and not exists (
      select from "Attempt" as running
      where running."accountId" = "Session"."accountId" and running."startedAt" <= ${end}
        and (running."endedAt" is null or running."endedAt" > ${end})
        and running."deadlineAt" >= ${new Date(at.getTime() - graceMs)}::timestamptz))))`;
  if (!passwordsAreOff()) return lastsUntil(Prisma.sql`"endsBy"`);
  // A password session from before gets the same length. If it is too old to have a recorded start, it is over.
  const end = Prisma.sql`coalesce("endsBy", case when not "Account".operator
    then "Session"."startedAt" + make_interval(hours => ${signOnSettings()?.hours ?? 0}::int) end)`;
  return Prisma.sql`("Account".operator or exists (${row} and "startedAt" is not null)) and ${lastsUntil(end)}`;
}
