import type { ReactNode } from 'react'
import type { SettingsStatus } from '#shared/plugins/office/settings.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { localDateTime } from '../../../lib/dates.ts'
import { CopyButton } from '../../../ui/CopyButton.tsx'
import { QrCode } from '../../../ui/QrCode.tsx'
import { settingsWords } from './messages.ts'
import { officeHelpWords } from './officeHelpWords.ts'
import { SettingSection, Switch } from './SettingSection.tsx'
import { type SectionProps, useSettingsChange } from './useSettingsChange.tsx'

const Steps = ({ steps }: { steps: readonly string[] }): ReactNode => (
  <ol>
    {steps.map((step) => (
      <li key={step}>{step}</li>
    ))}
  </ol>
)

/** Whether anybody has got through, which Gongni cannot test from this computer, and what may be in the way. */
function OfficeHelp({ status }: { status: SettingsStatus }): ReactNode {
  const words = useMessages(officeHelpWords)
  const { office, https, system, program } = status
  const [, ...others] = office.addresses
  const ports = [office.port, ...(https.isOn ? [https.port] : [])].join(', ')
  return (
    <>
      {office.visitedAt === null ? (
        <p className="warning-note">{words.notVisited}</p>
      ) : (
        <p>{words.visited(localDateTime(office.visitedAt).replace('T', ' '))}</p>
      )}
      <details>
        <summary>{words.trouble}</summary>
        <p>{words.sameNetwork}</p>
        {others.length > 0 && <p>{words.others(others.join(' '))}</p>}
        <p>{words.blocked}</p>
        <Steps steps={words.firewall[system]} />
        <p className="hint">{words.forAdministrator(program, ports)}</p>
      </details>
      <details>
        <summary>{words.awake}</summary>
        <Steps steps={words.sleep[system]} />
        <p className="hint">{words.screenOff}</p>
      </details>
    </>
  )
}

export function OfficeSection({ status, reload }: SectionProps): ReactNode {
  const { office: words } = useMessages(settingsWords)
  const change = useSettingsChange('office', reload)
  const { isOpen, addresses, movedFrom } = status.office
  const [address] = addresses
  return (
    <SettingSection
      title={words.title}
      about={(isOpen ? words.open : words.closed) + words.notFromHome}
      control={<Switch label={words.title} isOn={isOpen} onChange={(on) => change.run({ on })} />}
    >
      {change.note}
      {isOpen && address === undefined && <p className="warning-note">{words.noNetwork}</p>}
      {movedFrom !== null && <p className="warning-note">{words.moved(movedFrom)}</p>}
      {address !== undefined && (
        <>
          <div className="link-card row gap-4">
            <QrCode text={address} label={words.qr} />
            <div className="stack gap-2">
              <p className="settings-address strong">{address}</p>
              <p>{words.invite}</p>
              <CopyButton text={address} label={words.copy} />
            </div>
          </div>
          <OfficeHelp status={status} />
        </>
      )}
    </SettingSection>
  )
}
