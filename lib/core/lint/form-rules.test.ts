import fc from 'fast-check';
import iconv from 'iconv-lite';
import { describe, expect, test } from 'vitest';
import { addEntry, entriesIn, removeEntry, setEntry } from '@/lib/core/config/edit';
import { withEntriesOf } from '@/lib/core/config/layout';
import { isComment, splitLines, withLineEndings } from '@/lib/core/config/lines';
import { decodeConfig } from '@/lib/core/encoding/decode';
import { encodeLike } from '@/lib/core/encoding/encode';
import { specProblems } from '@/lib/core/topology/check';
import { specFromFiles } from '@/lib/core/topology/parse';
import { readSpec } from '@/lib/core/topology/read-spec';
import { unparsedLines } from '@/lib/core/topology/unparsed';
import { lintCluster } from './lint';

const NODES =
  'localSite,mode\n10.7.0.4:7001:ag,agent\n10.7.0.4:7002:east,datanode\n10.7.0.4:7003:west,datanode\n';
const SETTINGS = 'maxMemSize=8\nvolumes=/ssd/<ALIAS>\nlanCluster=0\n';
const clean: Record<string, string> = {
  'cluster.nodes': NODES,
  'cluster.cfg': SETTINGS,
  'controller.cfg': 'mode=controller\nlocalSite=10.7.0.4:7000:ctl\ndfsReplicationFactor=1\nlanCluster=0\n',
  'agent.cfg': 'mode=agent\nlocalSite=10.7.0.4:7001:ag\ncontrollerSite=10.7.0.4:7000:ctl\nlanCluster=0\n',
};
const lint = (files: Record<string, string>) =>
  lintCluster({ files, now: new Date('2026-01-01') }).filter(({ severity }) => severity !== 'info');
const aliases = (files: Record<string, string>) => specFromFiles(files).spec.nodes.map(({ alias }) => alias);
const finding = (file: string, line: number, severity: string, words: string) => ({
  file,
  line,
  severity,
  message: { en: expect.stringContaining(words) },
});

describe('cluster.nodes', () => {
  test.each([
    ['a full-width comma', NODES.replace('west,', 'west，'), 4, 'U+FF0C'],
    ['quotes', NODES.replace(/[^,\n]+/g, '"$&"'), 1, 'quotes'],
    ['semicolons', NODES.replaceAll(',', ';'), 1, 'semicolon'],
    ['tabs', NODES.replaceAll(',', '\t'), 1, 'tab'],
    ['a mode in another case', NODES.replace('west,datanode', 'west,DataNode'), 4, 'use datanode'],
    ['CR line endings', NODES.replaceAll('\n', '\r'), 1, 'CR'],
  ])('with %s keeps its nodes, gets one error, and can be edited', (_, text, line, words) => {
    const files = { ...clean, 'cluster.nodes': text };
    expect(aliases(files)).toEqual(aliases(clean));
    expect(lint(files)).toMatchObject([finding('cluster.nodes', line, 'error', words)]);
    const without = removeEntry('cluster.nodes', text, '10.7.0.4:7003:west');
    expect(aliases({ ...clean, 'cluster.nodes': without })).toEqual(['ctl', 'ag', 'east']);
  });

  test.each([
    ['10。7。0。4:7003:west', 'not an address: it has full-width dots'],
    ['10.7.0.400:7003:west', 'not an address: 400 is greater than 255'],
    ['10.7.0.4：7003：west', 'U+FF1A'],
  ])('with the site %s gets one error that names the cause', (site, words) => {
    const text = NODES.replace('10.7.0.4:7003:west', site);
    expect(lint({ ...clean, 'cluster.nodes': text })).toMatchObject([
      finding('cluster.nodes', 4, 'error', words),
    ]);
  });

  test('is recognised under another file name, and an unused file is reported', () => {
    const { 'cluster.nodes': _, ...rest } = clean;
    expect(aliases({ ...rest, 'members.cfg': NODES })).toEqual(aliases(clean));
    expect(lint({ ...clean, 'workers.cfg': SETTINGS })).toMatchObject([
      { rule: 'V-FIL-19', severity: 'warning', file: 'workers.cfg' },
    ]);
  });
});

test.each([
  ['\u3000workerNum=4', 'warning', 'full-width space'],
  ['workerNum=\u00a04', 'warning', 'U+00A0'],
  ['redoLogDir=/a/<ALIAS>;/b/<ALIAS>', 'warning', 'semicolon'],
  ['startup="/opt/start.dos"', 'warning', 'a quoted value'],
  ['workerNum=4 # 核数，勿改', 'warning', 'comment after its value'],
  ['workerNum＝4', 'error', 'U+FF1D'],
  ['"workerNum=4"', 'error', 'in quotes'],
  ['startup=/opt/\uf7ff.dos', 'error', 'neither UTF-8 nor GBK'],
])('the setting %s gets one %s', (line, severity, words) => {
  expect(lint({ ...clean, 'cluster.cfg': `${SETTINGS}${line}\n` })).toMatchObject([
    finding('cluster.cfg', 4, severity, words),
  ]);
});

test('an unparsable line is shown, unless it may hold a secret', () => {
  expect(unparsedLines('cluster', 'workerNum 4\nmetricsToken＝hunter2\n').map(({ text }) => text)).toEqual([
    'workerNum 4',
    '***',
  ]);
});

