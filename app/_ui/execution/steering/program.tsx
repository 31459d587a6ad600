'use client';
/** The program that a game runs: some of it beside the diagram, and all of it in a dialog. */
import { memo, useEffect, useId, useMemo, useRef } from 'react';
import type { PlayableLevel } from '#contract/game/level.ts';
import type { Language } from '#contract/language/languages.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { Listing } from '#ui/listing/listing.tsx';
import { WithCode } from '#ui/text/with-code.tsx';

export interface Program {
  title: string;
  language: Language;
  source: string;
  /** Without one, the pane shows all lines. */
  excerpt?: PlayableLevel['excerpt'];
  /** The lines that are at fault. */
  marked?: readonly number[];
}

const Source = memo(function Source({ source, language, excerpt, marked }: Omit<Program, 'title'>) {
  const lines = useMemo(() => source.trimEnd().split(/\r\n|\r|\n/), [source]);
  const { from, to } = excerpt ?? { from: 1, to: lines.length };
  const listing = useRef<HTMLElement>(null);
  useEffect(() => {
    listing.current?.querySelector('mark')?.scrollIntoView({ block: 'nearest' });
  }, [marked]);
  return (
    <Listing ref={listing} lines={lines} language={language} marked={marked} excerpt={{ first: from, last: to }} />
  );
});

interface ProgramPaneProps {
  program: Program;
  told: readonly string[];
  onWhole(): void;
}

export function ProgramPane({ program, told, onWhole }: ProgramPaneProps) {
  const log = useRef<HTMLOListElement>(null);
  useEffect(() => {
    log.current?.scrollTo({ top: log.current.scrollHeight });
  }, [told]);
  return (
    <section className="pane game-program" aria-label={program.title}>
      <div className="pane-head">
        <h2 className="grow">{program.title}</h2>
        <Button look="ghost" onClick={onWhole}>
          Whole source <kbd translate="no">S</kbd>
        </Button>
      </div>
      <div className="game-source" tabIndex={0} role="group" aria-label="Source">
        {program.excerpt && (
          <p className="mb-3 px-1 text-13 text-ink-2">
            The bug is in these lines. <WithCode>{program.excerpt.note}</WithCode>
          </p>
        )}
        <Source {...program} />
      </div>
      <h3 className="game-heading mx-4">Your moves</h3>
      <ol ref={log} className="game-log" tabIndex={0} aria-label="Your moves">
        {told.map((words, nth) => (
          <li key={nth}>{words}</li>
        ))}
      </ol>
    </section>
  );
}

export function WholeSource({ program, onClose }: { program: Program; onClose(): void }) {
  const id = useId();
  return (
    <Modal label={{ id }} onClose={onClose} className="w-[46rem]">
      <div className="pane-head sticky top-0 z-1 min-h-13 bg-raised">
        <h2 id={id} className="grow">
          {program.title}
        </h2>
        <Button onClick={onClose}>
          Close <kbd translate="no">Esc</kbd>
        </Button>
      </div>
      <Source {...program} excerpt={undefined} />
    </Modal>
  );
}
