'use client';
/** A page carries a kata's texts only for the languages in use. These hooks fetch those of another, and keep them. */
import { useEffect, useState } from 'react';
import type { Language } from '#contract/language/languages.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { textsCookieText } from '../props/texts-cookie.ts';
import type { RenderedTexts, TextsByLanguage } from '../props/workbench-props.ts';
import { AwaitedLanguage } from './awaited-language.tsx';

const someRendered = (texts: TextsByLanguage): RenderedTexts | null => Object.values(texts)[0]?.rendered ?? null;

/** Adds what earlier renders carried, so that a switch back needs no connection. Hiding or revealing drops that. */
export function useKeptTexts(carried: TextsByLanguage): TextsByLanguage {
  const [kept, keep] = useState({ carried, all: carried });
  if (kept.carried === carried) return kept.all;
  const alike = (someRendered(kept.all) === null) === (someRendered(carried) === null);
  const all = alike ? { ...kept.all, ...carried } : carried;
  keep({ carried, all });
  return all;
}

/** A refresh may come without the texts, if another tab has changed the cookie or it has expired. */
const askAgainMs = 10_000;

/**
 * What a learner reads in one language. From memory, `texts` is null and only `contract` remains. If the page lacks
 * that language, a refresh fetches it, and `unreachable` says whether that waits for the server. Until then, the learner
 * reads the task that the page has.
 */
export function useTexts(all: TextsByLanguage, language: Language) {
  const { refresh, unreachable } = useRefresh();
  const texts = all[language];
  const lacking = texts === undefined;
  useEffect(() => {
    if (!lacking) return;
    const ask = () => {
      document.cookie = textsCookieText(language);
      refresh();
    };
    ask();
    const asking = setInterval(ask, askAgainMs);
    return () => clearInterval(asking);
  }, [lacking, language, refresh]);
  if (texts) return { texts: texts.rendered, contract: texts.listing, unreachable: false };
  const standIn = someRendered(all);
  const contract = <AwaitedLanguage language={language} failed={unreachable} />;
  return { texts: standIn && { ...standIn, contract }, contract, unreachable };
}
