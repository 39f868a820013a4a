import { type ReactNode, useState } from 'react'
import { commonWords } from '../../../i18n/common.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { localDateTime } from '../../../lib/dates.ts'
import { AppHeader } from '../../../ui/AppHeader.tsx'
import { Button } from '../../../ui/Button.tsx'
import { ConfirmButton } from '../../../ui/ConfirmDialog.tsx'
import { EntryLayout } from '../../../ui/EntryLayout.tsx'
import { HelpLink } from '../../../ui/HelpLink.tsx'
import { LanguageSelect } from '../../../ui/LanguageSelect.tsx'
import { Loading } from '../../../ui/Loading.tsx'
import { useServerData } from '../../../ui/useServerData.ts'
import { useTabTitle } from '../../../ui/useTabTitle.ts'
import { BackupFolderSection } from './BackupFolderSection.tsx'
import { HttpsSection } from './HttpsSection.tsx'
import { settingsWords } from './messages.ts'
import { OfficeSection } from './OfficeSection.tsx'
import { RestoreSection } from './RestoreSection.tsx'
import { SettingSection, Switch } from './SettingSection.tsx'
import { changeSettings, loadSettings } from './settingsApi.ts'
import { type SectionProps, useSettingsChange } from './useSettingsChange.tsx'
import './settings.css'

/** Shows a network that has come up meanwhile, and a server that has stopped. Loopback needs no network. */
const REFRESH = { refreshInterval: 5_000, refreshWhenOffline: true, shouldRetryOnError: true }

function AutostartSection({ status: { startsAtLogin }, reload }: SectionProps): ReactNode {
  const { autostart: words } = useMessages(settingsWords)
  const change = useSettingsChange('autostart', reload)
  if (startsAtLogin === null) return null
  return (
    <SettingSection
      title={words.title}
      about={words.about}
      control={<Switch label={words.title} isOn={startsAtLogin} onChange={(on) => change.run({ on })} />}
    >
      {change.note}
    </SettingSection>
  )
}

function ChairSection({ status: { chairs }, reload }: SectionProps): ReactNode {
  const { chair: words } = useMessages(settingsWords)
  const common = useMessages(commonWords)
  const change = useSettingsChange('login', reload)
  if (chairs.length === 0) return null
  return (
    <SettingSection title={words.title} about={words.about}>
      <div className="row gap-4">
        {chairs.map(({ id, name, committee }) => (
          <Button
            key={id}
            variant="link"
            onClick={() => change.run({ chair: id }, ({ link }) => link && location.assign(link))}
          >
            {words.signIn(chairs.length > 1 ? common.noted(name, committee) : name)}
          </Button>
        ))}
      </div>
      {change.note}
    </SettingSection>
  )
}

type SettingsProps = SectionProps & { onStopped: () => void; onRestoring: (isRestoring: boolean) => void }

function Settings({ onStopped, onRestoring, ...props }: SettingsProps): ReactNode {
  const words = useMessages(settingsWords)
  const common = useMessages(commonWords)
  useTabTitle(common.settings)
  const { installation, dataFolder, home } = props.status
  const stop = async (): Promise<void> => {
    await changeSettings('stop', {})
    onStopped()
  }
  return (
    <>
      <AppHeader lead={<strong>{common.product}</strong>}>
        <HelpLink topic="network" />
        <Button variant="primary" onClick={() => open(home, '_blank', 'noopener')}>
          {words.openApp}
        </Button>
      </AppHeader>
      <main className="page settings stack gap-4">
        <h1>{common.settings}</h1>
        <p className="soft">{words.findAgain}</p>
        <OfficeSection {...props} />
        <HttpsSection {...props} />
        <AutostartSection {...props} />
        <BackupFolderSection {...props} />
        <RestoreSection {...props} onRestoring={onRestoring} />
        <ChairSection {...props} />
        <SettingSection
          title={words.running}
          about={words.version(installation.version, localDateTime(installation.builtAt).slice(0, 10))}
          control={<ConfirmButton {...words.stop} onConfirm={stop} />}
        >
          <p className="hint">{words.folders(dataFolder, installation.folder)}</p>
        </SettingSection>
        <LanguageSelect />
      </main>
    </>
  )
}

/** The page of whoever runs the server. Only the launcher's settings listener answers it. */
export default function SettingsPage(): ReactNode {
  const words = useMessages(settingsWords)
  const common = useMessages(commonWords)
  const [isStopped, setStopped] = useState(false)
  const [isRestoring, setRestoring] = useState(false)
  const { data, error, mutate } = useServerData(isStopped ? null : 'settings', loadSettings, REFRESH)
  if (isStopped || (error !== undefined && !isRestoring))
    return (
      <EntryLayout title={isStopped ? words.stopped : common.settings}>
        <p role="status">{isStopped ? words.startAgain : words.expired}</p>
      </EntryLayout>
    )
  if (data === undefined) return <Loading className="card-page" />
  return (
    <Settings status={data} reload={mutate} onRestoring={setRestoring} onStopped={() => setStopped(true)} />
  )
}
