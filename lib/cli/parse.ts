import { siteOf } from '@/lib/core/config/site';
import { readTree, standaloneFiles } from '@/lib/core/config/tree';
import { formRules } from '@/lib/core/lint/form-rules';
import { show } from '@/lib/core/show';
import { nodesOf } from '@/lib/core/topology/nodes';
import { serverFromFile, specFromFiles } from '@/lib/core/topology/parse';
import { unparsedFindings } from '@/lib/core/topology/unparsed';
import type { Options } from './options';
import { printableJson } from './printable';
import { readFiles } from './read-files';
import { asText } from './report';

/** Lists the nodes. Lines that cannot be parsed go to standard error, and make the exit code 1. */
export async function parse(directory: string, { json, locale }: Options): Promise<number> {
  const read = await readFiles(directory, locale);
  const { spec } = specFromFiles(read.files);
  const list = (role: Parameters<typeof nodesOf>[1]) => nodesOf(spec, role).map(siteOf);
  const tree = readTree(read.files);
  const servers = standaloneFiles(tree).flatMap((file) => serverFromFile(file).spec.nodes.map(siteOf));
  const result = {
    controllers: list('controller'),
    agents: list('agent'),
    datanodes: list('datanode'),
    computenodes: list('computenode'),
    ...(servers.length > 0 && { singles: servers }),
    ha: spec.ha,
  };
  if (json) process.stdout.write(printableJson(result, 0));
  else {
    const { ha, ...roles } = result;
    const lines = Object.entries(roles).flatMap(([role, sites]) =>
      sites.map((site) => `${role.slice(0, -1).padEnd(12)}${show(site)}`),
    );
    process.stdout.write([...lines, `ha          ${ha}`, ''].join('\n'));
  }
  const unparsed = unparsedFindings(read.files);
  const findings = [...unparsed, ...formRules({ tree, input: read })];
  if (findings.length > 0) process.stderr.write(asText(findings, locale));
  return unparsed.length > 0 ? 1 : 0;
}
