// Which problem follows from which, by the causes that the checks declare. Messages, Alerts and Health all group by it.
import type { Incident } from '@/lib/state/answers';
import { severities } from '../severity';
import { type Condition, details, type Link, type Occurrence, type PlacedNode, type Related } from './links';
import { type AlertKind, alertKinds, checkOf, checks, type Topic } from './list';

const holds =
  (...relations: Link['how'][]): Condition =>
  (cause, effect, all, incidents) =>
    (effect.causes ?? []).some(
      ({ how, of, when }) =>
        relations.includes(how) && of.includes(cause.topic) && when(cause, effect, all, incidents),
    );

export const sharesMessage: Condition = holds('restates', 'follows', 'worsens');

/** Returns whether the message about the cause makes one about the effect needless. */
export const explains: Condition = (cause, effect, all) =>
  severities.indexOf(effect.severity) >= severities.indexOf(cause.severity) &&
  holds('restates', 'follows')(cause, effect, all);

const isEvidence = ({ how }: Link): boolean => how === 'restates' || how === 'details';

const includedBy = (topic: string): AlertKind | undefined =>
  alertKinds.find((kind) => checks[kind].includes?.includes(topic));

/** Returns the key of the Health entry in which this effect is evidence, if that entry is present. */
export function entryFor(effect: Occurrence, present: Occurrence[], all: PlacedNode[]): string | undefined {
  const owner = includedBy(effect.topic);
  return (owner ? [details<string>([owner])] : (effect.causes ?? []).filter(isEvidence)).flatMap(
    ({ of, when }) =>
      of.filter((topic) => present.some((cause) => cause.topic === topic && when(cause, effect, all))),
  )[0];
}

/** Returns whether a subject of a Health entry stands for another problem that the entry includes. */
export function isIncluded(subject: string): boolean {
  const [topic = ''] = subject.split(' ');
  return checkOf(topic)?.causes?.some(isEvidence) || includedBy(topic) !== undefined;
}

/** Returns the worst incident that explains a problem. One that its check names comes before mere absence of nodes. */
export function incidentBehind(
  effect: Occurrence,
  incidents: Incident[],
  all: PlacedNode[],
): Incident | undefined {
  const leadsToIt = (topic: Topic, { since = effect.raisedAt }: Incident, nodes: PlacedNode[]): boolean =>
    sharesMessage({ ...effect, topic, nodes, raisedAt: since }, effect, all, incidents);
  const onHosts = ({ hosts }: Incident): PlacedNode[] => all.filter(({ host }) => hosts.includes(host));
  const keptOut = ({ nodes }: Incident): PlacedNode[] => all.filter(({ alias }) => nodes.includes(alias));
  return (
    incidents.find((each) => leadsToIt(`incident ${each.cause}`, each, onHosts(each))) ??
    incidents.find((each) => each.nodes.length > 0 && leadsToIt('nodes-out', each, keptOut(each))) ??
    incidents.find((each) => leadsToIt('any-incident', each, keptOut(each)))
  );
}

/** An alert, or a problem in Health. One without a check brings its own causes. */
interface Reported extends Related, Pick<Occurrence, 'subject' | 'severity'> {
  rule: string;
  seen?: string | undefined;
  raisedAt: number | string | Date;
}

export function occurrenceOf(reported: Reported, all: PlacedNode[]): Occurrence {
  const { rule, subject, severity, seen = '', raisedAt } = reported;
  const { causes, advice } = checkOf(rule) ?? reported;
  const [name] = subject.split(' ');
  const nodes = all.filter(({ alias, host }) => alias === name || host === name);
  return {
    topic: rule,
    subject,
    severity,
    seen,
    causes,
    advice,
    nodes,
    raisedAt: new Date(raisedAt).getTime(),
  };
}
