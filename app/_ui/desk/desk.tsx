'use client';
/**
 * The frame of every page on which someone writes or judges: bars, panes side by side, and a footer for small windows.
 * A small window shows only the pane in front. CSS hides the others, which stay mounted so that no field loses its
 * text.
 */
import { createContext, use, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { PaneSwitch, type PaneTab } from '../controls/pane-switch.tsx';

export interface Front<Name extends string> {
  pane: Name;
  show(pane: Name): void;
  /** Renders before it returns, so that the caller can focus something in the pane. Don't call it from an effect. */
  showNow(pane: Name): void;
}

export function useFront<Name extends string>(first: Name): Front<Name> {
  const [pane, show] = useState(first);
  return { pane, show, showNow: (next) => flushSync(() => show(next)) };
}

interface DeskProps<Name extends string> {
  /** Bars and notices above the panes. */
  head: ReactNode;
  tabs: readonly PaneTab<NoInfer<Name>>[];
  front: Front<Name>;
  /** For a desk that shows two panes on a tablet: the panes that take turns at the side, and the current one. */
  side?: { panes: readonly NoInfer<Name>[]; current: NoInfer<Name> };
  /** Lays out the panes. */
  className: string;
  /** The action bar for small windows. */
  foot?: ReactNode;
  children: ReactNode;
}

const FrontPane = createContext('');

/** Render it directly inside an `.app`, whose layout places its parts. */
export function Desk<Name extends string>({ head, tabs, front, side, className, foot, children }: DeskProps<Name>) {
  return (
    <>
      {head}
      <PaneSwitch
        label="Panes"
        className={side && 'pane-switch-front'}
        tabs={tabs}
        current={front.pane}
        onSelect={front.show}
      />
      {side && (
        <PaneSwitch
          label="Side pane"
          className="pane-switch-side"
          tabs={tabs.filter(({ name }) => side.panes.includes(name))}
          current={side.current}
          onSelect={front.show}
        />
      )}
      <main id="main" className={`${className} min-h-0 flex-1 outline-none`} tabIndex={-1}>
        <FrontPane value={front.pane}>{children}</FrontPane>
      </main>
      {foot}
    </>
  );
}

interface PaneProps {
  /** The name of its tab in the desk. */
  name: string;
  label: string;
  className?: string;
  children: ReactNode;
}

export function Pane({ name, label, className = '', children }: PaneProps) {
  const behind = use(FrontPane) === name ? '' : 'pane-behind';
  return (
    <section className={`pane pane-cell ${className} ${behind}`} aria-label={label}>
      {children}
    </section>
  );
}
