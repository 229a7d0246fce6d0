import type { DdbObj } from './client';
import type { RunOptions, Session } from './session';
import type { DdbValue } from './value';

const MAX_PRINTS = 1000;
const MAX_PRINT_CHARS = 20_000;

export interface ScriptOutcome<Result = DdbValue> {
  result: Result;
  /** Printed messages in order; at most 1000, each up to 20 000 characters. */
  prints: string[];
  durationMs: number;
}

/** Adds a printed message within the limits, and returns whether all of it was kept. */
export function keepPrint(prints: string[], text: string): boolean {
  if (prints.length >= MAX_PRINTS) return false;
  prints.push(text.length > MAX_PRINT_CHARS ? `${text.slice(0, MAX_PRINT_CHARS)}…` : text);
  return text.length <= MAX_PRINT_CHARS;
}

/** Runs a script. Returns its printed output, its result as the client's raw object, and its duration in ms. */
export async function runScript(
  session: Session,
  script: string,
  options: RunOptions,
): Promise<ScriptOutcome<DdbObj>> {
  const prints: string[] = [];
  const onPrint = (text: string) => {
    keepPrint(prints, text);
    options.onPrint?.(text);
  };
  const start = performance.now();
  const result = await session.runRaw(script, { ...options, onPrint });
  return { result, prints, durationMs: Math.round(performance.now() - start) };
}
