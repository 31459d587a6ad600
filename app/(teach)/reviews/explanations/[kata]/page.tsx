/** A page of one kata's waiting explanations beside their key, to accept at once. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { z } from 'zod';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { selectExplanationsPage } from '#server/work/review/explanations.ts';
import {
  explanationsAddress,
  parseQueueFilter,
  queueAddress,
  reviewAddress,
  type Query,
} from '#server/work/review/queue-filter.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { leaveForExam } from '#server/work/visibility/leave-for-exam.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { Explanations } from './_explanations/explanations.tsx';

interface ExplanationsPageProps {
  params: Promise<{ kata: string }>;
  searchParams: Promise<Query>;
}

/** Undefined unless the kata asks for an explanation. */
function titleOf(slug: string): string | undefined {
  const kata = publicKatas.find(slug);
  return kata?.explanation ? kata.title : undefined;
}

export async function generateMetadata({ params }: ExplanationsPageProps): Promise<Metadata> {
  await requireTeacher();
  const title = titleOf((await params).kata);
  return title === undefined ? notFoundTitle : titled('Review sentences', title);
}

export default async function ExplanationsPage({ params, searchParams }: ExplanationsPageProps) {
  const actor = await requireTeacher();
  const [{ kata }, query] = await Promise.all([params, searchParams]);
  const title = titleOf(kata) ?? notFound();
  const filter = parseQueueFilter({ cohort: query['cohort'], section: query['section'], kata }) ?? notFound();
  const after = query['after'] === undefined ? undefined : (z.uuid().safeParse(query['after']).data ?? notFound());
  await leaveForExam(actor, kata);
  const { total, shown } = await selectExplanationsPage(actor, { ...filter, kata, after });
  const cohort = (await listOwnMemberships(actor.id)).find(({ id }) => id === filter.cohort)?.name ?? null;
  const page = shown && {
    rubric: shown.rubric,
    rows: shown.explanations.map((each) => ({ ...each, href: reviewAddress(each.id, filter, after ?? 'first') })),
    next: explanationsAddress(kata, filter, shown.explanations.at(-1)!.id),
  };
  const addresses = {
    oneByOne: queueAddress(filter),
    rest: queueAddress({ cohort: filter.cohort, section: filter.section }),
  };
  return (
    <div className="app">
      <TopBar person={actor} />
      <Explanations
        title={title}
        cohort={cohort}
        total={total}
        page={page}
        {...addresses}
        section={filter.section ?? null}
      />
    </div>
  );
}
