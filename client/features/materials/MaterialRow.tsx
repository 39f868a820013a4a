import { Archive, BookOpen, FileText } from 'lucide-react'
import {
  type Material,
  MATERIAL_NAMES,
  materialName,
  type MaterialsState,
} from '#shared/documents/papers/materials.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { useMessages } from '../../i18n/messages.ts'
import { MenuItem, MenuLink } from '../../ui/Menu.tsx'
import { useMe } from '../../ui/useMe.ts'
import { FileRow } from './FileRow.tsx'
import { materialWords } from './messages.ts'
import type { MaterialsChoice } from './useMaterials.ts'

type Props = { material: Material; state: MaterialsState; onDownload: (choice: MaterialsChoice) => void }

export function MaterialRow({ material, state, onDownload }: Props) {
  const { shareable } = useMe()
  const words = useMessages(materialWords)
  const name = materialName(material, state, useMessages(MATERIAL_NAMES))
  const { kind, past } = material
  const round = currentRound(state.rounds)
  const isDecided = past !== undefined || Boolean(round?.end)
  const hints: Partial<Record<Material['kind'], string>> = {
    ...words.hints,
    ...(!isDecided && words.earlyHints),
  }
  const isUndated = kind === 'notice' && isDecided && !state.meeting.noticeDate
  const hint = isUndated ? words.undatedNotice : hints[kind]
  const icon = kind === 'bundle' ? Archive : kind === 'binder' ? BookOpen : FileText
  const formats =
    kind === 'report' &&
    (['xlsx', 'html'] as const).map((format) => (
      <MenuItem key={format} onClick={() => onDownload({ kind, format })}>
        {words.formats[format]}
      </MenuItem>
    ))
  const verify = kind === 'bundle' && (
    <MenuLink href="/verify" target="_blank">
      {words.verify}
    </MenuLink>
  )
  return (
    <FileRow
      {...{ icon, name, hint }}
      menu={formats || verify}
      onDownload={() => onDownload({ kind, round: past?.id })}
    >
      {kind === 'publicNotice' && !shareable && <p className="hint text-warn">{words.localQr}</p>}
    </FileRow>
  )
}
