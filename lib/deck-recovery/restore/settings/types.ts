import type { Text } from '@/lib/core/text';
import type { Prisma } from '@/lib/platform/db/generated/client';
import type { Merge } from '../merge';
import type { Tables } from '../tables';

/** A row or a setting, with JSON parsed and secrets decrypted. */
export type Values = Record<string, unknown>;

/** The same thing in the backup and in the replaced database. */
export interface Pair {
  backup: Values;
  later: Values;
  merge: Pick<Merge, 'isLater' | 'restored'>;
}

/** The value that applies after the restore. */
export interface Choice {
  value: unknown;
  /** Neither value is stricter, so an administrator confirms this one. */
  needsConfirmation?: boolean;
}

/** Is called only with values that differ. */
export type Chooser<T = unknown> = (backup: T, later: T, pair: Pair) => Choice;

export interface Protective {
  label: Text;
  choose: Chooser<never>;
  /** How a column is stored and shown. A `secret` is an encrypted column. Neither it nor `private-json` is shown. */
  form?: 'switch' | 'json' | 'private-json' | 'secret';
  /** What a version without this column behaves like. The default is null. */
  initial?: string | number;
  /** Fields that take their later values too when this one does. */
  brings?: string[];
}

/** `plain` protects nothing, and comes from the backup. `carried` is protective, and has its own code in ../carry-*.ts. */
export type Field = 'plain' | 'carried' | Protective;

export interface SettingGroup<Name extends string = string> {
  title: (values: Values) => Text;
  /** The page on which to change it, below the cluster's page unless it starts with a slash. */
  path: string;
  fields: Record<Name, Field>;
}

export interface Table<Name extends string = string> extends SettingGroup<Name> {
  /** The default is `id`. */
  key?: Name[];
  /** What applies in a database that has no such row. */
  absent?: (row: Values, tables: Tables) => Values | undefined;
  /** What becomes of a row that was created after the backup. By default it is lost. */
  added?: 'keep' | 'keep-and-confirm' | 'confirm';
  /** Whether such a row is as a migration made it. The restored database gets it in the same way. */
  isBuiltIn?: (row: Values) => boolean;
  /** Whether the restored database has what such a row refers to. */
  fits?: (row: Values, restored: Tables) => boolean;
  /** Its columns that refer to runs, which are lost. */
  cleared?: Name[];
  /** What becomes of a row that was deleted after the backup. By default it comes back. */
  removed?: 'delete' | 'confirm';
}

export type Column<Model extends Prisma.ModelName> =
  keyof Prisma.TypeMap['model'][Model]['payload']['scalars'] & string;
