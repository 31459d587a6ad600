/** Everything about one learner. The printed page has their standing, attempts and texts. */
import type { ReactNode } from 'react';
import { AdjustButton } from '#app/(teach)/cohorts/_adjust/adjust-button.tsx';
import { MoreTime } from '#app/(teach)/cohorts/_time/more-time.tsx';
import { now } from '#domain/clock.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import type { LearnerSheet } from '#server/summaries/learner/sheet.ts';
import { PrintButton } from '#ui/controls/print-button.tsx';
import { HiddenNotes } from '#ui/history/hidden-note.tsx';
import { AtWorkNow } from './at-work-now.tsx';
import { AttemptsSection } from './attempts/attempts-section.tsx';
import type { SheetQuery } from './attempts/sheet-address.ts';
import { lineOf } from './attempts/sheet-lines.ts';
import { clocksOn } from './clocks.ts';
import { ConversationsPanel } from './conversations-panel.tsx';
import { CoursePanel } from './course/course-panel.tsx';
import { ElsewherePanel } from './elsewhere-panel.tsx';
import { HelpPanel } from './help-panel.tsx';
import { KeptSubmissions } from './kept-submissions.tsx';
import { LearnerHead } from './learner-head.tsx';
import { NotShared } from './not-shared.tsx';
import { OptionalPanel } from './optional-panel.tsx';
import { Sittings } from './sittings.tsx';
import { StagesPanel } from './stages-panel.tsx';
import { StandingPanel } from './standing-panel.tsx';
import { TextsPanel } from './texts-panel.tsx';
import { TroubleView } from './trouble-view.tsx';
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

export function LearnerView({ place, sheet, query, base, cohortHref, pager }: LearnerViewProps) {
  const { attempts, writings, work, kept, course, hidings, titles, katas } = sheet;
  const time = now();
  const learner = { id: place.id, name: place.name };
  const submitted = attempts.flatMap(({ submissions }) => submissions);
  const coursePanel = course && (
    <CoursePanel
      place={place}
      grades={course.grades}
      zone={course.zone}
      hidden={hidings.map(({ kata }) => kata)}
      submissions={kept ?? submitted}
      nowMs={time.getTime()}
    />
  );
  const texts = <TextsPanel writings={writings} titles={titles} />;
  return (
    <main id="main" tabIndex={-1} className="page learner outline-none">
      <header className="learner-head">
        <LearnerHead place={place} sheet={sheet} cohortHref={cohortHref} stuck={work?.stuck ?? []} />
        <div className="flex flex-none flex-wrap items-center gap-2 max-wide:items-end print:hidden">
          {pager}
          {!place.own && course && <AdjustButton key={place.id} cohort={place.cohort.id} learner={learner} />}
          {!place.own && !place.leftAt && (
            <MoreTime cohort={place.cohort.id} learner={learner} clocks={clocksOn(sheet, time.getTime())} />
          )}
          <PrintButton />
        </div>
      </header>
      <AtWorkNow place={place} sheet={sheet} now={time} />
      <div className="learner-main">
        <HiddenNotes hidings={hidings} titleOf={katas.titleOf} />
        {!work && <Sittings sittings={sheet.sittings} own={place.own} />}
        {work?.trouble && (
          <TroubleView
            trouble={work.trouble}
            title={katas.titleOf(work.trouble.kata)}
            cohort={place.own ? null : place.cohort.id}
          />
        )}
        {work && <ConversationsPanel learner={place} katas={katas} />}
        {work ? (
          <AttemptsSection
            lines={attempts.map((one) => lineOf(one, time, katas, titles))}
            katas={katas}
            query={query}
            base={base}
          />
        ) : kept ? (
          <KeptSubmissions submissions={kept} katas={katas} own={place.own} />
        ) : (
          <NotShared hasSat={sheet.sittings.length > 0} place={place} />
        )}
        {!work && !kept && place.reads && texts}
      </div>
      {!work && (course ?? kept) && (
        <aside className="learner-side" aria-label={kept ? 'Grades and written work' : 'Exams'}>
          {coursePanel}
          {kept && texts}
        </aside>
      )}
      {work && (
        <aside className="learner-side" aria-label="Grades, written work and help">
          {coursePanel}
          <StagesPanel stages={work.stages} />
          <StandingPanel standing={work.standing} titles={titles} />
          <OptionalPanel submitted={submitted} grades={course?.grades ?? []} katas={katas} />
          {texts}
          <HelpPanel attempts={attempts} katas={katas} />
          <ElsewherePanel starts={work.elsewhere} />
          <WinsPanel scores={work.scores} />
        </aside>
      )}
    </main>
  );
}
