import { randomBytes } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { sha256 } from '@/lib/core/hashes/sha256';
import { faultInTest } from '@/lib/testing/faults';
import { outcome } from '@/lib/testing/outcome';
import { connectAs, fault, onHost, sandboxTarget, short, until } from '@/lib/testing/ssh/sandbox';
import { connectHost } from './connect';
import type { HostConnection, UploadOptions } from './types';

const MB = 1024 * 1024;
const folder = mkdtempSync(path.join(tmpdir(), 'deck-transfer-'));
let ddb: HostConnection;

beforeAll(async () => {
  ddb = await connectAs(0, 'ddb');
  await onHost(0, 'install -d -o ddb /srv/deck; install -d /srv/rootonly');
});
afterAll(async () => {
  ddb?.close();
  rmSync(folder, { recursive: true });
  await onHost(0, 'rm -rf /srv/deck /srv/rootonly');
});

/** Returns a local file of random bytes and its `upload` options. */
function localFile(sizeBytes: number): { file: string; content: Buffer; options: UploadOptions } {
  const content = randomBytes(sizeBytes);
  const file = path.join(folder, `file-${sizeBytes}`);
  writeFileSync(file, content);
  return { file, content, options: { timeoutMs: 60_000, sha256: sha256(content), sizeBytes } };
}
const namesIn = (host: number, dir: string) => onHost(host, `ls -A ${dir}`);

