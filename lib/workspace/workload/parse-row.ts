import { AppError } from '@/lib/core/errors/errors';
import { GAP } from './parse-lines';
import { errorAt, type Follows, statementAt, succeededStatement } from './parse-quotes';

/** A query in a job log. Times are the node's wall clock, read as UTC, in ms with a fraction. */
export interface JobRow {
  user: string;
  text: string;
  startedAt: number;
  endedAt: number;
  tookMs: number;
  error: string;
}

export interface JobLogParser {
  /** In lower case. */
  columns: string[];
  /** Whether the times are on a row's first line, as they are unless a text column comes before them. */
  timesFirst: boolean;
  /** Returns the end time on a line, which need not be decoded. Other lines of a row have none. */
  endedAt(line: string): number | undefined;
  /** Reads the row at the start of some decoded lines. `end` is the position after it. A sub-task has no `query`. */
  rowOf(lines: string, finished?: boolean): { query?: JobRow; end: number } | undefined;
}

const NEEDED = ['startTime', 'endTime', 'jobDesc'];
const TIME = String.raw`\d{4}[.-]\d\d[.-]\d\d[T ](?:[01]\d|2[0-3]):[0-5]\d:[0-5]\d(?:\.\d{1,9})?`;
const CELL = String.raw`"[^"\n]*"|[^,"\n]*`;
const PATTERNS = new Map([
  ['starttime', `"?(${TIME})"?`],
  ['endtime', `"?(${TIME})"?`],
  ['level', String.raw`"?(\d{1,9})"?`],
  ['type', String.raw`"?(\w{0,32})"?`],
  ['userid', String.raw`("[^"\n]{0,256}"|[^,"\n]{0,256})`],
]);

