import type { ReactNode } from 'react'
import type { HttpsOffer } from '#shared/wire/https.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { pageWords } from './messages/page.ts'
import './https.css'

/** In groups of eight digits, as Windows shows it. */
const grouped = (fingerprint: string): string =>
  fingerprint.replaceAll(':', '').replaceAll(/.{8}(?!$)/g, '$& ')

export function CertificateFingerprint({ offer }: { offer: HttpsOffer }): ReactNode {
  const { certificate: words } = useMessages(pageWords)
  return (
    <dl className="https-fingerprint box padded small">
      <dt>{words.name}</dt>
      <dd>{offer.name}</dd>
      <dt>{words.hosts}</dt>
      <dd>{offer.hosts.join(' ')}</dd>
      <dt>{words.sha1}</dt>
      <dd>{grouped(offer.sha1)}</dd>
      <dt>{words.sha256}</dt>
      <dd>{grouped(offer.sha256)}</dd>
    </dl>
  )
}