describe('small files', () => {
  test('content that could not be read back is not written, and both errors name the limit', async () => {
    const file = '/srv/deck/limited';
    const limited = { ...short, maxBytes: 3 };
    const tooLarge = { code: 'SSH-FILE', text: { en: expect.stringContaining('more than 3 B') } };
    await ddb.writeFile(file, 'old', limited);
    await expect(ddb.writeFile(file, 'four', limited)).rejects.toMatchObject(tooLarge);
    expect(String(await ddb.readFile(file, limited))).toBe('old');
    await ddb.writeFile(file, 'four', short);
    await expect(ddb.readFile(file, limited)).rejects.toMatchObject(tooLarge);
    await onHost(0, `rm ${file}`);
  });

  test('a write overwrites an existing file with the given bytes and mode, and leaves no temporary file', async () => {
    const content = Buffer.concat([randomBytes(100_000), Buffer.from('\r\n控制节点\0')]);
    await ddb.writeFile('/srv/deck/a file', 'old', short);
    await ddb.writeFile('/srv/deck/a file', content, { ...short, mode: 0o640 });
    expect(await ddb.readFile('/srv/deck/a file', short)).toEqual(content);
    expect(await onHost(0, "stat -c '%a %U' '/srv/deck/a file'")).toBe('640 ddb');
    expect(await namesIn(0, '/srv/deck')).toBe('a file');
  });

  test('a query reads the same bytes as SFTP, and tells a missing file from a forbidden one', async () => {
    const content = Buffer.concat([randomBytes(100_000), Buffer.from('\r\n控制节点\0')]);
    await ddb.writeFile('/srv/deck/a file', content, short);
    await onHost(0, 'install -m 600 /dev/null /srv/forbidden');
    const asQuery = { ...short, asQuery: true };
    expect(await ddb.readFile('/srv/deck/a file', asQuery)).toEqual(content);
    expect(await ddb.readFile('/srv/deck/none', asQuery)).toBeUndefined();
    for (const file of ['/srv/forbidden', '/root/none'])
      await expect(ddb.readFile(file, asQuery)).rejects.toMatchObject({ code: 'SSH-FILE' });
  });

  test('an empty file can be written and read', async () => {
    await ddb.writeFile('/srv/deck/empty', '', short);
    expect(await ddb.readFile('/srv/deck/empty', short)).toEqual(Buffer.alloc(0));
  });

  test('reading a missing file returns undefined, and reading one above the size limit fails', async () => {
    expect(await ddb.readFile('/srv/deck/none', short)).toBeUndefined();
    expect(await ddb.readFile('/srv/rootonly/none', { ...short, root: true })).toBeUndefined();
    await ddb.writeFile('/srv/deck/big', 'x'.repeat(2000), short);
    for (const root of [false, true]) {
      await expect(ddb.readFile('/srv/deck/big', { ...short, maxBytes: 1999, root })).rejects.toMatchObject({
        code: 'SSH-FILE',
      });
      expect((await ddb.readFile('/srv/deck/big', { ...short, maxBytes: 2000, root }))?.length).toBe(2000);
    }
  });

  test('files of /proc, which have no size, can be read', async () => {
    expect((await ddb.readFile('/proc/version', short))?.toString()).toContain('Linux');
  });

  test('writing to a missing or unwritable directory fails with SSH-FILE', async () => {
    expect(await outcome(ddb.writeFile('/srv/nowhere/x', 'x', short))).toBe('SSH-FILE');
    await expect(ddb.writeFile('/srv/rootonly/x', 'x', short)).rejects.toMatchObject({
      code: 'SSH-FILE',
      detail: { seen: expect.stringMatching(/permission denied/i) },
    });
  });

  test('root can write a file to a directory that the user cannot write to', async () => {
    const dba = await connectAs(0, 'dba');
    const content = randomBytes(5000);
    await dba.writeFile('/srv/rootonly/x', content, { ...short, root: true, mode: 0o600 });
    expect(await dba.readFile('/srv/rootonly/x', { ...short, root: true })).toEqual(content);
    expect(await onHost(0, "stat -c '%a %U' /srv/rootonly/x")).toBe('600 root');
    await expect(dba.writeFile('/srv/nowhere/x', content, { ...short, root: true })).rejects.toMatchObject({
      code: 'SSH-FILE',
    });
    dba.close();
  });

  test('many files can be written concurrently over one connection', async () => {
    const names = Array.from({ length: 30 }, (_, i) => `/srv/deck/many-${i}`);
    await Promise.all(names.map((name) => ddb.writeFile(name, name, { timeoutMs: 60_000 })));
    expect(await onHost(0, 'cat /srv/deck/many-* | wc -c')).toBe(String(names.join('').length));
  });

  test('writing to a full disk fails with SSH-NO-SPACE and reports the bytes needed', async () => {
    await onHost(0, 'install -d -o ddb /srv/full');
    await faultInTest(0, 'smalldisk', '64k', '/srv/full');
    for (const root of [false, true]) {
      const error = await ddb
        .writeFile('/srv/full/x', randomBytes(100_000), { ...short, root })
        .catch((e) => e);
      expect(error.code).toBe('SSH-NO-SPACE');
      expect(error.text.en).toContain('100000 bytes needed');
    }
    await until(async () => (await namesIn(0, '/srv/full')) === '', 'temporary file removed');
  });

  test('files are transferred through the shell on a host without SFTP', async () => {
    await onHost(1, "sed -i 's/^Subsystem/#Subsystem/' /etc/ssh/sshd_config; systemctl reload ssh");
    try {
      const target = await until(() => sandboxTarget(1).catch(() => undefined), 'sshd back');
      const connection = await connectHost(target, { timeoutMs: 60_000 });
      const content = randomBytes(200_000);
      await connection.writeFile('/srv/shell', content, { ...short, mode: 0o600 });
      expect(await connection.readFile('/srv/shell', short)).toEqual(content);
      expect(await onHost(1, 'stat -c %a /srv/shell; rm /srv/shell')).toBe('600');
      connection.close();
    } finally {
      await onHost(1, "sed -i 's/^#Subsystem/Subsystem/' /etc/ssh/sshd_config; systemctl reload ssh");
      await until(() => sandboxTarget(1).catch(() => undefined), 'sshd back');
    }
  });
});

