import { expect, it } from 'vitest';
import { faultsOf } from './faults.ts';
import { defaultTerms, type TermName, type Terms } from './terms.ts';

const monday = '2027-02-08T09:00';
const friday = '2027-02-12T23:59';

it.each<[Partial<Terms>, TermName[]]>([
  [{ opens: monday, due: friday, closes: friday }, []],
  [{ title: '' }, ['title']],
  [{ title: 'MIDTERM' }, ['title']],
  [{ languages: ['go'] }, ['languages']],
  [{ opens: monday, due: monday }, ['due']],
  [{ opens: monday, closes: monday }, ['closes']],
  [{ due: friday, closes: monday }, ['closes']],
  [{ supervised: true }, ['opens', 'closes', 'examMinutes']],
])('the terms %j have faults in %j', (terms, faults) => {
  const found = faultsOf({ ...defaultTerms, title: 'Week 1', ...terms }, { languages: ['python'] }, ['Midterm']);
  expect(found.map(({ term }) => term)).toEqual(faults);
});
