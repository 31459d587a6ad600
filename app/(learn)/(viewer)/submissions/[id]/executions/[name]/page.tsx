/**
 * One execution of a submission to step through. `?at=` names the event, as an index into its trace.
 * `&comments` opens that event's comments.
 */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { HiddenPage } from '#app/(learn)/attempts/_history/hidden-page.tsx';
import { learnerHref } from '#app/(learn)/attempts/_history/page-frame.tsx';
import { pageAttemptOf } from '#app/(learn)/katas/[slug]/_workbench/props/page-attempt-of.ts';
import { InSeat } from '#app/(learn)/submissions/in-seat.tsx';
import { attemptCrumbs, executionTitle, selectTitledName } from '#app/(learn)/submissions/titles.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { findRule } from '#content/kata-files/material.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { budgetIn, crashName, executionOf, passedStepName, sampleName, stepName } from '#contract/verdict/execution.ts';
import { showsUnwritten } from '#contract/verdict/lesson.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { readSubmission, type SubmissionDetail } from '#domain/work/submission/submission.ts';
import { selectKata, selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor, type Actor } from '#server/requests/session/session.ts';
import { selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { selectDiscussion } from '#server/work/conversation/discussion.ts';
import { mayTakeOver } from '#server/work/submission/policy.ts';
import { readVerdictMaterial } from '#server/work/submission/rule-titles.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import type { Crumb } from '#ui/execution/viewer/viewer-bar.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { OpenedViewer } from './opened-viewer.tsx';

type Params = Promise<{ id: string; name: string }>;

const executionWords = new Map([
  [sampleName, 'Typical execution'],
  [crashName, 'Error'],
  [stepName, 'Counterexample'],
  [passedStepName, 'Passed step'],
]);

export async function generateMetadata({ params }: { params: Params }): Promise<Metadata> {
  const [{ id, name }, actor] = await Promise.all([params, requireActor('seated')]);
  const submission = await selectTitledName(actor, id);
  const rule =
    submission &&
    findRule(
      await readVerdictMaterial(submission.kata, submission.version),
      decodeURIComponent(name),
      submission.language,
    );
  const execution =
    executionWords.get(name) ?? (rule?.headline ?? rule?.title)?.replaceAll('`', '') ?? decodeURIComponent(name);
  return { title: executionTitle(execution, submission) };
}

interface ExecutionPageProps {
  params: Params;
  searchParams: Promise<{ comments?: unknown }>;
}

export default async function ExecutionPage({ params, searchParams }: ExecutionPageProps) {
  const [{ id, name }, actor] = await Promise.all([params, requireActor('seated')]);
  const viewer = asViewer(actor);
  const visibility = await visibilityOfSubmission(viewer, id);
  if (actor.seat && visibility.kind !== 'shown') redirect('/exam');
  if (visibility.kind === 'hidden')
    return (
      <>
        <TopBar person={actor} />
        <HiddenPage by={visibility.by} />
      </>
    );
  if (visibility.kind !== 'shown') notFound();
  const submission = await readSubmission(viewer, visibility);
  const verdict = submission.state.kind === 'done' ? submission.state.verdict : null;
  const execution = verdict && executionOf(verdict, decodeURIComponent(name));
  // A regrade replaces the verdict with its executions, but the submission's page still has their conversations.
  if (!execution && 'comments' in (await searchParams)) redirect(`/submissions/${id}`);
  if (!verdict || !execution) notFound();
  if (budgetIn(execution)) redirect(`/submissions/${id}`);
  const kata = await selectKata(actor, submission.kata);
  const [material, running, discussion] = await Promise.all([
    readVerdictMaterial(submission.kata, verdict.version),
    kata && submission.owner === actor.id ? selectRunning(actor, kata) : null,
    selectDiscussion(actor, id),
  ]);
  const { language, source, state } = submission;
  const isUnwritten = state.kind === 'done' && showsUnwritten(verdict, state.lesson);
  const rule = execution.kind === 'violation' && findRule(material, execution.violation.invariant, language);
  return (
    <InSeat seat={actor.seat}>
      <div className="contents" data-unwritten={isUnwritten || undefined}>
        <OpenedViewer
          json={JSON.stringify(execution)}
          kata={submission.kata}
          steerable={kata?.steerable === true}
          part={verdict.part}
          suite={verdict.suite}
          rule={rule ? { title: rule.title, headline: rule.headline, source: rule.source } : null}
          crumbs={crumbsOf(submission, await selectKataTitle(actor, submission.kata))}
          code={{ language, source }}
          isAuthor={mayTakeOver(actor, submission).kind === 'allowed'}
          running={running}
          submission={id}
          name={decodeURIComponent(name)}
          discussion={discussion}
        />
      </div>
    </InSeat>
  );
}

/**
 * Breadcrumbs for an execution. They start at the workbench for its author, and at the learner's page for an
 * instructor.
 */
function crumbsOf(detail: SubmissionDetail, title: string): Crumb[] {
  const { id, kata, learner } = detail;
  const submission = { title: 'Submission', href: `/submissions/${id}` };
  if (!learner) return [{ title, href: `/katas/${kata}` }, submission];
  return [
    { title: visibleText(learner.name), href: learnerHref(learner) },
    ...attemptCrumbs(detail, title),
    submission,
  ];
}

/** Finds the attempt whose clock the viewer's own page shows. Null unless the author is in a timed attempt at the kata. */
async function selectRunning(actor: Actor, kata: Kata): Promise<PageAttempt | null> {
  const attempt = await selectOpenAttempt(asViewer(actor), kata.slug);
  if (attempt?.state.kind !== 'open' || attempt.deadlineAt === null) return null;
  return { ...pageAttemptOf(kata, attempt), draft: null };
}
