/** Everything about one learner. The printed page has their standing, attempts and texts. */
import type { ReactNode } from 'react';
import { AdjustButton } from '#app/(teach)/cohorts/_adjust/adjust-button.tsx';
import { findKata } from '#content/catalogue.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import { now } from '#domain/clock.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { listTimeLimits } from '#server/cohorts/extra-time/queries.ts';
import { selectLearnerGrades, type LearnerGrades } from '#server/summaries/gradebook/learner-grades.ts';
import type { LearnerSheet, SheetAttempt } from '#server/summaries/learner/sheet.ts';
import { PrintButton } from '#ui/controls/print-button.tsx';
import { HiddenNotes } from '#ui/history/hidden-note.tsx';
import { AtWorkNow } from './at-work-now.tsx';
import { AttemptsSection } from './attempts/attempts-section.tsx';
import type { SheetQuery } from './attempts/sheet-address.ts';
import { ConversationsPanel } from './conversations-panel.tsx';
import { CoursePanel } from './course/course-panel.tsx';
import { ExtraTime } from './extra-time.tsx';
import { HelpPanel } from './help-panel.tsx';
import { KeptSubmissions } from './kept-submissions.tsx';
import { LearnerHead } from './learner-head.tsx';
import { NotShared } from './not-shared.tsx';
import { openAttempts } from './open-attempts.ts';
import { Sittings } from './sittings.tsx';
import { StagesPanel } from './stages-panel.tsx';
import { StandingPanel } from './standing-panel.tsx';
import { TextsPanel } from './texts-panel.tsx';
import { TroubleView } from './trouble/trouble-view.tsx';
import { OptionalPanel } from './optional-panel.tsx';
import { WinsPanel } from './wins-panel.tsx';
import './learner-view.css';

interface LearnerViewProps {
  place: LearnerPlace;
  sheet: LearnerSheet;
  query: SheetQuery;
  /** This page’s address, without a query. */
  base: string;
  /** Null for the learner, who cannot open the cohort's page. */
  cohortHref: string | null;
  pager?: ReactNode;
}

export async function LearnerView({ place, sheet, query, base, cohortHref, pager }: LearnerViewProps) {
  const { attempts, writings, work, kept, hidden, titles } = sheet;
  const time = now();
  const open = openAttempts(attempts, work !== null, time, titles);
  const hasSat = sheet.sittings.length > 0;
  const exams = !work && !kept && hasSat ? await selectLearnerGrades(place) : null;
  const coursePanel = (course: LearnerGrades | null, submissions: readonly SubmissionItem[]) =>
    course && (
      <CoursePanel place={place} course={course} hidden={hidden} submissions={submissions} nowMs={time.getTime()} />
    );
  const submitted = attempts.flatMap(({ submissions }) => submissions);
  const texts = <TextsPanel writings={writings} titles={titles} />;
  return (
    <main id="main" tabIndex={-1} className="page learner outline-none">
      <header className="learner-head">
        <LearnerHead place={place} sheet={sheet} cohortHref={cohortHref} stuck={work?.stuck ?? []} />
        <div className="flex flex-none flex-wrap items-center gap-2 max-wide:items-end print:hidden">
          {pager}
          {!place.own && (work ?? kept ?? exams) && (
            <AdjustButton key={place.id} cohort={place.cohort.id} learner={{ id: place.id, name: place.name }} />
          )}
          {!place.own && !kept && <ExtraTime place={place} limits={await listTimeLimits(place)} />}
          <PrintButton />
        </div>
      </header>
      {open.length > 0 && (
        <AtWorkNow
          attempts={open}
          name={place.name}
          grants={!place.own}
          saves={place.shares}
          serverMs={time.getTime()}
        />
      )}
      <div className="learner-main">
        <HiddenNotes hidings={sheet.hidings} />
        {!work && <Sittings sittings={sheet.sittings} own={place.own} />}
        {work?.trouble && <TroubleView trouble={work.trouble} cohort={place.own ? null : place.cohort.id} />}
        {work ? (
          <AttemptsSection attempts={attempts} titles={titles} query={query} base={base} now={time} />
        ) : kept ? (
          <KeptSubmissions kept={kept} own={place.own} />
        ) : (
          <NotShared hasSat={hasSat} place={place} />
        )}
        {!work && !kept && place.reads && texts}
      </div>
      {exams && (
        <aside className="learner-side" aria-label="Exams">
          {coursePanel(exams, [])}
        </aside>
      )}
      {kept && (
        <aside className="learner-side" aria-label="Grades and written work">
          {coursePanel(kept.course, kept.submissions)}
          {texts}
        </aside>
      )}
      {work && (
        <aside className="learner-side" aria-label="Grades, written work and help">
          {coursePanel(work.course, submitted)}
          <ConversationsPanel place={place} />
          <StagesPanel stages={work.stages} />
          <StandingPanel standing={work.standing} titles={titles} />
          <OptionalPanel submitted={submitted} grades={work.course?.grades ?? []} />
          {texts}
          <HelpPanel attempts={attempts} hintTitles={await hintTitlesOf(attempts)} />
          <WinsPanel scores={work.scores} />
        </aside>
      )}
    </main>
  );
}

/** By kata, for the katas in which a hint was opened. */
async function hintTitlesOf(attempts: readonly SheetAttempt[]): Promise<ReadonlyMap<string, readonly string[]>> {
  const helped = new Set(attempts.flatMap(({ kata, hints }) => (hints.length > 0 && findKata(kata) ? kata : [])));
  const titles = [...helped].map(async (kata) => {
    const { hints } = await readKataTexts(kata);
    return [kata, hints.map((hint) => hint.split('\n', 1)[0]!.replace(/^## /, ''))] as const;
  });
  return new Map(await Promise.all(titles));
}
