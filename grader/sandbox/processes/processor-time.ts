/** Adds up a job's CPU time over all the processes that take part in it. */
import { AsyncLocalStorage } from 'node:async_hooks';

const bills = new AsyncLocalStorage<{ cpuMs: number }>();

/** Runs `action`, and reports how much CPU time the sandbox, the parser and the static checks spent on it. */
export async function billed<T>(action: () => Promise<T>): Promise<{ result: T; cpuMs: number }> {
  const bill = { cpuMs: 0 };
  const result = await bills.run(bill, action);
  return { result, cpuMs: bill.cpuMs };
}

/** Adds milliseconds to the enclosing `billed` call, if there is one. */
export function putOnBill(cpuMs: number): void {
  const bill = bills.getStore();
  if (bill) bill.cpuMs += cpuMs;
}
