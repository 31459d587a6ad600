/** What an import did, in a sentence or two. */
export function importedWords({
  added,
  updated,
  unlisted,
  mailed = 0,
}: {
  added: number;
  updated: number;
  unlisted: number;
  mailed?: number;
}): string {
  const people = (count: number) => (count === 1 ? '1 person' : `${count} people`);
  const parts = [
    ...(added > 0 ? [`${people(added)} added`] : []),
    ...(updated > 0 ? [`${people(updated)} updated`] : []),
    ...(unlisted > 0 ? [`${people(unlisted)} no longer on the list`] : []),
  ];
  if (parts.length === 0) return 'No changes. Everyone was already on the list.';
  if (mailed > 0) return `${parts.join(', ')}. Emailing ${people(mailed)}.`;
  return `${parts.join(', ')}.${added > 0 ? ' Copy their links and send them out.' : ''}`;
}
