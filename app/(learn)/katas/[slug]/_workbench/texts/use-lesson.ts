'use client';
/** Which step the task pane shows, and whether its recipe is folded. */
import { useEffect, useState, type ReactNode } from 'react';
import { startsOver } from '#content/attempt/beyond-starter.ts';
import type { SubmissionState } from '#contract/job/progress.ts';
import type { SubmissionRow } from '#contract/job/submit.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Job } from '#ui/job/job.ts';
import type { WorkbenchProps } from '../props/workbench-props.ts';

type Row = Pick<SubmissionRow, 'attempt' | 'language' | 'outcome' | 'lesson' | 'summary'>;

export interface LessonPlace {
  /** The index of the step being written, or the number of steps once all have passed. */
  current: number;
  /**
   * What the newest verdict says of it. `opening`: it shows the failure that the step will mend, and the learner has not
   * tried yet. `relapse`: all steps have passed, but the code fails now.
   */
  news: 'opening' | 'relapse' | null;
}

/** `submissions` are newest first. One that ran no step, such as a syntax error, moves nothing. */
export function placeInLesson(submissions: readonly Row[], language: Language, count: number): LessonPlace {
  const ran = submissions.filter((one) => one.language === language && one.outcome && one.outcome !== 'rejected');
  const last = ran.find((one) => one.outcome === 'passed' || one.lesson);
  if (!last?.lesson) {
    // Only a pass of a part has a summary. After a later attempt, the editor holds that attempt's code.
    const passes = last && !last.summary && last.attempt === ran[0]!.attempt;
    return { current: passes ? count : 0, news: null };
  }
  const { current, opensOnFailure } = last.lesson;
  if (current >= count) return { current: count, news: 'relapse' };
  // Any later verdict takes that failure's place on the page.
  const isShown = last === submissions.find((one) => one.outcome);
  return { current, news: opensOnFailure && isShown ? 'opening' : null };
}

/** By language: the newest submission when the learner last started over. */
type Resets = Partial<Record<Language, string>>;

type Page = Pick<WorkbenchProps, 'attempt' | 'shown' | 'work' | 'texts'>;

/** The learner may have started over before this page opened, and submitted nothing since. */
function resetsBefore({ shown, work, texts }: Page): Resets {
  if (!shown) return {};
  const { id, language, source } = shown.subject;
  const starter = texts[language]?.starters[language];
  const draft = work.sources[language];
  return starter && draft && startsOver(draft, source, starter, language) ? { [language]: id } : {};
}

const recipeKey = 'quorum-dojo:open-recipes';
const recipesMax = 30;

function storedRecipes(): string[] {
  try {
    return localStorage.getItem(recipeKey)?.split(',') ?? [];
  } catch {
    return [];
  }
}

/** Whether the learner has unfolded the recipe with this name. Without storage, that lasts until a reload. */
function useOpenRecipe(name: string): [boolean, (isOpen: boolean) => void] {
  const [names, setNames] = useState<string[]>([]);
  useEffect(() => setNames(storedRecipes()), []);
  const setOpen = (isOpen: boolean) => {
    const next = [...storedRecipes().filter((other) => other !== name), ...(isOpen ? [name] : [])].slice(-recipesMax);
    setNames(next);
    try {
      localStorage.setItem(recipeKey, next.join());
    } catch {}
  };
  return [names.includes(name), setOpen];
}

export interface LessonState extends LessonPlace {
  /** False outside practice, and once all steps have passed. */
  isUnderWay: boolean;
  /** The step's sentence on what to look at, while the verdict shows that failure. Only then can the recipe fold. */
  look: ReactNode;
  isRecipeOpen: boolean;
  setRecipeOpen(isOpen: boolean): void;
}

export function useLesson(
  page: Page,
  { submissions, submission }: { submissions: readonly SubmissionRow[]; submission: Job<SubmissionState> },
  { language, source }: { language: Language; source: string | undefined },
): LessonState {
  const { texts } = page;
  const [resets, setResets] = useState(() => resetsBefore(page));
  const shown = submission.followed?.subject;
  let since = resets[language];
  if (source === texts[language]?.starters[language]) since = submissions[0]?.id;
  // Undo has brought the submitted code back.
  else if (shown?.id === since && shown?.source === source) since = undefined;
  if (since !== resets[language]) setResets({ ...resets, [language]: since });
  const reset = submissions.findIndex(({ id }) => id === since);
  const count = Object.values(texts)[0]?.rendered?.steps.length ?? 0;
  const place = placeInLesson(reset === -1 ? submissions : submissions.slice(0, reset), language, count);
  const look = place.news === 'opening' ? texts[language]?.rendered?.steps[place.current]?.look : undefined;
  const [isRecipeOpen, setRecipeOpen] = useOpenRecipe(`${page.attempt?.id} ${place.current}`);
  return { ...place, isUnderWay: count > 0 && place.current < count, look, isRecipeOpen, setRecipeOpen };
}
