/** The home page: the next step, a row per kata, and the learner's standing. */
import type { Kata } from '../../../../content/kata.ts';
import { isVariant, numberOf, variantsOf } from '../../../../content/variants.ts';
import { requireActor } from '../../../_server/account/session.ts';
import { selectOptionalQuestion } from '../../../_server/cohort/agreement.ts';
import { Checklist } from '../../../_ui/checklist.tsx';
import { DiskNotice } from '../../../_ui/disk/disk-notice.tsx';
import { HideSteps } from './hide-steps.tsx';
import { HomeFrame } from './home-frame.tsx';
import { listInstallationSteps } from './installation-steps.ts';
import { KataDate } from './kata-date.tsx';
import { KataRow } from './kata-row.tsx';
import { loadHome } from './load-home.ts';
import { NextPanel } from './next-panel.tsx';
import { Notices } from './notices.tsx';
import { Recent } from './recent.tsx';
import { RepetitionLine } from './repetition-line.tsx';
import { selectChores } from './select-chores.ts';
import { ShareQuestion } from './share-question.tsx';
import { StandingPanel } from './standing-panel.tsx';

export async function Home() {
  const actor = await requireActor();
  const [home, unanswered, { steps, disk }] = await Promise.all([
    loadHome(actor),
    selectOptionalQuestion(actor),
    selectChores(actor),
  ]);
  const { katas, summaries, standing, next, violation, recent, dates, mixed, repetition, now } = home;
  const rowOf = (kata: Kata) => ({
    kata,
    summary: summaries[kata.slug]!,
    needed: home.steps[kata.slug] ?? null,
    date: dates[kata.slug] && <KataDate date={dates[kata.slug]!} mixed={mixed} />,
  });
  return (
    <HomeFrame
      cohorts={home.cohorts}
      aside={
        <>
          <ShareQuestion cohort={unanswered} />
          <StandingPanel standing={standing} cohort={home.cohort} record={home.record} />
          <Recent records={recent} />
        </>
      }
    >
      <DiskNotice disk={disk} />
      <Notices account={actor.id} />
      {steps && (
        <div className="mt-6 mb-8">
          <Checklist title="Set up this installation" steps={listInstallationSteps(steps)} />
          <HideSteps />
        </div>
      )}
      {(steps === null || recent.length > 0) && <NextPanel next={next} violation={violation} />}
      <ol>
        {katas
          .filter((kata) => !isVariant(kata))
          .map((kata) => (
            <KataRow
              key={kata.slug}
              {...rowOf(kata)}
              number={numberOf(kata, katas)}
              variants={variantsOf(kata, katas).map(rowOf)}
            />
          ))}
      </ol>
      {repetition && <RepetitionLine {...repetition} now={now} />}
    </HomeFrame>
  );
}
