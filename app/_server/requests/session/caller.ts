/** Who calls a route or a JSON action. These cannot redirect, so they must say why they turn somebody away. */
import { refused, type Refused } from '#server/refusal.ts';
import { actorOf, passesExamGate, type Actor, type DuringExam } from './actor.ts';
import type { Session } from './session-token.ts';

/** A refusal if their exam keeps them out, and null if they are signed out. */
export type Caller = Actor | Refused | null;

export const isActor = (caller: Caller): caller is Actor => caller !== null && 'id' in caller;

export const closedByExam = refused('This is closed until your exam ends.');

export const examIsElsewhere = refused(
  'Your exam is running in another browser. To continue here, reload the page and ask an instructor to admit you.',
);

export function atExamGate(actor: Actor | null, during: DuringExam): Caller {
  if (actor === null || passesExamGate(actor, during)) return actor;
  return actor.seat?.isHere ? closedByExam : examIsElsewhere;
}

/** As `actorOf`, and also one statement. */
export const callerOf = async (session: Session | null, during: DuringExam = 'closed'): Promise<Caller> =>
  atExamGate(await actorOf(session, 'open'), during);
