/** Queries for the spotting drill: the learner's next question, and their accuracy per concept. */
import type { ConceptAccuracy } from '#content/concepts/spotting-results.ts';
import { accuracyByConcept } from '#content/spotting/accuracy.ts';
import { dailyStories, newPerDay, newToday, nextReturn, nextStories } from '#content/spotting/next-stories.ts';
import { questionFor, type StoryQuestion } from '#content/spotting/stories/stories.ts';
import { now } from '#domain/clock.ts';
import { database } from '#server/database.ts';

export type SpottingNow =
  /**
   * The question, without its answer. `due` counts repeats and `unmet` counts new questions, both including this one.
   */
  | { kind: 'question'; question: StoryQuestion; again: boolean; due: number; unmet: number; answered: number }
  /**
   * `returnAt` is when the next question is due, or null if there are no stories. `held` describes the new stories
   * that wait because today's allowance is used up, or is null if there are none.
   */
  | {
      kind: 'done';
      returnAt: Date | null;
      held: { unmet: number; perDay: number; until: Date } | null;
      answered: number;
    };

/** Picks the learner's next question. `beyond` continues with new stories past the daily allowance. */
export async function selectSpotting(
  learner: { id: string },
  { beyond = false }: { beyond?: boolean } = {},
): Promise<SpottingNow> {
  const answers = await listAnswers(learner);
  const moment = now().getTime();
  const all = nextStories(answers, moment);
  const left = beyond ? all : dailyStories(answers, moment);
  const answered = answers.length;
  const [first] = left;
  if (first === undefined) {
    const returnAt = nextReturn(answers, moment);
    const { moreAt } = newToday(answers, moment);
    return {
      kind: 'done',
      returnAt: returnAt === undefined ? null : new Date(returnAt),
      held:
        all.length === 0 || moreAt === undefined
          ? null
          : { unmet: all.length, perDay: newPerDay, until: new Date(moreAt) },
      answered,
    };
  }
  const due = left.filter(({ kind }) => kind === 'due').length;
  const again = first.kind === 'due';
  return { kind: 'question', question: questionFor(first.id), again, due, unmet: left.length - due, answered };
}

/** Returns all fifteen concepts in glossary order, including those never asked. */
export const selectAccuracy = async (learner: { id: string }): Promise<ConceptAccuracy[]> =>
  accuracyByConcept(await listAnswers(learner));

/** Lists a learner's answers, oldest first. Ids are in creation order, which breaks ties within a millisecond. */
export async function listAnswers(
  { id: accountId }: { id: string },
  from: Pick<ReturnType<typeof database>, 'spotting'> = database(),
) {
  const rows = await from.spotting.findMany({
    where: { accountId },
    orderBy: [{ answeredAt: 'asc' }, { id: 'asc' }],
    select: { story: true, picked: true, right: true, answeredAt: true },
  });
  return rows.map((row) => ({ ...row, answeredAt: row.answeredAt.getTime() }));
}
