// Runs ShellCheck on the repository's scripts, and on the commands that a check recorded in its log folder.
// usage: node scripts/shell-check.mjs [FOLDER…]. `npm test` runs it last, on its own folder.
import path from 'node:path';
import { reportChecks, summary } from './check/results.mjs';
import { readRecordings, SHELL_CHECK } from './check/shell-step.mjs';
import { ownFiles, textOf } from './own-files.mjs';
import { lintScripts } from './shell/lint.mjs';

/** These imitate DolphinDB's own scripts, with their flaws. */
const IMITATIONS = 'e2e/sandbox/package/files/';

const { DECK_REPORT: report } = process.env;
const folders = report ? [path.dirname(report)] : process.argv.slice(2);
const files = ownFiles().filter((file) => /\.sh$|^\.ci\/run$/.test(file) && !file.startsWith(IMITATIONS));
// Files without a first line of their own are parts of sandbox.sh.
const scripts = files.map((file) => ({ script: textOf(file), origin: file, shell: 'bash' }));

const sources = [...scripts, ...folders.flatMap(readRecordings)];
const { findings, checked } = await lintScripts(sources, { isQuick: Boolean(report) });
const error = findings.join('\n\n');
if (error) console.log(`${error}\n`);
console.log(`checked ${checked} distinct scripts, findings: ${findings.length}`);
console.log(summary({ passed: error ? 0 : 1, failed: error ? 1 : 0, skipped: 0 }));
reportChecks(SHELL_CHECK.file, [{ name: 'ShellCheck', error }]);
process.exitCode = error ? 1 : 0;
