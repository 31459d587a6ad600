import type { Metadata } from 'next';
import { cookies } from 'next/headers';
import type { Kata } from '../../../content/kata.ts';
import { isVariant, numberOf, variantsOf } from '../../../content/variants.ts';
import { requireActor } from '../../_server/account/session.ts';
import { selectOptionalQuestion } from '../../_server/cohort/agreement.ts';
import { readDisk } from '../../_server/installation/disk.ts';
import { selectInstallationSteps } from '../../_server/installation/first-steps.ts';
import { Checklist } from '../../_ui/checklist.tsx';
import { DiskNotice } from '../../_ui/disk/disk-notice.tsx';
import { HideSteps } from './_home/hide-steps.tsx';
import { HomeFrame } from './_home/home-frame.tsx';
import { listInstallationSteps, stepsCookie } from './_home/installation-steps.ts';
import { KataDate } from './_home/kata-date.tsx';
import { KataRow } from './_home/kata-row.tsx';
import { loadHome } from './_home/load-home.ts';
import { NextPanel } from './_home/next-panel.tsx';
import { Recent } from './_home/recent.tsx';
import { RepetitionLine } from './_home/repetition-line.tsx';
import { ShareQuestion } from './_home/share-question.tsx';
import { StandingPanel } from './_home/standing-panel.tsx';

export const metadata: Metadata = { title: 'Katas' };

export default async function HomePage() {
  const actor = await requireActor();
  const hidden = (await cookies()).get(stepsCookie)?.value === 'hidden';
  const [home, unanswered, steps, disk] = await Promise.all([
    loadHome(actor),
    selectOptionalQuestion(actor),
    hidden ? null : selectInstallationSteps(actor),
    actor.operator ? readDisk() : null,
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
