/** Which of a kata's languages earn a learner's points. Pure. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { setting, type OwnCourse } from './own-course.ts';

const earnsIn = ({ languages }: OwnCourse, language: Language): boolean => languages?.includes(language) ?? true;

/** "TypeScript or Python". Null if all of the kata's languages earn points in this course. */
export function earningWords(course: OwnCourse, { languages }: Kata): string | null {
  const earning = languages.filter((one) => earnsIn(course, one));
  if (earning.length === languages.length) return null;
  // The site may no longer offer the course's only language.
  const names = (earning.length > 0 ? earning : course.languages!).map((one) => languageTraits[one].name);
  return new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(names);
}

/** The languages that earn points in the most of the learner's cohorts: all of them, unless a course says otherwise. */
export function bestLanguages(courses: readonly OwnCourse[], { slug, languages }: Kata): Language[] {
  const count = (language: Language) => setting(courses, slug).filter((one) => earnsIn(one, language)).length;
  const most = Math.max(...languages.map(count));
  return languages.filter((language) => count(language) === most);
}

/** A warning for each language that earns no points in one of the cohorts that set the kata. */
export function languageWarnings(courses: readonly OwnCourse[], kata: Kata): Partial<Record<Language, string>> {
  const warnings = kata.languages.flatMap((language) => {
    const course = setting(courses, kata.slug).find((one) => !earnsIn(one, language));
    if (course === undefined) return [];
    const where = courses.length > 1 ? `\u2068${visibleText(course.cohort)}\u2069` : 'your course';
    const { name } = languageTraits[language];
    const advice = kata.languages.some((one) => earnsIn(course, one))
      ? `Use ${earningWords(course, kata)}.`
      : `Only ${earningWords(course, kata)} does, and it isn’t available right now. Tell your instructor.`;
    return [[language, `${name} earns no points in ${where}. ${advice}`] as const];
  });
  return Object.fromEntries(warnings);
}
