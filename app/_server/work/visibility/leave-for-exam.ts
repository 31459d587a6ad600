import { redirect } from 'next/navigation';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectDueExam } from './hiding.ts';

/** An instructor may be a learner elsewhere. Their exam there closes this kata's rules and keys, as its page explains. */
export async function leaveForExam(actor: Actor, kata: string): Promise<void> {
  const exam = await selectDueExam(actor, kata);
  if (exam) redirect(exam.forOthers ? `/katas/${kata}` : '/exam');
}
