import { type ReactNode, useState } from 'react'
import { useMessages } from '../../../i18n/messages.ts'
import { ConfirmDialog } from '../../../ui/ConfirmDialog.tsx'
import { CopyButton } from '../../../ui/CopyButton.tsx'
import { ErrorText } from '../../../ui/ErrorNote.tsx'
import { QrCode } from '../../../ui/QrCode.tsx'
import { CertificateFingerprint } from '../https/CertificateFingerprint.tsx'
import { httpsWords } from './httpsWords.ts'
import { SettingSection, Switch } from './SettingSection.tsx'
import { type SectionProps, useSettingsChange } from './useSettingsChange.tsx'

export function HttpsSection({ status, reload }: SectionProps): ReactNode {
  const words = useMessages(httpsWords)
  const change = useSettingsChange('https', reload)
  const [isAsking, setAsking] = useState(false)
  const { isOn, port, offer, failure } = status.https
  if (!status.office.isOpen) return null
  const link = `${offer?.addresses[0]?.http}/https`
  const toggle = (on: boolean): void => (on || offer === null ? change.run({ on }) : setAsking(true))
  return (
    <SettingSection
      title={words.title}
      about={words.about}
      control={<Switch label={words.title} isOn={isOn} onChange={toggle} />}
    >
      {change.note}
      {failure !== null && (
        <ErrorText>{failure === 'port-busy' ? words.portBusy(port) : words.notSaved}</ErrorText>
      )}
      {offer?.previousHost && <p className="warning-note">{words.replaced(offer.previousHost)}</p>}
      {offer !== null && (
        <>
          <div className="link-card row gap-4">
            <QrCode text={link} label={words.qr} />
            <div className="stack gap-2">
              <p className="settings-address strong">{link}</p>
              <p>{words.send}</p>
              <CopyButton text={link} label={words.copy} />
            </div>
          </div>
          <CertificateFingerprint offer={offer} />
        </>
      )}
      {isAsking && (
        <ConfirmDialog
          title={words.turnOff.title}
          action={words.turnOff.action}
          onConfirm={() => change.run({ on: false })}
          onClose={() => setAsking(false)}
        >
          {words.turnOff.body}
        </ConfirmDialog>
      )}
    </SettingSection>
  )
}
