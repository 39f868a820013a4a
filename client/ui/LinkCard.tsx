import { useEffect, useRef } from 'react'
import { isOfficeLink, OFFICE_ONLY, withReach } from '#shared/documents/papers/officeLink.ts'
import { useLanguage } from '../i18n/language.ts'
import { CopyButton } from './CopyButton.tsx'
import { QrCode } from './QrCode.tsx'

type LinkCardProps = {
  link: string
  /** Shown and copied instead of the bare link. */
  message?: string
  /** Who the link is for, and with which role. */
  title: string
  note: string
  /** Accessible names of the text field and the QR code. */
  label: string
  qr: string
  /** Of 复制. */
  variant?: 'primary' | 'secondary'
}

/** A link to share, as a QR code and as text to copy. It comes into view with 复制 focused, as it is shown only once. */
export function LinkCard({ link, message, title, note, label, qr, variant = 'primary' }: LinkCardProps) {
  const language = useLanguage()
  const text = message === undefined ? undefined : withReach(message, link, language)
  const card = useRef<HTMLElement>(null)
  useEffect(() => {
    card.current?.scrollIntoView({ block: 'nearest' })
    card.current?.querySelector('button')?.focus()
  }, [])
  return (
    <section ref={card} className="link-card row gap-4" aria-label={title}>
      <QrCode text={link} label={qr} />
      <div className="stack gap-2">
        <p className="strong" role="status">
          {title}
        </p>
        <p>{note}</p>
        {text === undefined && isOfficeLink(link) && <p>{OFFICE_ONLY[language]}</p>}
        <CopyButton variant={variant} text={text ?? link} />
        <input
          className="share-link"
          readOnly
          aria-label={label}
          value={link}
          onFocus={(event) => event.target.select()}
        />
        {text !== undefined && <p className="note tone-info prewrap">{text}</p>}
      </div>
    </section>
  )
}
