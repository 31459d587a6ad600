/** The katas that an exam's other dates may ask, and which of them each learner has practised. */
import { otherExamsOn, type Assignment, type Course } from '#content/course/course.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { ownKata, type OwnKataRow } from '#content/kata-definition/own-kata.ts';
import { examLanguages } from '#domain/attempt/exam-languages.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { ownKataColumns } from '#domain/kata/own-rows.ts';
import { listReleases } from '#domain/work/access/closed-katas.ts';
import type { CohortReader } from '#domain/work/access/reader.ts';
import { listPractice } from '#domain/work/exam/practice.ts';
import type { LearnerHolder } from './holders.ts';

/** Ours with code, and then the cohort's own that have passed their check. */
async function listCodeKatas({ database, id }: CohortReader): Promise<Kata[]> {
  const own = await database.$queryRaw<OwnKataRow[]>`
    select ${ownKataColumns()} from "OwnKata" k where "cohortId" = ${id}::uuid and version is not null order by name`;
  return [...publicKatas.all.filter(({ languages }) => languages.length > 0), ...own.map(ownKata)];
}

function whyUnfit(kata: Kata, exam: Assignment): string | null {
  if (kata.own?.withdrawn) return 'This kata is withdrawn. Restore it first.';
  return examLanguages(kata, exam).length === 0 ? 'This kata has none of the exam’s languages. Choose another.' : null;
}

/** The kata, or why the exam cannot ask it. Under the cohort's lock, nobody can delete or withdraw it meanwhile. */
export async function findOtherKata(cohort: CohortReader, exam: Assignment, slug: string): Promise<Kata | string> {
  if (!exam.supervised) return 'Only an exam’s other dates can ask another kata.';
  const kata = (await listCodeKatas(cohort)).find((one) => one.slug === slug);
  return kata ? (whyUnfit(kata, exam) ?? kata) : 'Choose one of our coding katas, or one of this cohort’s.';
}

export interface KataChoice {
  slug: string;
  title: string;
  isOwn: boolean;
  /** Whether those who have sat it in this exam may practise it. */
  isReleased: boolean;
  /** The titles of the course's other exams on it. */
  otherExams: readonly string[];
}

/** The exam's usual kata comes first. Those in `asked` stay on the list even if they are no longer fit. */
export async function listKataChoices(
  cohort: CohortReader,
  course: Course,
  exam: Assignment,
  asked: readonly (string | null | undefined)[],
): Promise<KataChoice[]> {
  const [katas, releases] = await Promise.all([listCodeKatas(cohort), listReleases(cohort, exam.id)]);
  const others = katas.filter((one) => one.slug !== exam.kata && (asked.includes(one.slug) || !whyUnfit(one, exam)));
  return [exam.definition, ...others].map(({ slug, title, own }) => ({
    slug,
    title,
    isOwn: own !== undefined,
    isReleased: releases.some(({ kata, level }) => kata === slug && level === 'practice'),
    otherExams: otherExamsOn(course, exam, slug).map((other) => other.title),
  }));
}

/** Slugs. Those that a learner has `passed` are among those that they have `tried`. */
export interface Practised {
  tried: readonly string[];
  passed: readonly string[];
}

/**
 * Everybody could prepare for the exam's usual kata, so only the work since the learner first sat it counts, or else
 * since the class did. Any work on another kata counts.
 */
export async function readPractised(
  cohort: CohortReader,
  exam: Assignment,
): Promise<(one: LearnerHolder) => Practised> {
  const byAccount = Map.groupBy(await listPractice(cohort, exam.id), ({ accountId }) => accountId);
  return ({ id, firstSatMs }) => {
    const since = (moment: 'lastMs' | 'passedMs'): string[] =>
      (byAccount.get(id) ?? [])
        .filter((one) => (one[moment] ?? 0) > (one.kata === exam.kata ? (firstSatMs ?? exam.opensMs!) : 0))
        .map(({ kata }) => kata);
    return { tried: since('lastMs'), passed: since('passedMs') };
  };
}
