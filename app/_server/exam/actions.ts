'use server';
/** The server actions that start an exam, or an instructor's trial of it. */
import { redirect } from 'next/navigation';
import { currentCaller } from '../session/session.ts';
import { startExam, startExamByForm, type ExamRequest, type ExamStarted } from './start-exam.ts';

/** A second click, or a second browser, must be led to the exam that has just begun, so any session may ask. */
export async function beginExam(input: ExamRequest): Promise<ExamStarted> {
  return startExam(await currentCaller('open'), input);
}

/** Takes a native form post and redirects to the exam. Returns the reason if the start is refused. */
export async function postExamStart(_before: string | null, data: FormData): Promise<string | null> {
  const posted = await startExamByForm(await currentCaller('open'), data);
  if (posted.kind === 'refused') return posted.message;
  redirect(posted.path);
}
