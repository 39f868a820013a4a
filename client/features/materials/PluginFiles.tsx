import { FileSpreadsheet, FileText } from 'lucide-react'
import { useEffect, useEffectEvent } from 'react'
import type { PlanId } from '#shared/plan/ids.ts'
import { useLanguage } from '../../i18n/language.ts'
import { cameWith, clearNavigationState } from '../../lib/router.ts'
import { PLUGINS } from '../../plugins/index.ts'
import type { PluginFile } from '../../plugins/types.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { FileRow } from './FileRow.tsx'

type Props = { plan: PlanId; onDownload: (file: PluginFile) => void }

/** The files that plugins add to an adopted plan. */
export function PluginFiles({ plan, onDownload }: Props) {
  const { user } = useMe()
  const { data: files, error } = useServerData(`files ${plan} ${useLanguage()}`, async () =>
    (await Promise.all(PLUGINS.flatMap((one) => one.files?.(user.id, plan) ?? []))).flat(),
  )
  const download = useEffectEvent(onDownload)
  useEffect(() => {
    const asked = files?.find(({ id }) => cameWith(`file ${id}`))
    if (asked === undefined) return
    clearNavigationState()
    download(asked)
  }, [files])
  if (!files?.length) return <ErrorNote error={error} />
  return (
    <ul className="list box divided">
      {files.map((file) => (
        <FileRow
          key={file.id}
          icon={file.request.format === 'xlsx' ? FileSpreadsheet : FileText}
          name={file.name}
          hint={file.hint}
          onDownload={() => onDownload(file)}
        />
      ))}
    </ul>
  )
}
