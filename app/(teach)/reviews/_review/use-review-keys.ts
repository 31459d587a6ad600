'use client';
/** J and K move through the queue, N writes a remark, A accepts and R returns. */
import { useRouter } from 'next/navigation';
import { useKeys } from '#ui/keyboard/use-keys.ts';
import type { QueueView } from '../_queue/queue-view.ts';
import type { ReviewState } from './use-review.ts';

/** Calls `onRemark` before it opens a remark's field, so that the desk can show the right pane. */
export function useReviewKeys(review: ReviewState, queue: QueueView, onRemark: () => void): void {
  const router = useRouter();
  const go = (href: string | null) => href !== null && router.push(href);
  useKeys({
    j: () => go(queue.next),
    k: () => go(queue.previous),
    ...(review.work.open && {
      n: () => {
        onRemark();
        review.remarks.begin(review.line ?? '');
      },
      a: () => void review.send('accepted'),
      r: () => review.askReasons(true),
    }),
  });
}
