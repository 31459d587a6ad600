'use client';
/** Steps through one execution: its claim, its events as a list, its diagram, and the current state. */
import { Activity, memo, useCallback, useMemo, useState } from 'react';
import { ofKata } from '#content/find-words.ts';
import { grouped } from '#contract/text/counted.ts';
import type { Execution } from '#contract/verdict/execution.ts';
import { DiagramBar, useLaneChoice } from '../diagram/diagram-bar.tsx';
import { Picture } from '../diagram/picture.tsx';
import { exportOf } from '../export/execution-file.ts';
import { TraceLogs } from '../logs/trace-logs.tsx';
import { decidingEvent } from '../story/deciding-event.ts';
import { type Shown, shownOf, withoutLaterEvents } from '../story/execution.ts';
import type { ShownCode } from '../variables/own-code.ts';
import type { AttemptFrame } from './attempt-frame.tsx';
import { Claim, type RuleShown } from './claim.tsx';
import { EmptyExecution } from './empty-execution.tsx';
import { CallTable } from './panes/call-table.tsx';
import { CommentsButton, CommentsPane, type EventComments, useCommentsPane } from './panes/comments.tsx';
import { StatePane } from './panes/state-pane.tsx';
import { StoryHead } from './panes/story-head.tsx';
import { StoryList } from './panes/story-list.tsx';
import { Announcer } from './stepping/announcer.tsx';
import { narrationOf } from './stepping/narration.ts';
import { type Front, Peek } from './stepping/peek.tsx';
import { storyOf } from './stepping/shown-lines.ts';
import { EventWords } from './stepping/event-words.tsx';
import { Stepper } from './stepping/stepper.tsx';
import { useStepping } from './stepping/use-stepping.ts';
import { type TakeOver, TakeOverButton, TakeOverTrouble, useTakeOver } from './take-over.tsx';
import { useAddress } from './use-address.ts';
import { useCopyLink } from './use-copy-link.ts';
import { useLook } from './use-look.ts';
import { useViewerKeys } from './use-viewer-keys.ts';
import { ViewMenu } from './view-menu.tsx';
import { type Crumb, ViewerBar } from './viewer-bar.tsx';

export interface ViewerProps {
  execution: Execution;
  /** The kata's slug. */
  kata: string;
  /** Whether the kata offers Take over. */
  steerable: boolean;
  /** Set if only this part of the kata was judged. */
  part?: string;
  /** Content hash of the hidden suite. A run has none, and so cannot be exported. */
  suite: string | null;
  rule: RuleShown | null;
  crumbs: readonly Crumb[];
  /** The index of the first event to show; null to let `firstStep` choose. */
  at: number | null;
  /** Set during an attempt at this kata. */
  attempt?: AttemptFrame;
  /** The path of the execution's own page, if the viewer covers another one. Null if it has no page. */
  path?: string | null;
  /** The code that was played. */
  code: ShownCode;
  /** Only its author's browser may run it. */
  isAuthor: boolean;
  /** Set if the reader may read or write comments on its events. */
  comments?: EventComments;
}

export function Viewer(props: ViewerProps) {
  const { execution, kata, steerable, code, isAuthor, attempt } = props;
  const takeOver = useTakeOver(
    execution,
    kata,
    steerable && isAuthor && code.language ? code : undefined,
    attempt?.timer,
  );
  if (shownOf(execution).trace.events.length === 0) return <EmptyExecution {...props} />;
  return (
    <>
      {takeOver?.board}
      {/* While hidden, the viewer hears no keys, but keeps its place and any unsent comment. */}
      <Activity mode={takeOver?.board ? 'hidden' : 'visible'}>
        <Panes {...props} takeOver={takeOver} />
      </Activity>
    </>
  );
}

