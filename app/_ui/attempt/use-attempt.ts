'use client';
/** Starts and ends a desk's attempt, and keeps it up to date with the server's news. */
import { useEffect, useRef, useState } from 'react';
import { attemptNewsSchema, type AttemptNews } from '#contract/attempt/attempt-events.ts';
import type { Mode, Obstacle } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { useNotices } from '../announcement/use-notices.ts';
import { useEventStream } from '../browser/use-event-stream.ts';
import { useRefresh } from '../browser/use-refresh.ts';
import type { EditorDraft } from '../draft/use-draft.ts';
import { saveAtDeadline } from './deadline-saves.ts';
import type { EndAs } from './end-dialog.tsx';
import { afterNews, hasNewTimelyDraft, phaseOf, timingOf, type PageAttempt } from './page-attempt.ts';
import { useServerClock } from './use-countdown.ts';

type Answer = { kind: string; message?: string };
/** The attempt that is now open: the requested one, or another that was already open. */
export type Begun = { id: string; mode: Mode };

export interface AttemptActions {
  start(input: { kata: string; mode: Mode; language?: Language }): Promise<Answer & { attempt?: Begun }>;
  end(input: { attempt: string; as: EndAs; despite?: Obstacle }): Promise<Answer>;
}

const unreachable = 'Couldn’t reach the server. Nothing has changed.';

/**
 * `given` is the attempt at render time, or null if none accepts work. Its `draft` hears of other editors' saves from
 * here, and is saved around the deadline.
 */
export function useAttempt(kata: string, given: PageAttempt | null, draft: EditorDraft, actions: AttemptActions) {
  const { refreshing, refresh, refreshNow } = useRefresh();
  const [starting, setStarting] = useState<Mode | null>(null);
  const [ending, setEnding] = useState<EndAs | null>(null);
  const begun = useRef<Mode | null>(null);
  const [refusal, setRefusal] = useState<string | null>(null);

  // An exam's editor leaves with its end, so it saves first. If the exam is reopened, the work goes on from that text.
  const showEnd = () => (given?.exam ? void draft.flush().then(refresh) : refresh());

  const [heard, setHeard] = useState<AttemptNews | null>(null);
  const isLive = useEventStream(given && `/api/attempts/${given.id}/events`, (state) => {
    const told = attemptNewsSchema.safeParse(state).data;
    if (!told) return;
    setHeard(told);
    void draft.follow(told.draft);
    // An end changes what the learner may see, and another attempt changes everything.
    if (told.state.kind === 'ended' && given?.state.kind !== 'ended') showEnd();
    // A timely save that the database took only after the end has been submitted too.
    else if (told.state.kind === 'ended' && hasNewTimelyDraft(told, heard)) refresh();
    if (told.current !== null && told.current !== given?.id) refresh();
  });
  const news = heard ?? draft.told?.news;
  const attempt = given && news && given.state.kind !== 'ended' ? afterNews(given, news) : given;
  const notices = useNotices(given?.id, heard?.cohorts);
  const clock = useServerClock(given?.id ?? null, given?.serverNow ?? 0);
  const deadlineMs = attempt && timingOf(attempt)?.deadlineMs;
  const { flush } = draft;
  useEffect(() => {
    if (clock && deadlineMs) return saveAtDeadline(deadlineMs, clock, () => void flush());
  }, [clock, deadlineMs, flush]);

  /** Resolves to whether it started; if not, `refusal` says why. Calls `onBegun` before the page shows the attempt. */
  const start = async (mode: Mode, onBegun?: (begun: Begun) => void, language?: Language): Promise<boolean> => {
    if (starting !== null) return false;
    setStarting(mode);
    setRefusal(null);
    const answer = await actions
      .start({ kata, mode, ...(language && { language }) })
      .catch((): Awaited<ReturnType<AttemptActions['start']>> => ({ kind: 'refused', message: unreachable }));
    if (answer.kind === 'refused') setRefusal(answer.message ?? unreachable);
    else {
      begun.current = mode;
      if (answer.attempt) onBegun?.(answer.attempt);
      refreshNow();
    }
    setStarting(null);
    return answer.kind !== 'refused';
  };

  /** Resolves to whether it ended. The caller must save pending changes first. */
  const end = async (as: EndAs, despite?: Obstacle): Promise<boolean> => {
    if (attempt === null || ending !== null) return false;
    setEnding(as);
    setRefusal(null);
    const answer = await actions
      .end({ attempt: attempt.id, as, ...(despite && { despite }) })
      .catch(() => ({ kind: 'refused', message: unreachable }));
    setEnding(null);
    if (answer.kind === 'refused') {
      setRefusal(answer.message ?? unreachable);
      return false;
    }
    refreshNow();
    return true;
  };

  return {
    attempt,
    phase: attempt ? phaseOf(attempt) : null,
    clock,
    /** Undefined until the stream has spoken, and for a learner without a cohort. */
    cohorts: heard?.cohorts,
    notices,
    /** Instructors' comments that the learner has not seen, newest first. */
    unread: heard?.unread ?? [],
    dueMark: isLive ? heard?.dueMark : undefined,
    start,
    /** The mode being started, until the page that shows it has arrived. */
    starting: starting ?? (refreshing ? begun.current : null),
    end,
    ending,
    refusal,
    refuse: (message: string) => setRefusal(message),
    clearRefusal: () => setRefusal(null),
  };
}

export type AttemptControls = ReturnType<typeof useAttempt>;
