import { useState } from 'react'
import { createPortal } from 'react-dom'
import { commonWords } from '../../i18n/common.ts'
import { deviceWords } from './messages/device.ts'
import { useMessages } from '../../i18n/messages.ts'
import { syncWords } from '../../i18n/sync.ts'
import { NativeDialog } from '../../ui/NativeDialog.tsx'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import './appNotes.css'

type RescueButtonProps = { label: string; fileName: string; getText: () => string | Promise<string> }

/** Shows unsynced text for copying, because in-app browsers cannot download a blob. */
export function RescueButton({ label, fileName, getText }: RescueButtonProps) {
  const words = useMessages(deviceWords)
  const sync = useMessages(syncWords)
  const common = useMessages(commonWords)
  const [text, setText] = useState<string | null>(null)
  const open = async (): Promise<void> => setText(await getText())
  return (
    <>
      <Button onClick={() => void open()}>{label}</Button>
      {text !== null &&
        createPortal(
          <NativeDialog label={words.fullText} onClose={() => setText(null)}>
            <p>{words.copyHint}</p>
            <textarea className="rescue-text" aria-label={words.fullText} readOnly value={text} />
            <div className="row spaced">
              <CopyButton variant="primary" text={text} label={sync.copyText} />
              <Button onClick={() => saveAsFile(fileName, text)}>{sync.exportWork}</Button>
              <Button type="submit">{common.close}</Button>
            </div>
          </NativeDialog>,
          document.body,
        )}
    </>
  )
}
