/** The texts of an own kata's latest upload, as learners see them. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { cache } from 'react';
import { Page } from '#app/(teach)/cohorts/_cohort/subpage.tsx';
import { ownKataAddress } from '#contract/folder/upload.ts';
import { languages, languageTraits } from '#contract/language/languages.ts';
import { selectOptionalLatestTexts } from '#server/cohorts/kata/select-texts.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { Link } from '#ui/controls/link.tsx';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { LearnersTexts } from '../_kata/learners-texts.tsx';

interface TextsPageProps {
  params: Promise<{ id: string; own: string }>;
  searchParams: Promise<{ language?: string | string[] }>;
}

const selectAsked = cache(async (id: string, own: string) =>
  selectOptionalLatestTexts(await requireTeacher(), id, own),
);

export async function generateMetadata({ params }: TextsPageProps): Promise<Metadata> {
  const { id, own } = await params;
  const latest = await selectAsked(id, own);
  return latest ? titled('As learners see it', latest.kata.title, latest.kata.cohort.name) : notFoundTitle;
}

export default async function TextsPage({ params, searchParams }: TextsPageProps) {
  const actor = await requireTeacher();
  const [{ id, own }, asked] = await Promise.all([params, searchParams]);
  const latest = await selectAsked(id, own);
  if (latest === null) notFound();
  const { kata, version, material } = latest;
  const language = languages.find((one) => one === asked.language) ?? 'typescript';
  return (
    <Page actor={actor}>
      <div className="max-w-[52rem]">
        <p className="text-13 wrap-anywhere">
          <Link href={ownKataAddress(id, own)}>
            <bdi>{kata.title}</bdi>
          </Link>
        </p>
        <h1 className="mt-1">As learners see it</h1>
        <p className="mt-1 flex flex-wrap gap-x-3 text-13 text-ink-2">
          <span>{version === null ? 'The latest upload' : `Version ${version}`}, in</span>
          {languages.map((one) =>
            one === language ? (
              <b key={one} className="font-medium text-ink">
                {languageTraits[one].name}
              </b>
            ) : (
              <Link key={one} href={`?language=${one}`}>
                {languageTraits[one].name}
              </Link>
            ),
          )}
        </p>
        <LearnersTexts material={material} language={language} />
      </div>
    </Page>
  );
}
