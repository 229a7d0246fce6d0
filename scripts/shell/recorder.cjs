// Loaded into every Node process of the check. Appends the shell code that Deck renders to the file TEST_SHELL_LOG.
const { appendFileSync } = require('node:fs');
const path = require('node:path');

const root = path.resolve(__dirname, '../..');
/** These files only pass on their callers' commands. */
const RELAYS =
  /^(scripts\/shell\/recorder|lib\/(core\/commands\/trace|protocols\/ssh\/(connect|exec|lease|queries|shared-answers)|inventory\/hosts\/connections|core\/async\/(answers|progress)|cluster\/installations\/remote|testing\/local-host))\.\w+$/;
const TEST_CODE = /\.test\.tsx?$|^(e2e|bench|lib\/testing)\//;
const READS_SCRIPT = /^sh$|\bsh -s\b/;
/** The SSH wrapper begins with the command that it runs, which is recorded separately. */
const WRAPPED_COMMAND = /^_c=('[^']*'|\\'|[^\s;'])*/;

/**
 * Returns a key that is equal for scripts that differ only in paths, ids, numbers and the lengths of lists.
 * @param {string} script
 */
function shapeOf(script) {
  const lines = script
    .replace(/(?<=[ =])'\/[^'\n]*'/g, '0')
    .replace(/[\w./:@%+,-]+/g, (word) => (/[\d/]/.test(word) ? '0' : word))
    .replace(/( 0)+/g, ' 0')
    .split('\n');
  return [...new Set(lines)].join('\n');
}

/** Returns the file that asked for the current command, relative to the repository. */
function findSender() {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Object.assign(Error, { prepareStackTrace: (_, frames) => frames, stackTraceLimit: 20 });
  const frames = new Error().stack;
  Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  return frames
    .map((frame) => frame.getFileName()?.replace(/^file:\/\/|\?.*/g, ''))
    .flatMap((file) => (file?.startsWith('/') ? path.relative(root, file) : []))
    .find((file) => !RELAYS.test(file));
}

/** Returns the shell code in a file that Deck writes to a host. */
function scriptsInFile(file, content) {
  // Deck copies users' files as bytes. Its own are text, or have its name.
  if (typeof content !== 'string' && !/\/deck-[\w-]+\.sh$/.test(file)) return [];
  const text = String(content);
  if (file.endsWith('.sh') || /^#!\S*\/(env )?(ba)?sh\b/.test(text)) return [text];
  return [...text.matchAll(/^Exec\w+=\W*?(\/bin\/sh -c .*)/gm)].map(([, line]) => line);
}

function scriptsIn({ command, stdin, file, content }) {
  if (file !== undefined) return scriptsInFile(file, content);
  const hasScript = READS_SCRIPT.test(command) && (typeof stdin === 'string' || Buffer.isBuffer(stdin));
  return [command.replace(WRAPPED_COMMAND, '_c=$0'), ...(hasScript ? [String(stdin)] : [])];
}

/** @param {string} log */
function listener(log) {
  const shapes = new Set();
  // A command is traced again further down, where the stack may no longer show the test that sent it.
  const sentByTests = new Set();
  const userCommands = new Set();
  return (trace) => {
    if ('userCommand' in trace) {
      userCommands.add(`sh -c '${trace.userCommand.replaceAll("'", `'\\''`)}'`);
      return;
    }
    for (const whole of scriptsIn(trace)) {
      const script = [...userCommands].reduce((text, user) => text.replaceAll(user, 'sh -c true'), whole);
      const shape = shapeOf(script);
      if (shapes.has(shape) || sentByTests.has(script)) continue;
      const sender = findSender();
      if (!sender || TEST_CODE.test(sender)) {
        sentByTests.add(script);
        continue;
      }
      shapes.add(shape);
      const test = globalThis.__vitest_worker__?.filepath;
      try {
        appendFileSync(
          log,
          `${JSON.stringify({ script, sender, test: test && path.relative(root, test) })}\n`,
        );
      } catch {
        // Some tests run Deck as a user who cannot write here. The check notices if a whole batch records nothing.
      }
    }
  };
}

if (process.env.TEST_SHELL_LOG) globalThis.deckShellListener = listener(process.env.TEST_SHELL_LOG);

module.exports = { shapeOf };
