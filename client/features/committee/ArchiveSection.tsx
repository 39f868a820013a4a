import { useState } from 'react'
import { archiveApi } from '../../../shared/wire/routes/archive.ts'
import { call } from '../../api/call.ts'
import { archiveWords } from './messages/archive.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'

/** A plain download, so that the browser streams it to disk. */
export function ArchiveSection() {
  const words = useMessages(archiveWords)
  const [status, setStatus] = useState<'idle' | 'requesting' | 'started'>('idle')
  const [error, setError] = useState<unknown>(null)
  const download = async (): Promise<void> => {
    setStatus('requesting')
    setError(null)
    try {
      location.assign((await call(archiveApi.createLink)).path)
      setStatus('started')
    } catch (cause) {
      setError(cause)
      setStatus('idle')
    }
  }
  return (
    <section>
      <h2>{words.title}</h2>
      <p className="soft">{words.lead}</p>
      <button
        type="button"
        className="plain"
        disabled={status === 'requesting'}
        onClick={() => void download()}
      >
        {words.action}
      </button>
      {status === 'started' && <p role="status">{words.started}</p>}
      <ErrorNote error={error} />
    </section>
  )
}
