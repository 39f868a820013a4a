import type { Editor } from '@tiptap/core'
import { useState } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { useEditorEvent } from '../commands/useEditorEvent.ts'
import './image.css'

/** Says which images were not inserted, and why. */
export function ImageNotice({ editor }: { editor: Editor }) {
  const common = useMessages(commonWords)
  const [messages, setMessages] = useState<readonly string[]>([])
  useEditorEvent(editor, 'imagesRejected', (event) => setMessages(event.messages))
  if (messages.length === 0) return null
  return (
    <div role="alert" className="image-notice">
      <span>{messages.join('\n')}</span>
      <Button onClick={() => setMessages([])}>{common.close}</Button>
    </div>
  )
}
