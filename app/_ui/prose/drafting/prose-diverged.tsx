'use client';
/** Resolves a conflict between two editors of one text, field by field. */
import { useId, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import type { ServerDraft } from '#ui/draft/draft-sync.ts';
import { contentIn } from '#ui/draft/unsaved-languages.ts';
import type { EditorDraft } from '#ui/draft/use-draft.ts';
import { LocalTime } from '#ui/time/local-time.tsx';
import { choiceOf, choices, differences, merge, type Choice } from './merge-texts.ts';
import type { ProseShape } from './prose-shape.ts';

interface ProseDivergedProps {
  draft: EditorDraft;
  /** The text's name in the dialog, such as "analysis" or "review". */
  what: string;
  shape: ProseShape;
  /** Whether the rejected version stays in an attempt's history. Otherwise it is discarded. */
  hasHistory?: boolean;
}

const choiceNames: Record<Choice, string> = { theirs: 'Other version', mine: 'This version', both: 'Both' };

/** Renders nothing unless the draft has diverged. */
export function ProseDiverged(props: ProseDivergedProps) {
  const { sync } = props.draft;
  return sync.kind === 'diverged' && <MergeDialog {...props} theirs={sync.theirs} />;
}

function MergeDialog({ draft, what, shape, hasHistory, theirs }: ProseDivergedProps & { theirs: ServerDraft }) {
  const mine = contentIn(draft.work);
  const id = useId();
  const nameOf = (field: number): string => shape.names[field]!;
  const left = shape.read(theirs.content.prose);
  const right = shape.read(mine.prose);
  const fields = differences(left, right);
  const [chosen, setChosen] = useState<Readonly<Record<number, Choice>>>({});
  const [taking, setTaking] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const take = async () => {
    setTaking(true);
    setRefusal(await draft.takeTheirs());
    setTaking(false);
  };
  return (
    // It can't be dismissed, because this editor saves nothing until the conflict is resolved.
    <Modal label={{ id }} onClose={() => {}} className="w-[min(64rem,96vw)]">
      <div className="flex max-h-[88dvh] flex-col p-5">
        <h2 id={id}>This {what} was changed elsewhere</h2>
        <p className="mt-2 text-ink-2">
          Another {hasHistory ? 'tab' : 'tab or browser'} saved a version at <LocalTime ms={theirs.savedAt} />.{' '}
          {counted(fields.length, 'field')} {fields.length === 1 ? 'differs' : 'differ'}. Choose which version to keep.{' '}
          {hasHistory ? 'The other stays in the attempt’s history.' : 'The other will be discarded.'}
        </p>
        <RefusalNote message={refusal} className="mt-3" />
        <div className="mt-3 min-h-0 flex-1 overflow-auto" tabIndex={0} role="region" aria-label="Differences">
          {fields.map(({ field, left: other, right: own }) => (
            <section key={field} className="border-t border-line py-3">
              <h3>{nameOf(field)}</h3>
              <span className="segmented mt-2" role="group" aria-label={`Version to keep: ${nameOf(field)}`}>
                {choices
                  .filter((choice) => choice !== 'both' || !shape.isMark?.(field))
                  .map((choice) => (
                    <button
                      key={choice}
                      type="button"
                      aria-pressed={choiceOf({ field, left: other, right: own }, chosen) === choice}
                      onClick={() => setChosen({ ...chosen, [field]: choice })}
                    >
                      {choiceNames[choice]}
                    </button>
                  ))}
              </span>
              <div className="mt-2 grid gap-4 wide:grid-cols-2">
                <Text of={nameOf(field)} name="Saved elsewhere" text={other} />
                <Text of={nameOf(field)} name="In this tab" text={own} />
              </div>
            </section>
          ))}
        </div>
        <p className="flex flex-wrap gap-2 border-t border-line pt-4">
          <Button
            look="primary"
            data-first-focus
            disabled={taking}
            onClick={() => draft.keepMerged({ ...mine, prose: shape.write(merge(left, right, chosen)) })}
          >
            Keep selected
          </Button>
          <Button disabled={taking} onClick={() => void take()}>
            Use other version
          </Button>
        </p>
      </div>
    </Modal>
  );
}

const Text = ({ of, name, text }: { of: string; name: string; text: string }) => (
  <div className="min-w-0">
    <p className="text-12 text-ink-3">{name}</p>
    <div
      className="max-h-48 overflow-auto wrap-anywhere whitespace-pre-wrap"
      dir="auto"
      tabIndex={0}
      role="region"
      aria-label={`${name}: ${of}`}
    >
      {text === '' ? <span className="text-ink-3">Empty</span> : visibleText(text)}
    </div>
  </div>
);
