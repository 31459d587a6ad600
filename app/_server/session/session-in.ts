/** Opens session tokens, and remembers them: decrypting one costs nearly as much as saving a draft. */
import { now } from '#domain/clock.ts';
import { sessionSecret } from './session-cookie.ts';
import { openToken, type Session } from './session-token.ts';

/** About a kilobyte each. */
const rememberedMax = 10_000;

/** Tokens that we sealed, oldest first. */
const remembered = new Map<string, Session>();

/** Null unless we sealed the token and it is unexpired. Only the database knows whether the session has ended. */
export async function sessionIn(token: string): Promise<Session | null> {
  const known = remembered.get(token);
  if (known !== undefined && known.endsAt > now()) return known;
  remembered.delete(token);
  const session = await openToken(token, sessionSecret());
  if (session === null) return null;
  // A copy, because a slice would keep the whole header alive.
  remembered.set(structuredClone(token), session);
  if (remembered.size > rememberedMax) remembered.delete(remembered.keys().next().value!);
  return session;
}
