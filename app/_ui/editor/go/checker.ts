/** Marks the compiler's errors in a Go solution, and formats it. Both need the server. Client only. */
import { openInspector, sendForInspection, type Finding } from '../checks/inspector.ts';
import type { TypeState } from '../checks/type-state.ts';
import type { Checker, CheckerTask } from '../monaco/language-support.ts';
import type { monaco, Monaco } from '../monaco/monaco.ts';
import { formattingOf, markOf, stateOf } from './findings.ts';
import { provideGoHelp } from './help.ts';

export function serveGo(monaco: Monaco, { kata, language, contract, counted, onState }: CheckerTask): Checker {
  let model: monaco.editor.ITextModel | undefined;
  let state: TypeState | undefined;

  const show = (source: string, finding: Finding | null) => {
    // The editor calls `examine` again after each change, so an answer about an older text can be dropped.
    if (!model || model.isDisposed() || model.getValue() !== source) return;
    // Marks and the line count stay until the answer replaces them, but not if none can be had.
    state = finding ? stateOf(finding, counted) : { kind: 'checking', lines: state?.lines };
    onState(state);
    if (!finding) return;
    const lines = model.getLinesContent();
    const marks = (finding.kind === 'inspected' ? finding.problems : []).map((problem) => markOf(problem, lines));
    const markers = marks.map((mark) => ({ ...mark, severity: monaco.MarkerSeverity.Error }));
    monaco.editor.setModelMarkers(model, 'go', markers);
  };

  const inspector = openInspector((source) => sendForInspection({ kata, language, source }), show);
  const wake = () => inspector.wake();
  window.addEventListener('online', wake);
  const help = provideGoHelp(monaco, contract);
  return {
    examine: (examined) => inspector.want((model = examined).getValue()),
    format: async (source) => formattingOf(await inspector.ask(source), source),
    dispose() {
      window.removeEventListener('online', wake);
      inspector.stop();
      for (const provider of help) provider.dispose();
    },
  };
}
