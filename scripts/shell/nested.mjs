// ShellCheck takes the argument of `sh -c` for plain text. This finds such scripts, so that they are checked too.

/** @typedef {{ script: string, shell: string }} Script */

const DOUBLE_QUOTED = String.raw`"(?:[^"\\]|\\[^])*"`;
const PART = String.raw`'[^']*'|\\[^]|${DOUBLE_QUOTED}`;
/** A program that runs its argument as a script, with that argument. */
const RUNS_SCRIPT = new RegExp(
  String.raw`(?<![\w.-])(?:(?<shell>(?:ba)?sh) -[a-z]*c|eval|trap) +(?<word>(?:${PART})(?:${PART}|[^\s;&|()<>'"\\])*)`,
  'y',
);
/** Text in which the shell runs nothing: an escape, a quoted string, a comment or a quoted here-document. */
const INERT = /\\[\s\S]|'[^']*'|(?<![^\s;])#.*|<<'(\w+)'\n(?:.*\n)*?\1$/my;
const BRACKET = /["()]|\b(?:case(?= \S+ in\b)|esac\b)/y;
const IN_DOUBLE_QUOTES = /\\[\s\S]|\$\(|"/y;

/** Returns the text that a word stands for. A variable that the outer shell expands becomes a plain word. */
function unquote(word) {
  return word.replace(new RegExp(PART, 'g'), (part) => {
    if (part.startsWith('\\')) return part.slice(1);
    if (part.startsWith("'")) return part.slice(1, -1);
    return part
      .slice(1, -1)
      .replace(/\\([$`"\\])|\$(?:\w+|\{[^}]*\}|[@*$?!#])/g, (_, char) => char ?? 'value');
  });
}

/** A script that a command prints is known only on the host. */
const isComputed = (word) => /\$\(|`/.test(word.replace(/'[^']*'|\\[\s\S]/g, ''));

/**
 * Returns the scripts that a script passes to `sh -c`, `bash -c`, `eval` or `trap`, at any depth.
 * @param {Script} outer
 * @returns {Script[]}
 */
export function nestedScripts({ script, shell }) {
  const found = [];
  // The quotes, brackets and `case` statements that are open. A `)` in a `case` only ends a pattern.
  const open = [];
  let at = 0;
  const take = (pattern) => {
    pattern.lastIndex = at;
    const match = pattern.exec(script);
    if (match) at = pattern.lastIndex;
    return match;
  };
  while (at < script.length) {
    if (open.at(-1) === '"') {
      const token = take(IN_DOUBLE_QUOTES)?.[0];
      if (token === '"') open.pop();
      else if (token === '$(') open.push('(');
      else if (!token) at++;
      continue;
    }
    const start = at;
    const call = take(RUNS_SCRIPT)?.groups;
    if (call && !isComputed(call.word)) {
      found.push({ script: unquote(call.word), shell: call.shell ?? shell });
      continue;
    }
    at = start;
    if (take(INERT)) continue;
    const token = take(BRACKET)?.[0];
    if (!token) at++;
    else if (token !== ')' && token !== 'esac') open.push(token);
    else if (open.at(-1) === (token === ')' ? '(' : 'case')) open.pop();
  }
  return found.flatMap((each) => [each, ...nestedScripts(each)]);
}
