/**
 * Amounts as people write them. Payment APIs count in a currency's smallest unit: 1999 EUR is 19.99 EUR, 1999 JPY is
 * 1999 JPY.
 */
import { inLine, member } from '#content/words/reading.ts';

/** ISO 4217's currencies whose smallest unit is not a hundredth. */
const withoutDecimals = new Set('BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF'.split(' '));
const withThreeDecimals = new Set('BHD IQD JOD KWD LYD OMR TND'.split(' '));

export interface Money {
  /** In the currency's smallest unit. A faulty submission may make it fractional. */
  minor: number;
  currency: string;
}

/** Reads a submission's `{ amount: 1999, currency: 'EUR' }`; null for anything else. */
export function moneyIn(value: unknown): Money | null {
  const minor = member(value, 'amount');
  const currency = member(value, 'currency');
  return typeof minor === 'number' && typeof currency === 'string' ? { minor, currency } : null;
}

/** Parses a request's amount: "19.99 EUR", or "1999 EUR" in the smallest unit, as stored traces may have it. */
export const moneyOf = (text: unknown): Money | null =>
  typeof text === 'string' && text.includes('.') ? moneyFrom(text) : asWritten(text);

function asWritten(text: unknown): Money | null {
  const parts = typeof text === 'string' ? /^(-?\d+(?:\.\d+)?) ([A-Z]{3})$/.exec(text) : null;
  return parts ? { minor: Number(parts[1]), currency: parts[2]! } : null;
}

/** Parses "19.99 EUR", the format of `inMoney`. */
export function moneyFrom(text: unknown): Money | null {
  const money = asWritten(text);
  return money && { ...money, minor: Number((money.minor * 10 ** placesOf(money.currency)).toPrecision(12)) };
}

/** "39.98 EUR". Each currency gets its own sum. */
export function sumInMoney(all: readonly Money[]): string {
  const sums = new Map<string, number>();
  for (const { minor, currency } of all) sums.set(currency, (sums.get(currency) ?? 0) + minor);
  return [...sums].map(([currency, minor]) => inMoney({ minor, currency })).join(' and ');
}

/** "19.99 EUR". Fractions of the smallest unit are shown, as they are what went wrong: "0.1999 EUR". */
export const inMoney = (money: Money): string => `${figure(money)} ${inLine(money.currency, 5)}`;

const placesOf = (currency: string): number =>
  withoutDecimals.has(currency) ? 0 : withThreeDecimals.has(currency) ? 3 : 2;

export function figure({ minor, currency }: Money): string {
  const places = placesOf(currency);
  if (!Number.isInteger(minor)) return String(Number((minor / 10 ** places).toPrecision(12)));
  return (minor / 10 ** places).toFixed(places);
}
