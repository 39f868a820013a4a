import { Archive, BookOpen, Download, Ellipsis, FileText } from 'lucide-react'
import {
  type Material,
  MATERIAL_NAMES,
  materialName,
  type MaterialsState,
} from '#shared/documents/papers/materials.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem, MenuLink } from '../../ui/Menu.tsx'
import { useMe } from '../../ui/useMe.ts'
import { materialWords } from './messages.ts'
import type { Choice } from './useMaterials.ts'

type Props = { material: Material; state: MaterialsState; onDownload: (choice: Choice) => void }

export function MaterialRow({ material, state, onDownload }: Props) {
  const { shareable } = useMe()
  const words = useMessages(materialWords)
  const name = materialName(material, state, useMessages(MATERIAL_NAMES))
  const { kind, past } = material
  const round = currentRound(state.rounds)
  const isDecided = past !== undefined || Boolean(round?.end)
  const hints: Partial<typeof words.hints> =
    round?.status === 'void' ? words.voidHints : isDecided ? {} : words.earlyHints
  const isUndated = kind === 'notice' && isDecided && !state.meeting.noticeDate
  const hint = isUndated ? words.undatedNotice : (hints[kind] ?? words.hints[kind])
  const Icon = kind === 'bundle' ? Archive : kind === 'binder' ? BookOpen : FileText
  const more = (
    <Button variant="icon" aria-label={words.more(name)}>
      <Ellipsis size={18} aria-hidden />
    </Button>
  )
  return (
    <li className="row nowrap material">
      <Icon size={22} aria-hidden />
      <div className="grow">
        <h3>{name}</h3>
        <p className="hint">{hint}</p>
        {kind === 'publicNotice' && !shareable && <p className="hint text-warn">{words.localQr}</p>}
      </div>
      {(kind === 'report' || kind === 'tasks') && (
        <Menu trigger={more}>
          {(['xlsx', 'html'] as const).map((format) => (
            <MenuItem key={format} onClick={() => onDownload({ kind, format })}>
              {words.formats[format]}
            </MenuItem>
          ))}
        </Menu>
      )}
      {kind === 'bundle' && (
        <Menu trigger={more}>
          <MenuLink href="/verify" target="_blank">
            {words.verify}
          </MenuLink>
        </Menu>
      )}
      <Button
        variant="quiet"
        aria-label={words.downloadOne(name)}
        onClick={() => onDownload({ kind, round: past?.id })}
      >
        <Download size={16} aria-hidden />
        {words.download}
      </Button>
    </li>
  )
}
