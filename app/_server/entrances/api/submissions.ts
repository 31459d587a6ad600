/** Reads submissions as their pages do, with sharing and hidings applied. */
import { pageOf } from '#contract/api/paging.ts';
import { howLong, type Hiding } from '#domain/work/access/hiding.ts';
import { selectDueExam } from '#domain/work/access/read-hidings.ts';
import { seesSomeWork } from '#domain/work/access/sharing.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import * as queries from '#domain/work/submission/list.ts';
import { readSubmission } from '#domain/work/submission/submission.ts';
import type { Bearer } from '#server/people/token/bearer.ts';
import { asViewer } from '#server/readers.ts';
import { missing } from '#server/refusal.ts';
import { publicUrl } from '#server/settings.ts';
import { failure, type Handler } from './handler.ts';
import { selectNamedKata } from './named-kata.ts';

export const submissionUrl = (id: string): string => `${publicUrl()}/submissions/${id}`;

/** The token in an instructor's editor must not open their learners' work. */
const isInScope = ({ actor, token }: Bearer, owner: string): boolean => owner === actor.id || token.scope === 'read';

const hiddenBy = (hiding: Hiding): Response => failure('not-found', `This work is hidden ${howLong(hiding)}.`);

export const listSubmissions: Handler<'listSubmissions'> = async (bearer, query) => {
  const { actor } = bearer;
  const viewer = asViewer(actor);
  const { account = actor.id, cursor, limit } = query;
  if (!isInScope(bearer, account))
    return failure('wrong-scope', 'Other people’s work needs a token with the scope “read”. Create one in Settings.');
  // An empty list would pass for "has submitted nothing".
  if (account !== actor.id && !(await seesSomeWork(viewer, account)))
    return failure('not-found', 'No learner with this id shares their work with you.');
  const named = query.kata === undefined ? null : await selectNamedKata(actor, query.kata);
  if (named === undefined) return failure('not-found', missing.kata);
  if (named instanceof Response) return named;
  const kata = named?.slug;
  const due = kata === undefined ? undefined : await selectDueExam(viewer, kata);
  if (due) return hiddenBy(due);
  const [ms, id] = cursor?.split('_') ?? [];
  const before = id === undefined ? undefined : { createdAt: new Date(Number(ms)), id };
  const rows = await queries.listSubmissions(viewer, { owner: account, kata, before, limit: limit + 1 });
  const { items, next } = pageOf(rows, limit, (row) => `${row.createdAt.getTime()}_${row.id}`);
  return {
    items: items.map((row) => ({
      ...row,
      account,
      url: submissionUrl(row.id),
      createdAt: row.createdAt.toISOString(),
    })),
    next,
  };
};

export const getSubmission: Handler<'getSubmission'> = async (bearer, { id }) => {
  const viewer = asViewer(bearer.actor);
  const visibility = await visibilityOfSubmission(viewer, id);
  if (visibility.kind === 'hidden' && visibility.by.kind === 'exam-due') return hiddenBy(visibility.by);
  if (visibility.kind !== 'shown' || !isInScope(bearer, visibility.work.attempt.accountId))
    return failure('not-found', 'Submission not found.');
  const found = await readSubmission(viewer, visibility);
  const { owner, attempt, state, createdAt } = found;
  const verdict = state.kind === 'done' ? state.verdict : null;
  const lesson = state.kind === 'done' ? state.lesson : undefined;
  return {
    ...found,
    url: submissionUrl(id),
    account: owner,
    createdAt: createdAt.toISOString(),
    attempt: attempt.id,
    mode: attempt.mode,
    inTime: attempt.inTime,
    state: state.kind,
    ahead: state.kind === 'queued' ? state.ahead : undefined,
    outcome: verdict?.kind ?? null,
    verdict,
    currentStep: lesson && lesson.current < lesson.titles.length ? lesson.current + 1 : undefined,
  };
};
