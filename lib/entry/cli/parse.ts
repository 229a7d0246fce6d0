import { siteOf } from '@/lib/core/config/site';
import { readTree } from '@/lib/core/config/tree';
import { formRules } from '@/lib/core/lint/form-rules';
import { show } from '@/lib/core/show';
import { nodesOf } from '@/lib/core/topology/nodes';
import { specFromFiles } from '@/lib/core/topology/parse';
import { unparsedFindings } from '@/lib/core/topology/unparsed';
import type { Options } from './options';
import { readFiles } from './read-files';
import { asText } from './report';

const STANDALONE = {
  en: 'These files describe a standalone server, so there are no cluster nodes to list.',
  zh: '这些文件描述的是单节点 server，没有可列出的集群节点。',
};

/** Lists the nodes. Lines that cannot be parsed go to standard error, and make the exit code 1. */
export async function parse(directory: string, { json, locale }: Options): Promise<number> {
  const read = await readFiles(directory, locale);
  const { spec } = specFromFiles(read.files);
  const list = (role: Parameters<typeof nodesOf>[1]) => nodesOf(spec, role).map(siteOf);
  const result = {
    controllers: list('controller'),
    agents: list('agent'),
    datanodes: list('datanode'),
    computenodes: list('computenode'),
    ha: spec.ha,
  };
  if (json) process.stdout.write(`${JSON.stringify(result)}\n`);
  else {
    const { ha, ...roles } = result;
    const lines = Object.entries(roles).flatMap(([role, sites]) =>
      sites.map((site) => `${role.slice(0, -1).padEnd(12)}${show(site)}`),
    );
    process.stdout.write([...lines, `ha          ${ha}`, ''].join('\n'));
  }
  const unparsed = unparsedFindings(read.files);
  const tree = readTree(read.files);
  if (tree.every(({ kind }) => kind === 'single')) process.stderr.write(`${STANDALONE[locale]}\n`);
  const findings = [...unparsed, ...formRules({ tree, input: read })];
  if (findings.length > 0) process.stderr.write(asText(findings, locale));
  return unparsed.length > 0 ? 1 : 0;
}
