'use client';
/** Everyone invited, with their personal links, and everyone who has joined. */
import { Download } from 'lucide-react';
import { useMemo, useState } from 'react';
import { CopyButton } from '#app/(teach)/cohorts/_forms/copy-button.tsx';
import { FindField } from '#app/(teach)/cohorts/_forms/find-field.tsx';
import { useFirst } from '#app/(teach)/cohorts/_panel/use-first.tsx';
import { plainName } from '#contract/roster/compare.ts';
import { mayMatch } from '#contract/roster/matches.ts';
import { awaited, isUnmatched, isUnresolved, type Person } from '#contract/roster/person.ts';
import { Question } from '#ui/controls/ask-first.tsx';
import { buttonClass } from '#ui/controls/button.tsx';
import { LedgerHead } from '#ui/controls/ledger-head.tsx';
import { Told } from '#ui/controls/told.tsx';
import { FollowDeliveries } from '#ui/mail/delivery.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { questionAbout, type LinkChange } from './change-link.tsx';
import { linkLines } from './link-lines.ts';
import { LinkRow } from './link-row.tsx';
import { MailTheRest } from './mailing.tsx';
import { MatchAll } from './match-all.tsx';

const shownAtFirst = 60;
/** From this many people on, typing a name is quicker than scanning the list. */
const findableFrom = 20;

const actionsHeading = <span className="sr-only">Actions</span>;

const hasFailed = ({ mail }: Person): boolean => mail?.state === 'failed';

interface LinksTableProps {
  cohort: string;
  /** As JSON. */
  people: string;
  /** False if a platform is the only way in, so that nobody has a link. */
  invites: boolean;
}

export function LinksTable({ cohort, people: json, invites }: LinksTableProps) {
  const people = useMemo(() => JSON.parse(json) as Person[], [json]);
  const waiting = people.filter(awaited);
  // Unlinked accounts and failures come first, or a long list would hide them.
  const ordered = [
    ...people.filter(isUnresolved),
    ...waiting.toSorted((one, other) => +hasFailed(other) - +hasFailed(one)),
    ...people.filter((person) => !awaited(person) && !isUnresolved(person)),
  ];
  const [find, setFind] = useState('');
  const found = ordered.filter(({ name, email, studentId, username, section }) =>
    plainName([name, email, studentId, username, section].join(' ')).includes(plainName(find)),
  );
  const candidates = (row: Person) => people.filter((learner) => mayMatch(row, learner));
  const roster = { exists: !people.every(isUnmatched), hasList: people.some(({ onPlatform }) => onPlatform), invites };
  const { shown, showAll } = useFirst(found, shownAtFirst);
  const [outcome, setOutcome] = useState<{ message: string } | null>(null);
  const [asked, setAsked] = useState<{ change: LinkChange; person: Person } | null>(null);
  return (
    <section>
      <div className="flex flex-wrap items-center gap-2 border-b border-line-strong pb-2">
        <h2 className="flex-1 whitespace-nowrap">{invites ? 'Personal links' : 'Learners'}</h2>
        {people.length >= findableFrom && (
          <FindField
            label="Find a person"
            className="w-48! max-wide:order-last max-wide:w-full!"
            value={find}
            onType={setFind}
          />
        )}
        <MatchAll cohort={cohort} people={people} onDone={(message) => setOutcome({ message })} />
        {waiting.length > 0 && (
          <>
            <a className={buttonClass({ look: 'ghost' })} href={`/cohorts/${cohort}/people/links.csv`} download>
              <Download {...smallIcon} /> CSV
            </a>
            {waiting.length > 1 && (
              <CopyButton
                text={() => linkLines(window.location.origin, waiting)}
                label={`Copy all ${waiting.length} links`}
              >
                Copy all {waiting.length}
              </CopyButton>
            )}
            <MailTheRest cohort={cohort} people={waiting} onDone={(message) => setOutcome({ message })} />
          </>
        )}
      </div>
      {outcome && (
        <div className="py-2">
          <Told outcome={outcome} />
        </div>
      )}
      <table className="ledger table-fixed">
        <LedgerHead
          className="max-wide:sr-only"
          columns={[
            'Name',
            'Email',
            [invites ? 'Single-use link' : 'Status', 'w-52'],
            [actionsHeading, invites ? 'w-32' : 'w-12'],
          ]}
        />
        <tbody>
          {shown.map((person) => (
            <LinkRow
              key={person.invitation ?? person.account!.id}
              person={person}
              roster={roster}
              mayBeMatched={people.some((learner) => mayMatch(person, learner))}
              onAsk={(change) => setAsked({ change, person })}
            />
          ))}
        </tbody>
      </table>
      <FollowDeliveries deliveries={waiting.map(({ mail }) => mail)} />
      {asked && (
        <Question
          {...questionAbout(asked.change, asked.person, candidates(asked.person))}
          fields={{ cohort, invitation: asked.person.invitation ?? '', account: asked.person.account?.id ?? '' }}
          onClose={() => setAsked(null)}
          onDone={(message) => setOutcome({ message })}
        />
      )}
      {found.length === 0 && <p className="py-3 text-13 text-ink-2">No one matches that.</p>}
      {showAll}
    </section>
  );
}
