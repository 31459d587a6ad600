'use client';
/**
 * The viewer's shortcuts as a menu, for pointer and touch. On a phone it also holds the exports, because the bar has
 * room for only one menu.
 */
import { Check, Menu, SlidersHorizontal } from 'lucide-react';
import { buttonClass } from '#ui/controls/button.tsx';
import { Disclosure, panelItem } from '#ui/controls/disclosure.tsx';
import { useBriefOutcome } from '#ui/controls/use-brief-outcome.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { ExportList, type Exported, type ExportOutcome } from '../export/export-list.tsx';
import { ExportMenu, MenuFace } from '../export/export-menu.tsx';
import type { Moves } from './stepping/use-stepping.ts';
import type { ViewerLook } from './use-look.ts';

interface ViewMenuProps {
  look: ViewerLook;
  moves: Moves;
  /** Null if there is nothing to export. */
  exported: Exported | null;
}

export function ViewMenu({ look, moves, exported }: ViewMenuProps) {
  const [outcome, setOutcome] = useBriefOutcome<ExportOutcome>();
  const views = [
    { title: 'Highlight causes', key: 'C', on: look.cone, toggle: look.toggleCauses },
    { title: 'Horizontal timeline', key: 'T', on: look.direction === 'right', toggle: look.turn },
    { title: 'Full screen', key: 'F', on: look.isFull, toggle: look.toggleFull },
  ];
  const steps = [
    { title: 'Back on this node', key: '[', go: () => moves.alongLane(-1) },
    { title: 'Forward on this node', key: ']', go: () => moves.alongLane(1) },
    { title: 'Follow the message', key: 'M', go: moves.message },
  ];
  return (
    <>
      <Disclosure
        className="max-wide:order-last"
        label={outcome ?? 'View'}
        look={buttonClass({ look: 'ghost' })}
        button={
          <>
            <span className="contents max-wide:hidden">
              <MenuFace outcome={null} glyph={SlidersHorizontal} name="View" />
            </span>
            <span className="contents wide:hidden">
              <MenuFace outcome={outcome} glyph={Menu} name="" />
            </span>
          </>
        }
      >
        <ul>
          {views.map(({ title, key, on, toggle }) => (
            <li key={key}>
              <button type="button" className={panelItem} aria-pressed={on} onClick={toggle}>
                <Check {...smallIcon} className={on ? '' : 'invisible'} />
                {title}{' '}
                <kbd className="ml-auto max-wide:hidden" translate="no">
                  {key}
                </kbd>
              </button>
            </li>
          ))}
        </ul>
        <ul className={apart} data-stays>
          {steps.map(({ title, key, go }) => (
            <li key={key}>
              <button type="button" className={panelItem} onClick={go}>
                <span className="size-3.5 flex-none" />
                {title}{' '}
                <kbd className="ml-auto max-wide:hidden" translate="no">
                  {key}
                </kbd>
              </button>
            </li>
          ))}
        </ul>
        {exported && (
          <div className={`${apart} wide:hidden`}>
            <p className="px-2 text-12 text-ink-3">Export</p>
            <ExportList {...exported} onDone={setOutcome} />
          </div>
        )}
      </Disclosure>
      {exported && <ExportMenu {...exported} className="max-wide:hidden" />}
    </>
  );
}

const apart = 'mt-2 border-t border-line pt-2';
