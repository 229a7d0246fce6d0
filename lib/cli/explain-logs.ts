import { createReadStream } from 'node:fs';
import { levelOf } from '@/lib/core/diagnosis/explain';
import { type LogFinding, LogScanner } from '@/lib/core/diagnosis/scan';
import type { UnknownErrors } from '@/lib/core/diagnosis/unknown-errors';
import { decodeLines } from '@/lib/core/encoding/decode-stream';
import { errnoText } from '@/lib/core/errors/system-errors';
import { show } from '@/lib/core/show';

/** A known problem in a log file. */
export interface Trouble extends Omit<LogFinding, 'line' | 'lineNumber'> {
  file: string;
  /** The number of the last line that shows it, from 1. */
  line: number;
  /** The text of that line. */
  seen: string;
}

/** The rest of a longer line is skipped. An error code comes at the end of its message, so this is generous. */
const LINE_BYTES = 65_536;
const SAMPLE_CHARS = 8192;
// biome-ignore lint/suspicious/noControlCharactersInRegex: text has none of these
const CONTROL = /[\x01-\x08\x0e-\x1a]/g;
/** Signatures of archives, as they read without NUL bytes. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: part of the signatures
const ARCHIVE = /^(?:PK\x03\x04|BZh\d1AY|Rar!\x1a|.{0,4}7zXZ)/;

const REASONS: Record<string, string> = {
  EISDIR: 'is a directory; give the paths of the log files in it instead',
  'FILE-ENCODING': 'not a text file, or UTF-16 without a byte order mark; save the log as UTF-8',
  Z_BUF_ERROR: 'the gzip file is incomplete',
  Z_DATA_ERROR: 'the gzip file is damaged',
};

function isBinary(sample: string): boolean {
  const controls = sample.match(CONTROL)?.length ?? 0;
  return ARCHIVE.test(sample) || (controls >= 3 && controls > sample.length / 50);
}

/** Feeds a file to the scanner; returns why it could not be read to its end, if so. */
async function scan(file: string, scanner: LogScanner): Promise<string | undefined> {
  let sample = '';
  let hasLogLines = false;
  try {
    for await (const lines of decodeLines(file === '-' ? process.stdin : createReadStream(file), LINE_BYTES))
      for (const line of lines) {
        if (sample.length < SAMPLE_CHARS) sample += line;
        hasLogLines ||= line !== '' && levelOf(line) !== '';
        scanner.add(line);
      }
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === undefined) throw error;
    return REASONS[code] ?? errnoText(code) ?? `cannot be read (${code})`;
  }
  // A log that only starts with damaged bytes is still a log.
  if (hasLogLines || !isBinary(sample)) return undefined;
  return 'not a text file; if it is an archive, unpack it first (only gzip is read directly)';
}

/** Returns each known problem in a log (`-` is standard input) once, with its last line. With `unreadable`, only a part was read. */
export async function explainLog(
  file: string,
): Promise<{ troubles: Trouble[]; unknown: UnknownErrors; unreadable?: string }> {
  const scanner = new LogScanner();
  const reason = await scan(file, scanner);
  const troubles = scanner
    .finish()
    .filter(({ impact }) => impact !== 'stop')
    .map(({ line, lineNumber, ...known }) => ({ ...known, file, line: lineNumber, seen: line }));
  const name = file === '-' ? 'standard input' : [...file].map(show).join('');
  return { troubles, unknown: scanner.unknown, ...(reason && { unreadable: `${name}: ${reason}` }) };
}
