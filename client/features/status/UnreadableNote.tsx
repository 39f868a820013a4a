import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorText } from '../../ui/ErrorNote.tsx'
import { storageWords } from './messages/storage.ts'

/** Stands in for a text whose copy on this device cannot be read. */
export default function UnreadableNote({ onWorkWithout }: { onWorkWithout: (() => void) | undefined }) {
  const words = useMessages(storageWords)
  return (
    <>
      <ErrorText>{words.unreadable}</ErrorText>
      <p className="soft">{words.workWithoutHint}</p>
      <p>
        <Button onClick={onWorkWithout}>{words.workWithout}</Button>
      </p>
    </>
  )
}
