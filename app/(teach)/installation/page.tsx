/** How the installation is doing and what needs its operator. */
import type { Metadata } from 'next';
import { listPlatforms } from '#server/people/platform/platforms.ts';
import { signOnStatus } from '#server/people/sign-on/status.ts';
import { requireOperator } from '#server/requests/session/session.ts';
import { readFigures } from '#server/summaries/installation/figures.ts';
import { selectInstallationSteps } from '#server/summaries/installation/first-steps.ts';
import { installationWarnings } from '#server/summaries/installation/warnings.ts';
import { Checklist } from '#ui/controls/checklist.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { spanWords } from './_installation/figure-words.ts';
import { listInstallationSteps } from './_installation/installation-steps.ts';
import { JudgeNow } from './_installation/judge-now.tsx';
import { Languages } from './_installation/languages.tsx';
import { Live } from './_installation/live.tsx';
import { MailSection } from './_installation/mail-section.tsx';
import { Needs } from './_installation/needs.tsx';
import { Platforms } from './_installation/platforms.tsx';
import { QueueSection } from './_installation/queue-section.tsx';
import { SignOn } from './_installation/sign-on.tsx';
import { Storage } from './_installation/storage.tsx';
import { Walls } from './_installation/walls.tsx';
import { summaryWords } from './_installation/warning-words.ts';
import './_installation/installation.css';

export const metadata: Metadata = { title: 'Installation' };

export default async function InstallationPage() {
  const actor = await requireOperator();
  const [figures, signOn] = await Promise.all([readFigures(), signOnStatus()]);
  const platforms = figures?.migrations.missing === 0 ? await listPlatforms() : [];
  const warnings = figures ? installationWarnings(figures, signOn, platforms) : [];
  const steps = figures && (await selectInstallationSteps(actor));
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page installation outline-none">
        <header className="col-span-full flex flex-wrap items-end justify-between gap-x-6 gap-y-1">
          <div>
            <h1>Installation</h1>
            <p className="mt-1 text-ink-2">
              {figures ? summaryWords(warnings) : 'Couldn’t read the figures from the database. The log says why.'}
            </p>
          </div>
          <p className="flex flex-wrap items-center gap-x-2 text-13 text-ink-3">
            {figures && `Version ${figures.site.version}, up ${spanWords(figures.site.upSeconds)}`}
            <Live />
          </p>
        </header>
        {figures && (
          <>
            <div className="installation-column *:max-w-none">
              <Needs warnings={warnings} />
              {steps && <Checklist title="Set up this installation" steps={listInstallationSteps(steps)} />}
              <QueueSection figures={figures} />
              <SignOn status={signOn} />
              <Platforms platforms={platforms} />
              <MailSection mail={figures.mail} />
            </div>
            <div className="installation-column">
              <JudgeNow figures={figures} />
              <Languages workers={figures.workers} />
              <Walls workers={figures.workers} />
              <Storage figures={figures} warnings={warnings} />
            </div>
          </>
        )}
      </main>
    </>
  );
}
