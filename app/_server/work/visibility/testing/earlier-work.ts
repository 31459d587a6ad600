/** Work of every kind on one kata, and every way to read it. */
import { randomUUID } from 'node:crypto';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { selectOptionalAttempt } from '#domain/work/attempt/detail.ts';
import { selectOptionalDraft } from '#domain/work/draft/read-drafts.ts';
import { listSubmissions } from '#domain/work/submission/list.ts';
import { selectOptionalSubmission } from '#domain/work/submission/submission.ts';
import { selectAttemptNews } from '#domain/work/summary/attempt-news.ts';
import type { Attempt } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { sessionFor } from '#server/testing/database.ts';
import { selectOptionalTimeline } from '#server/testing/history.ts';
import { judged, pass } from '#server/testing/stored-work.ts';
import { jobEvents } from '#server/work/submission/events.ts';

export const families = [
  { exam: 'logical-clocks', family: ['logical-clocks'] },
  { exam: 'raft-election', family: ['raft-election', 'election-on-etcd', 'election-on-zookeeper'] },
  { exam: 'raft-log', family: ['raft-log'] },
  { exam: 'payments-on-redis', family: ['idempotent-payments', 'payments-on-redis', 'payments-on-dynamodb'] },
];

export type Worked = Attempt & { submission: string };

/** Adds a draft and a submission. */
export async function workIn(attempt: Attempt, verdict: Verdict = pass): Promise<Worked> {
  const code = { language: 'typescript', source: Buffer.from('// A draft') };
  await database().draft.create({
    data: { ...code, attemptId: attempt.id, revision: 1, tab: randomUUID(), savedAt: attempt.startedAt },
  });
  return { ...attempt, submission: await judged(attempt, 1, verdict) };
}

export const everyWay = ['attempt', 'news', 'timeline', 'draft', 'submission', 'list', 'stream'];

/** Those of `everyWay` that give this reader the work. */
export async function waysTo(reader: Actor, { id, accountId: owner, submission }: Worked): Promise<string[]> {
  const stream = await jobEvents(sessionFor(reader), 'submission', submission, new Request('http://dojo.test/'));
  const found = {
    attempt: await selectOptionalAttempt(asViewer(reader), id),
    news: await selectAttemptNews(asViewer(reader), id),
    timeline: await selectOptionalTimeline(reader, id, { measure: () => ({ added: 0, removed: 0 }) }),
    draft: await selectOptionalDraft(asViewer(reader), id, 1),
    submission: await selectOptionalSubmission(asViewer(reader), submission),
    list: (await listSubmissions(asViewer(reader), { owner, limit: 99 })).some((row) => row.id === submission),
    stream: (await stream.text()).includes('verdict'),
  };
  return Object.entries(found).flatMap(([way, shown]) => (shown ? way : []));
}
