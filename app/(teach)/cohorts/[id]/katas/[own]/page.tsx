/** One of a cohort's own katas: its check, its newest version, and what instructors can do with it. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { UploadKata } from '#app/(teach)/cohorts/_katas/upload-kata.tsx';
import { ownKataAddress } from '#contract/folder/upload.ts';
import { listSuiteFailures, listWeakVersions, readKataUse } from '#domain/work/own-kata/use.ts';
import { selectOptionalManagedKata } from '#server/cohorts/kata/select-managed.ts';
import { listLatestTexts } from '#server/cohorts/kata/select-texts.ts';
import { asCohort } from '#server/readers.ts';
import { readCohortCourse } from '#server/summaries/board/select-board.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { CheckReport } from './_kata/check-report.tsx';
import { FailureNote } from './_kata/failure-note.tsx';
import { KataHead } from './_kata/kata-head.tsx';
import { KataSettings } from './_kata/kata-settings.tsx';
import { Regrade } from './_kata/regrade.tsx';
import { TextLinks } from './_kata/text-links.tsx';
import { WeakSpotsNote } from './_kata/weak-spots-note.tsx';

interface OwnKataPageProps {
  params: Promise<{ id: string; own: string }>;
}

const selectAsked = cache(async (id: string, own: string) =>
  selectOptionalManagedKata(await requireTeacher(), id, own),
);

export async function generateMetadata({ params }: OwnKataPageProps): Promise<Metadata> {
  const { id, own } = await params;
  const kata = await selectAsked(id, own);
  return kata ? titled(kata.title, kata.cohort.name) : notFoundTitle;
}

export default async function OwnKataPage({ params }: OwnKataPageProps) {
  const actor = await requireTeacher();
  const { id, own } = await params;
  const kata = await selectAsked(id, own);
  if (kata === null) notFound();
  const { cohort, version, withdrawn, showsSolutions } = kata;
  const reader = asCohort(kata.cohort.id);
  const [use, failures, weakVersions, written, { assignments }] = await Promise.all([
    readKataUse(reader, kata.slug),
    listSuiteFailures(reader),
    listWeakVersions(reader, kata.slug),
    listLatestTexts(kata),
    readCohortCourse(cohort.id),
  ]);
  const textLinks = <TextLinks address={ownKataAddress(id, own)} files={written} />;
  const editable = cohort.leads && !cohort.archived;
  const settings = { withdrawn, showsSolutions, editable, ...use };
  return (
    <Page actor={actor}>
      <div className="max-w-[52rem]">
        <KataHead kata={kata} editable={editable} />
        {failures
          .filter((failure) => failure.kata === own)
          .map((failure) => (
            <FailureNote key={failure.version} {...failure} address={ownKataAddress(id, own)} />
          ))}
        {weakVersions.map((weak) => (
          <WeakSpotsNote key={weak.version} {...weak} />
        ))}
        {kata.check ? (
          <CheckReport check={kata.check} version={version}>
            {textLinks}
          </CheckReport>
        ) : (
          textLinks
        )}
        {editable && use.hasWork && <Regrade cohort={id} assignments={assignments.filter((one) => one.kata === own)} />}
        {editable && (
          <section className="mt-8">
            <h2 className="side-head">{version === null ? 'Upload it again' : 'New version'}</h2>
            <p className="mt-3 text-13 text-ink-2">
              Keep the slug <code translate="no">{kata.name}</code> in kata.json, because another slug makes another
              kata.
            </p>
            <UploadKata cohort={id} current={own} />
          </section>
        )}
        <KataSettings named={{ cohort: id, kata: own }} isFit={version !== null} {...settings} />
      </div>
    </Page>
  );
}
