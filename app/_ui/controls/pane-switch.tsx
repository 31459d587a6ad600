'use client';
/** Chooses between panes. CSS shows it only if the window is too small for all of them. */
import type { ReactNode } from 'react';

export interface PaneTab<Name extends string> {
  name: Name;
  label: string;
  /** A count or a status, after the label. */
  badge?: ReactNode;
}

interface PaneSwitchProps<Name extends string> {
  label: string;
  className?: string;
  tabs: readonly PaneTab<Name>[];
  current: Name;
  onSelect(name: Name): void;
}

export function PaneSwitch<Name extends string>(props: PaneSwitchProps<Name>) {
  const { label, className = '', tabs, current, onSelect } = props;
  return (
    <nav className={`pane-switch ${className}`} aria-label={label}>
      {tabs.map((tab) => (
        <button
          key={tab.name}
          type="button"
          className="tab"
          aria-current={tab.name === current ? 'true' : undefined}
          onClick={() => onSelect(tab.name)}
        >
          {tab.label} {tab.badge}
        </button>
      ))}
    </nav>
  );
}
