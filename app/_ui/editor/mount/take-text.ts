/** Puts another tab's text into an editor's model so that undo takes back only the edits made here. Client only. */
import { monaco } from '../monaco/monaco.ts';
import { rebaseHistory } from './rebase-history.ts';

/** Bounds the work per text, which may arrive once a second. Monaco makes about one undo step per word. */
const stepsMax = 100;

/** Rebuilds the undo stack, so the model reports many changes. Afterwards there is nothing to redo. */
export function takeText(model: monaco.editor.ITextModel, theirs: string): void {
  const [oldest, ...later] = [...rebaseHistory(model.getValue(), undoing(model), theirs).reverse(), theirs];
  // Empties the stack. `applyEdits` would keep it, with offsets that no longer fit the text.
  model.setValue(oldest);
  for (const text of later) replay(model, text);
}

/** The model's earlier texts, newest first. Monaco reveals them only by undoing. */
function* undoing(model: monaco.editor.ITextModel): Generator<string> {
  for (let step = 0; step < stepsMax && model.canUndo(); step++) {
    void model.undo();
    yield model.getValue();
  }
}

/** Changes the text in one undo step, which leaves the caret on the first line that differs. */
function replay(model: monaco.editor.ITextModel, text: string): void {
  const before = model.getLinesContent();
  const after = text.split(/\r?\n/);
  const differing = before.findIndex((line, index) => line !== after[index]);
  const line = differing < 0 ? before.length : differing + 1;
  const caret = [monaco.Selection.fromPositions({ lineNumber: line, column: 1 })];
  model.pushEditOperations(caret, [{ range: model.getFullModelRange(), text }], () => caret);
  model.pushStackElement();
}

/** Replaces the text as an edit made here, which one undo takes back. */
export function replaceText(model: monaco.editor.ITextModel, text: string): void {
  model.pushStackElement();
  model.pushEditOperations([], [{ range: model.getFullModelRange(), text }], () => null);
  model.pushStackElement();
}
