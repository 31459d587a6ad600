/**
 * Every page that an exam closes leads here. Before the start, this page offers it. Afterwards only a browser that must
 * wait to be admitted stays.
 */
import type { Metadata } from 'next';
import { redirect } from 'next/navigation';
import { checkNumber, selectWait } from '#domain/work/exam/seats.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { listOffers, selectOptionalTrial } from '#server/work/exam/offer.ts';
import { StatePage } from '#ui/shell/state-page.tsx';
import { StartPage } from './_start/start-page.tsx';
import { WaitingPanel } from './waiting-panel.tsx';

interface ExamPageProps {
  /** A trial's cohort and assignment. */
  searchParams: Promise<{ trial?: unknown; assignment?: unknown }>;
}

export async function generateMetadata(): Promise<Metadata> {
  return { title: (await requireActor('open')).seat ? 'Waiting to be admitted' : 'Exam' };
}

export default async function ExamPage({ searchParams }: ExamPageProps) {
  const [actor, query] = await Promise.all([requireActor('open'), searchParams]);
  const { seat, sessionId, name } = actor;
  if (!seat) {
    const trial = await selectOptionalTrial(actor, query.trial, query.assignment);
    const offers = trial ? [trial] : await listOffers(actor);
    return offers.length > 0 ? <StartPage actor={actor} offers={offers} /> : redirect('/');
  }
  if (seat.isHere) redirect(`/katas/${seat.kata}`);
  const { cohort, waiting } = await selectWait(asViewer(actor), seat.attempt);
  return (
    <StatePage>
      <h1 className="text-20 tracking-normal">An instructor must admit this browser</h1>
      <p className="mt-2 text-ink-2">
        Your exam began under another sign-in. To continue here, raise your hand and show an instructor this number.
        Once they admit you, the exam opens by itself with your saved work, and that sign-in ends.
      </p>
      <WaitingPanel kata={seat.kata} cohort={cohort} rendered={waiting}>
        <p className="text-13 text-ink-2">Check number</p>
        <p className="text-[3rem] leading-tight font-semibold tracking-wider tabular-nums">{checkNumber(sessionId!)}</p>
        <p className="wrap-anywhere text-ink-2">
          <bdi className="font-medium text-ink">{name}</bdi> · {await selectKataTitle(actor, seat.kata)}
        </p>
      </WaitingPanel>
    </StatePage>
  );
}
