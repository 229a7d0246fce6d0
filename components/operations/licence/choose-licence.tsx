'use client';

import { ErrorNotice } from '@/components/ui/error-notice';
import { SelectField } from '@/components/ui/field';
import { useT } from '@/lib/core/i18n/client';
import type { LicenceRow } from '@/lib/inventory/licences/licences';
import { useLicenceUpload } from './use-licence-upload';

interface Props {
  licences: LicenceRow[];
  value: string;
  onChange: (licenceId: string) => void;
}

/** Selects a stored licence or uploads a file. */
export function ChooseLicence({ licences, value: chosen, onChange: onChoose, ...field }: Props) {
  const t = useT();
  const { button, input, error } = useLicenceUpload(onChoose);
  const known = licences.some(({ id }) => id === chosen);
  return (
    <div className="flex flex-col gap-2">
      <div className="flex flex-wrap items-end gap-2">
        <SelectField
          {...field}
          className="min-w-80"
          label={t({ en: 'New licence', zh: '新的授权许可' })}
          value={known ? chosen : ''}
          onChange={(event) => {
            if (event.target.value) onChoose(event.target.value);
          }}
        >
          <option value="">
            {chosen && !known
              ? t({ en: 'the file just added', zh: '刚添加的文件' })
              : t({ en: 'choose one, or upload a file', zh: '请选择，或上传文件' })}
          </option>
          {licences.map((licence) => (
            <option key={licence.id} value={licence.id}>
              {licence.client} · {licence.expiration} · {licence.fileName}
            </option>
          ))}
        </SelectField>
        {button}
        {input}
      </div>
      <ErrorNotice error={error} />
    </div>
  );
}
