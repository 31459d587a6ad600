'use client';
/** Where a saved exam leads. They are not `Link`s: only a full navigation asks before it drops unsaved changes. */
import { Button, buttonClass } from '#ui/controls/button.tsx';
import type { ListedKata } from './listed-kata.ts';

interface ExamLinksProps {
  cohort: string;
  kata: ListedKata;
  onWindows(): void;
}

export function ExamLinks({ cohort, kata: { slug, use }, onWindows }: ExamLinksProps) {
  return (
    <p className="flex flex-wrap gap-2">
      <a href={`/cohorts/${cohort}/exams/${slug}`} className={buttonClass()}>
        Room
      </a>
      <a href={`/katas/${slug}?trial=${cohort}`} className={buttonClass()}>
        Try it
      </a>
      <Button aria-haspopup="dialog" onClick={onWindows}>
        Other windows{use?.otherWindows ? ` (${use.otherWindows})` : ''}
      </Button>
    </p>
  );
}
