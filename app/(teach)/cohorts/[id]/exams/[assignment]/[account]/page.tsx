/** One learner's exam, for an instructor who goes through them all. */
import type { Metadata } from 'next';
import { notFound, redirect } from 'next/navigation';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { languageTraits } from '#contract/language/languages.ts';
import { selectOptionalPlace } from '#server/cohorts/cohort/learner-place.ts';
import { selectKatas } from '#server/cohorts/kata/select-katas.ts';
import { selectOptionalMarking, selectOptionalMarkingPlace } from '#server/summaries/marking/select-marking.ts';
import { selectRuleGuide } from '#server/work/attempt/kata-texts.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { HiddenNotes } from '#ui/history/hidden-note.tsx';
import { shownSource } from '#ui/history/shown-source.ts';
import { RuleGuideProvider } from '#ui/prompt/rule-links.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { CodeAndVerdict } from './_marking/code-and-verdict.tsx';
import { CodeSection } from './_marking/code-section.tsx';
import { MarkingFacts } from './_marking/marking-facts.tsx';
import { MarkingHead } from './_marking/marking-head.tsx';

interface MarkingPageProps {
  params: Promise<{ id: string; assignment: string; account: string }>;
}

export async function generateMetadata({ params }: MarkingPageProps): Promise<Metadata> {
  const place = await selectOptionalMarkingPlace(await requireTeacher(), await params);
  return place ? titled(place.learner.name, place.exam.title, place.cohort.name) : notFoundTitle;
}

export default async function MarkingPage({ params }: MarkingPageProps) {
  const [asked, actor] = await Promise.all([params, requireTeacher()]);
  const place = await selectOptionalMarkingPlace(actor, asked);
  const marking = place && (await selectOptionalMarking(actor, place));
  if (place === null || marking === null) {
    // The board's cell leads here for absentees too, and their own page has Adjust.
    if ((await selectOptionalPlace(actor, asked.id, asked.account)) === null) notFound();
    redirect(`/cohorts/${asked.id}/learners/${asked.account}`);
  }
  const { code, attempt, unsubmitted } = marking;
  return (
    <Page actor={actor}>
      <MarkingHead place={place} />
      <MarkingFacts marking={marking} />
      <div className="mt-8 grid grid-cols-1 gap-8">
        {code.kind === 'none' && <p className="text-ink-2">No code has been submitted in this attempt.</p>}
        {code.kind === 'hidden' && <HiddenNotes hidings={[code.by]} titleOf={(await selectKatas(actor)).titleOf} />}
        {code.kind === 'submitted' && (
          <RuleGuideProvider guide={await selectRuleGuide(actor, place.learner.kata)}>
            <CodeAndVerdict
              key={code.submission.id}
              subject={{
                id: code.submission.id,
                language: code.submission.language,
                source: shownSource(code.submission.source).text,
                createdAt: code.submission.createdAt.getTime(),
              }}
              state={code.submission.state}
            />
          </RuleGuideProvider>
        )}
        {unsubmitted.map(({ revision, language, source }) => (
          <CodeSection
            key={revision}
            title={`Saved in ${languageTraits[language].name}, but not submitted`}
            code={{ language, source: shownSource(source).text }}
            page={{ of: 'draft', href: `/attempts/${attempt.id}/drafts/${revision}` }}
          />
        ))}
      </div>
    </Page>
  );
}
