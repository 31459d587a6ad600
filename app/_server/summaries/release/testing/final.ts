/** A final on a cohort's own kata, which one learner has failed at minute 10. Times are minutes, as in candidate.ts. */
import type { Verdict } from '#contract/verdict/verdict.ts';
import { newWindowSchema, type NewWindow } from '#contract/teaching/other-window.ts';
import type { ReleaseLevel } from '#contract/teaching/release.ts';
import { withClock } from '#domain/clock.ts';
import { addOwnKata, zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { visibilityOfSubmission } from '#domain/work/access/visibility.ts';
import { readGrades } from '#domain/work/standing/grades.ts';
import { selectKata } from '#server/cohorts/kata/select-katas.ts';
import { database } from '#server/database.ts';
import { asCohort, asViewer } from '#server/readers.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { examMinute } from '#server/testing/exam.ts';
import { judged } from '#server/testing/stored-work.ts';
import { selectKataTexts } from '#server/work/attempt/kata-texts.ts';
import { browserOf } from '#server/work/exam/testing/candidate.ts';
import { ownClass, title, zebraFailure } from '#server/work/exam/testing/own-class.ts';
import { learnerIn } from '#server/work/review/testing/classroom.ts';
import { setWindow } from '../../other-window/windows.ts';
import { selectOptionalRoom } from '../../room/select-room.ts';
import { release } from '../release.ts';

export const at = <Answer>(minute: number, act: () => Promise<Answer>) => withClock(examMinute(minute), act);

/** From minute 180 to minute 240. */
const afternoon = { opens: '2026-03-01T13:00', closes: '2026-03-01T14:00' };

export async function someFinal(terms: Parameters<typeof ownClass>[0] = {}) {
  const { instructor, cohort, slug, learner } = await ownClass(terms);
  const key = { cohort, assignment: slug };
  /** They start at `minute`, and finish nine minutes later. */
  const sit = async (who: Actor, minute: number, verdict: Verdict = zebraFailure) => {
    const browser = browserOf(who, cohort, slug, title);
    const attempt = await database().attempt.findUniqueOrThrow({ where: { id: (await browser.sit(minute)).id } });
    const submission = await judged(attempt, 2, verdict);
    await browser.finish(minute + 9, attempt.id);
    return { kata: attempt.kata, submission, who };
  };
  const first = await sit(learner, 1);
  return {
    ...key,
    instructor,
    learner,
    first,
    sit,
    async classmate(name: string): Promise<Actor> {
      const joined = await learnerIn(cohort);
      await database().account.update({ where: { id: joined.id }, data: { name } });
      return joined;
    },
    addKata: () => addOwnKata(database(), cohort, zebraFolder({ slug: 'okapi-census', title: 'Okapi census' })),
    /** What a sitter gets of a sitting's kata. */
    seen: (minute: number, { kata, submission, who } = first): Promise<string> =>
      at(minute, async () => {
        const hasVerdict = (await visibilityOfSubmission(asViewer(who), submission)).kind === 'shown';
        const hasTask = (await selectKataTexts(who, kata)).kind === 'shown';
        return [hasVerdict && 'verdict', hasTask && 'task'].filter(Boolean).join(' and ') || 'nothing';
      }),
    knows: async (minute: number, who: Actor, kata: string) =>
      (await at(minute, () => selectKata(who, kata))) !== undefined,
    release: (level: ReleaseLevel, kata = slug, by = instructor) => release(by, { ...key, katas: [{ kata, level }] }),
    allow: ({ id }: Actor, over: Partial<NewWindow> = {}) =>
      at(90, () =>
        setWindow(instructor, newWindowSchema.parse({ ...key, for: { account: id }, ...afternoon, ...over })),
      ),
    room: async (minute: number) => (await at(minute, () => selectOptionalRoom(instructor, cohort, slug)))!,
    grade: async (minute: number, { id } = learner) =>
      (await at(minute, () => readGrades(asCohort(cohort)))).learners.get(id)!.grades.find(({ exam }) => exam)!,
  };
}
