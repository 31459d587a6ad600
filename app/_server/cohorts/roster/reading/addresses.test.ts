/** Lists with more than one address per row. The wrong one must never be ready. */
import { expect, it } from 'vitest';
import { readText } from './read-roster.ts';
import { dale, d, linesOf, n, nneka, t, tomas } from './testing/lines.ts';

const obi = 'obi@home.example';
const marta = 'marta@home.example';

it.each([
  ['Student Email', 'Parent Email'],
  ['Email', 'Guardian Email'],
  ['Email', 'Parent/Guardian 1 E-mail Address'],
  ['Email', 'Email (Advisor)'],
  ['Email', 'Student’s Advisor Email'],
  ['Email', 'Emergency Contact Email'],
  ['Email', 'Mentor'],
  ['Email', 'Notes'],
  ['Email', 'Alternate Email'],
  ['Email', 'Username'],
  ['Work Email', 'Manager Email'],
  ['Work Email', 'Personal Email'],
  ['Campus Email', 'Home Email'],
  ['University e-mail address', 'Email'],
  ['Primary Email', 'Secondary Email'],
  ['Student Email', 'Student Personal Email'],
  ['Student Email', 'Student Success Liaison Email'],
  ['Your email', 'Your manager’s email'],
  ['student_email', 'parent_email'],
  ['studentemail', 'parentemail'],
  ['SIS Login ID', 'Advisor Email'],
  ['UCX Email', 'Parent Email'],
  ['E-Mail', 'E-Mail der Eltern'],
  ['Hochschul-E-Mail', 'E-Mail privat'],
  ['E-Mail-Adresse', 'Elternmail'],
  ['Courriel étudiant', 'Courriel du tuteur'],
  ['Adresse e-mail institutionnelle', 'Adresse e-mail personnelle'],
  ['Correo institucional', 'Correo personal'],
  ['Correo del alumno', 'Correo electrónico del padre'],
  ['メールアドレス', '保護者メールアドレス'],
])('an import takes %s rather than %s, in either order, and even where it is empty', (own, other) => {
  const rows = [
    ['Name', own, other],
    ['Nneka Okafor', n, obi],
    ['Tomás Ruiz', '', marta],
    ['Dale Whitlock', d, 'jo@home.example'],
  ] as const;
  for (const order of [
    [0, 1, 2],
    [0, 2, 1],
    [2, 0, 1],
    [1, 2, 0],
  ] as const) {
    const text = rows.map((row) => order.map((at) => row[at]).join(',')).join('\n');
    expect(linesOf(readText(text)), text).toEqual([nneka, 'Tomás Ruiz <>', dale]);
  }
});

it.each([
  'Name,Email,Email',
  'Name,Email 1,Email 2',
  'Name,Email,Contact Email',
  'Name,Email,Liaison Email',
  'Name,Campus Email,Work Email',
  'Name,Personal Email,Home Email',
  'Name,Username,Personal Email',
  'Name,Mother’s Email,Father’s Email',
  'Name,A,B',
  'Jina,Anwani,Mzazi',
  '',
])('an import asks which address to take under %j, and has nothing ready until it knows', (headings) => {
  const text = `${headings}\nNneka Okafor,${obi},${n}\nTomás Ruiz,${marta},${t}`;
  expect(linesOf(readText(text))).toEqual(['asks 1 or 2']);
  expect(linesOf(readText(text, { email: 2 })).slice(-2)).toEqual([nneka, tomas]);
});

