/** A provider never tells us that somebody has left, so their tokens must lapse by themselves. */
import { Prisma } from '#prisma/generated/client.ts';
import { now } from '#domain/clock.ts';
import { signOnSettings } from '../settings.ts';

const lapseMs = 30 * 24 * 3_600_000;

/**
 * An SQL condition on the row `"Account"`. Its owner has signed on within 30 days, or else is not linked to the
 * provider and has a password that they may use.
 */
export function tokensWork(): Prisma.Sql {
  const settings = signOnSettings();
  const own = Prisma.sql`select from "Identity" where "Identity"."accountId" = "Account".id`;
  return Prisma.sql`(
    exists (${own} and "signedOnAt" > ${new Date(now().getTime() - lapseMs)}::timestamptz)
    or ("Account"."passwordHash" is not null and ("Account".operator or ${!settings?.only}::boolean)
      and not exists (${own} and issuer = ${settings?.issuer ?? ''})))`;
}
