import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { lstatSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { text as streamText } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { builtCommand } from '@/lib/testing/built-command';
import { dirForFile } from '@/lib/testing/temp-dir';

const root = fileURLToPath(new URL('../..', import.meta.url));
const work = dirForFile('deck-cli-');

const source = 'lib/cli/main.ts';
const bundle = await builtCommand();

function call(program: string[], args: string[]) {
  const result = spawnSync(process.execPath, [...program, ...args], { cwd: root, encoding: 'utf8' });
  return { code: result.status, out: result.stdout, err: result.stderr };
}

const deck = (...args: string[]) => call([bundle], args);

function write(relative: string, text: string): string {
  const file = path.join(work, relative);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, text);
  return file;
}

const hosts = [1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${79 + n}` }));

describe('deck', () => {
  it('renders, lints without errors and parses the default cluster', () => {
    const spec = write('spec.json', JSON.stringify({ hosts }));
    const out = path.join(work, 'out');
    expect(
      call(['--import', 'tsx', source], ['render', spec, '--out', out]),
      'as people call it',
    ).toMatchObject({
      code: 0,
      err: '',
    });
    expect(readFileSync(path.join(out, 'P2/controller.cfg'), 'utf8')).toContain(
      'localSite=10.0.0.81:8800:controller2\n',
    );
    const linted = deck('lint', out, '--json');
    expect(linted.code).toBe(0);
    expect(JSON.parse(linted.out).map((finding: { severity: string }) => finding.severity)).toEqual(['info']);
    const parsed = JSON.parse(deck('parse', out, '--json').out);
    expect(parsed).toMatchObject({
      ha: true,
      agents: ['10.0.0.80:8801:agent1', '10.0.0.81:8801:agent2', '10.0.0.82:8801:agent3'],
    });
    expect(Object.keys(parsed)).toEqual(['controllers', 'agents', 'datanodes', 'computenodes', 'ha']);
  });

  it('exits with 1 on errors and reports the rule, file, line and a message in the requested language', () => {
    write('bad/P1/config/agent.cfg', 'mode=agent\r\nlocalSite=10.0.0.80:8801:agent1\r\nworkNum=4\r\n');
    const json = deck('lint', path.join(work, 'bad'), '--json', '--lang', 'zh');
    expect(json.code).toBe(1);
    expect(JSON.parse(json.out)).toContainEqual(
      expect.objectContaining({
        rule: 'V-FIL-07',
        severity: 'error',
        file: 'P1/config/agent.cfg',
        line: 3,
        message: 'workNum 不是已知参数，是否应为 workerNum？',
      }),
    );
    const text = deck('lint', path.join(work, 'bad'));
    expect(text.code).toBe(1);
    expect(text.out).toMatch(/^error +V-FIL-07 +P1\/config\/agent\.cfg:3 +workNum is not a known parameter/m);
    expect(text.out).toMatch(/V-AGT-01 .*\n {4}In agent\.cfg, set controllerSite/);
    expect(text.out.trimEnd().split('\n').at(-1)).toMatch(/^\d+ errors?, \d+ warnings?, \d+ info$/);
  });

  it('reads controllers and agents from numbered config files in one directory', () => {
    const nodes = 'localSite,mode\n10.5.0.6:8905:d1,datanode\n';
    write('side/cfg/cluster.nodes', nodes);
    for (const n of [1, 2, 3])
      write(
        `side/cfg/controller${n}.cfg`,
        `mode=controller\nlocalSite=10.5.0.${n}:8901:c${n}\ndfsHAMode=Raft\n`,
      );
    write('side/cfg/agent1.cfg', 'mode=agent\nlocalSite=10.5.0.6:8904:a1\n');
    expect(JSON.parse(deck('parse', path.join(work, 'side'), '--json').out)).toEqual({
      controllers: ['10.5.0.1:8901:c1', '10.5.0.2:8901:c2', '10.5.0.3:8901:c3'],
      agents: ['10.5.0.6:8904:a1'],
      datanodes: ['10.5.0.6:8905:d1'],
      computenodes: [],
      ha: true,
    });
  });

  it('ignores an installation’s data directory and backup copies of its config', () => {
    write(
      'tree/server/clusterDemo/config/controller.cfg',
      'mode=controller\nlocalSite=10.0.0.1:8800:c1\nmaxMemSize=1\n',
    );
    write('tree/server/clusterDemo/data/controller.cfg', 'garbage');
    write('tree/server/clusterDemo/config.bak/controller.cfg', 'garbage');
    expect(deck('lint', path.join(work, 'tree'), '--json').out).not.toContain('V-FIL-07');
  });

  it.each([
    ['no command', []],
    ['an unknown command', ['destroy', '.']],
    ['a missing argument', ['lint']],
    ['an unknown option', ['lint', '.', '--force']],
    ['a missing directory', ['lint', '/nonexistent/dir']],
    ['a language that is not there', ['lint', '.', '--lang', 'fr']],
    ['a directory without configuration', ['parse', 'public', '--json']],
    ['render without --out', ['render', 'package.json']],
    ['a directory of the system', ['render', 'package.json', '--runtime', 'compose', '--dir', '/etc']],
    ['a spec that is not there', ['render', '/nonexistent.json', '--out', '/tmp/x']],
  ])('exits with 2 and prints a one-line error for %s', (_, args) => {
    const { code, err, out } = deck(...args);
    expect({ code, out }).toEqual({ code: 2, out: '' });
    expect(err.trimEnd().split('\n')).toHaveLength(1);
  });

  it.each([
    ['a newline in an alias', { alias: 'a\nb' }, 'nodes.0.alias: '],
    ['an equals sign in an alias', { alias: 'a=b' }, 'nodes.0.alias: '],
    ['a text as port', { port: '88oo' }, 'nodes.0.port: '],
    ['an unknown key', { prot: 1 }, 'nodes.0: '],
  ])('rejects a spec with %s, names the field and writes nothing', (name, change, location) => {
    const node = { alias: 'c1', role: 'controller', host: '10.0.0.80', port: 8800, ...change };
    const spec = write('hostile.json', JSON.stringify({ ha: false, hosts, nodes: [node] }));
    const out = path.join(work, `never-${name.replaceAll(' ', '-')}`);
    const { code, err } = deck('render', spec, '--out', out);
    expect(code).toBe(2);
    expect(err).toContain(location);
    expect(() => lstatSync(out)).toThrow();
  });

  it('rejects path traversal in host names and does not write through symlinks', () => {
    const climbing = write(
      'climb.json',
      JSON.stringify({ hosts: [{ name: '../../x', address: '10.0.0.1' }] }),
    );
    expect(deck('render', climbing, '--out', path.join(work, 'climb'))).toMatchObject({
      code: 2,
      err: expect.stringContaining('hosts.0.name: '),
    });
    const one = write('one.json', JSON.stringify({ hosts: [{ name: 'P1', address: '10.0.0.1' }] }));
    const out = path.join(work, 'linked');
    mkdirSync(path.join(work, 'elsewhere'));
    mkdirSync(out);
    symlinkSync(path.join(work, 'elsewhere'), path.join(out, 'P1'));
    expect(deck('render', one, '--out', out).code).toBe(2);
    expect(() => lstatSync(path.join(work, 'elsewhere/controller.cfg'))).toThrow();
    const file = path.join(work, 'target');
    writeFileSync(file, 'keep');
    const second = path.join(work, 'linked2');
    mkdirSync(path.join(second, 'P1'), { recursive: true });
    symlinkSync(file, path.join(second, 'P1/controller.cfg'));
    expect(deck('render', one, '--out', second).code).toBe(2);
    expect(readFileSync(file, 'utf8')).toBe('keep');
  });

  it('explains each log problem once with its line and remedy, and prints nothing for a healthy log', () => {
    const at = '2025-03-04 10:11:12.345678';
    const healthy = write(
      'healthy.log',
      `${at} <WARNING> :<ControllerNotAvail>No controller has accepted this node yet.\n${at} <INFO> :Job scheduler initialization completed.\n${at} <WARNING> :Node agent1 has gone offline.\n${at} <INFO> :Received signal 15\n`,
    );
    expect(deck('explain', healthy)).toEqual({ code: 0, out: '', err: '' });
    const broken = write(
      'broken.log',
      `${at} <INFO> :starting\n${`${at} <ERROR> :Failed to start DFSMaster with the error message: [Raft] incomplete hardstate file\n`.repeat(2)}`,
    );
    const { code, out } = deck('explain', healthy, broken, '--json');
    expect(code).toBe(1);
    expect(JSON.parse(out)).toEqual([
      expect.objectContaining({
        code: 'START-RAFT-DAMAGED',
        line: 3,
        file: broken,
        remedy: expect.any(String),
      }),
    ]);
    expect(deck('explain', broken, '--lang', 'zh').out).toContain('已损坏');
    expect(deck('explain', '/nonexistent.log').code).toBe(2);
  });

  it('writes one directory per installation where a host has several', () => {
    const spec = write('pseudo.json', JSON.stringify({ hosts: hosts.slice(0, 1), ha: true }));
    const out = path.join(work, 'pseudo');
    expect(deck('render', spec, '--out', out).out.split('\n')).toEqual(
      expect.arrayContaining(['P1/1/agent.cfg', 'P1/3/controller.cfg']),
    );
    expect(deck('lint', out).code).toBe(0);
  });

  it('writes projects for Docker Compose, and lints them', () => {
    const spec = write('contained.json', JSON.stringify({ hosts }));
    const out = path.join(work, 'contained');
    const compose = ['--runtime', 'compose', '--image', 'registry.local:5000/ddb:v1', '--dir', '/srv/ddb/'];
    // A mount there would hide the image's binaries.
    expect(deck('render', spec, '--out', out, ...compose.with(-1, '/data/ddb/'))).toMatchObject({
      code: 2,
      err: expect.stringContaining('/data/dolphindb/ddb'),
    });
    expect(deck('render', spec, '--out', out, ...compose)).toMatchObject({ code: 0, err: '' });
    expect(readFileSync(path.join(out, 'P3/.env'), 'utf8')).toBe('IMAGE=registry.local:5000/ddb:v1\n');
    expect(deck('lint', out).code).toBe(0);
    write('contained/P3/compose.yaml', 'services: [');
    expect(deck('lint', out).out).toMatch(/^error +V-CMP-01 +P3\/compose\.yaml /m);
  });
});

it('keeps its exit code and prints no error when the reader of its output has gone', async () => {
  const child = spawn(process.execPath, [bundle, 'explain']);
  child.stdout.destroy();
  child.stdin.end('<ERROR> :The license has expired.\n');
  const [errors, [code]] = await Promise.all([streamText(child.stderr), once(child, 'exit')]);
  expect([errors, code]).toEqual(['', 1]);
});