describe('large files', () => {
  test('an upload has the correct content and mode, reports progress and leaves no temporary file', async () => {
    const { file, content, options } = localFile(20 * MB + 17);
    const progress: number[] = [];
    await ddb.upload(file, '/srv/deck/package.zip', {
      ...options,
      mode: 0o600,
      onProgress: (sent) => progress.push(sent),
    });
    expect(await onHost(0, 'sha256sum < /srv/deck/package.zip')).toContain(sha256(content));
    expect(await onHost(0, 'stat -c %a /srv/deck/package.zip')).toBe('600');
    expect(await onHost(0, 'ls -A /srv/deck | grep -c deck- || true')).toBe('0');
    expect(progress.at(-1)).toBe(content.length);
  });

  test('root can upload to a directory that the user cannot write to', async () => {
    const dba = await connectAs(0, 'dba');
    const { file, content, options } = localFile(5 * MB);
    expect(await outcome(dba.upload(file, '/srv/rootonly/p.zip', options))).toBe('SSH-FILE');
    await dba.upload(file, '/srv/rootonly/p.zip', { ...options, root: true });
    expect(await onHost(0, 'sha256sum < /srv/rootonly/p.zip')).toContain(sha256(content));
    dba.close();
  });

  test('a checksum mismatch fails with SSH-HASH and leaves no file behind', async () => {
    const { file, options } = localFile(3 * MB);
    await expect(
      ddb.upload(file, '/srv/deck/wrong', { ...options, sha256: '0'.repeat(64) }),
    ).rejects.toMatchObject({ code: 'SSH-HASH' });
    expect(await onHost(0, 'ls -A /srv/deck | grep -c wrong || true')).toBe('0');
  });

  test('a file larger than the free disk space is rejected before it is sent', async () => {
    await onHost(0, 'install -d -o ddb /srv/full');
    await faultInTest(0, 'smalldisk', '8m', '/srv/full');
    const { file, options } = localFile(20 * MB);
    let sent = 0;
    const error = await ddb
      .upload(file, '/srv/full/x', {
        ...options,
        onProgress: (n) => {
          sent = n;
        },
      })
      .catch((e) => e);
    expect(error).toMatchObject({
      code: 'SSH-NO-SPACE',
      detail: { seen: expect.stringMatching(/free 8\d{6}, needed 20971520/) },
    });
    expect(sent).toBe(0);
  });

  test('a disk that fills up during the upload causes SSH-NO-SPACE, and the partial file is removed', async () => {
    await onHost(0, 'install -d -o ddb /srv/full');
    await faultInTest(0, 'smalldisk', '32m', '/srv/full');
    const { file, options } = localFile(30 * MB);
    let filled: Promise<void> | undefined;
    // Slow enough that the disk fills long before the file arrives, however busy the machine is.
    await faultInTest(0, 'slow', '5mbit');
    const fill = async () => {
      await onHost(0, 'head -c 32M /dev/zero > /srv/full/other 2>/dev/null || true');
      await fault(0, 'fast');
    };
    const onProgress = () => {
      filled ??= fill();
    };
    const error = await ddb.upload(file, '/srv/full/x', { ...options, onProgress }).catch((e) => e);
    await filled;
    expect(error).toMatchObject({ code: 'SSH-NO-SPACE' });
    expect(await namesIn(0, '/srv/full')).toBe('other');
  });

  test('a file shorter than its declared size fails with SSH-HASH, not a disk space error', async () => {
    const { file, options } = localFile(MB);
    const error = await ddb.upload(file, '/srv/deck/cut', { ...options, sizeBytes: 2 * MB }).catch((e) => e);
    expect(error).toMatchObject({ code: 'SSH-HASH' });
    expect(await namesIn(0, '/srv/deck')).not.toContain('cut');
  });

  test('an upload over a slow link succeeds even if it outlasts the keepalive timeout', async () => {
    await faultInTest(1, 'slow', '4mbit');
    const connection = await connectAs(1);
    const { file, content, options } = localFile(6 * MB);
    await connection.upload(file, '/srv/slow', options);
    expect(await onHost(1, 'sha256sum < /srv/slow; rm /srv/slow')).toContain(sha256(content));
    connection.close();
  });

  test('a network partition during the upload causes SSH-LOST, and the partial file is removed', async () => {
    const connection = await connectAs(1);
    await onHost(1, 'mkdir -p /srv/cut');
    await fault(1, 'slow', '50mbit');
    const { file, options } = localFile(40 * MB);
    let cut: Promise<void> | undefined;
    const onProgress = (sent: number) => {
      if (sent > 10 * MB) cut ??= fault(1, 'partition');
    };
    try {
      const error = await connection.upload(file, '/srv/cut/x', { ...options, onProgress }).catch((e) => e);
      expect(error).toMatchObject({ code: 'SSH-LOST' });
      await cut;
    } finally {
      await fault(1, 'heal');
      await fault(1, 'fast');
    }
    await until(async () => (await namesIn(1, '/srv/cut')) === '', 'piece removed');
  });

  test('cancelling stops the upload and removes the partial file', async () => {
    await faultInTest(1, 'slow', '50mbit');
    await onHost(1, 'mkdir -p /srv/cancel');
    const connection = await connectAs(1);
    const { file, options } = localFile(40 * MB);
    const stop = new AbortController();
    const onProgress = (sent: number) => {
      if (sent > 5 * MB) stop.abort();
    };
    await expect(
      connection.upload(file, '/srv/cancel/x', { ...options, signal: stop.signal, onProgress }),
    ).rejects.toMatchObject({ code: 'SSH-CANCELLED' });
    await until(async () => (await namesIn(1, '/srv/cancel')) === '', 'piece removed');
    expect((await connection.exec('echo alive', short)).stdout).toBe('alive\n');
    connection.close();
  });
});
