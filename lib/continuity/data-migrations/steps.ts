/**
 * Rewrites what earlier releases stored into the shape that today's writers store. It runs again after a crash and
 * after a restore, so it must leave today's shape unchanged.
 */
export type DataMigration = () => Promise<void>;

/** In their order. The names are stored, so never change a released one. See prisma/README.md. */
export const dataMigrations: Record<string, DataMigration> = {};
