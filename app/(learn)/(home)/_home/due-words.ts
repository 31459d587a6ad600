const dayMs = 86_400_000;

/** "In 6 days", "Due today", "Due 3 days ago", in days of 24 hours: the server does not know where the reader's day begins. */
export function dueWords(dueAt: number, now: number): string {
  if (dueAt > now) {
    const days = Math.ceil((dueAt - now) / dayMs);
    return days === 1 ? 'In 1 day' : `In ${days} days`;
  }
  const days = Math.floor((now - dueAt) / dayMs);
  return days === 0 ? 'Due today' : `Due ${days === 1 ? '1 day' : `${days} days`} ago`;
}