it.each([
  ['only parents have an address', `Name,Parent Email\nNneka Okafor,${obi}\nTomás Ruiz,${marta}`, ['asks 1']],
  ['the students’ column is empty', `Name,Student Email,Parent Email\nNneka Okafor,,${obi}`, ['asks 2']],
  ['the email column is empty, and another is not', `Name,Email,Contact\nNneka Okafor,,${obi}`, ['asks 2']],
  ['the second address is rare, without headings', `Nneka Okafor,${n},${obi}\nTomás Ruiz,${t},`, ['asks 1 or 2']],
  ['there are two columns of addresses and no names', `${n},${obi}\n${t},${marta}`, ['asks 0 or 1']],
  [
    'the email is the same for everyone',
    `Name,Email,Login\nNneka Okafor,${obi},${n}\nTomás Ruiz,${obi},${t}`,
    ['asks 1 or 2'],
  ],
  [
    'the email follows a parent’s name',
    `Name,Login,Parent,Email\nNneka Okafor,${n},Obi Okafor,${obi}`,
    ['asks 1 or 3'],
  ],
  ['two columns agree', `Name,Email,Email\nNneka Okafor,${n},${n.toUpperCase()}\nTomás Ruiz,${t},`, [nneka, tomas]],
  [
    'a column repeats one address',
    `Nneka Okafor,ds@campus.example,${n}\nTomás Ruiz,ds@campus.example,${t}`,
    [nneka, tomas],
  ],
  [
    'a group heads each row',
    `Group Email,Member Email,Member Name\nds@campus.example,${n},Nneka Okafor\nds@campus.example,${t},Tomás Ruiz`,
    [nneka, tomas],
  ],
  [
    'a row of headings stands above another',
    `Parent,,Student,\nName,Email,Name,Email\nObi Okafor,${obi},Nneka Okafor,${n}`,
    [nneka],
  ],
  [
    'a cell says whose its address is',
    `Name,Email\nNneka Okafor,mother: ${obi}\nTomás Ruiz,${t}`,
    [`Nneka Okafor <mother: ${obi}>`, tomas],
  ],
  [
    'only a tutor’s address is left in a row',
    `Nneka Okafor,${n},${obi}\nTomás Ruiz,,${obi}\nDale Whitlock,${d},${obi}`,
    [nneka, 'Tomás Ruiz <>', dale],
  ],
])('an import takes no wrong address if %s', (_, text, expected) => {
  expect(linesOf(readText(text))).toEqual(expected);
});

it('an import reads two people from each line, if the instructor says so', () => {
  const text = `Nneka Okafor,${n},Tomás Ruiz,${t}\nDale Whitlock,${d},Obi,${obi}`;
  expect(linesOf(readText(text))).toEqual(['asks 1 or 3']);
  const read = readText(text, { email: 'each' });
  expect(linesOf(read)).toEqual([nneka, tomas, dale, `Obi <${obi}>`]);
  expect(read).toMatchObject({ reading: { layout: { taken: { email: 'each' } } } });
});

it('an import says which columns it took, and takes those that the instructor chooses instead', () => {
  const text = `ID,Preferred Name,First Name,Last Name,Email,Parent Email,Section,Lab\n1001,Nikki,Nneka,Okafor,${n},${obi},A,L1\n1002,,Tomás,Ruiz,${t},,B,L2`;
  const taken = { name: [2, 3], email: 4, studentId: 0, section: 6 };
  expect(readText(text)).toMatchObject({ reading: { layout: { taken } } });
  expect(linesOf(readText(text, { name: [1, 3], email: 5, studentId: null, section: 7 }))).toEqual([
    `Nikki Okafor <${obi}> §L1`,
    'Tomás Ruiz <> §L2',
  ]);
  expect(linesOf(readText(text, { name: [3, 2] }))[0]).toBe(`Okafor Nneka <${n}> #1001 §A`);
});

it('an import asks about the only address if it follows a parent’s name, but not an adviser’s', () => {
  const read = (heading: string) => linesOf(readText(`Student Name,${heading},Email\nNneka Okafor,Obi Okafor,${n}`));
  expect(read('Parent Name')).toEqual(['asks 2']);
  expect(read('Parent/Guardian')).toEqual(['asks 2']);
  expect(read('Advisor Name')).toEqual([nneka]);
});
