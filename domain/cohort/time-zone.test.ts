import { expect, it } from 'vitest';
import { listZones, zoneWords } from '#contract/teaching/zones.ts';
import { momentOf, nextClockChange } from '#contract/teaching/moment-of.ts';
import { storedZone, timeZoneSchema } from './time-zone.ts';

const read = (typed: string) => timeZoneSchema.safeParse(typed);

it.each([
  [' new york ', 'America/New_York'],
  ['US/Pacific', 'America/Los_Angeles'],
  ['Asia/Calcutta', 'Asia/Kolkata'],
  ['Japan', 'Asia/Tokyo'],
  ['Rome', 'Europe/Rome'],
  ['utc', 'UTC'],
  ['Etc/GMT-8', 'Etc/GMT-8'],
])('an instructor who types %j gets %s', (typed, zone) => {
  expect(read(typed).data).toBe(zone);
});

it.each([
  ['PST', 'Did you mean America/Los Angeles?'],
  ['est', 'Did you mean America/New York?'],
  ['IST', 'Did you mean Asia/Kolkata, Europe/Dublin or Asia/Jerusalem?'],
  ['BST', 'Did you mean Europe/London or Asia/Dhaka?'],
  ['GMT', 'Did you mean UTC or Europe/London?'],
  ['JST', 'Did you mean Asia/Tokyo?'],
  ['CEST', 'Did you mean Europe/Berlin or Europe/Paris?'],
  ['+05:30', 'Unknown time zone.'],
  ['Atlantis', 'Unknown time zone.'],
  ['', 'Unknown time zone.'],
])('the form refuses %j and says: %s', (typed, words) => {
  expect(read(typed).error?.issues[0]?.message).toContain(words);
});

it('the form accepts every zone that it offers', () => {
  expect(listZones().map((zone) => read(zoneWords(zone)).data)).toEqual(listZones());
});

it('every abbreviation that Intl accepts is refused when typed, and usable when stored', () => {
  const names = 'ACT AET AGT ART AST BET BST CAT CET CNT CST CTT EAT ECT EET EST HST IET IST JST MET MIT MST NET NST'
    .concat(' PLT PNT PRT PST SST VST WET')
    .split(' ');
  expect(names.filter((name) => read(name).success)).toEqual([]);
  for (const zone of names.map(storedZone)) {
    expect(listZones()).toContain(zone);
    expect(zone).not.toBe('UTC');
    expect(() => [momentOf('2027-06-15T23:59', zone, 'due'), nextClockChange(0, zone)]).not.toThrow();
  }
});
