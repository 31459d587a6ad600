'use client';
/** Sends a change to the course, and refreshes the page. After a refusal it shows what colleagues have saved meanwhile. */
import { useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import type { Edited } from '#server/cohorts/assignment/change-course.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';

export function useSaving(onDone: (outcome: { message: string }) => void) {
  const { refresh, refreshNow } = useRefresh();
  const { send, ...sending } = useSending({ onRefused: refresh });
  const finish = (outcome: { message: string }) => {
    refreshNow();
    onDone(outcome);
  };
  const save = <Input>(action: (input: Input) => Promise<Edited>, input: NoInfer<Input>): void =>
    send<Edited>((confirmation) => action({ ...input, confirmation }), finish);
  return { ...sending, save };
}
