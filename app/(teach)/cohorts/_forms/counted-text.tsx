/** A text area that grows with its text and counts its characters. Ctrl+Enter submits its form. */
import { useId, type ComponentProps } from 'react';
import { grouped } from '#contract/text/counted.ts';
import { isShortcut } from '#ui/keyboard/shortcut.ts';

type CountedTextProps = ComponentProps<'textarea'> & { value: string; hint: string; lengthMax: number };

export function CountedText({ hint, lengthMax, className, ...area }: CountedTextProps) {
  const id = useId();
  const { length } = area.value;
  return (
    <>
      <textarea
        className={`input field-sizing-content py-2 ${className}`}
        dir="auto"
        spellCheck
        aria-describedby={id}
        onKeyDown={(event) => isShortcut(event.nativeEvent, 'Ctrl+Enter') && event.currentTarget.form?.requestSubmit()}
        {...area}
      />
      <p id={id} className="hint flex justify-between gap-4">
        {hint}{' '}
        <span className={`num whitespace-nowrap ${length > lengthMax ? 'text-shu' : ''}`}>
          {grouped(length)} of {grouped(lengthMax)}
        </span>
      </p>
    </>
  );
}
