import type { Observed, Rule, Scene } from './types';

/** Rejected logins or untrusted certificates, whichever the rule is about. */
export function observeConnections({ facts }: Scene, rule: Rule): Observed[] {
  return (facts.connections ?? [])
    .filter(({ kind }) => kind === rule.kind)
    .map(({ subject, message, seen }) => ({ subject, state: 'bad', message, seen }));
}
