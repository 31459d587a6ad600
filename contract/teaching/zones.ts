/**
 * The time zones on offer, spelt as people type them: "America/New York". Shared with the browser, so it must not
 * import server code.
 */

/** JavaScript engines list some places under their former names. */
const presentNames: Readonly<Record<string, string>> = {
  'America/Buenos_Aires': 'America/Argentina/Buenos_Aires',
  'America/Godthab': 'America/Nuuk',
  'Asia/Calcutta': 'Asia/Kolkata',
  'Asia/Katmandu': 'Asia/Kathmandu',
  'Asia/Rangoon': 'Asia/Yangon',
  'Asia/Saigon': 'Asia/Ho_Chi_Minh',
  'Atlantic/Faeroe': 'Atlantic/Faroe',
  'Europe/Kiev': 'Europe/Kyiv',
  'Pacific/Enderbury': 'Pacific/Kanton',
};

/** A zone's name today. */
export const presentName = (zone: string): string => presentNames[zone] ?? zone;

/** A zone's name as users see and type it. */
export const zoneWords = (zone: string): string => presentName(zone).replaceAll('_', ' ');

/** The last part of a zone's name: "New York". */
const cityOf = (zone: string): string => zoneWords(zone).split('/').at(-1)!;

/** Ends a sentence about a time: "in New York", "UTC", "UTC−2". */
export function placeOf(zone: string): string {
  // These names have the sign the other way round: Etc/GMT+2 is two hours behind.
  const [, sign, hours] = /^Etc\/GMT([+-])(\d+)$/.exec(zone) ?? [];
  if (sign !== undefined) return `UTC${sign === '+' ? '−' : '+'}${hours}`;
  return cityOf(zone) === 'UTC' ? 'UTC' : `in ${cityOf(zone)}`;
}

/** Every zone that this engine knows, sorted by name. */
export const listZones = (): string[] =>
  [...new Set(['UTC', ...Intl.supportedValuesOf('timeZone').map(presentName)])].toSorted();

/** Finds a zone by its full name or by its city alone. Returns null if none matches. */
export function findZone(typed: string): string | null {
  const plain = (text: string): string => text.trim().replaceAll('_', ' ').toLowerCase();
  const wanted = plain(typed);
  const zones = listZones();
  return zones.find((zone) => plain(zone) === wanted) ?? zones.find((zone) => plain(cityOf(zone)) === wanted) ?? null;
}
