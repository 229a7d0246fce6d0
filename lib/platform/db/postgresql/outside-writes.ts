// PostgreSQL has no counter of commits for one database, so writers beside the active Deck touch one row.

/** Changes no data, only the row's version. */
export const ANNOUNCE_WRITE = "UPDATE _deck_tables SET name = name WHERE name = 'Setting'";

/** It also changes with the active Deck, and with the server, because a promoted replica may lack the last writes. */
export const OUTSIDE_VERSION = `SELECT concat_ws(' ', t.xmin, l.epoch, pg_postmaster_start_time())
  FROM _deck_tables t, _deck_lease l WHERE t.name = 'Setting'`;
