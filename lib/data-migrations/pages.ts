const PAGE_ROWS = 50;

/** Arguments of `findMany`. */
interface Page {
  where: { id: { gt: string } };
  orderBy: { id: 'asc' };
  take: number;
}

/** Yields the rows of a table, and holds only a few in memory. The caller may change them as they come. */
export async function* inPages<Row extends { id: string }>(
  read: (page: Page) => Promise<Row[]>,
): AsyncGenerator<Row> {
  for (let last = ''; ; ) {
    const rows = await read({ where: { id: { gt: last } }, orderBy: { id: 'asc' }, take: PAGE_ROWS });
    for (const row of rows) {
      last = row.id;
      yield row;
    }
    if (rows.length < PAGE_ROWS) return;
  }
}
