// What Deck's messages and manual tell users to do by hand to a cluster's files and processes.

const FILES = 'lib/manual/file-procedures.int.test.ts';
const PROCESSES = 'lib/manual/process-procedures.int.test.ts';
const UNITS = 'lib/safety/next-start/boot-guard.int.test.ts';
const SIMULATOR = 'e2e/simulator/resilience.int.test.ts';

/** A test's file, words of its title, and words of each piece of advice that it follows. */
export const FOLLOWED: [file: string, title: string, ...advice: string[]][] = [
  [SIMULATOR, 'rejoins once its metadata is moved away', 'move this controller’s raft and dfsMetaDir'],
  [SIMULATOR, 'starts once its files are corrected', 'Remove the blank line,', 'correct the invalid line'],
  [SIMULATOR, 'the keys that are copied to keyPath', 'to the directory that the node’s keyPath names'],
  ['e2e/simulator/directories.int.test.ts', 'moved out of sysmgmt', 'move jobEditlog.meta'],
  [FILES, 'lost keys are copied from a backup', '.keys in a metadata backup', '(files/<name>.keys)'],
  [FILES, 'a lost library from elsewhere', 'Copy the listed file from another host'],
  [FILES, 'release a host from maintenance', 'Delete `.deck/hold` in the installation directory, and start'],
  [FILES, 'release a host from maintenance', 'Delete `dolphindb.deck-maintenance`'],
  [FILES, 'copy a restore point', 'cp -a /backup/POLICY'],
  [FILES, 'a deleted config file comes back', 'the newest directory in .deck-backup'],
  [FILES, 'restores a file behind a link', 'restore the file yourself'],
  [FILES, 'a host that another Deck has held', 'to let systemd start the nodes again'],
  [FILES, 'from its own binaries', 'a separate copy of the binaries'],
  [PROCESSES, 'a controller that never exits', 'once the log shows no more progress, run'],
  [PROCESSES, 'a suspended node continues', 'read TracerPid', 'A suspended process continues'],
  [PROCESSES, 'the listed processes are stopped', 'Stop the processes that were started from'],
  [
    PROCESSES,
    'the listed processes are stopped',
    'Pause whatever starts them',
    'Stop these processes on the host',
  ],
  [PROCESSES, 'if the loop is ended first', 'End the script that runs them first'],
  [UNITS, 'the process in its place is stopped', 'Stop that process on the host with'],
  [
    UNITS,
    'a stop never signals',
    'Check that process on the host',
    'Otherwise stop that process on the host',
  ],
  [UNITS, 'stops a removed node', 'any process that still listens on'],
  ['e2e/hand-built/remedies.ts', 'pauseWatchdogs', 'End the loop with'],
  ['e2e/hand-built/remedies.ts', 'stopBystanders', 'Stop the listed processes until'],
  ['lib/registry/advice.int.test.ts', 'only follows the next step', 'If it stays stuck, end the process'],
  [
    'lib/table-backups/controller-recovery/former-nodes.test.ts',
    'port is closed',
    'process that listens on $',
  ],
  ['lib/operations/disks/commands.test.ts', 'undoes the switch', 'The command undoes the switch'],
  ['lib/safety/next-start/recognise.test.ts', 'copied to a new disk', 'cp -a DIRECTORY/. NEW_DISK'],
  ['lib/safety/next-start/next-start.int.test.ts', 'asks only until it is back', 'move the files back'],
  [
    'lib/safety/next-start/next-start.int.test.ts',
    'once its former path leads to it',
    'link each former path',
  ],
  [
    'lib/safety/data-check/data-check.int.test.ts',
    'a renewed certificate',
    'Copy both into `keys`',
    'Put the certificate',
  ],
  ['lib/safety/next-start/findings.int.test.ts', 'the trusted certificate', 'put the earlier server.crt'],
  [
    'lib/operations/rebuild/rebuild.int.test.ts',
    'keys must be back first',
    'its key files back',
    'copy of the key files',
  ],
  [
    'lib/operations/metadata-backup/copies.int.test.ts',
    'until its files are back',
    'files back and verify',
    'Put the named files back',
  ],
  ['lib/operations/metadata-backup/guard.int.test.ts', 'deleting the hold file', 'directory, if it exists'],
  ['lib/operations/metadata-backup/backup.int.test.ts', 'by its bundled script', 'ID/restore.sh'],
  [
    'lib/operations/metadata-backup/restore-backup.test.ts',
    'a lost Compose project',
    'Copy what the project lacks',
  ],
  ['lib/table-backups/offsite-storage/offsite.int.test.ts', 'a restore point without Deck', 'DAMAGED: $file'],
  ['lib/operations/take-over/discover.test.ts', 'reports a renamed executable', 'Rename the executable file'],
  ['lib/operations/take-over/foreign-containers.test.ts', 'frees an occupied directory', 'rename it with'],
];

/** Words of texts that need no test, because they take nothing away from a node. */
export const HARMLESS: string[] = [
  // Logs, and copies that no node reads.
  ...[
    'delete core files',
    'Delete core files',
    'delete old logs',
    'old log archives',
    'a damaged rotated file',
  ],
  ...[
    'saved-replicas directories',
    'Delete these folders once',
    'delete the directory there',
    'deck-restore-…',
  ],
  ...[
    'Delete the directory when the host',
    'move the listed directories away',
    'the zip files that the hosts downloaded',
  ],
  // What is not the cluster's, and is in its way.
  ...['process that uses the port', 'Stop the other process only', 'Stop that process, then'],
  ...[
    'Stop or remove the process',
    'Move the listed item out',
    'or move the listed files',
    'Move large files out',
  ],
  ...[
    'If the file is your own',
    'move the new host’s file away',
    'Move the plugin to',
    'remove those files too',
  ],
  // Copies that replace nothing.
  'First copy the key files to the same directory',
  // Steps in Deck, and descriptions.
  ...[
    'Move the line to the file',
    'add a volume or move a directory',
    'move the directory back',
    'Move the directory back',
  ],
  ...['move the listed directories back', 'remove the chunks from the controllers’ metadata'],
  ...['stop other processes', 'It stops the node with SIGTERM', 'it assumes `kill -9`'],
];
