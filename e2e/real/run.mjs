// npm run test:real -- PACKAGE.zip [LICENCE] [NEWER.zip]: see docs/reference/compatibility.md.
import { spawn } from 'node:child_process';
import { checkNode, generateClient, installPackages, root } from '../../scripts/prepare.mjs';
import { EXIT, parseArguments, USAGE } from './command.mjs';

const words = process.argv.slice(2);
if (words.includes('--help') || words.includes('-h')) {
  console.log(USAGE);
  process.exit(0);
}

// The preparation exits with 1, which here would mean a failed step.
const notStarted = () => process.exit(EXIT.notStarted);
process.once('exit', notStarted);
checkNode();
let files;
try {
  if (process.platform !== 'linux') throw new Error('The sandbox needs Linux.');
  // npm changes to the repository, and keeps the caller's directory in INIT_CWD.
  files = parseArguments(words, process.env.INIT_CWD ?? process.cwd());
} catch (error) {
  console.error(`deck: ${error instanceof Error ? error.message : error}\n${USAGE}`);
  notStarted();
}
installPackages();
generateClient();
process.off('exit', notStarted);

const child = spawn(process.execPath, ['--import', 'tsx', 'e2e/real/main.ts', JSON.stringify(files)], {
  cwd: root,
  stdio: 'inherit',
});
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => child.kill('SIGTERM'));
child.on('exit', (code) => process.exit(code ?? EXIT.interrupted));
