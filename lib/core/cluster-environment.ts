import type { Text } from './text';

/** A fixed list, so that no spelling of production can go unrecognised. */
export const ENVIRONMENTS = ['production', 'disaster-recovery', 'staging', 'test', 'development'] as const;
export type Environment = (typeof ENVIRONMENTS)[number];

export const environmentWords: Record<Environment, Text> = {
  production: { en: 'Production', zh: '生产' },
  'disaster-recovery': { en: 'Disaster recovery', zh: '灾备' },
  staging: { en: 'Staging', zh: '预发布' },
  test: { en: 'Test', zh: '测试' },
  development: { en: 'Development', zh: '开发' },
};

export const environmentOf = (stored: string | null): Environment | undefined =>
  ENVIRONMENTS.find((environment) => environment === stored);
