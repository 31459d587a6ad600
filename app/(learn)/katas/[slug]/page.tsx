/** The page of a kata: its start page, or during an attempt the prompt, the editor and the verdict. */
import { listStakes } from '#server/standing/stakes.ts';
import type { Metadata } from 'next';
import { cookies } from 'next/headers';
import { notFound, redirect } from 'next/navigation';
import { findKata } from '#content/catalogue.ts';
import { guidedRules } from '#content/kata-files/markers.ts';
import { now } from '#domain/clock.ts';
import { selectStartTerms } from '#server/assignment/start-terms.ts';
import { compareCopy, endAttempt, openHint, postStart, startAttempt } from '#server/attempt/actions.ts';
import { selectKataTexts, selectOpenAttempt, selectPracticeWork } from '#server/attempt/queries.ts';
import { selectLastLanguage } from '#server/attempt/work.ts';
import { listOwnMemberships } from '#server/cohort/own-memberships.ts';
import { canAsk } from '#server/conversation/standpoint.ts';
import { selectExtraMinutes } from '#server/extra-time/queries.ts';
import { listAttempts } from '#server/history/attempts.ts';
import { requireActor } from '#server/session/session.ts';
import { needsNoPass } from '#server/solution/policy.ts';
import { requestRun, submitSolution } from '#server/submission/actions.ts';
import { RuleGuideProvider } from '#ui/prompt/rule-links.tsx';
import { layoutCookie, readLayout } from './_workbench/layout/pane-layout.ts';
import { readAsked } from './_workbench/props/asked.ts';
import { pageAttemptOf, workOf } from './_workbench/props/page-attempt-of.ts';
import { renderTexts } from './_workbench/props/render-texts.tsx';
import { attemptsMax } from './_workbench/props/result.ts';
import { selectOnward } from './_workbench/props/select-onward.ts';
import { selectShown } from './_workbench/props/select-shown.ts';
import { hasFreshVerdict, usualLanguage } from './_workbench/props/start-defaults.ts';
import { textsCookie } from './_workbench/props/texts-cookie.ts';
import { Workbench } from './_workbench/workbench.tsx';

interface WorkbenchPageProps {
  params: Promise<{ slug: string }>;
  searchParams: Promise<Partial<Record<'submission' | 'start' | 'language', string | string[]>>>;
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
  return { title: findKata((await params).slug)?.title };
}

export default async function WorkbenchPage({ params, searchParams }: WorkbenchPageProps) {
  const kata = findKata((await params).slug);
  if (kata?.status !== 'open' || kata.languages.length === 0) notFound();
  const actor = await requireActor('seated');
  if (actor.seat && actor.seat.kata !== kata.slug) redirect(`/katas/${actor.seat.kata}`);
  const [texts, attempt, answer, attempts, extraMinutes, terms, cookieStore] = await Promise.all([
    selectKataTexts(actor, kata.slug),
    selectOpenAttempt(actor, kata.slug),
    selectShown(actor, kata.slug, (await searchParams).submission),
    listAttempts(actor, { kata: kata.slug, limit: attemptsMax }),
    selectExtraMinutes(actor, kata),
    selectStartTerms(actor, kata),
    cookies(),
  ]);
  if (answer.kind === 'unknown') notFound();
  const asked = readAsked(await searchParams, terms.offered);
  const work = attempt?.work ?? (await selectPracticeWork(actor, kata.slug));
  const language = attempt?.draft
    ? null
    : (asked.language ?? usualLanguage((await selectLastLanguage(actor, kata)) ?? work.language, terms.best));
  const shown = texts.kind === 'shown' ? texts : null;
  const opening = workOf(kata, { ...work, language: language ?? work.language });
  const languages = [opening.language, cookieStore.get(textsCookie)?.value];
  const carried = renderTexts(kata, texts, { languages, fromMemory: attempt?.mode === 'from-memory' });
  const starters = opening.language && carried[opening.language]?.starters;
  // Only now, so that the points are never older than the verdict beside them.
  const [onward, stakes] = await Promise.all([selectOnward(actor, attempts[0]), listStakes(actor, kata.slug)]);
  return (
    <RuleGuideProvider guide={shown && { kata: kata.slug, rules: guidedRules(shown) }}>
      <Workbench
        account={actor.id}
        person={{ name: actor.name, email: actor.email, operator: actor.operator }}
        kata={kata}
        attempt={attempt && pageAttemptOf(kata, attempt)}
        work={{ ...opening, sources: { ...starters, ...opening.sources } }}
        texts={carried}
        attempts={attempts}
        onward={onward}
        teaches={needsNoPass(await listOwnMemberships(actor.id))}
        extraMinutes={extraMinutes}
        canAsk={await canAsk(actor)}
        terms={terms}
        stakes={stakes}
        asked={asked}
        layout={readLayout(cookieStore.get(layoutCookie)?.value)}
        shown={answer.shown}
        named={answer.named}
        verdictFirst={answer.named || hasFreshVerdict(attempts[0], now())}
        submissions={answer.submissions}
        actions={actions}
      />
    </RuleGuideProvider>
  );
}
