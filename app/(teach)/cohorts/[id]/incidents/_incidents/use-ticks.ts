'use client';
/** The ticks as an instructor has changed them, and their save. */
import { useRouter } from 'next/navigation';
import { startTransition, useState } from 'react';
import type { Preview } from '#contract/teaching/point-changes.ts';
import { chooseIncidents } from '#server/cohorts/incident/actions.ts';
import type { ChoiceRow } from './choice-table.tsx';
import { useSending } from './use-sending.ts';

/** Stands among the slugs for all outages of learners' own choice. */
const anyPersonal = 'personal';

export function useTicks(cohort: string, rows: readonly ChoiceRow[], savedPersonal: boolean) {
  const router = useRouter();
  const { pending, refusal, send, clear } = useSending();
  const [edits, setEdits] = useState<Readonly<Record<string, boolean>>>({});
  const [wasSaved, setWasSaved] = useState(false);
  const [preview, setPreview] = useState<Preview | null>(null);
  const shown = rows.map((row) => ({ ...row, ticked: edits[row.slug] ?? row.ticked }));
  const changed = shown.filter(({ ticked }, index) => ticked !== rows[index]!.ticked);
  const personalTicked = edits[anyPersonal] ?? savedPersonal;
  const personal = personalTicked === savedPersonal ? undefined : personalTicked;
  const nowTicked = (state: boolean) => changed.filter(({ ticked }) => ticked === state).map(({ slug }) => slug);
  const tick = (slugs: readonly string[], ticked: boolean) => {
    setEdits({ ...edits, ...Object.fromEntries(slugs.map((slug) => [slug, ticked])) });
    setWasSaved(false);
    clear();
  };
  const save = (confirmation?: string) =>
    send(async () => {
      const choice = { cohort, tick: nowTicked(true), untick: nowTicked(false), personal, confirmation };
      const answer = await chooseIncidents(choice).catch((error: unknown) => {
        // The dialog would cover the error.
        setPreview(null);
        throw error;
      });
      setPreview('preview' in answer ? answer.preview : null);
      if (answer.kind === 'refused') return 'preview' in answer ? null : answer.message;
      // In one transition, so that the old ticks never show again.
      startTransition(() => {
        router.refresh();
        setEdits((latest) => (latest === edits ? {} : latest));
        setWasSaved(true);
      });
      return null;
    });
  const dirty = changed.length > 0 || personal !== undefined;
  return {
    shown,
    personalTicked,
    dirty,
    saved: wasSaved && !dirty,
    pending,
    refusal,
    preview,
    tick,
    tickPersonal: (ticked: boolean) => tick([anyPersonal], ticked),
    save,
    decline: () => setPreview(null),
  };
}
