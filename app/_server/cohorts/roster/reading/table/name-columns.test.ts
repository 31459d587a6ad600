/** Headings under which a name could be cut, doubled, turned round or taken from someone else. */
import { expect, it } from 'vitest';
import { readText } from '../read-roster.ts';
import { linesOf, n, nneka, t, tomas } from '../testing/lines.ts';

const turned = ['Okafor,Nneka', 'Ruiz,Tomás'] as const;
const spoken = ['Nneka,Okafor', 'Tomás,Ruiz'] as const;

// The addresses spell nothing here, so only the headings can help.
it.each([
  ['Name,Contact First Name,Contact Last Name,Email', 'Nneka Okafor,Ira,Hale', 'Tomás Ruiz,Pat,Moss'],
  ['Name,Which first name should we use?,Email', 'Nneka Okafor,Nikki', 'Tomás Ruiz,Tom'],
  ['Name,First Name,Email', '"Okafor, Nneka",Nikki', '"Ruiz, Tomás",Tom'],
  ['Name,Vorname(n),Email', ...turned],
  ['Given name,Family name / Surname,Email', ...spoken],
  ['First name / Given name,Last name / Surname,Email', ...spoken],
  ['Given name,Family name (as it appears in the course list),Email', ...spoken],
  ['First Name,Second Name,Email', ...spoken],
  ['Surname,Other Names,Email', ...turned],
  ['Surname,First Name,Other Names,Email', 'Okafor,Nneka,Chioma', 'Ruiz,Tomás,Luis'],
  ['Nom de naissance,Nom d’usage,Prénom,Email', 'Okafor,,Nneka', 'Ruiz,,Tomás'],
  ['Nom de naissance,Nom d’usage,Prénom,Email', 'Obi,Okafor,Nneka', 'Ruiz,Ruiz,Tomás'],
  ['sn,givenName,mail', ...turned],
  ['Last Nm,First Nm,Email', ...turned],
  ['STUDENTLASTNAME,STUDENTFIRSTNAME,STUDENTEMAIL', ...turned],
  ['Last Name,First Name,Email (name@campus.example)', ...turned],
  ['Your name,"Your email, e.g. abc@campus.example"', 'Nneka Okafor', 'Tomás Ruiz'],
  ['Wie heißt du?,E-Mail-Adresse', 'Nneka Okafor', 'Tomás Ruiz'],
])('an import reads the names under %s', (headings, one, other) => {
  const lines = linesOf(readText(`${headings}\n${one},s1@campus.example\n${other},s2@campus.example`));
  expect(lines).toEqual(['Nneka Okafor <s1@campus.example>', 'Tomás Ruiz <s2@campus.example>']);
});

it.each([
  'Ap. Paterno,Ap. Materno,Nombre(s)',
  'Paternal Surname,Maternal Surname,First Name',
  'Last Name 1,Last Name 2,First Name',
])('an import keeps both family names under %s', (headings) => {
  expect(linesOf(readText(`${headings},Email\nRuiz,Vega,Tomás,${t}`))).toEqual([`Tomás Ruiz Vega <${t}>`]);
});

it('an import takes half a name from an unknown column only if the addresses spell it', () => {
  const read = (one: string, other: string) =>
    linesOf(readText(`First Name,Xyz,Email\nNneka,${one},${n}\nTomás,${other},${t}`));
  const given = [`Nneka <${n}>`, `Tomás <${t}>`];
  expect(read('Okafor', 'Ruiz')).toEqual([nneka, tomas]);
  expect(read('Lagos', 'Madrid')).toEqual(given);
  expect(read('nokafor', 'truiz')).toEqual(given);
});

it.each(['Student #', 'Student Code', 'PID'])('an import takes the id from %s, and never a national id', (heading) => {
  expect(linesOf(readText(`Name,National ID,${heading},Email\nNneka Okafor,99887766,0041,${n}`))).toEqual([
    `${nneka} #0041`,
  ]);
});
