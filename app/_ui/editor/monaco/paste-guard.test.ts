import { expect, test } from 'vitest';
import { guardEditor, type PasteGuard } from './paste-guard.ts';

/** A fake element that only handles events. */
class Place extends EventTarget {
  heard: string[] = [];
}
const arrive = (place: Place, name: string, inputType?: string, text = '') => {
  const event = Object.assign(new Event(name, { cancelable: true }), {
    inputType,
    data: text,
    clipboardData: { getData: () => text },
  });
  place.dispatchEvent(event);
  return event.defaultPrevented;
};

function refusing(isOwn: PasteGuard['isOwn'] = () => false) {
  const place = new Place();
  const triggered: string[] = [];
  const editor = { trigger: (_source: unknown, command: string, _payload?: unknown) => void triggered.push(command) };
  let refusals = 0;
  const allow = guardEditor(place, editor, { isOwn, onRefused: () => refusals++ });
  return { place, editor, triggered, allow, refusals: () => refusals };
}

test('the editor refuses a paste or a drop from outside, and says so', () => {
  const { place, refusals } = refusing();
  expect(arrive(place, 'paste')).toBe(true);
  expect(arrive(place, 'drop')).toBe(true);
  expect(arrive(place, 'beforeinput', 'insertFromPaste')).toBe(true);
  expect(arrive(place, 'beforeinput', 'insertFromDrop')).toBe(true);
  expect(refusals()).toBe(4);
});

test('a learner can still type and cut under the guard', () => {
  const { place, editor, triggered, refusals } = refusing();
  expect(arrive(place, 'beforeinput', 'insertText')).toBe(false);
  editor.trigger('keyboard', 'type');
  editor.trigger('keyboard', 'cut');
  expect(triggered).toEqual(['type', 'cut']);
  expect(refusals()).toBe(0);
});

test('the editor also refuses Monaco’s own paste command, which fires no event', () => {
  const { editor, triggered, refusals } = refusing();
  editor.trigger('keyboard', 'paste');
  expect(triggered).toEqual([]);
  expect(refusals()).toBe(1);
});

test('paste and drop work again once the guard is lifted', () => {
  const { place, editor, triggered, allow } = refusing();
  allow();
  expect(arrive(place, 'paste')).toBe(false);
  editor.trigger('keyboard', 'paste');
  expect(triggered).toEqual(['paste']);
});

test('the editor takes a paste of its own text by every way in, but no other text and no drop', () => {
  const { place, editor, triggered, refusals } = refusing((text) => text === 'own');
  for (const text of ['own', 'foreign']) {
    expect(arrive(place, 'paste', undefined, text)).toBe(text === 'foreign');
    expect(arrive(place, 'beforeinput', 'insertFromPaste', text)).toBe(text === 'foreign');
    editor.trigger('keyboard', 'paste', { text });
    expect(triggered).toEqual(['paste']);
  }
  expect(arrive(place, 'drop', undefined, 'own')).toBe(true);
  expect(refusals()).toBe(4);
});