test('a mistyped address is rejected in a new spec, and a stored one still opens', () => {
  const hosts = [{ name: 'P1', address: '10.7.0.256' }];
  expect(() => readSpec({ hosts })).toThrow(
    expect.objectContaining({ problems: [expect.objectContaining({ path: 'hosts.0.address' })] }),
  );
  expect(specProblems({ ...readSpec({ hosts: [{ name: 'P1', address: 'a' }] }), hosts, nodes: [] })).toEqual(
    [],
  );
});

test('editing in a text field preserves each line’s original line ending', () => {
  const before = 'a=1\r\nb=2\nc=3\rd=4\n';
  expect(withLineEndings(before, 'a=1\nb=5\nc=3\nd=4\n')).toBe(before.replace('2', '5'));
  expect(withLineEndings(before, 'a=1\nc=3\nd=4\n')).toBe('a=1\r\nc=3\rd=4\n');
});

test('new entries go into a commented file without touching its comments', () => {
  const layout = '# 内存\nmaxMemSize = 8\n\n# old\nworkerNum=4\n';
  expect(withEntriesOf('cluster.cfg', layout, 'maxMemSize=9\nlanCluster=0\n')).toBe(
    '# 内存\nmaxMemSize = 9\n\n# old\nlanCluster=0\n',
  );
  expect(withEntriesOf('cluster.cfg', layout, 'workerNum=4\nmaxMemSize=8\n')).toBe(
    '# old\nworkerNum=4\n# 内存\nmaxMemSize = 8\n',
  );
});

describe('for any file', () => {
  const seeded = { seed: 20_261, numRuns: 400 };
  const ending = fc.constantFrom('\n', '\r\n', '\r');
  const noise = fc.constantFrom(...' \t,，;"\':：=＝#。.\u3000\u00a0\u200bxX9节');
  const damaged = (line: string) =>
    fc
      .array(fc.tuple(fc.nat(line.length), fc.nat(1), noise), { maxLength: 3 })
      .map((edits) =>
        edits.reduce((text, [at, cut, put]) => text.slice(0, at) + put + text.slice(at + cut), line),
      );
  const fileOf = (text: string) =>
    fc
      .tuple(
        ...text
          .trimEnd()
          .split('\n')
          .map((line) => fc.tuple(damaged(line), ending)),
      )
      .map((lines) => lines.flat().join(''));
  const contentLines = (text: string) =>
    splitLines(text).lines.filter((line) => line.text.trim() !== '' && !isComment(line.text.trim()));

  test('every row is either parsed as a node or reported with its line number by both the parser and lint', () => {
    fc.assert(
      fc.property(fileOf(NODES), (text) => {
        const files = { 'cluster.nodes': text };
        const reported = unparsedLines('nodes', text).map(({ line }) => line);
        const lines = contentLines(text).filter(({ number }) => !reported.includes(number));
        const rows = lines.filter((line) => !/^\W*localSite/i.test(line.text));
        const listed = aliases(files);
        for (const row of rows)
          expect(listed).toContain(
            /:([^:,，]+?)\s*"?\s*[,，;\t]/.exec(row.text.replace(/^[^:]*:/, ''))?.[1]?.trim(),
          );
        expect(lint(files).map(({ line }) => line)).toEqual(expect.arrayContaining(reported));
      }),
      seeded,
    );
  });

  test('every setting is in the spec or is reported with its line', () => {
    fc.assert(
      fc.property(fileOf(SETTINGS), (text) => {
        const files = { 'cluster.cfg': text };
        const { spec, findings } = specFromFiles(files);
        expect(spec.nodeSettings.length + findings.length).toBe(contentLines(text).length);
        const reported = unparsedLines('cluster', text).map(({ line }) => line);
        expect(findings.map(({ line }) => line)).toEqual(expect.arrayContaining(reported));
        expect(lint(files).map(({ line }) => line)).toEqual(expect.arrayContaining(reported));
      }),
      seeded,
    );
  });

  test('an edit changes no other byte, whatever the comments are encoded in', () => {
    const words = fc.constantFrom('行情库', '目录', '小', 'café', '勿改，谢谢', '𠀀');
    const body = fc.oneof(
      fc
        .tuple(words, fc.constantFrom('utf-8', 'gb18030', 'latin1'))
        .map(([word, as]) => iconv.encode(word, as)),
      fc.uint8Array({ min: 14, maxLength: 12 }),
    );
    const comments = fc
      .array(fc.tuple(body, ending), { maxLength: 4 })
      .map((all) => all.map(([bytes, end]) => `# ${Buffer.from(bytes).toString('latin1')}${end}`).join(''));
    fc.assert(
      fc.property(
        fc.constantFrom('', '\xef\xbb\xbf'),
        comments,
        comments,
        ending,
        (bom, above, below, end) => {
          const file = (line: string) =>
            Buffer.from(`${bom}lanCluster=0${end}${above}${line}${below}`, 'latin1');
          const original = file(`workerNum = 4 ${end}`);
          const { text } = decodeConfig(original, 'file');
          const edited = setEntry('cluster.cfg', text, 'workerNum', '16');
          expect(encodeLike(original, edited, 'file')).toEqual(file(`workerNum = 16 ${end}`));
          expect(decodeConfig(encodeLike(original, edited, 'file'), 'file').text).toBe(edited);
          expect(encodeLike(original, removeEntry('cluster.cfg', text, 'workerNum'), 'file')).toEqual(
            file(''),
          );
          const added = encodeLike(original, addEntry('cluster.cfg', text, 'subPort', '9'), 'file');
          expect(added).toEqual(Buffer.concat([original, Buffer.from(`subPort=9${end}`)]));
          expect(entriesIn('cluster.cfg', decodeConfig(added, 'file').text)).toHaveLength(3);
        },
      ),
      seeded,
    );
  });
});
