import { type ReactNode, useState } from 'react'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { BackupList } from '../restore/BackupList.tsx'
import { restoreWords } from '../restore/messages.ts'
import { type RestoreSource, whenRunning } from '../restore/restoreSource.ts'
import { settingsWords } from './messages.ts'
import { SettingSection } from './SettingSection.tsx'
import { loadSettings, settingsRestoreSource } from './settingsApi.ts'
import type { SectionProps } from './useSettingsChange.tsx'

type Props = SectionProps & {
  /** The server does not answer meanwhile. */
  onRestoring: (isRestoring: boolean) => void
}

export function RestoreSection({ status, reload, onRestoring }: Props): ReactNode {
  const { restore: words } = useMessages(settingsWords)
  const { title } = useMessages(restoreWords)
  const [state, setState] = useState<'closed' | 'open' | 'done'>('closed')
  const source: RestoreSource = {
    ...settingsRestoreSource,
    async restore(request) {
      onRestoring(true)
      try {
        const result = await settingsRestoreSource.restore(request)
        await whenRunning(loadSettings)
        await reload()
        return result
      } finally {
        onRestoring(false)
      }
    },
  }
  return (
    <SettingSection
      title={title}
      about={words.about}
      control={state !== 'open' && <Button onClick={() => setState('open')}>{words.find}</Button>}
    >
      {status.isDataReplaced && <p className="note tone-warn">{words.replaced}</p>}
      {status.isDataMissing === true && <p className="note tone-warn">{words.missing}</p>}
      {state === 'open' && <BackupList source={source} onRestored={() => setState('done')} />}
      <p className="settings-progress" role="status">
        {state === 'done' && words.done}
      </p>
    </SettingSection>
  )
}
