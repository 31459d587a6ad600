'use client';
/** A field for a remark or for reasons, with the reviewer's saved remarks at hand. */
import { X } from 'lucide-react';
import { useId, useLayoutEffect, useRef, type ComponentProps, type MouseEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { savedRemarksMax } from '#contract/teaching/review-limits.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { useRemarkBox, type BoxedText, type RemarkBoxState } from './use-remark-box.ts';

type RemarkBoxProps = BoxedText & Omit<ComponentProps<'textarea'>, keyof BoxedText | 'ref'>;

/** A press beside the field leaves the focus and the caret in it. */
const keepFocus = (event: MouseEvent) => event.preventDefault();

export function RemarkBox({ value, readOnly, onChange, onKeyDown, ...rest }: RemarkBoxProps) {
  const id = useId();
  const field = useRef<HTMLTextAreaElement>(null);
  const box = useRemarkBox(field, { value, readOnly, onChange });
  return (
    <div className="remark-box">
      <textarea
        {...rest}
        ref={field}
        value={value}
        readOnly={readOnly}
        dir="auto"
        spellCheck
        aria-autocomplete="list"
        aria-controls={box.chosen && id}
        aria-activedescendant={box.chosen && `${id}-${box.chosen.id}`}
        onChange={box.typed}
        onSelect={box.onSelect}
        onBlur={box.close}
        onKeyDown={(event) => {
          box.onKeyDown(event);
          if (!event.defaultPrevented) onKeyDown?.(event);
        }}
      />
      <div role="presentation" onMouseDown={keepFocus}>
        <Tools box={box} empty={value.trim() === ''} readOnly={readOnly} />
        {box.chosen && <Offered id={id} box={box} />}
      </div>
    </div>
  );
}

function Tools({ box, empty, readOnly }: { box: RemarkBoxState; empty: boolean; readOnly: boolean }) {
  const { said } = box;
  return (
    <>
      <p className="remark-tools">
        <Button look="ghost" disabled={empty} onClick={() => void box.save()}>
          Save for reuse <kbd translate="no">Ctrl S</kbd>
        </Button>
        {box.count > 0 && (
          <Button look="ghost" disabled={readOnly} onClick={box.ask}>
            Insert saved <kbd translate="no">/</kbd>
          </Button>
        )}
      </p>
      <p role="status" className="text-12 text-ink-2">
        {said?.kind === 'saved' && 'Saved. Type / to insert it in any review.'}
        {said?.kind === 'removed' && (
          <>
            Removed.{' '}
            <button type="button" className="text-ai underline" onClick={() => void box.save(said.text)}>
              Undo
            </button>
          </>
        )}
      </p>
      <RefusalNote message={said?.kind === 'refused' ? said.message : null} className="mt-1" />
    </>
  );
}

function Offered({ id, box }: { id: string; box: RemarkBoxState }) {
  const panel = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    for (const part of [panel.current?.querySelector('[aria-selected=true]'), panel.current])
      part?.scrollIntoView({ block: 'nearest' });
  }, [box.chosen]);
  return (
    <div ref={panel} className="saved-remarks">
      <ul id={id} role="listbox" aria-label="Saved remarks">
        {box.offered.map((remark) => (
          <li key={remark.id} id={`${id}-${remark.id}`} role="option" aria-selected={remark === box.chosen}>
            <span dir="auto" className="line-clamp-3" role="presentation" onClick={() => box.insert(remark)}>
              {visibleText(remark.text)}
            </span>
            {/* An option cannot hold a button. The keyboard has Shift Delete. */}
            <span aria-hidden title="Remove" onClick={() => void box.remove(remark)}>
              <X {...smallIcon} />
            </span>
          </li>
        ))}
      </ul>
      <p>
        <span className="pointer-coarse:hidden">
          <kbd translate="no">↵</kbd> insert <kbd translate="no">Shift Del</kbd> remove
        </span>
        <span className="ml-auto">
          {box.count} of {savedRemarksMax} saved
        </span>
      </p>
    </div>
  );
}
