/** Replaces the prompt during an attempt from memory, and explains what is hidden and why. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { WithCode } from '../text/with-code.tsx';
import { memoryTask } from './mode-words.ts';

export function HiddenPrompt({ kata, inExam = false }: { kata: Kata; inExam?: boolean }) {
  return (
    <div className="prose prose-close">
      <h2 className="prompt-title">From memory</h2>
      {kata.fromMemory && (
        <p className="font-semibold">
          <WithCode>{memoryTask(kata)}</WithCode>
        </p>
      )}
      <p>
        The task, the hints and your earlier work on this kata are hidden until this attempt ends.
        {!inExam && ' Build it without looking and you’ll still remember it next month.'}
      </p>
      <p>
        You need to recall the idea, not our names. <b>Contract</b> lists the types without their comments, and the
        editor completes them.
      </p>
      <p>You can cut, copy and paste within this attempt, but not from outside it.</p>
    </div>
  );
}
