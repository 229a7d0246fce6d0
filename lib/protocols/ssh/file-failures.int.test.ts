// @needs hosts=0
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import ssh2, { type SFTPWrapper } from 'ssh2';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { outcome } from '@/lib/testing/outcome';
import { testLink } from '@/lib/testing/ssh/shell-server';
import { dirForTest } from '@/lib/testing/temp-dir';
import { readRemote, writeRemote } from './files';
import { SftpSessions } from './sftp';
import { Stop } from './stop';
import { uploadFile } from './upload';

const { OK, EOF, FAILURE } = ssh2.utils.sftp.STATUS_CODE;
const timeoutMs = 60_000;
const content = Buffer.from('new');

afterEach(() => vi.restoreAllMocks());

describe('over SFTP', () => {
  type Fault = 'none' | 'damage' | 'failure' | 'cancel';

  /** A host with one file, which is kept in memory. */
  async function hostWith(fault: Fault) {
    const files = new Map<string, Buffer>([['/a.cfg', Buffer.from('old')]]);
    const control = new AbortController();
    const sftp = (session: SFTPWrapper) => {
      session.on('OPEN', (id, name) => {
        if (fault === 'cancel') control.abort();
        else if (fault === 'failure') session.status(id, FAILURE);
        else session.handle(id, Buffer.from(name));
      });
      session.on('WRITE', (id, name, _, data) => {
        files.set(String(name), fault === 'damage' ? Buffer.from('nEw') : Buffer.from(data));
        session.status(id, OK);
      });
      session.on('READ', (id, name, at, length) => {
        const data = files.get(String(name))?.subarray(at, at + length);
        if (data?.length) session.data(id, data);
        else session.status(id, EOF);
      });
      session.on('RENAME', (id, from, to) => {
        files.set(to, files.get(from) as Buffer);
        session.status(id, OK);
      });
      session.on('FSETSTAT', (id) => session.status(id, OK));
      session.on('CLOSE', (id) => session.status(id, OK));
    };
    const link = await testLink({ sftp, respond: (channel) => channel.close() });
    return { files, link, sessions: new SftpSessions(link), options: { timeoutMs, signal: control.signal } };
  }

  test.each<[string, Fault, number, string]>([
    ['succeeds', 'none', 3, 'done'],
    ['exceeds its limit', 'none', 2, 'SSH-FILE'],
    ['is damaged on the host', 'damage', 3, 'SSH-HASH'],
    ['fails on the host', 'failure', 3, 'SSH-FILE'],
    ['is cancelled', 'cancel', 3, 'SSH-CANCELLED'],
  ])('a write that %s', async (_, fault, maxBytes, expected) => {
    const { files, link, sessions, options } = await hostWith(fault);
    const writing = writeRemote(link, sessions, '/a.cfg', content, { ...options, maxBytes });
    expect(await outcome(writing)).toBe(expected);
    expect(String(files.get('/a.cfg'))).toBe(expected === 'done' ? 'new' : 'old');
  });

  test.each<[string, Fault, number, string]>([
    ['succeeds', 'none', 3, 'done'],
    ['exceeds its limit', 'none', 2, 'SSH-FILE'],
    ['fails on the host', 'failure', 3, 'SSH-FILE'],
  ])('a read that %s', async (_, fault, maxBytes, expected) => {
    const { link, sessions, options } = await hostWith(fault);
    expect(await outcome(readRemote(link, sessions, '/a.cfg', { ...options, maxBytes }))).toBe(expected);
  });

  test('a lost connection is not taken for a host without SFTP', async () => {
    const { link, sessions } = await hostWith('none');
    const stop = new Stop(timeoutMs);
    link.end();
    expect(await outcome(sessions.use(stop, async () => {}).finally(() => stop.clear()))).toBe('SSH-LOST');
  });
});

describe('without SFTP', () => {
  const FULL = { df: 'echo "/dev/sda 100 100 0 100% /"' };

  async function hostWith(programs: Record<string, string> = {}) {
    const dir = dirForTest('deck-files-');
    for (const name of ['bin', 'host']) mkdirSync(`${dir}/${name}`);
    for (const [name, script] of Object.entries(programs))
      writeFileSync(`${dir}/bin/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    const file = `${dir}/host/a.cfg`;
    writeFileSync(file, 'old');
    const link = await testLink({ programs: `${dir}/bin` });
    const expectOnly = (text: string) => {
      expect(readdirSync(`${dir}/host`)).toEqual(['a.cfg']);
      expect(readFileSync(file, 'utf8')).toBe(text);
    };
    return { dir, file, link, sessions: new SftpSessions(link), expectOnly };
  }

  test.each<[string, Record<string, string>, string]>([
    ['succeeds', {}, 'done'],
    ['is damaged on the host', { dd: 'tr e E > "$(echo "$1" | cut -c4-)"' }, 'SSH-HASH'],
    ['fills the disk', { dd: 'exit 1', ...FULL }, 'SSH-NO-SPACE'],
    ['fails on the host', { dd: 'exit 1' }, 'SSH-FILE'],
  ])('a write that %s', async (_, programs, expected) => {
    const { file, link, sessions, expectOnly } = await hostWith(programs);
    expect(await outcome(writeRemote(link, sessions, file, content, { timeoutMs }))).toBe(expected);
    expectOnly(expected === 'done' ? 'new' : 'old');
  });

  test('a file above the limit is not read as an empty one', async () => {
    const { file, link, sessions } = await hostWith();
    expect(await outcome(readRemote(link, sessions, file, { timeoutMs, maxBytes: 2 }))).toBe('SSH-FILE');
  });

  test('the host is asked for SFTP only once', async () => {
    const { file, link, sessions } = await hostWith();
    const asked = vi.spyOn(link, 'openSftp');
    const read = async () => String(await readRemote(link, sessions, file, { timeoutMs }));
    expect([await read(), await read()]).toEqual(['old', 'old']);
    expect(asked).toHaveBeenCalledOnce();
  });

  test.each<[string, string | undefined, Record<string, string>, string]>([
    ['succeeds', 'new', {}, 'done'],
    ['has no source', undefined, {}, 'ENOENT'],
    ['has other contents than expected', 'nEw', {}, 'SSH-HASH'],
    ['does not fit', 'new', FULL, 'SSH-NO-SPACE'],
    ['cannot be renamed', 'new', { mv: 'exit 1' }, 'SSH-FILE'],
  ])('an upload that %s', async (_, source, programs, expected) => {
    const { dir, file, link, expectOnly } = await hostWith(programs);
    if (source) writeFileSync(`${dir}/source`, source);
    const options = { timeoutMs, sha256: sha256(content), sizeBytes: content.length };
    expect(await outcome(uploadFile(link, `${dir}/source`, file, options))).toBe(expected);
    expectOnly(expected === 'done' ? 'new' : 'old');
  });
});
