'use client';
/** A tooltip that opens on hover, focus or touch. Escape or a click elsewhere closes it. */
import { type ComponentProps, type ReactNode, useEffect, useId, useRef, useState } from 'react';
import './tip.css';

interface TipProps extends Omit<ComponentProps<'button'>, 'children'> {
  /** The tooltip's content. */
  tip: ReactNode;
  children: ReactNode;
  /** The edge of the anchor that it aligns with. */
  side?: 'left' | 'right';
}

export function Tip({ tip, children, side = 'left', className = '', ...rest }: TipProps) {
  const id = useId();
  const box = useRef<HTMLSpanElement>(null);
  const [open, setOpen] = useState(false);
  useEffect(() => {
    if (!open) return;
    const onPress = (event: PointerEvent) => !box.current?.contains(event.target as Node) && setOpen(false);
    const onKey = (event: KeyboardEvent) => event.key === 'Escape' && setOpen(false);
    document.addEventListener('pointerdown', onPress);
    document.addEventListener('keydown', onKey);
    return () => {
      document.removeEventListener('pointerdown', onPress);
      document.removeEventListener('keydown', onKey);
    };
  }, [open]);
  return (
    <span
      ref={box}
      className="tip-box"
      onPointerEnter={({ pointerType }) => pointerType === 'mouse' && setOpen(true)}
      onPointerLeave={({ pointerType }) => pointerType === 'mouse' && setOpen(false)}
    >
      <button
        type="button"
        aria-describedby={id}
        className={className}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
        onClick={() => setOpen(true)}
        {...rest}
      >
        {children}
      </button>
      <span id={id} role="tooltip" hidden={!open} className={side === 'right' ? 'tip tip-right' : 'tip'}>
        {tip}
      </span>
    </span>
  );
}
