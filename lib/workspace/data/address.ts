import type { TableRef } from './types';

/** Returns the URL query that identifies a table. */
export const tableQuery = ({ database, name, mark }: TableRef): URLSearchParams =>
  new URLSearchParams({ database, name, ...(mark && { mark }) });

/** Returns the path of a table's page. */
export const tablePath = (clusterId: string, { database, name }: TableRef): string =>
  `/clusters/${clusterId}/data/table?${tableQuery({ database, name })}`;
