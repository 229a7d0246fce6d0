import { isComment, type SourceText, splitLines } from './lines';
import { parseSite, type Site } from './site';

/** One row of `cluster.nodes`: `localSite,mode[,computeGroup[,zone]]`. */
export interface NodeRow {
  /** 1-based. */
  line: number;
  raw: string;
  /** Number of columns the row has. */
  columns: number;
  localSite: string;
  /** Absent when `localSite` is not `host:port:alias`. */
  site?: Site;
  /** In lower case. */
  mode: string;
  /** As written. */
  writtenMode: string;
  computeGroup?: string;
  zone?: string;
}

export interface NodesFile extends SourceText {
  /** Absent when the first line is a data row. */
  header?: { line: number; columns: string[] };
  rows: NodeRow[];
}

/** A comma, or what spreadsheets and input methods write in its place. */
const SEPARATOR = /[,，;；\t]/;

/** Returns the separator of a line of `cluster.nodes`: a comma if it has one, since a tab beside a comma is only spacing. */
export function separatorOf(line: string): RegExp {
  return /[,，]/.test(line) ? /[,，]/ : SEPARATOR;
}

/** Returns the fields of a line of `cluster.nodes`, without spaces, quotes and empty columns at the end. */
export function fieldsOf(line: string): string[] {
  const fields = line
    .trim()
    .split(separatorOf(line), 9)
    .map((field) => field.trim().replace(/^"([^"]*)"$/, '$1'));
  return fields.slice(0, fields.findLastIndex((field) => field !== '') + 1);
}

/** Returns the header and rows of `cluster.nodes`. Never throws. */
export function parseNodes(text: string): NodesFile {
  const source = splitLines(text);
  const file: NodesFile = { ...source, rows: [] };
  for (const line of source.lines) {
    const trimmed = line.text.trim();
    if (trimmed === '' || isComment(trimmed)) continue;
    const fields = fieldsOf(trimmed);
    if (fields.length === 0 && /^[\s,，;；"]*$/.test(trimmed)) continue;
    if (!file.header && file.rows.length === 0 && !trimmed.includes(':')) {
      file.header = { line: line.number, columns: fields };
    } else {
      file.rows.push(rowOf(line.number, trimmed, fields));
    }
  }
  return file;
}

function rowOf(line: number, raw: string, fields: string[]): NodeRow {
  const [localSite = '', mode = '', computeGroup = '', zone = ''] = fields;
  const site = parseSite(localSite);
  return {
    line,
    raw,
    columns: fields.length,
    localSite,
    mode: mode.toLowerCase(),
    writtenMode: mode,
    ...(site && site.type === undefined ? { site } : {}),
    ...(computeGroup === '' ? {} : { computeGroup }),
    ...(zone === '' ? {} : { zone }),
  };
}

/** Renders `cluster.nodes`. The `computeGroup` and `zone` columns appear only if a row has them. */
export function nodesText(
  rows: { localSite: string; mode: string; computeGroup?: string; zone?: string }[],
): string {
  const withZone = rows.some((row) => row.zone);
  const withGroup = withZone || rows.some((row) => row.computeGroup);
  const header = `localSite,mode${withGroup ? ',computeGroup' : ''}${withZone ? ',zone' : ''}`;
  return [header, ...rows.map(rowText)].map((line) => `${line}\n`).join('');
}

function rowText(row: { localSite: string; mode: string; computeGroup?: string; zone?: string }): string {
  const parts = [row.localSite, row.mode];
  if (row.computeGroup || row.zone) parts.push(row.computeGroup ?? '');
  if (row.zone) parts.push(row.zone);
  return parts.join(',');
}
