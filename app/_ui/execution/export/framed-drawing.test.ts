import { describe, expect, it } from 'vitest';
import { type Frame, framedDrawing, wrapped } from './framed-drawing.ts';
import { plainColour } from './plain-colour.ts';
import { svgText } from './svg-text.ts';

const tenEach = (text: string) => text.length * 10;
const frame: Frame = {
  box: { x: -8, y: 0, width: 300, height: 100 },
  title: 'single-leader-per-term',
  sentence: 'Two led.',
  description: 'Two led.',
  colours: { background: '#ffffff', text: '#121b24', title: '#bb2f10' },
  measure: tenEach,
};

describe('an exported diagram', () => {
  it('an exported diagram’s caption says which rule broke and how', () => {
    const text = svgText(framedDrawing([{ name: 'path', attributes: { d: 'M0 0H9' }, children: [] }], frame));
    expect(text).toMatch(/^<svg xmlns="http:\/\/www.w3.org\/2000\/svg" width="460" /);
    expect(text).toContain('<title>single-leader-per-term</title>');
    expect(text.indexOf('>Two led.</text>')).toBeLessThan(text.indexOf('<path d="M0 0H9"/>'));
  });

  it('a submission cannot put markup, scripts or invalid XML into an exported diagram', () => {
    const hostile = '</text><script>alert(1)</script>" onload="x\u0000\ud800&';
    const text = svgText(framedDrawing([], { ...frame, title: hostile, sentence: hostile, description: hostile }));
    expect(text).not.toMatch(/<script|" onload|&(?!lt;|gt;|amp;|quot;)/);
    expect(text).not.toContain('\u0000');
    expect(text.isWellFormed()).toBe(true);
  });

  it('a caption wraps between words, splits only overlong ones, and has a limited length', () => {
    expect(wrapped('one two three', 80, tenEach)).toEqual(['one two', 'three']);
    expect(wrapped('a 1234567890 b', 40, tenEach)).toEqual(['a', '1234', '5678', '90 b']);
    expect(wrapped('x '.repeat(5000).trim(), 10, tenEach)).toHaveLength(8);
  });

  it.each([
    ['rgb(29, 76, 139)', '#1d4c8b', 1],
    ['rgba(0, 0, 0, 0.5)', '#000000', 0.5],
    ['color(srgb 1 0.5 0 / 0.25)', '#ff8000', 0.25],
    ['none', 'none', 1],
    ['url(#hatch)', 'url(#hatch)', 1],
  ])('an export writes the colour %s so that old viewers understand it', (computed, colour, opacity) => {
    expect(plainColour(computed)).toEqual({ colour, opacity });
  });
});
