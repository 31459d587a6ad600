'use client';
/** The folders from which to start a kata. */
import { Download } from 'lucide-react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Disclosure, panelItem } from '#ui/controls/disclosure.tsx';
import { smallIcon } from '#ui/signs/icon.ts';

const label = 'Download an example to start from';

export function ExamplesMenu({ cohort, katas }: { cohort: string; katas: readonly Pick<Kata, 'slug' | 'title'>[] }) {
  return (
    <Disclosure
      label={label}
      look={buttonClass({})}
      // On a phone the button may be anywhere in its row, so the panel spans the page.
      className="max-wide:static"
      width="min-w-full max-wide:inset-x-4 max-wide:top-auto max-wide:min-w-0"
      button={
        <>
          <Download {...smallIcon} /> {label}
        </>
      }
    >
      <a href={`/cohorts/${cohort}/katas/counter.zip`} download className={panelItem}>
        A small counter
      </a>
      {katas.map(({ slug, title }) => (
        <a key={slug} href={`/cohorts/${cohort}/examples/${slug}`} download className={panelItem}>
          {title}
        </a>
      ))}
    </Disclosure>
  );
}
