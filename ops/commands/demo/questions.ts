/** Demo learners who ask for help with their last submission. */
import { minuteMs } from './calendar.ts';
import type { Step } from './learner.ts';
import { idAt } from './rows.ts';

/** Takes the step, then asks at the line that the last verdict blames. Without an `answer`, the question still waits. */
export const asking =
  (step: Step, question: string, answer?: string): Step =>
  (learner, at) => {
    step(learner, at);
    const { id: accountId, instructorId, rows, random } = learner;
    const { id: submissionId, program, createdAt } = rows.submissions.at(-1)!;
    const { cohortId } = rows.memberships.findLast((membership) => membership.accountId === accountId)!;
    const line = (program.verdict.kind === 'failed' && program.verdict.violations[0]?.line) || 1;
    const askedAt = new Date(createdAt.getTime() + minuteMs);
    const conversationId = idAt(random, askedAt);
    const say = (authorId: string, text: string, saidAt: Date) =>
      rows.comments.push({ id: idAt(random, saidAt), conversationId, authorId, text, createdAt: saidAt });
    const waitingSince = answer === undefined ? askedAt : null;
    rows.conversations.push({ id: conversationId, cohortId, submissionId, line, waitingSince });
    say(accountId, question, askedAt);
    if (answer !== undefined) say(instructorId, answer, new Date(askedAt.getTime() + minuteMs));
  };
