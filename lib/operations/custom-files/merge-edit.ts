import { applyPatch, structuredPatch } from 'diff';

/** The init script must match the executable, so the old one can never stay. */
export const INIT_SCRIPT = 'dolphindb.dos';

/** One file in the old package, on the host and in the new package. */
export interface Versions {
  /** Absent: the old package lacks it, or is not available. */
  base?: string | undefined;
  edited: string;
  next: string;
}

const CALENDAR = /^marketHoliday\/.*\.csv$/i;
const unix = (text: string) => text.replaceAll('\r\n', '\n');
const ended = (text: string) => (text === '' || text.endsWith('\n') ? text : `${text}\n`);

/** A calendar is a set of dates below a header. */
function mergeCalendar({ base = '', edited, next }: Versions): string {
  const datesOf = (text: string) => text.split('\n').filter((line) => /^\d/.test(line));
  const old = new Set(datesOf(base));
  const own = new Set(datesOf(edited));
  const added = [...own].filter((date) => !old.has(date));
  const dates = new Set([...datesOf(next).filter((date) => own.has(date) || !old.has(date)), ...added]);
  const header = next.split('\n').filter((line) => /^\D/.test(line));
  return ended([...header, ...[...dates].sort()].join('\n'));
}

function mergeScript({ base, edited, next }: Versions): string | undefined {
  if (base === undefined) return undefined;
  const at = base === '' ? -1 : edited.indexOf(base);
  if (at >= 0) {
    const head = edited.slice(0, at);
    const tail = edited.slice(at + base.length);
    // Installations may share the file through a link, and another one may have merged it.
    return next.startsWith(head) && next.endsWith(tail) ? next : `${head}${next}${tail}`;
  }
  const patch = structuredPatch('', '', base, edited, '', '', { context: 1, maxEditLength: 5000 });
  const patched = patch ? applyPatch(next, patch) : false;
  return patched === false ? undefined : patched;
}

/** Returns the new version of a file with the local edits applied; undefined if they conflict with it or are not known. */
export function mergeEdit(path: string, { base, edited, next }: Versions): string | undefined {
  if (next === edited || next === base) return edited;
  const plain = (text: string) => ended(unix(text));
  const versions = { base: base && plain(base), edited: plain(edited), next: plain(next) };
  const merged = CALENDAR.test(path) ? mergeCalendar(versions) : mergeScript(versions);
  return next.includes('\r\n') ? merged?.replaceAll('\n', '\r\n') : merged;
}
