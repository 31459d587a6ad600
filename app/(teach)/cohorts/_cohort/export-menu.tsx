'use client';
/** A cohort's gradebook, and below it the data behind the grades. */
import { Download, Sheet } from 'lucide-react';
import { useState } from 'react';
import { checkGradebook, type Checked } from '#server/summaries/gradebook/actions.ts';
import type { GradebookFile } from '#server/summaries/gradebook/files.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Disclosure, panelItem } from '#ui/controls/disclosure.tsx';
import { icon, smallIcon } from '#ui/signs/icon.ts';
import { GradebookCaveats } from './gradebook-caveats.tsx';

const otherLayouts: Record<Exclude<GradebookFile, 'gradebook.xlsx'>, string> = {
  'gradebook.csv': 'as CSV',
  'gradebook-canvas.csv': 'for Canvas',
  'gradebook-moodle.csv': 'for Moodle',
  'gradebook-brightspace.csv': 'for Brightspace',
};

const rawFiles = { attempts: 'Attempts', submissions: 'Submissions' };

const unchecked: Checked = { kind: 'refused', message: 'Couldn’t check the grades. Reload the page and try again.' };

/** An archived cohort shows no work, so it has no raw data. */
export function ExportMenu({ cohort, archived, linked }: { cohort: string; archived: boolean; linked?: boolean }) {
  const [checked, setChecked] = useState<Checked | null>(null);
  // In Moodle, one import would override every grade that we send later.
  const sendsGrades = checked?.kind === 'found' ? checked.sendsGrades : linked;
  const layouts = Object.entries(otherLayouts).filter(([name]) => name === 'gradebook.csv' || !sendsGrades);
  const file = (name: string) => ({ href: `/cohorts/${cohort}/export/${name}`, download: true });
  return (
    <Disclosure
      label="Export"
      look={buttonClass({}, 'w-full')}
      // On a phone the button may be anywhere in its row, so the panel spans the page.
      className="max-wide:static"
      width="w-80 max-wide:inset-x-4 max-wide:top-auto max-wide:w-auto"
      onOpen={() => void checkGradebook({ cohort }).then(setChecked, () => setChecked(unchecked))}
      button={
        <>
          <Download {...smallIcon} /> Export
        </>
      }
    >
      <a {...file('gradebook.xlsx')} className={panelItem}>
        <Sheet {...icon} />
        <span>
          <b>Gradebook</b> as Excel workbook
        </span>
      </a>
      <ul>
        {layouts.map(([name, words]) => (
          <li key={name}>
            <a {...file(name)} className={`${panelItem} pl-8!`}>
              Gradebook {words}
            </a>
          </li>
        ))}
      </ul>
      <GradebookCaveats checked={checked} />
      {!archived && (
        <ul aria-label="Raw data" className="mt-2 border-t border-line pt-2 text-ink-2">
          {Object.entries(rawFiles).map(([name, title]) => (
            <li key={name}>
              <a {...file(`${name}.csv`)} className={`${panelItem} pl-8!`}>
                {title} as CSV
              </a>
            </li>
          ))}
        </ul>
      )}
    </Disclosure>
  );
}
