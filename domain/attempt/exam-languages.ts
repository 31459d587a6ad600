/** An exam accepts only its course's languages, because a pass in another would earn nothing. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Attempt, Prisma } from '#prisma/generated/client.ts';

/** A course that names no language accepts all. */
export const examLanguages = (kata: Kata, ofCourse: readonly string[] | null): readonly Language[] =>
  ofCourse?.length ? kata.languages.filter((language) => ofCourse.includes(language)) : kata.languages;

/** The languages that an attempt accepts. An ordinary attempt costs no statement. */
export async function readLanguages(
  reading: Pick<Prisma.TransactionClient, 'cohort'>,
  { examCohortId: id }: Pick<Attempt, 'examCohortId'>,
  kata: Kata,
): Promise<readonly Language[]> {
  if (id === null) return kata.languages;
  const { languages } = await reading.cohort.findUniqueOrThrow({ where: { id }, select: { languages: true } });
  return examLanguages(kata, languages);
}
