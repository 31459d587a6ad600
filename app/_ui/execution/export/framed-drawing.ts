/**
 * Frames a drawing with a background, and puts the broken rule and its sentence above it, so that it makes sense on its
 * own.
 */
import { inOneLine } from './in-one-line.ts';
import type { Shape } from './svg-text.ts';

export interface Frame {
  /** Where the drawing's parts lie, in its own units. */
  box: { x: number; y: number; width: number; height: number };
  /** The rule, and what happened. */
  title: string;
  sentence: string;
  /** For screen readers. */
  description: string;
  colours: { background: string; text: string; title: string };
  /** Width of a text in the caption's font, in pixels. */
  measure(text: string): number;
}

const margin = 20;
const lineHeight = 21;
/** Any narrower, and a sentence becomes a column of words. */
const widthMin = 420;
/** Longer sentences are cut, because the drawing matters more. */
const linesMax = 8;

const fonts = "'IBM Plex Sans', system-ui, 'Segoe UI', Arial, 'Liberation Sans', sans-serif";

export function framedDrawing(drawing: readonly Shape[], frame: Frame): Shape & { width: number; height: number } {
  const { box, colours, title, sentence, description } = frame;
  const width = Math.ceil(Math.max(box.width, widthMin) + 2 * margin);
  const lines = sentence === '' ? [] : wrapped(sentence, width - 2 * margin, frame.measure);
  const top = margin + (lines.length + 1) * lineHeight + margin;
  const height = Math.ceil(top + box.height + margin);
  const caption = (text: string, line: number, attributes: Shape['attributes']): Shape => ({
    name: 'text',
    attributes: {
      x: margin,
      y: margin + line * lineHeight + 15,
      'font-family': fonts,
      'font-size': 14,
      ...attributes,
    },
    children: [text],
  });
  const left = (width - box.width) / 2 - box.x;
  return {
    name: 'svg',
    attributes: { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}`, role: 'img' },
    children: [
      { name: 'title', attributes: {}, children: [inOneLine(title)] },
      { name: 'desc', attributes: {}, children: [description] },
      { name: 'rect', attributes: { width, height, fill: colours.background }, children: [] },
      caption(inOneLine(title), 0, { 'font-weight': 600, fill: colours.title }),
      ...lines.map((line, index) =>
        // Keeps the measured width in any font.
        caption(line, index + 1, {
          fill: colours.text,
          textLength: frame.measure(line).toFixed(1),
          lengthAdjust: 'spacingAndGlyphs',
        }),
      ),
      { name: 'g', attributes: { transform: `translate(${left} ${top - box.y})` }, children: drawing },
    ],
    width,
    height,
  };
}

/** Wraps `text` to `width`, breaking any word that is too wide by itself. */
export function wrapped(text: string, width: number, measure: (text: string) => number): string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ').flatMap((long) => brokenWord(long, width, measure))) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (measure(longer) <= width) line = longer;
    else {
      lines.push(line);
      line = word;
    }
  }
  lines.push(line);
  return lines.length <= linesMax ? lines : [...lines.slice(0, linesMax - 1), `${lines[linesMax - 1]!} …`];
}

function brokenWord(word: string, width: number, measure: (text: string) => number): string[] {
  if (measure(word) <= width) return [word];
  const characters = [...word];
  const pieces: string[] = [];
  let piece = '';
  for (const character of characters) {
    if (piece !== '' && measure(piece + character) > width) {
      pieces.push(piece);
      piece = '';
    }
    piece += character;
  }
  return [...pieces, piece];
}
