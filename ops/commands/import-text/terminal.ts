/** Warnings and questions for the operator. */
import { createInterface } from 'node:readline/promises';

export interface Terminal {
  warn: (text: string) => void;
  /** Null in a script, which cannot answer. */
  confirm: ((question: string) => Promise<boolean>) | null;
}

export function openTerminal(signal: AbortSignal): Terminal {
  const { stdin, stdout, stderr } = process;
  async function confirm(question: string): Promise<boolean> {
    const lines = createInterface({ input: stdin, output: stderr });
    try {
      return /^y(es)?$/i.test((await lines.question(`${question} [y/N] `, { signal })).trim());
    } finally {
      lines.close();
    }
  }
  return { warn: (text) => console.error(text), confirm: stdin.isTTY && stdout.isTTY && stderr.isTTY ? confirm : null };
}
