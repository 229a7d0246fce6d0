import { badArgument } from '../errors.ts';
import { builtin, type CallSite, textArg } from '../registry.ts';
import { string, type Table, type Value, VOID } from '../values.ts';

/** The tables created by `streamTable`. */
export const streamTables = new WeakSet<Table>();

/** Subscriptions of this process to its own stream tables, by topic. */
export const subscriptions = new Map<string, { source: Table; take(rows: Table): Promise<unknown> }>();

const topicOf = (args: Value[], site: CallSite) =>
  `${site.engine.host.alias}/${textArg(args, 1, site)}/${textArg(args, 2, site)}`;

builtin('subscribeTable server tableName actionName offset handler msgAsTable', (args, site) => {
  const { engine } = site;
  const source = engine.globals.get(textArg(args, 1, site));
  const handler = args[4] ?? VOID;
  if (source?.form !== 'table' || !streamTables.has(source))
    throw badArgument(site.name, 'tableName must name a stream table');
  const take = (rows: Table) =>
    engine.apply(
      handler.form === 'functiondef' ? handler : { form: 'functiondef', name: 'append!', fixed: [handler] },
      [rows],
    );
  subscriptions.set(topicOf(args, site), { source, take });
  return string(topicOf(args, site));
});

builtin('unsubscribeTable server tableName actionName', (args, site) => {
  subscriptions.delete(topicOf(args, site));
  return VOID;
});
