/** How many there are, in words. */
export function countWords({ accounts, removed }: { accounts: number; removed: number }): string {
  const present = `${accounts.toLocaleString('en-GB')} ${accounts === 1 ? 'account' : 'accounts'}`;
  return removed === 0 ? `${present}.` : `${present}, plus ${removed.toLocaleString('en-GB')} removed.`;
}
