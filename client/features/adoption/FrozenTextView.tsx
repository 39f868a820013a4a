import { useMemo } from 'react'
import { documentHtml } from '#shared/documents/export/html.ts'
import { useImageSources } from '../../ui/files/useImageSources.ts'
import { ballotWords } from './messages/ballot.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { FrozenState } from '../export/frozenCopy.ts'

export function FrozenTextView({ copy, problem }: FrozenState) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const document = copy?.frozen.document
  // The export's writer escapes all text, and the schema has checked the links.
  const html = useMemo(() => ({ __html: document ? documentHtml(document) : '' }), [document])
  const loadImages = useImageSources(html.__html)
  if (problem)
    return (
      <p className="error-note" role="alert">
        {words[problem]}
      </p>
    )
  if (!document) return <p className="soft">{common.loading}</p>
  return (
    <article
      ref={loadImages}
      className="frozen-text"
      tabIndex={0}
      aria-label={words.frozenText}
      lang={document.lang}
      dangerouslySetInnerHTML={html}
    />
  )
}
