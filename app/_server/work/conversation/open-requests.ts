/** The requests for help that wait for a cohort's instructors. */
import { visibleText } from '#content/words/visible-text.ts';
import { placePath } from '#contract/teaching/conversation.ts';
import { wellFormed } from '#contract/text/sanitise.ts';
import { database } from '#server/database.ts';
import { placeOf, type StoredPlace } from './stored-place.ts';

export interface OpenRequest {
  /** The conversation's id. */
  id: string;
  accountId: string;
  kata: string;
  since: Date;
  /** The start of the first comment that waits, in one line. It is safe to show, within `bdi`. */
  question: string;
  /** Where an instructor answers. */
  href: string;
}

interface Row extends StoredPlace, Omit<OpenRequest, 'question' | 'href'> {
  submissionId: string;
  text: string;
}

const openingLength = 140;

/** The start of a comment in one line, made safe to show. */
export const openingOf = (text: string): string => wellFormed(visibleText(text).replaceAll(/\s+/g, ' '), openingLength);

/**
 * Oldest first, in one query. It holds only learners who share their work (cohort/sharing.ts). The caller checks that
 * the actor manages the cohort.
 */
export async function listOpenRequests(cohortId: string): Promise<OpenRequest[]> {
  const rows = await database().$queryRaw<Row[]>`
    SELECT c.id, c."submissionId", c.line, c.execution, c.step, c."waitingSince" AS since, s."accountId", s.kata, first.text
    FROM "Conversation" c
    JOIN "Cohort" cohort ON cohort.id = c."cohortId" AND cohort."closedAt" IS NULL
    JOIN "Submission" s ON s.id = c."submissionId"
    JOIN "Account" a ON a.id = s."accountId" AND a."removedAt" IS NULL
    JOIN "Membership" m ON m."cohortId" = c."cohortId" AND m."accountId" = s."accountId"
      AND m.role = 'learner' AND m."leftAt" IS NULL AND m."sharesSince" IS NOT NULL
    CROSS JOIN LATERAL (
      SELECT text FROM "Comment" WHERE "conversationId" = c.id AND "createdAt" >= c."waitingSince"
      ORDER BY "createdAt", id LIMIT 1
    ) first
    WHERE c."cohortId" = ${cohortId}::uuid AND c."waitingSince" IS NOT NULL
    ORDER BY c."waitingSince", c.id`;
  return rows.map(({ id, accountId, kata, since, text, submissionId, ...place }) => ({
    id,
    accountId,
    kata,
    since,
    question: openingOf(text),
    href: placePath(submissionId, placeOf(place)),
  }));
}
