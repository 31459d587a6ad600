import { expect, test } from 'vitest';
import type { Frame } from '#contract/judge/program-protocol.ts';
import { Reader, viewsOf, Writer } from './slots.ts';
import { readText, writeText } from './utf8.ts';

function written(frame: Frame) {
  const writer = new Writer();
  const reader = new Reader();
  writer.learn((reader.words = ['send', 'done']));
  const slots = writer.hold(frame);
  const views = viewsOf(new ArrayBuffer(8 * (slots + 1)));
  writer.copyTo(views, 8);
  return { views, read: () => reader.read(views, 8, slots) };
}

test('a frame comes back as it went in, however long it is', () => {
  const frame = ['send', -1.5, 2 ** 53, null, true, false, '', 'eight ch', ['done', [[], 'é€😀']], 'x'.repeat(200_000)];
  expect(written(frame).read()).toEqual(frame);
});

test.each([['text'], [[1]]])('the reader refuses %j if its length exceeds the frame', (value) => {
  const { views, read } = written([value]);
  views.halves[2] = -1;
  expect(read).toThrow('damaged');
});

test('a text reaches Go as UTF-8', () => {
  const text = 'a\0\u007f\u0080\u07ff\u0800\ud7ff\ue000\uffff\u{10000}\u{10080}\u{10ffff}';
  const bytes = new Uint8Array(100);
  expect(bytes.subarray(0, writeText(bytes, 0, text))).toEqual(new TextEncoder().encode(text));
});

test('any bytes, such as a raw hash, come back as they were', () => {
  const edges = [0, 0x41, 0x80, 0x8f, 0x90, 0xa0, 0xb2, 0xbf, 0xc0, 0xc2, 0xe0, 0xed, 0xf0, 0xf4, 0xf8, 0xff];
  const back = new Uint8Array(12);
  const changed: string[] = [];
  for (let number = 0; number < 16 ** 4; number++) {
    const bytes = Uint8Array.from([0, 4, 8, 12], (shift) => edges[(number >> shift) & 15]!);
    if (back.subarray(0, writeText(back, 0, readText(bytes, 0, 4))).join() !== bytes.join()) changed.push(bytes.join());
  }
  expect(changed).toEqual([]);
});
