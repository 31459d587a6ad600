/** A page carries the texts of its own language. This cookie asks for those of one more. Pure. */
import type { Language } from '#contract/language/languages.ts';

export const textsCookie = 'workbench-texts';

/** What to assign to document.cookie. It expires, so that one look at a language does not enlarge every later page. */
export const textsCookieText = (language: Language): string =>
  `${textsCookie}=${language}; path=/katas; max-age=3600; samesite=lax`;