function Panes(props: ViewerProps & { takeOver: TakeOver | null }) {
  const { execution, kata, part, suite, rule, crumbs, at, attempt, path, code, comments, takeOver } = props;
  const whole = useMemo(() => ofKata(kata, shownOf(execution)), [kata, execution]);
  const { unfolded, choose } = useLaneChoice(whole);
  const shown = useMemo(() => ({ ...whole, unfolded }), [whole, unfolded]);
  const story = useMemo(() => storyOf(shown), [shown]);
  const narration = useMemo(() => narrationOf(whole), [whole]);
  const [startAt] = useState(() => at ?? firstStep(execution, whole));
  const { cursor, lines, all, place, extent, hasShort, moves } = useStepping(story, startAt);
  const look = useLook();
  const { direction, cone, isFull, toggleFull } = look;
  const [wanted, setFront] = useState<Front | null>(null);
  const pane = useCommentsPane(
    comments,
    useCallback((shown) => setFront(shown ? 'comments' : 'picture'), []),
  );
  const commenting = pane.isOpen && !isFull;
  const first = wanted ?? (comments?.openFirst ? 'comments' : 'picture');
  const front = first === 'comments' && !commenting ? 'picture' : first;
  const drawn = useMemo(() => (extent === 'short' ? withoutLaterEvents(shown) : shown), [shown, extent]);
  const menus = useMemo(() => {
    const exported = suite === null ? null : exportOf(execution, { kata, part, suite });
    return (
      <>
        <ViewMenu
          look={look}
          moves={moves}
          exported={
            exported && { execution: exported, look: { ...look, unfolded }, name: exported.invariant ?? 'crash' }
          }
        />
        {comments && <CommentsButton comments={comments} pane={pane} className="max-wide:hidden" />}
      </>
    );
  }, [execution, kata, part, suite, look, unfolded, moves, comments, pane]);
  const { copied, copyLink } = useCopyLink(useAddress(cursor, path));
  const onCopy = path === null ? undefined : copyLink;

  useViewerKeys(
    {
      ArrowLeft: () => moves.by(-1),
      ArrowRight: () => moves.by(1),
      '[': () => moves.alongLane(-1),
      ']': () => moves.alongLane(1),
      m: moves.message,
      // Presenters' remote controls send these.
      ...(isFull && { PageUp: () => moves.by(-1), PageDown: () => moves.by(1) }),
    },
    {
      Home: moves.start,
      End: moves.end,
      v: moves.violation,
      c: look.toggleCauses,
      t: look.turn,
      l: onCopy,
      o: takeOver && !isFull ? () => takeOver.from(cursor) : undefined,
      n: comments && !isFull ? pane.open : undefined,
      f: toggleFull,
      Escape: isFull ? toggleFull : undefined,
      ...Object.fromEntries([...Array(10).keys()].map((digit) => [digit, () => moves.digit(digit)])),
    },
  );

  const { past, calls } = story;
  const title = execution.kind === 'sample' && execution.step ? 'Passed step' : titles[execution.kind];
  const told = { narration, lines, place, past, moves };
  const marked = comments?.marked;
  return (
    <div
      className="app viewer"
      data-front={front}
      data-comments={commenting || undefined}
      data-calls={calls !== null || undefined}
      data-full={isFull || undefined}
    >
      <ViewerBar crumbs={crumbs} title={title} attempt={attempt} copied={copied} onCopy={onCopy}>
        {menus}
      </ViewerBar>
      <Claim execution={execution} rule={rule} onPick={moves.to} />
      <main id="main" tabIndex={-1} className="viewer-panes outline-none">
        <section className="pane viewer-story" aria-label="Execution events">
          <StoryHead count={lines.length} byCall={calls !== null} extent={extent} hasShort={hasShort} moves={moves} />
          {calls && extent === 'short' ? (
            <CallTable calls={calls} marked={marked} {...told} />
          ) : (
            <StoryList marked={marked} {...told} />
          )}
        </section>
        <section className="pane viewer-picture" aria-label="Execution diagram">
          <DiagramBar trace={shown.trace} unfolded={unfolded} choose={choose} />
          <TraceLogs trace={shown.trace} event={cursor} className="viewer-logs" />
          <Drawn
            {...drawn}
            lines={all}
            cursor={cursor}
            onPick={moves.to}
            direction={direction}
            cone={cone}
            title={title}
            className="flex-1"
          />
        </section>
        {comments && pane.isOpen && (
          <CommentsPane comments={comments} pane={pane} narration={narration} event={cursor} onEvent={moves.to} />
        )}
        <section className="pane viewer-state" aria-label="Node state">
          <div className="pane-head">
            <h2 className="grow">{`After event ${grouped(place + 1)}, at ${narration.when(cursor)}`}</h2>
          </div>
          <StatePane
            shown={shown}
            narration={narration}
            event={cursor}
            moves={moves}
            code={code}
            isProjected={isFull}
          />
        </section>
      </main>
      {isFull && <EventWords narration={narration} event={cursor} onLeave={toggleFull} />}
      <Peek narration={narration} front={front} event={cursor} onFront={setFront} />
      {takeOver?.state === 'unreachable' && <TakeOverTrouble />}
      <Stepper {...told} cursor={cursor}>
        {takeOver && !isFull && <TakeOverButton takeOver={takeOver} event={cursor} />}
        {comments && !isFull && <CommentsButton comments={comments} pane={pane} className="wide:hidden" />}
      </Stepper>
      <Announcer narration={narration} event={cursor} />
    </div>
  );
}

function firstStep(execution: Execution, shown: Shown): number {
  // The verdict has shown a passed step's end already.
  if (execution.kind === 'sample' && execution.step) return 0;
  return decidingEvent(shown) ?? shown.trace.events.length - 1;
}

const titles: Record<Execution['kind'], string> = {
  violation: 'Counterexample',
  crash: 'Execution up to the error',
  sample: 'Typical execution',
  run: 'Your run',
};

/** Memoised, so that a step changes only its cursor. */
const Drawn = memo(Picture);
