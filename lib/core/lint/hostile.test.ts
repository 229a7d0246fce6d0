import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defaultHaSpec } from '@/lib/core/topology/defaults';
import { specFromFiles } from '@/lib/core/topology/parse';
import { renderFiles } from '@/lib/core/topology/render';
import { LIMITS } from './limits';
import { lintCluster } from './lint';

const now = new Date('2026-01-15T12:00:00Z');
const files = renderFiles(defaultHaSpec([1, 2, 3].map((n) => ({ name: `P${n}`, address: `10.0.0.${n}` }))));
const lint = (texts: Record<string, string>) => lintCluster({ files: texts, now });
const lines = (count: number, line: (index: number) => string) =>
  `${Array.from({ length: count }, (_, index) => line(index)).join('\n')}\n`;
const rulesOf = (texts: Record<string, string>) => [...new Set(lint(texts).map(({ rule }) => rule))].sort();
const rows = (count: number) =>
  `localSite,mode\n${lines(count, (index) => `10.0.0.1:${1000 + index}:n${index},datanode`)}`;

const TOO_LARGE: [string, string, string, number, string][] = [
  ['a line of 1 MB', 'P1/agent.cfg', `mode=agent\nsites=${'x'.repeat(2 ** 20)}\n`, 2, '65536 characters'],
  ['1 MB of NUL', 'P1/cluster.nodes', '\0'.repeat(2 ** 20), 1, '65536 characters'],
  ['too many lines', 'P1/cluster.cfg', lines(100_001, () => 'workerNum=4'), 100_001, '100000 lines'],
  ['too many wildcards', 'P1/cluster.cfg', lines(501, (n) => `%a${n}%.workerNum=4`), 501, '500 lines with %'],
  ['too many nodes', 'P1/cluster.nodes', rows(20_001), 20_002, '20000 nodes'],
];

const long = LIMITS.lineLength - 100;
const JUST_WITHIN: [string, string, string, string][] = [
  ['commas', 'P1/agent.cfg', `mode=agent\nsites=${','.repeat(long)}\n`, 'V-AGT-04'],
  ['spaces before a letter', 'P1/agent.cfg', `mode=agent\nworkerNum=${' '.repeat(long)}x\n`, 'V-VAL-01'],
  ['wildcards', 'P1/cluster.cfg', `${'%a'.repeat(long / 2)}.workerNum=4\n`, 'V-PTH-05'],
  [
    'an alias',
    'P1/cluster.nodes',
    `localSite,mode\n10.0.0.1:8802:${'a'.repeat(long)},datanode\n`,
    'V-TOP-02',
  ],
  ['a Raft group', 'P1/cluster.cfg', `streamingRaftGroups=${'2:'.repeat(long / 2)}\n`, 'V-STR-01'],
  ['macros', 'P1/cluster.cfg', `volumes=${'<ALIAS>,'.repeat(long / 8)}\n`, 'V-PTH-02'],
  ['unknown names', 'P1/cluster.cfg', lines(5000, (index) => `workerNun${index}=1`), 'V-FIL-07'],
];

/** A correct cluster with an agent and four data nodes on each host, and a setting for each data node. */
function largeCluster(hosts: number): Record<string, string> {
  const address = (host: number) => `10.1.${host >> 8}.${host & 255}`;
  const agent = (host: number) => `${address(host)}:8900:a${host}`;
  const common = 'maxMemSize=8\nlanCluster=0\n';
  const agents = Array.from({ length: hosts }, (_, host) => [
    `h${host}/agent.cfg`,
    `mode=agent\nlocalSite=${agent(host)}\ncontrollerSite=10.0.0.1:8800:c\n${common}`,
  ]);
  const dataNodes = lines(hosts * 4, (n) => `${address(n >> 2)}:${8901 + (n & 3)}:d${n},datanode`);
  return {
    'c/controller.cfg': `mode=controller\nlocalSite=10.0.0.1:8800:c\ndfsReplicationFactor=2\ndfsReplicaReliabilityLevel=1\n${common}`,
    'c/cluster.nodes': `localSite,mode\n10.0.0.1:8800:c,controller\n${lines(hosts, (host) => `${agent(host)},agent`)}${dataNodes}`,
    'c/cluster.cfg': common + lines(hosts * 4, (n) => `d${n}.volumes=/data/d${n}`),
    ...Object.fromEntries(agents),
  };
}

