/** The signed-in user, as policies see them. Cohort roles are not stored here: policies read them from the cohort. */
import { ownsSession, seatColumn } from '#domain/work/access/session.ts';
import { database } from '#server/database.ts';
import type { Session } from './session-token.ts';

export type Actor = {
  id: string;
  name: string;
  email: string;
  operator: boolean;
  /** The optional languages on offer (`isOffered`). They come with the actor, to spare each page a query. */
  addedLanguages?: readonly string[];
  /** False if no cohort has a kata of its own, which spares each page a query too. */
  siteHasOwnKatas?: boolean;
  /** Likewise for incidents outside the catalogue. */
  siteHasOwnIncidents?: boolean;
  /** The session that made the request. A token has none. */
  sessionId?: string;
  /** Their running exam. Only code that asks for such an actor gets one (`DuringExam`). */
  seat?: Seat | null;
};

interface Seat {
  attempt: string;
  kata: string;
  /** Whether the attempt belongs to the session that made the request. */
  isHere: boolean;
}

/** Whom a page, route or action serves while the account sits an exam: nobody, the exam's session, or any session. */
export type DuringExam = 'closed' | 'seated' | 'open';

export const passesExamGate = ({ seat }: Actor, during: DuringExam): boolean =>
  !seat || during === 'open' || (during === 'seated' && seat.isHere);

/** The sender of a form that needs no account. Rate limits count by their network address. */
export type Visitor = { address: string };

/**
 * Looks up a session's owner. Returns null if the session has ended, its version is outdated, the account was
 * removed, or their exam keeps them out.
 */
export async function actorOf(session: Session | null, during: DuringExam = 'closed'): Promise<Actor | null> {
  if (session === null) return null;
  const [actor] = await database().$select<Actor[]>`
    select id, name, email, operator, array(select language from "AddedLanguage") as "addedLanguages",
      exists (select from "OwnKata") as "siteHasOwnKatas", exists (select from "OwnIncident") as "siteHasOwnIncidents",
      ${session.id}::text as "sessionId", ${seatColumn(session.id)} as seat
    from "Account" where ${ownsSession(session)}`;
  return actor && passesExamGate(actor, during) ? actor : null;
}

/**
 * The id of a browser's session, if the account's exam runs in it. Signing in again, from a tab that was left open, must
 * keep that session, because a new one would wait for an instructor.
 */
export async function examSessionId(session: Session | null, accountId: string): Promise<string | undefined> {
  const actor = await actorOf(session, 'open');
  return actor?.id === accountId && actor.seat?.isHere ? actor.sessionId : undefined;
}
