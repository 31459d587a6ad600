import { expect, it } from 'vitest';
import type { Choice, ReadRow } from '#contract/roster/row.ts';
import { readText } from '../read-roster.ts';
import { n } from '../testing/lines.ts';

function rowsOf(text: string, choice?: Choice): ReadRow[] {
  const read = readText(text, choice);
  return read.kind === 'read' ? read.reading.rows : [];
}

const uuid = '7c1e52aa-90b4-4d0e-8a53-2f6d1b9c04e7';

it.each([
  ['Username', '#NOkafor', { username: 'NOkafor' }],
  ['Benutzername', 'ab12cde', { username: 'ab12cde' }],
  ['NetID,SIS Login ID', 'no41,no41@login.example', { username: 'no41@login.example' }],
  ['Username,Canvas login', 'nikki,no41', { username: 'no41' }],
  ['User ID', 'nokafor', { username: 'nokafor' }],
  ['Username', '31-45678-1', { username: '31-45678-1' }],
  ['SIS Login ID', '2031-10-041', { username: '2031-10-041' }],
  ['D2L Username', 'no41', { username: 'no41' }],
  ['Login', '1.9.2031', {}],
  ['GitHub username', 'nokafor', {}],
  ['Parent username', 'ookafor', {}],
  ['Login', '2031-09-01', {}],
  ['Account', 'active', {}],
  ['Identifier', 'Participant 70412', {}],
  ['ID', 'Teilnehmer/in70412', {}],
  ['Identifier', 'user_70412', {}],
  ['Network ID', 'no41', { username: 'no41' }],
  ['id', uuid, {}],
  ['UID', `{${uuid}}`, {}],
  ['User ID', '104857392018475639201', {}],
  ['id', '_70412_1', {}],
  ['GitHub ID', '70412', {}],
  ['id,idnumber', '70412,', {}],
  ['id,Banner ID', `${uuid},A0041`, { studentId: 'A0041' }],
  ['ID', 'BSC/CS/2031/041', { studentId: 'BSC/CS/2031/041' }],
  ['SIS User ID', uuid, { studentId: uuid }],
])('under %s, an import reads %s as %j', (headings, cells, keys) => {
  expect(rowsOf(`${headings},Name,Email\n${cells},Nneka Okafor,${n}`)).toEqual([
    { row: 2, name: 'Nneka Okafor', email: n, ...keys },
  ]);
});

it.each([
  [`nokafor,Nneka,Okafor,${n},secret`, 'Nneka Okafor', 'nokafor'],
  [`nokafor,Okafor,Nneka,${n}`, 'Nneka Okafor', 'nokafor'],
  [`Nneka Okafor,nokafor,${n}`, 'Nneka Okafor', 'nokafor'],
  [`NOKAFOR,NNEKA,OKAFOR,${n}`, 'NNEKA OKAFOR', 'NOKAFOR'],
  ['nneka.okafor,Nneka Okafor,s1@campus.example', 'Nneka Okafor', 'nneka.okafor'],
  ['okan,Nneka,Okafor,s1@campus.example', 'Nneka Okafor', 'okan'],
  ['qxz,Nneka,Okafor,qxz@campus.example', 'Nneka Okafor', 'qxz'],
  [`Nneka,Okafor,${n},okafor2031`, 'Nneka Okafor', undefined],
  ['nneka,okafor,nneka@campus.example,Computer Science', 'nneka okafor', undefined],
  ['ADA,ADAMS,s1@campus.example,PHYSICS', 'ADA ADAMS', undefined],
  ['Ada,Adams,s1@campus.example,Physics', 'Ada Adams', undefined],
])('without headings, an import tells the name from the login in %s', (line, name, username) => {
  expect(rowsOf(line).map((row) => [row.name, row.username])).toEqual([[name, username]]);
});

it('an instructor chooses another column of usernames, or none', () => {
  const text = `Username,Handle,Email\nnokafor,no41,${n}`;
  expect(rowsOf(text, { username: 1 })[0]).toHaveProperty('username', 'no41');
  expect(rowsOf(text, { username: null })[0]).not.toHaveProperty('username');
});
