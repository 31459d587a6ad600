'use client';
/** Fetches a level's program and goal. The page never carries them, so a page that Back restores asks the policy again. */
import { useEffect, useEffectEvent, useState } from 'react';
import type { PlayableLevel } from '#contract/game/level.ts';
import { useFullScreen } from '#ui/browser/use-full-screen.ts';
import { Goal } from '#ui/execution/steering/goal.tsx';
import { Trouble } from '#ui/execution/steering/notes.tsx';
import { NeedsScripts } from '#ui/shell/no-scripts.tsx';
import { LevelGame } from './level-game.tsx';
import { type ShownLevel, Trail } from './level-links.tsx';
import { type LevelAnswer, fetchLevel } from './level-routes.ts';

export function LevelScreen({ account, level }: { account: string; level: ShownLevel }) {
  const { kata, number, title, role, par } = level;
  const [answer, setAnswer] = useState<LevelAnswer<PlayableLevel> | null>(null);
  useEffect(() => {
    if (answer === null) void fetchLevel({ kata, number }).then(setAnswer);
  }, [answer, kata, number]);

  const { isFull, toggleFull } = useFullScreen();
  // The screen stays full from one level to the next.
  const stayInClass = useEffectEvent(() => document.fullscreenElement && toggleFull());
  useEffect(() => void stayInClass(), []);

  if (answer?.kind === 'answered')
    return (
      <LevelGame account={account} level={level} playable={answer.value} inClass={isFull} toggleClass={toggleFull} />
    );
  return (
    <div className="game" data-full={isFull || undefined}>
      <header className="topbar">
        <Trail level={level} />
      </header>
      <main id="main" tabIndex={-1}>
        <Goal title={title} role={role} moves={0} par={par} />
        <div className="max-w-[30rem] p-4">
          <NeedsScripts to="play a level">
            {answer ? (
              <Trouble retry={() => setAnswer(null)}>{answer.message}</Trouble>
            ) : (
              <p className="text-13 text-ink-3">Loading the level…</p>
            )}
          </NeedsScripts>
        </div>
      </main>
    </div>
  );
}
