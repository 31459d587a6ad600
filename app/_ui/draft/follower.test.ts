import { afterEach, expect, test, vi } from 'vitest';
import type { Newest } from './ask-newest.ts';
import { createFollower } from './follower.ts';

const found = (revision: number): Newest => ({
  kind: 'known',
  draft: { revision, tab: 'another', savedAt: 1, content: { language: 'typescript', source: '', prose: null } },
  work: { language: 'typescript', sources: {}, prose: null },
  attempt: null,
});

afterEach(() => void vi.useRealTimers());

/** An editor at revision 3, with a server and a clock that the test drives. */
function openEditor() {
  const editor = { revision: 3, typed: false, ended: false };
  const asked: ((answer: Newest) => void)[] = [];
  vi.useFakeTimers();
  const follower = createFollower({
    isBehind: (revision) => !editor.typed && revision > editor.revision,
    ask: () => new Promise((answer) => asked.push(answer)),
    take: ({ draft }) => void (editor.revision = draft.revision),
    end: () => void (editor.ended = true),
  });
  return {
    editor,
    asked,
    follower,
    isWaiting: () => vi.getTimerCount() > 0,
    pass: () => vi.runOnlyPendingTimers(),
    async answer(answer: Newest) {
      asked.at(-1)!(answer);
      await vi.advanceTimersByTimeAsync(0);
    },
  };
}

test('an editor that is behind gets the newest revision, and one that is not asks nothing', async () => {
  const { editor, asked, follower, answer } = openEditor();
  await follower.follow(3);
  expect(asked).toHaveLength(0);
  void follower.follow(4);
  await answer(found(5));
  expect(editor.revision).toBe(5);
  await follower.follow(5);
  expect(asked).toHaveLength(1);
});

test('the editor keeps asking a silent server until it answers', async () => {
  const { editor, asked, follower, answer, pass, isWaiting } = openEditor();
  void follower.follow(Infinity);
  await answer({ kind: 'unanswered' });
  expect(isWaiting()).toBe(true);
  pass();
  await answer({ kind: 'unanswered' });
  follower.tryNow();
  expect(asked).toHaveLength(3);
  await answer(found(4));
  expect([editor.revision, isWaiting()]).toEqual([4, false]);
});

test('text typed while the answer is in flight is not replaced', async () => {
  const { editor, follower, answer } = openEditor();
  void follower.follow(4);
  editor.typed = true;
  await answer(found(4));
  expect(editor.revision).toBe(3);
});

test('the editor also fetches a revision that is reported during a request', async () => {
  const { editor, asked, follower, answer } = openEditor();
  void follower.follow(4);
  void follower.follow(6);
  await answer(found(4));
  expect(asked).toHaveLength(2);
  await answer(found(6));
  expect(editor.revision).toBe(6);
});

test('an editor learns that its text was submitted before the learner types more', async () => {
  const { editor, follower, answer, isWaiting } = openEditor();
  void follower.follow(Infinity);
  await answer({ kind: 'ended' });
  expect([editor.ended, isWaiting()]).toEqual([true, false]);
});

test('a closed editor ignores a late answer', async () => {
  const { editor, follower, answer } = openEditor();
  void follower.follow(4);
  follower.stop();
  await answer(found(4));
  expect(editor.revision).toBe(3);
});
