// The ready-made choices of access. Pure.
import type { Text } from '@/lib/core/text';
import type { RightName } from './rights';

export const PRESETS = ['read-only', 'writer'] as const;
export type Preset = (typeof PRESETS)[number];

export interface Permission {
  right: RightName;
  object: string;
}

export const presetWords: Record<Preset, Text> = {
  'read-only': { en: 'Read-only: reads tables', zh: '只读：可读取数据表' },
  writer: {
    en: 'Writer: also inserts, updates and deletes rows',
    zh: '读写：还可插入、更新和删除数据',
  },
};

/**
 * Returns a choice's permissions on some databases or tables. `*` and a database also cover future tables, whether or
 * not they are in a catalog. Queries need no SCRIPT_EXEC, which runs script files on the server.
 */
export function permissionsOf(preset: Preset, scope: 'DB' | 'TABLE', objects: string[]): Permission[] {
  const operations = preset === 'writer' ? (['READ', 'WRITE'] as const) : (['READ'] as const);
  return [...new Set(objects)].flatMap((object) =>
    operations.map((operation): Permission => ({ right: `${scope}_${operation}`, object })),
  );
}

/** Without `databases`, the choice holds for all of them, in a form that every version of the server has. */
export const permissionsOn = (preset: Preset, databases?: string[]): Permission[] =>
  databases ? permissionsOf(preset, 'DB', databases) : permissionsOf(preset, 'TABLE', ['*']);

export const permissionLine = ({ right, object }: Permission): string => `${right} ${object}`.trim();
