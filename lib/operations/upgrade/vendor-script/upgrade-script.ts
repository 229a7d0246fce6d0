import { newPathsOf } from '@/lib/cluster/installations/new-programs';
import { ownPathsOf, pathsOf } from '@/lib/cluster/installations/paths';
import { quote } from '@/lib/core/commands/quote';
import { versionName } from '@/lib/inventory/packages/name';
import type { UpgradeScriptArgs } from '../args';
import type { Question } from './script-dialogue';

/** The script's prompts. */
const SURE = 'Have you shut down dolphindb process and backed up metadata?(y/n)';
const MODE = '1 means online, 2 means offline, 3 means quit';
const VERSION = 'Please select upgrade version, e.g., 2.00.3 :';

/** The strings that `upgrade.sh` must contain for Deck to drive it. */
export const KNOWN_WORDS = [SURE, MODE, VERSION, 'UpLoadSuccess', 'UnzipSuccess', 'UpgradeSuccess'];

/** Deck's own exit codes, in addition to the script's. */
export const BUSY = 75;
export const WRONG_PACKAGE = 77;

const BUSY_SECONDS = 60;

/** Returns the paths that `upgrade.sh` uses and creates in an installation's `clusterDemo`. */
export function scriptPathsOf(args: UpgradeScriptArgs) {
  const folder = `${pathsOf(args).programs}/clusterDemo`;
  const label = versionName(args.package);
  return {
    /** The script's directory in the package, regardless of the nodes' working directory. */
    folder,
    script: `${folder}/upgrade.sh`,
    /** The text between `V` and `.zip`, as the script asks for it. */
    label,
    /** Where the script expects and saves the package. */
    zip: `${folder}/DolphinDB_Linux64_V${label}.zip`,
    /** Where the script unpacks. It fails if this directory already exists. */
    unpacked: `${folder}/v${label}`,
    hook: `${newPathsOf(args.dir).root}/before-unzip.sh`,
    lock: `${ownPathsOf(args.dir).staging}/upgrade-script.lock`,
  };
}

/** Returns the script's questions in order with the answers for this upgrade. */
export function questionsFor(args: UpgradeScriptArgs): Question[] {
  return [
    { prompt: SURE, answer: 'y' },
    { prompt: MODE, answer: args.mode === 'online' ? '1' : '2' },
    { prompt: VERSION, answer: scriptPathsOf(args).label },
  ];
}

/**
 * Returns the hook that bash reads before the script (BASH_ENV). The script checks no hash and deletes the package
 * when it finishes, so the hook keeps and verifies the package just before it is unpacked, when nothing has been
 * replaced yet. The script itself is not modified.
 */
export function hookText({ zip, package: pkg }: UpgradeScriptArgs): string {
  return [
    'unzip() {',
    `  [ "$1" -ef ${quote(zip)} ] || ln -f -- "$1" ${quote(zip)} || cp -f -- "$1" ${quote(zip)} || return 71`,
    '  local sum',
    '  sum=$(sha256sum < "$1")',
    ...(pkg.sha256
      ? [
          `  [ "\${sum%% *}" = ${pkg.sha256} ] || { echo "Deck: SHA-256 \${sum%% *}, expected ${pkg.sha256}"; return ${WRONG_PACKAGE}; }`,
        ]
      : [`  echo "Deck: SHA-256 \${sum%% *}"`]),
    '  command unzip "$@"',
    '}',
    '',
  ].join('\n');
}

/** Returns the command that removes and prints leftovers of an earlier attempt, and puts the package in place. */
export function prepareCommand(args: UpgradeScriptArgs): string {
  const { zip, unpacked } = scriptPathsOf(args);
  const { root, server } = newPathsOf(args.dir);
  const inTheWay = `${quote(unpacked)} ${quote(zip)} ${quote(zip)}.[0-9]*`;
  return [
    `ls -d ${inTheWay} 2>/dev/null || true`,
    // wget would save the download beside an existing zip, and the script would unpack the old one.
    `rm -rf ${inTheWay} ${quote(server)} || exit 1`,
    `mkdir -p ${quote(root)} || exit 1`,
    ...(args.mode === 'offline'
      ? [
          `ln -f ${quote(args.zip)} ${quote(zip)} 2>/dev/null || cp -f ${quote(args.zip)} ${quote(zip)} || exit 1`,
        ]
      : []),
  ].join('\n');
}

/** Returns the command that waits for a script left running by an earlier attempt. It exits with BUSY if the script does not finish. */
export function waitCommand(args: UpgradeScriptArgs): string {
  const { lock } = scriptPathsOf(args);
  return `[ ! -e ${quote(lock)} ] || flock -w ${BUSY_SECONDS} ${quote(lock)} true || exit ${BUSY}`;
}

/**
 * Returns the command that runs the script on a terminal. The script and its children hold the lock, so no second
 * one can run at the same time.
 */
export function scriptCommand(args: UpgradeScriptArgs): string {
  const { folder, lock, hook } = scriptPathsOf(args);
  return [
    `exec 9>${quote(lock)}; flock -w ${BUSY_SECONDS} 9 || exit ${BUSY}`,
    `cd ${quote(folder)} || exit 1`,
    `export TERM=xterm BASH_ENV=${quote(hook)}`,
    'exec bash upgrade.sh',
  ].join('\n');
}
