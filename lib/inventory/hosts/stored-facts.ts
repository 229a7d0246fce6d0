import { hideArguments } from '@/lib/core/config/secret-values';
import type { HostFacts } from './probe/facts-schema';

/** An agent passes a node its parameters, secret ones included, on the command line. */
export const withoutSecrets = (facts: HostFacts): HostFacts => ({
  ...facts,
  dolphindb: facts.dolphindb.map((each) => ({ ...each, args: hideArguments(each.args) })),
});
