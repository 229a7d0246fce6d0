// Finds the guards in Deck's source, and tells from Vitest's coverage whether a test triggered them (ADR 023).
import { parseSync, Visitor } from 'oxc-parser';

/** @typedef {{ line: number, column: number | null }} Position */
/** @typedef {{ start: Position, end: Position }} Range */
/** @typedef {{ statementMap: Record<string, Range>, s: Record<string, number>, branchMap: Record<string, { locations: Range[] }>, b: Record<string, number[]> }} FileCoverage */
/** @typedef {Position & { file: string, start: number, end: number, text: string, isMarked: boolean }} Guard */

/** The code that decides access, stops nodes, deletes or overwrites data, or verifies a copy or a result. */
const FOLDERS = [
  /^lib\/(identity|change-control|inventory|workspace|platform|protocols|api|cli)\//,
  /^lib\/(deck-recovery|data-migrations)\//,
  /^lib\/(runs|state|safety|cluster|operations|table-backups|partitions)\//,
  /^lib\/core\/(access|browser|changes|dolphindb|errors|findings|hashes|names|time)\//,
  /^(server|lib\/core)\/[^/]+$|^server\/database\//,
];
/** These pass on what was caught, or only point out a typing error in a command or a cluster file. */
const NO_GUARD = /^throw (error;|new UsageError\(|(read\.)?source\.error)/;
const MARK = /\/\/ untested guard: \S/;

/** @type {(file: string) => boolean} */
export const mayHoldGuards = (file) =>
  FOLDERS.some((folder) => folder.test(file)) &&
  /\.(ts|mjs)$/.test(file) &&
  !/\.(test|d)\.ts$|\/fixtures\//.test(file);

/**
 * Returns each `throw`, each error finding and each finding that must be accepted.
 * @param {string} file
 * @param {string} source
 * @returns {Guard[]}
 */
export function guardsIn(file, source) {
  const lines = source.split('\n');
  /** @type {Guard[]} */
  const guards = [];
  /** @param {{ start: number, end: number }} node */
  const add = ({ start, end }) => {
    const line = source.slice(0, start).split('\n').length;
    const column = start - source.lastIndexOf('\n', start) - 1;
    const text = lines[line - 1]?.trim() ?? '';
    const isMarked = MARK.test(text) || lines[line - 2]?.trim().search(MARK) === 0;
    guards.push({ file, line, column, start, end, text, isMarked });
  };
  new Visitor({
    ThrowStatement(node) {
      if (!NO_GUARD.test(source.slice(node.start, node.end))) add(node);
    },
    CallExpression(node) {
      const call = source.slice(node.start, node.end);
      if (/^finding(\.error\(|\[|\.\w+\(.*\baccept\b[:,])/s.test(call)) add(node);
    },
  }).visit(parseSync(file, source).program);
  return guards;
}

/** @type {(a: Position, b: Position) => number} An end without a column is the end of its line. */
const compare = (a, b) => a.line - b.line || (a.column ?? Infinity) - (b.column ?? Infinity);

/**
 * Returns whether the innermost statement or branch around a guard ran.
 * @param {Guard} guard
 * @param {FileCoverage} [coverage] of its file, if that was loaded
 * @returns {boolean}
 */
export function wasTriggered(guard, coverage) {
  if (!coverage) return false;
  const { statementMap, s, branchMap, b } = coverage;
  const ranges = [
    ...Object.entries(statementMap).map(([id, range]) => ({ ...range, count: s[id] })),
    ...Object.entries(branchMap).flatMap(([id, { locations }]) =>
      locations.map((range, at) => ({ ...range, count: b[id]?.[at] })),
    ),
  ];
  const around = ranges.filter(({ start, end }) => compare(start, guard) <= 0 && compare(guard, end) < 0);
  const [innermost] = around.sort((x, y) => compare(y.start, x.start) || compare(x.end, y.end));
  return (innermost?.count ?? 0) > 0;
}
