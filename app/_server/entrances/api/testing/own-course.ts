import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { database } from '#server/database.ts';
import { someTerm } from '#server/summaries/gradebook/testing/term.ts';
import { clientOf } from './client.ts';

/** A cohort with an own kata, and a learner's client. `set` makes the kata homework. */
export async function someCourse(files = zebraFolder()) {
  const term = await someTerm();
  const { cohortId } = term;
  await database().cohort.update({ where: { id: cohortId }, data: { timeZone: 'UTC' } });
  const learner = await term.member('Ada');
  const slug = await addOwnKata(database(), cohortId, files);
  const set = (opens: string | null = null) =>
    database().assignment.create({ data: { cohortId, kata: slug, title: 'Homework', points: 10, opens } });
  return { ...term, learner, slug, set, ...(await clientOf(learner, 'practise')) };
}