/** How most rows end: a statement on one line, with nothing to unescape, and no error. */
const PLAIN_END = /,"[^"\\\n]*(?:"[^"\\\n,][^"\\\n]*"[^"\\\n]*)*",$/y;

let lastDay = -1;
let lastMidnight = 0;

const two = (time: string, at: number): number => time.charCodeAt(at) * 10 + time.charCodeAt(at + 1) - 528;

/** Returns a time's whole seconds in ms, or NaN for a day that does not exist. */
function wholeMs(time: string): number {
  const day = ((two(time, 0) * 100 + two(time, 2)) * 100 + two(time, 5)) * 100 + two(time, 8);
  if (day !== lastDay) {
    lastDay = day;
    const date = new Date(`${time.slice(0, 10).replaceAll('.', '-')}T00:00:00Z`);
    lastMidnight = date.getUTCDate() === two(time, 8) ? date.getTime() : Number.NaN;
  }
  return lastMidnight + (two(time, 11) * 3600 + two(time, 14) * 60 + two(time, 17)) * 1000;
}

function nanos(time: string): number {
  let value = 0;
  for (let at = 20; at < 29; at++) value = value * 10 + (at < time.length ? time.charCodeAt(at) - 48 : 0);
  return value;
}

/** Returns the column names of a header line, in lower case. */
export const columnsOf = (header: string): string[] =>
  header
    .replace(/^(?:\ufeff|\xef\xbb\xbf)/, '')
    .split(',', 200)
    .map((name) => name.replaceAll('"', '').trim().toLowerCase());

/** Returns the columns that Deck needs and a header lacks. */
export const missingColumns = (columns: string[]): string[] =>
  NEEDED.filter((name) => !columns.includes(name.toLowerCase()));

const isText = (column: string | undefined): boolean => column === 'jobdesc' || column === 'errormsg';

/** A text column, or a run of other columns that one pattern matches. */
interface Part {
  columns: string[];
  source: string;
}

function partsOf(columns: string[]): Part[] {
  const runs: string[][] = [];
  columns.forEach((column, index) => {
    if (index === 0 || isText(column) || isText(columns[index - 1])) runs.push([]);
    runs.at(-1)?.push(column);
  });
  return runs.map((run, index) => ({
    columns: run,
    source:
      run.map((column) => PATTERNS.get(column) ?? `(?:${CELL})`).join(',') +
      (index === runs.length - 1 ? String.raw`(?=\n|$)` : '(?=,)'),
  }));
}

function followedBy([next, later]: Part[]): Follows {
  if (!next) return (row, at) => at === row.length || row[at] === '\n';
  if (next.columns[0] === 'errormsg') return (row, at) => row[at] === ',';
  if (next.columns[0] === 'jobdesc') return (row, at) => row[at] === ',' && row[at + 1] === '"';
  const pattern = new RegExp(`,${next.source}${later?.columns[0] === 'jobdesc' ? ',"' : ''}`, 'y');
  return (row, at) => {
    pattern.lastIndex = at;
    return pattern.test(row);
  };
}

function checkColumns(columns: string[]): void {
  const missing = missingColumns(columns);
  if (missing.length === 0) return;
  throw new AppError('JOB-LOG-HEADER', {
    en: `The first line of the job log does not name the ${missing.length > 1 ? 'columns' : 'column'} ${missing.join(', ')}.`,
    zh: `作业日志的首行缺少列名 ${missing.join('、')}。`,
    remedy: {
      en: 'Check that jobLogFile names the node’s job log, and that no log rotation tool removes its first line.',
      zh: '请确认 jobLogFile 指向该节点的作业日志，且日志轮转工具没有删除其首行。',
    },
  });
}

/** Returns a function that builds a row from the captured cells and the text columns. */
function rowMaker(columns: string[]) {
  const captured = columns.filter((column) => PATTERNS.has(column));
  // Numbered as in a match, so 0 means that the column is missing.
  const start = captured.indexOf('starttime') + 1;
  const finish = captured.indexOf('endtime') + 1;
  const type = captured.indexOf('type') + 1;
  const level = captured.indexOf('level') + 1;
  const user = captured.indexOf('userid') + 1;
  return function rowWith(
    cells: string[],
    text: string,
    error: string,
    end: number,
  ): ReturnType<JobLogParser['rowOf']> {
    if ((type > 0 && cells[type] !== 'Q') || (level > 0 && Number(cells[level]) !== 0)) return { end };
    const started = cells[start] as string;
    const ended = cells[finish] as string;
    const from = wholeMs(started);
    const to = wholeMs(ended);
    if (Number.isNaN(from + to)) return undefined;
    const fromNanos = nanos(started);
    const toNanos = nanos(ended);
    const name = user > 0 ? (cells[user] as string) : '';
    const query = {
      user: name[0] === '"' ? name.slice(1, -1) : name,
      text,
      startedAt: from + fromNanos / 1e6,
      endedAt: to + toNanos / 1e6,
      // The clock may have been set back while the query ran.
      tookMs: Math.max(0, to - from + (toNanos - fromNanos) / 1e6),
      error,
    };
    return { query, end };
  };
}

/** Returns the parser for the rows under a header line. Throws `JOB-LOG-HEADER` if a needed column is missing. */
export function jobLogParser(header: string): JobLogParser {
  const columns = columnsOf(header);
  checkColumns(columns);
  const parts = partsOf(columns);
  const rowWith = rowMaker(columns);
  const steps = parts.map((part, index) => ({
    column: part.columns[0],
    pattern: new RegExp(part.source, 'y'),
    follows: followedBy(parts.slice(index + 1)),
  }));
  const timed = parts.find((part) => part.columns.includes('endtime')) as Part;
  const timesFirst = timed === parts[0];
  const times = new RegExp(`${timesFirst ? '^' : ','}${timed.source}`);
  const endGroup = timed.columns.filter((column) => PATTERNS.has(column)).indexOf('endtime') + 1;

  const isUsual =
    timesFirst && steps.length === 3 && steps[1]?.column === 'jobdesc' && steps[2]?.column === 'errormsg';
  // A row is read once the next line has times, so the match before the latest one is its own.
  let latest: RegExpExecArray | null = null;
  let previous: RegExpExecArray | null = null;

  return {
    columns,
    timesFirst,
    endedAt(line) {
      previous = latest;
      latest = times.exec(line);
      const time = latest?.[endGroup];
      const at = time === undefined ? Number.NaN : wholeMs(time) + nanos(time) / 1e6;
      return Number.isNaN(at) ? undefined : at;
    },
    rowOf(lines, finished = true) {
      const head =
        isUsual &&
        finished &&
        !lines.includes(GAP) &&
        (previous?.input === lines ? previous : times.exec(lines));
      if (head) {
        const start = head[0].length + 1;
        PLAIN_END.lastIndex = start - 1;
        const isPlain = lines.length < 4096 && PLAIN_END.test(lines);
        const whole = isPlain ? lines.slice(start + 1, -2) : succeededStatement(lines, start);
        if (whole !== undefined) return rowWith(head, whole, '', lines.length);
      }
      const cells = [''];
      let text = '';
      let error = '';
      let end = -1;
      for (const { column, pattern, follows } of steps) {
        if (isText(column)) {
          const isError = column === 'errormsg';
          // Without its quote, the middle of a statement could pass for the start of a row.
          if (!isError && !timesFirst && lines[end + 1] !== '"') return undefined;
          const field = isError
            ? errorAt(lines, end + 1, follows)
            : statementAt(lines, end + 1, follows, finished);
          if (!field) return undefined;
          if (isError) error = field.text.trim();
          else text = field.text;
          end = field.end;
        } else {
          pattern.lastIndex = end + 1;
          const match = pattern.exec(lines);
          if (!match) return undefined;
          for (let group = 1; group < match.length; group++) cells.push(match[group] as string);
          end = pattern.lastIndex;
        }
      }
      return rowWith(cells, text, error, end);
    },
  };
}
