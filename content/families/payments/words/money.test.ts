import { expect, test } from 'vitest';
import { inMoney, moneyFrom, moneyOf, sumInMoney } from './money.ts';

test('an amount has the decimal places of its currency', () => {
  expect(inMoney({ minor: 1999, currency: 'EUR' })).toBe('19.99 EUR');
  expect(inMoney({ minor: 1999, currency: 'JPY' })).toBe('1999 JPY');
  expect(inMoney({ minor: 1999, currency: 'KWD' })).toBe('1.999 KWD');
});

test('an amount that confuses units with cents shows what it really charges', () =>
  expect(inMoney({ minor: 19.99, currency: 'EUR' })).toBe('0.1999 EUR'));

test('a formatted amount can be parsed again and added up', () => {
  expect(moneyFrom('19.99 EUR')).toEqual(moneyOf('1999 EUR'));
  expect(moneyOf('19.99 EUR')).toEqual({ minor: 1999, currency: 'EUR' });
  expect(sumInMoney([moneyFrom('19.99 EUR')!, moneyFrom('19.99 EUR')!, moneyOf('500 JPY')!])).toBe(
    '39.98 EUR and 500 JPY',
  );
});
