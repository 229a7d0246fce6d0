import { capabilitiesOf, holdsData } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';

/** Returns connection examples with the data nodes' real addresses. The user fills in the password. */
export function connectionSnippets(
  spec: ClusterSpec,
  user: string,
  https: string[],
): { name: string; code: string }[] {
  const nodes = spec.nodes.filter(holdsData);
  const [first] = nodes;
  if (!first) return [];
  const sites = nodes.map((n) => `"${n.host}:${n.port}"`).join(', ');
  const login = `"${first.host}", ${first.port}, ${JSON.stringify(user)}, "…"`;
  const failsOver = capabilitiesOf(spec).replicas;
  const isSecure = https.includes(first.alias);
  const connection = `DBConnection conn = new DBConnection(${isSecure ? 'false, true' : ''});`;
  return [
    {
      name: 'Python',
      code: `import dolphindb as ddb\ns = ddb.session(${isSecure ? 'enableSSL=True' : ''})\ns.connect(${login}${failsOver ? `, highAvailability=True, highAvailabilitySites=[${sites}]` : ''})\ns.run("version()")`,
    },
    {
      name: 'Java',
      code: failsOver
        ? `${connection}\nString[] sites = {${sites}};\nconn.connect(${login}, "", true, sites);`
        : `${connection}\nconn.connect(${login});`,
    },
    {
      name: 'JavaScript',
      code: `import { DDB } from 'dolphindb'\nconst ddb = new DDB('${isSecure ? 'wss' : 'ws'}://${first.host}:${first.port}', { username: ${JSON.stringify(user)}, password: '…' })\nawait ddb.connect()\nawait ddb.call('version')`,
    },
  ];
}
