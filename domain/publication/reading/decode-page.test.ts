import iconv from 'iconv-lite';
import { expect, it } from 'vitest';
import { decodePage } from './decode-page.ts';

const text = 'The region’s queue in Malmö was “full” – it cost €5 a minute, and nobody noticed for an hour.';

it.each(['utf-8', 'utf-16le', 'utf-16be', 'utf-32le', 'utf-32be'])(
  'the reader follows the byte order mark of %s',
  (encoding) => {
    const html = `<meta charset="koi8-r">${text}`;
    expect(decodePage(iconv.encode(html, encoding, { addBOM: true }))).toBe(html);
  },
);

it.each([
  ['utf-16le', text],
  ['windows-1252', text],
  ['windows-1252', `<meta charset="iso-8859-1">${text}`],
  ['windows-1252', `<meta charset="utf-8">${text}`],
  ['windows-1252', `<meta charset="utf-16">${text}`],
  ['windows-1252', `<meta charset="unheard-of"><!-- <meta charset="koi8-r"> -->${text}`],
  ['utf-8', `<meta charset="windows-1252">${text}`],
  ['macintosh', '<meta charset=macintosh>Malmö’s'],
  ['windows-1251', '<META HTTP-EQUIV="Content-Type" CONTENT="text/html; charset=windows-1251">Сбой сети'],
  ['shift_jis', "<meta charset='Shift_JIS'>障害の報告"],
  ['gbk', '<meta charset=gb2312>故障报告'],
  ['iso-8859-2', '<?xml version="1.0" encoding="ISO-8859-2"?>Łódź'],
])('the reader decodes %s in %s', (encoding, html) => {
  expect(decodePage(iconv.encode(html, encoding))).toBe(html);
});

it.each([text, 'Malmö', '<meta charset=utf-8>Malmö'])(
  'a stray byte does not damage the UTF-8 around it: %s',
  (start) => {
    expect(decodePage(Buffer.concat([Buffer.from(`${start} `), Buffer.of(0xa9)]))).toBe(`${start} ©`);
  },
);
