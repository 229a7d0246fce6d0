import type { Text } from '@/lib/core/text';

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

/** Production has capitals, or heavy brackets in Chinese, so that it stands out in plain text too. */
export function environmentMark(environment: Environment): Text {
  const { en, zh } = environmentWords[environment];
  return environment === 'production'
    ? { en: `[${en.toUpperCase()}]`, zh: `【${zh}环境】` }
    : { en: `[${en.toLowerCase()}]`, zh: `[${zh}环境]` };
}

/** Returns a cluster's name, or a title, followed by the mark of its environment if it has one. */
export function withEnvironment(name: Text | string, environment: Environment | null | undefined): Text {
  const text = typeof name === 'string' ? { en: name, zh: name } : name;
  if (!environment) return text;
  const mark = environmentMark(environment);
  return { en: `${text.en} ${mark.en}`, zh: `${text.zh} ${mark.zh}` };
}

/** A cluster as alerts and other messages name it. */
export type NamedCluster = { id: string; name: string; environment?: Environment | undefined };

export function namedCluster(row: { id: string; name: string; environment?: string | null }): NamedCluster {
  const environment = environmentOf(row.environment ?? null);
  return { id: row.id, name: row.name, ...(environment && { environment }) };
}
