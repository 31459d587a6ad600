import { describe, expect, it } from 'vitest';
import { visibleProse, visibleText, visibleTitle } from './visible-text.ts';

describe('printed text', () => {
  it('printed text keeps its lines, tabs and letters of any script', () => {
    expect(visibleText('tick\t1\nвектор ∥ 時計 é')).toBe('tick\t1\nвектор ∥ 時計 é');
    expect(visibleText('a\r\nb\rc')).toBe('a\nb\nc');
  });

  it('printed text loses terminal colours, titles and cursor jumps', () => {
    expect(visibleText('\u001b[31mred\u001b[0m \u001b]0;title\u0007and \u001b[2J\u001b[1;1Hhome')).toBe('red and home');
  });

  it('printed text shows control characters instead of obeying them', () => {
    expect(visibleText('a\u0000b\u0008c\u007f\u001b')).toBe('a␀b␈c␡␛');
  });

  it('printed text shows bidirectional and zero-width characters as code points', () => {
    expect(visibleText('user\u202e\u2066// admin\u2069')).toBe('user⟨U+202E⟩⟨U+2066⟩// admin⟨U+2069⟩');
    expect(visibleText('pass\u200bed\ufeff')).toBe('pass⟨U+200B⟩ed⟨U+FEFF⟩');
  });

  it('printed text keeps the joiners that spell a Persian name or an emoji, and shows any other', () => {
    expect(visibleText('علی\u200cرضا 👩\u200d💻')).toBe('علی\u200cرضا 👩\u200d💻');
    expect(visibleText('pass\u200ded')).toBe('pass⟨U+200D⟩ed');
  });

  it('printed text replaces lone surrogates and limits stacked accents', () => {
    expect(visibleText('\ud800x')).toBe('\ufffdx');
    expect([...visibleText(`e${'\u0301'.repeat(200)}`)].length).toBe(5);
  });
});

it('prose keeps its soft hyphens, word breaks and marks of direction, but no override or control', () => {
  const typeset = 'Nachrichten\u00adreihenfolge, ข้อ\u200bความ, \u200fשלום\u200e, \u202bשלום';
  expect(visibleProse(typeset)).toBe(typeset);
  expect(visibleProse('\u202eesrever \u001b]rest')).toBe('⟨U+202E⟩esrever ␛]rest');
});

it('a title keeps a change of direction only if it also ends it', () => {
  expect(visibleTitle('\u2069a \u202bb\u202c \u2067c\u2069 \u202bd')).toBe('a \u202bb\u202c \u2067c\u2069 d');
});
