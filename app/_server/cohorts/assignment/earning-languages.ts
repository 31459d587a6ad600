/** Which of a kata's languages earn a learner's points. Pure. */
import { takesLanguage, type Assignment } from '#content/course/course.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { assignmentLabel, assignmentsOn, type OwnCourse } from '#domain/work/access/own-courses.ts';

/** "TypeScript or Python". Null if all of the kata's languages earn the assignment's points. */
export function earningWords(assignment: Assignment, { languages }: Kata): string | null {
  const earning = languages.filter((one) => takesLanguage(assignment, one));
  if (earning.length === languages.length) return null;
  // The site may no longer offer the assignment's only language.
  const names = (earning.length > 0 ? earning : assignment.languages).map((one) => languageTraits[one].name);
  return withOr(names);
}

/** The languages that earn points in the most of the kata's assignments: all of them, unless one says otherwise. */
export function bestLanguages(courses: readonly OwnCourse[], { slug, languages }: Kata): Language[] {
  const own = assignmentsOn(courses, slug);
  const count = (language: Language) => own.filter(({ assignment }) => takesLanguage(assignment, language)).length;
  const most = Math.max(...languages.map(count));
  return languages.filter((language) => count(language) === most);
}

/** A warning for each language that earns no points in one of the kata's assignments. */
export function languageWarnings(courses: readonly OwnCourse[], kata: Kata): Partial<Record<Language, string>> {
  const warnings = kata.languages.flatMap((language) => {
    const refusing = assignmentsOn(courses, kata.slug).find(({ assignment }) => !takesLanguage(assignment, language));
    if (refusing === undefined) return [];
    const { course, assignment } = refusing;
    const named = [assignmentLabel(refusing), courses.length > 1 ? course.cohort : null].filter((one) => one !== null);
    const where = named.map((one) => `\u2068${visibleText(one)}\u2069`).join(' in ') || 'your course';
    const { name } = languageTraits[language];
    const advice = kata.languages.some((one) => takesLanguage(assignment, one))
      ? `Use ${earningWords(assignment, kata)}.`
      : `Only ${earningWords(assignment, kata)} does, and it isn’t available right now. Tell your instructor.`;
    return [[language, `${name} earns no points in ${where}. ${advice}`] as const];
  });
  return Object.fromEntries(warnings);
}
