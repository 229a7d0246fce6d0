// The ways in which one value of a setting can be stricter than another.
import { severities } from '@/lib/alerts/severity';
import type { Text } from '@/lib/core/text';
import { type Row, type TableName, type Tables, timeOf } from '../tables';
import type { Choice, Chooser, Protective, Values } from './types';

const all =
  <Kind extends string>(kind: Kind) =>
  <Name extends string>(...names: Name[]): Record<NoInfer<Name>, Kind> =>
    Object.fromEntries(names.map((name) => [name, kind])) as Record<Name, Kind>;

export const plain = all('plain');
export const carried = all('carried');

export const protective = (
  label: Text,
  choose: Chooser<never>,
  more: Omit<Protective, 'label' | 'choose'> = {},
): Protective => ({ label, choose, ...more });

export const titled =
  ({ en, zh }: Text, column = 'name') =>
  (values: Values): Text => {
    const name = values[column] || values.id;
    return { en: `${en} ${name}`, zh: `${zh} ${name}` };
  };

export const has = (tables: Tables, name: TableName, id: unknown): boolean =>
  tables[name]?.some((row) => row.id === id) ?? false;

/** Neither is stricter. The backup's value applies, because undoing the change may be the reason for the restore. */
export const neither = (value: unknown): Choice => ({ value, needsConfirmation: true });

/** A key or certificate that has been replaced must not be trusted again. */
export const newer: Chooser = (backup, later, { merge }) => neither(merge.isLater ? later : backup);

export const higher: Chooser<number> = (backup, later) => ({ value: Math.max(backup, later) });
export const lower: Chooser<number> = (backup, later) => ({ value: Math.min(backup, later) });

export const earlier: Chooser<Row[string]> = (backup, later) => ({
  value: timeOf(later) < timeOf(backup) ? later : backup,
});

/** The values are listed with the strictest first. Two that are not listed cannot be compared. */
export const firstOf =
  (...order: unknown[]): Chooser =>
  (backup, later) => {
    const value = order.find((each) => each === backup || each === later);
    return value === undefined ? neither(backup) : { value };
  };

export const moreSevere: Chooser = firstOf(...severities);
export const lessSevere: Chooser = firstOf(...severities.toReversed());

/** Any value is stricter than none. */
export const present: Chooser = (backup, later) =>
  backup && later ? neither(backup) : { value: backup || later };

/** For lists of what is allowed, where null allows everything. */
export const common: Chooser<unknown[] | null> = (backup, later) => ({
  value: backup && later ? backup.filter((each) => later.includes(each)) : (backup ?? later),
});

/** A switch that protects while it is on. */
export const staysOn = (label: Text, ...brings: string[]): Protective =>
  protective(label, present, { form: 'switch', initial: 0, brings });

export const secret = (label: Text): Protective => protective(label, neither, { form: 'secret' });
