import { Prisma } from '../generated/client';

const fields = Prisma as unknown as Record<string, Record<string, string> | undefined>;

/** SQLite returns unsorted rows oldest first. PostgreSQL moves a row when it is updated, which would reorder lists. */
export const defaultOrder = Prisma.defineExtension({
  name: 'default-order',
  query: {
    $allModels: {
      findMany({ model, args, query }) {
        const isSorted = args.orderBy ?? args.take ?? args.cursor;
        if (isSorted || !fields[`${model}ScalarFieldEnum`]?.createdAt) return query(args);
        return query({ ...args, orderBy: { createdAt: 'asc' } } as typeof args);
      },
    },
  },
});
