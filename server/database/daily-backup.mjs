// Writes the daily backup and prints its path. It is a separate process with a low priority, because a fleet's database takes minutes to compress.
// usage: node server/database/daily-backup.mjs DATA_DIR ISO_TIME [keep-all]
import { constants, setPriority } from 'node:os';
import { asFault } from '../fault.mjs';
import { writeAutomaticBackup } from './backup.mjs';

const [dataDir = '', time = '', mode] = process.argv.slice(2);
// Standard input closes when Deck exits. A normal exit would wait for the running copy.
process.stdin.on('end', () => process.kill(process.pid, 'SIGKILL')).resume();
try {
  setPriority(constants.priority.PRIORITY_LOW);
} catch {
  // Some service sandboxes forbid it.
}
try {
  console.log(
    await writeAutomaticBackup(dataDir, 'daily', new Date(time), process.cwd(), mode === 'keep-all'),
  );
} catch (error) {
  console.log(asFault(error).message);
  process.exitCode = 1;
}
process.stdin.destroy();
