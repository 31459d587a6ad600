'use client';
/** The menu in the editor's head: formatting, word wrap, font size and vim keys. */
import { Minus, Plus, SlidersHorizontal } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button, buttonClass } from '#ui/controls/button.tsx';
import { Disclosure, panelItem } from '#ui/controls/disclosure.tsx';
import { stepFontSize, type EditorSettings } from '#ui/editor/monaco/settings.ts';
import { smallIcon } from '#ui/signs/icon.ts';

interface SettingsProps {
  settings: EditorSettings;
  onChange(changed: Partial<EditorSettings>): void;
}

interface EditorMenuProps extends SettingsProps {
  /** Null while the editor is read-only. */
  onFormat: (() => void) | null;
  /** Further commands. */
  children: ReactNode;
}

export function EditorMenu({ settings, onChange, onFormat, children }: EditorMenuProps) {
  return (
    <Disclosure
      label="Editor menu"
      className="editor-menu"
      look={buttonClass({ look: 'ghost' })}
      button={
        <>
          <SlidersHorizontal {...smallIcon} />
          <span className="@max-[22rem]:hidden">Editor</span>
        </>
      }
    >
      <button
        type="button"
        className={panelItem}
        aria-keyshortcuts="Shift+Alt+F"
        disabled={!onFormat}
        onClick={onFormat ?? undefined}
      >
        <span className="grow text-left">Format code</span>
        <kbd translate="no" aria-hidden="true">
          Shift Alt F
        </kbd>
      </button>
      {children}
      <hr className="my-1 border-line" />
      <label className={panelItem}>
        <input
          type="checkbox"
          aria-keyshortcuts="Alt+Z"
          checked={settings.wordWrap}
          onChange={(event) => onChange({ wordWrap: event.target.checked })}
        />
        <span className="grow">Word wrap</span>
        <kbd translate="no" aria-hidden="true">
          Alt Z
        </kbd>
      </label>
      <label className={panelItem}>
        <input type="checkbox" checked={settings.vim} onChange={(event) => onChange({ vim: event.target.checked })} />
        Vim keys
      </label>
      <FontSize settings={settings} onChange={onChange} />
    </Disclosure>
  );
}

function FontSize({ settings, onChange }: SettingsProps) {
  const step = (by: 1 | -1, label: string, glyph: ReactNode) => {
    const fontSize = stepFontSize(settings.fontSize, by);
    // `disabled` would drop the focus at either end.
    return (
      <Button
        size="square"
        aria-label={label}
        aria-disabled={!fontSize}
        onClick={() => fontSize && onChange({ fontSize })}
      >
        {glyph}
      </Button>
    );
  };
  return (
    <div className="mt-1 flex items-center pl-2 text-13" role="group" aria-label="Font size" data-stays>
      <span className="grow">Font size</span>
      {step(-1, 'Smaller font', <Minus {...smallIcon} />)}
      <output className="w-11 text-center">
        {settings.fontSize}
        <span className="unit">px</span>
      </output>
      {step(1, 'Larger font', <Plus {...smallIcon} />)}
    </div>
  );
}
