'use client';
/** Leads from the start page to the workbench. A new attempt ends open practice or overtime, so that is saved first. */
import { useRouter } from 'next/navigation';
import { useState } from 'react';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { useStart } from '#ui/attempt/start/use-start.ts';
import type { Begun } from '#ui/attempt/use-attempt.ts';
import { unsavedWords } from '#ui/draft/unsaved-words.ts';
import type { WorkbenchProps } from './props/workbench-props.ts';
import type { WorkbenchState } from './use-workbench.ts';

/** Resolves to the reason if some work is still unsaved. */
export async function saveBeforeStart({ jobs, solution: { draft } }: WorkbenchState): Promise<string | null> {
  // A submission that the start overtook would land in the new attempt.
  const [sync] = await Promise.all([draft.flush(), jobs.settled()]);
  return sync.kind === 'ended' ? null : unsavedWords(sync);
}

export function useSavedStart(page: WorkbenchProps, workbench: WorkbenchState) {
  const {
    controls,
    solution: { draft },
  } = workbench;
  const router = useRouter();
  const continues = page.about && controls.phase === 'open';
  // Open practice recovers its own unsaved text, so none of that is left behind.
  const earlier = page.attempts.filter(({ id }) => !continues || id !== page.attempt?.id);
  const start = useStart(page.account, earlier, controls, page.actions);
  const [savingFor, setSavingFor] = useState<Mode | null>(null);

  const begin = async (mode: Mode, language: Language | null) => {
    const resumes = continues && mode === 'practice' && !page.kata.own?.offersNewer;
    setSavingFor(mode);
    if (continues && draft.stage === 'unopened') await draft.open();
    const unsaved = resumes ? null : await saveBeforeStart(workbench);
    setSavingFor(null);
    if (unsaved !== null) return controls.refuse(unsaved);
    if (resumes && language) draft.show(language);
    const onBegun = (begun: Begun) => {
      if (begun.id !== page.attempt?.id) start.behind.carry(begun);
      const address = workbenchAddress(page, language);
      // After `history.replaceState`, Next may reload the whole page.
      if (address !== location.href) router.replace(address, { scroll: false });
    };
    await controls.start(mode, onBegun, language ?? undefined);
  };
  return { ...start, begin, continues, starting: controls.starting ?? savingFor };
}

/** The present address, without the parameters that ask for the start page. */
function workbenchAddress({ asked, work, attempt }: WorkbenchProps, language: Language | null): string {
  const address = new URL(location.pathname + location.search, location.origin);
  address.searchParams.delete('about');
  address.searchParams.delete('start');
  // The editor takes its language from the address until the attempt has a draft.
  const isUsual = !attempt?.draft && language === (asked.language ?? work.language);
  if (language && !isUsual) address.search = `?language=${language}`;
  return address.href;
}
