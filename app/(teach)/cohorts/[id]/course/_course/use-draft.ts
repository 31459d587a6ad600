'use client';
/** The instructor's edits over an assignment's saved terms. If the page refreshes, the other terms show what is saved. */
import { useState } from 'react';
import { defaultTerms, isApplying, termNames } from '#content/course/terms.ts';
import type { Entry, ManagedCourse } from '#server/cohorts/assignment/select-course.ts';
import { useWarningOnUnload } from '#ui/browser/use-unsaved.ts';
import { draftOf, readDraft, type Draft } from './draft.ts';
import type { ListedKata } from './listed-kata.ts';
import { examSuggestions, freeTitle, withClose } from './suggestions.ts';

/** Without an `entry`, the assignment is new, and starts with `firstKata`. */
export function useDraft(
  { entries, zone, nowMs }: ManagedCourse,
  katas: readonly ListedKata[],
  entry?: Entry,
  firstKata = katas[0]!.slug,
) {
  const [slug, setSlug] = useState(entry?.kata ?? firstKata);
  const [edits, setEdits] = useState<Partial<Draft>>({});
  /** What ticking Supervised filled in, and the edits before that. */
  const [filled, setFilled] = useState<{ suggested: Partial<Draft>; before: Partial<Draft> } | null>(null);
  useWarningOnUnload(Object.keys(edits).length > 0);

  // A colleague may delete an own kata while this form is open.
  const kata = katas.find((one) => one.slug === slug) ?? katas[0]!;
  const titles = entries.filter((one) => one.isSet && one.id !== entry?.id).map(({ terms }) => terms.title);
  // If an addition's answer is lost, the next try must have the same title, or it would add another.
  const [firstTitles] = useState(titles);
  const draft = {
    ...draftOf(entry?.terms ?? { ...defaultTerms, title: freeTitle(kata.title, firstTitles) }),
    ...edits,
  };

  function supervise() {
    const suggested = examSuggestions(draft, { kataTitle: kata.title, titles, zone, nowMs });
    setFilled({ suggested, before: edits });
    setEdits({ ...edits, ...suggested, supervised: true });
  }

  /** A look at an exam's fields must not cost homework its title or its dates, so untouched suggestions go. */
  function unsupervised(): Partial<Draft> {
    const kept = termNames.flatMap((name) => {
      const from = filled && edits[name] === filled.suggested[name] ? filled.before : edits;
      return name in from ? [[name, from[name]]] : [];
    });
    return { ...Object.fromEntries(kept), supervised: false };
  }

  return {
    kata,
    draft,
    ...readDraft(draft, kata, titles),
    change(given: Partial<Draft>) {
      if (given.supervised === undefined) setEdits({ ...edits, ...withClose(given, draft, zone) });
      else if (given.supervised) supervise();
      else setEdits(unsupervised());
    },
    /** Katas differ in their languages, and not all can be exams. */
    choose(chosen: string) {
      const other = katas.find((one) => one.slug === chosen)!;
      setSlug(chosen);
      setEdits({
        ...(draft.supervised && !isApplying('supervised', draft, other) ? unsupervised() : edits),
        languages: [],
      });
    },
  };
}
