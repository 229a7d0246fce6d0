'use client';

import { useState } from 'react';
import { Badge, type Tone } from '@/components/ui/badge';
import { Button } from '@/components/ui/button';
import { FoldRow } from '@/components/ui/fold-row';
import { lazily } from '@/components/ui/lazily';
import { Panel } from '@/components/ui/panel';
import { Table, Td } from '@/components/ui/table';
import { Time } from '@/components/ui/time';
import {
  describeTest,
  failuresIn,
  type ReaderResult,
  type ReaderTest,
  readerStateWords,
  readers,
} from '@/lib/core/dolphindb/readers';
import { useT } from '@/lib/core/i18n/client';

const ReaderDialog = lazily(() => import('./reader-dialog'));

/** In the order in which rows are listed. */
const tones: Record<ReaderResult['state'], Tone> = {
  failed: 'failed',
  untested: 'stopped',
  passed: 'running',
};
const rank = ({ state }: ReaderResult): number => Object.keys(tones).indexOf(state);
const heads = [
  { en: 'Reader', zh: '读取项' },
  { en: 'Function', zh: '函数' },
  { en: 'Result', zh: '结果' },
];

interface Props {
  clusterId: string;
  tests: ReaderTest[];
  mayTest: boolean;
}

/** One line for each tested server version, which opens to its readers. */
export function ReaderPanel({ clusterId, tests, mayTest }: Props) {
  const t = useT();
  const [open, setOpen] = useState(false);
  const actions = mayTest ? (
    <Button small onClick={() => setOpen(true)}>
      {t({ en: 'Test readers…', zh: '测试读取项…' })}
    </Button>
  ) : null;
  return (
    <Panel title={t({ en: 'Readers', zh: '读取项' })} actions={actions}>
      <div className="divide-y divide-line">
        <p className="px-4 py-3 text-muted">
          {t({
            en: 'Deck writes a small scratch table, and checks that it reads the server’s reports about that table correctly. Checks that rely on a failed reader cannot tell until it passes.',
            zh: 'Deck 写入一张小型临时表，再核对自己能否正确解读服务器关于该表的报告。读取项未通过时，依赖它的检查将显示为无法判断，直至其通过测试。',
          })}
          {tests.length === 0 ? t({ en: ' Not tested yet.', zh: '尚未测试。' }) : null}
        </p>
        {tests.toReversed().map((test) => (
          <FoldRow
            key={test.version}
            title={`DolphinDB ${test.version}`}
            hint={
              <span className="flex flex-wrap items-center gap-2">
                <Time at={test.at} />
                <Badge tone={failuresIn(test).length > 0 ? 'failed' : 'running'}>
                  {t(describeTest(test))}
                </Badge>
              </span>
            }
          >
            <Table label={`DolphinDB ${test.version}`} heads={heads.map((head) => t(head))}>
              {test.results
                .toSorted((a, b) => rank(a) - rank(b))
                .map(({ reader, state, seen }) => (
                  <tr key={reader}>
                    <Td>{t(readers[reader].title)}</Td>
                    <Td className="font-mono text-sm">{readers[reader].call}</Td>
                    <Td>
                      <Badge tone={tones[state]}>{t(readerStateWords[state])}</Badge>
                      {seen ? <p className="break-words font-mono text-sm text-muted">{seen}</p> : null}
                    </Td>
                  </tr>
                ))}
            </Table>
          </FoldRow>
        ))}
      </div>
      {open ? <ReaderDialog clusterId={clusterId} onClose={() => setOpen(false)} /> : null}
    </Panel>
  );
}
