/** One solution, open in basedpyright beside its contract. Client only. */
import type { monaco } from '../monaco/monaco.ts';
import { startPyright } from './pyright.ts';

/** The protocol counts lines and characters from 0, and Monaco from 1. */
export type Range = Record<'start' | 'end', { line: number; character: number }>;

export interface PythonDocument {
  /** Sends the model's text if it has changed. */
  sync(): Promise<void>;
  /** Sends a request about the model's current text. Resolves to null if that fails. */
  ask<Answer>(method: string, params?: object): Promise<Answer | null>;
  close(): void;
}

export interface Diagnostic {
  range: Range;
  message: string;
  /** 1 is an error. */
  severity?: number;
}

interface Listeners {
  /** Called only if the diagnostics are for the model's current text. */
  onDiagnostics(diagnostics: Diagnostic[]): void;
  onFailure(): void;
}

const settings = {
  typeshedPath: '/typeshed',
  pythonVersion: '3.14',
  typeCheckingMode: 'standard',
  // The contract is only a stub.
  reportMissingModuleSource: false,
  // Silent at run time, so worth an error here.
  reportUnusedCoroutine: 'error',
};

const markdown = ['markdown'];
const capabilities = {
  textDocument: {
    publishDiagnostics: { versionSupport: true },
    documentSymbol: { hierarchicalDocumentSymbolSupport: true },
    completion: { completionItem: { documentationFormat: markdown } },
    hover: { contentFormat: markdown },
    signatureHelp: {
      signatureInformation: {
        documentationFormat: markdown,
        activeParameterSupport: true,
        parameterInformation: { labelOffsetSupport: true },
      },
    },
  },
};

export function openPython(
  model: monaco.editor.ITextModel,
  stub: { module: string; text: string },
  { onDiagnostics, onFailure }: Listeners,
): PythonDocument {
  const uri = model.uri.toString();
  const pyright = startPyright({
    onNotice(method, params) {
      if (method !== 'textDocument/publishDiagnostics') return;
      const published = params as { uri: string; version?: number; diagnostics: Diagnostic[] };
      if (published.uri === uri && published.version === model.getVersionId()) onDiagnostics(published.diagnostics);
    },
    onFailure,
  });
  const files = {
    [`/python/${stub.module}.pyi`]: stub.text,
    '/python/solution.py': '',
    '/python/pyrightconfig.json': JSON.stringify(settings),
  };
  const workspaceFolders = [{ name: 'kata', uri: 'file:///python' }];
  const opened = pyright
    .ask('initialize', { processId: null, workspaceFolders, capabilities, initializationOptions: { files } })
    .then(() => pyright.tell('initialized', {}));

  let sentVersion: number | null = null;
  const sync = async () => {
    await opened;
    if (model.isDisposed() || sentVersion === model.getVersionId()) return;
    const version = model.getVersionId();
    const text = model.getValue();
    if (sentVersion === null)
      pyright.tell('textDocument/didOpen', { textDocument: { uri, languageId: 'python', version, text } });
    else pyright.tell('textDocument/didChange', { textDocument: { uri, version }, contentChanges: [{ text }] });
    sentVersion = version;
  };
  return {
    sync,
    async ask(method, params) {
      await sync();
      return pyright.ask(method, { textDocument: { uri }, ...params });
    },
    close: pyright.stop,
  };
}
