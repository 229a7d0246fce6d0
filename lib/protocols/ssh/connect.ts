import { traceShell } from '@/lib/core/commands/trace';
import { dial } from './dial';
import { readRemote, writeRemote } from './files';
import { endOrphans, endRemote } from './kill';
import { Link } from './link';
import { runCommand } from './queries';
import { SftpSessions } from './sftp';
import { sharingAnswers } from './shared-answers';
import type { ConnectOptions, HostConnection, SshTarget } from './types';
import { uploadFile } from './upload';

/** Opens one connection to a host whose key is pinned; throws SSH-UNREACHABLE, SSH-TIMEOUT, SSH-AUTH, SSH-HOST-KEY-CHANGED, SSH-HOST-KEY-UNKNOWN or SSH-CANCELLED. */
export async function connectHost(
  target: SshTarget,
  options: ConnectOptions & { patienceMs?: number },
): Promise<HostConnection> {
  const link = new Link(await dial(target, options), target, options.patienceMs);
  await endOrphans(link);
  const sftp = new SftpSessions(link);
  const reads: Parameters<typeof sharingAnswers>[0] = {
    address: link.address,
    exec: (command, how) => runCommand(link, command, how),
    readFile: (path, how) => readRemote(link, sftp, path, how),
  };
  return {
    ...sharingAnswers(reads, target),
    get alive() {
      return !link.gone;
    },
    writeFile: (path, content, how) => {
      traceShell({ file: path, content });
      return writeRemote(link, sftp, path, Buffer.from(content), how);
    },
    upload: (localPath, remotePath, how) => uploadFile(link, localPath, remotePath, how),
    close: () => void endRunning(link).finally(() => link.end()),
  };
}

/** Stops running commands while the connection is still usable. */
async function endRunning(link: Link): Promise<void> {
  link.isClosing = true;
  await Promise.all(
    [...link.running].map(async ([run, root]) => {
      await run.leaveSudo();
      if (!run.process || link.gone) return;
      await endRemote(link, run.process, root);
      link.running.delete(run);
    }),
  );
}
