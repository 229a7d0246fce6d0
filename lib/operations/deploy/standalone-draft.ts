import { AppError } from '@/lib/core/errors/errors';
import { type Claims, freeShift, onFreePorts } from '@/lib/core/topology/claims';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import { DEFAULT_SITE, standaloneSpec } from '@/lib/core/topology/standalone';

function onlyAddress([address, ...others]: string[]): string {
  if (address && others.length === 0) return address;
  throw new AppError('DRAFT-STANDALONE-HOSTS', {
    en: 'A standalone server runs on exactly one host.',
    zh: '单节点只能部署在一台主机上。',
    remedy: {
      en: 'Select one host. To use more hosts, first choose a cluster layout in the Configuration step.',
      zh: '请只选择一台主机。如需使用多台主机，请先在第三步选择一种集群布局。',
    },
  });
}

/** Returns a standalone server on a free port. Throws DRAFT-STANDALONE-HOSTS. */
export function newStandalone(addresses: string[], claims: Claims): ClusterSpec {
  const address = onlyAddress(addresses);
  const { port } = DEFAULT_SITE;
  return standaloneSpec({ name: 'P1', address }, port + freeShift([{ host: address, port }], claims));
}

/** Returns the drafted server on the chosen host, with its alias and settings. Throws DRAFT-STANDALONE-HOSTS. */
export function standaloneOn(spec: ClusterSpec, addresses: string[], claims: Claims): ClusterSpec {
  const address = onlyAddress(addresses);
  if (spec.hosts[0]?.address === address) return spec;
  const nodes = spec.nodes.map((node) => ({ ...node, host: address }));
  return { ...spec, hosts: [{ name: 'P1', address }], nodes: onFreePorts(nodes, claims) };
}

export const noStandaloneImage = (): AppError =>
  new AppError('DRAFT-STANDALONE-IMAGE', {
    en: 'Deck cannot deploy a standalone server in a container.',
    zh: 'Deck 不支持在容器中部署单节点。',
    remedy: {
      en: 'Choose a ZIP package in the Download step, or a cluster layout in the Configuration step.',
      zh: '请在第一步选择 ZIP 安装包，或在第三步选择一种集群布局。',
    },
  });
