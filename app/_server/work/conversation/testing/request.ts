/** A submission and a request for help on it, written straight into the database. */
import { failedWith, ruleThat } from '#contract/testing/verdicts.ts';
import { database } from '#server/database.ts';

/** It has three lines, and breaks `some-rule` in an execution of one event. Returns its id. */
export async function someFailure(accountId: string, attemptId: string): Promise<string> {
  const verdict = failedWith([ruleThat('broken', 'some-rule')], ['some-rule']);
  const code = { kata: verdict.kata, language: 'typescript', source: Buffer.from('one\r\ntwo\nthree') };
  const { id } = await database().submission.create({
    data: { accountId, attemptId, ...code, state: 'done', verdict },
  });
  return id;
}

/** A question at line 1 that waits. `seen` is the id of its comment. */
export async function someRequest({ owner, attempt, cohort }: Record<'owner' | 'attempt' | 'cohort', string>) {
  const submissionId = await someFailure(owner, attempt);
  const at = new Date();
  const question = { authorId: owner, text: 'Why?', createdAt: at };
  const { id, comments } = await database().conversation.create({
    data: { cohortId: cohort, submissionId, line: 1, waitingSince: at, comments: { create: question } },
    include: { comments: true },
  });
  return { submission: submissionId, conversation: id, seen: comments[0]!.id };
}
