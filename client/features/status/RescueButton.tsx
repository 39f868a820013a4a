import { useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { commonWords } from '../../i18n/common.ts'
import { deviceWords } from './messages/device.ts'
import { useMessages } from '../../i18n/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { NativeDialog } from '../../ui/NativeDialog.tsx'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import './rescue.css'

type RescueButtonProps = { label: string; fileName: string; getText: () => string | Promise<string> }

/** Shows unsynced text for copying, because in-app browsers cannot download a blob. */
export function RescueButton({ label, fileName, getText }: RescueButtonProps) {
  const words = useMessages(deviceWords)
  const sync = useMessages(syncWords)
  const common = useMessages(commonWords)
  const [text, setText] = useState<string | null>(null)
  const [copied, setCopied] = useState(false)
  const field = useRef<HTMLTextAreaElement>(null)
  const open = async (): Promise<void> => {
    setCopied(false)
    setText(await getText())
  }
  const copy = (): void => {
    field.current?.select()
    // navigator.clipboard is missing on plain http.
    setCopied(document.execCommand('copy'))
  }
  return (
    <>
      <button type="button" className="plain" onClick={() => void open()}>
        {label}
      </button>
      {text !== null &&
        createPortal(
          <NativeDialog label={words.fullText} onClose={() => setText(null)}>
            <p>{words.copyHint}</p>
            <textarea ref={field} className="rescue-text" aria-label={words.fullText} readOnly value={text} />
            <div className="rescue-actions">
              <button type="button" className="primary" onClick={copy}>
                {copied ? common.copied : sync.copyText}
              </button>
              <button type="button" className="plain" onClick={() => saveAsFile(fileName, text)}>
                {sync.exportWork}
              </button>
              <button type="submit" className="plain">
                {common.close}
              </button>
            </div>
          </NativeDialog>,
          document.body,
        )}
    </>
  )
}
