import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ReadStream } from 'node:tty';

/** The terminal hands over what it holds within one turn of the event loop. This allows for a busy machine. */
const DRAIN_MS = 50;

/** Raw mode also releases a line that was typed without Enter. */
async function discardTypedAhead(stdin: ReadStream): Promise<void> {
  const discard = (typed: Buffer): void => {
    if (typed.includes('\x03')) process.kill(process.pid, 'SIGINT');
  };
  stdin.setRawMode(true).on('data', discard).resume();
  await sleep(DRAIN_MS);
  stdin.off('data', discard).pause().setRawMode(false);
}

/** Asks on the terminal. Only what is typed after the question answers it. Returns undefined at the end of input. */
export async function answerTo(
  question: string,
  input: ReadStream = process.stdin,
): Promise<string | undefined> {
  await discardTypedAhead(input);
  if (input.readableEnded) return undefined;
  // The terminal itself edits the line, so Ctrl-C stays a signal.
  const reader = createInterface({ input, terminal: false });
  const next = reader[Symbol.asyncIterator]().next();
  process.stderr.write(question);
  const { value } = await next.finally(() => reader.close());
  return value?.trim();
}
