/** Finds out who sent a token. They become the same `Actor` as in a browser, so the same policies apply. */
import { isToken, type Scope } from '#contract/api/token.ts';
import { signOnSettings } from '#contract/installation/sign-on-settings.ts';
import { dayMs, minuteMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { hashToken } from '#domain/hash-token.ts';
import { onAPlatform } from '#domain/platform/identity.ts';
import { sitsExam } from '#domain/work/access/session.ts';
import { Prisma } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { refused, type Refused } from '#server/refusal.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface Bearer {
  kind: 'bearer';
  actor: Actor;
  token: { name: string; scope: Scope; expiresAt: Date };
}

type Row = Bearer['token'] & { id: string; usedAt: Date | null; works: boolean; inExam: boolean; actor: Actor };

/** A program that polls should not rewrite its token's row each time. */
const noteUseEveryMs = minuteMs;

/** `authorization` is the request's header. Notes the token's use. */
export async function bearerOf(authorization: string | null): Promise<Bearer | Refused | { kind: 'in-exam' }> {
  const text = /^Bearer +(.+)$/i.exec(authorization ?? '')?.[1];
  if (text === undefined) return refused('Send a token from Settings in the header “Authorization: Bearer TOKEN”.');
  const [row] = isToken(text) ? await selectRows(text) : [];
  if (row === undefined) return refused('This token is mistyped or was revoked. Create a new one in Settings.');
  const { id, usedAt, works, inExam, actor, ...token } = row;
  const at = now();
  if (token.expiresAt <= at) return refused('This token has expired. Create a new one in Settings.');
  if (!works) {
    const launches = (await database().identity.count({ where: { accountId: actor.id, ...onAPlatform } })) > 0;
    const way = launches ? 'from your course' : 'with single sign-on';
    return refused(`Sign in to the site ${way}, and this token will work again.`);
  }
  if (inExam) return { kind: 'in-exam' };
  if (usedAt === null || at.getTime() - usedAt.getTime() >= noteUseEveryMs)
    await database().personalToken.updateMany({ where: { id }, data: { usedAt: at } });
  return { kind: 'bearer', actor, token };
}

const selectRows = (text: string): Promise<Row[]> => database().$queryRaw<Row[]>`
  select token.id, token.name, scope::text, token."expiresAt", token."usedAt", ${tokensWork()} as works,
    ${sitsExam} as "inExam",
    json_build_object('id', "Account".id, 'name', "Account".name, 'email', email, 'operator', operator,
      'addedLanguages', array(select language from "AddedLanguage"),
      'siteHasOwnKatas', exists (select from "OwnKata")) as actor
  from "PersonalToken" as token join "Account" on "Account".id = token."accountId"
  where token."tokenHash" = ${hashToken(text)} and "removedAt" is null`;

/** A provider never tells us that somebody has left, so their tokens must lapse by themselves. */
const lapseMs = 30 * dayMs;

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
