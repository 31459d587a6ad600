import { describe, expect, it } from 'vitest';
import { compareLines } from './line-difference.ts';

const source = ['class Process {', '  tick() {', '    this.lamport += 1;', '  }', '}'].join('\n');

describe('lines edited since a verdict', () => {
  it('a change of line endings is not an edit', () => {
    expect(compareLines(source, source).edited).toBe(0);
    expect(compareLines(source, source.replaceAll('\n', '\r\n')).edited).toBe(0);
  });

  it('a changed, added or removed line counts as one edit', () => {
    expect(compareLines(source, source.replace('+= 1', '+= 2')).edited).toBe(1);
    expect(compareLines(source, `// mine\n${source}`).edited).toBe(1);
    expect(compareLines(source, source.replace('    this.lamport += 1;\n', '')).edited).toBe(1);
  });

  it('edits in different places count separately', () => {
    const edited = source.replace('Process', 'Clock').replace('+= 1', '= 1') + '\n// end';
    expect(compareLines(source, edited).edited).toBe(3);
  });

  it('every line counts as edited if a source is too large to compare', () => {
    const lines = (mark: string) => Array.from({ length: 3000 }, (_, line) => `${mark}${line}`).join('\n');
    expect(compareLines(lines('a'), lines('b')).edited).toBe(3000);
  });
});

describe('lines added and removed', () => {
  const sizes = (before: string, after: string, cellsMax?: number) => {
    const { added, removed } = compareLines(before, after, cellsMax);
    return { added, removed };
  };

  it('a changed or moved line counts as both added and removed', () => {
    expect(sizes(source, source.replace('+= 1', '+= 2'))).toEqual({ added: 1, removed: 1 });
    expect(sizes('a\nb\nc', 'b\nc\na')).toEqual({ added: 1, removed: 1 });
  });

  it('every line counts as added or removed if the other text is empty', () => {
    expect(sizes('', source)).toEqual({ added: 5, removed: 0 });
    expect(sizes(source, '')).toEqual({ added: 0, removed: 5 });
    expect(sizes('', '')).toEqual({ added: 0, removed: 0 });
  });

  it('all lines between the first and last change count if comparing them costs too much', () => {
    expect(sizes('a\nb\nc\nd', 'a\nc\nb\nd', 1)).toEqual({ added: 2, removed: 2 });
    expect(sizes('a\nb\nc\nd', 'a\nc\nb\nd')).toEqual({ added: 1, removed: 1 });
    expect(sizes('a\nb\nc\nd', 'a\nx\nb\nd')).toEqual({ added: 1, removed: 1 });
  });

  it('a long source counts as rewritten if it is reversed, but not if only its ends change', () => {
    const lines = Array.from({ length: 10_000 }, (_, line) => String(line));
    expect(sizes(lines.join('\n'), lines.toReversed().join('\n'))).toEqual({ added: 10_000, removed: 10_000 });
    expect(sizes(lines.join('\n'), ['first', ...lines, 'last'].join('\n'))).toEqual({ added: 2, removed: 0 });
  });
});

describe('a judged line', () => {
  it('a verdict’s line is found after it has moved', () => {
    expect(compareLines(source, `// one\n// two\n${source}`).lineNow(3)).toBe(5);
    expect(compareLines(source, source).lineNow(1)).toBe(1);
  });

  it('a verdict’s line is not found if it has changed or never existed', () => {
    expect(compareLines(source, source.replace('+= 1', '+= 2')).lineNow(3)).toBeNull();
    expect(compareLines(source, source).lineNow(99)).toBeNull();
  });
});
