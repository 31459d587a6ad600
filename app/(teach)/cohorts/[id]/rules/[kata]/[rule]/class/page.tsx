/** A rule on the projector, without names or code. It has its own address, so that a link can open it. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { withoutTypesetting } from '#content/words/visible-text.ts';
import { selectClearestViolation } from '#domain/work/summary/board.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import { requireTeacher } from '#server/work/review/teaching.ts';
import { notFoundTitle, titled } from '#ui/shell/titled.ts';
import { type RulePageProps, selectOptionalAsked } from '../_rule/select-asked.ts';
import { Stage } from '../_rule/stage.tsx';

export async function generateMetadata(props: RulePageProps): Promise<Metadata> {
  const asked = await selectOptionalAsked(props);
  return asked
    ? titled('Class view', withoutTypesetting(asked.rule.title).replaceAll('`', ''), asked.cohort.name)
    : notFoundTitle;
}

export default async function ClassPage(props: RulePageProps) {
  const asked = await selectOptionalAsked(props);
  if (asked === null) notFound();
  const { cohort, kata, rule } = asked;
  const violation = await selectClearestViolation(asViewer(await requireTeacher()), asCohort(cohort.id), asked);
  const back = `/cohorts/${cohort.id}/rules/${kata.slug}/${rule.id}`;
  return <Stage rule={rule} kata={{ slug: kata.slug, title: kata.title }} violation={violation} back={back} />;
}
