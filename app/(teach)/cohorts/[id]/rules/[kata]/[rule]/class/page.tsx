/** A rule on the projector, without names or code. It has its own address, so that a link can open it. */
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { listSharing } from '../../../../../../../_server/cohort/managed.ts';
import { selectOptionalRule, selectOptionalClearest } from '../../../../../../../_server/cohort/rule.ts';
import { requireTeacher } from '../../../../../../../_server/review/teaching.ts';
import { notFoundTitle, titled } from '../../../../../../../_ui/shell/titled.ts';
import { Stage } from '../_rule/stage.tsx';

interface ClassPageProps {
  params: Promise<{ id: string; kata: string; rule: string }>;
}

export async function generateMetadata({ params }: ClassPageProps): Promise<Metadata> {
  const asked = await selectOptionalRule(await requireTeacher(), await params);
  return asked ? titled('Class view', asked.rule.title.replaceAll('`', ''), asked.cohort.name) : notFoundTitle;
}

export default async function ClassPage({ params }: ClassPageProps) {
  const actor = await requireTeacher();
  const asked = await selectOptionalRule(actor, await params);
  if (asked === null) notFound();
  const { cohort, kata, rule } = asked;
  const violation = await selectOptionalClearest(asked, await listSharing(cohort));
  const back = `/cohorts/${cohort.id}/rules/${kata.slug}/${rule.id}`;
  return <Stage rule={rule} kata={{ slug: kata.slug, title: kata.title }} violation={violation} back={back} />;
}
