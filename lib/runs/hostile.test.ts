import { beforeAll, expect, test } from 'vitest';
import * as backup from '@/lib/cluster/backup-files/commands';
import { measureCommand } from '@/lib/cluster/backup-files/measure';
import { unitFile } from '@/lib/cluster/installations/process/systemd-unit';
import * as directories from '@/lib/core/commands/directories';
import * as files from '@/lib/core/commands/files';
import { restoreScript } from '@/lib/operations/metadata-backup/restore-script';
import { allActions } from '@/lib/registry/actions';
import { registerOperations } from '@/lib/registry/register';
import { planOf } from '@/lib/testing/runs/plans';
import { sampleArgs } from '@/lib/testing/sample-args';
import { planScript } from './script';

const EVIL = '/EVIL\'EVIL"EVIL$(EVIL)`EVIL`\nEVIL # EVIL %EVIL';

beforeAll(() => {
  registerOperations();
});

/**
 * Returns the text that a shell would interpret: the script without comments, quoted words, escaped characters and
 * quoted here-documents.
 */
const bare = (script: string) =>
  script.replace(/<<'(\w+)'\n[\s\S]*?\n\1$|(?<=^|\s)#.*|'[^']*'|\\[\s\S]/gm, '');

test.each(allActions.map((action) => [action.name, action] as const))(
  'untrusted text in the arguments and titles of %s is quoted or commented out in an exported script',
  (name, action) => {
    const args = sampleArgs(action, (_, { type, format, pattern }) =>
      type === 'string' && !format && new RegExp(String(pattern ?? '')).test(EVIL) ? EVIL : undefined,
    );
    const title = { en: EVIL, zh: EVIL };
    const step = { key: 'a', title, action: name, host: EVIL, args: args as Record<string, unknown> };
    const plan = planOf({ steps: [step] });
    const stages = plan.stages.map((stage) => ({ ...stage, title }));
    const script = planScript({ ...plan, title, stages });
    expect(script).toContain('EVIL');
    expect(bare(script)).not.toContain('EVIL');
  },
);

test('untrusted names are always quoted in host commands and in a backup’s restore script', () => {
  const part = { path: EVIL, only: [EVIL] };
  const rest = { path: EVIL, except: [EVIL] };
  const received = { file: EVIL, temporary: EVIL, sha256: EVIL, mode: 0o600, sizeBytes: 1 };
  const item = { key: 'raft', kind: 'raft' as const, ...rest, present: true, entries: [] };
  const commands = {
    restore: restoreScript({ dir: EVIL }, [item, { ...item, ...part }]),
    list: backup.listEntries(part),
    listRest: backup.listAndCopyPart(rest, EVIL),
    beginnings: backup.hashBeginnings(EVIL, [{ path: EVIL }]),
    bytes: measureCommand([part, rest]),
    move: backup.moveEntries(rest, EVIL),
    moveInto: backup.moveInto(EVIL, EVIL),
    free: backup.freeName(EVIL),
    directories: directories.describeDirectories([EVIL]),
    receive: files.receiveFile(received),
    upload: files.receiveUpload(received),
    read: files.readAsBase64(EVIL, 1),
  };
  for (const [name, command] of Object.entries(commands)) {
    expect(command, name).toContain('EVIL');
    expect(bare(command), name).not.toContain('EVIL');
  }
});

test('untrusted names cannot inject a line or a specifier into a systemd unit', () => {
  const node = { alias: EVIL, role: 'agent', address: EVIL, port: 1, hostId: EVIL, dir: EVIL } as const;
  const plain = { ...node, alias: 'a', dir: '/a' };
  const unit = unitFile(node, EVIL);
  expect(unit.split('\n').length).toBe(unitFile(plain, 'a').split('\n').length);
  expect(unit.replaceAll('%%', '')).not.toContain('%');
});
