/** How every successful sign-on or launch ends. */
import { examSessionId } from '#server/requests/session/actor.ts';
import { cookies } from 'next/headers';
import { signOnSettings, usualHours } from '#contract/installation/sign-on-settings.ts';
import { hourMs } from '#contract/time-units.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';
import { endSession } from '#server/requests/session/end-sessions.ts';
import { beginSession, currentSession } from '#server/requests/session/session.ts';
import { markSignedOut } from '#server/requests/session/shared-computer.ts';
import { keepSignOn } from './identities.ts';
import type { Person } from './person.ts';

export const newFixedEnd = (): Date => new Date(now().getTime() + (signOnSettings()?.hours ?? usualHours) * hourMs);

/** Gives this browser a session with a fixed end, in place of any that it had, unless that is their exam's. */
export async function enter(accountId: string, person: Person): Promise<void> {
  const earlier = await currentSession();
  await keepSignOn(accountId, person);
  if (await examSessionId(earlier, accountId)) return;
  // If they had asked the operator for a password, they are no longer locked out.
  const { sessionVersion } = await database().account.update({
    where: { id: accountId },
    data: { passwordAskedAt: null },
  });
  await beginSession(accountId, sessionVersion, newFixedEnd());
  if (earlier !== null) await endSession(database(), earlier);
  markSignedOut(await cookies(), false);
}
