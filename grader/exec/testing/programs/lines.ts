/** A program's end of the protocol's lines. */
import { readSync, writeSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

let output = '';
export const call = (...frame: unknown[]): void => void (output += `${JSON.stringify(frame)}\n`);

export function ask<Answer>(...frame: unknown[]): Answer {
  call(...frame);
  return read()[1] as Answer;
}

const bytes = Buffer.alloc(65_536);
const decoder = new StringDecoder();
let input = '';

/** Flushes only when it must wait. */
export function read(): unknown[] {
  while (!input.includes('\n')) {
    if (output !== '') writeSync(1, output);
    output = '';
    const length = readSync(0, bytes);
    if (length === 0) process.exit();
    input += decoder.write(bytes.subarray(0, length));
  }
  const line = input.slice(0, input.indexOf('\n'));
  input = input.slice(line.length + 1);
  return JSON.parse(line) as unknown[];
}
