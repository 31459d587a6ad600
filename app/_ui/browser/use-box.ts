'use client';
/** The size of an element in pixels, as it changes; `null` until it has been measured. */
import { type RefObject, useEffect, useRef, useState } from 'react';

export interface BoxSize {
  width: number;
  height: number;
}

export function useBox<E extends Element>(): [RefObject<E | null>, BoxSize | null] {
  const ref = useRef<E>(null);
  const [size, setSize] = useState<BoxSize | null>(null);
  useEffect(() => {
    const element = ref.current;
    if (!element) return;
    const measure = () => {
      const { clientWidth: width, clientHeight: height } = element;
      if (width > 0) setSize((old) => (old?.width === width && old.height === height ? old : { width, height }));
    };
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    measure();
    return () => observer.disconnect();
  }, []);
  return [ref, size];
}
