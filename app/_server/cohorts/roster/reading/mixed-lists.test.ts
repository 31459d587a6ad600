// @slow
/** Lists as people write them: each line in a different format, and some lines incomplete. */
import { expect, it } from 'vitest';
import { readText } from './read-roster.ts';

type Line = (given: string, family: string, email: string) => string;

const whole: Readonly<Record<string, Line>> = {
  'a comma': (given, family, email) => `${given} ${family}, ${email}`,
  'a semicolon': (given, family, email) => `${given} ${family}; ${email}`,
  'a tab': (given, family, email) => `${given} ${family}\t${email}`,
  'a bar': (given, family, email) => `${given} ${family} | ${email}`,
  'a space': (given, family, email) => `${given} ${family} ${email}`,
  'a colon': (given, family, email) => `${given} ${family}: ${email}`,
  'a dash': (given, family, email) => `${given} ${family} - ${email}`,
  'angle brackets': (given, family, email) => `${given} ${family} <${email}>`,
  'round brackets': (given, family, email) => `${given} ${family} (${email})`,
  'a comma at the end': (given, family, email) => `${given} ${family},${email},`,
  'the address first': (given, family, email) => `${email}, ${given} ${family}`,
  'the address first and a tab': (given, family, email) => `${email}\t${given} ${family}`,
  'the family name first': (given, family, email) => `${family}, ${given} <${email}>`,
  'quotation marks as mail programs set them': (given, family, email) => `"${family}, ${given}" <${email}>`,
  'quotation marks as spreadsheets set them': (given, family, email) => `"${family}, ${given}",${email}`,
  'a bullet': (given, family, email) => `- ${given} ${family} ${email}`,
  'a number': (given, family, email) => `1. ${given} ${family}, ${email}`,
};
const nameless: Readonly<Record<string, Line>> = {
  'an address': (_given, _family, email) => email,
  'an address after a comma': (_given, _family, email) => `,${email}`,
};
const addressless: Readonly<Record<string, Line>> = {
  'a name': (given, family) => `${given} ${family}`,
  'a name and a comma': (given, family) => `${given} ${family},`,
  'a name and a semicolon': (given, family) => `${given} ${family};`,
};

const forms = { ...whole, ...nameless, ...addressless };
const names = [
  ['Ada', 'Lovelace'],
  ['Ismail', 'Maillard'],
  ['Grace', 'Hopper'],
] as const;

/** Reads a list with one line in each of these formats. Returns what was misread, or null. */
function misread(list: readonly string[], headings: string): string | null {
  const people = list.map((form, index) => {
    const [given, family] = names[index]!;
    return { form, given, family, email: `person${index}@example.test` };
  });
  const text = headings + people.map(({ form, given, family, email }) => forms[form]!(given, family, email)).join('\n');
  const expected = people.map(({ form, given, family, email }) => ({
    name: form in nameless ? '' : `${given} ${family}`,
    email: form in addressless ? '' : email,
  }));
  const read = readText(text);
  const found = read.kind === 'read' ? read.reading.rows.map(({ name, email }) => ({ name, email })) : read.message;
  return JSON.stringify(found) === JSON.stringify(expected) ? null : `${text}\n=> ${JSON.stringify(found)}`;
}

it.each(Object.keys(forms))('an import finds everybody if a line with %s stands among other forms', (form) => {
  const others = Object.keys(forms);
  // The other form's test tries each pair in the opposite order.
  const lists = others.flatMap((other) => [
    [form, other],
    [form, other, form],
    [other, other, form],
    [form, other, other],
  ]);
  const addressed = lists.filter((list) => !list.every((line) => line in addressless));
  const wrong = addressed.flatMap((list) => ['', 'Name, E-mail\n'].map((headings) => misread(list, headings)));
  expect(wrong.filter((one) => one !== null)).toEqual([]);
});
