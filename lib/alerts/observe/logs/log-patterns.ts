import 'server-only';
import { z } from 'zod';
import { type Severity, severities } from '@/lib/alerts/severity';
import { AppError } from '@/lib/core/errors/errors';
import { expecting } from '@/lib/core/input/rule';
import { DisplayName } from '@/lib/core/names/display-name';
import type { Text } from '@/lib/core/text';
import { type Actor, about, writeAudit } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Prisma } from '@/lib/platform/db/generated/client';
import { sharedValue } from '@/lib/platform/db/shared-value';
import { matchingLines } from './log-match';
import { savedPattern } from './saved';

const MAX_COUNT = 100;

export const PatternInput = z.object({
  /** Absent for a new one. */
  id: z.string().max(60).optional(),
  name: DisplayName.min(1),
  text: z.string().min(1).max(200),
  isRegex: z.boolean(),
  severity: z.enum(severities),
  enabled: z.boolean(),
  clusterId: z.string().max(60).nullable(),
  /** Node aliases. Empty means all nodes. */
  nodes: z
    .array(
      z
        .string()
        .regex(
          /^[^\s,]{1,100}$/,
          expecting(
            { en: 'a node alias without spaces or commas', zh: '不含空格和逗号的节点别名' },
            'datanode1',
          ),
        ),
    )
    .max(200),
});
export type PatternInput = z.infer<typeof PatternInput>;

/** A log search pattern, as pages show it. */
export interface LogPattern extends Omit<PatternInput, 'id' | 'name'> {
  id: string;
  name: Text;
  clusterName?: string;
  updatedBy: string;
  isBuiltIn: boolean;
  /** A single line is only a warning. Once a user has saved the pattern, its severity applies to every line. */
  escalates: boolean;
}

/** Names of the built-in patterns, by id. */
const names: Record<string, Text> = {
  'disk-full': { en: 'Disk full', zh: '磁盘已满' },
  'out-of-memory': { en: 'Out of memory', zh: '内存不足' },
  'raft-damaged': { en: 'Controller failed to start', zh: '控制节点启动失败' },
  errors: { en: 'Any error', zh: '任意错误' },
};

const include = { cluster: { select: { name: true } } } as const;

function patternOf({
  cluster,
  ...row
}: Prisma.LogPatternGetPayload<{ include: typeof include }>): LogPattern {
  const { id, name } = row;
  return {
    ...row,
    name: (name === '' ? names[id] : undefined) ?? { en: name, zh: name },
    severity: row.severity as Severity,
    isBuiltIn: id in names,
    escalates: id === 'out-of-memory' && row.updatedBy === '',
    nodes: row.nodes.split(',').filter(Boolean),
    ...(cluster && { clusterName: cluster.name }),
  };
}

/** Returns all log patterns, sorted by name. */
export const listPatterns = sharedValue('log-patterns', async (): Promise<LogPattern[]> => {
  const rows = await db().logPattern.findMany({ include });
  return rows.map(patternOf).sort((a, b) => a.name.en.localeCompare(b.name.en));
});

/** Throws NOT-FOUND. */
export const patternById = async (id: string, client: Tx = db()): Promise<LogPattern> =>
  patternOf(await client.logPattern.findUniqueOrThrow({ where: { id }, include }));

/** A long line that exposes catastrophic backtracking. */
const trial = [`${'a'.repeat(400)} ${'0'.repeat(400)}!`];

function requireUsable(pattern: PatternInput): void {
  try {
    matchingLines(pattern, trial);
  } catch (error) {
    throw new AppError('ALERT-PATTERN', {
      en: 'This regular expression is invalid or too slow.',
      zh: '该正则表达式无法使用：语法有误或耗时过长。',
      seen: error instanceof Error ? error.message : String(error),
    });
  }
}

/** Saves a log pattern, which applies from now on. Throws ALERT-PATTERN for an unusable expression. */
export async function savePattern(input: PatternInput, actor: Actor): Promise<LogPattern> {
  requireUsable(input);
  const { id, nodes, ...values } = input;
  // An unchanged built-in name is stored as empty, so that it stays translated.
  const own = id && [names[id]?.en, names[id]?.zh].includes(values.name) ? '' : values.name;
  const data = { ...values, name: own, nodes: nodes.join(','), updatedBy: actor.userName };
  return db().$transaction(async (tx) => {
    if (!id && (await tx.logPattern.count()) >= MAX_COUNT)
      throw new AppError('ALERT-PATTERNS', {
        en: `You can have at most ${MAX_COUNT} log patterns.`,
        zh: `日志监控内容最多 ${MAX_COUNT} 条。`,
      });
    const before = id && savedPattern(await patternById(id, tx));
    const pattern = patternOf(
      id
        ? await tx.logPattern.update({ where: { id }, data, include })
        : await tx.logPattern.create({ data, include }),
    );
    await writeAudit(tx, actor, {
      ...about('log-pattern', pattern.id, values.name),
      action: id ? 'log-pattern.update' : 'log-pattern.create',
      change: { before, after: savedPattern(pattern) },
    });
    return pattern;
  });
}

/** Deletes a log pattern. Its alerts are cleared. */
export async function deletePattern(id: string, actor: Actor): Promise<void> {
  await db().$transaction(async (tx) => {
    const before = savedPattern(patternOf(await tx.logPattern.delete({ where: { id }, include })));
    await writeAudit(tx, actor, {
      ...about('log-pattern', id, before.name.en),
      action: 'log-pattern.delete',
      change: { before, after: null },
    });
  });
}
