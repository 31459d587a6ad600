'use client';
/** Matches every learner in a linked cohort whose address is on the roster, once the instructor has seen them. */
import { useMemo } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { matchesByAddress } from '#contract/roster/matches.ts';
import type { Person } from '#contract/roster/person.ts';
import { counted } from '#contract/text/counted.ts';
import { matchAllByForm } from '#server/cohorts/roster/actions.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';

interface MatchAllProps {
  cohort: string;
  people: readonly Person[];
  onDone: (message: string) => void;
}

export function MatchAll({ cohort, people, onDone }: MatchAllProps) {
  const matches = useMemo(() => matchesByAddress(people).filter(({ learner }) => learner.link), [people]);
  if (matches.length === 0) return null;
  const pairs = matches.map(({ row, learner }) => `${row.invitation}/${learner.account!.id}`).join(' ');
  return (
    <AskFirst
      label="Match all by address"
      question={`Match ${counted(matches.length, 'learner')} to the roster?`}
      yes="Match"
      action={matchAllByForm}
      fields={{ cohort, pairs }}
      onDone={onDone}
    >
      <p>
        Each gets the section and student ID of the row with their address, and their grades go to that row on the
        platform. Anyone can type an address, so check the names.
      </p>
      <ul className="lines max-h-64 overflow-y-auto" tabIndex={0} aria-label="Matches">
        {matches.map(({ row, learner }) => (
          <li key={row.invitation} className="block! py-1">
            <bdi className="font-medium text-ink">{visibleText(learner.name)}</bdi>
            {learner.name !== row.name && (
              <>
                {' '}
                as <bdi className="font-medium text-ochre">{visibleText(row.name)}</bdi>
              </>
            )}
            <bdi className="block text-12">
              {visibleText(row.email)}
              {learner === row &&
                learner.account!.email !== row.email &&
                `, joined as ${visibleText(learner.account!.email)}`}
            </bdi>
          </li>
        ))}
      </ul>
    </AskFirst>
  );
}
