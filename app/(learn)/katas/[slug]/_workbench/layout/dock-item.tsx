import { panelItem } from '#ui/controls/disclosure.tsx';
import type { Dock } from './pane-layout.ts';

/** The editor menu's item that moves the verdict. Only a wide window has that choice. */
export function DockItem({ dock, onDock }: { dock: Dock; onDock(dock: Dock): void }) {
  const other = dock === 'right' ? 'below' : 'right';
  return (
    <button type="button" className={`${panelItem} max-wide:hidden`} onClick={() => onDock(other)}>
      Move the verdict {other === 'below' ? 'below' : 'to the right'}
    </button>
  );
}
