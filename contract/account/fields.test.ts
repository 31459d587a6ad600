import { describe, expect, it } from 'vitest';
import { emailSchema, nameSchema, newPasswordSchema } from './fields.ts';

const problemOf = (result: { error?: { issues: { message: string }[] } }): string | undefined =>
  result.error?.issues[0]?.message;

const invisibles = [
  0xad, 0x61c, 0x200b, 0x200c, 0x200d, 0x200e, 0x200f, 0x202a, 0x202c, 0x202e, 0x2060, 0x2066, 0x2069, 0x3164, 0xfeff,
  0xe0067,
];

it.each(invisibles)('the site strips the invisible mark %i from anywhere in a name or an address', (point) => {
  const marked = (text: string) => text.replaceAll('|', String.fromCodePoint(point));
  expect(nameSchema.parse(marked('| A|da | Lovelace|'))).toBe('Ada Lovelace');
  expect(nameSchema.parse(marked('|דנה|'))).toBe('דנה');
  expect(problemOf(nameSchema.safeParse(marked('||')))).toBe('Enter a name.');
  expect(emailSchema.parse(marked('| ada|@example.|org|'))).toBe('ada@example.org');
});

describe('a name', () => {
  it.each([
    'Ada',
    '李小龍',
    'Siân O’Brien',
    'زهرا\u200cی',
    'Нина 2',
    'ශ්\u200Dරී',
    'Ada 👩🏽\u200D💻',
    'Ada \u{1F3F4}\u{E0067}\u{E0062}\u{E0065}\u{E006E}\u{E0067}\u{E007F}',
  ])('a name may be %s', (name) => {
    expect(nameSchema.parse(name)).toBe(name.normalize('NFC'));
  });

  it('the site trims a name and collapses its white space', () => {
    expect(nameSchema.parse('  Ada \t  Lovelace\u00a0 ')).toBe('Ada Lovelace');
  });

  it.each([
    ['a control character', 'Ada\u0007'],
    ['U+0000', 'Ada\u0000'],
    ['half a character', 'Ada \ud800'],
    ['a private-use character', 'Ada \ue000'],
    ['marks stacked upon marks', 'A\u0301\u0302\u0303\u0304\u0305\u0306\u0307da'],
  ])('a name may not hold %s', (_what, name) => {
    expect(problemOf(nameSchema.safeParse(name))).toBe(
      'Name contains characters that can’t be displayed. Clear the field and type it again.',
    );
  });

  it('a name has 1 to 80 characters, however many code units they take', () => {
    expect(nameSchema.safeParse('𝒜'.repeat(80)).success).toBe(true);
    expect(problemOf(nameSchema.safeParse('a'.repeat(81)))).toBe('Name must be 80 characters or fewer.');
    expect(problemOf(nameSchema.safeParse('   '))).toBe('Enter a name.');
    expect(problemOf(nameSchema.safeParse('…'))).toBe('Name must contain a letter or a digit.');
    expect(nameSchema.safeParse('a'.repeat(2_000_000)).success).toBe(false);
  });
});

describe('an email address', () => {
  it('the site ignores an address’s case and surrounding space', () => {
    expect(emailSchema.parse(' Ada@Example.ORG ')).toBe('ada@example.org');
  });

  it.each([
    'admin@localhost',
    'ada@campus',
    'x&y@example.org',
    'x/y@example.org',
    'a..b.@example.jp',
    'ada@127.0.0.1',
    'ada@example.xn--p1ai',
  ])('the site accepts the address %s, as browsers do', (email) => {
    expect(emailSchema.parse(email)).toBe(email);
  });

  it.each(["'t.ada@example.org", 'ada@odd-.example', `ada@${'a'.repeat(70)}.example`])(
    'a stored account’s address %s stays valid and unchanged',
    (email) => {
      expect(emailSchema.parse(email)).toBe(email);
    },
  );

  it.each([
    ['ada@Bücher.example', 'ada@xn--bcher-kva.example'],
    ['ada@bu\u0308cher.example', 'ada@xn--bcher-kva.example'],
    ['ａｄａ＠ｅｘａｍｐｌｅ。ｏｒｇ', 'ada@example.org'],
    ['Ada <ada@example.org>;', 'ada@example.org'],
    ['mailto:ada@example.org', 'ada@example.org'],
    ['“ada@example.org”.', 'ada@example.org'],
    ['o’hara@my‑campus', "o'hara@my-campus"],
  ])('the site finds the address in %s', (typed, email) => {
    expect(emailSchema.parse(typed)).toBe(email);
  });

  it.each([
    '',
    'ada',
    'ada@',
    '@campus',
    'ada@a..b',
    'ada@bü/cher',
    '<a@campus>, <b@campus>',
    'a da@example.org',
    'ada@example.org\u0000',
    `${'a'.repeat(250)}@example.org`,
  ])('the site refuses %j as an address', (email) => {
    expect(emailSchema.safeParse(email).success).toBe(false);
  });
});

describe('a new password', () => {
  it('a new password has 12 to 256 characters', () => {
    expect(newPasswordSchema.safeParse('a'.repeat(11)).success).toBe(false);
    expect(newPasswordSchema.safeParse('a'.repeat(12)).success).toBe(true);
    expect(newPasswordSchema.safeParse('a'.repeat(256)).success).toBe(true);
    expect(newPasswordSchema.safeParse('a'.repeat(257)).success).toBe(false);
  });

  it('a password stays the same however a keyboard composes its accents', () => {
    expect(newPasswordSchema.parse('pe\u0301pinie\u0300re 12')).toBe(newPasswordSchema.parse('p\u00e9pini\u00e8re 12'));
  });
});
