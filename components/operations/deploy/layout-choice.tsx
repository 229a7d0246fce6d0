'use client';

import { dequal } from 'dequal/lite';
import { useEffect, useState } from 'react';
import { Badge } from '@/components/ui/badge';
import { useT } from '@/lib/core/i18n/client';
import { following } from '@/lib/core/lint/suggestion';
import type { Locale, Text } from '@/lib/core/text';
import { layoutsFor, withLayout } from '@/lib/core/topology/layouts';
import { nodesOf } from '@/lib/core/topology/nodes';
import { roleOrder, roleWords } from '@/lib/core/topology/role-words';
import { isStandalone } from '@/lib/core/topology/roles';
import type { ClusterSpec } from '@/lib/core/topology/spec';
import type { DraftCheck } from '@/lib/operations/deploy/check-draft';

interface Props {
  spec: ClusterSpec;
  check: DraftCheck;
  onChange: (spec: ClusterSpec) => void;
}

const shapeOf = ({ ha, nodes }: ClusterSpec) => [ha, nodes.map(({ settings: _, ...node }) => node)];
const isSame = (a: ClusterSpec, b: ClusterSpec): boolean => dequal(shapeOf(a), shapeOf(b));

function nodeCounts(spec: ClusterSpec): Text {
  const roles = roleOrder.filter((role) => nodesOf(spec, role).length > 0);
  const list = (language: Locale) =>
    roles.map((role) => `${roleWords[role][language]} × ${nodesOf(spec, role).length}`);
  return { en: list('en').join(', '), zh: list('zh').join('，') };
}

/** Returns the common layouts, and Deck's proposal if it is not one of them. */
function choices(spec: ClusterSpec, { claims, layoutAdvice, proposed }: DraftCheck) {
  const common = layoutsFor(spec, claims).map((layout, at) => ({
    ...layout,
    advice: layoutAdvice[at] ?? [],
    isProposed:
      proposed !== undefined &&
      (isStandalone(proposed.spec) ? isStandalone(layout.spec) : isSame(layout.spec, proposed.spec)),
  }));
  if (!proposed || common.some(({ isProposed }) => isProposed)) return common;
  const title = { en: 'Fitted to your hosts and licence', zh: '按主机与授权许可适配' };
  const own = withLayout(spec, proposed.spec, claims);
  return [{ title, about: nodeCounts(own), spec: own, advice: proposed.advice, isProposed: true }, ...common];
}

/** The common layouts for these hosts. Any later edit makes it a custom layout. */
export function LayoutChoice({ spec, check, onChange }: Props) {
  const t = useT();
  // This code loads after the page, and a choice made before then would be lost.
  const [isLoaded, setLoaded] = useState(false);
  useEffect(() => setLoaded(true), []);
  return (
    <fieldset className="flex flex-col gap-2">
      <legend className="sr-only">{t({ en: 'Common layouts', zh: '常用布局' })}</legend>
      {choices(spec, check).map((layout, at) => (
        <label key={layout.title.en} className="flex items-start gap-2">
          <input
            type="radio"
            name="layout"
            disabled={!isLoaded}
            className="mt-1"
            checked={isSame(layout.spec, spec)}
            aria-label={t(layout.title)}
            aria-describedby={`layout-${at}`}
            onChange={() => onChange(following(layout.spec, layout.advice))}
          />
          <span>
            <span className="mr-2 font-medium">{t(layout.title)}</span>
            {layout.isProposed ? <Badge>{t({ en: 'recommended', zh: '推荐' })}</Badge> : null}
            <span id={`layout-${at}`} className="block text-sm text-muted">
              {t(layout.about)}
            </span>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
