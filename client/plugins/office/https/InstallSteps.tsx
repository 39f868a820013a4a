import { type ReactNode, useState } from 'react'
import type { HttpsOffer } from '#shared/wire/https.ts'
import { routeUrl } from '#shared/wire/route.ts'
import { httpsApi } from '#shared/plugins/office/routes.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Tabs } from '../../../ui/Tabs.tsx'
import { CertificateFingerprint } from './CertificateFingerprint.tsx'
import { pageWords } from './messages/page.ts'

const SYSTEMS = ['windows', 'linux', 'android', 'iphone'] as const
type System = (typeof SYSTEMS)[number]

/** An iPad calls itself a Macintosh. */
function ownSystem(): System {
  const { userAgent } = navigator
  if (/iPhone|iPad|Macintosh/.test(userAgent)) return 'iphone'
  if (/Android|Harmony/.test(userAgent)) return 'android'
  return /Linux/.test(userAgent) ? 'linux' : 'windows'
}

/** iOS offers to install a certificate only when it is opened. Android must save it instead. */
function download(system: System): void {
  const link = document.createElement('a')
  link.href = routeUrl(httpsApi.certificate)
  if (system !== 'iphone') link.download = 'gongni-ca.crt'
  link.click()
}

export function InstallSteps({ offer }: { offer: HttpsOffer }): ReactNode {
  const words = useMessages(pageWords)
  const [system, setSystem] = useState(ownSystem)
  const tabs = SYSTEMS.map((id) => {
    const { label, ...steps } = words.systems[id]
    const items = Object.values(steps).map((step) => <li key={step}>{step}</li>)
    return { id, label, panel: <ol className="stack gap-2">{items}</ol> }
  })
  return (
    <>
      {offer.previousHost !== null && <p className="warning-note">{words.replaced}</p>}
      {/MicroMessenger|DingTalk|Lark/.test(navigator.userAgent) && (
        <p className="warning-note">{words.inApp}</p>
      )}
      <Tabs aria-label={words.device} tabs={tabs} value={system} onChange={setSystem} />
      <div className="columns">
        <Button variant="primary" onClick={() => download(system)}>
          {words.download}
        </Button>
        <Button onClick={() => location.assign('/https')}>{words.checkAgain}</Button>
      </div>
      <p>{words.compare}</p>
      <CertificateFingerprint offer={offer} />
      <details>
        <summary>{words.trouble}</summary>
        <p>{words.troubleText(offer.addresses[0]?.https ?? '')}</p>
      </details>
    </>
  )
}
