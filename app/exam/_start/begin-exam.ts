import { examStartedSchema, examStartPath, type ExamStarted } from '#contract/exam/start.ts';
import type { ExamRequest } from '#server/work/exam/start-exam.ts';

const unanswered = 'The server didn’t answer. Try again: if your exam has started, the button takes you to it.';

/** Never rejects. */
export async function beginExam(request: ExamRequest): Promise<ExamStarted> {
  try {
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(examStartPath, { method: 'POST', headers, body: JSON.stringify(request) });
    return examStartedSchema.parse(await response.json());
  } catch {
    return { kind: 'refused', message: unanswered };
  }
}
