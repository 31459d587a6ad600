/** Converts the server's record of an attempt to the props of its page. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { AttemptDetail } from '#server/attempt/queries.ts';
import type { PageAttempt } from '#ui/attempt/page-attempt.ts';
import { languageFor } from '#ui/draft/prose-language.ts';

const firstLanguage = (kata: Kata): Language | null => kata.languages[0] ?? null;

export function pageAttemptOf(kata: Kata, attempt: AttemptDetail): PageAttempt {
  const { id, mode, number, limitSeconds, contentChanged, hintsOpened, draft, state } = attempt;
  return {
    id,
    mode,
    number,
    limitSeconds,
    contentChanged,
    hintsOpened,
    startedAt: attempt.startedAt.getTime(),
    deadlineAt: attempt.deadlineAt?.getTime() ?? null,
    minutesGranted: attempt.minutesGranted.map(({ minutes, by }) => ({ minutes, by })),
    state: state.kind === 'ended' ? { ...state, endedAt: state.endedAt.getTime() } : state,
    serverNow: attempt.serverNow.getTime(),
    draft: draft && {
      revision: draft.revision,
      tab: draft.tab,
      savedAt: draft.savedAt.getTime(),
      content: { language: languageFor(firstLanguage(kata), draft.language), source: draft.source, prose: draft.prose },
    },
  };
}

export const workOf = (kata: Kata, { language, sources, prose }: Work): Work => ({
  language: languageFor(firstLanguage(kata), language),
  sources,
  prose,
});
