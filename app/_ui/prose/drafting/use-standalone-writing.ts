'use client';
/** Prose written outside an attempt: its draft, and submitting it. */
import { useRouter } from 'next/navigation';
import type { Prose } from '#contract/attempt/draft.ts';
import { useStandaloneDraft, type StandaloneDraftSettings } from './use-standalone-draft.ts';

type WritingAnswer =
  | { kind: 'accepted'; id: string }
  | { kind: 'incomplete'; lacks: readonly string[] }
  | { kind: 'refused'; message: string };

export interface StandaloneWritingSettings extends StandaloneDraftSettings {
  /** `revision` is that of the submitted draft; 0 if nothing was ever saved. */
  submit(prose: Prose, revision: number): Promise<WritingAnswer>;
  /** Without it, the browser goes to the writing's own page. */
  onSubmitted?(): void;
}

export function useStandaloneWriting({ submit, onSubmitted, ...settings }: StandaloneWritingSettings) {
  const router = useRouter();
  const { deliver, ...work } = useStandaloneDraft(settings);

  const send = async () => {
    let id = '';
    const taken = await deliver(async (prose, revision) => {
      const answer = await submit(prose, revision);
      if (answer.kind === 'accepted') id = answer.id;
      else return answer.kind === 'incomplete' ? answer.lacks.join(' ') : answer.message;
      return null;
    });
    if (!taken) return;
    if (onSubmitted) onSubmitted();
    else router.push(`/writings/${id}`);
  };
  return { ...work, submit: send };
}
