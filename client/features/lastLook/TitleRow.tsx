import { useState } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { isImeKey } from '../../lib/ime.ts'
import { Field } from '../../ui/Field.tsx'
import { lastLookWords } from './messages.ts'
import { Row } from './Row.tsx'

const MAX_TITLE = 80

/** Asks for the title of a plan that has none. */
export function TitleRow({ onTitle }: { onTitle: (title: string) => void }) {
  const words = useMessages(lastLookWords)
  const [title, setTitle] = useState('')
  const run = (): void => {
    if (title.trim() !== '') onTitle(title.trim())
  }
  return (
    <Row tone="bad" action={{ name: words.setTitle, run }}>
      <Field
        label={words.untitled}
        maxLength={MAX_TITLE}
        value={title}
        onChange={setTitle}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || isImeKey(event.nativeEvent)) return
          event.preventDefault()
          run()
        }}
      />
    </Row>
  )
}
