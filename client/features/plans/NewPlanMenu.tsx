import { Plus } from 'lucide-react'
import { useRef, useState } from 'react'
import { templateApi } from '#shared/wire/routes/templates.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { commonWords } from '../../i18n/common.ts'
import { homeWords } from './messages/home.ts'
import { useLanguage } from '../../i18n/language.ts'
import { useMessages } from '../../i18n/messages.ts'
import { templateWords } from '../reuse/messages.ts'
import {
  ASSOCIATION_NAMES,
  ASSOCIATION_TEMPLATES,
  isAssociationName,
} from '../reuse/templates/associations.ts'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import { loadNow } from '../../lib/prefetch.ts'
import { navigate } from '../../lib/router.ts'
import { useServerData } from '../../ui/useServerData.ts'
import { openTemplate } from './openTemplate.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuGroup, MenuItem, MenuSeparator } from '../../ui/Menu.tsx'

const TemplatesDialog = lazyDialog(() => import('../reuse/templates/TemplatesDialog.tsx'))

const UNION_TEMPLATES = ['school', 'company', 'street', 'congress', 'house'] as const

/** Mounted with the menu, so the list is fetched each time it opens. */
function SavedTemplates({ onUse, onManage }: { onUse: (id: string) => void; onManage: () => void }) {
  const words = useMessages(templateWords)
  const common = useMessages(commonWords)
  const { data: rows = [], error } = useServerData('templates', () => call(templateApi.list))
  if (error !== undefined) return <MenuItem disabled>{words.unavailable}</MenuItem>
  if (rows.length === 0) return null
  return (
    <>
      <MenuSeparator />
      <MenuGroup label={words.savedTemplates}>
        {rows.map(({ id, name, from }) => (
          <MenuItem key={id} onClick={() => onUse(id)}>
            {from === undefined ? name : common.noted(name, from)}
          </MenuItem>
        ))}
      </MenuGroup>
      <MenuSeparator />
      <MenuItem onClick={onManage}>{words.manage}</MenuItem>
    </>
  )
}

export function NewPlanMenu({ onError }: { onError: (error: unknown) => void }) {
  const me = useMe()
  const words = useMessages(homeWords)
  const builtIn = ['blank', ...(useLanguage() === 'en' ? ASSOCIATION_NAMES : []), ...UNION_TEMPLATES] as const
  const [isManaging, setManaging] = useState(false)
  const trigger = useRef<HTMLButtonElement>(null)
  const openSaved = async (id: string): Promise<void> => {
    const module = await loadNow(() => import('../reuse/templates/savedTemplates.ts'))
    if (module === null) throw new NetworkError('templates are not cached')
    navigate(await module.createFromTemplate(me, id))
  }
  return (
    <>
      <Menu
        trigger={
          <Button ref={trigger}>
            <Plus size={16} aria-hidden /> {words.create}
          </Button>
        }
      >
        {builtIn.map((name) => (
          <MenuItem key={name} onClick={() => void openTemplate(me, name).catch(onError)}>
            {isAssociationName(name) ? ASSOCIATION_TEMPLATES[name].label : words[name]}
          </MenuItem>
        ))}
        <SavedTemplates
          onUse={(id) => void openSaved(id).catch(onError)}
          onManage={() => setManaging(true)}
        />
      </Menu>
      {isManaging && <TemplatesDialog focusAfter={trigger} onClose={() => setManaging(false)} />}
    </>
  )
}
