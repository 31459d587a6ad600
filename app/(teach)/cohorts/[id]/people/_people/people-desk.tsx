'use client';
/** Turns a list into invitations: reads it, shows it for checking, and imports it. Edits survive errors and reloads. */
import { type ReactNode, useCallback, useMemo, useRef, useState } from 'react';
import { bodyTooLarge, isTooLarge } from '../../../../../../contract/access/body-limits.ts';
import { inviteRoster, readRoster } from '../../../../../_server/roster/actions.ts';
import type { Person } from '../../../../../_server/roster/person.ts';
import { fileBytesMax, fileTooLarge, textTooLarge } from '../../../../../_server/roster/row.ts';
import type { GivenList, LegacyEncoding } from '../../../../../_server/roster/row.ts';
import { Told } from '../../../../../_ui/told.tsx';
import { useRefresh } from '../../../../../_ui/use-refresh.ts';
import { importedWords } from './imported-words.ts';
import { Intake } from './intake.tsx';
import { Preview } from './preview.tsx';
import { openSheet, reviewSheet } from './sheet.ts';
import type { Sheet } from './sheet.ts';
import { useKept } from './use-kept.ts';

interface PeopleDeskProps {
  cohort: string;
  /** Keys the stored edits, so that the next user of this browser does not see them. */
  account: string;
  /** As JSON, like the rows of the board. */
  people: string;
  /** What the page shows while no list is being checked: the links and their side panel. */
  links: ReactNode;
  aside: ReactNode;
}

const unreachable = 'Couldn’t reach the server. Nothing was lost. Try again in a moment.';

async function listOf(what: File | string, encoding?: LegacyEncoding): Promise<GivenList> {
  if (typeof what === 'string') return { kind: 'text', text: what };
  const bytes = new Uint8Array(await what.arrayBuffer());
  return { kind: 'file', base64: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')), encoding };
}

export function PeopleDesk({ cohort, account, people: json, links, aside }: PeopleDeskProps) {
  const people = useMemo(() => JSON.parse(json) as Person[], [json]);
  const [{ typed, sheet }, keep] = useKept<{ typed: string; sheet: Sheet | null }>(`people ${cohort} ${account}`, {
    typed: '',
    sheet: null,
  });
  const [busy, setBusy] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const [done, setDone] = useState<{ message: string } | null>(null);
  const file = useRef<File | null>(null);
  const { refreshNow } = useRefresh();

  /** Calls the server. A refusal shows its message and changes nothing else. */
  const ask = useCallback(
    async <Answer extends { kind: string }>(answer: Promise<Answer | { kind: 'refused'; message: string }>) => {
      setBusy(true);
      setRefusal(null);
      setDone(null);
      const answered = await answer.catch((error: unknown) => ({
        kind: 'refused' as const,
        message: isTooLarge(error) ? bodyTooLarge : unreachable,
      }));
      setBusy(false);
      if (answered.kind !== 'refused') return answered as Answer;
      setRefusal((answered as { message: string }).message);
      return null;
    },
    [],
  );

  const read = useCallback(
    async (what: File | string, encoding?: LegacyEncoding) => {
      const isFile = typeof what !== 'string';
      if ((isFile ? what.size : what.length) > fileBytesMax) return setRefusal(isFile ? fileTooLarge : textTooLarge);
      const answer = await ask(listOf(what, encoding).then((list) => readRoster({ cohort, list })));
      if (answer?.kind !== 'read') return;
      file.current = isFile ? what : null;
      keep({ typed: isFile ? typed : what, sheet: openSheet(isFile ? what.name : null, answer.reading, people) });
    },
    [ask, cohort, keep, people, typed],
  );
  const onGiven = useCallback((what: File | string) => void read(what), [read]);

  if (sheet === null)
    return (
      <>
        {done && (
          <div className="mb-4">
            <Told outcome={done} />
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
              <h2 className="mb-3">Add people</h2>
              <Intake
                typed={typed}
                busy={busy}
                refusal={refusal}
                onType={(text) => keep({ typed: text, sheet })}
                onGiven={onGiven}
              />
            </section>
            {aside}
          </div>
        </div>
      </>
    );

  const review = reviewSheet(sheet, people);
  const onImport = async () => {
    const { rows, whole, missing } = review;
    const gone = whole ? missing.map(({ invitation }) => invitation) : [];
    const answer = await ask(inviteRoster({ cohort, rows, gone }));
    if (answer?.kind !== 'done') return refreshNow();
    keep({ typed: '', sheet: null });
    setDone({ message: importedWords(answer) });
    refreshNow();
  };
  const chosen = file.current;
  return (
    <Preview
      // A file read again in another encoding is another list.
      key={`${sheet.file} ${sheet.guessed}`}
      sheet={sheet}
      review={review}
      busy={busy}
      refusal={refusal}
      onChange={(next) => keep({ typed, sheet: next })}
      onEncoding={chosen && ((encoding) => void read(chosen, encoding))}
      onImport={() => void onImport()}
      onClose={() => {
        setRefusal(null);
        keep({ typed, sheet: null });
      }}
    />
  );
}
