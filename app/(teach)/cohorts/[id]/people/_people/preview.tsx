'use client';
/** Previews a roster before anyone is invited: what to fix, who is new, and who is missing. */
import { ChevronDown, FileText } from 'lucide-react';
import { type KeyboardEvent, useLayoutEffect, useRef } from 'react';
import { visibleText } from '../../../../../../content/words/visible-text.ts';
import { legacyEncodings } from '../../../../../_server/roster/row.ts';
import type { LegacyEncoding } from '../../../../../_server/roster/row.ts';
import { Button } from '../../../../../_ui/button.tsx';
import { icon, smallIcon } from '../../../../../_ui/icon.ts';
import { isShortcut } from '../../../../../_ui/shell/shortcut.ts';
import { MendList } from './mend-list.tsx';
import { MissingPeople } from './missing-people.tsx';
import { MovedPeople } from './moved-people.tsx';
import { ReadyTable } from './ready-table.tsx';
import type { Review, Sheet } from './sheet.ts';

interface PreviewProps {
  sheet: Sheet;
  review: Review;
  busy: boolean;
  refusal: string | null;
  onChange: (sheet: Sheet) => void;
  /** Null if the file is no longer available, as after a reload. */
  onEncoding: ((encoding: LegacyEncoding) => void) | null;
  onImport: () => void;
  onClose: () => void;
}

const people = (count: number) => (count === 1 ? '1 person' : `${count} people`);

export function Preview({ sheet, review, busy, refusal, onChange, onEncoding, onImport, onClose }: PreviewProps) {
  const { problems, bad, rows, states, moved, missing, whole } = review;
  const box = useRef<HTMLElement>(null);
  const begin = () => box.current?.querySelector<HTMLElement>('[aria-invalid=true], [data-import]')?.focus();
  // Runs before paint, so that Ctrl+Enter works as soon as the preview shows.
  useLayoutEffect(begin, []);
  const send = () => {
    if (bad > 0) begin();
    else if (!busy && rows.length > 0) onImport();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (isShortcut(event.nativeEvent, 'Ctrl+Enter')) send();
  };
  return (
    <section ref={box} className="max-w-[64rem]" aria-labelledby="preview" onKeyDown={onKeyDown}>
      <div className="side-head">
        <h2 id="preview">Preview</h2>
        <span role="status" className="text-12 text-ink-3">
          {rows.length} ready{bad > 0 && `, ${bad === 1 ? '1 row' : `${bad} rows`} to fix`}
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
        <p>{sheet.how}</p>
        {sheet.guessed && onEncoding && <EncodingChoice chosen={sheet.guessed} onChoose={onEncoding} />}
      </div>
      {sheet.mend.length > 0 && (
        <MendList rows={sheet.mend} problems={problems} onChange={(mend) => onChange({ ...sheet, mend })} />
      )}
      {moved.length > 0 && (
        <MovedPeople
          moved={moved}
          namesakes={sheet.namesakes}
          onChange={(namesakes) => onChange({ ...sheet, namesakes })}
        />
      )}
      {states.length > 0 && <ReadyTable states={states} />}
      {missing.length > 0 && (
        <MissingPeople missing={missing} whole={whole} onChoose={(chosen) => onChange({ ...sheet, whole: chosen })} />
      )}
      <footer className="mt-6 flex flex-wrap items-center gap-3 border-t border-line-strong pt-3">
        <p role="status" className={`flex-1 ${refusal ? 'text-shu' : 'text-ink-2'}`}>
          {refusal ??
            (bad > 0
              ? `Fix or skip ${bad === 1 ? '1 row' : `${bad} rows`} first.`
              : 'Each new person gets a link for you to send them.')}
        </p>
        <Button
          look="primary"
          size="big"
          data-import
          aria-disabled={busy || bad > 0 || rows.length === 0}
          onClick={send}
        >
          {busy ? 'Importing' : `Import ${people(rows.length)}`}{' '}
          <kbd className="max-wide:hidden" translate="no">
            Ctrl ↵
          </kbd>
        </Button>
      </footer>
    </section>
  );
}

function EncodingChoice({
  chosen,
  onChoose,
}: {
  chosen: LegacyEncoding;
  onChoose: (encoding: LegacyEncoding) => void;
}) {
  return (
    <label className="mt-2 flex flex-wrap items-center gap-2">
      Characters look wrong? Read the file as
      <span className="select">
        <select value={chosen} onChange={({ target }) => onChoose(target.value as LegacyEncoding)}>
          {Object.entries(legacyEncodings).map(([encoding, name]) => (
            <option key={encoding} value={encoding}>
              {name}
            </option>
          ))}
        </select>
        <ChevronDown {...smallIcon} />
      </span>
    </label>
  );
}
