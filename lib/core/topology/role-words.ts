import type { Text } from '@/lib/core/text';
import type { Role } from './spec';

export const roleWords: Record<Role, Text> = {
  controller: { en: 'controller', zh: '控制节点' },
  agent: { en: 'agent', zh: '代理节点' },
  datanode: { en: 'data node', zh: '数据节点' },
  computenode: { en: 'compute node', zh: '计算节点' },
  single: { en: 'standalone server', zh: '单节点' },
};

/** The roles that can be combined in a cluster. */
export const clusterRoles: Role[] = ['controller', 'agent', 'datanode', 'computenode'];

export const roleOrder: Role[] = [...clusterRoles, 'single'];
