import { createInterface } from 'node:readline/promises';
import { Writable } from 'node:stream';

/** Asks each question on the terminal without showing what is typed. Ctrl-D gives an empty answer. */
export async function askHidden(
  questions: string[],
  input: NodeJS.ReadableStream = process.stdin,
): Promise<string[]> {
  const output = new Writable({ write: (_chunk, _encoding, done) => done() });
  const terminal = createInterface({ input, output, terminal: true });
  terminal.on('SIGINT', () => process.exit(130));
  const lines = terminal[Symbol.asyncIterator]();
  const answers: string[] = [];
  for (const question of questions) {
    process.stderr.write(question);
    answers.push((await lines.next()).value ?? '');
    process.stderr.write('\n');
  }
  terminal.close();
  return answers;
}
