'use client';
/** The ticks as an instructor has changed them, and their save. */
import { useRouter } from 'next/navigation';
import { startTransition, useState, type SubmitEvent } from 'react';
import { stillHere, useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import { chooseIncidents } from '#server/cohorts/incident/actions.ts';
import type { ChoiceRow } from './choice-table.tsx';

/** Stands among the slugs for all outages of learners' own choice. */
const anyPersonal = 'personal';

export function useTicks(cohort: string, rows: readonly ChoiceRow[], savedPersonal: boolean) {
  const router = useRouter();
  const { send, setRefusal, ...sending } = useSending({ lost: stillHere });
  const [edits, setEdits] = useState<Readonly<Record<string, boolean>>>({});
  const [wasSaved, setWasSaved] = useState(false);
  const shown = rows.map((row) => ({ ...row, ticked: edits[row.slug] ?? row.ticked }));
  const changed = shown.filter(({ ticked }, index) => ticked !== rows[index]!.ticked);
  const personalTicked = edits[anyPersonal] ?? savedPersonal;
  const personal = personalTicked === savedPersonal ? undefined : personalTicked;
  const nowTicked = (state: boolean) => changed.filter(({ ticked }) => ticked === state).map(({ slug }) => slug);
  const tick = (some: readonly { slug: string }[], ticked: boolean) => {
    setEdits({ ...edits, ...Object.fromEntries(some.map(({ slug }) => [slug, ticked])) });
    setWasSaved(false);
    setRefusal(null);
  };
  const choose = (confirmation?: string) =>
    chooseIncidents({ cohort, tick: nowTicked(true), untick: nowTicked(false), personal, confirmation });
  // In one transition, so that the old ticks never show again.
  const finish = () =>
    startTransition(() => {
      router.refresh();
      setEdits((latest) => (latest === edits ? {} : latest));
      setWasSaved(true);
    });
  const save = (event: SubmitEvent) => {
    event.preventDefault();
    send(choose, finish);
  };
  const tickPersonal = (ticked: boolean) => tick([{ slug: anyPersonal }], ticked);
  const dirty = changed.length > 0 || personal !== undefined;
  return { ...sending, shown, personalTicked, dirty, saved: wasSaved && !dirty, tick, tickPersonal, save };
}
