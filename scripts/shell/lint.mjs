// Runs ShellCheck on many scripts in few processes.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import path from 'node:path';
import pMap from 'p-map';
import { ACCEPTED, EXCLUDED, PLACEHOLDER } from './accepted.mjs';
import { nestedScripts } from './nested.mjs';
import { shapeOf } from './recorder.cjs';

/**
 * @typedef {{ script: string, origin: string, shell?: string }} Source `shell` applies unless the script names its own.
 * @typedef {{ file: string, line: number, column: number, code: number, message: string }} Comment
 */

const FILES_PER_PROCESS = 100;
const SHOWN_AROUND = 100;

/**
 * Returns one script of each shape, including the nested ones.
 * @param {Source[]} sources
 */
function distinctScripts(sources) {
  const byShape = new Map();
  for (const { script: text, origin, shell: usual = 'sh' } of sources) {
    // Other characters occur only in values and comments, and some tests choose those at random.
    const script = text
      .replace(PLACEHOLDER, 'value')
      .replaceAll('\t', ' ')
      .replace(/[^\n -~]/g, '.');
    const shell = /^#!\S*\/(?:env )?(bash|sh)\b/.exec(script)?.[1] ?? usual;
    for (const each of [{ script, shell }, ...nestedScripts({ script, shell })]) {
      const key = `${each.shell} ${shapeOf(each.script)}`;
      if (!byShape.has(key))
        byShape.set(key, { ...each, origin, outer: each.script === script ? '' : script });
    }
  }
  return [...byShape.values()];
}

/**
 * Returns the scripts that have a line which no shorter one has. Long commands combine the same lines in many ways,
 * and ShellCheck is slow on them.
 * @template {{ script: string, shell: string }} T
 * @param {T[]} scripts
 */
function withNewLines(scripts) {
  const seen = new Set();
  return scripts
    .toSorted((a, b) => a.script.length - b.script.length)
    .filter(({ script, shell }) => {
      const before = seen.size;
      for (const line of shapeOf(script).split('\n')) seen.add(`${shell} ${line}`);
      return seen.size > before;
    });
}

/**
 * The severity leaves out hints on style, which do not change what a script does.
 * @type {(folder: string, shell: string, files: string[]) => Promise<Comment[]>}
 */
function shellcheck(folder, shell, files) {
  const args = [
    '--norc',
    '--format=json1',
    '--severity=info',
    `--shell=${shell}`,
    `--exclude=${Object.keys(EXCLUDED)}`,
    ...files,
  ];
  const options = { cwd: folder, env: { ...process.env, SHELLCHECK_OPTS: '' }, maxBuffer: 2 ** 28 };
  return new Promise((resolve, reject) => {
    // Exit code 1 means that it found something.
    execFile('shellcheck', args, options, (error, stdout) =>
      error && error.code !== 1 ? reject(error) : resolve(JSON.parse(stdout).comments),
    );
  });
}

/** @type {(comment: Comment, line: string, outer: string) => boolean} */
function isAccepted({ code, column, message }, line, outer) {
  // A nested script may use a variable that the script around it sets.
  if (code === 2154 && outer.includes(`${message.split(' ')[0]}=`)) return true;
  const covers = (text) => {
    const start = line.lastIndexOf(text, column - 1);
    return start >= 0 && column <= start + text.length;
  };
  return ACCEPTED.some(({ rules, at }) => rules.includes(`SC${code}`) && at.some(covers));
}

/**
 * Returns the findings as text, each once, and how many scripts were checked. Throws if ShellCheck does not run.
 * @param {Source[]} sources
 * @param {{ isQuick?: boolean }} options `isQuick` leaves out scripts whose lines all occur in others.
 * @returns {Promise<{ findings: string[], checked: number }>}
 */
export async function lintScripts(sources, { isQuick = false } = {}) {
  const distinct = distinctScripts(sources);
  const scripts = isQuick ? withNewLines(distinct) : distinct;
  const folder = mkdtempSync(path.join(tmpdir(), 'deck-shellcheck-'));
  try {
    const jobs = [];
    for (const [index, { script, shell }] of scripts.entries()) {
      writeFileSync(path.join(folder, String(index)), `${script}\n`);
      const job = jobs.find((each) => each.shell === shell && each.files.length < FILES_PER_PROCESS);
      if (job) job.files.push(String(index));
      else jobs.push({ shell, files: [String(index)] });
    }
    const comments = await pMap(jobs, ({ shell, files }) => shellcheck(folder, shell, files), {
      concurrency: availableParallelism(),
    });
    const findings = new Map();
    for (const comment of comments.flat()) {
      const { script, origin, outer } = scripts[Number(comment.file)];
      const line = script.split('\n')[comment.line - 1] ?? '';
      if (isAccepted(comment, line, outer)) continue;
      const before = line.slice(0, comment.column - 1).slice(-SHOWN_AROUND);
      const after = line.slice(comment.column - 1).slice(0, SHOWN_AROUND);
      const title = `SC${comment.code}: ${comment.message}`;
      const place = `${outer ? 'nested in a command from' : 'from'} ${origin}`;
      findings.set(
        `${title} ${shapeOf(before).slice(-20)} ${shapeOf(after).slice(0, 20)}`,
        [title, `  ${before}${after}`, `  ${' '.repeat(before.length)}^`, `  ${place}`].join('\n'),
      );
    }
    return { findings: [...findings.values()], checked: scripts.length };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
