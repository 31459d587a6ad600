/** Converts an attempt from the server to the props of its page. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import type { AttemptDetail } from '#domain/work/attempt/detail.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import { draftFor, languageFor } from '#ui/draft/prose-language.ts';

const firstLanguage = (kata: Kata): Language | null => kata.languages[0] ?? null;

export function pageAttemptOf(kata: Kata, attempt: AttemptDetail): PageAttempt {
  const { id, mode, number, limitSeconds, contentChanged, hintsOpened, draft, state, exam } = attempt;
  return {
    id,
    mode,
    number,
    limitSeconds,
    contentChanged,
    hintsOpened,
    version: kata.own?.version,
    startedAt: attempt.startedAt.getTime(),
    deadlineAt: attempt.deadlineAt?.getTime() ?? null,
    minutesGranted: attempt.minutesGranted.map(({ minutes, by }) => ({ minutes, by })),
    state: state.kind === 'ended' ? { ...state, endedAt: state.endedAt.getTime() } : state,
    serverNow: attempt.serverNow.getTime(),
    exam: exam && { isTrial: exam.isTrial },
    draft: draft && draftFor(firstLanguage(kata), draft),
  };
}

export const workOf = (kata: Kata, { language, sources, prose }: Work): Work => ({
  language: languageFor(firstLanguage(kata), language),
  sources,
  prose,
});
