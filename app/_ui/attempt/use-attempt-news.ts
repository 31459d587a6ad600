'use client';
/** Follows the server's news about an open attempt: granted minutes, its end, and saves from other editors. */
import { useState } from 'react';
import { attemptNewsSchema, type AttemptNews } from '#contract/attempt/attempt-events.ts';
import { useEventStream } from '../browser/use-event-stream.ts';

/** Returns the latest news about attempt `id`, or null before the first. */
export function useAttemptNews(id: string | null, onNews: (news: AttemptNews) => void): AttemptNews | null {
  const [news, setNews] = useState<{ id: string; told: AttemptNews } | null>(null);
  useEventStream(id && `/api/attempts/${id}/events`, (state) => {
    const parsed = attemptNewsSchema.safeParse(state);
    if (id === null || !parsed.success) return;
    setNews({ id, told: parsed.data });
    onNews(parsed.data);
  });
  return news?.id === id ? news.told : null;
}
