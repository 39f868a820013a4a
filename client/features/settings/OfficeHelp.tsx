import type { ReactNode } from 'react'
import type { SettingsStatus } from '#shared/wire/settings.ts'
import { useMessages } from '../../i18n/messages.ts'
import { localDateTime } from '../../lib/dates.ts'
import { officeHelpWords } from './officeHelpWords.ts'

const Steps = ({ steps }: { steps: readonly string[] }): ReactNode => (
  <ol>
    {steps.map((step) => (
      <li key={step}>{step}</li>
    ))}
  </ol>
)

/** Whether anybody has got through, which Gongni cannot test from this computer, and what may be in the way. */
export function OfficeHelp({ status }: { status: SettingsStatus }): ReactNode {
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
