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
        The task, contract, hints and your earlier work on this kata are hidden until this attempt ends. The server
        doesn’t send them to your browser.
      </p>
      <p>
        {!inExam && 'Build it without looking and you’ll still remember it next month. '}The signatures in the editor
        show what to define. Run your code to see what it does, and submit it to get a verdict.
      </p>
      <p>
        {inExam
          ? 'You can paste only text that you copied within this attempt.'
          : 'You can’t paste or drop text. Everything else works as usual.'}
      </p>
    </div>
  );
}
