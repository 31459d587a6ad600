/** Draws a placed label: its first line in the strong colour, and the rest below it. */
import type { Label } from '../labels/labels.ts';
import { round } from '../shapes/geometry.ts';
import type { Pen } from './pen.ts';

/** The style sheet's font size, in pixels. */
const usual = 12;

interface LabelMarkProps {
  label: Label;
  pen: Pen;
}

export function LabelMark({ label, pen }: LabelMarkProps) {
  const { text, size, align } = label;
  const a = pen.at({ x: label.x1, y: label.y1 });
  const b = pen.at({ x: label.x2, y: label.y2 });
  const x = align === 'start' ? a.x : align === 'end' ? b.x : round((a.x + b.x) / 2);
  const height = (b.y - a.y) / text.length;
  const looks = looksOf(label);
  const small = size < usual ? ' small' : '';
  const background = label.background && (
    <rect
      className="background"
      x={a.x - 3}
      y={a.y - 1}
      width={b.x - a.x + 6}
      height={b.y - a.y + 2}
      data-since={label.since}
    />
  );
  const lines = text.map((line, place) => (
    <text
      key={place}
      className={`${place === 0 ? looks.first : looks.rest}${small}`}
      x={x}
      y={round(a.y + height * (place + 0.5) + size * 0.35)}
      textAnchor={align}
      data-since={label.since}
      aria-hidden="true"
    >
      {line}
    </text>
  ));
  return (
    <>
      {background}
      {lines}
    </>
  );
}

function looksOf({ about, broken, faint }: Label): { first: string; rest: string } {
  if (faint) return { first: 'dim', rest: 'dim' };
  switch (about.kind) {
    case 'event':
    case 'rival':
      return broken ? { first: 'em bad', rest: 'em bad' } : { first: 'em', rest: 'sub' };
    case 'cut':
      return { first: 'em divided', rest: 'divided' };
    case 'bar':
      return { first: 'held', rest: 'held' };
    case 'line':
    case 'break':
      return { first: 'word', rest: 'word' };
    default:
      return about satisfies never;
  }
}
