import { expect, it } from 'vitest';
import { findZone, placeOf, zoneWords } from './zones.ts';

it('an instructor finds a time zone by its name or its city', () => {
  expect(findZone('America/New York')).toBe('America/New_York');
  expect(findZone(' new york ')).toBe('America/New_York');
  expect(findZone('Kolkata')).toBe('Asia/Kolkata');
  expect(findZone('utc')).toBe('UTC');
  expect(['', 'Atlantis', '+05:30'].map(findZone)).toEqual([null, null, null]);
});

it('pages name a time zone in words', () => {
  expect(zoneWords('Asia/Calcutta')).toBe('Asia/Kolkata');
  expect(placeOf('America/Argentina/Buenos_Aires')).toBe('in Buenos Aires');
  expect(['UTC', 'Etc/GMT+2', 'Etc/GMT-10'].map(placeOf)).toEqual(['UTC', 'UTC−2', 'UTC+10']);
});
