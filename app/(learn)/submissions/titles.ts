/**
 * Titles of the pages about a submission. What differs most between tabs comes first, because a tab shows only the
 * start.
 */
import { partOnly } from '#content/words/verdict-titles.ts';
import { visibleText, withoutTypesetting } from '#content/words/visible-text.ts';
import { setApart } from '#contract/text/direction.ts';
import {
  selectOptionalSubmissionName,
  type SubmissionDetail,
  type SubmissionName,
} from '#domain/work/submission/submission.ts';
import { selectKataTitle } from '#server/cohorts/kata/select-katas.ts';
import { asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { outcomes } from '#ui/signs/status.tsx';

export type TitledName = SubmissionName & { kataTitle: string };

/** Null if the actor may not see the submission now. */
export async function selectTitledName(actor: Actor, id: string): Promise<TitledName | null> {
  const name = await selectOptionalSubmissionName(asViewer(actor), id);
  return name && { ...name, kataTitle: await selectKataTitle(actor, name.kata) };
}

const place = ({ number, attempt }: SubmissionName): string => `submission ${number} of attempt ${attempt}`;

const titled = (head: string, { kataTitle, learner }: TitledName): string =>
  [head, ...(learner === null ? [] : [visibleText(learner)]), setApart(kataTitle)].join(' · ');

/** "Failed: submission 3 of attempt 2 · Raft leader election". `name` is null if the reader may not see it. */
export function submissionTitle(name: TitledName | null): string {
  if (name === null) return 'Submission';
  if (name.outcome === null) return titled(`Submission ${name.number} of attempt ${name.attempt}`, name);
  const covers = name.outcome === 'passed' && name.part !== null ? ` ${partOnly(name.part)}` : '';
  return titled(`${name.headway ?? outcomes[name.outcome].word}${covers}: ${place(name)}`, name);
}

export function comparisonTitle(left: TitledName | null, right: TitledName | null): string {
  if (left === null || right === null) return 'Compare';
  const sides =
    left.attempt === right.attempt
      ? `submissions ${left.number} and ${right.number} of attempt ${right.attempt}`
      : `${place(left)} and ${place(right)}`;
  return titled(`Compare ${sides}`, right);
}

/** The breadcrumb of a submission's attempt, if the reader can open that page. */
export const attemptCrumbs = (
  { attempt, learner }: SubmissionDetail,
  kataTitle: string,
): { title: string; href: string }[] =>
  learner?.left
    ? []
    : [{ title: `${setApart(kataTitle)}, attempt ${attempt.number}`, href: `/attempts/${attempt.id}` }];

/** `execution`: what the viewer shows, such as a rule's id. */
export const executionTitle = (execution: string, name: TitledName | null): string =>
  name === null
    ? 'Execution'
    : titled(`${setApart(visibleText(withoutTypesetting(execution)))}, event by event: ${place(name)}`, name);
