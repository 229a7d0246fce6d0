import { toAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import type { LogReader } from './reader';
import type { PageQuery } from './request';
import { continueNewer, continueOlder, type Found, findTimeIn, joined, type LogHistory } from './rotated';
import { newer, older, type SearchOptions } from './search';
import { findTime } from './time-search';
import type { LogCursor, LogFilter } from './types';
import { readOlder } from './window';

const LIMIT = 200;

/** Which part of a log to read. `stamp` is the time for `to: 'at'`, in the node's clock. */
export interface WantedPart extends Pick<PageQuery, 'to' | 'kind'> {
  cursor?: LogCursor | undefined;
  stamp: string;
  filter: LogFilter;
}

/** Reads parts of one log. Uses its rotated files only when a part reaches the start or end of a file. */
class PartReader {
  note: Text | undefined;
  private host: LogReader | undefined;
  private history: Promise<LogHistory> | undefined;

  constructor(
    private readonly reader: LogReader,
    private readonly openHost: (() => Promise<LogReader>) | undefined,
  ) {}

  async before(cursor: LogCursor | undefined, options: SearchOptions): Promise<Found> {
    const page = await older(this.readerFor(cursor), cursor, options);
    const history = page.atStart ? await this.files() : this.alone();
    return continueOlder(page, history, options).catch((error: unknown) =>
      continueOlder(page, this.withoutRotated(error), options),
    );
  }

  async after(cursor: LogCursor, options: SearchOptions): Promise<Found> {
    const page = await newer(this.readerFor(cursor), cursor, options);
    return continueNewer(page, page.atEnd && cursor.file ? await this.files() : this.alone(), options);
  }

  async around(stamp: string, options: SearchOptions): Promise<Found> {
    let location = await findTime(this.reader, stamp, options.kind);
    const isFirst = (await readOlder(this.reader, location, options)).entries.length === 0;
    const history = isFirst ? await this.files() : this.alone();
    if (history.files.length > 1) location = await findTimeIn(history, stamp, options.kind);
    return joined(await this.before(location, options), await this.after(location, options));
  }

  close(): void {
    this.host?.close();
  }

  private readerFor(cursor: LogCursor | undefined): LogReader {
    return (cursor?.file && this.host) || this.reader;
  }

  private alone(): LogHistory {
    return { reader: this.reader, files: [] };
  }

  /** The current file is still worth showing when the others cannot be read. */
  private withoutRotated(error: unknown): LogHistory {
    const { en, zh } = toAppError(error).text;
    this.note = {
      en: `Deck could not read the older, rotated log files: ${en}`,
      zh: `未能读取轮转后的文件：${zh}`,
    };
    return this.alone();
  }

  private files(): Promise<LogHistory> {
    this.history ??= this.list().catch((error: unknown) => this.withoutRotated(error));
    return this.history;
  }

  private async list(): Promise<LogHistory> {
    if (!this.reader.files) this.host = await this.openHost?.();
    const reader = this.host ?? this.reader;
    return { reader, files: (await reader.files?.()) ?? [] };
  }
}

/**
 * Reads a part of a log across its rotated files. `openHost` supplies a reader on the host when `reader` goes through
 * the server, which knows only the current file. `note` says why rotated files could not be read.
 */
export async function readPart(
  reader: LogReader,
  { to, kind, cursor, stamp, filter }: WantedPart,
  openHost?: () => Promise<LogReader>,
): Promise<Found & { note?: Text }> {
  const parts = new PartReader(reader, openHost);
  const options = { kind, filter, limit: LIMIT };
  const read = (): Promise<Found> => {
    if (to === 'at' && stamp) return parts.around(stamp, { ...options, limit: LIMIT / 2 });
    if (to === 'newer' && cursor) return parts.after(cursor, options);
    return parts.before(to === 'older' ? cursor : undefined, options);
  };
  const found = await read().finally(() => parts.close());
  return { ...found, ...(parts.note && { note: parts.note }) };
}