describe('lintCluster on large input', () => {
  it.each(TOO_LARGE)('rejects %s with one error that names the limit', (_, file, text, line, limit) => {
    expect(lint({ ...files, [file]: text })).toEqual([
      {
        rule: 'V-FIL-16',
        severity: 'error',
        file,
        line,
        message: { en: expect.stringContaining(limit), zh: expect.any(String) },
      },
    ]);
  });

  it.each(JUST_WITHIN)(
    'reports a flood of %s in a limited number of short findings',
    (_, path, text, rule) => {
      const findings = lint({ ...files, [path]: text });
      expect(findings).toContainEqual(expect.objectContaining({ rule, file: path }));
      expect(findings.length).toBeLessThan(200);
      expect(Math.max(...findings.map(({ message }) => message.en.length))).toBeLessThan(2000);
    },
  );

  it('accepts 10,000 valid nodes and detects an error in the last row', () => {
    const large = largeCluster(2000);
    expect(rulesOf(large)).toEqual([]);
    expect(specFromFiles(large).spec.nodes).toHaveLength(10_001);
    const nodes = `${large['c/cluster.nodes']}10.1.0.0:8901:late,datanode\n`;
    expect(lint({ ...large, 'c/cluster.nodes': nodes })).toMatchObject([{ rule: 'V-TOP-03', line: 10_003 }]);
  });

  it('uses CPU time roughly proportional to the number of nodes', () => {
    const cost = (hosts: number) => {
      const large = largeCluster(hosts);
      const runs = [1, 2].map(() => {
        const before = process.cpuUsage();
        lint(large);
        specFromFiles(large);
        return process.cpuUsage(before).user;
      });
      return Math.min(...runs);
    };
    // Sixteen times the nodes; quadratic work would cost 256 times as much.
    expect(cost(3200) / cost(200)).toBeLessThan(64);
  });
});

describe('lintCluster on hostile input', () => {
  it('never throws and never lets a control character into a message', () => {
    const names = Object.keys(files);
    const piece = fc.oneof(
      fc.string({ unit: 'binary', maxLength: 30 }),
      fc.constantFrom(
        '\0',
        '\r\n',
        '\uFEFF',
        '"',
        "'",
        '$(reboot)',
        '`id`',
        '=',
        '=\n=',
        '..=',
        '%.%=%',
        '<ALIAS>',
        ',,,,',
        ':::::',
        'localSite=::',
        '__proto__=1',
        'constructor.prototype=1',
        '\u202E',
        '\x1b[31m',
      ),
      fc.constantFrom(...Object.values(files).flatMap((text) => text.split('\n'))),
    );
    const tree = fc.dictionary(
      fc.constantFrom(...names),
      fc.array(piece, { maxLength: 12 }).map((parts) => parts.join('\n')),
      { maxKeys: 4 },
    );
    fc.assert(
      fc.property(tree, fc.boolean(), (texts, withRest) => {
        for (const { message, seen = '', remedy } of lint(withRest ? { ...files, ...texts } : texts)) {
          const allText = message.en + message.zh + seen + (remedy ? remedy.en + remedy.zh : '');
          expect(allText).not.toMatch(/[\p{Cc}\u202E\uFEFF]/u);
        }
      }),
      { numRuns: 300 },
    );
  });

  it('returns the same findings for a file, in the same order, regardless of the order of the files', () => {
    const bad = { ...files, 'P2/agent.cfg': 'workNum=1\r\n', 'P3/cluster.cfg': 'x' };
    const shuffled = Object.fromEntries(Object.entries(bad).reverse());
    const locations = (texts: Record<string, string>) =>
      lint(texts)
        .map(({ rule, file, line }) => `${file}:${line} ${rule}`)
        .filter((text) => !text.includes('V-FIL-06'));
    expect(locations(bad).filter((text) => text.startsWith('P2/agent'))).toEqual(
      locations(shuffled).filter((text) => text.startsWith('P2/agent')),
    );
    expect(lint(bad)).toEqual(lint(bad));
  });
});
