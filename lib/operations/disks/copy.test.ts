// @needs rsync python
import { execSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { localContext } from '@/lib/testing/local-host';
import { completeCopy, copyLive } from './copy';
import { changedCommand, checkedFinalPass } from './copy-commands';
import { inspectFiles } from './inspect-files';

const COPY = 'b/.deck-copy-1';
const hasReliableCtime = /^(ext4|xfs)$/m.test(execSync('df --output=fstype /var/tmp').toString());

function host(setup = '', parent = '/var/tmp') {
  const root = realpathSync(mkdtempSync(`${parent}/copy 数据-`));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const sh = (command: string) => execSync(command, { cwd: root, encoding: 'utf8', stdio: 'pipe' }).trim();
  sh(`mkdir -p bin a/x a/y; cd a; echo 1 >x/f; echo 2 >y/f; echo 3 >g; touch -d @9 x/f y/f g; ${setup}`);
  /** Replaces a program. `real` runs the original. */
  const stub = (name: string, body: string) =>
    writeFileSync(
      `${root}/bin/${name}`,
      `#!/bin/sh\nreal() { ${sh(`command -v ${name}`)} "$@"; }\n[ "$2" != --version ] || exit 0\n${body}`,
      { mode: 0o755 },
    );
  // The files count as old, without a wait.
  stub('date', 'echo $(($(real +%s) + 60))');
  const log: string[] = [];
  const ctx = localContext(log);
  const { exec } = ctx.conn;
  const shell = { prelude: '' };
  ctx.conn.exec = (command, options) =>
    exec(`PATH="${root}/bin:$PATH"; ${shell.prelude}\n${command}`, options);
  const piece = { from: `${root}/a`, to: `${root}/b`, except: [], links: 'directory' };
  const move = { id: '1', node: { alias: 'n', dir: root } };
  const tree = (dir: string) =>
    sh(`cd ${dir}; find . -mindepth 1 -name .deck-record -prune -o -printf '%p %y %m %n %Ts %l\\n' | sort`);
  async function finish() {
    await completeCopy(ctx, move, piece);
    expect(sh(`diff -r --no-dereference -x .deck-record a ${COPY} 2>&1 || true`)).toBe('');
    expect(tree(COPY)).toBe(tree('a'));
  }
  const live = () => copyLive(ctx, move, piece);
  const inspect = (seconds?: number) => inspectFiles(ctx, move, [piece], seconds);
  return { root, sh, stub, log, ctx, shell, piece, live, finish, inspect };
}

const ODD = String.raw`for n in 'a b' -r '#c' '*' '%n' 'b\\n' 'x\ny' 'x\ty' 'x\001' '\377' '"' 'z\r' 表; do n=$(printf "./%b" "$n")`;

test.each([
  ['directories swap names', '', 'mv x t; mv y x; mv t y'],
  ['a file keeps its size and mtime', '', 'echo 4 >g; touch -d @9 g'],
  ['unchanged files get hard links', '', 'ln g a; ln x/f z'],
  ['one of two hard links is in a renamed directory', 'ln g x/h; ln y/f x/i', 'mv x w'],
  ['a hard link becomes an equal file', 'ln g h; ln g i', 'cp -p g t; mv t g'],
  ['linked files keep their size and mtime', 'ln g h', 'echo 4 >g; touch -d @9 g'],
  ['paths go or change their type', 'ln -s 1 l', 'rm -r x y g; mkdir g; echo >x; ln -sfn 01 l'],
  ['a link becomes a directory', 'ln -s "$PWD/y" l', 'rm l; mkdir l; echo 5 >l/f'],
  ['modes change', 'chmod 555 x', 'chmod 600 g; chmod 750 x'],
  ['odd names change', `${ODD}; echo 1 >"$n"; echo >"x/$n"; done`, `${ODD}; echo 2 >"$n"; rm "x/$n"; done`],
  ['a large file is rewritten and grows', 'truncate -s 17M g', 'echo 4 >g; truncate -s 18M g'],
  ['everything goes', '', 'rm -r ./*'],
])('the trees are equal if %s after the live copy', async (_, setup, change) => {
  const { sh, live, finish } = host(setup);
  await live();
  const original = sh(`cd a; ${change}; ls -lRi --full-time`);
  await finish();
  expect(sh('cd a; ls -lRi --full-time')).toBe(original);
});

test.each(['/var/tmp', '/dev/shm'])('a write to a mapped page in %s is copied', async (parent) => {
  const { root, sh, live, finish } = host('', parent);
  const source = `import mmap,os
page=mmap.mmap(os.open('a/g',os.O_RDWR),0); page[0]=65; print(flush=True); input(); page[0]=66`;
  const writer = spawn('python3', ['-c', source], { cwd: root });
  onTestFinished(() => void writer.kill());
  await once(writer.stdout, 'data');
  await live();
  writer.stdin.end('\n');
  await once(writer, 'exit');
  await finish();
  expect(sh(`cat ${COPY}/g`)).toBe('B');
});

test.runIf(hasReliableCtime)('the final pass takes only what changed in either tree', async () => {
  const { sh, live, finish, log, piece, ctx } = host();
  const progress = vi.spyOn(ctx, 'progress');
  await live();
  expect(progress).toHaveBeenCalledWith(6, 6, 'bytes');
  sh(`echo 4 >>a/g; echo 5 >${COPY}/x/f; touch -d @9 ${COPY}/x/f`);
  log.length = 0;
  await finish();
  expect(log[0]).toContain(': 2 paths');
  expect(sh(changedCommand('1', piece))).toBe('');
  expect(sh(`echo 6 >a/y/f; touch -d @9 a/y/f; ${changedCommand('1', piece)}`)).toBe('changed');
});

test('a path that changed within two seconds of its record is compared again', async () => {
  const { sh, stub, live, finish, log } = host();
  stub('date', `echo ${Number(sh('stat -c %Z a/x')) + 2}`);
  await live();
  await finish();
  expect(log.at(-1)).toContain(': 5 paths');
});

test.each(['rsync', 'cmp'])('files may vanish just before %s reads them', async (program) => {
  const { stub, live, finish } = host('echo >x/quotation');
  stub(program, 'rm -rf "$old/x" "$old/g"; real "$@"');
  await live();
  await finish();
});

test('a sparse file stays sparse, also where extended attributes are refused', async () => {
  const { sh, stub, finish } = host('truncate -s 8M g');
  stub(
    'rsync',
    'case "$*" in *" -AX "*) echo "rsync_xal_set: Permission denied (13)" >&2; exit 23;; esac; real "$@"',
  );
  await finish();
  expect(Number(sh(`stat -c %b ${COPY}/g`))).toBeLessThan(1000);
});

test('a resumed copy keeps whole files and continues a partial one', async () => {
  const { sh, stub, live, finish } = host('head -c 20M /dev/urandom >large');
  stub('rsync', 'real "$@"; truncate -s 17M "$copy/large"; exit 20');
  await expect(live()).rejects.toMatchObject({ code: 'DISK-COPY' });
  const files = `stat -c '%i %w' ${COPY}/g ${COPY}/large`;
  const before = sh(`rm bin/rsync; ${files}`);
  await live();
  await finish();
  expect(sh(files)).toBe(before);
});

test.each([
  ['sync', '[ "$1" != --help ] || exec echo -f; echo broken >&2; exit 1'],
  ['sort', 'echo broken >&2; exit 2'],
  ['find', 'real "$@"; [ "$PWD" != "$old" ] || { echo broken >&2; exit 1; }'],
  ['rsync', 'real "$@"; echo 0 >"$copy/broken"; touch -r "$old/broken" "$copy/broken"'],
])('a faulty %s fails the copy, with the reason', async (program, body) => {
  const { stub, live, finish } = host('echo 1 >broken');
  stub(program, body);
  const failure = { code: 'DISK-COPY', detail: { seen: expect.stringContaining('broken') } };
  if (hasReliableCtime) await expect(live()).rejects.toMatchObject(failure);
  await expect(finish()).rejects.toMatchObject(failure);
});

test('a plan’s shell script stops before the switch if the copy differs', async () => {
  const { stub, ctx, piece, root } = host();
  const pass = async () => (await ctx.conn.exec(checkedFinalPass('1', piece), { check: false })).exitCode;
  stub('rsync', `real "$@"; echo 4 >"${root}/${COPY}/g"`);
  expect(await pass()).toBe(1);
  stub('rsync', 'real "$@"');
  expect([await pass(), await pass()]).toEqual([0, 0]);
});

test('nothing is deleted through a link in place of the copy', async () => {
  const { sh, live } = host(`cd ..; mkdir b theirs; touch theirs/file; ln -s ../theirs ${COPY}`);
  await expect(live()).rejects.toMatchObject({ code: 'DISK-COPY' });
  expect(sh('ls -A theirs')).toBe('file');
});

test.each(['with', 'without'])(
  '%s rsync, the partial copy of an earlier version is completed',
  async (how) => {
    const { shell, finish } = host(`ln g h; mkdir -p ../${COPY}/gone; echo 0 >../${COPY}/g`);
    if (how === 'without') shell.prelude = 'command() { false; }; rsync() { exit 1; }';
    await finish();
  },
);

test('a search that is cut short or fails says so, and keeps what it has found', async () => {
  const { sh, stub, inspect } = host();
  expect(await inspect()).toEqual([]);
  stub('du', 'echo "du: Input/output error" >&2; exit 1');
  expect(await inspect()).toMatchObject([
    { rule: 'DISK-NOT-INSPECTED', seen: expect.stringContaining('Input') },
  ]);
  stub('du', 'sleep 60');
  // The disk has 6,000 MiB in use.
  stub('stat', 'case $1 in -f) echo 1048576 9000 3000 2000 0 0;; *) real "$@";; esac');
  expect(await inspect(0.2)).toMatchObject([
    { rule: 'DISK-INSPECTED-LATER' },
    { rule: 'DISK-COPY-TIME', takesMs: 120_000, message: { en: expect.stringContaining('up to') } },
  ]);
  sh('rm bin/du; ln -s ../../up a/x/link');
  stub('find', 'case "$1 $*" in ./*-readable*) real "$@" -exec sleep 60 ";";; *) real "$@";; esac');
  expect((await inspect(3)).map(({ rule }) => rule)).toContain('DISK-NOT-COPYABLE');
});

test('rsync gets a destination without links, because version 3.5 refuses those of other users', async () => {
  const { sh, stub, piece, root, ctx } = host('mkdir ../real; ln -s real ../link');
  stub('rsync', 'for to; do :; done\n[ "$(readlink -m "$to")/" = "$to" ] || exit 3\nreal "$@"');
  const move = { id: '1', node: { alias: 'n', dir: root } };
  await completeCopy(ctx, move, { ...piece, to: `${root}/link/b` });
  expect(sh(`cat real/${COPY}/x/f`)).toBe('1');
});
