'use client';
/** Previews a roster before anyone is invited: which columns were read, what to fix, who is new, and who is missing. */
import { FileText } from 'lucide-react';
import { useLayoutEffect, useRef, useState, type KeyboardEvent } from 'react';
import { Checkbox } from '#app/(teach)/cohorts/_forms/checkbox.tsx';
import { visibleText } from '#content/words/visible-text.ts';
import type { Choice } from '#contract/roster/row.ts';
import { counted } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { icon } from '#ui/signs/icon.ts';
import { AddressQuestion } from './address-question.tsx';
import { ColumnChoice } from './column-choice.tsx';
import { ListedSections } from './listed-sections.tsx';
import { MissingPeople } from './missing-people.tsx';
import { PreviewRows } from './preview-rows.tsx';
import type { Review, Sheet } from './sheet.ts';
import type { Phase } from './use-import.ts';

interface PreviewProps {
  sheet: Sheet;
  review: Review;
  /** Whether the site can email the links. */
  mails: boolean;
  invites: boolean;
  phase: Phase;
  onChange: (sheet: Sheet) => void;
  onChoose: (choice: Choice) => void;
  onImport: () => void;
  onClose: () => void;
}

export function Preview({ sheet, review, mails, invites, phase, onChange, onChoose, onImport, onClose }: PreviewProps) {
  const pending = phase.kind === 'reading' ? phase.choice : null;
  const importing = phase.kind === 'importing';
  const refusal = phase.kind === 'refused' ? phase.message : null;
  const { reading } = sheet;
  const { mend, aside, bad, rows, dropped } = review;
  const asks = reading.layout?.taken.email === null;
  const box = useRef<HTMLElement>(null);
  const focus = (...selectors: string[]) =>
    selectors
      .map((selector) => box.current?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus();
  // An object, so that asking for the same row again moves the focus again.
  const [wanted, setWanted] = useState<{ row: number } | null>(null);
  // Runs before paint, so that Ctrl+Enter works as soon as the preview shows.
  useLayoutEffect(() => focus('[role=group]', '[aria-invalid=true]', '[data-import]'), [asks]);
  useLayoutEffect(() => {
    if (wanted) focus(`[data-row="${wanted.row}"] [aria-invalid=true]`, `[data-row="${wanted.row}"] input`);
  }, [wanted]);

  const blocked = importing || pending !== null || bad > 0 || rows.length + dropped.length === 0;
  const send = () => {
    const first = mend.find(({ outcome }) => outcome.kind === 'problem');
    if (first) setWanted({ row: first.row.row });
    else if (asks) focus('[role=group]');
    else if (!blocked) onImport();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isShortcut(event.nativeEvent, 'Ctrl+Enter')) send();
  };
  const setAside = aside.filter(({ outcome }) => outcome.kind === 'skipped').length;
  const tally = [
    `${rows.length} ready`,
    bad > 0 && `${counted(bad, 'row')} to fix`,
    setAside > 0 && `${setAside} set aside`,
  ];
  const newcomers = [...mend, ...aside, ...review.ready].filter(
    ({ outcome }) => outcome.kind === 'ready' && outcome.state === 'new',
  ).length;
  const emailed = sheet.withoutMail || newcomers === 0 ? 'No one' : counted(newcomers, 'person', 'people');
  const next = asks
    ? 'Choose the email column first.'
    : bad > 0
      ? `Fix or skip ${counted(bad, 'row')} first.`
      : mails
        ? `${emailed} will be emailed.`
        : invites
          ? 'Each new person gets a link for you to send them.'
          : 'Nobody is invited. Learners still join from the platform.';
  const verb =
    rows.length === 0 && dropped.length > 0 ? 'Update the list' : `Import ${counted(rows.length, 'person', 'people')}`;
  const choosing = { choice: pending ?? sheet.choice, onChoose };
  return (
    <section ref={box} className="max-w-[64rem]" aria-labelledby="preview" onKeyDown={onKeyDown}>
      <div className="side-head">
        <h2 id="preview">Preview</h2>
        <span role="status" className="text-12 text-ink-3">
          {pending ? 'Reading' : tally.filter(Boolean).join(', ')}
        </span>
      </div>
      <div className="my-3 text-13 text-ink-2">
        <p className="flex items-center gap-2">
          <FileText {...icon} />
          <b className="flex-1 wrap-anywhere text-ink">
            <bdi>{sheet.file === null ? 'Pasted list' : visibleText(sheet.file)}</bdi>
          </b>
          <Button look="ghost" onClick={onClose}>
            Start over
          </Button>
        </p>
        <p>{reading.how}</p>
      </div>
      <ColumnChoice reading={reading} {...choosing} />
      {asks && <AddressQuestion layout={reading.layout!} {...choosing} />}
      <ListedSections rows={rows} />
      <PreviewRows
        sheet={sheet}
        review={review}
        wanted={wanted?.row ?? null}
        onWant={(row) => setWanted({ row })}
        onChange={onChange}
      />
      {!asks && <MissingPeople review={review} onChoose={(whole) => onChange({ ...sheet, whole })} />}
      {mails && newcomers > 0 && (
        <label className="mt-6 flex items-start gap-2 max-wide:py-2">
          <Checkbox
            className="mt-0.5"
            checked={!sheet.withoutMail}
            onTick={(on) => onChange({ ...sheet, withoutMail: !on })}
          />
          Email each new person their link
        </label>
      )}
      <footer className="mt-6 flex flex-wrap items-center gap-3 border-t border-line-strong pt-3">
        <p role="status" className={`flex-1 ${refusal ? 'text-shu' : 'text-ink-2'}`}>
          {refusal ?? next}
        </p>
        <Button look="primary" size="big" data-import aria-disabled={blocked} onClick={send}>
          {importing ? 'Importing' : verb}{' '}
          <kbd className="max-wide:hidden" translate="no">
            Ctrl ↵
          </kbd>
        </Button>
      </footer>
    </section>
  );
}
