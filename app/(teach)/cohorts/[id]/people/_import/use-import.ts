'use client';
/** Takes a list from its reading to its import. The list and its edits survive errors and reloads. */
import { useCallback, useLayoutEffect, useRef, useState, useEffect } from 'react';
import { bodyTooLarge, isTooLarge } from '#contract/access/body-limits.ts';
import { fileBytesMax, fileTooLarge, textTooLarge, type Choice, type GivenList } from '#contract/roster/row.ts';
import { counted } from '#contract/text/counted.ts';
import { inviteRoster, readRoster } from '#server/cohorts/roster/actions.ts';
import type { Imported } from '#server/cohorts/roster/import-roster.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { openSheet, type Review, type Sheet } from './sheet.ts';

/** State that survives a reload but ends with the tab, because it names people. */
function useKept<Value>(name: string, initial: Value): [Value, (value: Value) => void] {
  const [value, setValue] = useState(initial);
  useEffect(() => {
    const kept = sessionStorage.getItem(name);
    if (kept !== null) setValue(JSON.parse(kept) as Value);
  }, [name]);
  const keep = useCallback(
    (next: Value) => {
      setValue(next);
      try {
        sessionStorage.setItem(name, JSON.stringify(next));
      } catch {
        // If storage is full or forbidden, the state lasts only while the page is open.
      }
    },
    [name],
  );
  return [value, keep];
}

/** What an import did, in a sentence or two. */
function importedWords(
  { added, updated, unlisted, mailed = 0 }: Extract<Imported, { kind: 'done' }>,
  invites: boolean,
): string {
  const people = (count: number) => counted(count, 'person', 'people');
  const parts = [
    added > 0 && `${people(added)} added`,
    updated > 0 && `${people(updated)} updated`,
    unlisted > 0 && `${people(unlisted)} no longer on the list`,
  ].filter(Boolean);
  if (parts.length === 0) return 'No changes. Everyone was already on the list.';
  if (mailed > 0) return `${parts.join(', ')}. Emailing ${people(mailed)}.`;
  const advice = added > 1 ? ' Copy their links and send them out.' : ' Copy their link and send it.';
  return `${parts.join(', ')}.${added > 0 && invites ? advice : ''}`;
}

export type Phase =
  | { kind: 'idle' }
  | { kind: 'reading'; choice: Choice }
  | { kind: 'importing' }
  | { kind: 'refused'; message: string }
  | { kind: 'done'; message: string };

const unreachable = 'Couldn’t reach the server. Nothing was lost. Try again in a moment.';
const failed = (error: unknown) =>
  ({ kind: 'refused', message: isTooLarge(error) ? bodyTooLarge : unreachable }) as const;

async function listOf(what: File | string): Promise<GivenList> {
  if (typeof what === 'string') return { kind: 'text', text: what };
  const bytes = new Uint8Array(await what.arrayBuffer());
  return { kind: 'file', base64: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')) };
}

/** `account` keys what is stored, so that the next user of this browser does not see it. */
export function useImport(cohort: string, account: string, invites: boolean) {
  // Stored apart, because a keystroke need not write the file again.
  const [typed, keepTyped] = useKept(`typed roster ${cohort} ${account}`, '');
  const [list, keepList] = useKept<GivenList | null>(`given roster ${cohort} ${account}`, null);
  const [sheet, keepSheet] = useKept<Sheet | null>(`read roster ${cohort} ${account}`, null);
  const [phase, setPhase] = useState<Phase>({ kind: 'idle' });
  const { refreshNow } = useRefresh();
  // The instructor may edit a row, choose again or start over while the server reads.
  const turn = useRef(0);
  const latest = useRef(sheet);
  useLayoutEffect(() => void (latest.current = sheet), [sheet]);

  const read = useCallback(
    async (given: Promise<GivenList>, file: string | null, choice: Choice) => {
      const own = ++turn.current;
      setPhase({ kind: 'reading', choice });
      const answer = await given.then((list) => readRoster({ cohort, list, choice })).catch(failed);
      if (own !== turn.current) return;
      setPhase(answer.kind === 'read' ? { kind: 'idle' } : answer);
      if (answer.kind !== 'read') return;
      keepSheet(openSheet(file, answer.reading, choice, latest.current ?? undefined));
      keepList(await given);
    },
    [cohort, keepList, keepSheet],
  );

  const give = useCallback(
    (what: File | string) => {
      const isFile = typeof what !== 'string';
      if ((isFile ? what.size : what.length) > fileBytesMax)
        return setPhase({ kind: 'refused', message: isFile ? fileTooLarge : textTooLarge });
      if (!isFile) keepTyped(what);
      void read(listOf(what), isFile ? what.name : null, {});
    },
    [keepTyped, read],
  );

  const choose = (choice: Choice) =>
    list === null
      ? setPhase({
          kind: 'refused',
          message: 'This browser couldn’t keep the list. Start over to choose other columns.',
        })
      : void read(Promise.resolve(list), sheet?.file ?? null, choice);

  const close = (next: Phase = { kind: 'idle' }) => {
    turn.current++;
    keepSheet(null);
    keepList(null);
    setPhase(next);
  };

  const send = async ({ rows, whole, missing, dropped }: Review, mail: boolean) => {
    setPhase({ kind: 'importing' });
    const gone = whole ? missing.map(({ invitation }) => invitation!) : [];
    const emails = dropped.map(({ person }) => person.email);
    const answer = await inviteRoster({ cohort, rows, gone, dropped: emails, mail }).catch(failed);
    if (answer.kind === 'done') {
      keepTyped('');
      close({ kind: 'done', message: importedWords(answer, invites) });
    } else setPhase(answer);
    refreshNow();
  };

  return { typed, sheet, phase, keepTyped, keepSheet, give, choose, close, send };
}
