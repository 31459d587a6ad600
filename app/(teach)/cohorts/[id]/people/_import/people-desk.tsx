'use client';
/** Shows the links and a box for a list, or the preview of the list that was given. */
import { useMemo, type ReactNode } from 'react';
import type { Person } from '#contract/roster/person.ts';
import { Told } from '#ui/controls/told.tsx';
import { Intake } from './intake.tsx';
import { Preview } from './preview.tsx';
import { reviewSheet } from './sheet.ts';
import { useImport } from './use-import.ts';

interface PeopleDeskProps {
  cohort: string;
  /** Keys the stored edits, so that the next user of this browser does not see them. */
  account: string;
  /** Whether the site can email this cohort's links. */
  mails: boolean;
  /** False if a platform is the only way in. A list then only adds details, such as sections. */
  invites: boolean;
  /** As JSON, like the rows of the board. */
  people: string;
  /** What the page shows while no list is being checked: the links and their side panel. */
  links: ReactNode;
  aside: ReactNode;
}

export function PeopleDesk({ cohort, account, mails, invites, people: json, links, aside }: PeopleDeskProps) {
  const people = useMemo(() => JSON.parse(json) as Person[], [json]);
  const { typed, sheet, phase, keepTyped, keepSheet, give, choose, close, send } = useImport(cohort, account, invites);
  const review = useMemo(() => sheet && reviewSheet(sheet, people), [sheet, people]);

  if (sheet === null || review === null)
    return (
      <>
        {phase.kind === 'done' && (
          <div className="mb-4">
            <Told outcome={phase} />
          </div>
        )}
        <div
          className={
            links ? 'grid grid-cols-[minmax(0,1fr)_20rem] gap-x-12 gap-y-8 max-wide:grid-cols-1' : 'max-w-[48rem]'
          }
        >
          {links}
          <div>
            <section id="add">
              <h2 className="mb-3">{invites ? 'Add people' : 'Add sections and IDs'}</h2>
              <Intake typed={typed} phase={phase} onType={keepTyped} onGiven={give} />
            </section>
            {aside}
          </div>
        </div>
      </>
    );

  const mail = mails && !sheet.withoutMail;
  return (
    <Preview
      sheet={sheet}
      review={review}
      mails={mails}
      invites={invites}
      phase={phase}
      onChange={keepSheet}
      onChoose={choose}
      onImport={() => void send(review, mail)}
      onClose={() => close()}
    />
  );
}
