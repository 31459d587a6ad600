'use client';
import { useEffect } from 'react';
import type { Language } from '../../../../contract/languages.ts';
import { useRefresh } from '../../../_ui/use-refresh.ts';
import { textsCookieText } from './texts-cookie.ts';
import type { RenderedTexts, WorkbenchProps } from './workbench-props.ts';

/**
 * The kata's texts in one language, or null while they are hidden. If the page lacks them, a refresh fetches them.
 * Until then, which may be long offline, the learner reads the prompt that the page has, and the plain contract.
 */
export function useTexts({ texts, contracts }: WorkbenchProps, language: Language): RenderedTexts | null {
  const { refresh } = useRefresh();
  const standIn = texts[language] ? undefined : Object.values(texts)[0];
  const lacking = standIn !== undefined;
  useEffect(() => {
    if (!lacking) return;
    document.cookie = textsCookieText(language);
    refresh();
  }, [lacking, language, refresh]);
  if (!lacking) return texts[language] ?? null;
  const contract = (
    <pre tabIndex={0} translate="no">
      <code translate="no">{contracts[language]}</code>
    </pre>
  );
  return { ...standIn, contract };
}
