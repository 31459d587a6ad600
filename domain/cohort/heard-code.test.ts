import { expect, it } from 'vitest';
import { asHeard } from './heard-code.ts';

it.each([
  ...[...' ‐‑–—−－ーｰㅡ\u0640\u05BE_.・\u200B'].map((dash) => ['BLUE-42', `blue${dash}42`]),
  ...['４２', '٤٢', '۴۲', '४२', '๔๒'].map((digits) => ['BLUE-42', `blue${digits}`]),
  ['red fox', '“Red-Fox”.'],
  ['HALL-10', 'hall lO'],
  ['café', 'cafe'],
  ['café', 'cafe\u0301'],
  ['Łódź', 'lodz'],
  ['STRAẞE', 'strasse'],
  ['İzmir', 'ızmır'],
  ['ёлка', 'ЕЛКА'],
  ['λόγος', 'ΛΟΓΟΣ'],
  ['שָׁלוֹם', 'שלום'],
  ['コーヒー', 'こ-ひ-'],
  ['ガイド', 'ｶﾞｲﾄﾞ'],
  ['----', '– – – –'],
])('a learner may type %j as %j', (code, typed) => expect(asHeard(typed)).toBe(asHeard(code)));

it.each([
  ['BLUE-42', 'blue 43'],
  ['東京大学', '京都大学'],
  ['किताब', 'कातिब'],
  ['그림', 'ㄱ림'],
  ['----', ''],
  ['----', '????'],
  ['\u0301\u0301\u0301\u0301', ''],
])('a learner may not type %j as %j', (code, typed) => expect(asHeard(typed)).not.toBe(asHeard(code)));
