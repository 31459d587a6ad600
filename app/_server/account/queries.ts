/** What pages ask about accounts. */
import { database } from '../database.ts';
import { hashToken } from '../../../records/account/set-up-link.ts';

/** Whether nobody has an account yet but for the demo, so that only the printed link opens the door. */
export async function installationIsNew(): Promise<boolean> {
  return (await database().account.findFirst({ where: { demo: false }, select: { id: true } })) === null;
}

/** The set-up link of this token, if it still opens the door. */
export async function selectOptionalSetUpLink(token: string): Promise<{ expiresAt: Date } | null> {
  const link = await database().setUpLink.findUnique({
    where: { tokenHash: hashToken(token), usedAt: null, expiresAt: { gt: new Date() } },
    select: { expiresAt: true },
  });
  return link !== null && (await installationIsNew()) ? link : null;
}
