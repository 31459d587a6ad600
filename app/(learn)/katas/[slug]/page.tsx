/** The page of a kata: its start page, or during an attempt the prompt, the editor and the verdict. */
import type { Metadata } from 'next';
import { cookies } from 'next/headers';
import { notFound, redirect } from 'next/navigation';
import { ruleGuide } from '#content/kata-text/prompt-outline.ts';
import { now } from '#domain/clock.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { selectDueExam } from '#domain/work/access/read-hidings.ts';
import { startClock } from '#domain/work/attempt/clock.ts';
import { selectLastLanguage, selectOpenAttempt } from '#domain/work/attempt/detail.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { compareCopy, endAttempt, openHint, postStart, startAttempt } from '#server/work/attempt/actions.ts';
import { selectPracticeWork } from '#server/work/attempt/kata-texts.ts';
import { selectDueMark, selectWayToExam } from '#server/work/exam/due.ts';
import { requestRun, submitSolution } from '#server/work/submission/actions.ts';
import { RuleGuideProvider } from '#ui/prompt/rule-links.tsx';
import { KataLine } from '../_prompt/kata-line.tsx';
import { renderOpening } from './_opening/render-opening.tsx';
import { ClosedKata } from './_workbench/exam/closed-kata.tsx';
import { layoutCookie, readLayout } from './_workbench/layout/pane-layout.ts';
import { asksAbout, readAsked } from './_workbench/props/asked.ts';
import { pageAttemptOf, workOf } from './_workbench/props/page-attempt-of.ts';
import { renderTexts } from './_workbench/props/render-texts.tsx';
import { selectContext, selectExamContext } from './_workbench/props/select-context.ts';
import { hasFreshVerdict, usualLanguage } from './_workbench/props/start-defaults.ts';
import { textsCookie } from './_workbench/props/texts-cookie.ts';
import { Workbench } from './_workbench/workbench.tsx';

interface WorkbenchPageProps {
  params: Promise<{ slug: string }>;
  searchParams: Promise<
    Partial<Record<'submission' | 'start' | 'about' | 'language' | 'exam' | 'trial' | 'assignment', string | string[]>>
  >;
}

const actions = {
  start: startAttempt,
  postStart,
  end: endAttempt,
  openHint,
  compareCopy,
  // The editor posts its jobs to routes. Next builds these two for other programs only if a page names them.
  submit: submitSolution,
  run: requestRun,
};

export async function generateMetadata({ params }: WorkbenchPageProps): Promise<Metadata> {
  return { title: (await selectKata(await requireActor('seated'), (await params).slug))?.title };
}

export default async function WorkbenchPage({ params, searchParams }: WorkbenchPageProps) {
  const actor = await requireActor('seated');
  const kata = await selectKata(actor, (await params).slug);
  if (!kata || kata.languages.length === 0) notFound();
  if (actor.seat && actor.seat.kata !== kata.slug) redirect(`/katas/${actor.seat.kata}`);
  const query = await searchParams;
  const [attempt, wayToExam, dueMark, cookieStore] = await Promise.all([
    selectOpenAttempt(asViewer(actor), kata.slug),
    selectWayToExam(actor, kata.slug, query),
    actor.seat ? null : selectDueMark(actor.id),
    cookies(),
  ]);
  // An exam has begun or ended since the gate let the actor in, so it must decide again.
  if (Boolean(actor.seat) !== (attempt?.exam?.isTrial === false)) redirect(`/katas/${kata.slug}`);
  if (wayToExam !== null) redirect(wayToExam);
  if (mayUseKata(kata).kind === 'denied' || (kata.own && (await selectDueExam(asViewer(actor), kata.slug))))
    return <ClosedKata actor={actor} kata={kata} />;

  const { texts, answer, ...context } = attempt?.exam
    ? await selectExamContext(actor, kata, attempt, query.submission)
    : await selectContext(actor, kata, attempt, query.submission);
  const { conditions, attempts } = context;
  if (answer.kind === 'unknown') notFound();
  const asked = readAsked(query, conditions.offered);
  const work = attempt?.work ?? (await selectPracticeWork(actor, kata.slug));
  const language = attempt?.draft
    ? null
    : (asked.language ??
      usualLanguage((await selectLastLanguage(asViewer(actor), kata)) ?? work.language, conditions.best));
  const shown = texts.kind === 'shown' ? texts : null;
  const first = workOf(kata, { ...work, language: language ?? work.language });
  const languages = [first.language, cookieStore.get(textsCookie)?.value];
  const mode = attempt?.mode;
  const needs = { languages, fromMemory: mode === 'from-memory', inPractice: mode === 'practice' };
  const carried = renderTexts(kata, texts, needs);
  const starters = first.language && carried[first.language]?.starters;
  const pageAttempt = attempt && pageAttemptOf(kata, await startClock(asViewer(actor), attempt));
  const about = asksAbout(query, pageAttempt);
  // An expired attempt also opens on the start page, until the learner asks for overtime.
  const mayStart = pageAttempt === null || about || (pageAttempt.state.kind === 'ended' && !asked.overtime);
  const opening = shown && mayStart && !attempt?.exam ? await renderOpening(actor, kata) : null;
  return (
    <RuleGuideProvider guide={shown && ruleGuide(kata.slug, shown.inWordsOf('typescript'))}>
      <Workbench
        account={actor.id}
        person={{ name: actor.name, email: actor.email, operator: actor.operator }}
        kata={kata}
        kataLine={<KataLine kata={kata} />}
        attempt={pageAttempt}
        work={{ ...first, sources: { ...starters, ...first.sources } }}
        texts={carried}
        opening={opening}
        {...context}
        dueMark={dueMark}
        asked={asked}
        about={about}
        layout={readLayout(cookieStore.get(layoutCookie)?.value)}
        shown={answer.shown}
        named={answer.named}
        verdictFirst={answer.named || (attempt?.mode !== 'practice' && hasFreshVerdict(attempts[0], now()))}
        submissions={answer.submissions}
        actions={actions}
      />
    </RuleGuideProvider>
  );
}
