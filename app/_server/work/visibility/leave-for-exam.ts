import { redirect } from 'next/navigation';
import { selectDueExam } from '#domain/work/access/read-hidings.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';

/** An instructor may be a learner elsewhere. Their exam there closes this kata's rules and keys, as its page explains. */
export async function leaveForExam(actor: Actor, kata: string): Promise<void> {
  const exam = await selectDueExam(asViewer(actor), kata);
  if (exam) redirect(exam.awaits ? `/katas/${kata}` : '/exam');
}
