'use client';
/** The viewer's display options: the direction of time, highlighted causes and full screen. */
import { useCallback, useMemo, useState } from 'react';
import { useFullScreen } from '#ui/browser/use-full-screen.ts';
import type { Look } from '../export/whole-drawing.tsx';

export interface ViewerLook extends Look {
  isFull: boolean;
  turn(): void;
  toggleCauses(): void;
  toggleFull(): void;
}

export function useLook(): ViewerLook {
  const [direction, setDirection] = useState<Look['direction']>('down');
  const [cone, setCone] = useState(true);
  const { isFull, toggleFull } = useFullScreen();
  const turn = useCallback(() => setDirection((now) => (now === 'down' ? 'right' : 'down')), []);
  const toggleCauses = useCallback(() => setCone((now) => !now), []);
  return useMemo(
    () => ({ direction, cone, isFull, turn, toggleCauses, toggleFull }),
    [direction, cone, isFull, turn, toggleCauses, toggleFull],
  );
}
