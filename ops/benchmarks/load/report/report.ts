/** The figures in words. */
import { languageTraits } from '#contract/language/languages.ts';
import type { LessonFigures } from '../lesson.ts';
import type { LoadFigures } from '../measure-load.ts';
import { shareOfServerRuns } from '../people/habits.ts';
import { costSections } from './costs.ts';
import { besideSections, lessonSections } from './lesson.ts';

export function report(figures: LoadFigures): string {
  const lesson = figures.waits ? lessonSections(figures as LessonFigures) : [];
  const beside = figures.beside ? besideSections(figures.beside) : [];
  const sections = [headLines(figures), ...lesson, ...beside, ...costSections(figures)];
  return sections.flatMap((lines) => (lines.length > 0 ? [lines.join('\n')] : [])).join('\n\n');
}

function headLines(figures: LoadFigures): string[] {
  const { learners, seconds, seed, habits, language, katas, machines, machine } = figures;
  const who = `${learners} ${learners === 1 ? 'learner' : 'learners'} for ${seconds} s, seed ${seed}, ${habits} habits`;
  const noFiles = 'Chromium was not found, so nobody fetched scripts, styles or fonts. Install it for full figures.';
  const share = shareOfServerRuns(language);
  return [
    ...(figures.waits ? [who] : []),
    `${languageTraits[language].name}: ${katas.join(', ')}`,
    machine,
    ...(machines > 1 ? [`${machines} sites and ${machines} workers share this machine and one database.`] : []),
    share === 1
      ? 'The server plays every run and every replay.'
      : `The server plays every replay. We assume that ${100 * share} % of runs reach it too, such as those with syntax errors.`,
    ...(figures.fetchesFiles ? [] : [noFiles]),
  ];
}
