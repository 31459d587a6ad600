/**
 * Derives a name if the roster has none: `ada.lovelace2@example.test` becomes Ada Lovelace. The person can change it
 * when they join.
 */
export function nameFromAddress(email: string): string {
  const [local = ''] = email.split(/[@+]/);
  const words = local.split(/[._-]+/).map((word) => word.replaceAll(/^\d+|\d+$/g, ''));
  const named = words.filter((word) => word !== '').map((word) => word[0]!.toUpperCase() + word.slice(1));
  return named.join(' ') || local;
}
