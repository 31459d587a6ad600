'use server';
/** Starts an exam, or an instructor's trial of it, from a page whose scripts have not loaded. */
import { redirect } from 'next/navigation';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import type { Refused } from '#server/refusal.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { startExamByForm } from './start-exam.ts';

/** The form is rendered anew, and must keep the learner's choice. */
type PostRefused = Refused & { language: Language | undefined };

/** Takes a native form post and redirects to the exam. Returns the reason if the start is refused. */
export async function postExamStart(_before: PostRefused | null, data: FormData): Promise<PostRefused | null> {
  const posted = await startExamByForm(await currentCaller('open'), data);
  if (posted.kind === 'refused') return { ...posted, language: languageSchema.safeParse(data.get('language')).data };
  redirect(posted.path);
}
