'use client';
/**
 * Three panes side by side, resizable by pointer and keyboard. A tablet shows two and a phone one, but all stay
 * mounted.
 */
import { useState, type ReactNode } from 'react';
import { Cell, Grid, Gridline } from 'react-resizable-panels';
import { layoutCookieText, withSizes, type Dock, type PaneLayout } from './pane-layout.ts';

export type PaneName = 'prompt' | 'code' | 'verdict';

interface PanesProps {
  layout: PaneLayout;
  dock: Dock;
  /** The pane that a phone shows. */
  front: PaneName;
  /** The pane beside the code on a tablet. */
  side: PaneName;
  prompt: ReactNode;
  code: ReactNode;
  verdict: ReactNode;
}

const columnsOf = {
  right: [
    { id: 'prompt', minSize: '240px' },
    { id: 'code', minSize: '320px' },
    { id: 'verdict', minSize: '320px' },
  ],
  below: [
    { id: 'prompt', minSize: '240px' },
    { id: 'code', minSize: '320px' },
  ],
};
const rowsOf = {
  right: [{ id: 'all' }],
  below: [
    { id: 'code', minSize: '160px' },
    { id: 'verdict', minSize: '120px' },
  ],
};

/** A tablet always shows the code, beside the prompt or the verdict, whichever was in front last. */
export function useSidePane(front: PaneName): PaneName {
  const [side, setSide] = useState<PaneName>('prompt');
  if (front !== 'code' && front !== side) setSide(front);
  return side;
}

export function Panes({ layout, dock, front, side, ...panes }: PanesProps) {
  const [kept, setKept] = useState(layout);
  const beside = dock === 'right';
  const name = (pane: PaneName) =>
    `pane-cell ${front === pane ? '' : 'pane-behind'} ${side === pane ? 'pane-side' : ''}`;
  return (
    <Grid
      id="panes"
      className="panes min-h-0 flex-1"
      columns={columnsOf[dock]}
      rows={rowsOf[dock]}
      defaultLayout={kept[dock]}
      // A narrow window squeezes the panes, and a wide one must not inherit those sizes.
      onLayoutChanged={(shown, { requestedLayout: { columns, rows } = shown }) => {
        const changed = withSizes({ ...kept, dock }, columns, rows);
        setKept(changed);
        document.cookie = layoutCookieText(changed);
      }}
    >
      <Cell id="pane-prompt" className={name('prompt')} column={0} row={0} rowSpan={beside ? 1 : 2}>
        {panes.prompt}
      </Cell>
      <Gridline className="pane-handle" type="column" column={1} aria-label="Task width" />
      <Cell id="pane-code" className={name('code')} column={1} row={0}>
        {panes.code}
      </Cell>
      {beside ? (
        <Gridline className="pane-handle" type="column" column={2} aria-label="Verdict width" />
      ) : (
        <Gridline className="pane-handle pane-handle-row" type="row" row={1} column={1} aria-label="Editor height" />
      )}
      <Cell id="pane-verdict" className={name('verdict')} column={beside ? 2 : 1} row={beside ? 0 : 1}>
        {panes.verdict}
      </Cell>
    </Grid>
  );
}
